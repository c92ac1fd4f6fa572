using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Traffic.Driving;
using TaskSwarm.Traffic.Roads;
using static System.FormattableString;

namespace TaskSwarm.Traffic;

internal sealed class TripBuilder(
    ScenarioReading<TrafficSections> scenario, RoadNetwork network, NetworkBuilder names)
{
    private const int MaxVehicles = 500_000;

    private readonly Dictionary<(int, int), ImmutableArray<int>> _known = [];
    private readonly Dictionary<int, Dictionary<string, ImmutableArray<int>>> _fromJunctions = [];
    private readonly ILookup<string, string> _destinations = scenario.Sections.Vehicles.Where(s => s.From is not null)
        .ToLookup(s => s.From!.Value.Value, s => s.To!.Value.Value);

    public RouteFinder Finder { get; } = new(network);

    /// <summary>The types of vehicles: cars, unless the scenario has its own, and those of the scenario.</summary>
    public IReadOnlyList<VehicleType> Types { get; } = scenario.Sections.Types.Any(t => t.Name == VehicleType.Car)
        ? scenario.Sections.Types
        : [VehicleType.Usual, .. scenario.Sections.Types];

    /// <summary>All vehicles in the order in which they start; null if problems were reported.</summary>
    public IReadOnlyList<PlannedTrip>? Build()
    {
        var trips = new List<PlannedTrip>();
        bool isGood = true;
        foreach ((int i, VehicleSection stream) in scenario.Sections.Vehicles.Index())
        {
            int type = scenario.IndexOf(stream.Type, [.. Types.Select(t => t.Name)], "a type of vehicles");
            ImmutableArray<int> route = RouteOf(stream);
            isGood &= type >= 0 && !route.IsEmpty;
            if (isGood)
            {
                trips.AddRange(StartsOf(stream, i).Take(MaxVehicles + 1 - trips.Count)
                    .Select(start => new PlannedTrip(stream.Name.Value, type, start, route)));
            }
        }

        if (isGood && trips.Count is 0 or > MaxVehicles)
        {
            scenario.Problem(
                nameof(scenario.Sections.Vehicles), trips.Count == 0 ? "no vehicle" : "more vehicles",
                Invariant($"1 to {MaxVehicles} in all that start before the end"));
            isGood = false;
        }

        return isGood ? Named(trips) : null;
    }

    /// <summary>Numbers the vehicles of each name in the order in which they start; null if two agents would have the
    /// same name.</summary>
    private PlannedTrip[]? Named(List<PlannedTrip> trips)
    {
        var numbered = trips.CountBy(trip => trip.Name)
            .ToDictionary(group => group.Key, group => new Queue<string>(NumberedNames.Of(group.Key, group.Value)));

        // The crossings of a grid have no entries; they come first and differ, so they are never reported.
        IEnumerable<(Located<string>, IEnumerable<string>)> groups =
        [
            .. network.Crossings.Select((crossing, i) => (
                scenario.Sections.Crossings.ElementAtOrDefault(i)?.Name ?? default,
                new[] { crossing.Junction.Name, crossing.Junction.RoadsName })),
            .. scenario.Sections.Vehicles.Select(stream => stream.Name).DistinctBy(name => name.Value)
                .Select(name => (name, numbered.GetValueOrDefault(name.Value, []))),
        ];
        if (!scenario.RequireUniqueNames(groups))
        {
            return null;
        }

        List<PlannedTrip> named = [];
        foreach (PlannedTrip trip in trips.OrderBy(trip => trip.Start))
        {
            named.Add(trip with { Name = numbered[trip.Name].Dequeue() });
        }

        return [.. named];
    }

    /// <summary>The seconds in which the vehicles of a stream start.</summary>
    private IEnumerable<int> StartsOf(VehicleSection stream, int number)
    {
        SimTime until = (stream.Until ?? scenario.Sections.Until) is { } last
            ? SimTime.Min(SimTime.Zero + last + new SimDuration(1), scenario.End)
            : scenario.End;
        var random = new RandomStream(scenario.Seed, Invariant($"vehicles {number}"), StreamPurposes.Behaviour);
        SimDuration Gap() => stream.PerHour is double rate
            ? SimDuration.FromSeconds(random.NextExponential(3600 / rate))
            : stream.Every ?? SimDuration.LongestRun;
        SimTime at = SimTime.Zero + stream.At + (stream.PerHour is null ? SimDuration.Zero : Gap());
        for (; at < until; at += Gap())
        {
            yield return (int)Math.Ceiling(at.Seconds);
        }
    }

    private ImmutableArray<int> RouteOf(VehicleSection stream)
    {
        if (stream is { From: { } from, To: { } to })
        {
            int start = names.JunctionOf(from);
            int end = names.JunctionOf(to);
            return start < 0 || end < 0 ? [] : Checked(from, WaysFrom(start).GetValueOrDefault(to.Value, []));
        }

        int[] given = [.. stream.Route.Select(names.RoadOf)];
        if (given.Contains(-1))
        {
            return [];
        }

        if (scenario.Sections.Routes == RouteChoice.Shortest)
        {
            return Checked(stream.Route[^1], Way(given[0], given[^1]));
        }

        List<int> route = [given[0]];
        for (int i = 1; i < given.Length; i++)
        {
            ImmutableArray<int> way = network.Onwards[given[i - 1]].Contains(given[i])
                ? [given[i - 1], given[i]]
                : Checked(stream.Route[i], Way(given[i - 1], given[i]));
            if (way.IsEmpty)
            {
                return [];
            }

            route.AddRange(way.AsSpan()[1..]);
        }

        return [.. route];
    }

    /// <summary>The ways from a junction, by the names of all destinations that vehicles from there have.</summary>
    private Dictionary<string, ImmutableArray<int>> WaysFrom(int start)
    {
        if (!_fromJunctions.TryGetValue(start, out Dictionary<string, ImmutableArray<int>>? ways))
        {
            ways = Finder.FindAll(
                network.RoadsAt[start].Where(r => r.From.Number == start).Select(r => r.Number),
                _destinations[network.Junctions[start].Name].ToHashSet(StringComparer.Ordinal),
                road => network.Roads[road].To.Name, FreeSeconds);
            _fromJunctions.Add(start, ways);
        }

        return ways;
    }

    private ImmutableArray<int> Way(int from, int to)
    {
        if (!_known.TryGetValue((from, to), out ImmutableArray<int> way))
        {
            way = Finder.Find([from], road => road == to, FreeSeconds);
            _known.Add((from, to), way);
        }

        return way;
    }

    private double FreeSeconds(int road, double at) => network.Roads[road].FreeSeconds;

    private ImmutableArray<int> Checked(Located<string> place, ImmutableArray<int> way)
    {
        if (way.IsEmpty)
        {
            scenario.Problem(place.Problem(
                $"no way at \"{place.Value}\"", "roads that are connected", "lanes must serve the turns"));
        }

        return way;
    }
}
