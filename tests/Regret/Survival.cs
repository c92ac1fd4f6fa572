using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Regret;

/// <summary>A run in trouble beside the same run without it.</summary>
/// <param name="Trouble">The setting that causes it.</param>
/// <param name="Done">Its tasks done, as a share of those in the calm run.</param>
/// <param name="Time">When its last task was done, as a multiple of that in the calm run.</param>
internal sealed record Ordeal(string Trouble, double Done, double Time);

/// <summary>Measures what a scenario gets done without its leader, or on a bad network.</summary>
internal sealed class Survival
{
    /// <summary>The share of the calm run's tasks that must be done.</summary>
    public const double Enough = 0.95;

    /// <summary>The multiple of the calm run's time that a run with lost messages may take.</summary>
    public const double Slowest = 2;

    private readonly Func<ScenarioOverrides, ScenarioResult> _load;
    private readonly RunResult _calm;

    public Survival(Func<ScenarioOverrides, ScenarioResult> load)
    {
        _load = load;
        _calm = Run([]);
    }

    public bool HasTasks => _calm.Ledger.Done > 0;

    public static Survival Of(RegretKind kind, int seed) =>
        new(overrides => Shipped.Loader.LoadText($"{kind.Name}.yaml", kind.Draw(seed).Text, overrides));

    /// <summary>The first leader is lost for good, at instants that are spread evenly over the calm run.</summary>
    public IEnumerable<Ordeal> WithoutLeader(int instants) =>
        from leader in _calm.Simulation.Agents.Where(agent => agent.IsLeader).Take(1)
        from instant in Enumerable.Range(0, instants)
        let at = (long)(LastDone(_calm) * 1000 * (instant + 0.5) / instants)
        select Under(Invariant($"faults[]={{at: {at}ms, crash: {leader.Name}, permanent: true}}"));

    public Ordeal WithLoss() => Under("network.loss=25%");

    private static double LastDone(RunResult run) => run.Ledger.Tasks.Where(task => task.State == TaskState.Done)
        .Select(task => task.EndedAt.Seconds).DefaultIfEmpty(double.PositiveInfinity).Max();

    private Ordeal Under(string trouble)
    {
        RunResult run = Run([trouble]);
        return new Ordeal(trouble, (double)run.Ledger.Done / _calm.Ledger.Done, LastDone(run) / LastDone(_calm));
    }

    private RunResult Run(string[] set)
    {
        ScenarioResult loaded = _load(new ScenarioOverrides { Set = set });
        RunResult run = SequentialHost.Run(
            loaded.Simulation ?? throw new InvalidDataException(loaded.Problems[0].ToString()));
        return run is { Outcome: RunOutcome.Completed, Violations.Count: 0 }
            ? run
            : throw new InvalidOperationException(
                $"{run.Simulation.Kind}, seed {run.Simulation.Seed}, with [{string.Join(' ', set)}]: "
                + $"{run.Outcome} {run.Failure} {string.Join("; ", run.Violations.Take(3))}");
    }
}
