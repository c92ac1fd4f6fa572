using Shouldly;
using TaskSwarm.App;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics.Import;

/// <summary>What a cell says is either in the scenario, or refused.</summary>
public sealed class OrderTableTests : DispatcherTest
{
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("name", "Café Müller", "name: a, delivery: { at: { lat: 48.1, lon: 11.5 }, address: \"Café Müller\"")]
    [InlineData("Breite", "30", "lat: 48.1,")]
    [InlineData("latest", "2:30 PM", "window: 00:00-14:30")]
    [InlineData("window", "8-12 & 14.30-18 Uhr", "windows: [08:00-12:00, 14:30-18:00]")]
    [InlineData("service", "00:05:00", "service: 300s")]
    [InlineData("weight_lb", "100", "kg: 45.359237")]
    [InlineData("priority", "Express", "priority: express")]
    [InlineData("date;window", "13/03/26;22:00-02:00", "[\"2026-03-13 22:00\", \"2026-03-14 02:00\"]")]
    [InlineData("pickup_lat;pickup_lon", "48,200;11,600", "pickup: { at: { lat: 48.2, lon: 11.6 } }")]
    [InlineData("kg", "1\u00A0200", "kg: 1200")]
    [InlineData("kg", "1'200", "kg: 1200")]
    [InlineData("quantity_kg", "250", "{ kg: 250 }")]
    [InlineData("quantity", "1,5 t", "{ kg: 1500 }")]
    [InlineData("weight;weight_unit", "500;g", "{ kg: 0.5 }")]
    [InlineData("weight;Gewicht in kg", "1;2", "{ kg: 2 }")]
    [InlineData("type", "truck", "a, delivery:")]
    [InlineData("type", "Customer return", "a, pickup:")]
    [InlineData("service (hrs)", "2", "service: 2h")]
    [InlineData("service", "1h 30min", "service: \"1h30min\"")]
    [InlineData("window", "9-5pm", "window: 09:00-17:00")]
    [InlineData("window", "2-4 pm", "window: 14:00-16:00")]
    [InlineData("window", "11:00-01:00", "window: 11:00-01:00")]
    [InlineData("window", "after 14:00", "window: 14:00-24:00")]
    [InlineData("window", "(480, 720)", "window: 08:00-12:00")]
    [InlineData("opening_hours", "8.30-12", "window: 08:30-12:00")]
    [InlineData("from;to", "830;2400", "window: 08:30-24:00")]
    [InlineData("from;to", "0.25;0.50", "window: 06:00-12:00")]
    [InlineData("ready_min;due_min", "60;3000", "duration: 62h")]
    [InlineData("from;to", "2026-03-02 20:00;2026-03-03 00:00", "\"2026-03-03 00:00:00\"")]
    [InlineData("pickup", "11°30'E 48°06'36\"N", "pickup: { at: { lat: 48.11, lon: 11.5 } }")]
    [InlineData("pickup", "POINT (11.6 48.2)", "pickup: { at: { lat: 48.2, lon: 11.6 } }")]
    [InlineData("remark", "1,2,3,4,5,6,7,8,9", "name: a,")]
    public void A_cell_of_an_order_is_read(string columns, string cells, string written)
    {
        Import((columns, cells), ("max_kg", "2000")).ShouldBe(ExitCode.Done, Said);

        File.ReadAllText(PathOf("day.yaml")).ShouldContain(written);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("break", "12:00-12:45", "{ window: 12:00-12:00, duration: 45min }")]
    [InlineData("break", "9:00-10:00 15 min, 12:00-13:00 (30 Min.)", "15min }, { window: 12:00-13:00, duration: 30min")]
    [InlineData("shift_start;shift_end", "7:30;16:00", "shift: 07:30-16:00")]
    [InlineData("range_km;charge_time_h", "200;4", "chargeTime: 4h")]
    [InlineData("start_lat;start_lon", "48.3;11.3", "depot: { lat: 48.3, lon: 11.3 }")]
    [InlineData("max_kg;max_parcels", ";9", "{ parcels: 9, kg: 1000000000 }")]
    [InlineData("max_kmh;max_kg", "80;1200", "{ kg: 1200 }")]
    [InlineData("Start;Länge;Breite", "48,15 11,55;5,93;2,02", "depot: { lat: 48.15, lon: 11.55 }")]
    [InlineData("start;end", "7:30;16:00", "shift: 07:30-16:00")]
    [InlineData("max_duty", "9", "maxDuty: 9h")]
    [InlineData("max_duty", "540", "maxDuty: 540min")]
    [InlineData("break", "23:45-00:15", "{ window: 23:45-23:45, duration: 30min }")]
    [InlineData("depot;depot_lat;depot_lon", "North;48.2;11.5", "North: { lat: 48.2, lon: 11.5 }")]
    public void A_cell_of_a_vehicle_is_read(string columns, string cells, string written)
    {
        Import(("kg", "1"), (columns, cells)).ShouldBe(ExitCode.Done, Said);

        File.ReadAllText(PathOf("day.yaml")).ShouldContain(written);
    }

    [Theory]
    [InlineData("window", "9-x", "12:00-12:30", "orders.csv:2:1: window: found '9-x'")]
    [InlineData("date", "02/03/2026", "12:00-12:30", "day and month cannot be confused")]
    [InlineData("kg", "2;5", "12:00-12:30", "orders.csv:2:1: row: found 5 cells")]
    [InlineData("kg", "1;a;48;11\n2", "12:00-12:30", "row 2 has the same")]
    [InlineData("kg", "1", "at noon", "vehicles.csv:2:1: break: found 'at noon'")]
    [InlineData("depot", "mars", "12:00-12:30", "orders.csv:2:1: requests[0].depot: found \"mars\"")]
    [InlineData("weight", "5 mi", "", "found '5 mi'; expected a mass")]
    [InlineData("from;to", "9;5", "", "expected a time after 09:00")]
    [InlineData("latest", "08:00:00Z", "", "expected a time such as 08:30")]
    public void A_doubtful_cell_is_refused(string columns, string cells, string rest, string message)
    {
        Import((columns, cells), ("break", rest)).ShouldBe(ExitCode.Usage);

        Said.ShouldContain(message);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_scenario_in_JSON_is_not_taken_for_a_table()
    {
        Do("run", Save("day.json", """
            { "taskswarm": 1, "kind": "logistics", "name": "day", "duration": "1h", "depots": { "hub": [0, 0] },
              "vehicles": [{ "name": "van", "depot": "hub", "speed": "60km/h" }], "reauction": { "enabled": false },
              "requests": [{ "name": "a", "delivery": { "at": [100, 0] } }] }
            """));

        _out.ToString().ShouldContain("1 of 1 done");
    }

    [Fact]
    public void Any_list_can_be_a_table_with_chosen_columns_and_lists_in_cells()
    {
        Save("jams.csv", "When;How slow;vehicles\n08:00-12:00;0,5;[van]\n");

        Run("""
            depots: { hub: [0km, 0km] }
            vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-18:00 }]
            requests: [{ name: a, delivery: { at: [10km, 0km] } }]
            traffic: { table: jams.csv, columns: { during: When, factor: How slow } }
            """);

        Sheet("arrival").ShouldBe(["", "08:20", "08:40"]);
    }

    private int Import((string Columns, string Cells) order, (string Columns, string Cells) vehicle) => Try(
        "import", Save("orders.csv", $"{order.Columns};OrderID;lat;lon\n{order.Cells};a;48.1;11.5\n"),
        "--vehicles", Save("vehicles.csv", $"vehicle;{vehicle.Columns}\nvan;{vehicle.Cells}\n"),
        "--out", PathOf("day.yaml"));
}
