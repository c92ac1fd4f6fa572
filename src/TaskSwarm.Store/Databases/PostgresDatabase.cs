using System.Data.Common;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Npgsql;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Databases;

/// <summary>A PostgreSQL database, which may also contain tables of other programs.</summary>
internal sealed partial class PostgresDatabase : Database
{
    /// <summary>Arbitrary, fixed key of the advisory lock for creating and migrating the tables. All schemas
    /// of a database share it, also with earlier versions.</summary>
    private const long SchemaLock = 0x5453574D_00000001;

    /// <summary>Npgsql's message when it tries no host, or finds none in the right role. It has no error code.
    /// </summary>
    private const string NoSuitableHost = "No suitable host was found.";

    /// <summary>Npgsql's message, given at once, for a pooled connection whose keepalive probes have failed.</summary>
    private const string EndedByKeepalive = "Timeout during writing attempt";

    /// <summary>How Npgsql's message begins when the server asks for a password, and there is none.</summary>
    private const string NoPassword = "No password has been provided";

    /// <summary>How Npgsql's message begins when the server asks for a password in clear, and that is forbidden.
    /// </summary>
    private const string ClearPassword = "\"Password\" authentication method is not allowed";

    private const string IdleInTransactionTimeout = "25P03";

    /// <summary>After a server restart, each request that still holds an old connection fails once and marks the host
    /// as down again. Besides the read itself, these can be other readers and the probe for a hang.</summary>
    private const int MaxReadAttempts = 5;

    private const string OurRelations = """
        FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        WHERE n.nspname = @schema AND c.relname LIKE 'taskswarm\_%'
        """;

    /// <summary>Whether the server supports <c>tcp_user_timeout</c>. Servers before version 12 refuse it, and those not
    /// on Linux log each use.</summary>
    private const string HasUserTimeout =
        "SELECT current_setting('tcp_user_timeout', true) IS NOT NULL AND version() LIKE '%linux%'";

    private const string Grants = "docs/reference/store.md lists the grants";

    private const string HowToRepair = "The next run that the owner of its tables stores there repairs it";

    private readonly NpgsqlDataSource _source;

    public PostgresDatabase(StoreAddress address, StoreOptions options)
        : base(address, options)
    {
        NpgsqlConnectionStringBuilder builder = address.ConnectionSettings!;
        builder.IncludeErrorDetail = false;
        ConnectionTimeouts.AddKeepalive(builder);
        try
        {
            _source = NpgsqlDataSource.Create(builder);
        }
        catch (Exception e) when (e is ArgumentException or NotSupportedException)
        {
            throw new StoreException($"The options of the store {address} are incompatible: {e.Message}", e);
        }

        if (address.IgnoredOptions.Count > 0)
        {
            Note($"ignores {string.Join(", ", address.IgnoredOptions)}");
        }
    }

    public override string ProviderName => LinqToDB.ProviderName.PostgreSQL95;

    protected override bool AllowsOthers => true;

    protected override IReadOnlyList<string> Migrations => PostgresSchema.Migrations;

    private (string, object?) InSchema => ("schema", SchemaName);

    public override Task PrepareAsync(CancellationToken cancellation) => UseAsync(async session =>
    {
        Limits ??= new ConnectionTimeouts(Options.Lease, await session.Sql(HasUserTimeout).NumberAsync() == 1);
        SchemaName ??= (await PostgresSchemaSelector.ReadAsync(session)).Choose(this);
        if (SchemaName is null || !await InspectAsync(session))
        {
            RequireCreation();
            await CreateAsync(session, PostgresSchema.Create);
            return true;
        }

        HasUncountedEpochs = !(await TriggersAsync(session)).CountsEpochs;
        if (HasUncountedEpochs && !Options.CreateIfMissing)
        {
            Note($"has lost the trigger of its journal, but its runs can be read. {HowToRepair}");
        }

        return true;
    }, cancellation);

    public override string Qualify(string sql) =>
        SchemaName is null
            ? sql
            : OurName().Replace(sql, name => $"{PostgresSchemaSelector.Quote(SchemaName)}.{name.Value}");

    public override async Task RepairAsync(Session session)
    {
        PostgresTriggers found = await TriggersAsync(session);
        if (!found.NeedRepair)
        {
            HasUncountedEpochs = !found.CountsEpochs;
            return;
        }

        if (!found.AreOwned)
        {
            throw Unrepaired(null);
        }

        try
        {
            await RestoreAsync(session);
        }
        catch (PostgresException e) when (e.SqlState == PostgresErrorCodes.InsufficientPrivilege)
        {
            // The trigger functions of an earlier version still work, so only a missing trigger is an error.
            if (!found.AreThere)
            {
                throw Unrepaired(e);
            }
        }
    }

