using System.Text.RegularExpressions;
using Shouldly;
using TaskSwarm.App;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics.Import;

/// <summary>What is said about a table, and how the user answers.</summary>
public sealed partial class TableOptionTests : DispatcherTest
{
    private const string Order = "lat;lon;kg\n48.1;11.5;5";
    private const string Van = "vehicle;max_kg\nvan;2000";

    private string Day => File.ReadAllText(PathOf("day.yaml"));

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("lat;lon;Gross Wt;Net Wt\n48.1;11.5;6;5\n48.2;11.5;3;4", Van, "{ kg: 6 }")]
    [InlineData("lat;lon;kg;kg\n48.1;11.5;6;5\n48.2;11.5;3;4", Van, "{ kg: 6 }")]
    [InlineData("lat;lon;demand\n48.1;11.5;6", Van, "{ kg: 6 }")]
    [InlineData("lat;lon;service\n48.1;11.5;600", Van, "service: 600s")]
    [InlineData("lat;lon;from;to\n48.1;11.5;900;1200", Van, "09:00-12:00")]
    [InlineData("lat;lon;date\n48.1;11.5;02/03/2026", Van, "2026-03-02")]
    [InlineData("lat;lon;priority\n48.1;11.5;3", Van, "order-1, delivery")]
    [InlineData("id;lat;lon\na;48.1;11.5\na;48.2;11.5", Van, "order-2")]
    [InlineData("id;lat;lon\na;;\nO'Brien;48.2;11.5", Van, "requests:\n  - { name: \"O'Brien\"")]
    [InlineData("name;lat;lon\nShop [2];48.1;11.5", Van, "address: \"Shop [2]\"")]
    [InlineData("Enlem;Boylam\n39.911;32.862", Van, "at: { lat: 39.911, lon: 32.862 }")]
    [InlineData("lat;lon\n105.8;21.1", Van, "at: { lat: 21.1, lon: 105.8 }")]
    [InlineData("x;y\n11.512;48.123", Van, "at: { lat: 48.123, lon: 11.512 }")]
    [InlineData("id;location\na;[11.5, 48.1]", Van, "at: { lat: 48.1, lon: 11.5 }")]
    [InlineData("CUST NO.;XCOORD.;YCOORD.;DEMAND\n1;4;5;0\n2;1;1;3\n3;2;2;4", "capacity\n9", "depot: [4000, 5000]")]
    [InlineData(Order, "vehicle;Nutzlast (kg)\na;1.200\nb;950", "{ kg: 1200 }")]
    [InlineData(Order, "vehicle;speed\nvan;0", "speed: 40km/h")]
    [InlineData("lat;lon;kg\n48,123;11,512;1.125\n48.124;11.513;2,5\n48.125;11.514;2.5", Van, "{ kg: 1125 }")]
    [InlineData("lat;lon;weight_g\n48.1;11.5;1.125", Van, "{ kg: 1.125 }")]
    [InlineData("lat;lon;kg\n48,1;11,5;5", "vehicle;lat;lon;max_kg\nvan;48.1;11.5;1.125", "{ kg: 1125 }")]
    [InlineData("X;Y\n11.5;48.1", "vehicle;lat;lon\nvan;48.15;11.55", "at: { lat: 48.1, lon: 11.5 }")]
    [InlineData("lat;lon;from;to\n48.1;11.5;9;5", Van, "09:00-17:00")]
    public void The_first_suggested_column_option_resolves_an_ambiguity(string orders, string vehicles, string written)
    {
        Import(orders, vehicles).ShouldBe(ExitCode.Usage);
        string[] options =
        [
            .. from line in Said.Split('\n')
               where line.Contains("; expected", StringComparison.Ordinal)
               from value in Offered().Match(line).Groups[1].Captures
               from word in new[] { "--column", value.Value.Replace("'", "", StringComparison.Ordinal) }
               select word,
        ];

        Import(orders, vehicles, options).ShouldBe(ExitCode.Done, Said);

        Day.ShouldContain(written);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("X;Y\n48.1;11.5", "lat=X lon=Y", "at: { lat: 48.1, lon: 11.5 }")]
    [InlineData("X;Y\n11;48", "lon=X lat=Y", "at: { lat: 48, lon: 11 }")]
    [InlineData("X;Y\n11.512;48.123", "x=X:m y=Y:m", "at: [11.512, 48.123]")]
    [InlineData("lat;lon;from_x;from_y\n48;11;11.6;48.2", "pickup.lon=from_x pickup.lat=from_y", "{ lat: 48.2, lon")]
    [InlineData("lat;lon;service\n48.1;11.5;0.0125", "service=service:d", "service: 1080s")]
    [InlineData("lat;lon;service\n48.1;11.5;90000", "service=service:ms", "service: 90s")]
    [InlineData("lat;lon;from;to\n48.1;11.5;900;1200", "from= to=", "at: { lat: 48.1, lon: 11.5 } }")]
    [InlineData("lat;lon;demand\n48.1;11.5;6", "m3=demand", "load: { m3: 6 }")]
    public void A_question_offers_the_less_likely_answer_too(string orders, string answers, string written)
    {
        const string Vehicles = "vehicle;max_kg;max_m3\nvan;2000;9";
        Import(orders, Vehicles).ShouldBe(ExitCode.Usage);
        string[] columns = answers.Split(' ');
        columns.ShouldAllBe(column => Said.Contains("--column " + column, StringComparison.Ordinal), Said);

        Import(orders, Vehicles, [.. columns.SelectMany(column => new[] { "--column", column })])
            .ShouldBe(ExitCode.Done, Said);

        Day.ShouldContain(written);
    }

    [Theory]
    [InlineData("--column", "weight=Own: a:t", "{ kg: 1000 }")]
    [InlineData("--column", "priority=Own: a:1=high", "priority: high")]
    [InlineData("--column", "range=Own", "\"70km\"")]
    [InlineData("--depot", "-33.9,18.4", "North: { lat: -33.9, lon: 18.4 }")]
    [InlineData("--depot", "north=48,11", "North: { lat: 48, lon: 11 }")]
    public void Explicit_options_override_what_is_inferred_from_a_table(string option, string value, string written)
    {
        Import("lat;lon;kg;Own: a\n48.1;11.5;5;1", "depot;lat;lon;Own\nNorth;48.2;11.6;70", option, value)
            .ShouldBe(ExitCode.Done, Said);

        Day.ShouldContain(written);
    }

    [Theory]
    [InlineData("--column", "colour=kg", "found \"colour\"; expected one of name, lat")]
    [InlineData("--column", "weight=Wt", "found \"Wt\"; expected one of lat, lon, kg, vehicle, max_kg")]
    [InlineData("--column", "weight=kg:mi", "found \"mi\"; expected a unit of kg")]
    [InlineData("--column", "service=kg", "found the unit kg; expected a time")]
    [InlineData("--sheet", "Monday", "of no workbook")]
    [InlineData("--depot", "Munich", "expected a place")]
    [InlineData("--depot", "South=48,11", "expected one of depot")]
    public void An_option_that_fits_nothing_is_refused(string option, string value, string message)
    {
        Import(Order, Van, option, value).ShouldBe(ExitCode.Usage);

        Said.ShouldContain(message);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("Weight;UoM", "1,1;TO", "kg=Weight:TO=t", "{ kg: 1100 }")]
    [InlineData("window", "Mo-Fr 09:00-17:00", "window=window:Mo-Fr 09:00-17:00=09:00-17:00", "window: 09:00-17:00")]
    [InlineData("from;;service", "08:00;12:00;0:15", "to=#4", "window: 08:00-12:00")]
    [InlineData("Liftgate", "Y", "requires=Liftgate", "requires: [liftgate]")]
    [InlineData("From 1;To 1;From 2;To 2", "8:00;12:00;14:00;18:00", "type=", "[08:00-12:00, 14:00-18:00]")]
    [InlineData("service", "PT1H30M", "type=", "1h30m")]
    [InlineData("Status", "Cancelled", "type=", "Status, row 2: rows that say 'Cancelled' are planned too")]
    [InlineData("Open;Close", "00:00;00:00", "type=", "window: 00:00-24:00")]
    [InlineData("Due (UTC)", "2026-03-02 12:00", "type=", "2026-03-02 12:00:00+00:00")]
    [InlineData("Run Hrs/Pc", "2", "service=#3", "service: 2h")]
    [InlineData("pickup lat;pickup lon;pickup date;date", "48;11;2026-03-16;2026-03-17", "type=", "days: 2")]
    [InlineData("due", "46085,58333333", "type=", "2026-03-04 14:00:00")]
    [InlineData("Stop (mm:ss)", "5:30", "service=#3", "service: 330s")]
    [InlineData("window", "after 2", "type=", "row 2: 'after 2' is read as at night; for the afternoon, add pm")]
    [InlineData("Anlieferung ab;Anlieferung bis", "8:00;12:30", "type=", "window: 08:00-12:30")]
    public void Orders_are_read_as_offices_write_them(string titles, string cells, string column, string read)
    {
        Import($"lat;lon;{titles}\n48.1;11.5;{cells}", "vehicle;skills\nvan;liftgate/cooling", "--column", column)
            .ShouldBe(ExitCode.Done, Said);

        (Day + Said).ShouldContain(read);
    }

    [Theory]
    [InlineData("Start;Finish", "0700;1700", "shift: 07:00-17:00")]
    [InlineData("Shift", "7-12, 13-17", "shift: 07:00-17:00, breaks: [{ window: 12:00-12:00, duration: 60min }]")]
    [InlineData("Break after", "6h 30min", "breakAfter: { work: 6h, takes: 30min }")]
    [InlineData("Break after", "6h work, 4h driving, 45 min", "breakAfter: { work: 6h, driving: 4h, takes: 45min }")]
    [InlineData("Break Start;Break End", "12:00;12:45", "breaks: [{ window: 12:00-12:00, duration: 45min }]")]
    [InlineData("Cost per Mile", "3.218688", "costPerKm: 2 ")]
    public void Common_notations_in_vehicle_tables_are_read(string titles, string cells, string read)
    {
        Import(Order, $"vehicle;{titles}\nvan;{cells}").ShouldBe(ExitCode.Done, Said);

        Day.ShouldContain(read);
    }

    [Theory]
    [InlineData("Weight;UoM", "1,1;DZ", "kg=Weight", "found '1,1 DZ'; expected a known unit")]
    [InlineData("Weight (cwt)", "2", "kg=#3", "found the unit cwt; expected a mass")]
    [InlineData("kg", "2", "vehicles.costPerKm=Pence per mile", "costPerKm; say --column vehicles.costPerMile=")]
    [InlineData("Rate (pcs/hr)", "60", "service=#3", "found a rate")]
    public void A_strange_unit_is_not_taken_for_the_usual(string titles, string cells, string column, string message)
    {
        Import($"lat;lon;{titles}\n48.1;11.5;{cells}", "vehicle;Pence per mile\nvan;40", "--column", column)
            .ShouldBe(ExitCode.Usage);

        Said.ShouldContain(message);
    }

    [Theory]
    [InlineData("ct/km")]
    [InlineData("Kosten pro 100 km")]
    public void A_price_in_hundredths_is_converted(string title)
    {
        Import(Order, $"vehicle;{title}\nvan;85", "--column", "vehicles.costPerKm=#2").ShouldBe(ExitCode.Done, Said);

        Day.ShouldContain("costPerKm: 0.85");
    }

    [Theory]
    [InlineData("Unit Weight")]
    [InlineData("Weight per piece (kg)")]
    [InlineData("Stückgewicht")]
    public void A_quantity_beside_the_weight_of_a_piece_multiplies_it(string title)
    {
        Import($"lat;lon;Qty;{title}\n48.1;11.5;3;20", Van).ShouldBe(ExitCode.Done, Said);

        Day.ShouldContain("load: { kg: 60 }");
    }

    [Fact]
    public void Each_ticked_column_is_a_skill()
    {
        Import("lat;lon;Cool;Lift\n48.1;11.5;x;x", "vehicle;skills\nvan;cool,lift",
            "--column", "requires=Cool", "--column", "requires=Lift").ShouldBe(ExitCode.Done, Said);

        Day.ShouldContain("requires: [cool, lift]");
    }

    [Fact]
    public void The_small_hours_of_a_date_lie_in_the_night_shift_before()
    {
        Import("lat;lon;date;window\n48.1;11.5;2026-03-03;01:00-05:00", "vehicle;shift\nvan;22:00-06:00");

        Day.ShouldContain("start: \"2026-03-02\"");
    }

    [Fact]
    public void What_was_understood_and_what_was_not_is_said()
    {
        Do("validate", Save("orders.csv", """
            id,lat,lon,weight,type,remark
            ,,,g,,
            a,48.1,11.5,500,return,
            Total Garage,48.2,11.5,700,truck,ring
            Total,,,1200,,
            Exported on Monday
            """), "--vehicles", Save("vehicles.csv", Van));

        Said.ShouldStartWith("""
            orders.csv: 2 rows of orders
              id      name: a
              lat     lat (deg): 48.1
              lon     lon (deg): 11.5
              weight  kg (g): 0.5 kg
              type    type: pickup (1 without)
            orders.csv: left out the columns remark; route sheets show them as text
            orders.csv: skipped row 2: units
            orders.csv: skipped row 5: a total
            orders.csv: skipped row 6: a footer
            """);
        Said.ShouldContain(
            "type, row 4: rows that say 'truck' are taken for deliveries; --column type=type:truck=pickup");
    }

    [Fact]
    public void An_ambiguous_table_in_a_scenario_gets_a_hint_in_YAML_that_resolves_it()
    {
        WrittenDay.SaveWorkbook(
            PathOf("week.xlsx"), ("Mon", [["lat", "lon"], ["48.1", "11.5"]]),
            ("Tue", [["lat", "lon", "service"], ["48.1", "11.5", "600"]]));
        int Validate(string choice) => Try("validate", Save("day.yaml", Head + $$"""
            depots: { hub: { lat: 48.15, lon: 11.55 } }
            vehicles: [{ name: van, depot: hub, speed: 60km/h }]
            requests: { table: week.xlsx, {{choice}} }
            """));

        Validate("sheet: Tue").ShouldBe(ExitCode.Usage);
        Said.ShouldContain("say columns: { service: \"service:s\" }");
        Validate("sheet: Tue, columns: { service: \"service:s\" }").ShouldBe(ExitCode.Done, Said);
        Validate("sheet: Mon").ShouldBe(ExitCode.Done, Said);
    }

    private int Import(string orders, string vehicles, params string[] options) => Try(
    [
        "import", Save("orders.csv", orders), "--vehicles", Save("vehicles.csv", vehicles), .. options,
        "--out", PathOf("day.yaml"),
    ]);

    [GeneratedRegex(@"(?:--column ([\w.]+=(?:'[^']*'|[^\s;]*)) ?)+")]
    private static partial Regex Offered();
}
