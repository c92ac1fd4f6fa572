using System.Buffers.Binary;
using System.Globalization;
using System.IO.Compression;
using System.Numerics.Tensors;
using System.Text;
using System.Text.RegularExpressions;

namespace TaskSwarm.Learning.Data;

/// <summary>
/// Reads data sets that NumPy has written with <c>numpy.savez_compressed(file, x_train=..., y_train=..., x_test=...,
/// y_test=...)</c>: the names of the data sets of Keras.
/// </summary>
/// <remarks>Format: NumPy Enhancement Proposal 1. Arrays of bytes are pixels, 16-bit integers are samples of sound from
/// -1 to 1, and all others numbers as they are.</remarks>
internal static partial class NumpyArchive
{
    /// <summary>Maximum size in bytes of the four arrays together.</summary>
    public const long MaxBytes = 1L << 30;

    // The file is stored with every run and sent to every node.
    private const int MaxPackedBytes = 64 * 1024 * 1024;

    private static readonly string[] Names = ["x_train", "y_train", "x_test", "y_test"];

    /// <summary>Reads the bytes of a file.</summary>
    /// <exception cref="InvalidDataException">It is missing, unreadable or too large.</exception>
    public static byte[] ReadFile(string path) => BoundedFile.Read(path, MaxPackedBytes);

    /// <summary>Reads a data set from the bytes of a file.</summary>
    /// <exception cref="InvalidDataException">It is no such file. The message is the end of a sentence, with found and
    /// expected values.</exception>
    public static DataSet Read(byte[] bytes)
    {
        NumpyArray[] arrays = [.. Unpack(bytes).Select((array, i) => NumpyArray.Read(Names[i], array))];
        LabelledImages training = Join(arrays[0], arrays[1], "train");
        LabelledImages testing = Join(arrays[2], arrays[3], "test");
        if (!training.Sizes.SequenceEqual(testing.Sizes))
        {
            throw new InvalidDataException(
                $"its examples differ in shape, {Text(training.Sizes)} in x_train and {Text(testing.Sizes)} in "
                + "x_test");
        }

        return testing.Classes <= training.Classes
            ? new DataSet(training, testing)
            : throw new InvalidDataException(
                $"y_test has the class {testing.Classes - 1}, and y_train has none above {training.Classes - 1}");
    }

    /// <summary>The four arrays as files.</summary>
    private static byte[][] Unpack(byte[] bytes)
    {
        string found;
        try
        {
            using var archive = new ZipArchive(new MemoryStream(bytes));
            ZipArchiveEntry?[] entries = [.. Names.Select(name => archive.GetEntry(name + ".npy"))];
            long size = entries.Sum(entry => entry?.Length ?? 0);
            found = entries.Contains(null)
                ? $"it has the arrays {string.Join(", ", archive.Entries.Take(8).Select(entry => entry.Name))} and "
                    + $"must have {string.Join(", ", Names)}"
                : $"its arrays have {size} bytes; the limit is {MaxBytes}";
            if (!entries.Contains(null) && size <= MaxBytes)
            {
                return [.. entries.Select(entry => Unpack(entry!))];
            }
        }
        catch (Exception error) when (error is InvalidDataException or IOException or NotSupportedException)
        {
            throw new InvalidDataException("it is damaged or not a NumPy archive (.npz)", error);
        }

        throw new InvalidDataException(found);
    }

    private static byte[] Unpack(ZipArchiveEntry entry)
    {
        using Stream packed = entry.Open();
        byte[] bytes = new byte[entry.Length];
        packed.ReadExactly(bytes);
        return bytes;
    }

    private static LabelledImages Join(NumpyArray examples, NumpyArray labels, string part)
    {
        if (examples.Sizes.Length < 2 || examples.Sizes[0] != labels.Count || labels.Count == 0)
        {
            throw new InvalidDataException(
                $"x_{part} is of the shape {Text(examples.Sizes)} and y_{part} of {Text(labels.Sizes)}; the first must "
                + "hold an example for each label");
        }

        byte[] classes = new byte[labels.Count];
        for (int i = 0; i < classes.Length; i++)
        {
            float label = labels.At(i);
            classes[i] = label is >= 0 and <= 255 && label == (int)label
                ? (byte)label
                : throw new InvalidDataException(string.Create(
                    CultureInfo.InvariantCulture, $"y_{part} has the label {label}; labels are classes from 0 to 255"));
        }

        int[] sizes = examples.Sizes[1..];
        return examples.Kind == "u1"
            ? new LabelledImages(examples.Bytes.ToArray(), classes, sizes)
            : new LabelledImages(examples.Numbers(), classes, sizes);
    }

