using System.Text;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Databases;

/// <summary>The tables of both databases, in PostgreSQL's types.</summary>
/// <remarks>
/// Triggers keep the catalogue in step with the plugin's commits: they count a run's epochs and bytes, and reject rows
/// of a run that is sealed or deleted. Snapshots replace each other, so no sequence number fences them: their trigger
/// compares the owner. Both replace the plugin's wall time by a constant, so that every byte of a row can be verified.
/// <para>In <c>taskswarm_runs</c>, <c>state</c> is 0 for running, 1 for interrupted, 2 for completed and 3 for failed;
/// <c>keep</c> is 0 for events, 1 for snapshots and 2 for the summary. Times are in microseconds: real ones from 1970
/// UTC, simulated ones from the start of the run. A fork refers to its parent's epochs without copying them.</para>
/// <para>A run's checksums form a chain. <c>genesis</c> covers its initial metadata and description, and for a fork the
/// parent's checksum. That of each epoch includes the one before, and that of a snapshot includes its epoch's.
/// <c>seal</c> covers the chain, the final metadata and the ending.</para>
/// <para><c>taskswarm_blobs</c> holds each run's description, from which it was started, its ending, which records its
/// result, and the answers of live models and Python functions, in batches. Older stores may have an empty blob named
/// <c>copied</c>, which nothing reads.</para>
/// <para><c>taskswarm_journal</c> and <c>taskswarm_snapshots</c> belong to Akka.Persistence.Sql. The journal holds
/// epochs and marks: a state in one byte, by which a new writer takes the next sequence number from a former
/// one. A snapshot's sequence number is its epoch minus <c>fork_epoch</c>. <see cref="StoredRecord"/> has the layout of
/// their bytes.</para>
/// <para><c>taskswarm_layouts</c> describes the fields of events and states in byte order, one line per type,
/// compressed with Brotli. <c>taskswarm_pieces</c> holds values above 32 MB, in pieces.</para>
/// <para><c>taskswarm_jobs</c> has a summary of each job of a cluster, and <c>taskswarm_results</c> the results of its
/// trials; <c>number</c> is their order. <c>taskswarm_inputs</c> lists the chunks of each job's input and of each large
/// description, and <c>taskswarm_chunks</c> holds every chunk once, under its SHA-256. Version 4 kept jobs in the
/// journal, from which the next queue moves them.</para>
/// </remarks>
internal static class Schema
{
    public const string Layouts = """
        CREATE TABLE taskswarm_layouts(
          id text NOT NULL PRIMARY KEY, sum bytea NOT NULL, content bytea NOT NULL);
        """;

    public const string Pieces = """
        CREATE TABLE taskswarm_pieces(
          run text NOT NULL, id bytea NOT NULL, number integer NOT NULL, content bytea NOT NULL,
          PRIMARY KEY(run, id, number));
        """;

    public const string Jobs = """
        CREATE TABLE taskswarm_jobs(
          id text NOT NULL PRIMARY KEY, number bigint NOT NULL, is_open integer NOT NULL, summary bytea NOT NULL,
          input bytea NOT NULL);
        CREATE INDEX taskswarm_jobs_open ON taskswarm_jobs(number) WHERE is_open = 1;
        CREATE TABLE taskswarm_results(
          job text NOT NULL, trial integer NOT NULL, number bigint NOT NULL, content bytea NOT NULL,
          PRIMARY KEY(job, trial));
        CREATE INDEX taskswarm_results_order ON taskswarm_results(job, number);
        CREATE TABLE taskswarm_inputs(
          owner text NOT NULL, number integer NOT NULL, chunk bytea NOT NULL, PRIMARY KEY(owner, number));
        CREATE INDEX taskswarm_inputs_chunk ON taskswarm_inputs(chunk);
        CREATE TABLE taskswarm_chunks(id bytea NOT NULL PRIMARY KEY, content bytea NOT NULL);
        """;

    public static readonly string Tables = $"""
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
        CREATE TABLE taskswarm_journal(
          ordering bigserial PRIMARY KEY,
          persistence_id text NOT NULL, sequence_number bigint NOT NULL, deleted boolean NOT NULL,
          created bigint NOT NULL, tags text, identifier integer, manifest text NOT NULL, message bytea NOT NULL,
          UNIQUE(persistence_id, sequence_number));
        CREATE TABLE taskswarm_snapshots(
          persistence_id text NOT NULL, sequence_number bigint NOT NULL, created bigint NOT NULL,
          manifest text NOT NULL, serializer_id integer, snapshot bytea NOT NULL,
          PRIMARY KEY(persistence_id, sequence_number));
        INSERT INTO taskswarm_schema(version) VALUES({Database.SchemaVersion});
        """;
}

