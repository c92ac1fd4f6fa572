using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>
/// Runs a leg in formation: gets its slots manned, closes the gaps that lost drones leave, sends the frame off, and
/// ends the leg when the drones have arrived and held the formation, or have no prospect of arriving.
/// With pads, the frame waits where a member has left until its slot is taken again.
/// </summary>
internal sealed class FormationControl(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts) : ILegControl
{
    public const string Unwanted = "no longer wanted, and nobody holds it";

    /// <summary>Drones that come no nearer to their slots for so long are given up, s.</summary>
    private const double MaxStallSeconds = 30;

    /// <summary>A drone that has arrived counts as in its slot up to so many tolerances: in gusts, a large formation is
    /// never within one tolerance all at once.</summary>
    private const double Hysteresis = 3;

    /// <summary>A drone within so many tolerances of its slot has flown that part of the course.</summary>
    private const double OnCourse = 10;
    private static readonly SimDuration VacancyTime = SimDuration.FromMillis(5000);
    private static readonly SimDuration CallAgainAfter = SimDuration.FromMillis(1000);

    private readonly Progress _progress = new();
    private readonly SlotAssignment _assignment = new(plan, fleet);
    private readonly ReliefRota _rota = new(plan, fleet);

    /// <summary>For the task of each slot, the seconds of the course that it is known to have flown.</summary>
    private readonly Dictionary<int, double> _flown = [];
    private SimTime _haltedAt = SimTime.Never;

    /// <summary>When the drones that were last relieved have reported that, and no longer count as free.</summary>
    private SimTime _leaversHeard;

    /// <summary>For each slot, the drone that has arrived in it.</summary>
    private AgentId[] _arrived = [];
    private int _leg;
    private int _slots;
    private bool _isReady;
    private SimTime _began;
    private SimTime _departure;
    private SimTime _vacantSince;
    private SimTime _nextCall;

    /// <summary>When the frame came to rest, or later was last seen with all drones in their slots.</summary>
    private SimTime _stood;
    private SimTime _holdFrom;

    /// <summary>Whether no slot waits for a drone.</summary>
    public bool IsManned => !Vacant.Any();

    /// <summary>When the frame set off, had it never waited.</summary>
    public SimTime Departure => IsHalted ? _haltedAt + SimDuration.FromSeconds(-Halt.Seconds) : _departure;

    public FrameHalt Halt { get; private set; }

    public bool IsHalted => _haltedAt < SimTime.Never;

    private FormationLeg Leg => (FormationLeg)plan.Legs[_leg];

    /// <summary>The slots whose tasks are open; others have failed after too many announcements.</summary>
    private IEnumerable<int> Slots => Enumerable.Range(0, _slots).Where(s => contracts.Find(Leg.TaskOf(s)) is not null);

    private IEnumerable<int> Vacant => Slots.Where(slot => HolderOf(slot) == AgentId.None);

    /// <summary>The time by which every drone has heard what the station says now, also if one message is lost.
    /// </summary>
    private SimDuration Notice => SimDuration.FromMillis(500) + (plan.TalkTime * 3);

    public IReadOnlyList<TaskSpec> Begin(AgentContext context, MissionLeg leg)
    {
        _leg = leg.Number;
        _slots = Math.Min(fleet.Free.Count(), Leg.Slots);
        _arrived = [.. Enumerable.Repeat(AgentId.None, _slots)];
        _isReady = false;
        _began = context.Now;
        _vacantSince = SimTime.Never;
        _stood = SimTime.Never;
        _holdFrom = SimTime.Never;
        _departure = Leg.Route.OnTheWay ? context.Now + Notice : SimTime.Never;
        Halt = default;
        _haltedAt = SimTime.Never;
        _flown.Clear();
        if (plan.HasPads && _leg > 0 && fleet.Free.Count(drone => fleet.ReportOf(drone)?.IsAirborne == true) < _slots)
        {
            Stop(context.Now, 0);
        }

        _assignment.Begin(Leg, _slots, context.Now + Notice);
        context.Emit(new LegBegan(_leg, leg.Name, _slots));
        return
        [
            .. Enumerable.Range(0, _slots).Select(
                slot => leg.MakeTask(slot, Invariant($"slot-{slot:00}"), context.Now, PlaceOf(slot, context.Now))),
        ];
    }

    /// <summary>Adds what the drones need to know of the formation.</summary>
    public MissionState Describe(MissionState state) => state with
    {
        Slots = _slots,
        Departure = _departure,
        Transit = _assignment.Transit,
        Holders = plan.Graph is null ? [] : [.. Enumerable.Range(0, _slots).Select(HolderOf)],
    };

    public IReadOnlyList<AgentId> ParticipantsFor(TaskSpec task) =>
        Leg.IndexOf(task.Id) < _slots ? _assignment.Candidates(Leg.IndexOf(task.Id), task) : [];

