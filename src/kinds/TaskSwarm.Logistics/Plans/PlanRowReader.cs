using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Plans.Numbering;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Plans;

/// <summary>A stop as a file names it; without an order, a start, a break or the like. Rows of one vehicle with the
/// same number of a tour belong together.</summary>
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

    /// <summary>The <see cref="Tour"/> of a breakdown that only its time places in the day.</summary>
    public const int NoTour = -1;

    /// <summary>The file's name for its order, if that name is now another order's or none's; else null.</summary>
    public string? ListedOrder { get; init; }

    /// <summary>Its position, if the file gives one.</summary>
    public Vec3? At { get; init; }

    /// <summary>Whether the file itself plans it after its window.</summary>
    public bool IsPlannedLate { get; init; }

    /// <summary>Its place among the rows of its vehicle, as they are driven.</summary>
    public int Rank { get; init; }

    /// <summary>The way from the row before, if the file gives it and nothing was edited or driven otherwise.</summary>
    public long? LegMillimetres { get; init; }

    public bool IsPinned { get; init; }

    /// <summary>Whether it stands outside the tours of its vehicle, as when only that cell was changed.</summary>
    public bool IsLoose { get; init; }

    public StopTiming Timing { get; init; } = new();

    /// <summary>When the file has the vehicle arrive here, microseconds.</summary>
    public long? Arrival { get; init; }

    /// <summary>When an exported sheet has the service begin, microseconds.</summary>
    public long? Begin { get; init; }

    /// <summary>When the file has the vehicle leave here, microseconds.</summary>
    public long? Departure { get; init; }

    /// <summary>The last time that a sheet names for its vehicle, microseconds.</summary>
    public long? Back { get; init; }

    /// <summary>Whether rows of its vehicle were added, moved or deleted after their times were written.</summary>
    public bool IsEdited { get; init; }

    /// <summary>Whether the file says that it is done; null if it has no column for that, and the times decide.
    /// </summary>
    public bool? IsDone { get; init; }

    /// <summary>Whether the file says in words that it is not done, so that no time may suggest otherwise.</summary>
    public bool IsDenied { get; init; }

    /// <summary>Whether the vehicle has been at this stop without serving it. The times are those of that attempt.
    /// </summary>
    public bool WasTried { get; init; }

    /// <summary>Whether the attempt is over, so that the stop is tried again later.</summary>
    public bool HasFailed { get; init; }

    /// <summary>The sheet's word for why an attempt has failed.</summary>
    public string Failure { get; init; } = Failed;

    /// <summary>For a turn that is a failed attempt, the name of its order; else null.</summary>
    public string? Attempted { get; init; }

    /// <summary>The rows of its vehicle that have no order.</summary>
    public IReadOnlyList<PlanRow> Others { get; init; } = [];
}

/// <summary>Reads the rows of a plan, whose form is told by its content.</summary>
internal sealed class PlanRowReader(ScenarioReading<LogisticsSections> scenario, FleetPlan plan, string path)
{
    private const int MaxBytes = 64 << 20;
    private const int MaxItems = 200_000;

    private static readonly string[] Stays = ["waiting_time", "setup", "service"];

    private readonly WorkingDays _days = new(scenario);

    /// <exception cref="InputException">The file is no plan.</exception>
    public List<PlanRow> Read(PlanWarnings warnings)
    {
        byte[] bytes = scenario.ReadBytes(path, file => InstanceFile.ReadContent(file, out Problem? error, MaxBytes)
            ?? throw new InvalidDataException(error!.Found));
        if (TextBytes.Decode(bytes) is var text && text.AsSpan().TrimStart() is ['{', ..])
        {
            JsonPart root = JsonInstance.Read(path, text) with { Label = null };
            JsonPart[] routes = root["routes"].List(MaxItems);
            if (routes is [{ IsList: true }, ..])
            {
                return [.. OfNodes(routes, root["vehicles"])];
            }

            List<ListedStop> stops = [];
            List<PlanRow> rows = [.. OfSteps(routes, stops)];
            var mapper = new Lazy<TableMapper>(() => scenario.Mappings.Begin("plan", path));
            return new Renumbering(scenario, plan, mapper)
                .Apply(rows, () => [.. stops, .. root["unassigned"].Items.Select(Unassigned)]);
        }

        return PlanSheet.Read(scenario, plan, path, bytes, warnings);
    }

    /// <summary>The form of <c>--plan</c>, in which node 0 is the depot.</summary>
    private IEnumerable<PlanRow> OfNodes(JsonPart[] routes, JsonPart vehicles)
    {
        ILookup<int?, (string, string)> stops = plan.Requests
            .SelectMany(r => new[] { (r.Pickup, (r.Name, PlanRow.Pickup)), (r.Delivery, (r.Name, PlanRow.Delivery)) })
            .ToLookup(stop => stop.Item1?.Node, stop => stop.Item2);
        scenario.Note($"{path} has numbers for orders, which without a node count the orders as they are listed"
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

    /// <summary>VROOM's form. What has no id in the scenario, we write with its name for a description.</summary>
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
        Dictionary<string, RowTimer> timers = [];
        (long? Arrival, long? Departure) TimesOf(JsonPart step) => step["arrival"].Optional is not { } at ? default
            : (_days.InstantOf(at), _days.InstantOf(at + Stays.Sum(stay => step[stay].Optional ?? 0)));
        foreach ((int tour, JsonPart route) in routes.Index())
        {
            string vehicle =
                route["shift"].Text ?? NameOf("vehicle " + route["vehicle"].Word(), route["description"].Text);
            timers.TryAdd(vehicle, new RowTimer());
            JsonPart? before = null;
            foreach (JsonPart step in route["steps"].List(MaxItems))
            {
                string type = step["type"].Word();
                bool isStop = type is not ("start" or "end" or "break");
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

    /// <summary>A job that adds to the load is a return.</summary>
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
