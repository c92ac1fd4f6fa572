using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>What the ground station knows of the points of a visit, by their indices: which wait for an award, who
/// holds the others, and who has refused one for good.</summary>
internal sealed class PointBook(FlightPlan plan, Fleet fleet)
{
    private readonly SortedDictionary<int, CallKey> _waiting = [];
    private readonly SortedSet<CallKey> _queue = [];
    private readonly SortedDictionary<int, AgentId> _holders = [];
    private readonly SortedDictionary<AgentId, int> _loads = [];
    private readonly SortedDictionary<int, SortedDictionary<AgentId, FlightReason>> _refusals = [];

    /// <summary>Where the drones were when the leg began.</summary>
    private Vec3[] _starts = [];

    public int LegNumber { get; private set; } = -1;

    public VisitLeg Leg => (VisitLeg)plan.Legs[LegNumber];

    /// <summary>The points that nobody took when they were last offered.</summary>
    public SortedSet<int> PutOff { get; } = [];

    /// <summary>
    /// The points to offer, in the order of <see cref="CallKey"/>, except those at which a silent drone may be.
    /// </summary>
    public IEnumerable<int> Waiting => _queue.Select(static key => key.Point).Where(IsClear);

    /// <summary>The waiting points and the postponed ones.</summary>
    public IEnumerable<int> Open => Waiting.Concat(PutOff.Where(IsClear));

    public IReadOnlyDictionary<int, AgentId> Holders => _holders;

    public void Begin(VisitLeg leg)
    {
        LegNumber = leg.Number;
        _starts = [.. plan.DronesOf(leg).Select(fleet.PositionOf)];
    }

    public AgentId HolderOf(int point) => _holders.GetValueOrDefault(point, AgentId.None);

    public int LoadOf(AgentId drone) => _loads.GetValueOrDefault(drone);

    public IReadOnlyDictionary<AgentId, FlightReason> RefusalsOf(int point) => _refusals.GetValueOrDefault(point) ?? [];

    /// <summary>Whether a drone has the skills for a point, and has not refused it for good.</summary>
    public bool MayTake(AgentId drone, int point) => Leg.Points[point].LackOf(plan.TypeOf(drone.Index)) is null
        && _refusals.GetValueOrDefault(point)?.ContainsKey(drone) != true;

    public void Refuse(int point, AgentId drone, FlightReason reason)
    {
        _refusals.TryAdd(point, []);
        _refusals[point][drone] = reason;
    }

    public void Enqueue(int point)
    {
        Take(point);
        _waiting[point] = CallKey.Of(Leg, point, _starts);
        _queue.Add(_waiting[point]);
    }

    public void Postpone(int point)
    {
        Take(point);
        PutOff.Add(point);
    }

    public void Assign(int point, AgentId drone)
    {
        Take(point);
        _holders[point] = drone;
        _loads[drone] = LoadOf(drone) + 1;
    }

    public void Close(int point)
    {
        Take(point);
        _refusals.Remove(point);
    }

    /// <summary>Removes a point from its holder, the queue or the postponed points.</summary>
    public void Take(int point)
    {
        PutOff.Remove(point);
        if (_waiting.Remove(point, out CallKey key))
        {
            _queue.Remove(key);
        }

        if (_holders.Remove(point, out AgentId holder))
        {
            _loads[holder]--;
        }
    }

    public void EnqueueAll(int[] points)
    {
        foreach (int point in points)
        {
            Enqueue(point);
        }
    }

    private bool IsClear(int point) =>
        fleet.Links.KeptFor(Leg.TaskOf(point)) is not AgentId former || fleet.IsFree(former);
}
