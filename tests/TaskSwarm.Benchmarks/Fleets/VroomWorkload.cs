using System.Text.Json.Nodes;
using TaskSwarm.Benchmarks.Growth;
using TaskSwarm.Scenarios.Data;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Fleets;

/// <summary>The cost of routes on six X instances, beside the best known and VROOM's. It needs only a clone: the
/// instances are data sets, and <see cref="VrplibInstance"/> checks and prices the routes.</summary>
internal static class VroomWorkload
{
    public const string Name = "vroom";

    /// <summary>The best known costs are those of CVRPLIB. VROOM's were recorded with version 1.14 and the options
    /// <c>-t 1 -x 3</c>, on the problems of <see cref="VrplibInstance.ForVroom"/>.</summary>
    private static readonly (string Name, int BestKnown, int Vroom)[] Instances =
    [
        ("X-n101-k25", 27_591, 28_135), ("X-n153-k22", 21_220, 21_637), ("X-n200-k36", 58_578, 60_081),
        ("X-n251-k28", 38_684, 39_289), ("X-n303-k21", 21_736, 22_321), ("X-n401-k29", 66_154, 67_163),
    ];

    /// <summary>The options by which vehicles only bid, and disclose no route.</summary>
    private static readonly string[] BidsOnly = ["--set", "reauction.rounds=1000"];

    /// <summary>Prints each solver's gap to the best known cost.</summary>
    /// <param name="keepIn">A folder that keeps the problems, to give them to VROOM; null for none.</param>
    /// <returns>0 if every plan is valid and complete; else 1.</returns>
    public static int Run(string? keepIn)
    {
        DirectoryInfo scratch = Directory.CreateTempSubdirectory("taskswarm-vroom-");
        try
        {
            return Print(Directory.CreateDirectory(keepIn ?? scratch.FullName).FullName, scratch.FullName);
        }
        catch (InvalidOperationException error)
        {
            Console.Error.WriteLine(error.Message);
            return 1;
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }

    private static int Print(string problems, string scratch)
    {
        Console.Error.WriteLine("Costs above the best known. VROOM's are recorded, for version 1.14 with -t 1 -x 3.");
        Console.WriteLine("| instance | best known | VROOM | central | bids only |\n|---|---:|---:|---:|---:|");
        List<Gaps> rows = [];
        foreach ((string name, int bestKnown, int vroom) in Instances)
        {
            ProgramCall.Run("data", "get", name);
            var instance = new VrplibInstance(PublicDataSets.Named(name)!.InstalledPath);
            string problem = Path.Combine(problems, name + ".json");
            string scenario = Path.Combine(scratch, name + ".yaml");
            File.WriteAllText(problem, instance.ForVroom());
            ProgramCall.Run("import", "vroom", problem, "--out", scenario);

            double GapOf(double cost) => (cost / bestKnown) - 1;
            double central = instance.CostOfVroomRoutes(Solve(scenario, []));
            double bids = instance.CostOfVroomRoutes(Solve(scenario, BidsOnly));
            rows.Add(new Gaps(GapOf(vroom), GapOf(central), GapOf(bids)));
            Console.WriteLine(Invariant($"| {name} | {bestKnown:N0} | {rows[^1]} |"));
        }

        var mean = new Gaps(rows.Average(r => r.Vroom), rows.Average(r => r.Central), rows.Average(r => r.Bids));
        var worst = new Gaps(rows.Max(r => r.Vroom), rows.Max(r => r.Central), rows.Max(r => r.Bids));
        Console.WriteLine($"| mean | | {mean} |\n| worst | | {worst} |");
        return double.IsFinite(worst.Central + worst.Bids) ? 0 : 1;
    }

    /// <summary>Runs a scenario, and returns its routes in VROOM's format.</summary>
    private static JsonNode Solve(string scenario, string[] options)
    {
        string store = Path.ChangeExtension(scenario, ".db");
        string routes = Path.ChangeExtension(scenario, ".routes.json");
        File.Delete(routes);
        ProgramCall.Run(["run", scenario, .. options, "--store", store, "--workers", "1"]);
        ProgramCall.Run("export", "last", "--store", store, "--format", "routes", "--out", routes);
        return JsonNode.Parse(File.ReadAllText(routes))!;
    }

    /// <summary>Shares above the best known cost; infinite for a plan that is invalid or incomplete.</summary>
    private sealed record Gaps(double Vroom, double Central, double Bids)
    {
        public override string ToString() => $"{Cell(Vroom)} | {Cell(Central)} | {Cell(Bids)}";

        private static string Cell(double gap) => double.IsFinite(gap) ? Invariant($"{gap:+0.0%;-0.0%}") : "no plan";
    }
}
