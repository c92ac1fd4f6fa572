using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Escorts;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Surveys;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>Makes the legs of a mission from its sections, and reports what keeps one from being flown.</summary>
/// <remarks>After a split or a join, the place at which a formation forms up moves towards the first waypoint until it
/// is clear of obstacles and of the other groups.</remarks>
internal sealed class MissionPlanner(ScenarioReading<FormationFlightSections> scenario, FlightPlan plan)
{
    private readonly GroupPlanner _groups = new(plan);
    private readonly VisitLegBuilder _visits = new(scenario, plan);

    /// <summary>Each shape is drawn for the number of drones in the group that flies it.</summary>
    private readonly Dictionary<(string Name, int Slots, Vec3 Shift), FormationCache> _shapes = [];

    private FormationFlightSections Sections => scenario.Sections;

    private int Drones => plan.Drones.Count;

    /// <summary>The airspace without the hazards that forks have added, which no course can have allowed for.</summary>
    private Airspace Known => field ??= plan.Airspace.With(
        AtStart(nameof(Sections.Obstacles), Sections.Obstacles),
        Sections.Fence is { } fence ? fence with { KeepOut = AtStart("fence.keepOut", fence.KeepOut) } : null);

    /// <summary>The legs in order; none for a flock. A search comes before the mission's last landing; without a
    /// mission, a landing at home follows it.</summary>
    public IReadOnlyList<MissionLeg> Legs(IReadOnlyList<TimedPath>? show)
    {
        if (plan.IsFlock || show is not null)
        {
            RefuseMission(show is null
                ? "the control law flocking, which has no slots"
                : "drones.paths, which define the whole flight");
            return show is null ? [] : [new ShowLeg(show)];
        }

        if (Sections is { Mission: null, Search: null })
        {
            scenario.Problem(nameof(Sections.Mission), "nothing", "a mission: a map with at and legs");
            return [];
        }

        List<MissionLeg> legs = Sections.Mission is { } mission
            ? Flown(mission)
            : [new LandingLeg(LandingPlace.Home, Drones)];
        int place = legs is [.., LandingLeg { Group: null }] ? legs.Count - 1 : legs.Count;
        if (Sections.Search is { } search && new SearchLegBuilder(scenario, plan, search).Leg(legs, place) is { } swept)
        {
            legs.Insert(place, swept);
        }

        for (int i = 1; i < legs.Count; i++)
        {
            legs[i] = legs[i] with { Number = i, FirstTask = legs[i - 1].FirstTask + legs[i - 1].Tasks };
        }

        VisitLegBuilder.NumberAdded(legs);
        return new FlyThroughPlanner(scenario, plan, Sections.Mission?.Ground ?? []).Join(_groups.Linked(legs));
    }

    private T[] AtStart<T>(string list, IReadOnlyList<T> items) =>
        [.. items.Take(scenario.CountAtStart(list, items.Count))];

    private void RefuseMission(string with)
    {
        if (Sections.Mission is not null)
        {
            scenario.Problem(nameof(Sections.Mission), "a mission", $"none with {with}");
        }

        if (Sections.Search is not null)
        {
            scenario.Problem(nameof(Sections.Search), "a search", $"none with {with}");
        }
    }

    private List<MissionLeg> Flown(MissionSection mission)
    {
        List<MissionLeg> legs = [];
        foreach (LegSection leg in mission.Legs.Select(written => written.Unrolled()))
        {
            DroneGroup? group = leg.Group is { } name ? GroupOf(name) : null;
            if (group is { Drones.Count: 0 } || LegOf(leg, group, legs) is not { } flown)
            {
                continue;
            }

            flown = flown with { Commands = [.. leg.Commands.OrderBy(command => command.Waypoint)] };
            legs.Add(group is null ? flown : flown with { Group = group, Name = $"{group.Name}-{flown.Name}" });
        }

        return legs;
    }

    private DroneGroup? GroupOf(Located<string> name)
    {
        DroneGroup? found = plan.Groups.FirstOrDefault(group => group.Name == name.Value);
        if (found is null)
        {
            scenario.Problem(name.Problem(
                $"\"{name.Value}\", which is no group", "the name of an entry of mission.groups",
                Suggestion.DidYouMean(name.Value, plan.Groups.Select(group => group.Name))));
        }

        return found;
    }

