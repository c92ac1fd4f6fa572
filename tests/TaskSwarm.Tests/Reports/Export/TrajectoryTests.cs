using Shouldly;
using TaskSwarm.App;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Import.Maps;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Export.Trajectories;
using TaskSwarm.Tests.App;
using TaskSwarm.Tests.Hosting;
using TaskSwarm.Tests.Kinds.FormationFlight;
using TaskSwarm.Tests.Kinds.FormationFlight.Files;
using Xunit;

namespace TaskSwarm.Tests.Reports.Export;

public sealed class TrajectoryTests : CommandLineTest
{
    private const string Flight = """
        taskswarm: 1
        kind: formation-flight
        name: out-and-back
        duration: 200s
        origin: { lat: 47.4, lon: 8.5, alt: 488 }
        drones: { count: 2 }
        fence: { area: [[-50, -50], [80, -50], [80, 50], [-50, 50]], keepOut: [[[50, 30], [60, 30], [60, 40]]] }
        formations: { abreast: { shape: line } }
        mission:
          at: [0, 0, 8]
          legs:
            - { formation: abreast, waypoints: [[25, 0, 12]], speed: 4m/s, light: "#ffcc00" }
            - { land: here }
        """;

    private static readonly Lazy<LiveHistory> Flown = new(() => LiveHistory.Of(SomeFlight.Of(Flight)));

    [Fact]
    public void Between_samples_a_cubic_is_followed_exactly()
    {
        var cubic = new FlightPath("t^3");
        cubic.Add(1, new Body(new Vec3(1, 0, 0), new Vec3(3, 0, 0)));
        cubic.Add(3, new Body(new Vec3(27, 0, 0), new Vec3(27, 0, 0)));

        cubic.At(2).ShouldBe(new Body(new Vec3(8, 0, 0), new Vec3(12, 0, 0)));
        cubic.At(4).ShouldBe(Body.At(new Vec3(27, 0, 0)));
    }

    [Fact]
    public void Across_a_gap_in_the_samples_velocities_do_not_count()
    {
        var crashed = new FlightPath("crashed");
        foreach (int second in (int[])[0, 1, 2, 100])
        {
            crashed.Add(second, new Body(new Vec3(Math.Min(second, 2), 0, 0), new Vec3(1, 0, 0)));
        }

        crashed.At(20).ShouldBe(Body.At(new Vec3(2, 0, 0)));
    }

    [Fact]
    public void Times_count_from_the_start_of_the_export_in_whole_milliseconds_up_to_its_end()
    {
        var set = TrajectorySet.Of(Flown.Value, new(SimTime.FromSeconds(5), SimTime.FromSeconds(6.1), Rate: 3));

        set.PointsOf(set.Agents[0]).Select(point => point.Millis).ShouldBe([0, 333, 667, 1000, 1100]);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("skybrush", 25, true)]
    [InlineData("ulog-csv", 25, true)]
    [InlineData("geojson", 25, true)]
    [InlineData("crazyswarm", 5, false)]
    public void An_export_is_read_as_the_same_paths_within_five_millimetres(string format, int rate, bool hasLights)
    {
        TrajectorySet recorded = SetOf(Flown.Value);

        IReadOnlyList<TimedPath> read = SomeFile.Of("a", Export(format, rate)).Show();

        read.Count.ShouldBe(2);
        foreach ((FlightPath drone, TimedPath path) in recorded.Agents.Zip(read))
        {
            recorded.PointsOf(drone).Max(p => p.Body.Position.DistanceTo(path.PositionAt(p.Seconds)))
                .ShouldBeLessThan(0.005);
            path.Points.Any(point => point.Light == 0xFFCC00).ShouldBe(hasLights);
        }
    }

    [Fact]
    public void Exported_and_imported_it_is_flown_again_within_twenty_centimetres()
    {
        (string show, string scenario) = (Path.Combine(_folder, "show.zip"), Path.Combine(_folder, "again.yaml"));
        File.WriteAllBytes(show, Export("skybrush", 10));
        Call(Shipped.Catalog, "import", show, "--out", scenario).ShouldBe(ExitCode.Done, _error.ToString());

        TrajectorySet again = SetOf(LiveHistory.Of(Shipped.Catalog.Loader.LoadFile(scenario, new()).Simulation!));

        TrajectorySet first = SetOf(Flown.Value);
        first.Agents.Zip(again.Agents).Max(pair => first.PointsOf(pair.First).Max(
            point => point.Body.Position.DistanceTo(pair.Second.At(point.Seconds).Position))).ShouldBeLessThan(0.2);
        again.Agents.ShouldAllBe(drone => drone.HasLights);
    }

