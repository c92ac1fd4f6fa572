using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Logistics.Import;

/// <summary>Reads the fields of a VROOM problem that a scenario can express only in some cases, and collects those that
/// it cannot. To leave one out would answer another question than the file asks.</summary>
/// <param name="vehicles">The problem's vehicles.</param>
/// <param name="tasks">Its jobs and shipments.</param>
internal sealed class VroomLimits(JsonPart[] vehicles, JsonPart[] tasks)
{
    private const string UsualProfile = "car";

    private static readonly string[] Loads = ["amount", "delivery", "pickup"];

    /// <summary>The first problem with each field.</summary>
    private readonly OrderedDictionary<string, Problem> _refused = [];
    private readonly Lazy<bool> _hasWindows = new(() => tasks.Any(
        task => new[] { task, task["pickup"], task["delivery"] }.Any(stop => stop["time_windows"][0].Exists)));

    private (string? Type, HashSet<string> Skills)[] Kinds => field ??=
    [
        .. vehicles.Select(vehicle => (Type: TypeOf(vehicle), Skills: SkillsOf(vehicle)))
            .DistinctBy(kind => (kind.Type, string.Join(' ', kind.Skills)))
            .Select(kind => (kind.Type, kind.Skills.ToHashSet())),
    ];

    /// <summary>The value that holds for the <c>service</c> or <c>setup</c> of a stop: that of the type of the vehicles
    /// which have the skills for it, or else the stop's own.</summary>
    /// <param name="stop">A job, or a step of a shipment.</param>
    /// <param name="task">The job or the shipment.</param>
    /// <param name="key">The time's key.</param>
    public JsonPart TimeOf(JsonPart stop, JsonPart task, string key)
    {
        JsonPart perType = stop[key + "_per_type"];
        if (!perType.Exists)
        {
            return stop[key];
        }

        string[] needed = perType.IsObject ? SkillsOf(task) : throw perType.Error("an object of types and times");
        JsonPart[] times =
        [
            .. Kinds.Where(kind => kind.Skills.IsSupersetOf(needed))
                .Select(kind => kind.Type is null ? stop[key] : perType[kind.Type].Or(stop[key]))
                .DistinctBy(time => time.Exists ? time.Number(0, uint.MaxValue) : 0),
        ];
        if (times.Length > 1)
        {
            Refuse(
                key, perType, $"the same {key} time for all vehicles that may serve this task",
                $"give it skills that only one type has, or write the longest time as {key} and delete this field");
        }

        return times.FirstOrDefault(stop[key]);
    }

    /// <summary>The vehicle's cost for an hour of setup and service. A scenario has only wages, which are also paid for
    /// driving and waiting, so they stand for it where nobody waits and driving costs at least as much.</summary>
    public double TaskHourCostOf(JsonPart vehicle, double perDrivingHour)
    {
        JsonPart price = vehicle["costs"]["per_task_hour"];
        double cost = price.Exists ? price.Number(0, 1e6) : 0;
        if (cost > perDrivingHour || (cost > 0 && (_hasWindows.Value || vehicle["breaks"][0].Exists)))
        {
            Refuse(
                "per_task_hour", price, "0, or at most per_hour in a problem without time_windows and breaks",
                "delete it; a costPerHour in the imported scenario prices all working time, waiting included");
        }

        return cost;
    }

    /// <summary>Refuses a break's <c>max_load</c> unless the vehicle can never carry more.</summary>
    public void CheckLoadAt(JsonPart rest, JsonPart vehicle)
    {
        double AllLoads(int d) => tasks.Sum(task => Loads.Sum(key => task[key][d].Optional ?? 0));
        bool CanExceed(double most, int d) => !(vehicle["capacity"][d].Optional <= most) && AllLoads(d) > most;
        JsonPart limit = rest["max_load"];
        if (limit.OptionalList(int.MaxValue).Index().Any(most => CanExceed(most.Item.Number(0, 1e18), most.Index)))
        {
            Refuse(
                "max_load", limit, "no limit below the vehicle's capacity, since breaks are taken with any load",
                "delete it, or lower the capacity to it");
        }
    }

    /// <summary>Refuses the cost matrix of each profile that a vehicle has.</summary>
    public void CheckCosts(JsonPart matrices)
    {
        (string Key, JsonPart Value)[] profiles = [.. matrices.Members];
        foreach ((string name, JsonPart profile) in profiles.Where(profile => profile.Value["costs"].Exists))
        {
            if (profiles is [_] || vehicles.Any(vehicle => (vehicle["profile"].Text ?? UsualProfile) == name))
            {
                _refused.TryAdd("costs", new Problem(
                    profile["costs"].Place, profile["costs"].Path, "a matrix of costs", "only durations and distances",
                    "delete it, and price those by per_hour and per_km in the costs of each vehicle"));
            }
        }
    }

    /// <summary>Notes a value that cannot count. Of each <paramref name="topic"/>, only the first is reported.
    /// </summary>
    public void Refuse(string topic, JsonPart value, string expected, string remedy)
    {
        if (!_refused.ContainsKey(topic))
        {
            _refused[topic] = value.Error(expected, remedy).Problems[0];
        }
    }

    /// <exception cref="InputException">A field cannot count.</exception>
    public void ThrowIfRefused()
    {
        if (_refused.Count > 0)
        {
            throw new InputException([.. _refused.Values]);
        }
    }

    private static string? TypeOf(JsonPart vehicle) => vehicle["type"].Exists ? vehicle["type"].Word() : null;

    private static string[] SkillsOf(JsonPart item) => [.. item["skills"].Items.Select(skill => skill.Word())];
}
