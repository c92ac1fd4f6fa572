using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Shouldly;
using TaskSwarm.App;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>The commands that show and change stored runs, from their command line to their exit code.</summary>
public sealed class StoredRunTests : CommandLineTest
{
    private string Store => Path.Combine(_folder, "runs.db");

    /// <summary>The added tasks would make it 1 s, and the robot's next heartbeat is up to 5 min away.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_fork_keeps_the_heartbeat_that_followed_from_the_work_of_its_parent()
    {
        string file = Path.Combine(_folder, "long.yaml");
        File.WriteAllText(file, """
            taskswarm: 1
            kind: assignment
            name: long
            duration: 1d
            agents: [{ name: robot }]
            tasks: [{ name: long, duration: 2h }]
            """);
        Call(Shipped.Catalog, "run", file, "--store", Store).ShouldBe(ExitCode.Done);
        _out.GetStringBuilder().Clear();

        string[] added = ["--set", "tasks[]={ name: a }", "--set", "tasks[]={ name: b }"];
        Call(Shipped.Catalog, ["fork", "last", "--at", "1h", "--store", Store, "--all", .. added])
            .ShouldBe(ExitCode.Done);

        _out.ToString().ShouldContain("a failure is noticed within 20 min");
        _out.ToString().ShouldContain("3 of 3 done");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_damaged_run_hides_no_other_and_can_be_deleted()
    {
        string good = Make();
        string bad = Make();
        using (var connection = new SqliteConnection($"Data Source={Store};Pooling=False"))
        {
            connection.Open();
            using SqliteCommand command = connection.CreateCommand();
            command.CommandText = $"UPDATE taskswarm_runs SET scenario = 'other' WHERE id = '{bad}'";
            command.ExecuteNonQuery();
        }

        Run("runs", "list").ShouldBe(ExitCode.Differs);
        _out.ToString().ShouldContain($"{good}  monday");
        _out.ToString().ShouldContain($"{bad}  ?");
        _error.ToString().ShouldContain($"Run {bad} in sqlite:{Store} is damaged");
        Run("runs", "list", "--format", "json").ShouldBe(ExitCode.Differs);
        JsonNode.Parse(_out.ToString())!["runs"]![1]!["state"]!.GetValue<string>().ShouldBe("damaged");
        Run("runs", "show", bad, "--format", "json").ShouldBe(ExitCode.Differs);
        JsonNode.Parse(_out.ToString())!["errors"]!.AsArray().Count.ShouldBe(1);

        Run("runs", "delete", bad[..5]).ShouldBe(ExitCode.Done);
        Run("runs", "list").ShouldBe(ExitCode.Done);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Old_runs_are_named_before_they_are_deleted_and_a_dry_run_deletes_none()
    {
        string run = Make();

        Run("runs", "delete").ShouldBe(ExitCode.Usage);
        Run("runs", "delete", run, "--older-than", "1d").ShouldBe(ExitCode.Usage);
        Run("runs", "delete", "--older-than", "1d").ShouldBe(ExitCode.Done);
        _out.ToString().ShouldStartWith("no runs to delete");
        Run("runs", "delete", "--older-than", "2999-01-01", "--dry-run").ShouldBe(ExitCode.Done);
        _out.ToString().ShouldMatch($"(?s)^would delete 1 run:.*{run}");
        Run("runs", "delete", "--older-than", "2999-01-01").ShouldBe(ExitCode.Done);

        _error.ToString().ShouldMatch($"(?s)Deleting 1 run:.*{run}");
        _out.ToString().TrimEnd().ShouldBe($"deleted {run}");
        Run("runs", "show", run).ShouldBe(ExitCode.Usage);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Nothing_is_deleted_if_one_of_the_runs_is_unknown()
    {
        string run = Make();

        Run("runs", "delete", run, "nobody").ShouldBe(ExitCode.Usage);

        Run("runs", "show", run).ShouldBe(ExitCode.Done);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_fork_that_is_refused_leaves_no_run()
    {
        string run = Make();

        Run("fork", run, "--at", "1s", "--set", "seed=8").ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldNotBeEmpty();
        Run("runs", "list", "--format", "json");
        JsonNode.Parse(_out.ToString())!["runs"]!.AsArray().Count.ShouldBe(1);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_fork_may_name_the_faults_of_its_past_again()
    {
        string run = Make("--set", "faults[]={ at: 10ms, slow: recruit, factor: 0.5, for: 5ms }");

        Run("fork", run, "--at", "20ms", "--set",
            "faults=[{ at: 10ms, slow: recruit, factor: 0.5, for: 5ms }, { at: 1s, slow: recruit, factor: 0.5 }]")
            .ShouldBe(ExitCode.Done, _error.ToString());
    }

    /// <summary>The past stays as it was: such a fault would do nothing.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("{ at: 10ms, crash: recruit }",
        "happened at 0.01s; expected a time from the fork at 0.02s on; or fork")]
    [InlineData("{ at: 5ms, slow: recruit, factor: 0.5, for: 10ms }", "found one that is over at 0.015s")]
    [InlineData("{ at: 10ms, slow: recruit, factor: 0.5, for: 1s }", null)]
    [InlineData("{ at: 20ms, slow: recruit, factor: 0.5 }", null)]
    public void A_fork_refuses_faults_that_are_over_by_then(string fault, string? cause)
    {
        string run = Make();

        Run("fork", run, "--at", "20ms", "--set", "faults[]=" + fault)
            .ShouldBe(cause is null ? ExitCode.Done : ExitCode.Usage, _error.ToString());

        _error.ToString().ShouldContain(cause ?? "");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("summary")]
    [InlineData("snapshots")]
    public void What_is_kept_of_a_run_without_events_is_told_and_what_is_not(string keep)
    {
        string whole = Make();
        string run = Make("--keep", keep);

        Run("replay", run).ShouldBe(ExitCode.Done);
        _out.ToString().ShouldContain("monday completed");
        _error.ToString().ShouldContain($"Run {run} was stored without its events (--keep {keep}).");
        _error.ToString().ShouldContain("--seed 7 --host sequential");

        Run("explain", run, "push-ups").ShouldBe(ExitCode.Done);
        _out.ToString().ShouldContain("push-ups was done by recruit at ");
        Run("explain", run, "--agent", "recruit").ShouldBe(ExitCode.Done);
        _out.ToString().ShouldContain("recruit reported 1 task done");
        Run("explain", run, "sit-ups").ShouldBe(ExitCode.Usage);

        Run("diff", whole, run).ShouldBe(ExitCode.Done);
        _out.ToString().ShouldBe("the runs are identical" + Environment.NewLine);
        Run("diff", Make("--set", "does=fail"), run).ShouldBe(ExitCode.Done);
        _out.ToString().ShouldContain($"first difference unknown: {run} was stored without events");
        _out.ToString().ShouldContain("completion rate: ");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void The_store_may_be_named_by_a_file_of_settings()
    {
        string run = Make();
        string settings = Path.Combine(_folder, "store.txt");
        File.WriteAllText(settings, $"store = {Store}\n");

        Program("runs", "show", run, "--store", "@" + settings).ShouldBe(ExitCode.Done, _error.ToString());
    }

    [Theory]
    [InlineData("runs", "list", "--since", "99999999d")]
    [InlineData("runs", "list", "--until", "106751991d")]
    [InlineData("runs", "delete", "--older-than", "02/01/2027")]
    [InlineData("runs", "delete", "--older-than", "2.1.2027")]
    [InlineData("runs", "delete", "--older-than", "3m")]
    public void A_time_before_all_runs_or_an_ambiguous_date_is_a_usage_error(params string[] args)
    {
        Run(args).ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldContain($"{args[2]}: found \"{args[3]}\"");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("replay", "--from")]
    [InlineData("replay", "--to")]
    [InlineData("fork", "--at")]
    public void The_maximum_duration_as_an_option_does_not_overflow(string command, string option)
    {
        string run = Make();

        Run(command, run, option, "106751991d").ShouldBe(command == "fork" ? ExitCode.Usage : ExitCode.Done);

        _error.ToString().ShouldNotContain("bug");
    }

    private string Make(params string[] options)
    {
        string file = Path.Combine(_folder, "monday.yaml");
        File.WriteAllText(file, DrillKind.Scenario);
        Run(["run", file, "--format", "json", .. options]).ShouldBe(ExitCode.Done, _error.ToString());
        return JsonNode.Parse(_out.ToString())!["run"]!.GetValue<string>();
    }

    private int Run(params string[] args) => Program([.. args, "--store", Store]);

    private int Program(params string[] args)
    {
        _out.GetStringBuilder().Clear();
        _error.GetStringBuilder().Clear();
        return Call(Shipped.With([new DrillKind()]), args);
    }
}
