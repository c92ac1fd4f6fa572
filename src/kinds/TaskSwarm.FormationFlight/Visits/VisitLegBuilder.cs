using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>Makes the legs that visit points, and reports the points at which no drone can stay.</summary>
internal sealed class VisitLegBuilder(ScenarioReading scenario, FlightPlan plan)
{
    private const int MaxNamed = 5;

    private readonly HashSet<string> _names = new(StringComparer.Ordinal);

    /// <summary>Gives each visit the numbers for the points that forks add; see <see cref="VisitLeg.Added"/>.</summary>
    public static void NumberAdded(List<MissionLeg> legs)
    {
        int[] visits = [.. Enumerable.Range(0, legs.Count).Where(number => legs[number] is VisitLeg)];
        foreach ((int turn, int number) in visits.Index())
        {
            legs[number] =
                (VisitLeg)legs[number] with { Added = (legs[^1].FirstTask + legs[^1].Tasks + turn, visits.Length) };
        }
    }

    /// <param name="leg">The leg as written.</param>
    /// <param name="index">Its position in <c>mission.legs</c>.</param>
    /// <param name="group">The drones that fly it; null for all.</param>
    public VisitLeg Leg(LegSection leg, int index, DroneGroup? group)
    {
        List<VisitPoint> all = [];
        foreach ((int number, Located<VisitPointSection> entry) in leg.Visit!.Index())
        {
            all.AddRange(PointsOf(entry.Value, leg.Hold, first: all.Count, shift: all.Count - number));
        }

        static int SizeOf(Located<VisitPointSection> entry) => entry.Value.Team?.Count ?? 1;
        Located<VisitPointSection>[] written = [.. leg.Visit!.SelectMany(one => Enumerable.Repeat(one, SizeOf(one)))];
        VisitPoint[] points = [.. all];
        foreach (Problem problem in Problems(written, points).Take(MaxNamed))
        {
            scenario.Problem(problem);
        }

        DroneType[] types = [.. (group?.Drones ?? plan.Drones).Select(drone => plan.TypeOf(drone.Index)).Distinct()];
        int entries = scenario.CountAtStart(Invariant($"mission.legs[{index}].visit"), leg.Visit!.Count);
        int planned = leg.Visit.Take(entries).Sum(SizeOf);
        var visit = new VisitLeg(
            points, planned, scenario.Allocation.Objective ?? DefaultObjective(points, planned),
            new PointNeighbourCache([.. points.Select(point => point.At)], plan.Airspace));
        scenario.Warn(written.Select((point, i) =>
            (new Located<string>(visit.LabelOf(i), point.Place, point.Path), WhyUnvisitable(points[i], types, group)
                ?? WhyUnstaffed(i, points, group))));
        return visit;
    }

    /// <summary>The point of an entry, or one for each member of its team.</summary>
    private IEnumerable<VisitPoint> PointsOf(VisitPointSection entry, SimDuration hold, int first, int shift)
    {
        VisitPoint point = PointOf(entry, hold) with { Shift = shift };
        if (entry.Team is not { } members)
        {
            return [point];
        }

        var latest = SimTime.Min(point.LatestStart, SimTime.Min(point.Due, point.Deadline));
        var team = new PointTeam(first, members.Count, latest < SimTime.Never ? latest : point.Opens);
        IEnumerable<Vec3> ring = Polygon.Regular(Vec3.Zero, Margins.ForWaiting(plan), members.Count);
        return members.Zip(ring, (member, usual) => point with
        {
            At = point.At + (member.Offset ?? usual),
            Skills = [.. point.Skills.Union(member.Skills)],
            Team = team,
        });
    }

    private static VisitPoint PointOf(VisitPointSection point, SimDuration hold)
    {
        static SimTime At(SimDuration? time) => time is { } stated ? SimTime.Zero + stated : SimTime.Never;
        SimDuration stay = point.Stay ?? hold;
        return new VisitPoint(point.At, stay)
        {
            Name = point.Name?.Value,
            Known = At(point.Known),
            Release = At(point.Release),
            Due = SimTime.Min(At(point.Due), At(point.ArriveBy + stay)),
            Deadline = At(point.Deadline),
            LatestStart = At(point.LatestStart),
            Priority = point.Priority,
            Skills = point.Skills,
        };
    }