    [Fact]
    public void After_its_takeoff_a_plan_passes_within_a_metre_of_the_flight_and_lands()
    {
        TrajectorySet set = SetOf(Flown.Value);

        FlightMap plan = FirstPlan();

        Vec3[] flown = [.. set.PointsOf(set.Agents[0]).Select(point => point.Body.Position)];
        plan.Waypoints.Skip(1).Max(waypoint => flown.Min(waypoint.DistanceTo)).ShouldBeLessThan(1);
        plan.Waypoints.Max(waypoint => waypoint.X).ShouldBe(25, 1);
        plan.Routes[^1].End.ShouldBe(RouteEnd.LandHere);
    }

    [Fact]
    public void A_plan_keeps_the_fence_and_rises_five_metres_above_its_pad_before_it_leaves()
    {
        FlightMap plan = FirstPlan();

        plan.Zones.Select(zone => zone.Role).ShouldBe([ZoneRole.Inclusion, ZoneRole.Exclusion]);
        plan.Zones[1].Corners.ShouldBeAt(50, 30, 0, 60, 30, 0, 60, 40, 0);
        (plan.Waypoints[0] with { Z = 0 }).ShouldBe(plan.Home!.Value);
        plan.Stops.ShouldAllBe(stop => stop.At.Z >= 5 && stop.Speed >= 1);
    }

    [Fact]
    public void A_plan_stays_below_a_low_ceiling_and_has_it_when_it_is_imported()
    {
        TrajectorySet low = SetOf(LiveHistory.Of(SomeFlight.Of(
            Flight, "drones.count=1", "fence={ ceiling: 2.4m }", "mission.at=[0, 0, 1.2]",
            "mission.legs[0].waypoints=[[10, 0, 1.2]]")));
        using var stream = new MemoryStream();

        PlanFiles.WriteWhole(low, low.Agents[0], stream);

        FlightMap plan = SomeFile.Of("a.plan", stream.ToArray()).Map(low.Map);
        plan.Waypoints.ShouldAllBe(waypoint => waypoint.Z < 2.4);
        plan.Ceiling.ShouldBe(2.4);
    }

    [Fact]
    public void The_plans_of_all_drones_are_imported_together_and_land_where_the_drones_did()
    {
        (string plans, string scenario) = (Path.Combine(_folder, "plans.zip"), Path.Combine(_folder, "again.yaml"));
        File.WriteAllBytes(plans, Export("qgc", null));
        Call(Shipped.Catalog, "import", plans, "--out", scenario).ShouldBe(ExitCode.Done, _error.ToString());

        TrajectorySet again = SetOf(LiveHistory.Of(Shipped.Catalog.Loader.LoadFile(scenario, new()).Simulation!));

        static double Way(FlightPath drone) => drone.At(0).Position.DistanceTo(drone.At(drone.End).Position);
        again.Agents.Select(Way).ToArray().ShouldBe([.. SetOf(Flown.Value).Agents.Select(Way)], 0.3);
        again.Fence.Count.ShouldBe(2);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_flight_that_an_older_version_stored_is_exported_into_a_folder_and_onto_a_map()
    {
        string store = Path.Combine(_folder, "runs.db");
        File.Copy(WorkingCopy.PathOf("tests", "Released", "edeebfbd", "runs.db"), store);
        string folder = Path.Combine(_folder, "show");
        int Run(string format, string path, params string[] options) => Call(
            Shipped.Catalog,
            ["export", "ewt8pg", "--store", store, "--format", format, "--out", path, .. options]);

        Run("skybrush", folder, "--rate", "4").ShouldBe(ExitCode.Done, _error.ToString());
        Run("geojson", folder + ".geojson").ShouldBe(ExitCode.Usage);

        File.ReadLines(Path.Combine(folder, "drone-01.csv")).ElementAt(2).ShouldStartWith("250,");
        _error.ToString().ShouldContain("--origin LAT,LON");
    }

    private static FlightMap FirstPlan() =>
        SomeFile.Of("a.zip", Export("qgc", null)).Unzip("drone-01.plan").Single().Map(SetOf(Flown.Value).Map);

    private static TrajectorySet SetOf(IRunHistory run, double? rate = null) =>
        TrajectorySet.Of(run, new TrajectoryRequest(SimTime.Zero, SimTime.Never, rate));

    private static byte[] Export(string format, double? rate)
    {
        using var stream = new MemoryStream();
        TrajectoryFormat.All.Single(known => known.Name == format)
            .Write(SetOf(Flown.Value, rate), "a.zip", stream, CancellationToken.None);
        return stream.ToArray();
    }
}
