using TaskSwarm.Cluster.Messages;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Cluster.Runs;

/// <summary>Records which node has which agents, for the page. It is kept in the coordinator's memory until the run
/// ends, so a new coordinator knows only the time since it resumed the run.</summary>
internal sealed class PlacementLog
{
    /// <summary>Beyond it, the earliest are dropped.</summary>
    private const int MaxPlacements = 100;

    /// <summary>The page shows no more agents singly.</summary>
    private const int MaxListedAgents = 20_000;

    private readonly List<NodePlacement> _placements = [];

    public IReadOnlyList<NodePlacement> Placements => _placements;

    /// <summary>Records where the agents are from now on. A run that was resumed from a snapshot replaces what was
    /// recorded for the time since.</summary>
    public void Add(RunCore run, IReadOnlyList<NodeRegions> division)
    {
        NodeAgents AgentsOf(NodeRegions node)
        {
            HashSet<int> regions = [.. node.Regions];
            IEnumerable<int> agents = run.Agents.Ids.Where(agent => regions.Contains(run.Agents.RegionOf(agent)))
                .Select(static agent => agent.Index);
            string address = ClusterMember.At(Akka.Actor.Address.Parse(node.Node));
            return new NodeAgents(address, agents.Count(), run.Agents.Count > MaxListedAgents ? [] : [.. agents]);
        }

        _placements.RemoveAll(placement => placement.From >= run.Now);
        _placements.Add(new NodePlacement(run.Now, [.. division.Select(AgentsOf)]));
        if (_placements.Count > MaxPlacements)
        {
            _placements.RemoveAt(0);
        }
    }
}
