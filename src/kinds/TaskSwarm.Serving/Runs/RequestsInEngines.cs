using System.Collections.Immutable;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Serving.Agents;
using TaskSwarm.Serving.Requests;

namespace TaskSwarm.Serving.Runs;

/// <summary>Requests that were in an engine when a fork changed their lengths, and are served with the old ones.
/// </summary>
internal sealed class RequestsInEngines(ServingPlan plan)
{
    private readonly SortedDictionary<(int Request, int Instance), Request> _kept = [];

    public Request Of(TaskId task, int instance) =>
        _kept.GetValueOrDefault((task.Number, instance)) ?? plan.Requests[task.Number];

    public void Keep(ForkPoint fork)
    {
        for (int i = 0; i < plan.Instances.Count; i++)
        {
            foreach (Request old in ((ModelInstance)fork.Parent.Cells[i].Agent).Requests)
            {
                if (plan.Requests.ElementAtOrDefault(old.Number) is { } now
                    && (old.Prompt, old.Output) != (now.Prompt, now.Output))
                {
                    _kept[(old.Number, i)] = old;
                }
            }
        }
    }
}
