using System.Text.Json;
using System.Text.Json.Nodes;

namespace TaskSwarm.Tests.Manual;

/// <summary>What the benchmark program has saved of one measurement.</summary>
internal sealed record BenchmarkResult(string Command, string Machine, JsonObject[] Rows)
{
    /// <summary>The saved results by file name, without the extension.</summary>
    public static SortedDictionary<string, BenchmarkResult> ReadAll() => new(
        Directory.GetFiles(WorkingCopy.PathOf("tests", "TaskSwarm.Benchmarks", "Results"), "*.json").ToDictionary(
            file => Path.GetFileNameWithoutExtension(file),
            file => JsonSerializer.Deserialize<BenchmarkResult>(File.ReadAllText(file), JsonSerializerOptions.Web)!),
        StringComparer.Ordinal);
}
