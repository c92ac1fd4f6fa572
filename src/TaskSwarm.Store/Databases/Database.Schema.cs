using System.Data.Common;

namespace TaskSwarm.Store.Databases;

/// <content>Recognises the schema, and migrates older versions.</content>
internal abstract partial class Database
{
    /// <summary>The schema version that this program creates and writes. It reads all older ones.</summary>
    public const int SchemaVersion = 5;

    /// <summary>Our tables, each with the schema version that added it.</summary>
    private static readonly SortedDictionary<string, int> Tables = new(StringComparer.Ordinal)
    {
        ["taskswarm_blobs"] = 1,
        ["taskswarm_chunks"] = 5,
        ["taskswarm_inputs"] = 5,
        ["taskswarm_jobs"] = 5,
        ["taskswarm_journal"] = 1,
        ["taskswarm_layouts"] = 2,
        ["taskswarm_pieces"] = 3,
        ["taskswarm_results"] = 5,
        ["taskswarm_runs"] = 1,
        ["taskswarm_schema"] = 1,
        ["taskswarm_snapshots"] = 1,
    };

    /// <summary>The schema version that was read last; this program's version until then.</summary>
    private long _version = SchemaVersion;

    /// <summary>Whether the database may contain tables of other programs.</summary>
    protected abstract bool AllowsOthers { get; }

    /// <summary>SQL of the migrations in order: the first leads from version 1 to version 2.</summary>
    protected abstract IReadOnlyList<string> Migrations { get; }

    /// <summary>The store's schema version. An older one is read again, since another program may have migrated the
    /// store meanwhile.</summary>
    public async Task<long> VersionAsync(Session session)
    {
        if (_version != SchemaVersion)
        {
            _version = await ReadVersionAsync(session);
        }

        return _version;
    }

    /// <summary>Migrates an older schema to this program's version, in one transaction, and repairs its triggers.
    /// Called before a run's first write, so that a store which is only read stays usable for older programs.</summary>
    /// <exception cref="StoreException">The schema cannot be changed, or is newer by now; nothing was
    /// changed.</exception>
    public async Task MigrateAsync(Session session)
    {
        if (_version != SchemaVersion)
        {
            await UpgradeAsync(session);
        }

        await RepairAsync(session);
    }

    private async Task UpgradeAsync(Session session)
    {
        try
        {
            await using DbTransaction transaction = await BeginSchemaChangeAsync(session);
            // Another program may have migrated the store before this one got the lock.
            await InspectAsync(session);
            foreach (string step in Migrations.Skip((int)_version - 1))
            {
                await session.Sql(step).RunAsync();
            }

            await session.Sql($"UPDATE taskswarm_schema SET version = {SchemaVersion}").RunAsync();
            await transaction.CommitAsync(session.Cancellation);
            _version = SchemaVersion;
        }
        catch (DbException e) when (Explain(e) is { Kind: DatabaseErrorKind.Permanent or DatabaseErrorKind.Refused })
        {
            throw new StoreException($"No run can be stored in {Address}: its schema is version {_version}, and cannot "
                + $"be migrated to version {SchemaVersion}: {Explain(e).Words}. Nothing was changed, and its runs can "
                + "still be read. Store a run there once as a user who may change its schema, or give another address.",
                e);
        }
    }

    /// <summary>Creates and migrates the schema in one transaction, unless another process has just created it.
    /// </summary>
    protected async Task CreateAsync(Session session, string schema)
    {
        await using DbTransaction transaction = await BeginSchemaChangeAsync(session);
        if (!await InspectAsync(session))
        {
            await session.Sql(schema + string.Concat(Migrations)).RunAsync();
        }

        await transaction.CommitAsync(session.Cancellation);
    }

    protected static IEnumerable<string> TablesOf(long version) =>
        Tables.Where(t => t.Value <= version).Select(t => t.Key);

    /// <summary>Begins a transaction under the lock that all programs take to create or migrate the schema.</summary>
    protected abstract ValueTask<DbTransaction> BeginSchemaChangeAsync(Session session);

    /// <summary>The existing tables, at least those with our names.</summary>
    protected abstract Task<List<string>> TablesAsync(Session session);

    /// <summary>Whether all our tables exist; throws if other tables use their names.</summary>
    protected async Task<bool> InspectAsync(Session session)
    {
        List<string> tables = await TablesAsync(session);
        string[] ours = [.. tables.Where(t => Tables.ContainsKey(t))];
        string[] others = [.. tables.Where(t => !Tables.ContainsKey(t)).Order(StringComparer.Ordinal)];
        if (ours.Length == 0 && (others.Length == 0 || AllowsOthers))
        {
            return false;
        }

        if (!ours.Contains("taskswarm_schema"))
        {
            string names = string.Join(", ", (ours.Length > 0 ? ours : others).Take(5));
            throw new StoreException($"{Address} is not a TaskSwarm store: it has tables of another program ({names}). "
                + "Nothing was changed; give another address.");
        }

        _version = await ReadVersionAsync(session);
        if (_version > SchemaVersion)
        {
            throw new StoreException($"{Address} was created by a newer version of TaskSwarm: its schema is version "
                + $"{_version}, this program's is {SchemaVersion}. Nothing was changed; use a program of that "
                + "version.");
        }

        // Another program may have migrated the store after the tables were read, and before the version was.
        string[] expected = [.. TablesOf(_version)];
        string[] missing = expected.Except(ours).Any() ? [.. expected.Except(await TablesAsync(session))] : [];

        return missing.Length == 0
            ? true
            : throw new StoreException($"{Address} is not a complete TaskSwarm store: {string.Join(", ", missing)} is "
                + "missing. Nothing was changed; restore a copy, or give another address.");
    }

    private async Task<long> ReadVersionAsync(Session session)
    {
        List<long> versions;
        try
        {
            versions = await session.Sql("SELECT version FROM taskswarm_schema").RowsAsync(static r => r.Number(0));
        }
        catch (Exception e) when (e is FormatException or InvalidCastException
            || (e is DbException && Explain(e) is { Kind: DatabaseErrorKind.Permanent, IsDenial: false }))
        {
            throw Unreadable(e);
        }

        return versions is [>= 1] ? versions[0] : throw Unreadable(null);
    }

    private StoreException Unreadable(Exception? cause) => new(
        $"{Address} is not a TaskSwarm store: its table taskswarm_schema does not hold one version. "
        + "Nothing was changed; give another address.", cause);
}
