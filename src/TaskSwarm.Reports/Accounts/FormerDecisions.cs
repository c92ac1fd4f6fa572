using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Accounts;

/// <summary>Reconstructs the decisions of supervisors in runs that were stored before <see cref="SupervisorDecided"/>.
/// A crash has the directive of the agent's own supervisor, and the agents that go down with a squad name it.</summary>
internal sealed class FormerDecisions(Simulation simulation, Outages outages)
{
    /// <summary>Crashes whose end the scenario states, so that no supervisor is asked.</summary>
    private readonly HashSet<(AgentId, SimTime)> _scripted =
    [
        .. simulation.Faults.OfType<Fault.Crash>().Where(crash => crash.Permanent || crash.RepairAfter is not null)
            .Select(crash => (crash.Agent, crash.At)),
    ];

    private readonly HashSet<(SimTime, ReasonData?)> _causes =
        [.. outages.All.Select(one => (one.Outage.From, one.Outage.Cause.Data))];

    /// <summary>The decisions in order of their failures; none for a run that has recorded its own.</summary>
    public static IEnumerable<SupervisionStep> Of(Simulation simulation, Outages outages)
    {
        var former = new FormerDecisions(simulation, outages);
        return outages.All.Where(one => IsFormer(one.Outage) && former.IsSupervised(one.Agent, one.Outage))
            .OrderBy(one => one.Outage.From).SelectMany(one => former.Follow(one.Agent, one.Outage));
    }

    /// <summary>Causes were stored as sentences for as long as decisions were not stored.</summary>
    private static bool IsFormer(Outage outage) => FormerRecord.Of(outage.Start)?.Fields is [{ Value: string }, ..];

    private bool IsSupervised(AgentId agent, Outage outage)
    {
        if (outage is not { IsVacancy: false, Start: AgentCrashed crash } || agent.Index >= simulation.Agents.Count
            || crash.Cause.Data is CrashCause.RandomFailure or CrashCause.SquadRestart or CrashCause.SquadStop
            || _scripted.Contains((agent, outage.From)))
        {
            return false;
        }

        // A kind, or the policy for errors, may stop an agent without asking its supervisor.
        SquadSpec squad = AncestryOf(agent).First();
        return crash.Directive == SupervisionDirective.Escalate
            || (PlaceholderSimulation.KnowsPolicyOf(squad)
                && (squad.Policy.HasDecider || crash.Directive == squad.Policy.Directive
                    || crash.Cause.Data is CrashCause.AtRestartLimit));
    }

    private IEnumerable<SupervisionStep> Follow(AgentId agent, Outage outage)
    {
        SquadSpec[] ancestry = [.. AncestryOf(agent)];
        SupervisionDirective directive = ((AgentCrashed)outage.Start).Directive;
        yield return new(
            outage.From, agent, new(ancestry[0].Name, directive, false, ancestry[0].Policy.RuleOf(directive)));

        SimTime at = outage.From + simulation.Network.Lookahead;
        bool isWitnessed = ancestry.Any(squad => Witnessed(squad, at) is not null);
        foreach (SquadSpec squad in ancestry.TakeWhile(_ => directive == SupervisionDirective.Escalate))
        {
            // If the decision has taken no other agent down, the fate of this one tells.
            SupervisionPolicy policy = squad.OnEscalation;
            bool escalates = isWitnessed ? policy.MayEscalate : policy.Directive == SupervisionDirective.Escalate;
            SupervisionDirective fate = outage.IsFinal ? SupervisionDirective.Stop : SupervisionDirective.Restart;
            directive = Witnessed(squad, at) ?? (escalates ? SupervisionDirective.Escalate : fate);
            yield return new(at, agent, new(squad.Name, directive, true, policy.RuleOf(directive)));
        }
    }

    private SupervisionDirective? Witnessed(SquadSpec squad, SimTime at)
    {
        if (_causes.Contains((at, new CrashCause.SquadStop(squad.Name))))
        {
            return SupervisionDirective.Stop;
        }

        return _causes.Contains((at, new CrashCause.SquadRestart(squad.Name))) ? SupervisionDirective.Restart : null;
    }

    private IEnumerable<SquadSpec> AncestryOf(AgentId agent) => Sequences.Reachable(
        simulation.Squads.Where(squad => squad.Name == simulation.Agents[agent.Index].Squad),
        squad => simulation.Squads.Where(parent => parent.Name == squad.Parent));
}
