using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Routing;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Audits;

/// <summary>Finds out why an order fits into no route: which single limit (capacity, window, range, shift) would have
/// to be relaxed, and by how much.</summary>
internal sealed class UnservedOrderDiagnosis(FleetPlan plan, LoadUnits units)
{
    private const long Minute = 60_000_000;
    private const long Kilometre = 1_000_000;
    private const int MinutesOfDay = 1440;
    private const string OwnWindow = "its window";

    /// <summary>The remaining search budget, in stop positions to try. It limits the search to a fraction of a second,
    /// for a fleet of any size.</summary>
    private long _effort = 10_000_000;

    public bool HasEffortLeft => _effort > 0;

    /// <summary>Explains what keeps an order out of the routes and what would help; null if the order fits, so that the
    /// cause lies elsewhere. <paramref name="end"/> is the end of the scenario's duration.</summary>
    public string? CauseOf(TransportRequest order, Route[] routes, SimTime end)
    {
        if (routes.Length == 0 || routes.Any(route => Fits(route, order)))
        {
            return null;
        }

        if (!routes.Any(route => InsertionDiagnosis.HasRoads(route.Vehicle, order)))
        {
            return "no road leads there and back: check its place and the matrix or map";
        }

        if (routes.All(route => (order.Requires & ~route.Vehicle.Skills) != 0))
        {
            string skills = SkillTable.Missing(routes[0].Vehicle with { Skills = 0 }, order, plan.Skills);
            return $"no vehicle has the skill {skills}";
        }

        // The cause is taken from the vehicles that suit the order best. The other vehicles only add remedies.
        Route[] suited = [.. routes.GroupBy(route => Suitability(route.Vehicle, order)).MaxBy(same => same.Key)!];
        Remedy[] decisive = RemediesFor(order, suited);
        string[] remedies =
        [
            .. decisive.UnionBy(RemediesFor(order, [.. routes.Except(suited)]), remedy => remedy.Rule)
                .Select(remedy => remedy.Words),
        ];
        string fits = remedies.Length == 0 ? "" : $": fits {string.Join(", or ", remedies)}";
        if (AfterShifts(order, suited, end) is string late)
        {
            return late + fits;
        }

        // If orders of higher priority took the time slot, say so: "its window" would wrongly blame the order itself.
        if (decisive is [{ Rule: OwnWindow }, ..] && Displaced(order, suited) is string displaced)
        {
            return displaced + fits;
        }

        if (decisive.Length > 0)
        {
            return $"prevented by {decisive[0].Rule}{fits}";
        }

        Route[] spare = [.. suited.Select(r => r.Vehicle)
            .Select(van => new Route(van, Route.StartInDepot(van, order.ReleaseMicros), []))];
        return Array.Find(spare, route => Fits(route, order)) is { } another
            ? "prevented by several limits together: fits "
                + string.Join(", or ", remedies.Prepend($"with another vehicle like {another.Vehicle.Name}"))
            : $"even without other orders, {spare[0].Vehicle.Name} "
                + InsertionDiagnosis.Of(spare[0], order, plan.Skills)?.Detail + fits;
    }

    /// <summary>Describes how moving another order to a different vehicle would make room for this one; null if no such
    /// move is found.</summary>
    public string? MoveFor(TransportRequest order, Route[] routes)
    {
        foreach (Route from in routes.Where(route => route.Vehicle.IsSkilledFor(order)))
        {
            foreach (TransportRequest other in OrdersOf(from)
                .Where(r => r.ReleaseMicros <= order.ReleaseMicros).TakeWhile(_ => HasEffortLeft))
            {
                Route rest = from.Copy();
                if (rest.Remove(other.Id) && Fits(rest, order)
                    && Array.Find(routes, r => r != from && Fits(r, other) && r.With(other) is not null) is { } to)
                {
                    return $"fits if {other.Name} moves from {from.Vehicle.Name} to {to.Vehicle.Name}";
                }
            }
        }

        return null;
    }

    /// <summary>Whether an order fits into a route, late if the scenario allows that.</summary>
    public bool Fits(Route route, TransportRequest order)
    {
        _effort -= (route.Count + 10L) * (route.Count + 10);
        return route.IsFeasible && route.With(plan.ServesLate ? Later(order, TimeWindow.Latest) : order) is not null;
    }

