using TaskSwarm.Scenarios.Format.Sections;

namespace TaskSwarm.Reports;

/// <summary>Finds the agents or tasks that a user means by a name.</summary>
internal static class TypedNames
{
    /// <summary>The known name that is the typed one, or else differs only in the zeros before its number.</summary>
    public static string? Resolve(string typed, Func<string, bool> isKnown) =>
        isKnown(typed) ? typed : Roster.Renumbered(typed, isKnown);

    /// <summary>What has the name, or else the tasks of the job that has it, which are called JOB/NAME.</summary>
    public static T[] Find<T>(string typed, T[] known, Func<T, string> nameOf)
    {
        T[] Named(string name) => Array.FindAll(known, one => nameOf(one) == name) is [T exact, ..]
            ? [exact]
            : Array.FindAll(known, one => nameOf(one).StartsWith(name + "/", StringComparison.Ordinal));

        return Resolve(typed, name => Named(name).Length > 0) is string meant ? Named(meant) : [];
    }
}
