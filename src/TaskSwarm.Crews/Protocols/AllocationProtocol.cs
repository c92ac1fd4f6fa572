using TaskSwarm.Crews.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Protocols;

/// <summary>The dispatcher's side of an allocation protocol; each family of strategies has one.</summary>
internal abstract class AllocationInitiator(CrewState crew, ContractNetInitiator contractNet) : IAllocationProtocol
{
    /// <summary>Whether workers are bidding on the queues as they were when the session opened.</summary>
    public virtual bool IsInSession => false;

    public virtual bool IsReady(AgentContext context) => true;

    protected CrewState Crew => crew;

    protected CrewPlan Plan => crew.Plan;

    protected ContractNetInitiator ContractNet => contractNet;

    /// <summary>Creates the initiator for the plan's strategy. New families are added here.</summary>
    public static AllocationInitiator For(CrewState crew, ContractNetInitiator contractNet) =>
        crew.Plan.Strategy.Family switch
        {
            StrategyFamily.ContractNet => new CrewContractNet(crew, contractNet),
            StrategyFamily.Auction => new AuctionInitiator(crew, contractNet),
            StrategyFamily.Consensus => new ConsensusInitiator(crew, contractNet),
            _ => new CentralPlanner(crew, contractNet),
        };

    /// <summary>The award rule; unused by strategies that award directly, without calls for proposals.</summary>
    public static IAwardRule AwardRuleFor(CrewPlan plan) => plan.Strategy.Family == StrategyFamily.ContractNet
        ? plan.Strategies.CreateAwardRule(plan.Strategy.Name, plan.Options)
        : new LowestCost();

    public abstract IReadOnlyList<Decision> OnChange(AgentContext context, AllocationChange changes);

    public virtual IReadOnlyList<Decision> OnMessage(AgentContext context, AgentId sender, IMessage message) => [];

    public abstract IReadOnlyList<Decision> OnTimer(AgentContext context, IMessage tag);

    public virtual void OnRestart()
    {
    }

    public virtual void OnDone(int task)
    {
    }

    protected bool IsPutOff(int task) => contractNet.IsPutOff(new TaskId(task));

    /// <summary>Postpones those of the tasks that are open, since no agent can take them now.</summary>
    protected IEnumerable<Decision> PutOff(IEnumerable<int> tasks, Reason reason) => tasks
        .Where(t => crew[t].Phase == TaskPhase.Open).Select(t => new Decision.PutOff(new TaskId(t), reason));

    protected OfferedTask Offered(int task) => new(task, crew.TermsOf(task));

    protected PlannedAward AwardOf(int task, int agent, SimTime start, SimTime end) =>
        new(new TaskId(task), [agent], new QueuePosition(start, end, crew.Tasks.RankOf(task)));
}

/// <summary>An agent's side of the protocol; receives what no other part of the agent handles.</summary>
internal abstract class AllocationParticipant(WorkerAgent worker) : IStrategyPart
{
    protected WorkerAgent Worker => worker;

    protected CrewTaskTable Tasks => worker.Member.Tasks;

    protected int Index => worker.Member.Index;

    /// <summary>The participant for the plan's strategy; null if it needs none.</summary>
    public static AllocationParticipant? For(WorkerAgent worker) => worker.Member.Plan.Strategy.Family switch
    {
        StrategyFamily.ContractNet => new ReauctionParticipant(worker),
        StrategyFamily.Auction => new AuctionParticipant(worker),
        StrategyFamily.Consensus => new ConsensusParticipant(worker),
        _ => null,
    };

    /// <summary>Handles a start or restart of the agent; earlier timers are lost.</summary>
    public virtual void OnStart(AgentContext context)
    {
    }

    public abstract void OnMessage(AgentContext context, AgentId sender, IMessage message);

    public virtual void OnTimer(AgentContext context, IMessage tag)
    {
    }
}

/// <summary>The planned award of a task. The team is ascending and its first agent leads; empty for none.</summary>
internal sealed record PlannedAward(TaskId Task, IReadOnlyList<int> Team, QueuePosition Order) : Decision(Task);

/// <summary>A task on offer, with the terms that bidders need: parts and inputs, but no team.</summary>
internal sealed record OfferedTask(int Task, CrewTerms Terms)
{
    public int SizeBytes => 8 + Terms.SizeBytes;

    public AuctionOffer ToOffer() => new(new TaskId(Task), double.NaN, 1, null);
}

