using System.Diagnostics;
using System.Net;
using System.Text.RegularExpressions;
using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>A real server with a tiny model, which has no judgement, but bids and answers under a schema.</summary>
public sealed partial class LanguageModelTests : IDisposable
{
    private const int Tasks = 6;

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-llama-").FullName;
    private readonly int _port = Ports.Free();
    private int _served;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SkippableFact]
    public void A_killed_run_asks_no_stored_question_again_and_needs_no_server_to_verify_and_fork()
    {
        string[] store = ["--store", Path.Combine(_folder, "runs.db")];
        string scenario = WriteScenario();
        TaskSwarmProcess.Ended resumed;
        using (Process server = StartServer())
        {
            try
            {
                using (var run = TaskSwarmProcess.Start(["run", scenario, .. store]))
                {
                    SpinWait.SpinUntil(
                        () => Volatile.Read(ref _served) > 2 * Tasks || run.HasEnded(TimeSpan.Zero));
                    run.KillAfter(TimeSpan.Zero);
                }

                resumed = InProcess.Run(["resume", "last", "--format", "json", .. store]);
            }
            finally
            {
                server.Kill();
                server.WaitForExit();
            }
        }

        // Each task has a question for the reader's bid, and one for each try at its answer.
        resumed.Code.ShouldBe(0, resumed.Error);
        double answers = (double)resumed.Json["metrics"]!["outcomes.calls.per.task"]! * Tasks;
        ((int)resumed.Json["tasks"]!["done"]!).ShouldBePositive();
        int.Parse(NewQuestions().Match(resumed.Error).Groups[1].ValueSpan, provider: null)
            .ShouldBeInRange(1, Tasks + (int)Math.Round(answers) - 1);
        InProcess.Run(["replay", resumed.Run, "--verify", .. store]).Output.ShouldContain(resumed.Digest);
        TaskSwarmProcess.Ended fork =
            InProcess.Run(["fork", resumed.Run, "--at", "5s", "--format", "json", .. store]);
        fork.Code.ShouldBe(0, fork.Error);
        fork.Json["tasks"]!.ToJsonString().ShouldBe(resumed.Json["tasks"]!.ToJsonString());
    }

    [GeneratedRegex(@"asked (\d+) new question")]
    private static partial Regex NewQuestions();

    private string WriteScenario()
    {
        File.WriteAllLines(
            Path.Combine(_folder, "sums.csv"),
            ["prompt,expected", .. Enumerable.Range(1, Tasks).Select(n => $"What is {n} + 1?,{n + 1}")]);
        string file = Path.Combine(_folder, "sums.yaml");
        File.WriteAllText(file, $$"""
            taskswarm: 1
            kind: serving
            name: sums
            duration: 1h
            outcomes:
              table: sums.csv
              learnFrom: 0
              every: 1s
              models:
                - name: reader
                  live: { url: "http://127.0.0.1:{{_port}}/v1", readsCalls: true, maxTokens: 160 }
                - name: doer
                  live: { url: "http://127.0.0.1:{{_port}}/v1", maxTokens: 160 }
            """);
        return file;
    }

    private Process StartServer()
    {
        string[] arguments =
        [
            "-m", Needs.Benchmark("model-outcomes/stories260K.gguf"), "--host", "127.0.0.1", "--port", $"{_port}",
            "--threads", "1", "--parallel", "1", "--ctx-size", "2048",
        ];
        Process server = Process.Start(
            new ProcessStartInfo(Needs.Tool("llama-server"), arguments) { RedirectStandardError = true })!;
        server.ErrorDataReceived += (_, line) =>
            Interlocked.Add(ref _served, line.Data?.Contains("total time", StringComparison.Ordinal) == true ? 1 : 0);
        server.BeginErrorReadLine();
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        while (!IsReady(http))
        {
            server.WaitForExit(50).ShouldBeFalse("llama-server has ended");
        }

        return server;
    }

    private bool IsReady(HttpClient http)
    {
        try
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, $"http://127.0.0.1:{_port}/health");
            using HttpResponseMessage health = http.Send(request);
            return health.StatusCode == HttpStatusCode.OK;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
