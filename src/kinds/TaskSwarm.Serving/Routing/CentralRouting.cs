using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Requests;

namespace TaskSwarm.Serving.Routing;

/// <summary>
/// Lets a strategy decide about waiting requests, at once or when a batch has been collected. Deciding takes simulated
/// time, during which the fleet goes on.
/// </summary>
internal sealed class CentralRouting(
    ServingPlan plan, IAllocator? allocator, FleetView fleet, ContractNetInitiator contractNet,
    ExpectedOutputs outputs) : IAllocationProtocol
{
    private bool _isDeciding;

    /// <summary>Whether a strategy decides; otherwise requests are allocated by calls for proposals.</summary>
    public bool IsUsed => allocator is not null;

    public bool IsReady(AgentContext context) => !_isDeciding;

    public void OnRestart() => _isDeciding = false;

    public IReadOnlyList<Decision> OnChange(AgentContext context, AllocationChange changes)
    {
        _isDeciding = IsUsed && contractNet.WaitingTasks.Any();
        if (_isDeciding && plan.PlansBatches)
        {
            context.Schedule(plan.Routing.Batch, new BatchTag());
            return [];
        }

        return _isDeciding ? Decide(context) : [];
    }

    public IReadOnlyList<Decision> OnTimer(AgentContext context, IMessage tag)
    {
        switch (tag)
        {
            case BatchTag:
                return Decide(context);
            case DecidedTag { Awards.Count: > 0 } decided:
                _isDeciding = false;
                return decided.Awards;
            default:
                return OnChange(context, AllocationChange.None);
        }
    }

    private List<Decision> Decide(AgentContext context)
    {
        Request[] waiting = [.. contractNet.WaitingTasks.Select(t => plan.Requests[t.Id.Number])];
        if (waiting.Length == 0)
        {
            // Late reports have closed them while the batch was collected.
            _isDeciding = false;
            return [];
        }

        RandomStream random = context.Stream(StreamPurposes.Allocation);
        var awards = new List<Decision.Award>();
        var putOff = new List<Decision>();
        long effort = 0;
        foreach (AllocationProblem problem in ProblemsOf(context.Now, waiting, random))
        {
            Assignment answer = allocator!.Allocate(problem, random);
            effort += answer.Effort;
            for (int t = 0; t < problem.Tasks.Count; t++)
            {
                if (answer.Placements[t].IsPlaced)
                {
                    int chosen = answer.Placements[t].Agents[0];
                    fleet.NoteAward(context.Now, problem.Agents[chosen].Id, plan.Requests[problem.Tasks[t].Id.Number]);
                    awards.Add(new Decision.Award(
                        problem.Tasks[t].Id, new Bid(problem.Agents[chosen].Id, problem.Cost[chosen, t])));
                }
                else if (problem.Agents.Count == 0 || !plan.PlansBatches)
                {
                    putOff.Add(new Decision.PutOff(problem.Tasks[t].Id, ReasonCode.NobodyUp));
                }
            }
        }

        SimDuration thinking = plan.Allocation.Thinking * effort;
        context.Schedule(new(Math.Max(1, thinking.Micros)), new DecidedTag(awards));
        return putOff;
    }

    /// <summary>One problem for a batch; for a rule, one for each request, with the loads that its choices for the
    /// requests before have made. In a large fleet it has only the rule's candidates.</summary>
    private IEnumerable<AllocationProblem> ProblemsOf(SimTime now, Request[] waiting, RandomStream random)
    {
        AllocationProblem Of(Request[] requests, IEnumerable<int> candidates) => fleet.ProblemOf(
            now, requests, outputs.Of, candidates.Where(i => !contractNet.IsFailed(new AgentId(i))));

        IEnumerable<int> all = Enumerable.Range(0, plan.Instances.Count);
        return allocator is RoutingRule rule
            ? waiting.Select(r => Of(
                [r], plan.UsesIndex ? rule.Candidates(fleet.SortsFor(r, outputs.Of(r)), random) : all))
            : [Of(waiting, all)];
    }

    private sealed record BatchTag : IMessage, IStrategyPart;

    private sealed record DecidedTag(IReadOnlyList<Decision.Award> Awards) : IMessage, IStrategyPart;
}
