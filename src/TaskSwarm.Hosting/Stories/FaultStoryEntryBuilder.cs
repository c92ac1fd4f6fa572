using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Hosting.Stories;

/// <summary>The exported fields of a scenario fault that emits no event.</summary>
/// <param name="Until">The end of the fault (exclusive).</param>
/// <param name="Agents">The affected agents; for a network cut, the agents on one side.</param>
/// <param name="Others">The other side of a cut; null for all other agents, and for other faults.</param>
/// <param name="IsOneWay">Whether a cut blocks only the messages sent by <c>Agents</c>; null for other faults.</param>
/// <param name="Factor">The multiplier of the agent's speed or bids; null for other faults.</param>
internal sealed record ExportedFaultFields(
    SimTime Until, AgentId[] Agents, AgentId[]? Others = null, bool? IsOneWay = null, double? Factor = null);

/// <summary>Creates story entries for the scenario faults that emit no event, such as link cuts. Without these entries,
/// the story would show failure detections without a cause.</summary>
internal static class FaultStoryEntryBuilder
{
    public static IEnumerable<NarratedEvent> Of(SentenceValueFormatter writer)
    {
        Simulation simulation = writer.Simulation;
        IEnumerable<FaultPeriod> cuts = simulation.Network.Cuts.Where(static cut => cut.SideA.Count > 0).Select(Cut);
        IEnumerable<FaultPeriod> faults = simulation.Faults.Select(PeriodOf).OfType<FaultPeriod>();
        return
            from period in faults.Concat(cuts).Concat(Maintenance(simulation))
            orderby period.From
            let parts = writer.PartsOf($"{period.What} {End(period.Fields.Until)}")
            select new NarratedEvent(period.From, period.Fields.Agents[0], period.Name, EventImportance.Failure, parts)
            {
                Fault = period.Fields,
            };
    }

    private static FaultPeriod? PeriodOf(Fault fault) => fault switch
    {
        Fault.Silence f => new(nameof(Fault.Silence), f.At, new(f.Until, [f.Agent]), $"{f.Agent} is silent"),
        Fault.SlowDown f => new(
            nameof(Fault.SlowDown), f.At, new(f.Until, [f.Agent], Factor: f.Factor),
            $"{f.Agent} works at {100 * f.Factor} % of its speed"),
        Fault.Lie f => new(
            nameof(Fault.Lie), f.At, new(f.Until, [f.Agent], Factor: f.Factor),
            $"{f.Agent} bids {f.Factor} times its true cost"),
        Fault.GpsOutage f => new(nameof(Fault.GpsOutage), f.At, new(f.Until, [f.Agent]), $"{f.Agent} has no GPS"),
        _ => null,
    };

    private static IEnumerable<FaultPeriod> Maintenance(Simulation simulation) =>
        from index in Enumerable.Range(0, simulation.Agents.Count)
        let agent = new AgentId(index)
        from absence in simulation.Facts?.Absences(agent, SimTime.Zero, simulation.End) ?? []
        where absence.Use == TimeUse.Repair
        select new FaultPeriod(
            nameof(Maintenance), absence.From, new(absence.Until, [agent]), $"{agent} is in maintenance");

    private static FormattableString End(SimTime until) =>
        until == SimTime.Never ? $"for good" : (FormattableString)$"until {until}";

    private static FaultPeriod Cut(LinkCut cut)
    {
        AgentId[] side = [.. cut.SideA.Order()];
        var fields = new ExportedFaultFields(cut.Until, side, cut.SideB?.Order().ToArray(), cut.IsOneWay);
        object others = fields.Others ?? (object)"the others";
        FormattableString what = side switch
        {
            _ when cut.IsOneWay => $"{side} cannot send to {others}",
            [AgentId one] => $"{one} is cut off from {others}",
            _ => (FormattableString)$"{side} are cut off from {others}",
        };
        return new FaultPeriod(nameof(LinkCut), cut.From, fields, what);
    }

    private sealed record FaultPeriod(string Name, SimTime From, ExportedFaultFields Fields, FormattableString What);
}
