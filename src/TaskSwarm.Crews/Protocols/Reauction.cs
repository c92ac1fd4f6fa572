using TaskSwarm.Crews.Agents;
using TaskSwarm.Crews.Lots;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Protocols;

/// <summary>Asks an agent for its costs of some tasks, including tasks that it holds and may have to return.
/// </summary>
/// <param name="Round">The number of the re-auction; answers carry it.</param>
/// <param name="Tasks">Tasks, ascending, with the number of their parts.</param>
internal sealed record CostCall(int Round, IReadOnlyList<(int Task, int Parts)> Tasks)
    : INegotiationMessage, IStrategyPart
{
    public int SizeBytes => BytesFor(Tasks.Count);

    public static int BytesFor(int tasks) => 48 + (8 * tasks);
}

/// <summary>Duration, cost and budget use of a task on an agent; the duration is infinite if it is unable.</summary>
internal readonly record struct TaskCost(double Micros, double Cost, double Need);

/// <summary>An agent's reply with its costs, in the order of the call's tasks.</summary>
internal sealed record CostAnswer(int Round, IReadOnlyList<TaskCost> Costs) : INegotiationMessage, IStrategyPart
{
    public int SizeBytes => BytesFor(Costs.Count);

    public static int BytesFor(int tasks) => 48 + (24 * tasks);
}

/// <summary>The reply of an agent whose <see cref="BidRule"/> or lie changes some of its bids.</summary>
/// <param name="Answer">The built-in costs.</param>
/// <param name="Markups">For each task, the share of the built-in bid that the rule adds; infinity for a refusal.
/// </param>
internal sealed record MarkedUpCosts(CostAnswer Answer, IReadOnlyList<double> Markups)
    : INegotiationWrapper, IStrategyPart
{
    public IMessage Content => Answer;

    public int SizeBytes => Answer.SizeBytes + (sizeof(double) * Markups.Count);
}

/// <summary>
/// A central re-auction of unawarded tasks, and of held tasks that are not about to start: agents report their
/// costs, the dispatcher searches for a better assignment, and moves tasks only if the joint objective falls. Agents
/// that do not reply keep their tasks. A result that later events have made invalid is discarded.
/// </summary>
internal sealed class Reauction(CrewState crew, ReauctionInterval interval)
{
    /// <summary>Limit on placements tried before the opening, at effort 1.</summary>
    public const long Tries = 1_000_000;

    /// <summary>Limit on placements tried during execution, per award since the last re-auction.</summary>
    private const long TriesPerAward = 30_000;

    /// <summary>From this many awards on, the re-auction also makes plans from scratch.</summary>
    private const int ManyAwards = 3;

    /// <summary>The share of the mean duration of a task that a re-auction may take during execution.</summary>
    private const double TimeShare = 0.01;

    /// <summary>
    /// Before the opening, a distant agent takes part if this many round trips to it fit into the remaining time.
    /// </summary>
    private const int RoundTripsToOpening = 10;

    /// <summary>
    /// The most calls to a silent agent. At 40 % message loss, all of them fail in 3 % of the re-auctions.
    /// </summary>
    private const int MaxCalls = 8;

    private readonly List<int> _tasks = [];
    private readonly Inquiry<MarkedUpCosts> _costs = new("re-auction");
    private long _tries;

    /// <summary>The longest time that a message to or from an agent of the re-auction takes.</summary>
    private SimDuration _arrival;

    public bool IsOpen { get; private set; }

    /// <summary>
    /// False with the rule <c>plain</c>, and with a directory, where the messages per task must not grow with the crew.
    /// </summary>
    public bool IsEnabled => Plan.HasReauctions;

    private CrewPlan Plan => crew.Plan;

    /// <summary>Starts a re-auction by asking all agents for their costs, unless it cannot improve anything.</summary>
    public void Open(AgentContext context)
    {
        if (!IsEnabled || !interval.IsDue(context.Now))
        {
            return;
        }

        int[] agents = NearAgents(crew, context.Now);
        _arrival = agents.Select(crew.Tasks.Links.ArrivalAround).DefaultIfEmpty().Max();
        _tries = TriesFor(context);
        CrewAvailabilityForecast.UpdateExpectedTimes(crew, context.Now);
        int[] tasks =
            [.. crew.In(TaskPhase.Open).Concat(crew.In(TaskPhase.Held)).Where(t => IsFree(context, t)).Order()];
        long pairs = (long)agents.Length * tasks.Length;
        if (pairs == 0 || pairs > _tries || !HasChoice(crew, agents, tasks)
            || WouldJamNetwork(context, agents, tasks.Length))
        {
            return;
        }

        Reset();
        IsOpen = true;
        _tasks.AddRange(tasks);
        AgentId[] bidders = [.. agents.Select(AgentOf)];
        int bytes = CostCall.BytesFor(tasks.Length) + CostAnswer.BytesFor(tasks.Length);
        SimDuration wait = Plan.ContractNet.WaitFor(context, bidders, bytes);
        int calls = CallsFor(context, wait);
        CostCall call = CallNumbered(_costs.Number + 1);
        _costs.Ask(context, bidders, _ => call, wait * calls);
        _costs.KeepAsking(context, new ResendPolicy(wait) { MaxRepeats = calls - 1 });
    }

