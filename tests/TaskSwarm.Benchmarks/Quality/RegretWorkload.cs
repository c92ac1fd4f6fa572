using TaskSwarm.Regret;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Quality;

/// <summary>The table of regret: each kind's default strategy beside its simple rules, on random scenarios.</summary>
internal static class RegretWorkload
{
    public const string Name = "regret";

    /// <summary>The strategies were tuned on lower ones.</summary>
    private const int FirstSeed = 1001;

    /// <summary>Prints the table, or with <c>--print SEED</c> one scenario.</summary>
    /// <param name="option">The values of <c>--kind</c>, and of <c>--list</c>: the regret in percent above which a
    /// scenario is listed.</param>
    /// <param name="number">The values of <c>--first</c>, <c>--count</c> and <c>--print</c>, or their defaults.</param>
    /// <returns>0 if the default beats each rule on average, is within 5% of the best one in 90% of the scenarios, and
    /// within 25% in all; else 1.</returns>
    public static int Run(Func<string, string?> option, Func<string, int, int> number)
    {
        string[]? names = option("--kind")?.Split(',');
        RegretKind[] kinds = [.. RegretKind.All.Where(kind => names?.Contains(kind.Name) ?? true)];
        if (option("--print") is not null)
        {
            Array.ForEach(kinds, kind => Console.WriteLine(kind.Draw(number("--print", 1)).Text));
            return 0;
        }

        Console.WriteLine("| kind | scenarios | within 5 % of the best rule | worst | rules against the default |");
        Console.WriteLine("|---|---:|---:|---:|---|");
        bool holds = true;
        foreach (RegretKind kind in kinds)
        {
            RegretOutcome[] outcomes =
            [
                .. Enumerable.Range(number("--first", FirstSeed), number("--count", 200))
                    .AsParallel().AsOrdered().Select(kind.Measure),
            ];
            holds &= Report(new RegretTable(kind, outcomes)) || !kind.HasGoal;
            foreach (RegretOutcome lost in outcomes.Where(o => o.Regret * 100 > number("--list", int.MaxValue)))
            {
                Console.Error.WriteLine(Invariant($"{lost.Seed} ({lost.Traits}): {lost.Regret:+0.0 %;-0.0 %} behind ")
                    + kind.Rules[lost.Rules.ToList().IndexOf(lost.Rules.Min())]);
            }
        }

        return holds ? 0 : 1;
    }

    private static bool Report(RegretTable table)
    {
        Console.WriteLine(
            Invariant($"| {table.Kind.Name} | {table.Outcomes.Count} | {table.Near:0.# %} | ")
            + Invariant($"{table.Worst:+0.0 %;-0.0 %} | ")
            + string.Join(", ", table.Rules.Select(r => Invariant($"`{r.Name}` {r.Excess:+0.0 %;-0.0 %}"))) + " |");
        return table.Rules[0].Excess > 0 && table.Near >= 0.9 && table.Worst <= RegretTable.Far;
    }
}
