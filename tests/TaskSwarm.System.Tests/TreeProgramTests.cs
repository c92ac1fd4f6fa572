using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.Store;
using Xunit;

namespace TaskSwarm.System.Tests;

public sealed class TreeProgramTests(TreeProgram program) : IClassFixture<TreeProgram>
{
    /// <summary>How the generated numbers of tasks begin.</summary>
    private const string Number = "107374";

    private string Run => program.First.Run;

    [Fact]
    public void Explain_shows_each_part_once_with_its_input_and_result()
    {
        JsonArray tree = program.Show("explain", Run, "job", "--format", "json").Json["tree"]!.AsArray();

        tree.Select(node => $"{node!["task"]} of {node["parent"]}: {node["state"]} {node["result"]}").ShouldBe(
            ["job of : done 14", "job/1 of job: done 1", "job/2 of job: done 4", "job/3 of job: done 9"]);
        ((int)tree[0]!["input"]!["N"]!).ShouldBe(3);
    }

    [Fact]
    public void A_large_tree_is_cut_with_a_count()
    {
        string text = program.Show("explain", Run, "more").Output;

        text.ShouldContain($"-> {14 * 15 * 29 / 6}");
        text.ShouldMatch(@"\n    more/10 +done by worker-\d .* 10 -> 100\r?\n    and 4 more parts");
    }

    [Fact]
    public void Waiting_for_parts_is_no_work()
    {
        JsonObject job = program.Show("explain", Run, "job", "--format", "json").Json;

        ((string)job["text"]!).ShouldContain("because it waited for its parts, last for job/3");
        job["parts"]!.AsArray().ShouldAllBe(part => (string)part!["use"]! != "work");
    }

    [Fact]
    public void An_adopted_part_names_its_parent_and_has_worked_without_a_break()
    {
        string text = program.Show("explain", Run, "job/3").Output;
        JsonNode longest = program.Show("explain", Run, "job/3", "--format", "json").Json["parts"]![0]!;

        text.ShouldContain("Tree of job/3, a part of job:");
        text.ShouldContain("lead-2 announces it again");
        ((string)longest["use"]!).ShouldBe("work");
        ((double)longest["seconds"]!).ShouldBe(60, tolerance: 1e-3);
    }

    [Fact]
    public void A_typed_bid_is_shown_with_its_score()
    {
        program.Show("explain", Run, "job").Output.ShouldContain("""lead-2 bids {"Price":6} (scored 12)""");
        program.Show("replay", Run, "--story").Output
            .ShouldContain("""job to lead-1 for {"Price":5}, scored 10 (3 of 3 bid; lead-2 bid 12)""");
    }

    [Fact]
    public void The_story_of_a_task_tells_its_split_and_the_adoptions()
    {
        string story = program.Show("replay", Run, "--task", "job").Output;

        story.ShouldContain("lead-1 splits job into 3 parts: job/1, job/2 and job/3");
        story.ShouldContain("has done job/1 before");
        story.ShouldContain("goes on with job/3 for its new contractor");
        (story + program.Show("replay", Run, "--events").Output).ShouldNotContain(Number);
    }

    [Fact]
    public void Exports_nest_payloads_and_name_a_part_under_each_of_its_numbers()
    {
        string folder = Path.Combine(program.Folder, "tables");
        program.Show("export", Run, "--format", "csv", "--out", folder);

        string[] tasks = File.ReadAllLines(Path.Combine(folder, "tasks.csv"));
        string RowOf(string name) => tasks.Single(row => row.Split(',')[1] == name);

        // The second attempt is the award by the contractor that has adopted the part.
        RowOf("job/3").ShouldEndWith($",{RowOf("job").Split(',')[0]},9,2");
        string events = File.ReadAllText(Path.Combine(folder, "events.csv"));
        events.ShouldContain("""{""Price"":5}""");
        events.ShouldNotMatch(Number + @"\d+,,");
    }

    [Theory]
    [InlineData("worker-3")]
    [MoreData("lead-2")]
    public void A_fork_with_a_second_crash_reads_as_a_success(string victim)
    {
        TaskSwarmProcess.Ended fork = program.Run(
            "fork", Run, "--at", "30s", "--set", $"faults[]={{at: 38s, crash: {victim}, permanent: true}}",
            "--store", program.Store, "--format", "json");

        ((double)fork.Json["metrics"]!["tasks.success.rate"]!).ShouldBe(1);
        program.Show("runs", "show", fork.Run).Output.ShouldNotContain("without recovery");
        program.Show("explain", fork.Run, "job/3").Output.ShouldStartWith("job/3 was done");
        program.Show("explain", fork.Run, "more").Output.ShouldContain("-> 1015");
        program.Run("compare", Run, fork.Run, "--store", program.Store).Output.ShouldNotContain(Number);
    }

    [Fact]
    public async Task A_run_that_is_killed_amid_its_parts_is_resumed_from_a_snapshot_and_verified()
    {
        await using RunStore store = await RunStore.OpenAsync(StoreAddress.Parse(program.Store), new StoreOptions());
        string[] earlier = [.. (await store.ListAsync()).Runs.Select(run => run.Id)];
        string? id = null;
        using (TaskSwarmProcess paced = program.Start("run", "--pace", "2", "--store", program.Store))
        {
            while (id is null || await store.LatestSnapshotAsync(id) is null)
            {
                paced.HasEnded(TimeSpan.FromMilliseconds(200)).ShouldBeFalse(paced.Said());
                id = (await store.ListAsync()).Runs.Select(run => run.Id).Except(earlier).SingleOrDefault();
            }

            paced.KillAfter(TimeSpan.Zero);
        }

        program.Run("resume", id, "--store", program.Store, "--format", "json").Digest.ShouldBe(program.First.Digest);
        program.Run("replay", id, "--verify", "--store", program.Store).Output.ShouldContain(program.First.Digest);
    }

    [Theory]
    [InlineData("--host", "sequential")]
    [InlineData("--workers", "2", "--regions", "5")]
    [InlineData("--nodes", "2", "--config", SharedClusterTests.AlwaysDivide)]
    public void Threads_and_nodes_give_one_digest(params string[] host) =>
        program.Run(["run", "--store", "none", "--format", "json", .. host]).Digest.ShouldBe(program.First.Digest);
}
