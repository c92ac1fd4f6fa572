using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>
/// Runs a search. Drones bid for the first strip of each route; after that, only the winner is asked for the route's
/// next strips. The part of a strip that a drone's last report shows as unseen is announced again. A reported find
/// creates tasks for other drones to visit the target. A drone keeps its route while it gets a fresh battery, unless
/// another drone would finish it sooner.
/// </summary>
internal sealed class SearchControl(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts) : ILegControl
{
    /// <summary>A task is given up after this many reports that it is unreachable.</summary>
    private const int MaxFailures = 2;

    /// <summary>
    /// Timing routes with pad stops is expensive, so idle drones are offered part of a route only this often.
    /// </summary>
    private static readonly SimDuration DivideEvery = SimDuration.FromMillis(10_000);

    private readonly Dictionary<int, AgentId> _finders = [];
    private readonly Dictionary<TaskId, int> _failures = [];

    /// <summary>For each task, the drones that cannot reach it from any pad.</summary>
    private readonly Dictionary<TaskId, SortedSet<AgentId>> _beyond = [];

    /// <summary>
    /// The drone that each called task is intended for. At a crowded launch site that is seldom the nearest drone.
    /// </summary>
    private readonly Dictionary<TaskId, AgentId> _meantFor = [];

    /// <summary>
    /// The tasks with a call for proposals since their last award. A second call goes to the nearest drones.
    /// </summary>
    private readonly SortedSet<TaskId> _called = [];

    /// <summary>
    /// The drones whose user-defined bid function has refused a task since their last award. They are sent home, since
    /// hovering would drain the battery that such a function usually wants to save.
    /// </summary>
    private readonly SortedSet<AgentId> _declining = [];

    /// <summary>
    /// The tasks before which a pad stop has been advised. The advice is sent once; if it is lost, the drone flies on.
    /// </summary>
    private readonly SortedSet<TaskId> _advised = [];
    private RouteBook _book = new();

    /// <summary>The drones that got no task in the last round of calls.</summary>
    private readonly SortedSet<AgentId> _idle = [];
    /// <summary>Whether a visit has taken a drone off its route since the routes were planned.</summary>
    private bool _isDiverted;

    private int _leg;
    private SimTime _nextDivision;

    /// <summary>When the last task was closed; the leg waits for reports that are under way.</summary>
    private SimTime _idleSince;

    private SearchLeg Leg => (SearchLeg)plan.Legs[_leg];

    private IReadOnlyList<AgentId> Drones => plan.DronesOf(Leg);

    private IEnumerable<AgentId> Free => fleet.FreeFor(Leg);

    private IEnumerable<TaskSpec> Open => contracts.OpenTasks.Where(Leg.Has);

    private IEnumerable<TaskSpec> Waiting => contracts.WaitingTasks.Where(Leg.Has);

    private bool IsCalling => contracts.IsCalling && Open.Any(task =>
        contracts.HolderOf(task.Id) == AgentId.None && !contracts.IsWaiting(task.Id) && !contracts.IsPutOff(task.Id));

    public IReadOnlyList<TaskSpec> Begin(AgentContext context, MissionLeg leg)
    {
        _leg = leg.Number;
        _idleSince = SimTime.Never;
        _declining.Clear();
        _idle.Clear();
        _beyond.Clear();
        _book = new RouteBook();
        _book.Begin(Leg.Survey);
        context.Emit(new LegBegan(_leg, leg.Name, 0));
        return [.. Leg.StripTasks(context.Now)];
    }

