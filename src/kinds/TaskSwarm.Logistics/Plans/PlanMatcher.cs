using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Plans;

/// <summary>A row of a plan, matched with a stop of one of the scenario's orders.</summary>
/// <param name="Row">The row.</param>
/// <param name="Position">The row's index among all rows of the plan.</param>
/// <param name="Vehicle">The vehicle's index; -1 if the scenario has no vehicle of that name.</param>
/// <param name="Request">The row's order.</param>
/// <param name="Kind">The kind of stop, such as pickup or delivery.</param>
internal sealed record PlanStop(
    PlanRow Row, int Position, int Vehicle, TransportRequest Request, StopKind Kind = StopKind.Delivery)
{
    /// <summary>False for a pickup that is only implied by the row of its delivery.</summary>
    public bool HasOwnRow { get; init; } = true;

    /// <summary>Whether this row is only a failed attempt, and a later row repeats the stop.</summary>
    public bool IsRepeated { get; init; }

    /// <summary>Whether the vehicle has been at the stop without serving it.</summary>
    public bool WasTried => Row.WasTried && HasOwnRow;

    /// <summary>Whether the row says that the load was left at a breakdown.</summary>
    public bool IsStranded => Row.What == PlanRow.Stranded && HasOwnRow;

    public Stop On(Route route) =>
        Kind == StopKind.Pickup ? route.PickupOf(Request) : new Stop(Request, Kind, Request.Delivery);
}

