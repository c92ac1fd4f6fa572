using System.Diagnostics;
using System.Text.Json.Nodes;
using TaskSwarm.Benchmarks.Growth;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Fleets;

/// <summary>Writes problems into a folder, has the program plan them, and checks its routes.</summary>
internal sealed class RoutingBench(string program, string benchmarks, string folder)
{
    private const int LimitSeconds = 1200;

    /// <summary>The routes of the last plan, in VROOM's format.</summary>
    public string Routes => PathOf("routes.json");

    public string PathOf(string file) => Path.Combine(folder, file);

    public string Instance(string name) => Path.Combine(benchmarks, "routing", "instances", name + ".vrp");

    /// <summary>The file for VROOM of an X instance, or of a day that is named AREA-SEED[-ORDERS].</summary>
    public string Problem(string name)
    {
        string file = PathOf(name + ".json");
        if (name.StartsWith('X'))
        {
            File.WriteAllText(file, new VrplibInstance(Instance(name)).ForVroom());
        }
        else if (!File.Exists(file))
        {
            string[] arguments = [Path.Combine(benchmarks, "routing", "make-day.py"), .. name.Split('-')];
            using Process maker =
                Process.Start(new ProcessStartInfo("python3", arguments) { RedirectStandardOutput = true })!;
            using (FileStream part = File.Create(file + ".part"))
            {
                maker.StandardOutput.BaseStream.CopyTo(part);
            }

            File.Move(file + ".part", file);
        }

        return file;
    }

    /// <summary>The arguments that run a day as tables, without its matrix.</summary>
    public string[] AsTables(string problem)
    {
        static string Windows(JsonNode? windows) => string.Join("; ", (windows?.AsArray() ?? []).Select(Window));
        static string Window(JsonNode? ends) =>
            string.Join('-', ends!.AsArray().Select(end => Invariant($@"{TimeSpan.FromSeconds((int)end!):hh\:mm}")));
        static string Pair(JsonNode? pair) => $"{pair![0]},{pair[1]}";

        string text = File.ReadAllText(problem);
        JsonNode day = JsonNode.Parse(text[..text.IndexOf(", \"matrices\"", StringComparison.Ordinal)] + "}")!;
        File.WriteAllLines(PathOf("orders.csv"), day["jobs"]!.AsArray()
            .Select(j => $"job-{j!["id"]},{Pair(j["location"])},{(j["pickup"] is null ? "delivery" : "pickup")},"
                + $"{Pair(j["pickup"] ?? j["delivery"])},{Windows(j["time_windows"])},{j["service"]}s")
            .Prepend("order,lon,lat,type,weight_kg,parcels,window,service_time"));
        File.WriteAllLines(PathOf("vehicles.csv"), day["vehicles"]!.AsArray()
            .Select(v => $"van-{v!["id"]},{Pair(v["start"])},{Pair(v["capacity"])},{Window(v["time_window"])},"
                + $"{Windows(v["breaks"]![0]!["time_windows"])} {(int)v["breaks"]![0]!["service"]! / 60}min,"
                + $"{v["costs"]!["fixed"]},{v["costs"]!["per_hour"]},{v["costs"]!["per_km"]}")
            .Prepend("vehicle,lon,lat,max_kg,max_parcels,shift,break,fixed_cost,cost_per_hour,cost_per_km"));
        return [PathOf("orders.csv"), "--vehicles", PathOf("vehicles.csv")];
    }

    /// <summary>Runs a scenario or tables with a new store. Only the program's audit checks the cost.</summary>
    public MeasuredPlan Run(params string[] arguments) => Run(mayBeLate: false, arguments);

