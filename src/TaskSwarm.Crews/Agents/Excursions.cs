using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// Keeps the awards of workers whose tasks take them out of the dispatcher's radio range, until they are due back.
/// Their silence does not mean failure, and any replacement would go silent at the same place. Positions are estimated
/// from what workers have reported of their travel, and from their queues.
/// </summary>
internal sealed class Excursions(CrewState crew, ContractNetInitiator contractNet)
{
    /// <summary>
    /// A returning worker needs one lease to notice that it is out of contact, and another to be heard again.
    /// </summary>
    private const int SpareLeases = 2;

    private readonly SortedDictionary<int, Excursion> _away = [];
    private readonly SortedDictionary<int, SimTime> _heardAt = [];

    private ContractNetOptions Options => crew.Plan.ContractNet;

    private Vec3 Station => crew.Plan.DispatcherPlace!.Value;

    private bool HasRange => RadioLinkRange.StationOf(crew.Plan) is not null && crew.Tasks.HasTravel;

    public void OnHeard(SimTime now, int worker)
    {
        if (HasRange)
        {
            _heardAt[worker] = now;
        }
    }

    /// <summary>
    /// Whether to keep an award whose lease has expired: true if the worker got it before going out of range.
    /// </summary>
    public bool Keep(AgentContext context, int worker, int task)
    {
        if (!HasRange)
        {
            return false;
        }

        bool isNoted = _away.GetValueOrDefault(worker) is { IsBack: false };
        if (!isNoted && IsSilent(context.Now, worker) && MayBeOutOfRange(context, worker))
        {
            _away[worker] = new Excursion(
                _heardAt[worker] + Options.Heartbeat, ReturnOf(context, worker) + (Options.Lease * SpareLeases));
        }

        return _away.TryGetValue(worker, out Excursion? excursion) && crew[task].HeldSince <= excursion.LeftBy;
    }

    /// <summary>Ends the excursions of workers that are back, and re-announces the tasks of overdue workers.</summary>
    public void Review(AgentContext context)
    {
        if (_away.Count == 0)
        {
            return;
        }

        foreach ((int worker, Excursion excursion) in _away.ToArray())
        {
            if (!excursion.IsBack && !IsSilent(context.Now, worker))
            {
                // The worker's results arrive after its first heartbeat and may need resending, so wait one more lease.
                _away[worker] = excursion with { Until = context.Now + Options.Lease, IsBack = true };
            }
            else if (context.Now > excursion.Until)
            {
                _away.Remove(worker);
                TakeBackIfFailed(context, worker);
            }
        }
    }

    private void TakeBackIfFailed(AgentContext context, int worker)
    {
        foreach (int task in contractNet.IsFailed(AgentOf(worker)) ? crew.CurrentOf(worker).ToArray() : [])
        {
            ReasonCode reason = crew[task].Team[0] == worker ? ReasonCode.HolderUnheard : ReasonCode.TeamMemberLost;
            contractNet.Reannounce(context, new TaskId(task), reason);
        }
    }

    private bool IsSilent(SimTime now, int worker) => contractNet.IsFailed(AgentOf(worker))
        || now > _heardAt.GetValueOrDefault(worker) + Options.Heartbeat + crew.Plan.Arrival;

    /// <summary>
    /// Whether a worker may have driven out of range. The route to its next task counts too, because the report of its
    /// departure may have been lost.
    /// </summary>
    private bool MayBeOutOfRange(AgentContext context, int worker)
    {
        if (!_heardAt.TryGetValue(worker, out SimTime heardAt))
        {
            return false;
        }

        Leg leg = crew.LegOf(worker);
        List<Vec3> places = [leg.PositionAt(heardAt), leg.PositionAt(context.Now)];
        if (QueueOf(worker) is [int next, ..] && crew.Tasks[next].Place is Vec3 goal && goal != leg.To)
        {
            var leaves = SimTime.Max(crew.LegKnownAt(worker), crew[next].HeldSince);
            places.Add(Drive(worker, leg, goal, leaves).PositionAt(context.Now));
        }

        return !places.TrueForAll(place => IsCovered(context, worker, place));
    }

    /// <summary>
    /// Whether a worker at a place would reach the dispatcher, directly or relayed by workers in contact.
    /// </summary>
    private bool IsCovered(AgentContext context, int worker, Vec3 place)
    {
        List<(AgentId Agent, Vec3 Place)> reached = [(DispatcherId, Station)];
        bool IsReached((AgentId Agent, Vec3 Place) one) =>
            reached.Exists(
                relay => RadioLinkRange.Between(context, one.Agent, relay.Agent).Spans(one.Place, relay.Place));

        IEnumerable<(AgentId, Vec3)> relays = crew.Up.Where(other => !IsSilent(context.Now, other))
            .Select(other => (AgentOf(other), crew.LegOf(other).PositionAt(context.Now)));
        for (int hop = 1; hop < context.LinkBetween(AgentOf(worker), DispatcherId).Hops; hop++)
        {
            reached = [.. reached.Union(relays.Where(IsReached))];
        }

        return IsReached((AgentOf(worker), place));
    }

    /// <summary>
    /// When a worker could reach the dispatcher after the out-of-range tasks at the head of its queue. A trip to any
    /// other place in range would enter the range no later.
    /// </summary>
    private SimTime ReturnOf(AgentContext context, int worker)
    {
        var coverage = RadioLinkRange.Between(context, AgentOf(worker), DispatcherId);
        CrewAvailabilityForecast.UpdateExpectedTimes(crew, context.Now);
        Leg leg = crew.LegOf(worker);
        SimTime free = context.Now;
        foreach (int task in QueueOf(worker))
        {
            if (crew.Tasks[task].Place is Vec3 place && coverage.Spans(Station, place))
            {
                return Drive(worker, leg, Station, free).Until;
            }

            leg = leg.After(crew.Tasks, task);
            free = SimTime.Max(free, crew[task].End);
        }

        if (crew.Plan.Whole.Agents[worker].Home is Vec3 home && !coverage.Spans(Station, home))
        {
            leg = Drive(worker, leg, home, free);
            free = leg.Until;
        }

        return Drive(worker, leg, Station, free).Until;
    }

    private int[] QueueOf(int worker) =>
        [.. crew.CurrentOf(worker).OrderBy(task => (crew[task].Phase != TaskPhase.Running, crew[task].Order))];

    private Leg Drive(int worker, Leg leg, Vec3 goal, SimTime leaves) =>
        leg.Towards(goal, crew.Plan.Whole.Agents[worker], leaves, crew.SpeedFactorOf(worker));

    /// <summary>A worker's time out of range.</summary>
    /// <param name="LeftBy">Awards made after this time have not reached the worker.</param>
    /// <param name="Until">When the dispatcher stops waiting for the worker.</param>
    /// <param name="IsBack">Whether the worker has been heard again.</param>
    private sealed record Excursion(SimTime LeftBy, SimTime Until, bool IsBack = false);
}
