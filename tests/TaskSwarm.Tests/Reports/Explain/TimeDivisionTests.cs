using Shouldly;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.AllKinds;
using TaskSwarm.Tests.Hosting;
using Xunit;

namespace TaskSwarm.Tests.Reports.Explain;

/// <summary>The time of a task is divided completely, and its longest part beyond the plan is the reason.</summary>
public sealed class TimeDivisionTests
{
    /// <summary>Tasks that are divided of each scenario.</summary>
    private const int MaxTasks = 300;

    public static TheoryData<string> Shown =>
    [
        "logistics/city-couriers.yaml", "manufacturing/factory-day.yaml",
        "traffic/crossing.yaml", "workflow/montage.yaml",
    ];

    public static TheoryData<string> All => [.. PublicFiles.Scenarios.Select(file => file["scenarios/".Length..])];

    [SkippableTheory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Shown))]
    public void The_parts_add_up_to_the_whole(string scenario) => Check(scenario, SimTime.FromSeconds(4 * 3600));

    [SkippableTheory]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    [MemberData(nameof(All))]
    public void The_parts_add_up_to_the_whole_in_every_shipped_scenario(string scenario) =>
        Check(scenario, SimTime.Never);

    [Fact]
    [Trait("Category", "Long")]
    public void Work_that_goes_on_through_a_radio_gap_is_not_lost() => Explain("late", """
        kind: assignment
        duration: 1h
        allocation: { heartbeat: 5s }
        agents: [ { name: anna }, { name: ben } ]
        tasks: [ { name: late, duration: 30min, due: 20min } ]
        faults: [ { at: 28min, cut: { between: anna }, for: 1min } ]
        """).ShouldBe(Cause.Work);

    [Fact]
    public void A_transfer_is_the_reason_not_the_short_task_before() => Explain("late", """
        kind: workflow
        duration: 1h
        planning: 5s
        units: [ { name: node, bandwidth: 8Mbit/s }, { name: other, bandwidth: 8Mbit/s } ]
        tasks:
          - { name: small, work: 5, only: [node] }
          - { name: data, work: 5, only: [other] }
          - { name: late, work: 5, only: [node], due: 60s, inputs: [ { from: data, bytes: 100MB } ] }
        """).ShouldBe(Cause.Transfer);

    [Fact]
    public void Traffic_is_the_reason_not_the_stops_served_afterwards() => Explain("a", """
        kind: logistics
        duration: 24h
        planning: 10min
        depots: { hub: [0km, 0km] }
        vehicles: [ { name: van, depot: hub, speed: 60km/h, capacity: { kg: 100 }, shift: [0h, 20h], costPerKm: 1 } ]
        traffic: [ { during: [0h, 1h], factor: 0.5 } ]
        requests:
          - { name: a, load: { kg: 1 }, delivery: { at: [10km, 0km], window: [0h, 15min], service: 20min } }
          - { name: b, load: { kg: 1 }, delivery: { at: [20km, 0km], window: [40min, 45min], service: 20min } }
          - { name: c, load: { kg: 1 }, delivery: { at: [20km, 0km], window: [45min, 65min], service: 20min } }
        """).ShouldBe(Cause.Traffic);

    [Fact]
    public void A_pickup_that_opens_after_the_delivery_closes_is_the_reason() => Explain("a", """
        kind: logistics
        duration: 24h
        planning: 10min
        depots: { hub: [0km, 0km] }
        vehicles: [ { name: van, depot: hub, speed: 60km/h, capacity: { kg: 100 }, shift: [0h, 20h], costPerKm: 1 } ]
        requests:
          - name: a
            load: { kg: 1 }
            pickup: { at: [5km, 0km], window: [3h, 4h] }
            delivery: { at: [10km, 0km], window: [0h, 2h] }
        """).ShouldBe(Cause.Window);

    [Fact]
    public void A_closed_shift_is_the_reason() => Explain("third/1", """
        kind: manufacturing
        duration: 10d
        planning: 10s
        machines: [ { name: paint } ]
        shifts: { every: 1d, open: [ { from: 0h, for: 2h } ] }
        jobs:
          - { name: first, due: 5h, operations: [ { on: paint, takes: 70min } ] }
          - { name: second, due: 5h, operations: [ { on: paint, takes: 70min } ] }
          - { name: third, due: 5h, operations: [ { on: paint, takes: 70min } ] }
        """).ShouldBe(Cause.Shift);

    private static Cause Explain(string task, string rest)
    {
        ScenarioResult loaded = Shipped.Loader.LoadText(
            "some.yaml", $"taskswarm: 1\nname: some\nseed: 1\n{rest.ReplaceLineEndings("\n")}\n",
            ScenarioOverrides.None);
        loaded.Problems.Select(p => p.ToString()).ShouldBeEmpty();
        Explanation found = Explainer.Task(LiveHistory.Of(loaded.Simulation!), task);
        found.Conclusion.Outcome.ShouldBe(ExplanationOutcome.Late, found.ToText());
        return found.Conclusion.Cause;
    }

    private static void Check(string scenario, SimTime end)
    {
        Simulation simulation = ShippedRuns.Load($"scenarios/{scenario}");
        var history = LiveHistory.Of(simulation with { End = SimTime.Min(end, simulation.End) });
        var account = new RunAccount(simulation);
        var times = new RunTimes(history.Facts, account);
        foreach (EventRecord record in history.Windows(SimTime.Zero, SimTime.Never).SelectMany(w => w.Events))
        {
            account.OnEvent(record);
            times.OnEvent(record);
        }

        account.Lives.Count.ShouldBe(history.Result.Ledger.Tasks.Count(task => task.AnnouncedAt < SimTime.Never));
        foreach (TaskLife task in account.Lives.Values.Take(MaxTasks))
        {
            var time = new TimeDivision(
                task, times, history.Facts, new AwardDiagnosis(history.Facts, account));
            time.Parts.Sum(p => p.Took.Micros).ShouldBe((time.Until - time.From).Micros, task.Name);
            time.Until.ShouldBe(SimTime.Max(
                time.From, SimTime.Min(task.EndedAt, history.Facts.SimulatedTime)), task.Name);
        }
    }
}
