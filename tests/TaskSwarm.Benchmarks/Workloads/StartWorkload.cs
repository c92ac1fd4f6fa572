using System.Diagnostics;
using System.Globalization;

namespace TaskSwarm.Benchmarks.Workloads;

/// <summary>
/// Time of short commands as processes, from their start to their end, in alternation with an empty program: other
/// programs on the machine slow both down, so that the ratio can be compared between machines.
/// </summary>
internal static class StartWorkload
{
    public const string Name = "start";

    private const string Program = "src/TaskSwarm.Cli/bin/Release/net11.0/TaskSwarm.Cli.dll";

    private static readonly string[] Commands =
    [
        "--help",
        "run scenarios/workflow/three-tasks.yaml --store none",
        "run scenarios/workflow/three-tasks.yaml --store {0}",
        "run scenarios/logistics/city-couriers.yaml --store {0}",
        "export last --format routes --out {0}.csv --force --store {0}",
    ];

    /// <summary>Prints a table of medians.</summary>
    public static int Run(int repeats)
    {
        if (!File.Exists(Program))
        {
            Console.Error.WriteLine($"There is no {Program}: build the solution, and run this in the root of a clone.");
            return 2;
        }

        DirectoryInfo folder = Directory.CreateTempSubdirectory("taskswarm-start-");
        string empty = BuildEmptyProgram(folder.FullName);
        string store = Path.Combine(folder.FullName, "runs.db");
        string[] commands =
        [
            empty, .. Commands.Select(c => $"{Program} {string.Format(CultureInfo.InvariantCulture, c, store)}"),
        ];
        List<double>[] seconds = [.. commands.Select(_ => new List<double>())];

        // The first round only brings files into memory.
        for (int round = -1; round < repeats; round++)
        {
            for (int i = 0; i < commands.Length; i++)
            {
                double taken = Measure(commands[i]);
                seconds[i].AddRange(round < 0 ? [] : [taken]);
            }
        }

        folder.Delete(recursive: true);
        Console.WriteLine("| command | median | fastest | times an empty program |");
        Console.WriteLine("|---|---|---|---|");
        double least = Median(seconds[0]);
        foreach ((string command, List<double> taken) in Commands.Prepend("an empty program").Zip(seconds))
        {
            string shown = command.Replace(" --store {0}", "", StringComparison.Ordinal)
                .Replace("{0}", "routes", StringComparison.Ordinal);
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"| `{shown}` | {Median(taken):0.00} s | {taken.Min():0.00} s | {Median(taken) / least:0.0} |"));
        }

        return 0;
    }

    private static string BuildEmptyProgram(string folder)
    {
        File.WriteAllText(Path.Combine(folder, "Empty.cs"), "System.Console.WriteLine(\"hi\");");
        File.WriteAllText(Path.Combine(folder, "Empty.csproj"), """
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <OutputType>Exe</OutputType>
                <TargetFramework>net11.0</TargetFramework>
                <UseAppHost>false</UseAppHost>
              </PropertyGroup>
            </Project>
            """);
        string built = Path.Combine(folder, "built");
        _ = Measure($"build {folder} -c Release -o {built}");
        return Path.Combine(built, "Empty.dll");
    }

    private static double Measure(string arguments)
    {
        long begun = Stopwatch.GetTimestamp();
        using Process process = Process.Start(new ProcessStartInfo("dotnet", arguments)
        {
            RedirectStandardOutput = true,
        })!;
        string output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return process.ExitCode == 0
            ? Stopwatch.GetElapsedTime(begun).TotalSeconds
            : throw new InvalidOperationException($"dotnet {arguments} ended with {process.ExitCode}: {output}");
    }

    private static double Median(List<double> values) => values.Order().ElementAt(values.Count / 2);
}
