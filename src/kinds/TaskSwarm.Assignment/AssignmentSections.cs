using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Assignments;

internal sealed record AssignmentSections(
    [Duration(
        "planning time before work may begin; all times of tasks count from the end of the planning",
        Above = "0s", Max = "3650d", Default = "10s")]
    SimDuration Planning,
    [Field("whether the numbers under cost are costs (min) or profits (max)", Default = "min")] Sense Sense,
    [Field("agents that can do tasks", MinItems = 1, MaxItems = Groups.MaxAgents)]
    IReadOnlyList<AgentDeclaration> Agents,
    [Field("tasks to assign", MinItems = 1, MaxItems = Groups.MaxTasks)] IReadOnlyList<TaskDeclaration> Tasks,
    [Field(
        "the best known result, for comparison: cost or profit if the objective weighs cost, else the tasks' total "
        + "value if it weighs worth, else the makespan in seconds", Above = 0)]
    double? BestKnown,
    [Field("names of tasks that are no longer wanted", MaxItems = 100_000, Default = "[]")]
    IReadOnlyList<Located<string>> Cancelled,
    [Field("names of agents that take no further work", MaxItems = 100_000, Default = "[]")]
    IReadOnlyList<Located<string>> Retired,
    [Field("the dispatcher (default: it has no place, and is in every agent's range)")] DispatcherSection? Dispatcher,
    [Field(
        "true: the deadline and latestStart of tasks do not apply", Default = false,
        FixedAtStart = "tasks are announced with their deadlines")]
    bool IgnoreDeadlines);

[Section("the dispatcher")]
internal sealed record DispatcherSection(
    [Field("position, for the range of its radio", Min = "-20000km", Max = "20000km", Dimensions = 2)] Vec3 At);

[Section("an agent")]
internal sealed record AgentDeclaration(
    [Name("name of the agent")] Located<string> Name,
    [Field("number of such agents; their names get numbers", Min = 1, Max = Groups.MaxAgents, Default = 1)] int Count,
    [Field(
        "capacity of the agent; each task uses up the amount in its field need (default: unlimited)",
        Min = 0, Max = 1e9)] double? Budget,
    [Name("skills of the agent", MaxItems = 64, Default = "[]")] Located<IReadOnlyList<string>> Skills,
    [Field("start position", Min = "-20000km", Max = "20000km", Dimensions = 2)] Vec3? At,
    [Field(
        "instead of at: two opposite corners of a rectangle, in which the seed draws each start", Min = "-20000km",
        Max = "20000km", Dimensions = 2, MinItems = 2, MaxItems = 2)]
    Located<IReadOnlyList<Vec3>>? Area,
    [Field("required end position", Min = "-20000km", Max = "20000km", Dimensions = 2)] Vec3? Home,
    [Field("travel speed; omit it if the agent does not travel", Min = "0.001m/s", Max = "100000m/s")] double? Speed,
    [Field("maximum number of tasks (default: unlimited)", Min = 1, Max = 1_000_000)] int? MaxTasks);

/// <summary>An entry of <c>tasks</c>. Times are relative to the opening.</summary>
[Section("a task")]
internal sealed record TaskDeclaration(
    [Name("name of the task")] Located<string> Name,
    [Field("number of such tasks; their names get numbers", Min = 1, Max = Groups.MaxTasks, Default = 1)] int Count,
    [Field(
        "cost, or profit with sense: max; one number, or one for each agent", Min = -1e9, Max = 1e9, OrSingle = true,
        MinItems = 1, MaxItems = 10_000)]
    Located<IReadOnlyList<double>>? Cost,
    [Field(
        "amount of an agent's budget that it uses; one number, or one for each agent", Min = -1e9, Max = 1e9,
        OrSingle = true, MinItems = 1, MaxItems = 10_000, Default = 0)]
    Located<IReadOnlyList<double>> Need,
    [Duration(
        "duration; one value, or one for each agent", Above = "0s", Max = "3650d", OrSingle = true,
        MinItems = 1, MaxItems = 10_000, Default = "1s")]
    Located<IReadOnlyList<SimDuration>> Duration,
    [Name("eligible agents (default: all)", MinItems = 1, MaxItems = 10_000)]
    IReadOnlyList<Located<string>>? Only,
    [Name("required skills; one that is named twice needs a team of two", MaxItems = 64, Default = "[]")]
    Located<IReadOnlyList<string>> Skills,
    [Field("whether several agents may combine their skills to do it", Default = false)] bool Team,
    [Field("location of the task", Min = "-20000km", Max = "20000km", Dimensions = 2)] Vec3? At,
    [Field(
        "instead of at: two opposite corners of a rectangle, in which the seed draws each place", Min = "-20000km",
        Max = "20000km", Dimensions = 2, MinItems = 2, MaxItems = 2)]
    Located<IReadOnlyList<Vec3>>? Area,
    [Name("tasks that must be done first", MaxItems = 10_000, Default = "[]")] IReadOnlyList<Located<string>> After,
    [Instant("earliest start", Max = "3650d", Default = "0s")] SimDuration Release,
    [Instant("time at which the dispatcher learns of it (default: during planning)", Max = "3650d")] SimDuration? Known,
    [Instant("due time; later completion is tardy", Max = "3650d")] SimDuration? Due,
    [Instant(
        "time by which an agent should arrive; the task is then due at this time plus its longest duration",
        Max = "3650d")] SimDuration? ArriveBy,
    [Instant("deadline; later completion has no value", Max = "3650d")] SimDuration? Deadline,
    [Instant("latest start", Max = "3650d")] SimDuration? LatestStart,
    [Field("higher is more urgent", Min = -1000, Max = 1000, Default = 0)] int Priority,
    [Field("value if it starts at its release", Min = 0, Max = 1e9, Default = 1)] double Value,
    [Field(
        "decay rate: the value is multiplied by exp(-decay) for each second from release to start",
        Min = 0, Max = 1000, Default = 0)]
    double Decay,
    [Field("customer and address, for route sheets")] string? Address,
    [Field("ranges in which the seed draws the values of each task, instead of the fields of those names")]
    RandomValues? Random)
{
    public bool NeedsTeam => Team || Skills.Value.Distinct().Count() < Skills.Value.Count;

    /// <summary>An appointment limits the arrival, but a task is late by its end.</summary>
    public SimDuration? DueToEnd() => new[] { Due, ArriveBy + Duration.Value.Max() }.Min();
}

/// <summary>Each list has the two ends of a uniform distribution.</summary>
[Section("the ranges")]
internal sealed record RandomValues(
    [Duration("range of the duration", Above = "0s", Max = "3650d", MinItems = 2, MaxItems = 2)]
    IReadOnlyList<SimDuration>? Duration,
    [Field("range of the cost, which is drawn for each agent", Min = -1e9, Max = 1e9, MinItems = 2, MaxItems = 2)]
    IReadOnlyList<double>? Cost,
    [Field("range of the need, which is drawn for each agent", Min = -1e9, Max = 1e9, MinItems = 2, MaxItems = 2)]
    IReadOnlyList<double>? Need,
    [Instant(
        "range of the arrival, at which the task is known and released; due times and deadlines then count from it",
        Max = "3650d", MinItems = 2, MaxItems = 2)]
    IReadOnlyList<SimDuration>? Arrival);

/// <summary>Whether the values under <c>cost</c> are costs or profits.</summary>
internal enum Sense
{
    /// <summary>Costs, minimised.</summary>
    Min,

    /// <summary>Profits, maximised.</summary>
    Max,
}
