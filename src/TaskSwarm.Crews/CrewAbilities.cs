using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using static System.FormattableString;

namespace TaskSwarm.Crews;

/// <summary>
/// Which agents can do which tasks, and how fast. A large crew is examined by agent type, so the time grows with tasks
/// times types, not tasks times agents. Immutable; values that depend on all tasks are computed lazily.
/// </summary>
[Immutable]
internal sealed class CrewAbilities
{
    private readonly AllocationProblem _whole;

    /// <summary>The agents of each type, ascending; the first agent represents its type.</summary>
    private readonly int[][] _types;
    private readonly int[] _typeOf;
    private readonly Lazy<double[]> _meanSeconds;
    private readonly Lazy<double[]> _workRates;
    private readonly Lazy<(string?[] OfTask, List<string>[] OfType)> _pools;

    public CrewAbilities(CrewPlan plan)
    {
        _whole = plan.Whole;
        bool hasTypes = plan.IsLarge && plan.AgentTypes.Count > 0;
        _typeOf = CrewReading.TypesOf(_whole.Agents.Select(
            (agent, a) => (hasTypes ? plan.AgentTypes[a] : a, agent.Skills, agent.Slots, agent.Memory, agent.Budget)));
        _types = [.. Enumerable.Range(0, _typeOf.Length).GroupBy(a => _typeOf[a]).Select(type => type.ToArray())];

        _meanSeconds = new(() => [.. AllTasks.Select(MeanDuration)]);
        _workRates = new(() => [.. _types.Select(type => WorkRate(type[0]))]);
        _pools = new(FindPools);
    }

    private IEnumerable<int> AllTasks => Enumerable.Range(0, _whole.Tasks.Count);

    /// <summary>The agents that can do a task of the plan, or take part in it, ascending.</summary>
    public IEnumerable<int> AbleFor(int task) => TypesFor(task).SelectMany(type => type).Order();

    /// <summary>One agent of each type that can do a task of the plan.</summary>
    public IEnumerable<int> ExamplesFor(int task) => TypesFor(task).Select(type => type[0]);

    /// <summary>The mean duration of a task of the plan over the agents that can do it; 0 if none can.</summary>
    public double MeanSeconds(int task) => _meanSeconds.Value[task];

    /// <summary>An agent's speed relative to the other agents that can do the same tasks; 1 is average.</summary>
    public double WorkRateOf(int agent) => _workRates.Value[_typeOf[agent]];

    /// <summary>
    /// The name of the pool of agents that may do a task of the plan; null if only skills decide. Agents register their
    /// pools as skills, so that a directory need not go through all idle drills to find a lathe.
    /// </summary>
    public string? PoolOf(int task) => _pools.Value.OfTask[task];

    public IReadOnlyList<string> PoolsOf(int agent) => _pools.Value.OfType[_typeOf[agent]];

    private IEnumerable<int[]> TypesFor(int task) => _types.Where(type => _whole.CanDo(type[0], task));

    private double MeanDuration(int task)
    {
        double sum = 0;
        int agents = 0;
        foreach (int[] type in TypesFor(task))
        {
            sum += _whole.Duration[type[0], task] / 1e6 * type.Length;
            agents += type.Length;
        }

        return agents == 0 ? 0 : sum / agents;
    }

    private double WorkRate(int agent) => AllTasks
        .Where(task => _whole.CanDo(agent, task) && _whole.Duration[agent, task] > 0)
        .Select(task => MeanSeconds(task) * 1e6 / _whole.Duration[agent, task]).DefaultIfEmpty(1).Average();

    private (string?[], List<string>[]) FindPools()
    {
        string?[] ofTask = new string?[_whole.Tasks.Count];
        List<string>[] ofType = [.. _types.Select(_ => new List<string>())];
        var names = new Dictionary<string, string>(StringComparer.Ordinal);
        var members = new List<int>();
        foreach (int task in AllTasks)
        {
            members.Clear();
            members.AddRange(Enumerable.Range(0, _types.Length).Where(type =>
                double.IsFinite(_whole.Duration[_types[type][0], task])
                && _whole.Agents[_types[type][0]].Slots >= _whole.Tasks[task].Slots
                && _whole.Agents[_types[type][0]].Memory >= _whole.Tasks[task].Memory));
            if (members.Count < _types.Length && string.Join(',', members) is var key
                && !names.TryGetValue(key, out ofTask[task]))
            {
                // The brackets avoid a clash: skill names in scenarios have none.
                string name = Invariant($"[pool {names.Count + 1}]");
                names[key] = ofTask[task] = name;
                foreach (int type in members)
                {
                    ofType[type].Add(name);
                }
            }
        }

        return (ofTask, ofType);
    }
}
