using System.Text.Json.Nodes;

namespace TaskSwarm.Scenarios.Format;

/// <summary>A field that is a length of time: <c>0:30</c> is half an hour, whenever the day begins. On a list, a map or
/// a section, this holds for every time within it.</summary>
/// <param name="description">One sentence for users; editors show it.</param>
public sealed class DurationAttribute(string description) : FieldAttribute(description)
{
    internal override TimeMeaning? Meaning => TimeMeaning.Duration;
}

/// <summary>A field that is a point in time. The record receives the time since the day began: with a start at 06:00,
/// <c>08:30</c> is 2.5 hours. On a list, a map or a section, this holds for every time within it.</summary>
/// <param name="description">One sentence for users; editors show it.</param>
public sealed class InstantAttribute(string description) : FieldAttribute(description)
{
    internal override TimeMeaning? Meaning => TimeMeaning.Instant;
}

/// <summary>What a field declares its times to be.</summary>
internal enum TimeMeaning
{
    Duration,
    Instant,
}

/// <summary>Times in the JSON Schema. Their <c>title</c> says what their field declares.</summary>
internal static class TimeSchema
{
    public const string Duration = "duration";
    public const string Instant = "instant";
    public const string Undeclared = "time";

    /// <summary>The forms of a time without a unit. A date's fields are checked by the parser alone.</summary>
    public const string ClockOrDate = ClockDurations.Pattern + "|[0-9]{1,4}[-.][0-9]{1,2}[-.][0-9]{1,4}(?:[T ].+)?";

    /// <summary>Gives all times within the schema of a field the title of its declaration.</summary>
    public static void Declare(JsonNode? schema, TimeMeaning meaning)
    {
        if (schema is JsonArray forms)
        {
            foreach (JsonNode? form in forms)
            {
                Declare(form, meaning);
            }
        }
        else if (schema is JsonObject time && time["title"] is JsonValue)
        {
            time["title"] = meaning == TimeMeaning.Duration ? Duration : Instant;
        }
        else if (schema is JsonObject keywords)
        {
            foreach ((_, JsonNode? value) in keywords)
            {
                Declare(value, meaning);
            }
        }
    }
}

/// <summary>The times of users' kinds whose fields have a plain <see cref="FieldAttribute"/>, and so do not say what
/// they are. They are read as they were released: as instants, except under a few names.</summary>
internal static class UndeclaredTimes
{
    /// <summary>Never add a name: it would change the results of such kinds.</summary>
    private static readonly string[] ReleasedNames =
        ["duration", "service", "setup", "turnaround", "repair", "maxDuty", "maxDriving", "chargeTime", "hold", "for"];

    public static bool IsDuration(string? key, ScalarNode value) =>
        key is not null && ReleasedNames.Contains(key) && ClockTimes.ClockOf(value.Text) is not null;
}
