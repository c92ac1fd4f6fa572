using TaskSwarm.Allocation.LinearProgramming;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Allocation;

/// <summary>
/// Selects the cheapest strategy with sliding-window UCB (Garivier and Moulines, ALT 2011): one bandit for each
/// <see cref="LoadContext"/>, each arm a central strategy. Costs are normalised to the minimum and maximum of the
/// window, so no scale is configured. Each context has its own window, so a returning load is not explored again.
/// </summary>
internal sealed class AdaptiveAllocator : ILearningAllocator
{
    private const double Exploration = 0.05;
    private static readonly string[] Usual = ["static", "load-balancing", "longest-path", "heft"];

    [Transient]
    private readonly string[] _names;
    [Transient]
    private readonly IAllocator?[] _arms;
    private readonly int _window;
    private readonly List<(int Arm, double Cost)>[] _seen;
    private readonly int[] _open;

    public AdaptiveAllocator(StrategyOptions options)
    {
        _names = options.Arms.Count > 0 ? [.. options.Arms] : Usual;
        StrategyOptions plain = options with { Arms = [], Rule = null };
        _arms =
        [
            .. _names.Select(name => options.Strategies
                .FirstOrDefault(s => s.Name == name && name != Name && s.Family == StrategyFamily.Central)
                ?.Allocator(plain)),
        ];
        _window = options.Window > 0 ? options.Window : 40;
        _seen = [.. Enumerable.Range(0, LoadContext.Count).Select(_ => new List<(int Arm, double Cost)>())];
        _open = new int[LoadContext.Count * _names.Length];
        Choice = new ChosenStrategy(_names[0]);
    }

    public string Name => "adaptive";

    public ChosenStrategy Choice { get; private set; }

    public string? Objection(AllocationProblem problem)
    {
        int wrong = Array.FindIndex(_arms, a => a is null);
        if (wrong >= 0)
        {
            return $"adaptive chooses among central strategies, and '{_names[wrong]}' is none";
        }

        // Without that arm, the same seed would give another run than on other machines.
        if (Array.Exists(_arms, a => a is LpAllocator or MipAllocator) && SolverLibrary.Objection is string missing)
        {
            return missing;
        }

        if (Array.TrueForAll(_arms, a => a!.CallObjection(problem) is not null))
        {
            return $"adaptive has no arm that can answer: {_arms[0]!.CallObjection(problem)}";
        }

        return null;
    }

    public Assignment Allocate(AllocationProblem problem, RandomStream random)
    {
        LoadContext load = LoadClassifier.ContextOf(problem);
        int context = load.Index;
        int best = -1;
        double highest = double.NegativeInfinity;
        for (int arm = 0; arm < _arms.Length; arm++)
        {
            double index = IndexOf(context, arm);
            if (index > highest && _arms[arm]!.CallObjection(problem) is null)
            {
                best = arm;
                highest = index;
            }
        }

        Choice = new ChosenStrategy(_names[best], load);
        _open[(context * _names.Length) + best]++;
        return _arms[best]!.CallAllocate(problem, random);
    }

    public void Learn(ChosenStrategy choice, double cost)
    {
        int arm = Array.IndexOf(_names, choice.Strategy);
        if (arm < 0 || choice.Load is not { Index: int context })
        {
            return;
        }

        int open = (context * _names.Length) + arm;
        _open[open] = Math.Max(0, _open[open] - 1);
        if (cost < 0)
        {
            return;
        }

        _seen[context].Add((arm, cost));
        if (_seen[context].Count > _window)
        {
            _seen[context].RemoveAt(0);
        }
    }

    // Selections whose cost is still pending count too; otherwise an arm with slow feedback would be repeated.
    private double IndexOf(int context, int arm)
    {
        List<(int Arm, double Cost)> seen = _seen[context];
        double sum = 0;
        int count = 0;
        double least = double.PositiveInfinity;
        double most = double.NegativeInfinity;
        foreach ((int of, double cost) in seen)
        {
            least = Math.Min(least, cost);
            most = Math.Max(most, cost);
            if (of == arm)
            {
                (sum, count) = (sum + cost, count + 1);
            }
        }

        int looks = count + _open[(context * _names.Length) + arm];
        if (looks == 0)
        {
            return double.MaxValue;
        }

        double range = most > least ? most - least : 1;
        double reward = count == 0 ? 0.5 : 1 - (((sum / count) - least) / range);
        return reward + Math.Sqrt(Exploration * StableMath.Log(Math.Max(2, seen.Count)) / looks);
    }
}

internal static class LoadClassifier
{
    // A sample of agents is representative enough, and cheap next to the fastest strategy.
    private const int MaxAgentsSeen = 16;

    public static LoadContext ContextOf(AllocationProblem problem)
    {
        long slots = Math.Max(1, problem.Agents.Sum(a => (long)a.Slots));
        double perSlot = (double)problem.Tasks.Count / slots;
        Crowding crowding = perSlot switch
        {
            <= 1 => Crowding.Idle,
            <= 4 => Crowding.Busy,
            _ => Crowding.Crowded,
        };
        return new LoadContext(crowding, problem.HasPrecedence, IsHeavyLoad(problem));
    }

    private static bool IsHeavyLoad(AllocationProblem problem)
    {
        double rate = problem.Agents.Select(a => a.BytesPerSecond).DefaultIfEmpty(double.PositiveInfinity).Min();
        double bytes = problem.Tasks.Sum(t => t.Inputs.Sum(i => i.Bytes) + t.KnownInputs.Sum(i => i.Bytes));
        double work = Enumerable.Range(0, problem.Tasks.Count).Sum(t => MeanSeconds(problem, t));
        return double.IsFinite(rate) && 2 * bytes / rate >= work && bytes > 0;
    }

    private static double MeanSeconds(AllocationProblem problem, int task) =>
        Enumerable.Range(0, Math.Min(MaxAgentsSeen, problem.Agents.Count))
            .Select(a => problem.Duration[a, task]).Where(double.IsFinite).DefaultIfEmpty(0).Average() / 1e6;
}
