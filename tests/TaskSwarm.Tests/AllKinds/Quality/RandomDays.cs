using System.Globalization;
using System.Text;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Regret;

namespace TaskSwarm.Tests.AllKinds.Quality;

/// <summary>Days of three to five equal vans in a small town, judged by their cost. Equal vans make equal bids, so
/// these days also show how ties are broken.</summary>
internal static class RandomDays
{
    private const int Orders = 30;
    private const int RadiusMetres = 5000;

    /// <summary>Orders come in for seven hours, and are due one to three hours later.</summary>
    public static RegretCase WithArrivals(int seed, bool hasPickups)
    {
        var random = new RandomStream((ulong)seed, "quality", "arrivals");
        int within = 60 * (1 + (seed % 3));
        StringBuilder text = Head(seed, random);
        for (int order = 0; order < Orders; order++)
        {
            int release = 1 + random.NextInt(7 * 60);
            string pickup = hasPickups ? $"pickup: {{ at: {Place(random)}, service: 3min }}," : "";
            text.AppendLine(CultureInfo.InvariantCulture, $$"""
                  - { name: o{{order}}, release: {{release}}min, load: { kg: 5 }, {{pickup}}
                      delivery: { at: {{Place(random)}}, service: 3min, window: [0min, {{release + within}}min] } }
                """);
        }

        return CaseOf(text);
    }

    /// <summary>All orders are known in the morning, and the first van is lost within the first hour.</summary>
    public static RegretCase WithBreakdown(int seed)
    {
        var random = new RandomStream((ulong)seed, "quality", "breakdown");
        StringBuilder text = Head(seed, random);
        for (int order = 0; order < Orders; order++)
        {
            text.AppendLine(CultureInfo.InvariantCulture, $$"""
                  - { name: o{{order}}, load: { kg: 10 },
                      delivery: { at: {{Place(random)}}, service: 5min, window: [0h, 4h] } }
                """);
        }

        int minute = 20 + random.NextInt(40);
        return CaseOf(text.Append(
            CultureInfo.InvariantCulture, $"faults: [{{ at: {minute}min, crash: van-1, permanent: true }}]"));
    }

    private static RegretCase CaseOf(StringBuilder text) =>
        new("", text.ToString(), metrics => metrics.Values["cost.total"]);

    private static StringBuilder Head(int seed, RandomStream random) =>
        new StringBuilder().AppendLine(CultureInfo.InvariantCulture, $$"""
            taskswarm: 1
            kind: logistics
            name: day
            seed: {{seed}}
            duration: 11h
            depots: { hub: [0m, 0m] }
            vehicles:
              - { name: van, count: {{3 + random.NextInt(3)}}, depot: hub, speed: 30km/h, shift: [0h, 10h],
                  capacity: { kg: 110 } }
            requests:
            """);

    private static string Place(RandomStream random) => FormattableString.Invariant(
        $"[{random.NextInt(2 * RadiusMetres) - RadiusMetres}m, {random.NextInt(2 * RadiusMetres) - RadiusMetres}m]");
}
