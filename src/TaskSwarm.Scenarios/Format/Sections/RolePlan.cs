using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Scenarios.Format.Sections;

internal enum SuccessionRule
{
    /// <summary>The agents elect a successor by messages.</summary>
    Election,

    /// <summary>The supervisor, who knows which agents are up and which links are cut, names one.</summary>
    Ideal,

    /// <summary>Nobody takes over.</summary>
    None,

    /// <summary>The default, which is an election.</summary>
    Auto,
}

/// <summary>Decides who succeeds the leaders of a scenario.</summary>
/// <param name="agents">The agents, in their squads.</param>
/// <param name="common">The scenario's common sections.</param>
/// <param name="roster">Reports unknown standbys and journals.</param>
/// <param name="options">A leader is missed after a lease.</param>
/// <param name="talkTime">The longest delay of a message.</param>
internal sealed class RolePlan(
    IReadOnlyList<AgentBlueprint> agents, CommonSections common, Roster roster, ContractNetOptions options,
    SimDuration talkTime)
{
    /// <summary>How many other leaders vote for each. If all did, the cost of watching would grow with their square.
    /// </summary>
    private const int VotingLeaders = 2;

    private readonly AgentId[] _leaders =
        [.. agents.Index().Where(static a => a.Item.IsLeader).Select(static a => new AgentId(a.Index))];

    /// <summary>The role of each leader that is succeeded: by the declared standbys, the other leaders, the members of
    /// its squad, and then anybody.</summary>
    public IReadOnlyDictionary<AgentId, Role> Roles()
    {
        AgentId[] standbys = StandbysOf(common.Supervision);
        AgentId? journal = JournalOf(common.Supervision);
        var squads = common.Squads.DistinctBy(static squad => squad.Name.Value).ToDictionary(
            static squad => squad.Name.Value,
            squad => (squad.Supervision, Standbys: StandbysOf(squad.Supervision), JournalOf(squad.Supervision)));
        var roles = new Dictionary<AgentId, Role>();
        foreach (IGrouping<string, AgentId> squad in _leaders.GroupBy(leader => agents[leader.Index].Squad))
        {
            (SupervisionSection? own, AgentId[]? ownStandbys, AgentId? ownJournal) =
                squads.GetValueOrDefault(squad.Key);
            SuccessionRule? rule = own?.Succession ?? common.Supervision.Succession;
            if (rule == SuccessionRule.None)
            {
                continue;
            }

            AgentId[] first = [.. ownStandbys ?? [], .. standbys];
            IEnumerable<AgentId> members = squads.Count == 0 ? [] : Agents(agent => agent.Squad == squad.Key);
            var role = new Role([.. first, .. _leaders, .. members], options.Lease);
            foreach (AgentId leader in squad)
            {
                roles[leader] = rule == SuccessionRule.Ideal
                    ? role
                    : role with { Protocol = ElectionOf(leader, first, ownJournal ?? journal ?? leader) };
            }
        }

        return roles;
    }

    private Election ElectionOf(AgentId leader, AgentId[] standbys, AgentId journal)
    {
        // Squads with a leader of their own, such as other districts, have no say.
        string squad = agents[leader.Index].Squad;
        HashSet<string> led = [.. _leaders.Select(other => agents[other.Index].Squad)];
        IEnumerable<AgentId> nextLeaders = _leaders.Where(other => other.Index > leader.Index)
            .Concat(_leaders.Where(other => other.Index < leader.Index)).Take(VotingLeaders);
        AgentId[] voters =
        [
            .. standbys.Concat(nextLeaders).Concat(Agents(agent => agent.Squad == squad && !agent.IsLeader))
                .Concat(Agents(agent => !led.Contains(agent.Squad)))
                .Where(voter => voter != leader).Distinct().Take(Election.MaxVoters),
        ];
        SimDuration roundTrip = talkTime * 2;
        SimDuration pause = options.ReplyWithin > roundTrip ? options.ReplyWithin : roundTrip * 2;
        return new Election(leader, voters, journal, options.Heartbeat, options.HolderLease, pause, roundTrip);
    }

    private IEnumerable<AgentId> Agents(Func<AgentBlueprint, bool> which) => agents.Index()
        .Where(agent => !agent.Item.IsEnvironment && which(agent.Item))
        .Select(static agent => new AgentId(agent.Index));

    private AgentId[] StandbysOf(SupervisionSection? section) =>
        [.. (section?.Standby ?? []).SelectMany(name => roster.Find([name]).Order())];

    private AgentId? JournalOf(SupervisionSection? section) =>
        section?.Journal is { } name ? roster.Find([name]).Select(static id => (AgentId?)id).Min() : null;
}
