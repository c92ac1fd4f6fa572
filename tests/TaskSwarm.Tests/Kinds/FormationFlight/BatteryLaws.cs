using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.Kinds.FormationFlight.Surveys;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>Flies random missions in calm air, each with the smallest battery that the pre-flight report passes.
/// </summary>
[Trait("Category", "Long")]
public sealed class BatteryLaws
{
    public static TheoryData<int> Seeds => [.. LawSeeds.From(1, TestExtent.Of(3, 50))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void A_battery_that_the_report_passes_lasts_and_the_estimate_is_at_most_a_fifth_high(int seed) =>
        Judge(MissionOf(seed));

    [Fact]
    public void It_also_lasts_for_the_outer_drone_of_a_wide_line_that_turns_in_flight() => Judge("""
        drones: { count: 5 }
        control: { tick: 100ms }
        formations: { f: { shape: line, spacing: 60m } }
        mission:
          at: [0, 0, 30]
          legs:
            - { formation: f, speed: 10m/s, waypoints: [[150, 0, 30], [150, 150, 30], [0, 150, 30], [0, 0, 30]] }
            - { land: home }
        """);

    [Theory]
    [MemberData(nameof(Seeds))]
    [InlineData(131)]
    [InlineData(1043)]
    [InlineData(1047)]
    public void It_lasts_for_tall_shapes_spares_mixed_types_groups_and_points_among_hills_and_obstacles(int seed) =>
        FlyTightly(RandomFleetMission.Of(seed));

    [Fact]
    public void It_lasts_for_the_top_row_of_a_wall() => Judge("""
        drones: { count: 4 }
        control: { tick: 100ms }
        formations: { wall: { shape: custom, offsets: [[0, 0, 0], [0, 0, 12], [0, 0, 24], [0, 0, 36]] } }
        mission: { at: [50, 0, 20], legs: [{ formation: wall, hold: 90s }, { land: home }] }
        """);

    private static void Judge(string mission)
    {
        (FlownMission flown, FlightPlan plan) = FlyTightly(mission);

        double estimate = EnergyEstimate.Of(plan, plan.Types[0]).Joules;
        Assert.InRange(estimate / flown.Samples.Max(sample => sample.Event.Energy), 0.85, 1.2);
    }

    private static (FlownMission Flown, FlightPlan Plan) FlyTightly(string mission)
    {
        Simulation tight = WithLeastBatteries(mission);
        FlightPlan plan = PlanOf(tight);
        string report = string.Join('\n', tight.Briefing!().Lines);

        var flown = FlownMission.Of(tight);

        string batteries = string.Join(", ", plan.Types.Select(type => Invariant($"{type.Model.Battery}J")));
        string context = $"{mission}\n{batteries}\n{report}\n{string.Join('\n', flown.Troubles)}\n"
            + string.Join('\n', Shortfall.Of(flown.Result).Undone.Select(undone => undone.Why.Text));
        report.ShouldNotContain("batter", customMessage: context);
        flown.Of<DroneRetired>().ShouldBeEmpty(context);
        flown.HasFailed.ShouldBeFalse(context);
        flown.Result.EndReason.ShouldBe("the mission is flown", context);
        return (flown, plan);
    }

    /// <summary>The reserve and the routes of visits depend on the batteries, so these grow until the report passes
    /// them.</summary>
    private static Simulation WithLeastBatteries(string mission)
    {
        const int MaxRounds = 100;
        Simulation flight = SomeFlight.Of(FlownMission.Text(mission));
        FlightPlan plan = PlanOf(flight);
        double[] batteries = [.. plan.Types.Select(type => Math.Ceiling(EnergyEstimate.Of(plan, type).ToFinish / 0.9))];
        string FieldOf(int type) => batteries.Length > 1 ? Invariant($"drones[{type}].battery") : "drones.battery";
        for (int round = 0; round < MaxRounds; round++)
        {
            flight = SomeFlight.Of(
                FlownMission.Text(mission),
                ["duration=1h", .. batteries.Select((joules, type) => Invariant($"{FieldOf(type)}={joules}J"))]);
            plan = PlanOf(flight);
            double[] lacks = [.. plan.Types.Select(type =>
                EnergyEstimate.Of(plan, type).ToFinish - (type.Model.Battery * (1 - type.Model.Reserve)))];
            if (lacks.Any(lack => lack > 0))
            {
                batteries = [.. batteries.Zip(lacks, (joules, lack) => lack > 0 ? joules + (int)lack + 10 : joules)];
            }
            else if (flight.Briefing!().Lines.Any(line => line.Contains("batter", StringComparison.Ordinal)))
            {
                batteries = [.. batteries.Select(joules => Math.Ceiling(1.02 * joules))];
            }
            else
            {
                break;
            }
        }

        return flight;
    }

    private static FlightPlan PlanOf(Simulation flight) => flight.CreateReaders().OfType<FlightReader>().Single().Plan;

    private static string MissionOf(int seed)
    {
        var random = new Random(seed);
        if (seed % 3 == 0)
        {
            return RandomField.Of(random.Next()).Sections();
        }

        int reach = random.Next(50, 400);
        string Place() =>
            Invariant($"[{random.Next(-reach, reach)}, {random.Next(-reach, reach)}, {random.Next(15, 90)}]");
        string Some(int most, Func<string> one) =>
            string.Join(", ", Enumerable.Range(0, 1 + random.Next(most)).Select(_ => one()));
        string Leg() => Invariant($"{{ formation: {"abc"[random.Next(3)]}, speed: {random.Next(3, 11)}m/s, ")
            + Invariant($"hold: {random.Next(20)}s, waypoints: [{Some(3, Place)}] }}");
        return Invariant($$"""
            drones: { count: {{(seed % 3 == 1 ? 1 : random.Next(2, 9))}}, payload: {{random.Next(3) * 400}}g }
            control: { tick: 200ms }
            formations: { a: { shape: line, spacing: 15m }, b: { shape: vee }, c: { shape: grid } }
            mission: { at: {{Place()}}, legs: [{{Some(2, Leg)}}, { land: home }] }
            """);
    }
}
