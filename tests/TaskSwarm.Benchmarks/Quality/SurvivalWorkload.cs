using TaskSwarm.Regret;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Quality;

/// <summary>What is done when the leader is lost, or another agent, or a quarter of all messages: on the random
/// scenarios of the table of regret, or on scenario files.</summary>
internal static class SurvivalWorkload
{
    public const string Name = "survival";

    /// <summary>Prints the table, and on the standard error each run that falls short.</summary>
    /// <param name="option">The values of <c>--kind</c>, <c>--scenario</c> and <c>--set</c>, separated by commas.
    /// </param>
    /// <param name="number">The values of <c>--count</c>, <c>--instants</c> and <c>--agents</c> (how many are lost at
    /// each instant), or their defaults.</param>
    /// <returns>0 if no run falls short; else 1.</returns>
    public static int Run(Func<string, string?> option, Func<string, int, int> number)
    {
        (int instants, int agents) = (number("--instants", 10), number("--agents", 1));
        Console.WriteLine(
            "| scenarios | leader lost | least done without leader | worker lost | least done without worker | "
            + "messages lost | least done with loss | longest |");
        Console.WriteLine("|---|---:|---:|---:|---:|---:|---:|---:|");
        int shortRuns = 0;
        foreach ((string name, Func<Survival?>[] scenarios) in Groups(option, number("--count", 40)))
        {
            Outcome[] outcomes =
            [
                .. scenarios.AsParallel().AsOrdered().Select((make, index) => make() is { } each
                    ? new Outcome(
                        index + 1, [.. each.WithoutLeader(instants)], [.. each.WithoutWorkers(instants, agents)],
                        each.WithLoss())
                    : null).OfType<Outcome>(),
            ];
            if (outcomes.Length > 0)
            {
                Console.WriteLine(
                    $"| {name} | {Cells(outcomes.SelectMany(outcome => outcome.Leader), IsDone)} | "
                    + $"{Cells(outcomes.SelectMany(outcome => outcome.Workers), IsDone)} | "
                    + $"{Cells(outcomes.Select(outcome => outcome.Loss), IsDoneInTime)} | "
                    + Invariant($"{outcomes.Max(outcome => outcome.Loss.Time):0.00} x |"));
            }

            foreach ((int seed, Ordeal[] leader, Ordeal[] workers, Ordeal loss) in outcomes)
            {
                foreach (Ordeal ordeal in
                    leader.Concat(workers).Where(each => !IsDone(each)).Concat(IsDoneInTime(loss) ? [] : [loss]))
                {
                    shortRuns++;
                    Console.Error.WriteLine($"{name} {seed}: {ordeal}");
                }
            }
        }

        return shortRuns == 0 ? 0 : 1;
    }

    private static bool IsDone(Ordeal ordeal) => ordeal.Done >= Survival.Enough;

    private static bool IsDoneInTime(Ordeal ordeal) => IsDone(ordeal) && ordeal.Time <= Survival.Slowest;

    private static string Cells(IEnumerable<Ordeal> ordeals, Func<Ordeal, bool> holds) =>
        ordeals.ToArray() is [_, ..] all
            ? Invariant($"{all.Count(holds)} of {all.Length} | {all.Min(ordeal => ordeal.Done):0 %}")
            : "none | ";

    private static IEnumerable<(string Name, Func<Survival?>[] Scenarios)> Groups(
        Func<string, string?> option, int count)
    {
        (string[]? kinds, string[] set) = (option("--kind")?.Split(','), option("--set")?.Split(',') ?? []);
        return option("--scenario")?.Split(',').Select(file => (Path.GetFileNameWithoutExtension(file), Files(file)))
            ?? RegretKind.All.Where(kind => kinds?.Contains(kind.Name) ?? kind.HasGoal).Select(kind => (
                kind.Name,
                Enumerable.Range(1, count).Select(seed => (Func<Survival?>)(() => Survival.Of(kind, seed, set)))
                    .ToArray()));

        Func<Survival?>[] Files(string file) =>
            [() => Survival.Of(overrides => Shipped.Loader.LoadFile(file, overrides), set)];
    }

    private sealed record Outcome(int Seed, Ordeal[] Leader, Ordeal[] Workers, Ordeal Loss);
}
