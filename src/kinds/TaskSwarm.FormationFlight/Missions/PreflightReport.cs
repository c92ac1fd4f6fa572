using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Coverage;
using TaskSwarm.FormationFlight.LostLinks;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.FormationFlight.Surveys;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>What a pilot reads before take-off: the extremes of the plan against their limits, its detours, and the
/// energy that it takes.</summary>
/// <remarks>The least clearance is worked out for the leader's, the lowest and the outermost slots, and for the strips.
/// The ways to a leg and to the outermost pads count too, but take-offs and landings do not.</remarks>
internal sealed class PreflightReport(FlightPlan plan, bool hasOwnClimb, SimTime end)
{
    private const int MaxNamed = 5;
    private const double WattHour = 3600;

    /// <summary>The topic of the rows that come first.</summary>
    private const string Warning = "warning";

    private readonly List<(string Topic, string Text)> _rows = [];
    private readonly VisitPreflightReport[] _visits =
        [.. plan.Legs.OfType<VisitLeg>().Select(leg => new VisitPreflightReport(plan, leg))];

    private IEnumerable<FormationLeg> Formations => plan.Legs.OfType<FormationLeg>();

    private IEnumerable<Approach> Approaches => plan.Types.SelectMany(type => Itinerary.WithVisits(plan, type))
        .DistinctBy(one => plan.GroupsOf(one.Drone)).SelectMany(one => one.Approaches());

    /// <summary>
    /// The report's lines, warnings first. Flocks and unpinned consensus formations have no plan to report on.
    /// </summary>
    public Briefing ToBriefing()
    {
        if (plan.IsUnpinned || plan.Legs.All(leg => leg is LandingLeg))
        {
            return new Briefing([]);
        }

        LostLinkCheck? lostLink = plan.LostLink is { } procedure ? new LostLinkCheck(plan, procedure) : null;
        AddGroups();
        AddSome(Warning, _visits.SelectMany(visit => visit.Warnings()));
        AddHeights();
        AddGround();
        AddRates();
        AddSome("corners", CornerReport.Lines(plan));
        AddMovingSlots();
        AddSpacing();
        AddSome("lost link", lostLink is null ? [] : [lostLink.Text]);
        AddStrips();
        AddSome("swath", Formations.Where(leg => leg.Route.Swath is not null).Select(DescribeSwath).Distinct());
        AddAir();
        AddSome("slower", Formations.SelectMany(Slowed));
        ILookup<bool, string> ways = (plan.PlansWays && plan.Show is null ? Detours() : [])
            .ToLookup(named => double.IsFinite(named.Way.Metres), named => Describe(named.Name, named.Way));
        AddSome("detour", ways[true].Distinct());
        AddSome(Warning, ways[false].Distinct());
        AddSome(Warning, Formations.Where(leg => leg.Escort is null)
            .Select(leg => SlotBeyondFence(leg) ?? CornerReport.Swing(plan, leg)).OfType<string>());
        foreach (DroneType type in plan.Ideal ? [] : plan.Types)
        {
            AddAircraft(type);
            AddLoad(type);
            AddEnergy(type);
        }

        AddReserves();
        AddSome(Warning, GpsOutageReport.Warning(plan, end) is string drift ? [drift] : []);
        AddSome(Warning, lostLink?.Warnings ?? WarningsWithoutProcedure());
        IEnumerable<string> rows = _rows.OrderBy(row => row.Topic != Warning)
            .Select(row => $"  {row.Topic,-10}{row.Text}");
        return new Briefing(["pre-flight report", .. rows], _rows.Exists(row => row.Topic == Warning));
    }

    private static string Length(double metres) =>
        metres < 1000 ? Invariant($"{metres:0} m") : Invariant($"{metres / 1000:0.##} km");

    private void Add(string topic, FormattableString text) => _rows.Add((topic, Invariant(text)));

