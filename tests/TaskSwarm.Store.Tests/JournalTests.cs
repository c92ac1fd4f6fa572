using Shouldly;
using Xunit;

namespace TaskSwarm.Store.Tests;

/// <summary>What the plugin's journal holds, and what others write beside a run's writer.</summary>
public sealed class JournalTests(PostgresFixture postgres) : IClassFixture<PostgresFixture>, IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Trait("Category", "Long")]
    public async Task Epochs_keep_their_numbers_while_each_new_writer_and_the_end_take_a_sequence_number()
    {
        await using RunStore store = await RunStore.OpenAsync(_folder.Address);
        await (await store.CreateAsync(Some.Draft("run"))).DisposeAsync();
        foreach (int last in new[] { 2, 2, 11 })
        {
            await using RunWriter writer = await store.ContinueAsync("run");
            await Some.WriteUpToAsync(writer, last);
            await writer.CompleteAsync(Some.Ending(last, last == 11 ? RunState.Completed : RunState.Interrupted));
        }

        (await (await store.Database.StartAsync()).EventsAsync("run", 1, 99))
            .Where(item => item.Payload is RunState).Select(item => $"{item.SequenceNr} {item.Payload}")
            .ShouldBe(["1 Running", "4 Running", "5 Running", "15 Completed"]);
        for (int from = 1; from <= 12; from++)
        {
            (await store.ReadEpochsAsync("run", from).Select(epoch => (int)epoch.Number).ToListAsync())
                .ShouldBe(Enumerable.Range(from, 12 - from));
        }
    }

    [SkippableTheory]
    [Trait("Category", "Long")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_writer_whose_run_was_deleted_leaves_no_epoch_behind(bool onServer)
    {
        await using RunStore store = await OpenAsync(onServer);
        await using RunWriter writer = await store.CreateAsync(Some.Draft("run"));
        await NumberAsync(store, "UPDATE taskswarm_runs SET lease_until = 0");
        await store.DeleteAsync("run");

        await Should.ThrowAsync<RunNotFoundException>(() => Some.WriteUpToAsync(writer, 20));

        (await NumberAsync(store, "SELECT count(*) FROM taskswarm_journal")).ShouldBe(0);
    }

    [SkippableTheory]
    [Trait("Category", "Long")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_snapshot_goes_on_with_the_parts_that_it_names_and_other_parts_are_deleted(bool onServer)
    {
        await using RunStore store = await OpenAsync(onServer);
        await using RunStore node = await RunStore.OpenAsync(store.Address, new StoreOptions { PieceBytes = 2 });
        await using RunWriter writer = await store.CreateAsync(Some.Draft("run"));
        Task<byte[]> AddAsync(params byte[] part) => node.AddSnapshotPartAsync("run", new(part));
        byte[][] parts = [await AddAsync(2, 3, 4), await AddAsync(), await AddAsync(5)];
        byte[] tooEarly = await AddAsync(6);

        await writer.WriteAsync(Some.Epoch(1));
        await writer.SaveSnapshotAsync(Some.Snapshot(1) with { Payload = new byte[] { 1 }, Parts = parts });
        await writer.WriteAsync(Some.Epoch(2));
        await writer.SaveSnapshotAsync(Some.Snapshot(2) with { Parts = [tooEarly] });
        await AddAsync(7);
        await writer.CompleteAsync(Some.Ending(2));

        (await node.LatestSnapshotAsync("run"))!.Payload.ToArray().ShouldBe([1, 2, 3, 4, 5]);
        (await NumberAsync(store, "SELECT count(*) FROM taskswarm_pieces")).ShouldBe(1 + 2 + 0 + 1);
        await Should.ThrowAsync<StoreException>(() => AddAsync(8));
        await NumberAsync(store, "DELETE FROM taskswarm_pieces WHERE number = 1");
        await Should.ThrowAsync<StoreCorruptException>(() => store.CheckAsync("run"));
    }

    private static Task<long?> NumberAsync(RunStore store, string sql) =>
        store.Reading("in a test", default).Sql(sql).NumberAsync();

    private Task<RunStore> OpenAsync(bool onServer) =>
        RunStore.OpenAsync(onServer ? postgres.NewDatabase() : _folder.Address);
}
