using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>Durations that are written like clock times, in files, options and the runs of older versions.</summary>
public sealed class ClockDurationTests : CommandLineTest
{
    /// <summary>Five hours of driving, there and back, with one break.</summary>
    private const string Haul = """
        taskswarm: 1
        kind: logistics
        name: haul
        start: 2027-03-02T06:00
        duration: 20h
        depots: { depot: [0km, 0km] }
        vehicles: [{ name: truck, depot: depot, speed: 70km/h, breakAfter: { driving: 4:00, takes: 0:30 } }]
        requests: [{ name: steel, delivery: { at: [175km, 0km] } }]
        """;

    private const string Batch = """
        taskswarm: 1
        kind: workflow
        name: batch
        start: 2027-03-02T23:00
        duration: 3h
        units: [{ name: cpu }]
        jobs:
          templates: { backup: { tasks: [{ name: copy, work: 600 }] } }
          phases: [{ name: night, for: 2h, arrivals: [{ job: backup, at: [30min, 75min] }] }]
        """;

    /// <summary>The run of <see cref="Haul"/> in which version 832ee5a0 took no break.</summary>
    private const string StoredHaul = "pq1mjb";

    /// <summary>Its run of <see cref="Batch"/> with arrivals at <c>[23:30, 00:15]</c>.</summary>
    private const string StoredBatch = "jdp5cc";

    private string Store => Path.Combine(_folder, "runs.db");

    [Fact]
    public void A_driver_takes_the_break_that_is_written_in_hours_and_minutes()
    {
        const int Planning = 600;
        const int Driving = 5 * 3600;
        const int Break = 1800;

        Run("run", Saved(Haul), "--format", "json").ShouldBe(ExitCode.Done, _error.ToString());

        ((double)JsonNode.Parse(_out.ToString())!["simulatedSeconds"]!).ShouldBe(Planning + Driving + Break, 1);
    }

    [Theory]
    [InlineData(Haul, "planning=0:20", "planning=20min")]
    [InlineData(Haul, "vehicles[0].breakAfter.takes=0:45", "vehicles[0].breakAfter.takes=45min")]
    [InlineData(Batch, "jobs.phases[0].arrivals[0].at=[0:45, 0:30]", "jobs.phases[0].arrivals[0].at=[45min, 30min]")]
    [InlineData(Batch, "jobs.phases[0].arrivals[0].at=0:30-0:45", "jobs.phases[0].arrivals[0].at=[30min, 45min]")]
    [InlineData(Batch, "jobs.templates.backup.tasks[0].release=0:05", "jobs.templates.backup.tasks[0].release=5min")]
    public void An_override_gives_the_same_run_in_both_notations(string scenario, string clock, string unit)
    {
        // The clock time of a fault depends on the planning time.
        string[] faults = scenario == Haul ? ["faults=[{ at: '06:05', crash: truck, repair: 0:01 }]"] : [];

        ScenarioResult inClock = Load(scenario, [.. faults, clock]);
        ScenarioResult inUnit = Load(scenario, [.. faults, unit]);

        inClock.Notes.ShouldBe(inUnit.Notes);
        SequentialHost.Run(inClock.Simulation!).Digest.ShouldBe(SequentialHost.Run(inUnit.Simulation!).Digest);
    }

    [Fact]
    public void Durations_do_not_give_a_scenario_a_time_of_day() =>
        Load(Haul, "start=null", "x-pause={ takes: 0:45 }").Simulation!.Midnight.ShouldBeNull();

    [Fact]
    public void A_scenario_that_is_valid_only_with_clock_times_is_refused_unless_it_is_stored()
    {
        var clock = new ScenarioOverrides { Set = ["jobs.phases[0].arrivals[0].at=[23:30, 00:15]"] };
        ScenarioResult loaded = Shipped.Loader.LoadText("batch.yaml", Batch, clock with { IsStored = true });

        Shipped.Loader.LoadText("batch.yaml", Batch, clock).Problems.ShouldNotBeEmpty();
        loaded.Notes[0].ShouldContain("warning: 23:30 and 1 more are read as clock times");
        SequentialHost.Run(loaded.Simulation!).Digest.ShouldBe(
            SequentialHost.Run(Load(Batch).Simulation!).Digest);
    }

    [Fact]
    public void An_invalid_duration_is_not_taken_for_a_time_on_the_next_day() => Shipped.Loader
        .LoadText("haul.yaml", Haul, new ScenarioOverrides { Set = ["vehicles[0].breakAfter.takes=0:00:30"] })
        .Problems.ShouldHaveSingleItem().Path.ShouldBe("vehicles[0].breakAfter.takes");

    [Fact]
    public void A_sweep_varies_a_duration_between_two_in_hours_and_minutes()
    {
        Run("sweep", Saved(Haul), "--vary", "vehicles[0].breakAfter.takes=0:30..1:15", "--points", "3", "--seeds", "1",
            "--format", "csv").ShouldBe(ExitCode.Done, _error.ToString());

        _out.ToString().ShouldContain("0:52:30");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_stored_run_that_lacks_its_break_is_not_confirmed_and_its_fork_says_that_it_differs()
    {
        CopyReleasedStore();

        Run("replay", StoredHaul, "--verify").ShouldNotBe(ExitCode.Done);
        $"{_out}{_error}".ShouldContain("832ee5a0");

        Run("fork", StoredHaul, "--at", "1h", "--format", "json").ShouldBe(ExitCode.Done, _error.ToString());
        _error.ToString().ShouldContain($"the fork's past differs from run {StoredHaul} from 05:50 on");
        ((double)JsonNode.Parse(_out.ToString())!["simulatedSeconds"]!).ShouldBe(20_400, 1);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_stored_run_that_is_valid_only_with_clock_times_is_read_as_it_was()
    {
        CopyReleasedStore();

        Run("fork", StoredBatch, "--at", "1min", "--format", "json").ShouldBe(ExitCode.Done, $"{_out}{_error}");

        // After 10 s of planning, the last job arrives at 00:15, which is after 75 minutes, and takes ten.
        ((double)JsonNode.Parse(_out.ToString())!["simulatedSeconds"]!).ShouldBe(10 + (85 * 60), 1);
    }

    private static ScenarioResult Load(string scenario, params string[] changes)
    {
        ScenarioResult loaded = Shipped.Loader.LoadText("day.yaml", scenario, new ScenarioOverrides { Set = changes });
        loaded.Problems.ShouldBeEmpty();
        return loaded;
    }

    private void CopyReleasedStore() =>
        File.Copy(WorkingCopy.PathOf("tests", "Released", "832ee5a0", "runs.db"), Store);

    private string Saved(string scenario)
    {
        string file = Path.Combine(_folder, "day.yaml");
        File.WriteAllText(file, scenario);
        return file;
    }

    private int Run(params string[] args)
    {
        _out.GetStringBuilder().Clear();
        _error.GetStringBuilder().Clear();
        return Call(Shipped.Catalog, args[0] == "sweep" ? args : [.. args, "--store", Store]);
    }
}
