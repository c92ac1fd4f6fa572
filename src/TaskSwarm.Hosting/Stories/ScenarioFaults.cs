using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Hosting.Stories;

/// <summary>Tells the faults of a scenario that emit no event. Without them, a suspicion would have no cause.</summary>
internal static class ScenarioFaults
{
    public static IEnumerable<ToldEvent> Of(SentenceWriter writer)
    {
        Simulation simulation = writer.Simulation;
        IEnumerable<FaultPeriod> cuts = simulation.Network.Cuts.Where(static cut => cut.SideA.Count > 0)
            .Select(static cut => new FaultPeriod(nameof(LinkCut), cut.SideA.Min(), cut.From, cut.Until, Cut(cut)));
        IEnumerable<FaultPeriod> faults = simulation.Faults.Select(PeriodOf).OfType<FaultPeriod>();
        return
            from period in faults.Concat(cuts).Concat(Maintenance(simulation))
            orderby period.From
            let parts = writer.PartsOf($"{period.What} {End(period.Until)}")
            select new ToldEvent(period.From, period.Agent, period.Name, EventImportance.Failure, parts)
            {
                Until = period.Until,
            };
    }

    private static FaultPeriod? PeriodOf(Fault fault) => fault switch
    {
        Fault.Silence f => new(nameof(Fault.Silence), f.Agent, f.At, f.Until, $"{f.Agent} is silent"),
        Fault.SlowDown f => new(
            nameof(Fault.SlowDown), f.Agent, f.At, f.Until, $"{f.Agent} works at {100 * f.Factor} % of its speed"),
        Fault.Lie f => new(nameof(Fault.Lie), f.Agent, f.At, f.Until, $"{f.Agent} bids {f.Factor} times its true cost"),
        _ => null,
    };

    private static IEnumerable<FaultPeriod> Maintenance(Simulation simulation) =>
        from index in Enumerable.Range(0, simulation.Agents.Count)
        let agent = new AgentId(index)
        from absence in simulation.Facts?.Absences(agent, SimTime.Zero, simulation.End) ?? []
        where absence.Use == TimeUse.Repair
        select new FaultPeriod(nameof(Maintenance), agent, absence.From, absence.Until, $"{agent} is in maintenance");

    private static FormattableString End(SimTime until) =>
        until == SimTime.Never ? $"for good" : (FormattableString)$"until {until}";

    private static FormattableString Cut(LinkCut cut)
    {
        AgentId[] side = [.. cut.SideA.Order()];
        object others = cut.SideB is null ? "the others" : cut.SideB.Order().ToArray();
        return side switch
        {
            _ when cut.IsOneWay => $"{side} cannot send to {others}",
            [AgentId one] => $"{one} is cut off from {others}",
            _ => (FormattableString)$"{side} are cut off from {others}",
        };
    }

    private sealed record FaultPeriod(
        string Name, AgentId Agent, SimTime From, SimTime Until, FormattableString What);
}