    public bool Proceed(AgentContext context)
    {
        CallToFinds(context, Leg);
        bool hasSensors = Drones.Any(drone => Leg.IsEquipped(drone.Index) && fleet.MaySearch(drone));
        foreach (TaskSpec task in Waiting.ToArray())
        {
            FlightReason? why = null;
            if (_failures.GetValueOrDefault(task.Id) >= MaxFailures)
            {
                why = new FlightReason.Unreachable();
            }
            else if (!hasSensors && Leg.IsStrip(task.Id))
            {
                why = new FlightReason.NoSensorLeft();
            }
            else if (_beyond.ContainsKey(task.Id) && !Drones.Any(d => CanDo(d, task.Id) && fleet.MaySearch(d)))
            {
                why = new FlightReason.BeyondPads();
            }

            if (why is not null)
            {
                contracts.Abandon(context, task.Id, why);
            }
        }

        if (!IsCalling)
        {
            Tender(context);
        }

        _idleSince = Open.Any() ? SimTime.Never : SimTime.Min(_idleSince, context.Now);
        return _idleSince < SimTime.Never && context.Now - _idleSince > plan.Control.Beacon + plan.TalkTime;
    }

    public IReadOnlyList<AgentId> ParticipantsFor(TaskSpec task)
    {
        IEnumerable<AgentId> able = Free.Where(drone => CanDo(drone, task.Id));
        bool isFirstCall = _called.Add(task.Id);
        if (!_meantFor.Remove(task.Id, out AgentId meant))
        {
            return fleet.Nearest(able, task);
        }

        if (isFirstCall && Leg.HasRoutes && Leg.IsStrip(task.Id))
        {
            bool isOwnGap = _book.LastOf(meant) == Leg.IndexOf(task.Id);
            able = able.Where(drone => !isOwnGap && IsRival(drone, meant));
        }

        return [.. fleet.Nearest(able, task).Union([meant]).Order()];
    }

    public void OnAwarded(TaskId task, AgentId drone)
    {
        _called.Remove(task);
        _declining.Remove(drone);
        _idle.Remove(drone);
        if (plan.LegOf(task) is SearchLeg leg && leg.IsStrip(task))
        {
            if (plan.HasPads)
            {
                _book.Detach(leg.IndexOf(task), drone, fleet.IsAway);
            }

            _book.OnAwarded(leg.IndexOf(task), drone);
        }
        else
        {
            _isDiverted |= plan.LegOf(task) is SearchLeg;
        }
    }

    /// <summary>Whether a drone should fly home already. It is still called if work turns up.</summary>
    public bool IsDismissed(AgentId drone) =>
        (_idle.Contains(drone) || _declining.Contains(drone)) && Leg.HasRoutes && Leg.EndsAtHome(plan);

    public void Note(AgentId drone, Refuse refusal)
    {
        if (refusal is { Reason.Data: FlightReason.BeyondPads, Conversation.Task: var task })
        {
            _beyond.TryAdd(task, []);
            _beyond[task].Add(drone);
        }
        else if (refusal.Reason.Data is FlightReason.NeedsBattery)
        {
            _called.Remove(refusal.Conversation.Task);
        }
        else if (OutsideRules.IsDeclined(refusal.Reason) && plan.LegOf(refusal.Conversation.Task) is SearchLeg)
        {
            _declining.Add(drone);
        }
    }

    public TaskSpec Revise(AgentContext context, TaskSpec task, AgentId lastHolder, Reason reason)
    {
        if (lastHolder != AgentId.None && reason.Data is FlightReason.Unreachable)
        {
            _failures[task.Id] = _failures.GetValueOrDefault(task.Id) + 1;
        }

        return lastHolder != AgentId.None && fleet.ReportOf(lastHolder)?.Rest is { } rest && rest.Task == task.Id
            && rest.From.DistanceTo(rest.To) < task.Locations[0].DistanceTo(task.Locations[^1])
                ? task with { Locations = [rest.From, rest.To] }
                : task;
    }

    private bool CanDo(AgentId drone, TaskId task) => (!Leg.IsStrip(task) || Leg.IsEquipped(drone.Index))
        && _beyond.GetValueOrDefault(task)?.Contains(drone) != true;

    /// <summary>
    /// Whether a drone may bid for a strip intended for another. Neither may have a route in progress, and for a first
    /// route both must be of one type and start from one site.
    /// </summary>
    private bool IsRival(AgentId drone, AgentId meant) => !HasRoute(drone) && !HasRoute(meant)
        && (HasBegun(meant) || (plan.TypeOf(drone.Index) == plan.TypeOf(meant.Index)
            && plan.Pads[drone.Index].DistanceTo(plan.Pads[meant.Index]) <= 2 * plan.SiteRadius));

