using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Shouldly;
using TaskSwarm.Analyzers;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>The rules of <c>eng/Analyzers</c>. They are tested here, since this project has the compiler.</summary>
public sealed class AnalyzerTests
{
    [Theory]
    [InlineData("return n > 1 ? 2 : n > 0 ? 1 : 0;", "TS0001")]
    [InlineData("return n > 0 ? (n > 1 ? 2 : 1) : 0;", "TS0001")]
    [InlineData("return items.Count(item => seen.Add(item));", "TS0002")]
    [InlineData("return items.Where(seen.Add).Count();", "TS0002")]
    [InlineData("return items.Max(item => n += item);", "TS0002")]
    [InlineData("return items.Count(item => TryPlace(item));", "TS0002")]
    public async Task Packed_code_is_found(string body, string rule) => (await FindingsAsync(body)).ShouldBe([rule]);

    [Theory]
    [InlineData("return n > 0 ? Math.Max(n, 2) : 0;")]
    [InlineData("return items.Count(item => seen.Contains(item));")]
    [InlineData("return items.Sum(item => { int twice = item; twice += item; return twice; });")]
    [InlineData("return items.Count(item => int.TryParse(\"1\", out _));")]
    public async Task Plain_code_is_left_alone(string body) => (await FindingsAsync(body)).ShouldBeEmpty();

    private static async Task<string[]> FindingsAsync(string body)
    {
        SyntaxTree source = CSharpSyntaxTree.ParseText($$"""
            using System;
            using System.Collections.Generic;
            using System.Linq;
            class Example
            {
                int Run(int n, int[] items, HashSet<int> seen) { {{body}} }
                bool TryPlace(int item) => true;
            }
            """);
        string runtime = Path.GetDirectoryName(typeof(object).Assembly.Location)!;
        string[] libraries = ["System.Private.CoreLib", "System.Runtime", "System.Collections", "System.Linq"];
        var compilation = CSharpCompilation.Create(
            "example", [source],
            libraries.Select(name => MetadataReference.CreateFromFile(Path.Combine(runtime, name + ".dll"))),
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary));
        IEnumerable<Diagnostic> found = await compilation
            .WithAnalyzers([new NestedConditionalAnalyzer(), new QuerySideEffectAnalyzer()]).GetAllDiagnosticsAsync();
        return [.. found.Where(one => one.Severity >= DiagnosticSeverity.Warning).Select(one => one.Id)];
    }
}
