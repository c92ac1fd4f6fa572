using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>Runs a visit at the ground station: announces each point when it becomes known, has the strategy allocate
/// it by <see cref="PointCalls"/> and a <see cref="MarketSession"/>, and gives up the points that no drone can do.
/// </summary>
internal sealed class VisitControl : ILegControl
{
    /// <summary>A point is given up when this many drones have failed to get there.</summary>
    private const int MaxFailures = 2;

    private readonly FlightPlan _plan;
    private readonly Fleet _fleet;
    private readonly ContractNetInitiator _contracts;
    private readonly PointBook _book;
    private readonly PointCalls _calls;

    [FormerName("_session")]
    private readonly VisitAgenda _agenda;
    private readonly MarketSession _market;

    /// <summary>The points that are announced.</summary>
    private readonly SortedSet<int> _known = [];

    /// <summary>The drones that were available at the last check, and whether each held no points.</summary>
    private readonly SortedDictionary<AgentId, bool> _able = [];
    private SimTime _began;
    private bool _isRunning;

    /// <summary>Whether a point or a drone has changed its state since the last step.</summary>
    private bool _hasChanged;

    public VisitControl(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts)
    {
        _plan = plan;
        _fleet = fleet;
        _contracts = contracts;
        _book = new PointBook(plan, fleet);
        _calls = new PointCalls(plan, fleet, contracts, _book);
        _agenda = VisitAgenda.For(plan, fleet, contracts, _book);
        _market = _agenda.NewSession();
        Teams = new TeamControl(plan, fleet, contracts, _book);
    }

    public TeamControl Teams { get; }

    private VisitLeg Leg => _book.Leg;

    public IReadOnlyList<TaskSpec> Begin(AgentContext context, MissionLeg leg)
    {
        _book.Begin((VisitLeg)leg);
        Teams.Begin();
        _began = context.Now;
        _isRunning = true;
        _known.Clear();
        _able.Clear();
        foreach (AgentId drone in _fleet.FreeFor(leg))
        {
            _able[drone] = true;
        }

        context.Emit(new LegBegan(leg.Number, leg.Name, 0));
        return NewPoints(context.Now);
    }

    /// <summary>The tasks of the points that have become known, or that a fork has added.</summary>
    public IReadOnlyList<TaskSpec> NewPoints(SimTime now)
    {
        int[] points = _known.Count == Leg.Points.Count ? [] :
            [.. Enumerable.Range(0, Leg.Points.Count).Where(point => Leg.Points[point].Known <= now).Except(_known)];
        _known.UnionWith(points);
        _book.EnqueueAll(points);
        _hasChanged |= points.Length > 0;
        return [.. points.Select(point => Leg.TaskAt(point, point < Leg.Tasks ? _began : now))];
    }

    public bool Proceed(AgentContext context)
    {
        WatchDrones(context);
        foreach (int point in _book.Open.ToArray())
        {
            if (WhyHopeless(point) is FlightReason reason)
            {
                _contracts.Abandon(context, Leg.TaskOf(point), reason);
            }
        }

        Teams.Proceed(context, _known);
        _hasChanged = true;
        _isRunning = _known.Count < Leg.Points.Count || _contracts.OpenTasks.Any(Leg.Has);
        return !_isRunning;
    }

    /// <summary>Starts the calls and the session that are due. Call this after each message and timer.</summary>
    public void Advance(AgentContext context)
    {
        if (!_isRunning || !_hasChanged || _market.IsOpen)
        {
            return;
        }

        _hasChanged = false;
        if (_plan.Visits!.HasCalls)
        {
            _calls.CallForWaiting(context);
        }

        if (!_calls.IsCalling)
        {
            _market.OnChange(context, AllocationChange.Outdated);
        }
    }

    public IReadOnlyList<AgentId> ParticipantsFor(TaskSpec task) => _calls.CalledFor(Leg.IndexOf(task.Id));

