using TaskSwarm.Kernel.Routing;
using TaskSwarm.Routing;

namespace TaskSwarm.Futures;

/// <summary>A plan for the known requests and for some that may come, and what it does now.</summary>
internal sealed class Future(DispatchChoices choices, RoutingPlan plan)
{
    /// <summary>The numbers of the requests that leave the depot before the next decision. One that this future leaves
    /// undone counts too, since it had better not wait for it.</summary>
    public HashSet<int> Leaving { get; } =
    [
        .. plan.Unplaced.Where(request => request < choices.Known.Count).Select(request => choices.Known[request].Id),
        .. Enumerable.Range(0, plan.Routes.Count).Where(vehicle => choices.Leaves(plan, vehicle))
            .SelectMany(vehicle => DispatchChoices.FirstTourOf(plan, vehicle)),
    ];

    /// <summary>Drawn requests as a search needs them. Known requests do not give way to them.</summary>
    public static TransportRequest[] Numbered(IEnumerable<TransportRequest> drawn, DispatchChoices choices) =>
    [
        .. drawn.Select((request, k) =>
            Awaited(request) with { Id = choices.FirstDrawn + k, Priority = choices.LowestPriority - 1 }),
    ];

    /// <summary>Whether a vehicle's first tour ends with a request that is still to come.</summary>
    public bool HasMoreFor(int vehicle) =>
        DispatchChoices.FirstTourOf(plan, vehicle) is [.., int last] && last >= choices.FirstDrawn;

    /// <summary>A request whose first stop is not served before its release.</summary>
    private static TransportRequest Awaited(TransportRequest request) => request.Pickup is { } pickup
        ? request with { Pickup = pickup.NotBefore(request.ReleaseMicros) }
        : request with { Delivery = request.Delivery.NotBefore(request.ReleaseMicros) };
}
