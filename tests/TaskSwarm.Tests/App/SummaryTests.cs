using Shouldly;
using TaskSwarm.App;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Output;
using TaskSwarm.App.Runs;
using TaskSwarm.Cluster;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Time;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>The short summary of a run, and the commands that it suggests.</summary>
public sealed class SummaryTests : CommandLineTest
{
    private string Town => Path.Combine(_folder, "town.yaml");

    private string Store => Path.Combine(_folder, "runs.db");

    [Fact]
    [Trait("Category", "Long")]
    public void A_summary_has_the_main_figures_of_its_kind_and_no_table()
    {
        string summary = RunTown("--store", "none");

        summary.ShouldContain("\n  cost  ");
        summary.ShouldContain("\n  orders         3 of 3 done\n");
        summary.ShouldContain("; planning: bids only");
        summary.ShouldNotContain("\n  drone ");
        summary.ShouldNotContain("median");
        summary.Split("\n\n")[1].Split('\n').Length.ShouldBeLessThanOrEqualTo(10);
    }

    [Fact]
    public void An_agent_may_be_named_like_the_beginning_of_a_figure() => AgentMetric
        .Of(
            new Dictionary<string, double> { ["machine.s.setup.share"] = 0.5 },
            Shipped.Kind("manufacturing").Vocabulary, ["s"])["s"]
        .Single().Metric.Label.ShouldBe("in set-up");

    [Fact]
    public void An_agent_that_is_named_like_a_word_of_a_declared_key_does_not_own_that_metric() => AgentMetric
        .Of(new Dictionary<string, double> { ["tasks.success.rate"] = 1 }, new KindVocabulary(), ["success"])
        .ShouldBeEmpty();

    [Fact]
    public void What_a_model_would_achieve_alone_is_no_column_of_its_team() => AgentMetric
        .Of(
            new Dictionary<string, double> { ["outcomes.alone.a.correct.share"] = 1, ["team.a.place"] = 1 },
            Shipped.Kind("serving").Vocabulary, ["a"])["a"]
        .Select(own => own.Pattern).ShouldBe(["team.NAME.place"]);

    [Fact]
    public void An_undeclared_metric_belongs_to_the_agent_that_its_key_names()
    {
        var metrics = new Dictionary<string, double> { ["picker.a.1.walked.km"] = 2 };

        AgentMetric own = AgentMetric.Of(metrics, new KindVocabulary(), ["a.1"])["a.1"].Single();

        (own.Pattern, own.Metric.Label, own.Text).ShouldBe(("picker.NAME.walked.km", "walked", "2 km"));
    }

    [Fact]
    [Trait("Category", "Long")]
    public void All_metrics_are_shown_on_request()
    {
        RunTown("--store", Store, "--all").ShouldContain("median");
        Do("runs", "show", "last", "--store", Store, "--all").ShouldContain("median");
        Do("replay", "last", "--summary", "--store", Store, "--all").ShouldContain("median");
        Do("resume", "last", "--store", Store, "--all").ShouldContain("median");
        Do("fork", "last", "--at", "1h", "--store", Store, "--all").ShouldContain("median");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void The_suggested_commands_work_as_they_stand()
    {
        string[][] steps = Steps(RunTown("--store", Store, "--set", "network.latency=30ms"));

        steps.Select(step => step[0]).ShouldBe(["view", "explain", "compare", "runs"]);
        steps[2].ShouldContain("network.latency=30ms");
        Do(steps[1]).ShouldContain("was done by");
        Do([.. steps[2], "--seeds", "1"]).ShouldContain("2 strategies");
        Do(steps[3]).ShouldContain("median");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void The_task_to_explain_is_one_that_is_not_done()
    {
        string[] explain = Steps(RunTown("--store", Store, "--duration", "1h"))[1];

        _out.ToString().ShouldContain(" not done");
        Do(explain).ShouldNotContain("was done by");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("compare", "--store", "none")]
    [InlineData("explain compare runs", "--keep", "summary")]
    public void Nothing_is_suggested_that_needs_more_than_was_stored(string commands, params string[] options) =>
        Steps(RunTown(options[0] == "--store" ? options : [.. options, "--store", Store]))
            .Select(step => step[0]).ShouldBe(commands.Split(' '));

    [Theory]
    [InlineData("postgresql://me:secret@db/runs", "postgresql://me@db:5432/runs")]
    [InlineData("Host=db;Database=runs;Username=me;Password=secret", "postgresql://me@db:5432/runs")]
    [InlineData("postgresql://me@db:5433/runs?sslmode=require", "'postgresql://me@db:5433/runs?sslmode=require'")]
    public void A_suggested_or_stored_command_has_no_password(string store, string shown) =>
        ShellCommand.Verify("k7f2", store).ShouldBe($"taskswarm replay k7f2 --verify --store {shown}");

    [Fact]
    public void The_hint_to_resume_names_the_cluster_and_no_password()
    {
        var cluster = new ClusterSettings { SeedNodes = ["a:4053", "b:4053"], ConfigurationFile = "mine.conf" };

        IReadOnlyList<string> hint = ShellCommand.ResumeHint(
            Terminal, "k7f2", "host=db dbname=runs user=me password=secret sslmode=require",
            new ClusterRunSettings(cluster, 2, TimeSpan.FromMinutes(1)));

        hint.ShouldBe(
        [
            "Resume it, with the password in PGPASSWORD:",
            "  taskswarm resume k7f2 --store 'postgresql://me@db:5432/runs?sslmode=require' "
                + "--seed-nodes a:4053,b:4053 --config mine.conf",
        ]);
    }

    [Theory]
    [InlineData("/usr/bin/dotnet run --project Depot -- run a.yaml", "dotnet run --project Depot --")]
    [InlineData("dotnet run depot.cs run a.yaml", "dotnet run depot.cs --")]
    [InlineData("dotnet tool run taskswarm run a.yaml", "dotnet tool run taskswarm")]
    [InlineData("dotnet test", null)]
    [InlineData("timeout 10 taskswarm run a.yaml", null)]
    public void Hints_begin_with_the_dotnet_command_that_started_the_program(string parent, string? words) =>
        Invocation.Launcher(parent.Split(' '), ["run", "a.yaml"]).ShouldBe(words?.Split(' '));

    [Fact]
    public void Times_in_sentences_are_written_as_all_others_and_a_text_stays_as_it_is() => SimTimeFormatter.Elapsed
        .TextOf($"{"van at 10s"} stood from {SimTime.FromSeconds(0.5)} until {SimTime.FromSeconds(11400)}")
        .ShouldBe("van at 10s stood from 500 ms until 3 h 10 min");

    [Theory]
    [InlineData("van-2", 12)]
    [InlineData("van-002", 12)]
    [InlineData("van-02", 3)]
    public void A_name_finds_its_agent_whatever_zeros_the_size_of_its_group_adds(string name, int count)
    {
        Do("new", "logistics", Town);

        Do("validate", Town, "--set", $"vehicles[0].count={count}", "--set", $"faults[0].crash={name}");
    }

    private static string[][] Steps(string summary) =>
    [
        .. summary.Split('\n').Select(line => line.Split("  taskswarm ")).Where(parts => parts.Length > 1)
            .Select(parts => parts[1].Split(' ')),
    ];

    private string RunTown(params string[] options)
    {
        Do("new", "logistics", Town);
        return Do(["run", Town, .. options]);
    }

    private string Do(params string[] args)
    {
        _out.GetStringBuilder().Clear();
        Call(Shipped.Catalog, args).ShouldBe(ExitCode.Done, _error.ToString());
        return _out.ToString().ReplaceLineEndings("\n");
    }
}
