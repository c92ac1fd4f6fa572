using System.Runtime.CompilerServices;

namespace TaskSwarm.Kernel.Routing.Schedules;

// A segment sums up consecutive stops, so that a changed route is judged in constant time (Savelsbergh, ORSA J.
// Computing 4, 1992; Vidal et al., Computers & Operations Research 40, 2013). Every move here makes a route of the head
// of one, a few stops, and the tail of one, so segments are tied to the start or the end of a route. Unlike a segment
// that can lie anywhere, these stay exact with several windows, with one break, and with travel times by the hour.
//
// Segments never refuse what the evaluator accepts, unless a charger on the way saves time. They
// may accept what it refuses, since they know fewer rules.

/// <summary>The segment from the start of a route up to and with a stop.</summary>
/// <param name="Leave">The earliest departure from that stop.</param>
/// <param name="LeaveRested">The earliest departure if the driver has had the break; equal without a break.</param>
internal readonly record struct HeadSegment(Instant Leave, Instant LeaveRested)
{
    public static HeadSegment AtStart(RouteVehicle vehicle) => new(
        vehicle.StartTime,
        vehicle.HasOneBreak ? Instant.Max(vehicle.StartTime, vehicle.Break.EndBeforeShift) : vehicle.StartTime);

    /// <summary>This segment with a wait until a time.</summary>
    public HeadSegment NotBefore(Instant time) => new(Instant.Max(Leave, time), Instant.Max(LeaveRested, time));

    /// <summary>Equality in a form that the compiler inlines.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool IsSameAs(in HeadSegment other) =>
        Leave.Micros == other.Leave.Micros && LeaveRested.Micros == other.LeaveRested.Micros;

    /// <summary>This segment, a trip, and a stay at a node.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public HeadSegment Then(RouteVehicle vehicle, Trip trip, Node node, Duration stay, out bool isInTime)
    {
        Instant begin = node.BeginAt(Leave + trip.Duration, stay);
        Instant leave = begin + stay;
        isInTime = begin <= node.Due && trip.Exists;
        if (!vehicle.HasOneBreak)
        {
            return new HeadSegment(leave, leave);
        }

        Instant arrivalRested = LeaveRested + trip.Duration;
        Instant restedBefore = arrivalRested <= node.Due ? node.BeginAt(arrivalRested, stay) + stay : Instant.Never;

        // In the depot the break may overlap the turnaround.
        var restedHere = Instant.Max(leave, vehicle.Break.EndFrom(node.EndsTour ? begin : leave));
        return new HeadSegment(leave, Instant.Min(restedBefore, restedHere));
    }

    /// <summary>Whether this segment and a tail that follows its last stop keep all times, with the break in one of
    /// them.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool Joins(in TailSegment tail) => LeaveRested <= tail.LatestRested || Leave <= tail.LatestLeave;
}

/// <summary>The segment from after a stop to the end of the shift.</summary>
/// <param name="LatestLeave">By when the vehicle must be done at that stop if the break is still to come.</param>
/// <param name="LatestRested">By when it must leave if the driver has had the break; equal without a break.</param>
internal readonly record struct TailSegment(Instant LatestLeave, Instant LatestRested)
{
    public static TailSegment AtEnd(RouteVehicle vehicle)
    {
        Instant end = vehicle.ShiftEnd;
        if (!vehicle.HasOneBreak)
        {
            return new TailSegment(end, end);
        }

        Instant beforeBreak = vehicle.Break.LatestReturn(end, vehicle.Spec.Duty!.TakesAllBreaks);
        return new TailSegment(Instant.Min(end, beforeBreak), end);
    }

    /// <inheritdoc cref="HeadSegment.IsSameAs"/>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool IsSameAs(in TailSegment other) =>
        LatestLeave.Micros == other.LatestLeave.Micros && LatestRested.Micros == other.LatestRested.Micros;

    /// <summary>The latest start of a stay at a node that this segment follows, for a rested driver.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Instant LatestBegin(Node node, Duration stay) => node.LatestBegin(LatestRested - stay, stay);

    /// <summary>A trip, the stay at a halt whose <see cref="Halt.Latest"/> is known, and this segment.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public TailSegment After(RouteVehicle vehicle, Duration trip, in Halt halt)
    {
        Instant leaveRested = halt.Latest - trip;
        if (!vehicle.HasOneBreak)
        {
            return new TailSegment(leaveRested, leaveRested);
        }

        Instant begin = halt.Node.LatestBegin(LatestLeave - halt.Stay, halt.Stay);
        if (halt.Node.EndsTour)
        {
            // The break may overlap the turnaround.
            begin = Instant.Max(begin, Instant.Min(halt.Latest, vehicle.Break.LatestBeginFor(LatestRested)));
        }

        Instant restsLater = begin < halt.Node.ReadyFor(halt.Stay) ? Instant.TooEarly : begin - trip;
        return new TailSegment(Instant.Max(restsLater, vehicle.Break.LatestBeginFor(leaveRested)), leaveRested);
    }
}

/// <summary>A head that leaves a route at a halt, visits other nodes, and rejoins the route. It sums what that adds.
/// </summary>
internal struct RouteDetour(in Halt from)
{
    /// <summary>The node that it has visited last.</summary>
    public Node Last = from.Node;
    public HeadSegment Head = from.Head;
    public Distance Distance;
    public Duration Driving;

    /// <summary>The time of driving and of service.</summary>
    public Duration Busy;

    /// <summary>See <see cref="RouteVehicle.CostOf"/>.</summary>
    public double Cost;

    /// <summary>Goes on to a node; false if it is late there.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool Visit(RouteVehicle vehicle, Trip trip, Node node)
    {
        Duration stay = node.StayAfter(Last);
        Head = Head.Then(vehicle, trip, node, stay, out bool isInTime);
        Last = node;
        Distance += trip.Distance;
        Driving += trip.Duration;
        Busy += trip.Duration + stay;
        Cost += vehicle.CostOf(trip);
        return isInTime;
    }

    /// <summary>Goes on to a halt of the route, in place of the route's own trip; false if that leaves no time for
    /// the rest.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool Rejoin(RouteVehicle vehicle, Trip trip, in Halt halt)
    {
        bool isInTime = Visit(vehicle, trip, halt.Node);
        Distance -= halt.Trip.Distance;
        Driving -= halt.Trip.Duration;
        Busy -= halt.Trip.Duration + halt.Stay;
        Cost -= halt.Cost;
        return isInTime && Head.Joins(halt.Tail);
    }
}
