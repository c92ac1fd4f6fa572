using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Coverage;

/// <summary>The part of an area that no drone has seen.</summary>
internal sealed class UnseenGround
{
    public const string Label = "not seen";

    /// <summary>Pictures show the largest so many gaps.</summary>
    private const int MaxGaps = 500;

    /// <summary>Narrower stretches, m, are rounding errors, and are not drawn.</summary>
    private const double Narrowest = 0.05;

    private readonly ScanLines _lines;
    private readonly List<(int Line, Stretch Stretch)> _missing = [];

    public UnseenGround(ScannedGround seen, IEnumerable<IReadOnlyList<Vec3>> polygons)
    {
        _lines = seen.Lines;
        var area = new ScannedGround { Lines = _lines };
        int first = int.MaxValue;
        int end = int.MinValue;
        foreach (IReadOnlyList<Vec3> polygon in polygons)
        {
            (int from, int to) = area.AddPolygon(polygon);
            first = Math.Min(first, from);
            end = Math.Max(end, to);
        }

        double whole = 0;
        for (int line = first; line < end; line++)
        {
            foreach (Stretch wanted in area[line])
            {
                whole += wanted.Length;
                _missing.AddRange(seen.MissingOf(line, wanted).Select(stretch => (line, stretch)));
            }
        }

        Share = whole > 0 ? _missing.Sum(missing => missing.Stretch.Length) / whole : 0;
    }

    /// <summary>Its share of the area, from 0 to 1.</summary>
    public double Share { get; }

    /// <summary>The share of the area that is unseen and of a sort, by places at equal steps along the gaps.</summary>
    public double ShareWhere(Predicate<Vec3> isOfSort)
    {
        const int Places = 500;
        double step = _missing.Sum(missing => missing.Stretch.Length) / Places;
        double next = step / 2;
        int count = 0;
        foreach ((int line, Stretch stretch) in _missing)
        {
            for (; next < stretch.Length; next += step)
            {
                var place = new Vec3(_lines.PlaceOf(line), stretch.From + next, 0);
                count += isOfSort(VectorMath.Turn(place, _lines.Along)) ? 1 : 0;
            }

            next -= stretch.Length;
        }

        return Share * count / Places;
    }

    /// <summary>The outlines of the largest gaps; only the first has a name.</summary>
    public IEnumerable<SceneArea> Gaps() => Patches()
        .OrderByDescending(patch => patch.Stretches.Sum(stretch => stretch.Length)).Take(MaxGaps)
        .Select((patch, i) => SceneArea.Polygon(i == 0 ? Label : "", OutlineOf(patch), 0));

    /// <summary>Joins each stretch to one on the line before that it touches.</summary>
    private List<Patch> Patches()
    {
        List<Patch> patches = [];
        List<Patch> open = [];
        foreach (IGrouping<int, Stretch> line in _missing.Where(missing => missing.Stretch.Length >= Narrowest)
            .GroupBy(missing => missing.Line, missing => missing.Stretch))
        {
            var before = new Queue<Patch>(open.Where(patch => patch.First + patch.Stretches.Count == line.Key));
            open = [];
            foreach (Stretch stretch in line)
            {
                while (before.Count > 0 && before.Peek().Stretches[^1].To < stretch.From)
                {
                    before.Dequeue();
                }

                bool goesOn = before.Count > 0 && before.Peek().Stretches[^1].From <= stretch.To;
                Patch patch = goesOn ? before.Dequeue() : new Patch(line.Key, []);
                patch.Stretches.Add(stretch);
                open.Add(patch);
                if (!goesOn)
                {
                    patches.Add(patch);
                }
            }
        }

        return patches;
    }

    /// <summary>Along the right ends of its stretches, and back along the left ones.</summary>
    private Vec3[] OutlineOf(Patch patch)
    {
        IEnumerable<Vec3> right = SideOf(patch, stretch => stretch.From);
        IEnumerable<Vec3> left = SideOf(patch, stretch => stretch.To);
        return [.. right.Concat(left.Reverse()).Select(corner => VectorMath.Turn(corner, _lines.Along))];
    }

    /// <summary>Each stretch stands for the ground half-way to the next lines; equal ends share one edge.</summary>
    private IEnumerable<Vec3> SideOf(Patch patch, Func<Stretch, double> endOf)
    {
        double Border(int index) => (patch.First + index) * _lines.Spacing;
        double end = endOf(patch.Stretches[0]);
        yield return new Vec3(Border(0), end, 0);
        foreach ((int index, Stretch stretch) in patch.Stretches.Index())
        {
            if (Math.Abs(endOf(stretch) - end) > _lines.Spacing / 4)
            {
                yield return new Vec3(Border(index), end, 0);
                end = endOf(stretch);
                yield return new Vec3(Border(index), end, 0);
            }
        }

        yield return new Vec3(Border(patch.Stretches.Count), end, 0);
    }

    /// <summary>A gap: one stretch on each of some lines from the first on.</summary>
    private sealed record Patch(int First, List<Stretch> Stretches);
}
