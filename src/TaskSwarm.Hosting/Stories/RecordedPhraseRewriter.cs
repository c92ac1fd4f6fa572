using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Hosting.Stories;

/// <summary>Rewords phrases with names or numbers in the causes of crashes and in refusals. The recorded text is part
/// of the digest and cannot change. <see cref="ReasonRewriter"/> has the reasons whose text is fixed.</summary>
internal static partial class RecordedPhraseRewriter
{
    public static string Reword(string text)
    {
        text = RestartLimit().Replace(text, static limit =>
        {
            string restarts = limit.Groups["count"].Value == "1" ? "restart" : "restarts";
            return limit.Result($"reached the limit of ${{count}} {restarts} within ${{span}}");
        });
        text = HolderDown().Replace(text, "$1, which held the role, is down");
        text = TaskLimit().Replace(text, "has reached its task limit of $1");
        text = StopLimit().Replace(text, "has reached its stop limit of $1 for the shift");
        text = Slots().Replace(text, "has room for $1 at once, but the task needs $2");
        text = Range().Replace(text, "has a range of $1, but the tour would be $2");
        text = Full().Replace(text, "no capacity left");
        return Budget().Replace(text, "$1, but the task needs $2");
    }

    // That a crash is in the scenario tells the reader nothing, so that cause is dropped.
    [GeneratedRegex(
        "(?:^" + Reason.ScriptedCrash + @"; )?(?<count>[0-9]+) restarts within (?<span>\S+)"
        + CrashCauses.RestartLimitEnd)]
    private static partial Regex RestartLimit();

    [GeneratedRegex("^" + CrashCauses.HolderDownStart + @"(\S+)" + CrashCauses.HolderDownEnd + "$")]
    private static partial Regex HolderDown();

    [GeneratedRegex("has the ([0-9]+) tasks that it may do")]
    private static partial Regex TaskLimit();

    [GeneratedRegex("has its ([0-9]+) stops of the shift")]
    private static partial Regex StopLimit();

    [GeneratedRegex("has room for ([0-9]+) at once where it takes ([0-9]+)")]
    private static partial Regex Slots();

    [GeneratedRegex("gets ([0-9.]+ km(?: empty, and less with a load)?),? where its tour would be ([0-9.]+ km)")]
    private static partial Regex Range();

    [GeneratedRegex("(?<=[0-9] refused: )full(?=$|[,)])")]
    private static partial Regex Full();

    [GeneratedRegex("(has a budget of [0-9.]+|of its budget left) where it takes ([0-9.]+)")]
    private static partial Regex Budget();
}
