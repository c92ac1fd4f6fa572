using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Reports.Playback;

/// <summary>The activity of a bar: a type, or else work that its name only tells apart from other work.</summary>
internal readonly record struct BarActivity(ActivityType? Type, string Name)
{
    public static BarActivity Of(ActivityType type) => new(type, type.Label());

    public static BarActivity Of(GanttBar bar) => new(bar.Type, bar.What);

    public static BarActivity Of(WorkInterval work) =>
        work is { Type: ActivityType.Work, Activity: string name } ? new(Type: null, name) : Of(work.Type);
}
