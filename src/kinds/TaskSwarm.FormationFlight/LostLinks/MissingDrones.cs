using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>A drone's part of the <see cref="LostLinkPlan"/>: decides from its roll call which space it leaves to the
/// drones that it cannot hear, and when it has to wait or fly its own way out.</summary>
internal sealed class MissingDrones(FlightPlan plan)
{
    /// <summary>If more drones than this are unheard, the distant ones are relayed only once a second.</summary>
    private const int MaxAlwaysRelayed = 16;

    /// <summary>A drone is distant if it is farther than this many separations plus the distance flown in this many
    /// seconds.</summary>
    private const double NearSeparations = 3, NearSeconds = 2.5;

    private static readonly SimDuration SlowPeriod = SimDuration.FromMillis(1000);

    private readonly FleetRoll _roll = new(plan);
    [Transient]
    private readonly List<RollEntry> _unheard = [];

    /// <summary>Where the station's last message came from: the station, or a drone that has taken over its role.
    /// </summary>
    private AgentId _station = plan.Ground;

    [Transient]
    public LostLinkKeepOutSpace Space { get; } = new(plan);

    /// <summary>Where the drone has to wait, because it has lost both the station and another drone; else null.
    /// </summary>
    public Vec3? WaitingPlace { get; private set; }

    /// <summary>The start of the drone's way out, while it waits there or flies the way; else null.</summary>
    public LastPosition? LeavesFrom { get; private set; }

    /// <summary>This drone's scheduled way out, which the drones that cannot hear it rely on; null if there is none.
    /// </summary>
    public ScheduledExit? Exit { get; private set; }

    /// <summary>Whether the drone is a peer that has missed another peer for so long that it works at its own separate
    /// height.</summary>
    public bool IsLostPeer { get; private set; }

    /// <summary>Whether the drone keeps clear of a drone that is neither heard nor relayed.</summary>
    public bool KeepsClear { get; private set; }

    private LostLinkPlan Procedure => plan.LostLink!;

    /// <summary>After a restart, copies the state from the failed instance: the flight controller kept listening while
    /// the computer was down.</summary>
    public void TakeOver(MissingDrones flown)
    {
        _roll.TakeOver(flown._roll);
        _station = flown._station;
        Exit = flown.Exit;
        LeavesFrom = flown.LeavesFrom;
    }

    /// <inheritdoc cref="FleetRoll.Listen"/>
    public void Listen(AgentContext context, Vec3 position, List<Contact> neighbours) =>
        _roll.Listen(context, position, neighbours);

    /// <summary>Takes a position that the station has relayed. The other drone may miss its copy of the message, so the
    /// older boundaries that it may still rely on are kept.</summary>
    public void Hear(AgentContext context, RelayedPosition relayed)
    {
        if (_roll.Find(relayed.Other.Id) is not { } entry || relayed.At <= entry.KnownAt)
        {
            return;
        }

        ImmutableArray<(SimTime At, Boundary Plane)> kept =
            HasBoundary(context, entry) ? BoundariesOf(context.Self, entry) : [];
        entry.Learn(relayed.Other, relayed.Own, relayed.At, context.Now);
        kept = kept.Add((relayed.At, BoundaryOf(context.Self, entry)));
        entry.Boundaries = kept[Sorted.LastUpTo(kept, relayed.Agreed.Micros, static each => each.At.Micros)..];
    }

    public void Hear(AgentContext context, SilentDrones silent)
    {
        if (_roll.Find(context.Self) is not { } self)
        {
            return;
        }

        foreach ((Contact drone, SimTime at, LastPosition? leavesFrom) in silent.Drones)
        {
            RollEntry? known = _roll.Find(drone.Id);
            if (known is { Avoidance: Avoidance.Boundary } && StateOf(known, context.Now) == LinkState.Heard)
            {
                continue;
            }

            RollEntry entry = known ?? _roll.Add(drone);
            SimTime lostAt = leavesFrom?.At ?? at;
            if (lostAt > entry.KnownAt + Procedure.RollPeriod + plan.TalkTime
                && (drone.IsAirborne || entry.Other.IsAirborne || known is null))
            {
                entry.Boundaries = known is not null && HasBoundary(context, entry) ? entry.Boundaries : [];
                LastPosition own = entry.LostThisAt
                    ?? _roll.PositionOf(self.Other with { Body = entry.Own }, Procedure.RollAt(entry.KnownAt), 0);
                entry.Learn(drone, self.Own, lostAt, lostAt);
                entry.LostThisAt = known is null ? null : own;
            }

            if (leavesFrom is { } from && at >= entry.KnownAt)
            {
                entry.NoteLeaving(from, until: context.Now);
                entry.Overhear(at, drone.IsAirborne);
            }

            entry.Avoidance = Avoidance.Reservation;
        }
    }

