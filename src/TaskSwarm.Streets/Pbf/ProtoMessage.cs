using Google.Protobuf;

namespace TaskSwarm.Streets.Pbf;

/// <summary>The fields of a protobuf message; the format has only varints and bytes.</summary>
internal sealed class ProtoMessage
{
    private readonly List<Field> _fields = [];

    public ProtoMessage(ByteString message)
    {
        using CodedInputStream input = message.CreateCodedInput();
        while (input.ReadTag() is not 0 and var tag)
        {
            _fields.Add(tag % 8 == 0 ? new(tag / 8, input.ReadInt64(), null) : new(tag / 8, 0, input.ReadBytes()));
        }
    }

    public long Number(int field, long usual = 0) => _fields.Find(f => f.Number == field)?.Value ?? usual;

    public IEnumerable<ByteString> Bytes(int field) =>
        _fields.Where(f => f.Number == field).Select(f => f.Bytes ?? ByteString.Empty);

    public IEnumerable<string> Texts(int field) => Bytes(field).Select(bytes => bytes.ToStringUtf8());

    public IEnumerable<ProtoMessage> Parts(int field) => Bytes(field).Select(bytes => new ProtoMessage(bytes));

    public long[] Numbers(int field)
    {
        List<long> numbers = [];
        foreach (Field part in _fields.Where(f => f.Number == field))
        {
            using CodedInputStream? packed = part.Bytes?.CreateCodedInput();
            for (bool hasMore = packed?.IsAtEnd != true; hasMore; hasMore = packed?.IsAtEnd == false)
            {
                numbers.Add(packed?.ReadInt64() ?? part.Value);
            }
        }

        return [.. numbers];
    }

    /// <summary>Numbers that are stored as zigzag-coded differences.</summary>
    public long[] Sums(int field)
    {
        long sum = 0;
        return Array.ConvertAll(Numbers(field), n => sum += (n >>> 1) ^ -(n & 1));
    }

    private sealed record Field(uint Number, long Value, ByteString? Bytes);
}
