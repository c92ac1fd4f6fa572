using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Districts;

/// <summary>The dispatcher of one district. It may ask other districts' vehicles for bids, but awards only to its own:
/// if another district's vehicle wins, the request is handed over to that district. So no request or vehicle ever has
/// two dispatchers.</summary>
internal sealed class DistrictDispatcher : FleetDispatcher, IInitiatorHost, IDelegatingHost, IBidJudge
{
    private const int Neighbours = 2;

    /// <summary>Added to bids from other districts, so that a tie does not cause a handover.</summary>
    private const double Margin = 1e-6;

    private readonly ReliableChannel _channel;

    /// <summary>By request: the district to which it was last handed over, or this district if it was handed over to
    /// here.</summary>
    private readonly SortedDictionary<int, int> _passed = [];

    /// <summary>By request: how many other districts are asked for bids, if not the default <see cref="Neighbours"/>.
    /// </summary>
    private readonly SortedDictionary<int, int> _reach = [];

    /// <summary>How many requests each dispatcher had closed when it was last known to be idle.</summary>
    private readonly SortedDictionary<AgentId, int> _idleAfter = [];
    private int _closed;

    public DistrictDispatcher(FleetPlan plan, IAwardRule rule)
        : base(plan, rule) => _channel = new(plan.ContractNet.ReplyWithin);

    public DistrictDispatcher(FleetPlan plan, IBatchRule batch)
        : base(plan, batch) => _channel = new(plan.ContractNet.ReplyWithin);

    private DistrictMap Map => Plan.Districts!;

    public double Weigh(AgentId bidder, Propose proposal) =>
        proposal.Cost + (Plan.Commands(FleetAgentIds.IndexOf(bidder)) ? 0 : Margin);

    public bool PassesOn(AgentContext context, TaskSpec task, Bid winner)
    {
        int vehicle = FleetAgentIds.IndexOf(winner.Bidder);
        int district = Map.OfVehicle[vehicle];
        _reach.Remove(task.Id.Number);
        if (district == Plan.District)
        {
            return false;
        }

        PassOn(context, task, vehicle, hasLoad: false);
        return true;
    }

    /// <summary>Forwards a late completion report to the district that now has the request. A vehicle that was wrongly
    /// suspected of failure may still serve a request after its handover.</summary>
    public void OnDoneAgain(AgentContext context, AgentId by, InformDone report)
    {
        if (_passed.TryGetValue(report.Conversation.Task.Number, out int district) && district != Plan.District)
        {
            _channel.Send(context, Map.DispatcherOf(district), new LateReport(by, report));
        }
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        _channel.OnRestart(context);
        base.OnRestart(context, restored);
    }

    /// <summary>The vehicles of the nearest other districts to ask for bids. During initial planning, bids say little
    /// because routes are still to be traded, so only vehicles are asked that would serve the request alone more
    /// cheaply than any vehicle of this district.</summary>
    protected override IEnumerable<AgentId> OthersFor(AgentContext context, TaskSpec task)
    {
        HashSet<int> asked = [.. Enumerable.Range(0, Map.Count)
            .Where(d => d != Plan.District)
            .OrderBy(d => Map.Centres[d].DistanceTo(task.Locations[^1]))
            .Take(_reach.GetValueOrDefault(task.Id.Number, Neighbours))];
        long Alone(AgentId vehicle) =>
            new Route(Plan.Fleet[FleetAgentIds.IndexOf(vehicle)]).BestInsertion(Plan.Requests[task.Id.Number]).Cost;
        long? own = context.Now.Micros < Plan.PlanningEndMicros && !_reach.ContainsKey(task.Id.Number)
            ? Plan.Vehicles.Min(Alone)
            : null;
        return Map.OfVehicle.Index().Where(v => asked.Contains(v.Item)).Select(v => FleetAgentIds.Vehicle(v.Index))
            .Where(vehicle => own is null || Alone(vehicle) < own);
    }

    protected override bool TryCallMoreVehicles(AgentContext context, TaskSpec task)
    {
        _reach[task.Id.Number] = Map.Count;
        return ContractNet.CallAlso(task.Id, ParticipantsFor(context, task));
    }

    /// <summary>Asks a request's current district to return the request to the vehicle that carries its load. A lost
    /// or ignored recall does no harm, since the vehicle reports the load again.</summary>
    protected override bool Recalls(AgentContext context, AgentId carrier, LoadAboard load)
    {
        int district = _passed.GetValueOrDefault(load.Request, Plan.District);
        if (district == Plan.District)
        {
            return false;
        }

        context.Send(Map.DispatcherOf(district), new Recall(carrier, load));
        return true;
    }

