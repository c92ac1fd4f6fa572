using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Logistics.Agents;

/// <content>Adapts the dispatcher to a fork: changed requests get a new call for bids, and a new session improves the
/// routes.</content>
internal partial class FleetDispatcher
{
    /// <summary>The requests that a fork has changed, each with a flag for whether its work has begun.</summary>
    private readonly SortedDictionary<int, bool> _changedByFork = [];

    /// <summary>The vehicles that a fork has changed or added.</summary>
    private readonly SortedSet<int> _refitted = [];

    public override bool IsOutdated =>
        _knownRequests != _plan.Requests.Count || _strategy != _plan.Strategy || IsRevised;

    private bool IsRevised => _changedByFork.Count + _refitted.Count > 0;

    /// <summary>Records the requests and vehicles that a fork changes. Aborts the current session, whose bids are no
    /// longer valid.</summary>
    public void Revise(IEnumerable<(int Request, bool HasBegun)> requests, IEnumerable<int> vehicles)
    {
        _market.OnRestart();
        _refitted.UnionWith(vehicles.Where(_plan.Commands));
        foreach ((int request, bool hasBegun) in requests)
        {
            _changedByFork[request] = hasBegun;
        }
    }

    public override void OnScenarioChanged(AgentContext context)
    {
        if (IsRevised)
        {
            FollowRevision(context);
        }

        if (_strategy != _plan.Strategy)
        {
            _agenda.Negotiation.ResumeAfter(_fleet.LastRound);
            Note(AllocationChange.NewTasks);
            if (_plan.HasCalls)
            {
                while (_requests.HasReturned)
                {
                    _requests.TakeReturned();
                }

                CallForWaiting(context);
            }
        }

        AnnounceFrom(context, _knownRequests);
        _knownRequests = _plan.Requests.Count;
        _strategy = _plan.Strategy;
        Settle(context);
    }

    private void FollowRevision(AgentContext context)
    {
        foreach (AgentId vehicle in _refitted.Select(FleetAgentIds.Vehicle))
        {
            ContractNet.Join(context, vehicle);
            _fleet.Called.Add(vehicle);
        }

        foreach ((int id, bool hasBegun) in _changedByFork)
        {
            TaskSpec task = FleetPlan.TaskOf(_plan.Requests[id], _plan.Day);
            bool isUnreleased = Retract(task.Id);
            if (_plan.Cancelled.Contains(id))
            {
                _requests.Close(id);
                ContractNet.Withdraw(context, task);
            }
            else if (isUnreleased)
            {
                Announce(context, task);
            }
            else if (ContractNet.Find(task.Id) is { } old)
            {
                _requests.ForgetRefusals(id);

                // Keep the old pickup of a request that has begun: its load may lie in a broken-down vehicle.
                if (hasBegun)
                {
                    task = task with { Locations = [.. old.Locations.SkipLast(1), task.Locations[^1]] };
                }

                ContractNet.Revise(context, task, hasBegun);
            }
        }

        _changedByFork.Clear();
        _refitted.Clear();
        ContractNet.HurryKeptTasks(context);
        Note(AllocationChange.Back);
    }
}
