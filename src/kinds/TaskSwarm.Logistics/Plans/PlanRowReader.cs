using System.Text;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Plans.Numbering;
using TaskSwarm.Logistics.Travel;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Plans;

/// <summary>One row of a plan file: a stop or, without an order, a start, a break or the like. Rows with the same
/// vehicle and tour number form a tour.</summary>
internal sealed record PlanRow(SourcePlace Place, string Vehicle, int Tour, string Order, string What)
{
    public const string Pickup = "pickup";
    public const string Delivery = "delivery";
    public const string Visit = "visit";
    public const string Breakdown = "breakdown";
    public const string Stranded = "stranded";
    public const string Turn = "turn";
    public const string Delay = "delay";
    public const string Failed = "failed";

    /// <summary>The <see cref="Tour"/> of a breakdown row that belongs to no tour, and is ordered only by its time.
    /// </summary>
    public const int NoTour = -1;

    /// <summary>The order's name in the file, if renumbering has replaced that name; else null.</summary>
    public string? ListedOrder { get; init; }

    /// <summary>The row's coordinates, if the file gives them.</summary>
    public Vec3? At { get; init; }

    /// <summary>Whether the file itself plans the stop later than its time window.</summary>
    public bool IsPlannedLate { get; init; }

    /// <summary>The row's index among its vehicle's rows, in driving order.</summary>
    public int Rank { get; init; }

    /// <summary>The distance from the previous row; null if the file lacks it, or if edits or actual times have made it
    /// unreliable.</summary>
    public long? LegMillimetres { get; init; }

    /// <summary>The time from the previous row's departure to this row's arrival, as an export has written them; null
    /// if the sheet is no export, or its rows were edited.</summary>
    public long? ExportedTripMicros { get; init; }

    public bool IsPinned { get; init; }

    /// <summary>Whether the row stands outside its vehicle's tours, as when the user changed only its vehicle cell.
    /// </summary>
    public bool IsLoose { get; init; }

    public DeparturesAndBreaks Timing { get; init; } = new();

    /// <summary>The arrival time according to the file, microseconds.</summary>
    public long? Arrival { get; init; }

    /// <summary>The start of the service according to an exported sheet, microseconds.</summary>
    public long? Begin { get; init; }

    /// <summary>The departure time according to the file, microseconds.</summary>
    public long? Departure { get; init; }

    /// <summary>The last time in the sheet's rows of this vehicle, usually its return; microseconds.</summary>
    public long? Back { get; init; }

    /// <summary>Whether rows of this vehicle were added, moved or deleted after their times were written.</summary>
    public bool IsEdited { get; init; }

    /// <summary>Whether the file marks the row as done; null if the file has no column for that, so that the planned
    /// times decide.</summary>
    public bool? IsDone { get; init; }

    /// <summary>Whether the status column explicitly says that the row is not done, which overrides its times.
    /// </summary>
    public bool IsDenied { get; init; }

    /// <summary>Whether the vehicle has been at this stop without serving it. The row's times are then those of that
    /// attempt.</summary>
    public bool WasTried { get; init; }

    /// <summary>Whether the attempt is over, so that the stop is tried again later.</summary>
    public bool HasFailed { get; init; }

    /// <summary>The sheet's text for why the attempt failed.</summary>
    public string Failure { get; init; } = Failed;

    /// <summary>The order's name, if this is a <c>turn</c> row that stands for a failed attempt; else null.</summary>
    public string? Attempted { get; init; }

    /// <summary>All rows of this vehicle that have no order, such as starts and breaks.</summary>
    public IReadOnlyList<PlanRow> Others { get; init; } = [];
}

/// <summary>Reads the rows of a plan file. The format (route sheet, VROOM solution or node lists) is detected from the
/// content.</summary>
internal sealed class PlanRowReader(ScenarioReading<LogisticsSections> scenario, FleetPlan plan, string path)
{
    private const int MaxBytes = 64 << 20;
    private const int MaxItems = 200_000;

    private static readonly string[] Stays = ["waiting_time", "setup", "service"];

    private static readonly string[] ForcedTimes = ["service_at", "service_after", "service_before"];

    private readonly TimeOfDayConverter _days = new(scenario);

    /// <summary>Whether the file that was read is a problem for VROOM, whose <c>steps</c> are only the routes that a
    /// search begins with.</summary>
    public bool IsStartOfSearch { get; private set; }

