using System.Collections.Immutable;
using TaskSwarm.Kernel;
using TaskSwarm.Learning.Data;
using TaskSwarm.Learning.Models;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.ModelCollaboration;

/// <summary>Reads a table with a row for each example and a column for its class.</summary>
/// <remarks>Classes are numbered from 0, in sorted order. A text column with up to 50 different values is one-hot
/// encoded, and other text columns are dropped. An empty cell in a column of numbers gets the mean of that column.
/// All that is known of a column of inputs comes from the rows to learn from, so no test row shapes a model.</remarks>
/// <param name="file">The file's name.</param>
/// <param name="problems">Receives its errors.</param>
/// <param name="note">Receives what was understood.</param>
internal sealed class LabelledTable(string file, List<Problem> problems, Action<string> note)
{
    private const int MaxClasses = 256;
    private const int MaxCategories = 50;
    private const int MaxNumbers = 32_000_000;

    /// <summary>Every fifth example of a class is for tests, whatever the seed: runs are judged by the same ones.
    /// </summary>
    private const int TestEvery = 5;

    private static readonly string[] Labels = ["label", "target", "class", "klasse", "species", "diagnosis", "outcome"];

    /// <summary>The examples; null if problems were reported.</summary>
    /// <param name="bytes">The file.</param>
    /// <param name="chosen">The column of the classes; null for one with a usual name, or else the last.</param>
    /// <param name="scales">Whether to standardise numbers; models from files expect them as they are.</param>
    public DataSet? Read(byte[] bytes, string? chosen, bool scales)
    {
        // pandas numbers columns without a name; any other row of numbers is an example.
        if (TableFile.Open(file, bytes, bytes.StartsWith("0,1,2,"u8) ? [] : ["no. 1"], problems) is not { } table)
        {
            return null;
        }

        Column[] columns = [.. table.Names.Select((name, place) => new Column(name, place))];
        int rows = 0;
        foreach (TableRow row in table.Rows)
        {
            foreach (Column column in columns)
            {
                column.Add(row, rows);
            }

            rows++;
        }

        Column[] named =
            [.. columns.Where(c => chosen is null ? Labels.Contains(c.Key) : c.Key == TableColumn.Fold(chosen))];
        if ((named is [] && chosen is null ? columns[^1..] : named) is not [{ AreClasses: true } label])
        {
            IEnumerable<string> fit = columns.Where(c => c.AreClasses).Take(5).Select(c => $"\"{c.Name}\"");
            return Refuse(
                named.Length > 1 ? $"both {named[0].Name} and {named[1].Name}"
                    : $"no classes in a column \"{chosen ?? named.LastOrDefault(columns[^1]).Name}\"",
                $"one column of 2 to {MaxClasses} classes: call it label, or run with --set data.label="
                    + string.Join(" or ", fit.DefaultIfEmpty("NAME")));
        }

        Column[] others = [.. columns.Where(c => c != label).Select(c => new Column(c.Name, c.Place))];
        int learnt = Fit(table, label, others);
        Column[] inputs = [.. others.Where(c => c.Width > 0)];
        note($"{file}: label {label.Name}: {string.Join(", ", label.Values.Select((name, i) => $"{i} = {name}"))}"
            + (chosen is null ? "; label: COLUMN under data chooses another" : ""));
        foreach (Column column in inputs.Append(label).Where(column => column.Slips.Count > 0))
        {
            note($"{file}: {column.Name}: {string.Join(", ", column.Slips.Select(s => $"{s.Key} is {s.Value}"))}");
        }

        string numbers = scales ? "standardised numbers" : "numbers";
        string Treatment(Column column) => column switch
        {
            { IsCounter: true } => "left out, since they count up like row numbers",
            { Width: 0 } => "left out",
            { IsNumeric: false } => "categories",
            _ when column.Count < learnt => numbers + ", with the mean in gaps",
            _ => numbers,
        };
        foreach (IGrouping<string, Column> alike in others.GroupBy(Treatment))
        {
            note($"{file}: {alike.Key}: {Listing.Some(alike.Select(c => c.Name), limit: 12)}");
        }

        long size = (long)rows * inputs.Sum(c => c.Width);
        if (size is 0 or > MaxNumbers)
        {
            return Refuse(Invariant($"{size} numbers to learn from"), $"1 to {MaxNumbers}");
        }

        return problems.Count > 0 ? null : Split(table, label, inputs, scales);
    }

