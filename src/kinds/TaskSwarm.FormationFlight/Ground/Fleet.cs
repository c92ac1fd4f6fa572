using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.LostLinks;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>What the ground station knows of the drones: their last reports, and who holds which task.</summary>
internal sealed class Fleet(FlightPlan plan, Predicate<AgentId> isUnheard)
{
    /// <summary>How many of the nearest drones are asked to bid, when not all are.</summary>
    private const int Shortlist = 8;

    /// <summary>
    /// Extra time that a search waits for a lost drone before giving up tasks that only it can do, s.
    /// </summary>
    private const double SearchGraceSeconds = 120;

    private readonly StatusReport?[] _reports = new StatusReport?[plan.Drones.Count];
    private readonly bool[] _isBusy = new bool[plan.Drones.Count];

    /// <summary>For each drone that counts as failed, how long it has been silent while others were heard, s.</summary>
    private readonly double[] _silence = new double[plan.Drones.Count];
    private readonly bool[] _isParked = new bool[plan.Drones.Count];

    /// <summary>The drones that broadcast that they hover with their computers down: where, and since when.</summary>
    private readonly SortedDictionary<AgentId, (Vec3 Place, SimTime Since)> _hovering = [];
    private readonly Dictionary<TaskId, AgentId> _holders = [];
    private readonly Dictionary<AgentId, PadReport> _padReports = [];

    public DroneLinks Links { get; } = new(plan);

    /// <summary>Whether a drone that has left the mission is still heard, and is airborne or bound for a pad.</summary>
    public bool HasReturning => plan.Drones.Any(drone => ReportOf(drone) is { Withdrawal: not Withdrawal.None } report
        && (report.IsAirborne || IsAway(drone)) && !isUnheard(drone));

    /// <summary>The drones that could take a task of a leg now.</summary>
    public IEnumerable<AgentId> FreeFor(MissionLeg leg) => plan.DronesOf(leg).Where(IsFree);

    /// <summary>How many drones of a leg will be back with a fresh battery.</summary>
    public int AwayFrom(MissionLeg leg) => _padReports.Keys
        .Count(drone => leg.IsFlownBy(drone) && IsAway(drone) && WithdrawalOf(drone) == Withdrawal.None);

    /// <summary>The most frequent reason for which the given drones left the mission.</summary>
    public FlightReason MainWithdrawalOf(IEnumerable<AgentId> drones) =>
        drones.CountBy(drone => WithdrawalOf(drone).ToReason()).MaxBy(reason => reason.Value).Key;

    public StatusReport? ReportOf(AgentId drone) => _reports[drone.Index];

    public PadReport? PadReportOf(AgentId drone) => _padReports.GetValueOrDefault(drone);

    public bool IsAway(AgentId drone) => PadReportOf(drone)?.Bid is not null && !isUnheard(drone);

    public Withdrawal WithdrawalOf(AgentId drone) => ReportOf(drone)?.Withdrawal ?? Withdrawal.None;

    public Vec3 PositionOf(AgentId drone) => ReportOf(drone)?.Body.Position ?? plan.Pads[drone.Index];

    public bool IsAirborne(AgentId drone) =>
        ReportOf(drone)?.IsAirborne ?? plan.Airspace.Terrain.HeightOf(plan.Pads[drone.Index]) > 0;

    public AgentId HolderOf(TaskId task) => _holders.GetValueOrDefault(task, AgentId.None);

    /// <summary>Whether a drone is heard and takes tasks.</summary>
    public bool IsAble(AgentId drone) => WithdrawalOf(drone) == Withdrawal.None && !isUnheard(drone) && !IsAway(drone);

    /// <summary>Whether a drone has failed on the ground, and broadcasts that it stands at its start with its computer
    /// down.</summary>
    public bool IsParked(AgentId drone) => _isParked[drone.Index];

    /// <summary>Whether a drone whose computer is down keeps others from a place, and may yet restart and leave.
    /// </summary>
    public bool IsBlocked(Vec3 place, SimTime now) => _hovering.Values.Any(down =>
        down.Place.DistanceTo(place) <= 2 * plan.Control.Separation
        && (now - down.Since).Seconds <= Searcher.MaxBlockedSeconds);

    public bool IsFree(AgentId drone) => !_isBusy[drone.Index] && IsAble(drone);

    /// <summary>Whether a drone takes tasks, now or when it is heard again. One that has been silent for long is
    /// written off.</summary>
    public bool MayFly(AgentId drone) =>
        WithdrawalOf(drone) == Withdrawal.None && _silence[drone.Index] <= TimeoutOf(drone);

