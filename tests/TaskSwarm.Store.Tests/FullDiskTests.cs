using Microsoft.Data.Sqlite;
using Shouldly;
using TaskSwarm.Store.Jobs;
using Xunit;

namespace TaskSwarm.Store.Tests;

/// <summary>Fills a real disk of four megabytes. Needs permission to mount one.</summary>
public sealed class FullDiskTests : IDisposable
{
    private const int EpochBytes = 40_000;

    private static readonly StoreOptions Deleting = new() { CreateIfMissing = false, RetryTimeout = TimeSpan.Zero };

    private readonly TempFolder _folder = new();
    private readonly bool _mounted;

    public FullDiskTests() =>
        _mounted = Mounts.Run("mount", "-t", "tmpfs", "-o", "size=4m", "tmpfs", _folder.Root);

    private string Ballast => Path.Combine(_folder.Root, "ballast");

    private long FileBytes => new FileInfo(_folder.File).Length;

    public void Dispose()
    {
        if (_mounted)
        {
            Mounts.Detach(_folder.Root);
        }

        _folder.Dispose();
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public async Task A_run_goes_on_when_there_is_room_again()
    {
        Skip.IfNot(_mounted, "a small disk cannot be mounted here");
        string ballast = Path.Combine(_folder.Root, "ballast");

        // The run needs its room twice: in the log, and in the reserve for moving that into the file.
        Mounts.Run("mount", "-o", "remount,size=8m", _folder.Root).ShouldBeTrue();
        await File.WriteAllBytesAsync(ballast, new byte[15 << 19]);
        var troubled = new Trouble();
        await using RunStore store = await RunStore.OpenAsync(_folder.Address, troubled.Options());
        await using RunWriter writer = await store.CreateAsync(Some.Draft("room"));
        Task writing = Some.WriteUpToAsync(writer, 36, 40_000);
        await troubled.First;
        File.Delete(ballast);
        await writing;
        await writer.CompleteAsync(Some.Ending(36));
        (await Some.CountAsync(store, "room", 40_000)).ShouldBe(36);
        troubled.Words.First().ShouldContain("the disk is full");
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public async Task A_disk_that_stays_full_leaves_a_clean_prefix_that_can_be_resumed()
    {
        Skip.IfNot(_mounted, "a small disk cannot be mounted here");
        StoreOptions options = new Trouble { GivesUpAfter = "the disk is full" }.Options();
        await using (RunStore store = await RunStore.OpenAsync(_folder.Address, options))
        {
            await using RunWriter writer = await store.CreateAsync(Some.Draft("full"));
            StoreUnavailableException failure = await Should.ThrowAsync<StoreUnavailableException>(
                () => Some.WriteUpToAsync(writer, 500, 40_000));
            failure.Message.ShouldContain("the disk is full");
            (await Some.CountAsync(store, "full", 40_000)).ShouldBe(failure.LastCommittedEpoch);
            await store.CheckAsync("full");
        }

        Mounts.Run("mount", "-o", "remount,size=64m", _folder.Root).ShouldBeTrue();
        await using RunStore roomy = await RunStore.OpenAsync(_folder.Address);
        await using RunWriter next = await roomy.ContinueAsync("full");
        next.LastEpoch.ShouldBeGreaterThan(10);
        await Some.WriteUpToAsync(next, 120, 40_000);
        await next.CompleteAsync(Some.Ending(120));
        (await Some.CountAsync(roomy, "full", 40_000)).ShouldBe(120);
        await roomy.CheckAsync("full");
    }

    [SkippableFact]
    public async Task A_store_on_a_full_disk_can_still_be_read()
    {
        Skip.IfNot(_mounted, "a small disk cannot be mounted here");
        await using (RunStore store = await RunStore.OpenAsync(_folder.Address))
        {
            await Some.RunAsync(store, 3, "there");
        }

        await Should.ThrowAsync<IOException>(
            () => File.WriteAllBytesAsync(Path.Combine(_folder.Root, "ballast"), new byte[1 << 23]));
        await using RunStore full = await RunStore.OpenAsync(
            _folder.Address, new StoreOptions { CreateIfMissing = false });

        (await Some.CountAsync(full, "there")).ShouldBe(3);
    }

    /// <summary>The remaining run is the newer one, so its pages must move before the file can shrink.</summary>
    [SkippableTheory]
    [Trait("Category", "Long")]
    [InlineData(0)]
    [InlineData(32)]
    [InlineData(64)]
    [InlineData(400)]
    public async Task A_run_is_deleted_from_a_full_disk_and_gives_its_space_back(int freeKilobytes)
    {
        Skip.IfNot(_mounted, "a small disk cannot be mounted here");
        long bytes;
        await using (RunStore store = await RunStore.OpenAsync(_folder.Address))
        {
            await WriteAsync(store, "old", 15);
            await WriteAsync(store, "new", 15);
            bytes = (await store.FindAsync("old")).Bytes;
        }

        long before = FileBytes;
        Fill(freeKilobytes);
        await DeleteAsync("old");

        FileBytes.ShouldBeLessThan(before - (bytes * 9 / 10));
        await using RunStore smaller = await RunStore.OpenAsync(_folder.Address);
        (await Some.CountAsync(smaller, "new", EpochBytes)).ShouldBe(15);
        ShouldBeSound();
    }

    [SkippableTheory]
    [Trait("Category", "Long")]
    [InlineData("old", false)]
    [InlineData("old", true)]
    [InlineData("full", false)]
    public async Task A_run_is_deleted_from_a_disk_that_a_run_has_filled(string victim, bool losesIndex)
    {
        Skip.IfNot(_mounted, "a small disk cannot be mounted here");
        await using (RunStore store = await RunStore.OpenAsync(_folder.Address))
        {
            await WriteAsync(store, "old", 15);
        }

        var epochs = new Dictionary<string, long> { ["old"] = 15 };
        StoreOptions options = new Trouble { GivesUpAfter = "the disk is full" }.Options();
        await using (RunStore store = await RunStore.OpenAsync(_folder.Address, options))
        {
            epochs["full"] = (await Should.ThrowAsync<StoreUnavailableException>(() => WriteAsync(store, "full", 500)))
                .LastCommittedEpoch;
        }

        if (losesIndex)
        {
            File.Delete(_folder.File + "-shm");
        }

        Fill(0);
        await DeleteAsync(victim);

        new DriveInfo(_folder.Root).AvailableFreeSpace.ShouldBeGreaterThan(epochs[victim] * EpochBytes / 2);
        await using RunStore smaller = await RunStore.OpenAsync(_folder.Address);
        string other = (await smaller.ListAsync()).Runs.ShouldHaveSingleItem().Id;
        (await Some.CountAsync(smaller, other, EpochBytes)).ShouldBe(epochs[other]);
        ShouldBeSound();
    }

    [SkippableTheory]
    [Trait("Category", "Long")]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public async Task A_released_store_shrinks_on_a_full_disk_and_keeps_its_format(int version)
    {
        Skip.IfNot(_mounted, "a small disk cannot be mounted here");
        Mounts.Run("mount", "-o", "remount,size=8m", _folder.Root).ShouldBeTrue();
        Released.CopyTo(_folder, version);
        long before = FileBytes;

        // These have no reserve, so the user frees as much.
        Fill(256);

        await using (RunStore full = await RunStore.OpenAsync(_folder.Address, Deleting))
        {
            IReadOnlyList<RunRecord> runs = (await full.ListAsync()).Runs;
            await full.DeleteAsync(runs.Where(run => runs.All(r => r.Parent != run.Id)).MaxBy(run => run.Bytes)!.Id);
        }

        FileBytes.ShouldBeLessThan(before);
        File.Delete(Ballast);
        await using RunStore smaller = await RunStore.OpenAsync(_folder.Address, Deleting);
        await Released.ContentAsync(smaller);
        _folder.Execute("SELECT version FROM taskswarm_schema").ShouldBe(version);
        ShouldBeSound();
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public async Task A_queue_deletes_a_job_from_a_full_disk()
    {
        Skip.IfNot(_mounted, "a small disk cannot be mounted here");
        await using RunStore store = await RunStore.OpenAsync(_folder.Address);
        var jobs = new DatabaseJobStore(store.Database);
        await jobs.SaveAsync(JobTests.Job("job", 1, 2) with { Input = Some.Bytes(1 << 20, 1) });
        Fill(0);

        await jobs.DeleteAsync("job");
        await store.ReclaimAsync();

        new DriveInfo(_folder.Root).AvailableFreeSpace.ShouldBeGreaterThan(1 << 19);
        await jobs.SaveAsync(JobTests.Job("next"));
        (await jobs.ListAsync()).ShouldHaveSingleItem().Id.ShouldBe("next");
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public async Task A_run_is_deleted_from_a_full_store_that_another_program_has_open()
    {
        Skip.IfNot(_mounted, "a small disk cannot be mounted here");
        await using (RunStore store = await RunStore.OpenAsync(_folder.Address))
        {
            await WriteAsync(store, "old", 15);
        }

        await using var other = new SqliteConnection($"Data Source={_folder.File};Pooling=False");
        await other.OpenAsync();
        await using var read = new SqliteCommand("SELECT count(*) FROM taskswarm_runs", other);
        await read.ExecuteScalarAsync();
        Fill(0);

        await DeleteAsync("old");

        (await read.ExecuteScalarAsync()).ShouldBe(0L);
        ShouldBeSound();
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public async Task The_reserve_is_there_again_for_the_next_full_disk()
    {
        Skip.IfNot(_mounted, "a small disk cannot be mounted here");
        await using (RunStore store = await RunStore.OpenAsync(_folder.Address))
        {
            await WriteAsync(store, "old", 15);
            await WriteAsync(store, "new", 15);
        }

        foreach (string run in (string[])["old", "new"])
        {
            Fill(0);
            await DeleteAsync(run);
        }

        _folder.Execute("SELECT count(*) FROM taskswarm_runs").ShouldBe(0);
    }

    /// <summary>The files are copied while the writer has them open, as a kill leaves them.</summary>
    [SkippableFact]
    [Trait("Category", "Long")]
    public async Task A_run_is_deleted_from_a_full_disk_although_a_killed_writer_has_left_its_run_in_the_log()
    {
        Skip.IfNot(_mounted, "a small disk cannot be mounted here");
        using var roomy = new TempFolder();
        await using (RunStore store = await RunStore.OpenAsync(roomy.Address))
        {
            await WriteAsync(store, "old", 15);
            await using RunWriter writer = await store.CreateAsync(Some.Draft("new"));
            await Some.WriteUpToAsync(writer, 15, EpochBytes);
            await writer.FlushAsync();
            Mounts.Run("cp", [.. Directory.GetFiles(roomy.Root), _folder.Root]).ShouldBeTrue();
        }

        FileBytes.ShouldBeLessThan(20 * EpochBytes);
        Fill(0);
        await DeleteAsync("old");

        await using RunStore smaller = await RunStore.OpenAsync(_folder.Address);
        (await Some.CountAsync(smaller, "new", EpochBytes)).ShouldBe(15);
        ShouldBeSound();
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public async Task Without_a_reserve_and_any_room_the_store_stays_as_it_is_and_the_remedy_is_named()
    {
        Skip.IfNot(_mounted, "a small disk cannot be mounted here");
        await using (RunStore store = await RunStore.OpenAsync(_folder.Address))
        {
            await WriteAsync(store, "old", 15);
        }

        File.Delete(_folder.File + "-reserve");
        byte[] before = await File.ReadAllBytesAsync(_folder.File);
        Fill(0);

        (await Should.ThrowAsync<StoreUnavailableException>(() => DeleteAsync("old"))).Message
            .ShouldContain("free a few megabytes");

        (await File.ReadAllBytesAsync(_folder.File)).ShouldBe(before);
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public async Task A_disk_that_is_too_full_for_a_migration_leaves_the_older_store()
    {
        Skip.IfNot(_mounted, "a small disk cannot be mounted here");
        Released.CopyTo(_folder);
        StoreOptions options = new Trouble { GivesUpAfter = "the disk is full" }.Options();
        await using RunStore store = await RunStore.OpenAsync(_folder.Address, options);
        string ballast = Path.Combine(_folder.Root, "ballast");
        await Should.ThrowAsync<IOException>(() => File.WriteAllBytesAsync(ballast, new byte[1 << 21]));
        (await Should.ThrowAsync<StoreUnavailableException>(() => store.CreateAsync(Some.Draft()))).Message
            .ShouldContain("the disk is full");
        (await store.ListAsync()).Runs.Count.ShouldBe(Released.Runs);
        _folder.Execute("SELECT version FROM taskswarm_schema").ShouldBe(1);

        File.Delete(ballast);
        await Some.RunAsync(store, 1);
        (await store.ListAsync()).Runs.Count.ShouldBe(Released.Runs + 1);
    }

    private static async Task WriteAsync(RunStore store, string run, int epochs)
    {
        await using RunWriter writer = await store.CreateAsync(Some.Draft(run));
        await Some.WriteUpToAsync(writer, epochs, EpochBytes);
        await writer.CompleteAsync(Some.Ending(epochs));
    }

    private async Task DeleteAsync(string run)
    {
        await using RunStore full = await RunStore.OpenAsync(_folder.Address, Deleting);
        await full.DeleteAsync(run);
    }

    private void Fill(int freeKilobytes) => File.AppendAllBytes(
        Ballast, new byte[new DriveInfo(_folder.Root).AvailableFreeSpace - (freeKilobytes << 10)]);

    private void ShouldBeSound()
    {
        _folder.Execute("SELECT integrity_check = 'ok' FROM pragma_integrity_check").ShouldBe(1);
        _folder.Execute("SELECT journal_mode = 'wal' FROM pragma_journal_mode").ShouldBe(1);
        _folder.Execute("PRAGMA freelist_count").ShouldBe(0);
    }
}
