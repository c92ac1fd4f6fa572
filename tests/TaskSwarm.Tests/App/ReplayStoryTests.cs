using Shouldly;
using TaskSwarm.App;
using Xunit;

namespace TaskSwarm.Tests.App;

public sealed class ReplayStoryTests : TwoRobotsTest
{
    private const string Crash = "50 s  anna crashes and is down until 30 min 50 s";
    private const string Takeover = "ben takes over pump from anna";

    [Fact]
    public void A_terminal_gets_the_story_and_a_pipe_all_events()
    {
        Run();
        string story = Do("replay", "last", "--story");
        string events = Do("replay", "last");

        story.ShouldMatch(
            @"(?s)assigns pump to anna for a bid of 110 s \(2 of 2 bid; ben bid 130 s\).*"
            + $"{Crash}.*dispatcher notices that anna has failed.*{Takeover}");
        events.ShouldContain("50.000000  anna  AgentCrashed  cause");
        Try(isOnTerminal: true, "replay", "last");
        _out.ToString().ShouldBe(story);
        Try(isOnTerminal: true, "replay", "last", "--events");
        _out.ToString().ShouldBe(events);
    }

    [Fact]
    public void A_narrowed_story_knows_what_it_leaves_out()
    {
        Run();

        Do("replay", "last", "--task", "pump").ShouldMatch($"(?s){Crash}.*{Takeover}.*ben has done pump");
        Do("replay", "last", "--agent", "ben").Split('\n')[0].ShouldContain(Takeover);
        Do("replay", "last", "--story", "--from", "55s").ShouldMatch(
            $@"^State at 55 s\n(.+\n)*  down +anna \(since 50 s\)\n(.+\n)*\n.*notices that anna.*\n.*\n.*{Takeover}");
        Do("replay", "last", "--story", "--from", "20s", "--to", "49s")
            .ShouldContain("working  anna on pump\n\nThere is nothing to tell");
    }

    [Fact]
    public void A_failure_is_closed_by_who_did_its_task_and_how_much_later()
    {
        Run();

        // The lease ends at 65 s; ben then needs 30 s for the way and 100 s for the work.
        Do("replay", "last", "--story")
            .ShouldContain("3 min 15 s  ben has done pump, 2 min 25 s after anna crashed at 50 s");
        Do("replay", "last", "--story", "--to", "3min").ShouldNotContain("has done");
    }

    [Fact]
    public void Repeated_crashes_with_one_task_are_closed_once()
    {
        Run("--set", "faults=[{ at: 30s, crash: anna }, { at: 40s, crash: anna }, { at: 50s, crash: anna }]");

        Do("replay", "last", "--story").Split('\n')
            .Where(line => line.Contains("has done pump", StringComparison.Ordinal))
            .ShouldHaveSingleItem().ShouldEndWith("after anna crashed at 30 s");
    }

    [Fact]
    public void A_failure_whose_task_stays_undone_is_closed_at_the_end_of_the_run()
    {
        Run("--set", "duration=100s");

        Do("replay", "last", "--story")
            .ShouldContain("100 s  pump is not done when the run ends, 50 s after anna crashed");
    }

    [Fact]
    public void The_story_of_a_fork_tells_its_change_and_a_false_alarm()
    {
        Run();
        Do("fork", "last", "--at", "20s", "--host", "sequential",
            "--set", "faults[0]={at: 50s, silence: anna, for: 40s}");

        Do("replay", "last", "--story").ShouldMatch(
            "(?s)20 s  this run forks from .*50 s  anna is silent until 90 s.*suspects that anna has failed, but");
    }

    [Fact]
    public void A_silence_after_a_crash_that_was_noticed_is_a_false_alarm()
    {
        Run("--set", "faults=[{at: 20s, crash: anna, repair: 30s}, {at: 70s, silence: anna, for: 40s}]");

        Do("replay", "last", "--story")
            .ShouldMatch("(?s)notices that anna has failed.*anna is silent.*suspects that anna has failed, but");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_task_that_returns_to_its_holder_after_a_false_alarm_is_a_recovery()
    {
        Run();
        Do("fork", "last", "--at", "20s", "--host", "sequential", "-v",
            "--set", "faults[0]={at: 50s, silence: anna, for: 40s}");

        _error.ToString().ShouldContain("anna takes over pump from ben");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("--agent ana", "--agent: the run has no agent \"ana\"; did you mean \"anna\"?")]
    [InlineData("--task boiler", "--task: the run has no task \"boiler\"; it has pump")]
    [InlineData("--at 1min --verify", "expected either --at or --verify")]
    [InlineData("--story --events", "expected either --story or --events")]
    [InlineData("--task pump --format json", "expected either --task or --format json")]
    public void Unknown_names_and_contradicting_options_are_refused(string options, string message)
    {
        Run();

        Try(isOnTerminal: false, ["replay", "last", .. options.Split(' ')]).ShouldBe(ExitCode.Usage);
        _error.ToString().ShouldContain(message);
    }
}
