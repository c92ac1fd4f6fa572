using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Agents;

/// <summary>The loads aboard a vehicle, and the awards that the vehicle holds. Both are identified by request number.
/// </summary>
internal sealed class Cargo(ContractNetParticipant participant)
{
    /// <summary>By request number, the last place at which the vehicle looked for the load and did not find it.
    /// </summary>
    private readonly SortedDictionary<int, Vec3> _missedAt = [];

    public SortedSet<int> Aboard { get; } = [];

    /// <summary>The total load on the current leg.</summary>
    public LoadVector Carried { get; set; }

    /// <summary>The goods taken back from customers at this tour's deliveries. Their requests are already complete.
    /// </summary>
    public LoadVector TakenBack { get; set; }

    /// <summary>The <see cref="TransportRequest.Goods"/> of <see cref="TakenBack"/>.</summary>
    public ulong GoodsTakenBack { get; set; }

    public IEnumerable<int> Awarded => participant.Held.Select(held => held.Task.Id.Number);

    public bool IsAwarded(int request) => participant.Find(new TaskId(request)) is not null;

    /// <summary>See <see cref="RouteStart.CollectedGoods"/>.</summary>
    public ulong CollectedGoods(FleetPlan plan) => Aboard.Select(id => plan.Requests[id])
        .Where(request => request.IsReturn).Aggregate(GoodsTakenBack, (goods, request) => goods | request.Goods);

    public List<LoadAboard> Loads() =>
        [.. Aboard.Select(id => new LoadAboard(id, participant.Find(new TaskId(id))?.Attempt ?? 0))];

    /// <summary>The vehicle's utilisation in its fullest capacity dimension, in thousandths.</summary>
    public int PermilleOf(LoadVector capacity) => (int)Math.Clamp(
        Enumerable.Range(0, LoadVector.MaxDimensions).Max(d => capacity[d] > 0 ? 1000 * Carried[d] / capacity[d] : 0),
        0, int.MaxValue);

    public void Start(AgentContext context, int request) => participant.Start(context, new TaskId(request));

    /// <summary>Whether a request's load is already aboard, or lies at the vehicle's position.</summary>
    public bool Finds(AgentContext context, int request, Vec3 here) =>
        Aboard.Contains(request) || context.FindsLoad(request, here);

    /// <summary>Takes a load aboard. The caller must have checked <see cref="Finds"/> first.</summary>
    public void Load(AgentContext context, int request, Vec3 here)
    {
        if (Aboard.Add(request))
        {
            context.TakeLoad(request, here);
        }
    }

    /// <summary>Reports that a load is not where the vehicle is, and gives up its award.</summary>
    public void Miss(AgentContext context, int request, Vec3 here)
    {
        _missedAt[request] = here;
        context.Emit(new LoadMissed(request, here));
        Fail(context, [request], Reason.LoadMissing);
    }

    public bool HasMissed(int request, Vec3 place) => _missedAt.TryGetValue(request, out Vec3 at) && at == place;

    /// <summary>Unloads a request, and completes its award unless that has been withdrawn.</summary>
    public void Deliver(AgentContext context, int request)
    {
        Aboard.Remove(request);
        if (IsAwarded(request))
        {
            participant.Complete(context, new TaskId(request));
        }
    }

    /// <summary>Gives up the awards of the given requests. Requests without an award are skipped.</summary>
    public void Fail(AgentContext context, IEnumerable<int> requests, Reason reason)
    {
        foreach (int request in requests.Where(IsAwarded))
        {
            participant.Fail(context, new TaskId(request), reason);
        }
    }
}
