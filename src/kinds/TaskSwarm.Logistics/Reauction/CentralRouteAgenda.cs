using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Routing;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>A router plans the routes of all vehicles, which takes simulated time.</summary>
[FormerName("TaskSwarm.Logistics.Reauction.CentralRouteSession")]
internal class CentralRouteAgenda(FleetPlan plan, FleetState fleet) : RouteAgenda(plan, fleet)
{
    /// <summary>The limit on planning time during the day, in reply timeouts. Vehicles that must act sooner are
    /// excluded from the session.</summary>
    private const int DayThinkingReplies = 2;

    /// <summary>Limit on the effort of a session during the day.</summary>
    private const long DayEffort = 60_000;

    private const long RepeatedEffort = 200;

    /// <summary>A vehicle that refuses this many plans is left out of the session and keeps its route. Otherwise the
    /// session might never end.</summary>
    private const int MaxRefusals = 2;

    private readonly CentralRoutePlanner _planner = new();
    private readonly SortedDictionary<int, int> _refusals = [];
    private readonly SortedDictionary<int, int> _holders = [];

    /// <summary>Whether the only change since the last plan is that requests which fitted into no route were announced
    /// again.</summary>
    private bool _isRepeated;

    public override PlanNegotiation Negotiation => _planner;

    public override bool OnTimer(IMessage tag)
    {
        if (tag is not ThoughtTag thought || thought.At != _planner.Current)
        {
            return false;
        }

        _planner.SendRoutes();
        return true;
    }

    public override void Note(int agent, RoundReply reply)
    {
        if (reply is PlanAdopted { Taken: false })
        {
            _refusals[agent] = _refusals.GetValueOrDefault(agent) + 1;
        }
    }

    public override bool TryStep(AgentContext context, List<Decision> decisions)
    {
        if (!_planner.IsClosed)
        {
            PlanRoutes(context);
            return true;
        }

        if (_planner.IsAdopted || _planner.Holders.Count == 0)
        {
            return false;
        }

        // A route has changed meanwhile, so the plan was refused.
        decisions.AddRange(Result());
        _planner.Begin([.. Fleet.Available.Where(v => _refusals.GetValueOrDefault(v) < MaxRefusals)]);
        return true;
    }

    protected override bool TryBegin(AgentContext context, AllocationChange changes)
    {
        _isRepeated = _planner.IsAdopted
            && (changes & ~(AllocationChange.Again | AllocationChange.Awarded) & News) == 0
            && Fleet.Holdings.Of(Allotment.Nobody).ToArray().All(_planner.Unplaced.Contains);
        _refusals.Clear();
        _planner.Begin(Fleet.Available);
        return true;
    }

    protected override void Conclude(AgentContext context, List<Decision> decisions) => decisions.AddRange(Result());

    /// <summary>A planner that replaces the strategy's router for the given vehicles in this session; null to use the
    /// router.</summary>
    protected virtual Func<RoutingProblem, RoutingPlan>? PlannerFor(
        AgentContext context, IReadOnlyList<int> vehicles) => null;

    private void PlanRoutes(AgentContext context)
    {
        long now = context.Now.Micros;
        long reply = Plan.ContractNet.ReplyWithin.Micros;
        long step = Plan.ThinkingStep.Micros;
        (long from, long effort) = now < Plan.PlanningEndMicros
            ? (Plan.PlanningEndMicros, step == 0 ? long.MaxValue : (Plan.PlanningEndMicros - now) / step)
            : (now + (2 * DayThinkingReplies * reply),
                Math.Min(DayEffort, step == 0 ? DayEffort : DayThinkingReplies * reply / step));
        List<TransportRequest> open = OpenRequests();
        if (_isRepeated)
        {
            effort = Math.Min(effort, RepeatedEffort);
        }

        Func<RoutingProblem, RoutingPlan>? own = PlannerFor(context, [.. _planner.Reports.Keys]);
        RandomStream random = context.Stream(StreamPurposes.Market);
        if (_planner.Plan(Plan, open, from, effort, random, Fleet.IsDisrupted, own) is { } made)
        {
            context.Emit(new RoutesPlanned(open.Count, made.Unplaced.Count, made.Effort, made.Cost));

            // The built-in search overruns its effort limit by its last step. Cap the simulated time at the limit,
            // because the plan assumes that vehicles have their routes by then.
            long steps = Plan.Router is ITermsRouter || own is not null ? Math.Min(effort, made.Effort) : made.Effort;
            context.Schedule(new SimDuration(Math.Max(1, step * steps)), new ThoughtTag(_planner.Current));
        }
    }

    /// <summary>The requests that can be given to any vehicle; records their current holders.</summary>
    private List<TransportRequest> OpenRequests()
    {
        _holders.Clear();
        var open = new List<TransportRequest>();
        foreach ((TransportRequest request, int holder) in Fleet.Assignable)
        {
            if (holder == Allotment.Nobody && Plan.Kept.PinOf(request.Id) is not null
                && Fleet.OnlyVehicleFor(request.Id) is { } only && !_planner.Reports.ContainsKey(only))
            {
                // The request is pinned to a working vehicle that takes no part in this session.
                _holders[request.Id] = holder;
                _planner.Unplaced.Add(request.Id);
            }
            else if (holder == Allotment.Nobody || _planner.MayMove(holder, request.Id))
            {
                _holders[request.Id] = holder;
                open.Add(request);
            }
        }

        return open;
    }

    /// <summary>Awards reassigned requests to their new vehicles, and defers those that fit into no route.</summary>
    private IEnumerable<Decision> Result()
    {
        foreach ((int id, int held) in _holders)
        {
            bool isUnplaced = _planner.Unplaced.Contains(id);
            if (_planner.IsAdopted && _planner.Holders.TryGetValue(id, out int vehicle) && !isUnplaced)
            {
                if (vehicle != held)
                {
                    yield return Move(id, held, vehicle);
                }
            }
            else if (isUnplaced && held == Allotment.Nobody)
            {
                yield return new Decision.PutOff(new TaskId(id), WhyLeftOut(id, NoRoom));
            }
            else if (isUnplaced && _planner.IsAdopted && Fleet.IsHeldBy(id, held))
            {
                yield return new Decision.Reannounce(new TaskId(id), WhyLeftOut(id, NoRoom));
            }
        }
    }

    private sealed record ThoughtTag(RoundStep At) : IUnrecordedMessage, IStrategyPart;
}
