using System.Runtime.InteropServices;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Escorts;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>Keeps a drone in its slot by the control law, or in reserve behind and above the formation.</summary>
internal sealed class SlotKeeper(FlightPlan plan) : IModePilot, IMovingTarget
{
    /// <summary>After this long without hearing the drones that it should follow, a drone reports that it flies by the
    /// plan instead, s. A leader election takes less time.</summary>
    private const double FallbackSeconds = 5;

    private readonly Leadership _lead = new();
    private readonly SlotEntry _entry = new(plan);
    private readonly LawHost _law = new(plan);
    private readonly TargetTracker _tracker = new(plan);
    private readonly SortedDictionary<int, (Body Body, SimTime At)> _reports = [];
    [Transient]
    private readonly List<GraphNeighbour> _neighbours = [];
    private MissionState _mission = MissionState.None;
    private int _slotLeg = -1;

    /// <summary>The leg whose drones get this drone's beacons if it leads, also while they wait for another group.
    /// </summary>
    private int _lastLeg;

    /// <summary>The drone's offset in the formation's frame. It is kept when a slot is given up, until the drone has a
    /// new one.</summary>
    private Vec3? _offset;

    /// <summary>The vector from the slot to where the drone began its transit; null before its first tick in the slot.
    /// </summary>
    private Vec3? _gap;

    /// <summary>The offset from which the drone moves to its new one in a change of shape; null without one.</summary>
    private Vec3? _former;

    /// <summary>The share of that move that was left at the last tick.</summary>
    private double _left;

    /// <summary>The number of consecutive ticks in which the control law had no drone to follow.</summary>
    private int _ticksUnguided;

    /// <summary>Own slot; -1 without one.</summary>
    public int Slot { get; private set; } = -1;

    /// <summary>The colour of the drone's light, 0xRRGGBB. It is kept between two formation legs, so that lights do not
    /// flicker.</summary>
    public int Light { get; private set; }

    /// <summary>The frame's last stop to wait for a replacement drone.</summary>
    public FrameHalt Halt { get; set; }

    public bool HasPlace => Leg is not null && (HasSlot || (_mission.Reserve >= 0 && Slot < 0) || _offset is not null);

    bool IMovingTarget.MayBeEnclosed => true;

    private FormationLeg? Leg => plan.LegAt(_mission.Leg) as FormationLeg;

    private Formation Shape => Leg!.Shape.With(_mission.Slots);

    private bool HasSlot => Slot >= 0 && _slotLeg == _mission.Leg && Leg is not null && Slot < Shape.Count;

    /// <summary>Seconds since the frame set off; negative before.</summary>
    public double SinceDeparture(double seconds) => seconds - _mission.Departure.Seconds;

    public Body At(double seconds)
    {
        Reference frame = FrameAt(seconds);
        var body = new Body(frame.Place(_offset!.Value), frame.VelocityAt(_offset.Value));
        if ((_former ?? _gap) is null || _mission.Transit is not (SimTime from, SpeedProfile longest))
        {
            return body;
        }

        (double distance, double speed) = longest.At(seconds - from.Seconds);
        double left = 1 - (distance / longest.Length);
        Body gap = _former is Vec3 former
            ? new Body(frame.Place(former) - body.Position, frame.VelocityAt(former) - body.Velocity)
            : Body.At(_gap!.Value);
        return new Body(
            body.Position + (gap.Position * left),
            body.Velocity + (gap.Velocity * left) - (gap.Position * (speed / longest.Length)));
    }

    /// <summary>Where its slot truly is at a time, s, for the record; null without a slot on the current leg.</summary>
    public Vec3? TrueSlotPlace(double seconds) => HasSlot
        ? (Leg!.Escort is null ? FrameAt(seconds) : _tracker.TrueFrameAt(Leg, seconds)).Place(Shape.Offsets[Slot])
        : null;

    /// <summary>Nobody has planned where a target leads, so a drone that follows one keeps off the ground itself.
    /// </summary>
    Vec3? IMovingTarget.PlannedAt(double seconds) =>
        _offset is Vec3 offset && Leg!.Escort is null ? FrameAt(seconds).Place(offset) : null;

    /// <summary>Senses the target of the leg, if it has one. Before the leg's departure, nobody does, and so the
    /// formation stays where it has formed.</summary>
    public void Look(AgentContext context, DroneBody body)
    {
        if (Leg is { Escort.Target: int target } leg && context.Now >= leg.FollowsFrom)
        {
            _tracker.Sense(context, body, target);
        }
    }

    /// <summary>Adds the drone's own sighting of the target to its report.</summary>
    public IMessage AddSighting(IMessage report) => _tracker.AddTo(report, onlyOwn: true);

    public void Hear(WithSighting news) => _tracker.Hear(news, Leg?.Escort);

    public void Take(int leg, int slot)
    {
        _slotLeg = leg;
        Slot = slot;
        _gap = null;
    }

    public void Drop()
    {
        bool goesOn = Leg is { } leg && leg.TaskOf(0).Number < _mission.Released
            && plan.LegAt(leg.Next) is FormationLeg;
        Light = goesOn ? Light : 0;
        Slot = -1;
        _gap = null;
    }

