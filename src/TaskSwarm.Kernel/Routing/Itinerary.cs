using System.Runtime.InteropServices;

namespace TaskSwarm.Kernel.Routing;

/// <summary>A route as it is driven on roads: its stops, the chargers between them, and the times of both.</summary>
internal sealed class Itinerary
{
    private readonly List<Halt> _halts = [];
    private VehicleSpec _vehicle = null!;
    private Waypoint _origin;

    /// <summary>The times, by the indices of <see cref="Halts"/>.</summary>
    public DutySchedule Schedule { get; } = new();

    /// <summary>The stops in order, with chargers after <see cref="Compute"/>; the last one ends the last
    /// tour.</summary>
    public ReadOnlySpan<Halt> Halts => CollectionsMarshal.AsSpan(_halts);

    /// <summary>Millimetres from the start to the end, the ways to chargers included.</summary>
    public long Length { get; private set; }

    /// <summary>Cost of the length and of the time, without fixed costs.</summary>
    public long Cost => (Length * _vehicle.CostPerMillimetre)
        + (_vehicle.Duty?.CostOf(Schedule.Worked, Schedule.Driving) ?? 0);

    /// <summary>Begins anew, without stops.</summary>
    public void Begin(VehicleSpec vehicle, in Waypoint origin)
    {
        _vehicle = vehicle;
        _origin = origin;
        _halts.Clear();
    }

    public void Add(in Halt halt) => _halts.Add(halt);

    /// <summary>Adds the chargers that the range needs, and computes the times; those of a trial only if it is
    /// feasible.</summary>
    /// <returns>Whether all roads exist, and range, windows, shift and duty are respected.</returns>
    public bool Compute(in RouteStart start, bool isTrial)
    {
        bool isFeasible = Drive(start, isTrial, out bool isInRange);
        if (isInRange || _vehicle.ChargeMicros == 0 || (isTrial && !isFeasible))
        {
            return isFeasible && isInRange;
        }

        Schedule.FindLatest(_vehicle.Shift.Due);
        Halt[] stops = [.. _halts.Select((halt, k) => halt with { Slack = Schedule.SlackBefore(k) })];

        // A vehicle that cannot be in time has to charge all the same.
        return DriveWithChargers(stops, start, isTrial)
            || (!isTrial && DriveWithChargers(stops.Select(s => s with { Slack = TimeWindow.Latest }), start, isTrial));
    }

    private bool DriveWithChargers(IEnumerable<Halt> stops, in RouteStart start, bool isTrial)
    {
        _halts.Clear();
        _halts.AddRange(stops);
        ChargingPlan.AddChargers(_vehicle, _origin, start.Driven - start.Charged, _halts);
        return Drive(start, isTrial, out bool isInRange) && isInRange;
    }

    private bool Drive(in RouteStart start, bool isTrial, out bool isInRange)
    {
        long used = start.Driven - start.Charged;
        isInRange = true;
        Schedule.Clear(_vehicle.Roads!.DependsOnTime ? this : null);
        Length = 0;
        bool isDrivable = true;
        ReadOnlySpan<Halt> halts = Halts;
        for (int k = 0; k < halts.Length; k++)
        {
            ref readonly Halt halt = ref halts[k];
            Length += halt.Trip.Millimetres;
            used += halt.Trip.Millimetres;
            isDrivable &= halt.Trip.Exists;
            isInRange &= used <= _vehicle.RangeMillimetres;
            Schedule.Add(
                halt.Site, halt.Trip.Micros, halt.IsReload,
                halt.IsReload ? _vehicle.TurnaroundAfter(Math.Min(used, _vehicle.RangeMillimetres))
                    : halt.Site.StayAfter(Before(k).Place));
            used = halt.IsReload ? 0 : used - (halt.Charge ?? 0);
        }

        return (isDrivable || !isTrial) && Schedule.Compute(_vehicle, start, isTrial) && isDrivable;
    }

    /// <summary>Travel time to a halt from the one before, microseconds.</summary>
    public long TravelTo(int index, long departure) =>
        _vehicle.Roads!.Between(_vehicle, Before(index), Halts[index].At, departure).Micros;

    /// <summary>Latest departure from the halt before, to be at a halt by a time.</summary>
    public long DepartureFor(int index, long arrival) =>
        _vehicle.Roads!.LatestDeparture(_vehicle, Before(index), Halts[index].At, arrival);

    private Waypoint Before(int index) => index == 0 ? _origin : Halts[index - 1].At;
}

/// <summary>A place at which a vehicle stops.</summary>
/// <param name="Site">Its time windows and service time.</param>
/// <param name="At">Where it is on the roads.</param>
/// <param name="Trip">The way from the halt before.</param>
/// <param name="IsReload">Whether a tour ends and another one begins here.</param>
/// <param name="Charge">The range that the vehicle gains at a charger, millimetres; null elsewhere.</param>
/// <param name="Slack">By how much the way there may take longer for a charger, microseconds.</param>
internal readonly record struct Halt(
    ServiceSite Site, Waypoint At, Trip Trip, bool IsReload = false, long? Charge = null, long Slack = 0);
