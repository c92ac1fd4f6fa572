using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.Peers;

/// <summary>The status that a peer broadcasts about once a second, in a mission with a formation.</summary>
/// <param name="Leg">Its leg.</param>
/// <param name="IsAvailable">Whether it takes a slot.</param>
/// <param name="Slot">Its slot; -1 without one.</param>
/// <param name="Error">The length of the way to that slot, m.</param>
/// <param name="HasArrived">Whether it counts as in that slot.</param>
/// <param name="Departure">When the frame sets off, as far as it knows.</param>
internal sealed record FormationNews(
    int Leg, bool IsAvailable, int Slot, double Error, bool HasArrived, SimTime Departure) : IMessage
{
    public int SizeBytes => 40;
}

/// <summary>One peer's view of a formation, by the claims on its slots and the news of the others. The formation has
/// a slot for each peer that is heard, and sets off at the earliest time that any peer has set.</summary>
internal sealed class PeerFormation(FlightPlan plan, AgentId self, PeerBoard board, PeerContacts contacts)
{
    /// <summary>The distance from its slot that is assumed for a drone without news, m.</summary>
    private const double UnknownWay = 1e6;

    private readonly SortedDictionary<AgentId, FormationNews> _news = [];
    private readonly Progress _progress = new(plan.Scale);
    private int _leg = -1;
    private SimTime _since;
    private SimTime _lastLook;
    private SimDuration _held;
    private bool _isAtRest;

    /// <summary>How many slots the formation has now.</summary>
    public int Slots { get; private set; }

    public SimTime Departure { get; private set; } = SimTime.Never;

    /// <summary>The peers that fly this leg or have yet to reach it, including this peer.</summary>
    private IEnumerable<AgentId> Members => plan.Drones.Where(drone => drone == self || (contacts.IsLive(drone)
        && (_news.GetValueOrDefault(drone) is not { } news || (news.IsAvailable && news.Leg <= _leg))));

    private FormationLeg Leg => (FormationLeg)plan.Legs[_leg];

    /// <summary>
    /// The time that a departure announcement needs to reach every peer, even if one message is lost.
    /// </summary>
    private SimDuration Notice => MissionWork.NewsEvery + (plan.TalkTime * 3);

    /// <summary>Begins a leg of any kind, or restarts the current one.</summary>
    public void Begin(int leg, SimTime now)
    {
        _leg = leg;
        _since = now;
        _held = SimDuration.Zero;
        _isAtRest = false;
        _progress.Reset();
        _news.Remove(self);
        Slots = 0;
        Departure = plan.LegAt(leg) is FormationLeg { Route: { OnTheWay: true } route }
            ? route.DepartureFrom(now + Notice)
            : SimTime.Never;
    }

    /// <summary>Records the news of any peer, including this one.</summary>
    public void Hear(AgentId peer, FormationNews news)
    {
        _news[peer] = news;
        Departure = news.Leg == _leg ? SimTime.Min(Departure, news.Departure) : Departure;
    }

    /// <summary>The news that this peer sends after a status report of its drone.</summary>
    public FormationNews NewsFor(StatusReport report, bool isAvailable)
    {
        var task = new TaskId(report.Task);
        int slot = report.Task >= 0 && plan.LegOf(task).Number == _leg ? Leg.IndexOf(task) : -1;
        bool had = _news.GetValueOrDefault(self) is { HasArrived: true } last && (last.Leg, last.Slot) == (_leg, slot);
        bool isNear = report.Error <= plan.Control.Tolerance * (had ? SlotArrivals.Hysteresis : 1);
        bool hasArrived = slot >= 0 && (isNear || (plan.IsUnpinned && _isAtRest));
        return new FormationNews(_leg, isAvailable, slot, report.Error, hasArrived, Departure);
    }

    /// <returns>Whether the number of slots has changed. It stays while the hold is about to end.</returns>
    public bool CountSlots()
    {
        int before = Slots;
        int members = Math.Min(Leg.Slots, Members.Count());
        Slots = before > 0 && _isAtRest && (members > before ? HasLittleHoldLeft : HasAnyLeft) ? before : members;
        return Slots != before;
    }

