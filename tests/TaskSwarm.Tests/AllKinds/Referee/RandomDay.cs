using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Tests.AllKinds.Referee;

/// <summary>
/// A small random scenario that a referee judges: its text for the program, and its values for the referee, who reads
/// nothing that the program has computed except the committed events.
/// </summary>
/// <param name="Kind">The kind of scenario.</param>
/// <param name="Seed">The seed that it is drawn from.</param>
/// <param name="Strategy">The strategy that allocates its tasks.</param>
internal abstract record RandomDay(string Kind, int Seed, string Strategy)
{
    /// <summary>The scenario file.</summary>
    public abstract string Text { get; }

    /// <summary>The same day with one entry less, for every entry: candidates for shrinking.</summary>
    public abstract IEnumerable<RandomDay> Smaller { get; }

    /// <summary>Judges a completed run.</summary>
    /// <param name="result">The run.</param>
    /// <param name="log">Its events.</param>
    protected abstract IEnumerable<Finding> Judge(RunResult result, DayLog log);

    /// <summary>Runs the day and judges it.</summary>
    public IReadOnlyList<Finding> Findings()
    {
        Simulation simulation = TextRuns.Load(Text);
        var log = new DayLog();
        RunResult result = SequentialHost.Run(
            simulation with { CreateReaders = () => [.. simulation.CreateReaders(), log] });
        return result.Outcome != RunOutcome.Completed
            ? [new Finding(Law.RunsToItsEnd, result.Failure?.ToString() ?? result.EndReason)]
            : result.Violations.Count > 0
                ? [new Finding(Law.BreaksNoInvariant, result.Violations[0].ToString())]
                : [.. Judge(result, log), .. result.Audit!.Findings.Select(OfAudit)];

        static Finding OfAudit(AuditFinding finding) => new(Law.PassesTheAudit, finding.ToString());
    }

    /// <summary>The smallest day found by removing entries that still violates the law.</summary>
    public RandomDay Shrunk(Law law)
    {
        RandomDay smallest = this;
        while (smallest.Smaller.FirstOrDefault(d => d.Findings().Any(f => f.Law == law)) is { } smaller)
        {
            smallest = smaller;
        }

        return smallest;
    }

    /// <summary>A finding, with the smallest scenario that shows its kind.</summary>
    public string Report(Finding finding)
    {
        RandomDay smallest = Shrunk(finding.Law);
        Finding shown = smallest.Findings().First(f => f.Law == finding.Law);
        return $"{shown.Law}: {shown.What}\n{smallest.Text}";
    }

    /// <summary>The list without each of its entries in turn, as long as one is left.</summary>
    protected static IEnumerable<IReadOnlyList<T>> WithoutOne<T>(IReadOnlyList<T> list, int least) =>
        list.Count <= least ? [] : list.Select((_, i) => (IReadOnlyList<T>)[.. list.Where((_, o) => o != i)]);

    /// <summary>The random numbers of a day.</summary>
    protected static RandomStream Chance(string kind, int seed) => new((ulong)seed, "referee", kind);
}

/// <summary>A violated law.</summary>
/// <param name="Law">The law.</param>
/// <param name="What">Who, when, and what would have been right.</param>
internal sealed record Finding(Law Law, string What);

/// <summary>What holds for every day.</summary>
internal enum Law
{
    /// <summary>A run neither stops on an error nor takes for ever.</summary>
    RunsToItsEnd,

    /// <summary>No monitor reports a violation.</summary>
    BreaksNoInvariant,

    /// <summary>The audit finds nothing.</summary>
    PassesTheAudit,

    /// <summary>At the end, every task is done or given up with a reason.</summary>
    ClosesEveryTask,

    /// <summary>Every task that is begun is completed, since all agents are repaired.</summary>
    CompletesWhatIsBegun,

    /// <summary>A task that counts as done was worked on, by an agent that can do it; a load was fetched where it lay,
    /// and delivered where it was wanted.</summary>
    ReportsOnlyWhatIsDone,

    /// <summary>No task is given up that an agent could have done in time after its last work.</summary>
    GivesUpNothingPossible,

    /// <summary>No task is given up that an agent could have done in time between other work.</summary>
    UsesTimeBetweenTours,

    /// <summary>No order is given up that a vehicle could have served after its window, but within its shift: late is
    /// better than never.</summary>
    PrefersLateToNever,
}
