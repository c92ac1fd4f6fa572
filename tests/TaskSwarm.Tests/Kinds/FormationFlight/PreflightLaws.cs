using System.Globalization;
using System.Text.RegularExpressions;
using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Physics;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>Flies random missions over hills in calm air, and holds the text of the pre-flight report against them.
/// </summary>
[Trait("Category", "Long")]
public sealed class PreflightLaws
{
    private const double Share = 0.15;
    private const double WattHour = 3600;

    public static TheoryData<int> Seeds => [.. LawSeeds.From(1, TestExtent.Of(3, 50))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Clearance_speed_and_energy_are_those_of_the_flight_and_each_warning_comes_true(int seed)
    {
        string mission = MissionOf(seed);

        var flown = FlownMission.Of(mission);

        string report = string.Join('\n', flown.Result.Simulation.Briefing!().Lines);
        string context = mission + '\n' + report;
        report.ShouldNotContain("battery", customMessage: context);
        if (report.Contains("under the ground", StringComparison.Ordinal))
        {
            flown.Metric("clearance.ground.smallest.m").ShouldBeLessThan(1, context);
            return;
        }

        flown.HasFailed.ShouldBeFalse(context);
        double clearance = LeastClearance(flown);
        double speed = OnCourse(flown).Max(sample => sample.Velocity.Length);
        double energy = flown.Samples.Max(sample => sample.Event.Energy) / WattHour;

        // The report rounds the clearance to metres.
        Figure(report, "least clearance").ShouldBe(clearance, (Share * clearance) + 0.5, context);
        Figure(report, "speed").ShouldBe(speed, Share * speed, context);
        Figure(report, "energy +about").ShouldBe(energy, Share * energy, context);
        if (report.Contains("climbs to", StringComparison.Ordinal))
        {
            double leaves = flown.Of<LegEnded>().First().Seconds;
            double highest = flown.Samples.Where(sample => sample.Seconds > leaves).Max(s => s.Event.Position.Z);
            Figure(report, "climbs to").ShouldBe(highest, Share * highest, context);
        }

        if (seed % 3 == 0)
        {
            JudgeBattery(mission, energy * (seed % 2 == 0 ? 1.8 : 0.9));
        }
    }

    private static void JudgeBattery(string mission, double wattHours)
    {
        var flown = FlownMission.Of(mission, Invariant($"drones.battery={wattHours:0.###}Wh"), "duration=10min");

        bool warns = flown.Result.Simulation.Briefing!().Lines
            .Any(line => line.Contains("raise drones.battery", StringComparison.Ordinal));
        warns.ShouldBe(flown.Troubles.Count > 0, Invariant($"{wattHours} Wh\n{mission}"));
    }

    /// <summary>The samples from just after the formation has formed up until its leg ends.</summary>
    private static IEnumerable<DroneSampled> OnCourse(FlownMission flown)
    {
        const double Settling = 2;
        double from = flown.Of<FormationReady>().First().Seconds + Settling;
        double to = flown.Of<LegEnded>().First().Seconds;
        return flown.Samples.Where(sample => sample.Seconds > from && sample.Seconds < to).Select(s => s.Event);
    }

    /// <summary>From the forming up on, without the landings, m.</summary>
    private static double LeastClearance(FlownMission flown)
    {
        const double NearPad = 8;
        FlightPlan plan = flown.Result.Reader<FlightReader>()!.Plan;
        double formed = flown.Of<FormationReady>().First().Seconds;
        return flown.Samples.Where(sample => sample.Seconds > formed)
            .Where(sample => VectorMath.Horizontal(sample.Event.Position - plan.Pads[sample.Drone]).Length > NearPad)
            .Min(sample => plan.Airspace.Terrain.HeightOf(sample.Event.Position));
    }

    private static double Figure(string report, string words) =>
        double.Parse(Regex.Match(report, words + " +([0-9.]+)").Groups[1].Value, CultureInfo.InvariantCulture);

    /// <summary>A few sharp corners or an arc of many, each some metres above a point of the ground.</summary>
    private static string MissionOf(int seed)
    {
        var random = new Random(seed);
        bool isArc = random.Next(3) == 0;
        double bearing = 0;
        double step = isArc ? random.Next(8, 20) : random.Next(50, 120);
        int lowest = random.Next(8, 50);
        (double X, double Y, double Z) ground = (random.Next(20, 60), 0, random.Next(8));
        List<string> points = [];
        List<string> places = [];
        for (int i = 0; i < (isArc ? 16 : 4); i++)
        {
            double height = ground.Z + lowest + (isArc ? 0 : random.Next(15));
            points.Add(Invariant($"[{ground.X:0.##}, {ground.Y:0.##}, {ground.Z:0.##}]"));
            places.Add(Invariant($"[{ground.X:0.##}, {ground.Y:0.##}, {height:0.##}]"));
            ground = (ground.X + (step * Math.Cos(bearing)), ground.Y + (step * Math.Sin(bearing)),
                ground.Z + (step * ((0.4 * random.NextDouble()) - 0.18)));
            bearing += isArc ? 0.2 : (3 * random.NextDouble()) - 1.5;
        }

        string[] shapes = ["vee", "line", "column", "grid", "circle"];
        return Invariant($$"""
            drones: { count: {{random.Next(1, 7)}} }
            control: { tick: 200ms }
            formations: { f: { shape: {{shapes[random.Next(shapes.Length)]}}, spacing: {{random.Next(8, 20)}}m } }
            mission:
              at: {{places[0]}}
              ground: [{{string.Join(", ", points)}}]
              legs:
                - { formation: f, speed: {{random.Next(3, 11)}}m/s, waypoints: [{{string.Join(", ", places[1..])}}] }
                - { land: home }
            """);
    }
}
