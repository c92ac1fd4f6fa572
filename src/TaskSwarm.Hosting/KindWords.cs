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
    public static string EndReason(string kind, string recorded) => kind switch
    {
        _ when recorded == "no events left" => "the agents have nothing more to do",
        "model-collaboration" => recorded.Replace("they get", "the models get", StringComparison.Ordinal),
        "logistics" => recorded.Replace("every request ", "every order ", StringComparison.Ordinal),
        "manufacturing" => recorded.Replace("every task ", "every operation ", StringComparison.Ordinal),
        _ => recorded,
    };
}
