using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>The programs of samples/Programs, and what programs like them get wrong.</summary>
public sealed class SmallProgramTests
{
    private static readonly string Folder = Path.Combine(Repository.Root, "samples", "Programs");

    public static TheoryData<string> Programs =>
        [.. Directory.GetFiles(Folder, "*.cs").Select(file => Path.GetFileNameWithoutExtension(file)).Order()];

    [Theory]
    [MemberData(nameof(Programs))]
    public void A_small_program_is_short_and_listed_with_its_picture(string name)
    {
        string[] lines = File.ReadAllLines(Path.Combine(Folder, name + ".cs"));
        lines.Length.ShouldBeInRange(30, 60);
        lines[0].ShouldMatch(@"^#:package TaskSwarm(\.App)?@0\.4\.0$");
        string readme = File.ReadAllText(Path.Combine(Repository.Root, "src", "TaskSwarm", "README.md"));
        readme.ShouldContain($"samples/Programs/{name}.cs)");
        readme.ShouldContain($"docs/images/{name}.png)");
    }

    [Theory]
    [MemberData(nameof(Programs))]
    public void A_small_program_runs(string name)
    {
        string text = File.ReadAllText(Path.Combine(Folder, name + ".cs"));
        TaskSwarmProcess.Ended ended = UserProgram.Run(
            UserProgram.Compile("Small-" + name, text), Folder, "--store", "none", "--format", "json");
        ended.Code.ShouldBe(0, ended.Output + ended.Error);
        ended.Output.ShouldNotBeEmpty();
        foreach ((string metric, double low, double high) in ExpectedOf(name))
        {
            ended.Json["metrics"]![$"samples.{metric}"]!.GetValue<double>().ShouldBeInRange(low, high, metric);
        }
    }

    [Fact]
    public void An_async_reaction_is_refused_before_the_run()
    {
        string program = UserProgram.Compile("Small-sleeper", """
            var swarm = new Swarm(1, 10.Milliseconds());
            swarm.Add("sleeper", () => new Sleeper());
            return await TaskSwarmApp.RunAsync(args, swarm);
            class Sleeper : Agent { public override async
                void OnStart(AgentContext context) => await Task.Yield(); }
            """);
        TaskSwarmProcess.Ended ended = UserProgram.Run(program, Folder);
        ended.Code.ShouldBe(2);
        ended.Error.ShouldStartWith("Sleeper.OnStart is async");
        ended.Error.ShouldContain("call context.Schedule(delay, tag) and go on in OnTimer");
    }

    /// <summary>What the theory of each model says of its samples.</summary>
    private static (string Metric, double Low, double High)[] ExpectedOf(string program) => program switch
    {
        // No more is earned than the buyers have.
        "auction" => [("revenue.last", 4000, 8000), ("budgets.last", 0, 4000)],

        // With a reproduction number of 3, 6% are never infected, and at most 30% are sick at once.
        "epidemic" => [("susceptible.last", 70, 190), ("sick.peak", 500, 700)],
        "market" => [("price.last", 110, 130)],
        "wolves-and-sheep" => [("sheep.last", 20, 2000), ("wolves.last", 5, 1000)],

        // Erlang's C formula gives 2.84 in the long run; one day scatters widely around it.
        "queue" => [("waiting.average", 1, 6)],

        // By Little's law, an order every 20 s that takes 95 s and a wait for a picker keeps about five robots busy.
        "warehouse" => [("busy.average", 4.5, 7)],
        _ => [],
    };
}
