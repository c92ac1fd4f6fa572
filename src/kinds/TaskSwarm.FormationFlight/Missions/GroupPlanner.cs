using System.Collections;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>Finds the drones of each group, and which legs have to wait for which.</summary>
/// <remarks>Two legs are flown one after the other if they would begin too near to each other, or end too near. Too
/// near means that a slot of one is within the safe spacing of a slot of the other. A point to visit counts as an end.
/// A mission is a one-way flight only if all drones fly its last two legs together. </remarks>
internal sealed class GroupPlanner(FlightPlan plan)
{
    private readonly Dictionary<(DroneGroup, DroneGroup), int> _shared = [];

    public static IReadOnlyList<DroneGroup> Groups(ScenarioReading<FormationFlightSections> scenario, int drones)
    {
        if (scenario.Sections.Mission is not { Groups.Count: > 0 } mission)
        {
            return [];
        }

        string[] names = [.. Enumerable.Range(0, drones).Select(drone => FlightPlan.NameOf(drone, drones))];
        List<DroneGroup> groups = [];
        foreach (GroupSection group in mission.Groups)
        {
            if (groups.Exists(other => other.Name == group.Name.Value))
            {
                scenario.Problem(group.Name.Problem(
                    $"\"{group.Name.Value}\", the name of another group", "a unique name for every group"));
            }

            AgentId[] members = [.. scenario.Find(group.Drones, names).Select(drone => new AgentId(drone))];
            groups.Add(new DroneGroup(groups.Count + 1, group.Name.Value, members));
        }

        return groups;
    }

    /// <summary>Whether all drones of one group are in another. Null stands for the whole fleet.</summary>
    public bool IsPartOf(DroneGroup? part, DroneGroup? whole) => Shared(part, whole) == Shared(part, part);

    /// <summary>Gives numbered legs their <see cref="MissionLeg.Awaits"/>, <see cref="MissionLeg.Next"/> and
    /// <see cref="MissionLeg.Rivals"/>.</summary>
    public MissionLeg[] Linked(IReadOnlyList<MissionLeg> legs)
    {
        MissionLeg[] linked = [.. legs];
        SortedDictionary<int, MissionLeg> latest = [];
        foreach (MissionLeg leg in legs)
        {
            bool Shares(MissionLeg other) => Shared(leg.Group, other.Group) > 0;
            MissionLeg? next = legs.Skip(leg.Number + 1).FirstOrDefault(Shares);
            linked[leg.Number] = leg with
            {
                Awaits = [.. latest.Values.Where(Shares).Select(earlier => earlier.Number)],
                Next = next is not null && IsPartOf(leg.Group, next.Group) ? next.Number : -1,
            };
            latest[leg.GroupNumber] = leg;
        }

        if (plan.Groups.Count == 0 || plan.Ideal || plan.Control.Separation <= 0)
        {
            return linked;
        }

        BitArray[] before = Predecessors(linked);
        ILookup<int, int> rivals = Meetings(linked, StartsOf).Union(Meetings(linked, EndsOf))
            .Where(pair => pair.Leg != pair.Other && !before[pair.Leg][pair.Other] && !before[pair.Other][pair.Leg])
            .ToLookup(pair => pair.Leg, pair => pair.Other);
        return [.. linked.Select(leg => leg with { Rivals = [.. rivals[leg.Number].Order()] })];
    }

    /// <summary>For each leg, all legs that are over when it begins.</summary>
    private static BitArray[] Predecessors(MissionLeg[] legs)
    {
        var before = new BitArray[legs.Length];
        foreach (MissionLeg leg in legs)
        {
            before[leg.Number] = new BitArray(legs.Length);
            foreach (int awaited in leg.Awaits)
            {
                before[leg.Number].Or(before[awaited]).Set(awaited, true);
            }
        }

        return before;
    }

    private static IEnumerable<Vec3> StartsOf(MissionLeg leg) => (leg as FormationLeg)?.StartPlaces ?? [];

    private static IEnumerable<Vec3> EndsOf(MissionLeg leg) => leg switch
    {
        FormationLeg flown => flown.EndPlaces,
        VisitLeg visit => visit.Places,
        _ => [],
    };

    /// <summary>The pairs of group legs with places closer than the safe spacing; each pair in both orders.</summary>
    private HashSet<(int Leg, int Other)> Meetings(MissionLeg[] legs, Func<MissionLeg, IEnumerable<Vec3>> placesOf)
    {
        (int Leg, Vec3 At)[] places =
            [.. legs.Where(leg => leg.Group is not null).SelectMany(placesOf, (leg, at) => (leg.Number, at))];
        var tree = new PointTree(places.Select(place => place.At));
        HashSet<(int, int)> pairs = [];
        List<int> near = [];
        foreach ((int leg, Vec3 at) in places)
        {
            near.Clear();
            tree.Within(at, Margins.SafeSpacing(plan), near);
            pairs.UnionWith(near.Select(other => (leg, places[other].Leg)));
        }

        return pairs;
    }

    /// <summary>How many drones are in both of two groups.</summary>
    private int Shared(DroneGroup? one, DroneGroup? other)
    {
        if (one is null || other is null)
        {
            return ((one ?? other)?.Drones ?? plan.Drones).Count;
        }

        if (!_shared.TryGetValue((one, other), out int count))
        {
            count = one.Drones.Count(other.Has);
            _shared.Add((one, other), count);
        }

        return count;
    }
}
