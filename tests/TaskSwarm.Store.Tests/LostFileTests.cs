using Shouldly;
using Xunit;

namespace TaskSwarm.Store.Tests;

/// <summary>
/// Files that are deleted, truncated or replaced while a run is written. SQLite keeps writing to the open file, so no
/// write fails.
/// </summary>
public sealed class LostFileTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("deleted", "its file is gone")]
    [InlineData("cut", "is damaged")]
    [InlineData("replaced", "it was deleted, or the file replaced, while it was written")]
    public async Task A_run_that_is_not_in_its_file_any_more_is_not_taken_for_stored(string fate, string words)
    {
        await using RunStore store = await RunStore.OpenAsync(_folder.Address);
        await using RunWriter writer = await store.CreateAsync(Some.Draft("lost"));
        await Some.WriteUpToAsync(writer, 5);
        await writer.FlushAsync();

        await HarmAsync(fate);
        StoreException failure = await Should.ThrowAsync<StoreException>(async () =>
        {
            await writer.WriteAsync(Some.Epoch(6));
            await writer.CompleteAsync(Some.Ending(6));
        });

        failure.Message.ShouldContain(words);
        failure.LeavesRunResumable.ShouldBeFalse();
    }

    [Fact]
    public async Task A_long_run_is_told_soon_that_its_file_is_gone()
    {
        await using RunStore store = await RunStore.OpenAsync(
            _folder.Address, new StoreOptions { Lease = TimeSpan.FromMilliseconds(60) });
        await using RunWriter writer = await store.CreateAsync(Some.Draft("long"));
        await writer.WriteAsync(Some.Epoch(1));
        await writer.FlushAsync();

        File.Delete(_folder.File);

        (await Should.ThrowAsync<StoreCorruptException>(async () =>
        {
            for (long number = 2; ; number++)
            {
                await writer.WriteAsync(Some.Epoch(number));
            }
        })).Message.ShouldContain("its file is gone");
    }

    private async Task HarmAsync(string fate)
    {
        switch (fate)
        {
            case "cut":
                using (FileStream file = File.OpenWrite(_folder.File))
                {
                    file.SetLength(0);
                }

                break;
            case "replaced":
                string other = Path.Combine(_folder.Root, "other.db");
                await using (RunStore store = await RunStore.OpenAsync(StoreAddress.Parse(other)))
                {
                    await Some.RunAsync(store, 1);
                }

                Delete();
                File.Move(other, _folder.File);
                break;
            default:
                Delete();
                break;
        }
    }

    private void Delete()
    {
        foreach (string end in new[] { "", "-wal", "-shm" })
        {
            File.Delete(_folder.File + end);
        }
    }
}
