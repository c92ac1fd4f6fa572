using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Logistics.Days;

/// <summary>Makes any day of a scenario that has been read once.</summary>
/// <param name="scenario">The scenario.</param>
/// <param name="plan">Its day as planned.</param>
/// <param name="simulate">Makes the agents and readers of a day.</param>
internal sealed class FleetDays(
    ScenarioReading<LogisticsSections> scenario, FleetPlan plan, Func<FleetPlan, Simulation?> simulate) : IVaryingDays
{
    private readonly VariationSection _section = scenario.Sections.Variation;
    private readonly long _start = scenario.Sections.Planning.Micros;

    public string Variation => _section.InWords();

    public IReadOnlyList<VehicleSpec> Fleet => plan.Fleet;

    /// <summary>Null if problems were reported.</summary>
    public Simulation? Simulate(int day)
    {
        DrawnDay? drawn = day == 0 ? null : Draw(day);
        return simulate(drawn?.Apply() ?? plan) is not { } made ? null : made with
        {
            Days = this,
            FailureNoticedWithin =
                plan.Kept is { IsAsIs: true, Times.IsBinding: true } ? null : made.FailureNoticedWithin,
            Faults = [.. made.Faults, .. drawn?.Breakdowns ?? []],
            Briefing = drawn is null ? made.Briefing : drawn.Briefing,
        };
    }

    public Simulation On(int day) => Simulate(day)!;

    public ILookup<DelayCause, string> MishapsOn(int day) => Draw(day).Mishaps;

    public ISlackPlanner PlannerFor(double chance) => new SlackPlanner(scenario, plan, On(0), chance);

    private DrawnDay Draw(int day) => new(_section with { Day = day }, plan, _start);
}
