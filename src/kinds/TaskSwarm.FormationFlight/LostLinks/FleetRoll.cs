using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>A drone at its last contact: where it would have stopped, m, and its speed, m/s.</summary>
internal readonly record struct LastPosition(AgentId Id, SimTime At, Vec3 Stop, double Speed, bool IsDown);

/// <summary>The result of a roll call, by ascending drone number. A drone whose time is before the roll's was missing.
/// </summary>
internal sealed record Roll(SimTime At, ImmutableArray<LastPosition> Drones);

/// <summary>A drone's roll call of the fleet: a few times a second it notes which drones it has contact with. A
/// broadcast says whom its sender hears, so a link counts only if it works in both directions, and two drones lose each
/// other at the same instant.</summary>
/// <remarks>Until it hears another drone, a drone assumes that the other is at its start position. There is one
/// exception: after a fork of a fleet of over 32 drones, it begins with the other's present broadcast, whether or not
/// it could hear that.</remarks>
internal sealed class FleetRoll(FlightPlan plan)
{
    /// <summary>A larger fleet skips the roll calls at which no drone can be missing, to save time. A smaller fleet
    /// never skips one, so that a fork which adds a fault has the true last contacts.</summary>
    private const int MaxAlwaysCalled = 32;

    /// <summary>A drone that falls silent beyond this share of the radio range is ignored: it will be heard again
    /// before it is near.</summary>
    private const double FarShare = 0.8;

    /// <summary>A drone whose computer is down and that is lower than this reaches the ground by the next roll call, m.
    /// </summary>
    private const double MaxTouchdownSpeed = 1;

    /// <summary>On a lossy network, a broadcast repeats its sender's states from this many earlier roll calls. Drones
    /// use the oldest of these states, so that they agree on a schedule although each has missed different broadcasts.
    /// </summary>
    private const int RepeatedRolls = 2;

    /// <summary>The repeated states, by roll call (oldest first) and drone. Only those of drones that are heard may be
    /// used.</summary>
    private List<Body[]> _repeated = [];

    /// <summary>The latest roll call, and each earlier one at which some drone was heard for the last time.</summary>
    private List<Roll> _rolls = [];
    private SimTime _current;

    /// <summary>True until the first roll call, before which no broadcast can have been heard.</summary>
    private bool _isStart = true;

    /// <summary>One entry for each tracked drone, this drone included, by ascending number.</summary>
    public List<RollEntry> Entries { get; private set; } = [];

    /// <summary>Whether the drone hears the station, which tells it of the distant drones that are lost.</summary>
    public bool HasStation { get; set; } = true;

    private LostLinkPlan Procedure => plan.LostLink!;

    public static bool IsGrounded(FlightPlan plan, in Contact drone) =>
        drone.IsDown && plan.Airspace.HeightAboveRest(drone.Body.Position) < MaxTouchdownSpeed * plan.Scale;

    public void TakeOver(FleetRoll flown)
    {
        Entries = flown.Entries;
        _rolls = flown._rolls;
        _repeated = flown._repeated;
        _current = flown._current;
        _isStart = flown._isStart;
        HasStation = flown.HasStation;
    }

    /// <summary>Receives the broadcasts of one tick. <paramref name="position"/> is the drone's true position.
    /// </summary>
    public void Listen(AgentContext context, Vec3 position, List<Contact> neighbours)
    {
        if (plan.LostLink is null || (plan.Drones.Count > MaxAlwaysCalled
            && context.Now + (Procedure.RollPeriod * 3) < context.Broadcasts.CertainUntil))
        {
            // No roll call is needed now. Entries may be left from before a fork that ended the need.
            Entries.Clear();
            _isStart = false;
            return;
        }

        Body own = Hearing.BroadcastOf(plan, context.Self, context).Body;
        bool begins = Entries.Count == 0 || Procedure.RollAt(context.Now) > _current;
        if (begins)
        {
            Close();
            _current = Procedure.RollAt(context.Now);
            bool callsAll = Procedure.HasFullRoll || new LinkOutages(plan, context).MayNeedSchedule();
            ChooseEntries(context, neighbours, callsAll);
            NoteRepeated(context, callsAll);
            _isStart = false;
        }

        // To save time, a distant drone that has been silent for long is called only once in a roll call.
        SimDuration patience = Procedure.StopsAfter;
        foreach (RollEntry entry in Entries)
        {
            if (entry.HeardAt < _current && (begins || !entry.IsDistant || entry.HeardAt + patience > _current))
            {
                Call(context, position, own, entry);
            }
        }
    }

