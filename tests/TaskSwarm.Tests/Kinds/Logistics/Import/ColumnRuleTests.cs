using System.Text;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Logistics.Import;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Scenarios.Import.Inference;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics.Import;

/// <summary>What each rule makes of a table, and what the user is then told.</summary>
public sealed class ColumnRuleTests : ImportCommandTest
{
    private const string Van = "vehicle,lat,lon,max_kg\nvan,48.1,11.5,2000";

    [Theory]
    [InlineData("lat,lon,Weight\n48.1,11.5,5", "Weight", "kg", "WholeTitle")]
    [InlineData("lat,lon,Parcel weight\n48.1,11.5,5", "Parcel weight", "kg", "TitleWithFillers")]
    [InlineData("lat,lon,Size\n48.1,11.5,5", "Size", "units", "VagueTitle")]
    [InlineData("lat,lon,Due By\n48.1,11.5,09:00", "Due By", "to", "TitleWords")]
    [InlineData("Name,Id,SKU,lat,lon\nA,7,x,48.1,11.5\nA,,y,,", "Name", "name", "Neighbours")]
    [InlineData("aaa,bbb\n48.1234,11.5678", "bbb", "lon", "Cells")]
    [InlineData("aaa,bbb,ccc,ddd\n48.1234,11.5678,08:00,09:00", "ddd", "to", "Cells")]
    [InlineData("aaa,bbb,ccc\n48.1234,11.5678,5 kg", "ccc", "kg", "Cells")]
    [InlineData("aaa,bbb,ccc\nA1,48.1234,11.5678", "aaa", "name", "Ids")]
    [InlineData("aaa,bbb,ccc\n48.1234,11.5678,5", "ccc", "kg", "BareNumbers")]
    public void A_column_gets_its_field_by_the_strongest_evidence(
        string text, string title, string key, string evidence)
    {
        Candidate taken = Resolve(text).Columns.Single(column => column.Title == title).Candidate;

        (taken.Key, $"{taken.Evidence}").ShouldBe((key, evidence));
    }

    [Fact]
    public void Guesses_that_are_equally_good_cancel_each_other_out() =>
        Resolve("aaa,bbb,ccc,ddd\n48.1234,11.5678,5,7")["kg"].ShouldBeNull();

    [Theory]
    [InlineData("Job", "DEL", "PU", false)]
    [InlineData("Work", "DO", "P/U", false)]
    [InlineData("Notes", "Drop-off", "Pick up", false)]
    [InlineData("Status", "Lieferung", "Abholung", false)]
    [InlineData("Service", "delivery", "collection", false)]
    [InlineData("Is pickup", "no", "yes", false)]
    [InlineData("is_return", "0", "1", false)]
    [InlineData("Ist Abholung?", "", "x", false)]
    [InlineData("Pickup", "FALSE", "TRUE", true)]
    [InlineData("Stop code", "D", "P", true)]
    [InlineData("Activity", "", "pickup", true)]
    [InlineData("Shipping method", "Delivery", "Pickup", true)]
    public void A_column_that_says_pickup_counts_under_any_title(string title, string to, string from, bool isAssumed)
    {
        Import($"order,lat,lon,kg,{title}\nA,48.1,11.6,1,{to}\nB,48.2,11.5,1,{from}\nC,48.3,11.5,1,{to}", Van);

        File.ReadLines(PathOf("day.yaml")).Where(line => line.Contains("pickup: ", StringComparison.Ordinal))
            .ShouldHaveSingleItem().ShouldContain("48.2");
        Said.Contains("warning", StringComparison.Ordinal).ShouldBe(isAssumed, Said);
    }

    [Theory]
    [InlineData("Type,Work\n48.1,11.5,frozen,DO\n48.2,11.5,dry,PU", "Work")]
    [InlineData("Work,Type\n48.1,11.5,DO,return\n48.2,11.5,PU,delivery", "Type")]
    [InlineData("Freight\n48.1,11.5,Collect\n48.2,11.5,Prepaid", null)]
    [InlineData("Zone\n48.1,11.5,P\n48.2,11.5,D\n48.3,11.5,E", null)]
    public void The_type_is_the_likeliest_column_that_has_its_words(string columns, string? title) =>
        (Resolve("lat,lon," + columns)["type"]?.Title).ShouldBe(title);

    [Fact]
    public void An_unknown_word_beside_that_of_a_field_is_named()
    {
        Import("order,lat,lon,Activity\nA,48.1,11.5,DEL\nB,48.2,11.5,RTN\nC,48.3,11.5,DEL", Van);

        Said.ShouldContain("Activity: its marks, such as 'DEL', are ignored; --column type=");
    }

    [Fact]
    public void A_trace_is_not_taken_for_orders()
    {
        Try("run", Save("calls.jsonl", """{ "timestamp": 0, "input_length": 9, "output_length": 1 }"""));

        Said.Trim().Split('\n').ShouldHaveSingleItem().ShouldContain("found a trace of requests");
    }

