using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Plans;

/// <summary>What a kept plan says has happened until a time, in microseconds.</summary>
/// <param name="Now">That time.</param>
/// <param name="Vehicles">By the number of the vehicle.</param>
internal sealed record DaySoFar(long Now, IReadOnlyList<VehiclePast> Vehicles)
{
    private readonly ILookup<int, (int Vehicle, long Since)> _begun = (
        from vehicle in Vehicles.Index()
        from request in vehicle.Item.Begun
        orderby request.Since
        select (request.Request, Taking: (vehicle.Index, request.Since))).ToLookup(r => r.Request, r => r.Taking);

    /// <summary>Whether a vehicle is out of service at <see cref="Now"/>.</summary>
    public bool IsDown(int vehicle) => Vehicles.ElementAtOrDefault(vehicle)?.DownUntil is not null;

    /// <summary>The first vehicle that has taken on a request after a time, and when; null if none has.</summary>
    public (int Vehicle, long Since)? BeginOf(int request, long after = -1) =>
        _begun[request].Where(begun => begun.Since > after).Cast<(int, long)?>().FirstOrDefault();
}

/// <summary>A load that a breakdown has left at a place, at a time in microseconds, and the vehicle that a kept plan
/// sends for it; null for none.</summary>
internal sealed record StrandedLoad(long At, int Request, Vec3 Place, int? Fetcher) : IMessage;

/// <summary>What one vehicle has done.</summary>
/// <param name="Steps">In the order of their times.</param>
/// <param name="Start">The start of its route after them.</param>
/// <param name="Begun">The requests that it has loaded or served, each with the time of that.</param>
internal sealed record VehiclePast(
    IReadOnlyList<PastStep> Steps, RouteStart Start, IReadOnlyList<(int Request, long Since)> Begun)
{
    /// <summary>The requests whose loads it has after the steps.</summary>
    public IReadOnlyList<int> Aboard { get; init; } = [];

    /// <summary>Until when it is out of service, if others are to take over its work; never if it is lost.</summary>
    public SimTime? DownUntil { get; init; }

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
        LegBegin(RoadLeg leg, long arrival, LoadVector load) =>
            new LegBegin(leg with { DepartMicros = Math.Min(At, time) }, Math.Min(arrival, time), load),
        Break rest => rest with { At = Math.Min(At, time), Until = Math.Min(rest.Until, time) },
        _ => this with { At = Math.Min(At, time) },
    };

    /// <summary>Its loading began, which lasts until the next step.</summary>
    public sealed record Loading(long At) : PastStep(At);

    /// <summary>It left its depot with the loads of some requests.</summary>
    public sealed record TourBegin(long At, IReadOnlyList<int> Loads) : PastStep(At);

    public sealed record LegBegin(RoadLeg Leg, long Arrival, LoadVector Load) : PastStep(Leg.DepartMicros);

    public sealed record LegEnd(long At) : PastStep(At);

    public sealed record ServiceBegin(long At, Stop Stop) : PastStep(At);

    public sealed record ServiceEnd(long At, Stop Stop) : PastStep(At);

    /// <summary>It left a stop without having served it; see <see cref="StopFailed"/>.</summary>
    public sealed record Failure(long At, long Arrived, int Request, string Reason) : PastStep(At);

    /// <summary>Its driver began a break; see <see cref="BreakBegan"/>.</summary>
    public sealed record Break(long At, int Number, long Until) : PastStep(At);

    /// <summary>It has gained some range, in millimetres.</summary>
    public sealed record Charge(long At, long Began, long Gain) : PastStep(At);

    /// <summary>It broke down; see <see cref="BreakdownRecalled"/>.</summary>
    public sealed record Breakdown(long At, SimTime UpAt, Vec3 Place, IReadOnlyList<int> Stranded) : PastStep(At);

    public sealed record TourEnd(long At) : PastStep(At);
}
