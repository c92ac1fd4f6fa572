using TaskSwarm.Kernel.Runs;
using static System.FormattableString;

namespace TaskSwarm.Tests.AllKinds.Protocols;

/// <summary>Robots that drive at 1 m/s to random targets, with answers that use none of the product's code.</summary>
internal sealed class Visits
{
    private const double Decay = 0.01;
    private const int WorkSeconds = 20;

    private readonly Place[] _robots;
    private readonly Place[] _targets;
    private readonly int[] _values;

    public Visits(int seed)
    {
        var random = new Random(seed);
        Place Draw() => new(100 * random.NextDouble(), 100 * random.NextDouble());

        _robots = [.. Enumerable.Range(0, random.Next(2, 5)).Select(_ => Draw())];
        _targets = [.. Enumerable.Range(0, random.Next(3, 8)).Select(_ => Draw())];
        _values = [.. Enumerable.Range(20, 200).OrderBy(_ => random.Next()).Take(_targets.Length)];
    }

    /// <summary>Each robot with its targets in their order.</summary>
    public static string[] PathsIn(RunResult run) =>
    [
        .. run.Ledger.Tasks.OrderBy(task => task.EndedAt).GroupBy(task => run.AgentNames[task.Holder.Index])
            .Select(path => $"{path.Key}: {string.Join(' ', path.Select(task => task.Name))}")
            .Order(StringComparer.Ordinal),
    ];

    public string Scenario(string allocation, string sections, bool hasValues, bool isReversed = false)
    {
        string List(IEnumerable<string> items) => string.Join(", ", isReversed ? items.Reverse() : items);
        string Work(int task) =>
            $"duration: {WorkSeconds}s" + (hasValues ? Invariant($", value: {_values[task]}, decay: {Decay}") : "");

        return $$"""
            taskswarm: 1
            kind: assignment
            name: visits
            duration: 1h
            planning: 5min
            allocation: { {{allocation}}, heartbeat: 60s }
            agents: [{{List(_robots.Select((at, i) => $"{{ name: r{i}, at: {at}, speed: 1m/s }}"))}}]
            tasks: [{{List(_targets.Select((at, i) => $"{{ name: t{i}, at: {at}, {Work(i)} }}"))}}]
            {{sections}}
            """;
    }

    /// <summary>Sequential greedy: the insertion that gains most, again and again.</summary>
    /// <returns>Null if a gain has risen, for which the paper promises nothing.</returns>
    public string[]? GreedyPaths()
    {
        int[][] paths = [.. _robots.Select(_ => Array.Empty<int>())];
        double[] lastGains = [.. _robots.Select(_ => double.PositiveInfinity)];
        foreach (Place _ in _targets)
        {
            (int Robot, int[] Path, double Gain) best = (
                from robot in Enumerable.Range(0, _robots.Length)
                from task in Enumerable.Range(0, _targets.Length).Except(paths.SelectMany(path => path))
                from place in Enumerable.Range(0, paths[robot].Length + 1)
                let path = (int[])[.. paths[robot][..place], task, .. paths[robot][place..]]
                select (robot, path, Gain: WorthOf(robot, path) - WorthOf(robot, paths[robot]))).MaxBy(bid => bid.Gain);
            if (best.Gain > lastGains[best.Robot])
            {
                return null;
            }

            (paths[best.Robot], lastGains[best.Robot]) = (best.Path, best.Gain);
        }

        return
        [
            .. paths.Index().Where(path => path.Item.Length > 0)
                .Select(path => $"r{path.Index}: {string.Join(' ', path.Item.Select(task => $"t{task}"))}"),
        ];
    }

    /// <summary>The least sum of all robots' ways, in metres, by dynamic programming over sets of targets.</summary>
    public double LeastDistance()
    {
        var known = new Dictionary<(int, Place, int), double>();
        double Least(int robot, Place at, int left)
        {
            if (left == 0 || known.ContainsKey((robot, at, left)))
            {
                return known.GetValueOrDefault((robot, at, left));
            }

            return known[(robot, at, left)] = Enumerable.Range(0, _targets.Length).Where(t => (left & (1 << t)) != 0)
                .Select(t => at.To(_targets[t]) + Least(robot, _targets[t], left - (1 << t)))
                .Append(robot > 0 ? Least(robot - 1, _robots[robot - 1], left) : double.PositiveInfinity).Min();
        }

        return Least(_robots.Length - 1, _robots[^1], (1 << _targets.Length) - 1);
    }

    private double WorthOf(int robot, int[] path)
    {
        (Place at, double seconds, double worth) = (_robots[robot], 0, 0);
        foreach (int task in path)
        {
            seconds += at.To(_targets[task]);
            worth += _values[task] * Math.Exp(-Decay * seconds);
            seconds += WorkSeconds;
            at = _targets[task];
        }

        return worth;
    }

    private readonly record struct Place(double X, double Y)
    {
        public double To(Place other) => double.Hypot(X - other.X, Y - other.Y);

        public override string ToString() => Invariant($"[{X:F9}m, {Y:F9}m]");
    }
}
