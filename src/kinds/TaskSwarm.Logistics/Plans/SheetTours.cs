using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Logistics.Plans;

/// <summary>A row of a sheet; numbers are null where a cell is empty, missing or no number.</summary>
internal sealed record SheetRow(TableRow Cells, string Vehicle, string Order, string What)
{
    public double? Tour { get; init; }

    public double? Stop { get; init; }

    public double? LegKm { get; init; }

    public double? TotalKm { get; init; }
}

/// <summary>A row with its tour; a loose one belongs to none.</summary>
internal readonly record struct TourRow(SheetRow Row, int Tour, bool IsLoose);

/// <summary>Puts the rows of one vehicle into the order in which they are driven: by their numbers where they have
/// any, and otherwise from top to bottom.</summary>
internal sealed class SheetTours
{
    /// <summary>A spreadsheet may have rounded three distances to a tenth of a kilometre.</summary>
    private const double RoundingKm = 0.15;

    /// <param name="rows">The rows, from top to bottom.</param>
    /// <param name="tourOf">Reads the number of a row's tour, and reports a cell that is none.</param>
    public SheetTours(SheetRow[] rows, Func<SheetRow, int?> tourOf)
    {
        TourRow[] placed = ByPosition(rows, tourOf);
        MoveToNumberedTours(placed);
        Rows =
        [
            .. placed.Where(row => !row.IsLoose).GroupBy(row => row.Tour).OrderBy(tour => tour.Key)
                .SelectMany(tour => ByNumbers([.. tour])),
            .. placed.Where(row => row.IsLoose),
        ];
    }

    public TourRow[] Rows { get; }

    /// <summary>The lines of the orders whose numbers have given them another place within their tour.</summary>
    public int[] Overruled =>
    [
        .. from row in Rows
           where !row.IsLoose && row.Row.Order != ""
           group row.Row.Cells.Line by row.Tour into lines
           from pair in lines.Zip(lines.Order())
           where pair.First != pair.Second
           select pair.First,
    ];

    /// <summary>Whether numbers or distances show that a row was added, moved or deleted.</summary>
    public bool IsEdited => Rows.Any(row => row.IsLoose) || Rows.Zip(Rows.Skip(1)).Any(
        pair => pair.First.Tour == pair.Second.Tour && !Follows(pair.First.Row, pair.Second.Row));

    /// <summary>Whether numbers and distances, as far as there are any, put a row right after another.</summary>
    public static bool Follows(SheetRow before, SheetRow row) =>
        row.Stop - before.Stop is null or 1 && row.TotalKm - before.TotalKm - row.LegKm is null
            or (>= -RoundingKm and <= RoundingKm);

    /// <summary>A start begins a tour. Without starts the column of tours counts, and without both, two rows without an
    /// order are an end and a start.</summary>
    private static TourRow[] ByPosition(SheetRow[] rows, Func<SheetRow, int?> tourOf)
    {
        bool hasStart = Array.Exists(rows, row => row.What == "start");
        bool isOnTour = false;
        int tour = 1;
        int blanks = 0;
        List<TourRow> placed = [];
        foreach (SheetRow row in rows)
        {
            isOnTour |= row.What == "start";
            blanks = row.Order + row.What == "" ? blanks + 1 : 0;
            if (!hasStart && tourOf(row) is { } numbered)
            {
                tour = numbered;
            }
            else if (row.What == "start" || blanks == 2)
            {
                tour++;
            }

            placed.Add(new TourRow(row, tour, IsLoose: hasStart && !isOnTour && row.Order != ""));
            isOnTour &= row.What != "end";
        }

        return [.. placed];
    }

    /// <summary>Sorting a sheet parts the stops from their starts, but their numbers still say where they belong. A row
    /// outside the tours whose number is not free has come from another vehicle, and stays loose.</summary>
    private static void MoveToNumberedTours(TourRow[] placed)
    {
        SheetRow[] rows = Array.ConvertAll(placed, row => row.Row);
        List<double?> tours = [.. rows.Where(row => row.What == "start").Select(row => row.Tour).Order()];
        if (tours is [] || tours.Distinct().Count() < tours.Count || Array.TrueForAll(rows, row => row.Stop is null))
        {
            return;
        }

        ILookup<(double? Tour, double? Stop), SheetRow> numbered = rows.ToLookup(row => (row.Tour, row.Stop));
        ILookup<double?, double?> ends = rows.Where(row => row.What == "end").ToLookup(row => row.Tour, r => r.Stop);
        int current = 0;
        for (int i = 0; i < rows.Length; i++)
        {
            SheetRow row = rows[i];
            int own = tours.IndexOf(row.Tour);
            if (row.What == "start")
            {
                current = own;
            }

            bool isFree = row.Stop is not null && numbered[(row.Tour, row.Stop)].Count() == 1
                && !ends[row.Tour].Any(end => end < row.Stop);
            placed[i] = own >= 0 && row.Stop is not null && (isFree || !placed[i].IsLoose)
                ? new TourRow(row, own, IsLoose: false)
                : placed[i] with { Tour = current };
        }
    }

    /// <summary>A row without a number stays behind the row above it, and equal numbers keep their order.</summary>
    private static IEnumerable<TourRow> ByNumbers(TourRow[] tour)
    {
        if (CountsAnew([.. tour.Where(row => row.Row.Order != "").Select(row => row.Row.Stop).OfType<double>()]))
        {
            return tour;
        }

        List<(double Number, TourRow Row)> numbered = [];
        double above = double.NegativeInfinity;
        foreach (TourRow row in tour)
        {
            if (row.Row.What != "end")
            {
                above = row.Row.Stop ?? above;
            }

            double number = row.Row.What switch
            {
                "start" => double.MinValue,
                "end" when row.Row.Stop is not null => double.MaxValue,
                _ => Math.Max(above, double.MinValue),
            };
            numbered.Add((number, row));
        }

        return numbered.OrderBy(row => row.Number).Select(row => row.Row);
    }

    /// <summary>Whether numbers run as 1, 2, 3, 1, 2: those of several trips, which sorting would mix.</summary>
    private static bool CountsAnew(double[] numbers) =>
        numbers.Skip(1).Any(number => number == numbers[0])
        && numbers.Zip(numbers.Skip(1)).All(pair => pair.Second == pair.First + 1 || pair.Second == numbers[0]);
}