    private void AddSome(string topic, IEnumerable<string> texts)
    {
        string[] all = [.. texts];
        string[] shown = all.Length > MaxNamed ? [.. all[..MaxNamed], $"and {all.Length - MaxNamed} more"] : all;
        _rows.AddRange(shown.Select(text => (topic, text)));
    }

    private void AddGroups()
    {
        AddSome("group", plan.Groups.Select(Describe));
        AddSome(Warning, plan.Legs.SelectMany(leg => leg.Rivals.Where(rival => rival > leg.Number).Select(rival =>
            Invariant($"legs {leg.Number + 1} and {rival + 1} begin or end in the same place, so one may wait until ")
            + "the other is over; move a waypoint or a point, or give a formation its own at")));
        ILookup<bool?, AgentId> lands = plan.Drones.ToLookup(
            drone => plan.LegsOf(drone.Index).Any() ? plan.FinalLandingOf(drone.Index) is not null : (bool?)null);
        if (lands.Contains(null))
        {
            Add(Warning, $"no leg is for {MissionVerdict.NameOrCount(plan, [.. lands[null]])}");
        }

        if (lands.Contains(true) && lands.Contains(false))
        {
            Add(Warning, $"{MissionVerdict.NameOrCount(plan, [.. lands[false]])} will end in the air; add a landing");
        }
    }

    private string Describe(DroneGroup group)
    {
        int[] legs = [.. plan.Legs.Where(leg => leg.Group == group).Select(leg => leg.Number + 1)];
        return $"{group.Name}: {MissionVerdict.Some(group.Drones.Count, "drone")}, " + legs switch
        {
            [] => "no legs of its own",
            [int only] => Invariant($"leg {only}"),
            _ => $"legs {string.Join(", ", legs)}",
        };
    }

    private void AddHeights()
    {
        var layers = new FlightPhaseHeights(plan);
        double asked = layers.Asked;
        (string Name, double Height)[] others = [.. layers.Others()];
        double highest = layers.Highest;
        double? ceiling = plan.Airspace.Fence?.Ceiling ?? (plan.Show is null ? null : ShowPathLimitCheck.UsualCeiling);
        double givingWay = Math.Min(highest + layers.GivingWay, plan.Airspace.Ceiling);
        string limit = ceiling is null ? "no ceiling" : Invariant($"limit {ceiling:0.#} m");
        string more = givingWay > highest ? Invariant($"; up to about {givingWay:0} where drones give way") : "";
        Add("height", $"{highest:0.#} m ({limit}{more})");
        if (others.Length > 0)
        {
            IEnumerable<string> named = others.Prepend((Name: "work", Height: asked))
                .Select(layer => Invariant($"{layer.Name} {layer.Height:0.#} m"));
            Add("layers", $"{string.Join(", ", named)}");
        }

        if (plan.Show is null && asked > ceiling)
        {
            Add(Warning, $"a slot passes {asked - ceiling:0.#} m above the ceiling; its drone stays below");
        }

        if (plan.Airspace.Terrain is { IsStated: false, Floor: < 0 and var floor })
        {
            Add(Warning, $"the mission leads below the launch point; took the ground to be level at {floor} m");
        }
    }

    private void AddGround()
    {
        if (!plan.Airspace.Terrain.IsStated)
        {
            return;
        }

        IReadOnlyList<GroundClearance> lines = plan.Clearances;
        IEnumerable<string> least = lines.Take(1).Select(line => Invariant($"; least clearance {line.Metres:0} m"));
        Add("ground", $"interpolated between the points that the mission gives{string.Concat(least)}");
        AddSome(Warning, lines.Where(line => line.IsUnderGround).DistinctBy(line => line.Name)
            .Select(line => line.Warning));
        AddSome(Warning, GroundClearance.ClimbsHome(plan).Distinct());
    }