    protected override void CarryOut(AgentContext context, Decision decision)
    {
        if (decision is not Decision.Transfer(_, _, var to, _) || Plan.Commands(FleetAgentIds.IndexOf(to.Bidder)))
        {
            base.CarryOut(context, decision);
        }
        else if (ContractNet.Find(decision.Task) is { } task)
        {
            PassOn(context, task, FleetAgentIds.IndexOf(to.Bidder), hasLoad: true);
        }
    }

    protected override void OnOtherMessage(AgentContext context, AgentId sender, IMessage message)
    {
        base.OnOtherMessage(context, sender, message);
        if (message is Recall recall && !Recalls(context, recall.Carrier, recall.Load))
        {
            GiveBack(context, recall.Carrier, recall.Load);
        }

        foreach (IMessage news in _channel.Receive(context, sender, message))
        {
            switch (news)
            {
                case Handover(var task, var announcements, var attempts, var carrier, var award):
                    _passed[task.Id.Number] = Plan.District;
                    _reach[task.Id.Number] = 0;
                    ContractNet.Adopt(task, announcements, attempts);
                    AwaitCall(task.Id);
                    Fleet.RecordLoads(carrier, carrier == Allotment.Nobody ? [] : [new(task.Id.Number, award)]);
                    break;
                case LateReport late:
                    ContractNet.OnRelayed(context, late.By, late.Report);
                    break;
                case Idle idle:
                    _idleAfter[sender] = idle.Closed;
                    break;
            }
        }
    }

    protected override void OnOtherTimer(AgentContext context, IMessage tag)
    {
        base.OnOtherTimer(context, tag);
        _channel.Receive(context, context.Self, tag);
    }

    protected override void OnClosed(AgentContext context, TaskSpec task, TaskState final)
    {
        base.OnClosed(context, task, final);
        _closed++;
    }

    /// <summary>Reports the number of closed requests to the first dispatcher, which ends the run once all requests are
    /// closed. Idleness alone is not enough: all dispatchers may be idle while a handover is in transit.</summary>
    protected override void OnIdle(AgentContext context)
    {
        if (Plan.District > 0 && _idleAfter.GetValueOrDefault(context.Self) < _closed)
        {
            _channel.Send(context, Map.DispatcherOf(0), new Idle(_closed));
        }

        _idleAfter[context.Self] = _closed;
        if (_idleAfter.Values.Sum() == Plan.Requests.Count)
        {
            base.OnIdle(context);
        }
    }

    private void PassOn(AgentContext context, TaskSpec task, int vehicle, bool hasLoad)
    {
        int district = _passed[task.Id.Number] = Map.OfVehicle[vehicle];
        var reason = new FleetReason.PassedOn(DistrictMap.NameOf(district), Plan.Fleet[vehicle].Name, hasLoad);
        (int carrier, int award) = Fleet.LastCarrierOf(task.Id.Number);
        (int announcements, int attempts) = ContractNet.Release(context, task.Id, reason);
        _channel.Send(context, Map.DispatcherOf(district), new Handover(task, announcements, attempts, carrier, award));
        base.OnClosed(context, task, TaskState.Announced);
    }

    /// <summary>Hands a request back to the district of its recovered carrier, unless another vehicle has fetched the
    /// load.</summary>
    private void GiveBack(AgentContext context, AgentId carrier, LoadAboard load)
    {
        var task = new TaskId(load.Request);
        int vehicle = FleetAgentIds.IndexOf(carrier);
        if (!ContractNet.Knows(task) || Plan.Commands(vehicle) || IsNegotiating(context))
        {
            return;
        }

        Fleet.RecordLoads(vehicle, [load]);
        AgentId holder = ContractNet.HolderOf(task);
        var back = new Decision.Transfer(task, holder, new Bid(carrier, 0), new FleetReason.VehicleBack())
        {
            IsReturned = true,
        };
        if (!Fleet.IsAboard(carrier, load.Request))
        {
            context.Send(carrier, new LoadIsGone(load.Request));
        }
        else if (holder == AgentId.None)
        {
            CarryOut(context, back);
        }
        else
        {
            ContractNet.AskBack(context, task, back.Reason, back);
        }
    }

    private sealed record Handover(TaskSpec Task, int Announcements, int Attempts, int Carrier, int CarrierAttempt)
        : IUnrecordedMessage;

    private sealed record Recall(AgentId Carrier, LoadAboard Load) : IUnrecordedMessage;

    private sealed record LateReport(AgentId By, InformDone Report) : IUnrecordedMessage;

    private sealed record Idle(int Closed) : IUnrecordedMessage;
}
