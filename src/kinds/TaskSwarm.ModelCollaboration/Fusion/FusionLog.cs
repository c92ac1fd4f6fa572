using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios;
using static System.FormattableString;

namespace TaskSwarm.ModelCollaboration.Fusion;

/// <summary>The combiner evaluated a member's predictions.</summary>
/// <param name="Round">The round.</param>
/// <param name="Member">The member.</param>
/// <param name="Accuracy">Share of test images classified correctly.</param>
/// <param name="Weight">Weight of the member, 0 to 1; -1 for rules without weights.</param>
internal sealed record OpinionJudged(int Round, AgentId Member, double Accuracy, double Weight) : DomainEvent;

/// <summary>Predictions were fused, and the result was evaluated on the test images.</summary>
/// <param name="Round">The round.</param>
/// <param name="Form">The rule, a <see cref="FusionForm"/>.</param>
/// <param name="Members">Number of members whose predictions were fused.</param>
/// <param name="Accuracy">Share of test images classified correctly.</param>
/// <param name="Loss">Mean cross-entropy on them, nats.</param>
/// <param name="Best">Accuracy of the best single member on them.</param>
/// <param name="KktResidual">Residual of the weights' KKT optimality conditions; 0 for rules without fitted
/// weights.</param>
/// <param name="Fingerprint">Fingerprint of the fused predictions.</param>
internal sealed record OpinionsFused(
    int Round, int Form, int Members, double Accuracy, double Loss, double Best, double KktResidual, long Fingerprint)
    : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new(Invariant(
        $"combines {Members} opinions in round {Round}: {Accuracy:0.0%} are right"));
}

/// <summary>Accuracy stagnated, so another <see cref="FusionForm"/> is tried after this round.</summary>
internal sealed record FusionRuleChanged(int Round, int Form) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new($"tries the next rule: {(FusionForm)Form}");
}

/// <summary>Reads and plots the accuracy of individual and fused predictions.</summary>
internal sealed class FusionLog : IRunReader, IPlotSource
{
    private readonly List<(double Seconds, OpinionsFused Fused)> _curve = [];
    private readonly SortedDictionary<int, List<(double Seconds, double Accuracy, double Weight)>> _members = [];
    private readonly List<Moment> _changes = [];
    private readonly EventSums _sums = new EventSums()
        .Count<OpinionsFused>(ModelMetrics.FusionRounds)
        .Count<FusionRuleChanged>(ModelMetrics.FusionRuleChanges)
        .Count<MemberDroppedOut>(ModelMetrics.LearningDropouts)
        .Count<UpdateRefused>(ModelMetrics.FusionOpinionsRefused);

    public void OnEvent(in EventRecord record)
    {
        _sums.Add(record.Event);
        switch (record.Event)
        {
            case OpinionJudged judged:
                _members.TryAdd(judged.Member.Index, []);
                _members[judged.Member.Index].Add((record.Time.Seconds, judged.Accuracy, judged.Weight));
                break;
            case OpinionsFused fused:
                _curve.Add((record.Time.Seconds, fused));
                break;
            case FusionRuleChanged:
                _changes.Add(new Moment(record.Time.Seconds, "next rule"));
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        _sums.Report(metrics);
        if (_curve.Count == 0)
        {
            return;
        }

        OpinionsFused last = _curve[^1].Fused;
        metrics.Set(ModelMetrics.ModelAccuracy, last.Accuracy);
        metrics.Set(ModelMetrics.ModelAccuracyBest, _curve.Max(p => p.Fused.Accuracy));
        metrics.Set(ModelMetrics.ModelLoss, last.Loss);
        metrics.Set(ModelMetrics.MemberAccuracyBest, last.Best);
        metrics.Set(ModelMetrics.MemberAccuracyMean, _members.Values.Average(m => m[^1].Accuracy));
        metrics.Set(ModelMetrics.FusionGainPoints, 100 * (last.Accuracy - last.Best));
        metrics.Set(ModelMetrics.FusionKktResidual, _curve.Max(p => p.Fused.KktResidual));
        metrics.Set(ModelMetrics.FusionMembersMean, _curve.Average(p => (double)p.Fused.Members));
    }

    public RunPlot Plot(IReadOnlyList<string> agentNames)
    {
        Series[] members = [.. SeriesOf(agentNames, at => at.Accuracy)];
        Series Together(Func<OpinionsFused, double> value) =>
            _curve.AsSeries("together", p => (p.Seconds, value(p.Fused))) with { Colour = members.Length };
        return new RunPlot(
            "Fusion",
            [
                new SeriesPanel(
                    "Accuracy on test images", "share",
                    [.. members, Together(fused => fused.Accuracy)], _changes),
                new SeriesPanel("Weights of members", "share", [.. SeriesOf(agentNames, at => at.Weight)], _changes),
                new SeriesPanel(
                    "Loss on test images, together", "cross-entropy, nats", [Together(fused => fused.Loss)],
                    _changes),
            ]);
    }

    /// <summary>One series per member, with gaps for rules without weights.</summary>
    private IEnumerable<Series> SeriesOf(
        IReadOnlyList<string> agentNames, Func<(double Seconds, double Accuracy, double Weight), double> value) =>
        _members.Select(
            m => m.Value.Where(at => value(at) >= 0).AsSeries(agentNames[m.Key], at => (at.Seconds, value(at))));
}
