using System.ComponentModel;
using static System.FormattableString;

namespace TaskSwarm.Kernel;

/// <summary>Shortens lists for messages.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Listing
{
    /// <summary>At most <paramref name="limit"/> items, and the number of the others: <c>a, b and 3 more</c>.</summary>
    public static string Some<T>(IEnumerable<T> items, int limit = 10)
    {
        T[] all = [.. items];
        string named = string.Join(", ", all.Take(limit).Select(static item => Invariant($"{item}")));
        return all.Length > limit ? Invariant($"{named} and {all.Length - limit:N0} more") : named;
    }
}
