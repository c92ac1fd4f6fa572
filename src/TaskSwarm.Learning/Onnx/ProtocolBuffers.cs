using System.Buffers;
using System.Text;

namespace TaskSwarm.Learning.Onnx;

/// <summary>Reads a message in the wire format of Protocol Buffers, field by field.</summary>
internal ref struct ProtoReader(ReadOnlySpan<byte> message)
{
    private ReadOnlySpan<byte> _rest = message;
    private bool _isNumber;

    public int Field { get; private set; }

    /// <summary>The value of the current field if it is an integer.</summary>
    public long Number { get; private set; }

    /// <summary>The value of the current field if it is a string, bytes or a message.</summary>
    public ReadOnlySpan<byte> Bytes { get; private set; }

    /// <summary>The current field as it is in the message, with its number.</summary>
    public ReadOnlySpan<byte> Raw { get; private set; }

    /// <summary>The value of the current field as a string.</summary>
    public readonly string Text => Encoding.UTF8.GetString(Bytes);

    public readonly ProtoReader Current => this;

    /// <summary>A field that a message has at most once: the last counts, and a missing one is 0 or empty.</summary>
    public static ProtoReader Find(ReadOnlySpan<byte> message, int number)
    {
        ProtoReader found = default;
        foreach (ProtoReader field in new ProtoReader(message))
        {
            found = field.Field == number ? field : found;
        }

        return found;
    }

    /// <summary>The integers of a repeated field of a message, packed or not.</summary>
    public static List<long> Numbers(ReadOnlySpan<byte> message, int number)
    {
        var numbers = new List<long>();
        foreach (ProtoReader field in new ProtoReader(message))
        {
            if (field.Field == number && field._isNumber)
            {
                numbers.Add(field.Number);
            }

            for (var packed = new ProtoReader(field.Bytes); field.Field == number && !packed._rest.IsEmpty;)
            {
                numbers.Add((long)packed.Varint());
            }
        }

        return numbers;
    }

    public readonly ProtoReader GetEnumerator() => this;

    /// <exception cref="InvalidDataException">The bytes are no valid message.</exception>
    public bool MoveNext()
    {
        if (_rest.IsEmpty)
        {
            return false;
        }

        ReadOnlySpan<byte> before = _rest;
        ulong tag = Varint();
        Field = (int)(tag >> 3);
        Number = 0;
        Bytes = default;
        _isNumber = (tag & 7) == 0;
        switch (tag & 7)
        {
            case 0:
                Number = (long)Varint();
                break;
            case 1:
                Take(8);
                break;
            case 2:
                Bytes = Take(Varint());
                break;
            case 5:
                Take(4);
                break;
            default:
                throw Damaged();
        }

        Raw = before[..^_rest.Length];
        return Field > 0 ? true : throw Damaged();
    }

    private ReadOnlySpan<byte> Take(ulong length)
    {
        if (length > (ulong)_rest.Length)
        {
            throw Damaged();
        }

        ReadOnlySpan<byte> taken = _rest[..(int)length];
        _rest = _rest[(int)length..];
        return taken;
    }

    private ulong Varint()
    {
        ulong number = 0;
        for (int shift = 0; shift < 64; shift += 7)
        {
            byte next = Take(1)[0];
            number |= (ulong)(next & 0x7F) << shift;
            if (next < 0x80)
            {
                return number;
            }
        }

        throw Damaged();
    }

    private static InvalidDataException Damaged() =>
        new("it is damaged or not of ONNX: its bytes are no message of Protocol Buffers");
}

/// <summary>Writes a message in the wire format of Protocol Buffers: fields in the order of the calls.</summary>
internal sealed class ProtoWriter
{
    private const int Number = 0;
    private const int Bytes = 2;

    private readonly ArrayBufferWriter<byte> _bytes = new();

    public ReadOnlySpan<byte> Written => _bytes.WrittenSpan;

    public ProtoWriter Add(int field, long number)
    {
        Varint(((uint)field << 3) | Number);
        Varint((ulong)number);
        return this;
    }

    public ProtoWriter Add(int field, string text) => Add(field, Encoding.UTF8.GetBytes(text));

    public ProtoWriter Add(int field, ProtoWriter message) => Add(field, message.Written);

    public ProtoWriter Add(int field, IEnumerable<ProtoWriter> messages) =>
        messages.Aggregate(this, (writer, message) => writer.Add(field, message));

    public ProtoWriter Add(int field, ReadOnlySpan<byte> bytes)
    {
        Varint(((uint)field << 3) | Bytes);
        Varint((ulong)bytes.Length);
        _bytes.Write(bytes);
        return this;
    }

    /// <summary>Writes a field as <see cref="ProtoReader.Raw"/> gives it.</summary>
    public ProtoWriter AddRaw(ReadOnlySpan<byte> field)
    {
        _bytes.Write(field);
        return this;
    }

    private void Varint(ulong number)
    {
        Span<byte> to = _bytes.GetSpan(10);
        int length = 0;
        for (; number >= 0x80; number >>= 7)
        {
            to[length++] = (byte)(number | 0x80);
        }

        to[length++] = (byte)number;
        _bytes.Advance(length);
    }
}