    /// <summary>Needed because no server timeout applies if the writer's process is frozen, or a pooler keeps its
    /// connection alive. The writer's lock has blocked its own lease renewals, so its statement has been waiting for
    /// most of the expired lease.</summary>
    public override async Task EvictWriterAsync(Session session, string run)
    {
        long? holder = await session.Sql(
            """
            SELECT a.pid FROM taskswarm_runs r JOIN pg_stat_activity a ON a.backend_xid = r.xmax
            WHERE r.id = @run AND r.owner IS NOT NULL AND a.usename = current_user
              AND a.state = 'active' AND a.wait_event_type = 'Client'
              AND a.state_change < now() - @millis * interval '1 millisecond'
            """,
            ("run", run), ("millis", Limits!.Millis / 2)).NumberAsync();
        if (holder is long process)
        {
            await session.Sql("SELECT pg_terminate_backend(@process)", ("process", (int)process)).RunAsync();
        }
    }

    public override DbConnection Connect() => _source.CreateConnection();

    /// <summary>A pooled connection shows only at its next use that the server has restarted. The read is then
    /// repeated on a new one.</summary>
    protected override async Task<T> RepeatAsync<T>(Func<Task<T>> read)
    {
        for (int attempt = 1; ; attempt++)
        {
            try
            {
                return await read();
            }
            catch (Exception e) when (attempt < MaxReadAttempts && MayBeStale(e))
            {
                _source.Clear();
                ForgetFailedHosts();
            }
        }
    }

    /// <summary>The lock's key is the OID of the table's row type, so stores in other schemas are not blocked.
    /// </summary>
    public override Task LockInputsAsync(Session session) =>
        session.Sql("SELECT pg_advisory_xact_lock(pg_typeof(NULL::taskswarm_inputs)::oid::bigint)").RunAsync();

    public override Task LockRunAsync(Session session, string run) =>
        session.Sql("SELECT 1 FROM taskswarm_runs WHERE id = @run FOR UPDATE", ("run", run)).RunAsync();

    public override Task DeleteAsync(string during, Func<Session, Task> delete) => ReadAsync(during, () => UseAsync(
        async session =>
        {
            await delete(session);
            return true;
        }, CancellationToken.None));

    /// <summary>Runs <c>VACUUM</c> without a timeout, since its time grows with the size of the store. If the server
    /// has a timeout that cancels it, autovacuum does the rest.</summary>
    public override Task ReclaimAsync(string during) => DeleteAsync(during, async session =>
    {
        Statement vacuum = session.Sql($"VACUUM {string.Join(", ", TablesOf(await VersionAsync(session)))}");
        try
        {
            await (vacuum with { IsUnlimited = true }).RunAsync();
        }
        catch (PostgresException e)
            when (e.SqlState is PostgresErrorCodes.QueryCanceled or PostgresErrorCodes.LockNotAvailable)
        {
            Note($"leaves the freed space to autovacuum ({e.MessageText})");
        }
    });

