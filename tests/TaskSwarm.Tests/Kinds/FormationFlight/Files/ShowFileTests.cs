using System.Buffers.Binary;
using Shouldly;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Import;
using TaskSwarm.FormationFlight.Import.Maps;
using TaskSwarm.FormationFlight.Import.Shows;
using TaskSwarm.Kernel.World;
using Xunit;
using static TaskSwarm.Tests.Kinds.FormationFlight.Files.SomeFile;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Files;

public sealed class ShowFileTests
{
    private const string Rows = "0,1,2,0,0,0,0\n1500,1,2,3,255,204,0\n";

    private readonly List<string> _notes = [];

    [Theory]
    [InlineData("Time [msec],x [m],y [m],z [m],Red,Green,Blue\r\n" + Rows)]
    [InlineData("\uFEFFTime_msec,x_m,y_m,z_m,Red,Green,Blue\n" + Rows)]
    [InlineData("ms,x,y,z,r,g,b\n" + Rows)]
    [InlineData(Rows)]
    [InlineData("b;g;r;z;y;x;time_s\n0;0;0;0;2;1;0\n0;204;255;3;2;1;1,5\n")]
    [InlineData("t,x,y,z,r,g,b\n" + Rows)]
    [InlineData("timestamp,x,y,z,xy_valid,red,green,blue\n0,2,1,0,1,0,0,0\n1500000,2,1,-3,1,255,204,0\n")]
    public void A_table_is_a_path_with_its_lights(string table) => Of("a.csv", table).Show().Single().Points.ShouldBe(
        [new PathPoint(0, new Vec3(1, 2, 0), 0), new PathPoint(1.5, new Vec3(1, 2, 3), 0xFFCC00)]);

    [Theory]
    [InlineData("a.csv", "time_s,lat,lon,alt\n0,47.4,8.5,400\n60,47.401,8.5,410\n", 10)]
    [InlineData("a.csv", "time_s,longitude,latitude,height\n0,8.5,47.4,0\n60,8.5,47.401,410\n", 410)]
    [InlineData("a.csv", "time_s,lat,lon\n0,47.4,8.5\n60,47.401,8.5\n", 0)]
    [InlineData("a.geojson", """
        { "features": [{ "properties": { "times_s": [0, 60] },
          "geometry": { "coordinates": [[8.5, 47.4, 400], [8.5, 47.401, 410]] } },
          { "properties": { "target": "boat", "times_s": [0] }, "geometry": { "coordinates": [[8.5, 47.4, 400]] } }] }
        """, 10)]
    public void A_track_in_degrees_is_measured_from_the_origin(string name, string text, double height)
    {
        FlightImportFile file = Of(name, text);
        var site = new MapCoordinateConverter(file, new MapProjection(new GeoPoint(47.4, 8.5)) { Altitude = 400 });

        PathPoint last = ShowFileReader.Read(file, site, new()).Paths.Single().Points[^1];

        // A thousandth of a degree of latitude is 111.2 m.
        last.Position.DistanceTo(new Vec3(0, 111.2, height)).ShouldBeLessThan(0.1);
    }

    [Fact]
    public void Drones_are_in_the_natural_order_of_their_files_without_what_is_no_path()
    {
        byte[] zip = Zip(
            ("show/Drone 10.csv", Rows), ("show/Drone 2.csv", Rows), ("__MACOSX/show/._Drone 2.csv", "\0"),
            ("show/drone 1.CSV", Rows), ("show/cues.csv", "name,at\nstart,0\n"), ("readme.txt", "1,2,3,4"));

        Of("a.zip", zip, _notes).Show().Select(path => path.Name).ShouldBe(["drone 1", "Drone 2", "Drone 10"]);
        _notes.ShouldBe(["a.zip: left out 1 table without a path, such as cues.csv"]);
    }

    [Fact]
    public void One_table_may_hold_all_drones() => Of("a.csv", "id,x,y,z,t_s\nb,0,0,1,0\na,5,0,1,0\nb,1,0,1,2\n").Show()
        .Select(path => (path.Name, path.End)).ShouldBe([("b", 2), ("a", 0)]);

    [Fact]
    public void Each_polynomial_counts_the_time_from_the_start_of_its_piece()
    {
        // x = t^2 for a second, then x = 1 + 2 t - t^7.
        TimedPath path = Of("a.csv", Piece(1, 2, 0, 0, 1) + Piece(1, 2, 1, 2, 0, 0, 0, 0, 0, -1)).Show().Single();

        new[] { path.PositionAt(0.5), path.PositionAt(1.5), path.PositionAt(9) }
            .ShouldBeAt(0.25, 0, 2, 2 - (1 / 128.0), 0, 2, 2, 0, 2);
    }

    [Fact]
    public void A_figure_without_a_height_is_lifted_off_the_ground() =>
        Of("a.csv", Piece(1, 0, 0, 1)).Show().Single().Points.ShouldAllBe(point => point.Position.Z == 1);

    [Fact]
    public void Folders_whose_trajectories_join_are_one_drone_each() => Of("a.zip", Zip(
        ("1/1.csv", Piece(1, 1, 0, 1)), ("1/2.csv", Piece(2, 1, 1, 1)), ("2/1.csv", Piece(1, 2, 0, 1)),
        ("2/2.csv", Piece(2, 2, 1, 1)))).Show().Select(path => (path.Name, path.End)).ShouldBe([("1", 3), ("2", 3)]);

    [Theory]
    [InlineData("0,0,0,0\n500,0,0,1\n250,0,0,2\n", "a.zip/d.csv:3:1: time: found 0.25 s after 0.5 s")]
    [InlineData("ms,x,y,z\n0,0,NaN,0\n", "a.zip/d.csv:2:1: y: found 'NaN'")]
    [InlineData("ms,x,y,z,r,g,b\n0,0,0,0,0,300,0\n", "a.zip/d.csv:2:1: g: found '300'; expected a number from 0")]
    [InlineData("ms,x,y,z\n0,0,0\n", "a.zip/d.csv:2:1: z: found the end of the line")]
    [InlineData("ms,x,y,z\n", "a.zip/d.csv:1:1: show: found a header without rows")]
    [InlineData("a,b\n", "a.zip/d.csv:1:1: show: found no table of times and places")]
    public void An_error_names_the_file_in_the_archive_and_its_line(string table, string start) =>
        Refusal(() => Of("a.zip", Zip(("d.csv", table))).Show()).ShouldStartWith(start);

    [Fact]
    public void A_piece_of_days_is_refused_before_it_is_sampled() =>
        Refusal(() => Of("a.csv", Piece(900_000, 1)).Show()).ShouldContain("at most 10000000 for all drones");

    [Fact]
    public void An_archive_that_declares_gigabytes_is_refused_before_it_is_unpacked()
    {
        byte[] zip = Zip(("d.csv", Rows));
        const int UnpackedSize = 24;
        BinaryPrimitives.WriteUInt32LittleEndian(
            zip.AsSpan(zip.AsSpan().IndexOf("PK\x01\x02"u8) + UnpackedSize), 4_000_000_000);

        Refusal(() => Of("a.zip", zip).Show()).ShouldContain("at most 512 MB");
    }

    [Fact]
    public void An_archive_that_is_cut_off_is_refused() =>
        Refusal(() => Of("a.zip", Zip(("d.csv", Rows))[..50]).Show()).ShouldContain("damaged");

    /// <summary>A row of polynomials at one height.</summary>
    private static string Piece(int seconds, int height, params int[] x) => string.Join(
        ',', [seconds, .. x, .. new int[16 - x.Length], height, .. new int[15]]) + ",\n";
}
