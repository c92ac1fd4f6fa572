namespace TaskSwarm.Logistics.Districts;

/// <summary>
/// The dispatcher of one district. It may call the vehicles of others, but awards only to its own: if a neighbour's
/// vehicle wins, the request passes to that neighbour. So no request or vehicle ever has two dispatchers.
/// </summary>
internal sealed class DistrictDispatcher : FleetDispatcher, IInitiatorHost, IDelegatingHost, IBidJudge
{
    private const int Neighbours = 2;

    /// <summary>Added to the bids from other districts, so that a tie passes nothing on.</summary>
    private const double Margin = 1e-6;

    private readonly ReliableChannel _channel;

    /// <summary>The district to which a request went last; its own for one that has come here.</summary>
    private readonly SortedDictionary<int, int> _passed = [];

    /// <summary>By request, how many other districts are called, where that is not the usual number.</summary>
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
        proposal.Cost + (Plan.Commands(FleetDirectory.IndexOf(bidder)) ? 0 : Margin);

    public bool PassesOn(AgentContext context, TaskSpec task, Bid winner)
    {
        int vehicle = FleetDirectory.IndexOf(winner.Bidder), district = Map.OfVehicle[vehicle];
        _reach.Remove(task.Id.Number);
        if (district == Plan.District)
        {
            return false;
        }

        string reason = $"passed on to {DistrictMap.NameOf(district)}, whose {Plan.Fleet[vehicle].Name} wins";
        (int announcements, int attempts) = ContractNet.Release(context, task.Id, reason);
        _channel.Send(context, Map.DispatcherOf(district), new Handover(task, announcements, attempts));
        _passed[task.Id.Number] = district;
        base.OnClosed(context, task, TaskState.Announced);
        return true;
    }

    /// <summary>A vehicle that was taken to have failed may still serve a request that has been passed on.</summary>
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

    /// <summary>A load stays in the district while the vehicle that has it aboard may come back. Bids for routes that
    /// are yet to be traded say little, so only vehicles are called then that would serve it alone for less.</summary>
    protected override IEnumerable<AgentId> OthersFor(AgentContext context, TaskSpec task)
    {
        bool IsUp(AgentId leader) => !context.World.HasLeft(leader) && context.World.DownSince(leader) == SimTime.Never;
        HashSet<int> asked = IsCarried(context, task) ? [] : [.. Enumerable.Range(0, Map.Count)
            .Where(d => d != Plan.District && IsUp(Map.DispatcherOf(d)))
            .OrderBy(d => Map.Centres[d].DistanceTo(task.Locations[^1]))
            .Take(_reach.GetValueOrDefault(task.Id.Number, Neighbours))];
        long Alone(AgentId vehicle) =>
            new Route(Plan.Fleet[FleetDirectory.IndexOf(vehicle)]).BestInsertion(Plan.Requests[task.Id.Number]).Cost;
        long? own = context.Now.Micros < Plan.PlanningEndMicros && !_reach.ContainsKey(task.Id.Number)
            ? Plan.Vehicles.Min(Alone)
            : null;
        return Map.OfVehicle.Index().Where(v => asked.Contains(v.Item)).Select(v => FleetDirectory.Vehicle(v.Index))
            .Where(vehicle => !context.World.HasLeft(vehicle) && (own is null || Alone(vehicle) < own));
    }

    protected override bool CallsFurther(AgentContext context, TaskSpec task)
    {
        _reach[task.Id.Number] = Map.Count;
        return ContractNet.CallAlso(task.Id, ParticipantsFor(context, task));
    }

    protected override void OnOtherMessage(AgentContext context, AgentId sender, IMessage message)
    {
        base.OnOtherMessage(context, sender, message);
        foreach (IMessage news in _channel.Receive(context, sender, message))
        {
            switch (news)
            {
                case Handover(var task, var announcements, var attempts):
                    (_passed[task.Id.Number], _reach[task.Id.Number]) = (Plan.District, 0);
                    ContractNet.Adopt(task, announcements, attempts);
                    AwaitCall(task.Id);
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

    /// <summary>The first dispatcher ends the run. It counts, since all may be idle while a request passes.</summary>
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

    private sealed record Handover(TaskSpec Task, int Announcements, int Attempts) : IUnrecordedMessage;

    private sealed record LateReport(AgentId By, InformDone Report) : IUnrecordedMessage;

    private sealed record Idle(int Closed) : IUnrecordedMessage;
}
