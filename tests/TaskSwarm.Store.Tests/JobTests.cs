using System.Text;
using Shouldly;
using TaskSwarm.Store.Copying;
using TaskSwarm.Store.Jobs;
using Xunit;

namespace TaskSwarm.Store.Tests;

/// <summary>The tables of jobs, and the inputs that jobs and runs share.</summary>
[Trait("Category", "Long")]
public sealed class JobTests(PostgresFixture postgres) : IClassFixture<PostgresFixture>, IDisposable
{
    private const int FileBytes = 3_000_000;

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [SkippableTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_file_is_held_once_for_all_jobs_and_runs_and_goes_with_the_last_of_them(bool onServer)
    {
        await using RunStore store = await OpenAsync(onServer);
        DatabaseJobStore jobs = await TakeOverAsync(store);

        await jobs.SaveAsync(Job("a") with { Input = Input("seed 1") });
        await jobs.SaveAsync(Job("b", 0, 1) with { Input = Input("seed 1000, and a setting") });
        await (await store.CreateAsync(Some.Draft("a") with { Description = Input("a run") })).DisposeAsync();

        (await NumberAsync(store, "SELECT sum(length(content)) FROM taskswarm_chunks"))
            .ShouldBeInRange(FileBytes, FileBytes * 3 / 2);
        await jobs.DeleteAsync("a");
        (await jobs.InputAsync("b")).Span.SequenceEqual(Input("seed 1000, and a setting")).ShouldBeTrue();
        await jobs.DeleteAsync("b");
        (await store.FindAsync("a")).Description.Span.SequenceEqual(Input("a run")).ShouldBeTrue();
        await store.DeleteAsync("a");
        foreach (string table in (string[])["jobs", "results", "inputs", "chunks"])
        {
            (await NumberAsync(store, $"SELECT count(*) FROM taskswarm_{table}")).ShouldBe(0, table);
        }
    }

    [SkippableTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_former_queue_changes_nothing_once_its_successor_has_written(bool onServer)
    {
        await using RunStore store = await OpenAsync(onServer);
        DatabaseJobStore former = await TakeOverAsync(store);
        await former.SaveAsync(Job("a"));
        DatabaseJobStore next = await TakeOverAsync(store);
        await next.SaveAsync(Job("a", 7));

        await Should.ThrowAsync<StoreException>(() => former.SaveAsync(Job("a", 8)));
        await Should.ThrowAsync<StoreException>(() => former.DeleteAsync("a"));

        (await next.ResultsAsync("a", 0, 9)).ShouldHaveSingleItem().Key.ShouldBe(7);
    }

    [SkippableTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Results_keep_their_order_and_a_new_queue_reads_only_the_open_jobs(bool onServer)
    {
        await using RunStore store = await OpenAsync(onServer);
        DatabaseJobStore jobs = await TakeOverAsync(store);

        await jobs.SaveAsync(Job("z", 5, 2, 9));
        await jobs.SaveAsync(Job("m") with { IsOpen = false });
        await jobs.SaveAsync(Job("a"));
        await jobs.SaveAsync(Job("z", 2, 0) with { Removed = [2] });

        (await jobs.ResultsAsync("z", skip: 1, most: 2)).Select(result => result.Key).ShouldBe([9, 2]);
        (await jobs.ListAsync()).Select(job => job.Id).ShouldBe(["z", "m", "a"]);
        (await jobs.TakeOverAsync()).Select(job => job.Id).ShouldBe(["z", "a"]);
    }

    [Fact]
    public async Task A_damaged_chunk_is_reported_until_the_same_file_is_stored_again()
    {
        await using RunStore store = await OpenAsync(onServer: false);
        DatabaseJobStore jobs = await TakeOverAsync(store);
        await jobs.SaveAsync(Job("a") with { Input = Input("seed 1") });
        Flip.Blob(
            _folder, "taskswarm_chunks", "content", "id = (SELECT chunk FROM taskswarm_inputs WHERE number = 9)", 50);

        (await Should.ThrowAsync<StoreCorruptException>(() => jobs.InputAsync("a"))).Message
            .ShouldEndWith("is damaged: its input differs from what was written.");
        await jobs.SaveAsync(Job("b") with { Input = Input("seed 2") });

        (await jobs.InputAsync("a")).Span.SequenceEqual(Input("seed 1")).ShouldBeTrue();
    }

    [Fact]
    public async Task A_copy_of_a_run_has_its_shared_input()
    {
        using var other = new TempFolder();
        await using RunStore store = await OpenAsync(onServer: false);
        await (await store.CreateAsync(Some.Draft("a") with { Description = Input("a run") })).DisposeAsync();

        await new RunCopier(store, "a", other.Address).MakeAsync();

        await using RunStore copy = await RunStore.OpenAsync(other.Address);
        (await copy.FindAsync("a")).Description.Span.SequenceEqual(Input("a run")).ShouldBeTrue();
    }

    [Fact]
    public async Task Old_runs_go_with_forks_first_unless_a_writer_a_remaining_fork_or_an_open_job_needs_them()
    {
        await using RunStore store = await OpenAsync(onServer: false);
        foreach ((string id, string? parent) in new[] { ("a", null), ("b", "a"), ("c", null), ("d", "c"), ("e", null) })
        {
            await using RunWriter run = await store.CreateAsync(Some.Draft(id) with { Parent = parent });
            await run.CompleteAsync(Some.Ending(0, id == "d" ? RunState.Interrupted : RunState.Completed));
        }

        await using RunWriter writer = await store.ContinueAsync("d");
        await (await TakeOverAsync(store)).SaveAsync(Job("e"));

        RunDeletionPlan plan = await RunDeletionPlan.OlderThanAsync(store, DateTimeOffset.MaxValue);

        plan.Going.ShouldBe(["b", "a"]);
        plan.Kept.Select(run => (run.Id, run.IsRunning)).ShouldBe([("d", true), ("c", false), ("e", true)]);
        (await RunDeletionPlan.OlderThanAsync(store, DateTimeOffset.UnixEpoch)).Going.ShouldBeEmpty();
    }

    internal static JobUpdate Job(string id, params int[] trials) =>
        new(id, IsOpen: true, [1], [.. trials.Select(trial => KeyValuePair.Create(trial, new[] { (byte)trial }))]);

    /// <summary>The same file, which cannot be compressed, between other words.</summary>
    private static byte[] Input(string words)
    {
        byte[] file = new byte[FileBytes];
        new Random(1).NextBytes(file);
        return [.. Encoding.ASCII.GetBytes(words), .. file, .. Encoding.ASCII.GetBytes(words)];
    }

    private static async Task<DatabaseJobStore> TakeOverAsync(RunStore store)
    {
        var jobs = new DatabaseJobStore(store.Database);
        await jobs.TakeOverAsync();
        return jobs;
    }

    private static async Task<long> NumberAsync(RunStore store, string sql) =>
        await store.Reading("in a test", default).Sql(sql).NumberAsync() ?? 0;

    private Task<RunStore> OpenAsync(bool onServer) =>
        RunStore.OpenAsync(onServer ? postgres.NewDatabase() : _folder.Address);
}
