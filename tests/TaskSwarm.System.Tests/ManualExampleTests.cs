using System.Text.RegularExpressions;
using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>Runs the <c>console</c> blocks of the manual, and compares what they print with the page.</summary>
/// <remarks>No other test runs meanwhile, because each page gets its own working directory and default store.</remarks>
[CollectionDefinition(nameof(ManualExampleTests), DisableParallelization = true)]
[Collection(nameof(ManualExampleTests))]
public sealed partial class ManualExampleTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-manual-").FullName;
    private readonly List<TaskSwarmProcess> _background = [];

    public static TheoryData<string> Pages =>
    [
        .. Directory.EnumerateFiles(Path.Combine(Repository.Root, "docs"), "*.md", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(Repository.Root, file)).Append("README.md")
            .Where(page => Prompt().IsMatch(TextOf(page))).Order(StringComparer.Ordinal),
    ];

    public void Dispose()
    {
        foreach (TaskSwarmProcess process in _background)
        {
            process.KillAfter(TimeSpan.Zero);
            process.Dispose();
        }

        Directory.Delete(_folder, recursive: true);
    }

    [Theory]
    [MemberData(nameof(Pages))]
    [Trait("Category", "Long")]
    public void Every_example_prints_what_its_page_shows(string page)
    {
        foreach (string name in (string[])["scenarios", "samples"])
        {
            Directory.CreateSymbolicLink(Path.Combine(_folder, name), Path.Combine(Repository.Root, name));
        }

        string text = TextOf(page);
        foreach (Match file in NamedFile().Matches(text).Concat(NamedTable().Matches(text)))
        {
            File.WriteAllText(Path.Combine(_folder, file.Groups["name"].Value), file.Groups["text"].Value);
        }

        Match[] steps = [.. Block().Matches(text).SelectMany(block => Step().Matches(block.Groups[1].Value))];
        steps.Length.ShouldBe(Prompt().Count(text), "a command with a prompt belongs in a console block");
        foreach (Match step in steps)
        {
            (string command, string expected) = (step.Groups[1].Value, step.Groups[2].Value);
            TaskSwarmProcess.Ended ended = Run(command);
            ended.Code.ShouldBe(0, $"{command}: {ended.Error}");
            string output = (ended.Output + ended.Error).ReplaceLineEndings("\n");
            Matches(output, expected).ShouldBeTrue($"{command}\n\nprints\n\n{output}\n\ninstead of\n\n{expected}");
        }
    }

    [Theory]
    [InlineData("...\nb 2\n  ...\n", true)]
    [InlineData("a ...\n...\nb 2\nc 3\n", true)]
    [InlineData("a 1\nb 2\n", false)]
    [InlineData("b 2\n...\n", false)]
    [InlineData("a ...\nc 3\n", false)]
    [InlineData("...\nb 3\n...\n", false)]
    public void Only_three_dots_stand_for_output_that_is_left_out(string expected, bool matches) =>
        Matches("a 1\nb 2\nc 3\n", expected).ShouldBe(matches);

    private static string TextOf(string page) =>
        File.ReadAllText(Path.Combine(Repository.Root, page)).ReplaceLineEndings("\n");

    private static bool Matches(string output, string expected) =>
        Regex.IsMatch(output, $"^{string.Concat(expected.Split('\n')[..^1].Select(PatternOf))}$");

    // A line of three dots matches any lines; three dots within a line match any text.
    private static string PatternOf(string line) => line.Trim() == "..."
        ? "(?:.*\n)*?"
        : string.Join(".*", line.Split("...").Select(Regex.Escape)) + "\n";

    private TaskSwarmProcess.Ended Run(string command)
    {
        string[] words =
        [
            .. Word().Matches(command).Select(word => string.Concat(word.Groups["part"].Captures.Select(c => c.Value))),
        ];
        return words switch
        {
            ["taskswarm", .. string[] args, "&"] => StartInBackground(args),

            // Nodes are copies of the process that starts them, so it cannot be the test host.
            ["taskswarm", .. string[] args] when args.Contains("--nodes") => RunProcess(Repository.Program, args),
            ["taskswarm", .. string[] args] => InProcess.RunIn(_folder, args),
            ["dotnet", "run", "-c", "Release", "--project", string project, .. string[] args] => RunProcess(
                Path.Combine(
                    Repository.Root, project, "bin", Repository.Configuration, "net10.0",
                    Path.GetFileName(project) + ".dll"),
                [.. args.Skip(1)]),
            ["cat", string file] => new(0, File.ReadAllText(Path.Combine(_folder, file)), ""),
            _ => throw new NotSupportedException($"An example starts taskswarm or a sample, not '{command}'."),
        };
    }

    private TaskSwarmProcess.Ended StartInBackground(string[] args)
    {
        _background.Add(TaskSwarmProcess.StartWithData(_folder, Repository.Program, _folder, args));
        return new TaskSwarmProcess.Ended(0, "", "");
    }

    private TaskSwarmProcess.Ended RunProcess(string program, string[] args)
    {
        using var process = TaskSwarmProcess.StartWithData(_folder, program, _folder, args);
        return process.End();
    }

    [GeneratedRegex(@"(?m)^ *\$ ")]
    private static partial Regex Prompt();

    [GeneratedRegex("(?ms)^```console\n(.*?)^```$")]
    private static partial Regex Block();

    [GeneratedRegex(@"(?m)^\$ (.+)\n((?:(?!\$ ).*\n)*)")]
    private static partial Regex Step();

    /// <summary>A scenario for the reader to save, under the name in its first line.</summary>
    [GeneratedRegex(@"(?ms)^```yaml\n(?<text># (?<name>[\w-]+\.yaml)\n.*?)^```$")]
    private static partial Regex NamedFile();

    /// <summary>A table for the reader to save, under the name that ends the sentence above it.</summary>
    [GeneratedRegex(@"(?ms)`(?<name>[\w-]+\.csv)`:\n\n```csv\n(?<text>.*?)^```$")]
    private static partial Regex NamedTable();

    /// <summary>A word as a shell splits it, in parts without their quotes.</summary>
    [GeneratedRegex("""(?:(?<part>[^ "'])|"(?<part>[^"]*)"|'(?<part>[^']*)')+""")]
    private static partial Regex Word();
}
