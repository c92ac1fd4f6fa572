namespace TaskSwarm.Scenarios.Format.Sections;

internal enum SuccessionRule
{
    /// <summary>A standby takes over, or else another agent.</summary>
    Auto,

    /// <summary>Nobody takes over.</summary>
    None,
}

/// <summary>Decides who succeeds the leaders of a scenario.</summary>
internal static class RolePlan
{
    /// <summary>The role of each leader that is succeeded: by the declared standbys, the other leaders, the members of
    /// its squad, and then anybody. A holder is succeeded once it has been missed for the timeout. Unknown standbys are
    /// reported.</summary>
    public static IReadOnlyDictionary<AgentId, Role> Of(
        IReadOnlyList<AgentBlueprint> agents, CommonSections common, Roster roster, SimDuration timeout)
    {
        IEnumerable<AgentId> Agents(Func<AgentBlueprint, bool> which) =>
            agents.Index().Where(agent => which(agent.Item)).Select(static agent => new AgentId(agent.Index));
        AgentId[] Standbys(SupervisionSection? section) =>
            [.. (section?.Standby ?? []).SelectMany(name => roster.Find([name]).Order())];

        AgentId[] leaders = [.. Agents(static agent => agent.IsLeader)];
        AgentId[] standbys = Standbys(common.Supervision);
        var squads = common.Squads.DistinctBy(static squad => squad.Name.Value).ToDictionary(
            static squad => squad.Name.Value, squad => (squad.Supervision, Standbys: Standbys(squad.Supervision)));
        var roles = new Dictionary<AgentId, Role>();
        foreach (IGrouping<string, AgentId> squad in leaders.GroupBy(leader => agents[leader.Index].Squad))
        {
            (SupervisionSection? own, AgentId[]? ownStandbys) = squads.GetValueOrDefault(squad.Key);
            if ((own?.Succession ?? common.Supervision.Succession) != SuccessionRule.None)
            {
                IEnumerable<AgentId> members = squads.Count == 0 ? [] : Agents(agent => agent.Squad == squad.Key);
                var role = new Role([.. ownStandbys ?? [], .. standbys, .. leaders, .. members], timeout);
                squad.ToList().ForEach(leader => roles.Add(leader, role));
            }
        }

        return roles;
    }
}
