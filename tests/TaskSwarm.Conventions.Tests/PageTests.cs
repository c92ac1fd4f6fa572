using System.Security.Cryptography;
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
            Directory.GetFiles(Path.Combine(Page, folder), "*", SearchOption.AllDirectories)
                .Select(path => path.Replace('\\', '/')).Order(StringComparer.Ordinal);
        string[] inputs = ["package-lock.json", .. FilesIn("styles"), .. FilesIn("source")];
        byte[] content = [.. inputs.SelectMany(name => File.ReadAllBytes(Path.Combine(Page, name)))];

        File.ReadLines(Path.Combine(Page, "built", "page.js")).First().ShouldBe(
            $"/* sources {Convert.ToHexStringLower(SHA256.HashData(content))}",
            "run 'npm ci && npm run build' in src/TaskSwarm.Web/Page");
    }
}
