namespace TaskSwarm.Foraging.Field;

/// <summary>The rules of a field: level-based foraging (Christianos, Schäfer and Albrecht 2020), as in version 3 of
/// github.com/semitable/lb-foraging.</summary>
/// <param name="Size">Cells along each side.</param>
/// <param name="Players">Number of players.</param>
/// <param name="Loads">Number of loads at the start of an episode.</param>
/// <param name="Sight">Cells that a player sees in each direction.</param>
/// <param name="Levels">How the levels of loads are drawn.</param>
/// <param name="Penalty">What a player loses by lifting a load with too little help.</param>
internal sealed record FieldRules(
    int Size, int Players, int Loads, int Sight, LoadLevels Levels, double Penalty = 0)
{
    /// <summary>Steps after which an episode ends.</summary>
    public const int Steps = 50;

    /// <summary>Players have a level from 1 to this.</summary>
    public const int HighestPlayer = 2;

    /// <summary>The most loads that a field can have: 8, but fewer on small ones, since loads lie away from the border
    /// and three steps apart. Found by exhaustive search.</summary>
    public static int MaxLoads(int size) => Math.Min(8, 2 * (size - 4));

    /// <summary>Whether players see the whole field, in absolute coordinates.</summary>
    public bool IsWholeSeen => Sight >= Size;

    /// <summary>Numbers of an observation: three for each load and each player.</summary>
    public int Inputs => 3 * (Loads + Players);
}

/// <summary>How the levels of loads are drawn. S is the sum of the three lowest player levels.</summary>
internal enum LoadLevels
{
    /// <summary>1 to S.</summary>
    Any,

    /// <summary>1 to S - 1, as in the versions 1 and 2 of the original, for which most results are published.</summary>
    Lower,

    /// <summary>S: the load takes all players, if there are two or three.</summary>
    Highest,
}

internal enum PlayerAction
{
    None,
    North,
    South,
    West,
    East,
    Lift,
}

/// <summary>A player or a load. Rows count from 0 at the top, columns from 0 at the left.</summary>
internal readonly record struct Piece(int Row, int Column, int Level)
{
    /// <summary>What an observation has in the place of a piece that is not seen.</summary>
    public static readonly Piece Unseen = new(-1, -1, 0);

    /// <summary>Steps between two cells without obstacles.</summary>
    public int DistanceTo(Piece other) => Math.Abs(Row - other.Row) + Math.Abs(Column - other.Column);

    /// <summary>The piece after a move, wherever that leads.</summary>
    public Piece After(PlayerAction action) => action switch
    {
        PlayerAction.North => this with { Row = Row - 1 },
        PlayerAction.South => this with { Row = Row + 1 },
        PlayerAction.West => this with { Column = Column - 1 },
        PlayerAction.East => this with { Column = Column + 1 },
        _ => this,
    };

    public bool IsInside(int size) => (uint)Row < (uint)size && (uint)Column < (uint)size;

    public bool IsAt(Piece other) => Row == other.Row && Column == other.Column;
}
