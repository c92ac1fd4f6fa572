using Microsoft.Data.Sqlite;
using Shouldly;
using Xunit;

namespace TaskSwarm.Store.Tests;

/// <summary>Stores that can be read but not written. Root ignores file permissions, so the tests use a read-only
/// mount.</summary>
public sealed class ReadOnlyTests : IDisposable
{
    private static readonly StoreOptions Reading = new() { CreateIfMissing = false };

    private readonly TempFolder _folder = new();
    private readonly string _view;
    private bool _isShown;

    public ReadOnlyTests() => _view = Directory.CreateDirectory(_folder.Root + "-view").FullName;

    private StoreAddress Shown => StoreAddress.Parse(Path.Combine(_view, "runs.db"));

    public void Dispose()
    {
        if (_isShown)
        {
            Mounts.Detach(_view);
        }

        Directory.Delete(_view);
        _folder.Dispose();
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public async Task A_store_is_read_where_nothing_can_be_written_and_nothing_is_left_there()
    {
        await using (RunStore store = await RunStore.OpenAsync(_folder.Address))
        {
            await Some.RunAsync(store, 5, "kept");
        }

        Show();
        await using (RunStore store = await RunStore.OpenAsync(Shown, Reading))
        {
            (await store.ListAsync()).Runs.Single().Id.ShouldBe("kept");
            (await Some.CountAsync(store, "kept")).ShouldBe(5);
            await store.CheckAsync("kept");
            using var other = new TempFolder();
            (await new Copying.RunCopier(store, "kept", other.Address).MakeAsync()).Last.ShouldBe("kept");
            (await Should.ThrowAsync<StoreUnavailableException>(() => store.DeleteAsync("kept"))).Message
                .ShouldContain("read-only");
        }

        Directory.GetFiles(_folder.Root).ShouldBe([_folder.File, _folder.File + "-reserve"], ignoreOrder: true);
        (await Should.ThrowAsync<StoreException>(() => RunStore.OpenAsync(Shown))).Message
            .ShouldContain("No run can be stored in ");
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public async Task A_store_of_an_older_version_is_read_where_it_cannot_be_migrated()
    {
        Released.CopyTo(_folder);
        Show();
        await using RunStore store = await RunStore.OpenAsync(Shown, Reading);
        (await store.ListAsync()).Runs.Count.ShouldBe(Released.Runs);
        await store.CheckAsync(Released.Interrupted);
        (await store.FindLayoutAsync("any")).IsEmpty.ShouldBeTrue();
        (await Should.ThrowAsync<StoreException>(() => store.CreateAsync(Some.Draft()))).Message
            .ShouldContain("read-only");
        Directory.GetFiles(_folder.Root).ShouldBe([_folder.File]);
    }

    [SkippableTheory]
    [Trait("Category", "Long")]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task All_epochs_and_snapshots_of_each_released_format_are_read(int version)
    {
        Released.CopyTo(_folder, version);
        Show();
        await using RunStore store = await RunStore.OpenAsync(Shown, Reading);

        string[] parts = (await Released.ContentAsync(store)).Split('\n');

        foreach ((string type, string table) in new[] { ("EpochBlock", "journal"), ("SnapshotBlock", "snapshots") })
        {
            parts.LongCount(part => part.StartsWith(type, StringComparison.Ordinal))
                .ShouldBeGreaterThanOrEqualTo(_folder.Execute($"SELECT count(*) FROM taskswarm_{table}"));
        }
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public async Task What_a_writer_has_committed_is_seen_while_it_writes()
    {
        await using RunStore writing = await RunStore.OpenAsync(_folder.Address);
        Show();
        await using RunStore reading = await RunStore.OpenAsync(Shown, Reading);
        for (int runs = 1; runs <= 3; runs++)
        {
            await Some.RunAsync(writing, 3);
            (await reading.ListAsync()).Runs.Count.ShouldBe(runs);
        }
    }

    [SkippableFact]
    public async Task A_log_is_found_beside_the_file_to_which_links_lead()
    {
        await using RunStore writing = await RunStore.OpenAsync(_folder.Address);
        await using var open = new SqliteConnection($"Data Source={_folder.File};Pooling=False");
        await open.OpenAsync();
        await new SqliteCommand("SELECT count(*) FROM taskswarm_runs", open).ExecuteScalarAsync();
        await Some.RunAsync(writing, 1, "logged");
        Show();
        Directory.CreateDirectory(Path.Combine(_folder.Root, "a", "b"));
        File.CreateSymbolicLink(Path.Combine(_folder.Root, "a", "b", "link.db"), "../../runs.db");
        Directory.CreateSymbolicLink(Path.Combine(_folder.Root, "short"), "a/b");

        await using RunStore reading =
            await RunStore.OpenAsync(StoreAddress.Parse(Path.Combine(_view, "short", "link.db")), Reading);

        (await reading.ListAsync()).Runs.ShouldHaveSingleItem().Id.ShouldBe("logged");
    }

    [SkippableFact]
    public async Task A_log_that_cannot_be_read_without_writing_is_told_and_not_passed_over()
    {
        string copy = Path.Combine(_folder.Root, "copy.db");
        await using (RunStore store = await RunStore.OpenAsync(_folder.Address))
        {
            // SQLite deletes the log with the last connection, and a writer closes those that are idle.
            await using var open = new SqliteConnection($"Data Source={_folder.File};Pooling=False");
            await open.OpenAsync();
            await new SqliteCommand("SELECT count(*) FROM taskswarm_runs", open).ExecuteScalarAsync();

            await using RunWriter writer = await store.CreateAsync(Some.Draft("open"));
            await writer.WriteAsync(Some.Epoch(1));
            await writer.FlushAsync();

            File.Copy(_folder.File, copy);
            File.Copy(_folder.File + "-wal", copy + "-wal");
        }

        Show();
        (await Should.ThrowAsync<StoreException>(
            () => RunStore.OpenAsync(StoreAddress.Parse(Path.Combine(_view, "copy.db")), Reading))).Message
            .ShouldContain("its last changes are still in");
    }

    [SkippableFact]
    public async Task A_folder_without_rights_is_not_an_empty_store()
    {
        Skip.If(!OperatingSystem.IsLinux() || Environment.IsPrivilegedProcess, "rights do not bind this user");
        await using (await RunStore.OpenAsync(_folder.Address))
        {
        }

        Mounts.Run("chmod", "000", _folder.Root).ShouldBeTrue();
        StoreException refused = await Should.ThrowAsync<StoreException>(
            () => RunStore.OpenAsync(_folder.Address, Reading));
        Mounts.Run("chmod", "700", _folder.Root).ShouldBeTrue();
        refused.ShouldNotBeOfType<StoreMissingException>();
    }

    private void Show()
    {
        _isShown = Mounts.ShowReadOnly(_folder.Root, _view);
        Skip.IfNot(_isShown, "a folder cannot be mounted read-only here");
    }
}