    public void Hear(AgentContext context, LeavingNotice notice) =>
        _roll.Find(notice.From.Id)?.NoteLeaving(notice.From, context.Now + SilenceDetector.SilentAfter(plan));

    /// <summary>Once a second, announces this drone's way out to the drones that it still hears, in case it loses them
    /// too.</summary>
    public void SendNotice(AgentContext context)
    {
        if (Exit is not null && LeavesFrom is { } from && IsSlowReportDue(context.Now))
        {
            IEnumerable<AgentId> heard = _roll.Entries
                .Where(entry => entry.Other.IsAirborne && StateOf(entry, context.Now) == LinkState.Heard)
                .Select(static entry => entry.Other.Id).Where(drone => drone != context.Self);
            context.Broadcast([.. heard], new LeavingNotice(from));
        }
    }

    /// <summary>Whether this peer must stay at home during the turn of a peer that it has lost. A peer that was last
    /// heard descending with its computer down will not fly again, and is ignored.</summary>
    public bool YieldsToPeer(AgentId self, SimTime now) => IsLostPeer && Procedure.Turns is { } turns
        && _unheard.Exists(entry => StateOf(entry, now) == LinkState.Lost
            && !(entry.Other.IsDown && entry.Other.Body.Velocity.Z < -plan.Model.LandingSpeed / 2)
            && turns.Yields(self, entry.Other.Id, entry.KnownAt, now));

    public bool MissesAny(SimTime now) => _roll.Entries.Exists(entry => IsOverdue(entry, now));

    /// <summary>The drones that the periodic report asks the station to relay.</summary>
    public ImmutableArray<RelayRequest> RelayRequests(SimTime now)
    {
        List<RollEntry> missed = _roll.Entries.FindAll(entry => IsOverdue(entry, now));
        bool asksForAll = missed.Count <= MaxAlwaysRelayed || IsSlowReportDue(now);
        return
        [
            .. missed.Where(entry => asksForAll || IsNear(entry))
                .Select(static entry => new RelayRequest(entry.Other.Id, entry.KnownAt)),
        ];
    }

    /// <summary>Updates the closed space, waiting place and way out for this tick, and adds the relayed drones to the
    /// drone's known neighbours.</summary>
    /// <returns>Whether the drone lacks direct contact with at least one other drone.</returns>
    public bool Review(AgentContext context, DroneBody body, StationLink link, bool isLanding)
    {
        SimTime now = context.Now;
        if (now - link.ConfirmedAt <= plan.Tick)
        {
            _station = context.World.MachineOf(plan.Ground);
        }

        _roll.HasStation = link.StateAt(now) == LinkState.Heard;
        _unheard.Clear();
        foreach (RollEntry entry in _roll.Entries)
        {
            if (_roll.IsUnheard(entry, now))
            {
                _unheard.Add(entry);
            }
        }

        Space.Clear();
        WaitingPlace = null;
        IsLostPeer = false;
        KeepsClear = false;
        if (Exit is null || !IsExitBinding(link.StateAt(now)))
        {
            Exit = null;
            LeavesFrom = null;
        }

        if (_unheard.Count > 0 && Procedure.Peers is null && !_roll.HasStation)
        {
            WaitOrLeave(context, link);
        }

        bool lacksAny = false;
        foreach (RollEntry entry in _unheard)
        {
            LeaveSpace(context, entry, body, isLanding);
            lacksAny |= IsOverdue(entry, now);
        }

        KeepsClear |= Space.HasReservations;
        return lacksAny;
    }

    private static void AddRelayed(Contact other, SimDuration age, List<Contact> known)
    {
        if (!known.Exists(contact => contact.Id == other.Id))
        {
            Body last = other.Body;
            known.Add(other with { Body = last with { Position = last.Position + (last.Velocity * age.Seconds) } });
        }
    }

