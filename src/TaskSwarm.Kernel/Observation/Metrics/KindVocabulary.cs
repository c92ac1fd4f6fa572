using System.ComponentModel;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Metrics;

/// <summary>How the runs of a kind are described in summaries, comparisons, plots and on the page. It is not stored and
/// cannot change a run, so runs of older versions get the same words as new ones.</summary>
public sealed record KindVocabulary
{
    /// <summary>What people call one task, such as <c>order</c>; the plural adds an s.</summary>
    public string TaskNoun { get; init; } = "task";

    /// <summary>The definitions of the metrics that the kind's readers report. An undeclared metric is labelled with
    /// the words of its key.</summary>
    public IReadOnlyList<MetricDefinition> Metrics { get; init; } = [];

    /// <summary>The metrics that a summary shows, in order; null for the first few metrics that have a direction. A
    /// metric is shown only if the run has it and it passes <see cref="MetricDefinition.Matters"/>.</summary>
    public IReadOnlyList<MetricDefinition>? Summary { get; init; }

    /// <summary>The metrics that comparisons show by default, before the common metrics. The first metric selects the
    /// best strategy.</summary>
    public IReadOnlyList<MetricDefinition> Compared { get; init; } = [];

    /// <summary>The metrics of second importance, in order, which <c>diff</c> and the web page prefer to the remaining
    /// ones. Comparisons show these only on request, even if they are common metrics.</summary>
    public IReadOnlyList<MetricDefinition> Secondary { get; init; } = [];

    /// <summary>The rules for the parts of a summary other than its metrics.</summary>
    public SummaryRules Rules { get; init; } = new();

    /// <summary>The figures that a summary lists by group where they differ much; null if work has no groups.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public GroupFigures? GroupFigures { get; init; }

    /// <summary>The unit of a scenario's bids, such as <c>s</c>; empty for a cost, or a mix of units.</summary>
    internal Func<Simulation, string> BidUnit { get; init; } = static _ => "";

    /// <summary>Whether a task that was given up is optional, and was left out by choice.</summary>
    public Func<Simulation, TaskRecord, bool> IsLeftOut { get; init; } = static (_, _) => false;

    /// <summary>The vocabulary of a kind that declares none.</summary>
    internal static KindVocabulary Default { get; } = new();

    /// <summary>The metric definitions of the program's other kinds, searched only for keys that this kind does not
    /// declare. A user's kind may report such metrics, and two compared runs may be of different kinds.</summary>
    internal IEnumerable<MetricDefinition> OfOtherKinds { get; init; } = [];

    /// <summary>The directions of the metrics, the most informative first.</summary>
    public IReadOnlyList<MetricGoal> Goals()
    {
        List<MetricGoal> goals =
        [
            .. Compared.Select(static metric => MetricGoal.Of(metric)),
            .. Secondary.Select(static metric => MetricGoal.Of(metric, isShown: false)),
        ];
        foreach (MetricDefinition metric in Metrics.Where(static one => one.Direction != MetricDirection.Unknown))
        {
            // A metric needs no goal of its own if an existing goal, such as a common one, already describes it
            // correctly.
            var goal = MetricGoal.Of(metric, isShown: false);
            MetricGoal? known =
                goals.Concat(CommonMetricGoals.All).FirstOrDefault(other => other.Matches(goal.Pattern));
            if (known is null || known.Direction != goal.Direction
                || (goal.GainsByUndoneTasks && !known.GainsByUndoneTasks)
                || (goal.TradedAgainst is not null && known.TradedAgainst is null))
            {
                goals.Add(goal);
            }
        }

        return goals;
    }

    /// <summary>The definition of a key, also of a statistic or a part; null if there is none.</summary>
    internal MetricDefinition? Find(string key) =>
        Find(key, Metrics.Concat(Summary ?? []).Concat(Compared).Concat(Secondary).Concat(CommonMetrics.All))
        ?? Find(key, OfOtherKinds);

    /// <summary>The definition of a key: the declared one, or else the one that its words imply.</summary>
    internal MetricDefinition DefinitionOf(string key) => Find(key) ?? UndeclaredMetric.Of(key);

    /// <summary>The definition of a key that is about one of some agents; null for any other key.</summary>
    internal MetricDefinition? FindOfAgent(string key, IReadOnlySet<string> agents) =>
        (Find(key) ?? UndeclaredMetric.OfAgent(key, agents)) is { IsOfAgent: true } metric
        && agents.Contains(metric.Part) ? metric : null;

    /// <summary>The word for a task in the run with these metrics.</summary>
    internal string TaskNounIn(MetricSet metrics) => Rules.TaskNoun(metrics) ?? TaskNoun;

    /// <summary>Why a run has ended, in the kind's words.</summary>
    internal string Describe(Reason ending, bool isAllDone) =>
        ending.Data is Ending typed ? typed.Describe(TaskNoun, isAllDone) : ending.Text;

    private static MetricDefinition? Find(string key, IEnumerable<MetricDefinition> metrics)
    {
        int dot = key.LastIndexOf('.');
        string whole = key[..Math.Max(0, dot)];
        string statistic = key[(dot + 1)..];
        MetricDefinition? best = null;
        foreach (MetricDefinition metric in metrics)
        {
            if (metric.Key == key)
            {
                return metric;
            }

            // Prefer the most specific definition: the one whose star matches the shortest part of the key.
            MetricDefinition? found = metric.For(whole)?.Statistic(statistic) ?? metric.For(key);
            if (found is not null && (best is null || found.Part.Length < best.Part.Length))
            {
                best = found;
            }
        }

        return best;
    }
}
