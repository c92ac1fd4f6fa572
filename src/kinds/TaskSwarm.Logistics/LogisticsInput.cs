using TaskSwarm.Scenarios.Format.Sections;
using Amounts = System.Collections.Generic.IReadOnlyList<System.Collections.Generic.KeyValuePair<string, double>>;
using Depots = System.Collections.Generic.Dictionary<string, TaskSwarm.Kernel.World.Vec3>;

namespace TaskSwarm.Logistics;

/// <summary>Vehicles, requests and traffic of a scenario, from its own sections or from an instance file.</summary>
internal sealed record LogisticsInput(
    IReadOnlyList<VehicleSpec> Fleet, IReadOnlyList<TransportRequest> Requests, TrafficModel Traffic)
{
    /// <summary>The names of the skills that requests require; see <see cref="SkillTable"/>.</summary>
    public IReadOnlyList<string> Skills { get; init; } = [];

    private const string DispatcherName = "dispatcher";

    /// <summary>Stands for the name of a depot where every depot has the goods.</summary>
    private const string AnyDepot = "any";

    /// <summary>The capacity of a vehicle without a limit: sums of loads stay below it.</summary>
    private const long Boundless = long.MaxValue / 8;

    /// <summary>Reads the input; null if problems were reported.</summary>
    public static LogisticsInput? Read(ScenarioReading<LogisticsSections> scenario)
    {
        var day = scenario.Sections.Planning.Micros;
        var found = scenario.Sections.Instance is { } path ? FromInstance(
            scenario, path, day) : FromSections(scenario, new WorkingDays(scenario));
        if (found is not var (fleet, requests) || !HasUniqueNames(scenario, fleet))
        {
            return null;
        }

        return EndsAfterPlanning(scenario, day)
            ? new LogisticsInput(fleet, requests, TrafficOf(scenario, day, fleet))
            {
                Skills = new SkillTable(scenario.Sections.Requests ?? []).Names,
            }
            : null;
    }

    private static (IReadOnlyList<VehicleSpec>, IReadOnlyList<TransportRequest>)? FromInstance(
        ScenarioReading<LogisticsSections> scenario, string path, long day)
    {
        var result = scenario.ReadText(path, out var unread) is { } text
            ? InstanceReader.Read(text, scenario.Resolve(path))
            : new InstanceReadResult(null, [unread!]);
        foreach (var error in result.Errors)
        {
            if (error.Place.Line == 0)
            {
                // The error concerns the whole file, so it is reported at the field that names the file.
                scenario.Problem(nameof(LogisticsSections.Instance), $"\"{path}\" ({error.Found})", error.Expected);
            }
            else
            {
                scenario.Problem(error);
            }
        }

        if (result.Instance is not { } instance)
        {
            return null;
        }

        foreach (string note in result.Notes)
        {
            scenario.Note($"{path}: {note}");
        }

        var fixedCost = scenario.Sections.InstanceFixedCost;
        return (InstanceConversion.Fleet(instance, day, fixedCost), InstanceConversion.Requests(instance, day));
    }

    private static (IReadOnlyList<VehicleSpec>, IReadOnlyList<TransportRequest>)? FromSections(
        ScenarioReading<LogisticsSections> scenario, WorkingDays days)
    {
        var dimensions = Dimensions(scenario.Sections);
        if (!Require(
            scenario, dimensions.Count <= LoadVector.MaxDimensions, nameof(LogisticsSections.Vehicles),
            $"{dimensions.Count} dimensions of capacity", $"at most {LoadVector.MaxDimensions}"))
        {
            return null;
        }

        var skills = new SkillTable(scenario.Sections.Requests!);
        if (!skills.Check(scenario) || !Require(
            scenario, days.FitIntoRun, nameof(LogisticsSections.Days), $"{days.Count} days in a shorter run",
            $"a duration of {days.Count}d"))
        {
            return null;
        }

        var depots = scenario.Sections.Depots!.ToDictionary(StringComparer.Ordinal);
        var fleet = FleetOf(scenario, depots, dimensions, skills, days);
        var starts = fleet?.Select(v => v.Depot).Distinct().ToArray() ?? [];
        var ends = fleet?.Select(v => v.LastPlace).Distinct().ToArray() ?? [];
        var requests = RequestsOf(scenario, depots, dimensions, starts, ends, days);
        return fleet is null || requests is null ? null : (fleet, [.. requests.Zip(
            scenario.Sections.Requests!, (r, declared) => r with { Requires = skills.Of(declared.Requires) })]);
    }

    /// <summary>The dimensions of the vehicles' capacities; those of the loads too if a vehicle can carry everything.
    /// </summary>
    public static List<string> Dimensions(LogisticsSections sections)
    {
        var capacities = sections.Vehicles!.SelectMany(g => g.Capacity?.Value ?? []);
        var loads = sections.Vehicles!.Any(g => g.Capacity is null)
            ? sections.Requests!.SelectMany(r => r.Load?.Value ?? [])
            : [];
        return [.. capacities.Concat(loads).Select(c => c.Key).Distinct(StringComparer.Ordinal)];
    }

    private static List<VehicleSpec>? FleetOf(
        ScenarioReading<LogisticsSections> scenario, Depots depots, List<string> dimensions, SkillTable skills,
        WorkingDays days)
    {
        var total = scenario.Sections.Vehicles!.Sum(g => (long)g.Count * g.ShiftsOn(days));
        if (!Require(
            scenario, total < ScenarioLimits.Agents, nameof(LogisticsSections.Vehicles), $"{total} vehicles",
            $"fewer than {ScenarioLimits.Agents}"))
        {
            return null;
        }

        var fleet = new List<VehicleSpec>();
        var travel = new TravelInput(scenario, days);
        var isGood = true;
        foreach (var group in scenario.Sections.Vehicles!)
        {
            var wanted = group.IsOpenEnded ? null : group.End;
            var end = wanted is null ? null : PlaceOf(scenario, depots, wanted.Value);
            if (PlaceOf(scenario, depots, group.Depot) is not { } depot || (wanted is not null && end is null))
            {
                isGood = false;
                continue;
            }

            var capacity = group.Capacity is { } limits
                ? Load(scenario, limits, dimensions) ?? LoadVector.Zero
                : new LoadVector(Boundless, Boundless, Boundless, Boundless);
            var (roads, bits) = (travel.For(group), skills.Of(group.Skills));
            fleet.AddRange(group.Make(depot, capacity, days, end).Select(v => v with { Roads = roads, Skills = bits }));
        }

        return isGood ? fleet : null;
    }

    private static Vec3? PlaceOf(
        ScenarioReading<LogisticsSections> scenario, Depots depots, Located<VehiclePlace> place) =>
        place.Value.Depot is { } name
            ? PlaceOf(scenario, depots, new Located<string>(name, place.Place, place.Path))
            : place.Value.At;

    /// <summary>The place of a depot; null if there is none of that name, which is reported.</summary>
    private static Vec3? PlaceOf(ScenarioReading<LogisticsSections> scenario, Depots depots, Located<string> name)
    {
        if (depots.TryGetValue(name.Value, out var place))
        {
            return place;
        }

        scenario.Problem(name.Problem(
            $"\"{name.Value}\", which is no depot",
            "the name of a depot",
            Suggestion.DidYouMean(name.Value, scenario.Sections.Depots!.Select(d => d.Key))));
        return null;
    }

    /// <summary>
    /// The pickup of a load that lies in a depot. Null where all vehicles start there: they load it before they leave.
    /// Otherwise it is fetched like any other, by vehicles from other depots too, because it exists only once.
    /// </summary>
    private static ServiceSite? PickupIn(Vec3 depot, Vec3[] starts, int node) =>
        Array.TrueForAll(starts, start => start == depot) ? null : new ServiceSite(depot, TimeWindow.Always, 0, node);

    /// <summary>A request, whose stops have the node numbers 1 and 2 in plans, 3 and 4, and so on.</summary>
    /// <param name="declared">What the scenario says of it.</param>
    /// <param name="id">Its number.</param>
    /// <param name="load">Its load.</param>
    /// <param name="depot">The depot that it names, or else the first one where vehicles start.</param>
    /// <param name="starts">The places of all depots where vehicles start.</param>
    /// <param name="ends">The places where vehicles end.</param>
    /// <param name="days">The days of the run.</param>
    private static TransportRequest RequestOf(
        RequestDeclaration declared, int id, LoadVector load, Vec3 depot, Vec3[] starts, Vec3[] ends, WorkingDays days)
    {
        var (first, second) = ((2 * id) + 1, (2 * id) + 2);
        var pickup = declared.Pickup?.ToSite(days, first);
        var delivery = declared.Delivery?.ToSite(days, second);
        var isOneStop = declared.IsVisit || (delivery is null
            && (declared.Depot is null || starts.Concat(ends).All(place => place == depot)));
        return new TransportRequest(
            id,
            declared.Name.Value,
            load,
            isOneStop ? null : pickup ?? PickupIn(depot, starts, first),
            isOneStop ? (pickup ?? delivery)! : delivery ?? new ServiceSite(depot, TimeWindow.Always, 0, second),
            declared.Release is { } release ? days.Start + release.Micros : 0)
        {
            IsCollected = isOneStop,
            Priority = (int)declared.Priority,
        };
    }

    private static List<TransportRequest>? RequestsOf(
        ScenarioReading<LogisticsSections> scenario, Depots depots, List<string> dimensions, Vec3[] starts, Vec3[] ends,
        WorkingDays days)
    {
        var requests = new List<TransportRequest>();
        var names = new HashSet<string>(StringComparer.Ordinal);
        var isGood = true;
        var first = scenario.Sections.Depots!.Select(d => d.Value)
            .FirstOrDefault(starts.ToHashSet().Contains, scenario.Sections.Depots![0].Value);
        foreach (var declared in scenario.Sections.Requests!)
        {
            if (!names.Add(declared.Name.Value))
            {
                scenario.Problem(
                    declared.Name.Problem($"\"{declared.Name.Value}\" a second time", "a name of its own"));
                isGood = false;
            }

            var load = declared.Load is { } amounts ? Load(scenario, amounts, dimensions) : LoadVector.Zero;
            var isAny = declared.Depot?.Value == AnyDepot && !depots.ContainsKey(AnyDepot);
            var depot = !isAny && declared.Depot is { } named ? PlaceOf(scenario, depots, named) : first;
            isGood &= load is not null && depot is not null;
            requests.Add(RequestOf(
                declared, requests.Count, load ?? LoadVector.Zero, depot ?? first, isAny ? [] : starts,
                isAny ? [] : ends, days));
        }

        return isGood ? requests : null;
    }

    private static LoadVector? Load(ScenarioReading scenario, Located<Amounts> amounts, List<string> dimensions)
    {
        Span<long> load = stackalloc long[LoadVector.MaxDimensions];
        var isGood = true;
        foreach (var (name, amount) in amounts.Value)
        {
            var dimension = dimensions.IndexOf(name);
            if (dimension < 0)
            {
                scenario.Problem(amounts.Problem(
                    $"\"{name}\", which no vehicle can carry",
                    "a dimension of the vehicles' capacity",
                    Suggestion.DidYouMean(name, dimensions) ?? "dimensions are " + string.Join(", ", dimensions)));
                isGood = false;
                continue;
            }

            load[dimension] = (long)Math.Round(amount * LoadVector.Scale);
        }

        return isGood ? LoadVector.Of(load) : null;
    }

    private static TrafficModel TrafficOf(
        ScenarioReading<LogisticsSections> scenario, long day, IReadOnlyList<VehicleSpec> fleet)
    {
        var jams = new List<TrafficJam>();
        var byName = new Lazy<int[]>(
            () => [.. Enumerable.Range(0, fleet.Count).OrderBy(v => fleet[v].Name, StringComparer.Ordinal)]);
        foreach (var declared in scenario.Sections.Traffic)
        {
            HashSet<int>? slowed = null;
            foreach (var name in declared.Vehicles ?? [])
            {
                var matching = Matching(name.Value, fleet, byName.Value);
                if (matching.Length == 0)
                {
                    scenario.Problem(name.Problem(
                        $"\"{name.Value}\", which no vehicle is called",
                        "the name of a vehicle, or a pattern of names",
                        Suggestion.DidYouMean(name.Value, fleet.Select(v => v.Name))));
                }

                (slowed ??= []).UnionWith(matching);
            }

            jams.Add(declared.ToJam(day, slowed));
        }

        return new TrafficModel(jams);
    }

    /// <summary>The vehicles that match a pattern: only those are tried whose names begin as it does.</summary>
    private static int[] Matching(string pattern, IReadOnlyList<VehicleSpec> fleet, int[] byName)
    {
        var prefix = pattern.Split('*', '?', '\\')[0];
        var found = Array.BinarySearch(byName, -1, Comparer<int>.Create(
            (a, b) => string.CompareOrdinal(a < 0 ? prefix : fleet[a].Name, b < 0 ? prefix : fleet[b].Name)));
        return
        [
            .. byName.Skip(found < 0 ? ~found : found)
                .TakeWhile(v => fleet[v].Name.StartsWith(prefix, StringComparison.Ordinal))
                .Where(v => Roster.Matches(pattern, fleet[v].Name)),
        ];
    }

    private static bool HasUniqueNames(ScenarioReading scenario, IReadOnlyList<VehicleSpec> fleet)
    {
        var names = new HashSet<string>(StringComparer.Ordinal) { DispatcherName };
        var twice = fleet.FirstOrDefault(v => !names.Add(v.Name));
        return Require(
            scenario, twice is null, nameof(LogisticsSections.Vehicles), $"two agents called \"{twice?.Name}\"",
            "names that are unique; the dispatcher's is \"dispatcher\"");
    }

    private static bool EndsAfterPlanning(ScenarioReading<LogisticsSections> scenario, long day) => Require(
        scenario, scenario.End.Micros > day, nameof(LogisticsSections.Planning),
        $"{scenario.Sections.Planning} of planning in a run of {scenario.End}", "less than the run's duration");

    private static bool Require(ScenarioReading scenario, bool isMet, string section, string found, string expected)
    {
        if (!isMet)
        {
            scenario.Problem(section, found, expected);
        }

        return isMet;
    }
}