    public RollEntry? Find(AgentId drone) => PlaceOf(drone) is var place and >= 0 ? Entries[place] : null;

    public RollEntry Add(Contact drone)
    {
        var entry = new RollEntry(drone);
        Entries.Insert(~PlaceOf(drone.Id), entry);
        return entry;
    }

    /// <summary>Whether a drone has missed a roll call and may be in the way: it is neither grounded nor far away, nor
    /// one that the station would have announced.</summary>
    public bool IsUnheard(RollEntry entry, SimTime now) =>
        now - entry.HeardAt > Procedure.RollPeriod && !IsGrounded(plan, entry.Other) && !IsFar(entry)
        && !(HasStation && entry is { IsDistant: true, Avoidance: Avoidance.Boundary });

    /// <summary>The last roll call that included a drone, or else the nearest roll call that is still kept.</summary>
    public Roll LastRollWith(RollEntry entry) =>
        _rolls.Find(roll => roll.At >= Procedure.RollAt(entry.ReceivedAt)) ?? _rolls[^1];

    /// <summary>Where a drone was at the start of a roll call, computed in the same way by all drones that heard it
    /// then.</summary>
    public LastPosition PositionOf(RollEntry entry, SimTime roll) =>
        PositionOf(entry.Other, roll, Math.Min((roll - entry.KnownAt).Seconds, Procedure.RollPeriod.Seconds));

    /// <summary>Where a drone was at the start of a roll call, from a state that is <paramref name="since"/> seconds
    /// older.</summary>
    public LastPosition PositionOf(in Contact drone, SimTime roll, double since)
    {
        Body body = drone.Body;
        Vec3 stop = SeparationGuard.StoppingPoint(body, plan.BrakingSeconds + since);

        // Keep the stopping point above the ground, for a drone that descends or follows a slope.
        Terrain terrain = plan.Airspace.Terrain;
        double least = Math.Clamp(terrain.HeightOf(body.Position), 0, Procedure.Guard.Separation);
        stop = stop with { Z = Math.Max(stop.Z, terrain.LevelAt(stop) + least) };
        return new LastPosition(drone.Id, roll, stop, body.Velocity.Length, drone.IsDown);
    }

    private static bool Arrives(AgentContext context, AgentId drone) =>
        context.Broadcasts.DelayOf(drone, context.Self, context.Now, context.World) is not null;

    private bool IsFar(RollEntry entry) =>
        plan.RadioRange > 0 && entry.Other.Body.Position.DistanceTo(entry.Own.Position) > FarShare * plan.RadioRange;

    private int PlaceOf(AgentId drone)
    {
        int place = Sorted.LastUpTo(Entries, drone.Index, static entry => entry.Other.Id.Index);
        if (Entries.Count == 0 || Entries[place].Other.Id > drone)
        {
            return ~0;
        }

        return Entries[place].Other.Id == drone ? place : ~(place + 1);
    }

    /// <summary>Stores the result of the roll call that has just ended.</summary>
    private void Close()
    {
        _rolls.RemoveAll(roll => !Entries.Exists(
            entry => entry.ReceivedAt >= roll.At && entry.ReceivedAt < roll.At + Procedure.RollPeriod));
        ImmutableArray<LastPosition>.Builder drones = ImmutableArray.CreateBuilder<LastPosition>(Entries.Count);
        foreach (RollEntry entry in Entries)
        {
            if (entry.LeavesFrom is { } leaving)
            {
                drones.Add(leaving);
            }
            else if (_repeated.Count > 0 && entry.HeardAt + (Procedure.RollPeriod * (_repeated.Count - 1)) >= _current)
            {
                drones.Add(PositionOf(entry.Other with { Body = _repeated[0][entry.Other.Id.Index] }, _current, 0));
            }
            else if (entry.KnownAt + Procedure.PresenceTimeout(entry.IsRelayed) >= _current)
            {
                drones.Add(PositionOf(entry, _current));
            }
            else if (entry.Avoidance != Avoidance.Schedule && !IsGrounded(plan, entry.Other) && !IsFar(entry))
            {
                drones.Add(PositionOf(entry, Procedure.RollAt(entry.KnownAt)));
            }
        }

        _rolls.Add(new Roll(_current, drones.DrainToImmutable()));
    }

