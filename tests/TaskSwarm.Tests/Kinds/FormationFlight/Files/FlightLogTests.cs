using Shouldly;
using TaskSwarm.FormationFlight.Control;
using Xunit;
using static TaskSwarm.Tests.Kinds.FormationFlight.Files.SomeFile;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Files;

public sealed class FlightLogTests
{
    private const string Header = "timestamp,x,y,z,ref_lat,ref_lon,xy_valid\n";

    [Theory]
    [InlineData("", 0)]
    [InlineData("17000000", 2)]
    public void Logs_lie_at_their_references_and_share_a_clock_only_if_it_has_dates(string date, int second)
    {
        IReadOnlyList<TimedPath> paths = Of("a.zip", Zip(
            ("a_vehicle_local_position_0.csv", $"{Header}{date}30000000,1,2,0,0,10,1"),
            ("a_estimator_local_position_0.csv", $"{Header}{date}30000000,1,2,0,0,10,1"),
            ("a_sensor_accel_0.csv", "timestamp,x,y,z\n30000000,0,0,-9.8"),
            ("b_vehicle_local_position_0.csv", $"{Header}5,nan,nan,0,nan,nan,0\n{date}32000000,1,2,0,0,10.001,1")))
            .Show();

        paths.Select(path => path.Points.Single().Position).ShouldBeAt(2, 1, 0, East + 2, 1, 0);
        paths.Select(path => path.End).ShouldBe([0, second]);
    }

    [Fact]
    public void On_the_ground_a_drone_stands_still_while_its_estimate_drifts() => Of("a.csv", Header + """
        1000000,0.4,0,1.5,0,0,1
        2000000,0.2,0,1.3,0,0,1
        3000000,0,0,1.6,0,0,1
        9000000,5,0,-8.5,0,0,1
        19000000,9,0,1.8,0,0,1
        20000000,9.3,0,1.4,0,0,1
        """).Show().Single().Points.Select(point => point.Position)
        .ShouldBeAt(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 5, 10, 0, 9, 0, 0, 9, 0);

    [Theory]
    [InlineData(20, 10)]
    [InlineData(1, 1)]
    public void A_log_that_begins_in_the_air_keeps_its_heights(int first, int last) =>
        Of("a.csv", Header + $"1000000,0,0,-{first},0,0,1\n9000000,3,0,-{last},0,0,1").Show().Single().Points
            .Select(point => point.Position.Z).ShouldBe([first, last]);
}
