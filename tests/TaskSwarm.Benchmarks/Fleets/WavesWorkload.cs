using System.Diagnostics;
using System.Text.RegularExpressions;
using TaskSwarm.Benchmarks.Quality;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Fleets;

/// <summary>The sample <c>DispatchWaves</c> under the controller of EURO Meets NeurIPS 2022, beside published costs.
/// </summary>
internal static partial class WavesWorkload
{
    public const string Name = "waves";

    private const string Solver = "samples/DispatchWaves/bin/Release/net11.0/DispatchWaves.dll";

    /// <returns>0 if the goal of the effort is met, 1 if not, 2 if nothing can be measured.</returns>
    public static int Run(Func<string, string?> option)
    {
        string benchmarks = option("--benchmarks") ?? Path.Combine("..", "shared", "benchmarks");
        string solver = Path.GetFullPath(option("--program") ?? Solver);
        if (option("--controller") is not { } folder || !Directory.Exists(folder) || !File.Exists(solver))
        {
            Console.Error.WriteLine($"--controller must name the competition's repository, and {solver} be built.");
            return 2;
        }

        string effort = option("--effort") ?? "1";
        IReadOnlyDictionary<string, string>[] cases = [.. Table.Read(Path.Combine(benchmarks, Name), "published.csv")];
        (double Cost, double[] Seconds)[] results = [.. cases.Select(row => Solve(folder, solver, effort, row))];
        double cost = results.Average(result => result.Cost);
        double[] seconds = [.. results.SelectMany(result => result.Seconds)];
        double Gap(string team) => (cost / cases.Average(row => Table.Number(row[team]))) - 1;
        (double winner, double second) = (Gap("winner_Kleopatra"), Gap("second_dynamic_Team_sb"));

        Console.WriteLine("| effort | mean cost | to the winner | to the second | seconds a wave | longest wave |");
        Console.WriteLine("|---|---:|---:|---:|---:|---:|");
        Console.WriteLine(Invariant($"| {effort} | {cost:N0} | {winner:+0.00%;-0.00%} | {second:+0.00%;-0.00%} ")
            + Invariant($"| {seconds.Average():0.0} | {seconds.Max():0.0} |"));
        bool isMet = effort == "1" ? second < 0 && seconds.Max() <= 20 : winner < 0 && seconds.Max() <= 120;
        return isMet ? 0 : 1;
    }

    /// <summary>The controller's cost, and the processor time that the solver states for each wave.</summary>
    private static (double Cost, double[] Seconds) Solve(
        string folder, string solver, string effort, IReadOnlyDictionary<string, string> row)
    {
        string[] arguments =
        [
            "controller.py", "--instance", Path.Combine("instances", "final", row["instance"]),
            "--instance_seed", row["seed"], "--epoch_tlim", row["epoch_seconds"],
            "--", "dotnet", solver, "--effort", effort,
        ];
        using Process controller = Process.Start(new ProcessStartInfo("python3", arguments)
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        Task<string> log = controller.StandardError.ReadToEndAsync();
        if (CostLine().Match(controller.StandardOutput.ReadToEnd()) is not { Success: true } line)
        {
            throw new InvalidOperationException($"The controller names no cost for case {row["case"]}:\n{log.Result}");
        }

        double cost = Table.Number(line.Groups[1].Value);
        double[] seconds = [.. WaveLine().Matches(log.Result).Select(wave => Table.Number(wave.Groups[1].Value))];
        Console.WriteLine(Invariant(
            $"case {row["case"]}: {cost}; the winner {row["winner_Kleopatra"]}; at most {seconds.Max()} s a wave"));
        return (cost, seconds);
    }

    [GeneratedRegex(@"Cost of solution: (\d+)")]
    private static partial Regex CostLine();

    [GeneratedRegex(@"([\d.]+) s of processor time")]
    private static partial Regex WaveLine();
}
