using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Audits;

/// <summary>Checks on the sampled tracks that drones really reached what their completed tasks claim: their slots, the
/// ground, and home. A failure that the run reports itself, such as a missed slot or a landing elsewhere, is not a
/// finding.</summary>
internal sealed class ArrivalCheck(FlightPlan plan)
{
    private const string Slots = "slots";
    private const string Landings = "landings";

    private readonly Dictionary<int, Fix> _last = [];

    /// <summary>For each drone, the distance from its start position that it reported at its last landing, m.</summary>
    private readonly Dictionary<int, double> _landedFromHome = [];

    /// <summary>For each leg in progress and each of its slots, the closest that a drone has come to the slot. A leg is
    /// removed once the run itself reports that one of its slots was not flown.</summary>
    private readonly Dictionary<int, Dictionary<int, Approach>> _approaches = [];
    private readonly List<AuditFinding> _findings = [];

    public IEnumerable<string> Rules
    {
        get
        {
            if (ChecksSlots && plan.Legs.Any(leg => leg is FormationLeg))
            {
                yield return Slots;
            }

            if (!plan.Ideal && plan.Legs.Any(leg => leg is LandingLeg))
            {
                yield return Landings;
            }
        }
    }

    public IReadOnlyList<AuditFinding> Findings => _findings;

    /// <summary>Ideal drones have no speed limit, so their position between two samples is unknown. A formation that
    /// drifts has no fixed slots.</summary>
    private bool ChecksSlots => !plan.Ideal && !plan.IsUnpinned;

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case DroneSampled sample:
                Follow(record.Agent.Index, record.Time, sample);
                break;
            case DroneLanded landed:
                _landedFromHome[record.Agent.Index] = landed.FromHome;
                break;
            case LegBegan began when ChecksSlots && plan.LegAt(began.Leg) is FormationLeg { FliesThrough: false }:
                _approaches[began.Leg] = [];
                break;
            case SlotMissed missed:
                _approaches.Remove(missed.Leg);
                break;
            case FormationShrank shrank:
                _approaches.Remove(shrank.Leg);
                break;
            case TaskFailed failed:
                _approaches.Remove(plan.LegOf(failed.Task).Number);
                break;
            case LegEnded ended when _approaches.Remove(ended.Leg, out Dictionary<int, Approach>? slots):
                CheckSlots(ended.Leg, slots.Values, record.Time);
                break;
            case TaskCompleted done when !plan.Ideal && plan.LegOf(done.Task) is LandingLeg leg:
                CheckLanding(leg, leg.IndexOf(done.Task), record.Time);
                break;
        }
    }

    private void Follow(int drone, SimTime now, DroneSampled sample)
    {
        _last[drone] = new Fix(sample.Position, now);
        if (sample.Slot < 0 || !_approaches.TryGetValue(sample.Leg, out Dictionary<int, Approach>? slots))
        {
            return;
        }

        double metres = sample.Position.DistanceTo(sample.Target) - plan.GpsErrors.DisplacementAt(drone, now);
        if (!slots.TryGetValue(sample.Slot, out Approach nearest) || metres < nearest.Metres)
        {
            slots[sample.Slot] = new Approach(drone, metres);
        }
    }

    /// <summary>The farthest that a drone can fly in a given time, with wind and gusts, m.</summary>
    private double MaxDistanceIn(SimDuration time) =>
        (plan.TopSpeed + plan.Wind.Mean.Length + (2 * plan.Wind.Gust)) * time.Seconds;

    private void CheckSlots(int leg, IEnumerable<Approach> approaches, SimTime now)
    {
        // Between two samples, a drone and its slot can move towards each other.
        double reach = TimeOnStation.SlotReach(plan) + (2 * MaxDistanceIn(plan.Control.Sample));
        foreach ((int drone, double metres) in approaches.Where(nearest => nearest.Metres > reach)
            .OrderBy(static nearest => (nearest.Drone, nearest.Metres)))
        {
            Find(Slots, drone, Invariant($"stays {metres:0.#} m or more from its slot throughout leg {leg + 1}"), now);
        }
    }

    private void CheckLanding(LandingLeg leg, int drone, SimTime now)
    {
        if (!_last.TryGetValue(drone, out Fix last))
        {
            return;
        }

        double unseen = MaxDistanceIn(now - last.At);
        double height = plan.Airspace.Terrain.HeightOf(last.Position);
        double fromHome = VectorMath.Horizontal(last.Position - plan.Pads[drone]).Length;
        double admitted = _landedFromHome.GetValueOrDefault(drone) + HomeLandings.Reach(plan);
        if (height > SlotArrivals.Grounded + unseen)
        {
            Find(Landings, drone, Invariant($"counts as landed, but is {height:0.#} m above the ground"), now);
        }
        else if (leg.Place == LandingPlace.Home && !plan.HasPads && fromHome > admitted + unseen)
        {
            Find(Landings, drone, Invariant($"counts as landed at home, but is {fromHome:0.#} m from its start"), now);
        }
    }

    private void Find(string rule, int drone, string text, SimTime at) =>
        _findings.Add(new AuditFinding(rule, FlightPlan.NameOf(drone, plan.Drones.Count), text, at));

    private readonly record struct Fix(Vec3 Position, SimTime At);

    private readonly record struct Approach(int Drone, double Metres);
}
