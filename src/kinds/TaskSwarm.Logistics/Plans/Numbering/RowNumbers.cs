using System.Globalization;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Logistics.Plans.Numbering;

/// <summary>Tells the names that only count the rows of a table, such as <c>order-3</c>, from ids.</summary>
internal sealed class RowNumbers
{
    private readonly string _noun;

    /// <param name="scenario">The scenario.</param>
    /// <param name="noun">What stands before the numbers: order or vehicle.</param>
    /// <param name="names">The scenario's names of these, in its order.</param>
    public RowNumbers(ScenarioReading<LogisticsSections> scenario, string noun, string[] names)
    {
        _noun = noun;

        // A row that places a depot takes a number too.
        int depots = scenario.Sections.Depots!.Count;
        bool IsPosition((int Index, string Name) one) =>
            NumberOf(noun, one.Name) - (one.Index + 1) is int skipped && skipped >= 0 && skipped <= depots;
        (int Index, string Name)[] numbered = [.. names.Index().Where(name => HasForm(name.Item))];
        bool? hasColumn = numbered is [] ? null : scenario.Mappings.HasColumn(noun + "s", "name");
        bool fillGaps = hasColumn == true && numbered.Length < names.Length && numbered.All(IsPosition);
        AreGiven = hasColumn == false || fillGaps;
        AreSuspected = !AreGiven && names.Index().All(IsPosition);
    }

    /// <summary>Whether the names of this form were given to the rows of a table that have none.</summary>
    public bool AreGiven { get; }

    /// <summary>Whether the user's own names count the rows, as in a column of numbers or an imported scenario.
    /// </summary>
    public bool AreSuspected { get; }

    public static bool HasForm(string noun, string name) =>
        name.StartsWith(noun + "-", StringComparison.Ordinal) && NumberOf(noun, name) is not null;

    public bool HasForm(string name) => HasForm(_noun, name);

    private static int? NumberOf(string noun, string name)
    {
        string digits = name.StartsWith(noun + "-", StringComparison.Ordinal) ? name[(noun.Length + 1)..] : name;
        return int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : null;
    }
}
