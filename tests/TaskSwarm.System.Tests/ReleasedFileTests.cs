using System.CommandLine;
using System.Text.RegularExpressions;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.App.Output;
using TaskSwarm.App.Scenarios;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>Today's program takes the files and command lines of users of released versions.</summary>
public sealed partial class ReleasedFileTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-released-").FullName;

    public static TheoryData<string> Scenarios =>
        [.. TestExtent.Of(Released.Files("new", "*.yaml"), ScenarioFiles.Where(file => !IsShippedAlike(file)))];

    public static TheoryData<string> Sweeps => [.. Released.Files("results", "sweep*.jsonl")];

    public static TheoryData<string> Comparisons => [.. Released.Files("results", "compare*.jsonl")];

    public static TheoryData<string> Policies => [.. Released.Files("results", "*.onnx")];

    /// <summary>Those beside tables are run, not just parsed, by <see cref="ReleasedTableTests"/>.</summary>
    public static TheoryData<string> Commands =>
        [.. Released.Files("", "commands.txt").Except(Released.Files("tables", "commands.txt"))];

    private static IEnumerable<string> ScenarioFiles => Released.Files("scenarios", "*.yaml")
        .Concat(Released.Files("new", "*.yaml")).Where(file => !PublicFiles.NeedsMnist(Released.PathOf(file)));

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Files_that_stand_in_for_released_ones_are_unchanged()
    {
        Released.Unchanged.ShouldNotBeEmpty();
        Released.Unchanged.Where(file => !file.IsIntact).Select(file =>
            $"{file.Name} has changed: save the output of 'git show {file.Release}:{file.Name}' as "
            + $"tests/Released/{file.ReleasedName}, and delete its line in unchanged.sha256").ShouldBeEmpty();
    }

    [SkippableFact]
    public void Every_released_scenario_is_valid()
    {
        string[] files = [.. ScenarioFiles.Where(file => !IsShippedAlike(file)).Select(Released.PathOf)];

        TaskSwarmProcess.Ended ended = InProcess.Run(["validate", .. files.Where(PublicFiles.HasItsData)]);

        ended.Code.ShouldBe(0, ended.Error);
        Needs.Scenarios(files);
    }

    /// <summary>Usually one of each kind and release. Those that are still shipped as they were are run by
    /// <see cref="ScenarioTests"/>.</summary>
    [SkippableTheory]
    [MemberData(nameof(Scenarios))]
    public void A_released_scenario_runs_to_its_end(string scenario)
    {
        TaskSwarmProcess.Ended run = InProcess.Run(
            "run", Needs.Scenario(Released.PathOf(scenario)), "--store", "none", "--format", "json");

        run.Code.ShouldBe(0, run.Error);
        run.Json["outcome"]!.GetValue<string>().ShouldBe("completed");
    }

    [Theory]
    [MemberData(nameof(Commands))]
    public void Every_released_command_line_is_understood(string list)
    {
        using var nowhere = new StringWriter();
        RootCommand root = CommandLine.Root(
            new Terminal { Out = nowhere, Error = new StatusWriter(nowhere, watched: false) }, Shipped.Catalog);

        (from command in File.ReadLines(Released.PathOf(list))
         where command.Length > 0 && command[0] != '#'
         from error in root.Parse(ScenarioCommands.WithFormat(Released.Arguments(command), Shipped.Catalog)).Errors
         select $"{command}: {error.Message}").ShouldBeEmpty();
    }

    [Theory]
    [MemberData(nameof(Sweeps))]
    public void A_released_sweep_is_continued_and_keeps_its_runs(string file) => Continue(file);

    [SkippableTheory]
    [MemberData(nameof(Comparisons))]
    public void A_released_comparison_is_continued_and_keeps_its_runs(string file) => Continue(file);

    [Theory]
    [MemberData(nameof(Policies))]
    public void Agents_decide_by_a_released_policy(string file)
    {
        TaskSwarmProcess.Ended run = InProcess.Run([.. CommandOf(file), "--store", "none", "--format", "json"]);

        run.Code.ShouldBe(0, run.Error);
        run.Json["strategy"]!.GetValue<string>().ShouldBe("learned");
    }

    private void Continue(string file)
    {
        string[] command = [.. CommandOf(file), "--format", "csv"];
        Needs.Scenario(command[1]);
        string copy = Path.Combine(_folder, "results.jsonl");
        File.Copy(Released.PathOf(file), copy);
        // The last line may lack its end, as the program was killed.
        string[] runs = [.. File.ReadLines(copy).Skip(1).Where(line => line.EndsWith('}'))];

        TaskSwarmProcess.Ended continued = InProcess.Run([.. command[..^3], copy, .. command[^2..]]);

        continued.Code.ShouldBe(0, continued.Error);
        continued.Error.ShouldContain($" already done, {runs.Length} of them by another build");
        continued.Error.ShouldNotContain("damaged");
        runs.ShouldAllBe(run => continued.Output.Contains(Digest().Match(run).Value));
        File.ReadLines(copy).Skip(1).Take(runs.Length).ShouldBe(runs);
    }

    /// <summary>Whether a shipped scenario has the same text, and needs no file beside it that might differ.</summary>
    private static bool IsShippedAlike(string released)
    {
        string text = File.ReadAllText(Released.PathOf(released));
        return !NamedFile().IsMatch(text) && PublicFiles.Scenarios.Any(file =>
            Path.GetFileName(file) == Path.GetFileName(released)
            && File.ReadAllText(Path.Combine(Repository.Root, file)) == text);
    }

    /// <summary>The arguments with which a release wrote or read a file, which they name last.</summary>
    private static string[] CommandOf(string file)
    {
        string folder = Released.PathOf(Path.GetDirectoryName(file)!);
        string command = File.ReadLines(Path.Combine(folder, "commands.txt"))
            .Single(line => line.EndsWith('/' + Path.GetFileName(file), StringComparison.Ordinal));
        return
        [
            .. Released.Arguments(command).Select(word =>
                Path.Combine(folder, "..", word) is string path && File.Exists(path) ? path : word),
        ];
    }

    [GeneratedRegex(@"^[^#\n]*\.(?:onnx|npz|csv|json|txt)\b", RegexOptions.Multiline)]
    private static partial Regex NamedFile();

    [GeneratedRegex("(?<=\"digest\":\")[0-9a-f]+")]
    private static partial Regex Digest();
}
