using System.CommandLine;
using TaskSwarm.App.Output;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Scenarios.Import.Mappings;

namespace TaskSwarm.App.Scenarios;

/// <summary>The options by which the reading of tables is confirmed once.</summary>
internal sealed class MappingOptions
{
    public Option<string?> File { get; } = Options.Text(
        "--mapping", "FILE", "Read tables as this file says; if it is not there, write it for you to check");

    public Option<bool> Refuse { get; } =
        Options.Flag("--no-assumptions", "Refuse tables with an assumption that is not confirmed");

    public Option<string[]> Skip { get; } = Options
        .Repeated(Worksheet.SkipOption, "hidden|struck", "Skip a workbook's hidden or struck-out rows (repeatable)")
        .AcceptOnlyFromAmong(Worksheet.Hidden, Worksheet.Struck);

    public Option[] All => [File, Refuse, Skip];

    /// <param name="parsed">The command line.</param>
    /// <param name="listsColumns">Whether to say how confirmed tables are read too.</param>
    public MappingRequest Read(ParseResult parsed, bool listsColumns = false)
    {
        string? path = parsed.GetValue(File);
        string[]? skipped = parsed.GetValue(Skip) is [_, ..] marks ? marks : null;
        if (path is null || !Path.Exists(path))
        {
            OutputFile.Require(path, mayReplace: false, File.Name);
            return new MappingRequest
            {
                File = path,
                RefusesAssumptions = parsed.GetValue(Refuse),
                Mappings = new TableMappings("", "", skippedMarks: skipped),
            };
        }

        string text = InstanceFile.ReadText(path, out Problem? error) ?? throw new UsageException([error!]);
        try
        {
            return new MappingRequest
            {
                File = path,
                Text = text.Trim() == "" ? null : text,
                RefusesAssumptions = parsed.GetValue(Refuse),
                Mappings = new TableMappings(path, text, listsColumns, skipped),
            };
        }
        catch (InputException e)
        {
            throw new UsageException(e.Problems);
        }
    }
}

/// <summary>What one command is to do with the mappings of its tables.</summary>
internal sealed record MappingRequest
{
    /// <summary>The mapping file; null if none is named.</summary>
    public string? File { get; init; }

    /// <summary>Its text; null if it is to be written.</summary>
    public string? Text { get; init; }

    public bool RefusesAssumptions { get; init; }

    /// <summary>Whether another option of the command confirms an assumption.</summary>
    public Func<InputTableAssumption, bool> IsConfirmed { get; init; } = _ => false;

    public TableMappings Mappings { get; init; } = new();

    /// <summary>The lines that show a mapping for which no file is named.</summary>
    public static string[] Printed(string text) =>
        ["", "# Add --mapping FILE to have this mapping written, and fill it in.", .. text.TrimEnd().Split('\n')];

    /// <summary>Writes the mapping if there is none, or adds to it a further table that has assumptions.</summary>
    /// <exception cref="UsageException">The file cannot be written.</exception>
    public void Save(Terminal terminal, TableMappings used)
    {
        string sections = Text is null ? used.Text : used.Additions;
        if (File is null || sections == "")
        {
            terminal.Error.WriteLines(
                File is not null && used.Text == "" ? [$"{File}: warning: no table is read"] : []);
            return;
        }

        if (OutputFile.WriteText(File, (Text ?? MappingFile.Introduction) + sections) is { } reason)
        {
            throw new UsageException($"--mapping {File}: {reason}");
        }

        terminal.Error.WriteLine(
            $"{File}: {(Text is null ? "written" : "added a table")}; check it, since it counts as confirmed "
            + "from now on");
    }

    /// <summary>Writes the mapping of refused tables for the user to fill in. What the file has already stays.
    /// </summary>
    /// <returns>The lines that say so or, if no file is named, those of the mapping.</returns>
    public string[] SaveDraft(IReadOnlyList<TableMapper> tables)
    {
        string sections = string.Concat(tables.Where(table => table.Declared is null).Select(MappingDraft.Of));
        if (sections == "")
        {
            return tables is [] || Text is null ? [] : [$"{File}: correct the columns there, and repeat the command"];
        }

        string text = (Text is null ? MappingFile.Introduction : Text + "\n") + MappingDraft.Instructions + sections;
        if (File is null)
        {
            return Printed(text);
        }

        return OutputFile.WriteText(File, text) is { } reason
            ? [$"--mapping {File}: {reason}"]
            : [$"{File}: {(Text is null ? "written" : "added a table")}; fill it in, and repeat the command"];
    }

    /// <summary>Why the command is not to go on; nothing if it may.</summary>
    public string[] Objections(IReadOnlyList<InputTableAssumption> assumptions)
    {
        InputTableAssumption[] open =
            [.. assumptions.Where(assumption => RefusesAssumptions && !IsConfirmed(assumption))];
        return open is [] ? [] :
        [
            .. open.Select(assumption => assumption.ToString()),
            $"--no-assumptions: found {Readable.Of(open.Length, "assumption")}; choose a reading for each, or "
            + $"confirm them in {File ?? "a file that --mapping FILE writes"}",
        ];
    }
}
