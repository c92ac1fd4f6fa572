using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>The global view by which a supervisor chooses a leader's successor. It reads only the scenario and the
/// published world, which are the same in every region and on every node.</summary>
internal sealed class Succession(Simulation simulation, WorldView world)
{
    private readonly ILookup<AgentId, Fault.Silence> _silences =
        simulation.Faults.OfType<Fault.Silence>().ToLookup(static silence => silence.Agent);

    /// <summary>The failover settings of a leader; null if it is never replaced.</summary>
    public Role? RoleOf(AgentId leader) => simulation.Roles.GetValueOrDefault(leader);

    /// <summary>Whether an agent's own machine is up, as far as the supervisor knows.</summary>
    public bool IsUp(AgentId agent) =>
        !world.HasLeft(agent) && world.DownSince(agent) == SimTime.Never && world.Table.HolderOf(agent) == agent;

    public bool IsSilent(AgentId agent, SimTime from, SimTime until) =>
        _silences.Count > 0 && SilencesOf(agent, from, until).Any();

    /// <summary>Whether any agent is left that could hold a role, now or after its repair.</summary>
    public bool HasCandidates(AgentId leader) => Machines(leader).Any(agent => !world.HasLeft(agent));

    /// <summary>The next holder: the first candidate that reaches a majority of the agents, or else the first candidate
    /// that is up; null if none is up.</summary>
    /// <param name="leader">The leader to be replaced.</param>
    /// <param name="isOwnUp">Whether the leader's own machine is up; it is then the first candidate.</param>
    /// <param name="now">The instant of the decision.</param>
    public AgentId? Choose(AgentId leader, bool isOwnUp, SimTime now) => WithMajority(leader, isOwnUp, now)
        ?? InOrder(leader, isOwnUp).Select(static agent => (AgentId?)agent).FirstOrDefault();

    /// <summary>Whether a holder has been cut off from more than half of the agents that are up, throughout the
    /// interval from <paramref name="from"/> to <paramref name="now"/>.</summary>
    public bool IsInMinority(AgentId leader, AgentId holder, SimTime from, SimTime now) =>
        MajorityMargin(leader, holder, from, now) < 0;

    /// <summary>The start of the latest network cut, or silence of the agent, that has lasted from
    /// <paramref name="from"/> to <paramref name="now"/>; null if there is none.</summary>
    public SimTime? DisconnectedSince(AgentId agent, SimTime from, SimTime now) =>
        simulation.Network.Cuts.Count + _silences.Count == 0 ? null : Lasting(from, now)
            .Select(static cut => (SimTime?)cut.From)
            .Concat(SilencesOf(agent, from, now).Select(static silence => (SimTime?)silence.At)).Max();

    /// <summary>
    /// The first candidate, in the order of succession, that reaches more than half of the agents; null if none does.
    /// </summary>
    public AgentId? WithMajority(AgentId leader, bool isOwnUp, SimTime now)
    {
        // Candidates on the same side of every cut reach the same agents, so only one of each such group is tried.
        LinkCut[] cuts = [.. Lasting(now, now)];
        string SidesOf(AgentId agent) => string.Concat(cuts.Select(cut =>
        {
            if (cut.SideA.Contains(agent))
            {
                return 'a';
            }

            return cut.SideB?.Contains(agent) == true ? 'b' : '-';
        }));
        return InOrder(leader, isOwnUp).Where(agent => !IsSilent(agent, now, now)).DistinctBy(SidesOf)
            .Where(agent => MajorityMargin(leader, agent, now, now) > 0).Select(static agent => (AgentId?)agent)
            .FirstOrDefault();
    }

    /// <summary>Among the agents that are up, the number that a holder can reach minus the number that it has been cut
    /// off from since <paramref name="from"/>. Positive means a majority.</summary>
    private int MajorityMargin(AgentId leader, AgentId holder, SimTime from, SimTime now)
    {
        LinkCut[] cuts = [.. Lasting(from, now)];
        bool isSilent = IsSilent(holder, from, now);
        bool IsCutOff(AgentId agent) =>
            Array.Exists(cuts, cut => cut.Stops(holder, agent, now) || cut.Stops(agent, holder, now));
        return Machines(leader).Where(IsUp).Sum(agent =>
            agent == holder || !(isSilent || IsCutOff(agent)) ? 1 : -1);
    }

    private IEnumerable<Fault.Silence> SilencesOf(AgentId agent, SimTime from, SimTime until) =>
        _silences[agent].Where(silence => silence.At <= from && until < silence.Until);

    private IEnumerable<LinkCut> Lasting(SimTime from, SimTime now) =>
        simulation.Network.Cuts.Where(cut => cut.From <= from && now < cut.Until);

    private IEnumerable<AgentId> InOrder(AgentId leader, bool isOwnUp) => (isOwnUp ? [leader] : (AgentId[])[])
        .Concat((RoleOf(leader)?.Preferred ?? []).Where(agent => IsMachine(leader, agent)).Concat(Machines(leader))
            .Where(IsUp));

    private IEnumerable<AgentId> Machines(AgentId leader) => Enumerable.Range(0, simulation.Agents.Count)
        .Select(static number => new AgentId(number)).Where(agent => IsMachine(leader, agent));

    /// <summary>Whether an agent has a machine that could hold the leader's role. Another leader that has failed over
    /// has none: it is up, but its own machine is not.</summary>
    private bool IsMachine(AgentId leader, AgentId agent) =>
        agent != leader && !simulation.Agents[agent.Index].IsEnvironment && world.Table.HolderOf(agent) == agent;
}