    public override async Task<long> SizeAsync(Session session) => await session
        .Sql($"SELECT sum(pg_total_relation_size(c.oid))::bigint {OurRelations} AND c.relkind = 'r'", InSchema)
        .NumberAsync() ?? 0;

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await _source.DisposeAsync();
    }

    protected override async ValueTask<DbTransaction> BeginSchemaChangeAsync(Session session)
    {
        DbTransaction transaction = await session.BeginAsync();
        await session.Sql("SELECT pg_advisory_xact_lock(@key)", ("key", SchemaLock)).RunAsync();
        return transaction;
    }

    protected override Task<List<string>> TablesAsync(Session session) => session
        .Sql($"SELECT c.relname::text {OurRelations} AND c.relkind IN ('r', 'v', 'm', 'p', 'f')", InSchema)
        .TextsAsync();

    /// <summary>With several hosts, Npgsql skips a failed one for ten seconds, even if no other host is up.</summary>
    public override void ForgetFailedHosts() => (_source as NpgsqlMultiHostDataSource)?.ClearDatabaseStates();

    /// <summary>Whether the cause of a failure is that the server asks for a password, and there is none.</summary>
    public static bool IsMissingPassword(Exception exception) =>
        exception.GetBaseException().Message.Contains(NoPassword, StringComparison.Ordinal);

    public override DatabaseError Explain(Exception exception)
    {
        if (DatabaseError.Find<PostgresException>(exception) is PostgresException answer)
        {
            return Explain(answer);
        }

        if (DatabaseError.Find<SocketException>(exception) is SocketException socket)
        {
            return new(DatabaseErrorKind.Transient, $"the server cannot be reached ({DatabaseError.CauseOf(socket)})");
        }

        if (DatabaseError.Find<TimeoutException>(exception) is TimeoutException timeout)
        {
            return DatabaseError.General(timeout);
        }

        if (exception.GetBaseException().Message.Contains(ClearPassword, StringComparison.Ordinal))
        {
            return new(DatabaseErrorKind.Permanent, "the server asks for the password in clear; add sslmode=require "
                + "to the address, or let the server use scram-sha-256");
        }

        if (IsMissingPassword(exception))
        {
            return new(DatabaseErrorKind.Permanent, "the server needs a password; set PGPASSWORD, add it to "
                + "~/.pgpass, or write it after the user and a colon in the address");
        }

        Exception? tls = DatabaseError.Find<AuthenticationException>(exception)
            ?? DatabaseError.Find<FileNotFoundException>(exception)
            ?? DatabaseError.Find<DirectoryNotFoundException>(exception)
            ?? (Exception?)DatabaseError.Find<CryptographicException>(exception);
        if (tls is not null)
        {
            return new(DatabaseErrorKind.Transient, $"TLS failed ({tls.Message.TrimEnd('.')}); check sslmode, the "
                + "files of sslrootcert, sslcert and sslkey, and that the server's certificate names this host");
        }

        return DatabaseError.Find<NpgsqlException>(exception) switch
        {
            null => DatabaseError.General(exception),
            { Message: NoSuitableHost } =>
                new(DatabaseErrorKind.Transient, "no host is up and in the role that target_session_attrs asks for"),
            var broken => new(DatabaseErrorKind.Transient, $"the connection broke ({broken.Message.TrimEnd('.')})"),
        };
    }

    private Task<PostgresTriggers> TriggersAsync(Session session) => PostgresTriggers.ReadAsync(session, SchemaName!);

    /// <summary>Restores the triggers, and corrects the runs' epoch counts. Runs are corrected even if the triggers are
    /// only outdated, since a migration or an administrator may have restored them after a gap.</summary>
    private async Task RestoreAsync(Session session)
    {
        await using DbTransaction transaction = await BeginSchemaChangeAsync(session);

        // Another program may have repaired the store before this one got the lock.
        PostgresTriggers found = await TriggersAsync(session);
        if (!found.NeedRepair)
        {
            return;
        }

        await found.RestoreAsync(session);
        int runs = await EpochCountRepair.RepairAsync(session);
        await transaction.CommitAsync(session.Cancellation);
        HasUncountedEpochs = false;
        if (runs > 0 || !found.AreThere)
        {
            Note($"had lost a trigger, and is repaired, with {runs} {(runs == 1 ? "run" : "runs")} stored without it");
        }
    }

    private StoreException Unrepaired(PostgresException? denial) => new(
        $"No run can be stored in {Address}: it has lost a trigger, and this user may not restore it "
        + $"({denial?.MessageText ?? "the tables have another owner"}). Its runs can still be read. {HowToRepair}.",
        denial);

    /// <summary>Whether a failure may come from a stale connection or a stale host state, so that an immediate retry
    /// can succeed. Timeouts are excluded, since a retry would only wait again.</summary>
    private static bool MayBeStale(Exception exception) =>
        DatabaseError.Find<NpgsqlException>(exception) is { IsTransient: true } or { Message: NoSuitableHost }
            or { SqlState: IdleInTransactionTimeout }
        && DatabaseError.Find<TimeoutException>(exception) is null or { Message: EndedByKeepalive };

    private DatabaseError Explain(PostgresException answer)
    {
        // The server's message repeats a refused user name, possibly truncated, and that name may contain a password.
        string words = answer.SqlState.StartsWith("28", StringComparison.Ordinal)
            && Address.Postgres!.Username?.Contains(':', StringComparison.Ordinal) == true
                ? "the user is refused (its name has a colon; do not escape the one before a password)"
                : answer.MessageText;
        return answer.SqlState switch
        {
            PostgresErrorCodes.RaiseException or PostgresErrorCodes.UniqueViolation =>
                new(DatabaseErrorKind.Refused, $"a row was refused ({words})"),
            PostgresErrorCodes.InsufficientPrivilege =>
                new(DatabaseErrorKind.Permanent, $"the server says: {words} ({Grants})") { IsDenial = true },
            PostgresErrorCodes.DiskFull => new(DatabaseErrorKind.Transient, "the server's disk is full"),
            PostgresErrorCodes.DataCorrupted or PostgresErrorCodes.IndexCorrupted =>
                new(DatabaseErrorKind.Corrupt, $"the server reports damaged data ({words})"),
            _ when IsTransientState(answer.SqlState) => new(DatabaseErrorKind.Transient, $"the server says: {words}"),
            _ => new(DatabaseErrorKind.Permanent, $"the server says: {words}"),
        };
    }

    /// <summary>Whether an error is temporary: connections, resources, locks, shutdowns.</summary>
    private static bool IsTransientState(string state) =>
        state[..2] is "08" or "40" or "53" or "55" or "57" or "58" or "25";

    /// <summary>Matches the unqualified, unquoted name of one of our tables or functions. Names of triggers and indexes
    /// take no schema.</summary>
    [GeneratedRegex("""
        (?<![\w.'"]) taskswarm_(?:blobs|chunks|inputs|jobs|journal|layouts|pieces|results|runs|schema|snapshots)\b
        | (?<=FUNCTION\ (?:IF\ EXISTS\ )?) taskswarm_\w+
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex OurName();
}
