using System.Globalization;
using System.Text.Json.Nodes;
using Shouldly;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>A van drives a kilometre a minute. On earlier days, orders for a village 10 km east came in every ten
/// minutes from nine to eleven, each to be there within three hours.</summary>
public sealed class HistoryTests : DispatcherTest
{
    private const string Van = """
        depots: { hub: [0km, 0km] }
        vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-17:00, turnaround: 5min }]
        requests:

        """;

    private const string Early = """
          - { name: a, release: "09:00", load: { kg: 1 }, delivery: { at: [10km, 0km], window: 09:00-13:00 } }

        """;

    private const string Later = """
          - { name: b, release: "10:00", load: { kg: 1 }, delivery: { at: [11km, 0km], window: 10:00-13:00 } }
        """;

    private string History(string title = "created_at") => Save("past.csv", string.Join(
        '\n',
        (from day in Enumerable.Range(1, 3)
         from k in Enumerable.Range(0, 13)
         let at = new DateTime(2026, 3, day, 9, 0, 0).AddMinutes(10 * k)
         select FormattableString.Invariant($"{k},10000,{100 * k},1,{at:yyyy-MM-dd HH:mm},{at.AddHours(3):HH:mm}"))
        .Prepend($"order,x_m,y_m,kg,{title},latest")));

    private void Wait(string day, params string[] options) =>
        Run(day, ["--history", History(), "--set", "allocation.effort=1", .. options]);

    private double Kilometres => Sheet("leg_km").Sum(km => double.Parse(km, CultureInfo.InvariantCulture));

    [Fact]
    public void Without_a_history_each_order_leaves_at_once()
    {
        Run(Van + Early + Later);

        Kilometres.ShouldBe(42);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void An_order_waits_for_others_that_usually_follow_and_the_run_says_why()
    {
        Wait(Van + Early + Later);

        Said.ShouldContain("futures are drawn from 39 orders that came in on 3 days");
        Kilometres.ShouldBe(22);
        Do("explain", "last", "a");
        _out.ToString().ShouldMatch(@"holds it back for orders to come: that is cheaper in\s+\d+\s+of\s+\d+\s+futures");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("network.loss=0%")]
    [InlineData("faults[]={ at: \"09:01\", silence: dispatcher, for: 8h }")]
    public void No_order_waits_past_its_last_moment_whatever_its_van_hears(string trouble)
    {
        Wait(Van + Early.Replace("13:00", "11:20", StringComparison.Ordinal), "--set", trouble,
            "--set", "allocation.heartbeat=10h");

        Dictionary<string, string> stop = Sheet().Single(row => row["order"] == "a" && row["what"] == "delivery");
        stop["late_min"].ShouldBe("0.0");
        string.CompareOrdinal(stop["arrival"], "09:20").ShouldBePositive();
    }

    [Fact]
    [Trait("Category", "Long")]
    public void An_order_that_is_not_released_yet_changes_no_decision()
    {
        string afternoon = Later.Replace("10:00", "12:30", StringComparison.Ordinal);
        Wait(Van + Early + afternoon);
        string[] first = Sheet("order arrival departure")[..3];

        Wait(Van + Early + afternoon.Replace("[11km, 0km]", "[-7km, 2km]", StringComparison.Ordinal));

        Sheet("order arrival departure")[..3].ShouldBe(first);
    }

    [Fact]
    public void A_history_without_times_of_arrival_is_named_as_useless()
    {
        Run(Van + Early + Later, "--history", History(title: "stamp"));

        Said.ShouldContain("warning: no futures are drawn: no earlier order has a release");
        Kilometres.ShouldBe(42);
    }

    [Fact]
    public void A_column_of_the_history_can_be_named_on_the_command_line()
    {
        Run(Van + Early + Later, "--history", History(title: "stamp"), "--column", "history.release=stamp");

        Said.ShouldContain("39 orders that came in on 3 days");
    }

    [Fact]
    public void The_date_and_the_time_of_an_order_may_stand_in_two_columns()
    {
        Run(Van + Early, "--history", Save("past.csv", """
            Order No;x_km;y_km;Order Date;Order Time
            1;10;0;16.03.2026;09:10
            1;11;0;17.03.2026;09:25
            """));

        Said.ShouldContain("2 orders that came in on 2 days");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Arrivals_give_one_digest_on_any_threads_and_cost_less_if_they_are_expected()
    {
        string day = Save("day.yaml", """
            taskswarm: 1
            kind: logistics
            name: day
            duration: 12h
            depots: { hub: [0km, 0km] }
            vehicles: [{ name: van, count: 2, depot: hub, speed: 30km/h, shift: [0h, 10h] }]
            arrivals:
              { every: 15min, during: [0h, 3h], area: { centre: [0km, 0km], radius: 5km }, load: { kg: 1 }, within: 2h }
            """);
        JsonNode Report(params string[] options)
        {
            _out.GetStringBuilder().Clear();
            Do(["run", day, "--format", "json", .. options]);
            return JsonNode.Parse(_out.ToString())!;
        }

        JsonNode alone = Report("--host", "sequential");

        ((string?)Report("--workers", "2")["digest"]).ShouldBe((string?)alone["digest"]);
        ((double)alone["metrics"]!["stops.late"]!).ShouldBe(0);
        JsonNode unprepared = Report("--host", "sequential", "--set", "arrivals.expected=false", "--set", Central);
        ((double)alone["metrics"]!["cost.total"]!).ShouldBeLessThan((double)unprepared["metrics"]!["cost.total"]!);
    }
}
