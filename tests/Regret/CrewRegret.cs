using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Random;
using static TaskSwarm.Regret.Written;

namespace TaskSwarm.Regret;

/// <summary>Work that arrives at once, and whose end counts.</summary>
/// <param name="Seconds">Its work at speed 1.</param>
/// <param name="Depth">The number of tasks on its longest path.</param>
/// <param name="Weight">The weight of its tardiness.</param>
internal sealed record CrewJob(double Seconds, int Depth, double Weight = 1);

/// <summary>The names under which a kind measures its jobs.</summary>
/// <param name="Response">The mean seconds from arrival to end.</param>
/// <param name="Tardiness">The weighted seconds of tardiness in all.</param>
/// <param name="Late">The number of late jobs.</param>
internal sealed record JobMetrics(string Response, string Tardiness, string Late)
{
    public static JobMetrics OfTasks { get; } =
        new("tasks.response.seconds.mean", "crew.tardiness.seconds", "tasks.deadline.misses");

    /// <summary>The most seconds from arrival to end.</summary>
    public string Longest => Response.Replace(".mean", ".max", StringComparison.Ordinal);
}

/// <summary>
/// The kinds with crews. The loss is the makespan, or the mean response time if work arrives bit by bit. With due times
/// it is the tardiness plus the work itself, since a ratio to a tardiness near zero would say nothing (Vepsalainen and
/// Morton, Management Science 33(8), 1987, divide by the work, too). The default is allowed one
/// <see cref="CrewShape.LongestRoundTrip"/> for each task on a job's longest path.
/// </summary>
internal abstract class CrewRegret : RegretKind
{
    protected const string Makespan = "crew.makespan.seconds";

    /// <summary>The least number of jobs of which a Poisson process is sure to bring some.</summary>
    private const int MinPoissonJobs = 16;

    public override IReadOnlyList<string> Rules { get; } =
        [Plain, "fifo", "spt", "edd", "atc", "longest-path", "heft", "load-balancing"];

    public override bool HasVariants => true;

    /// <summary>What the names of agents begin with.</summary>
    protected abstract string Prefix { get; }

    protected sealed override RegretCase Draw(int seed, RandomStream random, ScenarioLimits limits) =>
        Draw(new CrewShape(seed, random, limits));

    protected abstract RegretCase Draw(CrewShape shape);

    /// <summary>The fields that all kinds have.</summary>
    /// <param name="shape">The scenario.</param>
    /// <param name="seconds">About how long its work takes.</param>
    /// <param name="allocation">Fields of <c>allocation</c>.</param>
    protected string Head(CrewShape shape, double seconds, params string[] allocation)
    {
        // Enough for an allocation that is far too slow, which is then measured and not cut off.
        double duration = (20 * (seconds + shape.TaskSeconds)) + 1800;
        double planning = shape.Random.OneIn(4) ? shape.Random.LogUniform(5 * shape.RoundTrip, 60) : 0;
        return Text($"taskswarm: 1\nkind: {Name}\nname: regret\nseed: {shape.Seed}\nduration: {duration:0}s\n")
            + shape.Network.Line(
                [.. shape.FarGroups().Select(far => ($"{far.Name(Prefix)}*", far.Latency!.Value))], shape.Harsh.Loss)
            + (planning > 0 ? $"planning: {Exact(Digits(planning))}\n" : "")
            + shape.Limits.AllocationLine([.. allocation, .. Heartbeat(shape)])
            + (shape.Limits.HasSquads ? Squads() : "");
    }

    /// <summary>Whether a steady stream of so many jobs is written as a Poisson process, and not as a list.</summary>
    protected static bool DrawIsPoisson(CrewShape shape, int jobs) => shape.Limits.StreamLoad is not null
        || (shape.Sort.Arrivals == Arrivals.Steady && jobs >= MinPoissonJobs && shape.Random.OneIn(2));

    /// <summary>A scenario with the loss and the allowance of its sort.</summary>
    protected static RegretCase CaseOf(
        CrewShape shape, string traits, string text, IReadOnlyList<CrewJob> jobs, JobMetrics names)
    {
        traits += shape.Harsh.Loss > 0 ? Text($", loss {shape.Harsh.Loss:0.## %}") : "";
        var drawn = new RegretCase(
            traits, text, IfAllDone(metrics => metrics.Values[shape.IsStatic ? Makespan : names.Response]))
        {
            Longest = IfAllDone(metrics => metrics.Values[names.Longest]),
            LongestAllowance = jobs.Max(job => job.Depth) * shape.LongestRoundTrip,
        };
        if (!shape.Sort.HasDueTimes)
        {
            double depth = shape.IsStatic ? jobs.Max(job => job.Depth) : jobs.Average(job => job.Depth);
            return drawn with { Allowance = depth * shape.LongestRoundTrip };
        }

        double work = jobs.Sum(job => job.Weight * job.Seconds);
        double allowance = jobs.Sum(job => job.Weight * job.Depth) * shape.LongestRoundTrip;
        return drawn with
        {
            Loss = IfAllDone(metrics => work + metrics.Values[names.Tardiness]),
            Allowance = allowance,
            AllowedShare = metrics => Math.Min(1, metrics.Values[names.Late] / jobs.Count),
        };
    }

    protected static Func<MetricSet, double> IfAllDone(Func<MetricSet, double> loss) =>
        metrics => metrics.Find("tasks.success.rate") < 1 ? double.PositiveInfinity : loss(metrics);

    /// <summary>Most users leave the heartbeat to the program. Storms size their faults by it, so they draw one.
    /// </summary>
    private static string[] Heartbeat(CrewShape shape) => shape.Limits.IsAlwaysFeasible
        ? [Text($"heartbeat: {Math.Ceiling(shape.TaskSeconds * shape.Random.LogUniform(0.05, 0.5))}s")]
        : [];

    private string Squads() => $$"""
        squads:
          - { name: outer, agents: ["{{Prefix}}0*"], onEscalation: { maxRestarts: 1, backoff: 20s } }
          - { name: inner, parent: outer, agents: ["{{Prefix}}2*"], supervision: { policy: escalate },
              onEscalation: { policy: escalate } }

        """;
}
