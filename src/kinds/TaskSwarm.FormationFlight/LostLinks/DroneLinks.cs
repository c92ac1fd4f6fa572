using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>The ground station's part of the <see cref="LostLinkPlan"/>. It tells all drones which drones are unheard,
/// relays positions between drones that cannot hear each other, and reserves a silent drone's task until that drone
/// must have given it up.</summary>
internal sealed class DroneLinks(FlightPlan plan)
{
    private readonly SimTime[] _heardAt = new SimTime[plan.Drones.Count];

    /// <summary>The drones whose last broadcast has said that their computer is down, with that broadcast.</summary>
    private readonly SortedDictionary<AgentId, SilentDrone> _down = [];

    /// <summary>The last report of each drone that a lost link or a restart has delayed.</summary>
    private readonly SortedDictionary<AgentId, DelayedReport> _delayed = [];
    private readonly SortedDictionary<TaskId, (AgentId Drone, SimTime Until)> _kept = [];

    public bool IsDelayed(AgentId drone) => _delayed.ContainsKey(drone);

    public bool IsWaiting(AgentId drone) => _delayed.GetValueOrDefault(drone)?.IsWaiting == true;

    public bool IsSilent(AgentId drone, SimTime now) =>
        SilenceDetector.StateOf(plan, _heardAt[drone.Index], now) != LinkState.Heard;

    /// <summary>The only drone that may get a task for now; null if any may.</summary>
    public AgentId? KeptFor(TaskId task) =>
        _kept.TryGetValue(task, out (AgentId Drone, SimTime Until) kept) ? kept.Drone : null;

    /// <summary>Notes the contact with a drone. Returns the message, or for a <see cref="DelayedReport"/> the report
    /// inside it.</summary>
    public IMessage Hear(AgentContext context, AgentId drone, IMessage message)
    {
        _heardAt[drone.Index] = context.Now;
        _down.Remove(drone);
        if (message is DelayedReport delayed)
        {
            _delayed[drone] = delayed;
            Relay(context, drone, delayed);
            return delayed.Report;
        }

        if (message is StatusReport or PadReport)
        {
            _delayed.Remove(drone);
        }

        return message;
    }

    /// <summary>Listens for the broadcasts of drones that have stopped reporting, and frees the tasks of drones that
    /// must have left by now. A drone whose computer is heard to be down is avoided like an obstacle.</summary>
    public void Listen(AgentContext context, Func<AgentId, StatusReport?> reportOf)
    {
        foreach (AgentId drone in plan.Drones.Where(
            drone => context.Now - _heardAt[drone.Index] > plan.Control.Beacon && IsHeardDown(context, drone)))
        {
            _down[drone] = new SilentDrone(Hearing.BroadcastOf(plan, drone, context), context.Now);
        }

        AnnounceSilent(context, reportOf);
        foreach ((TaskId task, _) in _kept.Where(kept => kept.Value.Until <= context.Now).ToArray())
        {
            _kept.Remove(task);
        }
    }

    /// <summary>Reserves a task that was taken from a silent drone, which may still be flying it.</summary>
    public void Keep(TaskId task, AgentId drone)
    {
        if (plan.LostLink is { } procedure && !_down.ContainsKey(drone))
        {
            _kept[task] = (drone, _heardAt[drone.Index] + procedure.LeavesAfter);
        }
    }

    /// <summary>Frees the tasks reserved for a drone: having bid for a new task, it has let go of any other.</summary>
    public void OnAwarded(AgentId drone)
    {
        foreach ((TaskId task, _) in _kept.Where(kept => kept.Value.Drone == drone).ToArray())
        {
            _kept.Remove(task);
        }
    }

    /// <summary>The station's periodic message for a drone. A silent one is also told when it was last heard.</summary>
    public IMessage StateFor(AgentId drone, IMessage state, SimTime now) =>
        IsSilent(drone, now) ? new UnheardState(state, _heardAt[drone.Index]) : state;

    private static bool IsHeardDown(AgentContext context, AgentId drone) =>
        context.Broadcasts.DelayOf(drone, context.Self, context.Now, context.World) is not null
        && context.World.DownSince(drone) < SimTime.Never;

    private static Contact ContactOf(AgentId drone, IMessage report)
    {
        StatusReport status = (report as PadReport)?.Status ?? (StatusReport)report;
        return new Contact(drone, status.Body, IsDown: false, status.IsAirborne);
    }

    private void AnnounceSilent(AgentContext context, Func<AgentId, StatusReport?> reportOf)
    {
        if (plan.LostLink is not { } procedure)
        {
            return;
        }

        SimTime now = context.Now;
        ImmutableArray<SilentDrone> silent =
        [
            .. plan.Drones.Where(drone => now - LinkedAt(drone) > procedure.StopsAfter)
                .Select(drone => LastOf(drone, reportOf(drone))),
        ];
        if (silent.IsEmpty)
        {
            return;
        }

        // In a fleet with a full roll call, only delayed drones need the list: any drone that misses another is
        // delayed.
        bool concernsAll = !procedure.HasFullRoll && silent.Any(last => !FleetRoll.IsGrounded(plan, last.Drone));
        IEnumerable<AgentId> listeners = concernsAll ? plan.Drones : _delayed.Keys;
        context.Broadcast([.. listeners.Where(drone => !IsSilent(drone, now))], new SilentDrones(silent));
    }

    /// <summary>The last time at which a drone could be relayed: it and the station heard each other, or its computer
    /// was heard to be down.</summary>
    private SimTime LinkedAt(AgentId drone) => _down.TryGetValue(drone, out SilentDrone down)
        ? down.At
        : _delayed.GetValueOrDefault(drone)?.ConfirmedAt ?? _heardAt[drone.Index];

    private SilentDrone LastOf(AgentId drone, StatusReport? report)
    {
        Contact last = report is null
            ? new Contact(drone, Body.At(plan.Pads[drone.Index]), IsDown: false, IsAirborne: false)
            : ContactOf(drone, report);
        return _down.GetValueOrDefault(
            drone, new SilentDrone(last, _heardAt[drone.Index], _delayed.GetValueOrDefault(drone)?.LeavesFrom));
    }

    /// <summary>Relays positions between a drone and each drone that it misses. Both get the same pair of states, once
    /// the later of their two reports has arrived.</summary>
    private void Relay(AgentContext context, AgentId drone, DelayedReport delayed)
    {
        Contact own = ContactOf(drone, delayed.Report);
        foreach ((AgentId other, SimTime knownAt) in delayed.Missed)
        {
            if (_down.ContainsKey(other) && IsHeardDown(context, other))
            {
                Contact down = Hearing.BroadcastOf(plan, other, context);
                context.Send(drone, new RelayedPosition(down, own.Body, context.Now, context.Now));
            }
            else if (_delayed.GetValueOrDefault(other) is { } answer && answer.At >= delayed.At
                && answer.KnownAtOf(drone) is SimTime othersKnownAt)
            {
                Contact second = ContactOf(other, answer.Report);
                var agreed = SimTime.Min(knownAt, othersKnownAt);
                context.Send(drone, new RelayedPosition(second, own.Body, delayed.At, agreed));
                context.Send(other, new RelayedPosition(own, second.Body, delayed.At, agreed));
            }
        }
    }
}
