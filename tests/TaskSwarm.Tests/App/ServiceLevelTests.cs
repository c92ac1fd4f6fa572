using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Kernel.Random;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.App;

[Trait("Category", "Long")]
public sealed class ServiceLevelTests : FleetCommandTest
{
    private const int AllTables = 30;
    private const string Orders = "order,x_km,y_km,kg,window,service_min\n";

    private const string Van = """
        vehicle,x_km,y_km,shift,max_kg,cost_per_km,cost_per_hour,cost_per_day
        van,0,0,07:00-18:00,900,0.4,22,40
        """;

    /// <summary>One van ends the first job at 10:00, with a deviation of 18 minutes, and has 20 to spare.</summary>
    private const string TwoJobs = Orders + "a,10,0,20,09:00-09:10,60\nb,10,0.1,20,10:00-10:20,60\n";

    /// <summary>No trip takes over 22 minutes, with a deviation of 5, and no window is shorter than 20. So a van for
    /// each order would reach the level.</summary>
    [Fact]
    [Trait("Category", "Exhaustive")]
    public void On_tables_with_tight_windows_a_fleet_is_named_that_holds_the_level_on_fresh_days()
    {
        int tables = TestExtent.Of(1, AllTables);
        List<string> misses = [];
        foreach (int table in Enumerable.Range(1, AllTables).TakeLast(tables))
        {
            var random = new RandomStream((ulong)table, 1);
            int count = 6 + random.NextInt(4);
            string orders = Orders + string.Concat(Enumerable.Range(0, count).Select(job => RowOf(job, random)));
            JsonNode days = Sweep(orders, Invariant($"2,{2 * count}"), "--days", "40");
            if ((string?)days["cheapest"] is not { } named)
            {
                misses.Add($"table {table}: {days["verdict"]}");
                continue;
            }

            double fresh = OnTime(Sweep(orders, named.Split('=')[1], "--days", "40", "--seeds", "2"));
            if (fresh < 0.95)
            {
                misses.Add($"table {table}: {named} has {fresh}");
            }
        }

        misses.Count.ShouldBeLessThanOrEqualTo(tables / 10, string.Join('\n', misses));
    }

    [Theory]
    [InlineData("--service-level")]
    [InlineData("--on-time")]
    public void A_higher_level_uses_more_of_the_same_fleet(string option)
    {
        double Used(string level) => (double)Sweep(TwoJobs, "4", "--days", "4", option, level)["fleets"]![0]!["used"]!;

        Used("99%").ShouldBeGreaterThan(Used("50%"));
    }

    [Theory]
    [InlineData("piano,1,0,2000,09:00-12:00,5", "no vehicle has the room or the skills for piano")]
    [InlineData("far,60,0,20,07:00-08:00,5", "the window is too short even for a trip only to far")]
    [InlineData("remote,900,0,20,07:00-18:00,5", "the drivers' hours are too short even for a trip only to remote")]
    [InlineData("close,30,0,20,07:00-08:00,5", "even a direct trip late at close")]
    public void The_verdict_names_the_order_that_no_number_of_vans_helps(string order, string limit) =>
        $"{Sweep(Orders + order, "6", "--days", "6")["verdict"]}".ShouldContain(limit);

    [Theory]
    [InlineData("", true)]
    [InlineData("any", false)]
    public void The_verdict_says_if_a_second_depot_has_no_loads(string depot, bool isSaid)
    {
        const string One = "vehicle,depot,lat,lon,max_kg\nA,West,52,5,500\n";

        JsonNode report = Json(
            "compare", Write("o.csv", $"order,lat,lon,kg,depot\ne,52,5.62,50,{depot}"), "--vehicles",
            Write("one.csv", One), Write("two.csv", One + "B,East,52,5.6,500"), "--days", "1", "--effort", "0.01");

        $"{report["days"]!["verdict"]}".Contains("All loads lie in the depot West", StringComparison.Ordinal)
            .ShouldBe(isSaid);
    }

    [Fact]
    public void The_price_of_slack_has_the_daily_costs_on_both_sides()
    {
        string orders = Write("o.csv", Orders + "a,10,0,20,07:00-17:00,5");

        Do(ExitCode.Done, "run", orders, "--vehicles", Write("van.csv", Van), "--on-time", "95%", "--store", "none")
            .ShouldMatch(@"slack costs [+-]0\.0 %");
    }

    private static string RowOf(int job, RandomStream random)
    {
        var opens = TimeSpan.FromMinutes(30 * (18 + random.NextInt(9)));
        TimeSpan closes = opens + TimeSpan.FromMinutes(20 + (10 * random.NextInt(3)));
        return Invariant($"job{job},{random.NextUniform(-8, 8):0.0},{random.NextUniform(-8, 8):0.0},20,")
            + Invariant($@"{opens:hh\:mm}-{closes:hh\:mm},{30 + (15 * random.NextInt(3))}") + "\n";
    }

    private static double OnTime(JsonNode days) => (double)days["fleets"]![0]!["onTime"]!["mean"]!;

    private JsonNode Sweep(string orders, string counts, params string[] more) => Json(
    [
        "sweep", Write("orders.csv", orders), "--vehicles", Write("van.csv", Van), "--set",
        $"vehicles[0].count={counts}", "--effort", "0.01", .. more,
    ])["days"]!;
}