    /// <summary>The rows with their classes, and whether they are for tests. The class is -1 without a label.</summary>
    private static IEnumerable<(TableRow Row, int Class, bool IsTest)> Partition(TextTable table, Column label)
    {
        int[] seen = new int[MaxClasses];
        foreach (TableRow row in table.Rows)
        {
            int own = label.IsGap(row) ? -1 : label.IndexIn(row);
            yield return (row, own, own >= 0 && ++seen[own] % TestEvery == 2);
        }
    }

    /// <summary>Shows columns the rows to learn from, and returns the number of those.</summary>
    private static int Fit(TextTable table, Column label, Column[] columns)
    {
        int learnt = 0;
        foreach ((int number, (TableRow row, int own, bool isTest)) in Partition(table, label).Index())
        {
            if (own < 0 || isTest)
            {
                continue;
            }

            learnt++;
            foreach (Column column in columns)
            {
                column.Add(row, number);
            }
        }

        return learnt;
    }

    private DataSet? Split(TextTable table, Column label, Column[] inputs, bool scales)
    {
        (List<float> Numbers, List<byte> Classes) training = ([], []);
        (List<float> Numbers, List<byte> Classes) testing = ([], []);
        List<int> skipped = [];
        foreach ((TableRow row, int own, bool isTest) in Partition(table, label))
        {
            if (own < 0)
            {
                skipped.Add(row.Line);
                continue;
            }

            (List<float> numbers, List<byte> classes) = isTest ? testing : training;
            classes.Add((byte)own);
            foreach (Column input in inputs)
            {
                input.Write(row, numbers, scales);
            }
        }

        note(Invariant($"{file}: {training.Classes.Count} rows to learn from, {testing.Classes.Count} for tests")
            + (skipped is [] ? "" : Invariant($"; skipped {skipped.Count} without a label, first row {skipped[0]}")));
        return problems.Count > 0 ? null : new DataSet(
            new(training.Numbers.ToArray(), [.. training.Classes]),
            new(testing.Numbers.ToArray(), [.. testing.Classes]));
    }

    private DataSet? Refuse(string found, string expected)
    {
        problems.Add(new Problem(new SourcePlace(file, 0, 0), "", found, expected));
        return null;
    }

    /// <summary>What some rows tell about a column.</summary>
    private sealed class Column(string name, int place)
    {
        private readonly Dictionary<string, (double? Number, int Count)> _values = new(StringComparer.Ordinal);
        private (int Count, double Mean, double Squares) _numbers;

        /// <summary>The last value and its row, and over how many rows the values have risen by one a row.</summary>
        private (double? Last, int Row, int Steps) _counter;
        private int _firstRow;

        public string Name => name;

        public int Place => place;

        public string Key { get; } = TableColumn.Fold(name);

        /// <summary>The number of cells with a value.</summary>
        public int Count { get; private set; }

        /// <summary>In the order of scikit-learn, so that its models mean the same classes.</summary>
        public string[] Values => field ??=
            [.. _values.Keys.Except(Slips.Keys).OrderBy(v => _values[v].Number).ThenBy(v => v, StringComparer.Ordinal)];

        /// <summary>The usual spelling of words in another case. Short ones must be rare: Aa and AA differ.</summary>
        public OrderedDictionary<string, string> Slips => field ??= new(
            from alike in _values.Keys.Order(StringComparer.Ordinal).GroupBy(word => word.ToUpperInvariant())
            let usual = alike.MaxBy(word => _values[word].Count)
            from word in alike
            where word != usual && (word.Length > 2 || 4 * _values[word].Count <= _values[usual].Count)
            select KeyValuePair.Create(word, usual));

        /// <summary>A few words among numbers are slips, which are refused.</summary>
        public bool IsNumeric => Count > 0 && _numbers.Count >= 0.75 * Count;

        public bool AreClasses => _values.Count <= MaxClasses && Values.Length > 1 && 2 * Values.Length <= Count
            && _values.Values.All(value => double.IsInteger(value.Number ?? 0));

