using System.Collections.Immutable;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Traffic.Driving;

namespace TaskSwarm.Traffic.Agents;

/// <summary>A vehicle departs on a route of road numbers, with a factor on its highest speed.</summary>
internal sealed record Departure(int Vehicle, ImmutableArray<int> Route, double SpeedFactor) : IMessage;

/// <summary>A vehicle changes its route from the next road on, or the factor on its highest speed.</summary>
internal sealed record DriverChange(int Vehicle, ImmutableArray<int> Route, double SpeedFactor) : IMessage;

/// <summary>A vehicle has entered a road.</summary>
/// <param name="Leg">Place of the road in its route.</param>
/// <param name="Lane">Index of the lane among those that lead to the crossing.</param>
/// <param name="Exit">Index of the lane to which it will drive from there; -1 on its last road.</param>
internal readonly record struct RoadEntered(int Leg, int Lane, int Exit) : IMessage;

/// <summary>A vehicle has driven to the end of its lane, or to a queue.</summary>
internal readonly record struct DriveEnded(int Road, bool IsHalt, Movement Drive) : IMessage;

/// <summary>A vehicle has left the map.</summary>
internal readonly record struct TripEnded(int Second, TripLog Log) : IMessage;

/// <summary>What adjacent sections exchange after each second.</summary>
/// <param name="Second">The second.</param>
/// <param name="Cars">Vehicles that have driven to lanes of the receiver.</param>
/// <param name="Tails">The ends of the lanes from the receiver to the sender; empty if all are as before and empty.
/// </param>
internal readonly record struct SectionBorder(
    int Second, ImmutableArray<PassedCar> Cars, ImmutableArray<LaneTail> Tails) : IMessage;

/// <summary>A vehicle that has driven from one section to the next.</summary>
/// <param name="Lane">Place of its lane among those from the sender to the receiver.</param>
/// <param name="Vehicle">Its number.</param>
/// <param name="Leg">Place of its road in the route.</param>
/// <param name="CameBy">Index of its path at the sender.</param>
/// <param name="Metres">Distance from the start of the lane, m.</param>
/// <param name="Speed">m/s.</param>
/// <param name="SpeedFactor">Factor on its highest speed.</param>
/// <param name="Log">What it went through.</param>
/// <param name="Route">Its route.</param>
internal sealed record PassedCar(
    int Lane, int Vehicle, int Leg, int CameBy, double Metres, double Speed, double SpeedFactor, TripLog Log,
    ImmutableArray<int> Route)
{
    public static PassedCar Of(Car car, int lane) => new(
        lane, car.Number, car.Leg, car.CameBy, car.Metres, car.Speed, car.SpeedFactor, car.Log, car.Route);

    public Car ToCar(VehicleType type, int second) => new()
    {
        Number = Vehicle,
        Type = type,
        Route = Route,
        Leg = Leg,
        CameBy = CameBy,
        Metres = Metres,
        Speed = Speed,
        SpeedFactor = SpeedFactor,
        Since = new DriveStart(Metres, second),
        Log = Log,
    };
}

/// <summary>The end of a lane, as the section before it must know it.</summary>
/// <param name="Count">Vehicles on the lane.</param>
/// <param name="Vehicle">Number of the last one; -1 if there is none ahead.</param>
/// <param name="CameBy">The path on which it came, by its index in the section before; -1 if it started on the
/// lane.</param>
/// <param name="Metres">Distance of its front from the start of the lane, m.</param>
/// <param name="Speed">m/s.</param>
internal readonly record struct LaneTail(int Count, int Vehicle, int CameBy, double Metres, double Speed)
{
    /// <summary>The end of a lane without anybody in sight.</summary>
    public static readonly LaneTail None = new(0, -1, -1, -1, 0);

    public bool IsThere => Metres >= 0;
}

/// <summary>What the detectors of a crossing see.</summary>
/// <param name="Second">The last second that they saw.</param>
/// <param name="Phase">The phase that is shown; -1 while signals are yellow.</param>
/// <param name="Vehicles">Vehicles on each lane: those to the crossing, to exits, and to other crossings.</param>
/// <param name="Queued">Vehicles that stand on each lane to the crossing.</param>
/// <param name="Room">For each lane from the crossing how many vehicles can enter it.</param>
/// <param name="Near">Seconds until the first vehicle of each lane to the crossing reaches the stop line; 0 if one
/// waits there, -1 for none in sight.</param>
internal readonly record struct TrafficReport(
    int Second, int Phase, ImmutableArray<int> Vehicles, ImmutableArray<int> Queued, ImmutableArray<int> Room,
    ImmutableArray<int> Near) : IMessage;

/// <summary>A vehicle bids for green at the end of its road.</summary>
/// <param name="Vehicle">Its number.</param>
/// <param name="Lane">Index of its lane.</param>
/// <param name="Exit">Index of the lane to which it will drive from there; -1 if that is not known.</param>
/// <param name="Arrival">The second in which it reaches the stop line if nobody is ahead.</param>
/// <param name="Amount">What a second of its time is worth; that of a car is 1.</param>
/// <param name="Pays">Whether it has a budget, from which it pays.</param>
/// <param name="Next">Number of the next road.</param>
/// <param name="After">Number of the road after that; -1 if there is none.</param>
internal readonly record struct GreenBid(
    int Vehicle, int Lane, int Exit, int Arrival, double Amount, bool Pays, int Next, int After) : IMessage
{
    NegotiationRole IMessage.NegotiationRole => NegotiationRole.Notice;
}

/// <summary>A vehicle has to pay for green that it had.</summary>
internal readonly record struct GreenCharged(double Amount) : IMessage
{
    NegotiationRole IMessage.NegotiationRole => NegotiationRole.Notice;
}

/// <summary>A signal announces to the next one the vehicles that it releases, so that they can bid early.</summary>
/// <param name="Bids">Their bids, as they will be on the road between the two; lanes are not known yet.</param>
internal sealed record PlatoonAnnounced(ImmutableArray<GreenBid> Bids) : IMessage
{
    NegotiationRole IMessage.NegotiationRole => NegotiationRole.Notice;
}

/// <summary>The controller of a signal wants to show a phase.</summary>
internal readonly record struct PhaseOrder(int Phase) : IMessage;

/// <summary>The present travel times by the numbers of the roads, for the traffic information.</summary>
internal sealed record TimesMeasured(IReadOnlyList<KeyValuePair<int, double>> Seconds) : IMessage;

internal sealed record TimesAsked : IMessage
{
    public static readonly TimesAsked Instance = new();
}

/// <summary>The traffic information.</summary>
/// <param name="Seconds">The present travel time of each road, s.</param>
/// <param name="Booked">The bookings, in the order of the roads; empty if nobody books.</param>
internal sealed record TimesTold(ImmutableArray<double> Seconds, ImmutableArray<RoadBookings> Booked) : IMessage;

/// <summary>A driver will come to a road that leads to a crossing, or no longer.</summary>
/// <param name="Road">Number of the road.</param>
/// <param name="Minute">The minute of the run in which the vehicle comes.</param>
/// <param name="Change">1 for a booking, -1 for its end.</param>
internal readonly record struct RoadBooked(int Road, int Minute, int Change) : IMessage;

/// <summary>How many vehicles have booked a road, for each minute from the <paramref name="First"/>.</summary>
internal sealed record RoadBookings(int Road, int First, ImmutableArray<int> Counts) : IMessage
{
    /// <summary>Vehicles that come in a minute of the run.</summary>
    public int At(int minute) =>
        minute >= First && minute - First < Counts.Length ? Counts[minute - First] : 0;
}
