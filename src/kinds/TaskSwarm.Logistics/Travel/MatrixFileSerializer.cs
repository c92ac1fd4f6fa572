using System.Numerics;
using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace TaskSwarm.Logistics.Travel;

/// <summary>Serialises a matrix file for stored runs and cluster nodes: its numbers or, for a very large file, only its
/// path and checksum. Stored runs depend on this format, so a new format needs a new first byte.</summary>
internal static class MatrixFileSerializer
{
    /// <summary>The most numbers that are stored in full: the times and distances of 2,000 orders and their depots, 33
    /// MB.</summary>
    private const long MaxNumbers = 8_200_000;

    private const byte Whole = 1;
    private const byte Reference = 2;

    /// <summary>Whether the file is too large to store, so that only its path and checksum are kept.</summary>
    public static bool IsTooLarge(MatrixFile file) => file.Matrices.Sum(m => (long)m.Length * m.Length) > MaxNumbers;

    public static byte[] Pack(MatrixFile file, string path)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        if (IsTooLarge(file))
        {
            writer.Write(Reference);
            writer.Write(Path.GetFullPath(path));
            writer.Write(ChecksumOf(file));
        }
        else
        {
            writer.Write(Whole);
            Write(writer, file, row => writer.Write(MemoryMarshal.AsBytes(row.AsSpan())));
        }

        return bytes.ToArray();
    }

    /// <param name="bytes">What <see cref="Pack"/> has made.</param>
    /// <param name="candidates">The files that may be the one which was at a path.</param>
    /// <param name="read">Reads a file.</param>
    /// <exception cref="FileNotFoundException">Only a path is kept, and that file is gone or has changed.</exception>
    /// <exception cref="IOException">The bytes are damaged.</exception>
    public static MatrixFile Unpack(
        byte[] bytes, Func<string, IEnumerable<string>> candidates, Func<string, MatrixFile> read)
    {
        using var reader = new BinaryReader(new MemoryStream(bytes));
        if (reader.ReadByte() == Reference)
        {
            string path = reader.ReadString();
            string checksum = reader.ReadString();
            return candidates(path).Select(at => Find(at, checksum, read)).FirstOrDefault(file => file is not null)
                ?? throw new FileNotFoundException(null, path);
        }

        T[] List<T>(Func<T> item) => [.. Enumerable.Range(0, Count()).Select(_ => item())];
        int Count() => reader.ReadInt32() is >= 0 and <= MatrixTextReader.MaxPlaces and var count
            ? count
            : throw new EndOfStreamException();
        double? Unit() => reader.ReadDouble() is > 0 and var unit ? unit : null;
        int places = Count();
        float[][]? Matrix() => List(() => Row(reader, places)) is { Length: > 0 } rows ? rows : null;
        return new MatrixFile(List(() => new TravelMatrix(reader.ReadString(), Matrix(), Matrix())))
        {
            Names = List(reader.ReadString),
            Points = List(() => new RoadPoint(new(reader.ReadDouble(), reader.ReadDouble()), reader.ReadDouble())),
            Seconds = Unit(),
            Metres = Unit(),
        };
    }

    private static MatrixFile? Find(string path, string checksum, Func<string, MatrixFile> read)
    {
        try
        {
            // The length check excludes pipes and devices, where reading may never end.
            return new FileInfo(path).Length > 0 && read(path) is var file && ChecksumOf(file) == checksum
                ? file
                : null;
        }
        catch (Exception e) when (e is IOException or InvalidDataException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static float[] Row(BinaryReader reader, int places)
    {
        float[] row = new float[places];
        reader.BaseStream.ReadExactly(MemoryMarshal.AsBytes(row.AsSpan()));
        return row;
    }

    private static void Write(BinaryWriter writer, MatrixFile file, Action<float[]> writeRow)
    {
        void List<T>(T[] items, Action<T> write)
        {
            writer.Write(items.Length);
            foreach (T t in items)
            {
                write(t);
            }
        }

        writer.Write(file.Count);
        List(file.Profiles, matrix =>
        {
            writer.Write(matrix.Profile);
            List(matrix.Durations ?? [], writeRow);
            List(matrix.Distances ?? [], writeRow);
        });
        List(file.Names, writer.Write);
        List(file.Points, point =>
        {
            writer.Write(point.At.Latitude);
            writer.Write(point.At.Longitude);
            writer.Write(point.Moved);
        });
        writer.Write(file.Seconds ?? 0);
        writer.Write(file.Metres ?? 0);
    }

    /// <summary>A SHA-256 hash over the CRC of each row, which is ten times faster than hashing all numbers.</summary>
    private static string ChecksumOf(MatrixFile file)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        Write(writer, file, row =>
        {
            uint sum = BitConverter.SingleToUInt32Bits(row[^1]);
            foreach (ulong pair in MemoryMarshal.Cast<float, ulong>(row.AsSpan()))
            {
                sum = BitOperations.Crc32C(sum, pair);
            }

            writer.Write(sum);
        });
        return Convert.ToHexString(SHA256.HashData(bytes.ToArray()));
    }
}
