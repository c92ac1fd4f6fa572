using System.Buffers.Binary;
using System.IO.Compression;
using Google.Protobuf;
using static System.FormattableString;

namespace TaskSwarm.Streets.Pbf;

/// <summary>A file in OpenStreetMap's PBF format, whose blocks are read in parallel. Field numbers are those of its
/// <c>fileformat.proto</c> and <c>osmformat.proto</c>.</summary>
internal sealed class PbfFile
{
    private const int MaxBytes = 200_000_000;
    private const int MaxBlockBytes = 32 << 20;
    private const string Convert = "convert it with: osmium cat FILE -o town.osm.pbf";

    private readonly ProtoMessage[] _blobs;

    /// <summary>Such a file usually lacks the nodes that have no tags.</summary>
    private readonly bool _hasLocationsOnWays;

    /// <summary>What each block holds; null until it has been read once.</summary>
    private readonly PbfItems?[] _contents;

    public PbfFile(byte[] file)
    {
        ProtoMessage[] blobs = [.. Blobs(file)];

        // As for the other blocks, the query wraps whatever a damaged one throws.
        ProtoMessage header = blobs[..1].AsParallel().Select(Inflate).ToArray()[0];
        Require(
            !header.Texts(4).Contains("HistoricalInformation"),
            "a file with history; take one day of it with osmium time-filter");
        Source = header.Texts(17).FirstOrDefault();
        _hasLocationsOnWays = header.Texts(5).Contains("LocationsOnWays");
        _blobs = blobs[1..];
        _contents = new PbfItems?[_blobs.Length];
    }

    /// <summary>Where its header says that the data comes from.</summary>
    public string? Source { get; }

    /// <summary>Reads the bytes of a file, and makes something of them.</summary>
    /// <exception cref="InvalidDataException">The message is a noun phrase with the cause and the remedy.</exception>
    public static T Read<T>(string path, Func<byte[], T> make)
    {
        try
        {
            Require(File.Exists(path), "no such file");
            long size = (File.ResolveLinkTarget(Path.GetFullPath(path), true) as FileInfo ?? new(path)).Length;
            Require(size > 0, "an empty file, a pipe or a device");
            Require(size <= MaxBytes, Invariant($"{size / 1e6:N0} MB; cut out your area with osmium extract"));
            byte[] file = File.ReadAllBytes(path);
            Require(file is [0, 0, _, _, _, _, (byte)'O', (byte)'S', (byte)'M', ..], $"another format; {Convert}");
            return make(file);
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

    /// <summary>What is read from each block that holds some of the wanted items, in the order of the file.</summary>
    public T[] Collect<T>(PbfItems wanted, Func<PbfBlock, IEnumerable<T>> read)
    {
        T[] ItemsOf(int number)
        {
            var block = new PbfBlock(Inflate(_blobs[number]));
            _contents[number] = block.Contents;
            return [.. read(block)];
        }

        int[] numbers = [.. Enumerable.Range(0, _blobs.Length).Where(n => ((_contents[n] ?? wanted) & wanted) != 0)];
        T[][] parts = [.. numbers.AsParallel().AsOrdered().Select(ItemsOf)];
        return [.. parts.SelectMany(part => part)];
    }

    /// <summary>Gives the id, place and tags of each node to a function, on several threads. A node may come
    /// several times, and then comes with its tags last.</summary>
    public void ReadNodes(Action<long, OsmPoint, PbfTags> take)
    {
        if (_hasLocationsOnWays)
        {
            Visit(PbfItems.Ways, block => block.ReadLocationsOnWays(take));
        }

        Visit(PbfItems.Nodes, block => block.ReadNodes(take));
    }

    /// <summary>Some ids in rising order, each once.</summary>
    public static long[] Sorted(IEnumerable<long> ids)
    {
        long[] all = [.. ids];
        Array.Sort(all);
        return [.. all.Where((id, i) => i == 0 || id != all[i - 1])];
    }

    private void Visit(PbfItems wanted, Action<PbfBlock> visit) => Collect<int>(wanted, block =>
    {
        visit(block);
        return [];
    });

    private static void Require(bool isMet, string found)
    {
        if (!isMet)
        {
            throw new InvalidDataException(found);
        }
    }

    private static IEnumerable<ProtoMessage> Blobs(ReadOnlyMemory<byte> rest)
    {
        while (!rest.IsEmpty)
        {
            int start = 4 + BinaryPrimitives.ReadInt32BigEndian(rest.Span);
            int end = start + (int)new ProtoMessage(UnsafeByteOperations.UnsafeWrap(rest[4..start])).Number(3);
            var blob = new ProtoMessage(UnsafeByteOperations.UnsafeWrap(rest[start..end]));
            Require(!blob.Bytes(6).Concat(blob.Bytes(7)).Any(), $"a compression other than zlib; {Convert}");
            yield return blob;
            rest = rest[end..];
        }
    }

    private static ProtoMessage Inflate(ProtoMessage blob)
    {
        if (blob.Bytes(1).FirstOrDefault() is { } raw)
        {
            return new ProtoMessage(raw);
        }

        // Asking for a byte more makes the stream reach its checksum.
        byte[] bytes = new byte[Math.Clamp(blob.Number(2), 0, MaxBlockBytes) + 1];
        using var zlib = new ZLibStream(
            new MemoryStream(blob.Bytes(3).First().ToByteArray()), CompressionMode.Decompress);
        Require(zlib.ReadAtLeast(bytes, bytes.Length, false) == bytes.Length - 1, "a block of another size");
        return new ProtoMessage(UnsafeByteOperations.UnsafeWrap(bytes.AsMemory(..^1)));
    }
}
