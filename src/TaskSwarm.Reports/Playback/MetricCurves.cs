using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Playback;

/// <summary>The metrics of a run at some instants.</summary>
internal sealed class MetricCurves(Simulation simulation)
{
    /// <summary>The column with the ticks of all curves.</summary>
    public const string Times = "curve.time";

    private const int MaxPoints = 256;
    private const int FewPoints = 64;
    private const int FirstPeriods = 1 << 17;

    // A run may end long before its limit: a training of seconds has a limit of years.
    private const long MaxFirstPeriodMicros = 125_000;

    // A report sorts everything that was measured so far, so its cost grows with the run. Counted in events, all
    // reports together may cost this much, and this much more for each event.
    private const long FreeCost = 4_000_000;
    private const long CostPerEvent = 20;

    private readonly MetricReplay _replay = new(simulation);
    private readonly MetricCatalog _catalog = new(simulation.MetricGoals);
    private List<(SimTime At, IReadOnlyDictionary<string, double> Metrics)> _points = [];
    private long _period = Math.Max(
        simulation.Network.Lookahead.Micros, Math.Min(simulation.End.Micros / FirstPeriods, MaxFirstPeriodMicros));
    private long _events;
    private long _cost;
    private SimTime _now;

    public bool NeedMessages => _replay.ReadsMessages;

    /// <summary>What agents did so far, according to the readers that compute the metrics. They give a task on several
    /// cores of one agent a bar for each.</summary>
    public GanttBar[] Activities(int agents)
    {
        if (!_replay.HasActivities)
        {
            return [];
        }

        // Readers close their last interval when they report.
        _ = _replay.Report();
        return [.. _replay.Activities().Where(b => b.Row >= 0 && b.Row < agents).Distinct()];
    }

    /// <summary>In place of <see cref="Add"/>, reads the next window only for <see cref="Activities"/>.</summary>
    public void AddActivities(WindowRecord window)
    {
        if (_replay.HasActivities)
        {
            Replay(window);
        }
    }

    public void Add(WindowRecord window)
    {
        Replay(window);
        _events += window.Events.Count;
        SimTime end = window.Window.End;
        if (end.Micros / _period > _now.Micros / _period)
        {
            bool isAffordable = _cost + _events <= FreeCost + (CostPerEvent * _events);
            if (isAffordable)
            {
                _cost += _events;
                _points.Add((end, _replay.Report(isInterim: true).Values));
            }

            if (_points.Count > (isAffordable ? MaxPoints : FewPoints))
            {
                // Keeps the first point of each of the longer periods.
                _period *= 2;
                _points = [.. _points.DistinctBy(point => point.At.Micros / _period)];
            }
        }

        _now = end;
    }

    /// <summary>Writes at most a number of curves. They end with the metrics of now, or with those of the result if the
    /// run has ended.</summary>
    public IEnumerable<PlaybackMetric> Write(
        PlaybackFile file, PlaybackClock clock, (SimTime At, IReadOnlyDictionary<string, double> Metrics) last,
        int limit)
    {
        if (last.Metrics.Count == 0)
        {
            last = (_now, _replay.Report().Values);
        }

        (SimTime At, IReadOnlyDictionary<string, double> Metrics)[] points =
            [.. _points.Where(p => p.At < last.At), last];
        file.Add(Times, points.Select(p => clock.Of(p.At)));
        foreach ((int i, string name) in points.SelectMany(p => p.Metrics.Keys).Distinct(StringComparer.Ordinal)
            .OrderBy(n => simulation.KeyFigures.All(figure => figure.Metric != n))
            .ThenBy(n => _catalog.Find(n) is null).ThenBy(n => n, StringComparer.Ordinal)
            .Take(limit).Order(StringComparer.Ordinal).Index())
        {
            string column = FormattableString.Invariant($"curve.{i}");
            file.Add(column, points.Select(p => (float)p.Metrics.GetValueOrDefault(name, double.NaN)));
            MetricDefinition metric = simulation.Vocabulary.DefinitionOf(name);
            yield return new PlaybackMetric(
                name, MetricLabel.Of(metric).Title, metric.Unit, column, metric.Template, metric.Part);
        }
    }

    private void Replay(WindowRecord window)
    {
        foreach (EventRecord record in window.Events)
        {
            _replay.OnEvent(record);
        }

        if (NeedMessages)
        {
            foreach (MessageRecord message in window.Messages)
            {
                _replay.OnMessage(message);
            }
        }

        foreach (AgentPositionSample body in window.Bodies)
        {
            _replay.Place(body.Agent, body.Position);
        }

        _replay.OnWindow(window.Window);
    }
}
