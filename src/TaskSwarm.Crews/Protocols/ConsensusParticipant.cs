using TaskSwarm.Crews.Agents;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Protocols;

/// <summary>
/// An agent's side of CBBA (Choi, Brunet and How, IEEE T-RO 25(4), 2009): in every round it extends its bundle and
/// sends its beliefs to its neighbours. It claims its bundle after 2 D rounds without a known change of beliefs, where
/// D is the diameter of the communication graph: D rounds for the last change to reach it, and D to confirm
/// convergence. If messages get lost, it continues until its neighbours have confirmed that change.
/// </summary>
internal sealed class ConsensusParticipant(WorkerAgent worker) : AllocationParticipant(worker)
{
    /// <summary>The extra rounds to wait for a silent neighbour.</summary>
    public const int GraceRounds = 8;

    /// <summary>
    /// For each neighbour that is considered up, the round of the last change that the neighbour has confirmed.
    /// </summary>
    private readonly SortedDictionary<int, int> _confirmed = [];

    /// <summary>The neighbour's update that last made this agent send <see cref="CallMissed"/>.</summary>
    private (int Epoch, int Round) _asked;

    private ConsensusCall? _call;
    private BidderState? _state;
    private IBundleConsensus? _bundle;
    private int _next;
    private int _lastChange;
    private bool _claimed;

    private CrewPlan Plan => Tasks.Plan;

    public override void OnStart(AgentContext context)
    {
        if (_call is not null && !_claimed)
        {
            ScheduleNextRound(context);
        }
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case ConsensusCall call when call.Epoch > (_call?.Epoch ?? 0):
                Begin(context, call);
                break;
            case ConsensusUpdate update when update.Epoch == _call?.Epoch:
                Hear(context, PlaceOf(sender), update);
                break;
            case ConsensusUpdate news when news.Epoch > (_call?.Epoch ?? 0) && (news.Epoch, news.Round) != _asked:
                _asked = (news.Epoch, news.Round);
                context.Send(DispatcherId, new CallMissed(news.Epoch));
                break;
            case MemberLost lost when lost.Epoch == _call?.Epoch:
                _bundle!.Forget(_call.BidderOf(lost.Member), context.Now);
                _confirmed.Remove(lost.Member);
                RecordChange(context, _next);
                break;
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is RoundTag round && round.Epoch == _call?.Epoch && round.Round == _next && !_claimed)
        {
            Take(context, _call, round.Round);
        }
    }

    private void Begin(AgentContext context, ConsensusCall call)
    {
        _call = call;
        _state = BidderState.Of(Worker, context, call.From, call.Tasks, []).AheadOfLessUrgent(Worker, context);
        _bundle = Plan.Strategies.CreateConsensus(Plan.Strategy.Name, call.BidderOf(Index), BundleLimit(call));
        for (int at = 0; at < call.Tasks.Count; at++)
        {
            _bundle.Offer(new TaskId(at));
        }

        _confirmed.Clear();
        foreach (int neighbour in CommunicationGraph.NeighboursOf(Plan.Links, call.Members, Index))
        {
            _confirmed[neighbour] = -1;
        }

        _claimed = false;
        ScheduleNextRound(context);

        // Counts the join as a change, so that an agent that joins late still bids before it claims.
        _lastChange = _next - 1;
    }

    /// <summary>L, the maximum bundle size: no more than the tasks on offer.</summary>
    private int BundleLimit(ConsensusCall call) => Math.Min(_state!.Self.MaxTasks, call.Tasks.Count);

    /// <summary>Schedules the next round.</summary>
    private void ScheduleNextRound(AgentContext context)
    {
        ConsensusCall call = _call!;
        long since = (context.Now - call.Begins).Micros;
        _next = since < 0 ? 1 : (int)(since / call.RoundLength.Micros) + 2;
        context.Schedule(call.StartOf(_next) - context.Now, new RoundTag(call.Epoch, _next));
    }

    private void Take(AgentContext context, ConsensusCall call, int round)
    {
        int grace = _confirmed.Values.All(known => known >= _lastChange) ? 0 : GraceRounds;
        if (round > _lastChange + (2 * call.Diameter) + grace || round > call.MostRounds)
        {
            Claim(context, call);
            return;
        }

        ScoreScale common = call.Common;
        var score = new PathScore(
            PathScoreBasis.Told(
                _state!.ToProblem(Tasks), common.Urgency, common.LeastCost, common.CostCeiling, common.Scale),
            0, _state.ReadyAt);

        // An agent that overstates its costs understates its gains.
        double factor = context.BidFactor;
        (double, int) Stated(IReadOnlyList<TaskId> path, TaskId task)
        {
            (double gain, int position) = score.Of(path, task);
            return (gain / factor, position);
        }

        if (_bundle!.Build(Stated))
        {
            _lastChange = Math.Max(_lastChange, round);
        }

        var update = new ConsensusUpdate(call.Epoch, round, _lastChange, _bundle.News(context.Now));
        IReadOnlyList<int> neighbours = CommunicationGraph.NeighboursOf(Plan.Links, call.Members, Index);
        context.Broadcast([.. neighbours.Select(AgentOf)], update);
        ScheduleNextRound(context);
    }

    private void Hear(AgentContext context, int neighbour, ConsensusUpdate update)
    {
        _confirmed[neighbour] = update.LastChange;
        bool changed = _bundle!.Hear(update.News);
        int round = changed ? Math.Max(update.Round, _next - 1) : 0;
        RecordChange(context, Math.Max(round, update.LastChange));
    }

    /// <summary>Records a change of beliefs. After the claim, it makes the agent resume the rounds.</summary>
    private void RecordChange(AgentContext context, int round)
    {
        if (round > _lastChange)
        {
            _lastChange = round;
            if (_claimed)
            {
                _claimed = false;
                ScheduleNextRound(context);
            }
        }
    }

    private void Claim(AgentContext context, ConsensusCall call)
    {
        _claimed = true;
        AllocationProblem problem = _state!.ToProblem(Tasks);
        var track = new AgentSchedule(problem, 0, problem.HasTravel);
        var bids = _bundle!.Beliefs.ToDictionary(b => b.Task.Number, b => b.Bid);
        ClaimedTask[] tasks =
        [
            .. _state.Schedule(problem, track, _bundle.Path)
                .Select(t => new ClaimedTask(call.Tasks[t.At].Task, bids[t.At], t.Start, t.End)),
        ];
        var claim = new ConsensusClaim(call.Epoch, _lastChange, BundleLimit(call), _bundle.RisingGains, tasks);
        context.Emit(new BundleClaimed(
            call.Epoch, claim.Rounds, claim.Limit, claim.RisingGains, [.. tasks.Select(t => t.Task)]));
        context.Send(DispatcherId, claim);
    }

    private sealed record RoundTag(int Epoch, int Round) : IMessage, IStrategyPart;
}
