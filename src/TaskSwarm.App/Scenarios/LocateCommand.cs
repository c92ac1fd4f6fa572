using System.CommandLine;
using TaskSwarm.App.Output;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Streets.Addresses;

namespace TaskSwarm.App.Scenarios;

/// <summary><c>locate</c>: writes a table again with the degrees of its addresses, so that they can be corrected.
/// </summary>
internal sealed class LocateCommand(Terminal terminal)
{
    private readonly Argument<string> _file = Options.FileArgument("Table with addresses");
    private readonly Option<string> _streets = StreetsOption.Required();
    private readonly Option<string> _out = Options.Required("--out", "FILE.csv", "Table to write");
    private readonly Option<string[]> _column = TableOptions.Column();
    private readonly Option<string[]> _sheet = TableOptions.Sheet();
    private readonly Option<bool> _force = Options.Force();

    public Command Build() => new DocumentedCommand(
        "locate", "Look up the addresses of a table in a map, and write their degrees",
        "locate orders.csv --streets town.osm.pbf --out located.csv")
    {
        _file, _streets, _out, _column, _sheet, _force,
    }.Does(Write);

    private static AddressBook BookOf(string streets)
    {
        try
        {
            return AddressBook.Read(streets);
        }
        catch (InvalidDataException e)
        {
            throw StreetsOption.Unreadable(streets, e);
        }
    }

    private int Write(ParseResult parsed)
    {
        string file = parsed.GetRequiredValue(_file);
        string output = parsed.GetRequiredValue(_out);
        if (Path.GetExtension(output).ToLowerInvariant() is ".xlsx" or ".json")
        {
            throw new UsageException($"--out {output}: expected a file that ends in .csv");
        }

        OutputFile.Require(output, parsed.GetValue(_force), "--out");
        var located = new LocatedTable(Open(file, parsed), BookOf(parsed.GetRequiredValue(_streets)));
        terminal.Error.WriteLines(located.Report().Select(sentence => $"{Path.GetFileName(file)}: {sentence}"));
        int code = OutputFile.Report(terminal, output, OutputFile.WriteText(output, located.ToCsv()));
        return located.IsComplete ? code : ExitCode.Failed;
    }

    private TableReading Open(string file, ParseResult parsed)
    {
        List<Problem> problems = [];
        List<string> notes = [];
        var choices = new TableChoices
        {
            Streets = parsed.GetRequiredValue(_streets),
            Columns = TableOptions.PairsOf(parsed, _column),
            Sheets = TableOptions.PairsOf(parsed, _sheet),
        };
        TableReading? table = choices.Open(file, LocatedTable.Layout, problems, notes) is { } text
            ? new TableReading(text, LocatedTable.Layout, choices)
            : null;
        problems.AddRange(table is null ? [] : choices.Unused());
        terminal.Error.WriteLines(notes);
        return problems is [] ? table! : throw new UsageException(problems);
    }
}
