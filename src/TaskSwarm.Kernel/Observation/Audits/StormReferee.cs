using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Audits;

/// <summary>A kind's own rules for judging a run under <c>stress --storms</c>. Unless the referee excuses a task, every
/// task that is done without a storm must be done by the core: the agents that are up in the end, and can reach each
/// other and the journal.</summary>
/// <remarks>Each run has a referee of its own, which is not stored.</remarks>
public class StormReferee
{
    /// <summary>The metrics that measure the loss caused by a storm, the most important first. Metrics that the run
    /// without a storm lacks are left out. If none remains, the kind's key figures are used.</summary>
    public virtual IReadOnlyList<ObjectiveTerm> Objective => [];

    /// <summary>The assignments for <c>--set</c> that remove the scenario's deadlines and the ends of its time windows;
    /// empty if it has none. A storm without a clear verdict is run again with these settings.</summary>
    public virtual IReadOnlyList<string> SettingsWithoutDeadlines => [];

    /// <summary>Called for each event of the run, in order.</summary>
    public virtual void OnEvent(in EventRecord record)
    {
    }

    /// <summary>The run's safety violations, other than those found by monitors and audits. By default, the first
    /// problem of each <see cref="ITroubleSource"/> that reports the run as failed.</summary>
    public virtual IEnumerable<Accident> Accidents(RunResult run) => run.Readers.OfType<ITroubleSource>()
        .Where(static source => source.HasFailed)
        .SelectMany(
            static source => source.Troubles.Take(1),
            static (source, trouble) => new Accident(trouble) { Sort = source.GetType().Name });

    /// <summary>The reason why no protocol could have let the core's agents do a task, worded the same for all such
    /// tasks; null unless the task is provably impossible.</summary>
    public virtual string? WhyImpossible(RunResult run, TaskId task, IReadOnlySet<AgentId> core) =>
        run.Simulation.Facts is { } facts
            && facts.Workers.Where(core.Contains).All(agent => facts.WhyUnable(agent, task) is not null)
                ? "no agent of the core is able to do the task"
                : null;

    /// <summary>Names a limit, such as <c>a budget</c>, that may keep able agents from doing a task by the given time;
    /// null if there is none. Such a task is neither required nor excused. The task's deadline and time window need not
    /// be named.</summary>
    public virtual string? LimitOn(TaskId task, SimTime until) => null;
}

/// <summary>A safety violation: something that must not happen under any fault.</summary>
/// <param name="Text">What happened.</param>
/// <param name="Excuse">The reason why no protocol could have prevented the violation; null unless that is proven.
/// </param>
public sealed record Accident(string Text, string? Excuse = null)
{
    /// <summary>A key that like accidents share, so that their storms are reported together; never shown. If it is
    /// null, accidents are alike if their texts differ only in numbers and in the names of agents.</summary>
    public string? Sort { get; init; }
}

/// <summary>One term of the objective function that a scenario optimises.</summary>
/// <param name="Metric">The name of a metric of the run, such as <c>cost.total</c>.</param>
/// <param name="Weight">The term's factor in a weighted sum with the other weighted terms, above 0; null if the term is
/// not traded off against them.</param>
public sealed record ObjectiveTerm(string Metric, double? Weight = null)
{
    /// <summary>Whether a higher value is better, as for a profit.</summary>
    public bool IsMaximised { get; init; }

    /// <summary>Computes the term from the run's metrics; null if the term is itself a metric.</summary>
    internal Func<MetricSet, double?>? Formula { get; init; }

    /// <summary>For a term that sums lateness, the weight of each task; null if all count alike.</summary>
    internal Func<TaskId, double>? TaskWeight { get; init; }
}
