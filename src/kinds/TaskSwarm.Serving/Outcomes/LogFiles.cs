using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>Tells the logs of evaluation tools from other files, and which of two counts.</summary>
internal static partial class LogFiles
{
    /// <summary>The start of a file that tells its format, bytes.</summary>
    public const int Glance = 1 << 16;

    public static bool IsLog(string path) => InspectArchive.Matches(path)
        || (IsJson(path) && HeadOf(path) is var head && !IsListing(path)
            && (InspectLog.Matches(head) || HarnessLog.Matches(head) || PromptfooLog.Matches(head)));

    /// <summary>Whether it is the <c>logs.json</c> of an eval set, which has the headers of the logs beside it.
    /// </summary>
    public static bool IsListing(string path) =>
        IsJson(path) && HeadOf(path) is var head && InspectLog.Matches(head) && KeyedByLogs().IsMatch(head);

    public static string HeadOf(string path) => TextBytes.Decode(
        InspectArchive.Matches(path)
            ? InspectArchive.ToJson(path, withSamples: false)
            : PackedFile.HeadOrNothing(path, Glance));

    /// <summary>Higher for the log of a run that has ended well, and then for the newer one.</summary>
    public static (bool IsWhole, string Time) RankOf(string path)
    {
        string head = HeadOf(path);
        bool isHarness = HarnessLog.Matches(head);
        bool isWhole = isHarness || !InspectLog.Matches(head) || Status().Match(head).Groups[1].Value == "success";
        return (isWhole, isHarness ? HarnessLog.StampOf(path) : Created().Match(head).Groups[1].Value);
    }

    private static bool IsJson(string path) =>
        Path.GetExtension(PackedFile.InnerName(path)).ToUpperInvariant() is ".JSON" or ".JSONL";

    [GeneratedRegex("""\A\s*\{\s*"[^"]+\.(eval|json)"\s*:""")]
    private static partial Regex KeyedByLogs();

    [GeneratedRegex(@"""status""\s*:\s*""(\w+)")]
    private static partial Regex Status();

    [GeneratedRegex(@"""(?:created|timestamp)""\s*:\s*""([\dT:.-]+)")]
    private static partial Regex Created();
}
