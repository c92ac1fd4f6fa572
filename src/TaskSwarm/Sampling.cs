using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm;

/// <summary>What <see cref="Swarm.Sample"/> was asked for.</summary>
internal sealed record SampleSpec(
    string Name, SimDuration Every, string Chart, Func<IEnumerable<Agent>, double> Measure);

/// <summary>The values of one sample in one run. They are taken between windows and are no events, so the run is the
/// same with and without them.</summary>
internal sealed class SampleSeries(SampleSpec spec) : IAgentInspector
{
    private const int MaxValues = 1_000_000;

    private readonly List<double> _values = [];

    public SampleSpec Spec => spec;

    public IReadOnlyList<(SimTime Time, double Value)> Points =>
        [.. _values.Select((value, i) => (TimeOf(i), value))];

    public void OnEvent(in EventRecord record)
    {
    }

    public RunFailure? Inspect(RunCore run, SimTime next, bool isEnd)
    {
        SimTime due = TimeOf(_values.Count);
        if (due >= next)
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
            _values.AddRange(Enumerable.Repeat(value, (int)count - _values.Count));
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
        double[] known = [.. _values.Where(double.IsFinite)];
        if (known.Length > 0)
        {
            metrics.Set(CommonMetrics.SamplesLast.Of(spec.Name), known[^1]);
            metrics.Set(CommonMetrics.SamplesAverage.Of(spec.Name), known.Average());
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
