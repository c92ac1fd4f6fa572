using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Streets;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Runs;

/// <summary>Says which vehicles take a street with a restriction that plans do not follow.</summary>
internal sealed class RestrictedStreets(FleetPlan plan) : IRunReader, IAdviceSource
{
    /// <summary>The vehicles by the street with its tag.</summary>
    private readonly SortedDictionary<string, SortedSet<int>> _users = new(StringComparer.Ordinal);

    public IReadOnlyList<string> Advice => _users.Count == 0 ? [] :
    [
        "The plan does not follow these restrictions, so check them; travel.closed plans around a street: "
        + string.Join("; ", _users.Select(street => $"{NamesOf(street.Value)} on {street.Key}")) + ".",
    ];

    /// <summary>Whether any vehicle of a plan could take one.</summary>
    public static bool ArePossible(FleetPlan plan) =>
        StreetUsers.NetworksOf(plan).Any(network => network.HasUnplannedRestrictions);

    public void OnEvent(in EventRecord record) =>
        StreetUsers.Record(plan, record, _users, static way => way.Restricted.Select(Describe));

    public void Report(MetricSet metrics)
    {
    }

    private static string Describe(StreetEdge edge) =>
        $"{(edge.Way.Name == "" ? Invariant($"way {edge.Way.Id}") : edge.Way.Name)} ({edge.Use.Unplanned})";

    private string NamesOf(IEnumerable<int> vehicles) => string.Join(", ", vehicles.Select(i => plan.Fleet[i].Name));
}
