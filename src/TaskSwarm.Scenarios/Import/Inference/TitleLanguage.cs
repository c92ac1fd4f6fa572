using System.Text;
using TaskSwarm.Scenarios.Import.Mappings;

namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Tells whether the titles of a table are in a language that its layout does not know. Such a title says
/// nothing about its column, not even that it is harmless.</summary>
internal sealed class TitleLanguage(TableReading table)
{
    private const int LeastUnknown = 2;

    private readonly Dictionary<int, bool> _unknown = [];
    private bool? _isForeignTable;

    /// <summary>Whether most titles are unknown. Those of places do not count, since many languages share them.
    /// </summary>
    public bool IsForeignTable => _isForeignTable ??= table.TakesOptions && AreMostUnknown();

    private (TableColumn Field, ILookup<string, (int, char)> Names)[] Known =>
        field ??= [.. table.Layout.Columns.Select(column => (column, column.Known()))];

    public bool IsForeign(int place) =>
        (IsForeignTable || !Ascii.IsValid(table.Table.Names[place])) && IsUnknown(place);

    private bool AreMostUnknown()
    {
        int unknown = Enumerable.Range(0, table.Titles.Length).Count(IsUnknown);
        int known = table.Titles.Length - unknown - table.PlaceReaders.Count(reader => !IsUnknown(reader.Place));
        return unknown >= LeastUnknown && unknown > known;
    }

    private bool IsUnknown(int place)
    {
        if (!_unknown.TryGetValue(place, out bool isUnknown))
        {
            isUnknown = _unknown[place] = !IsKnown(place);
        }

        return isUnknown;
    }

    private bool IsKnown(int place)
    {
        ColumnTitle title = table.Titles[place];
        if (table.Readers.Exists(reader => reader.Place == place && reader.Field.Basis == Basis.Proven)
            || table.Layout.HarmlessTitles.Contains(table.Table.Names[place]))
        {
            return true;
        }

        // Some titles only look like English prices: "Charge" is a load in French, and "Tip" a type in Turkish.
        string words = string.Join('_', title.Words);
        return OtherTitles.Label().IsMatch(words) || OtherTitles.Topic().IsMatch(words)
            || OtherTitles.Bookkeeping().IsMatch(words) || RowStates.IsStateTitle(words)
            || (OtherTitles.Money().IsMatch(words) && title.Words is not ["charge" or "tip", ..])
            || Known.Any(known => title.Match(known.Field, table.Layout.Fillers, known.Names) is not null);
    }
}
