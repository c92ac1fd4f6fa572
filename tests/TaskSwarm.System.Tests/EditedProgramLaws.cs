using Shouldly;
using TaskSwarm.Store;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>A program is killed, edited and built again. Its boss computes (5 * 2) + 3 in steps of five minutes.
/// </summary>
public sealed class EditedProgramLaws : JobCluster
{
    private const string Name = "Mill";
    private const string Score = "protected override double Score(int n, int bid) => bid;";
    private const string Unused = "public int Spare() => new[] { 1, 2, 3 }.Sum(x => x + Total);";

    private const string Source = $$"""
        var swarm = new Swarm(seed: 1, latency: 20.Milliseconds());
        AgentId hand = swarm.Add("hand", () => new Hand());
        AgentId boss = swarm.Add("boss", () => new Boss([hand]));
        swarm.Measure("total", run => run.AgentOf<Boss>(boss).Total);
        return await TaskSwarmApp.RunAsync(args, swarm, until: 1.Hours());

        class Hand : Participant<int, int, int>
        {
            protected override int Bid(AgentContext c, int n) => 0;
            protected override void OnAwarded(AgentContext c, Job<int> job) => Work(c, job, 5.Minutes(), job.Input);
        }

        class Boss(IReadOnlyList<AgentId> hands) : Initiator<int, int, int>(hands)
        {
            public int Total;
            private int _bonus;
            {{Score}}
            public override void OnStart(AgentContext c)
            {
                _bonus = 0;
                TaskId last = Announce(c, 5);
                last = Announce(c, last, x => x * 2);
                Announce(c, last, x => x + 3);
            }

            {{Unused}}
            protected override void OnDone(AgentContext c, int n, int result, AgentId by) => Total = result + _bonus;
        }
        """;

    private static readonly Edit AddedLambda = new(
        "last = Announce(c, last, x => x * 2);",
        "if (c.Name == \"other\") last = Announce(c, last, x => x - 100); last = Announce(c, last, x => x * 2);");

    private static readonly Edit OtherInput = new("Announce(c, 5)", "Announce(c, 6)", Adds: 2);

    /// <summary>The last three change a constant: of the future, of a stored state, and of the stored events.</summary>
    private static readonly Edit[] Edits =
    [
        AddedLambda,
        new(Score, Unused.Replace("Spare", "First", StringComparison.Ordinal) + Score),
        new("_bonus", "_extra"),
        new("x + 3", "x + 4", Adds: 1),
        new(" = 0;", " = 100;", Adds: 100),
        OtherInput,
    ];

    private static readonly Lazy<string> KilledStore = new(KillAfterASnapshot);

    /// <summary>Each bit of a case stands for one of the <see cref="Edits"/>.</summary>
    public static TheoryData<int> Cases => [.. LawSeeds.From(1, TestExtent.Of(1, 16)).Select(seed => seed * 27 % 64)];

    private string Store => Path.Combine(_folder, "runs.db");

    [Theory]
    [MemberData(nameof(Cases))]
    public void Resume_and_fork_give_what_the_edited_program_gives_from_the_start(int bits)
    {
        Edit[] edits = [.. Edits.Where((_, i) => (bits >> i & 1) == 1)];
        string old = CopyKilledRun();
        string program = Compile(edits);
        string digest = UserProgram.Run(program, _folder, "run", "--store", "none", "--format", "json").Digest;

        TaskSwarmProcess.Ended fork = Run(program, "fork", old, "--at", "7min", "--format", "json");
        TaskSwarmProcess.Ended resumed = Run(program, "resume", old, "--format", "json");

        int total = 13 + edits.Sum(edit => edit.Adds);
        (TotalOf(fork), TotalOf(resumed), resumed.Digest).ShouldBe((total, total, digest));
        (resumed.Run == old).ShouldBe(!edits.Contains(OtherInput));
        resumed.Error.Contains("another build of this program", StringComparison.Ordinal).ShouldBe(bits != 0);
    }

    [Fact]
    public async Task A_past_that_differs_is_named_and_the_stored_run_stays_as_it_is()
    {
        string old = CopyKilledRun();
        (long, long, long) before = await ExtentAsync(old);
        string program = Compile(OtherInput);

        string[] errors = [Run(program, "fork", old, "--at", "1s").Error, Run(program, "resume", old).Error];

        errors.ShouldAllBe(error => error.Contains($"First difference from run {old}:", StringComparison.Ordinal));
        errors.ShouldAllBe(error => error.Contains("  agent   boss", StringComparison.Ordinal));
        (await ExtentAsync(old)).ShouldBe(before);
    }