    public void Restart(AgentContext context) => _lead.StandDown(context.Self, context.Now);

    public void Hear(MissionState mission)
    {
        if (mission.Leg != _mission.Leg)
        {
            var next = plan.LegAt(mission.Leg) as FormationLeg;
            bool goesOn = Leg is { FliesThrough: true } && next?.Change is not null;
            Vec3 lift = Leg?.Escort?.Lift - next?.Escort?.Lift ?? Vec3.Zero;
            _reports.Clear();
            _former = _offset = goesOn ? _offset + ((_former - _offset) * _left ?? Vec3.Zero) + lift : null;
            _left = 1;
            _gap = null;
            if (!goesOn || Leg!.Escort?.Target != next!.Escort?.Target)
            {
                _tracker.Forget();
            }
        }

        _mission = mission;
        _lastLeg = Math.Max(_lastLeg, mission.Leg);
        if (Leg is null || mission.Reserve >= 0)
        {
            Light = 0;
        }
    }

    public void Hear(AgentId sender, LeaderState leader, SimTime now)
    {
        _lead.Hear(sender, leader, now);
        if (leader.Leg == _mission.Leg && leader.Departure < _mission.Departure)
        {
            _mission = _mission with { Departure = leader.Departure };
        }
    }

    public void Hear(ConsensusState state, SimTime now) => _reports[state.Slot] = (state.Body, now);

    /// <summary>Claims leadership if the leader is silent, and sends the beacon if it leads.</summary>
    public void Lead(AgentContext context, Body body)
    {
        if (Leg is null)
        {
            _lead.RestartTimeout(context.Now);
        }
        else if (HasSlot && _lead.Leader != context.Self
            && _lead.ShouldClaim(Slot, context.Now, plan.Control.LeaderTimeout, plan.Control.Beacon))
        {
            _lead.Claim(context.Self, context.Now);
            context.Emit(new LeadershipTaken(_lead.Term));
        }

        if (_lead.Leader == context.Self)
        {
            var beacon =
                new LeaderState(_lead.Term, _mission.Leg, _mission.Departure, body, HasSlot ? Slot : -1, context.Now);
            context.Broadcast(
                [.. plan.DronesOf(plan.Legs[_lastLeg]).Where(drone => drone != context.Self)],
                _tracker.AddTo(beacon, onlyOwn: false));
        }
    }

    /// <summary>Sends the drone's state to the holders of its neighbour slots in the communication graph.</summary>
    public void SendToNeighbours(AgentContext context, Body body)
    {
        if (plan.Graph is null || !HasSlot)
        {
            return;
        }

        var state = new ConsensusState(Slot, body);
        foreach (int neighbour in plan.Graph.Neighbours(Slot))
        {
            if (IsHeld(neighbour))
            {
                context.Send(_mission.Holders[neighbour], state);
            }
        }
    }

    /// <summary>The distance from the slot at an instant, m; null without a slot on the current leg. In a formation
    /// that drifts, the largest disagreement with a neighbour about the formation's origin.</summary>
    public double? Error(SimTime at, Vec3 position)
    {
        if (!HasSlot)
        {
            return null;
        }

        Reference frame = FrameAt(at.Seconds);
        Vec3 own = position - frame.ArmOf(Shape.Offsets[Slot]);
        return plan.IsUnpinned && Neighbours(at, frame).Length > 0
            ? _neighbours.Max(other => own.DistanceTo(other.Position - other.Offset))
            : position.DistanceTo(frame.Place(Shape.Offsets[Slot]));
    }

    public Vec3? GoalAt(double seconds, DroneBody body) => At(seconds).Position;

    public Setpoint? Steer(AgentContext context, DroneBody body, Navigator navigator)
    {
        FormationLeg leg = Leg!;
        double now = context.Now.Seconds;
        Vec3 position = body.Estimate.Position;
        double transit = _mission.Transit is (SimTime from, SpeedProfile longest)
            ? (now - from.Seconds) / longest.Seconds
            : 1;
        _left = _former is null ? 0 : 1 - (_mission.Transit?.ShareAt(now) ?? 1);
        if (HasSlot && _former is not null)
        {
            _offset = Shape.Offsets[Slot];
            Light = leg.Route.Rgb ?? 0;
        }
        else if (HasSlot)
        {
            Reference frame = FrameAt(now);
            if (_gap is null)
            {
                _entry.Begin(Shape, Slot, frame, position);
            }

            _offset = _entry.Offset(Shape, Slot, frame, body, now);
            Light = leg.Route.Rgb ?? 0;
            _gap ??= transit < 0.5 ? GapTo(frame.Place(_offset.Value), body) : Vec3.Zero;
        }
        else if (_mission.Reserve >= 0 && Slot < 0)
        {
            _offset = leg.ReservePlace(plan, _mission.Slots, _mission.Reserve);
        }

        bool isByLaw = HasSlot && transit >= 1 && _offset == Shape.Offsets[Slot];
        if (HasSlot && plan.Control.Law == LawFamily.Own)
        {
            return navigator.FollowOwnLaw(context, body, this, ByOwnLaw(context, body, isOnTheWay: !isByLaw));
        }

        Vec3? byLaw = isByLaw ? ByLaw(context, body, _offset!.Value) : null;
        return navigator.Follow(context, body, this, byLaw: byLaw);
    }