    private void AddRates()
    {
        // In a turn, the outer slots are faster than the origin.
        double speed = Formations.SelectMany(leg => leg.Course.Pieces).Select(timed => timed.SlotSpeed)
            .Concat(Formations.Select(leg => leg.OrbitSpeed)).Append(0).Max();
        double climb = 0;
        double descent = 0;
        foreach (Vec3 v in plan.Legs.SelectMany(leg => leg switch
        {
            FormationLeg flown => flown.Course.Lines.Select(line => line.Direction * line.Profile.Peak),
            SearchLeg search => [new Vec3(search.Search.Speed, 0, 0)],
            ShowLeg show => show.Paths.SelectMany(ShowPathLimitCheck.Moves).Select(move => move.Velocity),
            _ => [],
        }))
        {
            speed = Math.Max(speed, v.Length);
            climb = Math.Max(climb, v.Z);
            descent = Math.Max(descent, -v.Z);
        }

        DroneModel[] groups = [.. plan.Legs.Select(leg => leg.Group).Distinct().Select(group => plan.For(group).Model)];
        double maxClimb =
            plan.Show is null || hasOwnClimb ? groups.Max(model => model.MaxClimb) : ShowPathLimitCheck.UsualClimb;
        (double Speed, double Limit) fastest = _visits.Select(visit => visit.Fastest)
            .Append((speed, groups.Max(model => model.MaxSpeed))).Max();
        (string Topic, double Value, double Limit)[] rates =
        [
            ("speed", fastest.Speed, fastest.Limit),
            ("climb", climb, maxClimb),
            ("descent", descent, groups.Max(model => model.MaxDescent)),
        ];
        foreach ((string topic, double value, double limit) in rates.Where(rate => rate.Value >= 0.05))
        {
            string top = plan.TopSpeed > limit ? Invariant($"{plan.TopSpeed:0.#} m/s") : "that";
            string transit = topic == "speed" && plan.Show is null ? $"; up to {top} in transit and on detours" : "";
            Add(topic, $"{value:0.#} m/s (limit {limit:0.#} m/s{transit})");
        }
    }

    private void AddMovingSlots()
    {
        MovingSlotReport[] reports = [.. Formations.Select(leg => new MovingSlotReport(plan, leg))];
        foreach (IGrouping<string, string> rows in
            reports.SelectMany(report => report.Rows()).GroupBy(row => row.Topic, row => row.Text))
        {
            AddSome(rows.Key, rows);
        }

        AddSome(Warning, plan.EscortForecast?.Warnings ?? []);
        AddSome(Warning, reports.SelectMany(report => report.Warnings()));
    }

    private void AddSpacing()
    {
        double least = plan.Show is { } show
            ? new ShowPathLimitCheck(plan, show.Paths).LeastSpacing()
            : Formations.Where(leg => leg.Slots > 1).Select(leg => leg.Shape.With(leg.Slots)).Distinct()
                .Select(shape => shape.SmallestSpacing())
                .Concat(Formations.Where(leg => leg.Course.End.Track is not null)
                    .Select(leg => ColumnPlanner.LeastSpacing(leg.Course, leg.Shape.With(leg.Slots))))
                .Append(double.PositiveInfinity).Min();
        if (double.IsFinite(least) && !plan.Ideal)
        {
            double safe = plan.Show is null ? Margins.SafeSpacing(plan) : Margins.Separation(plan);
            Add("spacing", $"{least:0.##} m (limit {plan.Control.Separation:0.##} m; {safe:0.##} m or more is safe)");
        }
    }

    /// <summary>
    /// Warnings for flights without a lost-link procedure: a drone with no others to avoid must still get home over the
    /// terrain.
    /// </summary>
    private string[] WarningsWithoutProcedure()
    {
        if (plan.Guard is null || !plan.Airspace.Terrain.IsStated)
        {
            return [];
        }

        var alone = new LostLinkPlan(plan, new LinkSpec(plan.TalkTime), hasStation: true);
        return new LostLinkCheck(plan, alone).LackOfWay is string lack ? [lack] : [];
    }

