using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.App.Clusters;

/// <summary>Tells from a scenario that dividing its run among nodes will not pay.</summary>
internal static class DivisionAdvice
{
    /// <summary>A turn takes microseconds, and the exchange after a window some hundred on each node.</summary>
    private const int FewAgents = 50;

    /// <summary>The same for agents that plan routes, which takes far longer.</summary>
    private const int FewPlanners = 10;

    /// <returns>A warning with the remedy; null if nothing speaks against it.</returns>
    public static string? For(Simulation simulation, ClusterRunSettings cluster)
    {
        if (simulation.AsksOutside)
        {
            return $"{simulation.Name} asks outside the run, so one node executes it, and the others stand by.";
        }

        // How many nodes an existing cluster has is not known yet.
        int nodes = Math.Max(cluster.Nodes, cluster.JoinsCluster ? 2 : 1);

        // Crews and fleets, in which a dispatcher takes part in every award.
        if (nodes < 2 || WhyNot(simulation, nodes) is not { } why)
        {
            return null;
        }

        return $"warning: dividing {simulation.Name} among nodes will not pay: {why} "
            + "Any scenario gains with many runs: compare, sweep or stress.";
    }

    private static string? WhyNot(Simulation simulation, int nodes)
    {
        int dispatchers = simulation is { Forks.Lists: not null, HasPeers: false }
            ? simulation.Agents.Count(static agent => agent.IsLeader)
            : 0;
        if (dispatchers > 0 && dispatchers < nodes)
        {
            string through = dispatchers == 1 ? "one dispatcher" : $"{dispatchers} dispatchers";
            string remedy = " A large fleet gains with a district or two for each node: --set districts=N.";
            return $"its tasks pass through {through}.{(simulation.Days is null ? "" : remedy)}";
        }

        if (simulation.Agents.Count < (dispatchers > 0 ? FewPlanners : FewAgents) * nodes)
        {
            return $"its {simulation.Agents.Count} agents have too little work, unless each trains a model. "
                + "Runs gain with hundreds of busy agents for each node.";
        }

        return null;
    }
}
