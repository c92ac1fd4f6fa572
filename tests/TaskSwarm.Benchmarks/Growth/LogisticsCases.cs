using System.Globalization;
using System.Text;
using TaskSwarm.Kernel.Random;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Growth;

/// <summary>Couriers like those of <c>city-couriers</c>: half of their orders come in during the day.</summary>
internal static class LogisticsCases
{
    private const double TownKilometres = 20;

    public static IEnumerable<GrowthCase> All =>
    [
        Case("logistics", "10 vehicles, 64 orders in a town", size => Couriers(size, towns: size)),
        Case("logistics-one-town", "the same, but the town does not grow", size => Couriers(size, towns: 1)),
    ];

    private static GrowthCase Case(string name, string usualSize, Func<int, string> scenario) =>
        new(name, usualSize, scenario) { StartOptions = ["--set", "planning=1us"] };

    /// <summary>The towns adjoin, each with a depot in its middle; any vehicle may serve any of them.</summary>
    private static string Couriers(int size, int towns)
    {
        var random = new RandomStream(1, "growth", "couriers");
        int columns = (int)Math.Ceiling(Math.Sqrt(towns));
        string Place(int town, double spread) => Invariant(
            $"[{(town % columns * TownKilometres) + (spread * random.NextUniform(-1, 1)):0.00}km, ")
            + Invariant($"{(town / columns * TownKilometres) + (spread * random.NextUniform(-1, 1)):0.00}km]");

        var text = new StringBuilder("""
            taskswarm: 1
            kind: logistics
            name: couriers
            duration: 14h
            network: { latency: 20ms, jitter: 5ms }
            allocation: { replyWithin: 500ms, heartbeat: 20s }
            reauction: { rounds: 400, dayRounds: 30, clusterSize: 8 }
            depots:

            """);
        text.AppendJoin("", Enumerable.Range(0, towns).Select(t => Invariant($"  depot-{t}: {Place(t, 0)}\n")))
            .AppendLine("vehicles:")
            .AppendJoin("", Enumerable.Range(0, towns).Select(town => Vehicles(town, size / towns)))
            .AppendLine("requests:");
        for (int order = 0; order < 64 * size; order++)
        {
            int town = order / 64 % towns;
            bool isKnown = order % 2 == 0;
            double from = isKnown ? random.NextUniform(0, 200) : random.NextUniform(50, 520);
            double until = from + random.NextUniform(100, 250);
            double kilograms = Math.Pow(200, random.NextDouble());
            string Stop(double slack) => $"{{ at: {Place(town, TownKilometres / 2)}, "
                + Invariant($"window: [{from:0.00}min, {until + slack:0}min], service: {2 + random.NextInt(6)}min }}");
            text.Append(CultureInfo.InvariantCulture, $"  - {{ name: order-{order + 1}, ")
                .Append(CultureInfo.InvariantCulture, $"load: {{ kg: {kilograms:0} }}, ")
                .Append(isKnown ? "" : Invariant($"release: {from:0.00}min, "))
                .Append(order % 3 == 0 ? Invariant($"depot: depot-{town}") : $"pickup: {Stop(0)}")
                .AppendLine(CultureInfo.InvariantCulture, $", delivery: {Stop(45)} }}");
        }

        return text.ToString();
    }

    private static string Vehicles(int town, int size) => Invariant($$"""
          - { name: truck-{{town}}, count: {{3 * size}}, depot: depot-{{town}}, speed: 36km/h, detour: 1.3,
              capacity: { kg: 800 }, shift: [0h, 13h], costPerKm: 0.9, fixedCost: 20 }
          - { name: van-{{town}}, count: {{4 * size}}, depot: depot-{{town}}, speed: 40km/h, detour: 1.3,
              capacity: { kg: 400 }, shift: [0h, 13h], costPerKm: 0.6, fixedCost: 12 }
          - { name: bike-{{town}}, count: {{3 * size}}, depot: depot-{{town}}, speed: 18km/h, detour: 1.15,
              range: 60km, capacity: { kg: 60 }, shift: [0h, 10h], costPerKm: 0.15, fixedCost: 3, turnaround: 5min }

        """);
}
