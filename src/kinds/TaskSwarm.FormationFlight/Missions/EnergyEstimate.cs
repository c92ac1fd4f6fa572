using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.FormationFlight.Surveys;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>
/// The energy, distance and time that a drone needs for its itinerary; in a show, those of the drone that needs most.
/// Energies are in joules, without the reserve.
/// </summary>
internal sealed class EnergyEstimate
{
    /// <summary>
    /// Hovering times, s: waiting for the signals to depart and to end a leg, settling into a formation, and the last
    /// metres of a landing.
    /// </summary>
    private const double SignalSeconds = 3, SettlingSeconds = 5, FlareSeconds = 1;

    /// <summary>What a search allows for giving way, and for flying a gap again, s.</summary>
    private const double GapSeconds = 15;

    /// <summary>The actual energy used may exceed the estimate by this factor.</summary>
    private const double Error = 1.05;

    /// <summary>The most places per leg from which a return home or to a pad is planned.</summary>
    private const int MaxPlaces = 40;

    private readonly FlightPlan _plan;
    private readonly Vec3 _pad;

    /// <summary>
    /// The maximum, over all places, of the energy used so far plus the energy that must be left there.
    /// </summary>
    private double _peak;

    /// <summary>The seconds that it has been in the air.</summary>
    private double _flown;

    /// <summary>The seconds that each of its legs takes, by number.</summary>
    private readonly Dictionary<int, double> _durations = [];

    /// <param name="itinerary">The drone's way.</param>
    /// <param name="times">When each leg begins and ends, s, if the drone waits for other groups; else null.</param>
    private EnergyEstimate(Itinerary itinerary, (double Begins, double Ends)[]? times)
    {
        _plan = itinerary.Plan;
        _pad = itinerary.Pad;
        if (_plan.Show is { } show)
        {
            double Watts(Vec3 velocity) => PowerModel.CruiseWatts(_plan.Model, velocity, _plan.Wind.Mean);
            (Joules, Metres) = show.Paths.Max(path => (
                ShowPathLimitCheck.Moves(path).Sum(move => Watts(move.Velocity) * move.Step),
                ShowPathLimitCheck.Moves(path).Sum(move => move.Velocity.Length * move.Step)));
            return;
        }

        double lastEnd = 0;
        foreach (Approach way in itinerary.Approaches())
        {
            (MissionLeg leg, Vec3 from, Vec3 to) = way;
            if (times is not null && leg is not LandingLeg && _plan.Airspace.Terrain.HeightOf(from) > 0)
            {
                Hover(times[leg.Number].Begins - lastEnd);
            }

            double began = _flown;
            switch (leg)
            {
                case FormationLeg flown:
                    AddFormation(flown, from, to);
                    break;
                case SearchLeg search:
                    AddSearch(search, from, way.Route);
                    break;
                case VisitLeg visit:
                    AddPoints(visit, from, way.Points);
                    break;
                default:
                    AddLanding(from, to);
                    break;
            }

            if (leg.Tasks > 0)
            {
                _durations[leg.Number] = _flown - began;
                lastEnd = (times?[leg.Number].Begins ?? began) + _durations[leg.Number];
                Seconds = lastEnd;
            }
        }
    }

    public double Joules { get; private set; }

    public double Metres { get; private set; }

    /// <summary>The time of the mission's legs, without a way home that is none of them; 0 in a show.</summary>
    public double Seconds { get; private set; }

    /// <summary>The usable battery energy that the drone needs so as not to turn back.</summary>
    public double ToFinish => Math.Max(WithMargin, _peak);

    public double WithMargin => Joules * EnergyBudget.Margin;

    /// <summary>
    /// The distance along a one-way flight after which the drone cannot get home, m; null if it always can.
    /// </summary>
    public double? PointOfNoReturn { get; private set; }

    private double Reserve => _plan.Model.Battery * _plan.Model.Reserve;

