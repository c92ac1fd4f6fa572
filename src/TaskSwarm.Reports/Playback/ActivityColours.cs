using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Accounts;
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
    ActivityPattern Pattern = ActivityPattern.Solid);

/// <summary>
/// The colours of Gantt charts, in plots and on the page. A state has the same look in every chart; other names,
/// such as products, have the colour of their place in the scenario.
/// </summary>
internal sealed class ActivityColours
{
    /// <summary>The state of an agent outside its shifts.</summary>
    public const string Closed = "shift closed";

    // Red and the greys are kept for the states that stand beside such names. Blue, which says "busy", comes late.
    private static readonly (string, string)[] Free =
    [
        Sky, Orange, Green, Pink, Indigo, Yellow, Wine, Blue, ("#a6dba0", "#a6dba0"), ("#8c5a2b", "#b07d4f"),
        ("#b3a2e3", "#c2b5ee"), ("#8f8f1f", "#a9a93a"), ("#f7c9a8", "#f7c9a8"), ("#0b5d5d", "#2a8585"),
        ("#9b3fc4", "#b866de"), ("#8fe3e0", "#8fe3e0"),
    ];

    private static readonly ActivityLook[] States =
    [
        new("work", Blue), new("busy", Blue), new("done", Blue), new("driving", Blue), new("service", Orange),
        new("late service", Wine), new("charging", Green), new("break", Sky, ActivityRole.Pause),
        new("set-up", Slate, ActivityRole.Pause), new("loading", Slate, ActivityRole.Pause),
        new("transfer", Sky, ActivityRole.Pause, ActivityPattern.Hatched),
        new("blocked", Slate, ActivityRole.Pause, ActivityPattern.Dotted),
        new("queueing", Pink, ActivityRole.Pause, ActivityPattern.Dotted),
        new("standing", Silver, ActivityRole.Pause), new("idle", Silver, ActivityRole.Pause),
        new("not done", Red, ActivityRole.Waste), new("lost", Red, ActivityRole.Waste),
        new("failed check", Red, ActivityRole.Waste, ActivityPattern.Dotted),
        new("maintenance", Slate, ActivityRole.Pause, ActivityPattern.Hatched),
        new("down", Red, ActivityRole.Down, ActivityPattern.Hatched),
        new(ActivityBars.TakenOver, Silver, ActivityRole.Pause, ActivityPattern.Dotted),
        new(Closed, ("#e1e4e9", "#0c0e11"), ActivityRole.Closed),
    ];

    private readonly Dictionary<string, ActivityLook> _looks = States.ToDictionary(s => s.Name, StringComparer.Ordinal);

    /// <summary>Gives colours to the activities of all bars that are seen together.</summary>
    public ActivityColours(IEnumerable<GanttBar> bars)
    {
        (string Name, int Number)[] numbered = Number(bars.Where(bar => !_looks.ContainsKey(bar.What)));
        bool areNamed = numbered.DistinctBy(activity => activity.Number % Free.Length).Count() == numbered.Length;
        foreach ((string name, int number) in numbered)
        {
            _looks[name] = new ActivityLook(areNamed ? name : "", Free[number % Free.Length]);
        }

        All = [.. numbered.Select(activity => _looks[activity.Name]).Distinct(), .. States];
    }

    /// <summary>All looks, in the order of a legend; fewer than 256.</summary>
    public IReadOnlyList<ActivityLook> All { get; }

    public static bool IsState(ActivityLook look) => States.Contains(look);

    /// <summary>Whether a look says that nothing happens, so that a short time of it need not be seen.</summary>
    public static bool IsIdle(ActivityLook look) => look.Colour == Silver || look.Role == ActivityRole.Closed;

    /// <summary>The look of a state, or of the activity of one of the bars.</summary>
    public ActivityLook Of(string activity) => _looks[activity];

    /// <summary>The activities by their <see cref="GanttBar.Colour"/>, and then those without one by name.</summary>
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
