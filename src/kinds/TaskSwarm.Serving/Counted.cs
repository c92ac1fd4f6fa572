using static System.FormattableString;

namespace TaskSwarm.Serving;

internal static class Counted
{
    /// <summary>A count and its noun, with a plural s unless the count is one.</summary>
    public static string Of(int count, string noun) => Invariant($"{count} {noun}{(count == 1 ? "" : "s")}");
}
