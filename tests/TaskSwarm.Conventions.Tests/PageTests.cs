using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Shouldly;
using Xunit;

namespace TaskSwarm.Conventions.Tests;

/// <summary>Checks what is made for the page, and committed so that building needs no Node.js.</summary>
public sealed class PageTests
{
    private static readonly string Page = Source.At("src", "TaskSwarm.Web", "Page");

    [Fact]
    public void The_page_was_built_from_its_present_sources()
    {
        static IEnumerable<string> FilesIn(string folder) =>
            Directory.GetFiles(Path.Combine(Page, folder)).Order(StringComparer.Ordinal);
        string[] inputs = ["package-lock.json", .. FilesIn("styles"), .. FilesIn("source")];
        byte[] content = [.. inputs.SelectMany(name => File.ReadAllBytes(Path.Combine(Page, name)))];

        File.ReadLines(Path.Combine(Page, "built", "page.js")).First().ShouldBe(
            $"/* sources {Convert.ToHexStringLower(SHA256.HashData(content))}",
            "run 'npm ci && npm run build' in src/TaskSwarm.Web/Page");
    }

    [Fact]
    public void Every_shipped_scenario_has_a_thumbnail_and_all_are_small()
    {
        string text = File.ReadAllText(Path.Combine(Page, "thumbnails.json"));

        JsonNode.Parse(text)!.AsObject().Where(one => one.Value!.AsObject().Count > 0).Select(one => one.Key).ShouldBe(
            Directory.GetFiles(Source.At("scenarios"), "*.yaml", SearchOption.AllDirectories)
                .Select(file => Path.GetFileNameWithoutExtension(file)),
            ignoreOrder: true, "run 'npm run thumbnails -- NAME' in src/TaskSwarm.Web/Page");
        text.Length.ShouldBeLessThan(300_000);
    }
}
