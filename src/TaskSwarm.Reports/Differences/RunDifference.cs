using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Explain;

namespace TaskSwarm.Reports.Differences;

/// <summary>How two runs differ: the first such event, trajectories by agent number, and metrics by name.</summary>
internal sealed record RunDifference(
    RunMetadata First, RunMetadata Second, EventDifference? Event, IReadOnlyList<TrajectoryDifference> Trajectories)
{
    /// <summary>Tolerance: bodies at most this far apart are at the same position, m.</summary>
    public const double Apart = 0.001;

    private RunMetadata[] Runs => [First, Second];

    public IEnumerable<MetricDifference> AllMetrics => First.Metrics.Keys.Union(Second.Metrics.Keys)
        .Order(StringComparer.Ordinal).Select(m => new MetricDifference(m, ValueOf(First, m), ValueOf(Second, m)));

    public IReadOnlyList<MetricDifference> Metrics => [.. AllMetrics.Where(m => m.First != m.Second)];

    /// <summary>The runs of the two that are forks, of each other or of a third run.</summary>
    public IEnumerable<RunMetadata> Forks => Runs.Where(r => r.Fork is not null);

    /// <summary>Whether both runs committed the same events.</summary>
    public bool AreEqual => First.HasEvents && Second.HasEvents
        ? Event is null && Trajectories.Count == 0 && Metrics.Count == 0
        : First.Digest.Length > 0 && First.Digest == Second.Digest;

    /// <summary>Compares what two runs committed, reading both once, in parallel by simulated time. Memory is bounded:
    /// a few windows, and a few numbers for each body.</summary>
    public static RunDifference Between(IRunHistory first, IRunHistory second)
    {
        if (!first.Facts.HasEvents || !second.Facts.HasEvents)
        {
            return new RunDifference(first.Facts, second.Facts, null, []);
        }

        static SimTime StartOfNext(IEnumerator<WindowRecord> run) => run.MoveNext()
            ? run.Current.Window.Start
            : SimTime.Never;

        var events = new EventComparison(first.Facts, second.Facts);
        var bodies = new TrajectoryComparison(first.Facts, second.Facts);
        using IEnumerator<WindowRecord> one = first.Windows(SimTime.Zero, SimTime.Never).GetEnumerator();
        using IEnumerator<WindowRecord> other = second.Windows(SimTime.Zero, SimTime.Never).GetEnumerator();
        IEnumerator<WindowRecord>[] runs = [one, other];
        SimTime[] next = [StartOfNext(one), StartOfNext(other)];
        for (SimTime at = next.Min(); at < SimTime.Never; at = next.Min())
        {
            for (int run = 0; run < runs.Length; run++)
            {
                if (next[run] == at)
                {
                    events.Add(run, runs[run].Current);
                    bodies.Add(run, runs[run].Current);
                    next[run] = StartOfNext(runs[run]);
                }
            }

            events.Compare(next);
            bodies.Compare();
        }

        return new RunDifference(first.Facts, second.Facts, events.Difference, [.. bodies.Differences()]);
    }

    private static double? ValueOf(RunMetadata run, string name) =>
        run.Metrics.TryGetValue(name, out double v) ? v : null;

    /// <summary>The keys of the metrics that measure a single agent of the first run.</summary>
    public HashSet<string> MetricsOfAgents()
    {
        var agents = First.AgentNames.ToHashSet(StringComparer.Ordinal);
        KindVocabulary vocabulary = First.Simulation.Vocabulary;
        return [.. AllMetrics.Select(pair => pair.Name).Where(key => vocabulary.FindOfAgent(key, agents) is not null)];
    }

    /// <summary>One sentence on how the results differ: in what was done, and in the kind's first goals.</summary>
    public string Headline()
    {
        const int MaxNamed = 2;
        if (Array.Find(Runs, run => run.Metrics.Count == 0) is { } open)
        {
            return $"{open.Name} has no result to compare yet.";
        }

        string Change(string key)
        {
            var label = MetricLabel.Of(First.Simulation.Vocabulary, key);
            string before = label.Write(First.Metrics[key]);
            string after = label.Write(Second.Metrics[key]);
            string moves = Second.Metrics[key] > First.Metrics[key] ? "rises" : "falls";
            return $"{label.Title} {moves} {(before == after ? "slightly" : $"from {before} to {after}")}";
        }

        IEnumerable<string> changed =
            Shown.Where(m => m is { First: not null, Second: not null }).Select(m => m.Name);
        string[] main = [.. new MetricCatalog(First.Simulation.MetricGoals).Rank(changed)
            .OrderBy(key => key != CommonMetrics.CompletionRate).Take(MaxNamed).Select(Change)];
        return $"From {First.Name} to {Second.Name}, "
            + (main is [] ? "no main figure that both have changes." : $"{string.Join(", and ", main)}.");
    }

    /// <summary>The differences as text, in order of time, with a final line break.</summary>
    public string ToText(Func<SimTime, string>? timeOf = null) =>
        string.Concat(Lines().Select(line => line.ToText(timeOf) + "\n"));

    private IEnumerable<MetricDifference> Shown => Metrics.Where(metric => !metric.IsNoise);

    private IEnumerable<Sentence> Lines() => AreEqual
        ? [.. ForkLines(), $"the runs are identical"]
        : [.. ForkLines(), .. EventLines(), .. Trajectories.Select(t => t.Describe()), .. Shown.Select(MetricLine)];

    private IEnumerable<Sentence> ForkLines()
    {
        foreach (RunMetadata run in Forks)
        {
            RunFork fork = run.Fork!;
            string changes = fork.Changes.Count == 0 ? "no change" : string.Join(", ", fork.Changes.Select(
                c => $"{c.Path}={c.Before ?? "unset"} -> {c.After ?? "unset"}"));
            yield return $"{run.Name} was forked from {fork.Parent} at {fork.At} with {changes}";
        }
    }

    private IEnumerable<Sentence> EventLines()
    {
        string[] without = [.. Runs.Where(r => !r.HasEvents).Select(r => r.Name).Distinct()];
        if (without.Length > 0 || Event is null)
        {
            string were = without.Length == 1 ? "was" : "were";
            return without.Length == 0
                ? [$"no event differs"]
                : [$"first difference unknown: {string.Join(" and ", without)} {were} stored without events"];
        }

        // Two events may differ only in what their sentences leave out or round.
        bool readAlike = Event.First?.Sentence == Event.Second?.Sentence;
        IEnumerable<FieldDifference> fields = readAlike ? Event.Fields : [];
        return
        [
            $"first different event at {Event.At}, agent {(Event.First ?? Event.Second)!.Agent}",
            $"  {First.Name}: {Event.First?.Words ?? (object)"nothing"}",
            $"  {Second.Name}: {Event.Second?.Words ?? (object)"nothing"}",
            .. fields.Select(Sentence (f) => $"  {Readable.Words(f.Name)}: {f.First} and {f.Second}"),
        ];
    }

    private Sentence MetricLine(MetricDifference metric)
    {
        var label = MetricLabel.Of(First.Simulation.Vocabulary, metric.Name);
        string Write(double? value) => value is double known ? label.Write(known) : "none";

        // The change tells values apart that are rounded to the same text.
        string by = metric.Second - metric.First is double d ? $" ({(d > 0 ? "+" : "")}{label.Write(d)})" : "";
        return $"{label.Title}: {First.Name} {Write(metric.First)}, {Second.Name} {Write(metric.Second)}{by}";
    }
}

