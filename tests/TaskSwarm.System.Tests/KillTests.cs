using System.Diagnostics;
using Shouldly;
using TaskSwarm.Store;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>Runs that are killed at random moments and resumed.</summary>
public sealed class KillTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-kills-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>Runs killed before anything was stored do not count.</summary>
    [Fact]
    [Trait("Category", "Exhaustive")]
    public void A_run_that_is_killed_at_any_moment_is_resumed_to_the_digest_of_one_that_was_not()
    {
        const string Scenario = "scenarios/logistics/city-couriers.yaml";
        var random = new Random(1);
        var clock = Stopwatch.StartNew();
        string digest = TaskSwarmProcess.Run("run", Scenario, "--format", "json", "--store", "none").Digest;
        TimeSpan whole = clock.Elapsed;

        (string run, string store) = Interrupted(
            (_, store) => Kill(["run", Scenario, "--store", store], whole * random.NextDouble()));
        Kill(["resume", run, "--store", store], whole * random.NextDouble());

        ResumeAndVerify(run, store).ShouldBe(digest);
    }

    /// <summary>The verification is the run that was not killed: it compares each window and the digest.</summary>
    [Theory]
    [MoreData("scenarios/formation-flight/flock-300.yaml", 3)]
    [MoreData("scenarios/formation-flight/reshape-and-survey.yaml", 4)]
    [MoreData("scenarios/foraging/learning.yaml", 6)]
    [InlineData("scenarios/workflow/changing-load.yaml", 5)]
    public void However_often_runs_are_killed_they_are_resumed_to_the_digest_of_one_that_was_not(
        string scenario, int seed)
    {
        var random = new Random(seed);
        int epochs = random.Next(2, 8);

        (string run, string store) = Interrupted(
            (attempt, store) => KillAfterEpochs(["run", scenario], store, epochs >> attempt, random));
        KillAfterEpochs(["resume", run], store, random.Next(1, 4), random);

        ResumeAndVerify(run, store);
    }

    [Fact]
    [Trait("Category", "Exhaustive")]
    public void A_sweep_that_is_killed_half_way_makes_each_run_once_and_tells_the_same()
    {
        string whole = Path.Combine(_folder, "whole.jsonl"), killed = Path.Combine(_folder, "killed.jsonl");
        string[] Sweep(string results) =>
        [
            "sweep", "scenarios/workflow/three-tasks.yaml", "--set", "allocation.effort=0.01", "--vary",
            "tasks[0].work=1.0..5.0", "--points", "10", "--seeds", "1..30", "--results", results,
        ];
        TaskSwarmProcess.Ended uninterrupted = TaskSwarmProcess.Run(Sweep(whole));
        uninterrupted.Code.ShouldBe(0, uninterrupted.Error);
        long half = new FileInfo(whole).Length / 2;
        using (var process = TaskSwarmProcess.Start(Sweep(killed)))
        {
            SpinWait.SpinUntil(() =>
                process.HasEnded(TimeSpan.Zero) || (File.Exists(killed) && new FileInfo(killed).Length > half));
            process.KillAfter(TimeSpan.Zero);
        }

        int made = File.ReadLines(killed).Count() - 1;
        made.ShouldBeInRange(120, 299);
        TaskSwarmProcess.Ended resumed = TaskSwarmProcess.Run(Sweep(killed));

        resumed.Error.ShouldContain(" of 300 runs already done");
        resumed.Output.ShouldBe(uninterrupted.Output);
        File.ReadLines(killed).Order(StringComparer.Ordinal).ShouldBe(
            File.ReadLines(whole).Order(StringComparer.Ordinal));
    }

    /// <summary>Repeats an attempt, each with a store of its own, until one leaves an unfinished run.</summary>
    private (string Run, string Store) Interrupted(Action<int, string> runAndKill)
    {
        for (int attempt = 0; ; attempt++)
        {
            attempt.ShouldBeLessThan(10);
            string store = Path.Combine(_folder, $"{attempt}.db");
            runAndKill(attempt, store);
            if (RunIn(store) is { State: not RunState.Completed } run)
            {
                return (run.Id, store);
            }
        }
    }

    /// <returns>The digest.</returns>
    private static string ResumeAndVerify(string run, string store)
    {
        if (RunIn(store)!.State != RunState.Completed)
        {
            TaskSwarmProcess.Ended resumed = InProcess.Run("resume", run, "--store", store);
            resumed.Code.ShouldBe(0, resumed.Error);
        }

        TaskSwarmProcess.Ended verified = InProcess.Run("replay", run, "--store", store, "--verify");
        verified.Code.ShouldBe(0, verified.Output + verified.Error);
        return RunIn(store)!.Digest;
    }

    /// <summary>Kills a command at a random moment soon after it has added some epochs to a store.</summary>
    private static void KillAfterEpochs(string[] args, string store, int epochs, Random random)
    {
        long last = (RunIn(store)?.Epochs ?? 0) + epochs;
        using var process = TaskSwarmProcess.Start([.. args, "--store", store]);
        while (!process.HasEnded(TimeSpan.FromMilliseconds(100)) && !(RunIn(store)?.Epochs >= last))
        {
        }

        process.KillAfter(TimeSpan.FromSeconds(random.NextDouble() / 2));
    }

    private static void Kill(string[] args, TimeSpan after)
    {
        using var process = TaskSwarmProcess.Start(args);
        process.KillAfter(after);
    }

    /// <summary>The run in a store; null if there is none yet.</summary>
    private static RunRecord? RunIn(string address) => Task.Run(async () =>
    {
        try
        {
            await using RunStore store = await RunStore.OpenAsync(
                StoreAddress.Parse(address), new StoreOptions { CreateIfMissing = false });
            RunListing list = await store.ListAsync();
            list.Damaged.ShouldBeEmpty();
            return list.Runs.SingleOrDefault();
        }
        catch (StoreMissingException)
        {
            return null;
        }
    }).GetAwaiter().GetResult();
}
