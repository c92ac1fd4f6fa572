using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Allocation.ConsensusBundle;

/// <summary>
/// The central form of <c>cbba</c>: one <see cref="BundleConsensus"/> for each agent, run in synchronous rounds over a
/// complete graph until no belief changes, with the scores of <see cref="PathScore"/>. With precedence, tasks are
/// allocated in waves: each wave takes tasks in the order of <see cref="TaskOrder"/>, none of which depends on another
/// of the wave. Not optimal: equals the sequential greedy assignment. Complexity: rounds * agents² * tasks.
/// </summary>
/// <param name="makeGraph">Makes the communication graph for a number of agents; null for a complete one.</param>
internal sealed class ConsensusBundleAllocator(Func<int, ConsensusGraph>? makeGraph = null) : IAllocator
{
    private readonly Func<int, ConsensusGraph> _graph = makeGraph ?? ConsensusGraph.Complete;

    public string Name => "cbba";

    /// <summary>Rounds in the last allocation in which a belief changed.</summary>
    internal int Rounds { get; private set; }

    /// <summary>N_min * D summed over the waves of the last allocation: the upper bound of
    /// <see cref="Rounds"/>.</summary>
    internal long RoundsBound { get; private set; }

    /// <summary>Number of bids in the last allocation that were capped because the marginal gain rose.</summary>
    internal long RisingGains { get; private set; }

    /// <remarks>Quadratic in the number of tasks, since there can be as many rounds as tasks.</remarks>
    public string? Objection(AllocationProblem problem) =>
        problem.CoalitionObjection(Name) ?? problem.SizeObjection(Name, 50_000);

    public Assignment Allocate(AllocationProblem problem, RandomStream random)
    {
        Rounds = 0;
        RoundsBound = 0;
        RisingGains = 0;
        int agents = problem.Agents.Count;
        var timetable = new Timetable(problem);
        if (agents == 0)
        {
            return timetable.ToAssignment(0);
        }

        var basis = PathScoreBasis.Of(problem);
        ConsensusGraph graph = _graph(agents);
        PathScore[] scores =
            [.. problem.Agents.Select((_, a) => new PathScore(basis, a, t => timetable.InputsAt(t, a)))];
        int[] left = [.. problem.Agents.Select(a => a.MaxTasks)];
        foreach (List<int> wave in Waves(problem))
        {
            BundleConsensus[] sides = [.. left.Select((maxTasks, a) => new BundleConsensus(new AgentId(a), maxTasks))];
            foreach (int t in wave)
            {
                foreach (BundleConsensus s in sides)
                {
                    s.Offer(new TaskId(t));
                }
            }

            Agree(sides, scores, graph, wave.Count, left);
            for (int a = 0; a < agents; a++)
            {
                left[a] -= sides[a].Path.Count;
                RisingGains += sides[a].RisingGains;
                foreach (TaskId task in sides[a].Path)
                {
                    // Infeasible only if rounding decides whether the budget suffices.
                    timetable.PlaceIfFeasible(task.Number, a);
                }

                scores[a].Settle(sides[a].Path);
            }
        }

        return timetable.ToAssignment(scores.Sum(s => s.Tried));
    }

    private void Agree(
        BundleConsensus[] sides, PathScore[] scores, ConsensusGraph graph, int tasks, int[] left)
    {
        long bundles = left.Aggregate(0L, (sum, l) => sum + Math.Min(l, tasks));
        long bound = Math.Min(tasks, bundles) * Math.Max(1, graph.Diameter);
        RoundsBound += bound;
        int changedIn = 0;
        for (int round = 1; round <= changedIn + Math.Max(1, graph.Diameter); round++)
        {
            if (round > (2 * bound) + 100)
            {
                throw new InvalidOperationException(
                    $"CBBA has not converged in {round} rounds, where {bound} should do.");
            }

            bool changed = false;
            for (int a = 0; a < sides.Length; a++)
            {
                changed |= sides[a].Build(scores[a].Of);
            }

            ConsensusNews[] news = [.. sides.Select(s => s.News(new SimTime(round)))];
            for (int a = 0; a < sides.Length; a++)
            {
                foreach (int neighbour in graph.Neighbours[a])
                {
                    changed |= sides[a].Hear(news[neighbour]);
                }
            }

            if (changed)
            {
                changedIn = round;
            }
        }

        Rounds += changedIn;
    }

    private static List<List<int>> Waves(AllocationProblem problem)
    {
        List<List<int>> waves = [];
        int[] waveOf = new int[problem.Tasks.Count];
        foreach (int task in TaskOrder.Of(problem))
        {
            if (waves.Count == 0 || problem.Tasks[task].Inputs.Any(i => waveOf[i.Task] == waves.Count))
            {
                waves.Add([]);
            }

            waves[^1].Add(task);
            waveOf[task] = waves.Count;
        }

        return waves;
    }
}

/// <summary>The communication graph of the central form of CBBA: undirected and connected. Neighbours are ascending;
/// the diameter D is the longest shortest path, in hops.</summary>
internal sealed record ConsensusGraph(IReadOnlyList<int[]> Neighbours, int Diameter)
{
    public static ConsensusGraph Complete(int agents) => new(
        [.. Enumerable.Range(0, agents).Select(i => Enumerable.Range(0, agents).Where(k => k != i).ToArray())],
        agents > 1 ? 1 : 0);
}
