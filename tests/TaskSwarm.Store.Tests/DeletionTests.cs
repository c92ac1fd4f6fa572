using Npgsql;
using Shouldly;
using TaskSwarm.Store.Jobs;
using Xunit;

namespace TaskSwarm.Store.Tests;

public sealed class DeletionTests(PostgresFixture postgres) : IClassFixture<PostgresFixture>, IDisposable
{
    private const string Deleted = "it was deleted while it was read";

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Runs_that_have_not_ended_are_kept_and_named_however_old_they_are()
    {
        await using RunStore store = await OpenAsync(onServer: false);
        await using RunWriter running = await store.CreateAsync(Some.Draft("running"));
        await (await store.CreateAsync(Some.Draft("killed"))).DisposeAsync();
        await EndAsync(await store.CreateAsync(Some.Draft("stopped")), RunState.Interrupted);
        await EndAsync(await store.CreateAsync(Some.Draft("failed")), RunState.Failed);
        await Some.RunAsync(store, 1, "completed");
        await Some.RunAsync(store, 1, "damaged");
        _folder.Execute("UPDATE taskswarm_runs SET seed = 1 WHERE id = 'damaged'");

        RunDeletionPlan plan = await RunDeletionPlan.OlderThanAsync(store, DateTimeOffset.MaxValue);

        plan.Going.ShouldBe(["failed", "completed"], ignoreOrder: true);
        plan.Kept.Select(run => run.Id).ShouldBe(["running", "killed", "stopped", "damaged"], ignoreOrder: true);
        plan.Kept.ShouldAllBe(run => run.Reason.StartsWith($"Run {run.Id} ", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_age_of_a_run_counts_from_its_end()
    {
        await using RunStore store = await OpenAsync(onServer: false);
        await Some.RunAsync(store, 1, "run");
        DateTimeOffset end = (await store.FindAsync("run")).EndedAt.ShouldNotBeNull();

        (await RunDeletionPlan.OlderThanAsync(store, end)).Going.ShouldBeEmpty();
        (await RunDeletionPlan.OlderThanAsync(store, end.AddTicks(1))).Going.ShouldBe(["run"]);
    }

    [SkippableTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Whatever_reads_a_run_that_is_deleted_meanwhile_says_so(bool onServer)
    {
        await using RunStore store = await OpenAsync(onServer);
        await Some.RunAsync(store, 20, "run");
        await using IAsyncEnumerator<EpochBlock> replay = store.ReadEpochsAsync("run").GetAsyncEnumerator();
        await using IAsyncEnumerator<EpochBlock> report = store.ScanEpochsAsync("run", default).GetAsyncEnumerator();
        await replay.MoveNextAsync();
        await report.MoveNextAsync();

        await using (RunStore other = await RunStore.OpenAsync(store.Address))
        {
            await other.DeleteAsync("run");
        }

        Func<Task>[] reads =
        [
            () => FinishAsync(replay), () => FinishAsync(report), () => store.FindAsync("run"),
            () => store.CheckAsync("run"), () => store.LatestSnapshotAsync("run", skipCorrupt: true),
            () => FinishAsync(store.ReadSnapshotsAsync("run").GetAsyncEnumerator()),
            () => FinishAsync(store.ReadAnswersAsync("run", default).GetAsyncEnumerator()),
            () => store.ContinueAsync("run"), () => store.CreateAsync(Some.Draft() with { Parent = "run" }),
        ];
        foreach (Func<Task> read in reads)
        {
            (await Should.ThrowAsync<RunNotFoundException>(read)).Message.ShouldContain(Deleted);
        }
    }

    [Fact]
    public async Task A_job_that_is_deleted_while_it_is_read_is_not_called_damaged()
    {
        await using RunStore store = await OpenAsync(onServer: false);
        var jobs = new DatabaseJobStore(store.Database);
        await jobs.SaveAsync(JobTests.Job("job") with { Input = Some.Bytes(100, 1) });

        await jobs.DeleteAsync("job");

        (await Should.ThrowAsync<StoreException>(() => jobs.InputAsync("job"))).Message.ShouldContain("was deleted");
    }

    [SkippableTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_deletion_goes_on_if_its_runs_are_deleted_or_forked_meanwhile(bool onServer)
    {
        await using RunStore store = await OpenAsync(onServer);
        string[] runs = ["deleted", "forked", "left"];
        foreach (string run in runs)
        {
            await Some.RunAsync(store, 2, run);
        }

        RunDeletionPlan plan = await RunDeletionPlan.OfAsync(store, runs);
        await store.DeleteAsync("deleted");
        await using RunWriter fork = await store.CreateAsync(Some.Draft("fork") with { Parent = "forked" });

        var gone = new List<string>();
        (await plan.CarryOutAsync(store, gone.Add)).ShouldHaveSingleItem().Id.ShouldBe("forked");

        gone.ShouldBe(["deleted", "left"]);
        await store.CheckAsync("forked");
    }

    /// <summary>A trigger stands for the timeout: it refuses a statement that deletes more than ten of the hundred
    /// epochs.</summary>
    [SkippableFact]
    [Trait("Category", "Long")]
    public async Task A_server_deletes_a_large_run_in_short_statements()
    {
        StoreAddress address = postgres.NewDatabase();
        await using RunStore store = await RunStore.OpenAsync(address, new StoreOptions { PieceBytes = 8000 });
        await Some.RunAsync(store, 100, "large");
        await Some.RunAsync(store, 3, "other");
        await using var connection = new NpgsqlConnection(address.ConnectionSettings!.ConnectionString);
        await connection.OpenAsync();
        await using var limit = new NpgsqlCommand(
            """
            CREATE FUNCTION too_long() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
              IF (SELECT count(*) FROM gone) > 10 THEN RAISE query_canceled; END IF; RETURN NULL; END $$;
            CREATE TRIGGER too_long AFTER DELETE ON taskswarm_journal REFERENCING OLD TABLE AS gone
              FOR EACH STATEMENT EXECUTE FUNCTION too_long()
            """,
            connection);
        await limit.ExecuteNonQueryAsync();

        await store.DeleteAsync("large");

        (await store.Reading("in a test", default).Sql("SELECT DISTINCT persistence_id FROM taskswarm_journal")
            .TextsAsync()).ShouldBe(["other"]);
        (await Some.CountAsync(store, "other")).ShouldBe(3);
    }

    private static async Task EndAsync(RunWriter writer, RunState state)
    {
        await writer.CompleteAsync(Some.Ending(0, state));
        await writer.DisposeAsync();
    }

    private static async Task FinishAsync<T>(IAsyncEnumerator<T> parts)
    {
        while (await parts.MoveNextAsync())
        {
            // Reading is enough.
        }
    }

    private Task<RunStore> OpenAsync(bool onServer) =>
        RunStore.OpenAsync(onServer ? postgres.NewDatabase() : _folder.Address);
}
