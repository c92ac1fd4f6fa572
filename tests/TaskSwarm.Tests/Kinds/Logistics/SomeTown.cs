using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Small logistics scenarios and their results.</summary>
internal static class SomeTown
{
    private static readonly ScenarioLoader Loader = Shipped.Loader;

    /// <summary>Two vans in a depot at the origin, 60 km/h, and the sections that a test adds.</summary>
    public static string With(string requests, string more = "") => $$"""
        taskswarm: 1
        kind: logistics
        name: town
        duration: 10h
        planning: 5min
        allocation: { heartbeat: 10s }
        reauction: { rounds: 30, dayRounds: 10 }
        depots: { home: [0m, 0m] }
        vehicles:
          - { name: van, count: 2, depot: home, speed: 60km/h, capacity: { kg: 10 } }
        requests:
        {{requests}}
        {{more}}
        """.ReplaceLineEndings("\n");

    /// <summary>One load, picked up 30 km away and delivered another 30 km away.</summary>
    public const string OneLoad = """
          - { name: parcel, load: { kg: 5 }, pickup: { at: [30km, 0km], service: 2min },
              delivery: { at: [30km, 30km], service: 2min } }
        """;

    public static Simulation Load(string text)
    {
        ScenarioResult result = Loader.LoadText("town.yaml", text, new ScenarioOverrides());
        return result.Simulation ?? throw new InvalidOperationException(string.Join("\n", result.Problems));
    }

    public static IReadOnlyList<string> ProblemsOf(string text) =>
        [.. Loader.LoadText("town.yaml", text, new ScenarioOverrides()).Problems.Select(p => p.ToString())];

    public static RunResult Run(string text) => SequentialHost.Run(Load(text));

    /// <summary>Runs a scenario and records every event.</summary>
    public static (RunResult Result, EventKeeper Events) Watch(string text)
    {
        Simulation simulation = Load(text);
        var keeper = new EventKeeper();
        RunResult result = SequentialHost.Run(
            simulation with { CreateReaders = () => [.. simulation.CreateReaders(), keeper] });
        return (result, keeper);
    }

    public static LogisticsReader ReaderOf(RunResult result) =>
        result.Reader<LogisticsReader>() ?? throw new InvalidOperationException("The run has no reader of its kind.");

    /// <summary>Records every event of a run.</summary>
    internal sealed class EventKeeper : IRunReader
    {
        private readonly List<EventRecord> _records = [];

        public IReadOnlyList<EventRecord> Records => _records;

        public IEnumerable<T> Of<T>()
            where T : DomainEvent
            => _records.Select(r => r.Event).OfType<T>();

        public void OnEvent(in EventRecord record) => _records.Add(record);
    }
}
