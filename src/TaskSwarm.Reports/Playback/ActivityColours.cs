using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using static TaskSwarm.Reports.Hues;

namespace TaskSwarm.Reports.Playback;

/// <summary>What an activity means for its agent.</summary>
internal enum ActivityRole
{
    /// <summary>Work that the events of the run state.</summary>
    Work,

    /// <summary>Work that was in vain.</summary>
    Waste,

    /// <summary>Waiting or preparing.</summary>
    Pause,
    Down,

    /// <summary>Being outside its shifts.</summary>
    Closed,
}

internal enum ActivityPattern
{
    Solid,
    Hatched,
    Dotted,
}

/// <summary>How the bars of one activity look, with colours as <c>#rrggbb</c> for a light and a dark background. The
/// name for the legend is empty if the colour only tells neighbours apart.</summary>
internal sealed record ActivityLook(
    string Name, (string Light, string Dark) Colour, ActivityRole Role = ActivityRole.Work,
    ActivityPattern Pattern = ActivityPattern.Solid)
{
    /// <summary>Null for work that has only a name.</summary>
    public ActivityType? Type { get; init; }

    /// <summary>Whether it says that nothing happens, so that a short time of it need not be seen.</summary>
    public bool IsIdle => Type is ActivityType.Standing or ActivityType.Idle or ActivityType.TakenOver
        or ActivityType.ShiftClosed;
}

/// <summary>
/// The colours of Gantt charts, in plots and on the page. A type of activity has the same look in every chart; names,
/// such as products, have the colour of their place in the scenario.
/// </summary>
internal sealed class ActivityColours
{
    // Red and the greys are kept for the states that stand beside such names. Blue, which says "busy", comes late.
    private static readonly (string, string)[] Free =
    [
        Sky, Orange, Green, Pink, Indigo, Yellow, Wine, Blue, ("#a6dba0", "#a6dba0"), ("#8c5a2b", "#b07d4f"),
        ("#b3a2e3", "#c2b5ee"), ("#8f8f1f", "#a9a93a"), ("#f7c9a8", "#f7c9a8"), ("#0b5d5d", "#2a8585"),
        ("#9b3fc4", "#b866de"), ("#8fe3e0", "#8fe3e0"),
    ];

    private static readonly ActivityLook[] OfTypes =
        [.. Enum.GetValues<ActivityType>().Select(type => LookOf(type, type.Label()) with { Type = type })];

    private readonly Dictionary<string, ActivityLook> _named = new(StringComparer.Ordinal);

    /// <summary>Gives colours to the activities of all bars that are seen together.</summary>
    public ActivityColours(IEnumerable<GanttBar> bars)
    {
        (string Name, int Number)[] numbered = Number(bars.Where(bar => bar.Type is null));
        bool areNamed = numbered.DistinctBy(activity => activity.Number % Free.Length).Count() == numbered.Length;
        foreach ((string name, int number) in numbered)
        {
            _named[name] = new ActivityLook(areNamed ? name : "", Free[number % Free.Length]);
        }

        All = [.. numbered.Select(activity => _named[activity.Name]).Distinct(), .. OfTypes];
    }

    /// <summary>All looks, in the order of a legend; fewer than 256.</summary>
    public IReadOnlyList<ActivityLook> All { get; }

    /// <summary>The look of a type, or of a name that one of the bars has.</summary>
    public ActivityLook Of(BarActivity activity) =>
        activity.Type is ActivityType type ? OfTypes[(int)type] : _named[activity.Name];

    public ActivityLook Of(GanttBar bar) => Of(BarActivity.Of(bar));

    private static ActivityLook LookOf(ActivityType type, string name) => type switch
    {
        ActivityType.Service => new(name, Orange),
        ActivityType.LateService => new(name, Wine),
        ActivityType.Charging => new(name, Green),
        ActivityType.Break => new(name, Sky, ActivityRole.Pause),
        ActivityType.SetUp or ActivityType.Loading => new(name, Slate, ActivityRole.Pause),
        ActivityType.Transfer => new(name, Sky, ActivityRole.Pause, ActivityPattern.Hatched),
        ActivityType.Blocked => new(name, Slate, ActivityRole.Pause, ActivityPattern.Dotted),
        ActivityType.Queueing => new(name, Pink, ActivityRole.Pause, ActivityPattern.Dotted),
        ActivityType.WaitingForParts => new(name, Sky, ActivityRole.Pause, ActivityPattern.Dotted),
        ActivityType.Standing or ActivityType.Idle => new(name, Silver, ActivityRole.Pause),
        ActivityType.NotDone or ActivityType.Lost => new(name, Red, ActivityRole.Waste),
        ActivityType.FailedCheck => new(name, Red, ActivityRole.Waste, ActivityPattern.Dotted),
        ActivityType.Maintenance => new(name, Slate, ActivityRole.Pause, ActivityPattern.Hatched),
        ActivityType.Down => new(name, Red, ActivityRole.Down, ActivityPattern.Hatched),
        ActivityType.TakenOver => new(name, Silver, ActivityRole.Pause, ActivityPattern.Dotted),
        ActivityType.ShiftClosed => new(name, ("#e1e4e9", "#0c0e11"), ActivityRole.Closed),
        _ => new(name, Blue),
    };

    /// <summary>The names by their <see cref="GanttBar.Colour"/>, and then those without one by the alphabet, which
    /// is the same in all runs of a scenario.</summary>
    private static (string Name, int Number)[] Number(IEnumerable<GanttBar> bars)
    {
        List<(string Name, int Number)> numbered = [];
        IEnumerable<(string Name, int? Colour)> activities = bars
            .GroupBy(bar => bar.What, (name, same) => (Name: name, Colour: same.Min(bar => bar.Colour)))
            .OrderBy(activity => activity.Colour ?? int.MaxValue)
            .ThenBy(activity => activity.Name, StringComparer.Ordinal);
        int next = 0;
        foreach ((string name, int? colour) in activities)
        {
            int number = colour is int stated ? stated & int.MaxValue : next;
            numbered.Add((name, number));
            next = (number % Free.Length) + 1;
        }

        return [.. numbered];
    }
}
