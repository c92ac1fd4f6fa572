using System.Text;
using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

public sealed class ShowTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Drones_follow_their_paths_by_the_clock_with_their_lights()
    {
        var flown = FlownMission.Of(Show(t => new Vec3(0, 0, Arch(t)), t => new Vec3(5, Arch(t), Arch(t))));

        flown.Troubles.ShouldBeEmpty();
        flown.Samples.Where(s => s.Drone == 1)
            .Max(s => s.Event.Position.DistanceTo(new Vec3(5, Arch(s.Seconds), Arch(s.Seconds)))).ShouldBeLessThan(0.3);
        flown.Of<LightChanged>().Select(light => (light.Seconds, light.Event.Rgb)).Distinct().ShouldBe(
            [(10, 0xFF0000)]);
        flown.Result.Ledger.Done.ShouldBe(2);
    }

    [Fact]
    public void A_path_that_is_too_fast_is_named_before_the_flight_and_fails_it()
    {
        string show = Show(t => new Vec3(0, 0, 10), t => new Vec3(10 + (15 * t), 0, 10));

        SomeFlight.RemarksOn(FlownMission.Text(show)).ShouldContain(
            "the show breaks drones.maxSpeed with 1 of 2 drones, worst drone-02 at 0 s: 15 m/s instead of 12");
        var flown = FlownMission.Of(show);
        flown.Of<PathLeft>().Select(left => left.Drone).ShouldBe([1]);
        flown.HasFailed.ShouldBeTrue();
    }

    [Theory]
    [InlineData(2, 0)]
    [InlineData(0.2, 2)]
    public void Paths_that_come_too_near_between_their_points_are_named_and_flown_as_they_are(double apart, int fallen)
    {
        var flown = FlownMission.Of(Show(t => new Vec3(t - 10.125, 0, 10), t => new Vec3(10.125 - t, apart, 10)));

        flown.Troubles.ShouldContain(FormattableString.Invariant(
            $"the show breaks control.separation with 2 of 2 drones, worst drone-01 and drone-02 at 10 s: {apart} m ")
            + "instead of 3");
        flown.Of<DroneFell>().Count().ShouldBe(fallen);
    }

    [Fact]
    public void A_show_has_the_usual_limits_unless_its_scenario_has_its_own()
    {
        string show = FlownMission.Text(Show(t => new(0, 0, 100 + (3.5 * t)), t => new(1.7, 0, 100 + (3.5 * t))))[..^1]
            + ", maxAcceleration: 8 }";

        SomeFlight.RemarksOn(show).Select(finding => finding.Split(": ")[^1]).ShouldBe(
            ["1.7 m instead of 3", "3.5 m/s instead of 3", "170 m instead of 150"]);
        SomeFlight.Of(show).Briefing!().Lines.ShouldContain(line => line.Contains("spacing   1.7 m (limit 3 m;"));
        SomeFlight.RemarksOn(show[..^1] + ", maxClimb: 10 }\nfence: { ceiling: 200 }\ncontrol: { separation: 1.5 }")
            .ShouldBeEmpty();
    }

    /// <summary>From the ground to 10 m and back in 20 s.</summary>
    private static double Arch(double seconds) => 5 - (5 * Math.Cos(Math.PI * Math.Min(20, seconds) / 10));

    /// <summary>A show of 20 s with four points a second, dark at first and red from 10 s on.</summary>
    private string Show(params Func<double, Vec3>[] paths)
    {
        for (int drone = 0; drone < paths.Length; drone++)
        {
            var table = new StringBuilder("ms,x,y,z,r,g,b\n");
            for (int ms = 0; ms <= 20_000; ms += 250)
            {
                Vec3 at = paths[drone](ms / 1000.0);
                table.Append(FormattableString.Invariant($"{ms},{at.X:0.###},{at.Y:0.###},{at.Z:0.###},"))
                    .Append(ms < 10_000 ? "0,0,0\n" : "255,0,0\n");
            }

            File.WriteAllText(Path.Combine(_folder, $"{drone}.csv"), table.ToString());
        }

        return $"drones: {{ paths: '{_folder}' }}";
    }
}
