using System.Buffers;
using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Text;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Agents;

/// <summary>
/// Writes state as bytes, field after field; <see cref="StateReader"/> reads them. Signed whole numbers take 1 to 10
/// bytes (zigzag, 7 bits a byte), so that small ones are short; doubles and unsigned 64-bit numbers take 8,
/// little-endian.
/// </summary>
public sealed class StateWriter
{
    /// <summary>A size for <see cref="PieceBytes"/> that suits states of any size.</summary>
    public const int UsualPieceBytes = 16 << 20;

    private const int FirstBytes = 256;

    /// <summary>How many numbers of an array are converted at once.</summary>
    internal const int SinglesAtOnce = 1 << 14;

    private byte[] _buffer = new byte[FirstBytes];
    private int _length;

    /// <summary>What was written before the buffer; these arrays are never written to again.</summary>
    private List<ReadOnlyMemory<byte>>? _pieces;

    /// <summary>The size in bytes at which the writer starts a new array, so that it can hold more than 2 GB; at
    /// least 1. By default it keeps one array, and throws <see cref="OverflowException"/> beyond 2 GB.</summary>
    public int PieceBytes { get; init; } = int.MaxValue;

    /// <summary>Numbers the objects already written, so that each is written once and fields that share an object share
    /// it again after reading; null outside an agent's state.</summary>
    internal Dictionary<object, int>? Objects { get; set; }

    /// <summary>Whether a shared record, array or collection is written in full each time that it occurs. Such output
    /// serves only to measure a size, and cannot be read back.</summary>
    internal bool RepeatsValues { get; init; }

    /// <summary>Whether parts of the allocation strategy are left out, because a fork changes the strategy.</summary>
    internal bool LeavesOutStrategy { get; init; }

    /// <summary>Whether the state is for a fork with more agents. Arrays that constructors create are longer in that
    /// fork, so their lengths are written too.</summary>
    internal bool AddsAgents { get; init; }

    /// <summary>The codec of the message or event that was written last.</summary>
    internal RecordTypes.Codec? LastType { get; set; }

    /// <summary>How many bytes have been written.</summary>
    public int Length => _pieces is null ? _length : checked((int)Content.Length);

    /// <summary>The bytes written so far; valid until the next write. A copy if they are in pieces.</summary>
    public ReadOnlyMemory<byte> Written => _pieces is null ? _buffer.AsMemory(0, _length) : Content.ToArray();

    /// <summary>The bytes written so far, of any size and without a copy; valid until <see cref="Clear"/>, and for ever
    /// if they are in several pieces.</summary>
    public ReadOnlySequence<byte> Content =>
        _pieces is null ? new(_buffer, 0, _length) : BytePieces.Join([.. _pieces, _buffer.AsMemory(0, _length)]);

    /// <summary>A copy of the bytes written so far.</summary>
    public byte[] ToArray() => _pieces is null ? Written.ToArray() : Content.ToArray();

    /// <summary>Discards the content and keeps the buffer, unless the content is in pieces.</summary>
    public void Clear()
    {
        _length = 0;
        if (_pieces is not null)
        {
            _pieces = null;
            _buffer = new byte[FirstBytes];
        }
    }

    /// <summary>Writes a whole number.</summary>
    public void Write(long value)
    {
        ulong left = (ulong)((value << 1) ^ (value >> 63));
        if (_buffer.Length - _length < 10)
        {
            Grow(10);
        }

        int at = _length;
        byte[] buffer = _buffer;
        while (left >= 0x80)
        {
            buffer[at++] = (byte)(left | 0x80);
            left >>= 7;
        }

        buffer[at] = (byte)left;
        _length = at + 1;
    }

    /// <summary>Writes 64 bits.</summary>
    public void Write(ulong value) => BinaryPrimitives.WriteUInt64LittleEndian(Reserve(8), value);

    /// <summary>Writes a whole number.</summary>
    public void Write(int value) => Write((long)value);

    /// <summary>Writes 32 bits.</summary>
    public void Write(uint value) => BinaryPrimitives.WriteUInt32LittleEndian(Reserve(4), value);

    /// <summary>Writes one byte, 1 or 0.</summary>
    public void Write(bool value) => Reserve(1)[0] = value ? (byte)1 : (byte)0;

    /// <summary>Writes the exact bits of a number.</summary>
    public void Write(float value) => BinaryPrimitives.WriteSingleLittleEndian(Reserve(4), value);

