using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Travel;

/// <summary>Reads travel matrices from CSV: a square matrix with or without place names, or a table with one row for
/// each pair of places.</summary>
internal static partial class CsvMatrixReader
{
    /// <summary>About how many cells are sampled to detect thousands separators.</summary>
    private const int Sampled = 10_000;

    /// <exception cref="InvalidDataException">The text is not such a table.</exception>
    public static MatrixFile Read(MatrixTextReader text, MatrixColumnDetector columns)
    {
        string title = "";
        for (int line = 1; line <= TextTable.TitleRows; line++)
        {
            byte[] first = [.. text.Through(text.LineEnd)];
            char separator = "\t;|,".FirstOrDefault(s => columns.CellsOf(first, s).Length > 1, ',');
            string[] head = columns.CellsOf(first, separator);
            if (head.Count(cell => cell.Length > 0) > 1)
            {
                columns.Infer(head, title);
                return columns.HasPairs
                    ? Pairs(text, separator, head, line, columns)
                    : Square(text, separator, head, line, columns);
            }

            title = string.Join(' ', [title, .. head]);
        }

        throw new InvalidDataException("no row with several cells");
    }

    private static MatrixFile Square(
        MatrixTextReader text, char separator, string[] head, int line, MatrixColumnDetector columns)
    {
        // A matrix without names begins with 0, the trip from the first place to itself.
        bool hasNames = head[0].Length == 0 || head[0].Any(c => c is not ('0' or '.' or ','));
        List<float[]> rows =
            hasNames ? [] : [[.. head.Select((cell, n) => MatrixTextReader.Number(cell, line, n + 1))]];
        List<string> names = [];
        List<string> sample = [];
        while (Next(text, separator, ref line) is { Length: > 0 } row && rows.Count <= head.Length)
        {
            int skipped = hasNames ? NameLength(row, separator) : 0;
            if (hasNames)
            {
                names.AddRange(columns.CellsOf(row[..skipped], separator).Take(1));
            }

            rows.Add(MatrixTextReader.Numbers(row[skipped..], (byte)separator, line));
            Mirror(rows, rows.Count - 1);
            if (separator != ',' && sample.Count < Sampled)
            {
                sample.AddRange(columns.CellsOf(row[skipped..], separator));
            }
        }

        // Drops the empty trailing columns that spreadsheets save.
        float[][] matrix = MatrixTextReader.Square(rows.ConvertAll(row =>
            row.Length > rows.Count && !row.AsSpan(rows.Count).ContainsAnyExcept(MatrixTextReader.Empty)
                ? row[..rows.Count]
                : row));
        RefuseThousands(sample, columns.Seconds() ?? columns.Metres());
        string[] above = head[1..(Array.FindLastIndex(head, cell => cell != "") + 1)];
        if (hasNames && !names.SequenceEqual(above, StringComparer.OrdinalIgnoreCase))
        {
            throw new InvalidDataException("other names before the rows than above the columns, or in another order");
        }

        return new MatrixFile([columns.Length >= 0 ? new("", null, matrix) : new("", matrix, null)])
        {
            Names = [.. names],
            Seconds = columns.Seconds(),
            Metres = columns.Metres(),
        };
    }

    private static MatrixFile Pairs(
        MatrixTextReader text, char separator, string[] head, int line, MatrixColumnDetector columns)
    {
        (int from, int to, int profile, int time, int length) =
            (columns.From, columns.To, columns.Profile, columns.Time, columns.Length);
        double? unit = null;
        List<(string Time, string Length)> sample = [];
        OrderedDictionary<string, int> places = new(StringComparer.Ordinal);
        OrderedDictionary<string, List<Pair>> profiles = new(StringComparer.Ordinal);
        int NumberOf(string name) => places.TryAdd(name, places.Count) && places.Count > MatrixTextReader.MaxPlaces
            ? throw new InvalidDataException(
                Invariant($"more than the {MatrixTextReader.MaxPlaces} places that are read"))
            : places[name];
        while (Next(text, separator, ref line) is { Length: > 0 } row)
        {
            string[] cells = columns.CellsOf(row, separator);
            string Cell(int column) => cells.ElementAtOrDefault(column) ?? "";
            float Value(int column) => separator == ',' && Cell(column) is [.., ',', _, _, _]
                ? throw new InvalidDataException(Invariant($"'{Cell(column)}' in row {line}: thousands or decimals"))
                : MatrixTextReader.Number(Cell(column), line, column + 1);
            if (separator != ',' && sample.Count < Sampled)
            {
                sample.Add((Cell(time), Cell(length)));
            }

            float taken = Cell(time).Contains(':', StringComparison.Ordinal)
                ? (float)(ClockSeconds(Cell(time), head[time], line)
                    / (unit ??= columns.Seconds(hasClocks: true)!.Value))
                : Value(time);
            profiles.TryAdd(Cell(profile), []);
            profiles[Cell(profile)]
                .Add(new(line, NumberOf(Cell(from)), NumberOf(Cell(to)), taken, Value(length)));
        }

        unit ??= columns.Seconds();
        RefuseThousands(sample.ConvertAll(cells => cells.Time), unit);
        RefuseThousands(sample.ConvertAll(cells => cells.Length), columns.Metres());

        // Refuses a sparse list of pairs: with many places, its full matrix would take gigabytes.
        long needed = places.Count * (places.Count - 1L) / 2;
        if (profiles.Values.FirstOrDefault(pairs => 2L * pairs.Count < needed) is { } few)
        {
            throw new InvalidDataException(Invariant(
                $"only {few.Count} of the {needed} pairs of {places.Count} places; write null where no road leads"));
        }

        return new MatrixFile([.. profiles.Select(p => new TravelMatrix(
            p.Key, Filled(places.Count, p.Value, pair => pair.Time),
            length < 0 ? null : Filled(places.Count, p.Value, pair => pair.Length)))])
        {
            Names = [.. places.Keys],
            Seconds = unit,
            Metres = columns.Metres(),
        };
    }

