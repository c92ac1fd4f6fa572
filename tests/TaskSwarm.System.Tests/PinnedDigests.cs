namespace TaskSwarm.System.Tests;

/// <summary>The table <c>tests/digests.csv</c>, in which a change of any shipped run shows.</summary>
internal static class PinnedDigests
{
    public const string Remedy = "if the run is meant to change, TASKSWARM_UPDATE_MANUAL=1 pins that of one loop";

    private static readonly string Table = Path.Combine(Repository.Root, "tests", "digests.csv");

    private static readonly string[] NativeParts = ["onnx", "silero", "strategy: lp", "strategy: mip"];

    public static bool AreUpdated { get; } = Environment.GetEnvironmentVariable("TASKSWARM_UPDATE_MANUAL") == "1";

    /// <summary>Null for a scenario without a row.</summary>
    public static string? Of(string scenario) => Read().GetValueOrDefault(KeyOf(scenario));

    /// <summary>What native libraries compute may depend on the processor, so their runs get no row.</summary>
    public static void Pin(string scenario, string digest)
    {
        string text = File.ReadAllText(Path.Combine(Repository.Root, scenario));
        if (NativeParts.Any(part => text.Contains(part, StringComparison.OrdinalIgnoreCase)))
        {
            return;
        }

        Dictionary<string, string> digests = Read();
        digests[KeyOf(scenario)] = digest;
        IEnumerable<string> rows = digests.Select(row => $"{row.Key},{row.Value}\n").Order(StringComparer.Ordinal);
        File.WriteAllText(Table, "scenario,digest\n" + string.Concat(rows));
    }

    private static string KeyOf(string scenario) => scenario.Replace('\\', '/');

    private static Dictionary<string, string> Read() =>
        File.ReadLines(Table).Skip(1).Select(row => row.Split(',')).ToDictionary(cells => cells[0], cells => cells[1]);
}