    private void NoteRepeated(AgentContext context, bool callsAll)
    {
        if (Procedure.Doubt == default || !callsAll)
        {
            _repeated.Clear();
            return;
        }

        _repeated.Add([.. plan.Drones.Select(drone => StateOf(context, drone).Body)]);
        if (_repeated.Count > RepeatedRolls + 1)
        {
            _repeated.RemoveAt(0);
        }
    }

    /// <summary>Chooses the drones to track: all, or the neighbours. If roll calls were skipped until now, each of them
    /// counts as just heard, since no drone could be missing.</summary>
    private void ChooseEntries(AgentContext context, List<Contact> neighbours, bool callsAll)
    {
        bool isFirst = Entries.Count == 0;
        if (Procedure.HasFullRoll && !isFirst)
        {
            return;
        }

        AgentId[] near = [.. neighbours.Select(static other => other.Id).Append(context.Self).Order()];
        AgentId[] called = callsAll ? [.. plan.Drones.Where(drone => _isStart || context.World.HasBody(drone))] : near;
        Entries.RemoveAll(entry => !IsUnheard(entry, context.Now) && called.BinarySearch(entry.Other.Id) < 0);
        Body own = StateOf(context, context.Self).Body;
        foreach (AgentId drone in called)
        {
            bool isDistant = !Procedure.HasFullRoll && near.BinarySearch(drone) < 0;
            if (Find(drone) is { } known)
            {
                known.IsDistant = isDistant && (known.IsDistant || !IsUnheard(known, context.Now));
            }
            else if (isFirst || Arrives(context, drone)
                || (!isDistant && new LinkOutages(plan, context).CanRelay(drone)))
            {
                Contact heard = StateOf(context, drone);
                RollEntry entry = Add(heard);
                entry.Hear(heard, own, context.Now);
                entry.IsDistant = isDistant;
            }
        }

        if (isFirst)
        {
            _rolls.Clear();
        }
    }

    /// <summary>The state that a drone broadcasts. At the start of the run its start position is used instead, so that
    /// all drones agree whether they hear each other or not.</summary>
    private Contact StateOf(AgentContext context, AgentId drone)
    {
        if (!_isStart)
        {
            return Hearing.BroadcastOf(plan, drone, context);
        }

        Vec3 pad = plan.Pads[drone.Index];
        bool isDown = Arrives(context, drone) && Hearing.BroadcastOf(plan, drone, context).IsDown;
        return new Contact(drone, Body.At(pad), isDown, IsAirborne: plan.Airspace.Terrain.HeightOf(pad) > 0);
    }

    /// <summary>Updates a drone's entry if the link works in both directions, or the drone is within sensor range. For
    /// a drone whose computer is down, hearing it is enough, since it avoids nobody.</summary>
    private void Call(AgentContext context, Vec3 position, in Body own, RollEntry entry)
    {
        AgentId drone = entry.Other.Id;
        SimTime now = context.Now;
        if (!context.World.HasBody(drone))
        {
            return;
        }

        Broadcasts radio = context.Broadcasts;
        double metres = position.DistanceTo(context.World.BodyOf(drone).Position);
        if (radio.DelayOf(context.Self, drone, now, metres) is not null)
        {
            entry.AcknowledgesUntil = now + Procedure.RollPeriod;
        }

        bool knowsThis = entry.AcknowledgesUntil >= now || context.World.DownSince(drone) < SimTime.Never;
        if (knowsThis && radio.DelayOf(drone, context.Self, now, metres) is not null)
        {
            entry.Hear(Hearing.BroadcastOf(plan, drone, context), own, now);
        }
        else if (drone == context.Self || metres < plan.SensorRange)
        {
            entry.Hear(Hearing.BroadcastOf(plan, drone, context) with { IsDown = false }, own, now);
        }
        else if (entry.Reservation is not null && radio.DelayOf(drone, context.Self, now, metres) is not null)
        {
            entry.Overhear(now, Hearing.BroadcastOf(plan, drone, context).IsAirborne);
        }
    }
}
