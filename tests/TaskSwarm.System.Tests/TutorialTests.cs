using System.Text.RegularExpressions;
using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>Compares the output of the commands in tutorials with the text there.</summary>
public sealed partial class TutorialTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-tutorial-").FullName;

    public TutorialTests()
    {
        foreach (string name in (string[])["scenarios", "samples"])
        {
            Directory.CreateSymbolicLink(Path.Combine(_folder, name), Path.Combine(Repository.Root, name));
        }
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("tutorial.md", 10)]
    [InlineData("route-sheets.md", 5)]
    [Trait("Category", "Long")]
    public void Every_command_prints_what_the_tutorial_says(string page, int least)
    {
        (string Command, string Output)[] steps =
        [
            .. Steps(File.ReadAllText(Path.Combine(Repository.Root, "docs", page)).ReplaceLineEndings("\n")),
        ];
        steps.Length.ShouldBeGreaterThan(least);
        foreach ((string command, string expected) in steps)
        {
            using TaskSwarmProcess process = Start(command);
            TaskSwarmProcess.Ended ended = process.End();
            ended.Code.ShouldBe(0, $"{command}: {ended.Error}");
            string output = (ended.Output + ended.Error).ReplaceLineEndings("\n");
            Regex.IsMatch(output, PatternOf(expected)).ShouldBeTrue(
                $"{command}\n\nprints\n\n{output}\n\ninstead of\n\n{expected}");
        }
    }

    private static IEnumerable<(string Command, string Output)> Steps(string page) =>
        from block in Regex.Matches(page, "^```console\n(.*?)^```$", RegexOptions.Multiline | RegexOptions.Singleline)
        from step in Regex.Matches(block.Groups[1].Value, @"^\$ (.+)\n((?:(?!\$ ).*\n)*)", RegexOptions.Multiline)
        select (step.Groups[1].Value, step.Groups[2].Value);

    // A line of three dots matches any lines; three dots within a line match any text.
    private static string PatternOf(string expected) => "^" + Regex.Escape(expected)
        .Replace(@"\n", "\n", StringComparison.Ordinal)
        .Replace("\n\\.\\.\\.\n", "\n(?:.*\n)*?", StringComparison.Ordinal)
        .Replace(@"\.\.\.", ".*", StringComparison.Ordinal) + "$";

    private TaskSwarmProcess Start(string command)
    {
        string[] words =
        [
            .. Words().Matches(command).Select(word => word.Value.Replace("\"", "", StringComparison.Ordinal)),
        ];
        if (words[0] == "taskswarm")
        {
            return TaskSwarmProcess.StartWithData(_folder, Repository.Program, _folder, words[1..]);
        }

        // dotnet run -c Release --project samples/NAME [-- ARGUMENTS], without a rebuild
        string sample = Path.GetFileName(words[5]);
        string program = Path.Combine(
            Repository.Root, words[5], "bin", Repository.Configuration, "net10.0", $"{sample}.dll");
        return TaskSwarmProcess.StartWithData(_folder, program, _folder, [.. words.Skip(7)]);
    }

    /// <summary>Words as a shell splits them, with quotes around some.</summary>
    [GeneratedRegex("(?:[^ \"]|\"[^\"]*\")+")]
    private static partial Regex Words();
}
