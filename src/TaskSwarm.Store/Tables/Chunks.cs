namespace TaskSwarm.Store.Tables;

/// <summary>Content-defined chunking with a gear hash: a value is cut wherever the hash of the last 64 bytes matches a
/// pattern. Values that contain the same file therefore share the chunks within that file, whatever precedes it.
/// </summary>
/// <remarks>With other constants every store would stay readable, but new inputs would share no chunks with the stored
/// ones.</remarks>
internal static class Chunks
{
    public const int MaxBytes = 256 << 10;

    private const int MinBytes = 8 << 10;

    /// <summary>The mask of the 15 hash bits that are zero at a cut, so one position in 32,768 qualifies. The highest
    /// bits are used because they depend on the most bytes.</summary>
    private const ulong Boundary = ulong.MaxValue << (64 - 15);

    private static readonly ulong[] Gear = [.. Enumerable.Range(1, 256).Select(SplitMix)];

    public static IEnumerable<ReadOnlyMemory<byte>> Of(ReadOnlyMemory<byte> value)
    {
        while (!value.IsEmpty)
        {
            int length = FirstLength(value.Span);
            yield return value[..length];
            value = value[length..];
        }
    }

    private static int FirstLength(ReadOnlySpan<byte> value)
    {
        int most = Math.Min(value.Length, MaxBytes);
        ulong hash = 0;
        for (int i = 0; i < most; i++)
        {
            hash = (hash << 1) + Gear[value[i]];
            if (i >= MinBytes && (hash & Boundary) == 0)
            {
                return i + 1;
            }
        }

        return most;
    }

    private static ulong SplitMix(int index)
    {
        ulong bits = (ulong)index * 0x9E3779B97F4A7C15;
        bits = (bits ^ (bits >> 30)) * 0xBF58476D1CE4E5B9;
        bits = (bits ^ (bits >> 27)) * 0x94D049BB133111EB;
        return bits ^ (bits >> 31);
    }
}
