using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Crews.Agents;

/// <content>Follows a fork.</content>
internal sealed partial class DispatcherAgent
{
    /// <summary>The tasks to allocate anew; null unless a fork has changed what the crew knows.</summary>
    private int[]? _revised;

    public override bool IsOutdated => _strategy != Plan.Strategy.Name || _arrivals.IsOutdated || _revised is not null;

    /// <summary>Notes the tasks to allocate anew, and ends the negotiation in progress.</summary>
    public void Revise(IEnumerable<int> tasks)
    {
        _revised = [.. tasks];
        _protocol.OnRestart();
    }

    /// <summary>Without a revision awards stay; the strategy gets all tasks that are open.</summary>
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
                DoomIfInputFailed(context, Tasks.WholeOf(task));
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
            ContractNet.CancelTask(context, new TaskId(task), Revision.Cancelled);
        }
    }

    /// <summary>Only a fork gives a task an input that has failed already.</summary>
    private bool DoomIfInputFailed(AgentContext context, int whole)
    {
        int failed = Plan.Whole.Tasks[whole].Inputs.SelectMany(i => Crew.PartsOf(i.Task))
            .FirstOrDefault(t => Crew[t].Phase == TaskPhase.Failed, -1);
        if (failed >= 0)
        {
            Doom(context, whole, new Reason(ReasonCode.InputNotDone, Tasks.NameOf(failed)));
        }

        return failed >= 0;
    }
}
