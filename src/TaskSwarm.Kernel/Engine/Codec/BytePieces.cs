using System.Buffers;

namespace TaskSwarm.Kernel.Codec;

/// <summary>Helpers for bytes that are spread over several arrays, since one array holds at most 2 GB.</summary>
internal static class BytePieces
{
    /// <summary>The pieces as one sequence, without copying them.</summary>
    public static ReadOnlySequence<byte> Join(IEnumerable<ReadOnlyMemory<byte>> pieces)
    {
        ArgumentNullException.ThrowIfNull(pieces);
        Piece? first = null;
        Piece? last = null;
        foreach (ReadOnlyMemory<byte> bytes in pieces)
        {
            last = new Piece(bytes, last);
            first ??= last;
        }

        return last is null ? ReadOnlySequence<byte>.Empty : new(first!, 0, last, last.Memory.Length);
    }

    /// <summary>The bytes in one piece; a copy if they are in several.</summary>
    /// <exception cref="OverflowException">They are more than 2 GB.</exception>
    public static ReadOnlyMemory<byte> InOne(in ReadOnlySequence<byte> bytes) =>
        bytes.IsSingleSegment ? bytes.First : bytes.ToArray();

    private sealed class Piece : ReadOnlySequenceSegment<byte>
    {
        public Piece(ReadOnlyMemory<byte> bytes, Piece? previous)
        {
            Memory = bytes;
            if (previous is not null)
            {
                RunningIndex = previous.RunningIndex + previous.Memory.Length;
                previous.Next = this;
            }
        }
    }
}
