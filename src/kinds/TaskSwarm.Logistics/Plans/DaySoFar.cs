using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Plans;

/// <summary>What the vehicles have done up to the time of replanning, according to a kept plan.</summary>
/// <param name="Now">The time of replanning, microseconds.</param>
/// <param name="Vehicles">The past of each vehicle, by vehicle index.</param>
internal sealed record DaySoFar(long Now, IReadOnlyList<VehicleDayHistory> Vehicles)
{
    private readonly ILookup<int, (int Vehicle, long Since)> _begun = (
        from vehicle in Vehicles.Index()
        from request in vehicle.Item.Begun
        orderby request.Since
        select (request.Request, Taking: (vehicle.Index, request.Since))).ToLookup(r => r.Request, r => r.Taking);

    /// <summary>Whether a vehicle is out of service at <see cref="Now"/>.</summary>
    public bool IsDown(int vehicle) => Vehicles.ElementAtOrDefault(vehicle)?.DownUntil is not null;

    /// <summary>The first vehicle that loaded or served the request later than <paramref name="after"/>, and when it
    /// did; null if no vehicle did.</summary>
    public (int Vehicle, long Since)? BeginOf(int request, long after = -1) =>
        _begun[request].Where(begun => begun.Since > after).Cast<(int, long)?>().FirstOrDefault();
}

/// <summary>A load left at the place of a breakdown, at a time in microseconds. <c>Fetcher</c> is the vehicle that the
/// kept plan sends for the load; null if there is none.</summary>
internal sealed record StrandedLoad(long At, int Request, Vec3 Place, int? Fetcher) : IMessage;

/// <summary>What one vehicle has done up to the time of replanning.</summary>
/// <param name="Steps">The recorded steps, in chronological order.</param>
/// <param name="Start">The state from which the vehicle's route continues after the steps.</param>
/// <param name="Begun">The requests that the vehicle has loaded or served, each with the time at which it did so.
/// </param>
internal sealed record VehicleDayHistory(
    IReadOnlyList<PastVehicleAction> Steps, RouteStart Start, IReadOnlyList<(int Request, long Since)> Begun)
{
    /// <summary>The requests whose loads are aboard after the last step.</summary>
    public IReadOnlyList<int> Aboard { get; init; } = [];

    /// <summary>From when on the vehicle could go on, microseconds. In its depot, that may be before
    /// <see cref="Start"/>, which is no earlier than the time of replanning.</summary>
    public long Ready { get; init; }

    /// <summary>The delays that the sheet states, microseconds; an end is null if its cell is empty.</summary>
    public IReadOnlyList<(long? From, long? Until)> Delays { get; init; } = [];

    /// <summary>Until when the vehicle is out of service; <see cref="SimTime.Never"/> if it is lost. Null unless other
    /// vehicles are to take over its work.</summary>
    public SimTime? DownUntil { get; init; }

    /// <summary>A copy of this past in which every step has ended by <paramref name="time"/>, and the route continues
    /// from then.</summary>
    public VehicleDayHistory OverBy(long time) =>
        this with { Steps = [.. Steps.Select(step => step.NoLaterThan(time))], Start = Start with { Time = time } };
}

/// <summary>One recorded action of a vehicle, at a time in microseconds.</summary>
internal abstract record PastVehicleAction(long At)
{
    /// <summary>A copy of the step whose times are capped at <paramref name="time"/>.</summary>
    public PastVehicleAction NoLaterThan(long time) => this switch
    {
        LegBegin(RoadLeg leg, long arrival, LoadVector load) =>
            new LegBegin(leg with { DepartMicros = Math.Min(At, time) }, Math.Min(arrival, time), load),
        Break rest => rest with { At = Math.Min(At, time), Until = Math.Min(rest.Until, time) },
        _ => this with { At = Math.Min(At, time) },
    };

    /// <summary>The vehicle joined the queue for loading, and has left the dock by the next step.</summary>
    public sealed record Loading(long At) : PastVehicleAction(At);

    /// <summary>The vehicle left its depot with the loads of the listed requests.</summary>
    public sealed record TourBegin(long At, IReadOnlyList<int> Loads) : PastVehicleAction(At);

    public sealed record LegBegin(RoadLeg Leg, long Arrival, LoadVector Load) : PastVehicleAction(Leg.DepartMicros);

    public sealed record LegEnd(long At) : PastVehicleAction(At);

    public sealed record ServiceBegin(long At, Stop Stop) : PastVehicleAction(At);

    public sealed record ServiceEnd(long At, Stop Stop) : PastVehicleAction(At);

    /// <summary>The vehicle left a stop without having served it; see <see cref="StopFailed"/>.</summary>
    public sealed record Failure(long At, long Arrived, int Request, string Reason) : PastVehicleAction(At);

    /// <summary>The driver began a break; see <see cref="BreakBegan"/>.</summary>
    public sealed record Break(long At, int Number, long Until) : PastVehicleAction(At);

    /// <summary>The vehicle finished charging; <c>Gain</c> is the range gained, in millimetres.</summary>
    public sealed record Charge(long At, long Began, long Gain) : PastVehicleAction(At);

    /// <summary>The vehicle broke down; see <see cref="BreakdownRecalled"/>.</summary>
    public sealed record Breakdown(long At, SimTime UpAt, Vec3 Place, IReadOnlyList<int> Stranded)
        : PastVehicleAction(At);

    public sealed record TourEnd(long At) : PastVehicleAction(At);
}