    /// <summary>Whether some agents could do some tasks in another way than now.</summary>
    public static bool HasChoice(CrewState crew, int[] agents, int[] tasks) =>
        agents.Length > 1 || (tasks.Length > 1 && crew.Plan.Whole.Objective.IsTimed)
        || tasks.Any(task => crew[task].Phase == TaskPhase.Open);

    /// <summary>Aborts the current re-auction.</summary>
    public void Reset()
    {
        IsOpen = false;
        _tasks.Clear();
        _costs.Abort();
    }

    /// <returns>The resulting awards if the re-auction is over, else null.</returns>
    public IReadOnlyList<Decision>? OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        MarkedUpCosts? costs = message is CostAnswer plain ? new(plain, Markups: []) : message as MarkedUpCosts;
        return costs is not null && _costs.Take(sender, costs.Answer.Round, costs) && _costs.TryEnd()
            ? Optimize(context)
            : null;
    }

    /// <returns>The resulting awards if the re-auction is over, else null.</returns>
    public IReadOnlyList<Decision>? OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is ThoughtTag thought && IsOpen && thought.Round == _costs.Number)
        {
            return Close(context, thought.Moves);
        }

        _costs.RepeatIfDue(context, tag, _ => CallNumbered(_costs.Number));
        return _costs.OnTimer(tag) ? Optimize(context) : null;
    }

    private CostCall CallNumbered(int round) => new(round, [.. _tasks.Select(task => (task, crew.PartCountOf(task)))]);

    /// <summary>
    /// How often to call an agent that does not answer. Retries matter on a lossy network: the agent whose answer is
    /// lost may be the overloaded or idle one.
    /// </summary>
    private int CallsFor(AgentContext context, SimDuration wait) =>
        context.IsNetworkLossy && Plan.ContractNet.StatedReplyWithin is null
            ? (int)Math.Clamp(SpareSeconds(crew, context.Now) / wait.Seconds, 1, MaxCalls)
            : 1;

    /// <summary>The time that a re-auction can spend on waiting for answers.</summary>
    private static double SpareSeconds(CrewState crew, SimTime now) =>
        Math.Max(TimeShare * crew.Tasks.Objective.MeanSeconds, (crew.Plan.Opening - now).Seconds / RoundTripsToOpening);

    /// <summary>
    /// The agents that are up, except those so distant that waiting for them would cost more than the re-auction gains.
    /// Distant agents keep their tasks.
    /// </summary>
    public static int[] NearAgents(CrewState crew, SimTime now)
    {
        double spare = SpareSeconds(crew, now);
        return [.. crew.Up.Where(a => crew.Tasks.Links.IsNear(a) || crew.Plan.RoundTripTo(a).Seconds <= spare)];
    }

    /// <summary>
    /// Whether sending the calls and answers would take longer than <c>replyWithin</c>. These messages grow with the
    /// waiting tasks, so they are largest when a slow network is already congested.
    /// </summary>
    private bool WouldJamNetwork(AgentContext context, int[] agents, int tasks)
    {
        int bytes = CostCall.BytesFor(tasks) + CostAnswer.BytesFor(tasks);
        return context.TimeToSend([.. agents.Select(AgentOf)], bytes) > Plan.ContractNet.ReplyWithin;
    }

    /// <summary>Whether a task is open, or held and not about to start before the result is available.</summary>
    private bool IsFree(AgentContext context, int task)
    {
        TaskProgress progress = crew[task];
        return progress.Phase == TaskPhase.Held
            ? progress.Start > HandedOver(context) && progress.Team.All(crew.IsUp)
            : progress.Phase == TaskPhase.Open;
    }

    /// <summary>The latest time at which moved tasks reach their new holders.</summary>
    private SimTime HandedOver(AgentContext context) => context.Now + (Plan.ThinkingStep * _tries) + (_arrival * 4);

    /// <summary>
    /// The limit on placements tried, bounded by the time until the opening or by the mean task duration.
    /// </summary>
    private long TriesFor(AgentContext context)
    {
        double TriesIn(double micros) => micros / Math.Max(1e-9, Plan.ThinkingStep.Micros);
        double effort = Plan.Options.Effort;
        long most = TriesPerAward * interval.Awards;
        double hurried =
            effort * Math.Clamp(TriesIn(TimeShare * crew.Tasks.Objective.MeanSeconds * 1e6), 20_000, most);

        // Leave time to collect the costs first, and a margin because a search may slightly exceed its limit.
        double left = TriesIn(0.9 * ((Plan.Opening - context.Now).Micros - (_arrival * 8).Micros));
        return (long)(left > hurried ? Math.Min(Tries * effort, left) : hurried);
    }

    /// <summary>Computes new queues from the reported costs.</summary>
    /// <returns>The resulting awards; null if the computation takes simulated time.</returns>
    private Decision[]? Optimize(AgentContext context)
    {
        int silent = _costs.Awaited.Count;
        CrewAvailabilityForecast.UpdateExpectedTimes(crew, context.Now);
        var snapshot = OpenTaskProblem.Of(crew, context.Now, t => _tasks.BinarySearch(t) >= 0
            && IsFree(context, t) && crew[t].Team.All(a => _costs.Answers.ContainsKey(AgentOf(a))));
        if (snapshot.Tasks.Count == 0 || snapshot.Agents.Count == 0)
        {
            Reset();
            return [];
        }

        var board = new QueuePlanEvaluator(
            crew, snapshot with { Problem = AsAnswered(snapshot) }, context.Now, HandedOver(context), _arrival);
        var found = new ReauctionOptimizer(Plan, board, context.Stream(StreamPurposes.Reauction), _tries);
        found.Run(isThorough: interval.Awards >= ManyAwards || context.Now < Plan.Opening);
        interval.Reset();
        double present = board.PresentPrice;
        SimDuration thinking = Plan.ThinkingStep * found.Effort;
        Move[] moves = found.IsBetter
            ? [.. board.AwardsOf(found.Best).Select(award => new Move([.. crew[award.Task.Number].Team], award))]
            : [];
        context.Emit(new ReauctionDecided(
            _costs.Number, snapshot.Tasks.Count, silent, present, found.IsBetter ? found.Price : present,
            moves.Count(m => !m.Award.Team.SequenceEqual(m.Held)), thinking));
        if (moves.Length == 0 || thinking.Micros == 0)
        {
            return Close(context, moves);
        }

        context.Schedule(thinking, new ThoughtTag(_costs.Number, moves));
        return null;
    }

    /// <summary>The problem with the reported costs; agents without a reply can do no task.</summary>
    private AllocationProblem AsAnswered(OpenTaskProblem snapshot)
    {
        int[] asked = [.. snapshot.Tasks.Select(_tasks.BinarySearch)];
        MarkedUpCosts?[] answers = [.. snapshot.Agents.Select(a => _costs.Answers.GetValueOrDefault(AgentOf(a)))];
        bool hasOwnBids = answers.Any(costs => costs is { Markups.Count: > 0 });
        double[] discounts = [.. snapshot.Agents.Select(crew.Promises.DiscountOf)];
        TaskCost CostOf(int agent, int task) => answers[agent] is { } costs && MayTake(costs, snapshot.Tasks[task])
            ? costs.Answer.Costs[asked[task]]
            : new(double.PositiveInfinity, 0, 0);
        bool MayTake(MarkedUpCosts costs, int task) => !hasOwnBids || IsMarkupWithinHolders(costs, task);
        PairTable TableOf(Func<TaskCost, double, double> value) =>
            PairTable.Of(answers.Length, asked.Length, (a, t) => value(CostOf(a, t), discounts[a]));

        bool isTimed = Plan.Whole.Objective.IsTimed;
        AllocationProblem stated = snapshot.Problem;
        return new AllocationProblem
        {
            Now = stated.Now,
            Agents = stated.Agents,
            Tasks = stated.Tasks,
            Duration = TableOf((c, discount) => Math.Round(c.Micros * (isTimed ? discount : 1))),
            Cost = TableOf((c, discount) => c.Cost * discount),
            Need = TableOf((c, _) => c.Need),
            Objective = stated.Objective,
            Travel = stated.Travel,
            Latencies = stated.Latencies,
        };
    }

    /// <summary>
    /// Whether an agent's markup on a task is no higher than that of the holders. The search compares built-in costs,
    /// so it must not move a task to an agent whose custom bid would lose.
    /// </summary>
    private bool IsMarkupWithinHolders(MarkedUpCosts costs, int task)
    {
        const double Rounding = 1e-9;
        int at = _tasks.BinarySearch(task);
        double MarkupOf(MarkedUpCosts of) => of.Markups.ElementAtOrDefault(at);
        double allowed = crew[task].Team.Select(holder => MarkupOf(_costs.Answers[AgentOf(holder)]))
            .DefaultIfEmpty(double.MaxValue).Max();
        return crew[task].Team.Any(holder => ReferenceEquals(_costs.Answers[AgentOf(holder)], costs))
            || (double.IsFinite(MarkupOf(costs)) && MarkupOf(costs) <= allowed + Rounding);
    }

    /// <summary>Ends the re-auction.</summary>
    /// <returns>The awards of all moves; empty if any move has become invalid.</returns>
    private Decision[] Close(AgentContext context, IReadOnlyList<Move> moves)
    {
        Reset();
        if (moves.All(IsStillPossible))
        {
            return
            [
                .. moves.Where(move => move.Award.Team.Count == 0).Select(move => LeftOut(move.Award.Task)),
                .. moves.Select(move => move.Award).Where(award => award.Team.Count > 0),
            ];
        }

        context.Emit(new ReauctionOvertaken(_costs.Number));
        return [];
    }

    private Decision LeftOut(TaskId task) => Plan.Whole.Objective.HasOptionalTasks()
        ? new Decision.Abandon(task, ReasonCode.NotPlanned)
        : new Decision.Reannounce(task, ReasonCode.NotPlanned);

    private bool IsStillPossible(Move move) => move.Award.Team.All(crew.IsUp)
        && move.Held.SequenceEqual(crew[move.Award.Task.Number].Team)
        && crew[move.Award.Task.Number].Phase == (move.Held.Count > 0 ? TaskPhase.Held : TaskPhase.Open);

    /// <summary>The new award of a task, and its holders at the time of the decision, if it had any.</summary>
    private sealed record Move(IReadOnlyList<int> Held, PlannedAward Award);

    private sealed record ThoughtTag(int Round, IReadOnlyList<Move> Moves) : IMessage, IStrategyPart;
}

