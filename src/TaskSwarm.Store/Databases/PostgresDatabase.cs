using System.Data;
using System.Data.Common;
using System.Globalization;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using LinqToDB;
using Npgsql;

namespace TaskSwarm.Store.Databases;

/// <summary>A PostgreSQL database, which may also contain tables of other programs.</summary>
internal sealed class PostgresDatabase : Database
{
    /// <summary>Arbitrary, fixed key of the advisory lock for creating and migrating the tables.</summary>
    private const long SchemaLock = 0x5453574D_00000001;

    private readonly string _connectionString;
    private readonly NpgsqlDataSource _source;

    public PostgresDatabase(StoreAddress address, StoreOptions options)
        : base(address, options)
    {
        var builder = new NpgsqlConnectionStringBuilder(address.Postgres!.ConnectionString)
        {
            IncludeErrorDetail = false,
        };
        _connectionString = builder.ConnectionString;
        try
        {
            _source = NpgsqlDataSource.Create(builder);
        }
        catch (Exception e) when (e is ArgumentException or NotSupportedException)
        {
            throw new StoreException($"The options of the store {address} do not go together: {e.Message}", e);
        }

        if (address.IgnoredOptions.Count > 0)
        {
            options.OnTrouble?.Invoke(
                $"note: the store {address} does without {string.Join(", ", address.IgnoredOptions)}.");
        }

        DataOptions = new DataOptions().UseConnectionString(ProviderName, _connectionString);
    }

    public override DataOptions DataOptions { get; }

    public override string ProviderName => LinqToDB.ProviderName.PostgreSQL95;

    protected override bool AllowsOthers => true;

    protected override IReadOnlyList<string> Migrations => PostgresSchema.Migrations;

    public override string FirstBytes(string column, int length) =>
        string.Create(CultureInfo.InvariantCulture, $"substring({column} from 1 for {length})");

    public override async Task PrepareAsync(CancellationToken cancellation)
    {
        await using DbConnection connection = await OpenAsync(cancellation);
        if (await InspectAsync(connection, cancellation))
        {
            return;
        }

        RequireCreation();
        await using DbTransaction transaction = await BeginSchemaChangeAsync(connection, cancellation);
        if (!await InspectAsync(connection, cancellation))
        {
            await connection.Command(PostgresSchema.Create).RunAsync(cancellation);
        }

        await transaction.CommitAsync(cancellation);
    }

    public override async Task<DbConnection> OpenAsync(CancellationToken cancellation)
    {
        try
        {
            return await _source.OpenConnectionAsync(cancellation);
        }
        catch (NpgsqlException)
        {
            ForgetFailedHosts();
            throw;
        }
    }

    /// <summary>A pooled connection shows only at its next use that the server has restarted. The read is then
    /// repeated on a new one.</summary>
    public override async Task<T> ReadAsync<T>(Func<DbConnection, Task<T>> read, CancellationToken cancellation)
    {
        await using (DbConnection pooled = await OpenAsync(cancellation))
        {
            try
            {
                return await read(pooled);
            }
            catch (NpgsqlException e) when (pooled.State != ConnectionState.Open
                && DatabaseError.Find<TimeoutException>(e) is null)
            {
                _source.Clear();
                ForgetFailedHosts();
            }
        }

        return await base.ReadAsync(read, cancellation);
    }

    public override Task MakeDurableAsync(DbConnection connection, CancellationToken cancellation) =>
        Task.CompletedTask;

    public override DatabaseError Explain(Exception exception) => PostgresErrors.Explain(exception);

    public override async Task ReclaimAsync(CancellationToken cancellation)
    {
        await using DbConnection connection = await OpenAsync(cancellation);
        DbCommand vacuum = connection.Command(
            $"VACUUM {string.Join(", ", TablesOf(await VersionAsync(connection, cancellation)))}");
        // Its time grows with the size of the store.
        vacuum.CommandTimeout = 0;
        await vacuum.RunAsync(cancellation);
    }

    public override async Task<long> SizeAsync(CancellationToken cancellation)
    {
        await using DbConnection connection = await OpenAsync(cancellation);
        return await connection.Command("""
            SELECT sum(pg_total_relation_size(c.oid))::bigint FROM pg_class c
            WHERE c.relnamespace = to_regnamespace(current_schema()) AND c.relkind = 'r'
              AND c.relname LIKE 'taskswarm\_%'
            """).NumberAsync(cancellation) ?? 0;
    }

    public override async ValueTask DisposeAsync()
    {
        await _source.DisposeAsync();
        await using var connection = new NpgsqlConnection(_connectionString);
        NpgsqlConnection.ClearPool(connection);
    }

