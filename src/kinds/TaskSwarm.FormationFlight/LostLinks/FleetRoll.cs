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

/// <summary>The result of a roll call, by ascending number. Drones with an earlier time were missing.</summary>
internal sealed record Roll(SimTime At, ImmutableArray<LastPosition> Drones);

/// <summary>
/// A drone's roll call of the fleet, a few times a second. A broadcast says whom its sender hears, so a link counts
/// only if it works in both directions, and two drones lose each other at the same instant.
/// </summary>
/// <remarks>Until it hears another drone, a drone takes that one to be at its start position. There is one exception:
/// after a fork of a fleet of over 32 drones, it begins with the other's present broadcast, whether or not it could
/// hear that. </remarks>
internal sealed class FleetRoll(FlightPlan plan)
{
    /// <summary>A larger fleet saves the time of roll calls at which nobody can be missing. A smaller one does not, so
    /// that a fork which adds a fault finds the last contacts as they were.</summary>
    private const int MaxAlwaysCalled = 32;

    /// <summary>A drone that falls silent beyond this share of the radio's range is heard again before it is near.
    /// </summary>
    private const double FarShare = 0.8;

    /// <summary>A drone that is down and this low has reached the ground by the next roll, m.</summary>
    private const double Touchdown = 1;

    /// <summary>On a lossy network, a broadcast repeats its sender's state at so many earlier rolls. Drones go by the
    /// oldest of these, so that they agree on a schedule although each has missed other broadcasts.</summary>
    private const int Repeated = 2;

    /// <summary>What the broadcasts of each drone repeat, the oldest first: known only of those that are heard.
    /// </summary>
    private List<Body[]> _repeated = [];

    /// <summary>The rolls at which some drone was heard for the last time, and the latest.</summary>
    private List<Roll> _rolls = [];
    private SimTime _current;

    /// <summary>Whether no broadcast can have been heard yet.</summary>
    private bool _isStart = true;

    /// <summary>By ascending number, with the drone itself.</summary>
    public List<RollEntry> Entries { get; private set; } = [];

    private LostLinkPlan Procedure => plan.LostLink!;

    public static bool IsGrounded(FlightPlan plan, in Contact drone) =>
        drone.IsDown && plan.Airspace.HeightAboveRest(drone.Body.Position) < Touchdown * plan.Scale;

    public void TakeOver(FleetRoll flown)
    {
        Entries = flown.Entries;
        _rolls = flown._rolls;
        _repeated = flown._repeated;
        _current = flown._current;
        _isStart = flown._isStart;
    }

    /// <summary>Takes the broadcasts of a tick, for a drone that truly is at a position with some neighbours.</summary>
    public void Listen(AgentContext context, Vec3 position, List<Contact> neighbours)
    {
        if (plan.LostLink is null || (plan.Drones.Count > MaxAlwaysCalled
            && context.Now + (Procedure.RollPeriod * 3) < context.Broadcasts.CertainUntil))
        {
            // A fork may have ended the need for it.
            Entries.Clear();
            _isStart = false;
            return;
        }

        Body own = Hearing.BroadcastOf(plan, context.Self, context).Body;
        if (Entries.Count == 0 || Procedure.RollAt(context.Now) > _current)
        {
            Close();
            _current = Procedure.RollAt(context.Now);
            Enrol(context, neighbours);
            NoteRepeated(context);
            _isStart = false;
        }

        foreach (RollEntry entry in Entries)
        {
            if (entry.HeardAt < _current)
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

    /// <summary>Whether a drone that has missed a roll may be in the way.</summary>
    public bool IsUnheard(RollEntry entry, SimTime now) =>
        now - entry.HeardAt > Procedure.RollPeriod && !IsGrounded(plan, entry.Other) && !IsFar(entry);

    /// <summary>The roll at which a drone was known for the last time, or else the nearest that is kept.</summary>
    public Roll LastRollWith(RollEntry entry) =>
        _rolls.Find(roll => roll.At >= Procedure.RollAt(entry.ReceivedAt)) ?? _rolls[^1];

    /// <summary>Where a drone was at the start of a roll, as all who heard it then take it.</summary>
    public LastPosition PositionOf(RollEntry entry, SimTime roll) =>
        PositionOf(entry.Other, roll, Math.Min((roll - entry.KnownAt).Seconds, Procedure.RollPeriod.Seconds));

    /// <summary>The same for a state that is some seconds older than the roll.</summary>
    public LastPosition PositionOf(in Contact drone, SimTime roll, double since)
    {
        Body body = drone.Body;
        Vec3 stop = SeparationGuard.StoppingPoint(body, plan.BrakingSeconds + since);

        // A drone that descends, or follows a slope, would not stop in the ground.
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

    /// <summary>Keeps the result of the roll that has ended.</summary>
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
            else if (entry.KnownAt + Procedure.Patience(entry.IsRelayed) >= _current)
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

    private void NoteRepeated(AgentContext context)
    {
        if (Procedure.Doubt == default || !Procedure.HasFullRoll)
        {
            _repeated.Clear();
            return;
        }

        _repeated.Add([.. plan.Drones.Select(drone => StateOf(context, drone).Body)]);
        if (_repeated.Count > Repeated + 1)
        {
            _repeated.RemoveAt(0);
        }
    }

    /// <summary>Chooses whom to call. A first roll after the start follows rolls that were skipped, because each drone
    /// has been heard until now.</summary>
    private void Enrol(AgentContext context, List<Contact> neighbours)
    {
        bool isFirst = Entries.Count == 0;
        if (Procedure.HasFullRoll && !isFirst)
        {
            return;
        }

        AgentId[] called = Procedure.HasFullRoll
            ? [.. plan.Drones.Where(drone => _isStart || context.World.HasBody(drone))]
            : [.. neighbours.Select(static other => other.Id).Append(context.Self).Order()];
        Entries.RemoveAll(entry => !IsUnheard(entry, context.Now) && called.BinarySearch(entry.Other.Id) < 0);
        Body own = StateOf(context, context.Self).Body;
        foreach (AgentId drone in called.Where(drone => PlaceOf(drone) < 0))
        {
            if (isFirst || Arrives(context, drone))
            {
                Contact heard = StateOf(context, drone);
                Add(heard).Hear(heard, own, context.Now);
            }
        }

        if (isFirst)
        {
            _rolls.Clear();
        }
    }

    /// <summary>What a drone broadcasts. At the start all go by the places of the scenario instead, so that they agree
    /// whether they hear each other or not.</summary>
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

    /// <summary>Takes a drone as its broadcast or the sensor gives it, if each of the two knows of the other. One that
    /// is down avoids nobody, so it need not hear.</summary>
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
