using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>Reads the rows of a table of outcomes by its mapping.</summary>
internal sealed class OutcomeSheet(TextTable table, OutcomeColumns columns)
{
    public OutcomeColumns Columns => columns;

    /// <summary>The keys of its tasks, as one text.</summary>
    public string Tasks
    {
        get
        {
            int[] keys = columns.Keys()[0];
            return string.Join('\n', table.Rows.Select((row, k) => KeyOf(row, k, keys)).Order(StringComparer.Ordinal));
        }
    }

    /// <summary>Adds its outcomes to those of earlier files, with what its path says of them.</summary>
    public void ReadInto(
        OutcomeRows rows, int[] keys, ICollection<string> notes, (string? Model, string? Evaluation) named = default)
    {
        int[] others = [.. columns.Descriptions.Except(named.Evaluation is null ? [] : keys)];
        foreach ((int number, TableRow row) in table.Rows.Index())
        {
            string key = KeyOf(row, number, keys);
            if (IsSummary(row, key))
            {
                notes.Add($"{table.PlaceOf(row.Line)}: left out this row, which is no outcome of a model on a task");
                continue;
            }

            int task = rows.Task(named.Evaluation is null ? key : $"{named.Evaluation}/{key}");
            if (named.Evaluation is not null)
            {
                rows.Describe(task, "evaluation", named.Evaluation);
            }

            Describe(rows, task, row, others);
            string? expected = columns.Expected is int column ? row.Cells[column] : null;
            foreach ((string name, OutcomeCells cells) in columns.Cells)
            {
                string model = columns.Model is int own ? ModelIn(row, own) : named.Model ?? name;
                rows.Add(model, task, cells.Read(row, expected));
            }
        }
    }

    private static string KeyOf(TableRow row, int number, int[] keys) =>
        keys is [] ? Invariant($"task-{number + 1}") : string.Join('/', keys.Select(column => row.Cells[column]));

    private string ModelIn(TableRow row, int model) => columns.Variants is []
        ? row.Cells[model]
        : string.Join(' ', columns.Variants.Prepend(model).Select(column => row.Cells[column])).TrimEnd();

    /// <summary>Spreadsheets often end with a row of sums or means.</summary>
    private bool IsSummary(TableRow row, string key)
    {
        static bool IsSum(string cell) => cell.ToUpperInvariant()
            is "" or "ALL" or "TOTAL" or "SUM" or "MEAN" or "AVERAGE" or "AVG" or "ACCURACY" or "OVERALL";
        return IsSum(key) || (columns.Model is int model && IsSum(row.Cells[model]));
    }

    private void Describe(OutcomeRows rows, int task, TableRow row, int[] others)
    {
        foreach (int column in others)
        {
            rows.Describe(task, table.Names[column], row.Cells[column]);
        }

        if (columns.Prompt is int prompt)
        {
            rows.SetPrompt(task, table.Names[prompt], row.Cells[prompt]);
        }

        if (columns.Expected is int expected)
        {
            rows.Describe(task, OutcomeTable.Expected, row.Cells[expected]);
        }
    }
}
