using TaskSwarm.Benchmarks.Growth;
using TaskSwarm.Benchmarks.Quality;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Fleets;

/// <summary>Cost, time and memory of plans beside their goals. Each part is a row of one table.</summary>
internal sealed class RoutingWorkload(Func<string, string?> option, string benchmarks, RoutingBench bench)
{
    public const string Name = "routing";

    private const string Orders = "scenarios/logistics/tables/orders.csv";
    private const string Vehicles = "scenarios/logistics/tables/vehicles.csv";
    private const string LargeDay = "city-1-5000";

    /// <summary>The parts whose costs are compared with those of another solver.</summary>
    private static readonly string[] ComparedParts = ["x", "days", "central", "mixed", "trips"];

    private int Most => (int)Table.Number(option("--most") ?? "1000");

    /// <summary>With <c>--rounds</c>, the options by which vehicles only bid, and disclose no route; else null.
    /// </summary>
    private string[]? BidsOnly => option("--rounds") is { } rounds ? ["--set", $"reauction.rounds={rounds}"] : null;

    private OrderedDictionary<string, Func<Row>> Parts => new()
    {
        ["x"] = () => BesideVroom("X instances", name => name.StartsWith('X')),
        ["days"] = () => BesideVroom("days of 300 orders", name => !name.StartsWith('X')),
        ["central"] = () => BesideBest("X instances", "CVRP", 0.005),
        ["untuned"] = Untuned,
        ["mixed"] = () => BesideBest("mixed fleets", "HFVRP", 0.03),
        ["trips"] = () => BesideBest("with several trips", "MTVRPTWR", 0.03),
        ["city"] = () => Seeds("city-1"),
        ["region"] = () => Seeds("region-2"),
        ["kept"] = OneMoreOrder,
        ["again"] = AgainAtEleven,
        ["small"] = () => Size("40 orders", 2, Enumerable.Range(0, 5)
            .Select(_ => bench.Run(Orders, "--vehicles", Vehicles)).OrderBy(plan => plan.Seconds).ElementAt(2)),
        ["matrix"] = () => Size("5,000 orders, matrix", 180, bench.Solve(bench.Problem(LargeDay))),
        ["table"] = () => Size("5,000 orders, table", 180, bench.Run(bench.AsTables(bench.Problem(LargeDay)))),
    };

