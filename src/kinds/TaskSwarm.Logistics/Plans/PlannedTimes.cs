using System.Numerics;
using TaskSwarm.Kernel.Routing;

namespace TaskSwarm.Logistics.Plans;

/// <summary>What a plan says of the time before a stop.</summary>
/// <param name="Departure">When its tour begins, microseconds; null if the plan does not say.</param>
/// <param name="Breaks">The breaks since its vehicle first left.</param>
/// <param name="OnEarlierTours">Those of them before its vehicle last came back.</param>
/// <param name="RestsOnRoad">Whether a break interrupts the drive to it, as with VROOM.</param>
internal sealed record StopTiming(
    long? Departure = null, int Breaks = 0, int OnEarlierTours = 0, bool RestsOnRoad = false)
{
    /// <summary>When the vehicle sets out for it, microseconds; null if the plan does not say.</summary>
    public long? SetsOut { get; init; }

    /// <summary>Its place among the stops of its vehicle.</summary>
    public int Rank { get; init; }
}

/// <summary>When the tours of a plan begin, and before which stops its drivers take their breaks.</summary>
/// <param name="isBinding">Whether they hold whatever happens. Otherwise a vehicle schedules itself once it gets other
/// stops or falls behind, since these times could then break its rules.</param>
internal sealed class PlannedTimes(bool isBinding)
{
    /// <summary>Sheets round to the second, which must not make a plan without slack late.</summary>
    public const long Rounding = 1_000_000;

    /// <summary>A spreadsheet that saves times as it shows them drops their seconds.</summary>
    public const long Minute = 60_000_000;

    private readonly Dictionary<(string Vehicle, int Request, bool IsPickup), StopTiming> _stops = [];

    /// <summary>The breaks before a vehicle first leaves, which a sheet need not list, and those from then until its
    /// last stop.</summary>
    private readonly Dictionary<string, (int Early, int Planned)> _breaks = [];

    public bool IsBinding => isBinding;

    /// <summary>Adds the stops of a vehicle, in order.</summary>
    public void Add(VehicleSpec van, IReadOnlyList<(StopTiming Timing, int Request, StopKind Kind)> stops)
    {
        int before = stops.Max(stop => stop.Timing.Breaks);
        ulong early = van.Duty?.RestedBy(null, stops[0].Timing.Departure ?? van.Shift.Ready) ?? 0;
        _breaks[van.Name] = (BitOperations.PopCount(early), before);
        foreach ((int rank, (StopTiming timing, int request, StopKind kind)) in stops.Index().Reverse())
        {
            // Loading in the depot has the row of its delivery.
            before = Math.Min(before, timing.Breaks);
            _stops[(van.Name, request, kind == StopKind.Pickup)] = timing with { Breaks = before, Rank = rank };
        }
    }

    /// <summary>When a vehicle leaves for its next stop, given when it would by itself. On tour it drives on at once
    /// and waits at the door. Where routes can change, a new stop may need an earlier start.</summary>
    public long DepartureOf(Route route, long own, bool isAsIs)
    {
        if (!AppliesTo(route) || TimingOf(route, route.Stops[0]) is not { } timing)
        {
            return own;
        }

        if (!route.Start.InDepot)
        {
            return route.Start.Time;
        }

        long planned =
            timing.Departure is { } at && (at < own - Rounding || (isAsIs && at > own + Rounding)) ? at : own;
        long departure = Math.Max(planned, route.Start.Time);
        if (route.Start.Duty is not { } log || timing.RestsOnRoad || BreakBefore(route, route.Stops[0]) is not { } due)
        {
            return departure;
        }

        return Math.Max(departure, route.Vehicle.Duty!.Breaks![due].EndFrom(log.Back) ?? 0);
    }

    /// <summary>The break to take before the next leg. One on the road that cannot begin yet is left for the door,
    /// which delays the stop just as much.</summary>
    public (int Break, long At)? NextBreak(Route route)
    {
        if (!AppliesTo(route) || TimingOf(route, route.Stops[route.IsTourOver ? 1 : 0]) is not { } timing
            || Among(route, int.MaxValue) is not { } next)
        {
            return route.NextBreak;
        }

        long opens = route.Vehicle.Duty!.Breaks![next].Window.Ready;
        return Among(route, route.IsTourOver ? timing.OnEarlierTours : timing.Breaks) is null
            || (timing.RestsOnRoad && route.Start.Time < opens) ? null : (next, opens);
    }

    /// <summary>The number of a break that is still to be taken before a stop.</summary>
    public int? BreakBefore(Route route, Stop stop) =>
        TimingOf(route, stop) is { } timing && (isBinding || (timing.RestsOnRoad && IsAsPlanned(route)))
            ? Among(route, timing.Breaks)
            : null;

    private bool AppliesTo(Route route) => route.Count > 0 && (isBinding || (IsAsPlanned(route) && !IsBehind(route)));

    private bool IsBehind(Route route) =>
        route.Start.Time > TimingOf(route, route.Stops[route.IsTourOver ? 1 : 0])?.SetsOut + Minute;

    /// <summary>Whether a route has only planned stops, in their planned order.</summary>
    private bool IsAsPlanned(Route route)
    {
        int last = -1;
        foreach (Stop stop in route.Stops.Where(stop => stop.Kind != StopKind.Reload))
        {
            if (TimingOf(route, stop) is not { } timing || timing.Rank < last)
            {
                return false;
            }

            last = timing.Rank;
        }

        return true;
    }

    /// <summary>The next break, if it is among the first planned ones. A sheet does not tell those of a rule from the
    /// others.</summary>
    private int? Among(Route route, int count)
    {
        (int early, int planned) = _breaks[route.Vehicle.Name];
        int next = BitOperations.TrailingZeroCount(~(route.Start.Duty?.Rested ?? 0));
        return route.Vehicle.Duty is { BreakAfter: null, Breaks: { } all }
            && next < Math.Min(all.Count, early + Math.Min(count, planned)) ? next : null;
    }

    private StopTiming? TimingOf(Route route, Stop stop) =>
        _stops.GetValueOrDefault((route.Vehicle.Name, stop.Request.Id, stop.Kind == StopKind.Pickup));
}