    private bool HasBegun(AgentId drone) => _book.LastOf(drone) >= 0;

    private bool HasRoute(AgentId drone) => HasBegun(drone) && _book.NextOf(drone) is >= 0 and int next
        && contracts.Find(Leg.TaskOf(next)) is not null && fleet.HolderOf(Leg.TaskOf(next)) == AgentId.None;

    /// <summary>
    /// Whether to replan the routes. There is no need if drones only swapped routes at the start. If the strips are
    /// closer than the separation, each drone keeps its own block of strips.
    /// </summary>
    private bool NeedsNewRoutes(UnflownSearchRoutes routes) =>
        Leg.HasRoutes && _beyond.Count == 0 && (_isDiverted || routes.Unclaimed.Length > 0)
        && Leg.Spacing >= Margins.Separation(plan) && Free.Any(HasBegun);

    private void Tender(AgentContext context)
    {
        bool IsClear(TaskSpec task) => fleet.Links.KeptFor(task.Id) is not AgentId former || fleet.IsFree(former);
        bool divides = !plan.HasPads || context.Now >= _nextDivision
            || Free.Any(drone => !HasRoute(drone) && !_idle.Contains(drone));
        _nextDivision = divides ? context.Now + DivideEvery : _nextDivision;
        _idle.UnionWith(Free.Where(drone => !HasRoute(drone)));
        if (!Free.Any() || Waiting.Where(IsClear).ToArray() is not [_, ..] waiting)
        {
            return;
        }

        var lanes = new BusyStripTracker(Leg, plan.Guard?.Separation ?? 0);
        Dictionary<AgentId, TaskSpec> tasks = [];
        foreach (TaskSpec held in Open.Where(task => fleet.HolderOf(task.Id) != AgentId.None))
        {
            lanes.Add(held.Id);
            tasks[fleet.HolderOf(held.Id)] = held;
        }

        // A strip refused because of a low battery is not offered for a while, but stays in its route.
        TaskSpec[] open = plan.HasPads && Leg.HasRoutes
            ? [.. Open.Where(task => fleet.HolderOf(task.Id) == AgentId.None && IsClear(task))]
            : waiting;
        HashSet<TaskId> callable = [.. waiting.Select(task => task.Id)];
        UnflownSearchRoutes Left() =>
            new(plan, Leg, fleet, open, _book, CanDo) { Held = tasks, Now = context.Now, Divides = divides };
        UnflownSearchRoutes routes = Left();
        if (NeedsNewRoutes(routes))
        {
            _isDiverted = false;
            routes.Replan();
            routes = Left();
        }

        var selector = new SearchTaskSelector(plan, Leg, fleet, routes, CanDo, lanes);
        foreach ((TaskId task, AgentId drone) in selector.Choose())
        {
            if (!callable.Contains(task))
            {
                continue;
            }

            if (routes.AdviceFor(drone, task) is { } advice)
            {
                bool stops = advice.StopsFirst && _advised.Add(task);
                context.Send(drone, advice with { StopsFirst = stops });
                if (stops)
                {
                    continue;
                }
            }

            if (Leg.HasRoutes || plan.HasPads || plan.Types.Count > 1)
            {
                _meantFor[task] = drone;
            }

            _idle.Remove(drone);
            contracts.CallFor(context, task);
        }
    }

    private void CallToFinds(AgentContext context, SearchLeg search)
    {
        foreach (AgentId drone in Drones)
        {
            foreach (int target in (fleet.ReportOf(drone)?.Found ?? []).Where(t => _finders.TryAdd(t, drone)))
            {
                foreach (TaskSpec visit in search.VisitsTo(plan, target, context.Now))
                {
                    contracts.Announce(context, visit);
                }
            }
        }
    }
}