    /// <summary>Plans one leg; null if a problem was reported.</summary>
    private MissionLeg? LegOf(LegSection leg, DroneGroup? group, List<MissionLeg> earlier)
    {
        if (leg.Land is LandingPlace place)
        {
            return new LandingLeg(place, Drones);
        }

        if (leg.Visit is not null)
        {
            return _visits.Leg(leg, earlier.Count, group);
        }

        int drones = group?.Drones.Count ?? Drones;
        int slots = Math.Min(Sections.Drones.Slots ?? drones, drones);
        var escort = Escort.Of(scenario, plan, leg);
        if (ShapeOf(leg.Formation!.Value, slots, VectorMath.Horizontal(escort?.Offset ?? Vec3.Zero)) is not { } shape)
        {
            return null;
        }

        slots = Math.Min(slots, shape.MaxSlots);
        FlightPlan flight = plan.For(group);
        CheckSpeed(leg, flight.Model);
        MissionLeg[] own = [.. earlier.Where(before => _groups.IsPartOf(group, before.Group))];
        FormationLeg[] lasts = LastFormationsOf(group, earlier);
        bool isFirst = Array.TrueForAll(own, before => before is VisitLeg);
        leg = leg with { At = leg.At ?? OwnStartOf(leg, escort, lasts) };
        var ways = new LegWays(Known, leg, shape.With(slots), plan.Control.Tolerance);
        leg = ways.WithTrueHeights(StartOf(leg, lasts, isFirst).Origin);
        Reference start = StartOf(leg, lasts, isFirst);
        bool isRegrouped = lasts is [] ? group is not null : Array.Exists(lasts, last => last.Group != group);
        if (isRegrouped && leg.At is null)
        {
            start = ClearOf(OtherStarts(earlier, lasts, group), start, shape.With(slots), leg);
        }

        FormationLeg? continued = leg.At is null && !isRegrouped ? own.LastOrDefault() as FormationLeg : null;

        FormationLeg planned = escort is null
            ? new CoursePlanner(flight, leg, slots, Sections.Mission!.Ground).Plan(shape, ways, start, continued)
            : Escorting(escort, shape, leg, start, slots);

        // Stored runs reserve a task number for every slot of the fleet in a leg, even if its shape has fewer slots.
        return planned with { Tasks = group is null ? Sections.Drones.Slots ?? Drones : slots };
    }

    private static FormationLeg Escorting(
        Escort escort, FormationCache shape, LegSection leg, Reference start, int slots)
    {
        var rest = new Course(escort.Target is null ? start with { Origin = start.Origin + escort.Lift } : start, []);
        return new FormationLeg(shape, leg with { Hold = SimDuration.Zero }, rest, slots, Joules: 0, rest, Detours: [])
        {
            Escort = escort,
        };
    }

    /// <summary>Where a leg forms up that cannot do so at the end of the one before; null for any other. Nobody knows
    /// beforehand where a target leads the drones.</summary>
    private Vec3? OwnStartOf(LegSection leg, Escort? escort, FormationLeg[] lasts)
    {
        if (escort?.Target is int target)
        {
            return plan.Targets[target].Start + escort.Lift;
        }

        if (leg.Follow is not null || Array.TrueForAll(lasts, last => last.Escort?.Target is null))
        {
            return null;
        }

        if (leg.Waypoints is [])
        {
            scenario.Problem(leg.Formation!.Value.Problem(
                "a leg without a place, after one that follows a target", "at, waypoints or follow in it",
                "the drones cannot know where the target will have led them"));
        }

        return leg.Waypoints is [var first, ..] ? first : Vec3.Zero;
    }

    /// <summary>The last formation of each drone of a group, each once.</summary>
    private FormationLeg[] LastFormationsOf(DroneGroup? group, List<MissionLeg> earlier) =>
    [
        .. (group?.Drones ?? plan.Drones)
            .Select(drone => earlier.FindLastIndex(leg => leg is FormationLeg && leg.IsFlownBy(drone)))
            .Distinct().Where(index => index >= 0).Order().Select(index => (FormationLeg)earlier[index]),
    ];