    /// <summary>The estimate for the drone of a type that needs the most energy.</summary>
    public static EnergyEstimate Of(FlightPlan plan, DroneType type)
    {
        (double, double)[]? times = plan.Groups.Count > 0 ? TimesOfLegs(plan) : null;
        (Itinerary busiest, EnergyEstimate need) = Itinerary.WithVisits(plan, type).SelectMany(InAnyPlace)
            .Select(itinerary => (itinerary, Need: new EnergyEstimate(itinerary, times)))
            .MaxBy(estimated => estimated.Need.ToFinish);
        foreach (Itinerary other in busiest.WithOtherRoutes())
        {
            need._peak = Math.Max(need._peak, new EnergyEstimate(other, times).ToFinish);
        }

        return need;
    }

    /// <summary>The mean energy for flying from the work to the nearest pad and back.</summary>
    public double RoundTrip(int drone)
    {
        var range = new PadReachability(_plan, drone);
        Vec3[] places = [.. PreflightCheck.Places(_plan)];
        double ThereAndBack(Vec3 place) => range.ForReturn(place)
            + EnergyBudget.ForWay(_plan, range.Spot(range.Nearest(place)), place, _plan.CruiseSpeed);
        return places.Where((_, i) => i % (1 + (2 * (places.Length / MaxPlaces))) == 0).Average(ThereAndBack) - Reserve;
    }

    /// <summary>An itinerary as it is, and above that at the height of the highest slot or spare of each formation.
    /// </summary>
    private static IEnumerable<Itinerary> InAnyPlace(Itinerary itinerary)
    {
        var heights = new FlightPhaseHeights(itinerary.Plan);
        Vec3 Lift(FormationLeg leg) => VectorMath.Up * heights.HighestIn(leg).Z;
        return itinerary.Plan.LegsOf(itinerary.Drone).OfType<FormationLeg>().Any(leg => Lift(leg).Z > 0)
            ? [itinerary, itinerary with { OffsetIn = Lift }]
            : [itinerary];
    }

    /// <summary>
    /// When each leg begins and ends, s. A leg takes as long as its slowest drone. Of two legs that need the same
    /// place, the one listed first flies first.
    /// </summary>
    private static (double Begins, double Ends)[] TimesOfLegs(FlightPlan plan)
    {
        IEnumerable<Itinerary> itineraries = plan.VisitForecast is null
            ? Itinerary.OfGroups(plan)
            : plan.Types.SelectMany(type => Itinerary.WithVisits(plan, type));
        EnergyEstimate[] alone = [.. itineraries.Select(itinerary => new EnergyEstimate(itinerary, null))];
        var times = new (double Begins, double Ends)[plan.Legs.Count];
        foreach (MissionLeg leg in plan.Legs)
        {
            double begins = leg.Awaits.Concat(leg.Rivals).Select(other => times[other].Ends).DefaultIfEmpty().Max();
            times[leg.Number] = (begins, begins + alone.Max(need => need._durations.GetValueOrDefault(leg.Number)));
        }

        return times;
    }

    /// <summary>Records that the drone must have this much energy left at this point, the reserve included.</summary>
    private void Require(double joules) => _peak = Math.Max(_peak, (Error * Joules) + joules - Reserve);

    private void Hover(double seconds)
    {
        _flown += seconds;
        Joules += EnergyBudget.ForHover(_plan, seconds);
    }

    private void Fly(Vec3 from, Vec3 direction, SpeedProfile profile)
    {
        Metres += profile.Length;
        _flown += profile.Seconds;
        Joules += EnergyBudget.ForLine(_plan, new Course.Line(0, from, direction, profile));
    }

    private void Travel(Vec3 from, Vec3 to)
    {
        Hover(_plan.Airspace.Terrain.HeightOf(from) > 0 ? 0 : TakeOff.Time.Seconds / 2);
        foreach (Vec3 corner in (_plan.PlansWays ? PathPlanner.Find(_plan.Airspace, from, to) : null) ?? [to])
        {
            Fly(from, (corner - from).Normalized(), Navigator.ProfileOf(_plan, corner - from));
            from = corner;
        }
    }

