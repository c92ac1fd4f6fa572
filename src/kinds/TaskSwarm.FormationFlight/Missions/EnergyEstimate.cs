using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>What a mission takes of a drone that flies in the leader's slot and sweeps an equal share of the strips and
/// finds; in a show, of the drone that needs most. Energies are in joules, without the reserve.</summary>
internal sealed class EnergyEstimate
{
    /// <summary>Time of hovering that is counted for forming up, and for turning into a strip, s.</summary>
    private const double SettlingSeconds = 5;

    /// <summary>At so many places of a leg at most, a way home or to a pad is planned.</summary>
    private const int MaxPlaces = 40;

    private readonly FlightPlan _plan;
    private readonly int _drone;

    /// <summary>The most that it has used at some place, together with what it keeps there for the way home.</summary>
    private double _peak;

    /// <summary>Estimates for a drone, by the plan as that drone sees it.</summary>
    public EnergyEstimate(FlightPlan plan, int drone)
    {
        _plan = plan;
        _drone = drone;
        if (plan.Show is { } show)
        {
            (Joules, Metres) = show.Paths.Max(path => (
                ShowCheck.Moves(path).Sum(m => PowerModel.CruiseWatts(plan.Model, m.Velocity, plan.Wind.Mean) * m.Step),
                ShowCheck.Moves(path).Sum(m => m.Velocity.Length * m.Step)));
            return;
        }

        foreach ((MissionLeg leg, Vec3 from, Vec3 to) in Approaches(plan, plan.Pads[drone]))
        {
            AddApproach(leg, from, to);
            if (leg is FormationLeg flown)
            {
                AddCourse(flown);
            }
            else if (leg is SearchLeg search && search.Detection[drone] > 0)
            {
                AddSearch(search, to);
            }
        }
    }

    public double Joules { get; private set; }

    public double Metres { get; private set; }

    /// <summary>What its battery must hold so that it does not turn back.</summary>
    public double ToFinish => Math.Max(Joules * EnergyBudget.Margin, _peak);

    private double Reserve => _plan.Model.Battery * _plan.Model.Reserve;

    /// <summary>The line on which a drone gets to each leg. A mission that ends in the air needs a way home, too.
    /// </summary>
    public static IEnumerable<(MissionLeg Leg, Vec3 From, Vec3 To)> Approaches(FlightPlan plan, Vec3 pad)
    {
        Vec3 at = pad;
        foreach (MissionLeg leg in plan.Legs is [.., LandingLeg]
            ? plan.Legs
            : plan.Legs.Append(new LandingLeg(LandingPlace.Home, 0)))
        {
            (Vec3 start, Vec3 end) = leg switch
            {
                FormationLeg flown => (flown.Course.At(0).Origin, flown.Course.End.Origin),
                SearchLeg { Strips: var strips } => (strips[strips.Count / 2].From, strips[^1].To),
                LandingLeg { Place: LandingPlace.Home } => (pad with { Z = at.Z }, pad with { Z = 0 }),
                _ => (at, plan.Airspace.Terrain.Below(at)),
            };
            yield return (leg, at, start);
            at = end;
        }
    }

    /// <summary>From the work to the nearest pad and back, on average.</summary>
    public double RoundTrip()
    {
        var range = new PadRange(_plan, _drone);
        Vec3[] places = [.. PreflightCheck.Places(_plan)];
        double ThereAndBack(Vec3 place) => range.ForReturn(place)
            + EnergyBudget.ForWay(_plan, range.Spot(range.Nearest(place)), place, _plan.CruiseSpeed);
        return places.Where((_, i) => i % (1 + (2 * (places.Length / MaxPlaces))) == 0).Average(ThereAndBack) - Reserve;
    }

    private void AddApproach(MissionLeg leg, Vec3 from, Vec3 to)
    {
        Metres += PathPlanner.Length(from, PathPlanner.Find(_plan.Airspace, from, to) ?? [to]);
        if (leg is LandingLeg)
        {
            Metres += Math.Abs(_plan.Airspace.Terrain.HeightOf(to));
            Joules += EnergyBudget.ForHome(_plan, from, to) - Reserve;
        }
        else
        {
            Joules += EnergyBudget.ForWay(_plan, from, to, _plan.CruiseSpeed);
        }
    }

    /// <summary>The way home from a high or far point can take more than the rest of the course does.</summary>
    private void AddCourse(FormationLeg leg)
    {
        IReadOnlyList<Course.Line> lines = leg.Detoured.Lines;
        Joules += EnergyBudget.ForHover(_plan, SettlingSeconds);
        double used = Joules;
        foreach (Course.Line[] some in lines.Chunk(1 + (lines.Count / MaxPlaces)))
        {
            used += some.Sum(line => EnergyBudget.ForLine(_plan, line));
            Vec3 end = some[^1].From + (some[^1].Direction * some[^1].Profile.Length);
            _peak = Math.Max(_peak, used + EnergyBudget.ForHome(_plan, end, _plan.Pads[_drone]) - Reserve);
        }

        Metres += lines.Sum(line => line.Profile.Length);
        Joules += EnergyBudget.ForCourse(_plan, leg.Detoured) + EnergyBudget.ForHover(_plan, leg.Route.Hold.Seconds);
        _peak = Math.Max(_peak, Joules + ForOutermostSlot(leg));
    }

    /// <summary>What the drone at the tip of a formation must have beyond the leader's use: for the longer way out,
    /// and for the way home from its slot.</summary>
    private double ForOutermostSlot(FormationLeg leg)
    {
        Vec3 pad = _plan.Pads[_drone];
        Vec3 tip = leg.Shape.With(leg.Slots).Offsets.MaxBy(offset => offset.Length);
        Reference start = leg.Course.At(0);
        double farther = EnergyBudget.ForWay(_plan, pad, start.Place(tip), _plan.CruiseSpeed)
            - EnergyBudget.ForWay(_plan, pad, start.Origin, _plan.CruiseSpeed);
        return farther + EnergyBudget.ForHover(_plan, SettlingSeconds)
            + EnergyBudget.ForHome(_plan, leg.Course.End.Place(tip), pad) - Reserve;
    }

    private void AddSearch(SearchLeg leg, Vec3 middle)
    {
        IReadOnlyList<(Vec3 From, Vec3 To)> strips = leg.Strips;
        double BothWays((Vec3 From, Vec3 To) strip) =>
            EnergyBudget.ForWay(_plan, strip.From, strip.To, leg.Search.Speed)
            + EnergyBudget.ForWay(_plan, strip.To, strip.From, leg.Search.Speed);
        double share = Math.Ceiling((double)strips.Count / leg.Detection.Count(p => p > 0));
        Metres += share * strips.Average(strip => strip.From.DistanceTo(strip.To));
        Joules += share * (EnergyBudget.ForHover(_plan, SettlingSeconds) + (strips.Average(BothWays) / 2));
        IEnumerable<Vec3> visits = Enumerable.Range(0, leg.Search.Targets.Count)
            .SelectMany(target => leg.VisitsTo(_plan, target, SimTime.Zero)).Select(visit => visit.Locations[0]);
        foreach (double detour in visits.Select(visit => 2 * middle.DistanceTo(visit)))
        {
            double seconds = SettlingSeconds + leg.Search.Inspect.Seconds + (detour / _plan.CruiseSpeed);
            Metres += detour / _plan.Drones.Count;
            Joules += EnergyBudget.ForHover(_plan, seconds) / _plan.Drones.Count;
        }
    }
}