    [Theory]
    [InlineData("Restaurant\n48.1,11.5,Luigi\n48.2,11.5,Saigon\n48.3,11.5,Luigi", "")]
    [InlineData("Balance left\n48.1,11.5,-5\n48.2,11.5,-7", "")]
    [InlineData("Lieferzeit bis\n48.1,11.5,12.30\n48.2,11.5,9.45", "to")]
    [InlineData("Collect after\n48.1,11.5,09:10", "pickup.from pickup.to")]
    [InlineData("Visit length\n48.1,11.5,00:45", "from to service")]
    [InlineData("Shop latitude\n48.1,11.5,48.2", "pickup.lat")]
    public void A_suggestion_has_evidence_and_fits_the_cells(string column, string offered) =>
        string.Join(' ', Resolve("lat,lon," + column).Suggestions.OffersAt(2).Select(offer => offer.Key))
            .ShouldBe(offered);

    [Theory]
    [InlineData("lat,lon,id,slot_start\n48.1,11.5,a,2027-03-15 09:00:00")]
    [InlineData("lat,lon,window,hard_window\n48.1,11.5,08:00-12:00,True")]
    public void No_translation_is_offered_for_timestamps_or_into_a_field_that_is_read(string table) =>
        Resolve(table).Suggestions.OffersAt(3).Select(offer => offer.Key).ShouldNotContain("window");

    [Fact]
    public void A_table_without_pickups_is_not_offered_their_window_for_any_period() =>
        Resolve("lat,lon,window,Afternoon\n48.1,11.5,08:00-12:00,15:00-18:00").Suggestions.OffersAt(3)
            .Select(offer => offer.Key).ShouldBe(["window"]);

    [Fact]
    public void Two_words_that_are_offered_as_skills_may_be_translated_to_marks()
    {
        TryImport("lat,lon,Hayon\n48.1,11.5,Oui\n48.2,11.5,Non\n48.3,11.5,Oui", "vehicle,lat,lon,Hayon\nv,48,11,Oui");

        Said.ShouldContain("if 'Oui' and 'Non' are skills, or :CELL=yes:CELL=no translates them");
    }

    [Fact]
    public void A_rate_per_hour_is_not_offered_as_a_price_of_kilometres() =>
        Resolve("vehicle,Overtime rate per hour\nvan,30", OrderAndVehicleColumns.Vehicles).Suggestions.OffersAt(1)
            .Select(offer => offer.Key).ShouldBe(["costPerHour"]);

    [Fact]
    public void A_title_with_lat_is_not_offered_as_the_longitude()
    {
        TryImport("giao_lat,lay_lat,giao_lon,lay_lon\n10.7712,10.7812,106.6912,106.7012", Van);

        Said.ShouldContain("as in --column lat=giao_lat");
        Said.ShouldContain("as in --column lon=giao_lon");
    }

    [Theory]
    [InlineData("pickup_lat,pickup_lon,ready_time\n48.1,11.5,48.2,11.6,18:30", true)]
    [InlineData("pickup_lat,pickup_lon,pickup_from,ready_time\n48.1,11.5,48.2,11.6,18:00,18:30", false)]
    [InlineData("ready_time\n48.1,11.5,18:30", false)]
    public void A_time_that_could_be_that_of_the_pickup_is_an_assumption(string columns, bool isAssumed)
    {
        Import("lat,lon," + columns, Van);

        Said.Contains("--column pickup.from=ready_time", StringComparison.Ordinal).ShouldBe(isAssumed);
    }

    [Fact]
    public void The_draft_marks_a_known_column_that_blocks_so_that_one_edit_is_enough()
    {
        const string Orders = "order;lat;lon;Lbs;date\nA;48;11;1,200;02/03/2026\nB;48;12;350;02/03/2026";
        string mapping = PathOf("m.yaml");
        TryImport(Orders, Van, "--mapping", mapping).ShouldBe(ExitCode.Usage);
        string draft = File.ReadAllText(mapping);
        draft.ShouldContain("write decimal-point (reads it as 1200) or decimal-comma");
        TryImport(Orders, Van, "--mapping", mapping).ShouldBe(ExitCode.Usage);

        File.WriteAllText(mapping, draft.Replace("lbs:todo", "lbs:decimal-point", StringComparison.Ordinal)
            .Replace("date:todo", "date:day-first", StringComparison.Ordinal));

        TryImport(Orders, Van, "--mapping", mapping).ShouldBe(ExitCode.Done, Said);
        File.ReadAllText(PathOf("day.yaml")).ShouldContain("kg: 544.3");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(3, "and 2 more; list them with")]
    [InlineData(5, "5 assumptions could change", "--all")]
    public void A_run_prints_three_assumptions_once_and_counts_the_others(int shown, string rest, params string[] more)
    {
        string orders = Save("o.csv", "order,lat,lon,kg,notes,name,Aa,Bb,Cc,Dd,Ee\nA,48.1,11.6,5,x,y,2,3,4,5,6");

        Try(["run", orders, "--vehicles", Save("v.csv", Van), "--effort", "0.01", .. more]).ShouldBe(ExitCode.Done);

        string printed = Said + _out;
        (printed.Split("are ignored").Length - 1).ShouldBe(shown, printed);
        printed.ShouldContain(rest);
    }

    private static ResolvedTable Resolve(string text, TableLayout? layout = null)
    {
        var choices = new TableChoices();
        TextTable table = choices.Mappings.Begin("orders", "o.csv").Open(Encoding.UTF8.GetBytes(text), [])!;
        return new TableReading(table, layout ?? OrderAndVehicleColumns.Orders, choices).Resolved;
    }
}