    private void AddLanding(Vec3 from, Vec3 above)
    {
        if (_plan.VisitForecast is not null && from == _pad && _plan.Airspace.Terrain.HeightOf(from) <= 0)
        {
            return;
        }

        if (OneWayMissionRange.Of(_plan) is not null
            && Joules + EnergyBudget.ForHome(_plan, from, _pad) > _plan.Model.Battery)
        {
            PointOfNoReturn ??= Metres;
        }

        double height = Math.Max(0, _plan.Airspace.Terrain.HeightOf(above));
        Vec3 risen = new(from.X, from.Y, above.Z);
        Travel(from, risen);
        Travel(risen, above);
        Fly(above, -VectorMath.Up, SpeedProfile.Of(height, _plan.Model.LandingSpeed, _plan.Model.Braking));
        Hover(FlareSeconds);
    }

    /// <summary>
    /// Adds a formation leg. The return is checked along the course too, since from a high or far point it can take
    /// more energy than the rest of the course.
    /// </summary>
    private void AddFormation(FormationLeg leg, Vec3 from, Vec3 to)
    {
        // All wait for the drone with the outermost slot, which may also have the farthest pad.
        double outermost = leg.Shape.With(leg.Slots).Radius / _plan.CruiseSpeed;
        double fromOtherPad = EnergyBudget.ForHover(_plan, BeyondOwnPad(leg) / _plan.CruiseSpeed);
        double farther = EnergyBudget.ForHover(_plan, outermost) + fromOtherPad;
        Vec3 lift = to - leg.Course.At(0).Origin;
        if (_plan.Airspace.Terrain.HeightOf(from) <= 0)
        {
            double onGround = Math.Max(0, leg.WaitsOnGroundUntil(_plan) - _flown);
            _flown += onGround;
            Joules += _plan.Model.Avionics * onGround;
        }

        bool formsUp = leg.Change is null;
        Hover(formsUp ? SignalSeconds : 0);

        // A bid counts the way to the slot as well as the way home. Either may begin at another drone's place.
        Require(ForBid(leg, from) + fromOtherPad + (leg.Awaits.Count == 0 ? fromOtherPad : farther));
        Hover(formsUp && leg.Slots > 1 ? Math.Min(outermost, Lateness(leg)) + (SettlingSeconds / 2) : 0);
        Travel(from, to);
        Hover(Math.Max(0, leg.Route.Departure.Seconds - _flown));
        IReadOnlyList<Course.Line> lines = leg.Detoured.Lines;
        Hover(leg.Detoured.Seconds - lines.Sum(line => line.Profile.Seconds));
        Joules += SlotPositionSampler.Outermost(leg).Select(offset => ForTurns(leg.Detoured, offset)).Append(0).Max();
        CourseSegment[] segments = [.. leg.Detoured.Pieces.Select(timed => timed.Piece.Segment).Distinct()];
        foreach ((int k, Course.Line line) in lines.Index())
        {
            if (k % (1 + (lines.Count / MaxPlaces)) == 0)
            {
                // The drone must accelerate before it gets nearer to home. The line's own ramps cannot be used for that
                // time: they are fitted to its duration, and can be almost flat between two rounded corners.
                double starting = EnergyBudget.ForHover(_plan, line.Profile.Peak / segments[k].Step.Acceleration);
                Require(EnergyBudget.ForLanding(_plan, line.From + lift, _pad) + farther + starting);
                PassOneWay(line with { From = line.From + lift }, farther, Math.Max(1, MaxPlaces / lines.Count));
            }

            Fly(line.From, line.Direction, line.Profile);
        }

        Hover(leg.Route.Hold.Seconds);
        AddOrbit(leg);
        Require(EnergyBudget.ForLanding(_plan, leg.Course.End.Origin + lift, _pad) + farther);
    }

