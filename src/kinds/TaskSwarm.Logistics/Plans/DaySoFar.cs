using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Plans;

/// <summary>What a kept plan says has happened until a time, in microseconds.</summary>
/// <param name="Now">That time.</param>
/// <param name="Vehicles">By the number of the vehicle.</param>
internal sealed record DaySoFar(long Now, IReadOnlyList<VehiclePast> Vehicles)
{
    private readonly Dictionary<int, (int Vehicle, long Since)> _begun = (
        from vehicle in Vehicles.Index()
        from request in vehicle.Item.Begun
        select (request.Key, (vehicle.Index, request.Value))).ToDictionary();

    /// <summary>The vehicles that have set out, and that the user takes out of service now.</summary>
    public IReadOnlyList<int> Dropped { get; init; } = [];

    /// <summary>The vehicle that has begun a request, and when; null if none has.</summary>
    public (int Vehicle, long Since)? BeginOf(int request) =>
        _begun.TryGetValue(request, out (int, long) begun) ? begun : null;
}

/// <summary>What one vehicle has done.</summary>
/// <param name="Steps">In the order of their times.</param>
/// <param name="Start">The start of its route after them.</param>
/// <param name="Begun">The requests that it has loaded or served, each with the time of that.</param>
internal sealed record VehiclePast(
    IReadOnlyList<PastStep> Steps, RouteStart Start, IReadOnlyDictionary<int, long> Begun)
{
    /// <summary>The same past, with every step over by a time.</summary>
    public VehiclePast OverBy(long time) =>
        this with { Steps = [.. Steps.Select(step => step.NoLaterThan(time))], Start = Start with { Time = time } };
}

/// <summary>Something that a vehicle did at a time, in microseconds.</summary>
internal abstract record PastStep(long At)
{
    /// <summary>The step with none of its times after a given one.</summary>
    public PastStep NoLaterThan(long time) => this switch
    {
        LegBegin begin => begin with { At = Math.Min(At, time), Arrival = Math.Min(begin.Arrival, time) },
        Break rest => rest with { At = Math.Min(At, time), Until = Math.Min(rest.Until, time) },
        _ => this with { At = Math.Min(At, time) },
    };

    /// <summary>It left its depot with the loads of some requests.</summary>
    public sealed record TourBegin(long At, IReadOnlyList<int> Loads) : PastStep(At);

    public sealed record LegBegin(RoadLeg Leg, long Arrival, LoadVector Load) : PastStep(Leg.DepartMicros);

    public sealed record LegEnd(long At) : PastStep(At);

    public sealed record ServiceBegin(long At, Stop Stop) : PastStep(At);

    public sealed record ServiceEnd(long At, Stop Stop) : PastStep(At);

    /// <summary>Its driver began a break; see <see cref="BreakBegan"/>.</summary>
    public sealed record Break(long At, int Number, long Until) : PastStep(At);

    public sealed record TourEnd(long At) : PastStep(At);
}