    public TaskSpec Revise(AgentContext context, TaskSpec task, AgentId lastHolder, Reason reason)
    {
        int slot = Leg.IndexOf(task.Id);
        if (plan.HasPads && slot < _slots && !IsHalted && (lastHolder != AgentId.None || fleet.Away > 0))
        {
            // A detour that outlasts a battery would be begun again for ever.
            double back = RoomBefore(_flown.GetValueOrDefault(task.Id.Number));
            double here = FlownAt(context.Now);
            bool repeats = back < Halt.Seconds + FrameHalt.Loss && here > back + MaxStallSeconds && !HasRoomAt(here);
            Stop(context.Now, repeats ? here : back);
        }

        return slot < _slots ? task with { Locations = [PlaceOf(slot, context.Now)] } : task;
    }

    /// <summary>Whether a free drone should fly in reserve.</summary>
    public bool Wants(AgentId spare) => !plan.HasPads || _rota.IsCalled(spare);

    public void Note(SimTime now, StatusReport report)
    {
        if (report.Error <= OnCourse * plan.Control.Tolerance)
        {
            _flown[report.Task] = FlownAt(now);
        }
    }

    /// <summary>Starts the wait for arrivals anew: there is a new holder, or the station was down.</summary>
    public void Excuse() => _progress.Reset();

    public bool Proceed(AgentContext context)
    {
        CloseGaps(context);
        if (plan.HasPads && AwaitsRelief(context))
        {
            return false;
        }

        bool isAtRest = _isReady && context.Now >= _departure
            && (context.Now - _departure).Seconds >= Leg.Course.Seconds;
        if (isAtRest && _stood == SimTime.Never)
        {
            _stood = context.Now;
            Array.Fill(_arrived, AgentId.None);
            _progress.Reset();
        }

        int[] missing = [.. Slots.Where(slot => !HasArrived(slot))];
        if (!_isReady && (missing.Length == 0 || context.Now - _began >= Leg.Route.FormWithin))
        {
            _isReady = true;
            _departure = SimTime.Min(_departure, context.Now + Notice);
            context.Emit(new FormationReady(_leg, missing.Length == 0));
        }

        return isAtRest && IsOver(context, missing);
    }

    private AgentId HolderOf(int slot) => fleet.HolderOf(Leg.TaskOf(slot));

    private double FlownAt(SimTime now) => Math.Max(Halt.Seconds, now.Seconds - _departure.Seconds);

    private Vec3 PlaceOf(int slot, SimTime now) =>
        Leg.Course.At(FlownAt(now)).Place(Leg.Shape.With(_slots).Offsets[slot]);

    private bool HasRoomAt(double flown) =>
        Leg.Shape.With(_slots).Offsets.Select(Leg.Course.At(flown).Place).All(place => plan.Airspace.IsFree(place));

    /// <summary>The last second of the course at which no slot is in a hazard, where nobody could take it. The frame
    /// gives up at most half of what it has flown since it last waited.</summary>
    private double RoomBefore(double flown) => Enumerable.Range(0, (int)Math.Max(0, (flown - Halt.Seconds) / 2))
        .Select(back => flown - back).FirstOrDefault(HasRoomAt, flown);

    private void Stop(SimTime now, double flown)
    {
        Halt = new FrameHalt(Math.Max(Halt.Seconds, flown));
        _haltedAt = now;
        _departure = SimTime.Never;
    }

    /// <summary>A drone that has fallen behind on a detour would cut the next corner, so the frame waits there.
    /// </summary>
    private void AwaitStragglers(SimTime now, int[] missing)
    {
        double flown = FlownAt(now);
        if (!Leg.Route.OnTheWay && missing.Any(slot => ErrorOf(slot) > OnCourse * plan.Control.Tolerance)
            && Leg.Course.Lines.LastOrDefault(line => line.Begins <= flown).Begins is var corner
            && corner > Math.Max(Halt.Seconds, flown - CallAgainAfter.Seconds) && HasRoomAt(corner))
        {
            Stop(now, corner);
            Excuse();
        }
    }

    /// <summary>Relieves members, and sends a halted frame on once it is complete. Vacancies are called for only when
    /// all can be filled, since the first drones would use up their batteries waiting for the last.</summary>
    private bool AwaitsRelief(AgentContext context)
    {
        int vacant = Vacant.Count();
        int[] missing = [.. Slots.Where(slot => !HasArrived(slot))];
        AwaitStragglers(context.Now, missing);
        if (IsHalted && vacant == 0 && (missing.Length == 0
            || _progress.StalledFor(context.Now, missing.Sum(slot => ErrorOf(slot) ?? 1e6)) > MaxStallSeconds))
        {
            SimDuration waited = context.Now - _haltedAt;
            context.Emit(new FormationResumed(waited.Seconds));
            _departure = context.Now + Notice + SimDuration.FromSeconds(FrameHalt.Loss - Halt.Seconds);
            if (_holdFrom < SimTime.Never)
            {
                _holdFrom = _holdFrom + waited;
            }

            _haltedAt = SimTime.Never;
            _stood = SimTime.Never;
        }

        Relieve(context, Slots.Except(missing).Select(HolderOf), vacant);
        bool canFill = context.Now >= _leaversHeard && fleet.Free.Count() >= vacant;
        if (canFill)
        {
            foreach (TaskSpec task in contracts.WaitingTasks.ToArray())
            {
                contracts.CallFor(context, task.Id);
            }
        }

        return IsHalted;
    }

