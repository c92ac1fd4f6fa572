using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Learning.Reinforcement;

namespace TaskSwarm.Policies;

/// <summary>
/// Collects the reports of all agents for an update. It is complete when every agent has reported, or when one reports
/// again, because reports of others were then lost.
/// </summary>
internal sealed class ExperienceCollector(int agents)
{
    private readonly SortedDictionary<int, ExperienceReported> _reports = [];
    private readonly SortedSet<int> _members = [];
    private readonly SortedSet<int> _finished = [];
    private long _episodes;

    /// <summary>The agents that have reported so far.</summary>
    public ImmutableArray<AgentId> Members => [.. _members.Select(member => new AgentId(member))];

    /// <summary>Adds a report, and calls the update whenever one is due.</summary>
    public void Add(AgentId agent, ExperienceReported report, Action update)
    {
        if (_reports.ContainsKey(agent.Index))
        {
            update();
        }

        _members.Add(agent.Index);
        _reports.Add(agent.Index, report);
        if (report.IsLast)
        {
            _finished.Add(agent.Index);
        }

        // Agents that have finished their episodes report no more.
        if (_reports.Count + _finished.Count(finished => !_reports.ContainsKey(finished)) >= agents)
        {
            update();
        }
    }

    /// <summary>Removes and returns all reports, in the order of agents.</summary>
    public (ImmutableArray<Trajectory> Trajectories, EpisodeTotals Totals) Take()
    {
        int ended = _reports.Values.Sum(report => report.Episodes);
        double rewards = _reports.Values.Sum(report => report.Return);
        var totals = new EpisodeTotals(_episodes, ended, rewards, _finished.Count >= agents);
        ImmutableArray<Trajectory> trajectories = [.. _reports.Values.Select(r => r.Trajectory)];
        _episodes += ended;
        _reports.Clear();
        return (trajectories, totals);
    }
}
