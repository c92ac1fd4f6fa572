using System.Globalization;
using System.IO.Compression;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Exports;

/// <summary>The tables of an export for Skybrush, and the figures that follow from them alone.</summary>
internal sealed class ExportedTracks
{
    private readonly List<(Xyz Place, bool IsLit)[]> _drones = [];

    public ExportedTracks(Stream zip)
    {
        using var archive = new ZipArchive(zip);
        foreach (ZipArchiveEntry table in archive.Entries)
        {
            using var text = new StreamReader(table.Open());
            double[][] rows =
            [
                .. text.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries).Skip(1)
                    .Select(row => Array.ConvertAll(row.Split(','), NumberOf)),
            ];
            Step = rows[1][0] / 1000;
            _drones.Add([.. rows.Select(row => (new Xyz(row[1], row[2], row[3]), row[4] > 0))]);
        }
    }

    /// <summary>Seconds from one row to the next.</summary>
    public double Step { get; }

    public int Rows => _drones[0].Length;

    public IEnumerable<int> Drones => Enumerable.Range(0, _drones.Count);

    public double Highest => _drones.SelectMany(rows => rows).Max(row => row.Place.Z);

    public double Fastest => Moves.Max(move => move.Level.Length) / Step;

    public double Kilometres => Moves.Sum(move => move.Length) / 1000;

    private IEnumerable<Xyz> Moves =>
        _drones.SelectMany(rows => rows.Zip(rows.Skip(1), (from, to) => to.Place - from.Place));

    public Xyz At(int drone, int row) => _drones[drone][row].Place;

    public bool IsLit(int drone, int row) => _drones[drone][row].IsLit;

    /// <summary>The least distance between two drones in the air, on straight lines between the rows.</summary>
    /// <param name="rowsAloft">At how many of the two ends of a line a drone must be in the air.</param>
    public double Separation(int rowsAloft)
    {
        double least = double.PositiveInfinity;
        for (int row = 1; row < Rows; row++)
        {
            int[] aloft = [.. Drones.Where(d => new[] { At(d, row - 1), At(d, row) }.Count(p => p.Z > 0) >= rowsAloft)];
            foreach (int one in aloft)
            {
                foreach (int other in aloft.Where(other => other > one))
                {
                    Xyz before = At(one, row - 1) - At(other, row - 1);
                    least = Math.Min(least, default(Xyz).DistanceTo(before, At(one, row) - At(other, row)));
                }
            }
        }

        return least;
    }

    /// <summary>The least distance between two drones in the air if they fly on straight for some seconds.</summary>
    public double SeparationAfterTheEnd(double seconds)
    {
        Xyz[] places =
        [
            .. Drones.Select(d => At(d, Rows - 1) + ((At(d, Rows - 1) - At(d, Rows - 2)) * (seconds / Step)))
                .Where(place => place.Z > 0),
        ];
        return places.SelectMany((one, i) => places[..i].Select(other => (one - other).Length))
            .DefaultIfEmpty(double.PositiveInfinity).Min();
    }

    /// <summary>The share of a rectangle from the origin to a corner that was seen, counted on random points.</summary>
    /// <param name="corner">The corner.</param>
    /// <param name="swathOf">The width that a drone sees in a row; 0 while it does not look.</param>
    public double ShareSeen(Xyz corner, Func<int, int, double> swathOf)
    {
        const int Cells = 150;
        var random = new Random(1);
        var cell = new Xyz(corner.X / Cells, corner.Y / Cells, 0);
        Xyz?[] unseen =
        [
            .. Enumerable.Range(0, Cells * Cells).Select(i => (Xyz?)new Xyz(
                ((i / Cells) + random.NextDouble()) * cell.X, ((i % Cells) + random.NextDouble()) * cell.Y, 0)),
        ];
        IEnumerable<int> CellsNear(double from, double to, double radius, double size)
        {
            int first = Math.Max(0, (int)((Math.Min(from, to) - radius) / size));
            int last = Math.Min(Cells - 1, (int)((Math.Max(from, to) + radius) / size));
            return Enumerable.Range(first, Math.Max(0, last + 1 - first));
        }

        foreach ((int drone, int row) in Drones.SelectMany(_ => Enumerable.Range(1, Rows - 1), (d, row) => (d, row)))
        {
            double radius = Math.Min(swathOf(drone, row - 1), swathOf(drone, row)) / 2;
            Xyz from = At(drone, row - 1).Level;
            Xyz to = At(drone, row).Level;
            foreach (int column in radius > 0 ? CellsNear(from.X, to.X, radius, cell.X) : [])
            {
                foreach (int index in CellsNear(from.Y, to.Y, radius, cell.Y).Select(line => (column * Cells) + line))
                {
                    unseen[index] = unseen[index]?.DistanceTo(from, to) <= radius ? null : unseen[index];
                }
            }
        }

        return unseen.Count(point => point is null) / (double)unseen.Length;
    }

    private static double NumberOf(string cell) => double.Parse(cell, CultureInfo.InvariantCulture);
}
