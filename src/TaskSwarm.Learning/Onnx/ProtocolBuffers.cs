using System.Buffers;
using System.Text;
using Google.Protobuf;
using static Google.Protobuf.WireFormat;

namespace TaskSwarm.Learning.Onnx;

/// <summary>A Protocol Buffers message or one of its fields, addressed by the field numbers of <c>onnx.proto</c>.
/// Reading a damaged one throws <see cref="InvalidDataException"/>.</summary>
/// <remarks>Generated classes would need protoc in every build, and would copy all weights.</remarks>
/// <param name="Bytes">The content of a string, bytes or a message.</param>
/// <param name="Integer">The value of an integer field.</param>
/// <param name="Field">Its field number in the enclosing message.</param>
/// <param name="Raw">The whole field as encoded, with its tag.</param>
internal readonly record struct ProtoValue(
    ArraySegment<byte> Bytes, long? Integer = null, int Field = 0, ArraySegment<byte> Raw = default)
{
    public string Text => Encoding.UTF8.GetString(Bytes);

    public IEnumerable<ProtoValue> Fields => ReadAll(ReadField);

    /// <summary>A singular field: the last occurrence counts, and a missing one is empty.</summary>
    public ProtoValue this[int field] => Repeated(field).LastOrDefault();

    public IEnumerable<ProtoValue> Repeated(int field) => Fields.Where(value => value.Field == field);

    /// <summary>The values of a repeated integer field, packed or not.</summary>
    public IEnumerable<long> Integers(int field) => Repeated(field)
        .SelectMany(value => value.Integer is { } one ? [one] : value.ReadAll(input => input.ReadInt64()));

    private IEnumerable<T> ReadAll<T>(Func<CodedInputStream, T> read)
    {
        using var input = new CodedInputStream(Bytes.Array ?? [], Bytes.Offset, Bytes.Count);
        while (!input.IsAtEnd)
        {
            T next;
            try
            {
                next = read(input);
            }
            catch (InvalidProtocolBufferException error)
            {
                throw Damaged(error);
            }

            yield return next;
        }
    }

    private ProtoValue ReadField(CodedInputStream input)
    {
        int start = (int)input.Position - Bytes.Offset;
        uint tag = input.ReadTag();
        using var value = new CodedInputStream(
            Bytes.Array, (int)input.Position, Bytes.Offset + Bytes.Count - (int)input.Position);
        input.SkipLastField();
        ArraySegment<byte> raw = Bytes[start..((int)input.Position - Bytes.Offset)];
        var found = new ProtoValue(default, null, GetTagFieldNumber(tag), raw);
        return GetTagWireType(tag) switch
        {
            WireType.Varint => found with { Integer = value.ReadInt64() },
            WireType.LengthDelimited => found with { Bytes = raw[^value.ReadLength()..] },
            WireType.Fixed32 or WireType.Fixed64 => found,
            _ => throw Damaged(null),
        };
    }

    private static InvalidDataException Damaged(Exception? cause) =>
        new("it is damaged or not an ONNX file: invalid Protocol Buffers data", cause);
}

/// <summary>Writes a Protocol Buffers message, with its fields in the order of the calls.</summary>
internal sealed class ProtoWriter
{
    private readonly ArrayBufferWriter<byte> _bytes = new();

    public ReadOnlySpan<byte> Written => _bytes.WrittenSpan;

    public ProtoWriter Add(int field, long number) => AddVarint(field, WireType.Varint, number);

    public ProtoWriter Add(int field, string text) => Add(field, Encoding.UTF8.GetBytes(text));

    public ProtoWriter Add(int field, params IEnumerable<ProtoWriter> messages) =>
        messages.Aggregate(this, (writer, message) => writer.Add(field, message.Written));

    public ProtoWriter Add(int field, ReadOnlySpan<byte> bytes) =>
        AddVarint(field, WireType.LengthDelimited, bytes.Length).AddRaw(bytes);

    public ProtoWriter AddRaw(ReadOnlySpan<byte> encoded)
    {
        _bytes.Write(encoded);
        return this;
    }

    private ProtoWriter AddVarint(int field, WireType type, long number)
    {
        byte[] encoded = new byte[CodedOutputStream.ComputeTagSize(field) + CodedOutputStream.ComputeInt64Size(number)];
        using var output = new CodedOutputStream(encoded);
        output.WriteTag(field, type);
        output.WriteInt64(number);
        return AddRaw(encoded);
    }
}