    /// <exception cref="InputException">The file is not a plan.</exception>
    public List<PlanRow> Read(PlanWarnings warnings)
    {
        byte[] bytes = ReadBytes();
        if (TextBytes.Decode(bytes) is var text && text.AsSpan().TrimStart() is ['{', ..])
        {
            JsonPart root = JsonInstance.Read(path, text) with { Label = null };
            IsStartOfSearch = !root["routes"].Exists && root["vehicles"].Items.Any(van => van["steps"].Exists);
            JsonPart[] routes = IsStartOfSearch ? VehiclesWithSteps(root) : root["routes"].List(MaxItems);
            if (routes is [{ IsList: true }, ..])
            {
                return [.. OfNodes(routes, root["vehicles"])];
            }

            List<ListedStop> stops = [];
            List<PlanRow> rows = [.. OfSteps(routes, stops)];
            var mapper = new Lazy<TableMapper>(() => scenario.Mappings.Begin("plan", path));
            return new PlanRowRenamer(scenario, plan, mapper)
                .Apply(rows, () => [.. stops, .. root["unassigned"].Items.Select(Unassigned)]);
        }

        return PlanSheetReader.Read(scenario, plan, path, bytes, warnings);
    }

    /// <summary>A file that also has the matrices is stored twice: as those, and as the rest of its text.</summary>
    private byte[] ReadBytes()
    {
        if (path != scenario.Sections.Travel?.Usual.Matrix?.Value)
        {
            return scenario.ReadBytes(path, file => InstanceFile.ReadContent(file, out Problem? error, MaxBytes)
                ?? throw new InvalidDataException(error!.Found));
        }

        return scenario.ReadBytes(path + " (steps)", _ => MatrixTextReader.Read(
            scenario.Resolve(path), text => Encoding.UTF8.GetBytes(new JsonMatrixReader(text, path).Text)));
    }

    /// <summary>VROOM obeys forced times only where it drives the steps as they are.</summary>
    private JsonPart[] VehiclesWithSteps(JsonPart problem)
    {
        JsonPart[] vehicles = [.. problem["vehicles"].List(MaxItems).Where(vehicle => vehicle["steps"].Exists)];
        JsonPart[] forced =
        [
            .. from vehicle in vehicles
               from step in vehicle["steps"].List(MaxItems)
               from key in ForcedTimes
               where step[key].Exists
               select step[key],
        ];
        return scenario.Sections.FromPlan!.AsIs && forced is [var first, ..]
            ? throw first.Error("no forced time in steps that are driven as is", "give the task a time window instead")
            : vehicles;
    }

    /// <summary>Reads the node lists that <c>--plan</c> writes, in which node 0 is the depot.</summary>
    private IEnumerable<PlanRow> OfNodes(JsonPart[] routes, JsonPart vehicles)
    {
        ILookup<int?, (string, string)> stops = plan.Requests
            .SelectMany(r => new[] { (r.Pickup, (r.Name, PlanRow.Pickup)), (r.Delivery, (r.Name, PlanRow.Delivery)) })
            .ToLookup(stop => stop.Item1?.Node, stop => stop.Item2);
        scenario.Note($"{path} names orders by node number; orders without a node are numbered as they are listed"
            + (vehicles.Exists ? "" : "; it names no vehicles, so each route gets the next one"));
        int tour = 0;
        foreach ((int r, JsonPart route) in routes.Index())
        {
            string vehicle = vehicles.Exists ? vehicles[r].Word()
                : plan.Fleet.ElementAtOrDefault(r)?.Name ?? Invariant($"no. {r + 1}");
            foreach (JsonPart stop in route.List(MaxItems))
            {
                int node = stop.Whole(0, int.MaxValue);
                if (node == 0)
                {
                    tour++;
                    continue;
                }

                (string order, string what) = stops[node].FirstOrDefault((Invariant($"node {node}"), ""));
                yield return new PlanRow(stop.Place, vehicle, tour + r, order, what);
            }
        }
    }