    public TaskSpec Revise(AgentContext context, TaskSpec task, AgentId lastHolder, Reason reason)
    {
        int point = Leg.IndexOf(task.Id);
        if (lastHolder != AgentId.None && reason.Data is FlightReason why && PointRefusalReasons.IsFinal(why))
        {
            _book.Refuse(point, lastHolder, why);
        }

        _calls.End(point, isPutOff: _book.PutOff.Contains(point));
        _book.Enqueue(point);
        _hasChanged = true;
        return task;
    }

    public void Note(AgentId drone, Refuse refusal)
    {
        if (refusal.Reason.Data is FlightReason why && PointRefusalReasons.IsFinal(why)
            && _contracts.Find(refusal.Conversation.Task) is not null)
        {
            _book.Refuse(Leg.IndexOf(refusal.Conversation.Task), drone, why);
        }
    }

    public void OnAwarded(TaskId task, AgentId drone)
    {
        _calls.End(Leg.IndexOf(task));
        _book.Assign(Leg.IndexOf(task), drone);
        Teams.OnAwarded(Leg.IndexOf(task));
        _agenda.OnAwarded();
        _hasChanged = true;
    }

    public void OnPutOff(TaskId task)
    {
        _calls.End(Leg.IndexOf(task), isPutOff: true);
        _book.Postpone(Leg.IndexOf(task));
        _hasChanged = true;
    }

    public void OnClosed(TaskId task)
    {
        _calls.End(Leg.IndexOf(task));
        _book.Close(Leg.IndexOf(task));
        _hasChanged = true;
    }

    public void Hear(AgentContext context, AgentId drone, SessionReply reply)
    {
        if (_market.IsOpen)
        {
            _market.OnMessage(context, drone, reply);
        }

        _hasChanged |= !_market.IsOpen;
    }

    public void OnTimer(AgentContext context, SessionTimer timer)
    {
        _market.OnTimer(context, timer);
        _hasChanged |= !_market.IsOpen;
    }

    public void OnRestart() => _market.Discard();

    /// <summary>
    /// Offers points again when a drone returns or runs out of points: it may take a postponed point or another
    /// drone's.
    /// </summary>
    private void WatchDrones(AgentContext context)
    {
        AgentId[] able = [.. _fleet.FreeFor(Leg)];
        bool isBack = Array.Exists(able, drone => !_able.ContainsKey(drone));
        bool isIdle = Array.Exists(able, drone => _book.LoadOf(drone) == 0 && !_able.GetValueOrDefault(drone));
        _able.Clear();
        foreach (AgentId drone in able)
        {
            _able[drone] = _book.LoadOf(drone) == 0;
        }

        if (isBack || isIdle)
        {
            _book.EnqueueAll([.. _book.PutOff]);
            _agenda.OnDroneFree(context, isBack && isIdle);
        }
    }

    private FlightReason? WhyHopeless(int point)
    {
        IReadOnlyDictionary<AgentId, FlightReason> refusals = _book.RefusalsOf(point);
        if (refusals.Values.Count(PointRefusalReasons.IsFailure) >= MaxFailures)
        {
            return refusals.Values.First(PointRefusalReasons.IsFailure);
        }

        // A drone that is down at its start is waited for only by the points that need its skills. One that is down
        // in the air may be what blocks the point.
        bool isRefused = refusals.Values.Any(static reason => reason is not FlightReason.NoSkill);
        bool isBlocked = refusals.Values.Contains(new FlightReason.Unreachable());
        bool IsAwaited(AgentId drone) => isBlocked
            ? _fleet.IsAble(drone) || _fleet.IsAway(drone)
            : _fleet.MaySearch(drone) && !(isRefused && _fleet.IsParked(drone));
        if (_plan.DronesOf(Leg).Any(drone => IsAwaited(drone) && _book.MayTake(drone, point)))
        {
            return null;
        }

        IReadOnlyList<string> skills = Leg.Points[point].Skills;
        FlightReason? reason = refusals.Values.Where(static reason => reason is not FlightReason.NoSkill)
            .CountBy(static reason => reason).DefaultIfEmpty().MaxBy(static count => count.Value).Key;
        return reason is null && skills.Count > 0
            ? new FlightReason.NoDroneWithSkills(Leg.Group?.Name, string.Join(" and ", skills))
            : reason;
    }
}
