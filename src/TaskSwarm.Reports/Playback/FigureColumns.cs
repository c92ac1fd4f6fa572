using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Explain;

namespace TaskSwarm.Reports.Playback;

/// <summary>A key figure of a playback: a step function of time.</summary>
/// <param name="Label">What follows the number.</param>
/// <param name="Role">A <see cref="FigureRole"/> in lower case.</param>
/// <param name="Unit">As of a metric; empty for a count.</param>
/// <param name="Times">The column with the ticks at which it changes.</param>
/// <param name="Values">The column with its values from then on.</param>
/// <param name="Better">The direction of improvement, <c>lower</c> or <c>higher</c>; null if it is unknown.</param>
/// <param name="Total">The number of all tasks, for the figure of those that are done; otherwise null.</param>
internal sealed record PlaybackFigure(
    string Label, string Role, string Unit, string Times, string Values, string? Better, int? Total)
{
    /// <summary>A measure as the run's summary writes it; null while the run goes on, and for a count.</summary>
    public string? Final { get; init; }
}

/// <summary>Writes the key figures of a run. They count all its tasks, also those that the file leaves out.</summary>
internal static class FigureColumns
{
    private const int MaxSteps = 10_000;

    /// <summary>The first figures of the run's kind that apply to it.</summary>
    public static PlaybackFigure[] Write(
        PlaybackFile file, PlaybackBuilder run, PlaybackMetric[] metrics, IReadOnlyDictionary<string, double> results,
        Func<TaskLife, SimDuration> lateBy)
    {
        KindVocabulary vocabulary = run.Simulation.Vocabulary;
        var goals = new MetricCatalog(run.Simulation.MetricGoals);
        TaskLife[] tasks = [.. run.Account.Lives.Values.Where(task => task.End is not TaskCancelled)];
        TaskLife[] late = [.. tasks.Where(task => lateBy(task).Micros > 0)];
        PlaybackFigure? Of(KeyFigure figure, int number)
        {
            PlaybackFigure In(string times, string values, int? total = null) => new(
                figure.Title(vocabulary), figure.Role.Word(), figure.Unit(vocabulary), times, values,
                figure.Better(goals), total);
            if (figure.Metric is string name)
            {
                return Array.Find(metrics, metric => metric.Name == name) is { } curve
                    ? In(MetricCurves.Times, curve.Column) with { Final = figure.Final(vocabulary, results) }
                    : null;
            }

            string column = FormattableString.Invariant($"figure.{number}");
            IEnumerable<SimTime> instants =
                InstantsOf(figure.Role, figure.Role == FigureRole.Late ? late : tasks, run);
            Count(file, column, [.. instants.Select(run.Clock.Of).Order()]);
            return In($"{column}.time", column, figure.Role == FigureRole.Done ? run.Account.TaskTotal : null);
        }

        return KeyFigureRules.Shown(run.Simulation, results, [.. tasks.Select(task => task.Due)], late.Length, Of);
    }

    private static IEnumerable<SimTime> InstantsOf(FigureRole role, TaskLife[] tasks, PlaybackBuilder run) =>
        role == FigureRole.Faults
            ? run.Account.Outages.All.Where(one => one.Outage is { Start: AgentCrashed, IsVacancy: false })
                .Select(one => one.Outage.From).Concat(SupervisionLog.FaultsOf(run.Simulation, run.Now))
            : tasks.Where(task => task.End is TaskCompleted).Select(task => task.ShownChanges()[^1].At);

    /// <summary>Writes how many instants have passed: 0 at the start, and a step for each, or for every few.</summary>
    private static void Count(PlaybackFile file, string column, uint[] ticks)
    {
        int steps = Math.Min(ticks.Length, MaxSteps);
        uint[] counts = [0, .. Enumerable.Range(1, steps).Select(step => (uint)((long)step * ticks.Length / steps))];
        file.Add($"{column}.time", counts.Select(count => count == 0 ? 0 : ticks[count - 1]));
        file.Add(column, counts);
    }
}
