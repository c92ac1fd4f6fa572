using System.Globalization;
using Shouldly;
using TaskSwarm.Kernel.Random;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>
/// Drives the route sheets of random days again, second by second and without the planner's code: one-way streets that
/// break the triangle inequality, a rush hour, set-up times, breaks and a charger. Place n lies n km east.
/// </summary>
public sealed class RouteSheetAudit : DispatcherTest
{
    private const int Places = 10;
    private const int Orders = 14;
    private const int Hour = 3600;
    private const int RangeKm = 70;
    private const double Rounding = 4;

    private int[][] _seconds = [];

    public static TheoryData<int> Seeds => [.. LawSeeds.From(4, 60)];

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Driving_service_breaks_and_waiting_add_up(int seed)
    {
        Run(DayOf(seed), "--strategy", seed % 2 == 0 ? "contract-net" : "large-neighbourhood-search");

        Dictionary<string, string>[] rows = Sheet();

        rows.ShouldNotContain(row => row["what"] == "not done");
        rows.Select(row => row["order"]).Where(order => order != "").Distinct().Count().ShouldBe(Orders);
        foreach (Dictionary<string,
            string>[] tour in rows.GroupBy(r => (r["vehicle"], r["tour"]), (_, t) => t.ToArray()))
        {
            Drive(tour);
            (double left, double back) = (Time(tour[0]["departure"]), Time(tour[^1]["arrival"]));
            left.ShouldBeGreaterThanOrEqualTo(7 * Hour);
            back.ShouldBeLessThanOrEqualTo(18 * Hour);
            tour.Count(row => row["what"] == "break").ShouldBeInRange(left < 11 * Hour && back > 12 * Hour ? 1 : 0, 1);
        }
    }

    [Theory]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    [MemberData(nameof(Seeds))]
    public void Driving_service_breaks_and_waiting_add_up_on_many_days(int seed) =>
        Driving_service_breaks_and_waiting_add_up(seed);

    private void Drive(Dictionary<string, string>[] tour)
    {
        double battery = RangeKm;
        foreach ((Dictionary<string, string> before, Dictionary<string, string> row) in tour.Zip(tour.Skip(1)))
        {
            (int from, int to) = ((int)Number(before["x_m"]) / 1000, (int)Number(row["x_m"]) / 1000);
            double time = Time(before["departure"]);
            for (double left = _seconds[from][to]; left > 0; time++)
            {
                left -= time is >= 8 * Hour and < 10 * Hour ? 0.5 : 1;
            }

            Time(row["arrival"]).ShouldBe(time, Rounding);
            Number(row["leg_km"]).ShouldBe(_seconds[from][to] / 100.0, 0.001);
            Number(row["load_kg"]).ShouldBeInRange(0, 10);
            (battery -= Number(row["leg_km"])).ShouldBeGreaterThan(-0.5);
            double leaves = row["what"] == "end" ? time : Time(row["departure"]) + Rounding;
            if (row["what"] == "charge")
            {
                battery = Math.Min(RangeKm, battery + ((leaves - time) / 30));
            }
            else if (row["what"] == "break")
            {
                time.ShouldBeInRange(11 * Hour, 12 * Hour);
                leaves.ShouldBeGreaterThan(time + 1800);
            }
            else if (row["window_to"] != "")
            {
                double begin = Time(row["begin"]);
                begin.ShouldBeInRange(Math.Max(time - Rounding, Time(row["window_from"])), Time(row["window_to"]));
                leaves.ShouldBeGreaterThan(Math.Max(begin, time + (from == to ? 0 : 240)) + 300);
            }
        }
    }

    private string DayOf(int seed)
    {
        RandomStream random = SomeLogistics.Stream(seed);
        IEnumerable<int> places = Enumerable.Range(0, Places);
        _seconds = [.. places.Select(a => places.Select(b => a == b ? 0 : 600 + random.NextInt(1800)).ToArray())];
        Save("times.csv", string.Join('\n', _seconds.Select(row => string.Join(',', row))));
        string Site(int from, int hours) => Invariant(
            $"{{ at: [{1 + random.NextInt(Places - 1)}km, 0km], window: [{from}h, {from + hours}h], ")
            + "setup: 4min, service: 5min }";
        string Stops(int from) => random.NextInt(4) switch
        {
            0 => $"pickup: {Site(from, 2)}",
            1 => $"pickup: {Site(from - 1, 2)}, delivery: {Site(from, 4)}",
            _ => $"delivery: {Site(from, 2)}",
        };
        return Invariant($$"""
            depots: { hub: [0km, 0km] }
            chargers: { inn: [5km, 0km] }
            travel:
              matrix: times.csv
              places: [{{string.Join(", ", places.Select(p => Invariant($"[{p}km, 0km]")))}}]
              hours: [{ during: 08:00-10:00, factor: 0.5 }]
            vehicles:
              - { name: van, count: 7, depot: hub, speed: 36km/h, capacity: { kg: 10 }, shift: 07:00-18:00,
                  range: {{RangeKm}}km, chargeTime: 35min, fixedCost: 50, costPerHour: {{seed / 2 % 2 * 30}},
                  breaks: [{ window: 11:00-12:00, duration: 30min }] }
            requests:

            """) + string.Concat(Enumerable.Range(1, Orders).Select(n => Invariant(
                $"  - {{ name: o-{n}, load: {{ kg: {1 + random.NextInt(3)} }}, {Stops(8 + random.NextInt(7))} }}\n")));
    }

    private static double Time(string clock) => TimeSpan.Parse(clock, CultureInfo.InvariantCulture).TotalSeconds;

    private static double Number(string cell) => double.Parse(cell, CultureInfo.InvariantCulture);
}
