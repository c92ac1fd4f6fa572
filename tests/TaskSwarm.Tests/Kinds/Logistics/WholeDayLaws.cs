using System.Globalization;
using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.Regret;
using Xunit;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Plans a random day with arrivals and breakdowns, and plans it again from its sheet at three random times.
/// The checker reads only the sheets.</summary>
public sealed class WholeDayLaws : DispatcherTest
{
    private const double Seconds = 2;
    private const double Kilometres = 0.02;

    /// <summary>Days on which a break, a turn or a wait at the roadside lies around the time of a new plan.</summary>
    private static readonly int[] Hard = [38, 115, 117, 140, 193, 195, 290, 350, 360, 440];

    public static TheoryData<int> Seeds => [.. LawSeeds.From(1, TestExtent.Of(3, 100)).Union(Hard)];

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Seeds))]
    public void The_past_never_changes_and_each_load_is_in_one_place(int seed)
    {
        var random = new Random(seed);
        string day = Save("day.yaml", new ArrivalDay(seed, Pickups: seed % 3 / 2.0, 1 + random.Next(3)).Text());
        string[] rules =
            seed % 5 == 0 ? ["--set", "vehicles[0].breaks=[{ window: 11:30-13:00, duration: 30min }]"] : [];
        string[] run =
            ["run", day, "--host", "sequential", "--effort", "0.05", "--set", "allocation.heartbeat=5min", .. rules];
        Row[] before = Plan(run);
        foreach (int minute in Enumerable.Range(0, 3).Select(_ => random.Next(8 * 60, 17 * 60)).Order().ToArray())
        {
            string[] dropped = random.Next(6) == 0 ? ["--drop-vehicle", "van-3"] : [];
            string now = TimeSpan.FromMinutes(minute).ToString(@"hh\:mm", CultureInfo.InvariantCulture);
            File.Copy(PathOf("routes.csv"), PathOf("so-far.csv"), overwrite: true);

            Row[] after = Plan([.. run, "--from-plan", PathOf("so-far.csv"), "--now", now, .. dropped]);

            HoldsPast(before, after, (60 * minute) - Seconds, now);
            before = after;
        }
    }

    private static void HoldsPast(Row[] before, Row[] after, double until, string now)
    {
        // A wait in the depot may later count as a break, so a tour is past only once the van has left.
        Row[] PastOf(Row[] rows) =>
        [
            .. rows.GroupBy(row => (row["vehicle"], row["tour"]))
                .Where(tour => tour.TakeWhile(IsBeforeLeaving).All(row => Time(row["departure"]) < until))
                .SelectMany(tour => tour).Where(row => row["what"] != "stranded" && BeginOf(row) < until),
        ];
        double EndOf(Row row) => Math.Min(until, Time(row["departure"]));
        foreach ((Row was, Row row) in PastOf(before).Zip(PastOf(after)))
        {
            string change = $"at {now}, {TextOf(was)} becomes {TextOf(row)}";
            bool isSame = ((string[])["vehicle", "tour", "what", "order", "load_kg"]).All(key => was[key] == row[key])
                && Math.Abs(BeginOf(was) - BeginOf(row)) <= Seconds
                && Math.Abs(EndOf(was) - EndOf(row)) <= Seconds
                && Between(was, row) + Math.Abs(Number(was["leg_km"]) - Number(row["leg_km"])) <= Kilometres;
            Assert.True(isSame, change);
        }

        PastOf(after).Length.ShouldBe(PastOf(before).Length, now);
    }

    /// <summary>Vans drive straight, at no more than 30 km/h, and not after they are lost.</summary>
    private static void CheckWays(Row[] own)
    {
        foreach ((Row from, Row to) in own.Zip(own.Skip(1)).Where(pair => pair.First["what"] != "end"))
        {
            Assert.True(Math.Abs(Between(from, to) - Number(to["leg_km"])) <= Kilometres, $"way to {TextOf(to)}");
            double needed = 120 * Between(from, to);
            Assert.True(Time(to["arrival"]) - Time(from["departure"]) >= needed - Seconds, $"time to {TextOf(to)}");
        }
    }

    private static void CheckCustody(Row[] rows)
    {
        string story = string.Join(" / ", rows.Select(TextOf));
        Assert.True(rows[^1]["what"] is "delivery" or "not done", story);
        foreach ((Row first, Row next) in rows.Zip(rows.Skip(1)))
        {
            bool follows = (first["what"], next["what"]) switch
            {
                ("pickup", "delivery" or "stranded") =>
                    (first["vehicle"], first["tour"]) == (next["vehicle"], next["tour"]),
                ("stranded", "pickup") => Between(first, next) <= Kilometres,
                ("stranded", "not done") => true,
                _ => false,
            };
            Assert.True(follows, story);
        }
    }

    private Row[] Plan(string[] command)
    {
        _out.GetStringBuilder().Clear();
        _error.GetStringBuilder().Clear();
        Do([.. command, "--format", "json"]);
        JsonNode summary = JsonNode.Parse(_out.ToString())!;
        double Metric(string name) => (double)summary["metrics"]![name]!;
        Row[] rows = Sheet();
        Row[] driven = Array.FindAll(rows, row => row["tour"] != "" && row["what"] != "stranded");
        foreach (IGrouping<string, Row> own in driven.GroupBy(row => row["vehicle"]))
        {
            CheckWays([.. own]);
        }

        ILookup<string, Row> orders = rows.Where(row => row["order"] != "").OrderBy(BeginOf).ToLookup(r => r["order"]);
        foreach (IGrouping<string, Row> order in orders)
        {
            CheckCustody([.. order]);
        }

        double[] delays = [.. driven.Select(row => Time(row["begin"]) - Time(row["window_to"]))];
        Metric("requests.total").ShouldBe(orders.Count);
        Metric("requests.served").ShouldBe(rows.Count(row => row["what"] == "delivery"));
        Metric("distance.km").ShouldBe(driven.Sum(row => Number(row["leg_km"])), Kilometres);
        Metric("stops.late").ShouldBeInRange(delays.Count(delay => delay > 0), delays.Count(delay => delay >= 0));
        return rows;
    }

    private static bool IsBeforeLeaving(Row row) => row["what"] is "start" or "break" && Number(row["leg_km"]) == 0;

    private static string TextOf(Row row) => string.Join(',', row.Values.Take(16));

    private static double BeginOf(Row row) =>
        row["begin"] == "" ? Math.Min(Time(row["arrival"]), Time(row["departure"])) : Time(row["begin"]);

    private static double Between(Row one, Row other) =>
        double.Hypot(Number(one["x_m"]) - Number(other["x_m"]), Number(one["y_m"]) - Number(other["y_m"])) / 1000;

    private static double Time(string clock) =>
        clock == "" ? double.PositiveInfinity : TimeSpan.Parse(clock, CultureInfo.InvariantCulture).TotalSeconds;

    private static double Number(string cell) => double.Parse(cell, CultureInfo.InvariantCulture);
}
