using System.Text.Json.Nodes;
using TaskSwarm.App;
using TaskSwarm.Tests;

namespace TaskSwarm.Fuzz.Trials;

/// <summary>A run that is interrupted, terminated or killed at a random moment and then resumed: it must reach the
/// digest of an undisturbed run.</summary>
internal sealed class InterruptionTrial : ITrial
{
    private static readonly string[] Scenarios =
    [
        WorkingCopy.PathOf("scenarios", "logistics", "city-couriers.yaml"),
        WorkingCopy.PathOf("scenarios", "workflow", "map-reduce-stragglers.yaml"),
        WorkingCopy.PathOf("scenarios", "formation-flight", "v-formation.yaml"),
    ];

    private static readonly string[] Endings = ["INT", "TERM", "KILL"];

    public string Name => "interruptions";

    public int Share => 12;

    public bool IsInterrupted => false;

    public string? Make(Random random, string folder)
    {
        string scenario = random.Pick(Scenarios);
        string store = Path.Combine(folder, "runs.db");
        string signal = random.Pick(Endings);
        using var run = new ProgramProcess("run", scenario, "--store", store, "--format", "json");
        if (!run.HasEnded(TimeSpan.FromMilliseconds(random.Next(200, 4000))))
        {
            run.Signal(signal);
        }

        Answer first = run.End();
        bool wasKilled = signal == "KILL" || first.Code == 128 + 2 || first.Code == 128 + 15;
        if (!wasKilled && first.Objection() is string wrong)
        {
            return $"{wrong}\n  after SIG{signal}";
        }

        // A run that ended before it was stored cannot be resumed.
        string? digest = first.Digest;
        if (digest is null && File.Exists(store))
        {
            var listed = Answer.Of("runs", "list", "--store", store, "--format", "json");
            if (listed.Code != ExitCode.Done)
            {
                return listed.Because($"no list of runs after SIG{signal}");
            }

            if (JsonNode.Parse(listed.Output)!["runs"]!.AsArray() is [JsonNode stored, ..])
            {
                var resumed = Answer.Of(
                    "resume", stored["run"]!.GetValue<string>(), "--store", store, "--format", "json");
                digest = resumed.Digest;
                if (digest is null)
                {
                    return resumed.Because($"not resumed after SIG{signal}");
                }
            }
        }

        string? right = Answer.Of(
            "run", scenario, "--host", "sequential", "--store", "none", "--format", "json").Digest;
        return digest is null || digest == right
            ? null
            : first.Because($"digest {digest} after SIG{signal} and resuming, {right} undisturbed");
    }
}
