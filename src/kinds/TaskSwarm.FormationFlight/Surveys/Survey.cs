using System.Globalization;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Surveys;

/// <summary>The strips of a search, route by route and in the direction of flight.</summary>
/// <param name="Strips">The strips.</param>
/// <param name="Drones">For each strip, the drone for which its route is planned; empty if there are no routes.</param>
internal sealed record Survey(IReadOnlyList<Strip> Strips, IReadOnlyList<int> Drones)
{
    private const int Numbers = 7;

    public bool HasRoutes => Drones.Count > 0;

    /// <summary>Whether a strip follows the one before it in a route.</summary>
    public bool Continues(int strip) => strip > 0 && strip < Drones.Count && Drones[strip] == Drones[strip - 1];

    public IEnumerable<IGrouping<int, Strip>> Routes() => Drones.Zip(Strips).GroupBy(of => of.First, of => of.Second);

    /// <summary>Stored runs hold this text: for each strip its ends and its drone, or -1.</summary>
    public string ToText() => string.Join(' ', Strips.SelectMany(NumbersOf).Select(number => Invariant($"{number}")));

    public static Survey Parse(string text)
    {
        double[][] rows =
            [.. text.Split(' ').Select(word => double.Parse(word, CultureInfo.InvariantCulture)).Chunk(Numbers)];
        return new Survey(
            [.. rows.Select(row => new Strip(new Vec3(row[0], row[1], row[2]), new Vec3(row[3], row[4], row[5])))],
            [.. rows.Select(row => (int)row[^1]).Where(drone => drone >= 0)]);
    }

    private double[] NumbersOf(Strip strip, int number) =>
        [strip.From.X, strip.From.Y, strip.From.Z, strip.To.X, strip.To.Y, strip.To.Z, HasRoutes ? Drones[number] : -1];
}