    [Fact]
    public void A_difference_that_no_event_shows_gets_a_cause_too()
    {
        string program = Compile(new Edit("Add(\"hand\"", "Add(\"worker\""));

        Run(program, "resume", CopyKilledRun()).Error
            .ShouldContain("timers, names of agents or the calls of a protocol");
    }

    [Fact]
    public void A_run_keeps_its_seed_and_its_link_and_says_so()
    {
        string old = CopyKilledRun();
        string program = Compile(new Edit("seed: 1, latency: 20", "seed: 2, latency: 50"));

        string error = Run(program, "resume", old).Error;

        error.ShouldContain($"warning: run {old} keeps its own values");
        error.ShouldContain("  seed: 1, not 2");
        error.ShouldContain("  network: { latency: 0.02s }, not { latency: 0.05s }");
        error.ShouldNotContain("duration");
    }

    [Fact]
    public void A_verification_begins_at_a_snapshot_only_with_the_build_that_wrote_it_and_says_so()
    {
        string[] verify = ["replay", CopyKilledRun(), "--verify", "--from", "50min"];

        string same = Run(Compile(), verify).Output;
        string edited = Run(Compile(AddedLambda), verify).Output;

        same.ShouldContain("a snapshot; the run before it was not simulated");
        same.ShouldNotContain("another build");
        edited.ShouldContain(" from 0 s to ");
        edited.ShouldContain("another build of this program");
    }

    [Fact]
    public void A_node_refuses_nodes_and_runs_of_an_edited_program_but_lists_its_jobs()
    {
        string program = UserProgram.Standalone(Compile());
        StartFrom(program, _ports[0], heapBytes: null);
        UntilUp(1);

        // The first node keeps the file that it has loaded.
        File.Delete(program);
        Compile(AddedLambda);
        TaskSwarmProcess.Ended node = StartFrom(program, Ports.Free(), heapBytes: null).End();
        TaskSwarmProcess.Ended run = UserProgram.Run(program, _folder, "run", "--store", "none", "--seed-nodes", Seeds);

        node.Error.ShouldMatch(@"Cannot join the cluster: .*, program \w{16}\), and this is .*, program \w{16}\)");
        run.Error.ShouldContain("must run the same version and build");
        UserProgram.Run(program, _folder, "jobs", "list", "--seed-nodes", Seeds).Code.ShouldBe(0);
    }

    private static string Compile(params Edit[] edits) => UserProgram.Compile(
        Name, edits.Aggregate(Source, (text, edit) => text.Replace(edit.Old, edit.New, StringComparison.Ordinal)));

    private static int TotalOf(TaskSwarmProcess.Ended run) => (int)(double)run.Json["metrics"]!["total"]!;

    /// <summary>At this pace, the first step would end after five minutes of real time.</summary>
    private static string KillAfterASnapshot()
    {
        string file = Path.Combine(TaskSwarmProcess.Data, "mill.db");
        using var run = TaskSwarmProcess.StartProgram(
            UserProgram.Standalone(Compile()), TaskSwarmProcess.Data, "run", "--pace", "1", "--store", file);
        Until(() => run.HasEnded(TimeSpan.FromMilliseconds(200)) || HasSnapshotAsync(file).Result);
        run.KillAfter(TimeSpan.Zero);
        return file;
    }

    internal static async Task<bool> HasSnapshotAsync(string file)
    {
        if (!File.Exists(file))
        {
            return false;
        }

        await using RunStore store = await RunStore.OpenAsync(StoreAddress.Parse(file));
        return (await store.ListAsync()).Runs is [RunRecord run] && await store.LatestSnapshotAsync(run.Id) is not null;
    }

    private string CopyKilledRun()
    {
        InProcess.Run("runs", "copy", "last", "--store", KilledStore.Value, "--to", Store).Code.ShouldBe(0);
        return InProcess.Run("runs", "show", "last", "--store", Store, "--format", "json").Run;
    }

    private async Task<(long Epochs, long Events, long Snapshot)> ExtentAsync(string id)
    {
        await using RunStore store = await RunStore.OpenAsync(StoreAddress.Parse(Store));
        RunRecord run = await store.FindAsync(id);
        return (run.Epochs, run.Events, (await store.LatestSnapshotAsync(id))!.Epoch);
    }

    private TaskSwarmProcess.Ended Run(string program, params string[] args)
    {
        TaskSwarmProcess.Ended ended = UserProgram.Run(program, _folder, [.. args, "--store", Store]);
        ended.Code.ShouldBe(0, ended.Error);
        return ended;
    }

    /// <summary>A replacement in the source, and what it adds to the total.</summary>
    private sealed record Edit(string Old, string New, int Adds = 0);
}
