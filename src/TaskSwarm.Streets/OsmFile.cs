using System.Buffers.Binary;
using System.IO.Compression;
using Google.Protobuf;
using static System.FormattableString;

namespace TaskSwarm.Streets;

/// <summary>Reads OpenStreetMap's PBF format in two passes: ways and restrictions, then only their nodes. Field numbers
/// are those of its <c>fileformat.proto</c> and <c>osmformat.proto</c>.</summary>
internal static class OsmFile
{
    public const string Expected = "an OpenStreetMap extract (.osm.pbf) of at most 200 MB";

    /// <summary>The <c>source</c> in the header of a file whose streets are made up, such as the shipped town.
    /// </summary>
    private const string InventedSource = "invented";

    private const int MaxBytes = 200_000_000;
    private const int MaxBlockBytes = 32 << 20;
    private const string Convert = "convert it with: osmium cat FILE -o town.osm.pbf";

    /// <summary>The streets of a file, for <see cref="StreetMap.Unpack"/>.</summary>
    /// <exception cref="InvalidDataException">The message is a noun phrase with the cause and the remedy.</exception>
    public static byte[] Read(string path)
    {
        try
        {
            Require(File.Exists(path), "no such file");
            long size = (File.ResolveLinkTarget(Path.GetFullPath(path), true) as FileInfo ?? new(path)).Length;
            Require(size > 0, "an empty file, a pipe or a device");
            Require(size <= MaxBytes, Invariant($"{size / 1e6:N0} MB; cut out your area with osmium extract"));
            byte[] file = File.ReadAllBytes(path);
            Require(file is [0, 0, _, _, _, _, (byte)'O', (byte)'S', (byte)'M', ..], $"another format; {Convert}");
            return StreetCache.OnDisk(StreetCache.KeyOf(file), size > 1e6, () => MapOf([.. Blobs(file)]).Pack());
        }
        catch (Exception e) when (e is AggregateException or InvalidProtocolBufferException or ArgumentException)
        {
            throw new InvalidDataException("a damaged or incomplete file; download it again", e);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new InvalidDataException("a file that cannot be read", e);
        }
    }

    private static void Require(bool isMet, string found) => _ = isMet ? 0 : throw new InvalidDataException(found);

    private static IEnumerable<Proto> Blobs(ReadOnlyMemory<byte> rest)
    {
        while (!rest.IsEmpty)
        {
            int start = 4 + BinaryPrimitives.ReadInt32BigEndian(rest.Span);
            int end = start + (int)new Proto(UnsafeByteOperations.UnsafeWrap(rest[4..start])).Number(3);
            var blob = new Proto(UnsafeByteOperations.UnsafeWrap(rest[start..end]));
            Require(!blob.Bytes(6).Concat(blob.Bytes(7)).Any(), $"a compression other than zlib; {Convert}");
            yield return blob;
            rest = rest[end..];
        }
    }

    private static Proto Inflate(Proto blob)
    {
        if (blob.Bytes(1).FirstOrDefault() is { } raw)
        {
            return new Proto(raw);
        }

        // Asking for a byte more makes the stream reach its checksum.
        byte[] bytes = new byte[Math.Clamp(blob.Number(2), 0, MaxBlockBytes) + 1];
        using var zlib = new ZLibStream(
            new MemoryStream(blob.Bytes(3).First().ToByteArray()), CompressionMode.Decompress);
        Require(zlib.ReadAtLeast(bytes, bytes.Length, false) == bytes.Length - 1, "a block of another size");
        return new Proto(UnsafeByteOperations.UnsafeWrap(bytes.AsMemory(..^1)));
    }

    private static StreetMap MapOf(Proto[] blobs)
    {
        // As for the other blocks, the query wraps whatever a damaged one throws.
        Proto header = blobs[..1].AsParallel().Select(Inflate).ToArray()[0];
        Require(
            !header.Texts(4).Contains("HistoricalInformation"),
            "a file with history; take one day of it with osmium time-filter");
        (Proto Blob, bool HasNodes, (OsmWay Way, long[] Ids)[] Ways, OsmRestriction[] Rules)[] blocks =
        [
            .. from blob in blobs[1..].AsParallel().AsOrdered()
               let block = new Block(Inflate(blob))
               select (blob, block.HasNodes, block.Ways().ToArray(), block.Restrictions().ToArray()),
        ];
        long[] used = [.. blocks.SelectMany(b => b.Ways).SelectMany(w => w.Ids)];
        Array.Sort(used);
        long[] ids = [.. used.Where((id, i) => i == 0 || id != used[i - 1])];
        var points = new OsmPoint[ids.Length];
        string?[] tags = new string?[ids.Length];
        Parallel.ForEach(blocks.Where(b => b.HasNodes), b => new Block(Inflate(b.Blob)).ReadNodes(ids, points, tags));

        // A way that leaves a clipped extract and comes back becomes several.
        List<OsmWay> ways = [];
        foreach ((OsmWay way, long[] named) in blocks.SelectMany(b => b.Ways))
        {
            int[] nodes =
                Array.ConvertAll(named, id => Array.BinarySearch(ids, id) is var n && tags[n] is not null ? n : -1);
            foreach (Range part in nodes.AsSpan().Split(-1))
            {
                ways.Add(way with { Nodes = nodes[part] });
            }
        }

        Require(ways.Exists(way => way.Nodes.Length > 1), "a file without streets");
        return new StreetMap(
            points, [.. ways.Where(way => way.Nodes.Length > 1)],
            [.. tags.Index().Where(node => node.Item?.Length > 0).Select(node => (node.Index, node.Item!))],
            [.. blocks.SelectMany(b => b.Rules).Select(r => r with { Node = Array.BinarySearch(ids, r.Node) })])
        {
            IsInvented = header.Texts(17).Contains(InventedSource),
        };
    }

