using TaskSwarm.Kernel.Protocols;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Protocols;

/// <summary>Asks an agent for its costs of some tasks, including tasks that it holds and may have to return (levelled
/// commitment; Sandholm and Lesser, AAAI 1996).</summary>
/// <param name="Round">The number of the re-auction; answers carry it.</param>
/// <param name="Tasks">Tasks, ascending, with the number of their parts.</param>
internal sealed record CostCall(int Round, IReadOnlyList<(int Task, int Parts)> Tasks)
    : INegotiationMessage, IStrategyPart
{
    public int SizeBytes => 48 + (8 * Tasks.Count);
}

/// <summary>Duration, cost and budget use of a task on an agent; the duration is infinite if it is unable.</summary>
internal readonly record struct TaskCost(double Micros, double Cost, double Need);

/// <summary>An agent's reply with its costs, in the order of the call's tasks.</summary>
internal sealed record CostAnswer(int Round, IReadOnlyList<TaskCost> Costs) : INegotiationMessage, IStrategyPart
{
    public int SizeBytes => 48 + (24 * Costs.Count);
}

/// <summary>
/// Re-auction of unawarded tasks, and of held ones that are not about to start: agents report their costs, the
/// dispatcher searches for a better assignment, and moves tasks only if the joint objective falls. Agents that do not
/// reply keep their tasks. A result that later events have made invalid is discarded.
/// </summary>
internal sealed class Reauction(CrewState crew)
{
    /// <summary>Limit on placements tried before the opening, at effort 1.</summary>
    public const long Tries = 1_000_000;

    /// <summary>The same limit during execution, when the result is needed soon.</summary>
    private const long HurriedTries = 20_000;

    private readonly List<int> _tasks = [];
    private readonly Inquiry<IReadOnlyList<TaskCost>> _costs = new("re-auction");

    public bool IsOpen { get; private set; }

    private CrewPlan Plan => crew.Plan;

    /// <summary>Starts a re-auction by asking all agents for their costs, unless it cannot improve anything.</summary>
    public void Open(AgentContext context)
    {
        // With a directory the messages for a task must not grow with the crew.
        if (Plan.Options.Rule == StrategyOptions.PlainRule || Plan.ContractNet.Directory is not null)
        {
            return;
        }

        CrewForecast.UpdateExpectedTimes(crew, context.Now);
        int[] agents = [.. crew.Up];
        int[] tasks =
            [.. crew.In(TaskPhase.Open).Concat(crew.In(TaskPhase.Held)).Where(t => IsFree(context, t)).Order()];
        if (agents.Length < 2 || tasks.Length == 0 || TriesFor(context) < (long)agents.Length * tasks.Length)
        {
            return;
        }

        Reset();
        IsOpen = true;
        _tasks.AddRange(tasks);
        (int Task, int Parts)[] asked = [.. tasks.Select(t => (t, crew.PartCountOf(t)))];
        _costs.Ask(
            context, agents.Select(AgentOf), _ => new CostCall(_costs.Number, asked), Plan.ContractNet.ReplyWithin);
    }

    /// <summary>Aborts the current re-auction.</summary>
    public void Reset()
    {
        IsOpen = false;
        _tasks.Clear();
        _costs.Abort();
    }

    /// <returns>The resulting awards if the re-auction is over, else null.</returns>
    public IReadOnlyList<PlannedAward>? OnMessage(AgentContext context, AgentId sender, IMessage message) =>
        message is CostAnswer answer && _costs.Take(sender, answer.Round, answer.Costs) && _costs.TryEnd()
            ? Think(context)
            : null;

    /// <returns>The resulting awards if the re-auction is over, else null.</returns>
    public IReadOnlyList<PlannedAward>? OnTimer(AgentContext context, IMessage tag) =>
        tag is ThoughtTag thought && IsOpen && thought.Round == _costs.Number ? Close(context, thought.Moves)
        : _costs.OnTimer(tag) ? Think(context)
        : null;

    /// <summary>Whether a task is open, or held and not about to start before the result is available.</summary>
    private bool IsFree(AgentContext context, int task)
    {
        TaskProgress progress = crew[task];
        SimDuration needed = (Plan.ThinkingStep * TriesFor(context)) + (Plan.Arrival * 4);
        return (progress.Phase == TaskPhase.Open && crew.HasPlacedInputs(task))
            || (progress.Phase == TaskPhase.Held && progress.Start > context.Now + needed
                && progress.Team.All(crew.IsUp));
    }

    /// <summary>Limit on placements tried; before the opening, also limited by the remaining time.</summary>
    private long TriesFor(AgentContext context)
    {
        double effort = Plan.Options.Effort;
        long left = (Plan.Opening - context.Now).Micros - (Plan.Arrival * 4).Micros;
        long time = Plan.ThinkingStep.Micros == 0 ? long.MaxValue : left / Plan.ThinkingStep.Micros;
        long hurried = (long)(HurriedTries * effort);
        return left > 0 && time > hurried ? Math.Min((long)(Tries * effort), time) : hurried;
    }

