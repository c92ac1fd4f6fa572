using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios;

namespace TaskSwarm.ModelCollaboration.Federated;

/// <summary>Reads a federated run: learning curve, metrics and plot.</summary>
internal sealed class FederatedLog(FederatedPlan plan) : IRunReader, IPlotSource
{
    private readonly LearningCurve _curve = new();
    private readonly List<RoundValidated> _validations = [];
    private readonly List<Moment> _adjustments = [];
    private readonly EventSums _sums = new EventSums()
        .Count<ModelTrained>(ModelMetrics.LearningTrainings)
        .Sum<ModelTrained>(ModelMetrics.LearningExamples, trained => trained.Examples)
        .Count<MemberDroppedOut>(ModelMetrics.LearningDropouts)
        .Count<UpdateRefused>(ModelMetrics.LearningUpdatesLate, refused => refused.IsLate)
        .Count<UpdateRefused>(ModelMetrics.LearningUpdatesRefused, refused => !refused.IsLate)
        .Count<TermsAdjusted>(ModelMetrics.LearningAdjustments);

    private int _void;
    private long _bytes;

    public void OnEvent(in EventRecord record)
    {
        _sums.Add(record.Event);
        switch (record.Event)
        {
            case RoundJudged judged:
                _curve.Add(record.Time.Seconds, judged);
                _bytes += (long)judged.Updates * (plan.Edges.Count > 0 ? plan.ModelBytes : plan.UpdateBytes);
                break;
            case RoundValidated validated:
                _validations.Add(validated);
                break;
            case EdgeAveraged averaged:
                _bytes += (long)averaged.Updates * plan.UpdateBytes;
                break;
            case UpdateRefused:
                _bytes += BytesOfRefused(record.Agent);
                break;
            case RoundVoid:
                _void++;
                break;
            case TermsAdjusted:
                _adjustments.Add(new Moment(record.Time.Seconds, "adjusted"));
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        _sums.Report(metrics);
        _curve.Report(metrics);
        metrics.Set(ModelMetrics.LearningBytesUp, _bytes);
        metrics.Set(ModelMetrics.LearningRoundsVoid, plan.Options.Secure is not null ? _void : double.NaN);
        metrics.Set(
            ModelMetrics.LearningUpdatesMean,
            _curve.Rounds.Select(r => (double)r.Updates).DefaultIfEmpty(double.NaN).Average());
        metrics.Set(
            ModelMetrics.LearningRoundsTarget,
            LearningCurve.RoundsTo(_validations, plan.Options.Round.Target) ?? double.NaN);
    }

    public RunPlot Plot(IReadOnlyList<string> agentNames) =>
        _curve.Plot("Federated averaging", _adjustments);

    /// <summary>Size of a rejected update. With secure aggregation it is a late key, which no update follows.</summary>
    private int BytesOfRefused(AgentId server)
    {
        if (plan.Options.Secure is not null)
        {
            return 0;
        }

        return plan.Edges.Count > 0 && server == plan.Server ? plan.ModelBytes : plan.UpdateBytes;
    }
}
