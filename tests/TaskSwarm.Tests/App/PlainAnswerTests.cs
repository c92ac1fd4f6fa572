using Shouldly;
using TaskSwarm.App;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>Commands say the answer first, and do what was meant or name it.</summary>
public sealed class PlainAnswerTests : CommandLineTest
{
    /// <summary>The van needs 10 minutes each way, and the window closes after 4.</summary>
    private const string Day = """
        taskswarm: 1
        kind: logistics
        name: day
        duration: 1h
        depots: { hub: [0km, 0km] }
        vehicles: [{ name: van, depot: hub, speed: 60km/h }]
        requests: [{ name: cake, delivery: { at: [10km, 0km], window: [0s, 4min] } }]
        """;

    private string DayFile => Path.Combine(_folder, "day.yaml");

    [Fact]
    public void A_summary_begins_with_what_is_late_and_has_one_figure_to_a_line() => RunDay().ShouldStartWith("""
        day completed, with 1 order late
          cake: 6 min late, because van cannot arrive before the window closes at 14
          min: even going straight there at 10 min, it would be 6 min late
          The run ended: every order is done and the vehicles are back

          orders         1 of 1 done
          stops on time  0 %
          cost           20
          distance       20 km
          vehicles used  1
          negotiation
        """);

    [Fact]
    public void An_explanation_begins_with_the_cause_and_a_table_of_rounded_times()
    {
        // Work opens 10 s after the start of the run, and due times count from then.
        File.WriteAllText(DayFile, """
            taskswarm: 1
            kind: assignment
            name: day
            duration: 1h
            agents: [{ name: ann }]
            tasks: [{ name: cake, duration: 600.123s, due: 4min }]
            """);
        Do(ExitCode.Done, "run", DayFile, "--host", "sequential");

        string[] paragraphs = Do(ExitCode.Done, "explain", "last", "cake").Split("\n\n");

        paragraphs[0].ShouldStartWith("cake was done by ann at 10 min 10 s, 6 min late, because the work itself");
        paragraphs[1].ShouldBe("""
            Where the time went:
              work                     10 min
              waiting for its release  10 s
            """);
        paragraphs[2].ShouldNotMatch(@"\ds\b");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void An_agent_and_an_order_are_explained_wherever_they_are_named()
    {
        RunDay();

        Do(ExitCode.Done, "explain", "last", "van").ShouldStartWith("van was asked about 1 order,");
        Do(ExitCode.Done, "explain", "last", "--agent", "cake").ShouldStartWith("cake was done by van");
        Do(ExitCode.Usage, "explain", "last", "cak").ShouldContain("did you mean \"cake\"?");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void The_ending_of_an_export_chooses_its_format_or_names_the_command()
    {
        RunDay();
        string Export(int code, string name) => Do(code, "export", "last", "--out", Path.Combine(_folder, name));

        Export(ExitCode.Done, "routes.xlsx").ShouldContain("the stops of 1 vehicle");
        Export(ExitCode.Done, "trace.json.gz").ShouldContain("perfetto");
        Export(ExitCode.Usage, "day.mp4").ShouldContain("--video");
        Directory.GetDirectories(_folder).ShouldBeEmpty();
    }

    [Theory]
    [InlineData(" --view\n", "view")]
    [InlineData("\n", "explain", "cake")]
    [InlineData("\n", "resume")]
    public void A_file_in_place_of_a_run_gets_the_command_that_runs_it(string end, string command, params string[] rest)
    {
        File.WriteAllText(DayFile, Day);

        Do(ExitCode.Usage, [command, DayFile, .. rest]).ShouldEndWith($"  taskswarm run {DayFile}{end}");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_team_names_its_models_as_the_table_does_and_gives_intervals_on_request()
    {
        string table = Path.Combine(_folder, "outcomes.csv");
        File.WriteAllText(table, "task,model,correct,usd\na,org/m,1,1\nb,org/m,1,1\n");

        string summary = Do(ExitCode.Done, "run", table, "--host", "sequential");
        string all = Do(ExitCode.Done, "runs", "show", "last", "--all");

        summary.ShouldContain("The team asked: org/m 100 %");
        summary.ShouldNotMatch("org-m|intervals");
        all.ShouldContain("Accuracy on the 1 task not learnt from (95 % intervals)");
        all.ShouldNotContain(" org-m");
    }

    private string RunDay()
    {
        File.WriteAllText(DayFile, Day);
        return Do(ExitCode.Done, "run", DayFile, "--host", "sequential");
    }

    private string Do(int code, params string[] args)
    {
        _out.GetStringBuilder().Clear();
        _error.GetStringBuilder().Clear();
        Call(Shipped.Catalog, [.. args, "--store", Path.Combine(_folder, "runs.db")]).ShouldBe(code, $"{_error}");
        return $"{_out}{_error}".ReplaceLineEndings("\n");
    }
}
