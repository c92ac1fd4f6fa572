using TaskSwarm.Crews.Protocols;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Tasks;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Peers;

/// <summary>
/// The tasks of a crew without a dispatcher. Peers call for them in the order that a dispatcher would use, each once
/// its inputs are done.
/// </summary>
internal sealed class CrewPeerTaskPlan(PeerSettings settings, CrewTaskTable tasks) : SwarmPlan(settings, TasksOf(tasks))
{
    private readonly Lazy<(int[] Agents, int[] Tasks)> _positions = new(() => PositionsIn(tasks.Plan.Whole));

    public CrewTaskTable Crew => tasks;

    public bool HasTeams { get; } = tasks.Plan.Whole.Tasks.Any(static task => task.IsCoalition);

    /// <summary>
    /// The tasks whose output is data, which only its producer has. Any other task's output is just the news that it is
    /// done, or a physical part, which can be collected even from a broken machine.
    /// </summary>
    public IReadOnlySet<int> WithData { get; } = tasks.Plan.Whole.Tasks.SelectMany(static task => task.Inputs)
        .Where(input => input.Bytes > 0 && !tasks.Plan.MovesParts).Select(static input => input.Task).ToHashSet();

    public override bool HasPlaces => CrewAgents.HasPlaces(tasks.Plan);

    public override IEnumerable<int> Cancelled => tasks.Plan.Cancelled;

    internal override bool Rebalances => true;

    /// <summary>Why peers cannot do a plan; null if they can.</summary>
    public static string? Objection(CrewPlan plan)
    {
        if (plan.Divisible is [var first, ..])
        {
            return $"{plan.Whole.Tasks[first.Task].Name} may be split into parts, which only a dispatcher does";
        }

        if (plan.Strategy.Family != StrategyFamily.ContractNet && plan.Whole.Tasks.Any(static task => task.IsCoalition))
        {
            return "peers form teams only with the strategy contract-net; choose that";
        }

        return null;
    }

    public override bool CanDo(AgentId peer, TaskId task) =>
        tasks.CanDo(PlaceOf(peer), task.Number) && !tasks.Plan.Retired.Contains(PlaceOf(peer));

    public override bool AreEnough(IEnumerable<AgentId> able, TaskId task) => base.AreEnough(able, task)
        && able.Aggregate(tasks[task.Number].Demand, (missing, peer) => missing.Less(SkillsOf(peer))).IsMet;

    public override AwardDecision Decide(TaskId task, IReadOnlyList<Bid> bids) => tasks[task.Number].IsCoalition
        ? CheapestTeamSelector.Decide(tasks.Plan.Whole, task.Number, bids)
        : base.Decide(task, bids);

    /// <summary>
    /// Perturbs the last digits of a cost, so that ties are broken by the <see cref="CanonicalProblemOrder"/> rather
    /// than by the order in the scenario file.
    /// </summary>
    public double WithTieBreak(double cost, int agent, int task)
    {
        const double PerPosition = 1e-14;
        (int[] agents, int[] wholes) = _positions.Value;
        return cost + (PerPosition * Math.Max(1, Math.Abs(cost)) * (agents[agent] + wholes[task]));
    }

    private static (int[] Agents, int[] Tasks) PositionsIn(AllocationProblem problem)
    {
        var order = new CanonicalProblemOrder(problem);
        return (OpenTaskProblem.Inverse(order.Agents, order.Agents.Count),
            OpenTaskProblem.Inverse(order.Tasks, order.Tasks.Count));
    }

    private static PeerTask[] TasksOf(CrewTaskTable tasks) =>
    [
        .. Enumerable.Range(0, tasks.Count).OrderBy(task => TaskAnnouncementOrder.KeyOf(tasks, task)).Index()
            .OrderBy(static task => task.Item)
            .Select(task => new PeerTask(tasks.SpecOf(task.Item), tasks.KnownFrom(task.Item), task.Index)),
    ];

    private ulong SkillsOf(AgentId peer) => tasks.Plan.Whole.Agents[PlaceOf(peer)].Skills;
}