/// <summary>Matches the rows of a plan with the vehicles and orders of the scenario.</summary>
/// <remarks>An order that is moved to a vehicle which already has a stop with the same number is inserted where it
/// costs least.</remarks>
internal sealed partial class PlanMatcher(
    ScenarioReading<LogisticsSections> scenario, FleetPlan plan, PlanWarnings warnings, SheetBreakdownReader breakdowns,
    Func<string, int> orderOf)
{
    private const int Unknown = -1;

    /// <summary>The position of a pickup at the start of a tour; it sorts before every row.</summary>
    private const int StartOfTour = -1;

    private readonly Func<string, int> _vehicleOf = VehicleIndexOf(plan);

    /// <summary>The skipped or moved rows. The sheet's leg length in the row after such a row is no longer valid.
    /// </summary>
    private readonly HashSet<(int Vehicle, int Rank)> _gaps = [];

    private readonly Dictionary<int, (int Vehicle, int Tour)> _cancelledAboard = [];

    /// <summary>Normalises an order's name for look-ups: case and a number's leading zeros are ignored.</summary>
    public static string KeyOfOrder(string name) => LeadingZeros().Replace(name, "").ToUpperInvariant();

    /// <summary>Returns a look-up of a vehicle's index by any spelling of its name; it gives -1 for an unknown name.
    /// </summary>
    public static Func<string, int> VehicleIndexOf(FleetPlan plan) =>
        IndexOf(plan.Fleet.Select(van => van.Name), KeyOfVehicle);

    /// <summary>Returns a look-up of an order's index by any spelling of its name; it gives -1 for an unknown name.
    /// </summary>
    public static Func<string, int> OrderIndexOf(FleetPlan plan) =>
        IndexOf(plan.Requests.Select(order => order.Name), KeyOfOrder);

    /// <summary>An order whose window is extended to a minute after a late arrival, in microseconds.</summary>
    public static TransportRequest OpenUntil(FleetPlan plan, TransportRequest order, long arrival)
    {
        TaskSpec task = FleetPlan.TaskOf(order);
        long end = Math.Max(task.WindowEnd.Micros, arrival) + PlannedTimes.Minute;
        return plan.RequestOf(task with { WindowEnd = new SimTime(Math.Min(TimeWindow.Latest, end)) });
    }

    /// <summary>Matches the rows with orders, and skips rows of unknown or cancelled orders. Rows of unknown or retired
    /// vehicles are kept.</summary>
    public PlanStop[] Identify(List<PlanRow> rows)
    {
        foreach (PlanRow any in rows.DistinctBy(row => row.Vehicle.ToLowerInvariant()))
        {
            if (_vehicleOf(any.Vehicle) is not Unknown and int vehicle)
            {
                breakdowns.Add(vehicle, any);
            }
        }

        List<PlanStop> known = [];
        HashSet<string> missedVehicles = [];
        HashSet<string> served = [.. rows.Where(IsServed).Select(row => row.Order)];
        foreach ((int position, PlanRow row) in rows.Index())
        {
            int vehicle = _vehicleOf(row.Vehicle);
            if (!IsInFleet(vehicle) && missedVehicles.Add(row.Vehicle))
            {
                string state = vehicle == Unknown ? "unknown" : "retired";
                string past = breakdowns.HasPassed(row)
                    ? ", also those that it has done. If it was added, repeat --add-vehicle"
                    : "";
                warnings.Add(
                    row,
                    $"vehicle {InstanceText.Quoted(row.Vehicle)} is {state}; its orders are {warnings.Fate}{past}");
            }

            if (row.Order == "")
            {
                continue;
            }

            int order = orderOf(row.Order);
            if (order == Unknown || plan.Cancelled.Contains(order))
            {
                bool isUnderWay = scenario.Sections.FromPlan!.Now is not null;
                PlanRow placed = row with { At = row.At ?? PlaceOf(order, row) };
                bool isServed = served.Contains(row.Order);
                if (order != Unknown && vehicle != Unknown && !isServed && PutsAboard(vehicle, row, order))
                {
                    _cancelledAboard[order] = (vehicle, row.Tour);
                }

                string loss = isUnderWay ? LossBySkipping(vehicle, placed, isServed, isKnown: order != Unknown) : "";
                warnings.Add(row, $"{WhySkipped(row, order)}; skipped{loss}");
                continue;
            }

            // The sheet's leg length is measured from the previous row, so it is dropped if that row was skipped or
            // either stop has moved.
            bool followsGap = _gaps.Contains((vehicle, row.Rank - 1));
            bool hasMoved = HasMoved(vehicle, row, plan.Requests[order]);
            PlanRow kept = followsGap || hasMoved ? row with { LegMillimetres = null } : row;
            known.Add(new PlanStop(kept, position, vehicle, plan.Requests[order]));
        }

        return [.. known];
    }

    /// <summary>The cancelled loads that a vehicle has aboard on a tour, if that has begun.</summary>
    public LoadVector CancelledLoadOf(int vehicle, int tour) => _cancelledAboard
        .Where(load => load.Value == (vehicle, tour))
        .Aggregate(LoadVector.Zero, (sum, load) => sum + plan.Requests[load.Key].Load);

    /// <summary>The names of the vehicles that are pinned by a row without an order, such as a start row.</summary>
    public IEnumerable<string> VehiclesPinnedBy(List<PlanRow> rows) =>
        from row in rows
        where row is { Order: "", IsPinned: true }
        let vehicle = _vehicleOf(row.Vehicle)
        where IsInFleet(vehicle)
        select plan.Fleet[vehicle].Name;

    /// <summary>The stops of each vehicle, in the order in which it serves them.</summary>
    public ILookup<int, PlanStop> StopsByVehicle(PlanStop[] known)
    {
        List<PlanStop> stops = [];
        foreach (IGrouping<int, PlanStop> rows in known.Where(s => IsInFleet(s.Vehicle)).GroupBy(s => s.Request.Id))
        {
            ILookup<bool, PlanStop> isRepeated = rows.ToLookup(stop => rows.Any(other => Repeats(other, stop)));
            stops.AddRange(isRepeated[true].Select(stop => stop with
            {
                IsRepeated = true,
                Kind = stop.Row.What == PlanRow.Pickup && !stop.Request.IsCollected ? StopKind.Pickup : stop.Kind,
            }));
            PlanStop[] own = WithLateness([.. isRepeated[false]]);
            stops.AddRange(breakdowns.SplitByCarrier(own).Where(part => part is not []).SelectMany(StopsOf));
        }

        return stops.OrderBy(stop => (stop.Row.Tour, stop.Position)).ToLookup(stop => stop.Vehicle);
    }

    /// <summary>Whether <paramref name="next"/> is a retry of the failed stop <paramref name="tried"/>; both are rows
    /// of the same order.</summary>
    private static bool Repeats(PlanStop next, PlanStop tried) =>
        tried.Row.HasFailed && next.Position > tried.Position && next.Row.What == tried.Row.What
        && (tried.Row.What != "" || tried.Request.Pickup is null)
        && (next.Vehicle == tried.Vehicle || next.Row.IsDone == true);

    /// <summary>When replanning during the day: whether a delivery's place differs from its row's position. If so, any
    /// drive to the old place is kept in the past where possible.</summary>
    private bool HasMoved(int vehicle, PlanRow row, TransportRequest order)
    {
        if (scenario.Sections.FromPlan!.Now is null || row.What is not (PlanRow.Delivery or PlanRow.Visit)
            || !(row.At?.DistanceTo(order.Delivery.Place) > VehicleProgressReader.AtHome))
        {
            return false;
        }

        _gaps.Add((vehicle, row.Rank));
        if (breakdowns.HasPassed(row) || !breakdowns.KeepWayTo(vehicle, row))
        {
            warnings.Add(row, $"{order.Name} has another place now, which also counts for the way that was driven");
        }

        return true;
    }

    /// <summary>Whether a row is its order's final stop, and is done. A done collection does not count, because its
    /// load is still aboard.</summary>
    private bool IsServed(PlanRow row) =>
        row.What is PlanRow.Delivery or PlanRow.Visit && (row.IsDone ?? breakdowns.HasPassed(row));

    /// <summary>Whether a row is a done pickup, or an open delivery of a load from the vehicle's own depot.</summary>
    private bool PutsAboard(int vehicle, PlanRow row, int order)
    {
        TransportRequest request = plan.Requests[order];
        bool isDone = !row.WasTried && (row.IsDone ?? breakdowns.HasPassed(row));
        if (row.What == PlanRow.Pickup || request.IsCollected)
        {
            return isDone;
        }

        VehicleSpec van = plan.Fleet[vehicle];
        return !isDone && !row.IsLoose && LiesInDepot(request) && FleetPlan.OriginOf(request, van) == van.Depot;
    }

    /// <summary>The place of the stop that a row stands for; null if the order is unknown, or if the row may be either
    /// its pickup or its delivery.</summary>
    private Vec3? PlaceOf(int order, PlanRow row) => (plan.Requests.ElementAtOrDefault(order), row.What) switch
    {
        (null, _) => null,
        ({ Pickup: { } pickup }, PlanRow.Pickup) => pickup.Place,
        (var request, var what) when what == PlanRow.Delivery || LiesInDepot(request) => request.Delivery.Place,
        _ => null,
    };

    private static string WhySkipped(PlanRow row, int order)
    {
        if (order != Unknown)
        {
            return $"order {InstanceText.Quoted(row.Order)} is cancelled";
        }

        return row.ListedOrder is { } listed
            ? $"the order that the plan calls {InstanceText.Quoted(listed)} is no longer in the scenario"
            : $"order {InstanceText.Quoted(row.Order)} is unknown";
    }

    /// <summary>Skips a row when replanning during the day, and returns the warning text on what the recorded past
    /// lacks as a result.</summary>
    private string LossBySkipping(int vehicle, PlanRow row, bool isServed, bool isKnown)
    {
        string loss = (isServed, isKnown) switch
        {
            (true, _) => ". It was served, but no longer counts among the orders done",
            (_, false) => ". If its load is aboard, keep the order and cancel it, so that its room still counts",
            _ => "",
        };
        if (row.What == PlanRow.Stranded || breakdowns.KeepWayTo(vehicle, row))
        {
            return loss;
        }

        _gaps.Add((vehicle, row.Rank));
        string way = isServed ? "The way to it" : "If its vehicle has set out for it, that way";
        return $"{loss}. {way} is missing: give the vehicle's position";
    }

    /// <summary>When replanning during the day, extends the window of an order that the sheet already plans late to its
    /// planned arrival.</summary>
    private PlanStop[] WithLateness(PlanStop[] rows)
    {
        if (scenario.Sections.FromPlan!.Now is null || !plan.ServesLate || !rows.Any(stop => stop.Row.IsPlannedLate))
        {
            return rows;
        }

        TransportRequest late = OpenUntil(plan, rows[0].Request, rows.Max(stop => stop.Row.Arrival) ?? 0);
        return Array.ConvertAll(rows, stop => stop with { Request = late });
    }

    /// <summary>Whether a vehicle's rows are read. A retired vehicle's rows are read only when replanning during the
    /// day, because they say what it has done.</summary>
    private bool IsInFleet(int vehicle) =>
        vehicle != Unknown && (!plan.Retired.Contains(vehicle) || scenario.Sections.FromPlan!.Now is not null);

    private static string KeyOfVehicle(string name) => GroupNumbering().Replace(name, "").ToUpperInvariant();

    /// <summary>Returns a look-up of a name's index by its normalised key. If several names share the key, the exact
    /// spelling is required.</summary>
    private static Func<string, int> IndexOf(IEnumerable<string> names, Func<string, string> keyOf)
    {
        ILookup<string, (int Index, string Name)> byKey = names.Index().ToLookup(name => keyOf(name.Item));
        return name =>
        {
            (int Index, string Name)[] alike = [.. byKey[keyOf(name)]];
            return alike.Length == 1
                ? alike[0].Index
                : alike.Where(other => other.Name == name).Select(other => other.Index).FirstOrDefault(Unknown);
        };
    }

    /// <summary>The stops that the rows of one order stand for; none if they contradict each other.</summary>
    private PlanStop[] StopsOf(PlanStop[] rows)
    {
        TransportRequest order = rows[0].Request;
        if (order.IsCollected && rows[^1].IsStranded)
        {
            return Array.ConvertAll(rows, stop => stop with { Kind = StopKind.Collection });
        }

        PlanStop? pickup = PickupAmong(rows);

        // Among duplicate rows, a done or attempted row is preferred to a row that is only planned.
        PlanStop? last = rows.OrderByDescending(stop => (stop.Row.IsDone == true, stop.Row.WasTried))
            .FirstOrDefault(stop => stop != pickup && (order.IsCollected || stop.Row.What != PlanRow.Pickup));
        foreach (PlanStop again in rows.Where(stop => stop != pickup && stop != last))
        {
            int line = (last ?? pickup)!.Row.Place.Line;
            warnings.Add(again.Row, Invariant($"{order.Name} is also in line {line}; skipped"));
        }

        if (pickup is not null && order.Pickup is null
            && (pickup.Row.At is null || breakdowns.IsAwayFromOrigin(pickup)))
        {
            warnings.Add(
                pickup.Row, $"{order.Name} is loaded at the depot, not elsewhere; if it lies in a broken vehicle, "
                    + "give that one the rows breakdown and stranded, and plan with --now");
        }

        // If the user moved only the pickup row or only the delivery row to another vehicle, the whole order moves
        // there.
        PlanStop? moved = new[] { pickup, last }.FirstOrDefault(stop => stop is { Row.IsLoose: true });
        if (moved is not null)
        {
            pickup = null;
            last = moved with { Row = moved.Row with { What = "" } };
        }

        if (FaultOf(pickup, last) is { } fault)
        {
            warnings.Add((last ?? rows[0]).Row, $"{order.Name} {fault}; it is {warnings.Fate}");
            return [];
        }

        return pickup is null ? StopsOfOneRow(last!) : [pickup with { Kind = StopKind.Pickup }, last!];
    }

    /// <summary>The row that is marked as the order's pickup, or else the first of several rows; null if there is no
    /// pickup row.</summary>
    private static PlanStop? PickupAmong(PlanStop[] rows)
    {
        TransportRequest order = rows[0].Request;
        if (order.IsCollected)
        {
            return null;
        }

        // After a breakdown, two vehicles have a pickup row. The vehicle with more rows is the one that delivers.
        PlanStop? stated = rows.Where(stop => stop.Row.What == PlanRow.Pickup)
            .MaxBy(pickup => rows.Count(stop => stop.Vehicle == pickup.Vehicle));
        bool firstMayBePickup = order.Pickup is not null && rows.Length > 1 && rows[0].Row.What != PlanRow.Delivery;
        return stated ?? (firstMayBePickup ? rows[0] : null);
    }

    /// <summary>What is wrong with the rows of an order, as a clause after its name; null if nothing.</summary>
    private string? FaultOf(PlanStop? pickup, PlanStop? last)
    {
        if (last is null)
        {
            return "has no delivery";
        }

        if (pickup is null)
        {
            return last.Row.What == PlanRow.Delivery && !LiesInDepot(last.Request) ? "has no pickup" : null;
        }

        if (pickup.Vehicle != last.Vehicle || pickup.Row.Tour != last.Row.Tour)
        {
            return "is picked up on another tour";
        }

        return pickup.Position > last.Position ? "is delivered before its pickup" : null;
    }

    /// <summary>The stops of an order that has a single row. Any pickup is added: at the start of the tour if the load
    /// is in a depot, else just before the delivery.</summary>
    private PlanStop[] StopsOfOneRow(PlanStop row)
    {
        if (row.Request.Pickup is null)
        {
            return [row with { Kind = row.Request.IsCollected ? StopKind.Collection : StopKind.DropOff }];
        }

        int position = LiesInDepot(row.Request) ? StartOfTour : row.Position;
        return [row with { Kind = StopKind.Pickup, Position = position, HasOwnRow = false }, row];
    }

    /// <summary>Whether an order's load is in a depot. With several depots, an order declared without a pickup has an
    /// implicit pickup at its depot.</summary>
    private bool LiesInDepot(TransportRequest order) =>
        order.Pickup is null
        || (scenario.Sections.Requests?[order.Id] is { Pickup: null }
            && order.Pickup.Place == plan.Requests[order.Id].Pickup?.Place);

    /// <summary>Matches a number's leading zeros, which spreadsheets drop.</summary>
    [GeneratedRegex(@"\A0+(?=[0-9]+\z)")]
    private static partial Regex LeadingZeros();

    /// <summary>Matches the parts of a vehicle's name that depend on the size of its group, so that <c>van</c>,
    /// <c>van-1</c> and <c>van-01</c> get the same key.</summary>
    [GeneratedRegex(@"-0*1(?=/|\z)|(?<![0-9])0+(?=[0-9])")]
    private static partial Regex GroupNumbering();
}
