using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Crews.Agents;

/// <content>Adapts to the changed scenario of a fork.</content>
internal sealed partial class DispatcherAgent
{
    /// <summary>The tasks to reallocate; null unless a fork has changed the crew's plan.</summary>
    private int[]? _revised;

    public override bool IsOutdated => _strategy != Plan.Strategy.Name || _arrivals.IsOutdated || _revised is not null;

    /// <summary>Records the tasks to reallocate, and ends the negotiation in progress.</summary>
    public void Revise(IEnumerable<int> tasks)
    {
        _revised = [.. tasks];
        _protocol.OnRestart();
    }

    /// <summary>
    /// Existing awards stay, except those passed to <c>Revise</c>; the strategy then gets all open tasks.
    /// </summary>
    public override void OnScenarioChanged(AgentContext context)
    {
        _strategy = Plan.Strategy.Name;
        _arrivals.OnScenarioChanged();
        _deadEnd.OnScenarioChanged();
        if (_revised is not null)
        {
            foreach (AgentId worker in CrewAgents.WorkersOf(Plan))
            {
                ContractNet.Join(context, worker);
            }

            foreach (int task in _revised)
            {
                ContractNet.Revise(context, Tasks.SpecOf(task), hasBegun: false);
                AbandonIfInputFailed(context, Tasks.WholeOf(task));
            }

            _revised = null;
            CancelUnwanted(context);
        }

        AwaitTasks(context);
        Note(AllocationChange.NewTasks);
        Settle(context);
    }

    private void CancelUnwanted(AgentContext context)
    {
        foreach (int task in Plan.Cancelled.SelectMany(whole => AnnouncedPartsOf(context, whole))
            .Where(task => Crew[task].Phase == TaskPhase.Open))
        {
            ContractNet.CancelTask(context, new TaskId(task), new TaskReason.RemovedFromScenario());
        }
    }

    /// <summary>Abandons a task if one of its inputs has already failed. Only a fork can add such an input.</summary>
    private bool AbandonIfInputFailed(AgentContext context, int whole)
    {
        int failed = Plan.Whole.Tasks[whole].Inputs.SelectMany(i => Crew.PartsOf(i.Task))
            .FirstOrDefault(t => Crew[t].Phase == TaskPhase.Failed, -1);
        if (failed >= 0)
        {
            AbandonParts(context, whole, new Reason(ReasonCode.InputNotDone, Tasks.NameOf(failed)));
        }

        return failed >= 0;
    }
}
