using System.Text.RegularExpressions;
using Shouldly;
using Xunit;

namespace TaskSwarm.Conventions.Tests;

/// <summary>Checks that files, types and programs named in the documentation exist.</summary>
public sealed partial class DocumentationTests
{
    private static readonly string[] GeneratedFolders = ["/bin/", "/obj/", "/node_modules/"];

    private static readonly string[] Folders = ["docs", "src", "samples", "scenarios", "tests"];

    /// <summary>Grimm et al., JASSS 23(2) 7, 2020.</summary>
    private static readonly string[] OddHeadings =
    [
        "Purpose and patterns", "Entities, state variables and scales", "Process overview and scheduling",
        "Design concepts", "Initialization", "Input data", "Submodels",
    ];

    private static IEnumerable<(string Name, string Text)> Pages => Folders
        .SelectMany(f => Directory.EnumerateFiles(Source.At(f), "*.md", SearchOption.AllDirectories))
        .Concat(Directory.EnumerateFiles(Source.Root, "*.md"))
        .Select(f => Path.GetRelativePath(Source.Root, f).Replace('\\', '/'))
        .Where(f => !GeneratedFolders.Any(folder => f.Contains(folder, StringComparison.Ordinal)))
        .Order(StringComparer.Ordinal)
        .Select(f => (f, File.ReadAllText(Source.At(f))));

    [Fact]
    public void Every_link_leads_to_a_file() => (
        from page in Pages
        from link in Link().Matches(page.Text)
        let target = Path.Combine(Source.Root, Path.GetDirectoryName(page.Name)!, link.Groups[1].Value)
        where !File.Exists(target) && !Directory.Exists(target)
        select $"{page.Name}: {link.Groups[1].Value}").ShouldBeEmpty();

    [Fact]
    public void Every_anchor_is_a_heading() => (
        from page in Pages
        from link in AnchorLink().Matches(page.Text)
        let file = link.Groups["file"].Value
        let text = file.Length == 0
            ? page.Text
            : File.ReadAllText(Source.At(Path.GetDirectoryName(page.Name)!, file))
        where !Heading().Matches(text).Any(heading => AnchorOf(heading.Groups[1].Value) == link.Groups["anchor"].Value)
        select $"{page.Name}: {link.Value}").ShouldBeEmpty();

    [Fact]
    public void Every_declaration_has_the_headings_of_the_ODD_protocol() => Pages
        .Where(page => page.Name.EndsWith("/DECLARATION.md", StringComparison.Ordinal))
        .Where(page => !page.Text.Split('\n').Where(line => line.StartsWith("## ", StringComparison.Ordinal))
            .Select(line => line[3..]).SequenceEqual(OddHeadings))
        .Select(page => page.Name).ShouldBeEmpty();

    [Fact]
    public void Every_type_that_is_named_exists()
    {
        HashSet<string> words =
        [
            .. Folders.Where(f => f is not "docs").SelectMany(Source.Files).SelectMany(f => f.Lines)
                .SelectMany(l => Word().Matches(l)).Select(m => m.Value),
        ];
        (from page in Pages
         where page.Name != "CHANGELOG.md"
         from name in TypeName().Matches(page.Text)
         where !words.Contains(name.Groups[1].Value)
         select $"{page.Name}: {name.Groups[1].Value}").ShouldBeEmpty();
    }

    [Fact]
    public void The_front_page_and_the_readme_of_the_library_show_one_program() =>
        FirstProgram("README.md").ShouldBe(FirstProgram("src/TaskSwarm/README.md"));

    private static string AnchorOf(string heading) => string.Concat(
        heading.ToLowerInvariant().Replace(' ', '-').Where(c => char.IsLetterOrDigit(c) || c is '-' or '_'));

    private static string FirstProgram(string page) => File.ReadAllText(Source.At(page)).Split("```")[1];

    [GeneratedRegex(@"\]\((?!https?:|mailto:)([^)#\s]+)(?:#[^)]*)?\)")]
    private static partial Regex Link();

    [GeneratedRegex(@"\]\((?!https?:)(?<file>[^)#\s]*)#(?<anchor>[^)]*)\)")]
    private static partial Regex AnchorLink();

    [GeneratedRegex("(?m)^#+ (.*)$")]
    private static partial Regex Heading();

    /// <summary>A PascalCase name of at least two words in a code span.</summary>
    [GeneratedRegex(@"`((?:[A-Z][a-z0-9]+){2,})(?:\.\w+)?(?:\(\))?`")]
    private static partial Regex TypeName();

    [GeneratedRegex(@"\w+")]
    private static partial Regex Word();
}
