using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Crews;

/// <content>
/// The rules of machines, all off by default. <see cref="CrewTaskTable"/> applies the calendar, and
/// <see cref="Upkeep"/> the other rules. Only manufacturing sets them, but they are public API, so they work for any
/// kind.
/// </content>
internal sealed partial record CrewPlan
{
    /// <summary>When work may begin; null for always.</summary>
    public ShiftCalendar? Shifts { get; init; }

    /// <summary>For each task, whether it and its set-up pause between shifts; empty if none does.</summary>
    internal IReadOnlyList<bool> Pausing { get; init; } = [];

    /// <summary>Whether the scenario says that agents break down, so that plans should leave slack.</summary>
    internal bool HasBreakdowns { get; init; }

    /// <summary>Spans of time in which single agents do not work, such as planned maintenance.</summary>
    public IReadOnlyList<PlannedAbsence> Absences { get; init; } = [];

    /// <summary>Room for finished outputs at each agent; null for no limit.</summary>
    public OutputBuffer? Buffer { get; init; }

    /// <summary>Maintenance that depends on how much an agent has worked; null for none.</summary>
    public WearModel? Wear { get; init; }

    /// <summary>For each agent how it degrades, or null; empty if none does.</summary>
    public IReadOnlyList<ConditionModel?> Conditions { get; init; } = [];

    /// <summary>Whether work can wait for something that an allocation problem does not have, so that a bound on that
    /// problem says nothing about the run.</summary>
    internal bool HasUnplannedWaits =>
        Shifts is not null || Absences.Count > 0 || SharesLinks || Buffer is not null || Wear is not null;

    /// <summary>Share of tasks that fail the check at their end, and are awarded and done again.</summary>
    public double ReworkShare { get; init; }

    /// <summary>
    /// Share of tasks that fail the check and are scrapped; tasks that need their outputs then fail too.
    /// </summary>
    public double ScrapShare { get; init; }

    /// <summary>
    /// Whether inputs are data, whose bytes are reported as a metric; false if they are physical parts.
    /// </summary>
    public bool AreInputsData { get; init; } = true;
}

/// <summary>
/// The section <c>buffers</c>: how many outputs can wait at an agent until the tasks that need them begin. While more
/// are waiting, the agent starts no task (blocking after service).
/// </summary>
[Section("the buffers")]
internal sealed record OutputBuffer(
    [Field("number of finished parts that can wait at a machine for their next operation", Min = 0, Max = 1_000_000)]
    int Size,
    [Duration(
        "waiting time after which a part is set aside, to resolve deadlocks between machines", Above = "0s",
        Max = "3650d", Default = "1h")]
    SimDuration Longest);

/// <summary>The section <c>wear</c>: an agent that has worked for some time is maintained before it goes on.</summary>
[Section("the wear")]
internal sealed record WearModel(
    [Duration("operating time between maintenance stops", Above = "0s", Max = "3650d")] SimDuration After,
    [Duration("duration of maintenance", Above = "0s", Max = "365d")] SimDuration Takes);
