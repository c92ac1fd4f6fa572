using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Travel;
using TaskSwarm.Streets;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Runs;

/// <summary>Says which vehicles take a ferry, since its timetable and fare are not planned.</summary>
internal sealed class FerryTrips(FleetPlan plan) : IRunReader, IAdviceSource
{
    /// <summary>The vehicles by the description of the ferry.</summary>
    private readonly SortedDictionary<string, SortedSet<int>> _passengers = new(StringComparer.Ordinal);

    public IReadOnlyList<string> Advice =>
    [
        .. from ferry in _passengers
           let vehicles = string.Join(", ", ferry.Value.Select(vehicle => plan.Fleet[vehicle].Name))
           select $"{vehicles} {(ferry.Value.Count == 1 ? "takes" : "take")} {ferry.Key}. No wait for it is planned, "
               + "so check its timetable; --set 'travel.speeds={ferry: 0km/h}' plans without ferries.",
    ];

    /// <summary>Whether any vehicle of a plan could take one.</summary>
    public static bool ArePossible(FleetPlan plan) => plan.Fleet.Select(vehicle => StreetTravel.Of(vehicle.Roads))
        .Distinct().Any(streets => streets?.Table.Network.HasFerries == true);

    public void OnEvent(in EventRecord record)
    {
        if (record.Event is not LegDriven leg)
        {
            return;
        }

        int vehicle = FleetDirectory.IndexOf(record.Agent);
        StreetWay? way = StreetTravel.WayOf(plan.Fleet[vehicle], leg.From, leg.To, leg.Millimetres);
        foreach (string ferry in way?.Ferries.Select(Describe) ?? [])
        {
            _passengers.TryAdd(ferry, []);
            _passengers[ferry].Add(vehicle);
        }
    }

    public void Report(MetricSet metrics)
    {
    }

    private static string Describe(StreetEdge ferry)
    {
        string name = ferry.Way.Name == "" ? "a ferry" : $"the ferry {ferry.Way.Name}";
        return ferry.Use.Crossing is { } seconds
            ? Invariant($"{name} ({seconds / 60:0.#} min)")
            : $"{name} (its time is estimated)";
    }
}