    /// <summary>Parses a duration such as <c>1:30:00</c> to seconds. <c>1:30</c> is read as hours and minutes, and is
    /// refused if the column title suggests a smaller unit.</summary>
    private static double ClockSeconds(string cell, string title, int line) =>
        (cell.Count(':') > 1 || MatrixColumnDetector.MayHaveHours(title))
        && TimeText.Parse($"{ClockCell.Duration(cell)}") is { } time
            ? time.Seconds
            : throw new InvalidDataException(Invariant($"'{cell}' in row {line}; write a number or h:mm:ss"));

    /// <summary>Refuses seconds or metres such as <c>1.250</c> beside <c>900</c>, where the point is likely a thousands
    /// separator. They are accepted if another cell clearly has decimals, or four digits without a separator.</summary>
    private static void RefuseThousands(List<string> cells, double? unit)
    {
        if (unit is not > 1 && cells.Find(TableLocale.IsNumberInTwoWays) is { } found
            && cells.Exists(cell => cell.Length == 3 && cell.All(char.IsDigit))
            && cells.TrueForAll(cell => TableLocale.IsNumberInTwoWays(cell) || !Decisive().IsMatch(cell)))
        {
            throw new InvalidDataException($"'{found}': thousands or decimals; write no separators of thousands");
        }
    }

    private static float[][] Filled(int count, List<Pair> pairs, Func<Pair, float> value)
    {
        float[][] matrix =
            [.. Enumerable.Range(0, count).Select(_ => Enumerable.Repeat(MatrixTextReader.Empty, count).ToArray())];
        foreach (Pair pair in pairs)
        {
            matrix[pair.From][pair.To] = matrix[pair.From][pair.To] == MatrixTextReader.Empty
                ? value(pair)
                : throw new InvalidDataException(Invariant(
                    $"a duplicate pair of places in row {pair.Line}; each of \"hours\" needs a file of its own"));
        }

        for (int row = 0; row < count; row++)
        {
            Mirror(matrix, row);
        }

        return matrix;
    }

    /// <summary>Fills empty cells between place <paramref name="from"/> and the places before it with the value for the
    /// opposite direction, so that a triangular table becomes a symmetric matrix.</summary>
    private static void Mirror(IReadOnlyList<float[]> matrix, int from)
    {
        float[] row = matrix[from];
        for (int to = 0; to <= from && to < row.Length && from < matrix[to].Length; to++)
        {
            float there = row[to];
            float back = matrix[to][from];
            if (there == MatrixTextReader.Empty || back == MatrixTextReader.Empty)
            {
                if (from != to && there == back)
                {
                    throw new InvalidDataException(Invariant(
                        $"no value between places {to + 1} and {from + 1}; write null where no road leads"));
                }

                row[to] = from == to ? 0 : Math.Max(there, back);
                matrix[to][from] = row[to];
            }
        }
    }

    /// <summary>The next row that is not blank; an empty span at the end of the file.</summary>
    private static ReadOnlySpan<byte> Next(MatrixTextReader text, char separator, scoped ref int line)
    {
        while (text.Through(text.LineEnd) is { Length: > 0 } row)
        {
            line++;
            if (row.ContainsAnyExcept([(byte)separator, (byte)' ', (byte)'"', (byte)'\r', (byte)'\n']))
            {
                return row.TrimEnd("\r\n"u8);
            }
        }

        return [];
    }

    /// <summary>The length in bytes of the row's first cell, including its separator.</summary>
    private static int NameLength(ReadOnlySpan<byte> row, char separator)
    {
        bool isQuoted = false;
        int at = 0;
        for (; at < row.Length && (isQuoted || row[at] != separator); at++)
        {
            isQuoted ^= row[at] == '"';
        }

        return Math.Min(at + 1, row.Length);
    }

    [GeneratedRegex(@"[.,]|\d{4}")]
    private static partial Regex Decisive();

    private readonly record struct Pair(int Line, int From, int To, float Time, float Length);
}
