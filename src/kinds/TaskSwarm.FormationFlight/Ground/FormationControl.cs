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
/// </summary>
internal sealed partial class FormationControl(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts)
    : ILegControl
{
    public const string Unwanted = "no longer wanted, and nobody holds it";

    public static readonly SimDuration UsualFormWithin = SimDuration.FromMillis(40_000);

    /// <summary>After that time, a formation sets off when its drones have come no nearer for so long, s.</summary>
    private const double FormingStallSeconds = 10;

    /// <summary>Stands for the way of a drone of which nothing is known, m.</summary>
    private const double UnknownWay = 1e6;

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
    private readonly CourseProgress _flown = new();

    /// <summary>The latest task of each slot that the leg has had.</summary>
    private readonly List<TaskId> _tasks = [];

    /// <summary>Whether the frame has gone on without a drone that came no nearer. It waits for no other then.
    /// </summary>
    private bool _hasWaitedInVain;

    /// <summary>The slots whose holders have lost their link, until a drone is on course there again.</summary>
    private readonly SortedSet<int> _vacated = [];

    /// <summary>From when reports tell the way to the slots of a frame that has been halted.</summary>
    private SimTime _settledFrom;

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
    private IEnumerable<int> Slots => Enumerable.Range(0, _slots).Where(s => contracts.Find(TaskOf(s)) is not null);

    private IEnumerable<int> Vacant => Slots.Where(slot => HolderOf(slot) == AgentId.None);

    /// <summary>The time by which every drone has heard what the station says now, also if one message is lost.
    /// </summary>
    private SimDuration Notice => SimDuration.FromMillis(500) + (plan.TalkTime * 3);

    public IReadOnlyList<TaskSpec> Begin(AgentContext context, MissionLeg leg)
    {
        _leg = leg.Number;
        _slots = Math.Min(fleet.Free.Count(), Leg.Slots);
        _arrived = [.. Enumerable.Repeat(AgentId.None, Leg.Slots)];
        _isReady = false;
        _began = context.Now;
        _vacantSince = SimTime.Never;
        _stood = SimTime.Never;
        _holdFrom = SimTime.Never;
        _departure = Leg.Route.OnTheWay ? context.Now + Notice : SimTime.Never;
        Halt = default;
        _haltedAt = SimTime.Never;
        _flown.Clear();
        _tasks.Clear();
        _vacated.Clear();
        _hasWaitedInVain = false;
        if (plan.HasPads && _leg > 0 && fleet.Free.Count(drone => fleet.ReportOf(drone)?.IsAirborne == true) < _slots)
        {
            Stop(context.Now, 0);
        }

        _assignment.Begin(Leg, _slots, context.Now + Notice);
        context.Emit(new LegBegan(_leg, leg.Name, _slots));
        return [.. Enumerable.Range(0, _slots).Select(slot => Open(slot, context.Now))];
    }

    /// <summary>Gives a formation that has shrunk a slot back if a drone is free, unless the leg is about to end.
    /// </summary>
    /// <returns>The task to announce, if any.</returns>
    public IReadOnlyList<TaskSpec> Grow(AgentContext context)
    {
        if (_slots == Leg.Slots || !IsManned || !fleet.Free.Any())
        {
            return [];
        }

        double held = Math.Max(0, context.Now.Seconds - _holdFrom.Seconds);
        bool isEnding = _stood < SimTime.Never && !IsHalted && Leg.Route.Hold.Seconds - held < MaxStallSeconds;
        bool canOpen = _slots == _tasks.Count
            || (contracts.Find(TaskOf(_slots)) is null && TaskOf(_slots).Number < int.MaxValue - MissionLeg.Reopening);
        if (isEnding || !canOpen)
        {
            return [];
        }

        _slots++;
        _flown[_slots - 1] = FlownAt(context.Now);
        Array.Fill(_arrived, AgentId.None);
        return [Open(_slots - 1, context.Now)];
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
        if (IsKept(slot) || fleet.Links.IsDelayed(lastHolder))
        {
            _vacated.Add(slot);
        }

        if (plan.HasPads && slot < _slots && !IsHalted && !IsKept(slot)
            && (lastHolder != AgentId.None || fleet.Away > 0))
        {
            // A detour that outlasts a battery would be begun again for ever.
            double back = RoomBefore(_flown[slot]);
            double here = FlownAt(context.Now);
            bool repeats = back < Halt.Seconds + FrameHalt.Loss && here > back + MaxStallSeconds && !HasRoomAt(here);
            Stop(context.Now, repeats ? here : back);
        }

        return slot < _slots ? task with { Locations = [PlaceOf(slot, context.Now)] } : task;
    }

    /// <summary>Whether a free drone should fly in reserve.</summary>
    public bool Wants(AgentId spare) => !plan.HasPads || _rota.IsCalled(spare);

    public void Note(SimTime now, AgentId drone, StatusReport report)
    {
        double tolerances = fleet.Links.IsDelayed(drone) ? Hysteresis : OnCourse;
        var task = new TaskId(report.Task);
        if (report.Task >= 0 && plan.LegOf(task).Number == _leg && report.Error <= tolerances * plan.Control.Tolerance)
        {
            _flown[Leg.IndexOf(task)] = FlownAt(now);
            _vacated.Remove(Leg.IndexOf(task));
        }
    }

    /// <summary>Starts the wait for arrivals anew: there is a new holder, or the station was down.</summary>
    public void Excuse() => _progress.Reset();

    public bool Proceed(AgentContext context)
    {
        CloseGaps(context);
        AwaitDelayed(context.Now);
        if (plan.HasPads ? AwaitsRelief(context) : !Resumes(context))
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

        int[] missing = [.. Slots.Where(slot => !HasArrived(slot, context.Now))];
        if (!_isReady && (missing.Length == 0 || IsFormingOverdue(context.Now, missing)))
        {
            _isReady = true;
            _departure = SimTime.Min(_departure, context.Now + Notice);
            context.Emit(new FormationReady(_leg, missing.Length == 0));
        }

        return isAtRest && IsOver(context, missing);
    }

    private TaskId TaskOf(int slot) => _tasks[slot];

    private TaskSpec Open(int slot, SimTime now)
    {
        TaskSpec task = Leg.MakeTask(slot, Invariant($"slot-{slot:00}"), now, PlaceOf(slot, now));
        if (slot == _tasks.Count)
        {
            _tasks.Add(task.Id);
            return task;
        }

        TaskId id = _tasks[slot] = new TaskId(_tasks[slot].Number + MissionLeg.Reopening);
        return task with { Id = id, Name = Invariant($"{task.Name}-{1 + (id.Number / MissionLeg.Reopening)}") };
    }

    private bool IsKept(int slot) => fleet.Links.KeptFor(TaskOf(slot)) is not null;

    /// <summary>Whether it says nothing that some slots are not reached: all drones are unheard, or the lost-link
    /// procedure holds one up.</summary>
    private bool IsHeldUp(int[] missing) => Slots.All(slot => HolderOf(slot) == AgentId.None)
        || Array.Exists(missing, slot => IsKept(slot) || fleet.Links.IsWaiting(HolderOf(slot)));

    /// <summary>For how many seconds the drones have come no nearer to some slots.</summary>
    private double StalledFor(SimTime now, int[] missing) => _progress.StalledFor(
        now, missing.Length == 0 || IsHeldUp(missing) ? null : missing.Sum(slot => ErrorOf(slot) ?? UnknownWay));

    private bool IsFormingOverdue(SimTime now, int[] missing) =>
        (Leg.Route.FormWithin is not null || plan.IsAdrift || StalledFor(now, missing) > FormingStallSeconds)
        && now - _began >= (Leg.Route.FormWithin ?? UsualFormWithin);

    private AgentId HolderOf(int slot) => fleet.HolderOf(TaskOf(slot));

    private double FlownAt(SimTime now) => Math.Max(Halt.Seconds, now.Seconds - _departure.Seconds);

    private Vec3 PlaceOf(int slot, SimTime now) =>
        Leg.Course.At(FlownAt(now)).Place(Leg.Shape.With(_slots).Offsets[slot]);

    /// <summary>The way that the holder of a slot has left by its last report, m; null if that is unknown.</summary>
    private double? ErrorOf(int slot) => HolderOf(slot) is var drone && drone != AgentId.None
        && fleet.ReportOf(drone) is { } report && report.Task == TaskOf(slot).Number ? report.Error : null;

    /// <summary>An old report is of a slot that may have moved on since.</summary>
    private bool HasArrived(int slot, SimTime now)
    {
        bool had = _arrived[slot] != AgentId.None && _arrived[slot] == HolderOf(slot);
        bool has = ErrorOf(slot) <= plan.Control.Tolerance * (had ? Hysteresis : 1)
            && (had || !fleet.Links.IsSilent(HolderOf(slot), now));
        _arrived[slot] = has ? HolderOf(slot) : AgentId.None;
        return has;
    }

    private bool IsOver(AgentContext context, int[] missing)
    {
        if (missing.Length == 0 || IsHeldUp(missing))
        {
            _stood = context.Now;
        }

        double stalled = StalledFor(context.Now, missing);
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
                context, TaskOf(slot), metres is null ? "nobody took it" : "its drone did not arrive");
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
        bool lacksDrones = lacking > 0 && !Array.Exists(vacant, IsKept) && (plan.HasPads || !fleet.Free.Any());
        _vacantSince = lacksDrones ? SimTime.Min(_vacantSince, context.Now) : SimTime.Never;
        int left = _slots - lacking;
        if (lacksDrones && left > 0 && (vacant[0] < left || context.Now - _vacantSince >= VacancyTime))
        {
            for (; _slots > left; _slots--)
            {
                fleet.Release(TaskOf(_slots - 1));
            }

            Array.Fill(_arrived, AgentId.None);
            _progress.Reset();
            context.Emit(new FormationShrank(_leg, _slots));
        }
        else if (!lacksDrones && context.Now >= _nextCall)
        {
            foreach (TaskId task in vacant.Select(TaskOf).Where(contracts.IsPutOff)
                .Where(task => fleet.Links.KeptFor(task) is not AgentId former || fleet.IsFree(former)))
            {
                _nextCall = context.Now + CallAgainAfter;
                contracts.Reannounce(context, task, "a drone is free for it");
            }
        }

        for (int slot = _slots; slot < _tasks.Count; slot++)
        {
            if (contracts.HolderOf(TaskOf(slot)) == AgentId.None)
            {
                contracts.CancelTask(context, TaskOf(slot), Unwanted);
            }
        }
    }
}