/// <summary>
/// The state of an agent on which its bids depend. It is fixed for the duration of a negotiation over many tasks.
/// </summary>
/// <param name="Agent">The agent's index in the plan.</param>
/// <param name="Self">Its free times, location, and remaining budget.</param>
/// <param name="Place">The task at whose location it will be, or -1.</param>
/// <param name="From">The earliest start of any task; the same for all bidders.</param>
/// <param name="Tasks">The tasks on offer, with the expected arrival of their inputs, and the agent's
/// <see cref="AgentScheduleForecast.SpeedFor"/> them.</param>
internal sealed record BidderState(
    int Agent, AllocationAgent Self, int Place, SimTime From,
    IReadOnlyList<(int Task, int Parts, SimTime Ready, double Speed)> Tasks)
{
    /// <summary>Captures the state of an agent, including tasks that it has won but may not hold yet.</summary>
    public static BidderState Of(
        WorkerAgent worker, AgentContext context, SimTime from, IReadOnlyList<OfferedTask> offered,
        IReadOnlyList<OfferedTask> won)
    {
        AgentScheduleForecast forecast = worker.Forecast(context);
        foreach (OfferedTask task in won.Where(w => !worker.Holds(w.Task)))
        {
            forecast.Append(task.Task, task.Terms.Parts, worker.ExpectedAt(task.Terms, context.Now));
        }

        return new BidderState(
            worker.Member.Index, forecast.ToAgent(), forecast.Leg.Goal, from,
            [
                .. offered.Select(o =>
                    (o.Task, o.Terms.Parts, worker.ExpectedAt(o.Terms, context.Now), forecast.SpeedFor(o.Task))),
            ]);
    }

    /// <summary>
    /// The bidder's state ahead of the less urgent queued tasks that the offered tasks will overtake. The overtaken
    /// tasks still count against the budget.
    /// </summary>
    public BidderState AheadOfLessUrgent(WorkerAgent worker, AgentContext context)
    {
        QueueForecast queue = worker.ForecastQueue(context);
        int count =
            UrgentTaskOvertaking.CountAhead(worker.Member.Tasks, queue, [.. Tasks.Select(t => (t.Task, t.Ready))]);
        AgentScheduleForecast ahead = queue.First(count).Whole;
        AllocationAgent early = ahead.ToAgent();
        return this with
        {
            Self = Self with { FreeFrom = early.FreeFrom, MemoryUses = early.MemoryUses, Place = early.Place },
            Place = ahead.Leg.Goal,
        };
    }

    /// <summary>The allocation problem of this agent alone, with index 0 and the tasks as offered.</summary>
    public AllocationProblem ToProblem(CrewTaskTable tasks)
    {
        AllocationProblem whole = tasks.Plan.Whole;
        return new AllocationProblem
        {
            Now = From,
            Agents = [Self],
            Tasks =
            [
                .. Tasks.Select((t, at) => tasks[t.Task] with
                {
                    Id = new TaskId(at),
                    Inputs = [],
                    KnownInputs = [],
                    Value = tasks[t.Task].Value / t.Parts,
                }),
            ],
            Duration = PairTable.PerTask([.. Tasks.Select(t => tasks.DurationOf(Agent, t.Task, t.Parts, t.Speed))]),
            Cost = PairTable.PerTask([.. Tasks.Select(t => tasks.CostOf(Agent, t.Task, t.Parts, t.Speed))]),
            Need = PairTable.PerTask([.. Tasks.Select(t => tasks.NeedOf(Agent, t.Task, t.Parts))]),
            Objective = whole.Objective,
            Travel = whole.Travel is null ? null : (_, f, t) => whole.TravelMicros(
                Agent, f < 0 ? Place : tasks.WholeOf(Tasks[f].Task), t < 0 ? -1 : tasks.WholeOf(Tasks[t].Task)),
        };
    }

    /// <summary>When all inputs of a task can arrive, in microseconds.</summary>
    public long ReadyAt(int at) => Tasks[at].Ready.Micros;

    /// <summary>Appends tasks to a schedule, each as early as possible, and leaves out those that do not fit.</summary>
    public IEnumerable<(int At, SimTime Start, SimTime End)> Schedule(
        AllocationProblem problem, AgentSchedule schedule, IEnumerable<TaskId> path)
    {
        foreach (int at in path.Select(task => task.Number))
        {
            long start = schedule.EarliestStart(at, ReadyAt(at));
            if (start != Timetable.Impossible)
            {
                schedule.Add(at, start);
                yield return (at, new SimTime(start), new SimTime(start + (long)problem.Duration[0, at]));
            }
        }
    }
}