    /// <summary>The same for a day whose windows may not all be kept any more.</summary>
    public MeasuredPlan Run(bool mayBeLate, string[] arguments)
    {
        Array.ForEach(Directory.GetFiles(folder, "measured.db*"), File.Delete);
        MeasuredRun run =
            Command(["run", .. arguments, "--store", PathOf("measured.db"), "--workers", "1", "--format", "json"]);
        return run.Report is { } report && (int?)report["audit"]?["count"] == 0
            && (mayBeLate || (double?)report["metrics"]!["stops.late"] == 0)
            ? new MeasuredPlan(
                run.Seconds, run.Megabytes, (double)report["metrics"]!["cost.total"]!,
                (int)report["tasks"]!["total"]! - (int)report["tasks"]!["done"]!)
            : new MeasuredPlan(run.Seconds, run.Megabytes, double.PositiveInfinity, 0);
    }

    /// <summary>Writes the routes of the last run to a file, by default to <see cref="Routes"/>.</summary>
    public MeasuredRun Export(string? file = null)
    {
        file ??= Routes;
        File.Delete(file);
        return Command("export", "last", "--store", PathOf("measured.db"), "--format", "routes", "--out", file);
    }

    /// <summary>Imports a problem, runs it and exports its routes, all of which counts for time and memory.</summary>
    public MeasuredPlan Solve(string problem, params string[] options)
    {
        bool isVrplib = Path.GetExtension(problem) == ".vrp";
        string scenario = PathOf("imported.yaml");
        File.Delete(scenario);
        MeasuredRun import = Command("import", isVrplib ? "vrplib" : "vroom", problem, "--out", scenario);
        MeasuredPlan run = Run([scenario, .. options]);
        MeasuredRun export = Export();
        MeasuredPlan plan = run with
        {
            Seconds = import.Seconds + run.Seconds + export.Seconds,
            Megabytes = Math.Max(run.Megabytes, Math.Max(import.Megabytes, export.Megabytes)),
        };
        plan = double.IsInfinity(plan.Cost) ? plan
            : isVrplib ? plan with { Cost = new VrplibInstance(problem).CostOf(ReadRoutes()) }
            : Checked(plan, problem);
        Console.WriteLine(Invariant($"{Path.GetFileName(problem)}: {plan}; the run alone {run.Seconds:0.0} s"));
        return plan;
    }

    public MeasuredPlan SolveBy(string vroom, string problem)
    {
        File.Delete(Routes);
        var run = MeasuredRun.OfCommand(LimitSeconds, vroom, "-t", "1", "-x", "3", "-i", problem, "-o", Routes);
        JsonNode summary = ReadRoutes()["summary"]!;
        return new MeasuredPlan(run.Seconds, run.Megabytes, (double)summary["cost"]!, (int)summary["unassigned"]!);
    }

    public JsonNode ReadRoutes() => JsonNode.Parse(File.ReadAllText(Routes))!;

    private MeasuredPlan Checked(MeasuredPlan plan, string problem)
    {
        string checker = Path.Combine(benchmarks, "checkers", "check_vroom.py");
        JsonNode? verdict = MeasuredRun.OfCommand(LimitSeconds, "python3", checker, problem, Routes).Report;
        if (verdict is not null && (bool)verdict["feasible"]!)
        {
            return plan with { Cost = (double)verdict["cost"]!, Unserved = (int)verdict["unserved"]! };
        }

        Console.WriteLine($"{checker}: {verdict?["errors"]?.ToJsonString() ?? "no verdict"}");
        return plan with { Cost = double.PositiveInfinity };
    }

    public MeasuredRun Command(params string[] arguments) =>
        MeasuredRun.OfCommand(LimitSeconds, ["dotnet", program, .. arguments]);
}

/// <summary>Processor time, peak memory and result. The cost is infinite without a valid plan.</summary>
internal sealed record MeasuredPlan(double Seconds, double Megabytes, double Cost, int Unserved)
{
    public bool IsComplete => double.IsFinite(Cost) && Unserved == 0;

    public override string ToString() =>
        Invariant($"cost {Cost:0.##}, {Unserved} unserved, {Seconds:0.0} s, {Megabytes:0} MB");
}
