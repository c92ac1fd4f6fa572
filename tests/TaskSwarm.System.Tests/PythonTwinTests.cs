using System.Diagnostics;
using System.Text.Json.Nodes;
using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>One way to bid, written in C# and in Python, in a program's own kind.</summary>
public sealed class PythonTwinTests : IDisposable
{
    /// <summary>With bids from outside, a courier only states its backlog.</summary>
    private const string Couriers = """
        bool isTwin = !args.Contains("--ask-stdio");
        var swarm = new Swarm(seed: 1, latency: 20.Milliseconds());
        IReadOnlyList<AgentId> couriers = swarm.Add("courier", 6, _ => new Courier(isTwin));
        swarm.AddTasks(Enumerable.Range(1, 50).Select(i => new TaskSpec(new TaskId(i), $"parcel-{i}")
        {
            Release = SimTime.FromSeconds(10 * i), Due = SimTime.FromSeconds(10 * i + 100),
            Duration = (20 + i * 37 % 60).Seconds(),
        }), couriers);
        return await TaskSwarmApp.RunAsync(args, swarm, until: 2.Hours());

        class Courier(bool isTwin) : Participant
        {
            protected override BidDecision Bid(AgentContext context, TaskSpec task)
            {
                double backlog = Backlog(context).Seconds;
                if (!isTwin) return BidDecision.Propose(backlog);
                int number = context.Name[^1] - '0';
                if (number == 1 && task.Duration.Seconds > 50) return BidDecision.Refuse("too heavy");
                double late = Math.Max(0, context.Now.Seconds + backlog + task.Duration.Seconds - task.Due.Seconds);
                return BidDecision.Propose(number * task.Duration.Seconds + backlog + 10 * late);
            }
        }
        """;

    /// <summary>Prints the agents of all tasks in both runs.</summary>
    private const string Script = """
        import json, taskswarm

        def bid(call):
            backlog = call.cost
            number = int(call.agent[-1])
            if number == 1 and call.task.duration > 50:
                return None
            late = max(0, call.now + backlog + call.task.duration - call.task.due)
            return number * call.task.duration + backlog + 10 * late

        runs = [taskswarm.run(None, store="runs.db"), taskswarm.run(None, store="runs.db", bid=bid)]
        print(json.dumps([list(run.tasks.agent) for run in runs]))
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-twin-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SkippableFact]
    public void A_Python_bidder_makes_the_same_awards_as_its_twin()
    {
        var start = new ProcessStartInfo(Needs.Tool("python"), ["-B", "-c", Script])
        {
            WorkingDirectory = _folder,
            RedirectStandardOutput = true,
        };
        start.Environment["PYTHONPATH"] = Path.Combine(Repository.Root, "src", "python");
        start.Environment["TASKSWARM_PROGRAM"] = UserProgram.Standalone(UserProgram.Compile("Twins", Couriers));

        using Process python = Process.Start(start)!;
        JsonNode awards = JsonNode.Parse(python.StandardOutput.ReadToEnd())!;

        awards[1]!.ToJsonString().ShouldBe(awards[0]!.ToJsonString());
        awards[0]!.AsArray().Count.ShouldBe(50);
        awards[0]!.AsArray().Select(agent => (string?)agent).Distinct().Count().ShouldBeGreaterThan(3);
    }
}