    private bool IsExitBinding(LinkState station) => _unheard.Exists(entry => entry.Avoidance == Avoidance.Schedule
        || (entry.Avoidance == Avoidance.Reservation && station == LinkState.Lost));

    private bool IsSlowReportDue(SimTime now) => now.Micros % SlowPeriod.Micros < plan.Control.Beacon.Micros;

    private LinkState StateOf(RollEntry entry, SimTime now) => SilenceDetector.StateOf(plan, entry.KnownAt, now);

    /// <summary>Whether a drone has missed two roll calls. A single missed roll call is not worth a relay.</summary>
    private bool IsOverdue(RollEntry entry, SimTime now) =>
        plan.LostLink is not null && _roll.IsUnheard(entry, now) && now - entry.HeardAt > Procedure.RollPeriod * 2;

    private bool IsNear(RollEntry entry) => entry.Own.Position.DistanceTo(entry.Other.Body.Position)
        < (NearSeparations * Procedure.Guard.Separation)
            + (NearSeconds * Math.Max(entry.Own.Velocity.Length, entry.Other.Body.Velocity.Length));

    /// <summary>For a drone that has lost the station, sets its waiting place or schedules its way out. It uses the
    /// roll call at which it lost the first of the drones that are still unheard.</summary>
    private void WaitOrLeave(AgentContext context, StationLink link)
    {
        List<RollEntry> open = _unheard.FindAll(static entry => entry.Avoidance == Avoidance.Boundary);
        if (open.Count == 0 || Exit is not null)
        {
            foreach (RollEntry entry in open)
            {
                entry.Avoidance = AvoidanceOnWayOut(entry, context.Now);
            }

            return;
        }

        // Skip drones that fell silent while this drone still had the station: they lost their own link first.
        SimTime first = open.Select(static entry => entry.ReceivedAt)
            .Where(at => at + Procedure.RollPeriod + plan.TalkTime > link.ConfirmedAt)
            .DefaultIfEmpty(open.Max(static entry => entry.ReceivedAt)).Min();
        if (context.Now - first <= Procedure.StopsAfter)
        {
            return;
        }

        open.RemoveAll(entry => Procedure.RollAt(entry.ReceivedAt) > first + Procedure.Doubt);
        Roll roll = _roll.LastRollWith(open.MaxBy(static entry => entry.ReceivedAt)!);
        LeavesFrom = roll.Drones.First(drone => drone.Id == context.Self);
        if (context.Now - roll.At <= Procedure.ReservedAfter || link.StateAt(context.Now) != LinkState.Lost)
        {
            WaitingPlace = LeavesFrom.Value.Stop;
            return;
        }

        Exit = Procedure.Schedule.ExitOf(context.Self, roll);
        foreach (RollEntry entry in open)
        {
            bool wasMissing = roll.Drones.Any(drone => drone.Id == entry.Other.Id && drone.At < roll.At);
            entry.Avoidance = wasMissing ? Avoidance.Reservation : Avoidance.Schedule;
        }
    }

    /// <summary>How a drone that is already on its way out avoids a newly lost drone. It keeps to its way out in any
    /// case, since other drones rely on that. Two drones on the same schedule need no boundary, unless the network's
    /// usual losses have delayed both.</summary>
    private Avoidance AvoidanceOnWayOut(RollEntry entry, SimTime now)
    {
        SimTime own = LeavesFrom!.Value.At;
        if (entry.LeavesFrom?.At == own && Procedure.Doubt <= Procedure.RollPeriod * 2)
        {
            return Avoidance.Schedule;
        }

        if (now - entry.KnownAt <= Procedure.ReservedAfter)
        {
            return Avoidance.Boundary;
        }

        return entry.LeavesFrom?.At + Procedure.Doubt < own ? Avoidance.Reservation : Avoidance.Schedule;
    }

