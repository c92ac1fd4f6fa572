using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.App.Runs;
using TaskSwarm.Workflow;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>Sweeps that are interrupted, sampled and drawn, from command line to exit code.</summary>
public sealed partial class SweepTests : CommandLineTest
{
    private string Results => Path.Combine(_folder, "results.jsonl");

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("text")]
    [InlineData("json")]
    [InlineData("csv")]
    [InlineData("markdown")]
    public void An_interrupted_sweep_makes_only_the_runs_that_are_missing_and_tells_the_same(string format)
    {
        string whole = Sweep("--format", format);
        string[] lines = File.ReadAllLines(Results);
        lines.Length.ShouldBe(1 + 12);

        // Killed while it wrote the sixth run.
        File.WriteAllText(Results, string.Join('\n', lines[..6]) + "\n" + lines[6][..40]);
        Sweep("--format", format).ShouldBe(whole);
        _error.ToString().ShouldContain("results.jsonl: 5 of 12 runs already done");
        File.ReadAllLines(Results).Order(StringComparer.Ordinal).ShouldBe(lines.Order(StringComparer.Ordinal));

        // Nothing is left to do, and nothing is done.
        Sweep("--format", format).ShouldBe(whole);
        File.ReadAllLines(Results).Length.ShouldBe(lines.Length);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void The_runs_of_damaged_lines_are_made_again()
    {
        string whole = Sweep();
        string[] lines = File.ReadAllLines(Results);
        string changed = lines[4].Replace("\"crew.cost\":", "\"crew.cost\":1", StringComparison.Ordinal);
        File.WriteAllLines(Results, [.. lines[..3], new string('\0', 50), changed, .. lines[5..]]);

        Sweep().ShouldBe(whole);

        _error.ToString().ShouldContain("2 damaged lines;");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("results of the seeds 1..3, not of 1..4", "--seeds", "1..4")]
    [InlineData("tasks[0].work=4 allocation.effort=0.01 duration=1h, not", "--duration", "2h")]
    [InlineData("setting 1 is", "--strategy", "cbba")]
    public void Results_of_another_sweep_are_refused_and_left_alone(string cause, params string[] options)
    {
        Sweep("--duration", "1h");
        byte[] before = File.ReadAllBytes(Results);
        string[] usual = [.. Arguments(), "--duration", "1h"];
        int at = Array.IndexOf(usual, options[0]);
        string[] changed = at < 0 ? [.. usual, .. options] : [.. usual[..at], .. options, .. usual[(at + 2)..]];

        Call(Shipped.Catalog, changed).ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldContain(cause);
        File.ReadAllBytes(Results).ShouldBe(before);
    }

    [Fact]
    public void Results_that_another_sweep_writes_are_left_alone()
    {
        using var writing = new FileStream(Results, FileMode.CreateNew, FileAccess.Write, FileShare.None);

        Call(Shipped.Catalog, [.. Arguments()]).ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldContain("results.jsonl: is in use by another process");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("name: my-workflow", "name: other", "results of the scenario my-workflow, not of other")]
    [InlineData("price: 3", "price: 4", "results of my-workflow before it was changed")]
    public void Results_of_another_scenario_are_refused(string text, string instead, string cause)
    {
        Sweep();
        string file = Path.Combine(_folder, "jobs.yaml");
        File.WriteAllText(file, File.ReadAllText(file).Replace(text, instead, StringComparison.Ordinal));

        Call(Shipped.Catalog, [.. Arguments(keepsFile: true)]).ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldContain(cause);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(12, ExitCode.Done)]
    [InlineData(5, ExitCode.Failed)]
    public void Results_of_a_scenario_that_an_update_has_changed_are_reported_and_get_no_new_run(int runs, int code)
    {
        string[] arguments = [.. Arguments(), "--format", "json"];
        string file = Path.Combine(_folder, "jobs.yaml");
        string shipped = File.ReadAllText(file);
        File.WriteAllText(file, shipped.Replace("price: 3", "price: 40", StringComparison.Ordinal));
        Call(Shipped.Catalog, arguments).ShouldBe(ExitCode.Done);
        string[] lines = File.ReadAllLines(Results)[..(1 + runs)];
        lines[0] = lines[0].Replace(RunReport.Version, "0.1.0", StringComparison.Ordinal);
        File.WriteAllLines(Results, lines);
        File.WriteAllText(file, shipped);
        _out.GetStringBuilder().Clear();

        Call(Shipped.Catalog, arguments).ShouldBe(code, _error.ToString());

        JsonNode report = JsonNode.Parse(_out.ToString())!;
        $"{report["note"]}".ShouldStartWith("These runs are of my-workflow as version 0.1.0 shipped it.");
        $"{report["version"]}".ShouldBe("0.1.0");
        report["runs"]!.AsArray().Select(run => (string?)run!["digest"]).OfType<string>()
            .ShouldBe(lines[1..].Select(line => $"{JsonNode.Parse(line)!["digest"]}"), ignoreOrder: true);
        File.ReadAllLines(Results).ShouldBe(lines);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Runs_from_before_an_edit_of_the_program_stay_in_the_file_and_are_repeated_once()
    {
        string whole = Sweep();
        string[] lines = File.ReadAllLines(Results);
        string build = Build().Match(lines[0]).Value;
        string[] before = [lines[0].Replace(build, "another", StringComparison.Ordinal), .. lines[1..6]];
        File.WriteAllLines(Results, before);

        Sweep().ShouldBe(whole);
        _error.ToString().ShouldContain("results.jsonl: repeating 5 runs from before this program or its data changed");
        string[] continued = File.ReadAllLines(Results);
        continued[..6].ShouldBe(before);
        continued[6..].Count(line => line.Contains(build)).ShouldBe(12);

        Sweep().ShouldBe(whole);
        File.ReadAllLines(Results).ShouldBe(continued);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(4, false, 8, "The figures are of the 8 runs of version ")]
    [InlineData(8, true, 8, "The figures are of the 8 runs of version 0.1.0, and leave out 4 of other builds.")]
    [InlineData(12, true, 12, "These runs are of version 0.1.0.")]
    public void Runs_of_another_version_are_kept_and_listed_but_figures_are_of_one_version(
        int old, bool countsOld, int counted, string note)
    {
        Sweep();
        string[] lines = File.ReadAllLines(Results)[..(1 + old)];
        lines[0] = lines[0].Replace(RunReport.Version, "0.1.0", StringComparison.Ordinal);
        File.WriteAllLines(Results, lines);

        JsonNode report = JsonNode.Parse(Sweep("--format", "json", "--metric", "tasks.makespan.seconds"))!;

        $"{report["note"]}".ShouldStartWith(note);
        $"{report["version"]}".ShouldBe(countsOld ? "0.1.0" : RunReport.Version);
        report["metrics"]![0]!["results"]!.AsArray().Sum(column => (int)column!["runs"]!).ShouldBe(counted);
        report["runs"]!.AsArray().Count(run => $"{run!["version"]}" == "0.1.0").ShouldBe(old);
        File.ReadAllLines(Results)[..lines.Length].ShouldBe(lines);
        Sweep("--format", "text").ShouldContain(note[..15]);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("\"columns\":")]
    [InlineData("\"columns\":7,\"settings\":")]
    public void Results_in_a_newer_format_are_refused_and_left_alone(string columns)
    {
        Sweep();
        string[] lines = File.ReadAllLines(Results);
        string build = Build().Match(lines[0]).Value;
        string head = lines[0].Replace(build, "of tomorrow", StringComparison.Ordinal)
            .Replace("\"format\":1", "\"format\":2", StringComparison.Ordinal)
            .Replace("\"columns\":", columns, StringComparison.Ordinal);
        string changed = string.Join('\n', (string[])[head, .. lines[1..5], lines[5][..40]]);
        File.WriteAllText(Results, changed);

        Call(Shipped.Catalog, [.. Arguments()]).ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldMatch(
            $"results in format 2 of version .*, build of tomorrow; this is .*, build {build}, which reads format 1");
        File.ReadAllText(Results).ShouldBe(changed);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Files_that_hold_something_else_are_refused_but_empty_ones_are_used()
    {
        foreach (string text in (string[])["my diary", "my diary\nmonday\n", "{}\n"])
        {
            File.WriteAllText(Results, text);
            Call(Shipped.Catalog, [.. Arguments()]).ShouldBe(ExitCode.Usage);
            _error.ToString().ShouldContain("is not a results file");
            File.ReadAllText(Results).ShouldBe(text);
        }

        File.WriteAllText(Results, "");
        Sweep();
        File.ReadAllLines(Results).Length.ShouldBe(1 + 12);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_plot_has_a_band_for_each_value_of_the_other_setting()
    {
        string table = Path.Combine(_folder, "curves.csv"), picture = Path.Combine(_folder, "curves.png");
        string[] options = ["--metric", "tasks.makespan.seconds", "--over", "tasks[0].work"];

        Sweep([.. options, "--plot", table]);
        Sweep([.. options, "--plot", picture]);

        string[][] rows = [.. File.ReadAllLines(table).Select(line => line.Split(','))];
        rows[0].ShouldBe(["panel", "series", "x", "mean", "low", "high"]);
        rows[1..].Select(r => (r[1], r[2])).ShouldBe(
            [("speed=1", "4"), ("speed=1", "8"), ("speed=2", "4"), ("speed=2", "8")]);
        foreach (double[] row in rows[1..].Select(r => r[3..].Select(double.Parse).ToArray()))
        {
            row[1].ShouldBeLessThanOrEqualTo(row[0]);
            row[2].ShouldBe((2 * row[0]) - row[1], 1e-9);
        }

        new FileInfo(picture).Length.ShouldBeGreaterThan(10_000);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("latin-hypercube", "setting,allocation.effort,units[0].speed,tasks[0].work,seed,outcome")]
    [InlineData("sobol", "setting,allocation.effort,units[0].speed,tasks[0].work,seed,outcome")]
    [InlineData("morris", "metric,setting,effects,mu,mu*,sigma")]
    public void Every_design_is_run_drawn_and_exported(string design, string head)
    {
        string file = Path.Combine(_folder, "jobs.yaml"), plot = Path.Combine(_folder, "design.svg");
        File.WriteAllText(file, new WorkflowKind().Template);
        string[] sweep =
        [
            "sweep", file, "--vary", "units[0].speed=1.0..4", "--vary", "tasks[0].work=1.0..9", "--design", design,
            "--set", "allocation.effort=0.01", "--points", "4", "--seeds", "1,2", "--plot", plot, "--format",
        ];
        foreach (string format in (string[])["text", "markdown", "json", "csv"])
        {
            _out.GetStringBuilder().Clear();
            Call(Shipped.Catalog, [.. sweep, format]).ShouldBe(ExitCode.Done, _error.ToString());
        }

        _out.ToString().ShouldStartWith(head);
        File.ReadAllText(plot).ShouldContain(design == "morris" ? "sigma" : "units[0].speed");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("--set", "seed=4,5")]
    [InlineData("--vary", "seed=4..5")]
    public void Values_of_the_seed_are_the_seeds(string option, string values)
    {
        string[] sweep =
        [
            "sweep", WorkingCopy.PathOf("scenarios/workflow/three-tasks.yaml"), "--set", "allocation.effort=0.01,0.02",
            "--format", "json",
        ];
        Call(Shipped.Catalog, [.. sweep, "--seeds", "4,5"]).ShouldBe(ExitCode.Done, _error.ToString());
        string expected = _out.ToString();
        _out.GetStringBuilder().Clear();

        Call(Shipped.Catalog, [.. sweep, option, values]).ShouldBe(ExitCode.Done, _error.ToString());

        _out.ToString().ShouldBe(expected);
    }

    [Fact]
    public void Seeds_alone_can_be_swept()
    {
        Call(Shipped.Catalog, "sweep", WorkingCopy.PathOf("scenarios/workflow/three-tasks.yaml"), "--set", "seed=1,2")
            .ShouldBe(ExitCode.Done, _error.ToString());

        _out.ToString().ShouldContain("1 setting with 2 seeds");
    }

    [Theory]
    [InlineData("seed: found 3 values; use --seeds 1,2,3", "--set", "seed=1,2,3", "--seeds", "7")]
    [InlineData("seed: found 2 values; use --seeds 4,5", "--vary", "seed=4..5", "--seeds", "7")]
    [InlineData("duration: found 2 values, which --duration overrides", "--set", "duration=1h,2h", "--duration", "3h")]
    public void Values_that_an_option_replaces_are_refused(string cause, params string[] options)
    {
        string file = Path.Combine(_folder, "jobs.yaml");
        File.WriteAllText(file, new WorkflowKind().Template);

        Call(Shipped.Catalog, ["sweep", file, .. options]).ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldContain(cause);
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public void A_report_is_not_lost_with_the_disk_that_it_was_meant_for()
    {
        Skip.IfNot(File.Exists("/dev/full"), "no device that is always full");
        string whole = Sweep();
        _out.GetStringBuilder().Clear();

        Call(Shipped.Catalog, [.. Arguments(), "--out", "/dev/full"]).ShouldBe(ExitCode.Failed);

        _out.ToString().ShouldBe(whole);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Metrics_are_found_by_the_names_in_tables_and_wrong_names_leave_the_usual_report()
    {
        string whole = Sweep(), makespan = Sweep("--metric", "crew.makespan.seconds");

        Sweep("--metric", "crew makespan").ShouldBe(makespan);
        Sweep("--metric", "total time (makespan)").ShouldBe(makespan);
        Sweep("--metric", "crew.make").ShouldBe(whole);

        _error.ToString().ShouldContain(
            "--metric crew.make: no such metric; expected a name such as crew.makespan.seconds, ");
    }

    private string[] Arguments(bool keepsFile = false)
    {
        string file = Path.Combine(_folder, "jobs.yaml");
        if (!keepsFile)
        {
            File.WriteAllText(file, new WorkflowKind().Template);
        }

        return
        [
            "sweep", file, "--set", "units[0].speed=1,2", "--set", "tasks[0].work=4,8", "--seeds", "1..3",
            "--set", "allocation.effort=0.01", "--results", Results,
        ];
    }

    /// <summary>Makes a sweep and returns its report.</summary>
    private string Sweep(params string[] options)
    {
        _out.GetStringBuilder().Clear();
        Call(Shipped.Catalog, [.. Arguments(), .. options]).ShouldBe(ExitCode.Done, _error.ToString());
        return _out.ToString();
    }

    [GeneratedRegex("(?<=, build )[0-9a-f]+")]
    private static partial Regex Build();
}