    private bool Fits(Route route, VehicleSpec van, TransportRequest order) =>
        van != route.Vehicle && Fits(new Route(van, route.Start, route.Stops), order);

    /// <summary>Whether an empty vehicle has the skills, capacity and range for an order, ignoring time limits. The
    /// tuple is ordered by importance, for ranking vehicles.</summary>
    private (bool Skills, bool Room, bool Range) Suitability(VehicleSpec van, TransportRequest order)
    {
        VehicleSpec withoutTimeLimits = van with { Shift = van.Shift with { Due = TimeWindow.Latest }, Duty = null };
        return (
            van.IsSkilledFor(order), order.Load.FitsIn(van.Capacity) && order.TakenBack.FitsIn(van.Capacity),
            Fits(new Route(withoutTimeLimits), Later(order, TimeWindow.Latest)));
    }

    /// <summary>The explanation for an order that is released, or whose window opens, only after all shifts have ended;
    /// otherwise null.</summary>
    private string? AfterShifts(TransportRequest order, Route[] suited, SimTime end)
    {
        long release = plan.Requests[order.Id].ReleaseMicros;
        long opens = Math.Max(release, Math.Max(order.Delivery.Window.Ready, order.Pickup?.Window.Ready ?? 0));
        if (suited.Any(route => route.Vehicle.Shift.Due >= opens))
        {
            return null;
        }

        string what = opens == release ? "it is released" : "its window opens";
        return $"{what} after the shifts of all vehicles that could serve it"
            + (opens > end.Micros ? ", and after the run's end" : "");
    }

    /// <summary>The explanation for an order that is kept out only by orders of higher priority; otherwise null.
    /// </summary>
    private string? Displaced(TransportRequest order, Route[] suited)
    {
        bool IsHigher(TransportRequest other) => other.Priority > order.Priority;
        string[] rivals =
        [
            .. suited.Where(route => OrdersOf(route).Any(IsHigher) && Fits(Without(route, IsHigher), order))
                .SelectMany(OrdersOf).Where(IsHigher).Select(other => other.Name).Take(2),
        ];
        if (rivals.Length == 0 || suited.Any(route => Fits(Without(route, other => !IsHigher(other)), order)))
        {
            return null;
        }

        return rivals is [string only]
            ? $"displaced by {only}, which has a higher priority"
            : "displaced by orders with a higher priority";
    }

    private static IEnumerable<TransportRequest> OrdersOf(Route route) =>
        route.Stops.Where(stop => stop.Kind != StopKind.Reload).Select(stop => stop.Request).DistinctBy(r => r.Id);

    private static Route Without(Route route, Func<TransportRequest, bool> isLeftOut)
    {
        Route rest = route.Copy();
        foreach (TransportRequest order in OrdersOf(route).Where(isLeftOut))
        {
            rest.Remove(order.Id);
        }

        return rest;
    }

    private Remedy[] RemediesFor(TransportRequest order, Route[] routes) =>
    [
        .. Limits(order).Select(limit => (limit.Rule, Words: RemedyOf(limit, routes)))
            .Prepend((Rule: "capacity", Words: MoreCapacity(order, routes)))
            .Where(found => found.Words is not null).Select(found => new Remedy(found.Rule, found.Words!)),
    ];