    private void AddStrips()
    {
        foreach (SearchLeg leg in plan.Legs.OfType<SearchLeg>())
        {
            double asked = StripSpacing.Asked(leg.Search);
            string why = leg.Spacing < asked
                ? Invariant($" instead of {asked:0.#}, for a GPS noise of {plan.Gps.Noise:0.##} m")
                : "";
            int routes = leg.Survey.Routes().Count();
            string shared = routes > 1 ? Invariant($" in {routes} routes") : "";
            Add("strips", $"{leg.Strips.Count}{shared}, at most {leg.Spacing:0.#} m apart{why}");
            AddGaps(leg);
        }
    }

    /// <summary>Warns if the ground comes so near to the strips that their swaths no longer meet.</summary>
    private void AddGaps(SearchLeg leg)
    {
        Terrain terrain = plan.Airspace.Terrain;
        if (!terrain.IsStated)
        {
            return;
        }

        Vec3 lowest = leg.Lines.SelectMany(line => terrain.Along(line.From, line.To)).MinBy(terrain.HeightOf);
        double height = terrain.HeightOf(lowest);
        if (height > 0 && leg.SwathAt(height) < leg.Spacing)
        {
            string where = Invariant($"at [{lowest.X:0}, {lowest.Y:0}] the strips are {height:0} m above the ground");
            string lever = leg.Search.FollowGround && plan.Airspace.Fence?.Ceiling is not null
                ? "fence.ceiling"
                : "search.height";
            string remedy = $"expect gaps, or raise {lever} or search.overlap";
            Add(Warning, $"{where}, where a drone sees only {leg.SwathAt(height):0.#} m; {remedy}");
        }
    }

    private string DescribeSwath(FormationLeg leg)
    {
        double height = leg.SwathHeightOver(plan.Airspace.Terrain);
        string own = Invariant($"{leg.Route.Swath:0.#} m from a height of {height:0.#} m");
        if (SurveyedGround.SidesOf(leg).ToArray() is not [var (left, right), ..] sides)
        {
            return own;
        }

        double narrowest = sides.Min(line => line.Left + line.Right);
        string sideways = narrowest < left + right - 1
            ? Invariant($", and {narrowest:0.#} m in all where it flies sideways")
            : "";
        return Invariant($"{own}; together {left:0.#} m to the left and {right:0.#} m to the right{sideways}");
    }

    /// <summary>
    /// A warning if a slot passes beyond the fence, as the sides of a wide formation can with all waypoints inside.
    /// </summary>
    private string? SlotBeyondFence(FormationLeg leg)
    {
        const int MaxLines = 200;
        if (plan.Airspace.Fence is not { Area: { } area })
        {
            return null;
        }

        IReadOnlyList<Vec3> offsets = leg.Shape.With(leg.Slots).Offsets;
        Vec3[] sides = [offsets.MinBy(offset => offset.Y), offsets.MaxBy(offset => offset.Y)];
        IEnumerable<Vec3> places =
            from line in leg.Course.Lines.Take(MaxLines)
            from seconds in new[] { line.Begins, line.Begins + line.Profile.Seconds }
            from side in sides
            select leg.Course.At(seconds).Place(side);
        return places.Where(place => !Polygon.Contains(area, place))
            .Select(place => Invariant($"a slot of leg {leg.Number + 1} passes beyond the fence at ")
                + Invariant($"[{place.X:0}, {place.Y:0}]; its drone stays inside, off its slot"))
            .FirstOrDefault();
    }

    private void AddAir()
    {
        if (plan.Air != Air.Standard && !plan.Ideal)
        {
            string place = Invariant($"{plan.Air.Elevation:0} m above sea level and {plan.Air.Celsius:0} °C");
            Add("air", $"{plan.Air.DensityAt(0):0%} of the standard density, at {place}");
        }
    }

