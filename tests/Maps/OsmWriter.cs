using System.IO.Compression;
using Google.Protobuf;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Maps;

/// <summary>Writes OpenStreetMap's PBF format. Tags are written as <c>highway=primary,oneway=yes</c>, and ids count
/// from 1.</summary>
internal sealed class OsmWriter
{
    private readonly List<(long Id, long North, long East, string Tags)> _nodes = [];
    private readonly List<(long Id, string Tags, long[] Nodes)> _ways = [];
    private readonly List<(long Id, string Tags, (string Role, long Type, long Id)[] Members)> _relations = [];
    private readonly OrderedDictionary<string, long> _words = [];

    /// <summary>Where the header says that the data comes from.</summary>
    public string Source { get; init; } = "https://www.openstreetmap.org/api/0.6";

    public int Nodes => _nodes.Count;

    public long Node(GeoPoint at, string tags = "")
    {
        _nodes.Add((Nodes + 1, (long)Math.Round(at.Latitude * 1e7), (long)Math.Round(at.Longitude * 1e7), tags));
        return Nodes;
    }

    public long Way(string tags, params long[] nodes)
    {
        _ways.Add((_ways.Count + 1, tags, nodes));
        return _ways.Count;
    }

    public void Restrict(string tags, long from, long via, long to, bool isViaWay = false) => _relations.Add((
        _relations.Count + 1, "type=restriction," + tags,
        [("from", 1, from), ("via", isViaWay ? 1 : 0, via), ("to", 1, to)]));

    /// <summary>A relation of ways that all have one role.</summary>
    public void Relate(string tags, string role, params long[] ways) =>
        _relations.Add((_relations.Count + 1, tags, [.. ways.Select(way => (role, 1L, way))]));

    public string Save(string path, bool isDense = true, bool hasLocationsOnWays = false)
    {
        using FileStream file = File.Create(path);
        (int, object)[] features = hasLocationsOnWays ? [(5, "LocationsOnWays")] : [];
        (int, object)[] Locations(long[] ids) => hasLocationsOnWays
            ? [(9, Steps(ids.Select(id => _nodes[(int)id - 1].North))),
                (10, Steps(ids.Select(id => _nodes[(int)id - 1].East)))]
            : [];
        Write(file, "OSMHeader", Message([(4, "OsmSchema-V0.6"), (4, "DenseNodes"), .. features, (17, Source)]));
        Blocks(file, _nodes.FindAll(node => !hasLocationsOnWays || node.Tags != ""), isDense ? 2 : 1, nodes => isDense
            ? [Message(
                (1, Steps(nodes.Select(n => n.Id))), (8, Steps(nodes.Select(n => n.North))),
                (9, Steps(nodes.Select(n => n.East))), (10, Packed(nodes.SelectMany(n => Words(n.Tags).Append(0)))))]
            : nodes.Select(n => Item(Zigzag(n.Id), n.Tags, (8, Zigzag(n.North)), (9, Zigzag(n.East)))));
        Blocks(file, _ways, 3, ways => ways.Select(
            way => Item(way.Id, way.Tags, [(8, Steps(way.Nodes)), .. Locations(way.Nodes)])));
        Blocks(file, _relations, 4, relations => relations.Select(r => Item(
            r.Id, r.Tags, (8, Packed(r.Members.SelectMany(m => Words(m.Role)))),
            (9, Steps(r.Members.Select(m => m.Id))), (10, Packed(r.Members.Select(m => m.Type))))));
        return path;
    }

    private static long Zigzag(long number) => (number << 1) ^ (number >> 63);

    private static byte[] Steps(IEnumerable<long> numbers) =>
        Packed(numbers.Zip(numbers.Prepend(0), (next, last) => Zigzag(next - last)));

    private static byte[] Packed(IEnumerable<long> numbers) => Bytes(to => numbers.ToList().ForEach(to.WriteInt64));

    private static byte[] Message(params (int Field, object Value)[] fields) => Bytes(to =>
    {
        foreach ((int field, object value) in fields)
        {
            to.WriteTag(field, value is long ? WireFormat.WireType.Varint : WireFormat.WireType.LengthDelimited);
            if (value is long number)
            {
                to.WriteInt64(number);
            }
            else
            {
                to.WriteBytes(value is string s ? ByteString.CopyFromUtf8(s) : ByteString.CopyFrom((byte[])value));
            }
        }
    });

    private static byte[] Bytes(Action<CodedOutputStream> write)
    {
        var bytes = new MemoryStream();
        using var output = new CodedOutputStream(bytes, 64);
        write(output);
        output.Flush();
        return bytes.ToArray();
    }

    private static void Write(Stream file, string type, byte[] block)
    {
        var packed = new MemoryStream();
        using (var zlib = new ZLibStream(packed, CompressionLevel.Optimal))
        {
            zlib.Write(block);
        }

        byte[] blob = Message((2, block.LongLength), (3, packed.ToArray()));
        byte[] head = Message((1, type), (3, blob.LongLength));
        file.Write([0, 0, 0, (byte)head.Length, .. head, .. blob]);
    }

    private long[] Words(string tags) => [.. tags.Split([',', '='], StringSplitOptions.RemoveEmptyEntries)
        .Select(word => _words[word] = _words.GetValueOrDefault(word, _words.Count + 1))];

    private byte[] Item(long id, string tags, params (int, object)[] rest) => Message([
        (1, id), (2, Packed(Words(tags).Where((_, i) => i % 2 == 0))),
        (3, Packed(Words(tags).Where((_, i) => i % 2 == 1))), .. rest]);

    private void Blocks<T>(Stream file, List<T> items, int field, Func<T[], IEnumerable<byte[]>> write)
    {
        foreach (T[] chunk in items.Chunk(8000))
        {
            _words.Clear();
            byte[] group = Message([.. write(chunk).Select(item => (field, (object)item))]);
            byte[] words = Message([.. _words.Keys.Prepend("").Select(word => (1, (object)word))]);
            Write(file, "OSMData", Message((1, words), (2, group)));
        }
    }
}
