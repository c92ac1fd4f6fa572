using System.Text;
using TaskSwarm.Tests;
using TaskSwarm.Tests.Kinds.Workflow;
using TaskSwarm.Tests.Scenarios.BadInput;

namespace TaskSwarm.Fuzz.Trials;

/// <summary>Valid files, as input for mutations.</summary>
internal static class Samples
{
    private const string InstanceFolder = "instances";

    private static readonly string[] Written =
        [.. Shipped.Kinds.Select(k => k.Template), .. ScenarioFiles.Select(File.ReadAllText)];

    /// <summary>The paths of the shipped scenarios whose data are there.</summary>
    public static IEnumerable<string> ScenarioFiles =>
        PublicFiles.Scenarios.Where(PublicFiles.HasItsData).Select(file => Path.GetFullPath(file, WorkingCopy.Root));

    /// <summary>Instances with their import formats: a mission of our own, and the public benchmarks if they are
    /// beside the working copy.</summary>
    public static IReadOnlyList<(string Format, string File)> Instances { get; } =
    [
        ("qgc", WorkingCopy.PathOf("scenarios", "formation-flight", "survey.plan")),
        .. Benchmarks("li-lim", "pdptw-lilim"), .. Benchmarks("solomon", "vrptw"), .. Benchmarks("gap", "gap"),
        .. Benchmarks("mrta", "mrta"), .. Benchmarks("cbba", "cbba"), .. Benchmarks("stg", "dag-stg"),
        .. Benchmarks("wfformat", "dag-wfcommons"),
        .. Benchmarks("jobshop", "jobshop"), .. Benchmarks("fjsp", "flexible-jobshop"),
    ];

    /// <summary>A scenario: one that is shipped, one that <c>taskswarm new</c> writes, or a random workflow.</summary>
    public static string Scenario(Random random) => random.Next(4) == 0
        ? SomeWorkflow.Random((ulong)random.Next())
        : random.Pick(Written);

    /// <summary>A random item.</summary>
    public static T Pick<T>(this Random random, IReadOnlyList<T> from) => from[random.Next(from.Count)];

    /// <summary>Writes a scenario to a folder.</summary>
    public static string Place(string folder, byte[] scenario)
    {
        string file = Path.Combine(folder, "scenario.yaml");
        File.WriteAllBytes(file, scenario);
        return file;
    }

    /// <summary>Damages a file: its lines and words, or single bits and its end.</summary>
    public static byte[] Damage(this Random random, byte[] bytes)
    {
        if (random.Next(3) > 0)
        {
            return Encoding.UTF8.GetBytes(Mutation.Of(Encoding.UTF8.GetString(bytes), random.Next()));
        }

        return random.FlipBits(bytes);
    }

    /// <summary>Flips a few bits, and may cut off the end.</summary>
    public static byte[] FlipBits(this Random random, byte[] bytes)
    {
        byte[] changed = [.. bytes];
        for (int flips = random.Next(1, 10); flips > 0 && changed.Length > 0; flips--)
        {
            changed[random.Next(changed.Length)] ^= (byte)(1 << random.Next(8));
        }

        return random.Next(3) == 0 ? changed[..random.Next(changed.Length)] : changed;
    }

    private static IEnumerable<(string Format, string File)> Benchmarks(string format, string folder) =>
        Find(format, Path.Combine(PublicFiles.Benchmarks, folder, InstanceFolder), "*");

    // Large instances are slow to read and cover no further cases.
    private static IEnumerable<(string Format, string File)> Find(string format, string folder, string pattern) =>
        !Directory.Exists(folder)
            ? []
            : new DirectoryInfo(folder).EnumerateFiles(pattern, SearchOption.AllDirectories)
                .Where(f => f.Length < 100_000 && f.Name != "README.md")
                .OrderBy(f => f.FullName, StringComparer.Ordinal).Take(30).Select(f => (format, f.FullName));
}
