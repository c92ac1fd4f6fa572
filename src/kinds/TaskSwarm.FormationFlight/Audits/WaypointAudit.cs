using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Audits;

/// <summary>Checks that the formation passed the waypoints of each leg that counts as flown. The station only sees to
/// the last one: on the way, the frame moves on whether the drones can follow or not.</summary>
/// <remarks>At each instant one drone stands for the formation: that of the innermost slot, unless it replaces a lost
/// one and may still be on its way.</remarks>
internal sealed class WaypointAudit(FlightPlan plan) : RunAudit
{
    private const string Waypoints = "waypoints";

    /// <summary>Where that drone was in this leg, and how far from it a waypoint counts as visited, m.</summary>
    private readonly List<Vec3> _places = [];
    private readonly List<double> _reaches = [];

    private AgentId[] _firstHolders = [];

    /// <summary>How far each slot is from the formation's origin, m.</summary>
    private double[] _offsets = [];

    private int _leg = -1;
    private bool _isEndAdmitted;
    private SimTime _instant = SimTime.Never;
    private double _rank;

    /// <summary>Whether a waypoint was missed, or drones have collided.</summary>
    private bool _isSpoilt;

    public override IReadOnlyList<string> Rules =>
        plan.Legs.Any(leg => RouteOf(leg.Number) is not null) ? [Waypoints] : [];

    public override void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case DroneSampled sample when sample.Leg == _leg && (uint)sample.Slot < (uint)_offsets.Length:
                Follow(record.Agent, record.Time, sample);
                break;
            case LegBegan began:
                _leg = began.Leg;
                _isEndAdmitted = false;
                _instant = SimTime.Never;
                _firstHolders = [.. Enumerable.Repeat(AgentId.None, plan.Drones.Count)];
                _places.Clear();
                _reaches.Clear();
                _offsets = OffsetsOf(began.Slots);
                break;
            case FormationShrank shrank:
                _offsets = [.. OffsetsOf(shrank.Slots).Zip(_offsets, Math.Max)];
                break;
            case TaskAnnounced slot when RouteOf(_leg) is not null
                && plan.Legs[_leg].IndexOf(slot.Task) == _offsets.Length:
                _offsets = OffsetsOf(_offsets.Length + 1);
                break;
            case DronesCollided:
                _isSpoilt = true;
                break;
            case SlotMissed:
                _isEndAdmitted = true;
                break;
            case LegEnded when _places.Count > 0 && RouteOf(_leg) is { } route:
                Check(route, record.Time);
                break;
        }
    }

    public override string TrueEndReason(string stated) =>
        _isSpoilt && stated == GroundAgent.Flown ? GroundAgent.Over : stated;

    /// <summary>A leg as written; null if it binds the drones to no waypoints.</summary>
    private LegSection? RouteOf(int leg) =>
        !plan.IsAdrift && plan.LegAt(leg) is FormationLeg { Route: { Waypoints.Count: > 0 } route } ? route : null;

    private double[] OffsetsOf(int slots)
    {
        if (RouteOf(_leg) is null)
        {
            return [];
        }

        var leg = (FormationLeg)plan.Legs[_leg];
        return
        [
            .. leg.Shape.With(slots).Offsets.Take(slots)
                .Select(offset => Math.Max(offset.Length, (offset + leg.Course.Swap.WayOf(offset)).Length)),
        ];
    }

    private void Follow(AgentId drone, SimTime now, DroneSampled sample)
    {
        const double AfterAllOthers = 1e9;
        ref AgentId first = ref _firstHolders[sample.Slot];
        if (first == AgentId.None)
        {
            first = drone;
        }

        double rank = _offsets[sample.Slot] + (first == drone ? 0 : AfterAllOthers);
        if (now != _instant)
        {
            _places.Add(default);
            _reaches.Add(0);
        }
        else if (rank >= _rank)
        {
            return;
        }

        double unseen =
            Math.Max(sample.Velocity.Length, RouteOf(_leg)?.Fastest.Value ?? 0) * plan.Control.Sample.Seconds;
        _instant = now;
        _rank = rank;
        _places[^1] = sample.Position;
        _reaches[^1] = _offsets[sample.Slot] + (3 * (plan.Control.Tolerance + plan.Gps.Noise)) + unseen;
    }

    private void Check(LegSection route, SimTime now)
    {
        // The search goes on from the last visit, so a leg that was flown well takes one pass.
        int at = 0;
        for (int i = 0; i < route.Waypoints.Count - (_isEndAdmitted ? 1 : 0); i++)
        {
            int left = _places.Count;
            for (; left > 0 && _places[at].DistanceTo(route.Waypoints[i]) > _reaches[at]; left--)
            {
                at = (at + 1) % _places.Count;
            }

            if (left == 0)
            {
                _isSpoilt = true;
                string? why = PreflightCheck.Obstruction(plan, route.Waypoints[i]);
                Find(
                    Waypoints, route.NameOf(i, _leg),
                    Invariant($"is missed by {_places.Min(route.Waypoints[i].DistanceTo):0.#} m")
                        + (why is null ? "" : $": it lies {why}"),
                    now);
            }
        }
    }
}
