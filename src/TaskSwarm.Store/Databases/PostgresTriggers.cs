using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Databases;

/// <summary>The triggers of a PostgreSQL store, and the state in which they were found.</summary>
/// <remarks>The triggers lock the run's row, so a writer that takes the run over waits for a running commit. They look
/// for that row in the schema of their own table, whatever the <c>search_path</c> is, and also after the schema is
/// renamed.</remarks>
/// <param name="Version">The schema version of the store.</param>
/// <param name="CountsEpochs">Whether the journal has an enabled trigger, of any version.</param>
/// <param name="FencesSnapshots">Whether the snapshot table has an enabled trigger.</param>
/// <param name="AreQualified">Whether both trigger functions are of this version, which qualifies table names. Earlier
/// ones use the <c>search_path</c>.</param>
/// <param name="AreOwned">Whether the user has the rights of the journal's owner.</param>
internal sealed record PostgresTriggers(
    long Version, bool CountsEpochs, bool FencesSnapshots, bool AreQualified, bool AreOwned)
{
    public static readonly string JournalFunction = $"""
        CREATE OR REPLACE FUNCTION taskswarm_journal_count() RETURNS trigger LANGUAGE plpgsql AS $count$
        DECLARE is_open boolean;
        BEGIN
          IF NEW.manifest = 'epoch-1' THEN
            EXECUTE format('UPDATE %I.taskswarm_runs SET epochs = epochs + 1, bytes = bytes + $2 WHERE id = $1',
              TG_TABLE_SCHEMA) USING NEW.persistence_id, length(NEW.message);
          END IF;
          EXECUTE format('SELECT seal IS NULL FROM %I.taskswarm_runs WHERE id = $1', TG_TABLE_SCHEMA)
            INTO is_open USING NEW.persistence_id;
          IF is_open IS NOT TRUE THEN
            RAISE EXCEPTION 'taskswarm: the run is closed';
          END IF;
          NEW.created := {Database.Created};
          RETURN NEW;
        END $count$;
        """;

    public static readonly string JournalTrigger = $"""
        DROP TRIGGER IF EXISTS taskswarm_journal_count ON taskswarm_journal;
        CREATE TRIGGER taskswarm_journal_count BEFORE INSERT ON taskswarm_journal
          FOR EACH ROW WHEN (NEW.identifier = {StoreSerializer.Id}) EXECUTE FUNCTION taskswarm_journal_count();
        """;

    public static readonly string SnapshotFunction = $"""
        CREATE OR REPLACE FUNCTION taskswarm_snapshots_fence() RETURNS trigger LANGUAGE plpgsql AS $fence$
        DECLARE is_allowed boolean;
        BEGIN
          EXECUTE format('SELECT true FROM %I.taskswarm_runs
            WHERE id = $1 AND owner = $2 AND epochs - fork_epoch >= $3 FOR SHARE', TG_TABLE_SCHEMA)
            INTO is_allowed USING NEW.persistence_id, substring(NEW.snapshot from 5 for 16), NEW.sequence_number;
          IF is_allowed IS NOT TRUE THEN
            RAISE EXCEPTION 'taskswarm: not the owner of the run, or no such epoch';
          END IF;
          NEW.created := {Database.Created};
          RETURN NEW;
        END $fence$;
        """;

    public const string SnapshotTrigger = """
        DROP TRIGGER IF EXISTS taskswarm_snapshots_fence ON taskswarm_snapshots;
        CREATE TRIGGER taskswarm_snapshots_fence BEFORE INSERT OR UPDATE ON taskswarm_snapshots
          FOR EACH ROW EXECUTE FUNCTION taskswarm_snapshots_fence();
        """;

    /// <summary>Gives the trigger functions to the owner of the tables, who must still be able to migrate the store
    /// after an administrator has repaired it.</summary>
    private const string ToOwner = """
        DO $owner$
        DECLARE former record;
        BEGIN
          FOR former IN SELECT p.oid, c.relowner FROM pg_class c JOIN pg_proc p ON p.pronamespace = c.relnamespace
            WHERE c.reltype = pg_typeof(NULL::taskswarm_journal) AND p.proowner <> c.relowner
              AND p.proname IN ('taskswarm_journal_count', 'taskswarm_snapshots_fence')
          LOOP
            EXECUTE format('ALTER FUNCTION %s OWNER TO %s', former.oid::regprocedure, former.relowner::regrole);
          END LOOP;
        END $owner$;
        """;

    public bool AreThere => CountsEpochs && FencesSnapshots;

    /// <summary>Whether a trigger is missing, or is outdated and this user may update it. A store of another schema
    /// version is left to its migration.</summary>
    public bool NeedRepair => Version == Database.SchemaVersion && (!AreThere || (AreOwned && !AreQualified));

    public static async Task<PostgresTriggers> ReadAsync(Session session, string schema) => (await session.Sql(
        """
        SELECT (SELECT max(version) FROM taskswarm_schema),
          count(*) FILTER (WHERE t.tgname IN ('taskswarm_journal_count', 'taskswarm_journal_fence')) > 0,
          count(*) FILTER (WHERE t.tgname = 'taskswarm_snapshots_fence') > 0,
          count(*) FILTER (WHERE p.prosrc LIKE '%TG_TABLE_SCHEMA%') = 2,
          bool_and(pg_has_role(c.relowner, 'USAGE'))
        FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
          LEFT JOIN pg_trigger t ON t.tgrelid = c.oid AND t.tgname LIKE 'taskswarm%' AND t.tgenabled IN ('O', 'A')
          LEFT JOIN pg_proc p ON p.oid = t.tgfoid
        WHERE n.nspname = @schema AND c.relname IN ('taskswarm_journal', 'taskswarm_snapshots')
        """,
        ("schema", schema)).RowAsync(static r =>
            new PostgresTriggers(r.Number(0), r.GetBoolean(1), r.GetBoolean(2), r.GetBoolean(3), r.GetBoolean(4))))!;

    /// <summary>Replaces the functions, and creates the missing triggers, which locks their tables.</summary>
    public Task RestoreAsync(Session session)
    {
        string statements = JournalFunction + SnapshotFunction + ToOwner;
        if (!CountsEpochs)
        {
            statements += JournalTrigger;
        }

        if (!FencesSnapshots)
        {
            statements += SnapshotTrigger;
        }

        return session.Sql(statements).RunAsync();
    }
}