    /// <summary>
    /// The objective if the scenario gives none, as in an assignment: tardiness first, then makespan. If points appear
    /// over time, response time replaces the makespan, which then says little.
    /// </summary>
    private static AllocationObjective DefaultObjective(VisitPoint[] points, int planned)
    {
        bool hasDue = Array.Exists(points, point => point.Due < SimTime.Never);
        var objective = new AllocationObjective { Tardiness = hasDue ? 1 : 0 };
        double time = hasDue ? 0.01 : 1;
        return points.Take(planned).Any(point => point.Known > SimTime.Zero)
            ? objective with { Response = time }
            : objective with { Makespan = time };
    }

    /// <summary>A clause on why a point will not be visited; null if it may be.</summary>
    private string? WhyUnvisitable(VisitPoint point, DroneType[] types, DroneGroup? group)
    {
        if (Array.TrueForAll(types, type => point.LackOf(type) is not null))
        {
            string misfit = group is null ? "fits no drone" : $"fits no drone of group {group.Name}";
            string[] present = [.. types.SelectMany(type => type.Skills).Distinct()];
            return point.Skills.Except(present).FirstOrDefault() is string skill
                ? $"{misfit}: none has the skill {skill}"
                    + (Suggestion.DidYouMean(skill, present) is string meant ? $" ({meant})" : "")
                : $"{misfit}: none has the skills {string.Join(" and ", point.Skills)} together";
        }

        if (point.Opens > point.LatestStart || point.Opens + point.Stay > point.Deadline)
        {
            return "cannot be visited: its window closes before a stay from its release would fit";
        }

        return point.Opens >= scenario.End ? "cannot be visited before the end of the run; raise duration" : null;
    }

    private string? WhyUnstaffed(int index, VisitPoint[] points, DroneGroup? group)
    {
        bool Fits(AgentId drone, int point) => points[point].LackOf(plan.TypeOf(drone.Index)) is null;
        return points[index].Team is { } team && team.First == index
            && team.Staffing(group?.Drones ?? plan.Drones, Fits) is null
            ? Invariant($"cannot be visited: its team needs {team.Size} different drones with the members' skills")
            : null;
    }

    private IEnumerable<Problem> Problems(Located<VisitPointSection>[] written, VisitPoint[] points)
    {
        Dictionary<VisitPoint, int> numbers = [];
        foreach ((int i, Located<VisitPointSection> point) in written.Index())
        {
            bool isFirst = (points[i].Team?.First ?? i) == i;
            int number = (points[i].Team?.First ?? i) - points[i].Shift + 1;
            if (isFirst && points[i].Team is { } team && Crowding(team, points) is string crowding)
            {
                yield return point.Problem(
                    crowding, Invariant($"offsets at least {Margins.SafeSpacing(plan):0.##} m apart"));
            }

            if (isFirst && point.Value.Name is { } name && !_names.Add(name.Value))
            {
                yield return name.Problem(
                    $"\"{name.Value}\", the name of another point", "a unique name for every point");
            }

            VisitPoint plain = points[i] with { Stay = SimDuration.Zero, Skills = Array.Empty<string>(), Shift = 0 };
            if (points[i] is { Skills: [], Name: null, Team: null } && !numbers.TryAdd(plain, number))
            {
                yield return point.Problem(
                    Invariant($"the place of point {numbers[plain]} again"), "each place once in a leg",
                    "give that point a longer stay, or this one a name or times of its own");
            }
            else if (Obstruction(points[i].At) is string why)
            {
                yield return point.Problem(Invariant($"point {number}, {why}"), "a place where a drone can hover");
            }
        }
    }

    private string? Crowding(PointTeam team, VisitPoint[] points) =>
        ProximityPairs.SmallestDistance([.. team.Points.Select(point => points[point].At)]) is var least
        && !plan.Ideal && least < Margins.SafeSpacing(plan)
            ? Invariant($"members of a team that are {least:0.##} m apart")
            : null;

    private string? Obstruction(Vec3 place)
    {
        if (PreflightCheck.Obstruction(plan, place) is string why)
        {
            return why;
        }

        if (plan.Airspace.Terrain.HeightOf(place) < plan.Scale)
        {
            return Invariant($"less than {plan.Scale:0.##} m above the ground");
        }

        if (place.Z > plan.Airspace.Ceiling)
        {
            return Invariant($"above the {plan.Airspace.Ceiling:0.#} m that drones keep below the ceiling");
        }

        if (!plan.Ideal && plan.Airspace.Nearby(place, 0) is { } near)
        {
            return Invariant($"nearer to {near.Solid.Name} than the {near.Clearance:0.#} m that drones keep");
        }

        return null;
    }
}
