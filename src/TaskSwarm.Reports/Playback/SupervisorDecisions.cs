using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;

namespace TaskSwarm.Reports.Playback;

/// <summary>A failure that has come before supervisors. The types in this file are those of <c>failures.ts</c>: times
/// are seconds.</summary>
/// <param name="Agent">Who has failed.</param>
/// <param name="At">When.</param>
/// <param name="Until">When it was up again; null for never.</param>
/// <param name="Cause">Empty for a crash in the scenario.</param>
/// <param name="Decisions">From the agent's own supervisor upwards.</param>
/// <param name="Struck">The other agents that the last decision has taken down.</param>
internal sealed record PlaybackFailure(
    int Agent, double At, double? Until, string Cause, IReadOnlyList<PlaybackDecision> Decisions,
    IReadOnlyList<int> Struck);

/// <summary>What the supervisor of a squad has decided.</summary>
/// <param name="Squad">The squad's number.</param>
/// <param name="Directive">A <see cref="SupervisionDirective"/> in lower case.</param>
/// <param name="IsForSquad">Whether it concerns the whole squad; otherwise only the member that has failed.</param>
/// <param name="Limit">The limit of restarts that was reached, such as <c>1 restart within 10 min</c>; or empty.
/// </param>
internal sealed record PlaybackDecision(int Squad, string Directive, bool IsForSquad, string Limit);

/// <summary>Gives the page the recorded decisions of supervisors, grouped by failure.</summary>
internal sealed class SupervisorDecisions(Simulation simulation, RunAccount account)
{
    private readonly Dictionary<string, int> _squads =
        simulation.Squads.Index().ToDictionary(s => s.Item.Name, s => s.Index, StringComparer.Ordinal);

    private readonly ILookup<(SimTime From, ReasonData? Cause), int> _struck =
        account.Outages.All.ToLookup(one => (one.Outage.From, one.Outage.Cause.Data), one => one.Agent.Index);

    /// <summary>The first failures, in order of time.</summary>
    public List<PlaybackFailure> Take(int limit)
    {
        List<List<SupervisionStep>> failures = [];
        Dictionary<AgentId, List<SupervisionStep>> latest = [];
        foreach (SupervisionStep decision in account.Decisions.Where(one => one.Failed.Index < simulation.Agents.Count))
        {
            if (!decision.Made.IsForSquad)
            {
                failures.Add(latest[decision.Failed] = []);
            }

            latest[decision.Failed].Add(decision);
        }

        return [.. failures.Select(FailureOf).OfType<PlaybackFailure>().Take(limit)];
    }

    private PlaybackFailure? FailureOf(List<SupervisionStep> decisions)
    {
        (SimTime at, AgentId agent, _) = decisions[0];
        if (account.Outages.Within(agent, at, at) is not Outage outage)
        {
            return null;
        }

        // The first decision names the limit of restarts already.
        string cause = SimTimeFormatter.Of(simulation).CauseOf(CrashCause.Origin(outage.Cause));
        return new PlaybackFailure(
            agent.Index, at.Seconds, outage.Until == SimTime.Never ? null : outage.Until.Seconds, cause,
            [.. decisions.Select(decision => Shown(decision.Made))], [.. StruckBy(decisions[^1])]);
    }

    private IEnumerable<int> StruckBy(SupervisionStep last) => last.Made switch
    {
        { IsForSquad: false } or { Directive: SupervisionDirective.Escalate } => [],
        { Directive: SupervisionDirective.Stop } => _struck[(last.At, new CrashCause.SquadStop(last.Made.Squad))],
        _ => _struck[(last.At, new CrashCause.SquadRestart(last.Made.Squad))],
    };

    private PlaybackDecision Shown(SupervisorDecided decided)
    {
        int number = _squads[decided.Squad];
        SquadSpec squad = simulation.Squads[number];
        SupervisionPolicy policy = decided.IsForSquad ? squad.OnEscalation : squad.Policy;
        string limit = decided.Rule == SupervisionRule.RestartLimit && PlaceholderSimulation.KnowsPolicyOf(squad)
            ? $"{Readable.Of(policy.MaxRestarts, "restart")} within {Readable.Span(policy.Within.Seconds)}"
            : "";
        return new PlaybackDecision(number, decided.Directive.Word(), decided.IsForSquad, limit);
    }
}
