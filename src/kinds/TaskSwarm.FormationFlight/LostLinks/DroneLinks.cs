using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>The station's part of the <see cref="LostLinkPlan"/>. It tells drones that they are unheard, relays the
/// positions of those that miss each other, and keeps the task of a silent drone for it until it must have left.
/// </summary>
internal sealed class DroneLinks(FlightPlan plan)
{
    private readonly SimTime[] _heardAt = new SimTime[plan.Drones.Count];

    /// <summary>The drones whose last broadcast has said that their computer is down.</summary>
    private readonly SortedSet<AgentId> _down = [];

    /// <summary>For each drone that is delayed, <see cref="DelayedReport.IsWaiting"/>.</summary>
    private readonly SortedDictionary<AgentId, bool> _delayed = [];

    private readonly SortedDictionary<TaskId, (AgentId Drone, SimTime Until)> _kept = [];

    public bool IsDelayed(AgentId drone) => _delayed.ContainsKey(drone);

    public bool IsWaiting(AgentId drone) => _delayed.GetValueOrDefault(drone);

    public bool IsSilent(AgentId drone, SimTime now) =>
        now - _heardAt[drone.Index] > StationLink.Doubt + plan.Control.Beacon + plan.TalkTime;

    /// <summary>The only drone that may get a task for now; null if any may.</summary>
    public AgentId? KeptFor(TaskId task) =>
        _kept.TryGetValue(task, out (AgentId Drone, SimTime Until) kept) ? kept.Drone : null;

    /// <summary>Takes a drone's message, and returns what else it says.</summary>
    public IMessage Hear(AgentContext context, AgentId drone, IMessage message)
    {
        _heardAt[drone.Index] = context.Now;
        _down.Remove(drone);
        if (message is DelayedReport delayed)
        {
            _delayed[drone] = delayed.IsWaiting;
            Relay(context, drone, delayed);
            return delayed.Report;
        }

        if (message is StatusReport or PadReport)
        {
            _delayed.Remove(drone);
        }

        return message;
    }

    /// <summary>Listens for the broadcasts of drones that report no more, and frees the tasks of those that must have
    /// left. A drone that is heard to be down is avoided like an obstacle.</summary>
    public void Listen(AgentContext context)
    {
        _down.UnionWith(plan.Drones.Where(
            drone => context.Now - _heardAt[drone.Index] > plan.Control.Beacon && IsHeardDown(context, drone)));
        foreach ((TaskId task, _) in _kept.Where(kept => kept.Value.Until <= context.Now).ToArray())
        {
            _kept.Remove(task);
        }
    }

    /// <summary>Notes that a task is taken from a drone that may still be flying it.</summary>
    public void Keep(TaskId task, AgentId drone)
    {
        if (plan.LostLink is { } procedure && !_down.Contains(drone))
        {
            _kept[task] = (drone, _heardAt[drone.Index] + procedure.TimeToLeave);
        }
    }

    /// <summary>A drone that has bid for a task has let go of any other.</summary>
    public void OnAwarded(AgentId drone)
    {
        foreach ((TaskId task, _) in _kept.Where(kept => kept.Value.Drone == drone).ToArray())
        {
            _kept.Remove(task);
        }
    }

    /// <summary>Sends the station's periodic message.</summary>
    public void Send(AgentContext context, AgentId drone, IMessage state)
    {
        context.Send(drone, IsSilent(drone, context.Now) ? new UnheardState(state, _heardAt[drone.Index]) : state);
    }

    private static bool IsHeardDown(AgentContext context, AgentId drone) =>
        context.Broadcasts.DelayOf(drone, context.Self, context.Now, context.World) is not null
        && context.World.DownSince(drone) < SimTime.Never;

    private void Relay(AgentContext context, AgentId drone, DelayedReport delayed)
    {
        StatusReport status = (delayed.Report as PadReport)?.Status ?? (StatusReport)delayed.Report;
        var position = new RelayedPosition(new Contact(drone, status.Body, false, status.IsAirborne), delayed.At);

        // A drone whose own position is not relayed has to keep to the plane that the other one counts on.
        bool IsHeard(AgentId other) => context.Now - _heardAt[other.Index] < plan.Control.Beacon * 2;
        context.Broadcast([.. delayed.Missed.Where(IsHeard)], position);
        foreach (AgentId other in delayed.Missed.Where(other => IsHeardDown(context, other)))
        {
            context.Send(drone, new RelayedPosition(Hearing.BroadcastOf(plan, other, context), context.Now));
        }
    }
}