    private void LeaveSpace(AgentContext context, RollEntry entry, DroneBody body, bool isLanding)
    {
        LinkState state = StateOf(entry, context.Now);
        if (entry.IsRelayed && state == LinkState.Heard)
        {
            AddRelayed(entry.Other, context.Now - entry.KnownAt, body.Around.Drones);
        }

        IsLostPeer |= Procedure.Peers is not null && state == LinkState.Lost;
        if (HasBoundary(context, entry))
        {
            KeepsClear |= state != LinkState.Heard;
            foreach ((_, Boundary plane) in BoundariesOf(context.Self, entry))
            {
                Space.Add(plane);
            }

            // Keep clear of the space below the drone: if its computer is lost too, it descends at once.
            if (entry.Avoidance == Avoidance.Reservation)
            {
                Vec3 stop = SeparationGuard.StoppingPoint(entry.Other.Body, plan.BrakingSeconds);
                Space.Vacate(ReservedBlock.Below(stop, Procedure.Guard.Separation), body.Reported.Position);
            }
        }
        else if (entry.Avoidance == Avoidance.Reservation)
        {
            entry.Reservation ??= ReservationFor(context, entry);
            Space.AddSpot(entry.Reservation.Spot);

            // A drone heard on the ground after it must have noticed its link loss will not take off, and needs no
            // space.
            if (!entry.IsOnGroundAfter(entry.KnownAt + Procedure.ReservedAfter))
            {
                Space.Add(entry.Reservation, context.Now, body.Reported.Position);
            }
        }

        if (isLanding && state != LinkState.Heard && Procedure.Peers is { } peers)
        {
            Space.Add(peers.AbovePadOf(entry.Other.Id));
        }
    }

    private bool HasBoundary(AgentContext context, RollEntry entry)
    {
        SimDuration age = context.Now - entry.KnownAt;
        if (Procedure.Peers is { } peers)
        {
            return age.Seconds <= peers.SecondsToClimb(context.Self, entry.Own.Position)
                || age.Seconds <= peers.SecondsToClimb(entry.Other.Id, entry.Other.Body.Position);
        }

        return entry.Avoidance == Avoidance.Boundary
            || (entry.Avoidance == Avoidance.Reservation && age <= Procedure.ReservedAfter);
    }

    private ImmutableArray<(SimTime At, Boundary Plane)> BoundariesOf(AgentId self, RollEntry entry)
    {
        if (entry.Boundaries.IsEmpty)
        {
            entry.Boundaries = [(entry.KnownAt, BoundaryOf(self, entry))];
        }

        return entry.Boundaries;
    }

    /// <summary>The boundary with another drone. Between peers the plane is vertical, since peers climb past each
    /// other.</summary>
    private Boundary BoundaryOf(AgentId self, RollEntry entry)
    {
        Body Seen(Body body) => Procedure.Peers is null
            ? body
            : new Body(VectorMath.Horizontal(body.Position), VectorMath.Horizontal(body.Velocity));
        return Boundary.Between(
            Seen(entry.Own), Seen(entry.Other.Body), self < entry.Other.Id, Procedure.Guard, plan.BrakingSeconds);
    }

    private Reservation ReservationFor(AgentContext context, RollEntry entry)
    {
        Roll roll = _roll.LastRollWith(entry);
        LastPosition last = _roll.PositionOf(entry, Procedure.RollAt(entry.KnownAt));
        bool IsAgreed(LastPosition listed) => !entry.IsRelayed && listed.Id == last.Id && listed.At == last.At;
        LastPosition drone = entry.LeavesFrom ?? roll.Drones.FirstOrDefault(IsAgreed, last);
        Roll others = roll with { Drones = roll.Drones.RemoveAll(other => other.Id == drone.Id) };
        List<Reservation> earlier = Reservation.OfMissing(Procedure, others, before: drone.At);
        if (entry.LostThisAt is { } own)
        {
            earlier.Add(Reservation.For(Procedure, own, WayOut.From(Procedure, own.Id, own.Stop), earlier));
        }

        Roll heard = new LastContactList(Procedure, context.Broadcasts, drone, _station).Apply(others);
        if (!heard.Drones.SequenceEqual(others.Drones))
        {
            earlier.AddRange(Reservation.OfMissing(Procedure, heard, before: drone.At));
        }

        var reservation = Reservation.For(Procedure, drone, WayOut.From(Procedure, drone.Id, drone.Stop), earlier);

        // The other drone's boundary with this drone may delay it on its way out, so its blocks expire later.
        double late = Math.Clamp((entry.KnownAt - drone.At).Seconds, 0, Procedure.LeavesAfter.Seconds);
        return reservation with { Blocks = [.. reservation.Blocks.Select(b => b with { Until = b.Until + late })] };
    }
}
