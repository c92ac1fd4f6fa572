using TaskSwarm.Regret;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Quality;

/// <summary>What is done when the leader is lost, or a quarter of all messages: on the random scenarios of the table of
/// regret, or on scenario files.</summary>
internal static class SurvivalWorkload
{
    public const string Name = "survival";

    /// <summary>Prints the table, and on the standard error each run that falls short.</summary>
    /// <param name="option">The values of <c>--kind</c>, and of <c>--scenario</c>: files, separated by commas.</param>
    /// <param name="number">The values of <c>--count</c> and <c>--instants</c>, or their defaults.</param>
    /// <returns>0 if no run falls short; else 1.</returns>
    public static int Run(Func<string, string?> option, Func<string, int, int> number)
    {
        int instants = number("--instants", 10);
        Console.WriteLine(
            "| scenarios | leader lost: runs with 95 % done | least done | 25 % of messages lost: runs with 95 % done "
            + "in twice the time | least done | longest |");
        Console.WriteLine("|---|---:|---:|---:|---:|---:|");
        int shortRuns = 0;
        foreach ((string name, Func<Survival>[] scenarios) in Groups(option, number("--count", 40)))
        {
            var outcomes = scenarios.AsParallel().AsOrdered().Select(make => make()).Where(each => each.HasTasks)
                .Select(each => (Leaderless: each.WithoutLeader(instants).ToArray(), Lossy: each.WithLoss())).ToList();
            Ordeal[] leaderless = [.. outcomes.SelectMany(outcome => outcome.Leaderless)];
            Ordeal[] lossy = [.. outcomes.Select(outcome => outcome.Lossy)];
            if (lossy.Length > 0)
            {
                Console.WriteLine(
                    $"| {name} | {Cells(leaderless, IsDone)} | {Cells(lossy, IsDoneInTime)} | "
                    + Invariant($"{lossy.Max(ordeal => ordeal.Time):0.00} x |"));
            }

            foreach ((int index, (Ordeal[] without, Ordeal loss)) in outcomes.Index())
            {
                foreach (Ordeal ordeal in without.Where(o => !IsDone(o)).Concat(IsDoneInTime(loss) ? [] : [loss]))
                {
                    shortRuns++;
                    Console.Error.WriteLine($"{name} {index + 1}: {ordeal}");
                }
            }
        }

        return shortRuns == 0 ? 0 : 1;
    }

    private static bool IsDone(Ordeal ordeal) => ordeal.Done >= Survival.Enough;

    private static bool IsDoneInTime(Ordeal ordeal) => IsDone(ordeal) && ordeal.Time <= Survival.Slowest;

    private static string Cells(Ordeal[] ordeals, Func<Ordeal, bool> holds) => ordeals.Length == 0
        ? "no leader | "
        : Invariant($"{ordeals.Count(holds)} of {ordeals.Length} | {ordeals.Min(ordeal => ordeal.Done):0 %}");

    private static IEnumerable<(string Name, Func<Survival>[] Scenarios)> Groups(
        Func<string, string?> option, int count)
    {
        string[]? kinds = option("--kind")?.Split(',');
        return option("--scenario")?.Split(',').Select(file => (Path.GetFileNameWithoutExtension(file), Files(file)))
            ?? RegretKind.All.Where(kind => kinds?.Contains(kind.Name) ?? kind.HasGoal).Select(kind => (
                kind.Name,
                Enumerable.Range(1, count).Select(seed => (Func<Survival>)(() => Survival.Of(kind, seed))).ToArray()));

        static Func<Survival>[] Files(string file) =>
            [() => new Survival((ScenarioOverrides overrides) => Shipped.Loader.LoadFile(file, overrides))];
    }
}
