using TaskSwarm.App.Clusters;
using TaskSwarm.App.Output;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Robustness;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.App.Robustness;

/// <summary>The trials that drive some plans through the same days, wherever they are made.</summary>
internal sealed class DayTrials(ComparisonPlan plan)
{
    private readonly ComparisonProgress _progress = new(plan.Runs);

    public ComparisonPlan Plan => plan;

    /// <param name="plans">The plans.</param>
    /// <param name="days">The days.</param>
    /// <param name="renegotiated">How many of the first days are also driven with renegotiation.</param>
    public static DayTrials Of(IReadOnlyList<TestedPlan> plans, DayRange days, int renegotiated)
    {
        DayRange some = days with { Count = Math.Min(renegotiated, days.Count) };
        IEnumerable<ComparisonColumn> trials = plans.SelectMany(
            (tested, index) => tested.Trials(days, renegotiates: false).Concat(tested.Trials(some, renegotiates: true))
                .Select(trial => trial with
                {
                    Name = plans.Count == 1 ? trial.Name : $"{trial.Name} of plan {index + 1}",
                    Scenario = index,
                }));
        TrialScenario first = plans[0].Input;
        Simulation day = plans[0].Scenario.Simulation;
        return new DayTrials(new ComparisonPlan(first.File, day.Name, day.Kind, "setting", [.. trials], [day.Seed], [])
        {
            Text = first.Text,
            Companions = first.Companions,
            OtherScenarios = [.. plans.Skip(1).Select(static tested => tested.Input)],
        });
    }

    /// <inheritdoc cref="Make"/>
    public DayTrials MakeHere(Terminal terminal, ScenarioLoader loader, int? workers = null, TimeSpan? limit = null)
    {
        var here = new ComparisonService(loader, plan.Scenarios) { TrialLimit = limit };
        return Make(terminal, (made, stop) => here.Run(plan, workers ?? Environment.ProcessorCount, made, stop));
    }

    /// <summary>Shows the progress while the trials are made.</summary>
    /// <exception cref="OperationCanceledException">The user has interrupted.</exception>
    /// <exception cref="ClusterException">A day has no outcome.</exception>
    public DayTrials Make(Terminal terminal, Action<ComparisonProgress, CancellationToken> make)
    {
        using var signals = TerminationSignals.Announced(terminal, "Stopping");
        using var display =
            new ProgressDisplay(terminal, (_, _) => $"driving: {100 * _progress.Ended / plan.Runs} % of the days");
        make(_progress, signals.Token);
        signals.Token.ThrowIfCancellationRequested();
        if (_progress.Ended < plan.Runs)
        {
            throw new ClusterException("Not all days were driven, so there is no result.");
        }

        IEnumerable<ResultsLine> results = _progress.Results.OrderBy(static r => r.Key).Select(static r => r.Value);
        return results.FirstOrDefault(static result => !result.IsComplete) is ResultsLine failed
            ? throw new ClusterException($"One of the {failed.Setting} has failed: {failed.Reason}")
            : this;
    }

    /// <summary>The outcomes of the plan with an index, in the order of their days.</summary>
    public DayOutcome[] DaysOf(int index, bool renegotiated) =>
    [
        .. plan.Columns.Index()
            .Where(trial => trial.Item.Scenario == index && TestedPlan.Renegotiates(trial.Item) == renegotiated)
            .SelectMany(trial => _progress.Results[trial.Index].Days!),
    ];
}