    private sealed class Block(Proto block)
    {
        private readonly string[] _texts = [.. block.Parts(1).First().Texts(1)];
        private readonly Proto[] _groups = [.. block.Parts(2)];

        public bool HasNodes => _groups.Any(group => group.Bytes(1).Any() || group.Bytes(2).Any());

        public IEnumerable<(OsmWay, long[])> Ways() =>
            from way in _groups.SelectMany(g => g.Parts(3))
            let tags = TagsOf(way)
            where tags.Any(t => t is ("highway", _) or ("route", "ferry") or ("waterway", "river" or "canal")
                or ("natural", "coastline" or "water"))
            let name = Array.Find(tags, t => t.Key == "name").Value ?? Array.Find(tags, t => t.Key == "ref").Value
            select (new OsmWay(way.Number(1), name ?? "", OsmTags.Join(tags), []), way.Sums(8));

        public IEnumerable<OsmRestriction> Restrictions()
        {
            foreach (Proto relation in _groups.SelectMany(g => g.Parts(4)).Where(
                r => TagsOf(r).Any(t => t.Key.StartsWith("restriction", StringComparison.Ordinal))))
            {
                ILookup<(string, bool IsWay), long> members = relation.Numbers(8)
                    .Zip(relation.Sums(9), relation.Numbers(10))
                    .ToLookup(m => (_texts[m.First], m.Third == 1), m => m.Second);
                yield return new OsmRestriction(
                    OsmTags.Join(TagsOf(relation)), [.. members[("from", true)]], [.. members[("via", true)]],
                    [.. members[("to", true)]], members[("via", false)].FirstOrDefault(long.MinValue));
            }
        }

        /// <summary>Fills in the nodes with some ids. Only barriers and limits keep their tags.</summary>
        public void ReadNodes(long[] ids, OsmPoint[] points, string?[] tags)
        {
            long step = block.Number(17, 100);
            long south = block.Number(19);
            long west = block.Number(20);
            void Add(long id, long north, long east, (string Key, string)[] own)
            {
                if (Array.BinarySearch(ids, id) is >= 0 and var n)
                {
                    points[n] = new((int)((south + (step * north)) / 100), (int)((west + (step * east)) / 100));
                    tags[n] = Array.Exists(own, tag => tag.Key is "barrier" or "maxheight" or "maxweight")
                        ? OsmTags.Join(own) : "";
                }
            }

            foreach (Proto node in _groups.SelectMany(g => g.Parts(1)))
            {
                Add(node.Sums(1)[0], node.Sums(8)[0], node.Sums(9)[0], TagsOf(node));
            }

            foreach (Proto dense in _groups.SelectMany(g => g.Parts(2)))
            {
                long[] id = dense.Sums(1);
                long[] north = dense.Sums(8);
                long[] east = dense.Sums(9);
                long[] words = dense.Numbers(10);
                List<(string, string)> own = [];
                for (int i = 0, w = 0; i < id.Length; i++, w++)
                {
                    for (own.Clear(); w < words.Length && words[w] != 0; w += 2)
                    {
                        own.Add((_texts[words[w]], _texts[words[w + 1]]));
                    }

                    Add(id[i], north[i], east[i], [.. own]);
                }
            }
        }

        private (string Key, string Value)[] TagsOf(Proto item) =>
            [.. item.Numbers(2).Zip(item.Numbers(3), (key, value) => (_texts[key], _texts[value]))];
    }

    /// <summary>The fields of a protobuf message; the format has only varints and bytes.</summary>
    private sealed class Proto
    {
        private readonly List<Field> _fields = [];

        public Proto(ByteString message)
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

        public IEnumerable<Proto> Parts(int field) => Bytes(field).Select(bytes => new Proto(bytes));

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
}
