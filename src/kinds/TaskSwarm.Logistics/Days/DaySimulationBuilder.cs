using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Days;

/// <summary>Builds the simulation of any random day of a scenario, without reading the scenario again.</summary>
/// <param name="scenario">The scenario.</param>
/// <param name="plan">The day as planned, without random delays.</param>
/// <param name="simulate">Creates the agents and readers for a day's plan.</param>
internal sealed class DaySimulationBuilder(
    ScenarioReading<LogisticsSections> scenario, FleetPlan plan, Func<FleetPlan, Simulation?> simulate) : IVaryingDays
{
    private readonly VariationSection _section = scenario.Sections.Variation;
    private readonly long _start = scenario.Sections.Planning.Micros;

    public string Variation => _section.InWords();

    public IReadOnlyList<VehicleSpec> Fleet => plan.Fleet;

    public LogisticsSections Sections => scenario.Sections;

    /// <summary>The number of vehicles; a vehicle that works several shifts counts once.</summary>
    public int Vehicles => Sections.Vehicles!.Sum(group => group.Count);

    /// <inheritdoc cref="LogisticsSections.DepotOfLoads"/>
    public Vec3 DepotOfLoads => Sections.DepotOfLoads(Fleet.Select(vehicle => vehicle.Depot));

    /// <summary>Whether vehicles bid only because the scenario sets no rule, so that a caller may switch to central
    /// planning.</summary>
    public bool BidsByDefault => plan.Router is null && new FleetStrategy(scenario).BidsByDefault;

    /// <summary>The reasons why no fleet size can meet the service level on this scenario's sample days.</summary>
    public LateOrderDiagnosis Limits => new(
        BidsByDefault ? plan with { Reauction = plan.Reauction with { IsCentral = true } } : plan, _section,
        scenario.HasPeers);

    /// <summary>A hash for each part of the scenario that does not depend on the fleet: orders, variation, roads and
    /// traffic. Scenarios with equal hashes have the same random days.</summary>
    public IEnumerable<(string Section, ulong Hash)> Conditions =>
    [
        ("orders", HashOf(Sections.AllRequests!.Select(TextOf).Concat(Sections.Cancelled.Select(name => name.Value)))),
        ("variation", HashOf([$"{_section with { Day = 0, OnTime = 0 }}"])),
        ("use of streets or matrices", Sections is { HasRoads: true, Arrivals: null, Date: null } ? 1UL : 0),
        ("traffic", HashOf(Sections.Traffic.Where(jam => jam.Vehicles is null).Select(TextOf))),
    ];

    /// <summary>For each order that is loaded in a depot, the depot's location; null if every depot has the goods.
    /// </summary>
    public Dictionary<string, Vec3?> PlacesOfLoads()
    {
        var depots = Sections.Depots!.ToDictionary(depot => depot.Key, depot => (Vec3?)depot.Value);
        Vec3 usual = DepotOfLoads;
        return Sections.Requests!.Where(order => order is { Pickup: null, IsVisit: false }).ToDictionary(
            order => order.Name.Value,
            order => order.Depot is { } named ? depots.GetValueOrDefault(named.Value) : usual);
    }

    /// <summary>The name of the depot in which all loads lie although some vehicles start elsewhere; else null.
    /// </summary>
    public string? OnlyDepotWithLoads() =>
        PlacesOfLoads().Values.Distinct().ToArray() is [{ } place] && Fleet.Any(vehicle => vehicle.Depot != place)
            ? Sections.Depots!.First(depot => depot.Value == place).Key
            : null;

    /// <summary>Builds the simulation for a day's seed, where 0 is the day as planned. Null if problems were reported.
    /// </summary>
    public Simulation? Simulate(int day)
    {
        RandomDayDisruptions? drawn = day == 0 ? null : Draw(day);
        return simulate(drawn?.Apply() ?? plan) is not { } made ? null : made with
        {
            Days = this,
            FailureNoticedWithin =
                plan.Kept is { IsAsIs: true, Times.IsBinding: true } ? null : made.FailureNoticedWithin,
            Faults = drawn is null
                ? made.Faults
                : [.. made.Faults.SelectMany(fault => drawn.Paired(fault, made.End)), .. drawn.Breakdowns],
            Briefing = drawn is null ? made.Briefing : drawn.Briefing,
        };
    }

    public Simulation On(int day) => Simulate(day)!;

    public ILookup<DelayCause, string> MishapsOn(int day) => Draw(day).Mishaps;

    public ISlackPlanner PlannerFor(double chance) => new SlackPlanner(scenario, plan, On(0), chance);

    private static ulong HashOf(IEnumerable<string> items) =>
        StableHash.Of(string.Join('\n', items.Order(StringComparer.Ordinal)));

    /// <summary>The text of an order for hashing. It omits the load's depot, since compared scenarios may differ in
    /// their depots.</summary>
    private string TextOf(RequestDeclaration order) => Invariant(
        $"{order.Name.Value} {order.Release} {TextOf(order.Pickup)} {TextOf(order.Delivery)} ")
        + string.Join(' ', (order.Load?.Value ?? []).Select(amount => amount.Value).Order());

    private string TextOf(SiteDeclaration? site) =>
        Invariant($"{site?.At} {site?.Service} {TextOf(site?.Window)} {HashOf((site?.Windows ?? []).Select(TextOf))}");

    private string TextOf(JamDeclaration jam) => Invariant($"{TextOf(jam.During)} {jam.Factor} {jam.Area}");

    /// <summary>The text of a time window for hashing. In a one-day scenario only the clock time counts, so 02:00
    /// equals a night shift's 26:00.</summary>
    private string TextOf(DayWindow? window) => window is not null && Sections.Days == 1
        ? Invariant($"{window.From.Micros % TimeSpan.MicrosecondsPerDay} {(window.To - window.From).Micros}")
        : $"{window}";

    private RandomDayDisruptions Draw(int day) =>
        new(_section with { Day = day }, plan, _start) { PairsFleets = Sections.SampleDay > 0 };
}
