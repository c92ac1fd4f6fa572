using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Regret;

/// <summary>A run in trouble beside the same run without it.</summary>
/// <param name="Trouble">The setting that causes it.</param>
/// <param name="Done">Its tasks done, as a share of those in the calm run.</param>
/// <param name="Time">When its last task was done, as a multiple of that in the calm run.</param>
internal sealed record Ordeal(string Trouble, double Done, double Time);

/// <summary>Measures what a scenario gets done without one of its agents, or on a bad network.</summary>
internal sealed class Survival
{
    /// <summary>The share of the calm run's tasks that must be done.</summary>
    public const double Enough = 0.95;

    /// <summary>The multiple of the calm run's time that a run with lost messages may take.</summary>
    public const double Slowest = 2;

    private readonly Func<ScenarioOverrides, ScenarioResult> _load;
    private readonly string[] _settings;

    private Survival(Func<ScenarioOverrides, ScenarioResult> load, string[] settings)
    {
        (_load, _settings) = (load, settings);
        Calm = Run([]);
    }

    public RunResult Calm { get; }

    /// <summary>Null if the scenario has no tasks, or is refused with the settings.</summary>
    public static Survival? Of(Func<ScenarioOverrides, ScenarioResult> load, params string[] settings) =>
        (settings.Length == 0 || load(new ScenarioOverrides { Set = settings }).Simulation is not null)
        && new Survival(load, settings) is { Calm.Ledger.Done: > 0 } survival ? survival : null;

    public static Survival? Of(RegretKind kind, int seed, params string[] settings) =>
        Of(overrides => Shipped.Loader.LoadText($"{kind.Name}.yaml", kind.Draw(seed).Text, overrides), settings);

    /// <summary>The first leader is lost for good, at instants that are spread evenly over the calm run.</summary>
    public IEnumerable<Ordeal> WithoutLeader(int instants) =>
        from leader in Agents.Where(agent => Calm.Simulation.Agents[agent.Index].IsLeader).Take(1)
        from instant in Enumerable.Range(0, instants)
        select Without(leader, instant, instants);

    /// <summary>At each of those instants some of the other agents are lost, each in a run of its own. They take turns,
    /// from the busiest on.</summary>
    public IEnumerable<Ordeal> WithoutWorkers(int instants, int each)
    {
        AgentId[] workers =
        [
            .. Agents.Where(agent => !Calm.Simulation.Agents[agent.Index].IsLeader)
                .OrderByDescending(agent => Calm.Ledger.Tasks.Count(task => task.Holder == agent)),
        ];
        int count = workers.Length > 1 ? Math.Min(each, workers.Length) : 0;
        return from instant in Enumerable.Range(0, instants)
               from turn in Enumerable.Range(instant * count, count)
               select Without(workers[turn % workers.Length], instant, instants);
    }

    public Ordeal WithLoss() => Under("network.loss=25%", static _ => 0);

    private IEnumerable<AgentId> Agents => Calm.Simulation.Agents.Index().Where(agent => !agent.Item.IsEnvironment)
        .Select(agent => new AgentId(agent.Index));

    private static double LastDone(RunResult run) => run.Ledger.Tasks.Where(task => task.State == TaskState.Done)
        .Select(task => task.EndedAt.Seconds).DefaultIfEmpty(double.PositiveInfinity).Max();

    private Ordeal Without(AgentId lost, int instant, int instants)
    {
        long at = (long)(LastDone(Calm) * 1000 * (instant + 0.5) / instants);
        return Under(
            Invariant($"faults[]={{at: {at}ms, crash: {Calm.AgentNames[lost.Index]}, permanent: true}}"),
            run => Calm.Simulation.Agents[lost.Index].IsLeader ? 0 : Excused(run, lost));
    }

    /// <summary>The referee: how many of the calm run's tasks no other agent could do. By the scenario, no other is
    /// able to do the task even when idle, or no other vehicle has time left for it, or it needs the output of such
    /// a task. A flight has a slot and a landing for each drone, and goes on without those of a lost one.</summary>
    private int Excused(RunResult run, AgentId lost)
    {
        TaskRecord[] missing =
        [
            .. Calm.Ledger.Tasks.Where(
                task => task.State == TaskState.Done && run.Ledger.Find(task.Id)?.State != TaskState.Done),
        ];
        if (run.Simulation.Facts is not IScenarioFacts facts)
        {
            return Math.Min(
                missing.Count(task => run.Ledger.Find(task.Id) is null or { State: TaskState.Cancelled }),
                Calm.Ledger.Tasks.Count(task => task.Holder == lost));
        }

        HashSet<string> impossible =
        [
            .. missing.Where(task => facts.Workers.All(other => other == lost
                || facts.WhyUnable(other, task.Id) is not null
                || (facts is FleetFacts fleet && !HasTimeLeft(run, fleet.Plan, other, task.Id))))
                .Select(task => task.Name),
        ];
        for (int known = 0; known < impossible.Count;)
        {
            known = impossible.Count;
            HashSet<string?> reasons = [.. impossible.Select(name => new Reason(ReasonCode.InputNotDone, name).Text)];
            impossible.UnionWith(
                missing.Where(task => reasons.Contains(run.Ledger.Find(task.Id)?.Reason)).Select(task => task.Name));
        }

        // A task that only the troubled run has done makes up for a missing one, which is not excused as well.
        return Math.Clamp(Calm.Ledger.Done - run.Ledger.Done, 0, impossible.Count);
    }

    /// <summary>Whether a vehicle could have served a request after all that it has served, within its shift and, if
    /// lateness is not allowed, the request's window.</summary>
    private static bool HasTimeLeft(RunResult run, FleetPlan plan, AgentId agent, TaskId task)
    {
        VehicleSpec vehicle = plan.Fleet[FleetDirectory.IndexOf(agent)];
        long back = run.Ledger.Tasks.Where(done => done.State == TaskState.Done && done.Holder == agent)
            .Select(done => done.EndedAt.Micros
                + vehicle.StraightTrip(plan.Requests[done.Id.Number].Delivery.Place, vehicle.Depot).Micros)
            .Append(plan.Requests[task.Number].ReleaseMicros).Max();
        TaskSpec spec = FleetPlan.TaskOf(plan.Requests[task.Number]);
        return new Route(vehicle, Route.StartInDepot(vehicle, back), []).BestInsertion(
            plan.RequestOf(plan.ServesLate ? spec with { WindowEnd = new(TimeWindow.Latest) } : spec)).IsFeasible;
    }

    private Ordeal Under(string trouble, Func<RunResult, int> excused)
    {
        RunResult run = Run([trouble]);
        int possible = Calm.Ledger.Done - excused(run);
        return new Ordeal(
            trouble, possible == 0 ? 1 : (double)run.Ledger.Done / possible, LastDone(run) / LastDone(Calm));
    }

    private RunResult Run(string[] set)
    {
        ScenarioResult loaded = _load(new ScenarioOverrides { Set = [.. _settings, .. set] });
        RunResult run = SequentialHost.Run(
            loaded.Simulation ?? throw new InvalidDataException(loaded.Problems[0].ToString()));
        return run is { Outcome: RunOutcome.Completed, Violations.Count: 0 }
            ? run
            : throw new InvalidOperationException(
                $"{run.Simulation.Kind}, seed {run.Simulation.Seed}, with [{string.Join(' ', set)}]: "
                + $"{run.Outcome} {run.Failure} {string.Join("; ", run.Violations.Take(3))}");
    }
}
