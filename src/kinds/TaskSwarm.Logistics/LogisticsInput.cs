using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Logistics.Audits;
using TaskSwarm.Logistics.Import;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Format.Sections;

namespace TaskSwarm.Logistics;

/// <summary>Vehicles, requests and traffic of a scenario, from its own sections or from an instance file.</summary>
internal sealed record LogisticsInput(IReadOnlyList<VehicleSpec> Fleet, IReadOnlyList<TransportRequest> Requests)
{
    public TrafficModel Traffic { get; init; } = TrafficModel.Free;

    public SharedPlaces Places { get; init; } = SharedPlaces.None;

    /// <summary>The names of the skills that requests require; see <see cref="SkillTable"/>.</summary>
    public IReadOnlyList<string> Skills { get; init; } = [];

    /// <summary>The orders of earlier days, converted to requests with today's times.</summary>
    public IReadOnlyList<TransportRequest> Past { get; init; } = [];

    /// <summary>Reads the input; null if problems were reported.</summary>
    public static LogisticsInput? Read(ScenarioReading<LogisticsSections> scenario)
    {
        long day = scenario.Sections.Planning.Micros;
        LogisticsInput? input = scenario.Sections.Instance is { } path
            ? FromInstance(scenario, path, day)
            : new FleetSectionsReader(scenario).Read();
        if (input is not null && scenario.End.Micros <= day)
        {
            scenario.Problem(
                nameof(LogisticsSections.Planning),
                $"{scenario.Sections.Planning} of planning in a run of {scenario.End}", "less than the run's duration");
            return null;
        }

        input = scenario.Sections.IgnoreDeadlines ? input?.WithoutDeadlines() : input;
        return input is null ? null : input with { Traffic = TrafficOf(scenario, day, input.Fleet) };
    }

    private LogisticsInput WithoutDeadlines() => this with
    {
        Fleet = [.. Fleet.Select(WithEndlessShift)],
        Requests = [.. Requests.Select(static order => UnservedOrderDiagnosis.Later(order, TimeWindow.Latest))],
        Past = [.. Past.Select(static order => UnservedOrderDiagnosis.Later(order, TimeWindow.Latest))],
    };

    /// <summary>Removes the end of a vehicle's shift. A turnaround as long as the shift only encodes "one tour per
    /// shift", so it is reduced to the loading time.</summary>
    private static VehicleSpec WithEndlessShift(VehicleSpec vehicle) => vehicle with
    {
        Shift = vehicle.Shift with { Due = TimeWindow.Latest },
        TurnaroundMicros = vehicle.HasOneTour ? vehicle.LoadingMicros : vehicle.TurnaroundMicros,
    };

    private static LogisticsInput? FromInstance(ScenarioReading<LogisticsSections> scenario, string path, long day)
    {
        InstanceReadResult result = scenario.ReadText(path, out Problem? unread) is { } text
            ? InstanceReader.Read(text, scenario.Resolve(path))
            : new InstanceReadResult(null, [unread!]);
        foreach (Problem error in result.Errors)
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

        if (instance.Weights is not null)
        {
            scenario.Problem(
                nameof(LogisticsSections.Instance), $"\"{path}\" with a matrix", "a scenario made by import vrplib");
            return null;
        }

        foreach (string note in result.Notes)
        {
            scenario.Note($"{path}: {note}");
        }

        double fixedCost = scenario.Sections.InstanceFixedCost;
        return new(
            RoutingInstanceConverter.Fleet(instance, day, fixedCost), RoutingInstanceConverter.Requests(instance, day));
    }

    private static TrafficModel TrafficOf(
        ScenarioReading<LogisticsSections> scenario, long day, IReadOnlyList<VehicleSpec> fleet)
    {
        var jams = new List<TrafficJam>();
        var byName = new Lazy<int[]>(
            () => [.. Enumerable.Range(0, fleet.Count).OrderBy(v => fleet[v].Name, StringComparer.Ordinal)]);
        foreach (JamDeclaration declared in scenario.Sections.Traffic)
        {
            HashSet<int>? slowed = null;
            foreach (Located<string> name in declared.Vehicles ?? [])
            {
                int[] matching = Matching(name.Value, fleet, byName.Value);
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

    /// <summary>The indices of the vehicles whose names match a pattern. For speed, only names that start with the
    /// pattern's literal prefix are tested.</summary>
    private static int[] Matching(string pattern, IReadOnlyList<VehicleSpec> fleet, int[] byName)
    {
        string prefix = pattern.Split('*', '?', '\\')[0];
        int found = Array.BinarySearch(byName, -1, Comparer<int>.Create(
            (a, b) => string.CompareOrdinal(a < 0 ? prefix : fleet[a].Name, b < 0 ? prefix : fleet[b].Name)));
        return
        [
            .. byName.Skip(found < 0 ? ~found : found)
                .TakeWhile(v => fleet[v].Name.StartsWith(prefix, StringComparison.Ordinal))
                .Where(v => Roster.Matches(pattern, fleet[v].Name)),
        ];
    }
}
