using Serilog;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Export;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;
using Xunit;

namespace TaskSwarm.Tests.Reports.Export;

/// <summary>A store with a run that has tasks, negotiations, crashes and moving agents.</summary>
public sealed class StoredRun : IAsyncLifetime
{
    private const string Scenario = "scenarios/logistics/city-couriers.yaml";

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-export-").FullName;
    private readonly ScenarioLoader _loader = Shipped.Loader;

    internal RunArchive Archive { get; private set; } = null!;

    /// <summary>A completed run with its events.</summary>
    internal PersistedRun Whole { get; private set; } = null!;

    /// <summary>The same run, stored without events.</summary>
    internal PersistedRun Summary { get; private set; } = null!;

    /// <summary>An interrupted run without a stored ending.</summary>
    internal PersistedRun CutOff { get; private set; } = null!;

    /// <summary>The address of the store.</summary>
    public string Store => Path.Combine(_folder, "runs.db");

    public async Task InitializeAsync()
    {
        RunStore store = await RunStore.OpenAsync(StoreAddress.Parse(Store), new StoreOptions());
        Archive = new RunArchive(store, _loader, new RunService(Log.Logger));
        Whole = await MakeAsync(RunKeep.Events);
        Summary = await MakeAsync(RunKeep.Summary);
        CutOff = new PersistedRun(
            Whole.Record with { State = RunState.Interrupted, Ending = ReadOnlyMemory<byte>.Empty }, Whole.Description,
            _loader);
    }

    public async Task DisposeAsync()
    {
        await Archive.Store.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>A path at which no folder exists yet.</summary>
    public string NewFolder() => Path.Combine(_folder, Path.GetRandomFileName());

    /// <summary>Exports a run and returns the output folder.</summary>
    internal async Task<(string Folder, ExportResult Result)> ExportAsync(PersistedRun run, ExportRequest request) =>
        (request.Folder, await new RunExporter(Archive, run).ExportAsync(request));

    /// <summary>The stored windows of the run.</summary>
    internal async Task<IReadOnlyList<WindowRecord>> WindowsAsync()
    {
        var windows = new List<WindowRecord>();
        await foreach (WindowRecord window in Archive.WindowsAsync(Whole, SimTime.Zero, SimTime.Never))
        {
            windows.Add(window);
        }

        return windows;
    }

    private async Task<PersistedRun> MakeAsync(RunKeep keep)
    {
        ScenarioResult loaded = _loader.LoadFile(WorkingCopy.PathOf(Scenario), ScenarioOverrides.None);
        RecordedRun made = await Archive.RunAsync(
            loaded, new RunRequest(new RunSpec("test") { Keep = keep }, new HostSettings(HostKind.Sequential, 1, 1)));
        return await Archive.FindAsync(made.Id!);
    }
}