    protected override async Task<DbTransaction> BeginSchemaChangeAsync(
        DbConnection connection, CancellationToken cancellation)
    {
        DbTransaction transaction = await connection.BeginTransactionAsync(cancellation);
        await connection.Command("SELECT pg_advisory_xact_lock(@key)", ("key", SchemaLock)).RunAsync(cancellation);
        return transaction;
    }

    protected override Task<List<string>> TablesAsync(DbConnection connection, CancellationToken cancellation) =>
        connection.Command("""
            SELECT c.relname::text FROM pg_class c WHERE c.relnamespace = to_regnamespace(current_schema())
            AND c.relkind IN ('r', 'v', 'm', 'p', 'f') AND c.relname LIKE 'taskswarm\_%'
            """).TextsAsync(cancellation);

    /// <summary>Of several hosts, Npgsql leaves out one that failed for ten seconds, even if no other is up.</summary>
    private void ForgetFailedHosts() => (_source as NpgsqlMultiHostDataSource)?.ClearDatabaseStates();
}

internal static class PostgresErrors
{
    public static DatabaseError Explain(Exception exception)
    {
        if (DatabaseError.Find<PostgresException>(exception) is PostgresException answer)
        {
            return Explain(answer);
        }

        if (DatabaseError.Find<SocketException>(exception) is SocketException socket)
        {
            // This is how .NET reports that the file of a socket is missing.
            string why = socket.SocketErrorCode == SocketError.AddressNotAvailable
                ? "there is no such socket or address"
                : socket.Message;
            return new(DatabaseErrorKind.Transient, $"the server cannot be reached ({why})");
        }

        if (DatabaseError.Find<TimeoutException>(exception) is TimeoutException timeout)
        {
            return DatabaseError.General(timeout);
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
            { Message: "No suitable host was found." } =>
                new(DatabaseErrorKind.Transient, "no host is up and in the role that target_session_attrs asks for"),
            var broken => new(DatabaseErrorKind.Transient, $"the connection broke ({broken.Message.TrimEnd('.')})"),
        };
    }

    private static DatabaseError Explain(PostgresException answer)
    {
        string words = answer.MessageText;
        return answer.SqlState switch
        {
            PostgresErrorCodes.RaiseException when words.StartsWith(Database.Refusal, StringComparison.Ordinal) =>
                new(DatabaseErrorKind.Refused, "another writer owns the run"),
            PostgresErrorCodes.UniqueViolation => new(DatabaseErrorKind.Refused, $"a row is there already ({words})"),
            PostgresErrorCodes.DiskFull => new(DatabaseErrorKind.Transient, "the server's disk is full"),
            PostgresErrorCodes.DataCorrupted or PostgresErrorCodes.IndexCorrupted =>
                new(DatabaseErrorKind.Corrupt, $"the server finds its data damaged ({words})"),
            _ when IsPassing(answer.SqlState) => new(DatabaseErrorKind.Transient, $"the server says: {words}"),
            _ => new(DatabaseErrorKind.Permanent, $"the server says: {words}"),
        };
    }

    /// <summary>Whether an error is temporary: connections, resources, locks, shutdowns.</summary>
    private static bool IsPassing(string state) =>
        state[..2] is "08" or "40" or "53" or "55" or "57" or "58" or "25";
}

internal static class PostgresSchema
{
    private const string Layouts = """
        CREATE TABLE taskswarm_layouts(
          id text NOT NULL PRIMARY KEY, sum bytea NOT NULL, content bytea NOT NULL);
        """;

    private const string Pieces = """
        CREATE TABLE taskswarm_pieces(
          run text NOT NULL, id bytea NOT NULL, number integer NOT NULL, content bytea NOT NULL,
          PRIMARY KEY(run, id, number));
        ALTER TABLE taskswarm_pieces ALTER COLUMN content SET STORAGE EXTERNAL;
        """;

    /// <summary>The steps from each version to the next; see <see cref="Database.MigrateAsync"/>.</summary>
    public static readonly string[] Migrations =
        [Layouts + Grants("taskswarm_layouts"), Pieces + Grants("taskswarm_pieces")];