    /// <summary>Writes the exact bits of a double.</summary>
    public void Write(double value) => BinaryPrimitives.WriteDoubleLittleEndian(Reserve(8), value);

    /// <summary>Writes an instant.</summary>
    public void Write(SimTime value) => Write(value.Micros);

    /// <summary>Writes a duration.</summary>
    public void Write(SimDuration value) => Write(value.Micros);

    /// <summary>Writes an agent's number.</summary>
    public void Write(AgentId value) => Write(value.Index);

    /// <summary>Writes a length-prefixed string; null differs from empty.</summary>
    public void Write(string? value)
    {
        if (value is null)
        {
            Write(-1);
            return;
        }

        int bytes = Encoding.UTF8.GetByteCount(value);
        Write(bytes);
        Encoding.UTF8.GetBytes(value, Reserve(bytes));
    }

    /// <summary>Writes length-prefixed bytes.</summary>
    public void Write(ReadOnlySpan<byte> bytes)
    {
        Write(bytes.Length);
        WriteRaw(bytes);
    }

    /// <summary>Writes length-prefixed bytes.</summary>
    public void Write(ReadOnlyMemory<byte> bytes) => Write(bytes.Span);

    /// <summary>Writes length-prefixed bytes of any size; see <see cref="WriteSequenceRaw"/>.</summary>
    public void WriteSequence(in ReadOnlySequence<byte> bytes)
    {
        Write(bytes.Length);
        WriteSequenceRaw(bytes);
    }

    /// <summary>Writes model parameters: the count (-1 for a default array), then 4 bytes per number,
    /// little-endian.</summary>
    public void Write(ImmutableArray<float> values)
    {
        if (values.IsDefault)
        {
            Write(-1);
            return;
        }

        Write(values.Length);
        for (ReadOnlySpan<float> left = values.AsSpan(); !left.IsEmpty;)
        {
            int count = Math.Min(left.Length, SinglesAtOnce);
            Span<byte> to = Reserve(count * sizeof(float));
            for (int i = 0; i < count; i++)
            {
                BinaryPrimitives.WriteSingleLittleEndian(to[(i * sizeof(float))..], left[i]);
            }

            left = left[count..];
        }
    }

    /// <summary>Writes bytes without a length prefix.</summary>
    public void WriteRaw(ReadOnlySpan<byte> bytes)
    {
        while (PieceBytes < int.MaxValue && bytes.Length > PieceBytes - _length)
        {
            int fitting = Math.Max(0, PieceBytes - _length);
            bytes[..fitting].CopyTo(Reserve(fitting));
            bytes = bytes[fitting..];
            BeginPiece(PieceBytes);
        }

        bytes.CopyTo(Reserve(bytes.Length));
    }

    /// <summary>Writes bytes of any size without a length prefix. If the bytes are in several pieces, the writer keeps
    /// references to the pieces, which must not change afterwards.</summary>
    internal void WriteSequenceRaw(in ReadOnlySequence<byte> bytes)
    {
        if (bytes.IsSingleSegment)
        {
            WriteRaw(bytes.FirstSpan);
            return;
        }

        BeginPiece(FirstBytes);
        foreach (ReadOnlyMemory<byte> piece in bytes)
        {
            _pieces!.Add(piece);
        }
    }

    private Span<byte> Reserve(int count)
    {
        if (count > _buffer.Length - _length)
        {
            Grow(count);
        }

        Span<byte> span = _buffer.AsSpan(_length, count);
        _length += count;
        return span;
    }

    private void Grow(int count)
    {
        long needed = (long)_length + count;
        if (needed <= Math.Min(PieceBytes, Array.MaxLength))
        {
            Array.Resize(
                ref _buffer, (int)Math.Clamp(_buffer.Length * 2L, needed, Math.Min(PieceBytes, Array.MaxLength)));
        }
        else if (PieceBytes < int.MaxValue)
        {
            BeginPiece(Math.Max(PieceBytes, count));
        }
        else
        {
            throw new OverflowException("More than 2 GB cannot be written as one value.");
        }
    }

    private void BeginPiece(int bytes)
    {
        (_pieces ??= []).Add(_buffer.AsMemory(0, _length));
        _buffer = GC.AllocateUninitializedArray<byte>(bytes);
        _length = 0;
    }
}
