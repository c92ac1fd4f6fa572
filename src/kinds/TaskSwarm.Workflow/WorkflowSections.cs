using TaskSwarm.Crews;
using TaskSwarm.Crews.Recovery;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Workflow;

internal sealed record WorkflowSections(
    [Duration(
        "planning time before work may begin; all times of tasks count from the end of the planning",
        Above = "0s", Max = "3650d", Default = "10s")]
    SimDuration Planning,
    [Field("groups of identical processing units", MinItems = 1, MaxItems = 10_000)]
    IReadOnlyList<UnitGroup> Units,
    [Field("whether the transfers of a unit share its bandwidth; otherwise each has all of it", Default = false)]
    bool SharedLinks,
    [Field("the task graph", Default = "[]")] IReadOnlyList<WorkDeclaration> Tasks,
    [Field("a task graph that the seed draws", FixedAtStart = "the graph is drawn at the start")] RandomGraph? Graph,
    [Field("task graphs that arrive while others run")] JobsSection? Jobs,
    [Field("tasks that take longer than expected")] StragglerModel? Stragglers,
    [Field("the best known makespan in seconds, for comparison", Above = 0)] double? BestKnown,
    [Field("names of tasks or jobs that are no longer wanted", MaxItems = 100_000, Default = "[]")]
    IReadOnlyList<Located<string>> Cancelled,
    [Field("names of units that take no further work", MaxItems = 100_000, Default = "[]")]
    IReadOnlyList<Located<string>> Retired);

[Section("a group of units")]
internal sealed record UnitGroup(
    [Name("name of the unit; with a count, the prefix of numbered names")] Located<string> Name,
    [Field("number of units", Min = 1, Max = 10_000, Default = 1)] int Count,
    [Field("units of work per second", Min = 0.001, Max = 1e6, Default = 1)] double Speed,
    [Field("number of cores that tasks can use at once", Min = 1, Max = 10_000, Default = 1)] int Cores,
    [Field("maximum storage per task (default: unlimited)", Above = "0B")] long? Storage,
    [Field("memory that the tasks which run at once share (default: unlimited)", Above = "0B")] long? Memory,
    [Field("bandwidth for sending and receiving inputs (default: transfers take no time)", Unit = "bit/s")]
    long? Bandwidth,
    [Name("skills of the unit", MaxItems = 64, Default = "[]")] Located<IReadOnlyList<string>> Skills,
    [Field("cost per second and core in use", Min = 0, Max = 1e9, Default = 0)] double Price)
{
    public IEnumerable<string> Names => NumberedNames.Of(Name.Value, Count);
}

/// <summary>
/// An entry of <c>tasks</c>. Times are relative to the opening, those of a job's tasks to its arrival.
/// </summary>
[Section("a task")]
internal sealed record WorkDeclaration(
    [Name("name of the task")] Located<string> Name,
    [Field("id in the source file, for written plans (default: its name)")] string? Id,
    [Field(
        "amount of work: seconds on a unit of speed 1; one number, or one for each unit", Min = 0, Max = 1e9,
        OrSingle = true, MinItems = 1, MaxItems = 10_000)]
    Located<IReadOnlyList<double>> Work,
    [Field("data that it fetches from other tasks", MaxItems = 10_000, Default = "[]")]
    IReadOnlyList<InputDeclaration> Inputs,
    [Name("tasks that must be done first", MaxItems = 10_000, Default = "[]")] IReadOnlyList<Located<string>> After,
    [Name("eligible units (default: all)", MinItems = 1, MaxItems = 10_000)]
    IReadOnlyList<Located<string>>? Only,
    [Name("required skills", MaxItems = 64, Default = "[]")] Located<IReadOnlyList<string>> Skills,
    [Field("number of cores that it needs", Min = 1, Max = 10_000, Default = 1)] int Cores,
    [Field("storage that it needs on its unit", Default = "0B")] long Storage,
    [Field("memory that it, or each of its parts, occupies while it runs", Default = "0B")] long Memory,
    [Instant("earliest start", Max = "3650d", Default = "0s")] SimDuration Release,
    [Instant("time at which the dispatcher learns of it (default: during planning)", Max = "3650d")] SimDuration? Known,
    [Instant("due time; later completion is tardy", Max = "3650d")] SimDuration? Due,
    [Field("higher is more urgent", Min = -1000, Max = 1000, Default = 0)] int Priority,
    [Field("number of parts into which it may be split")] DivisionDeclaration? Divisible,
    [Field("saves its progress in a simulated file store, from where an interrupted task goes on")]
    CheckpointModel? Checkpoint,
    [Field("lets attempts fail at random, and limits the retries")] FailureModel? Failure)
{
    /// <summary>Its name without a trailing number: tasks of one family share what is learnt about splitting.</summary>
    public string Family => Name.Value.TrimEnd("0123456789".ToCharArray()).TrimEnd('-', '_', '.');

    public bool MayRunOn(string unit) =>
        Only is null || Only.Any(o => string.Equals(o.Value, unit, StringComparison.Ordinal));

    /// <summary>The predecessors of each task, by index; null if problems were reported.</summary>
    public static IReadOnlyList<IReadOnlyList<TaskInput>>? InputsOf(
        ScenarioReading scenario, IReadOnlyList<WorkDeclaration> tasks) =>
        new PrecedenceReader(scenario, [.. tasks.Select(t => t.Name)]).Resolve(tasks.Select(
            t => t.Inputs.Select(i => (i.From, (double)i.Bytes)).Concat(t.After.Select(name => (name, 0.0)))));
}

