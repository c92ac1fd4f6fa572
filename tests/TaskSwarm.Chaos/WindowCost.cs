using System.Diagnostics;
using System.Text.Json.Nodes;
using TaskSwarm.Chaos.Networks;
using static System.FormattableString;

namespace TaskSwarm.Chaos;

/// <summary>Measures the real time of a window that holds almost no work, on a network with a delay.</summary>
internal static class WindowCost
{
    private const string Scenario = "scenarios/formation-flight/v-formation.yaml";

    private static readonly TimeSpan OneWay = TimeSpan.FromMilliseconds(1);

    /// <summary>Prints a Markdown table.</summary>
    public static async Task MeasureAsync(Launcher launcher, Func<Random, INetwork> network, IReadOnlyList<int> sizes)
    {
        Console.WriteLine("| nodes | ms a window without delay | with 1 ms |");
        Console.WriteLine("|---:|---:|---:|");
        string folder = Directory.CreateTempSubdirectory("taskswarm-windows-").FullName;
        foreach (int size in sizes)
        {
            using INetwork between = network(new Random(size));
            using var nodes = new Strikes(launcher, between, new Random(size));
            await nodes.BeginAsync(size);
            Place command = between.Add();
            string[] cluster =
                ["--nodes", Invariant($"{size}"), "--seed-nodes", nodes.Seeds, .. Launcher.SettingsOf(command, folder)];

            // The first run compiles the code.
            await MillisecondsAsync(launcher, command, cluster);
            double near = await MillisecondsAsync(launcher, command, cluster);
            between.Wire!.Weather = new Weather { Rough = Enumerable.Range(1, size).ToHashSet(), Delay = OneWay };
            double far = await MillisecondsAsync(launcher, command, cluster);
            Console.WriteLine(Invariant($"| {size} | {near:0.0} | {far:0.0} |"));
        }

        Directory.Delete(folder, recursive: true);
    }

    /// <summary>The time of the whole run, as its coordinator has measured it, for each window.</summary>
    private static async Task<double> MillisecondsAsync(Launcher launcher, Place command, string[] cluster)
    {
        using Process run = launcher.Start(
            command, ["run", Scenario, "--store", "none", "--format", "json", .. cluster]);
        _ = run.StandardError.ReadToEndAsync();
        JsonNode report = JsonNode.Parse(await run.StandardOutput.ReadToEndAsync())!;
        return 1000 * (double)report["wallSeconds"]! / (long)report["windows"]!;
    }
}
