namespace TaskSwarm.Logistics.Travel;

/// <summary>Reads matrices as spreadsheets save them: a square, with or without names around it, or a row for each pair
/// of places.</summary>
internal static class CsvMatrices
{
    private const int TitleRows = 20;

    private static readonly string[] Origins = ["from", "origin", "source", "von", "start"];
    private static readonly string[] Destinations = ["to", "destination", "target", "nach", "ziel"];
    private static readonly string[] Times = ["duration", "time", "dauer", "fahrzeit", "zeit"];
    private static readonly string[] Lengths = ["distance", "length", "entfernung", "distanz", "strecke"];

    /// <exception cref="InvalidDataException">The text is no such table.</exception>
    public static MatrixFile Read(MatrixText text)
    {
        for (int line = 1; line <= TitleRows; line++)
        {
            byte[] first = [.. text.Through('\n')];
            char separator = "\t;|,".FirstOrDefault(s => Cells(first, s).Length > 1, ',');
            string[] head = Cells(first, separator);
            if (head.Count(cell => cell.Length > 0) > 1)
            {
                return Find(head, Origins) is >= 0 and var from && Find(head, Destinations) is >= 0 and var to
                    && from != to && head.Any(cell => SecondsIn(cell) is not null || Has(cell, Times))
                    ? Pairs(text, separator, head, line)
                    : Square(text, separator, head, line);
            }
        }

        throw new InvalidDataException("no row with several cells");
    }

    private static MatrixFile Square(MatrixText text, char separator, string[] head, int line)
    {
        // A matrix begins with the way from the first place to itself.
        bool hasNames = head[0].Length == 0 || head[0].Any(c => c is not ('0' or '.' or ','));
        List<float[]> rows = hasNames ? [] : [[.. head.Select((cell, n) => MatrixText.Number(cell, line, n + 1))]];
        List<string> names = [];
        while (Next(text, separator, ref line) is { Length: > 0 } row && rows.Count <= head.Length)
        {
            int skipped = hasNames ? NameLength(row, separator) : 0;
            names.AddRange(hasNames ? Cells(row[..skipped], separator).Take(1) : []);
            rows.Add(MatrixText.Numbers(row[skipped..], (byte)separator, line));
        }

        float[][] matrix = MatrixText.Square(rows);
        if (hasNames && !names.SequenceEqual(head.Skip(1)))
        {
            throw new InvalidDataException("other names before the rows than above the columns, or in another order");
        }

        bool isLength = MetresIn(head[0]) is not null || Has(head[0], Lengths);
        return new MatrixFile([isLength ? new("", null, Mirrored(matrix)) : new("", Mirrored(matrix), null)])
        {
            Names = [.. names],
            Seconds = SecondsIn(head[0]),
            Metres = MetresIn(head[0]),
        };
    }

    private static MatrixFile Pairs(MatrixText text, char separator, string[] head, int line)
    {
        (int from, int to, int profile) =
            (Find(head, Origins), Find(head, Destinations), Find(head, ["profile", "profil"]));
        int time = Array.FindIndex(head, cell => Has(cell, Times) || SecondsIn(cell) is not null);
        int length = Array.FindIndex(head, cell => Has(cell, Lengths) || MetresIn(cell) is not null);
        OrderedDictionary<string, int> places = new(StringComparer.Ordinal);
        OrderedDictionary<string, List<Pair>> profiles = new(StringComparer.Ordinal);
        int NumberOf(string name) => places.TryAdd(name, places.Count) && places.Count > MatrixText.MostPlaces
            ? throw new InvalidDataException(Invariant($"more than the {MatrixText.MostPlaces} places that are read"))
            : places[name];
        while (Next(text, separator, ref line) is { Length: > 0 } row)
        {
            string[] cells = Cells(row, separator);
            string Cell(int column) => cells.ElementAtOrDefault(column) ?? "";
            float Value(int column) => separator == ',' && Cell(column) is [.., ',', _, _, _]
                ? throw new InvalidDataException(Invariant($"'{Cell(column)}' in row {line}: thousands or decimals"))
                : MatrixText.Number(Cell(column), line, column + 1);
            profiles.TryAdd(Cell(profile), []);
            profiles[Cell(profile)]
                .Add(new(line, NumberOf(Cell(from)), NumberOf(Cell(to)), Value(time), Value(length)));
        }

        return new MatrixFile([.. profiles.Select(p => new TravelMatrix(
            p.Key, Filled(places.Count, p.Value, pair => pair.Time),
            length < 0 ? null : Filled(places.Count, p.Value, pair => pair.Length)))])
        {
            Names = [.. places.Keys],
            Seconds = SecondsIn(head[time]),
            Metres = length < 0 ? null : MetresIn(head[length]),
        };
    }

    private static float[][] Filled(int count, List<Pair> pairs, Func<Pair, float> value)
    {
        float[][] matrix =
            [.. Enumerable.Range(0, count).Select(_ => Enumerable.Repeat(MatrixText.Empty, count).ToArray())];
        foreach (Pair pair in pairs)
        {
            matrix[pair.From][pair.To] = matrix[pair.From][pair.To] == MatrixText.Empty
                ? value(pair)
                : throw new InvalidDataException(Invariant(
                    $"a pair of places again in row {pair.Line}; each of \"hours\" needs a file of its own"));
        }

        return Mirrored(matrix);
    }

    /// <summary>Fills each empty cell with the way back, as tables with one triangle mean it.</summary>
    private static float[][] Mirrored(float[][] matrix)
    {
        for (int from = 0; from < matrix.Length; from++)
        {
            for (int to = 0; to < matrix.Length; to++)
            {
                if (matrix[from][to] == MatrixText.Empty)
                {
                    matrix[from][to] = from == to ? 0
                        : matrix[to][from] != MatrixText.Empty ? matrix[to][from]
                        : throw new InvalidDataException(Invariant(
                            $"no value between places {from + 1} and {to + 1}; write null where no road leads"));
                }
            }
        }

        return matrix;
    }

    /// <summary>The next row that has any text; empty at the end.</summary>
    private static ReadOnlySpan<byte> Next(MatrixText text, char separator, scoped ref int line)
    {
        while (text.Through('\n') is { Length: > 0 } row)
        {
            line++;
            if (row.ContainsAnyExcept([(byte)separator, (byte)' ', (byte)'"', (byte)'\r', (byte)'\n']))
            {
                return row.TrimEnd("\r\n"u8);
            }
        }

        return [];
    }

    /// <summary>Bytes of the first cell with its separator.</summary>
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

    private static string[] Cells(ReadOnlySpan<byte> row, char separator) =>
        TextTable.CellsOf(TextBytes.Decode(row), separator);

    private static int Find(string[] head, string[] words) => Array.FindIndex(head, cell => Has(cell, words));

    private static bool Has(string title, params string[] words) =>
        TableColumn.Fold(title).Split('_').Any(words.Contains);

    private static double? SecondsIn(string title) =>
        Has(title, "min", "minutes", "minuten") ? 60
        : Has(title, "h", "hours", "stunden") ? 3600
        : Has(title, "s", "sec", "seconds", "sekunden") ? 1 : null;

    private static double? MetresIn(string title) =>
        Has(title, "km", "kilometres", "kilometers", "kilometer") ? 1000
        : Has(title, "mi", "miles") ? 1609.344
        : Has(title, "m", "metres", "meters", "meter") ? 1 : null;

    private readonly record struct Pair(int Line, int From, int To, float Time, float Length);
}
