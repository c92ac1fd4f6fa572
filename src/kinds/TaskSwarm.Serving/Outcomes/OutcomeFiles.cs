using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>Reads outcomes from tables, from the logs of evaluation tools, and from folders of such logs.</summary>
internal sealed class OutcomeFiles(ColumnChoices choices, ICollection<string> notes, TableMappings mappings)
{
    private const string Purpose = "outcomes";
    private const int MaxBytes = 1_000_000_000;
    private const int MaxFiles = 10_000;

    /// <summary>The start of a file that tells its format, bytes.</summary>
    private const int Glance = 1 << 16;

    private static readonly ColumnChoices NoChoices = new([], [], [], null, null, null, null, null);

    private static readonly EnumerationOptions Below = new()
    {
        RecurseSubdirectories = true,
        MaxRecursionDepth = 4,
        AttributesToSkip = FileAttributes.Hidden | FileAttributes.ReparsePoint,
    };

    /// <summary>Whether a file or folder has outcomes beyond doubt.</summary>
    public static bool Recognises(string path)
    {
        if (Directory.Exists(path))
        {
            return LogsIn(path).Any();
        }

        if (IsLog(path))
        {
            return true;
        }

        return TableImport.IsTable(path) && HeadOf(path) is { } head
            && new OutcomeColumns(head, NoChoices, new TableMappings().Begin(Purpose, path)).HasOutcomes;
    }

    /// <exception cref="InputException">A file cannot be read.</exception>
    public OutcomeTable Read(IReadOnlyList<string> paths)
    {
        if (paths is [string only] && !Directory.Exists(only) && !IsLog(only))
        {
            return Finish(ReadOnlyTable(only));
        }

        var rows = new OutcomeRows(paths[0], choices.Models, mappings.Begin("results", paths[0]));
        foreach (string file in paths.SelectMany(FilesOf))
        {
            if (IsLog(file))
            {
                ReadLog(file, rows);
                continue;
            }

            var problems = new List<Problem>();
            OutcomeSheet sheet = OpenSheet(file, problems);
            int[] keys = sheet.Columns.Keys()[0];
            sheet.ReadInto(rows, keys, notes);
            sheet.Columns.Record(keys);
            ThrowIfAny(problems);
        }

        return Finish(rows);
    }

    private static IEnumerable<string> FilesOf(string path)
    {
        if (!Directory.Exists(path))
        {
            return [path];
        }

        string[] logs = [.. LogsIn(path).Order(StringComparer.Ordinal)];
        return logs.Length > 0 ? logs : throw new InputException(
            path, "a folder without results", "those of promptfoo, Inspect or lm-evaluation-harness as JSON",
            "a scenario can list several tables in outcomes.table");
    }

    private static IEnumerable<string> LogsIn(string folder) =>
        Directory.EnumerateFiles(folder, "*", Below).Take(MaxFiles).Where(IsLog);

    private static bool IsLog(string path)
    {
        string ending = Path.GetExtension(PackedFile.InnerName(path)).ToUpperInvariant();
        if (ending is not (".JSON" or ".JSONL"))
        {
            return ending == ".EVAL";
        }

        string head = TextBytes.Decode(PackedFile.HeadOrNothing(path, Glance));
        return InspectLog.Matches(head) || HarnessLog.Matches(head) || PromptfooLog.Matches(head);
    }

    /// <summary>The first rows of a table; null if it cannot be read, or is JSON but no list.</summary>
    private static TextTable? HeadOf(string path)
    {
        if (TableFile.IsWorkbook(path))
        {
            return TableFile.Open(path, [], []);
        }

        byte[] head = PackedFile.HeadOrNothing(path, Glance);
        if (Path.GetExtension(PackedFile.InnerName(path)).ToUpperInvariant() is ".JSON" or ".GEOJSON")
        {
            return TextBytes.Decode(head).TrimStart() is ['[', ..] ? TableFile.Open(path, [], []) : null;
        }

        int end = head.Length < Glance ? head.Length : Array.LastIndexOf(head, (byte)'\n') + 1;
        return end == 0 ? null : TableFile.Open(path, PivotTable.Flatten(head[..end]), [], []);
    }

    private static void ThrowIfAny(List<Problem> problems)
    {
        if (problems.Count > 0)
        {
            throw new InputException([.. problems.Distinct()]);
        }
    }

    private static byte[] ContentOf(string file) =>
        InstanceFile.ReadContent(file, out Problem? error, MaxBytes) ?? throw new InputException(
        [
            error! with { Expected = error.Expected.Replace("an instance file", "outcomes", StringComparison.Ordinal) },
        ]);

    private OutcomeTable Finish(OutcomeRows rows)
    {
        OutcomeTable table = rows.ToTable();
        rows.Mapper.Report(notes);
        return table;
    }

    private void ReadLog(string file, OutcomeRows rows)
    {
        if (file.EndsWith(".eval", StringComparison.OrdinalIgnoreCase))
        {
            throw new InputException(
                file, "a binary log of Inspect", "a JSON log",
                "convert it: inspect log convert --to json --output-dir FOLDER LOG");
        }

        string head = TextBytes.Decode(PackedFile.HeadOrNothing(file, Glance));
        EvaluationLog log = head switch
        {
            _ when HarnessLog.Matches(head) => new HarnessLog(file, rows, notes, choices),
            _ when InspectLog.Matches(head) => new InspectLog(file, rows, notes, choices),
            _ => new PromptfooLog(file, rows, notes, choices),
        };
        log.Read(ContentOf(file));
    }

    private OutcomeSheet OpenSheet(string file, List<Problem> problems)
    {
        TableMapper mapper = mappings.Begin(Purpose, file);
        TextTable table = mapper.Open(PivotTable.Flatten(ContentOf(file)), problems, hasRowLimit: false)
            ?? throw new InputException(problems);
        return new OutcomeSheet(table, new OutcomeColumns(table, choices, mapper));
    }

    /// <summary>Tries other columns for the task if the first give repeats, or give each row a task of its own.
    /// </summary>
    private OutcomeRows ReadOnlyTable(string file)
    {
        var problems = new List<Problem>();
        OutcomeSheet sheet = OpenSheet(file, problems);
        OutcomeRows? best = null;
        int[] bestKeys = [];
        foreach (int[] keys in sheet.Columns.Keys().DistinctBy(keys => string.Join(',', keys)))
        {
            var rows = new OutcomeRows(file, choices.Models, sheet.Columns.Mapper);
            sheet.ReadInto(rows, keys, notes);
            ThrowIfAny(problems);
            if (best is null || FlawsOf(rows) < FlawsOf(best))
            {
                best = rows;
                bestKeys = keys;
            }

            if (rows.Repeats == 0 && (rows.Models < 2 || rows.Tasks < rows.Pairs))
            {
                break;
            }
        }

        sheet.Columns.Record(bestKeys);
        return best!;
    }

    /// <summary>Outcomes that are left out, or else missing.</summary>
    private static long FlawsOf(OutcomeRows rows) => rows.Repeats + ((long)rows.Models * rows.Tasks) - rows.Pairs;
}
