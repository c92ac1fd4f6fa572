using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Audits;

/// <summary>Checks that the formation passed the waypoints of each leg that counts as flown. The ground station checks
/// only the last waypoint: before that, the reference frame moves on whether the drones can follow or not.</summary>
/// <remarks>At each instant one drone represents the formation: the holder of the innermost slot, unless it lags, as
/// when it has lost its link, or is a replacement and may still be on its way to the slot.</remarks>
internal sealed class WaypointAudit(FlightPlan plan) : RunAudit
{
    private const string Waypoints = "waypoints";

    /// <summary>The legs with waypoints that are under way.</summary>
    private readonly Dictionary<int, Passage> _passages = [];

    /// <summary>For each leg that takes over in flight, the track until then. If the station is late, the formation
    /// passes waypoints of the leg before it begins.</summary>
    private readonly Dictionary<int, List<(Vec3 At, double Reach)>> _flownAhead = [];

    /// <summary>Whether a waypoint was missed, or drones have collided.</summary>
    private bool _isSpoilt;

    public override IReadOnlyList<string> Rules =>
        plan.Legs.Any(leg => RouteOf(leg.Number) is not null) ? [Waypoints] : [];

    public override void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case DroneSampled sample when _passages.TryGetValue(sample.Leg, out Passage? passage)
                && (uint)sample.Slot < (uint)passage.Offsets.Length:
                Follow(passage, record.Agent, record.Time, sample);
                break;
            case LegBegan began when RouteOf(began.Leg) is not null:
                _passages[began.Leg] = new Passage { Offsets = OffsetsOf(began.Leg, began.Slots) };
                if (_flownAhead.Remove(began.Leg, out List<(Vec3 At, double Reach)>? ahead))
                {
                    _passages[began.Leg].Places.AddRange(ahead);
                }

                break;
            case FormationShrank shrank when _passages.TryGetValue(shrank.Leg, out Passage? passage):
                passage.Offsets = [.. OffsetsOf(shrank.Leg, shrank.Slots).Zip(passage.Offsets, Math.Max)];
                break;
            case TaskAnnounced slot when plan.LegOf(slot.Task) is var leg
                && _passages.TryGetValue(leg.Number, out Passage? passage)
                && leg.IndexOf(slot.Task) == passage.Offsets.Length:
                passage.Offsets = OffsetsOf(leg.Number, passage.Offsets.Length + 1);
                break;
            case DronesCollided:
                _isSpoilt = true;
                break;
            case SlotMissed missed when _passages.TryGetValue(missed.Leg, out Passage? passage):
                passage.IsEndAdmitted = true;
                break;
            case LegEnded ended when _passages.Remove(ended.Leg, out Passage? passage) && passage.Places.Count > 0
                && RouteOf(ended.Leg) is { } route:
                Check(passage, route, ended.Leg, record.Time);
                if (plan.Legs[ended.Leg] is FormationLeg { FliesThrough: true, Next: int next })
                {
                    _flownAhead[next] = passage.Places;
                }

                break;
        }
    }

    public override Reason TrueEnding(Reason stated) =>
        _isSpoilt && stated.Data is MissionEnding.Flown ? new MissionEnding.Over() : stated;

    /// <summary>The leg's section in the scenario; null if the drones need not pass any waypoints on it.</summary>
    private LegSection? RouteOf(int leg) =>
        !plan.IsUnpinned && plan.LegAt(leg) is FormationLeg { Route: { Waypoints.Count: > 0 } route } ? route : null;

    private double[] OffsetsOf(int number, int slots)
    {
        var leg = (FormationLeg)plan.Legs[number];
        return
        [
            .. leg.Shape.With(slots).Offsets.Take(slots)
                .Select(offset => Math.Max(offset.Length, (offset + leg.Course.Swap.WayOf(offset)).Length)
                    + (leg.Change?.Longest.Length ?? 0)),
        ];
    }

    private void Follow(Passage passage, AgentId drone, SimTime now, DroneSampled sample)
    {
        const double AfterAllOthers = 1e9;
        passage.FirstHolders.TryAdd(sample.Slot, drone);
        double offset = passage.Offsets[sample.Slot];
        bool lags = sample.Position.DistanceTo(sample.Target) > SlotLags.LagFrom(plan);
        double rank = offset + (passage.FirstHolders[sample.Slot] == drone && !lags ? 0 : AfterAllOthers);
        if (now != passage.Instant)
        {
            passage.Places.Add(default);
        }
        else if (rank >= passage.Rank)
        {
            return;
        }

        double unseen =
            (Math.Max(sample.Velocity.Length, RouteOf(sample.Leg)?.Fastest.Value ?? 0) * plan.Control.Sample.Seconds)
            + plan.GpsErrors.DisplacementAt(drone.Index, now);
        passage.Instant = now;
        passage.Rank = rank;
        passage.Places[^1] = (sample.Position, offset + (3 * (plan.Control.Tolerance + plan.Gps.Noise)) + unseen);
    }

    private void Check(Passage passage, LegSection route, int leg, SimTime now)
    {
        // The search continues from where the previous waypoint was passed, so a well-flown leg takes one pass.
        List<(Vec3 At, double Reach)> places = passage.Places;
        int at = 0;
        foreach ((int i, Vec3 waypoint) in route.Waypoints.SkipLast(passage.IsEndAdmitted ? 1 : 0).Index())
        {
            int left = places.Count;
            for (; left > 0 && places[at].At.DistanceTo(waypoint) > places[at].Reach; left--)
            {
                at = (at + 1) % places.Count;
            }

            if (left == 0)
            {
                _isSpoilt = true;
                string? why = PreflightCheck.Obstruction(plan, waypoint);
                Find(
                    Waypoints, route.NameOf(i, leg),
                    Invariant($"is missed by {places.Min(place => waypoint.DistanceTo(place.At)):0.#} m")
                        + (why is null ? "" : $": it lies {why}"),
                    now);
            }
        }
    }

    /// <summary>The recorded track of the formation on one leg.</summary>
    private sealed class Passage
    {
        /// <summary>The positions of the drone that represents the formation, each with the distance within which a
        /// waypoint counts as passed, m.</summary>
        public List<(Vec3 At, double Reach)> Places { get; } = [];

        public Dictionary<int, AgentId> FirstHolders { get; } = [];

        /// <summary>How far each slot is from the formation's origin, m.</summary>
        public double[] Offsets { get; set; } = [];

        public bool IsEndAdmitted { get; set; }

        public SimTime Instant { get; set; } = SimTime.Never;

        public double Rank { get; set; }
    }
}
