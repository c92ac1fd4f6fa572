using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Protocols;

/// <summary>
/// Central planning by the dispatcher: solves the allocation problem of all open tasks, and awards what the solution
/// changes. Planning takes simulated time in proportion to the placements tried; changes during that time cause another
/// run.
/// </summary>
/// <remarks>
/// All strategies but <c>static</c> and <c>priority</c> also replan when a task takes longer than planned, or an
/// agent's speed changes. They may move a waiting task to another worker, unless the task will start before the
/// messages for the move could arrive.
/// </remarks>
internal sealed class CentralPlanner : AllocationInitiator
{
    private readonly IAllocator _allocator;
    private readonly PlanFeedback? _feedback;
    private readonly AllocationChange _reasons;
    private bool _thinking;
    private int _thought;
    private IReadOnlyList<int> _plannedFor = [];

    public CentralPlanner(CrewState crew, ContractNetInitiator contractNet)
        : base(crew, contractNet)
    {
        _allocator = Plan.Strategies.CreateAllocator(Plan.Strategy.Name, Plan.Options);
        _feedback = _allocator is ILearningAllocator learning ? new PlanFeedback(crew, learning) : null;
        _reasons = AllocationChange.NewTasks | AllocationChange.Lost | AllocationChange.Again | AllocationChange.Back
            | (Plan.Strategy.Replans ? AllocationChange.Outdated : AllocationChange.None)
            | (Plan.Strategy.WatchesIdle ? AllocationChange.Idle : AllocationChange.None);
    }

    private bool ReplansForUrgent => Plan.Strategy.ReplansForUrgent && Crew.Tasks.Objective.HasPriorities;

    public override bool IsReady(AgentContext context) => !_thinking;

    public override IReadOnlyList<Decision> OnChange(AgentContext context, AllocationChange changes) =>
        (changes & _reasons) != 0 ? MakePlan(context) : [];

    public override void OnRestart()
    {
        _thinking = false;
        _feedback?.Applied(_thought);
    }

    public override IReadOnlyList<Decision> OnTimer(AgentContext context, IMessage tag) =>
        tag is ThoughtTag thought ? Apply(thought.Awards) : [];

    public override void OnDone(int task) => _feedback?.Done(task);

    private List<Decision> MakePlan(AgentContext context)
    {
        OpenTaskProblem snapshot = SnapshotAt(context.Now);
        if (snapshot.Tasks.Count == 0)
        {
            return [];
        }

        if (snapshot.Agents.Count == 0)
        {
            return [.. PutOff(snapshot.Tasks, ReasonCode.NobodyUp)];
        }

        if (_allocator.CallObjection(snapshot.Problem) is string objection)
        {
            throw new InvalidOperationException(
                $"The strategy '{Plan.Strategy.Name}' does not support this scenario: {objection}");
        }

        Assignment answer = Allocate(snapshot.Problem, context.Stream(StreamPurposes.Allocation));
        ChosenStrategy choice = (_allocator as ILearningAllocator)?.Choice ?? new ChosenStrategy(_allocator.Name);
        PlannedAward[] awards = [.. snapshot.AwardsOf(answer, Crew.Tasks)];
        SimDuration thinking = Plan.ThinkingStep * answer.Effort;
        context.Emit(
            new PlanMade(choice.Strategy, snapshot.Tasks.Count, answer.Placed, answer.Effort, thinking, choice.Load));
        if (BoundOf(snapshot.Problem, answer) is { } bounded)
        {
            context.Emit(bounded);
        }

        _thought++;
        _plannedFor = snapshot.Agents;
        _feedback?.Begin(_thought, choice, context.Now);
        if (thinking.Micros == 0)
        {
            return Apply(awards);
        }

        _thinking = true;
        context.Schedule(thinking, new ThoughtTag(awards));
        return [];
    }

    /// <summary>An answer's objective and bound as the scenario states them: with the ways home, in profits, and
    /// without the penalty that makes a task mandatory. Null unless it is proven that no plan does more such tasks.
    /// </summary>
    private PlanBounded? BoundOf(AllocationProblem problem, Assignment answer)
    {
        AllocationObjective weights = problem.Objective;
        double penalty = weights.HasOptionalTasks() ? 0 : weights.Unplaced * (problem.Tasks.Count - answer.Placed);
        double bound = answer.IsOptimal ? answer.Objective : answer.Bound;
        if (!double.IsFinite(bound) || Plan.HasUnplannedWaits
            || (penalty > 0 && answer.Objective - bound > weights.Unplaced / 2))
        {
            return null;
        }

        double home = weights.Distance * problem.Agents.Sum(agent => agent.MetresBetween(agent.Place, agent.Home));
        double shift = home - penalty - CrewObjectiveTerms.ProfitShiftOf(Plan, answer);
        return new PlanBounded(problem.Tasks.Count, answer.Objective + shift, bound + shift);
    }

    private Assignment Allocate(AllocationProblem problem, RandomStream random)
    {
        if (Plan.Strategy.NeedsNeutralOrder(problem))
        {
            return new CanonicalProblemOrder(problem).Allocate(_allocator, random);
        }

        return Plan.Strategy.PrefersCheaperAgents && Crew.Tasks.TieBreaks.DoAgentsDiffer
            ? new CanonicalProblemOrder(problem, keepsOrder: true).Allocate(_allocator, random)
            : _allocator.CallAllocate(problem, random);
    }

