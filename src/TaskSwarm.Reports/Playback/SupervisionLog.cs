using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Accounts;

namespace TaskSwarm.Reports.Playback;

/// <summary>Cuts, leaders and supervisors. The types in this file are those of <c>mechanics.ts</c>: times are seconds,
/// and an end of null is never.</summary>
internal sealed record PlaybackMechanics(
    IReadOnlyList<PlaybackCut> Cuts, IReadOnlyList<PlaybackLead> Leads, IReadOnlyList<PlaybackSquad> Squads,
    IReadOnlyList<PlaybackCrash> Crashes);

/// <summary>Some agents are cut off from others; from all others if those are null.</summary>
internal sealed record PlaybackCut(double From, double? Until, int[] Side, int[]? Others, bool IsOneWay);

/// <summary>The machine of an agent holds the role of a leader, or the agent leads the group <c>Of</c>.</summary>
internal sealed record PlaybackLead(
    int Role, int Holder, int Term, double From, bool IsInterim, double? Until, string? Of);

/// <summary>What a supervisor does if a member fails, and if that is escalated; null if that is unknown.</summary>
internal sealed record PlaybackSquad(string? Parent, string? Directive, string? OnEscalation);

/// <summary>A crash of a machine. That of a leader may end with a successor for its role.</summary>
internal sealed record PlaybackCrash(
    int Agent, double At, double? Until, string Directive, string Cause, int? Successor);

/// <summary>Gives the page the cuts, leaders, supervisors and crashes of a run.</summary>
internal sealed class SupervisionLog(Simulation simulation)
{
    /// <summary>The cuts that begin up to a time. A silent agent is cut off in one direction.</summary>
    public static IEnumerable<LinkCut> CutsOf(Simulation simulation, SimTime until) => simulation.Faults
        .OfType<Fault.Silence>()
        .Select(mute => new LinkCut(mute.At, mute.Until, new HashSet<AgentId> { mute.Agent }) { IsOneWay = true })
        .Concat(simulation.Network.Cuts).Where(cut => cut.From <= until);

    /// <summary>When the network fails. The cuts of one partition count once.</summary>
    public static IEnumerable<SimTime> FaultsOf(Simulation simulation, SimTime until) =>
        CutsOf(simulation, until).DistinctBy(cut => (cut.From, cut.Until)).Select(cut => cut.From);

    public PlaybackMechanics Take(RunAccount account, SimTime now, int limit) => new(
        [
            .. CutsOf(simulation, now).Take(limit).Select(cut => new PlaybackCut(
                cut.From.Seconds, EndOf(cut.Until), Numbers(cut.SideA), cut.SideB is null ? null : Numbers(cut.SideB),
                cut.IsOneWay)),
        ],
        [
            .. account.Leaders.All.Take(limit).Select(term => new PlaybackLead(
                term.Role.Index, term.Holder.Index, term.Term, term.From.Seconds, term.IsInterim, EndOf(term.Until),
                term.Group)),
        ],
        [.. simulation.Squads.Select(SquadOf)],
        [
            .. account.Outages.All.Where(one => one.Outage is { Start: AgentCrashed, IsVacancy: false })
                .OrderBy(one => one.Outage.From).Take(limit).Select(one => CrashOf(one.Agent, one.Outage)),
        ]);

    private static PlaybackSquad SquadOf(SquadSpec squad) => PlaceholderSimulation.KnowsPolicyOf(squad)
        ? new(squad.Parent, WordOf(squad.Policy), WordOf(squad.OnEscalation))
        : new(squad.Parent, null, null);

    private static string WordOf(SupervisionPolicy policy) => policy switch
    {
        { HasDecider: true } => "decider",
        { EscalatesAtLimit: true } => "restartThenEscalate",
        _ => policy.Directive.Word(),
    };

    private PlaybackCrash CrashOf(AgentId agent, Outage outage) => new(
        agent.Index, outage.From.Seconds, EndOf(outage.Until), ((AgentCrashed)outage.Start).Directive.Word(),
        SimTimeFormatter.Of(simulation).CauseOf(outage.Cause), outage.Successor?.Index);

    private static double? EndOf(SimTime until) => until == SimTime.Never ? null : until.Seconds;

    private static int[] Numbers(IEnumerable<AgentId> agents) => [.. agents.Select(agent => agent.Index).Order()];
}
