using System.Globalization;
using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Tests.Kinds.Logistics;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kernel.Routing;

/// <summary>Reads the route sheets of random days as an inspector would, without the planner's or the audit's code.
/// Every second day has a jam, a slow van and a repair. Times are in minutes.</summary>
public sealed class BreakRuleLaws : DispatcherTest
{
    private const double Rounding = 0.2;

    public static TheoryData<int> Seeds => [.. LawSeeds.From(6, 150)];

    public static TheoryData<int> FewSeeds => [.. Enumerable.Range(0, 6)];

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(FewSeeds))]
    public void No_driver_works_or_drives_too_long_without_a_break(int seed)
    {
        RandomStream random = SomeLogistics.Stream(seed);
        (int work, int driving, int takes) =
            (90 + random.NextInt(200), 30 + random.NextInt(150), 20 + random.NextInt(26));
        string rule = Invariant($"breakAfter: {{ work: {work}min, driving: {driving}min, takes: {takes}min }}");
        bool isCalm = seed % 2 == 0;

        Run(DayOf(random, rule, isCalm), "--format", "json");

        JsonNode told = JsonNode.Parse(_out.ToString())!;
        ((int)told["audit"]!["count"]!).ShouldBe(0, told["audit"]!.ToJsonString());
        ((double)told["metrics"]!["requests.served"]!).ShouldBeGreaterThan(3);
        if (isCalm)
        {
            told["audit"]!["delays"]!.AsArray().ShouldBeEmpty();
            ((double)told["metrics"]!["stops.late"]!).ShouldBe(0);
        }

        // A sheet does not show repairs, so that van is left to the audit.
        foreach (string van in isCalm ? ["van-1", "van-2", "van-3"] : (string[])["van-2", "van-3"])
        {
            Inspect([.. Sheet().Where(row => row["vehicle"] == van)], work, driving, takes);
        }
    }

    [Theory]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    [MemberData(nameof(Seeds))]
    public void No_driver_works_or_drives_too_long_on_many_days(int seed) =>
        No_driver_works_or_drives_too_long_without_a_break(seed);

    private static void Inspect(Dictionary<string, string>[] rows, int work, int driving, int takes)
    {
        (double? since, double driven) = (null, 0);
        foreach ((Dictionary<string, string> before, Dictionary<string, string> row) in rows.Zip(rows.Skip(1)))
        {
            if (row["what"] == "start")
            {
                continue;
            }

            (double left, double arrived) = (Time(before["departure"]), Time(row["arrival"]));
            (since, driven) = (since ?? left, driven + arrived - left);
            driven.ShouldBeLessThan(driving + Rounding);
            if (arrived > left || row["what"] != "break")
            {
                double done = row["order"] == "" ? arrived : Time(row["begin"]) + (row["window_to"] == "" ? 0 : 20);
                (done - since.Value).ShouldBeLessThan(work + Rounding);
            }

            if (row["what"] == "break" && Time(row["departure"]) - arrived > takes - Rounding)
            {
                (since, driven) = (null, 0);
            }
        }
    }

    private string DayOf(RandomStream random, string rule, bool isCalm)
    {
        string Any(params string[] choices) => choices[random.NextInt(choices.Length)];
        int[] places = [.. Enumerable.Range(0, 9)];
        Save("times.csv", string.Join('\n', places.Select(
            a => string.Join(',', places.Select(b => a == b ? 0 : 600 + random.NextInt(4000))))));
        string matrix = $"matrix: times.csv, places: [{string.Join(", ", places.Select(p => $"[{p * 9}km, 0km]"))}]";
        const string hours = "hours: [{ during: 08:00-10:00, factor: 0.5 }]";
        string Site(int from) => Invariant($"{{ at: [{9 + (9 * random.NextInt(8))}km, 0km], service: 20min, ")
            + Invariant($"window: [{from}h, {from + 1 + random.NextInt(5)}h] }}");
        IEnumerable<string> requests = Enumerable.Range(1, 12).Select(n => Invariant(
            $"{{ name: o-{n}, load: {{ kg: 1 }}, {Any("pickup", "delivery")}: {Site(7 + random.NextInt(9))} }}"));
        string trouble = Invariant($$"""
            traffic: [{ during: 09:00-12:00, factor: 0.7 }]
            faults:
              - { at: {{500 + random.NextInt(400)}}min, crash: van-1, repair: {{1 + random.NextInt(60)}}min }
              - { at: {{500 + random.NextInt(400)}}min, slow: van-2, factor: 0.8 }
            """);
        return $$"""
            lateService: false
            depots: { hub: [0km, 0km] }
            {{Any("", $"travel: {{ {matrix} }}", $"travel: {{ {matrix}, {hours} }}")}}
            vehicles:
              - { name: van, count: 3, depot: hub, speed: 60km/h, shift: 06:00-19:00, {{rule}},
                  {{Any("", "breaks: [{ window: 11:00-13:00, duration: 45min }],")}} {{Any("", "maxDuty: 10h,")}}
                  capacity: { kg: {{Any("1", "2", "9")}} }, turnaround: {{Any("0s", "25min")}} }
            requests: [{{string.Join(", ", requests)}}]
            {{(isCalm ? "" : trouble)}}
            """;
    }

    private static double Time(string clock) => TimeSpan.Parse(clock, CultureInfo.InvariantCulture).TotalMinutes;
}