        public bool IsCounter => _counter.Steps > Math.Max(8, 0.9 * (_counter.Row - _firstRow + 1));

        /// <summary>Its number of inputs. An id has none: in a sorted table it would give the class away.</summary>
        public int Width
        {
            get
            {
                if (Key.Split('_') is [.., "id"] or ["index" or "no" or "nr" or "row"] or ["unnamed", _]
                    || name.EndsWith("Id", StringComparison.Ordinal) || IsCounter)
                {
                    return 0;
                }

                if (IsNumeric)
                {
                    return 1;
                }

                // Two cells for each value, if the test rows are like those that were seen.
                int cells = Count + ((Count + TestEvery - 2) / (TestEvery - 1));
                return _values.Count <= Math.Clamp(cells / 2, 2, MaxCategories) ? Values.Length : 0;
            }
        }

        /// <summary>Takes a row, whose place counts the rows that are left out too.</summary>
        public void Add(TableRow row, int rowPlace)
        {
            if (IsGap(row))
            {
                return;
            }

            _firstRow = Count == 0 ? rowPlace : _firstRow;
            Count++;
            double? number = NumberIn(row);
            bool isNew = !_values.TryGetValue(row.Cells[place], out (double? Number, int Count) seen);
            int rows = rowPlace - _counter.Row;
            _counter = (number, rowPlace, _counter.Steps + (isNew && number - _counter.Last == rows ? rows : 0));
            if (_values.Count <= MaxClasses)
            {
                _values[row.Cells[place]] = (number, seen.Count + 1);
            }

            if (number is { } value)
            {
                double mean = _numbers.Mean + ((value - _numbers.Mean) / (_numbers.Count + 1));
                _numbers = (_numbers.Count + 1, mean, _numbers.Squares + ((value - _numbers.Mean) * (value - mean)));
            }
        }

        public int IndexIn(TableRow row) => Array.IndexOf(Values, WordIn(row));

        public void Write(TableRow row, List<float> to, bool scales)
        {
            if (!IsNumeric)
            {
                string word = WordIn(row);
                to.AddRange(Values.Select(value => value == word ? 1f : 0f));
                return;
            }

            double number = IsGap(row) ? _numbers.Mean : NumberIn(row) ?? Refuse(row, "a number, as in other rows");
            double deviation = _numbers.Squares > 0 ? Math.Sqrt(_numbers.Squares / _numbers.Count) : 1;
            double standard = Math.Clamp(
                (number - _numbers.Mean) / deviation, -InputScaling.MaxDeviations, InputScaling.MaxDeviations);
            to.Add((float)(scales ? standard : number));
        }

        public bool IsGap(TableRow row) => row.Cells[place] is "" or "?" or "NA" or "N/A" or "NaN" or "nan" or "null"
            or "NULL" or "n/a" or "<NA>" or "#N/A" or "#NA" or "#NV" or "#N/D" or "#NAME?" or ['#', _, .., '!'];

        /// <summary>A test row may have a slip of its own, or a word that no model knows.</summary>
        private string WordIn(TableRow row)
        {
            string cell = row.Cells[place];
            return _values.ContainsKey(cell)
                ? Slips.GetValueOrDefault(cell, cell)
                : Array.Find(Values, value => value.Equals(cell, StringComparison.OrdinalIgnoreCase)) ?? cell;
        }

        /// <summary>Prices and shares count without their signs, which also hide their marks from the table.</summary>
        private double? NumberIn(TableRow row)
        {
            string cell = row.Cells[place];
            string digits = string.Concat(cell.Split('$', '£', '€', '¥', '%')).Trim();
            bool? comma = digits == cell ? null
                : TableLocale.DecimalCommaIn(digits) ?? (cell.AsSpan().ContainsAny("$£¥") ? false : null);
            double? number = comma is null ? row.Table.NumberIn(digits, isWhole: false)
                : new TableLocale(comma, null).Number(digits, isWhole: false);
            return number is { } n && float.IsFinite((float)n) ? n : null;
        }

        private int Refuse(TableRow row, string expected)
        {
            row.Refuse(place, expected);
            return 0;
        }
    }
}
