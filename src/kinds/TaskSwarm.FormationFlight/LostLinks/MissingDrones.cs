using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>
/// A drone's roll call of the fleet, and the space that it leaves to those that are missing; see
/// <see cref="LostLinkPlan"/>. A broadcast says whom its sender hears, so a link counts only if it works in both
/// directions, and two drones lose each other at the same instant.
/// </summary>
internal sealed class MissingDrones(FlightPlan plan)
{
    private const int TicksPerRoll = 4;

    /// <summary>A drone is missing after so many rolls without contact, and at least so long.</summary>
    private const long MissedRolls = 3, MissedMicros = 600_000;

    /// <summary>A drone that falls silent beyond this share of the radio's range is heard again before it is near.
    /// </summary>
    private const double FarShare = 0.8;

    /// <summary>A drone that is down and this low has reached the ground by the next roll, m.</summary>
    private const double Touchdown = 1;

    private readonly SimDuration _patience =
        plan.Lateness + new SimDuration(Math.Max(MissedMicros, MissedRolls * TicksPerRoll * plan.Tick.Micros));

    [Transient]
    private readonly List<Boundary> _boundaries = [];

    /// <summary>The places above and below which it does not fly.</summary>
    [Transient]
    private readonly List<(Vec3 Place, double Radius)> _shafts = [];

    /// <summary>By the number of the drone; empty before the first roll.</summary>
    private Entry[] _entries = [];

    /// <summary>Whether a drone that may be in the air is neither heard nor relayed.</summary>
    public bool IsBlind { get; private set; }

    /// <summary>Whether it is a peer, and has been blind for so long that it works at its own height.</summary>
    public bool IsLostPeer { get; private set; }

    /// <summary>Whether it leaves space to such a drone.</summary>
    public bool KeepsClear { get; private set; }

    /// <summary>Whether it stays behind a boundary in this tick.</summary>
    public bool HasBoundary => _boundaries.Count > 0;

    /// <summary>The flight controller has gone on listening while the computer was down.</summary>
    public void TakeOver(MissingDrones flown) => _entries = flown._entries;

    /// <summary>Takes the broadcasts of a tick. <paramref name="own"/> is what this drone broadcasts.</summary>
    public void Listen(AgentContext context, Vec3 position, Body own)
    {
        if (plan.LostLink is not { HasRollCall: true })
        {
            // A fork may have ended the need for it.
            _entries = [];
            return;
        }

        if (_entries.Length == 0)
        {
            _entries = [.. plan.Drones.Select(drone => AtStart(drone, own, context.Now))];
        }

        long now = context.Now.Micros;
        var roll = new SimTime(now - (now % (TicksPerRoll * plan.Tick.Micros)));
        foreach (ref Entry entry in _entries.AsSpan())
        {
            if (entry.HeardAt < roll && Hear(context, position, ref entry) is Contact heard)
            {
                entry = new Entry(heard, own, context.Now, context.Now);
            }
        }
    }

    public void Hear(RelayedPosition relayed, Body own)
    {
        int drone = relayed.Drone.Id.Index;
        if (drone < _entries.Length && relayed.At > _entries[drone].KnownAt)
        {
            _entries[drone] = _entries[drone] with { Other = relayed.Drone, Own = own, KnownAt = relayed.At };
        }
    }

    /// <summary>The drones with which it has no direct contact.</summary>
    public ImmutableArray<AgentId> Unheard(SimTime now) =>
        [.. _entries.Where(entry => IsUnheard(entry, now)).Select(static entry => entry.Other.Id)];

    /// <summary>Works out the space to leave in this tick, and adds the relayed drones to those that it knows.
    /// </summary>
    /// <returns>Whether it lacks direct contact with any drone.</returns>
    public bool Review(AgentContext context, List<Contact> known, bool isLinkLost, bool isLanding)
    {
        SimTime now = context.Now;
        bool lacksAny = false;
        _boundaries.Clear();
        _shafts.Clear();
        IsBlind = false;
        IsLostPeer = false;
        foreach (ref readonly Entry entry in _entries.AsSpan())
        {
            if (!IsUnheard(entry, now))
            {
                continue;
            }

            lacksAny = true;
            SimDuration age = now - entry.KnownAt;
            if (entry.KnownAt > entry.HeardAt && age <= _patience + plan.TalkTime)
            {
                AddRelayed(entry.Other, age, known);
            }
            else
            {
                IsBlind = true;
                bool isPeer = !plan.LostLink!.HasStation;
                IsLostPeer |= isPeer && age > plan.Control.LinkTimeout;
                LeaveSpace(context.Self, entry, age, isLinkLost || isPeer);
                if (isPeer && isLanding)
                {
                    // No clock tells when a peer lands.
                    _shafts.Add((plan.Pads[entry.Other.Id.Index], plan.LostLink.ShaftRadius(isLinkLost: true)));
                }
            }
        }

        KeepsClear = _boundaries.Count + _shafts.Count > 0;
        return lacksAny;
    }

