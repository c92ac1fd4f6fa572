using System.Globalization;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Logistics.Plans.Numbering;

/// <summary>An order or a vehicle, as a plan or the scenario describes it.</summary>
/// <param name="name">Its name there.</param>
/// <param name="notes">The number of further columns that its table has.</param>
internal sealed class Description(string name, int notes)
{
    // The positions in Cells.
    public const int Place = 0;
    public const int Customer = 1;
    public const int Address = 2;
    public const int Pickup = 3;
    public const int Window = 4;
    public const int Load = 5;
    public const int FirstNote = 6;

    /// <summary>A spreadsheet keeps so many digits of a number.</summary>
    private const int MaxDigits = 15;

    public string Name => name;

    /// <summary>Texts that are equal if they mean the same; null where it is unknown.</summary>
    public string?[] Cells { get; } = new string?[FirstNote + notes];

    public Vec3? At { get; init; }

    /// <summary>In the scenario: what else sets it apart, and no plan shows.</summary>
    public string Unlisted { get; init; } = "";

    /// <summary>In a plan: the line of its row.</summary>
    public int Line { get; init; }

    /// <summary>In a plan: its customer and address as they are written.</summary>
    public string? Label { get; init; }

    /// <summary>In a plan: its notes as they are written.</summary>
    public string?[] WrittenNotes { get; } = new string?[notes];

    /// <summary>In a plan: its vehicle; empty for none.</summary>
    public string Vehicle { get; init; } = "";

    /// <summary>In a plan: how many of its stops are done by now.</summary>
    public int StopsDone { get; init; }

    /// <summary>Whether a plan tells neither where it is nor any of its own cells.</summary>
    public bool IsVague => (Cells[Place] ?? Cells[Address]) is null && Cells.Skip(FirstNote).All(cell => cell is null);

    /// <summary>Whether a plan tells more of it than a depot, which many vehicles share.</summary>
    public bool IsDistinct => !IsVague && Cells.Skip(Place + 1).Any(cell => cell is [_, ..]);

    /// <summary>A text without what spreadsheets change in it: the guard of a formula, and the form of a number.
    /// </summary>
    public static string? CellOf(string? text)
    {
        string? plain = text?.TrimStart('\'').Trim();
        return plain is { Length: <= MaxDigits } && ColumnReader.NumberOf(plain) is { } number
            && !plain.Any(char.IsLetter)
            ? number.ToString(CultureInfo.InvariantCulture)
            : plain?.ToUpperInvariant();
    }

    public string KeyOf(IEnumerable<int> columns) => string.Join('\0', columns.Select(column => Cells[column]));
}
