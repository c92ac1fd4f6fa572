using System.Globalization;
using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Format;

/// <summary>Annotates the durations of a scenario that are written like clock times: in a field with a
/// <see cref="DurationAttribute"/>, <c>0:30</c> is half an hour. <see cref="ClockTimes"/> reads the rest.</summary>
internal sealed partial class ClockDurations
{
    /// <summary>Hours, minutes and perhaps seconds. Unlike a clock time, it can exceed a day.</summary>
    internal const string Pattern = "([0-9]{1,4}):([0-5][0-9])(?::([0-5][0-9]))?";

    /// <summary>The values that are durations only because their fields declare it.</summary>
    private readonly List<ScalarNode> _declared = [];

    private TimeSpan? _dayBegins;

    /// <summary>Whether the scenario would read differently if no field declared its times.</summary>
    public bool DependOnDeclarations => _declared.Count > 0;

    /// <summary>Whether one of these values could be a clock time on the day of the scenario's start.</summary>
    public bool CouldBeClockTimes => _declared.Exists(value => ClockTimes.ClockOf(value.Text) >= _dayBegins);

    /// <summary>The scenario with its durations annotated.</summary>
    /// <param name="root">The scenario.</param>
    /// <param name="shape">That of its kind; null to read it as if no field declared its times.</param>
    public MapNode Read(MapNode root, Shape? shape)
    {
        if (root.Find(ClockTimes.StartKey)?.Value is ScalarNode start)
        {
            _dayBegins = ClockTimes.WrittenDateOf(start.Text)?.TimeOfDay;
        }

        return (MapNode)Read(root, key: null, shape, meaning: null);
    }

    /// <summary>The warning for a scenario that is valid only if these values are clock times.</summary>
    /// <param name="refusal">Why it is invalid if they are durations.</param>
    public string WarningOf(Problem refusal)
    {
        string values = _declared.Count == 1
            ? $"{_declared[0].Text} is read as a clock time"
            : Invariant($"{_declared[0].Text} and {_declared.Count - 1} more are read as clock times");
        return $"{_declared[0].Place}: warning: {values}, because the scenario is invalid otherwise ({refusal}); "
            + "write durations with a unit, such as 30min";
    }

    private SourceNode Read(SourceNode node, string? key, Shape? shape, TimeMeaning? meaning)
    {
        if (meaning == TimeMeaning.Instant)
        {
            return node;
        }

        if (node is not ScalarNode scalar)
        {
            return node.WithChildren((name, child) =>
            {
                ShapePart? part = shape?.PartOf(node, name);
                return Read(child, name, part?.Shape, meaning ?? part?.Meaning);
            });
        }

        bool isKnownByName = UndeclaredTimes.IsDuration(key, scalar);
        if (meaning is null && !isKnownByName)
        {
            return scalar;
        }

        ScalarNode read = ReadScalar(scalar);
        if (read != scalar && !isKnownByName)
        {
            _declared.Add(scalar);
        }

        return read;
    }

    private static ScalarNode ReadScalar(ScalarNode scalar)
    {
        if (Parse(scalar.Text) is { } length)
        {
            return scalar.WithDuration(length);
        }

        return ClockTimes.EndsIn(scalar) is var (from, to)
            ? scalar.WithPeriod(new ListNode(scalar.Place, [ReadScalar(from), ReadScalar(to)]))
            : scalar;
    }

    /// <summary>The length of a text such as <c>4:30</c> or <c>0:00:45</c>; null for other text.</summary>
    public static SimDuration? Parse(string text)
    {
        if (!text.Contains(':', StringComparison.Ordinal) || Written().Match(text) is not { Success: true } match)
        {
            return null;
        }

        int Part(int group) =>
            match.Groups[group].Success ? int.Parse(match.Groups[group].ValueSpan, CultureInfo.InvariantCulture) : 0;
        return SimDuration.FromSeconds(new TimeSpan(Part(1), Part(2), Part(3)).TotalSeconds);
    }

    [GeneratedRegex($@"\A{Pattern}\z")]
    private static partial Regex Written();
}