    /// <summary>
    /// Adds the figures of the model fitted to the data sheet, and its hover time with this payload and air.
    /// </summary>
    private void AddAircraft(DroneType type)
    {
        if (type.Figures.Count == 0 && type.Payload == 0)
        {
            return;
        }

        string who = plan.PrefixOf(type);
        if (type.Figures.Count > 0)
        {
            Add("fitted", $"{who}{string.Join(", ", type.Figures.Select(Describe))}");
        }

        double minutes = type.Model.Battery / PowerModel.HoverWatts(type.Model) / 60;
        string load = type.Payload > 0 ? Invariant($" with {type.Payload:0.###} kg") : "";
        if (type.Model.CanLift)
        {
            Add("hovers", $"{who}{minutes:0.#} min here{load}, from full to empty");
        }
    }

    private void AddLoad(DroneType type)
    {
        const double Gram = 0.001;

        // With less thrust for its weight, a drone has to brake more gently than usual.
        const double AmpleThrust = 1.3;
        DroneModel model = type.Model;
        string who = plan.PrefixOf(type);
        if (model.Mass - type.MaxTakeOffMass >= Gram)
        {
            Add(Warning,
                $"{who}overloaded: {model.Mass:0.###} kg, and maxTakeOffMass is {type.MaxTakeOffMass:0.###}");
        }
        else if (model is { CanLift: true, ThrustToWeight: < AmpleThrust })
        {
            string remedy = type.MaxTakeOffMass is null ? "; if it has more, give drones.maxTakeOffMass" : "";
            Add(Warning, $"{who}heavily laden: thrustToWeight falls to {model.ThrustToWeight:0.##}{remedy}");
        }
    }

    private static string Describe(FittedFigure figure) => figure.Field switch
    {
        PowerModelFitter.HoverTime => Invariant($"hovers {figure.Reached / 60:0.#} min"),
        PowerModelFitter.FlightTime => Invariant($"flies {figure.Reached / 60:0.#} min at {figure.Speed:0.#} m/s"),
        _ => Invariant($"{figure.Reached / 1000:0.#} km at {figure.Speed:0.#} m/s"),
    };

    private IEnumerable<string> Slowed(FormationLeg leg) => leg.Route.Waypoints.Prepend(leg.Course.At(0).Origin)
        .Zip(leg.Route.Waypoints, (from, to) => (to - from).Normalized())
        .Select((way, i) => (way, i, Speed: EnergyBudget.SpeedAlong(plan.For(leg.Group), way, leg.Route.SpeedTo(i))))
        .Where(line => line.way != Vec3.Zero && line.Speed < leg.Route.SpeedTo(line.i) - 0.1)
        .Select(line => Invariant($"to {leg.Route.NameOf(line.i, leg.Number)}: wind, climb or descent allow ")
            + Invariant($"{line.Speed:0.#} of {leg.Route.SpeedTo(line.i):0.#} m/s"));

    /// <summary>
    /// The detours with their names. Lines that begin or end inside a hazard are left out, since a formation may
    /// surround the hazard.
    /// </summary>
    private IEnumerable<(Detour Way, string Name)> Detours() =>
        Approaches
        .SelectMany(line => ((line.Leg as FormationLeg)?.Detours ?? [])
            .Select(way => (way, Name: "to " + ((FormationLeg)line.Leg).Route.NameOf(way.Waypoint, line.Leg.Number)))
            .Prepend((
                way: new Detour(0, line.From, line.To, PathPlanner.Length(plan.Airspace, line.From, line.To)),
                Name: line.Name)))
        .Where(named => named.way.Past is not null || (!plan.Airspace.IsClear(named.way.From, named.way.To)
            && (plan.Airspace.Covering(named.way.From) ?? plan.Airspace.Covering(named.way.To)) is null));

    private string Describe(string where, Detour detour)
    {
        string[] names =
            [.. detour.Past ?? plan.Airspace.Blocking(detour.From, detour.To).Select(h => h.Solid.Name).Distinct()];
        string what = names.Length > 2 ? $"{names[0]} and {names.Length - 1} others" : string.Join(" and ", names);
        return double.IsFinite(detour.Metres)
            ? $"{where}: {Length(Math.Ceiling(detour.Metres - detour.From.DistanceTo(detour.To)))} longer, past {what}"
            : $"{where}: no way past {what}";
    }