    /// <summary>Computes a new assignment from the reported costs.</summary>
    /// <returns>The resulting awards; null if the computation takes simulated time.</returns>
    private PlannedAward[]? Think(AgentContext context)
    {
        int silent = _costs.Awaited.Count;
        CrewForecast.UpdateExpectedTimes(crew, context.Now);
        var snapshot = CrewSnapshot.Of(crew, context.Now, t => _tasks.BinarySearch(t) >= 0
            && IsFree(context, t) && crew[t].Team.All(a => _costs.Answers.ContainsKey(AgentOf(a))));
        AllocationProblem problem = AsAnswered(snapshot);
        IAllocator allocator = Plan.Strategies.CreateAllocator(Plan.Strategy.Name, Plan.Options with
        {
            MaxTries = TriesFor(context),
        });
        if (snapshot.Tasks.Count == 0 || allocator.Objection(problem) is not null)
        {
            Reset();
            return [];
        }

        double present = Present(problem, snapshot);
        Assignment found = allocator.Allocate(problem, context.Stream(StreamPurposes.Reauction));
        SimDuration thinking = Plan.ThinkingStep * found.Effort;
        bool falls = found.Objective < present - (1e-9 * Math.Abs(present)) && KeepsAll(snapshot, found);
        Move[] moves = !falls
            ? []
            : [
                .. snapshot.AwardsOf(found, crew.Tasks).Where(a => a.Team.Count > 0)
                    .Select(a => new Move([.. crew[a.Task.Number].Team], a)),
            ];

        context.Emit(new ReauctionDecided(
            _costs.Number, snapshot.Tasks.Count, silent, present, falls ? found.Objective : present,
            moves.Count(m => !m.Award.Team.SequenceEqual(m.Held)), thinking));
        if (moves.Length == 0 || thinking.Micros == 0)
        {
            return Close(context, moves);
        }

        context.Schedule(thinking, new ThoughtTag(_costs.Number, moves));
        return null;
    }

    /// <summary>Whether all held tasks stay placed.</summary>
    private bool KeepsAll(CrewSnapshot snapshot, Assignment found) => Enumerable.Range(0, snapshot.Tasks.Count).All(
        t => found.Placements[t].IsPlaced || crew[snapshot.Tasks[t]].Phase == TaskPhase.Open);

    /// <summary>The problem with the reported costs; agents without a reply can do no task.</summary>
    private AllocationProblem AsAnswered(CrewSnapshot snapshot)
    {
        int[] asked = [.. snapshot.Tasks.Select(_tasks.BinarySearch)];
        IReadOnlyList<TaskCost>?[] answers =
            [.. snapshot.Agents.Select(a => _costs.Answers.GetValueOrDefault(AgentOf(a)))];
        PairTable TableOf(Func<TaskCost, double> value) => PairTable.Of(
            answers.Length, asked.Length, (a, t) => value(answers[a]?[asked[t]] ?? new(double.PositiveInfinity, 0, 0)));
        AllocationProblem stated = snapshot.Problem;
        return new AllocationProblem
        {
            Now = stated.Now,
            Agents = stated.Agents,
            Tasks = stated.Tasks,
            Duration = TableOf(c => c.Micros),
            Cost = TableOf(c => c.Cost),
            Need = TableOf(c => c.Need),
            Objective = stated.Objective,
            Travel = stated.Travel,
        };
    }

    /// <summary>The objective of the current awards.</summary>
    private double Present(AllocationProblem problem, CrewSnapshot snapshot)
    {
        var timetable = new Timetable(problem);
        int[] placeOf = CrewSnapshot.Inverse(snapshot.Agents, crew.Agents);
        foreach (int t in Enumerable.Range(0, snapshot.Tasks.Count)
            .Where(t => crew[snapshot.Tasks[t]].Phase == TaskPhase.Held)
            .OrderBy(t => crew[snapshot.Tasks[t]].Order).ThenBy(t => t))
        {
            int[] team = [.. crew[snapshot.Tasks[t]].Team.Select(a => placeOf[a]).Order()];
            long start = timetable.EarliestStart(t, team);
            if (start != Timetable.Impossible)
            {
                timetable.Place(t, team, start);
            }
        }

        return timetable.ToAssignment(0).Objective;
    }

    /// <summary>Ends the re-auction.</summary>
    /// <returns>The awards of all moves, or none if one has become invalid.</returns>
    private PlannedAward[] Close(AgentContext context, IReadOnlyList<Move> moves)
    {
        Reset();
        if (moves.All(IsStillPossible))
        {
            return [.. moves.Select(m => m.Award)];
        }

        context.Emit(new ReauctionOvertaken(_costs.Number));
        return [];
    }

    private bool IsStillPossible(Move move) => move.Award.Team.All(crew.IsUp)
        && move.Held.SequenceEqual(crew[move.Award.Task.Number].Team)
        && crew[move.Award.Task.Number].Phase == (move.Held.Count > 0 ? TaskPhase.Held : TaskPhase.Open);

    /// <summary>The new award of a task, and its holders at the time of the decision, if it had any.</summary>
    private sealed record Move(IReadOnlyList<int> Held, PlannedAward Award);

    private sealed record ThoughtTag(int Round, IReadOnlyList<Move> Moves) : IMessage, IStrategyPart;
}

/// <summary>An agent's side of re-auctions: reports its costs and keeps no state.</summary>
internal sealed class ReauctionParticipant(WorkerAgent worker) : AllocationParticipant(worker)
{
    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is CostCall call)
        {
            context.Send(sender, new CostAnswer(
                call.Round, [.. call.Tasks.Select(t => CostOf(context, t.Task, t.Parts))]));
        }
    }

    // An agent with false bids reports false costs too; if times matter, also false durations.
    private TaskCost CostOf(AgentContext context, int task, int parts)
    {
        double need = Tasks.NeedOf(Index, task, parts);
        double speedFactor = context.SpeedFactor / (Tasks.Plan.Whole.Objective.IsTimed ? context.BidFactor : 1);
        return Tasks.CanDo(Index, task)
            ? new TaskCost(
                Tasks.DurationOf(Index, task, parts, speedFactor), Tasks.CostOf(Index, task, parts) * context.BidFactor,
                need)
            : new TaskCost(double.PositiveInfinity, 0, need);
    }
}
