using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Hosting.Stories;

/// <summary>Tells the faults of a scenario that emit no event. Without them, a suspicion would have no cause.</summary>
internal static class ScenarioFaults
{
    public static IEnumerable<ToldEvent> Of(SentenceWriter writer)
    {
        ToldEvent Tell(object fault, SimTime at, AgentId agent, FormattableString what, SimTime until) => new(
            at, agent, fault.GetType().Name, EventImportance.Failure, writer.PartsOf($"{what} {End(until)}"))
        {
            Until = until,
        };
        IEnumerable<ToldEvent?> faults = writer.Simulation.Faults.Select(fault => fault switch
        {
            Fault.Silence f => Tell(f, f.At, f.Agent, $"{f.Agent} is silent", f.Until),
            Fault.SlowDown f => Tell(f, f.At, f.Agent, $"{f.Agent} works at {100 * f.Factor} % of its speed", f.Until),
            Fault.Lie f => Tell(f, f.At, f.Agent, $"{f.Agent} bids {f.Factor} times its true cost", f.Until),
            _ => null,
        });
        IEnumerable<ToldEvent> cuts = writer.Simulation.Network.Cuts.Where(static cut => cut.SideA.Count > 0)
            .Select(cut => Tell(cut, cut.From, cut.SideA.Min(), Cut(cut), cut.Until));
        return faults.OfType<ToldEvent>().Concat(cuts).Concat(Maintenance(writer)).OrderBy(static told => told.Time);
    }

    private static IEnumerable<ToldEvent> Maintenance(SentenceWriter writer) =>
        from index in Enumerable.Range(0, writer.Simulation.Agents.Count)
        let agent = new AgentId(index)
        from absence in writer.Simulation.Facts?.Absences(agent, SimTime.Zero, writer.Simulation.End) ?? []
        where absence.Use == TimeUse.Repair
        select new ToldEvent(
            absence.From, agent, nameof(Maintenance), EventImportance.Failure,
            writer.PartsOf($"{agent} is in maintenance {End(absence.Until)}"))
        {
            Until = absence.Until,
        };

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
}