/// <summary>A dependency: the preceding task, and the bytes to transfer if the two tasks run on different
/// units.</summary>
[Section("an input")]
internal sealed record InputDeclaration(
    [Name("task that produces the input")] Located<string> From,
    [Field("size of the input", Unit = "B")] long Bytes);

[Section("how a task is split")]
internal sealed record DivisionDeclaration(
    [Field("minimum number of parts", Min = 1, Max = 1000, Default = 1)] int Least,
    [Field("maximum number of parts", Min = 1, Max = 1000)] int Greatest,
    [Duration("overhead per part, beyond its share of the work", Max = "1d", Default = "0s")] SimDuration Overhead)
    : ICheckedSection
{
    public void Check(SectionProblems problems)
    {
        if (Greatest < Least)
        {
            problems.Add(
                nameof(Greatest), $"{Greatest} parts", $"at least the minimum of {Least}");
        }
    }
}

/// <summary>The section <c>jobs</c>: task graphs that arrive during the run.</summary>
[Section("the jobs")]
internal sealed record JobsSection(
    [Field("maximum number of arrivals; more are an error", Min = 1, Max = 100_000, Default = 1000)] int Most,
    [Field("task graphs by name, of which any number may arrive", MinItems = 1, MaxItems = 1000)]
    IReadOnlyList<KeyValuePair<string, JobTemplate>> Templates,
    [Field("consecutive periods, each with its own arrivals", MinItems = 1, MaxItems = 1000)]
    IReadOnlyList<PhaseDeclaration> Phases)
{
    /// <summary>The phases, with their starts from the opening.</summary>
    public IEnumerable<(PhaseDeclaration Phase, SimDuration At)> Starts()
    {
        SimDuration at = SimDuration.Zero;
        foreach (PhaseDeclaration phase in Phases)
        {
            yield return (phase, at);
            at += phase.For;
        }
    }
}

/// <summary>An entry of <c>jobs.templates</c>: a task graph that can arrive any number of times.</summary>
[Section("a job")]
internal sealed record JobTemplate(
    [Duration("due time, from the arrival; later completion is tardy", Above = "0s", Max = "3650d")] SimDuration? Due,
    [Duration("the task graph; times count from the arrival", MinItems = 1, MaxItems = 1000)]
    IReadOnlyList<WorkDeclaration> Tasks);

/// <summary>An entry of <c>jobs.phases</c>; phases are consecutive from the opening.</summary>
[Section("a phase")]
internal sealed record PhaseDeclaration(
    [Name("name of the phase, for metrics")] Located<string> Name,
    [Duration("duration of the phase", Above = "0s", Max = "3650d")] SimDuration For,
    [Field("job arrivals in this phase", MaxItems = 1000, Default = "[]")]
    IReadOnlyList<ArrivalDeclaration> Arrivals);

/// <summary>An entry of <c>jobs.phases[].arrivals</c>: a job and its arrival times.</summary>
[Variants("arrivals", typeof(RandomArrivals), typeof(StatedArrivals))]
internal abstract record ArrivalDeclaration(Located<string> Job, IReadOnlyList<double> Scale) : ICheckedSection
{
    public void Check(SectionProblems problems)
    {
        if (Scale[1] < Scale[0])
        {
            problems.Add(nameof(Scale), "decreasing factors", "the smaller factor first");
        }
    }
}

[Section("random arrivals")]
internal sealed record RandomArrivals(
    [Name("name of the template")] Located<string> Job,
    [Duration("mean time between arrivals (a Poisson process)", Above = "0s", Max = "3650d")] SimDuration Every,
    [Scale] IReadOnlyList<double> Scale) : ArrivalDeclaration(Job, Scale);

[Section("stated arrivals")]
internal sealed record StatedArrivals(
    [Name("name of the template")] Located<string> Job,
    [Duration("arrival times, from the start of the phase", Max = "3650d", OrSingle = true, MinItems = 1)]
    IReadOnlyList<Located<SimDuration>> At,
    [Scale] IReadOnlyList<double> Scale) : ArrivalDeclaration(Job, Scale);

[AttributeUsage(AttributeTargets.Parameter)]
internal sealed class ScaleAttribute : FieldAttribute
{
    public ScaleAttribute()
        : base("range of a uniformly drawn factor on the work of all tasks of a job")
    {
        Min = 0.001;
        Max = 1000;
        MinItems = 2;
        MaxItems = 2;
        Default = "[1, 1]";
    }
}
