using TaskSwarm.Kernel.Negotiation;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>
/// Runs a search. Whenever drones are free, the tasks nearest to them are put out to tender, visits to finds before
/// strips. The strip of a lost drone is announced again, whole. The finder's report calls other drones to a target.
/// </summary>
internal sealed class SearchControl(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts) : ILegControl
{
    /// <summary>A task is given up when so many drones could not get there.</summary>
    private const int MaxFailures = 2;

    private readonly Dictionary<int, AgentId> _finders = [];
    private readonly Dictionary<TaskId, int> _failures = [];
    private int _leg;

    /// <summary>When the last task was closed; the leg waits for reports that are under way.</summary>
    private SimTime _idleSince;

    private SearchLeg Leg => (SearchLeg)plan.Legs[_leg];

    public IReadOnlyList<TaskSpec> Begin(AgentContext context, MissionLeg leg)
    {
        (_leg, _idleSince) = (leg.Number, SimTime.Never);
        context.Emit(new LegBegan(_leg, leg.Name, 0));
        return [.. Leg.StripTasks(context.Now)];
    }

    public bool Proceed(AgentContext context)
    {
        foreach (AgentId drone in plan.Drones)
        {
            foreach (int target in (fleet.ReportOf(drone)?.Found ?? []).Where(t => _finders.TryAdd(t, drone)))
            {
                CallTo(context, target);
            }
        }

        bool hasSensors = plan.Drones.Any(drone => Leg.Detection[drone.Index] > 0 && fleet.MayFly(context, drone));
        foreach (TaskSpec task in contracts.WaitingTasks.ToArray())
        {
            if (_failures.GetValueOrDefault(task.Id) >= MaxFailures)
            {
                contracts.Abandon(context, task.Id, Searcher.Unreachable);
            }
            else if (!hasSensors && Leg.IsStrip(task.Id))
            {
                contracts.Abandon(context, task.Id, "no drone with a sensor is left");
            }
        }

        if (!contracts.IsCalling)
        {
            Tender(context);
        }

        _idleSince = contracts.OpenCount == 0 ? SimTime.Min(_idleSince, context.Now) : SimTime.Never;
        return _idleSince < SimTime.Never && context.Now - _idleSince > plan.Control.Beacon + plan.TalkTime;
    }

    public IReadOnlyList<AgentId> ParticipantsFor(TaskSpec task) =>
        fleet.Nearest(fleet.Free.Where(drone => CanDo(drone, task)), task);

    public TaskSpec Revise(AgentContext context, TaskSpec task, AgentId lastHolder, Reason reason)
    {
        if (lastHolder != AgentId.None && reason.Detail == Searcher.Unreachable)
        {
            _failures[task.Id] = _failures.GetValueOrDefault(task.Id) + 1;
        }

        return task;
    }

    private bool CanDo(AgentId drone, TaskSpec task) => !Leg.IsStrip(task.Id) || Leg.Detection[drone.Index] > 0;

    private void Tender(AgentContext context)
    {
        if (fleet.Free.Any() && contracts.WaitingTasks.ToArray() is { Length: > 0 } waiting)
        {
            new SearchTender(plan, Leg, fleet, waiting).Choose().ForEach(task => contracts.CallFor(context, task));
        }
    }

    private void CallTo(AgentContext context, int target)
    {
        foreach (TaskSpec visit in Leg.VisitsTo(plan, target, context.Now))
        {
            contracts.Announce(context, visit);
        }
    }
}
