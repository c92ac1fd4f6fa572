using Shouldly;
using Xunit;

namespace TaskSwarm.Store.Tests;

/// <summary>The reserve file as users meet it; <see cref="FullDiskTests"/> use its room.</summary>
public sealed class ReserveTests : IDisposable
{
    private readonly TempFolder _folder = new();

    private string Reserve => _folder.File + "-reserve";

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_reserve_of_a_store_that_was_deleted_by_hand_shrinks_to_fit_the_next()
    {
        await File.WriteAllBytesAsync(Reserve, new byte[1 << 20]);

        await RunAsync();

        new FileInfo(Reserve).Length.ShouldBeInRange(256 << 10, 260 << 10);
    }

    [Fact]
    public async Task Reading_a_store_that_was_copied_by_hand_adds_no_file()
    {
        await RunAsync();
        File.Delete(Reserve);

        await using (RunStore store = await RunStore.OpenAsync(_folder.Address))
        {
            (await Some.CountAsync(store, "one")).ShouldBe(3);
        }

        Directory.GetFiles(_folder.Root).ShouldBe([_folder.File]);
    }

    [Fact]
    public async Task A_link_in_place_of_the_reserve_is_not_followed()
    {
        string diary = Path.Combine(_folder.Root, "diary.txt");
        await File.WriteAllTextAsync(diary, "monday");
        File.CreateSymbolicLink(Reserve, diary);

        await RunAsync();

        (await File.ReadAllTextAsync(diary)).ShouldBe("monday");
    }

    private async Task RunAsync()
    {
        await using RunStore store = await RunStore.OpenAsync(_folder.Address);
        await Some.RunAsync(store, 3, "one");
    }
}
