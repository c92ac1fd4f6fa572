using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>
/// What a supervisor knows when it decides who holds a role. It reads only the scenario and the published world, which
/// are the same in every region and on every node.
/// </summary>
internal sealed class Succession(Simulation simulation, WorldView world)
{
    private readonly ILookup<AgentId, Fault.Silence> _silences =
        simulation.Faults.OfType<Fault.Silence>().ToLookup(static silence => silence.Agent);

    /// <summary>The role of a leader; null if nobody takes it over.</summary>
    public Role? RoleOf(AgentId leader) => simulation.Roles.GetValueOrDefault(leader);

    /// <summary>Whether an agent's own machine is up, as far as the supervisor knows.</summary>
    public bool IsUp(AgentId agent) =>
        !world.HasLeft(agent) && world.DownSince(agent) == SimTime.Never && world.Table.HolderOf(agent) == agent;

    public bool IsSilent(AgentId agent, SimTime from, SimTime until) =>
        _silences.Count > 0 && SilencesOf(agent, from, until).Any();

    /// <summary>Whether any agent is left that could hold a role, now or after its repair.</summary>
    public bool HasCandidates(AgentId leader) => Machines(leader).Any(agent => !world.HasLeft(agent));

    /// <summary>The first in the order of succession that reaches most agents, else the first that is up; null if none
    /// is up.</summary>
    /// <param name="leader">Whose role it is.</param>
    /// <param name="isOwnUp">Whether the leader's own machine is up; it comes first.</param>
    /// <param name="now">The instant of the decision.</param>
    public AgentId? Choose(AgentId leader, bool isOwnUp, SimTime now) => WithMajority(leader, isOwnUp, now)
        ?? InOrder(leader, isOwnUp).Select(static agent => (AgentId?)agent).FirstOrDefault();

    /// <summary>Whether a holder has been cut off for some time, so that it reaches fewer than half of the agents.
    /// </summary>
    public bool IsInMinority(AgentId leader, AgentId holder, SimTime from, SimTime now) =>
        Reach(leader, holder, from, now) < 0;

    /// <summary>The beginning of the latest cut, or silence of an agent, that has lasted for some time; null if there
    /// is none.</summary>
    public SimTime? HinderedSince(AgentId agent, SimTime from, SimTime now) =>
        simulation.Network.Cuts.Count + _silences.Count == 0 ? null : Lasting(from, now)
            .Select(static cut => (SimTime?)cut.From)
            .Concat(SilencesOf(agent, from, now).Select(static silence => (SimTime?)silence.At)).Max();

    /// <summary>The first in the order of succession that reaches more than half of the agents; null if none does.
    /// </summary>
    public AgentId? WithMajority(AgentId leader, bool isOwnUp, SimTime now)
    {
        // Agents on the same sides of all cuts reach the same others, so one of them is tried.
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
            .Where(agent => Reach(leader, agent, now, now) > 0).Select(static agent => (AgentId?)agent)
            .FirstOrDefault();
    }

    /// <summary>How many more of the agents that are up a holder has reached for some time than it has not.</summary>
    private int Reach(AgentId leader, AgentId holder, SimTime from, SimTime now)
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

    /// <summary>Another leader whose role has moved is up, but its machine is not.</summary>
    private bool IsMachine(AgentId leader, AgentId agent) =>
        agent != leader && !simulation.Agents[agent.Index].IsEnvironment && world.Table.HolderOf(agent) == agent;
}
