using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>The program finds the scenarios that it carries by their names.</summary>
public sealed class ScenarioNameTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-names-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_name_gives_the_run_of_its_file_with_the_data_beside_it() =>
        RunElsewhere("run", "help-desk", "--duration", "5s", "--format", "json").Digest.ShouldBe(InProcess.Run(
            "run", "scenarios/serving/help-desk.yaml", "--duration", "5s", "--format", "json").Digest);

    [Fact]
    public void A_file_in_the_working_directory_is_not_passed_over_for_a_data_set()
    {
        string instances = Directory.CreateDirectory(Path.Combine(_folder, "instances")).FullName;
        File.WriteAllText(Path.Combine(instances, "lc101.txt"), "mine");

        using var process = TaskSwarmProcess.StartProgram(
            Repository.Program, _folder, ["validate", "lc101", "--set", "instance=instances/lc101.txt"]);

        process.End().Error.ShouldContain("expected a path from the scenario's folder");
    }

    [Fact]
    public void Every_shipped_scenario_has_a_name_of_its_own_and_is_listed()
    {
        string[] listed =
        [
            .. InProcess.Run("kinds").Output.Split('\n', StringSplitOptions.TrimEntries)
                .Where(line => line.StartsWith("scenarios: ", StringComparison.Ordinal))
                .SelectMany(line => line["scenarios: ".Length..].Split(", ")),
        ];

        listed.ShouldBeUnique();
        listed.ShouldBe(
            Directory.GetFiles(Path.Combine(Repository.Root, "scenarios"), "*.yaml", SearchOption.AllDirectories)
                .Select(file => Path.GetFileNameWithoutExtension(file)),
            ignoreOrder: true);
    }

    [Theory]
    [InlineData("\ncrossing: valid (traffic", "validate", "three-tasks", "crossing")]
    [InlineData("three-tasks (workflow)", "compare", "three-tasks", "--strategies", "static,heft", "--seeds", "1")]
    [InlineData("three-tasks (workflow)", "sweep", "three-tasks", "--set", "network.loss=0%,1%", "--seeds", "1")]
    [InlineData("whose agents do not learn", "train", "three-tasks", "--out", "policy.onnx")]
    [InlineData("no such file or shipped scenario; did you mean \"city-couriers\"?", "run", "city-courier")]
    [InlineData("nothing-like-it: found no such file; expected the path", "run", "nothing-like-it")]
    [InlineData("montage.yaml: found no such file; expected the path", "run", "montage.yaml")]
    public void Commands_that_take_a_scenario_take_a_name(string answer, params string[] args)
    {
        TaskSwarmProcess.Ended ended = InProcess.Run(args);

        (ended.Output + ended.Error).ShouldContain(answer);
    }

    [Fact]
    public void Runs_to_compare_are_not_taken_for_names() =>
        InProcess.Run("compare", "zzzzzz", "phones").Error.ShouldNotContain("scenario");

    [Fact]
    public void A_file_has_precedence_over_a_shipped_scenario_of_its_name()
    {
        File.Copy(
            Path.Combine(Repository.Root, "scenarios", "workflow", "three-tasks.yaml"), Path.Combine(_folder, "ft06"));

        RunElsewhere("validate", "ft06").Output.ShouldStartWith("ft06: valid (workflow");
    }

    private TaskSwarmProcess.Ended RunElsewhere(params string[] args)
    {
        using var process = TaskSwarmProcess.StartProgram(Repository.Program, _folder, args);
        TaskSwarmProcess.Ended ended = process.End();
        ended.Code.ShouldBe(0, ended.Error);
        return ended;
    }
}
