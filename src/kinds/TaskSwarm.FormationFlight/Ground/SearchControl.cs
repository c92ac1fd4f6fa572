using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>
/// Runs a search. Whenever drones are free, the tasks nearest to them are put out to tender, visits to finds before
/// strips. What a drone has not seen of its strip, by its last report, is announced again. The
/// finder's report calls other drones to a target.
/// </summary>
internal sealed class SearchControl(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts) : ILegControl
{
    /// <summary>A task is given up when so many drones could not get there.</summary>
    private const int MaxFailures = 2;

    private readonly Dictionary<int, AgentId> _finders = [];
    private readonly Dictionary<TaskId, int> _failures = [];

    /// <summary>For each task, the drones that cannot reach it from any pad.</summary>
    private readonly Dictionary<TaskId, SortedSet<AgentId>> _beyond = [];

    /// <summary>With pads, the drone for which each task was put out: on a crowded pad it is seldom the nearest.
    /// </summary>
    private readonly Dictionary<TaskId, AgentId> _meantFor = [];
    private int _leg;

    /// <summary>When the last task was closed; the leg waits for reports that are under way.</summary>
    private SimTime _idleSince;

    private SearchLeg Leg => (SearchLeg)plan.Legs[_leg];

    public IReadOnlyList<TaskSpec> Begin(AgentContext context, MissionLeg leg)
    {
        _leg = leg.Number;
        _idleSince = SimTime.Never;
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

        bool hasSensors = plan.Drones.Any(drone => Leg.Detection[drone.Index] > 0 && fleet.MaySearch(drone));
        foreach (TaskSpec task in contracts.WaitingTasks.ToArray())
        {
            string? why = null;
            if (_failures.GetValueOrDefault(task.Id) >= MaxFailures)
            {
                why = Searcher.Unreachable;
            }
            else if (!hasSensors && Leg.IsStrip(task.Id))
            {
                why = "no drone with a sensor is left";
            }
            else if (_beyond.ContainsKey(task.Id) && !plan.Drones.Any(d => CanDo(d, task.Id) && fleet.MaySearch(d)))
            {
                why = PadRange.Beyond;
            }

            if (why is not null)
            {
                contracts.Abandon(context, task.Id, why);
            }
        }

        if (!contracts.IsCalling)
        {
            Tender(context);
        }

        _idleSince = contracts.OpenCount == 0 ? SimTime.Min(_idleSince, context.Now) : SimTime.Never;
        return _idleSince < SimTime.Never && context.Now - _idleSince > plan.Control.Beacon + plan.TalkTime;
    }

    public IReadOnlyList<AgentId> ParticipantsFor(TaskSpec task)
    {
        IReadOnlyList<AgentId> nearest = fleet.Nearest(fleet.Free.Where(drone => CanDo(drone, task.Id)), task);
        return _meantFor.Remove(task.Id, out AgentId meant) ? [.. nearest.Union([meant]).Order()] : nearest;
    }

    public void Note(AgentId drone, Refuse? refusal)
    {
        if (refusal is { Reason: PadRange.Beyond, Conversation.Task: var task })
        {
            _beyond.TryAdd(task, []);
            _beyond[task].Add(drone);
        }
    }

    public TaskSpec Revise(AgentContext context, TaskSpec task, AgentId lastHolder, Reason reason)
    {
        if (lastHolder != AgentId.None && reason.Detail == Searcher.Unreachable)
        {
            _failures[task.Id] = _failures.GetValueOrDefault(task.Id) + 1;
        }

        return lastHolder != AgentId.None && fleet.ReportOf(lastHolder)?.Rest is { } rest && rest.Task == task.Id
            && rest.From.DistanceTo(rest.To) < task.Locations[0].DistanceTo(task.Locations[^1])
                ? task with { Locations = [rest.From, rest.To] }
                : task;
    }

    private bool CanDo(AgentId drone, TaskId task) => (!Leg.IsStrip(task) || Leg.Detection[drone.Index] > 0)
        && _beyond.GetValueOrDefault(task)?.Contains(drone) != true;

    private void Tender(AgentContext context)
    {
        bool IsClear(TaskSpec task) => fleet.Links.KeptFor(task.Id) is not AgentId former || fleet.IsFree(former);
        if (fleet.Free.Any() && contracts.WaitingTasks.Where(IsClear).ToArray() is { Length: > 0 } waiting)
        {
            var lanes = new BusyLanes(Leg, plan.Guard?.Separation ?? 0);
            foreach (TaskSpec held in contracts.OpenTasks.Where(task => fleet.HolderOf(task.Id) != AgentId.None))
            {
                lanes.Add(held.Id);
            }

            foreach ((TaskId task, AgentId drone) in new SearchTender(plan, Leg, fleet, waiting, CanDo, lanes).Choose())
            {
                if (plan.HasPads || plan.Types.Count > 1)
                {
                    _meantFor[task] = drone;
                }

                contracts.CallFor(context, task);
            }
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
