using System.Text;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics.Travel;

/// <summary>A ring of one-way streets: hub, b, a and back take 10, 20 and 30 minutes and 5, 6 and 7 km; each way
/// against it takes an hour and 40 km.</summary>
public sealed class RoadTimeTests : DispatcherTest
{
    private const string Ring = """
        depots: { hub: { lat: 48.15, lon: 11.55 } }
        vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-18:00 }]
        requests:
          - { name: a, delivery: { at: { lat: 48.16, lon: 11.55 } } }
          - { name: b, delivery: { at: { lat: 48.15, lon: 11.57 } } }

        """;

    private const string Times = "[[0,3600,600],[1800,0,3600],[3600,1200,0]]";
    private const string Both = $$"""{"durations":{{Times}},"distances":[[0,4e4,5000],[7000,0,4e4],[4e4,6000,0]]}""";
    private const string OnRoads = Ring + "travel: { matrix: table }";

    private static readonly string[] Round = ["start", "visit b 08:10", "visit a 08:30", "end 09:00"];

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(Both)]
    [InlineData(Times)]
    [InlineData($$"""{ "matrices": { "bike": { "durations": [[0,1,1],[1,0,1],[1,1,0]] }, "car": {{Both}} } }""")]
    [InlineData("""
        { "code": "Ok", "durations": [
            [ 0, 1200.0, null ], [ 3600, 0, 1800 ],
            [ 600, 3600, 0 ]
          ],
          "sources": [{ "location": [11.5701, 48.15], "distance": 7.4 }, { "location": [11.55, 48.16], "name": "[x]" },
                      { "location": [11.55, 48.155], "distance": 556 }] }
        """)]
    [InlineData("0,3600,600\n1800,0,3600\n3600,1200,0")]
    [InlineData(",0,1,2\n0,0,3600,600\n1,1800,0,3600\n2,3600,1200,0\n")]
    [InlineData("Monday;;;\r\n\r\nmin;b;\"a\";hub\r\nb;0;20,0;60\r\n\"a\";60;;30\r\nhub;10;60;0\r\n;;;\r\n")]
    [InlineData("from,to,duration_min\nhub,b,10\nb,a,20\na,hub,30\nb,hub,60\nhub,a,60\n")]
    [InlineData("InputID,TargetID,Minutes\n0,b,10\nb,a,20\na,0,30\nb,0,60\n0,a,60\n")]
    [InlineData("Von;Nach;Fahrzeit\nhub;b;0:10\nb;a;0:20:00\na;hub;0:30\nb;hub;1:00\nhub;a;1:00\n")]
    public void A_matrix_gives_the_same_day_in_every_form(string table)
    {
        Save("table", table);

        Run(OnRoads);

        Sheet("what order arrival").ShouldBe(Round);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("contract-net")]
    [InlineData("large-neighbourhood-search")]
    public void A_stored_run_is_read_and_repeated_without_its_matrix(string strategy)
    {
        File.WriteAllText(PathOf("table"), Both, Encoding.Unicode);
        Run(Ring, "--strategy", strategy, "--matrix", PathOf("table"));
        File.Delete(PathOf("table"));

        Do("replay", "last", "--verify");
        Do("fork", "last", "--at", "8h15min", "--set", "description=again");

        Sheet("arrival leg_km").ShouldBe(["0.0", "08:10 5.0", "08:30 6.0", "09:00 7.0"]);
    }

    [Fact]
    public void Row_numbers_that_could_be_names_are_pointed_out_and_zeros_are_not()
    {
        Save("table", ",0,1,2\n0,0,0,0\n1,0,0,0\n2,0,0,0");

        Run(OnRoads.Replace("name: a", "name: '2'", StringComparison.Ordinal)
            .Replace("name: b", "name: '1'", StringComparison.Ordinal));

        Said.ShouldContain("to match by name, write hub for 0");
        Said.ShouldNotContain("too short");
    }

    /// <summary>From 8:20 to 8:50 at half the speed: the second half of 20 minutes takes 20, and of the last 30
    /// minutes, 5 take 10.</summary>
    [Theory]
    [InlineData("factor: 0.5")]
    [InlineData("matrix: rush")]
    public void A_trip_into_the_rush_hour_goes_on_at_its_speed(string rush)
    {
        Save("table", Both);
        Save("rush", "[[0,7200,1200],[3600,0,7200],[7200,2400,0]]");

        Run(Ring + $"travel: {{ matrix: table, hours: [{{ during: 08:20-08:50, {rush} }}] }}");

        Sheet("arrival").ShouldBe(["", "08:10", "08:40", "09:15"]);
    }

    /// <summary>Of 60 km, 30 take the hour from 8:00, and the others half an hour before.</summary>
    [Fact]
    public void A_van_leaves_earlier_because_it_knows_of_the_rush_hour()
    {
        Run("""
            depots: { hub: [0km, 0km] }
            vehicles: [{ name: van, depot: hub, speed: 60km/h }]
            requests: [{ name: a, delivery: { at: [60km, 0km], window: 09:00-09:00 } }]
            travel: { hours: [{ during: 08:00-09:00, factor: 0.5 }] }
            """);

        Sheet("arrival departure late_min").ShouldBe(["07:30", "09:00 09:00 0.0", "10:00"]);
    }

    [Fact]
    public void A_centrally_planned_day_is_the_same_if_it_is_restored_after_every_window()
    {
        Simulation day = SomeTown.Load(
            Head.Replace("effort:", "strategy: large-neighbourhood-search, effort:", StringComparison.Ordinal)
            + Ring + "travel: { hours: [{ during: 08:00-09:00, factor: 0.5 }] }");

        SnapshotLaws.ShouldBeSame(Snapshots.Run(day, every: 1, 1), SequentialHost.Run(day));
    }

    [Fact]
    public void A_vehicle_drives_by_its_profile_and_its_speed_factor()
    {
        Save("table", """{"car":{"durations":[[0,1,1],[1,0,1],[1,1,0]]},"bike":""" + Both + "}");

        Run(OnRoads, "--set", "vehicles[0].profile=bike", "--set", "vehicles[0].speedFactor=0.5");

        Sheet("arrival").ShouldBe(["", "08:20", "09:00", "10:00"]);
    }

    [Fact]
    public void A_place_to_which_no_road_leads_stays_undone()
    {
        Save("table", "[[0,null,600],[null,0,null],[600,null,0]]");

        Run(OnRoads);

        Sheet("what order").ShouldBe(["start", "visit b", "end", "not done a"]);
    }

    [Theory]
    [InlineData(",hub,b\nhub,0,600\nb,600,0", "table has no row for a")]
    [InlineData("0,3,4\n3,0,5\n4,5,0", "--set travel.timeUnit=1min")]
    [InlineData("0,1400,1900\n1400,0,2300\n1900,2300,0", "longer than on foot")]
    [InlineData("from,to,min\nyard,a,5\nyard,b,5\na,b,5", "the only spare row, yard, is taken for hub")]
    [InlineData(Times, "table has no distances")]
    [InlineData(Times, "they are taken in the order depots, stops")]
    public void Assumptions_about_a_matrix_are_reported_as_notes(string table, string note)
    {
        Save("table", table);

        Do("validate", Save("day.yaml", Head + OnRoads));

        Said.ShouldContain(note);
    }

    [Theory]
    [InlineData("[[0,1],[1,0]]", "whose 2 rows are not the 3 places")]
    [InlineData("[[0,1,1],[1,0],[1,1,0]]", "3 rows, and 2 numbers in row 2")]
    [InlineData("[[0,1,1],[1,0,", "breaks off in row 2")]
    [InlineData("0,1,1\n1,0,-4\n1,1,0", "'-4' as number 3 of row 2")]
    [InlineData(",hub,a,b\nhub,0,1,1\nb,1,0,1\na,1,1,0", "in another order")]
    [InlineData("from,to,time\nhub,a,1\nhub,b,1", "no value between places 2 and 3")]
    [InlineData("""{"code":"TooBig","message":"Too many"}""", "the error 'Too many' of a server")]
    public void A_wrong_matrix_is_refused_with_its_cause(string table, string cause)
    {
        Save("table", table);

        Try("validate", Save("day.yaml", Head + OnRoads)).ShouldBe(ExitCode.Usage);

        Said.ShouldContain(cause);
    }

    [Fact]
    public void A_run_made_before_its_matrix_was_there_is_repeated_without_it()
    {
        Run(Ring + "matrix: table");
        Said.ShouldContain("table is not there: all travel times are estimated");
        Save("table", Both);

        Do("replay", "last", "--verify");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_run_whose_large_matrix_has_changed_is_read_but_not_repeated()
    {
        Save("table", Large(",5"));
        Run(OnRoads);
        Said.ShouldContain("too large to be stored");
        Do("replay", "last", "--verify");
        Do("runs", "copy", "last", "--to", Path.Combine(_folder, "copy.db"));
        Said.ShouldContain("the copy lacks a file");

        Save("table", Large(",6"));

        Sheet("arrival").ShouldBe(["", "08:05", "08:10", "08:15"]);
        Try("replay", "last", "--verify").ShouldNotBe(ExitCode.Done);
        Said.ShouldContain("is gone or has changed");
    }

    /// <summary>The folder of the next day has taken the old name, and has another matrix.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_run_with_a_large_matrix_verifies_and_forks_after_its_folder_is_renamed()
    {
        Directory.CreateDirectory(PathOf("today"));
        Save("today/table", Large(",5"));
        Call(Shipped.Catalog, "run", Save("today/day.yaml", Head + OnRoads), "--store", PathOf("today/runs.db"))
            .ShouldBe(ExitCode.Done, Said);

        Directory.Move(PathOf("today"), PathOf("monday"));
        Directory.CreateDirectory(PathOf("today"));
        Save("today/table", Both);

        string[] store = ["--store", PathOf("monday/runs.db")];
        Call(Shipped.Catalog, ["replay", "last", "--verify", .. store]).ShouldBe(ExitCode.Done, Said);
        Call(Shipped.Catalog, ["fork", "last", "--at", "08:01", "--set", "network.loss=1%", .. store])
            .ShouldBe(ExitCode.Done, Said);
    }

    /// <summary>A matrix that is too large to be stored, with the same cell everywhere.</summary>
    private static string Large(string cell)
    {
        string[] names = ["hub", "a", "b", .. Enumerable.Range(0, 2900).Select(n => $"p{n}")];
        return $"min,{string.Join(',', names)}\n"
            + string.Join(string.Concat(Enumerable.Repeat(cell, names.Length)) + "\n", [.. names, ""]);
    }
}