    /// <summary>Prints a line for each plan, and then the table.</summary>
    /// <returns>0 if every goal is met, 1 if not, 2 if nothing can be measured.</returns>
    public static int Run(Func<string, string?> option)
    {
        string program = option("--program") ?? MeasuredRun.BuiltProgram;
        string benchmarks = option("--benchmarks") ?? Path.Combine("..", "shared", "benchmarks");
        if (Array.Find([program, MeasuredRun.Timer, benchmarks], path => !Path.Exists(path)) is string missing)
        {
            Console.Error.WriteLine($"There is no {missing}; see tests/TaskSwarm.Benchmarks/README.md.");
            return 2;
        }

        DirectoryInfo scratch = Directory.CreateTempSubdirectory("taskswarm-routing-");
        try
        {
            string folder = Directory.CreateDirectory(option("--out") ?? scratch.FullName).FullName;
            return new RoutingWorkload(option, benchmarks, new RoutingBench(program, benchmarks, folder)).Print();
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }

    private int Print()
    {
        string[] chosen = option("--only")?.Split(',') ?? [.. Parts.Keys];
        if (chosen.Except(Parts.Keys).FirstOrDefault() is string unknown)
        {
            Console.Error.WriteLine($"No part {unknown}; there are {string.Join(", ", Parts.Keys)}.");
            return 2;
        }

        if (BidsOnly is not null && chosen.Except(ComparedParts).Any())
        {
            Console.Error.WriteLine($"--rounds needs --only with some of {string.Join(", ", ComparedParts)}.");
            return 2;
        }

        Row[] rows = [.. chosen.Select(part => Parts[part]())];
        Console.WriteLine("| problems | result | seconds | MB | goal |\n|---|---|---:|---:|---|");
        Array.ForEach(rows, Console.WriteLine);
        return rows.All(row => row.IsMet) ? 0 : 1;
    }

    private Row BesideVroom(string title, Func<string, bool> isChosen)
    {
        List<(MeasuredPlan Ours, MeasuredPlan Peer)> pairs = [];
        foreach (IReadOnlyDictionary<string, string> row in Table
            .Read("", option("--peers") ?? Path.Combine(benchmarks, Name, "peers.csv"))
            .Where(row => isChosen(row["problem"]) && row["solver"].EndsWith("-t 1 -x 3", StringComparison.Ordinal))
            .GroupBy(row => row["problem"], (_, rows) => rows.Last()).Take(Most))
        {
            string problem = bench.Problem(row["problem"]);
            MeasuredPlan peer = option("--vroom") is { } vroom ? bench.SolveBy(vroom, problem) : new MeasuredPlan(
                Table.Number(row["processor_seconds"]), 0, Table.Number(row["cost"]),
                (int)Table.Number(row["unserved"]));
            pairs.Add((bench.Solve(problem, BidsOnly ?? []), peer));
            Console.WriteLine(Invariant($"  VROOM: cost {peer.Cost}, {peer.Unserved} unserved, {peer.Seconds:0.0} s"));
        }

        double[] gaps = [.. pairs.Select(pair => (pair.Ours.Cost / pair.Peer.Cost) - 1)];
        double seconds = pairs.Average(pair => pair.Peer.Seconds);
        string method = BidsOnly is null ? "" : ", bids only";

        // A time from another machine says nothing beside ours.
        string time = option("--vroom") is null ? "" : Invariant($", which takes {seconds:0.0} s");
        return new Row(
            Invariant($"{gaps.Length} {title}{method}"),
            $"{Gaps(gaps)} to VROOM{time}",
            [.. pairs.Select(pair => pair.Ours)],
            gaps.Average() < 0 && gaps.Max() <= 0.02 && pairs.Average(pair => pair.Ours.Seconds) <= seconds / 2
            && pairs.All(pair => pair.Ours.Unserved <= pair.Peer.Unserved));
    }

    private Row BesideBest(string title, string variant, double goal)
    {
        List<MeasuredPlan> plans = [];
        List<double> gaps = [];
        string[] options = BidsOnly ?? ["--strategy", "large-neighbourhood-search"];
        string method = BidsOnly is null ? "central search" : "bids only";
        foreach (IReadOnlyDictionary<string, string> row in Table.Read(Path.Combine(benchmarks, Name), "best_known.csv")
            .Where(row => row["variant"] == variant)
            .Where(row => new VrplibInstance(bench.Instance(row["instance"])).Customers <= 500).Take(Most))
        {
            plans.Add(bench.Solve(bench.Instance(row["instance"]), options));
            gaps.Add((plans[^1].Cost / Table.Number(row["best_known"])) - 1);
            Console.WriteLine(Invariant($"  {gaps[^1]:+0.00%;-0.00%} to the best known"));
        }

        return new Row(
            Invariant($"{gaps.Count} {title}, {method}"), $"{Gaps([.. gaps])} to the best known", [.. plans],
            gaps.Max() <= goal && plans.All(plan => plan.Seconds <= 120));
    }

    /// <summary>The X instances in the folder of <c>--untuned</c>, each with its best known solution.</summary>
    private Row Untuned()
    {
        string[] files = option("--untuned") is { } folder ? [.. Directory.GetFiles(folder, "*.vrp").Order()] : [];
        if (files is [])
        {
            throw new InvalidOperationException("--untuned must name a folder with X instances and their solutions.");
        }

        MeasuredPlan[] plans = [.. files.Select(file => bench.Solve(file, "--strategy", "large-neighbourhood-search"))];
        double BestOf(string file) =>
            Table.Number(File.ReadLines(Path.ChangeExtension(file, ".sol")).Last(line => line != "").Split(' ')[^1]);
        double[] gaps = [.. plans.Zip(files, (plan, file) => (plan.Cost / BestOf(file)) - 1)];
        return new Row(
            Invariant($"{gaps.Length} other X instances, central search"), $"{Gaps(gaps)} to the best known", plans,
            gaps.Average() <= 0.0035);
    }

    /// <summary>A day of 300 orders is planned without its last 30, and again with them at eleven.</summary>
    private Row AgainAtEleven()
    {
        string[] tables = bench.AsTables(bench.Problem("city-1"));
        string morning = bench.PathOf("morning.csv");
        string sheet = bench.PathOf("sheet.csv");
        File.WriteAllLines(morning, File.ReadAllLines(tables[0])[..^30]);
        _ = bench.Run([morning, .. tables[1..]]);
        _ = bench.Export(sheet);
        MeasuredPlan plan = bench.Run(mayBeLate: true, [.. tables, "--from-plan", sheet, "--now", "11:00"]);
        return Size("300 orders again at eleven", 5, plan);
    }

    private Row Seeds(string day)
    {
        MeasuredPlan[] plans = [.. Enumerable.Range(1, 10).Take(Most)
            .Select(seed => bench.Solve(bench.Problem(day), "--seed", Invariant($"{seed}")))];
        double spread = (plans.Max(plan => plan.Cost) / plans.Min(plan => plan.Cost)) - 1;
        return new Row(
            Invariant($"{plans.Length} seeds of {day}"), Invariant($"within {spread:0.00%}"), plans,
            spread <= 0.015 && plans.All(plan => plan.IsComplete));
    }

    private Row OneMoreOrder()
    {
        string kept = bench.PathOf("kept.json");
        _ = bench.Run(Orders, "--vehicles", Vehicles);
        string[] before = Assignments();
        File.Copy(bench.Routes, kept, overwrite: true);
        MeasuredPlan plan = bench.Run(
            Path.Combine(benchmarks, "..", "cases", "plans", "orders-plus-one.csv"), "--vehicles", Vehicles,
            "--from-plan", kept);
        int moved = before.Except(plan.IsComplete ? Assignments() : []).Count();
        return new Row(
            "one more order, plan kept", Invariant($"{moved} of {before.Length} moved"), [plan],
            plan.IsComplete && moved <= 2);
    }

    /// <summary>Each order of the last run with its vehicle.</summary>
    private string[] Assignments()
    {
        _ = bench.Export();
        return
        [
            .. (from route in bench.ReadRoutes()["routes"]!.AsArray()
                from step in route!["steps"]!.AsArray()
                where (string?)step!["type"] is "job" or "pickup" or "delivery"
                select $"{route!["description"]}: {step!["description"]}").Distinct(),
        ];
    }

    private static Row Size(string title, double seconds, MeasuredPlan plan) => new(
        title, Invariant($"cost {plan.Cost:N0}"), [plan],
        plan.IsComplete && plan.Seconds < seconds && plan.Megabytes < 1024);

    private static string Gaps(double[] gaps) =>
        Invariant($"{gaps.Average():+0.00%;-0.00%} (worst {gaps.Max():+0.00%;-0.00%})");

    private sealed record Row(string Problems, string Result, MeasuredPlan[] Plans, bool IsMet)
    {
        public override string ToString()
        {
            (int invalid, int unserved) = (Plans.Count(p => double.IsInfinity(p.Cost)), Plans.Sum(p => p.Unserved));
            string result = invalid > 0 ? Invariant($"{invalid} without a valid plan")
                : unserved > 0 ? Invariant($"{unserved} unserved; {Result}") : Result;
            return Invariant($"| {Problems} | {result} | {Plans.Average(p => p.Seconds):0.0} ")
                + Invariant($"| {Plans.Max(p => p.Megabytes):0} | {(IsMet ? "met" : "**missed**")} |");
        }
    }
}
