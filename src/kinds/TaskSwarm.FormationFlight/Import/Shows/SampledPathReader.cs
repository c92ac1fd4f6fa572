using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Import.Maps;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Import.Shows;

/// <summary>Reads tables with a time, a place and perhaps a colour in each row: those of Skybrush, of PX4's logs, and
/// tables of all drones with a column of their names.</summary>
internal static class SampledPathReader
{
    private const double Farthest = 1e6;
    private const double LongestSeconds = 1e6;
    private const double LatestDate = 4e9;

    public static Show Read(
        FlightImportFile show, IReadOnlyList<ShowCsvReader> tables, MapCoordinateConverter site, PathPointLimit budget)
    {
        if (tables.FirstOrDefault(table => table.IsPolynomial) is { } other)
        {
            throw other.File.Error(1, "show", "polynomials among tables of times and places", "files of one kind");
        }

        bool areMillis = tables.Where(table => table.Time.PerSecond == 0 && !table.IsUlog).Select(AreMillis)
            .FirstOrDefault();
        (ShowCsvReader Table, TimedPath Path)[] read =
        [
            .. from table in tables
               where !table.IsUlog
               from path in Read(table, table.PerSecond(areMillis), budget)
               select (table, path),
        ];
        site.Anchor(null, [.. read.Where(one => one.Table.IsInDegrees)
            .SelectMany(one => one.Path.Points.Select(point => PlaceOf(one.Table, point)))]);
        IEnumerable<TimedPath> others =
            read.Select(one => one.Table.IsInDegrees ? InMetres(one.Table, one.Path, site) : one.Path);
        (ShowCsvReader, TimedPath)[] logs =
            [.. from table in tables where table.IsUlog from path in Read(table, 1e6, budget) select (table, path)];
        return new Show(
            [.. others, .. logs is [] ? [] : FlightLogAligner.Align(show, logs, site)], tables.All(t => t.IsEstimated));
    }

    private static GeoPlace PlaceOf(ShowCsvReader table, PathPoint point) =>
        new(new GeoPoint(point.Position.Y, point.Position.X), point.Position.Z, table.Datum);

    private static TimedPath InMetres(ShowCsvReader table, TimedPath path, MapCoordinateConverter site) => new(
        path.Name, [.. path.Points.Select(point => point with { Position = site.ToMetres(PlaceOf(table, point)) })]);

    /// <summary>The rows of a log that have a valid position; all rows if none has.</summary>
    private static IEnumerable<(int Line, string[] Cells)> ValidRows(ShowCsvReader log)
    {
        int[] flags = [log.Find("xy_valid"), log.Find("z_valid")];
        bool IsValid((int Line, string[] Cells) row) => flags.All(flag => log.Optional(row, flag) != 0)
            && log.Place.All(axis => row.Cells.ElementAtOrDefault(axis.Column) is not ("nan" or "NaN" or ""));
        bool hasValid = log.Rows.Any(IsValid);
        int invalid = log.Rows.Count(row => !IsValid(row));
        if (invalid > 0)
        {
            log.File.Note(
                hasValid
                    ? $"left out {FlightImportFile.Count(invalid, "row")} without a valid position"
                    : "has no valid position (xy_valid, z_valid); took the invalid ones");
        }

        return log.Rows.Where(row => !hasValid || IsValid(row));
    }

    /// <summary>Guesses the unit of times: whole numbers that are at least 10 apart are more likely milliseconds than
    /// seconds.</summary>
    private static bool AreMillis(ShowCsvReader table)
    {
        double[] times =
            [.. table.Rows.Select(row => table.Number(row, table.Time.Column, 0, 1e15)).Distinct().Order()];
        return times.All(double.IsInteger) && times.Zip(times.Skip(1)).All(t => t.Second - t.First >= 10)
            && times.LastOrDefault() >= 1000;
    }

    private static IEnumerable<TimedPath> Read(ShowCsvReader table, double perSecond, PathPointLimit budget)
    {
        (int Column, double Unit)[] place = table.Place;
        double[] most =
            table.IsInDegrees ? [180, GeoPlace.MaxLatitude, GeoPlace.MaxHeight] : [Farthest, Farthest, Farthest];
        int[] colour = table.Colour;
        string own = Path.GetFileNameWithoutExtension(table.File.Name);
        bool isUlog = table.IsUlog;
        bool isLit = !colour.Contains(-1);
        double full = isLit ? table.FullColour() : 1;
        var paths = new OrderedDictionary<string, List<PathPoint>>(StringComparer.Ordinal);
        foreach ((int Line, string[] Cells) row in isUlog ? ValidRows(table) : table.Rows)
        {
            double Metres(int axis) => place[axis].Column < 0
                ? 0
                : table.Number(row, place[axis].Column, -most[axis], most[axis]) * place[axis].Unit;
            int Share(int channel) => (int)Math.Round(table.Number(row, colour[channel], 0, full) * (255 / full));

            // PX4 counts north, east and down.
            var point = new PathPoint(
                table.Number(row, table.Time.Column, 0, (isUlog ? LatestDate : LongestSeconds) * perSecond) / perSecond,
                isUlog ? new Vec3(Metres(1), Metres(0), 0 - Metres(2)) : new Vec3(Metres(0), Metres(1), Metres(2)),
                isLit ? (Share(0) << 16) | (Share(1) << 8) | Share(2) : 0);
            string name = row.Cells.ElementAtOrDefault(table.Drone) ?? own;
            List<PathPoint> points = paths.TryGetValue(name, out List<PathPoint>? known) ? known : paths[name] = [];

            // Where parts of a show were joined, the same row appears twice.
            if (points is [.., var same] && same.Seconds == point.Seconds && same.Position == point.Position)
            {
                points.RemoveAt(points.Count - 1);
            }

            budget.Take(1, table.File, row.Line);
            points.Add(points is [.., var last] && (last.Seconds >= point.Seconds
                || point.Seconds > points[0].Seconds + LongestSeconds)
                ? throw table.File.Error(
                    row.Line, "time", Invariant($"{point.Seconds} s after {last.Seconds} s"),
                    "times that rise from row to row, on one clock",
                    "sort the rows, and give each drone a file of its own")
                : point);
        }

        return paths.Count > 0
            ? paths.Select(path => new TimedPath(path.Key, path.Value))
            : throw table.File.Error(1, "show", "a header without rows", "at least one time and place");
    }
}
