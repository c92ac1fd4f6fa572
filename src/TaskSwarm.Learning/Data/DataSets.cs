using System.Buffers.Binary;
using System.IO.Compression;
using System.Security.Cryptography;
using TaskSwarm.Kernel;

namespace TaskSwarm.Learning.Data;

/// <summary>
/// The data sets that scenarios can name. Their bytes never differ, so a scenario runs identically on every node.
/// </summary>
internal static class DataSets
{
    /// <summary>MNIST: 60,000 training and 10,000 test images of handwritten digits.</summary>
    public const string Mnist = "mnist";

    /// <summary>Built-in subset of MNIST: the first 150 training and the first 50 test images of each digit.</summary>
    public const string Subset = "mnist-2000";

    /// <summary>The files of MNIST with their SHA-256 hashes.</summary>
    public static IReadOnlyList<(string File, string Sha256)> MnistFiles { get; } =
    [
        ("train-images-idx3-ubyte", "ba891046e6505d7aadcbbe25680a0738ad16aec93bde7f9b65e87a2fc25776db"),
        ("train-labels-idx1-ubyte", "65a50cbbf4e906d70832878ad85ccda5333a97f0f4c3dd2ef09a8a9eef7101c5"),
        ("t10k-images-idx3-ubyte", "0fa7898d509279e482958e8ce81c8e77db3f2f8254e26661ceb7762c4d494ce7"),
        ("t10k-labels-idx1-ubyte", "ff7bcfd416de33731a308c3f266cc351222c34898ecbeaf847f06e48f7ec33f2"),
    ];

    /// <summary>The names.</summary>
    public static IReadOnlyList<string> Names { get; } = [Mnist, Subset];

    private static readonly Lock Gate = new();
    private static readonly Dictionary<string, DataSet> Opened = new(StringComparer.Ordinal);

    /// <summary>Opens a data set. It is read once per process.</summary>
    /// <param name="name">One of <see cref="Names"/>.</param>
    /// <exception cref="InvalidDataException">It is missing or damaged; the message contains the remedy.</exception>
    public static DataSet Open(string name)
    {
        lock (Gate)
        {
            return Opened.GetOrAdd(name, _ => name == Subset ? OpenSubset() : OpenMnist(DataFolder.Of(name)));
        }
    }

    /// <summary>Reads MNIST from a folder.</summary>
    /// <param name="folder">The folder with its four files, compressed (.gz) or not.</param>
    /// <exception cref="InvalidDataException">A file is missing or has the wrong hash.</exception>
    public static DataSet OpenMnist(string folder) =>
        Of([.. MnistFiles.Select(f => ReadFile(folder, f.File, f.Sha256))]);

    /// <summary>The bytes of one file of MNIST, uncompressed.</summary>
    /// <exception cref="InvalidDataException">It is missing or has the wrong hash.</exception>
    public static byte[] ReadFile(string folder, string file, string sha256)
    {
        string path = Path.Combine(folder, file);
        byte[] bytes;
        try
        {
            bytes = File.Exists(path) ? File.ReadAllBytes(path) : Unpack(File.OpenRead(path + ".gz"));
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new InvalidDataException($"there is no {file} in {folder}", error);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new InvalidDataException($"{path} cannot be read: {error.Message}", error);
        }

        string found = Convert.ToHexStringLower(SHA256.HashData(bytes));
        return found == sha256
            ? bytes
            : throw new InvalidDataException(
                $"{path} is not MNIST's: its SHA-256 is {found} and must be {sha256}");
    }

    private static DataSet OpenSubset() => Of([.. MnistFiles.Select(f => Unpack(
        typeof(DataSets).Assembly.GetManifestResourceStream($"TaskSwarm.Learning.Mnist2000.{f.File}.gz")!))]);

    private static DataSet Of(byte[][] files) =>
        new(IdxFile.Read(files[0], files[1]), IdxFile.Read(files[2], files[3]));

    private static byte[] Unpack(Stream packed)
    {
        using var gzip = new GZipStream(packed, CompressionMode.Decompress);
        using var bytes = new MemoryStream();
        gzip.CopyTo(bytes);
        return bytes.ToArray();
    }
}

/// <summary>Training and test images of one size.</summary>
internal sealed record DataSet(LabelledImages Training, LabelledImages Testing);

/// <summary>The folder of data sets that are not built in.</summary>
internal static class DataFolder
{
    /// <summary><c>$TASKSWARM_DATA</c>, or else <c>taskswarm/data</c> in <c>$XDG_CACHE_HOME</c> or <c>~/.cache</c>.
    /// </summary>
    public static string Root => DataSetFolders.Root;

    /// <summary>The folder of a data set.</summary>
    public static string Of(string name) => Path.Combine(Root, name);
}

/// <summary>
/// Reads files in the IDX format of the MNIST database (LeCun, Cortes and Burges): a magic number, the size of each
/// dimension, and one byte per element.
/// </summary>
internal static class IdxFile
{
    private const int ByteElements = 0x08;

    /// <summary>Reads labelled images from the bytes of two files.</summary>
    /// <param name="images">Three dimensions: images, rows, columns.</param>
    /// <param name="labels">One dimension: one label per image.</param>
    /// <exception cref="InvalidDataException">They are not in this format, or do not match each other; the message
    /// contains found and expected values.</exception>
    public static LabelledImages Read(ReadOnlySpan<byte> images, ReadOnlySpan<byte> labels)
    {
        int[] sizes = Sizes(images, 3, "images");
        int[] count = Sizes(labels, 1, "labels");
        if (sizes[0] != count[0] || sizes[0] == 0)
        {
            throw new InvalidDataException(
                $"there are {sizes[0]} images and {count[0]} labels; there must be one label for each image");
        }

        return new LabelledImages(images[16..].ToArray(), labels[8..].ToArray(), sizes[1..]);
    }

    private static int[] Sizes(ReadOnlySpan<byte> file, int dimensions, string what)
    {
        int head = 4 + (4 * dimensions);
        if (file.Length < head || file[0] != 0 || file[1] != 0 || file[2] != ByteElements || file[3] != dimensions)
        {
            throw new InvalidDataException(
                $"it is not an IDX file of {what}: it must begin with 00 00 08 {dimensions:00} and {dimensions} sizes");
        }

        int[] sizes = new int[dimensions];
        long elements = 1;
        for (int i = 0; i < dimensions; i++)
        {
            sizes[i] = BinaryPrimitives.ReadInt32BigEndian(file[(4 + (4 * i))..]);
            elements = sizes[i] < 0 || elements > int.MaxValue ? -1 : elements * sizes[i];
        }

        return elements == file.Length - head
            ? sizes
            : throw new InvalidDataException(
                $"an IDX file of {what} announces {string.Join(" x ", sizes)} elements and holds {file.Length - head} "
                + "bytes of them");
    }
}