    private void AddEnergy(DroneType type)
    {
        FlightPlan own = plan.For(type.First);
        string who = plan.PrefixOf(type);
        if (!own.Model.CanLift)
        {
            Add(Warning, $"{who}the drones are too heavy to take off");
            return;
        }

        var need = EnergyEstimate.Of(plan, type);
        double usable = own.Model.Battery * (1 - own.Model.Reserve);
        if (!EnergyBudget.MakesHeadway(own) && need.ToFinish > usable)
        {
            double wind = VectorMath.Horizontal(plan.Wind.Mean).Length;
            Add(Warning, $"{who}the wind of {wind:0.#} m/s is too strong for this mission; wait for less wind");
            return;
        }

        if (need.Seconds > end.Seconds)
        {
            double minutes = Math.Ceiling(need.Seconds / 60);
            Add(Warning, $"{who}the mission takes about {minutes} min, more than the run; raise duration");
        }

        string until = plan.FinalLandingOf(type.First) is not null ? " until landing" : " with a way home";
        string way = Length(need.Metres) + (plan.Show is null ? until : "");
        Add("energy", $"{who}about {need.Joules / WattHour:0.0} Wh for {way} (usable {usable / WattHour:0.#} Wh)");
        if (need.PointOfNoReturn is double metres && need.Joules <= usable)
        {
            const string After = "then drones that must leave land at the destination, or where they are";
            Add("one way", $"{who}no return after about {Length(metres)}; {After}");
        }

        if (need.Joules > usable && plan.HasPads)
        {
            double swaps =
                Math.Ceiling((need.Joules - usable) / Math.Max(usable / 10, usable - need.RoundTrip(type.First)));
            bool hasSpares = plan.Legs.OfType<FormationLeg>().Any(leg => leg.SparesIn(plan) > 0);
            string more = hasSpares ? "; more if drones are relieved early, or wait for each other" : "";
            Add("pads", $"{who}roughly {1 + swaps} batteries a drone{more}");
        }
        else if (!plan.HasPads && need.ToFinish > usable)
        {
            Add(Warning, $"{who}{Shortage(type, need, usable)}");
        }
    }

    private void AddReserves()
    {
        DroneType[] raised = [.. plan.Types.Where(type => type.HasRaisedReserve)];
        AddSome("reserve", raised.Select(
            type => Invariant($"{plan.PrefixOf(type)}{type.Model.Reserve:0%}, for the way home without a link")));
        if (raised.Length > 0 && PadPlanner.FirstOutOfRange(plan) is (_, Vec3 at))
        {
            Add(Warning, $"the reserve leaves no pad in range of [{at.X:0}, {at.Y:0}]; {plan.BatteryRemedy}");
        }
    }

    /// <summary>The warning that explains why a battery with <paramref name="usable"/> joules does not last.</summary>
    private string Shortage(DroneType type, EnergyEstimate need, double usable)
    {
        double wind = VectorMath.Horizontal(plan.Wind.Mean).Length;
        string remedy = plan.BatteryRemedy;
        if (need.WithMargin <= usable)
        {
            string goal = OneWayMissionRange.Of(plan) is null ? "home" : "home or to the destination";
            return $"drones may turn back or not start, since they keep enough to get {goal} from every "
                + Invariant($"point, which takes {need.ToFinish / WattHour:0.0} Wh; {remedy}");
        }

        string verb = need.Joules > usable ? "will" : "may";
        FlightPlan calm = plan with { Wind = WindField.Calm };
        return wind > 0 && EnergyEstimate.Of(calm, type).ToFinish <= usable
            ? Invariant($"the battery {verb} not last in a wind of {wind:0.#} m/s, only in calm air; {remedy}")
            : $"the battery {verb} not last; {remedy}";
    }
}
