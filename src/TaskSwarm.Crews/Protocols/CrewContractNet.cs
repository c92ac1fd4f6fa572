using TaskSwarm.Crews.Lots;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Crews.Protocols;

/// <summary>
/// The contract net of a crew: calls for proposals in the <see cref="TaskAnnouncementOrder"/>, as many at once as it
/// takes to keep up with the tasks. When no calls are left, held tasks are auctioned again, by bids
/// (<see cref="CrewMarkets"/>) or by a central search (<see cref="Reauction"/>); new calls take precedence.
/// </summary>
[FormerName("TaskSwarm.Crews.Protocols.SequentialContractNet")]
internal sealed class CrewContractNet : AllocationInitiator
{
    /// <summary>Changes that abort a re-auction and trigger new calls.</summary>
    private const AllocationChange Urgent =
        AllocationChange.NewTasks | AllocationChange.Lost | AllocationChange.Back | AllocationChange.Outdated;

    /// <summary>The share of the time until the opening that calls may take; the rest is for the re-auction.</summary>
    private const double PlanningShare = 0.8;

    /// <summary>Caps <see cref="TasksPerRoundTrip"/> for tasks that take almost no time.</summary>
    private const double MaxTasksPerSlot = 8;

    private readonly ReauctionInterval _interval;
    private readonly Reauction _reauction;
    private readonly CrewMarkets _agenda;
    private readonly MarketSession _market;
    private readonly Recall _recall;

    [Transient]
    private readonly int _slots;
    [Transient]
    private TaskAnnouncementOrder? _order;
    private bool _mayGain;
    private int _lastCalled;

    public CrewContractNet(CrewState crew, ContractNetInitiator contractNet)
        : base(crew, contractNet)
    {
        _interval = new ReauctionInterval(crew);
        _reauction = new Reauction(crew, _interval);
        _agenda = new CrewMarkets(crew, _interval);
        _market = new MarketSession(_agenda, new DispatcherSessionLink(
            CrewAgents.AgentOf, CrewAgents.PlaceOf, Plan.ContractNet.ReplyWithin, Plan.TalkTime));
        _recall = new Recall(crew, contractNet);
        _slots = (int)Math.Min(int.MaxValue, Plan.Whole.Agents.Sum(agent => (long)agent.Slots));
    }

    public override bool IsInSession => _market.IsOpen;

    private TaskAnnouncementOrder Order => _order ??= new TaskAnnouncementOrder(Crew);

    /// <summary>How many tasks the crew can take in a round trip: one for each slot, or more if they are shorter.
    /// </summary>
    private int TasksPerRoundTrip =>
        (int)(_slots * Math.Clamp(2 * Plan.Latency.Seconds / Crew.Tasks.Objective.MeanSeconds, 1, MaxTasksPerSlot));

    public override IReadOnlyList<Decision> OnChange(AgentContext context, AllocationChange changes)
    {
        bool isUrgent = (changes & Urgent) != 0;
        _mayGain |= isUrgent || (changes & AllocationChange.Awarded) != 0;
        _interval.Note(changes);

        // Awards made by an external rule, such as a Python function, are never recalled.
        if (!_reauction.IsEnabled && !context.HasOutsideAwards)
        {
            _recall.Note(context, changes);
        }

        if (!isUrgent && (_reauction.IsOpen || _market.IsOpen))
        {
            return [];
        }

        if (_market.IsOpen)
        {
            _agenda.OnAborted(context.Now);
        }

        _reauction.Reset();
        _market.Abort();
        return Advance(context);
    }

    public override IReadOnlyList<Decision> OnMessage(AgentContext context, AgentId sender, IMessage message) =>
        (_market.IsOpen
            ? Ended(context, _market.OnMessage(context, sender, message))
            : _reauction.OnMessage(context, sender, message)) is { } moves ? Apply(context, moves) : [];

