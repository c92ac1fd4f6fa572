using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics.Import;

/// <summary>Tables without ids that change between two plans. By their windows, the bakery and the school are served
/// before ten, and the others after noon.</summary>
public sealed class NumberedOrderTests : DispatcherTest
{
    private const string Titles = "Invoice,Customer,lat,lon,weight_kg,window|";
    private const string Florist = "INV-701,Florist,51.40,12.30,40,14:00-15:00|";
    private const string Bakery = "INV-702,Bakery,51.36,12.34,50,08:00-09:00|";
    private const string Pharmacy = "INV-703,Pharmacy,51.33,12.40,60,12:00-13:00|";
    private const string School = "INV-704,School,51.35,12.36,70,08:00-09:00|";
    private const string Morning = Titles + Florist + Bakery + Pharmacy + School;
    private const string Noon = Titles + Bakery + Pharmacy + School;
    private const string Van = "vehicle,lat,lon,max_kg,shift|V1,51.38,12.30,900,08:00-17:00";
    private const string Strict = "--no-assumptions";

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(Noon, "INV-702 INV-704")]
    [InlineData(Titles + School + Pharmacy + Bakery + Florist, "INV-702 INV-704")]
    [InlineData(Titles + Florist + Pharmacy + School, "INV-704")]
    [InlineData(Titles + Florist + "INV-709,Bakery,51.36,12.34,50,08:00-12:00|" + Pharmacy + School, "INV-704")]
    [InlineData(Titles + "INV-702,Bakery,51.36,12.34,55,08:00-09:30|" + Pharmacy + School, "INV-702 INV-704")]
    [InlineData(Titles + "INV-702,Bakery,51.37,12.33,50,08:00-09:00|" + Pharmacy + School, "INV-702 INV-704")]
    public void An_invoice_tells_who_is_served_whatever_its_row(string noon, string served)
    {
        PlanMorning(Morning);

        PlanAgain(noon, Strict).ShouldBe(ExitCode.Done, Said);

        Served("Invoice").ShouldBe(served, Said);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("plan.xlsx")]
    [InlineData("plan.json")]
    [InlineData("last")]
    public void Every_form_of_a_plan_follows_its_orders(string plan)
    {
        PlanMorning(Morning);
        Export(plan == "last" ? "plan.csv" : plan);

        Plan(Noon, Van, "--from-plan", plan == "last" ? plan : PathOf(plan), "--now", "10:00", Strict)
            .ShouldBe(ExitCode.Done, Said);

        Served("address").ShouldBe("Bakery School", Said);
        Do("replay", "last", "--verify");
    }

    [Fact]
    public void A_sheet_that_a_spreadsheet_has_saved_follows_its_orders()
    {
        Save("plan.csv", """
            vehicle;what;order;arrival;departure;latitude;longitude;AWB
            V1;start;;;08:00:00;51,38;12,3;
            V1;delivery;order-2;08:07:00;12:00:00;51,361;12,341;1,23457E+17
            V1;delivery;order-1;12:10:00;12:10:00;51,401;12,301;1,23457E+17
            """);

        PlanAgain("AWB,lat,lon,kg|123456789012345672,51.36123,12.34123,5|123456789012345671,51.40123,12.30123,5")
            .ShouldBe(ExitCode.Done, Said);

        Served("AWB").ShouldBe("123456789012345672", Said);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("Bakery,51.36,12.34,55,08:00-09:00|", "changed cells are taken for corrections", "Bakery School")]
    [InlineData("Bakery Ltd,51.36,12.34,50,08:00-09:00|", "changed cells are taken for", "Bakery Ltd School")]
    [InlineData("Butcher,51.36,12.34,50,08:00-09:00|", "similar orders are taken for new ones", "School")]
    public void Without_an_invoice_a_change_to_a_served_order_is_an_assumption(string row, string said, string served)
    {
        const string Columns = "Customer,lat,lon,kg,window|";
        const string Others = "Pharmacy,51.33,12.40,60,12:00-13:00|School,51.35,12.36,70,08:00-09:00|";
        PlanMorning(Columns + Others + "Bakery,51.36,12.34,50,08:00-09:00");

        PlanAgain(Columns + row + Others, Strict).ShouldBe(ExitCode.Usage);
        PlanAgain(Columns + row + Others).ShouldBe(ExitCode.Done, Said);

        Said.ShouldContain(said);
        Served("address").ShouldBe(served, Said);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("5102", "5102,Mill,51.31,12.37,20,12:00-16:00", "5102 (Bakery) does not count for", "")]
    [InlineData("2", "2,Mill,51.31,12.37,20,12:00-16:00", "2 (Bakery) does not count for", "")]
    [InlineData("5102", "5102,Bakery,51.36,12.34,55,13:00-15:00", "5102 (Bakery) does not count for", "")]
    [InlineData("A100", "A-100,Bakery,51.36,12.34,50,08:00-09:00", "A100 (Bakery) counts for", "A-100")]
    [InlineData("7", "7,Mill,51.31,12.37,20,12:00-16:00|8,Bakery,51.36,12.34,50,08:00-09:00", "counts for", "8")]
    [InlineData("5102", "5102,Mill,51.36,12.34,5,08:00-09:00", "5102 (Bakery) does not count for", "")]
    [InlineData("5102", "5102,Bakery,51.37,12.33,55,08:00-09:00", "5102 (Bakery) does not count for", "")]
    [InlineData("5102", "5102,Bakery,51.37,12.33,50,08:00-09:00", null, "5102")]
    [InlineData("5102", "5102,Bakery,51.36,12.34,55,08:00-09:00", null, "5102")]
    [InlineData("512", "00512,Bakery,51.36,12.34,50,08:00-09:00", null, "00512")]
    public void The_cells_say_who_is_served_if_they_contradict_an_id(string id, string row, string? said, string served)
    {
        const string Others = "id,Customer,lat,lon,kg,window|1,Florist,51.40,12.30,40,14:00-15:00|";
        PlanMorning($"{Others}{id},Bakery,51.36,12.34,50,08:00-09:00");

        PlanAgain(Others + row, Strict).ShouldBe(said is null ? ExitCode.Done : ExitCode.Usage, Said);
        PlanAgain(Others + row).ShouldBe(ExitCode.Done, Said);

        Said.ShouldContain(said ?? "1 is done by now");
        Served("order").ShouldBe(served, Said);
        Sheet().Count(stop => stop["what"] == "delivery").ShouldBe(1 + row.Split('|').Length);
    }

    [Theory]
    [InlineData("2,Mill,51.31,12.37,20,12:00-16:00", "2 (Florist) does not count for")]
    [InlineData("B2,Florist,51.40,12.30,40,14:00-15:00", "2 (Florist) counts for")]
    public void A_load_aboard_stays_with_its_customer_if_an_id_is_reused_or_corrected(string row, string said)
    {
        const string Served = "id,Customer,lat,lon,kg,window|1,Bakery,51.36,12.34,50,08:00-09:00|";
        PlanMorning(Served + "2,Florist,51.40,12.30,40,14:00-15:00");

        PlanAgain(Served + row, Strict).ShouldBe(ExitCode.Usage, Said);

        Said.ShouldContain(said);
    }

    [Fact]
    public void A_served_order_that_differs_only_in_its_invoice_is_an_assumption()
    {
        PlanMorning(Morning);

        PlanAgain(Noon.Replace("INV-704", "INV-704A", StringComparison.Ordinal), Strict).ShouldBe(ExitCode.Usage);

        Said.ShouldContain("similar orders are taken for new ones");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("3.40434E+17", "51.40", "340434161094021251", "found by their places")]
    [InlineData("340434161094021000", "51.40", "340434161094021251", "found by their places")]
    [InlineData("3.40434E+17", "51.36", "", "these rows are skipped")]
    public void Ids_that_a_spreadsheet_has_rounded_in_the_plan_are_an_assumption(
        string id, string secondLatitude, string served, string said)
    {
        Save("plan.csv", $"""
            vehicle,what,order,arrival,departure,latitude,longitude
            V1,start,,,08:00,51.38,12.30
            V1,delivery,{id},08:07,12:00,51.36,12.34
            V1,delivery,{id},12:10,12:10,{secondLatitude},12.34
            """);
        string orders = $"Order No,lat,lon,kg|340434161094021268,{secondLatitude},12.34,5|"
            + "340434161094021251,51.36,12.34,5";

        PlanAgain(orders, Strict).ShouldBe(ExitCode.Usage, Said);
        PlanAgain(orders).ShouldBe(ExitCode.Done, Said);

        Said.ShouldContain(said);
        Served("order").ShouldBe(served, Said);
    }

    [Theory]
    [InlineData(1, ExitCode.Usage)]
    [InlineData(2, ExitCode.Done)]
    [InlineData(3, ExitCode.Done)]
    public void Twins_are_an_assumption_only_if_one_is_gone_that_may_be_the_served_one(int twins, int exitCode)
    {
        Save("plan.csv", """
            vehicle,what,order,done,latitude,longitude
            V1,delivery,order-1,x,51.36,12.34
            V1,delivery,order-2,,51.36,12.34
            """);
        string rows = string.Concat(Enumerable.Repeat("51.36,12.34,5|", twins));

        PlanAgain("lat,lon,kg|51.2,12.2,9|" + rows, Strict).ShouldBe(exitCode, Said);
    }

    [Fact]
    public void Two_orders_at_one_address_are_told_apart_by_their_loads()
    {
        Save("plan.csv", """
            vehicle,tour,stop,what,order,done,load_kg,latitude,longitude
            V1,1,0,start,,,12,51.38,12.30
            V1,1,1,delivery,order-1,x,7,51.36,12.34
            V1,1,2,delivery,order-2,,0,51.36,12.34
            """);

        PlanAgain("lat,lon,kg|51.36,12.34,7|51.36,12.34,5", Strict).ShouldBe(ExitCode.Done, Said);

        Said.ShouldContain("order-1 is now order-2, order-2 is now order-1");
    }

    [Fact]
    public void Bare_row_numbers_are_an_assumption_once_they_say_who_is_served()
    {
        string plan = Save("plan.csv", "vehicle,order,done\nV1,order-2,x\nV1,order-1,");

        Plan(Morning, Van, "--from-plan", plan, Strict).ShouldBe(ExitCode.Done, Said);
        PlanAgain(Morning, Strict).ShouldBe(ExitCode.Usage);

        Said.ShouldContain("the plan does not say which orders its row numbers meant");
    }

    [Fact]
    public void Ids_that_look_like_row_numbers_stay_ids()
    {
        const string Columns = "order,lat,lon,kg,window|";
        const string Later = "order-2,51.33,12.40,60,12:00-13:00";
        PlanMorning(Columns + "order-1,51.36,12.34,50,08:00-09:00|" + Later);

        PlanAgain(Columns + "order-1,51.37,12.31,55,08:00-10:00|" + Later, Strict).ShouldBe(ExitCode.Done, Said);

        Served("order").ShouldBe("order-1");
    }

    [Fact]
    public void A_column_that_only_counts_the_rows_gives_way_to_the_cells_as_an_assumption()
    {
        PlanMorning($"nr,{Titles}1,{Florist}2,{Bakery}3,{Pharmacy}");

        PlanAgain($"nr,{Titles}1,{Bakery}2,{Pharmacy}").ShouldBe(ExitCode.Done, Said);

        Said.ShouldContain("the names of the orders are taken for row numbers");
        Served("address").ShouldBe("Bakery");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_table_may_get_its_ids_after_the_plan_was_made()
    {
        PlanMorning(Morning);

        PlanAgain(Noon, "--column", "name=Invoice", Strict).ShouldBe(ExitCode.Done, Said);

        Served("order").ShouldBe("INV-702 INV-704");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Numbered_vehicles_keep_their_routes_when_their_rows_are_sorted()
    {
        const string Columns = "Callsign,lat,lon,max_kg,shift|";
        const string Small = "K7,51.38,12.30,1,08:00-17:00|";
        const string Large = "K9,51.38,12.30,900,08:00-17:00|";
        PlanMorning(Morning, Columns + Small + Large);

        Plan(Noon, Columns + Large + Small, "--from-plan", PathOf("plan.csv"), "--as-is", Strict)
            .ShouldBe(ExitCode.Done, Said);

        Sheet("vehicle Callsign").Distinct().ShouldBe(["vehicle-1 K9"]);
        Sheet("address").Where(name => name != "").Order().ShouldBe(["Bakery", "Pharmacy", "School"]);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(Noon, "order-1", "If its load is aboard")]
    [InlineData(Titles + Florist + Pharmacy + School, "order-2", "It was served")]
    public void A_deleted_order_is_named_as_in_the_plan_with_what_it_leaves_behind(
        string noon, string order, string loss)
    {
        PlanMorning(Morning);

        PlanAgain(noon).ShouldBe(ExitCode.Done, Said);

        Said.ShouldContain($"the order that the plan calls '{order}' is no longer in the scenario; skipped. {loss}");
    }

    [Fact]
    public void The_difference_of_two_runs_names_only_the_order_that_is_gone()
    {
        Plan(Morning, Van, "--format", "json").ShouldBe(ExitCode.Done, Said);
        string first = $"{JsonNode.Parse(_out.ToString())!["run"]}";
        Plan(Noon, Van, "--from-plan", first, "--now", "10:00").ShouldBe(ExitCode.Done, Said);
        _out.GetStringBuilder().Clear();

        Try("diff", first, "last");

        _out.ToString().ShouldContain("1 order gone:");
        _out.ToString().ShouldContain("order-1 (before)  was V1 at 14:00");
        _out.ToString().ShouldNotContain("rescheduled");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("INV-703,Pharmacy,51.34,12.41,60,12:00-13:00|", "1 order gone:", false)]
    [InlineData("INV-703,Farmacy,51.33,12.40,60,12:00-13:00|", "1 order gone:", false)]
    [InlineData("INV-709,Pharmacy,51.33,12.40,60,12:00-13:00|", "2 orders gone:", true)]
    public void The_difference_of_two_runs_tells_a_correction_from_a_new_order_as_the_plan_does(
        string pharmacy, string gone, bool isNew)
    {
        Plan(Morning, Van, "--format", "json").ShouldBe(ExitCode.Done, Said);
        string first = $"{JsonNode.Parse(_out.ToString())!["run"]}";
        Plan(Titles + Bakery + pharmacy + School, Van, "--from-plan", first, "--now", "10:00")
            .ShouldBe(ExitCode.Done, Said);
        Said.Contains("not in the plan, and planned again: order-2", StringComparison.Ordinal).ShouldBe(isNew, Said);
        _out.GetStringBuilder().Clear();

        Try("diff", first, "last");

        _out.ToString().ShouldContain(gone);
        _out.ToString().Contains("1 order new:", StringComparison.Ordinal).ShouldBe(isNew, Said);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Robustness_says_that_it_follows_the_cells_of_an_imported_scenario()
    {
        PlanMorning(Morning);
        string orders = Save("noon.csv", Noon.Replace('|', '\n'));
        Do("import", "orders", orders, "--vehicles", PathOf("vans.csv"), "--out", PathOf("noon.yaml"));

        Do("robustness", PathOf("plan.csv"), "--scenario", PathOf("noon.yaml"), "--days", "10", "--renegotiate", "0");

        Said.ShouldContain("order-2 (Bakery) is now order-1");
    }

    [Fact]
    public void A_matrix_that_is_labelled_with_row_numbers_gets_a_warning()
    {
        Save("orders.csv", "x_m,y_m,kg\n1000,0,5");
        Save("times.csv", ",hub,order-1\nhub,0,60\norder-1,60,0");

        Run("""
            depots: { hub: [0km, 0km] }
            vehicles: [{ name: van, depot: hub, speed: 60km/h }]
            requests: { table: orders.csv }
            travel: { matrix: times.csv }
            """);

        Said.ShouldContain("labels such as order-1 only count the rows of the orders");
    }

    private void PlanMorning(string orders, string vehicles = Van)
    {
        Plan(orders, vehicles).ShouldBe(ExitCode.Done, Said);
        Export("plan.csv");
    }

    private int PlanAgain(string orders, params string[] options) =>
        Plan(orders, Van, ["--from-plan", PathOf("plan.csv"), "--now", "10:00", .. options]);

    private int Plan(string orders, string vehicles, params string[] options) => Try(
    [
        "run", Save("orders.csv", orders.Replace('|', '\n')),
        "--vehicles", Save("vans.csv", vehicles.Replace('|', '\n')), "--host", "sequential", "--effort", "0.01",
        .. options,
    ]);

    /// <summary>A column of the stops that began before ten.</summary>
    private string Served(string column) => string.Join(' ', Sheet()
        .Where(row => row["begin"] != "" && string.CompareOrdinal(row["begin"], "10:00") < 0)
        .Select(row => row[column]).Order(StringComparer.Ordinal));
}