/// <summary>The first event that differs between two runs, with the time and agent of the earlier one; null for a run
/// that has none there. Fields that differ are listed only if agent, time and type are equal.</summary>
internal sealed record EventDifference(
    SimTime At, AgentId Agent, CommittedEvent? First, CommittedEvent? Second, IReadOnlyList<FieldDifference> Fields);

/// <summary>An event with all its fields and as a sentence.</summary>
internal sealed record CommittedEvent(string Agent, string Text, Sentence Words, bool IsCrash)
{
    public string Sentence => Words.ToText();
}

internal sealed record FieldDifference(string Name, string First, string Second);

/// <summary>The difference between a body's trajectories.</summary>
/// <param name="Agent">Its agent's name.</param>
/// <param name="FirstApart">The first sample with a distance above <see cref="RunDifference.Apart"/>;
/// <see cref="SimTime.Never"/> if only one run has the body.</param>
/// <param name="Largest">The largest distance, m; NaN if only one run has the body.</param>
/// <param name="LargestAt">The time of the largest distance.</param>
/// <param name="OnlyIn">The name of the only run that has the body; null if both have it.</param>
internal sealed record TrajectoryDifference(
    string Agent, SimTime FirstApart, double Largest, SimTime LargestAt, string? OnlyIn)
{
    public Sentence Describe() => OnlyIn is not null
        ? (Sentence)$"trajectory of {Agent}: only in {OnlyIn}"
        : $"trajectory of {Agent}: differs from {FirstApart} on, by at most {Largest:0.###} m at {LargestAt}";
}

/// <summary>A metric with its value in each run; null for a run without it.</summary>
internal sealed record MetricDifference(string Name, double? First, double? Second)
{
    internal bool IsNoise =>
        First is double one && Second is double other && Math.Abs(other - one) < MetricLabel.Noise * Math.Abs(one);
}
