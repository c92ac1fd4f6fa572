using System.Globalization;
using System.Text.Json;
using BenchmarkDotNet.Running;
using TaskSwarm.Benchmarks;
using TaskSwarm.Benchmarks.Fleets;
using TaskSwarm.Benchmarks.Growth;
using TaskSwarm.Benchmarks.Quality;
using TaskSwarm.Benchmarks.Scaling;
using TaskSwarm.Benchmarks.Workloads;

if (LargeStateWorkload.IsProgram)
{
    return await LargeStateWorkload.RunProgramAsync(args);
}

if (QueueNode.IsProgram)
{
    return await QueueNode.RunProgramAsync(args);
}

int at = Array.IndexOf(args, "--workload");
if (at < 0)
{
    BenchmarkSwitcher.FromAssembly(typeof(IWorkload).Assembly).Run(args);
    return 0;
}

int save = Array.IndexOf(args, "--save");
return Option("--save") is { } file
    ? await ResultFile.SaveAsync(file, [.. args[..save], .. args[(save + 2)..]], RunAsync)
    : await RunAsync();

async Task<int> RunAsync() => (Option("--workload") ?? "") switch
{
    LiLimWorkload.Name => LiLimWorkload.Run(args, Count("--every", 1)),
    WavesWorkload.Name => WavesWorkload.Run(Option),
    HindsightWorkload.Name => HindsightWorkload.Run(Count("--first", 1001), Count("--count", 50)),
    SameDayWorkload.Name => SameDayWorkload.Run(Count("--first", 1001), Count("--count", 50)),
    RoutingWorkload.Name => RoutingWorkload.Run(Option),
    VroomWorkload.Name => VroomWorkload.Run(Option("--out")),
    MarketWorkload.Name => MarketWorkload.Run(Option("--only") ?? "", Count("--first", 1001), Count("--count", 10)),
    CrewMarketWorkload.Name => CrewMarketWorkload.Run(Count("--first", 1001), Count("--count", 20)),
    RoundsWorkload.Name => RoundsWorkload.Run(Option("--benchmarks"), Count("--count", 2)),
    AddressesWorkload.Name => AddressesWorkload.Run(Option("--benchmarks")),
    StreetsWorkload.Name => StreetsWorkload.Run(Option("--benchmarks")),
    TrafficWorkload.Name => TrafficWorkload.Run(
        Option("--set"), Option("--only") ?? "", Option("--policy"), Count("--repeats", 3)),
    ThroughputWorkload.Name => ThroughputWorkload.Run(Count("--repeats", 3), Number("--most", int.MaxValue)),
    StartWorkload.Name => StartWorkload.Run(Count("--repeats", 10)),
    PersistenceWorkload.Name => await PersistenceWorkload.RunAsync(Count("--repeats", 4), Option("--only") ?? ""),
    LargeStateWorkload.Name => await LargeStateWorkload.RunAsync(
        Option("--store"), Number("--megabytes", 3072), Number("--nodes", 3)),
    BarrierWorkload.Name => await BarrierWorkload.RunAsync(
        Numbers("--nodes", "1,2,3,4,6,8"), Number("--windows", 3000), Count("--repeats", 3)),
    ScalingWorkload.Name => ScalingWorkload.Run(
        [.. args.Where(arg => arg.EndsWith(".yaml", StringComparison.Ordinal))], Option("--store") ?? "none"),
    ScalingWorkload.WeakName => ScalingWorkload.RunWeak(Option("--store") ?? "none"),
    TrialsWorkload.Name => TrialsWorkload.Run(Count("--nodes", 4), Count("--trials", 400)),
    QueueWorkload.Name => QueueWorkload.Run(Count("--small", 1000), Count("--large", 60), Number("--port", 4053)),
    DirectoryWorkload.Name => DirectoryWorkload.Run(
        Numbers("--agents", "100,300,1000,10000"), Number("--most", 1000), Count("--first", 8), Count("--seeds", 5)),
    IdleWorkload.Name => await IdleWorkload.RunAsync(
        Number("--nodes", 3), Number("--agents", 1_000_000), Number("--windows", 500)),
    BenchmarkNode.Name => await BenchmarkNode.ServeAsync(Option("--seed")!),
    EnduranceWorkload.Name => await EnduranceWorkload.RunAsync(1_000_000L * Count("--millions", 100)),
    LearningWorkload.Name => LearningWorkload.Run(Count("--repeats", 5)),
    GrowthWorkload.Name => GrowthWorkload.Run(Option),
    DependencyWorkload.Name => await DependencyWorkload.RunAsync(Count("--repeats", 5)),
    StrategyGrowthWorkload.Name => StrategyGrowthWorkload.Run(args),
    RegretWorkload.Name => new RegretWorkload(Option, Number).Run(),
    StreamsWorkload.Name => StreamsWorkload.Run(Option, Number),
    UndrawnWorkload.Name => UndrawnWorkload.Run(Option("--kind")),
    SurvivalWorkload.Name => SurvivalWorkload.Run(Option, Number),
    StormsWorkload.Name => StormsWorkload.Run(Option, Number),
    GapsWorkload.Name => GapsWorkload.Run(Option, Number),
    OnTimeWorkload.Name => OnTimeWorkload.Run(Option("--benchmarks") ?? "../shared/benchmarks", Count("--count", 10)),
    BiddingWorkload.Name => BiddingWorkload.Run(Option("--benchmarks"), Count("--every", 1)),
    string name when QualityWorkload.Names.Contains(name) => QualityWorkload.Run(name, args, Count("--every", 1)),
    string name => RunKernelWorkload(name),
};

int RunKernelWorkload(string name)
{
    if (WorkloadRunner.All.FirstOrDefault(w => w.Name == name) is not { } workload)
    {
        Console.Error.WriteLine($"There is no workload {name}; see tests/TaskSwarm.Benchmarks/README.md.");
        return 2;
    }

    int workers = Number("--workers", Math.Min(2, Environment.ProcessorCount));
    WorkloadResult result = WorkloadRunner.Measure(new WorkloadOptions
    {
        Workload = workload,
        Agents = Number("--agents", 1000),
        Workers = workers,
        Regions = Option("--regions") is null ? null : Number("--regions", workers),
        Host = Option("--host") ?? "actors",
        Repeats = Count("--repeats", 3),
        Peer = args.Contains("--peer"),
        Memory = !args.Contains("--no-memory"),
    });
    Console.WriteLine(JsonSerializer.Serialize(result, args.Contains("--json") ? Json.OneLine : Json.Indented));
    return 0;
}

string? Option(string option)
{
    int i = Array.IndexOf(args, option);
    return i >= 0 && i + 1 < args.Length ? args[i + 1] : null;
}

int Number(string option, int otherwise) =>
    int.TryParse(Option(option), NumberStyles.Integer, CultureInfo.InvariantCulture, out int n) ? n : otherwise;

int Count(string option, int otherwise) => Math.Max(1, Number(option, otherwise));

int[] Numbers(string option, string otherwise) =>
    [.. (Option(option) ?? otherwise).Split(',').Select(n => int.Parse(n, CultureInfo.InvariantCulture))];