    /// <summary>Like <see cref="MayFly"/> with a longer timeout, since a task that is given up stays undone.</summary>
    public bool MaySearch(AgentId drone) =>
        WithdrawalOf(drone) == Withdrawal.None && _silence[drone.Index] <= TimeoutOf(drone) + SearchGraceSeconds;

    /// <summary>
    /// Listens for position broadcasts of the drones that count as failed. A drone whose computer is down still
    /// broadcasts, and is waited for. While the station hears no drone at all, the fault may be its own, so no silence
    /// is counted.
    /// </summary>
    public void Listen(AgentContext context, SimDuration sinceLast)
    {
        Links.Listen(context, ReportOf);
        bool hearsAny = plan.Drones.Any(drone => !isUnheard(drone));
        foreach (AgentId drone in plan.Drones)
        {
            Contact? heard = isUnheard(drone) ? BroadcastOf(context, drone) : null;
            _isParked[drone.Index] = heard is { IsDown: true, IsAirborne: false, Body.Position: Vec3 place }
                && !IsAirborne(drone)
                && VectorMath.Horizontal(place - plan.Pads[drone.Index]).Length <= HomeLandings.Reach(plan);

            bool hovered = _hovering.Remove(drone, out (Vec3 Place, SimTime Since) before);
            if (heard is { IsDown: true, IsAirborne: true, Body.Position: Vec3 spot })
            {
                _hovering[drone] = (spot, hovered ? before.Since : context.Now);
            }

            // Silence also counts for a drone that broadcasts from the ground with its computer running: it will not
            // move to where it could hear the station.
            if (!isUnheard(drone) || heard is { IsAirborne: true } or { IsDown: true })
            {
                _silence[drone.Index] = 0;
            }
            else if (hearsAny)
            {
                _silence[drone.Index] += sinceLast.Seconds;
            }
        }
    }

    /// <summary>The shortlist of the given drones that are nearest to a task, by ascending number.</summary>
    public IReadOnlyList<AgentId> Nearest(IEnumerable<AgentId> drones, TaskSpec task) =>
        [.. drones.OrderBy(drone => DistanceOf(drone, task)).Take(Shortlist).Order()];

    private double DistanceOf(AgentId drone, TaskSpec task) => task.Locations.Min(PositionOf(drone).DistanceTo);

    public void Note(AgentId drone, StatusReport report) => _reports[drone.Index] = report;

    public void Note(AgentId drone, PadReport report)
    {
        _reports[drone.Index] = report.Status;
        _padReports[drone] = report;
    }

    public void Assign(TaskId task, AgentId drone)
    {
        Release(task);
        _holders[task] = drone;
        _isBusy[drone.Index] = true;
        Links.OnAwarded(drone);
    }

    public void Release(TaskId task)
    {
        if (_holders.Remove(task, out AgentId drone))
        {
            _isBusy[drone.Index] = false;
        }
    }

    /// <summary>A drone's current broadcast; null if it does not reach the station.</summary>
    private Contact? BroadcastOf(AgentContext context, AgentId drone) =>
        context.Broadcasts.DelayOf(drone, context.Self, context.Now, context.World) is null
            ? null
            : Hearing.BroadcastOf(plan, drone, context);

    /// <summary>
    /// How long to wait for a silent drone, s: the time for it to notice the lost link and fly back into radio range.
    /// </summary>
    private double TimeoutOf(AgentId drone)
    {
        const double Detours = 2;
        double metres = plan.RadioRange > 0 ? PositionOf(drone).DistanceTo(plan.Pads[drone.Index]) : 0;
        return plan.Control.LinkTimeout.Seconds + (Detours * metres / plan.CruiseSpeed);
    }
}

/// <summary>
/// Restricts an award rule to bids of drones without a task: all slots of a leg are announced at once, so a drone may
/// have bid for several.
/// </summary>
/// <remarks>Greedy in slot order: not the minimum total cost.</remarks>
internal sealed class FreeDroneRule(IAwardRule rule, Predicate<AgentId> isFree) : IAwardRule
{
    public string Name => rule.Name;

    public AwardDecision Decide(int round, IReadOnlyList<Bid> bids, double previousBest) =>
        rule.Decide(round, [.. bids.Where(bid => isFree(bid.Bidder))], previousBest);
}

/// <summary>Restricts a batch rule to bids of drones without a task: a bidder may have won another one
/// since.</summary>
internal sealed class FreeDroneBatch(IBatchRule rule, Predicate<AgentId> isFree) : IBatchRule
{
    public string Name => rule.Name;

    public IReadOnlyList<Bid?> Decide(IReadOnlyList<BatchCall> calls, SimTime now, RandomStream random)
    {
        return rule.Decide(
            [.. calls.Select(c => c with { Bids = [.. c.Bids.Where(b => isFree(b.Bidder))] })], now, random);
    }
}
