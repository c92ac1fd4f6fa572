using System.Text.Json;
using System.Text.Json.Nodes;

namespace TaskSwarm.Chaos;

/// <summary>Reads the program's JSON report of a run.</summary>
internal static class RunReport
{
    /// <summary>The digest and the number of events; "" and 0 if the text is no report.</summary>
    public static (string Digest, long Events) Read(string json)
    {
        JsonNode? report = Parse(json);
        return (report?["digest"]?.GetValue<string>() ?? "", report?["events"]?.GetValue<long>() ?? 0);
    }

    /// <summary>The run's id in the store; null if it has none.</summary>
    public static string? RunId(string json) => Parse(json)?["run"]?.GetValue<string>();

    /// <summary>The run's wall time as its coordinator has measured it, in seconds.</summary>
    public static double WallSeconds(string json) => Parse(json)?["wallSeconds"]?.GetValue<double>() ?? double.NaN;

    /// <summary>All digests in the report of a run or a sweep, in their order; "" if it has none.</summary>
    public static string AllDigests(string json) => string.Join(' ', DigestsIn(Parse(json)));

    private static IEnumerable<string> DigestsIn(JsonNode? node) => node switch
    {
        JsonArray items => items.SelectMany(DigestsIn),
        JsonObject fields => fields.SelectMany(static f => f.Key == "digest" ? [$"{f.Value}"] : DigestsIn(f.Value)),
        _ => [],
    };

    private static JsonNode? Parse(string json)
    {
        try
        {
            return JsonNode.Parse(json);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
