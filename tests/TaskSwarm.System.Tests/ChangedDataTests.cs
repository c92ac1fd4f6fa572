using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>A program is killed, and a file that it reads is changed. Its meter adds four numbers from files at its
/// start, and again after five minutes. No event shows them.</summary>
public sealed class ChangedDataTests : JobCluster
{
    private const string Source = """
        var table = new Dictionary<string, int[]> { ["rate"] = [Files.Read("table")] };
        int captured = Files.Read("captured");
        var swarm = new Swarm(seed: 1, latency: 20.Milliseconds());
        AgentId meter = swarm.Add("meter", () => new Meter(table, () => captured, Files.Read("created")));
        swarm.Measure("total", run => run.AgentOf<Meter>(meter).Total);
        return await TaskSwarmApp.RunAsync(args, swarm, until: 1.Hours());

        class Meter(IReadOnlyDictionary<string, int[]> table, Func<int> captured, int created) : Agent
        {
            public int Total;

            public override void OnStart(AgentContext c)
            {
                Add();
                c.Schedule(1.Seconds());
            }

            public override void OnTimer(AgentContext c, IMessage tag)
            {
                if (c.Now.Seconds < 300) c.Schedule(1.Seconds()); else Add();
            }

            private void Add() => Total += table["rate"][0] + captured() + created + Tariff.Rate;
        }

        static class Tariff { public static int Rate { get; } = Files.Read("static"); }

        static class Files { public static int Read(string name) => int.Parse(File.ReadAllText(name + ".txt")); }
        """;

    private const string Notice = "this program with other data";

    private static readonly Lazy<string> Program = new(() => UserProgram.Compile("Meter", Source));
    private static readonly Lazy<string> KilledStore = new(KillAfterASnapshot);

    private string Store => Path.Combine(_folder, "runs.db");

    /// <summary>With the snapshot, the total would be 4 of the old files and 13 of the new.</summary>
    [Theory]
    [InlineData("table")]
    [MoreData("captured")]
    [MoreData("created")]
    [MoreData("static")]
    public void Resume_and_fork_give_what_the_changed_file_gives_from_the_start(string file)
    {
        string old = CopyKilledRun();
        File.WriteAllText(Path.Combine(_folder, file + ".txt"), "10");

        TaskSwarmProcess.Ended fork = Run("fork", old, "--at", "4min", "--format", "json");
        TaskSwarmProcess.Ended resumed = Run("resume", old, "--format", "json");

        (TotalOf(fork), TotalOf(resumed)).ShouldBe((2 * 13, 2 * 13));
        resumed.Error.ShouldContain(Notice);
    }

    [Fact]
    public void A_verification_begins_at_a_snapshot_only_with_the_same_files_and_says_so()
    {
        string[] verify = ["replay", CopyKilledRun(), "--verify", "--from", "50min"];

        string same = Run(verify).Output;
        File.WriteAllText(Path.Combine(_folder, "table.txt"), "10");
        string changed = Run(verify).Output;

        same.ShouldContain("a snapshot; the run before it was not simulated");
        same.ShouldNotContain(Notice);
        changed.ShouldContain(" from 0 s to ");
        changed.ShouldContain(Notice);
    }

    [Fact]
    public void A_results_file_is_continued_with_the_same_files_and_its_runs_are_repeated_with_others()
    {
        string[] sweep =
            ["sweep", "--set", "network.loss=0%,1%", "--seeds", "1", "--results", "r.jsonl", "--format", "json"];
        WriteFiles(_folder);
        UserProgram.Run(Program.Value, _folder, sweep).Code.ShouldBe(0);

        UserProgram.Run(Program.Value, _folder, sweep).Error.ShouldContain("2 of 2 runs already done");
        File.WriteAllText(Path.Combine(_folder, "static.txt"), "10");
        TaskSwarmProcess.Ended changed = UserProgram.Run(Program.Value, _folder, sweep);

        changed.Json["runs"]!.AsArray().Select(run => (double)run!["metrics"]!["total"]!).ShouldBe([26, 26]);
    }

    private static int TotalOf(TaskSwarmProcess.Ended run) => (int)(double)run.Json["metrics"]!["total"]!;

    private static void WriteFiles(string folder)
    {
        foreach (string name in (string[])["table", "captured", "created", "static"])
        {
            File.WriteAllText(Path.Combine(folder, name + ".txt"), "1");
        }
    }

    private static string KillAfterASnapshot()
    {
        string folder = Directory.CreateDirectory(Path.Combine(TaskSwarmProcess.Data, "meter")).FullName;
        string file = Path.Combine(folder, "meter.db");
        WriteFiles(folder);
        using var run = TaskSwarmProcess.StartProgram(
            UserProgram.Standalone(Program.Value), folder, "run", "--pace", "1", "--store", file);
        Until(() => run.HasEnded(TimeSpan.FromMilliseconds(200)) || EditedProgramLaws.HasSnapshotAsync(file).Result);
        run.KillAfter(TimeSpan.Zero);
        return file;
    }

    private string CopyKilledRun()
    {
        WriteFiles(_folder);
        InProcess.Run("runs", "copy", "last", "--store", KilledStore.Value, "--to", Store).Code.ShouldBe(0);
        return InProcess.Run("runs", "show", "last", "--store", Store, "--format", "json").Run;
    }

    private TaskSwarmProcess.Ended Run(params string[] args)
    {
        TaskSwarmProcess.Ended ended = UserProgram.Run(Program.Value, _folder, [.. args, "--store", Store]);
        ended.Code.ShouldBe(0, ended.Error);
        return ended;
    }
}
