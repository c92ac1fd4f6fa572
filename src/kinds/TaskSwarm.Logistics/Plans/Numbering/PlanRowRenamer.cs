using System.Text.RegularExpressions;
using TaskSwarm.Kernel;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Logistics.Plans.Numbering;

/// <summary>Replaces the order and vehicle names in a plan's rows with their current names. Names that are row numbers,
/// such as <c>order-3</c>, shift when table rows are inserted, deleted or sorted.</summary>
/// <param name="scenario">The scenario.</param>
/// <param name="plan">The scenario's orders and vehicles.</param>
/// <param name="mapper">Receives the assumptions about the plan.</param>
internal sealed partial class PlanRowRenamer(
    ScenarioReading<LogisticsSections> scenario, FleetPlan plan, Lazy<TableMapper> mapper)
{
    private const string Order = "order";
    private const string Vehicle = "vehicle";

    /// <summary>The suffix for the name of a deleted order or vehicle. Scenario names have no brackets, so the result
    /// cannot match the row that now has the old name.</summary>
    private const string Gone = " (of the plan)";

    private bool IsUnderWay => scenario.Sections.FromPlan!.Now is not null;

    public List<PlanRow> Apply(List<PlanRow> rows, Func<List<ListedStop>> readStops)
    {
        if (scenario.Sections is not { Requests: not null, Vehicles: { } groups })
        {
            return rows;
        }

        List<ListedStop> stops = readStops();
        var descriptions = new DescriptionBuilder(scenario, plan, stops);
        var described = new Lazy<RowDescriptionsToMatch>(() => descriptions.OfOrders(rows));
        Dictionary<string, string> orders = NewNames(
            Order, [.. plan.Requests.Select(order => order.Name)], stops.Select(stop => stop.Order),
            () => described.Value);
        if (IsUnderWay)
        {
            bool IsId(Description one) => !orders.ContainsKey(one.Name) && !RowNumberDetector.HasForm(Order, one.Name)
                && !RoundedIdRestorer.IsRounded(one.Name);
            foreach ((string listed, string? current) in new OrderIdMatcher(described.Value).Match(IsId, mapper))
            {
                orders[listed] = current ?? listed + Gone;
            }
        }

        Dictionary<string, string> vehicles = NewNames(
            Vehicle, [.. groups.Select(group => group.Name.Value).Where(name => GroupOf(name) == name).Distinct()],
            stops.Select(stop => GroupOf(stop.Vehicle)), () => descriptions.OfVehicles(GroupOf));
        return rows.ConvertAll(row => row with
        {
            Order = orders.GetValueOrDefault(row.Order, row.Order),
            ListedOrder = orders.ContainsKey(row.Order) ? row.Order : null,
            Vehicle = vehicles.TryGetValue(GroupOf(row.Vehicle), out string? group)
                ? group + row.Vehicle[GroupOf(row.Vehicle).Length..]
                : row.Vehicle,
        });
    }

    private static string GroupOf(string vehicle) =>
        NumberedGroup().Match(vehicle) is { Success: true } group ? group.Value : vehicle;

    private static string ChangeOf(Description listed, RecordLinkage linkage)
    {
        string subject = linkage.NameOf(listed);
        Description? current = linkage.LinkOf(listed);
        if (current is null)
        {
            return subject + " is gone";
        }

        return current.Name == listed.Name ? subject + " keeps its number" : $"{subject} is now {current.Name}";
    }

    /// <summary>Matches the table row's name, <c>vehicle-2</c>, in <c>vehicle-2-1</c>, <c>vehicle-2/day-3</c> and
    /// <c>vehicle-2-extra</c>.</summary>
    [GeneratedRegex(@"\Avehicle-[0-9]+(?=[-/]|\z)")]
    private static partial Regex NumberedGroup();

    /// <summary>Maps each name in the plan that has changed to its current name.</summary>
    private Dictionary<string, string> NewNames(
        string noun, string[] names, IEnumerable<string> namesInPlan, Func<RowDescriptionsToMatch> describe)
    {
        var numbers = new RowNumberDetector(scenario, noun, names);
        HashSet<string> inPlan = [.. namesInPlan];
        HashSet<string> ids =
            [.. names.Where(name => !numbers.AreSuspected && !(numbers.AreGiven && numbers.HasForm(name)))];

        // A table may have gained or lost its column of ids since the plan was made.
        bool hadNumbers = !ids.Any(numbers.HasForm) && inPlan.Any(numbers.HasForm);
        if (ids.Count == names.Length && !hadNumbers)
        {
            return [];
        }

        HashSet<string> known = [.. names];
        bool MayBeRenamed(Description one) => numbers.HasForm(one.Name) || (ids.Count == 0 && !one.IsVague);
        RowDescriptionsToMatch rows = describe().Only(
            listed: one => !ids.Contains(one.Name) && MayBeRenamed(one),
            current: one => !(ids.Contains(one.Name) && inPlan.Contains(one.Name)));
        var linkage = new RecordLinkage(rows);
        linkage.Run();
        if (numbers.AreSuspected && !linkage.HasShiftedNames)
        {
            return [];
        }

        Report(noun, rows.Listed, linkage, numbers.AreSuspected);
        return rows.Listed
            .Where(one => linkage.LinkOf(one) is { } link ? link.Name != one.Name : known.Contains(one.Name))
            .ToDictionary(one => one.Name, one => linkage.LinkOf(one)?.Name ?? one.Name + Gone);
    }

    private void Report(string noun, Description[] listed, RecordLinkage linkage, bool areOwnNames)
    {
        string Change(Description one) => ChangeOf(one, linkage);
        Description[] changed = Array.FindAll(listed, one => linkage.LinkOf(one)?.Name != one.Name);
        string changes = Listing.Some(changed.Select(Change));
        if (areOwnNames)
        {
            mapper.Value.Assume(
                "", $"the names of the {noun}s are taken for row numbers, since their cells have moved: {changes}",
                $"give the {noun}s ids that stay the same", changed.Select(one => one.Line).Order());
        }
        else if (changed.Any(one => linkage.LinkOf(one) is not null))
        {
            scenario.Note($"{scenario.Sections.FromPlan!.File.Value}: {noun}s are matched by their cells: {changes}");
        }

        foreach (IGrouping<RowMatchAmbiguity?, Description> unsure
            in listed.Where(one => linkage.AmbiguityOf(one) is not null)
                .GroupBy(linkage.AmbiguityOf))
        {
            string reason = unsure.Key switch
            {
                RowMatchAmbiguity.Twins => $"several {noun}s fit equally well",
                RowMatchAmbiguity.Corrected => $"changed cells are taken for corrections, not for new {noun}s",
                RowMatchAmbiguity.Replaced => $"similar {noun}s are taken for new ones, not for corrections",
                _ => $"the plan does not say which {noun}s its row numbers meant",
            };
            mapper.Value.Assume(
                "", $"{reason}; it is assumed that {Listing.Some(unsure.Select(Change))}",
                $"to settle it, give each {noun} an id that stays the same, in the table and in the plan",
                unsure.Select(one => one.Line).Order());
        }
    }
}