    /// <summary>Reads a solution in VROOM's format. Orders and vehicles without an id in the scenario are found by
    /// <c>description</c>, where our exports write their names.</summary>
    /// <param name="routes">The routes.</param>
    /// <param name="listed">Receives what each step says of its order or vehicle.</param>
    private IEnumerable<PlanRow> OfSteps(JsonPart[] routes, List<ListedStop> listed)
    {
        IEnumerable<(string Key, string Name, string? Description)> vehicles = (
            from declared in scenario.Sections.Vehicles ?? []
            from shift in Enumerable.Range(0, declared.Count * declared.ShiftsOn(_days))
            select (Id: declared.Id + (shift / declared.ShiftsOn(_days)), declared.Description)).Select((van, v) =>
                (Invariant($"vehicle {van.Id ?? (van.Description is null ? -1 : v)}"), plan.Fleet[v].Name,
                    van.Description));
        ILookup<string, (string, string Name, string? Description)> ids = vehicles.Concat(
            from request in (scenario.Sections.Requests ?? []).Zip(plan.Requests)
            let isJob = request.First.Pickup is null || request.Second.Pickup is null
            from stop in new[] { (PlanRow.Pickup, request.First.Pickup), (PlanRow.Delivery, request.First.Delivery) }
            where stop.Item2?.Id is not null
            select (Invariant($"{(isJob ? "job" : stop.Item1)} {stop.Item2.Id}"), request.Second.Name,
                stop.Item2.Address)).ToLookup(known => known.Item1);
        HashSet<string?> names = [.. plan.Fleet.Select(v => v.Name), .. plan.Requests.Select(r => r.Name)];
        string NameOf(string key, string? text) => ids[key]
            .FirstOrDefault(known => known.Description == text || !names.Contains(text)).Name ?? text ?? key;
        ILookup<string, VehicleGroup> groups = (scenario.Sections.Vehicles ?? [])
            .SelectMany(group => Enumerable.Repeat(group, group.Count * group.ShiftsOn(_days))).Zip(plan.Fleet)
            .ToLookup(van => van.Second.Name, van => van.First);
        Dictionary<string, StopTimingTracker> timers = [];
        (long? Arrival, long? Departure) TimesOf(JsonPart step) => step["arrival"].Optional is not { } at ? default
            : (_days.InstantOf(at), _days.InstantOf(at + Stays.Sum(stay => step[stay].Optional ?? 0)));
        foreach ((int tour, JsonPart route) in routes.Index())
        {
            JsonPart id = route[IsStartOfSearch ? "id" : "vehicle"];
            string vehicle = route["shift"].Text ?? NameOf("vehicle " + id.Word(), route["description"].Text);
            timers.TryAdd(vehicle, new StopTimingTracker());
            JsonPart? before = null;
            foreach (JsonPart step in route["steps"].List(MaxItems))
            {
                string type = IsCharging(step, groups[vehicle].FirstOrDefault()) ? "charge" : step["type"].Word();
                bool isStop = type is not ("start" or "end" or "break" or "charge");
                string order =
                    isStop ? NameOf($"{type} {step["id"].Or(step["job"]).Word()}", step["description"].Text) : "";
                var row = new PlanRow(step.Place, vehicle, tour, order, type == "job" ? PlanRow.Delivery : type);
                (long? arrival, long? departure) = TimesOf(step);
                PlanRow timed = timers[vehicle].Next(row, arrival, departure);
                listed.Add(ListedOf(row, step, before));
                before = step;
                if (isStop)
                {
                    yield return timed;
                }
            }
        }
    }

    /// <summary>Our exports list charging as a break that is none of the driver's; a break by rule has the id 0.
    /// </summary>
    private static bool IsCharging(JsonPart step, VehicleGroup? group) =>
        group?.ChargeTime is not null && step["type"].Text == "break" && step["id"].Optional is not 0 and var id
        && !group.BreakIds().Any(own => own == id);

    /// <summary>Describes a step of a VROOM route for matching. A job that increases the load counts as a pickup (a
    /// return).</summary>
    private ListedStop ListedOf(PlanRow row, JsonPart step, JsonPart? before)
    {
        static IEnumerable<double> LoadAfter(JsonPart? step) => step?["load"].Items.Select(a => a.Optional ?? 0) ?? [];
        double[] change = [.. LoadAfter(step).Zip(LoadAfter(before), (aboard, earlier) => aboard - earlier)];
        string what = row.What == PlanRow.Delivery && change.Sum() > 0 ? PlanRow.Pickup : row.What;
        return new ListedStop(row.Place.Line, row.Vehicle, row.Order, what)
        {
            At = PlaceOf(step),
            LoadChange = change is [] ? null : change,
        };
    }

    private ListedStop Unassigned(JsonPart stop) =>
        new(stop.Place.Line, "", stop["description"].Text ?? "", stop["type"].Text ?? "") { At = PlaceOf(stop) };

    private Vec3? PlaceOf(JsonPart step) =>
        (step["location"][0].Optional, step["location"][1].Optional) is ({ } east, >= -90 and <= 90 and { } north)
            ? scenario.Map?.ToPlane(new GeoPoint(north, east))
            : null;
}
