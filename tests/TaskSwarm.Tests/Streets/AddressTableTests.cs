using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Scenarios.Import;
using Xunit;

namespace TaskSwarm.Tests.Streets;

public sealed class AddressTableTests : StreetTest
{
    private const string Van = "vehicle,lat,lon|van,0,10";

    public AddressTableTests() => TwoTowns().Save(Map);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("order,address|a,\"Hauptstraße 3, Ostdorf\"", 9.2)]
    [InlineData("order,street,house_number,city|a,Hauptstraße,3,Ostdorf|Total,,,", 9.2)]
    [InlineData("Kunde;Straße;Nr;PLZ|a;Hauptstr.;1;2222|b;Hauptstr.;1;2222", 9.1)]
    [InlineData("order,street,hausnr,zusatz|a,Mühlenstraße,12,a", 0.16)]
    [InlineData("order,Address Line 1,Address Line 2|a,Flat 12,22 Mühlenstraße", 0.3)]
    [InlineData("Straße;Hausnr.;Ort;Lieferstraße;Lieferhausnr.|Hauptstr.;1;Ostdorf;Mühlenstr.;22", 0.3)]
    [InlineData("street,house_number,city,shipping_address|Hauptstraße,1,Ostdorf,Mühlenstraße 22", 0.3)]
    [InlineData("order,address,lat,lon|a,Nowhere 1,0,10.0089832", 1.0)]
    [InlineData("order,address,lat,lon|a,Mühlenstraße 22,0,0|b,Mühlenstraße 22,,", 0.3)]
    [InlineData("order,pickup_address,delivery_address|a,Mühlenstraße 22,Mühlenstraße 12", 0.3)]
    public void Orders_are_driven_to_their_addresses_unless_they_have_degrees(string orders, double km)
    {
        Plan(orders, Van).ShouldBe(ExitCode.Done, Said);

        FirstLeg().ShouldBe(km, 0.002);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("vehicle,depot|van,Mühlenstraße 12", "")]
    [InlineData("vehicle,start_address,start_city|van,Mühlenstraße 12,Westdorf", "")]
    [InlineData("vehicle,start,address|van,\"0.0, 10.001078\",Hauptstraße 3", "")]
    [InlineData("vehicle|van", "Mühlenstraße 12, Westdorf")]
    public void A_depot_may_be_an_address_unless_it_has_degrees(string vehicles, string depot)
    {
        Plan("order,address|a,Mühlenstraße 22", vehicles, depot == "" ? [] : ["--depot", depot]).ShouldBe(0, Said);

        FirstLeg().ShouldBe(0.18, 0.002);
    }

    [Fact]
    public void The_chosen_street_brings_the_other_parts_of_its_own_address()
    {
        const string Orders =
            "Straße;Hausnr.;Ort;Lieferstraße;Lieferhausnr.;Lieferort|Hauptstr.;1;Ostdorf;Feldweg;3;Westdorf";

        Plan(Orders, Van, "--column", "address=Straße").ShouldBe(ExitCode.Done, Said);

        Sheet("address")[1].ShouldBe("Hauptstr. 1, Ostdorf");
    }

    [Fact]
    public void Beside_orders_in_degrees_the_plain_address_of_a_vehicle_does_not_move_the_depot()
    {
        Plan("order,lat,lon|depot,0,10|a,0,10.0089832", "vehicle,address|van,Far Lane 3").ShouldBe(ExitCode.Done, Said);

        FirstLeg().ShouldBe(1, 0.002);
    }

    [Fact]
    public void The_report_counts_exact_finds_and_names_each_guess()
    {
        Plan("order,address|a,Mühlenstraße 12|b,Mühlenstraße 32", Van).ShouldBe(ExitCode.Done, Said);

        Said.ShouldContain("orders.csv: 2 addresses: 1 found exactly, 1 guessed");
        Said.ShouldContain("address, row 3: 'Mühlenstraße 32' is taken for Mühlenstraße 30, Westdorf");
    }

    [Fact]
    public void Rows_without_one_place_stop_the_plan_unless_they_are_to_be_skipped()
    {
        const string Orders = "order,address|a,Hauptstraße 1|b,Müllerstraße 12|c,Mühlenstraße 12";

        Plan(Orders, Van).ShouldBe(ExitCode.Usage);
        Said.ShouldMatch("csv:2:.*'Hauptstraße 1, 2222 Ostdorf'.* address=address:skip\n.*csv:3:.*Mühlenstraße");

        Plan(Orders, Van, "--column", "address=address:skip").ShouldBe(ExitCode.Done, Said);
        Said.ShouldContain("row 3: the row is skipped, since 'Müllerstraße 12' is not found");
        Sheet("order").ShouldBe(["", "c", ""]);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Addresses_without_a_map_ask_for_one()
    {
        Try("run", Csv("orders.csv", "order,address|a,Feldweg 1"), "--vehicles", Csv("vans.csv", Van)).ShouldBe(2);

        Said.ShouldContain("to look up addresses, give a map: --streets");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_table_of_a_scenario_is_looked_up_in_its_map_and_the_run_needs_neither_again()
    {
        string orders = Csv("orders.csv", "order,address|a,Mühlenstraße 22");
        Run("""
            travel: { streets: map.osm.pbf }
            depots: { hub: { lat: 0, lon: 10 } }
            vehicles: [{ name: van, depot: hub }]
            requests: { table: orders.csv }
            """);
        File.Delete(orders);
        File.Delete(Map);

        FirstLeg().ShouldBe(0.3, 0.002);
        Do("replay", "last", "--verify");
    }

    [Fact]
    public void Located_places_are_written_beside_all_cells_and_can_be_corrected()
    {
        string orders = Csv("orders.csv", "order;address;kg;phone|a;Mühlenstraße 22;1,5;+41 5|b;Müllerstraße 1;2;");

        Call(Shipped.Catalog, "locate", orders, "--streets", Map, "--out", PathOf("found.csv")).ShouldBe(1, Said);

        string[] rows = File.ReadAllLines(PathOf("found.csv"));
        rows[0].ShouldBe("order;address;kg;phone;lat;lon;match;match_address;match_remark");
        rows[1].ShouldBe("a;Mühlenstraße 22;1,5;'+41 5;0,0001809;10,0026949;exact;Mühlenstraße 20-24, Westdorf;");
        rows[2].ShouldStartWith("b;Müllerstraße 1;2;;;;not found;;");
        Plan($"{rows[0]}|{rows[1]}|b;Müllerstraße 1;2;;0;10,0089832;;;", Van).ShouldBe(ExitCode.Done, Said);
        ColumnReader.NumberOf(Sheet("total_km")[^1])!.Value.ShouldBe(2, 0.002);
    }

    [Fact]
    public void A_located_table_keeps_its_house_numbers_and_a_corrected_address_is_located_anew()
    {
        string[] Locate(string rows)
        {
            string found = PathOf("found.csv");
            Call(Shipped.Catalog, "locate", Csv("a.csv", rows), "--streets", Map, "--out", found, "--force")
                .ShouldBe(ExitCode.Done);
            return File.ReadAllLines(found);
        }

        string[] first = Locate("Straße;Nr;Ort|Hauptstr.;1;Westdorf");
        string[] second = Locate($"{first[0]}|{first[1].Replace(";Westdorf;", ";Ostdorf;", StringComparison.Ordinal)}");

        Plan(string.Join('|', second), Van).ShouldBe(ExitCode.Done, Said);
        FirstLeg().ShouldBe(9.1, 0.002);
        Sheet("address")[1].ShouldBe("Hauptstr. 1, Ostdorf");
    }

    [Fact]
    public void A_weight_that_is_read_as_the_payload_says_how_to_make_it_the_gross_weight()
    {
        Plan("order,address|a,Mühlenstraße 12", "vehicle,lat,lon,tonnes|van,0,10,7.5").ShouldBe(ExitCode.Done, Said);

        Said.ShouldContain("--column vehicles.tonnes=tonnes reads it as the gross weight");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("order,Shipping Street,Billing Street|a,,Mühlenstraße 12", "the billing address is read")]
    [InlineData("order,address|a,\"9999 Fernhausen, Mühlenstraße 12\"", "'9999 Fernhausen' is not understood")]
    [InlineData("order,address,lat,lon|a,Mühlenstraße 12,0,10.02", "km from that house")]
    [InlineData("order,Sender Address,Recipient Address|a,Mühlenstraße 22,Mühlenstraße 12", "is fetched there")]
    public void A_place_that_may_be_another_is_an_assumption(string orders, string assumption)
    {
        Plan(orders, Van).ShouldBe(ExitCode.Done, Said);

        Said.ShouldContain(assumption);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void The_sheet_carries_the_other_columns_as_text_and_comes_back_as_a_plan()
    {
        const string Orders = "order,address,phone,status,tour|a,Mühlenstraße 12,0043 1,done,=1+1|b,Mühlenstraße 22,,,";
        const string Vans = "vehicle,lat,lon,driver,phone,shift|van,0,10,<Kim>,7,08:00-17:00";
        Plan(Orders, Vans).ShouldBe(ExitCode.Done, Said);

        Dictionary<string, string> stop = Sheet().Single(row => row["order"] == "a");
        stop.Where(cell => cell.Key != "assumptions").TakeLast(5).Select(cell => $"{cell.Key}={cell.Value}").ShouldBe(
            ["phone=0043 1", "status (note)=done", "tour (note)='=1+1", "driver=<Kim>", "phone (vehicle)=7"]);
        Export("day.html").ShouldMatch("driver: &lt;Kim&gt;(.|\n)*phone: 0043 1");
        Plan(Orders, Vans, "--from-plan", PathOf("routes.csv"), "--now", "07:00").ShouldBe(ExitCode.Done, Said);
        Said.ShouldContain("2 more taken over");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("170000", "'170000' has no unit, and is read as kilometres; --column vehicles.range=range:m")]
    [InlineData("10000", "'10000' has no unit, and is read as kilometres")]
    [InlineData("99999", "range: 99999 km")]
    [InlineData("170000 m", "range: 170 km")]
    public void A_range_that_may_be_metres_is_read_as_kilometres_with_a_warning(string range, string said)
    {
        Plan("Consignment No,lat,lon|0041,0,10.001", $"vehicle,lat,lon,range|van,0,10,{range}")
            .ShouldBe(ExitCode.Done, Said);

        Said.ShouldContain(said);
        Said.ShouldContain("name: \"0041\"");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("Consignment No", "A*1")]
    [InlineData("Tracking No", "(none)")]
    [InlineData("Waybill", "#B2")]
    [InlineData("Sendung", "https://parcels.example/track/00340434161094042557/00340434161094042558")]
    public void A_column_that_cannot_name_the_orders_stays_on_the_sheet_as_text(string title, string cell)
    {
        Plan($"{title},lat,lon|B2,0,10.001|{cell},0,10.002", Van).ShouldBe(ExitCode.Done, Said);

        Said.ShouldMatch($"warning: {title}, row 3: .* cannot name a row, so all are numbered");
        Sheet().Single(row => row["order"] == "order-2").Values.ShouldContain(cell);
    }

    [Fact]
    public void A_release_that_would_be_a_question_is_ignored_with_a_warning()
    {
        Plan("order,lat,lon,release|a,0,10.001,03/04/2026", Van).ShouldBe(ExitCode.Done, Said);

        Said.ShouldMatch("warning: release, row 2: .* is ignored; .*release:day-first");
    }

    [Theory]
    [InlineData("order,lat,lon,release|a,0,10.001,12", "12:00")]
    [InlineData("order,lat,lon,delivery date,release time|a,0,10.001,2026-03-16,11:45", "11:45")]
    public void A_release_that_may_be_a_number_or_of_another_day_gets_a_warning(string orders, string time)
    {
        Plan(orders, Van).ShouldBe(ExitCode.Done, Said);

        Said.ShouldContain($"\"{time}\"");
        Said.ShouldContain("is read as a time on the order's own day, and holds it back; --column");
    }

    [Fact]
    public void An_order_that_was_released_on_the_day_before_leaves_in_the_morning()
    {
        const string Orders =
            "order,lat,lon,Release Date,Release Time,Delivery Date|a,0,10.001,2026-03-15,17:45,2026-03-16";

        Plan(Orders, "vehicle,lat,lon,shift|van,0,10,08:00-17:00").ShouldBe(ExitCode.Done, Said);

        Sheet().Single(row => row["order"] == "a")["arrival"].ShouldContain("08:0");
    }

    private string Csv(string name, string rows) => Save(name, rows.Replace('|', '\n'));

    private int Plan(string orders, string vehicles, params string[] options) => Try(
    [
        "run", Csv("orders.csv", orders), "--vehicles", Csv("vans.csv", vehicles), "--streets", Map,
        "--host", "sequential", "--effort", "0.01", .. options,
    ]);
}
