namespace TaskSwarm.Hosting;

/// <summary>What people call the tasks of a kind. JSON and stored texts keep their own words.</summary>
internal static class KindWords
{
    /// <summary>The word for one task; its plural ends in s.</summary>
    public static string Task(string kind) => kind switch
    {
        "logistics" => "order",
        "manufacturing" => "operation",
        "traffic" => "trip",
        _ => "task",
    };

    /// <summary>Why a run has ended, from the text that was recorded.</summary>
    /// <remarks>A task is also closed if it is given up or cancelled, so that word stays unless all are done.</remarks>
    public static string EndReason(string kind, string recorded, bool isAllDone) =>
        InWordsOf(kind, isAllDone ? AsSuccess(recorded) : recorded);

    private static string AsSuccess(string recorded) => recorded
        .Replace("every task is closed", "every task is done", StringComparison.Ordinal)
        .Replace("all tasks are closed", "all tasks are done", StringComparison.Ordinal)
        .Replace("every request is closed", "every request is done", StringComparison.Ordinal)
        .Replace("are answered or given up", "are answered", StringComparison.Ordinal);

    /// <summary>Whether a run was ended by its duration.</summary>
    public static bool IsOutOfTime(string recorded) =>
        recorded.StartsWith("end of the simulated time", StringComparison.Ordinal);

    private static string InWordsOf(string kind, string recorded) => kind switch
    {
        _ when recorded == "no events left" => "the agents have nothing more to do",
        "model-collaboration" => recorded.Replace("they get", "the models get", StringComparison.Ordinal),
        "logistics" => recorded.Replace("every request ", "every order ", StringComparison.Ordinal),
        "manufacturing" => recorded.Replace("every task ", "every operation ", StringComparison.Ordinal),
        _ => recorded,
    };
}