    private FormationSlot SlotIn(Reference frame) =>
        new(Slot, frame.Origin, frame.ArmOf(Shape.Offsets[Slot]), frame.VelocityAt(Shape.Offsets[Slot]));

    /// <summary>The velocity from a user's control law, m/s. During a transit or an entry, the law gets a slot whose
    /// origin moves along the planned path. The slot's offset is unchanged, so that it fits the neighbours' offsets.
    /// </summary>
    private Vec3 ByOwnLaw(AgentContext context, DroneBody body, bool isOnTheWay)
    {
        Reference frame = FrameAt(context.Now.Seconds);
        FormationSlot slot = SlotIn(frame);
        if (isOnTheWay)
        {
            Body aim = At(context.Now.Seconds);
            slot = new FormationSlot(Slot, aim.Position - slot.Offset, slot.Offset, aim.Velocity);
        }

        return _law.SteerInSlot(context, body, slot, Neighbours(context.Now, frame), knowsLeader: _lead.Term > 0);
    }

    /// <summary>The vector from a slot's place to the start of the transit. For a drone on the ground, the transit
    /// starts where the take-off ends.</summary>
    private Vec3 GapTo(Vec3 place, DroneBody body)
    {
        Vec3 position = body.Estimate.Position;
        Vec3 ground = plan.Airspace.Terrain.Below(position);
        return (body.IsAirborne ? position : ground + (VectorMath.Up * TakeOff.HeightFor(plan, ground, place))) - place;
    }

    private Reference FrameAt(double seconds) => Leg is { Escort: not null } leg
        ? _tracker.FrameAt(leg, seconds)
        : Halt.FrameOn(Leg!.Course, SinceDeparture(seconds));

    /// <summary>The desired velocity by a law that depends on other drones, m/s; null for the virtual structure.
    /// </summary>
    private Vec3? ByLaw(AgentContext context, DroneBody body, Vec3 offset)
    {
        ControlSection control = plan.Control;
        if (control.Law == LawFamily.VirtualStructure)
        {
            return null;
        }

        Reference frame = FrameAt(context.Now.Seconds);
        if (control.Law == LawFamily.Consensus)
        {
            ReadOnlySpan<GraphNeighbour> heard = Neighbours(context.Now, frame);
            NoteGuidance(context, isMissing: heard.IsEmpty && plan.Graph!.Neighbours(Slot).Any(IsHeld));
            return _law.SteerInSlot(context, body, SlotIn(frame), heard, knowsLeader: _lead.Term > 0);
        }

        LeaderState? beacon = context.Now - _lead.Beacon?.At <= control.LeaderTimeout ? _lead.Beacon : null;
        NoteGuidance(context, isMissing: beacon is null && _lead.Leader != context.Self);
        if (beacon is not { Slot: >= 0 } || beacon.Leg != _mission.Leg || beacon.Slot >= Shape.Count)
        {
            return null;
        }

        Vec3 leading = Shape.Offsets[beacon.Slot];
        Vec3 displacement = frame.ArmOf(offset) - frame.ArmOf(leading);
        var leader = new Body(
            beacon.Leader.Position + (beacon.Leader.Velocity * (context.Now - beacon.At).Seconds),
            beacon.Leader.Velocity + frame.VelocityAt(offset) - frame.VelocityAt(leading));
        return LeaderFollowerLaw.DesiredVelocity(
            body.Estimate.Position, leader, displacement, control.Gain.Value, control.Deceleration);
    }

    private bool IsHeld(int slot) => slot < _mission.Holders.Length && _mission.Holders[slot] != AgentId.None;

    /// <summary>Emits one event for each long period in which the drone hears none of the drones that it should follow.
    /// </summary>
    private void NoteGuidance(AgentContext context, bool isMissing)
    {
        _ticksUnguided = isMissing ? _ticksUnguided + 1 : 0;
        if (_ticksUnguided == 1 + (int)Math.Ceiling(FallbackSeconds / plan.Tick.Seconds))
        {
            context.Emit(new FellBackOnPlan());
        }
    }

    /// <summary>The neighbours in the graph that are still heard; valid until the next call.</summary>
    private ReadOnlySpan<GraphNeighbour> Neighbours(SimTime now, Reference frame)
    {
        _neighbours.Clear();
        Formation shape = Shape;
        foreach ((int slot, (Body body, SimTime at)) in _reports)
        {
            if (slot < shape.Count && now - at <= plan.Control.LeaderTimeout + plan.Tick)
            {
                _neighbours.Add(
                    new GraphNeighbour(slot, frame.ArmOf(shape.Offsets[slot]), body.Position, body.Velocity, now - at));
            }
        }

        return CollectionsMarshal.AsSpan(_neighbours);
    }
}
