using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>A place at which one drone stays for a while. Its times count from the start of the run.</summary>
internal sealed record VisitPoint(Vec3 At, SimDuration Stay)
{
    /// <summary>Null for a name by its number.</summary>
    public string? Name { get; init; }

    public SimTime Known { get; init; }

    public SimTime Release { get; init; }

    public SimTime Due { get; init; } = SimTime.Never;

    public SimTime Deadline { get; init; } = SimTime.Never;

    public SimTime LatestStart { get; init; } = SimTime.Never;

    public int Priority { get; init; }

    public IReadOnlyList<string> Skills { get; init; } = [];

    /// <summary>The team in which it is one member's place; null for a point that needs one drone.</summary>
    public PointTeam? Team { get; init; }

    /// <summary>By how much teams before it have raised its index above that in the scenario's list.</summary>
    public int Shift { get; init; }

    /// <summary>The earliest time at which the stay may begin.</summary>
    public SimTime Opens => SimTime.Max(Known, Release);

    public bool HasTimes =>
        Release > SimTime.Zero || Due < SimTime.Never || Deadline < SimTime.Never || LatestStart < SimTime.Never;

    public bool IsSameAs(VisitPoint other) =>
        this with { Skills = other.Skills } == other && Skills.SequenceEqual(other.Skills);

    /// <summary>The first of its skills that a type of drone lacks; null if it has all.</summary>
    public string? LackOf(DroneType type) =>
        Skills.Count == 0 ? null : Skills.FirstOrDefault(skill => !type.Skills.Contains(skill));
}

/// <summary>The drones share out some points, and each is visited by one of them.</summary>
/// <param name="Points">The points; their indices are their numbers in a market.</param>
/// <param name="Tasks">How many of the points the run started with. Forks added the others.</param>
/// <param name="Objective">What their allocation minimises.</param>
/// <param name="Map">Where they lie.</param>
internal sealed record VisitLeg(
    IReadOnlyList<VisitPoint> Points, int Tasks, AllocationObjective Objective, PointNeighbourCache Map)
    : MissionLeg("visit", Tasks)
{
    /// <summary>
    /// The task numbers for points that forks add: this leg's first, and the step to the next. They follow all planned
    /// tasks, interleaved among the mission's visit legs, so that no other number changes.
    /// </summary>
    public (int First, int Step) Added { get; init; } = (int.MaxValue, 1);

    public IReadOnlyList<PointTeam> Teams { get; } = [.. Points.Select(p => p.Team).OfType<PointTeam>().Distinct()];

    public double Height { get; } = Points.Max(point => point.At.Z);

    public bool HasPriorities { get; } = Points.Any(point => point.Priority != Points[0].Priority);

    /// <summary>Points of a higher priority than this are urgent.</summary>
    public int UsualPriority { get; } =
        Points.Select(point => point.Priority).Order().ElementAt((Points.Count - 1) / 2);

    /// <summary>Whether it matters when each point is visited, and not only how long a route takes.</summary>
    public bool IsTimed => HasPriorities || HasTimes || Objective.Response > 0;

    public double SecondsOfStays { get; } = Points.Sum(point => point.Stay.Seconds);

    public SimTime LastKnown { get; } = Points.Max(point => point.Known);

    public string ObjectiveText =>
        ObjectiveWords.Of(Objective, hasDue: Points.Any(point => point.Due < SimTime.Never), isWeighted: false);

    public IEnumerable<Vec3> Places => Points.Select(point => point.At);

    private bool HasTimes { get; } = Points.Any(point => point.HasTimes);

    public override bool Has(TaskSpec task) => IsAdded(task.Id) || (uint)(task.Id.Number - FirstTask) < (uint)Tasks;

    /// <summary>Whether a task is a point that a fork has added to this leg.</summary>
    public bool IsAdded(TaskId task) =>
        task.Number >= Added.First && (task.Number - Added.First) % Added.Step == 0 && IndexOf(task) < Points.Count;

    public override TaskId TaskOf(int index) =>
        index < Tasks ? base.TaskOf(index) : new TaskId(Added.First + ((index - Tasks) * Added.Step));

    public override int IndexOf(TaskId task) =>
        task.Number < Added.First ? base.IndexOf(task) : Tasks + ((task.Number - Added.First) / Added.Step);

    /// <summary>The points at which no drone can stay while another is at this one. A team's places have room.
    /// </summary>
    public int[] TooNear(int index, SeparationParameters? guard) => Array.FindAll(
        Map.TooNear(index, guard), other => Points[index].Team is null || Points[other].Team != Points[index].Team);

    /// <summary>A point's name in messages.</summary>
    public string LabelOf(int index) =>
        (Points[index].Name ?? Invariant($"point {NumberOf(index)}")) + MemberOf(index);

    /// <summary>The task of a point, in a leg that has begun at some time.</summary>
    public TaskSpec TaskAt(int index, SimTime began = default)
    {
        VisitPoint point = Points[index];
        TaskSpec task =
            MakeTask(index, Invariant($"point-{NumberOf(index):00}"), SimTime.Max(began, point.Opens), point.At);
        return task with
        {
            Name = (point.Name ?? task.Name) + MemberOf(index),
            Duration = point.Stay,
            Due = point.Due,
            Deadline = point.Deadline,
            WindowStart = point.Release,
            WindowEnd = point.LatestStart,
            Priority = point.Priority,
            Skills = point.Skills,
        };
    }

    /// <summary>A point's number in the scenario's list, from 1.</summary>
    private int NumberOf(int index) => (Points[index].Team?.First ?? index) - Points[index].Shift + 1;

    private string MemberOf(int index) => Points[index].Team is { } team ? Invariant($"-{index - team.First + 1}") : "";
}