    private OpenTaskProblem SnapshotAt(SimTime now)
    {
        IEnumerable<int> open = Crew.In(TaskPhase.Open).Where(task => !IsPutOff(task));
        if (ReplansForUrgent && UrgentTaskOvertaking.FirstRelease(Crew, now, open) is SimTime release)
        {
            return OpenTaskProblem.Of(
                Crew, now, task => Crew[task].Phase == TaskPhase.Open || Crew[task].End > release);
        }

        return OpenTaskProblem.Of(Crew, now, Plan.Strategy.Replans);
    }

    /// <summary>
    /// Moves held tasks that the new plan could not place to after the end of that plan, so that they do not block
    /// urgent tasks.
    /// </summary>
    private IEnumerable<PlannedAward> Displaced(IReadOnlyList<PlannedAward> awards)
    {
        SimTime end = awards.Where(award => award.Team.Count > 0).Select(award => award.Order.End)
            .DefaultIfEmpty(SimTime.Zero).Max();
        IEnumerable<int> held = awards.Where(award => award.Team.Count == 0).Select(award => award.Task.Number)
            .Where(task => Crew[task].Phase == TaskPhase.Held).OrderBy(task => Crew[task].Order);
        return UrgentTaskOvertaking.Behind(Crew, end, held);
    }

    /// <summary>The awards that are still valid: agents may have failed or tasks started meanwhile.</summary>
    private List<Decision> Apply(IReadOnlyList<PlannedAward> awards)
    {
        _thinking = false;
        var decisions = new List<Decision>();

        // If an agent has come back meanwhile, unplaced tasks are not postponed: the next plan may place them.
        bool isOutdated = Crew.Up.Except(_plannedFor).Any();
        bool movesHeld = Plan.Strategy.Replans || ReplansForUrgent;
        foreach (PlannedAward award in awards)
        {
            TaskPhase phase = Crew[award.Task.Number].Phase;
            bool isFree = phase == TaskPhase.Open || (phase == TaskPhase.Held && movesHeld);
            if (award.Team.Count == 0)
            {
                if (!isOutdated)
                {
                    decisions.AddRange(PutOff([award.Task.Number], ReasonCode.NotPlanned));
                }
            }
            else if (isFree && award.Team.All(Crew.IsUp))
            {
                _feedback?.Place(_thought, award.Task.Number);
                decisions.Add(award);
            }
        }

        if (ReplansForUrgent)
        {
            decisions.AddRange(Displaced(awards));
        }

        _feedback?.Applied(_thought);
        return decisions;
    }

    private sealed record ThoughtTag(IReadOnlyList<PlannedAward> Awards) : IMessage, IStrategyPart;
}

/// <summary>
/// Reports the cost of executed plans to a learning strategy: the objective achieved, per second of work. Times count
/// from the start of planning, so they include the planning time but no earlier backlog. A plan is evaluated when each
/// task that it placed is done or has been placed by a later plan.
/// </summary>
internal sealed class PlanFeedback(CrewState crew, ILearningAllocator learning)
{
    private readonly SortedDictionary<int, OpenPlan> _plans = [];
    private readonly SortedDictionary<int, int> _planOf = [];

    public void Begin(int plan, ChosenStrategy choice, SimTime asked) => _plans[plan] = new OpenPlan(choice, asked);

    /// <summary>Attributes a task to the plan that placed it last.</summary>
    public void Place(int plan, int task)
    {
        Leave(task);
        _planOf[task] = plan;
        _plans[plan].Waiting++;
    }

    /// <summary>Marks a plan as applied: all its awards have been made.</summary>
    public void Applied(int plan)
    {
        if (_plans.TryGetValue(plan, out OpenPlan? open))
        {
            open.IsApplied = true;
            Judge(plan);
        }
    }

    public void Done(int task)
    {
        if (_planOf.TryGetValue(task, out int plan))
        {
            _plans[plan].Add(crew, task);
            Leave(task);
        }
    }

    private void Leave(int task)
    {
        if (_planOf.Remove(task, out int plan))
        {
            _plans[plan].Waiting--;
            Judge(plan);
        }
    }

    private void Judge(int plan)
    {
        OpenPlan open = _plans[plan];
        if (open.IsApplied && open.Waiting == 0)
        {
            _plans.Remove(plan);
            learning.CallLearn(open.Choice, open.Cost(crew.Plan.Whole.Objective));
        }
    }

    private sealed class OpenPlan(ChosenStrategy choice, SimTime asked)
    {
        private SimTime _last = SimTime.Zero;
        private double _sum;
        private double _work;

        public ChosenStrategy Choice { get; } = choice;

        public int Waiting { get; set; }

        public bool IsApplied { get; set; }

        public void Add(CrewState crew, int task)
        {
            AllocationObjective weights = crew.Plan.Whole.Objective;
            TaskProgress progress = crew[task];
            _last = SimTime.Max(_last, progress.End);
            _sum += weights.Response * Math.Max(0, (progress.End - asked).Seconds);
            _sum += weights.Tardiness * crew.Tasks[task].Weight
                * Math.Max(0, (progress.End.Micros - crew.Tasks[task].Due.Micros) / 1e6);
            _sum += weights.Cost * crew.CostOf(task);
            _work += crew.Tasks.FastestSeconds(task, crew.PartCountOf(task));
        }

        /// <summary>Negative if no task of the plan was executed: there is nothing to learn.</summary>
        public double Cost(AllocationObjective weights) => _work <= 0
            ? -1
            : Math.Max(0, _sum + (weights.Makespan * (SimTime.Max(_last, asked) - asked).Seconds)) / _work;
    }
}
