using System.Buffers;
using System.Buffers.Binary;
using System.Collections.Immutable;
using System.ComponentModel;
using System.Runtime.InteropServices;
using System.Text;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Agents;

/// <summary>Reads what <see cref="StateWriter"/> wrote, in the same order.</summary>
/// <exception cref="InvalidOperationException">A read past the end: writer and reader do not match.</exception>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class StateReader(ReadOnlyMemory<byte> data)
{
    private ReadOnlyMemory<byte> _piece = data;
    private int _position;

    /// <summary>The pieces of the input that follow the current piece.</summary>
    private ReadOnlySequence<byte> _later = ReadOnlySequence<byte>.Empty;
    private long _laterBytes;
    private long _total = data.Length;

    /// <summary>Creates a reader for bytes of any size, which may be split into pieces at any point; see also
    /// <see cref="Former"/>.</summary>
    public static StateReader Of(in ReadOnlySequence<byte> bytes, FormerLayout? former = null) => bytes.IsSingleSegment
        ? new(bytes.First) { Former = former }
        : new(default) { Former = former, _later = bytes, _laterBytes = bytes.Length, _total = bytes.Length };

    /// <summary>
    /// The layout of the bytes if another version of the program wrote them; null if this version did.
    /// </summary>
    public FormerLayout? Former { get; init; }

    /// <summary>Objects already read, for shared references; null outside an agent's state.</summary>
    internal RestoredObjectTable? Objects { get; set; }

    /// <summary>Whether the state was written without parts of the allocation strategy.</summary>
    internal bool LeavesOutStrategy { get; set; }

    /// <inheritdoc cref="StateWriter.AddsAgents"/>
    internal bool AddsAgents { get; set; }

    /// <summary>The bytes that have not been read yet; a copy if they span several pieces.</summary>
    public ReadOnlyMemory<byte> Left =>
        _laterBytes == 0 ? _piece[_position..] : (byte[])[.. _piece.Span[_position..], .. _later.ToArray()];

    /// <summary>Whether everything has been read.</summary>
    public bool AtEnd => BytesLeft == 0;

    private long BytesLeft => _piece.Length - _position + _laterBytes;

    /// <summary>Reads a value with its type's codec, or by the <see cref="Former"/> layout if there is one.</summary>
    internal T Read<T>() => Former is null ? FieldCodec<T>.Read(this) : Former.ReadValue<T>(this);

    /// <summary>Reads a whole number.</summary>
    public long ReadInt64()
    {
        ReadOnlySpan<byte> left = _piece.Span[_position..];
        ulong value = 0;
        for (int i = 0; i < left.Length && i < 10; i++)
        {
            byte next = left[i];
            value |= (ulong)(next & 0x7F) << (7 * i);
            if (next < 0x80)
            {
                _position += i + 1;
                return (long)(value >> 1) ^ -(long)(value & 1);
            }
        }

        return ReadInt64AcrossPieces();
    }

    private long ReadInt64AcrossPieces()
    {
        ulong value = 0;
        for (int i = 0; i < 10; i++)
        {
            byte next = Take(1)[0];
            value |= (ulong)(next & 0x7F) << (7 * i);
            if (next < 0x80)
            {
                return (long)(value >> 1) ^ -(long)(value & 1);
            }
        }

        throw Disagreement("holds no whole number");
    }

    /// <summary>Reads 64 bits.</summary>
    public ulong ReadUInt64() => BinaryPrimitives.ReadUInt64LittleEndian(Take(8));

    /// <summary>Reads 32 bits.</summary>
    public uint ReadUInt32() => BinaryPrimitives.ReadUInt32LittleEndian(Take(4));

    /// <summary>Reads the exact bits of a number.</summary>
    public float ReadSingle() => BinaryPrimitives.ReadSingleLittleEndian(Take(4));

    /// <summary>Reads a whole number of 32 bits.</summary>
    public int ReadInt32()
    {
        long value = ReadInt64();
        return value is >= int.MinValue and <= int.MaxValue
            ? (int)value
            : throw Disagreement($"holds {value}, where 32 bits were written,");
    }

    /// <summary>Reads one byte as a Boolean.</summary>
    public bool ReadBoolean() => Take(1)[0] != 0;

    /// <summary>Reads the exact bits of a double.</summary>
    public double ReadDouble() => BinaryPrimitives.ReadDoubleLittleEndian(Take(8));

    /// <summary>Reads an instant.</summary>
    public SimTime ReadTime() => new(ReadInt64());

    /// <summary>Reads a duration.</summary>
    public SimDuration ReadDuration() => new(ReadInt64());

    /// <summary>Reads an agent's number.</summary>
    public AgentId ReadAgentId() => new(ReadInt32());

    /// <summary>Reads a string, or null.</summary>
    public string? ReadString()
    {
        int bytes = ReadInt32();
        return bytes < 0 ? null : Encoding.UTF8.GetString(Take(bytes));
    }

    /// <summary>Reads length-prefixed bytes.</summary>
    public ReadOnlySpan<byte> ReadBytes() => Take(ReadInt32());

    /// <summary>Reads length-prefixed bytes as a slice of the input, without copying unless they are in pieces.
    /// </summary>
    public ReadOnlyMemory<byte> ReadSlice() => BytePieces.InOne(TakeSequence(ReadInt32()));

    /// <summary>Reads length-prefixed bytes of any size as a slice of the input, without copying.</summary>
    public ReadOnlySequence<byte> ReadSequence() => TakeSequence(ReadInt64());

    /// <summary>Reads all that is left, without copying.</summary>
    public ReadOnlySequence<byte> TakeRest() => TakeSequence(BytesLeft);

    /// <summary>Reads an array of single-precision numbers, such as model parameters.</summary>
    public ImmutableArray<float> ReadSingles()
    {
        int count = ReadInt32();
        if (count == -1)
        {
            return default;
        }

        RequireLeft(count);
        float[] values = count >= 0 ? new float[count] : throw Disagreement($"has an array of {count} numbers");
        for (Span<float> left = values; !left.IsEmpty;)
        {
            int some = Math.Min(left.Length, StateWriter.SinglesAtOnce);
            ReadOnlySpan<byte> from = Take(some * sizeof(float));
            for (int i = 0; i < some; i++)
            {
                left[i] = BinaryPrimitives.ReadSingleLittleEndian(from[(i * sizeof(float))..]);
            }

            left = left[some..];
        }

        return ImmutableCollectionsMarshal.AsImmutableArray(values);
    }

    /// <summary>Reads a count and then each item.</summary>
    public List<T> ReadList<T>(Func<StateReader, T> read)
    {
        int count = ReadInt32();
        if (count < 0)
        {
            throw Disagreement($"has a list of {count} items");
        }

        var items = new List<T>((int)Math.Min(count, BytesLeft));
        for (int i = 0; i < count; i++)
        {
            items.Add(read(this));
        }

        return items;
    }

    /// <summary>Reads a count and then each item; null if the count is negative.</summary>
    internal T[]? ReadItems<T>(Func<StateReader, T> read)
    {
        int count = ReadInt32();
        if (count < 0)
        {
            return null;
        }

        RequireLeft(count);
        var items = new T[count];
        for (int i = 0; i < count; i++)
        {
            items[i] = read(this);
        }

        return items;
    }

    /// <summary>Throws if fewer bytes than items are left; each item takes at least one byte.</summary>
    internal void RequireLeft(int count)
    {
        if (count > BytesLeft)
        {
            throw Disagreement($"has fewer than {count} items");
        }
    }

    private InvalidOperationException Disagreement(string what) => new(
        $"State of {_total} bytes {what} at byte {_total - BytesLeft}: it was not written by the same fields.");

    private ReadOnlySpan<byte> Take(int count)
    {
        if ((uint)count > (uint)(_piece.Length - _position))
        {
            return TakeAcrossPieces(count);
        }

        ReadOnlySpan<byte> span = _piece.Span.Slice(_position, count);
        _position += count;
        return span;
    }

    private ReadOnlySpan<byte> TakeAcrossPieces(int count) => BytePieces.InOne(TakeSequence(count)).Span;

    private ReadOnlySequence<byte> TakeSequence(long count)
    {
        if (count < 0 || count > BytesLeft)
        {
            throw Disagreement("ends");
        }

        List<ReadOnlyMemory<byte>>? earlier = null;
        while (count > _piece.Length - _position)
        {
            if (_position < _piece.Length)
            {
                (earlier ??= []).Add(_piece[_position..]);
                count -= _piece.Length - _position;
            }

            SequencePosition next = _later.Start;
            _later.TryGet(ref next, out _piece);
            _position = 0;
            _laterBytes -= _piece.Length;
            _later = _laterBytes == 0 ? ReadOnlySequence<byte>.Empty : _later.Slice(next);
        }

        ReadOnlyMemory<byte> last = _piece.Slice(_position, (int)count);
        _position += (int)count;
        return earlier is null ? new(last) : BytePieces.Join([.. earlier, last]);
    }
}
