using System.Text.RegularExpressions;
using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>Runs the <c>console</c> blocks of the manual, and compares what they print and draw with the page.
/// </summary>
public sealed partial class ManualExampleTests(CommandHost host) : IClassFixture<CommandHost>
{
    /// <summary>Whether stale output and pictures are rewritten, instead of failing the test.</summary>
    private static readonly bool Updates = Environment.GetEnvironmentVariable("TASKSWARM_UPDATE_MANUAL") == "1";

    /// <summary>These take as long as all other pages, so they count only at the full extent. Other pages also start
    /// a C# program, Python and nodes.</summary>
    private static readonly string[] SlowPages =
        ["peers.md", "own-protocol.md", "own-law.md", "python-agent.md", "cluster.md"];

    private static readonly string[] Folders = ["docs", "scenarios"];

    public static TheoryData<string> Pages =>
    [
        .. Folders.Select(folder => Path.Combine(Repository.Root, folder))
            .SelectMany(folder => Directory.EnumerateFiles(folder, "*.md", SearchOption.AllDirectories))
            .Select(file => Path.GetRelativePath(Repository.Root, file)).Append("README.md")
            .Where(page => TestExtent.IsAll || Updates || !SlowPages.Contains(Path.GetFileName(page)))
            .Where(page => Prompt().IsMatch(TextOf(page))).Order(StringComparer.Ordinal),
    ];

    [SkippableTheory]
    [MemberData(nameof(Pages))]
    public void Every_example_prints_and_draws_what_its_page_shows(string page)
    {
        string text = TextOf(page);
        Block().Matches(text).Sum(block => Step().Count(block.Value))
            .ShouldBe(Prompt().Count(text), "a command with a prompt belongs in a console block");
        using var shell = new ManualShell(host);
        foreach (Match file in NamedScenario().Matches(text).Concat(NamedFile().Matches(text)))
        {
            File.WriteAllText(shell.PathOf(file.Groups["name"].Value), file.Groups["text"].Value);
        }

        string current = Block().Replace(text, block => block.Groups["name"] is { Success: true } changed
            ? Apply(block.Value, shell.PathOf(changed.Value))
            : Step().Replace(block.Value, step => Repeat(step, shell)));

        if (current != text)
        {
            File.WriteAllText(Path.Combine(Repository.Root, page), current);
        }

        foreach (string name in Picture().Matches(text).Select(picture => picture.Groups["name"].Value))
        {
            ComparePicture(shell.PathOf(name), Path.Combine(Repository.Root, "docs", "images", name));
        }
    }

    [Theory]
    [InlineData("...\nb 2\n  ...\n", true)]
    [InlineData("a ...\n...\nb 2\nc 3\n", true)]
    [InlineData("a 1\nb 2\n", false)]
    [InlineData("b 2\n...\n", false)]
    [InlineData("a ...\nc 3\n", false)]
    [InlineData("...\nb 3\n...\n", false)]
    public void Only_three_dots_stand_for_output_that_is_left_out(string shown, bool matches) =>
        ShownOutput.Matches("a 1\nb 2\nc 3\n", shown).ShouldBe(matches);

    [Theory]
    [InlineData("a 1\nnote\n", true)]
    [InlineData("a 1\n\nNext:\n  watch  ...\nnote\n", true)]
    [InlineData("a 1\n\nNext:\n  ask why  ...\nnote\n", false)]
    [InlineData("a 1\n", false)]
    public void A_page_may_leave_out_the_next_steps_but_not_what_follows_them(string shown, bool matches) =>
        ShownOutput.Matches("a 1\n\nNext:\n  watch  view k7f2\nnote\n", shown).ShouldBe(matches);

    private static string TextOf(string page) =>
        File.ReadAllText(Path.Combine(Repository.Root, page)).ReplaceLineEndings("\n");

    /// <summary>Changes a saved file as a <c>diff</c> block says, and returns the block.</summary>
    private static string Apply(string diff, string file)
    {
        File.WriteAllText(file, Patch.Apply(diff, File.ReadAllText(file)));
        return diff;
    }

    /// <summary>Runs a command of a page, and returns it with the output that the page is to show.</summary>
    private static string Repeat(Match step, ManualShell shell)
    {
        (string command, string shown) = (step.Groups["command"].Value, step.Groups["output"].Value);
        TaskSwarmProcess.Ended ended = shell.Run(command);
        ended.Code.ShouldBe(0, $"{command}: {ended.Output}{ended.Error}");
        string output = (ended.Output + ended.Error).ReplaceLineEndings("\n");
        if (ShownOutput.Matches(output, shown))
        {
            return step.Value;
        }

        Updates.ShouldBeTrue($"{command}\n\nprints\n\n{output}\n\ninstead of\n\n{shown}");
        return $"$ {command}\n{ShownOutput.Of(output, shell.Ids, shell.Folder, like: shown)}";
    }

    /// <summary>A picture that no command of the page has drawn is a screenshot, or belongs to another page.</summary>
    private static void ComparePicture(string drawn, string shown)
    {
        // Other systems draw letters with other pixels.
        if (!OperatingSystem.IsLinux() || !File.Exists(drawn) || Pictures.LookAlike(drawn, shown))
        {
            return;
        }

        Updates.ShouldBeTrue($"{shown} is not what the example draws; TASKSWARM_UPDATE_MANUAL=1 replaces it");
        File.Copy(drawn, shown, overwrite: true);
    }

    [GeneratedRegex(@"(?m)^ *\$ ")]
    private static partial Regex Prompt();

    /// <summary>Commands, or a change to the file whose name ends the sentence above it.</summary>
    [GeneratedRegex(@"(?ms)(?<=^```console\n|`(?<name>[\w.-]+)`:\n\n```diff\n).*?(?=^```$)")]
    private static partial Regex Block();

    [GeneratedRegex(@"(?m)^\$ (?<command>.+)\n(?<output>(?:(?!\$ ).*\n)*)")]
    private static partial Regex Step();

    /// <summary>A scenario for the reader to save, under the name in its first line.</summary>
    [GeneratedRegex(@"(?ms)^```yaml\n(?<text># (?<name>[\w-]+\.yaml)\n.*?)^```$")]
    private static partial Regex NamedScenario();

    /// <summary>A table or a program for the reader to save, under the name that ends the sentence above it.</summary>
    [GeneratedRegex(@"(?ms)`(?<name>[\w-]+\.(?:csv|jsonl|cs|py))`:\n\n```(?!diff)\w+\n(?<text>.*?)^```$")]
    private static partial Regex NamedFile();

    [GeneratedRegex(@"<img src=""[^""]*images/(?<name>[\w-]+\.png)""")]
    private static partial Regex Picture();
}
