using TaskSwarm.Futures;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Reauction;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Futures;

/// <summary>A vehicle asks the dispatcher whether to leave its depot, or whether to drive home after its last stop.
/// </summary>
internal sealed record ReadyToLeave : IMessage;

/// <summary>The dispatcher's advice to a vehicle to stay or to leave; it is valid until a time in microseconds.
/// </summary>
internal sealed record DepartureAdvice(bool Stays, long Until) : IMessage;

/// <summary>The dispatcher holds a request back for a later tour. <c>Votes</c> is the number of sampled futures in
/// which the request leaves later.</summary>
internal sealed record OrderHeld(int Request, int Votes, int Futures) : DomainEvent, IExplainedEvent
{
    public EventExplanation Explain()
    {
        var order = new TaskId(Request);
        string why = 2 * Votes > Futures
            ? Invariant($"for orders to come: that is cheaper in {Votes} of {Futures} futures")
            : "with the other orders of its tour, which can still wait";
        return EventExplanation.Of(ExplanationKind.Plan, order, $"holds {order} back {why}");
    }
}

/// <summary>Central planning for a dispatcher with an <see cref="Outlook"/>. When a vehicle is ready to leave, the
/// session plans routes for sampled futures, and advises each standing vehicle to leave or to stay. A held request
/// always stays in some route, so its vehicle knows the latest departure, and leaves by then even without advice.
/// </summary>
[FormerName("TaskSwarm.Logistics.Futures.FuturesSession")]
internal sealed class FuturesAgenda(FleetPlan plan, FleetState fleet, Outlook outlook)
    : CentralRouteAgenda(plan, fleet)
{
    /// <summary>The search effort of one decision, as a share of the scenario's effort; small, because a day has some
    /// hundred decisions. It grows in proportion to the known requests above <see cref="UsualRequests"/>.</summary>
    private const double EffortOfDecision = 0.012;
    private const double UsualRequests = 50;

    private readonly SortedSet<int> _asking = [];
    private readonly SortedDictionary<int, DepartureAdvice> _advice = [];

    /// <summary>The requests that the last agreed decision held back; <c>_holding</c> has those of the pending
    /// decision.</summary>
    private readonly SortedSet<int> _held = [];
    private readonly List<OrderHeld> _holding = [];
    private SimTime _advisedAt;
    private bool _isDecided;

    protected override bool HasWork => base.HasWork || _asking.Count > 0;

    /// <summary>Records a vehicle's <see cref="ReadyToLeave"/> question.</summary>
    /// <returns>False if the question is already pending, or was just answered and has crossed with the advice.
    /// </returns>
    public bool Hear(AgentContext context, int vehicle)
    {
        bool isAnswered = !_isDecided && _advice.ContainsKey(vehicle)
            && context.Now - _advisedAt <= Plan.ContractNet.ReplyWithin;
        return !isAnswered && _asking.Add(vehicle);
    }

    protected override Func<RoutingProblem, RoutingPlan>? PlannerFor(AgentContext context, IReadOnlyList<int> vehicles)
    {
        // A vehicle that does not take part in this planning round is about to leave anyway, so it gets no advice.
        _asking.IntersectWith(vehicles);
        _isDecided = false;
        return _asking.Count == 0 ? null : problem => Decide(context, problem, vehicles);
    }

    protected override void Conclude(AgentContext context, List<Decision> decisions)
    {
        base.Conclude(context, decisions);
        if (!_isDecided)
        {
            return;
        }

        foreach ((int vehicle, DepartureAdvice advice) in _advice)
        {
            context.Send(FleetAgentIds.Vehicle(vehicle), advice);
        }

        foreach (OrderHeld held in _holding.Where(held => !_held.Contains(held.Request)))
        {
            context.Emit(held);
        }

        _held.Clear();
        _held.UnionWith(_holding.Select(held => held.Request));
        _asking.ExceptWith(_advice.Keys);
        _advisedAt = context.Now;
        _isDecided = false;
    }

    private RoutingPlan Decide(AgentContext context, RoutingProblem problem, IReadOnlyList<int> vehicles)
    {
        long now = context.Now.Micros;
        long until = now + outlook.Step;
        TransportRequest[] candidates = outlook.After(now);
        var futures = new SampledFutures(random => outlook.Draw(candidates, random))
        {
            Effort = outlook.Effort * EffortOfDecision * Math.Max(1, problem.Requests.Count / UsualRequests),
            Terms = Plan.Terms,
        };
        RandomStream stream = context.Stream(StreamPurposes.Market);
        DispatchPlan decided = candidates.Length == 0
            ? DispatchPlan.Without(Route(problem, stream))
            : futures.Decide(problem, until + outlook.Reserve, stream);

        _advice.Clear();
        _holding.Clear();
        foreach ((int index, VehicleState state) in problem.Vehicles.Index())
        {
            bool isReady = state.Start.InDepot && state.Start.Time < until;
            if ((isReady && decided.Plan.Routes[index].Count > 0) || _asking.Contains(vehicles[index]))
            {
                _advice[vehicles[index]] = new DepartureAdvice(decided.Stays[index], until);
            }
        }

        foreach ((int index, TransportRequest request) in problem.Requests.Index().Where(r => Waits(r.Index)))
        {
            _holding.Add(new OrderHeld(request.Id, decided.VotesToWait[index], decided.Futures));
        }

        _isDecided = true;
        return decided.Plan;

        // A request is held if its vehicle stays in the depot, or leaves for another tour first.
        bool Waits(int request) => decided.Plan.Carriers[request] is >= 0 and int carrier
            && problem.Vehicles[carrier].Start.InDepot && _advice.ContainsKey(vehicles[carrier])
            && (decided.Stays[carrier] || (2 * decided.VotesToWait[request] > decided.Futures
                && !DispatchChoices.FirstTourOf(decided.Plan, carrier).Contains(problem.Requests[request].Id)));
    }

    private RoutingPlan Route(RoutingProblem problem, RandomStream random) =>
        new FallbackRoutePlanner(Plan.Strategy, outlook.Effort).Plan(problem, Plan.Terms, showsProgress: false, random);
}