    /// <summary>A relief halts the frame, so it is put off while a slot passes a hazard.</summary>
    private void Relieve(AgentContext context, IEnumerable<AgentId> members, int vacant)
    {
        double flown = FlownAt(context.Now);
        foreach (AgentId drone in _rota.Proceed(Leg, flown, members, vacant, IsHalted))
        {
            TaskId task = Leg.TaskOf(Array.IndexOf(_arrived, drone));
            if (IsHalted || flown >= Leg.Course.Seconds || HasRoomAt(_flown.GetValueOrDefault(task.Number)))
            {
                _leaversHeard = context.Now + plan.Control.Beacon + plan.TalkTime;
                contracts.Reannounce(context, task, ReliefRota.Relieved);
            }
        }
    }

    /// <summary>The way that the holder of a slot has left by its last report, m; null if that is unknown.</summary>
    private double? ErrorOf(int slot) => HolderOf(slot) is var drone && drone != AgentId.None
        && fleet.ReportOf(drone) is { } report && report.Task == Leg.TaskOf(slot).Number ? report.Error : null;

    private bool HasArrived(int slot)
    {
        bool had = _arrived[slot] != AgentId.None && _arrived[slot] == HolderOf(slot);
        bool has = ErrorOf(slot) <= plan.Control.Tolerance * (had ? Hysteresis : 1);
        _arrived[slot] = has ? HolderOf(slot) : AgentId.None;
        return has;
    }

    private bool IsOver(AgentContext context, int[] missing)
    {
        // Without any holder all drones are unheard, and nothing is known of their progress.
        bool waits = missing.Length == 0 || Slots.All(slot => HolderOf(slot) == AgentId.None);
        if (waits)
        {
            _stood = context.Now;
        }

        double stalled = _progress.StalledFor(context.Now, waits ? null : missing.Sum(slot => ErrorOf(slot) ?? 1e6));
        bool isOverdue = Leg.Route.ArriveWithin is SimDuration within
            ? context.Now - _stood > within
            : stalled > MaxStallSeconds;
        if (missing.Length == 0 || isOverdue || plan.IsAdrift)
        {
            _holdFrom = SimTime.Min(_holdFrom, context.Now);
        }

        bool isHeld = _holdFrom < SimTime.Never && context.Now - _holdFrom >= Leg.Route.Hold;
        if (!isOverdue || !(isHeld || missing.Length == _slots))
        {
            return isHeld && missing.Length == 0;
        }

        foreach (int slot in missing)
        {
            double? metres = ErrorOf(slot);
            if (metres is not null)
            {
                context.Emit(new SlotMissed(_leg, HolderOf(slot), Math.Round(metres.Value, 1)));
            }

            contracts.Abandon(
                context, Leg.TaskOf(slot), metres is null ? "nobody took it" : "its drone did not arrive");
        }

        return true;
    }

    /// <summary>
    /// Vacant slots are called for again while drones are free. If none is, the formation drops as many of its last
    /// slots: the drones there are released, complete their tasks and bid for the vacancies. If the last slots
    /// themselves are the vacant ones there is no gap to close; they are dropped when they stay vacant for a while.
    /// </summary>
    private void CloseGaps(AgentContext context)
    {
        int[] vacant = [.. Vacant];
        int lacking = vacant.Length - fleet.Away - fleet.Free.Count();
        bool lacksDrones = lacking > 0 && (plan.HasPads || !fleet.Free.Any());
        _vacantSince = lacksDrones ? SimTime.Min(_vacantSince, context.Now) : SimTime.Never;
        int left = _slots - lacking;
        if (lacksDrones && left > 0 && (vacant[0] < left || context.Now - _vacantSince >= VacancyTime))
        {
            for (; _slots > left; _slots--)
            {
                fleet.Release(Leg.TaskOf(_slots - 1));
            }

            Array.Fill(_arrived, AgentId.None);
            _progress.Reset();
            context.Emit(new FormationShrank(_leg, _slots));
        }
        else if (!lacksDrones && context.Now >= _nextCall)
        {
            foreach (TaskId task in vacant.Select(Leg.TaskOf).Where(contracts.IsPutOff))
            {
                _nextCall = context.Now + CallAgainAfter;
                contracts.Reannounce(context, task, "a drone is free for it");
            }
        }

        for (int slot = _slots; slot < _arrived.Length; slot++)
        {
            if (contracts.HolderOf(Leg.TaskOf(slot)) == AgentId.None)
            {
                contracts.CancelTask(context, Leg.TaskOf(slot), Unwanted);
            }
        }
    }
}
