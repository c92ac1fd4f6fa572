using System.Globalization;
using System.Text;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Manufacturing.Import;

/// <summary>The machines that can do an operation, by number, with its time on each.</summary>
internal sealed class ShopOperation : List<(int Machine, double Time)>;

/// <summary>A job shop as in its file. Machines are numbered from 0 if one has that number, else from 1.</summary>
internal sealed record ShopInstance(InstanceChoice Choice, int Machines, IReadOnlyList<List<ShopOperation>> Jobs)
{
    /// <summary>Maximum number of operations of a job, and of jobs.</summary>
    public const int MaxOperations = 10_000;

    public const int MaxMachines = 1000;
}

/// <summary>
/// Converts a job shop or a flexible one, from text (<see cref="ShopText"/>) or JSON (<see cref="ShopJson"/>). A unit
/// of time becomes a second.
/// </summary>
/// <param name="isFlexible">Whether the lines of a text are those of a flexible job shop.</param>
/// <param name="instance">The name or number of the instance to convert; null for the only one.</param>
internal sealed class JobShopImporter(bool isFlexible, string? instance = null) : IScenarioImporter
{
    public string Name => isFlexible ? "fjsp" : "jobshop";

    public string Description => isFlexible
        ? "flexible job shop (Brandimarte 1993), as text or JSON"
        : "job shop (OR-Library, Taillard), as text or JSON";

    public IScenarioImporter ForInstance(string instance) => new JobShopImporter(isFlexible, instance);

    public ImportResult Import(string text, string file)
    {
        // JSON may begin with a comment, or with the fence of a code block.
        if (text.AsSpan().TrimStart('\uFEFF').TrimStart() is ['{' or '[' or '/' or '`', ..])
        {
            return ShopJson.Convert(text, file, instance, shop => Convert(shop, file));
        }

        ImportResult result = ShopText.Convert(text, file, isFlexible, instance, shop => Convert(shop, file));
        if (result.Scenario is not null
            || ShopText.Convert(text, file, !isFlexible, instance, shop => Convert(shop, file)).Scenario is null)
        {
            return result;
        }

        string hint = isFlexible
            ? "it reads as a plain job shop: use import jobshop"
            : "it reads as a flexible job shop: use import fjsp";
        return result with { Problems = [result.Problems[0] with { Hint = hint }] };
    }

    private ImportResult Convert(ShopInstance shop, string file)
    {
        int[] used = [.. shop.Jobs.SelectMany(j => j).SelectMany(o => o).Select(p => p.Machine)];
        int first = used.Contains(0) ? 0 : 1;
        return used.Max() - first < shop.Machines
            ? new ImportResult(Write(shop, first), [])
            : new ImportResult(null, [new Problem(
                new SourcePlace(file, 0, 0), "machine",
                Invariant($"{used.Max()}, though machines are numbered from {first}"), "a smaller number")]);
    }

    private string Write(ShopInstance shop, int first)
    {
        string[] names = [.. NumberedNames.Of("m", shop.Machines)];
        string[] jobNames = [.. NumberedNames.Of("job", shop.Jobs.Count)];
        long end = (long)Math.Ceiling(shop.Jobs.Sum(j => j.Sum(o => o.Max(p => p.Time)))) + 600;
        StringBuilder text = shop.Choice.Begin(
            this, "manufacturing", $"{shop.Jobs.Count} jobs on {shop.Machines} machines", end,
            $"A unit of time is a second; machine {first} of the file is {names[0]}.");
        text.Append(Invariant($$"""
            allocation: { strategy: contract-net, heartbeat: 10s }
            planning: 2min

            machines:
              - { name: m, count: {{shop.Machines}} }
            jobs:

            """).ReplaceLineEndings("\n"));
        for (int j = 0; j < shop.Jobs.Count; j++)
        {
            text.Append(CultureInfo.InvariantCulture, $"  - name: {jobNames[j]}\n    operations:\n");
            foreach (ShopOperation operation in shop.Jobs[j])
            {
                string on = Listed([.. operation.Select(p => names[p.Machine - first])]);
                string takes = Listed([.. operation.Select(p => ImportText.Seconds(p.Time))]);
                text.Append(CultureInfo.InvariantCulture, $"      - {{ on: {on}, takes: {takes} }}\n");
            }
        }

        return text.ToString();
    }

    private static string Listed(string[] items) => items is [string one] ? one : ImportText.List(items);
}
