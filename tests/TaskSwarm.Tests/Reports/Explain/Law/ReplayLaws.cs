using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.Tests.Kinds.Logistics;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Reports.Explain.Law;

/// <summary>Compares what <c>replay --at</c> says of runs with faults with what their exported events say.</summary>
[Trait("Category", "Long")]
public sealed class ReplayLaws : DispatcherTest
{
    private const int Instants = 3;

    private static readonly string[] Ends = ["TaskCompleted", "TaskFailed", "TaskExpired", "TaskCancelled"];

    public static TheoryData<int> Seeds => [.. LawSeeds.From(1, TestExtent.Of(4, 100))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void The_state_at_a_random_instant_and_the_attempts_agree_with_the_exported_events(int seed)
    {
        var scenario = new FaultyScenario(seed);
        IEnumerable<string> settings = scenario.Settings.SelectMany(setting => new[] { "--set", setting });
        Try(["run", Save("faulty.yaml", scenario.Text), "--host", "sequential", .. settings]);
        Do("export", "last", "--format", "jsonl", "--out", PathOf("tables"));
        ExportedLine[] events = [.. Rows("events").Select(row => new ExportedLine(row))];

        events.Select(e => e.Time).ShouldBeInOrder();
        CheckAttempts(events);
        HashSet<string?> dropped =
            [.. Rows("tasks").Where(row => (string)row["state"]! == "dropped").Select(r => (string?)r["task_name"])];
        HashSet<ExportedLine> results =
            [.. events.Where(e => e.Name == "TaskCompleted" && !dropped.Contains(e.Task)).DistinctBy(e => e.Task)];
        var random = new Random(seed);
        for (int i = 0; i < Instants; i++)
        {
            // Between two events, since most of some runs is idle.
            int next = random.Next(1, events.Length);
            double at = double.Lerp(events[next - 1].Time, events[next].Time, random.NextDouble());
            _out.GetStringBuilder().Clear();
            Do("replay", "last", "--at", Invariant($"{at:0.000000}s"), "--format", "json");
            JsonNode state = JsonNode.Parse(_out.ToString())!;
            at = (double)state["atSeconds"]!;
            ExportedLine[] past = [.. events.TakeWhile(e => e.Time <= at)];
            CheckAgents(state, past);
            CheckFaults(state, [.. past.Where(e => e.IsFault && at < e.Seconds("until_s"))]);
            CheckTasks(state, [.. events.Where(e => CountsFrom(e, results) <= at)], dropped);
        }
    }

    /// <summary>A task is done when its work ends, which its leader may hear later. Of several results, the
    /// first that a leader hears counts.</summary>
    private static double CountsFrom(ExportedLine e, HashSet<ExportedLine> results) =>
        results.Contains(e) ? Math.Min(e.Time, e.Seconds("completed_at_s")) : e.Time;

    private static void CheckAgents(JsonNode state, ExportedLine[] past)
    {
        bool IsUp(string agent) => past.LastOrDefault(
            e => e.Agent == agent && e.Name is "AgentCrashed" or "AgentStopped" or "AgentRestarted")?.Name
            is null or "AgentRestarted";
        foreach (JsonNode agent in Items(state["agents"]))
        {
            string name = (string)agent["name"]!;
            string? holder = past.LastOrDefault(e => e.Name == "RoleTakenOver" && e.Agent == name)?.Text("holder");
            string[] words = IsUp(name) ? [(holder ?? name) == name ? "up" : "taken over"] : ["down", "left"];
            words.ShouldContain((string)agent["state"]!, agent.ToString());
            Names(agent["worksOn"]).Except(past.Where(e => e.Name == "TaskStarted").Select(e => e.Task))
                .ShouldBeEmpty();
        }

        foreach (JsonNode leader in Items(state["leaders"]))
        {
            string role = (string)leader["role"]!;
            string agent = (string)leader["agent"]!;
            if (leader["of"] is not null)
            {
                past.ShouldContain(e => e.Name == "LeadershipTaken" && e.Agent == agent);
            }

            if ((bool)leader["interim"]!)
            {
                past.ShouldContain(e => e.Name == "InterimBegan" && e.Agent == agent);
                continue;
            }

            IsUp(role).ShouldBeTrue(role);
            ExportedLine? takeover = past.LastOrDefault(e => e.Name == "RoleTakenOver" && e.Agent == role);
            agent.ShouldBe(takeover?.Text("holder") ?? role);
        }
    }

    private static void CheckFaults(JsonNode state, ExportedLine[] inForce)
    {
        Items(state["faults"]).Select(fault => ((string)fault["kind"]!, (double)fault["fromSeconds"]!))
            .ShouldBe(inForce.Select(fault => (fault.Name, fault.Time)));
        string[] cutOff = [.. Items(state["agents"]).Where(a => (bool)a["cutOff"]!).Select(a => (string)a["name"]!)];
        ExportedLine[] cuts = [.. inForce.Where(fault => fault.Name is "LinkCut" or "Silence")];
        cuts.Where(cut => cut.Data["others"] is null).SelectMany(cut => Names(cut.Data["agents"]))
            .Except(cutOff).ShouldBeEmpty();
        cutOff.Except(cuts.SelectMany(cut => Names(cut.Data["agents"]).Concat(Names(cut.Data["others"]))))
            .ShouldBeEmpty();
    }

    private static void CheckTasks(JsonNode state, ExportedLine[] past, HashSet<string?> dropped)
    {
        var open = Items(state["openTasks"]).ToDictionary(task => (string)task["name"]!);
        IGrouping<string, ExportedLine>[] tasks = [.. past.Where(e => e.Task is not null).GroupBy(e => e.Task!)
            .Where(task => task.Any(e => e.Name == "TaskAnnounced"))];
        open.Keys.ShouldBe(
            tasks.Where(task => !task.Any(e => Ends.Contains(e.Name))).Select(task => task.Key), ignoreOrder: true);
        ((int)state["taskCounts"]!["done"]!).ShouldBe(
            tasks.Count(task => task.Any(e => e.Name == "TaskCompleted") && !dropped.Contains(task.Key)));

        // Where two award a task, its start says more than the last award; and a leader may not undo the other's.
        bool hasRivals = past.Any(e => e.Name == "InterimBegan")
            || past.Any(e => e.Name == "TaskAwarded" && e.Agent == e.Text("winner"));
        foreach (IGrouping<string, ExportedLine> task in tasks.Where(task => open.ContainsKey(task.Key)))
        {
            string? holder = (string?)open[task.Key]["agent"];
            ExportedLine? last = task.LastOrDefault(e => e.Name is "TaskAwarded" or "TaskReannounced"
                || (e.Name == "TaskStalled" && e.Data["obstacle"] is not null));
            if (!hasRivals)
            {
                holder.ShouldBe(last?.Name == "TaskAwarded" ? last.Text("winner") : null, task.Key);
            }

            if (holder is not null)
            {
                task.ShouldContain(e => e.Name == "TaskAwarded" && e.Text("winner") == holder, task.Key);
                JsonNode agent = Items(state["agents"]).Single(a => (string)a["name"]! == holder);
                Names(agent["holds"]).ShouldContain(task.Key);
                ((string)open[task.Key]["state"]! == "awarded" && Names(agent["worksOn"]).Contains(task.Key))
                    .ShouldBeFalse(task.Key);
                Names(state["waiting"]).ShouldNotContain(task.Key);
            }
        }
    }

    private void CheckAttempts(ExportedLine[] events)
    {
        ILookup<int, JsonNode> attempts = Rows("attempts").ToLookup(row => (int)row["task"]!);
        ILookup<string?, ExportedLine> ofTask = events.ToLookup(e => e.Task);
        foreach (JsonNode task in Rows("tasks"))
        {
            JsonNode[] own = [.. attempts[(int)task["task"]!]];
            ExportedLine[] told = [.. ofTask[(string)task["task_name"]!]];
            own.Length.ShouldBe((int)task["attempts"]!, task.ToString());
            foreach (JsonNode attempt in own)
            {
                told.ShouldContain(e => e.Name == "TaskAwarded" && e.Time == (double)attempt["awarded_s"]!
                    && e.Text("winner") == (string)attempt["agent"]!);
                ((double?)attempt["started_s"] > (double?)attempt["ended_s"]).ShouldBeFalse(attempt.ToString());
            }

            if ((string)task["state"]! != "done")
            {
                continue;
            }

            JsonNode done = own.Where(attempt => (string)attempt["outcome"]! == "done").ShouldHaveSingleItem();
            string[] shared = ["attempt", "agent", "started_s", "ended_s"];
            shared.Select(column => done[column]?.ToString()).ShouldBe(shared.Select(c => task[c]?.ToString()));
            if ((double?)task["started_s"] is double start)
            {
                start.ShouldBeLessThanOrEqualTo((double)task["ended_s"]!, task.ToString());
                told.Any(e => e.Name == "TaskStarted" && e.Time == start && e.Agent == (string)task["agent"]!)
                    .ShouldBeTrue(task.ToString());
            }
        }
    }

    private IEnumerable<JsonNode> Rows(string table) =>
        File.ReadLines(Path.Combine(PathOf("tables"), table + ".jsonl")).Select(line => JsonNode.Parse(line)!);

    private static IEnumerable<JsonNode> Items(JsonNode? list) => list?.AsArray().OfType<JsonNode>() ?? [];

    private static IEnumerable<string> Names(JsonNode? list) => Items(list).Select(name => (string)name!);
}
