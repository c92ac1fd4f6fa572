using System.Text.Json.Serialization;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Experiments.Stress;

/// <summary>What a run has achieved.</summary>
/// <param name="Done">Tasks done.</param>
/// <param name="Undone">Tasks not done. Their sum differs between runs that split tasks or fill formations.</param>
/// <param name="Late">Tasks that were done late; stops, if tasks have them.</param>
/// <param name="Seconds">When the last was done.</param>
/// <param name="Failure">Why the run or its mission failed; null if it did not.</param>
internal sealed record Achievement(int Done, int Undone, int Late, double Seconds, string? Failure)
{
    /// <summary>The least distance of the scenario's <see cref="Safeguard"/>, m; null if the run has none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Distance { get; init; }

    public static Achievement Of(RunResult run)
    {
        TaskRecord[] done = [.. run.Ledger.Tasks.Where(static task => task.State == TaskState.Done)];
        long dropped = run.Simulation.Vocabulary.Rules.Dropped(run.Metrics, TaskState.Done);
        var shortfall = Shortfall.Of(run);
        return new Achievement(
            done.Length - (int)dropped, shortfall.Count,
            (int?)run.Metrics.Find("stops.late") ?? done.Count(static task => task.EndedAt > task.Due),
            done.Select(static task => task.EndedAt.Seconds).DefaultIfEmpty().Max(),
            run.Failure?.Message
                ?? (run.Violations is [var broken, ..] ? broken.ToText(run.AgentNames) : null)
                ?? (Shortfall.IsFailure(run) ? shortfall.Text : null))
        {
            Distance = run.Simulation.Safeguard is { } safeguard ? run.Metrics.Find(safeguard.Metric) : null,
        };
    }
}

/// <summary>What a trouble costs beside the calm run. Harms are ordered by their first field that differs.</summary>
/// <param name="Fails">Whether the run fails only with the trouble.</param>
/// <param name="Undone">How many more tasks are not done.</param>
/// <param name="Late">How many more are late.</param>
/// <param name="Delay">How much later the last is done, as a share of the calm run's time.</param>
internal readonly record struct Harm(bool Fails, int Undone, int Late, double Delay)
{
    /// <summary>Smaller delays are the noise of any change.</summary>
    private const double LeastDelay = 0.05;

    /// <summary>A milder trouble does the same harm if it does this share of it.</summary>
    private const double SameHarmShare = 0.8;

    public (bool, int, int, double) Rank => (Fails, Undone, Late, Delay);

    public static Harm Of(Achievement troubled, Achievement calm)
    {
        // A run that gets further than the calm one is not harmed by taking longer.
        if (troubled.Undone < calm.Undone || (troubled.Failure is null && calm.Failure is not null))
        {
            return default;
        }

        double delay = calm.Seconds > 0 ? (troubled.Seconds / calm.Seconds) - 1 : 0;
        return new Harm(
            troubled.Failure is not null && calm.Failure is null, troubled.Undone - calm.Undone,
            Math.Max(0, troubled.Late - calm.Late), delay > LeastDelay ? delay : 0);
    }

    /// <summary>Whether this has most of the worst part of another harm.</summary>
    public bool IsLike(Harm other)
    {
        if (other.Fails)
        {
            return Fails;
        }

        if (other.Undone > 0)
        {
            return Undone >= SameHarmShare * other.Undone;
        }

        return other.Late > 0 ? Late >= SameHarmShare * other.Late : Delay >= SameHarmShare * other.Delay;
    }
}
