using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>A run with all its events, for tests that judge a flight by themselves.</summary>
internal sealed class FlownMission
{
    private readonly List<EventRecord> _events = [];

    public RunResult Result { get; private set; } = null!;

    /// <summary>What the summary of the run begins with.</summary>
    public IReadOnlyList<string> Troubles => Result.Reader<ITroubleSource>()!.Troubles;

    /// <summary>The paragraphs below the summary.</summary>
    public IEnumerable<string> Advice => Result.Readers.OfType<IAdviceSource>().SelectMany(source => source.Advice);

    public bool HasFailed => Result.Reader<ITroubleSource>()!.HasFailed;

    /// <summary>The true positions and velocities, in order of time and drone.</summary>
    public IEnumerable<(double Seconds, int Drone, DroneSampled Event)> Samples => Of<DroneSampled>();

    /// <summary>Flies a scenario that is given without its head.</summary>
    public static FlownMission Of(string sections, params string[] set) => Of(SomeFlight.Of(Text(sections), set));

    public static FlownMission Of(Simulation simulation)
    {
        var flown = new FlownMission();
        flown.Result = SequentialHost.Run(
            simulation with { CreateReaders = () => [.. simulation.CreateReaders(), new Tap(flown.Add)] });
        return flown;
    }

    public static string Text(string sections) =>
        "taskswarm: 1\nkind: formation-flight\nname: flight\nduration: 30min\n" + sections;

    public IEnumerable<(double Seconds, int Drone, T Event)> Of<T>()
        where T : DomainEvent =>
        _events.Where(e => e.Event is T).Select(e => (e.Time.Seconds, e.Agent.Index, (T)e.Event));

    public double Metric(string name) => Result.Metric(name);

    public Vec3 LastPlaceOf(int drone) => Samples.Last(sample => sample.Drone == drone).Event.Position;

    /// <summary>The smallest distance between two drones in the air at a sampling instant, by comparing all.</summary>
    /// <param name="heightScale">Factor on differences of height.</param>
    public double SmallestDistance(double heightScale = 1)
    {
        double least = double.PositiveInfinity;
        foreach (IGrouping<double, (double Seconds, int Drone, DroneSampled Event)> instant
            in Samples.Where(s => s.Event.Position.Z > 0).GroupBy(s => s.Seconds))
        {
            Vec3[] at = [.. instant.Select(s => s.Event.Position).Select(p => p with { Z = p.Z * heightScale })];
            for (int i = 0; i < at.Length; i++)
            {
                for (int j = 0; j < i; j++)
                {
                    least = Math.Min(least, (at[i] - at[j]).LengthSquared);
                }
            }
        }

        return Math.Sqrt(least);
    }

    private void Add(EventRecord record) => _events.Add(record);

    private sealed class Tap(Action<EventRecord> add) : IRunReader
    {
        public void OnEvent(in EventRecord record) => add(record);
    }
}