    private Limit[] Limits(TransportRequest order)
    {
        Func<Route, long, bool> With(Func<VehicleSpec, long, VehicleSpec> ease) =>
            (route, steps) => Fits(route, ease(route.Vehicle, steps), order);
        Func<Route, long, bool> WithDuty(Func<DutyRules, long, DutyRules> ease) =>
            With((van, steps) => van.Duty is null ? van : van with { Duty = ease(van.Duty, steps) });
        static string Minutes(long count) => FleetAudit.Span(count * Minute);

        string stops = plan.Fleet.Any(van => van.Duty is { CountsTasks: true }) ? "maxTasks" : "maxStops";
        return
        [
            new(
                stops, 2, WithDuty((d, n) => d with { MaxStops = int.CreateSaturating(d.MaxStops + n) }),
                (van, n) => Invariant($"with {stops} {van.Duty!.MaxStops + n} for {van.Name}")),
            new(
                OwnWindow, MinutesOfDay, (route, n) => !plan.ServesLate && Fits(route, Later(order, n * Minute)),
                (_, n) => $"with a window that ends {Minutes(n)} later"),
            new(
                "range", 40_000,
                With((v, n) => v with { RangeMillimetres = Raise(v.RangeMillimetres, n * Kilometre) }),
                (van, n) => Invariant($"with {n} km more range for {van.Name}")),
            new(
                "maxDuty", MinutesOfDay,
                WithDuty((d, n) => d with { MaxDutyMicros = Raise(d.MaxDutyMicros, n * Minute) }),
                (van, n) => $"with {Minutes(n)} more maxDuty for {van.Name}"),
            new(
                "maxDriving", MinutesOfDay,
                WithDuty((d, n) => d with { MaxDrivingMicros = d.MaxDrivingMicros + (n * Minute) }),
                (van, n) => $"with {Minutes(n)} more maxDriving for {van.Name}"),
            new(
                "the end of the shift", MinutesOfDay, With((van, n) => Longer(van, n * Minute)),
                (van, n) => $"with a shift of {van.Name} that ends {Minutes(n)} later"),
            new(
                "a break", 1, WithDuty((duty, _) => duty with { Breaks = null, BreakAfter = null }),
                (van, _) => $"without the breaks of {van.Name}"),
            new(
                "goods from which it must be kept apart", 1,
                (route, _) => order.Goods != 0 && Fits(route, order with { Goods = 0, ApartFrom = 0 }),
                (van, _) => $"if it may share {van.Name} with them"),
            new(
                "skills", 1, With((van, _) => van with { Skills = van.Skills | order.Requires }),
                (van, _) => $"with the skill {SkillTable.Missing(van, order, plan.Skills)} for {van.Name}"),
        ];
    }

    private static string? RemedyOf(Limit limit, Route[] routes)
    {
        string? remedy = null;
        long least = limit.MaxSteps + 1;
        foreach (Route route in routes)
        {
            if (least > 1 && limit.FitsWith(route, least - 1))
            {
                least = SmallestSufficient(least - 1, steps => limit.FitsWith(route, steps));
                remedy = limit.Words(route.Vehicle, least);
            }
        }

        return remedy;
    }

    private string? MoreCapacity(TransportRequest order, Route[] routes)
    {
        string? remedy = null;
        LoadVector most = order.Load + order.TakenBack;
        long[] more = [most.A, most.B, most.C, most.D];
        foreach (Route route in routes)
        {
            VehicleSpec van = route.Vehicle;
            bool FitsWith(long[] room) =>
                Fits(route, van with { Capacity = van.Capacity + LoadVector.Of(room) }, order);
            if (!FitsWith(more))
            {
                continue;
            }

            for (int d = 0; d < more.Length; d++)
            {
                more[d] = SmallestSufficient(more[d], amount => FitsWith([.. more[..d], amount, .. more[(d + 1)..]]));
            }

            remedy = $"with {units.Of(LoadVector.Of(more))} more in {van.Name}";
        }

        return remedy;
    }

    /// <summary>Binary search for the smallest sufficient amount, given an amount that is known to be sufficient.
    /// </summary>
    private static long SmallestSufficient(long enough, Predicate<long> isEnough)
    {
        for (long little = -1; enough - little > 1;)
        {
            long middle = little + ((enough - little) / 2);
            (little, enough) = isEnough(middle) ? (little, middle) : (middle, enough);
        }

        return enough;
    }

    /// <summary>Raises a time or distance limit, up to the value that means "no limit" for both.</summary>
    private static long Raise(long limit, long by) => Math.Min(TimeWindow.Latest, limit + by);

    private static VehicleSpec Longer(VehicleSpec van, long micros) => van with
    {
        Shift = van.Shift with { Due = Raise(van.Shift.Due, micros) },
        TurnaroundMicros = van.TurnaroundMicros + (van.HasOneTour ? micros : 0),
    };

    public static TransportRequest Later(TransportRequest order, long micros)
    {
        ServiceSite Open(ServiceSite site) => site.WithDeadline(Raise(site.Deadline, micros));
        ServiceSite? pickup = order.Pickup is null ? null : Open(order.Pickup);
        return order with { Pickup = pickup, Delivery = Open(order.Delivery) };
    }

    private sealed record Remedy(string Rule, string Words);

    /// <summary>A limit that can be relaxed in whole steps, such as minutes.</summary>
    private sealed record Limit(
        string Rule, long MaxSteps, Func<Route, long, bool> FitsWith, Func<VehicleSpec, long, string> Words);
}
