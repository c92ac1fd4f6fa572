using TaskSwarm.Kernel.World;
using Crossing = (int I, int J);

namespace TaskSwarm.Maps;

/// <summary>Invents streets on a warped lattice: main roads, quarters with one-way streets, forbidden turns, and a
/// river that only main roads cross.</summary>
/// <param name="radius">Crossings from the middle to the border, 150 m apart.</param>
/// <param name="bends">Nodes between two crossings.</param>
internal sealed class InventedTown(int radius, int bends)
{
    private const int Block = 14;

    private static readonly string[] Stems = (
        "Linden Mühlen Schul Garten Hafen Feld Bach Birken Kloster Rosen Wiesen Berg Weber Fischer Brunnen Amsel "
        + "Eichen Markt Burg Ziegel Post Wald Sonnen Gerber Erlen Finken Anger Turm Salz Hopfen Ahorn").Split(' ');

    private static readonly string[] Endings = ["weg", "gasse", "straße", "zeile", "steig"];
    private static readonly Crossing[] Directions = [(1, 0), (0, 1), (1, 1), (1, -1)];

    private readonly OsmWriter _file = new() { Source = "invented" };
    private readonly Dictionary<Crossing, long> _nodes = [];
    private readonly Dictionary<(Crossing End, Crossing Step), long> _waysTo = [];
    private Crossing[] _villages = [];

    private IEnumerable<Crossing> All => Enumerable.Range(-radius, (2 * radius) + 1)
        .SelectMany(i => Enumerable.Range(-radius, (2 * radius) + 1).Select(j => (i, j)));

    public static GeoPoint PlaceOf(double i, double j)
    {
        double x = i + (3.4 * Wave(j + (0.4 * i), 11)) + (0.8 * Wave(j - (0.6 * i), 3.7)) + (0.14 * Wave(i + j, 1.1));
        double y = j + (3.1 * Wave(i - (0.5 * j), 13)) + (0.9 * Wave(i + (0.5 * j), 4.3)) + (0.14 * Wave(i - j, 1.3));
        return new(Math.Round(48.15 + ((y + (0.2 * x)) / 750), 5), Math.Round(11.567 + ((x - (0.2 * y)) / 500), 5));
    }

    /// <summary>With places, only the middle and their surroundings are built up; without any, everything is.</summary>
    public OsmWriter Build(params GeoPoint[] places)
    {
        (Crossing At, GeoPoint Place)[] lattice = places is [] ? [] : [.. All.Select(c => (c, PlaceOf(c.I, c.J)))];
        _villages = [.. places.Select(p => lattice.MinBy(
            c => (1.5 * Math.Abs(c.Place.Latitude - p.Latitude)) + Math.Abs(c.Place.Longitude - p.Longitude)).At)];
        foreach (Crossing start in Connected())
        {
            foreach (Crossing step in Directions.Where(step => Begins(start, step)))
            {
                AddWay(start, step);
            }
        }

        foreach (Crossing at in All.Where(c => c.I % Block == 0 && c.J % Block == 0 && Chance(c, 7) < 0.1))
        {
            if (_waysTo.TryGetValue((at, (0, 1)), out long from) && _waysTo.TryGetValue((at, (1, 0)), out long to))
            {
                _file.Restrict("restriction=no_left_turn", from, _nodes[at], to);
            }
        }

        _file.Way("waterway=river,name=Aller", [.. Enumerable.Range(-2 * radius, 4 * radius)
            .Select(j => _file.Node(PlaceOf(River(j / 2.0), j / 2.0)))]);
        if (places is not [])
        {
            AddHouses();
        }

        return _file;
    }

    private static double Wave(double x, double length) => StableMath.Sin(x / length);

    private static double River(double j) => 6.5 + (3 * Wave(j, 6)) + Wave(j, 2.3);

    private static Crossing Next(Crossing at, Crossing step, int by = 1) =>
        (at.I + (by * step.I), at.J + (by * step.J));

    private static double Chance(Crossing at, int purpose)
    {
        ulong bits = (ulong)((((at.I * 100_003L) + at.J) * 31) + purpose) * 0x9E3779B97F4A7C15;
        return ((bits ^ (bits >> 29)) * 0xBF58476D1CE4E5B9 >> 40) / 16_777_216.0;
    }