    /// <summary>Adds what the outermost slot of an orbit needs beyond the origin, at worst.</summary>
    private void AddOrbit(FormationLeg leg)
    {
        if (leg.OrbitSpeed <= 0)
        {
            return;
        }

        double seconds = leg.Course.Seconds + leg.Route.Hold.Seconds;
        double metres = leg.Course.Lines.Sum(line => line.Profile.Length);
        Vec3 upwind = _plan.Wind.Upwind;
        Vec3 inwards = VectorMath.RightOf(upwind) * (leg.OrbitSpeed * leg.Escort!.OrbitRate);
        double watts = PowerModel.CruiseWatts(_plan.Model, upwind * leg.OrbitSpeed, _plan.Wind.Mean, inwards);
        Joules += Math.Max(0, (watts * seconds) - EnergyBudget.ForHover(_plan, seconds));
        Metres += Math.Max(0, (leg.OrbitSpeed * seconds) - metres);
    }

    /// <summary>The energy that a drone at a place must have to bid for the costliest slot of a leg.</summary>
    private double ForBid(FormationLeg leg, Vec3 from)
    {
        IReadOnlyList<Vec3> offsets = leg.Shape.With(leg.Slots).Offsets;
        Vec3[] outer = [.. SlotPositionSampler.Outermost(leg), offsets.MaxBy(offset => offset.Z)];
        return offsets.Index().Where(slot => outer.Contains(slot.Item))
            .Select(slot => leg.MakeTask(slot.Index, "", SimTime.Zero, leg.Course.At(0).Place(slot.Item)))
            .Max(task => EnergyBudget.ForTask(_plan, task, from, _pad, flown: 0));
    }

    /// <summary>How much farther than this drone's pad another's can be from an end of a leg, m.</summary>
    private double BeyondOwnPad(FormationLeg leg) => new[] { leg.Course.At(0).Origin, leg.Course.End.Origin }.Max(
        end => _plan.DronesOf(leg).Max(drone => VectorMath.Horizontal(end - _plan.Pads[drone.Index]).Length)
            - VectorMath.Horizontal(end - _pad).Length);

    /// <summary>
    /// The extra energy that a slot needs in the course's turns compared with the origin, since outer slots fly faster.
    /// </summary>
    private double ForTurns(Course course, Vec3 offset)
    {
        const int Steps = 8;
        double Watts(Vec3 velocity) => PowerModel.CruiseWatts(_plan.Model, velocity, _plan.Wind.Mean);
        double joules = 0;
        foreach (TimedPiece timed in course.Pieces.Where(timed => timed.Piece.Turns))
        {
            double step = timed.Profile.Seconds / Steps;
            double watts = 0;
            for (int k = 0; k < Steps; k++)
            {
                Reference frame = course.At(timed.Begins + ((k + 0.5) * step));
                watts += Watts(frame.VelocityAt(offset)) - Watts(frame.Velocity);
            }

            joules += step * watts;
        }

        return joules;
    }

    /// <summary>
    /// How much longer the flight to the farthest slot can take than the flight to the origin, s. It is known only for
    /// a leg that starts from the pads, and is infinite otherwise.
    /// </summary>
    private double Lateness(FormationLeg leg)
    {
        Reference start = leg.Course.At(0);
        double farthest = SlotPositionSampler.Outermost(leg).Max(offset => _plan.DronesOf(leg)
            .Max(drone => VectorMath.Horizontal(start.Place(offset) - _plan.Pads[drone.Index]).Length));
        return leg.Awaits.Count == 0
            ? Math.Max(0, farthest - VectorMath.Horizontal(start.Origin - _pad).Length) / _plan.CruiseSpeed
            : double.PositiveInfinity;
    }

