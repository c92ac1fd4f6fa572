using System.Globalization;
using System.Text;
using TaskSwarm.App;
using TaskSwarm.Scenarios.Data;
using TaskSwarm.Tests;
using TaskSwarm.Workflow;

namespace TaskSwarm.Fuzz.Trials;

/// <summary>A damaged file that a command or a scenario reads: recorded requests, measured steps, an ONNX model, or the
/// results of a sweep.</summary>
internal sealed class FileTrial : ITrial
{
    private const int Requests = 200;

    private const string Recorded = "azure-code";

    private static readonly byte[][] Models =
    [
        File.ReadAllBytes(WorkingCopy.PathOf("tests", "TaskSwarm.Tests", "App", "Data", "digits.onnx")),
        .. new[] { PublicDataSets.Named("silero-vad")!.Open() }.OfType<byte[]>(),
    ];

    /// <summary>Invented requests in the form of Azure's traces.</summary>
    private static readonly byte[] Trace = Encoding.UTF8.GetBytes(
        "TIMESTAMP,ContextTokens,GeneratedTokens\n" + string.Concat(Enumerable.Range(0, Requests).Select(
            i => FormattableString.Invariant(
                $"2023-11-16 18:{i / 60:00}:{i % 60:00}.{i * 7919:0000000},{1 + (i * 613 % 7000)},{1 + (i % 90)}\n"))));

    private byte[]? _results;

    public string Name => "files";

    public int Share => 10;

    public bool IsInterrupted => true;

    public string? Make(Random random, string folder) => random.Next(4) switch
    {
        0 => RunTrace(random),
        1 => Fit(random),
        2 => ShowModel(random),
        _ => ContinueSweep(random),
    };

    private static string? RunTrace(Random random)
    {
        string scenario = File.ReadAllText(WorkingCopy.PathOf("scenarios", "serving", $"{Recorded}.yaml"));
        File.WriteAllText("serving.yaml", scenario.Replace(
            $"traces/{Recorded}.csv.gz", random.Next(2) == 0 ? "trace.csv" : "trace.jsonl", StringComparison.Ordinal));
        File.WriteAllBytes("trace.csv", random.Damage(Trace));
        File.WriteAllBytes("trace.jsonl", random.Damage(Encoding.UTF8.GetBytes(string.Concat(
            Enumerable.Range(0, Requests).Select(i => Mooncake(i * 500, random.Next(1, 16), random.Next(1, 500)))))));
        return RunCheck.Objection(random, "serving.yaml");
    }

    /// <summary>A request as Mooncake publishes it, whose prompt has parts of 512 tokens.</summary>
    private static string Mooncake(int millis, int parts, int output) => string.Create(
        CultureInfo.InvariantCulture,
        $"{{\"timestamp\": {millis}, \"input_length\": {parts * 512}, \"output_length\": {output}, ")
        + $"\"hash_ids\": [{string.Join(", ", Enumerable.Range(0, parts))}]}}\n";

    private static string? Fit(Random random)
    {
        var steps = new StringBuilder("prompt,done,decodes,context,ms\n");
        for (int left = random.Next(1, 60); left > 0; left--)
        {
            (int prompt, int decodes) = (random.Next(4) * 256, random.Next(64));
            int context = decodes * random.Next(1, 4000);
            steps.Append(
                CultureInfo.InvariantCulture,
                $"{prompt},{random.Next(2) * 512},{decodes},{context},{5 + (prompt * 0.02) + (context * 0.0001)}\n");
        }

        File.WriteAllBytes("steps.csv", random.Damage(Encoding.UTF8.GetBytes(steps.ToString())));
        return Answer.Of("model", "fit", "steps.csv").Objection();
    }

    private static string? ShowModel(Random random)
    {
        File.WriteAllBytes("model.onnx", random.FlipBits(random.Pick(Models)));
        string[] with = random.Next(2) == 0 ? [] : ["--with", "output: features, white: 255"];
        return Answer.Of(["model", "show", "model.onnx", .. with]).Objection();
    }

    /// <summary>The sweep must refuse the file, or make the runs that it has lost.</summary>
    private string? ContinueSweep(Random random)
    {
        const string Results = "results.jsonl";
        File.WriteAllText("jobs.yaml", new WorkflowKind().Template);
        string[] sweep =
        [
            "sweep", "jobs.yaml", "--set", "allocation.effort=0.01", "--vary", "units[0].speed=1..3", "--seeds", "1..2",
            "--results", Results,
        ];
        if (_results is null)
        {
            var whole = Answer.Of(sweep);
            if (whole.Code != ExitCode.Done)
            {
                return whole.Objection();
            }

            _results = File.ReadAllBytes(Results);
        }

        File.WriteAllBytes(Results, random.Damage(_results));
        return Answer.Of(sweep).Objection(mayFail: true);
    }
}
