using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Policies;
using TaskSwarm.Traffic.Driving;
using TaskSwarm.Traffic.Roads;
using TaskSwarm.Traffic.Signals;

namespace TaskSwarm.Traffic;

/// <summary>The fixed facts of a run, which all its agents and readers share.</summary>
[Immutable]
internal sealed record TrafficPlan(
    RoadNetwork Network, IReadOnlyList<VehicleType> Types, SignalSection Signals, SignalMethod Control,
    RouteChoice Routes, IReadOnlyList<Incident> Incidents, RouteFinder Finder)
{
    public IReadOnlyList<SectionPlan> Sections { get; } =
        [.. Network.Crossings.Select(crossing => new SectionPlan(Network, crossing))];

    /// <summary>The vehicles, in the order in which they start.</summary>
    public required IReadOnlyList<PlannedTrip> Trips { get; init; }

    /// <summary>The incidents by the number of their crossing.</summary>
    public ILookup<int, Incident> IncidentsAt { get; } = Incidents.ToLookup(incident => incident.Crossing);

    /// <summary>The agents: for each crossing its controller and its roads, and between them the vehicles.</summary>
    public required AgentNumbers Agents { get; init; }

    /// <summary>The agent that knows the travel times; null if drivers do not ask.</summary>
    public AgentId? Information => Routes is RouteChoice.Current or RouteChoice.Booked && !IsTraining
        ? new AgentId(Agents.Count + (Learning?.Learner is null ? 0 : 1))
        : null;

    /// <summary>How signals decide and learn; null with other strategies.</summary>
    public LearningPlan? Learning { get; init; }

    /// <summary>Whether signals learn: vehicles then take the same routes in every episode, and emit no
    /// events.</summary>
    public bool IsTraining => Learning is { IsTraining: true };

    /// <summary>The share of the vehicles that drive in an episode of a training: all in half of the episodes, from 30%
    /// in the others.</summary>
    public static double ShareOfVehicles(int episode) =>
        Math.Min(1, 0.3 + (1.4 * (StableHash.Mix((ulong)episode) % 1000 / 1000.0)));

    /// <summary>Length of an episode, s.</summary>
    public int EpisodeSeconds => (int)End.Seconds;

    /// <summary>Whether vehicles must know on which road they are.</summary>
    public bool InformsVehicles => Information is not null
        || Control == SignalMethod.Auction;

    public required SimTime End { get; init; }

    /// <summary>Seconds between two reports to the controllers of signals; null if they decide nothing.</summary>
    public int? ReportEvery
    {
        get
        {
            if (Control == SignalMethod.FixedTime)
            {
                return null;
            }

            return Control == SignalMethod.MaxPressure ? (int)Signals.Every.Seconds : 1;
        }
    }

    public bool IsClosed(Road road, int lane, int second) => IncidentsAt[road.SectionCrossing.Number].Any(
        i => i is Incident.ClosedLane closed && closed.Road == road && closed.Lane == lane && closed.IsOn(second));

    /// <summary>How many times the vehicles a crossing's detectors count.</summary>
    public double DetectorFactor(int crossing, int second) => IncidentsAt[crossing].OfType<Incident.LyingDetector>()
        .Where(i => i.IsOn(second)).Select(i => i.Factor).FirstOrDefault(1);

    /// <summary>The seconds that a trip takes on each of its roads, if they are empty and green.</summary>
    public IEnumerable<double> FreeSeconds(PlannedTrip trip) =>
        trip.Route.Select(road => (Network.Roads[road].Length + (2 * Network.Roads[road].To.Width))
            / Math.Min(Network.Roads[road].Limit, Types[trip.Type].Speed));

    public VehicleType TypeOf(int vehicle) => Types[vehicle < 0 ? 0 : Trips[vehicle].Type];
}

/// <summary>A vehicle and where it wants to go.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Type">Index of its type.</param>
/// <param name="Start">The second in which it starts.</param>
/// <param name="Route">Numbers of the roads from the first to the last.</param>
internal sealed record PlannedTrip(string Name, int Type, int Start, ImmutableArray<int> Route);

/// <summary>
/// The numbers of the agents. A region of a run has consecutive agents, so each crossing is followed by its share of
/// the vehicles: the work is then divided evenly.
/// </summary>
[Immutable]
internal sealed class AgentNumbers(int crossings, int vehicles)
{
    /// <summary>Number of agents of crossings and vehicles.</summary>
    public int Count => (2 * crossings) + vehicles;

    public AgentId SignalOf(int crossing) => new((2 * crossing) + FirstVehicle(crossing));

    public AgentId RoadsOf(int crossing) => new(SignalOf(crossing).Index + 1);

    public AgentId VehicleOf(int vehicle) =>
        new(vehicle + (2 * (1 + (int)((((long)vehicle + 1) * crossings - 1) / vehicles))));

    /// <summary>The first vehicle after a crossing.</summary>
    private int FirstVehicle(int crossing) => (int)((long)crossing * vehicles / crossings);
}

/// <summary>Something that goes wrong on the road or at a signal.</summary>
/// <param name="Crossing">The crossing whose section is concerned.</param>
/// <param name="From">The first second.</param>
/// <param name="Until">The first second after it.</param>
internal abstract record Incident(int Crossing, int From, int Until)
{
    public abstract Disturbance What { get; }

    public bool IsOn(int second) => second >= From && second < Until;

    internal sealed record ClosedLane(int Crossing, int From, int Until, Road Road, int Lane)
        : Incident(Crossing, From, Until)
    {
        public override Disturbance What => new Disturbance.LaneClosed(Road.Name, Lane);
    }

    /// <summary>A signal without light: everybody gives way as the rules say.</summary>
    internal sealed record DarkSignal(int Crossing, int From, int Until) : Incident(Crossing, From, Until)
    {
        public override Disturbance What => new Disturbance.SignalDark();
    }

    internal sealed record LyingDetector(int Crossing, int From, int Until, double Factor)
        : Incident(Crossing, From, Until)
    {
        public override Disturbance What => new Disturbance.Miscount(Factor);
    }
}
