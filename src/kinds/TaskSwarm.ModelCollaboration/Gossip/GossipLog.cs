using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Graphs;

namespace TaskSwarm.ModelCollaboration.Gossip;

/// <summary>Reads a gossip run: convergence per exchange against theory, drift of the mean model, and accuracy before
/// and after.</summary>
/// <remarks>An exchange counts when the answering member moves. The asking member's model is fixed until it receives
/// the mean, so it counts as moved at the same time.</remarks>
internal sealed class GossipLog(PeerPlan plan) : IRunReader, IPlotSource, ITroubleSource
{
    // Below this share, rounding of single-precision parameters contributes to the disagreement.
    private const double LeastShare = 1e-8;

    private readonly ModelSpread _models = new(plan.Graph);
    private readonly List<(double Seconds, double Exchange, double Distance)> _points = [];
    private readonly List<double> _meanAtFirst = [];
    private readonly PeerEvaluations _evaluations = new();
    private readonly EventSums _sums = new EventSums()
        .Count<ModelAveraged>(ModelMetrics.GossipExchanges, averaged => !averaged.HasAsked)
        .Count<ExchangeRefused>(ModelMetrics.GossipRefused)
        .Count<ExchangeAbandoned>(ModelMetrics.GossipAbandoned);

    private double _first;
    private long _measured;
    private double _factors;
    private double _expected;

    public IReadOnlyList<string> Troubles =>
        _sums[ModelMetrics.GossipExchanges] == 0 && _sums[ModelMetrics.GossipAbandoned] > 0
            ? ["no exchange got through, so each member has only the model that it trained alone"]
            : [];

    public void OnEvent(in EventRecord record)
    {
        _sums.Add(record.Event);
        switch (record.Event)
        {
            case ModelStands stands:
                _models.Set(record.Agent.Index, [stands.First, stands.Second, stands.Third, stands.Fourth]);
                BeginIfComplete();
                break;
            case ModelAveraged { HasAsked: false } averaged:
                Add(record, averaged);
                break;
            case AgentCrashed:
                _models.Remove(record.Agent.Index);
                break;
            case ModelJudged judged:
                _evaluations.Add(record.Agent, judged);
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        _sums.Report(metrics);
        metrics.Set(ModelMetrics.GossipFactorTheory, GossipTheory.FactorOf(plan.Graph));
        _evaluations.Report(metrics);
        if (_measured == 0)
        {
            return;
        }

        metrics.Set(ModelMetrics.GossipDisagreement, _points[^1].Distance);
        metrics.Set(ModelMetrics.GossipFactor, _factors / _measured);
        metrics.Set(ModelMetrics.GossipFactorExpected, _expected / _measured);
        if (_models.IsComplete)
        {
            metrics.Set(ModelMetrics.GossipDrift, Drift());
        }
    }

    public RunPlot Plot(IReadOnlyList<string> agentNames)
    {
        (double Seconds, double Exchange, double Distance)[] apart = _points.Where(p => p.Distance > 0).ToArray();
        double factor = GossipTheory.FactorOf(plan.Graph);
        Series distance = apart.AsSeries("from the mean model", p => (p.Seconds, StableMath.Log10(p.Distance)));
        Series bound = apart.AsSeries(
            "bound on its mean square, exchange by exchange",
            p => (p.Seconds, (StableMath.Log10(_first) + (p.Exchange * StableMath.Log10(factor))) / 2));
        return new RunPlot("Gossip of models", [new SeriesPanel("Disagreement", "log10", [distance, bound], [])]);
    }

    private void BeginIfComplete()
    {
        if (_models.IsComplete && _meanAtFirst.Count == 0)
        {
            _first = _models.Squared;
            _meanAtFirst.AddRange(_models.Mean);
        }
    }

    private void Add(in EventRecord record, ModelAveraged averaged)
    {
        double[] mean = [averaged.First, averaged.Second, averaged.Third, averaged.Fourth];
        bool isMeasured = _models.IsComplete && _first > 0;
        double before = isMeasured ? _models.Squared : 0;
        double expected = before > LeastShare * _first ? _models.ExpectedFactor : 0;
        _models.Set(record.Agent.Index, mean);
        if (_models.Has(averaged.With.Index))
        {
            _models.Set(averaged.With.Index, [.. mean]);
        }

        if (!isMeasured)
        {
            return;
        }

        double after = _models.Squared;
        _points.Add((record.Time.Seconds, _sums[ModelMetrics.GossipExchanges], Math.Sqrt(after)));
        if (before > LeastShare * _first)
        {
            _measured++;
            _factors += after / before;
            _expected += expected;
        }
    }

    /// <summary>Drift of the mean model since all members had trained, relative to the initial disagreement, root mean
    /// square.</summary>
    private double Drift()
    {
        double squared = _models.Mean.Zip(_meanAtFirst, (now, then) => (now - then) * (now - then)).Sum();
        return Math.Sqrt(squared * plan.Members.Count / _first);
    }
}

/// <summary>
/// Predicted convergence of pairwise gossip (Boyd et al. 2006, section III): a member is drawn uniformly, then one of
/// its neighbours uniformly, and both move to their mean, so that x becomes W x with W a projection. The mean square
/// disagreement after an exchange is x' E[W] x, at most the second largest eigenvalue of E[W] times that before.
/// </summary>
internal static class GossipTheory
{
    /// <summary>The second largest eigenvalue of E[W]: upper bound on the reduction factor of the mean square
    /// disagreement per exchange. The graph must be connected, with at least two vertices.</summary>
    public static double FactorOf(InteractionGraph graph) =>
        1 - LaplacianSpectrum.Of(graph, (a, b) => WeightOf(graph, a, b)).Second;

    /// <summary>The weight of an edge in the Laplacian I - E[W]: half the chance that an exchange uses it.</summary>
    public static double WeightOf(InteractionGraph graph, int a, int b) =>
        ((1.0 / graph.Neighbours(a).Count) + (1.0 / graph.Neighbours(b).Count)) / graph.Count / 2;
}