    public MissionState Describe(MissionState state)
    {
        AgentId[] holders = [.. Enumerable.Range(0, Slots).Select(HolderOf)];
        int[] spares = Array.IndexOf(holders, AgentId.None) >= 0
            ? []
            : [.. Members.Except(holders).Select(static drone => drone.Index)];
        return state with
        {
            Slots = Slots,
            Departure = Departure,
            Reserve = Array.IndexOf(spares, self.Index),
            Holders = plan.Graph is null ? [] : [.. holders],
        };
    }

    /// <summary>Sets the departure once all drones are in their slots, or the time for forming is over.</summary>
    /// <returns>Whether all drones are in their slots; null if this call set no departure.</returns>
    public bool? TryDepart(SimTime now)
    {
        if (Departure < SimTime.Never)
        {
            return null;
        }

        int[] missing = Missing();
        bool hasStalled = StalledFor(now, missing) > FormationControl.FormingStallSeconds;
        bool isOverdue = (Leg.Route.FormWithin is not null || plan.IsUnpinned || hasStalled)
            && now - _since >= (Leg.Route.FormWithin ?? FormationControl.UsualFormWithin);
        if (missing.Length > 0 && !isOverdue)
        {
            return null;
        }

        Departure = Leg.Route.DepartureFrom(now + Notice);
        return missing.Length == 0;
    }

    /// <summary>Counts the hold. To be called with each report.</summary>
    /// <returns>Whether the leg is over for this peer.</returns>
    public bool IsOver(SimTime now, bool hasSlot)
    {
        // A slot's task is closed, so the others have flown the formation without this peer.
        if (!hasSlot && Enumerable.Range(0, Slots).Any(slot => board.Find(Leg.TaskOf(slot)) is null))
        {
            return true;
        }

        if (now < Departure || (now - Departure).Seconds < Leg.Course.Seconds)
        {
            return false;
        }

        if (!_isAtRest)
        {
            _isAtRest = true;
            _since = now;
            _lastLook = now;
            _progress.Reset();
            _news.Remove(self);
        }

        int[] missing = Missing();
        double stalled = StalledFor(now, missing);
        bool isOverdue = Leg.Route.ArriveWithin is SimDuration within
            ? now - _since > within
            : stalled > SlotArrivals.MaxStallSeconds;
        bool isOnItsOwn = HasAnyLeft && _news.GetValueOrDefault(self)?.HasArrived == true;
        bool holds = missing.Length == 0 || isOverdue || isOnItsOwn;
        _held += holds ? now - _lastLook : SimDuration.Zero;
        _since = missing.Length == 0 ? now : _since;
        _lastLook = now;
        return holds && _held >= Leg.Route.Hold;
    }

    private bool HasLittleHoldLeft => (Leg.Route.Hold - _held).Seconds < SlotArrivals.MaxStallSeconds;

    /// <summary>Whether a peer has completed its slot, or has gone on to the next leg.</summary>
    private bool HasAnyLeft => Enumerable.Range(0, Slots).Any(slot => board.Find(Leg.TaskOf(slot)) is null)
        || _news.Values.Any(news => news.Leg > _leg);

    private AgentId HolderOf(int slot) =>
        (board.Find(Leg.TaskOf(slot))?.Holders ?? []).DefaultIfEmpty(AgentId.None).First();

    private FormationNews? NewsOf(int slot) =>
        _news.GetValueOrDefault(HolderOf(slot)) is { } news && (news.Leg, news.Slot) == (_leg, slot) ? news : null;

    /// <summary>The slots that are neither done, nor have their drones in them.</summary>
    private int[] Missing() =>
    [
        .. Enumerable.Range(0, Slots)
            .Where(slot => board.Find(Leg.TaskOf(slot)) is not null && NewsOf(slot)?.HasArrived != true),
    ];

    /// <summary>
    /// For how many seconds the drones have come no nearer to their slots. Waiting for a member that is still in an
    /// earlier leg does not count.
    /// </summary>
    private double StalledFor(SimTime now, int[] missing)
    {
        bool waits = missing.Length == 0 || Members.Any(drone => _news.GetValueOrDefault(drone)?.Leg < _leg);
        return _progress.StalledFor(now, waits ? null : missing.Sum(slot => NewsOf(slot)?.Error ?? UnknownWay));
    }
}
