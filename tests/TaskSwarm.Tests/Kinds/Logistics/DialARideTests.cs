using System.Globalization;
using Shouldly;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Logistics.Runs;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>The instances of Cordeau (2006) and of Ropke, Cordeau and Laporte (2007). The checker reads only the file
/// and the served stops. A unit is a kilometre and a minute.</summary>
[Trait("Category", "Long")]
public sealed class DialARideTests
{
    private const double Rounding = 1e-3;
    private const double PlanningMinutes = 10;

    private static string Folder => Path.Combine(Needs.Benchmarks(), "dial-a-ride");

    [SkippableTheory]
    [InlineData("rule: reauction", 2)]
    [InlineData("rule: central", 1)]
    [MoreData("strategy: large-neighbourhood-search", 1)]
    public void All_riders_are_served_within_their_limits_and_near_the_optimum(string planning, double percent)
    {
        IEnumerable<double> gaps =
            from line in File.ReadLines(Path.Combine(Folder, "best_known.csv")).Skip(1).Take(TestExtent.Of(3, 12))
            let cells = line.Split(',')
            select (CheckedDistance(cells[0], planning) / Number(cells[1])) - 1;

        (100 * gaps.Average()).ShouldBeInRange(-0.01, percent);
    }

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static double CheckedDistance(string name, string planning)
    {
        double[][] rows =
        [
            .. File.ReadLines(Path.Combine(Folder, "instances", name + ".txt")).Where(line => line.Trim() != "")
                .Select(line => line.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
                .Select(cells => Array.ConvertAll(cells, Number)),
        ];
        var day = new Instance(
            rows[0], [.. rows[1..].Select(row => new Site(row[1], row[2], row[3], row[4], row[5], row[6]))]);

        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(day.Text(planning));

        result.Ledger.Done.ShouldBe(day.Riders, name);
        return events.Records.Where(record => record.Event is StopServed).GroupBy(record => record.Agent)
            .Sum(day.Drive);
    }

    private sealed record Site(double X, double Y, double Service, double Seats, double From, double Until)
    {
        public string Text =>
            Invariant($"{{ at: [{X}km, {Y}km], service: {Service}min, window: [{From}min, {Until}min] }}");

        public double To(Site other) => double.Hypot(X - other.X, Y - other.Y);
    }

    private sealed record Instance(double[] Head, Site[] Sites)
    {
        public int Riders => (int)Head[1] / 2;

        private double Closes => (Sites.ElementAtOrDefault((2 * Riders) + 1) ?? Sites[0]).Until;

        public string Text(string planning) => Invariant($$"""
            taskswarm: 1
            kind: logistics
            name: riders
            duration: 30h
            allocation: { {{planning}} }
            lateService: false
            maxRide: {{Head[4]}}min
            depots: { hub: [{{Sites[0].X}}km, {{Sites[0].Y}}km] }
            vehicles:
              - { name: bus, count: {{Head[0]}}, depot: hub, speed: 60km/h, capacity: { seats: {{Head[3]}} },
                  maxDuty: {{Head[2]}}min, shift: [0min, {{Closes}}min] }
            requests: [{{string.Join(", ", Enumerable.Range(1, Riders).Select(RiderOf))}}]
            """);

        /// <summary>Checks the stops of one bus, and returns its distance.</summary>
        public double Drive(IEnumerable<EventRecord> stops)
        {
            Dictionary<int, double> boarded = [];
            Site at = Sites[0];
            double free = 0;
            double seats = 0;
            double distance = 0;
            double? left = null;
            foreach (StopServed stop in stops.Select(record => (StopServed)record.Event))
            {
                Site site = Sites[stop.Request + 1 + (stop.Kind == StopKind.Pickup ? 0 : Riders)];
                double begin = (stop.Began.Seconds / 60) - PlanningMinutes;
                begin.ShouldBeInRange(Math.Max(site.From, free + at.To(site)) - Rounding, site.Until + Rounding);
                left ??= begin - at.To(site);
                free = begin + site.Service;
                if (!boarded.TryAdd(stop.Request, free))
                {
                    (begin - boarded[stop.Request]).ShouldBeLessThanOrEqualTo(Head[4] + Rounding);
                }

                seats += site.Seats;
                seats.ShouldBeInRange(0, Head[3]);
                distance += at.To(site);
                at = site;
            }

            seats.ShouldBe(0);
            (free + at.To(Sites[0])).ShouldBeLessThanOrEqualTo(Math.Min(Closes, left!.Value + Head[2]) + Rounding);
            return distance + at.To(Sites[0]);
        }

        private string RiderOf(int rider) => Invariant($"{{ name: r{rider}, load: {{ seats: {Sites[rider].Seats} }}, ")
            + $"pickup: {Sites[rider].Text}, delivery: {Sites[rider + Riders].Text} }}";
    }
}