internal static class SqliteSchema
{
    /// <summary>
    /// SQLite application id in the file's header ("TSWM"): identifies our files before SQLite opens them.
    /// </summary>
    public const int ApplicationId = 0x5453574D;

    private const string IsClosed =
        "NOT EXISTS(SELECT 1 FROM taskswarm_runs WHERE id = NEW.persistence_id AND seal IS NULL)";

    private const string Count = """
        UPDATE taskswarm_runs SET epochs = epochs + 1, bytes = bytes + length(NEW.message)
          WHERE id = NEW.persistence_id AND NEW.manifest = 'epoch-1';
        """;

    /// <summary>The steps from each version to the next; see <see cref="Database.MigrateAsync"/>.</summary>
    public static readonly string[] Migrations =
    [
        Translate(Schema.Layouts),
        Translate(Schema.Pieces),
        $"""
        DROP TRIGGER IF EXISTS taskswarm_journal_fence;
        CREATE TRIGGER IF NOT EXISTS taskswarm_journal_count AFTER INSERT ON taskswarm_journal
        WHEN NEW.identifier = {StoreSerializer.Id} BEGIN
          {Count}
          SELECT RAISE(ABORT, 'taskswarm: the run is closed') WHERE {IsClosed};
          UPDATE taskswarm_journal SET created = {Database.Created} WHERE ordering = NEW.ordering;
        END;
        """,
        Translate(Schema.Jobs),
    ];

    private static readonly string SnapshotFence = $"""
        BEGIN
          SELECT RAISE(ABORT, 'taskswarm: not the owner of the run, or no such epoch') WHERE NOT EXISTS(
            SELECT 1 FROM taskswarm_runs WHERE id = NEW.persistence_id AND owner = substr(NEW.snapshot, 5, 16)
              AND epochs - fork_epoch >= NEW.sequence_number);
          UPDATE taskswarm_snapshots SET created = {Database.Created}
            WHERE persistence_id = NEW.persistence_id AND sequence_number = NEW.sequence_number;
        END;
        """;

    public static readonly string Create = $"""
        PRAGMA application_id = {ApplicationId};
        {Translate(Schema.Tables)}
        CREATE TRIGGER taskswarm_snapshots_fence AFTER INSERT ON taskswarm_snapshots {SnapshotFence}
        CREATE TRIGGER taskswarm_snapshots_refence AFTER UPDATE ON taskswarm_snapshots {SnapshotFence}
        """;

    private static string Translate(string tables) => new StringBuilder(tables)
        .Replace("seal bytea)", "seal bytea) WITHOUT ROWID")
        .Replace(" bigserial PRIMARY KEY", " INTEGER PRIMARY KEY AUTOINCREMENT")
        .Replace(" bigint", " INTEGER").Replace(" integer", " INTEGER").Replace(" boolean", " INTEGER")
        .Replace(" text", " TEXT").Replace(" bytea", " BLOB").ToString();
}

internal static class PostgresSchema
{
    /// <summary>The steps from each version to the next; see <see cref="Database.MigrateAsync"/>.</summary>
    public static readonly string[] Migrations =
    [
        Schema.Layouts + Grants("taskswarm_layouts"),
        Schema.Pieces + Uncompressed("taskswarm_pieces", "content") + Grants("taskswarm_pieces"),
        $"""
        DROP FUNCTION IF EXISTS taskswarm_journal_fence CASCADE;
        {PostgresTriggers.JournalFunction}
        {PostgresTriggers.JournalTrigger}
        """,
        Schema.Jobs + Uncompressed("taskswarm_chunks", "content") + Grants("taskswarm_jobs")
            + Grants("taskswarm_results") + Grants("taskswarm_inputs") + Grants("taskswarm_chunks"),
    ];

    public static readonly string Create = $"""
        {Schema.Tables}
        {Uncompressed("taskswarm_journal", "message")}
        {Uncompressed("taskswarm_snapshots", "snapshot")}
        {PostgresTriggers.SnapshotFunction}
        {PostgresTriggers.SnapshotTrigger}
        """;

    private static string Uncompressed(string table, string column) =>
        $"ALTER TABLE {table} ALTER COLUMN {column} SET STORAGE EXTERNAL;";

    /// <summary>Gives a new table the same grants as the existing tables. By default only its owner could use it.
    /// </summary>
    private static string Grants(string table) => $"""
        DO $grants$
        DECLARE former record;
        BEGIN
          FOR former IN SELECT a.grantee, a.privilege_type
            FROM pg_class c, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a
            WHERE c.reltype = pg_typeof(NULL::taskswarm_blobs)
          LOOP
            EXECUTE format('GRANT %s ON %s TO %s', former.privilege_type, pg_typeof(NULL::{table}),
              CASE former.grantee WHEN 0 THEN 'PUBLIC' ELSE former.grantee::regrole::text END);
          END LOOP;
        END $grants$;
        """;
}
