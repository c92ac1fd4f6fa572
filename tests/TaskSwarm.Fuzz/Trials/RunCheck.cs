namespace TaskSwarm.Fuzz.Trials;

/// <summary>Runs an arbitrary scenario: it must be rejected with an error message, or reach the same digest on every
/// host.</summary>
internal static class RunCheck
{
    private static readonly string[] Plain = ["--host", "sequential", "--store", "none", "--format", "json"];
    private static readonly string[] Actors =
        ["--regions", "3", "--workers", "2", "--store", "none", "--format", "json"];

    /// <summary>The failure; null if there is none.</summary>
    public static string? Objection(Random random, string file, params IEnumerable<string> more)
    {
        bool comparesHosts = random.Next(4) == 0;
        var alone = Answer.Of(["run", file, .. more, .. Plain]);
        if (alone.Objection() is string wrong)
        {
            return wrong;
        }

        if (!comparesHosts || alone.Digest is not string digest)
        {
            return null;
        }

        var together = Answer.Of(["run", file, .. more, .. Actors]);
        return together.Objection() ?? (together.Digest is null || together.Digest == digest
            ? null
            : together.Because($"digest {together.Digest} by actors, {digest} by one plain loop"));
    }
}