    /// <summary>Whether it is behind all its boundaries, as a drone has to be that takes off.</summary>
    public bool IsInside(Vec3 position) => _boundaries.TrueForAll(limit => limit.Inward.Dot(position) >= limit.Offset);

    public void Confine(SeparationGuard guard, Body own)
    {
        foreach (Boundary boundary in _boundaries)
        {
            guard.StayBehind(boundary.Inward, boundary.Offset);
        }

        foreach ((Vec3 shaft, double radius) in _shafts)
        {
            Vec3 stop = SeparationGuard.StoppingPoint(own, plan.BrakingSeconds);
            Vec3 closest = VectorMath.NearestOnSegment(
                VectorMath.Horizontal(own.Position - shaft), VectorMath.Horizontal(stop - shaft));
            Vec3 outward = VectorMath.DirectionOr(closest, new Vec3(1, 0, 0));
            guard.StayBehind(outward, outward.Dot(shaft) + radius);
        }
    }

    private static void AddRelayed(Contact other, SimDuration age, List<Contact> known)
    {
        if (!known.Exists(contact => contact.Id == other.Id))
        {
            Body last = other.Body;
            known.Add(other with { Body = last with { Position = last.Position + (last.Velocity * age.Seconds) } });
        }
    }

    private Entry AtStart(AgentId drone, Body own, SimTime now)
    {
        Vec3 pad = plan.Pads[drone.Index];
        return new Entry(new Contact(drone, Body.At(pad), IsDown: false, IsAirborne: pad.Z > 0), own, now, now);
    }

    private bool IsUnheard(in Entry entry, SimTime now)
    {
        if (now - entry.HeardAt <= _patience)
        {
            return false;
        }

        Vec3 last = entry.Other.Body.Position;
        bool isGrounded = entry.Other.IsDown && plan.Airspace.Terrain.HeightOf(last) < Touchdown;
        bool isFar = plan.RadioRange > 0 && last.DistanceTo(entry.Own.Position) > FarShare * plan.RadioRange;
        return !isGrounded && !isFar;
    }

    /// <summary>A drone as its broadcast or the sensor gives it; null unless each of the two knows of the other. One
    /// that is down avoids nobody, so it need not hear.</summary>
    private Contact? Hear(AgentContext context, Vec3 position, ref Entry entry)
    {
        AgentId drone = entry.Other.Id;
        if (!context.World.HasBody(drone))
        {
            return null;
        }

        Broadcasts radio = context.Broadcasts;
        double metres = position.DistanceTo(context.World.BodyOf(drone).Position);
        Contact contact = Hearing.BroadcastOf(plan, drone, context);
        entry.HasHeardThis |= radio.DelayOf(context.Self, drone, context.Now, metres) is not null;
        if ((entry.HasHeardThis || contact.IsDown)
            && radio.DelayOf(drone, context.Self, context.Now, metres) is not null)
        {
            return contact;
        }

        return drone == context.Self || metres < plan.SensorRange ? contact with { IsDown = false } : null;
    }

    private void LeaveSpace(AgentId self, in Entry entry, SimDuration age, bool isLinkLost)
    {
        LostLinkPlan procedure = plan.LostLink!;
        (AgentId drone, Body last, bool isDown, _) = entry.Other;

        // A drone at work waits until the other is above all work, and a lost one until both are at their heights.
        double ownClimb = isLinkLost ? procedure.HeightOf(self.Index) - entry.Own.Position.Z : 0;
        double climb = Math.Max(ownClimb, procedure.HeightOf(isLinkLost ? drone.Index : 0) - last.Position.Z);
        if (age <= procedure.TimeToClimb(climb))
        {
            _boundaries.Add(
                Boundary.Between(entry.Own, last, self < drone, plan.Guard!.Separation, plan.BrakingSeconds));
        }
        else if (procedure.HasStation && age <= procedure.TimeToLand(drone.Index, last.Position, isLinkLost))
        {
            _shafts.Add((plan.Pads[drone.Index], procedure.ShaftRadius(isLinkLost)));

            // It may still hover where it was, or climb from there through the height at which this one flies home.
            Vec3 stop = SeparationGuard.StoppingPoint(last, plan.BrakingSeconds);
            bool isOverOwnPad = VectorMath.Horizontal(stop - plan.Pads[self.Index]).Length < plan.Guard!.Comfort;
            if (isDown || (isLinkLost && !isOverOwnPad))
            {
                _shafts.Add((stop, procedure.ShaftRadius(isLinkLost)));
            }
        }
    }

    /// <summary>The last that is known of another drone.</summary>
    /// <param name="Other">That drone.</param>
    /// <param name="Own">This one at the time.</param>
    /// <param name="HeardAt">The last direct contact.</param>
    /// <param name="KnownAt">The instant of its state, which the station may have relayed since.</param>
    /// <param name="HasHeardThis">What its next broadcast says: for that, never for decisions.</param>
    private record struct Entry(Contact Other, Body Own, SimTime HeardAt, SimTime KnownAt, bool HasHeardThis = false);
}
