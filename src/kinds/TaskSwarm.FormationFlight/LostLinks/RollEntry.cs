using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>How a drone keeps clear of a drone that it cannot hear.</summary>
internal enum Avoidance
{
    /// <summary>Both stay behind their boundaries.</summary>
    Boundary,

    /// <summary>The other drone has lost the station, or lost it first. This drone stays out of the other's
    /// reservation.</summary>
    Reservation,

    /// <summary>This drone is on its way out. The other drone stays clear of that way, or leaves by the same schedule.
    /// </summary>
    Schedule,
}

/// <summary>A drone's latest knowledge of one other drone.</summary>
internal sealed class RollEntry(Contact other)
{
    private SimTime _noticeUntil;

    /// <summary>The latest news of whether the other drone is airborne, which may be later than the last contact.
    /// </summary>
    private (SimTime At, bool IsAirborne) _overheard;

    public Contact Other { get; private set; } = other;

    /// <summary>This drone's own state at <see cref="KnownAt"/>, as the other drone knows it.</summary>
    public Body Own { get; private set; }

    /// <summary>The last direct contact.</summary>
    public SimTime HeardAt { get; private set; }

    /// <summary>The time of <see cref="Other"/> and <see cref="Own"/>. It is after the last direct contact if the
    /// station has relayed them.</summary>
    public SimTime KnownAt { get; private set; }

    /// <summary>When the two states arrived.</summary>
    public SimTime ReceivedAt { get; private set; }

    /// <summary>Until when the other drone's broadcasts say that it hears this drone. It serves only to simulate those
    /// broadcasts, never for this drone's decisions.</summary>
    public SimTime AcknowledgesUntil { get; set; }

    public Avoidance Avoidance { get; set; }

    /// <summary>The boundaries that the other drone may rely on, the oldest first. They are computed when needed.
    /// </summary>
    public ImmutableArray<(SimTime At, Boundary Plane)> Boundaries { get; set; } = [];

    /// <summary>The start of the other drone's way out, as it has announced it; null if that must be inferred from its
    /// last state.</summary>
    public LastPosition? LeavesFrom { get; private set; }

    /// <summary>This drone's position when the other drone lost it, if that was before the other lost the station. The
    /// other then gives way to this drone, not knowing that this drone's link is back.</summary>
    public LastPosition? LostThisAt { get; set; }

    /// <summary>The space reserved for the other drone; null until it is needed.</summary>
    public Reservation? Reservation { get; set; }

    /// <summary>Whether the other drone is no neighbour in a large fleet, and is called only for the schedule.
    /// </summary>
    public bool IsDistant { get; set; }

    public bool IsRelayed => KnownAt > HeardAt;

    public void Hear(in Contact other, in Body own, SimTime now)
    {
        Learn(other, own, now, now);
        HeardAt = now;
        AcknowledgesUntil = SimTime.Zero;
        if (!Boundaries.IsEmpty)
        {
            Boundaries = [];
        }
    }

    /// <summary>Stores the states of both drones, which may have been relayed by the station.</summary>
    public void Learn(in Contact other, in Body own, SimTime at, SimTime received)
    {
        Other = other;
        Own = own;
        KnownAt = at;
        ReceivedAt = received;
        Avoidance = Avoidance.Boundary;
        Reservation = null;
        LostThisAt = null;
        if (LeavesFrom is not null && received > _noticeUntil)
        {
            LeavesFrom = null;
        }
    }

    /// <summary>Notes whether the other drone is airborne, from a broadcast heard over a one-way link. This does not
    /// count as contact.</summary>
    public void Overhear(SimTime at, bool isAirborne)
    {
        if (at > _overheard.At)
        {
            _overheard = (at, isAirborne);
        }
    }

    /// <summary>Whether the latest news of the other drone is later than an instant, and says that it is on the ground.
    /// </summary>
    public bool IsOnGroundAfter(SimTime instant) => !_overheard.IsAirborne && _overheard.At > instant;

    /// <summary>Notes the announced start of the other drone's way out. A contact after <paramref name="until"/>
    /// cancels the announcement.</summary>
    public void NoteLeaving(LastPosition from, SimTime until)
    {
        Reservation = from == LeavesFrom ? Reservation : null;
        LeavesFrom = from;
        _noticeUntil = until;
    }
}
