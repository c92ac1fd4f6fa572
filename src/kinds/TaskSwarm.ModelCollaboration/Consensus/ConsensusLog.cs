using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Graphs;
using static System.FormattableString;

namespace TaskSwarm.ModelCollaboration.Consensus;

/// <summary>Projections of a model after a step (<see cref="PeerPlan.Project"/>), and the number of neighbours' models
/// received in time for it.</summary>
internal sealed record ModelMoved(
    int Step, int Heard, double First, double Second, double Third, double Fourth, long Fingerprint) : DomainEvent;

/// <summary>A member marked a neighbour as failed or live, and changed its links accordingly.</summary>
internal sealed record LinksChanged(int Step, int Neighbours) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new(Invariant($"now has {Neighbours} neighbours"));
}

/// <summary>Reads a consensus run: the convergence rate against the prediction from the graph's Laplacian, and accuracy
/// before and after. <paramref name="step"/> is the step size towards each neighbour's model.</summary>
internal sealed class ConsensusLog(PeerPlan plan, double step) : IRunReader, IPlotSource
{
    private const double FitFrom = 0.9;
    private const double FitTo = 1e-3;

    private readonly SortedDictionary<int, List<double[]>> _open = [];
    private readonly List<(double Seconds, int Step, double Disagreement)> _steps = [];
    private readonly PeerEvaluations _evaluations = new();
    private int _repairs;

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case LinksChanged:
                _repairs++;
                break;
            case ModelMoved moved:
                Add(moved, record.Time.Seconds);
                break;
            case ModelJudged judged:
                _evaluations.Add(record.Agent, judged);
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        metrics.Set(ModelMetrics.ConsensusLinksChanged, _repairs);
        metrics.Set(ModelMetrics.ConsensusSteps, _steps.Count == 0 ? 0 : _steps[^1].Step);
        _evaluations.Report(metrics);
        if (_steps.Count == 0 || plan.Graph.Count < 2)
        {
            return;
        }

        // Fitted per step, not per second: the theory predicts the disagreement's decay per step.
        double measured = StableMath.Exp(-DecayFit.Rate(
            [.. _steps.Select(s => ((double)s.Step, s.Disagreement))], FitFrom, FitTo));
        (double second, double largest) = LaplacianSpectrum.Of(plan.Graph, static (_, _) => 1);
        double promised = Math.Max(Math.Abs(1 - (step * second)), Math.Abs(1 - (step * largest)));
        metrics.Set(ModelMetrics.ConsensusDisagreement, _steps[^1].Disagreement);
        metrics.Set(ModelMetrics.ConsensusFactor, measured);
        metrics.Set(ModelMetrics.ConsensusFactorTheory, promised);
        metrics.Set(ModelMetrics.ConsensusFactorErrorPercent, 100 * Math.Abs((measured / promised) - 1));
    }

    public RunPlot Plot(IReadOnlyList<string> agentNames)
    {
        Series distance = _steps.Where(s => s.Disagreement > 0)
            .AsSeries("from the mean model", s => (s.Seconds, StableMath.Log10(s.Disagreement)));
        return new RunPlot("Consensus of models", [new SeriesPanel("Disagreement", "log10", [distance], [])]);
    }

    /// <summary>Records a step once all members have made it: disagreement is defined only over all models.</summary>
    private void Add(ModelMoved moved, double seconds)
    {
        _open.TryAdd(moved.Step, []);
        List<double[]> members = _open[moved.Step];
        members.Add([moved.First, moved.Second, moved.Third, moved.Fourth]);
        if (members.Count == plan.Members.Count)
        {
            _steps.Add((seconds, moved.Step, Math.Sqrt(Disagreement.Squared(members))));
            _open.Remove(moved.Step);
        }
    }
}