    public override IReadOnlyList<Decision> OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is Recall.WakeTag)
        {
            return OnChange(context, AllocationChange.None);
        }

        bool wasOpen = _market.IsOpen;
        IReadOnlyList<Decision> agreed = _market.OnTimer(context, tag);
        return (wasOpen ? Ended(context, agreed) : _reauction.OnTimer(context, tag)) is { } moves
            ? Apply(context, moves)
            : [];
    }

    public override void OnRestart()
    {
        _recall.OnRestart();
        _market.OnRestart();
    }

    /// <summary>Sends the market's next calls; once its session is over, returns what it has agreed on.</summary>
    private IReadOnlyList<Decision>? Ended(AgentContext context, IReadOnlyList<Decision> agreed)
    {
        _market.SendCalls(context);
        if (_market.IsOpen)
        {
            return null;
        }

        _mayGain |= _agenda.IsUnfinished;
        return agreed;
    }

    /// <summary>The moves of a re-auction; if there are none, continues with the calls.</summary>
    private IReadOnlyList<Decision> Apply(AgentContext context, IReadOnlyList<Decision> moves)
    {
        QueueChanges.Report(context, Crew, moves);
        return moves.Count > 0 ? moves : Advance(context);
    }

    private Decision[] Advance(AgentContext context)
    {
        if (_recall.Collect(context))
        {
            return [];
        }

        if (Order.First(IsWaiting) is int first)
        {
            if ((ContractNet.IsCalling ? NextBesideOthers(context, first) : first) is not int next)
            {
                return [];
            }

            _lastCalled = next;
            return [new Decision.Call(new TaskId(next))];
        }

        if (_mayGain && !ContractNet.IsCalling)
        {
            _mayGain = false;
            OpenReauction(context);
        }

        return [];
    }

    private void OpenReauction(AgentContext context)
    {
        if (_reauction.IsEnabled && Plan.ReauctionsByBids)
        {
            _market.OnChange(context, AllocationChange.None);
            _market.SendCalls(context);
        }
        else
        {
            _reauction.Open(context);
        }
    }

    private bool IsWaiting(int task) => ContractNet.IsWaiting(new TaskId(task));

    /// <summary>The task to call for while other calls are pending; null if no further call should start now.</summary>
    private int? NextBesideOthers(AgentContext context, int first)
    {
        // No concurrent calls for teams, which need valid bids of several agents at once, or with an external award
        // rule, which must see only real bids and no forecasts.
        if (Crew.Tasks[first].IsCoalition || Crew.Tasks[_lastCalled].IsCoalition || context.HasOutsideAwards)
        {
            return null;
        }

        int? next = ContractNet.HasRoomForCall(TasksPerRoundTrip) ? first : FirstForUnaskedAgent();
        return next is not null && WouldFallBehind(context.Now) ? next : null;
    }

    /// <summary>
    /// A task for an agent that has more slots than pending calls that it can serve. Otherwise a burst of tasks for one
    /// pool of agents would keep all other pools idle.
    /// </summary>
    private int? FirstForUnaskedAgent()
    {
        if (!Order.HasSeveralPools || !ContractNet.HasRoomOnLink)
        {
            return null;
        }

        Dictionary<int, bool> known = [];
        bool IsAsked(int agent) => known.GetOrAdd(agent, _ => ContractNet.CalledTasks
            .Where(task => Crew.Tasks.CanDo(agent, task.Number)).Skip(Plan.Whole.Agents[agent].Slots - 1).Any());
        int[] heads = [.. Order.FirstOfEachPool(IsWaiting).Where(task => !Crew.Tasks[task].IsCoalition)];
        int at = Array.FindIndex(
            heads, task => !Crew.Tasks.Abilities.ExamplesFor(Crew.Tasks.WholeOf(task)).All(IsAsked));
        return at < 0 ? null : heads[at];
    }

    /// <summary>
    /// Whether an open task would be delayed at the current number of concurrent calls. If not, fewer calls are better:
    /// they keep their order, and fewer bids become stale.
    /// </summary>
    private bool WouldFallBehind(SimTime now)
    {
        IReadOnlyCollection<int> open = Crew.In(TaskPhase.Open);
        double each = Math.Max(Plan.Latency.Seconds * 2, ContractNet.CallTimeAt(now).Seconds);
        double needed = each * open.Count / ContractNet.CallCount;
        double delay = needed - (PlanningShare * Math.Max(0, (Plan.Opening - now).Seconds));
        return delay > 0 && open.Any(task => delay > ConcurrentCalls.Negligible * Crew.MeanSecondsOf(task));
    }
}
