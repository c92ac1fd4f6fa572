using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Logistics.Plans;

/// <summary>A row of a route sheet; a number is null if its cell is empty, missing or not numeric.</summary>
internal sealed record SheetRow(TableRow Cells, string Vehicle, string Order, string What)
{
    public double? Tour { get; init; }

    public double? Stop { get; init; }

    public double? LegKm { get; init; }

    public double? TotalKm { get; init; }
}

/// <summary>A sheet row with the index of its tour. A loose row stands outside all tours.</summary>
internal readonly record struct TourRow(SheetRow Row, int Tour, bool IsLoose);

/// <summary>Sorts one vehicle's rows into driving order: by their tour and stop numbers if they have any, and otherwise
/// from top to bottom.</summary>
internal sealed class SheetTourSorter
{
    /// <summary>The tolerance when comparing three distances that a spreadsheet may each have rounded to 0.1 km.
    /// </summary>
    private const double RoundingKm = 0.15;

    /// <param name="rows">The rows, from top to bottom.</param>
    /// <param name="tourOf">Reads a row's tour number, and reports a cell that is not a number.</param>
    public SheetTourSorter(SheetRow[] rows, Func<SheetRow, int?> tourOf)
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

    /// <summary>The line numbers of the orders whose stop numbers put them at another position in their tour than the
    /// row order does.</summary>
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
    public bool IsEdited => Rows.Any(row => row.IsLoose) || Driven.Zip(Driven.Skip(1)).Any(
        pair => pair.First.Tour == pair.Second.Tour && !Follows(pair.First.Row, pair.Second.Row));

    /// <summary>A delay has neither a number nor a distance, and would hide a gap between its neighbours.</summary>
    private IEnumerable<TourRow> Driven => Rows.Where(row => row.Row.What != PlanRow.Delay);

    /// <summary>Whether the stop numbers and distances, where present, are consistent with <paramref name="row"/>
    /// directly following <paramref name="before"/>.</summary>
    public static bool Follows(SheetRow before, SheetRow row) =>
        row.Stop - before.Stop is null or 1 && row.TotalKm - before.TotalKm - row.LegKm is null
            or (>= -RoundingKm and <= RoundingKm);

    /// <summary>Assigns rows to tours from top to bottom. Each start row begins a tour. Without start rows the column
    /// <c>tour</c> decides; without both, two consecutive blank rows are read as an end and a start.</summary>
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

    /// <summary>Reassigns rows to tours by their tour numbers, because sorting a sheet separates stops from their start
    /// rows. A row outside the tours whose stop number is taken came from another vehicle, and stays loose.</summary>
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

    /// <summary>Sorts a tour's rows by stop number. A row without a number stays after the row above it, and equal
    /// numbers keep their order.</summary>
    private static IEnumerable<TourRow> ByNumbers(TourRow[] tour)
    {
        if (RestartsNumbering([.. tour.Where(row => row.Row.Order != "").Select(row => row.Row.Stop).OfType<double>()]))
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

    /// <summary>Whether the numbers restart, as in 1, 2, 3, 1, 2. They then belong to several trips, which sorting
    /// would mix.</summary>
    private static bool RestartsNumbering(double[] numbers) =>
        numbers.Skip(1).Any(number => number == numbers[0])
        && numbers.Zip(numbers.Skip(1)).All(pair => pair.Second == pair.First + 1 || pair.Second == numbers[0]);
}
