namespace TaskSwarm.Foraging.Field;

/// <summary>What a player sees: first the loads, then the player itself, then others; see
/// <see cref="FieldRules.Inputs"/>. Each piece takes 16 bits, four to a field, so that the many messages of a training
/// allocate no memory.</summary>
internal readonly record struct Percept(ulong First, ulong Second, ulong Third, ulong Fourth)
{
    /// <summary>Maximum size of a field: coordinates take 6 bits, and one number stands for pieces that are not seen.
    /// </summary>
    public const int LargestField = 62;

    private const int Each = 4;
    private const int Bits = 16;

    /// <summary>The piece at a place; <see cref="Piece.Unseen"/> for none.</summary>
    public Piece this[int place]
    {
        get
        {
            int bits = (int)(PartOf(place) >> (place % Each * Bits)) & 0xFFFF;
            return new Piece((bits & 63) - 1, (bits >> 6 & 63) - 1, bits >> 12);
        }
    }

    /// <summary>This with a piece at a place that was empty.</summary>
    public Percept With(int place, Piece piece)
    {
        ulong bits = (ulong)((piece.Row + 1) | ((piece.Column + 1) << 6) | (piece.Level << 12))
            << (place % Each * Bits);
        return (place / Each) switch
        {
            0 => this with { First = First | bits },
            1 => this with { Second = Second | bits },
            2 => this with { Third = Third | bits },
            _ => this with { Fourth = Fourth | bits },
        };
    }

    /// <summary>Writes three numbers for each piece: row, column and level.</summary>
    public void CopyTo(Span<float> to)
    {
        for (int place = 0; place < to.Length / 3; place++)
        {
            Piece piece = this[place];
            to[3 * place] = piece.Row;
            to[(3 * place) + 1] = piece.Column;
            to[(3 * place) + 2] = piece.Level;
        }
    }

    private ulong PartOf(int place) => (place / Each) switch
    {
        0 => First,
        1 => Second,
        2 => Third,
        _ => Fourth,
    };
}