    /// <summary>
    /// The frame in which a leg forms up: by default midway between the formations that its drones come from. It faces
    /// its first line, which is quicker than forming and then turning.
    /// </summary>
    private Reference StartOf(LegSection leg, FormationLeg[] lasts, bool isFirst)
    {
        MissionSection mission = Sections.Mission!;
        Reference frame = lasts.LastOrDefault()?.Course.Goal
            ?? new Reference(mission.At ?? Vec3.Zero, Vec3.Zero, mission.Heading.Normalized(), 0);
        Vec3 middle = lasts.Length > 1
            ? lasts.Select(last => last.Course.Goal.Origin).Aggregate((a, b) => a + b) / lasts.Length
            : frame.Origin;
        frame = frame with { Origin = leg.At ?? middle };
        Vec3? facing = isFirst && scenario.States("mission", "heading")
            ? null
            : Course.HeadingsAlong(frame.Origin, leg.Waypoints, plan.Control.Tolerance)
                .FirstOrDefault(way => way is not null);
        return frame with { Heading = leg.Heading?.Normalized() ?? facing ?? frame.Heading };
    }

    /// <summary>
    /// The start slots of the other groups that set off at the same time as <paramref name="group"/>, which has just
    /// left the formations <paramref name="left"/>.
    /// </summary>
    private static PointTree OtherStarts(List<MissionLeg> earlier, FormationLeg[] left, DroneGroup? group) => new(
        earlier.Skip(1 + earlier.FindLastIndex(leg => ReferenceEquals(leg, left.LastOrDefault())))
            .OfType<FormationLeg>().Where(leg => group?.Drones.Any(leg.IsFlownBy) == false)
            .DistinctBy(leg => leg.Group).SelectMany(leg => leg.StartPlaces));

    /// <summary>
    /// Moves a frame towards the leg's first waypoint until its slots are clear of hazards and of the taken places.
    /// </summary>
    private Reference ClearOf(PointTree taken, Reference start, Formation shape, LegSection leg)
    {
        const int MaxSteps = 1000;
        const double Spacings = 1.5;
        double room = Spacings * Margins.SafeSpacing(plan);
        Vec3 way = leg.Waypoints.Count > 0 ? leg.Waypoints[0] - start.Origin : Vec3.Zero;
        double step = Math.Max(plan.Scale, way.Length / MaxSteps);
        for (double metres = 0; metres < way.Length + step; metres += step)
        {
            Reference moved = start with { Origin = start.Origin + way.ClampLength(metres) };
            if (shape.Offsets.Select(moved.Place).All(
                slot => plan.Airspace.IsFree(slot) && taken.Nearest(slot).Take(1).All(other => other.Distance >= room)))
            {
                return moved;
            }
        }

        return start;
    }

    private FormationCache? ShapeOf(Located<string> name, int slots, Vec3 shift)
    {
        if (Sections.Formations.FirstOrDefault(named => named.Key == name.Value).Value is not { } drawn)
        {
            scenario.Problem(name.Problem(
                $"\"{name.Value}\", which is no formation", "the name of an entry of formations",
                Suggestion.DidYouMean(name.Value, Sections.Formations.Select(named => named.Key))));
            return null;
        }

        _shapes.TryAdd((name.Value, slots, shift), new FormationCache(drawn, name.Value, slots, shift));
        FormationCache found = _shapes[(name.Value, slots, shift)];
        double spacing = found.With(slots).SmallestSpacing();
        if (!plan.Ideal && spacing < plan.Control.Separation - 1e-6)
        {
            scenario.Problem(name.Problem(
                Invariant($"a formation whose slots are {spacing:0.##} m apart"),
                Invariant($"at least control.separation, which is {plan.Control.Separation:0.##} m"),
                "drones that keep their distance could never form it"));
            return null;
        }

        return found;
    }

    private void CheckSpeed(LegSection leg, DroneModel weakest)
    {
        Located<double> speed = leg.Fastest;
        if (speed.Value >= weakest.MaxSpeed && (leg.Waypoints.Count > 0 || !speed.Place.IsDefault))
        {
            scenario.Problem(speed.Problem(
                Invariant($"{speed.Value:0.##} m/s"),
                Invariant($"less than drones.maxSpeed, which is {weakest.MaxSpeed:0.##} m/s"),
                "drones need speed to spare to keep their slots"));
        }
    }
}