    private bool Begins(Crossing at, Crossing step) => TagsOf(at, step) is { } tags
        && (tags != TagsOf(Next(at, step, -1), step) || (step.I == 0 ? at.J : at.I) % Block == 0);

    private List<Crossing> Connected()
    {
        (List<Crossing> found, HashSet<Crossing> seen) = ([(0, 0)], [(0, 0)]);
        for (int k = 0; k < found.Count; k++)
        {
            Crossing at = found[k];
            found.AddRange(Directions.Where(step => TagsOf(at, step) is not null).Select(step => Next(at, step))
                .Concat(Directions.Where(s => TagsOf(Next(at, s, -1), s) is not null).Select(s => Next(at, s, -1)))
                .Where(seen.Add));
        }

        return found;
    }

    private void AddWay(Crossing at, Crossing step)
    {
        long NodeAt(Crossing c) => _nodes.TryGetValue(c, out long id) ? id : _nodes[c] = _file.Node(PlaceOf(c.I, c.J));
        (string tags, List<long> nodes) = (TagsOf(at, step)!, [NodeAt(at)]);
        do
        {
            nodes.AddRange(Enumerable.Range(1, bends).Select(b => b / (bends + 1.0))
                .Select(part => _file.Node(PlaceOf(at.I + (part * step.I), at.J + (part * step.J)))));
            nodes.Add(NodeAt(at = Next(at, step)));
        }
        while (TagsOf(at, step) == tags && !Begins(at, step));
        _waysTo[(at, step)] = _file.Way(tags, [.. nodes]);
    }

    /// <summary>Two houses face each other between two crossings, on the streets that run east.</summary>
    private void AddHouses()
    {
        _file.Node(PlaceOf(0, 0), "place=town,name=Allerfeld");
        foreach (Crossing at in All.Where(_nodes.ContainsKey))
        {
            if (TagsOf(at, (1, 0))?.Split("name=")[1].Split(',') is not [var street, .. var rest]
                || rest.Contains("bridge=yes"))
            {
                continue;
            }

            foreach (int side in (int[])[0, 1])
            {
                int number = (2 * (at.I + radius)) + 1 + side;
                _file.Node(
                    PlaceOf(at.I + 0.5, at.J + 0.1 - (0.2 * side)), $"addr:street={street},addr:housenumber={number}");
            }
        }
    }

    /// <summary>The street from a crossing to the next; null if there is none.</summary>
    private string? TagsOf(Crossing at, Crossing step)
    {
        (Crossing to, int line) = (Next(at, step), (at.J * step.I) - (at.I * step.J));
        int far = Math.Max(Math.Max(Math.Abs(at.I), Math.Abs(at.J)), Math.Max(Math.Abs(to.I), Math.Abs(to.J)));
        bool isDiagonal = step.I * step.J != 0;
        if (far > radius || (isDiagonal && (line != 0 || far <= Block)))
        {
            return null;
        }

        (double before, double after) = (at.I - River(at.J), to.I - River(to.J));
        int number = line + 1000 + (step.J * 158) + (isDiagonal ? 5 : 0);
        string stem = Stems[number % Stems.Length];
        double built = _villages is [] ? 1
            : _villages.Select(v => 1.5 - (new Vec3(v.I - at.I, v.J - at.J, 0).Length / 4.5))
            .Append(2.4 - (new Vec3(at.I, at.J, 0).Length / 13)).Max();
        if (line % Block == 0)
        {
            string rank = line == 0 ? "primary"
                : line % (2 * Block) == 0 && far <= 2 * Block ? "secondary" : "tertiary";
            return $"highway={rank},maxspeed={(built > 0.5 ? "50" : "80")},name={stem}"
                + (before * after < 0 ? "brücke,bridge=yes" : "allee");
        }

        bool isLane = step.J == 0 && _villages.Any(v => v.J == at.J && (v.I + 980) / Block == (at.I + 980) / Block);
        string oneWay = built >= 1 && line % 3 == 0 && !isLane ? line % 2 == 0 ? ",oneway=yes" : ",oneway=-1" : "";
        return before * after < 0.3 || (!isLane && Chance(at, step.J) > Math.Min(0.8, built)) ? null
            : $"highway=residential,name={stem}{Endings[number / Stems.Length % Endings.Length]}{oneWay}";
    }
}
