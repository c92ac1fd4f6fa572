using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Agents;

/// <summary>The loads aboard a vehicle and its awards, both by the numbers of their requests.</summary>
internal sealed class Cargo(ContractNetParticipant participant)
{
    /// <summary>By request, where the vehicle has last looked for its load in vain.</summary>
    private readonly SortedDictionary<int, Vec3> _missedAt = [];

    public SortedSet<int> Aboard { get; } = [];

    /// <summary>The total load on the current leg.</summary>
    public LoadVector Carried { get; set; }

    /// <summary>What it got in exchange at the deliveries of this tour; their requests are done.</summary>
    public LoadVector TakenBack { get; set; }

    public IEnumerable<int> Awarded => participant.Held.Select(held => held.Task.Id.Number);

    public bool IsAwarded(int request) => participant.Find(new TaskId(request)) is not null;

    public List<LoadAboard> Loads() =>
        [.. Aboard.Select(id => new LoadAboard(id, participant.Find(new TaskId(id))?.Attempt ?? 0))];

    /// <summary>The highest utilisation of a capacity over all dimensions, thousandths.</summary>
    public int PermilleOf(LoadVector capacity) => (int)Math.Clamp(
        Enumerable.Range(0, LoadVector.MaxDimensions).Max(d => capacity[d] > 0 ? 1000 * Carried[d] / capacity[d] : 0),
        0, int.MaxValue);

    public void Start(AgentContext context, int request) => participant.Start(context, new TaskId(request));

    /// <summary>Whether a load is aboard, or lies at the place where the vehicle is.</summary>
    public bool Finds(AgentContext context, int request, Vec3 here) =>
        Aboard.Contains(request) || context.FindsLoad(request, here);

    /// <summary>Takes a load aboard that it <see cref="Finds"/>.</summary>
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

    /// <summary>Gives up the awards of those requests that have one.</summary>
    public void Fail(AgentContext context, IEnumerable<int> requests, Reason reason)
    {
        foreach (int request in requests.Where(IsAwarded))
        {
            participant.Fail(context, new TaskId(request), reason);
        }
    }
}
