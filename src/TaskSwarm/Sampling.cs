using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm;

/// <summary>The arguments of a call of <see cref="Swarm.Sample"/>.</summary>
internal sealed record SampleSpec(
    string Name, SimDuration Every, string Chart, Func<IEnumerable<Agent>, double> Measure);

/// <summary>The values of one sample in one run. They are taken between windows and are not events, so sampling does
/// not change the run.</summary>
internal sealed class SampleSeries(SampleSpec spec) : IAgentInspector
{
    private const int MaxValues = 1_000_000;

    private readonly List<double> _values = [];

    /// <summary>The value at the end of the run; null until then, and if the end coincides with a regular sample.
    /// </summary>
    private (SimTime Time, double Value)? _last;

    public SampleSpec Spec => spec;

    public IReadOnlyList<(SimTime Time, double Value)> Points
    {
        get
        {
            IEnumerable<(SimTime, double)> regular = _values.Select((value, i) => (TimeOf(i), value));
            return _last is { } last ? [.. regular, last] : [.. regular];
        }
    }

    public void OnEvent(in EventRecord record)
    {
    }

    public RunFailure? Inspect(RunCore run, SimTime next, bool isEnd)
    {
        SimTime due = TimeOf(_values.Count);
        if (due >= next && !isEnd)
        {
            return null;
        }

        try
        {
            long count = ((next.Micros - 1) / spec.Every.Micros) + 1;
            if (count > MaxValues)
            {
                throw new InvalidOperationException(FormattableString.Invariant(
                    $"A sample every {spec.Every} has more than {MaxValues:N0} values; take it less often."));
            }

            double value = spec.Measure(
                run.Cells.Where(static cell => cell.Status != AgentStatus.Stopped).Select(static cell => cell.Agent));
            _values.AddRange(Enumerable.Repeat(value, Math.Max(0, (int)count - _values.Count)));
            SimTime end = next - new SimDuration(1);
            _last = isEnd && end > TimeOf(_values.Count - 1) ? (end, value) : null;
            return null;
        }
        catch (Exception error)
        {
            return new RunFailure(
                $"The sample {spec.Name}", due, "the agents", $"{error.GetType().Name}: {error.Message}",
                run.Simulation.Seed, error.ToString());
        }
    }

    public void Report(MetricSet metrics)
    {
        double[] known = [.. Points.Select(static point => point.Value).Where(double.IsFinite)];
        if (known.Length > 0)
        {
            metrics.Set(CommonMetrics.SamplesLast.Of(spec.Name), known[^1]);

            // The average omits the extra value at the end of the run, which represents no interval.
            double average = _values.Where(double.IsFinite).DefaultIfEmpty(known[^1]).Average();
            metrics.Set(CommonMetrics.SamplesAverage.Of(spec.Name), average);
            metrics.Set(CommonMetrics.SamplesPeak.Of(spec.Name), known.Max());
        }
    }

    private SimTime TimeOf(int index) => SimTime.Zero + (spec.Every * index);
}

/// <summary>Draws the samples of a run over time, one panel for each chart.</summary>
internal sealed class SamplePlot(IReadOnlyList<SampleSeries> samples) : IRunReader, IPlotSource
{
    [Transient]
    private readonly IReadOnlyList<SampleSeries> _samples = samples;

    public void OnEvent(in EventRecord record)
    {
    }

    public RunPlot Plot(IReadOnlyList<string> agentNames) => new(
        "Samples",
        [
            .. _samples.Where(static s => s.Points.Count > 0).GroupBy(static s => s.Spec.Chart).Select(
                static chart => new SeriesPanel(
                    string.Join(", ", chart.Select(static s => s.Spec.Name)), chart.Key,
                    [.. chart.Select(LineOf)], [])),
        ]);

    private static Series LineOf(SampleSeries sample)
    {
        (SimTime Time, double Value)[] points = [.. sample.Points.Where(static p => double.IsFinite(p.Value))];
        return new Series(
            sample.Spec.Name, [.. points.Select(static p => p.Time.Seconds)], [.. points.Select(static p => p.Value)]);
    }
}
