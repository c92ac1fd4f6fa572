using System.Numerics;

namespace TaskSwarm.Logistics.Plans;

/// <summary>When the tours of a plan begin, and before which stops its drivers take their breaks.</summary>
internal sealed class PlannedTimes
{
    /// <summary>Sheets round to the second, which must not make a plan without slack late.</summary>
    private const long Rounding = 1_000_000;

    private readonly Dictionary<(string Vehicle, int Request, bool IsPickup), Timing> _stops = [];

    /// <summary>Adds the stops of a vehicle, in order.</summary>
    public void Add(VehicleSpec van, IReadOnlyList<(PlanRow Row, int Request, StopKind Kind)> stops)
    {
        // A sheet need not list the breaks before the first tour, nor does it tell those of a rule from the others.
        int early = BitOperations.PopCount(van.Duty?.RestedBy(null, stops[0].Row.Departure ?? van.Shift.Ready) ?? 0);
        int all = van.Duty is { BreakAfter: null, Breaks: { } breaks }
            ? Math.Min(breaks.Count, early + stops.Max(stop => stop.Row.Breaks))
            : 0;
        int before = all;
        foreach ((PlanRow row, int request, StopKind kind) in stops.Reverse())
        {
            // Loading in the depot has no row of its own.
            before = Math.Min(before, early + row.Breaks);
            _stops[(van.Name, request, kind == StopKind.Pickup)] = new Timing(row.Departure, before, all);
        }
    }

    /// <summary>When a vehicle leaves for its next stop, given when it would by itself. On tour it drives on at once
    /// and waits at the door. Where routes can change, a new stop may need an earlier start.</summary>
    public long DepartureOf(Route route, long own, bool isAsIs) => Next(route) switch
    {
        not null when !route.Start.InDepot => route.Start.Time,
        { Departure: { } at } when at < own - Rounding || (isAsIs && at > own + Rounding) =>
            Math.Max(at, route.Start.Time),
        _ => own,
    };

    /// <inheritdoc cref="Route.NextBreak"/>
    public (int Break, long At)? NextBreak(Route route)
    {
        int next = BitOperations.TrailingZeroCount(~(route.Start.Duty?.Rested ?? 0));
        return Next(route) is not { } timing || next >= timing.AllBreaks || !(next < route.Vehicle.Duty?.Breaks?.Count)
            ? route.NextBreak
            : next < timing.Breaks ? (next, route.Vehicle.Duty!.Breaks![next].Window.Ready) : null;
    }

    private Timing? Next(Route route) => route.Stops is [var stop, ..]
        ? _stops.GetValueOrDefault((route.Vehicle.Name, stop.Request.Id, stop.Kind == StopKind.Pickup))
        : null;

    /// <summary>The departure of a stop's tour in microseconds, and the number of breaks before the stop and before the
    /// vehicle's last one.</summary>
    private sealed record Timing(long? Departure, int Breaks, int AllBreaks);
}
