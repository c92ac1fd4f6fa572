using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;

namespace TaskSwarm.Routing.Futures;

/// <summary>Requests that may come, and the plan for them and the known ones. Each search goes on from the last.
/// </summary>
internal sealed class Future(DispatchChoices choices, IEnumerable<TransportRequest> drawn, RoutingPlan start)
{
    /// <summary>Known requests do not give way to drawn ones.</summary>
    private readonly TransportRequest[] _drawn =
    [
        .. drawn.Select((request, k) =>
            Awaited(request) with { Id = choices.FirstDrawn + k, Priority = choices.LowestPriority - 1 }),
    ];

    private RoutingPlan _plan = start;

    public int Size => choices.Known.Count + _drawn.Length;

    /// <summary>The numbers of the requests that leave the depot before the next decision.</summary>
    public HashSet<int> Leaving { get; private set; } = [];

    /// <summary>Whether a vehicle's first tour ends with a request that is still to come.</summary>
    public bool HasMoreFor(int vehicle) =>
        DispatchChoices.FirstTourOf(_plan, vehicle) is [.., int last] && last >= choices.FirstDrawn;

    public void Plan(double effort, Cooling cooling, RandomStream random)
    {
        _plan = choices.Search(_plan, _drawn, effort, cooling, random);

        // A request that this future leaves undone had better not wait for it.
        Leaving = [.. _plan.Unplaced.Where(r => r < choices.Known.Count).Select(r => choices.Known[r].Id)];
        for (int vehicle = 0; vehicle < _plan.Routes.Count; vehicle++)
        {
            if (choices.Leaves(_plan, vehicle))
            {
                Leaving.UnionWith(DispatchChoices.FirstTourOf(_plan, vehicle));
            }
        }
    }

    /// <summary>A request whose first stop is not served before its release.</summary>
    private static TransportRequest Awaited(TransportRequest request) => request.Pickup is { } pickup
        ? request with { Pickup = pickup.NotBefore(request.ReleaseMicros) }
        : request with { Delivery = request.Delivery.NotBefore(request.ReleaseMicros) };
}