    /// <summary>
    /// Checks the energy for landing at several places on a line of a one-way flight, since that peaks mid-route.
    /// </summary>
    private void PassOneWay(Course.Line line, double extraJoules, int places)
    {
        if (OneWayMissionRange.Of(_plan) is null)
        {
            return;
        }

        for (int step = 1; step <= places; step++)
        {
            double metres = line.Profile.Length * step / places;
            double joules = EnergyBudget.ForLine(_plan, line) * step / places;
            Vec3 place = line.From + (line.Direction * metres);
            Require((Error * joules) + EnergyBudget.ForLanding(_plan, place, _pad) + extraJoules);
            if (Joules + joules + EnergyBudget.ForHome(_plan, place, _pad) > _plan.Model.Battery)
            {
                PointOfNoReturn ??= Metres + metres;
            }
        }
    }

    private void AddSearch(SearchLeg leg, Vec3 at, IReadOnlyList<Strip> route)
    {
        double forGap = EnergyBudget.ForHover(_plan, GapSeconds);
        AddVisits(leg, route is [] ? at : route[route.Count / 2].From);
        foreach ((int k, Strip strip) in route.Index())
        {
            if (route.Count - k <= MaxPlaces)
            {
                // A drone bids only for what it could do and fly home from.
                TaskSpec task = leg.MakeTask(0, "", SimTime.Zero, strip.From, strip.To);
                Require(EnergyBudget.ForTask(_plan, task, at, _pad, flown: 0) + forGap);
            }

            Hover(SurveyTimeEstimator.AwardSeconds);
            Travel(at, strip.From);
            foreach (Strip line in leg.Heights.LinesOf(strip))
            {
                Fly(line.From, line.Direction, Searcher.ProfileOf(_plan, leg.Search, line));
            }

            at = strip.To;
        }
    }

    /// <summary>
    /// Adds a visit leg. A drone that is done waits in the air for the others, unless it flies home next.
    /// </summary>
    private void AddPoints(VisitLeg leg, Vec3 at, IReadOnlyList<VisitPoint> route)
    {
        ForeseenRoute[] all = [.. _plan.VisitForecast!.RoutesOf(leg)];
        double ahead = all[0].Terms.Origin.Seconds - _flown;
        double ends = all.Max(static other => other.Forecast.End) - ahead;
        bool WaitsInTheAir() => !leg.EndsAtHome(_plan) && _plan.Airspace.Terrain.HeightOf(at) > 0;
        if (WaitsInTheAir())
        {
            // In flight, the bids may leave this drone without a point.
            Require((Error * EnergyBudget.ForHover(_plan, ends - _flown)) + EnergyBudget.ForLanding(_plan, at, _pad));
        }

        foreach (VisitPoint point in route)
        {
            bool waitsOnGround = _plan.Airspace.Terrain.HeightOf(at) <= 0;
            Travel(at, point.At);
            double early = Math.Max(0, point.Opens.Seconds - ahead - _flown);
            _flown += waitsOnGround ? early : 0;
            Hover((waitsOnGround ? 0 : early) + RouteTerms.SettlingSeconds + point.Stay.Seconds);
            at = point.At;
        }

        // The routes do not foresee the waits of teams, which end at the latest with the longest route.
        if (WaitsInTheAir() || route.Any(point => point.Team is not null))
        {
            Hover(Math.Max(0, ends - _flown));
            Require(EnergyBudget.ForLanding(_plan, at, _pad));
        }
    }

    /// <summary>
    /// Adds this drone's share of the visits to found targets, each as a round trip from <paramref name="place"/>.
    /// </summary>
    private void AddVisits(SearchLeg leg, Vec3 place)
    {
        double[] detours =
        [
            .. Enumerable.Range(0, leg.Search.Targets.Count)
                .SelectMany(target => leg.VisitsTo(_plan, target, SimTime.Zero))
                .Select(visit => 2 * place.DistanceTo(visit.Locations[0])),
        ];
        double staying = detours.Length * (SettlingSeconds + leg.Search.Inspect.Seconds);
        Metres += detours.Sum() / _plan.Drones.Count;
        Hover((staying + (detours.Sum() / _plan.CruiseSpeed)) / _plan.Drones.Count);
    }
}
