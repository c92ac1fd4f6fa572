using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios;

namespace TaskSwarm.ModelCollaboration.Serving;

/// <summary>Reads accuracy and latency of decisions, and each member's share of the work.</summary>
[FormerName("TaskSwarm.ModelCollaboration.Serving.ServingLog")]
internal sealed class EnsembleLog : IRunReader, IPlotSource
{
    private const int Smoothed = 50;

    private readonly List<(double Seconds, CaseDecided Decision)> _decided = [];
    private readonly SortedDictionary<int, double> _accuracies = [];
    private readonly List<Moment> _distrusts = [];
    private readonly EventSums _sums = new EventSums()
        .Count<CaseCame>(ModelMetrics.ServingCases)
        .Count<CaseDecided>(ModelMetrics.ServingCasesDecided)
        .Count<CaseDecided>(ModelMetrics.ServingCasesUndecided, decided => decided.Said < 0)
        .Count<MemberDistrusted>(ModelMetrics.ServingMembersDistrusted);

    public void OnEvent(in EventRecord record)
    {
        _sums.Add(record.Event);
        switch (record.Event)
        {
            case ServerReady ready:
                _accuracies[record.Agent.Index] = ready.Accuracy;
                break;
            case CaseDecided decided:
                _decided.Add((record.Time.Seconds, decided));
                break;
            case MemberDistrusted:
                _distrusts.Add(new Moment(record.Time.Seconds, "distrust"));
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        _sums.Report(metrics);
        metrics.Set(ModelMetrics.MemberAccuracyBest, _accuracies.Values.DefaultIfEmpty(double.NaN).Max());
        metrics.Set(ModelMetrics.MemberAccuracyMean, _accuracies.Values.DefaultIfEmpty(double.NaN).Average());
        if (_decided.Count == 0)
        {
            return;
        }

        double Mean(Func<CaseDecided, double> value) => _decided.Average(d => value(d.Decision));
        double accuracy = Mean(d => d.IsRight ? 1 : 0);
        metrics.Set(ModelMetrics.ServingAccuracy, accuracy);
        metrics.Set(ModelMetrics.ServingGainPoints, 100 * (accuracy - _accuracies.Values.DefaultIfEmpty(0).Max()));
        metrics.Set(ModelMetrics.ServingOpinionsMean, Mean(d => d.Opinions));
        metrics.Set(ModelMetrics.ServingOffloadedRatio, Mean(d => d.Outside > 0 ? 1 : 0));
        metrics.Set(ModelMetrics.ServingEnergyMeanJoules, Mean(d => d.Energy));
        _decided.Select(d => d.Decision.Seconds).ToDistribution().Report(metrics, ModelMetrics.ServingLatencySeconds);
    }

    public RunPlot Plot(IReadOnlyList<string> agentNames)
    {
        double best = _accuracies.Values.DefaultIfEmpty(0).Max();
        double RecentShare(int count) =>
            _decided.Take(Math.Max(0, count - Smoothed)..count).Average(d => d.Decision.IsRight ? 1.0 : 0);
        Series together = _decided.Index().AsSeries("together", d => (d.Item.Seconds, RecentShare(d.Index + 1)));
        Series alone = _decided.AsSeries("best member alone", d => (d.Seconds, best));
        return new RunPlot(
            "Serving",
            [new SeriesPanel("Cases decided right, of the last 50", "share", [together, alone], _distrusts)]);
    }
}