    /// <summary>
    /// The whole schema, created in one transaction. See <see cref="SqliteSchema.Create"/> for the fencing triggers.
    /// </summary>
    /// <remarks>The update locks the run's row, so a writer that takes the run over waits for a running
    /// commit.</remarks>
    public static readonly string Create = $"""
        CREATE TABLE taskswarm_schema(version integer NOT NULL);
        CREATE TABLE taskswarm_runs(
          id text NOT NULL PRIMARY KEY,
          scenario text NOT NULL, kind text NOT NULL, strategy text NOT NULL, seed bigint NOT NULL,
          scenario_hash text NOT NULL, version text NOT NULL, keep integer NOT NULL,
          parent text REFERENCES taskswarm_runs(id), fork_epoch bigint NOT NULL, parent_sum bytea NOT NULL,
          started_at bigint NOT NULL, genesis bytea NOT NULL,
          state integer NOT NULL, epochs bigint NOT NULL, bytes bigint NOT NULL,
          owner bytea, owner_machine text, owner_process text, lease_until bigint NOT NULL,
          ended_at bigint, digest text NOT NULL, events bigint NOT NULL, simulated bigint NOT NULL,
          head_sum bytea NOT NULL, seal bytea);
        CREATE INDEX taskswarm_runs_parent ON taskswarm_runs(parent) WHERE parent IS NOT NULL;
        CREATE TABLE taskswarm_blobs(
          run text NOT NULL, name text NOT NULL, sum bytea NOT NULL, content bytea NOT NULL,
          PRIMARY KEY(run, name));
        {Layouts}
        {Pieces}
        CREATE TABLE taskswarm_journal(
          ordering bigserial PRIMARY KEY,
          persistence_id text NOT NULL, sequence_number bigint NOT NULL, deleted boolean NOT NULL,
          created bigint NOT NULL, tags text, identifier integer, manifest text NOT NULL, message bytea NOT NULL,
          UNIQUE(persistence_id, sequence_number));
        ALTER TABLE taskswarm_journal ALTER COLUMN message SET STORAGE EXTERNAL;
        CREATE TABLE taskswarm_snapshots(
          persistence_id text NOT NULL, sequence_number bigint NOT NULL, created bigint NOT NULL,
          manifest text NOT NULL, serializer_id integer, snapshot bytea NOT NULL,
          PRIMARY KEY(persistence_id, sequence_number));
        ALTER TABLE taskswarm_snapshots ALTER COLUMN snapshot SET STORAGE EXTERNAL;
        CREATE FUNCTION taskswarm_journal_fence() RETURNS trigger LANGUAGE plpgsql AS $fence$
        BEGIN
          UPDATE taskswarm_runs SET epochs = epochs + 1, bytes = bytes + length(NEW.message)
            WHERE id = NEW.persistence_id AND owner = substring(NEW.message from 5 for 16)
              AND epochs - fork_epoch = NEW.sequence_number - 1;
          IF NOT FOUND THEN
            RAISE EXCEPTION 'taskswarm: not the owner of the run, or not the next epoch';
          END IF;
          NEW.created := {Database.Created};
          RETURN NEW;
        END $fence$;
        CREATE TRIGGER taskswarm_journal_fence BEFORE INSERT ON taskswarm_journal
          FOR EACH ROW EXECUTE FUNCTION taskswarm_journal_fence();
        CREATE FUNCTION taskswarm_snapshots_fence() RETURNS trigger LANGUAGE plpgsql AS $fence$
        BEGIN
          PERFORM 1 FROM taskswarm_runs WHERE id = NEW.persistence_id
            AND owner = substring(NEW.snapshot from 5 for 16) AND epochs - fork_epoch >= NEW.sequence_number FOR SHARE;
          IF NOT FOUND THEN
            RAISE EXCEPTION 'taskswarm: not the owner of the run, or no such epoch';
          END IF;
          NEW.created := {Database.Created};
          RETURN NEW;
        END $fence$;
        CREATE TRIGGER taskswarm_snapshots_fence BEFORE INSERT OR UPDATE ON taskswarm_snapshots
          FOR EACH ROW EXECUTE FUNCTION taskswarm_snapshots_fence();
        INSERT INTO taskswarm_schema(version) VALUES({Database.SchemaVersion});
        """;

    /// <summary>A new table is accessible only to its owner, so all users of the old tables get the same rights on
    /// it.</summary>
    private static string Grants(string table) => $"""
        DO $grants$
        DECLARE former record;
        BEGIN
          FOR former IN SELECT a.grantee, a.privilege_type
            FROM pg_class c, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a
            WHERE c.oid = 'taskswarm_blobs'::regclass
          LOOP
            EXECUTE format('GRANT %s ON {table} TO %s', former.privilege_type,
              CASE former.grantee WHEN 0 THEN 'PUBLIC' ELSE former.grantee::regrole::text END);
          END LOOP;
        END $grants$;
        """;
}