/// <summary>An agent's side of re-auctions: bids in a market, or reports its costs for a central search.</summary>
internal sealed class ReauctionParticipant(WorkerAgent worker) : AllocationParticipant(worker)
{
    /// <summary>Keeps the markup on a bid of 0 finite.</summary>
    private const double LeastBid = 1e-9;

    private readonly MarketBidder _bidder = new(worker);

    public override void OnStart(AgentContext context) => _bidder.OnRestart();

    public override void OnTimer(AgentContext context, IMessage tag) => _bidder.OnTimer(tag);

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is RoundCall step)
        {
            _bidder.Answer(context, sender, step);
        }

        if (message is not CostCall call)
        {
            return;
        }

        var answer = new CostAnswer(call.Round, [.. call.Tasks.Select(t => CostOf(context, t.Task, t.Parts))]);
        double[] markups = OwnBids.AreMade(context) ? MarkupsOf(context, call) : [];

        // The search computes travel itself, so the costs do not carry all of a lie.
        if (Tasks.HasTravel && context.BidFactor > 1)
        {
            markups = [.. call.Tasks.Select((_, at) => (context.BidFactor * (1 + markups.ElementAtOrDefault(at))) - 1)];
        }

        bool isChanged = markups.Any(static markup => markup != 0);
        context.Send(sender, isChanged ? new MarkedUpCosts(answer, markups) : (IMessage)answer);
    }

    /// <summary>The markup of the agent's <see cref="BidRule"/> on each task.</summary>
    private double[] MarkupsOf(AgentContext context, CostCall call)
    {
        QueueForecast queue = Worker.ForecastQueue(context);
        return
        [
            .. call.Tasks.Select(t => OwnBids.Of(Worker, context, queue, t.Task, t.Parts) is var (builtIn, own)
                ? (own - builtIn) / Math.Max(LeastBid, Math.Abs(builtIn))
                : 0),
        ];
    }

    // An agent with false bids reports false costs too; if times matter, also false durations.
    private TaskCost CostOf(AgentContext context, int task, int parts)
    {
        double need = Tasks.NeedOf(Index, task, parts);
        double speedFactor = Worker.RestorePoints.SpeedFor(task, context.SpeedFactor);
        double stated = speedFactor / (Tasks.Objective.CountsDurations ? context.BidFactor : 1);
        return Tasks.CanDo(Index, task)
            ? new TaskCost(
                Tasks.DurationOf(Index, task, parts, stated),
                Tasks.CostOf(Index, task, parts, speedFactor) * context.BidFactor, need)
            : new TaskCost(double.PositiveInfinity, 0, need);
    }
}