    private static string Text(IEnumerable<int> sizes) => $"({string.Join(", ", sizes)})";

    /// <summary>An array with its elements as bytes.</summary>
    /// <param name="Name">Its name in the archive.</param>
    /// <param name="Kind">Type and size of an element, such as <c>f4</c>.</param>
    /// <param name="Sizes">The dimensions.</param>
    /// <param name="Bytes">The elements, the last dimension first.</param>
    private sealed partial record NumpyArray(string Name, string Kind, int[] Sizes, ReadOnlyMemory<byte> Bytes)
    {
        private static readonly string[] Kinds = ["b1", "u1", "i1", "i2", "u2", "i4", "i8", "f2", "f4", "f8"];

        public int Count { get; } = Sizes.Aggregate(1, (product, size) => checked(product * size));

        private int Width => Kind[1] - '0';

        public static NumpyArray Read(string name, byte[] file)
        {
            if (file.Length <= 12 || file[0] != 0x93 || Encoding.ASCII.GetString(file, 1, 5) != "NUMPY")
            {
                throw new InvalidDataException($"{name} is not a NumPy array");
            }

            int head = file[6] == 1 ? 10 : 12;
            long length = head == 10
                ? BinaryPrimitives.ReadUInt16LittleEndian(file.AsSpan(8))
                : BinaryPrimitives.ReadUInt32LittleEndian(file.AsSpan(8));
            Match found = Header().Match(
                Encoding.Latin1.GetString(file, head, (int)Math.Min(length, file.Length - head)));
            string kind = found.Groups["kind"].Value;
            if (!found.Success || !Kinds.Contains(kind) || found.Groups["order"].Value != "False")
            {
                throw new InvalidDataException(
                    $"{name} is not a row-major numeric array: {found.Value}; before saving, convert it with "
                    + "numpy.ascontiguousarray(..., dtype='float32')");
            }

            int[] sizes =
            [
                .. found.Groups["shape"].Value.Split(',', StringSplitOptions.TrimEntries
                    | StringSplitOptions.RemoveEmptyEntries).Select(size => int.TryParse(
                        size, NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : -1),
            ];
            ReadOnlyMemory<byte> elements = file.AsMemory((int)Math.Min(head + length, file.Length));
            long expected = sizes.Aggregate(
                (long)(kind[1] - '0'), (product, size) => size < 0 || product > MaxBytes ? -1 : product * size);
            return expected == elements.Length
                ? new NumpyArray(name, kind, sizes, elements)
                : throw new InvalidDataException(
                    $"{name} announces the shape {Text(sizes)} and holds {elements.Length} bytes");
        }

        /// <summary>All elements as models receive them.</summary>
        public float[] Numbers() => [.. Enumerable.Range(0, Count).Select(i => Kind == "i2" ? At(i) / 32768 : At(i))];

        public float At(int index)
        {
            ReadOnlySpan<byte> at = Bytes.Span[(index * Width)..];
            return Kind switch
            {
                "i1" => (sbyte)at[0],
                "i2" => BinaryPrimitives.ReadInt16LittleEndian(at),
                "u2" => BinaryPrimitives.ReadUInt16LittleEndian(at),
                "i4" => BinaryPrimitives.ReadInt32LittleEndian(at),
                "i8" => BinaryPrimitives.ReadInt64LittleEndian(at),
                "f2" => (float)BinaryPrimitives.ReadHalfLittleEndian(at),
                "f4" => BinaryPrimitives.ReadSingleLittleEndian(at),
                "f8" => (float)BinaryPrimitives.ReadDoubleLittleEndian(at),
                _ => at[0],
            };
        }

        [GeneratedRegex(
            @"'descr': '[<|](?<kind>\w+)', 'fortran_order': (?<order>\w+), 'shape': \((?<shape>[\d, ]*)\)")]
        private static partial Regex Header();
    }
}
