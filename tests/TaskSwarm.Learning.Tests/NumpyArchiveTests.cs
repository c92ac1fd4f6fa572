using System.IO.Compression;
using System.Text;
using Shouldly;
using TaskSwarm.Learning.Data;
using Xunit;

namespace TaskSwarm.Learning.Tests;

/// <summary>Data sets in files of NumPy.</summary>
public sealed class NumpyArchiveTests
{
    [Fact]
    public void Bytes_are_pixels_and_other_numbers_stay_as_they_are()
    {
        DataSet images = NumpyArchive.Read(Archive(
            ("x_train", "|u1", "(2, 2, 2)", [0, 51, 102, 153, 204, 255, 0, 0]), ("y_train", "<i8", "(2,)", Longs(1, 0)),
            ("x_test", "|u1", "(1, 2, 2)", [255, 0, 0, 0]), ("y_test", "|u1", "(1, 1)", [1])));
        DataSet sounds = NumpyArchive.Read(Archive(
            ("x_train", "<i2", "(1, 2)", [0, 0x40, 0, 0x80]), ("y_train", "|u1", "(1,)", [0]),
            ("x_test", "<f4", "(1, 2)", [.. BitConverter.GetBytes(1.5f), .. BitConverter.GetBytes(-2f)]),
            ("y_test", "|u1", "(1,)", [0])));

        images.Training.Sizes.ShouldBe([2, 2]);
        images.Training.Labels.ToArray().ShouldBe([1, 0]);
        Blobs.AsNumbers(images.Training).Pixels.ShouldBe([0, 0.2f, 0.4f, 0.6f, 0.8f, 1, 0, 0], 1e-6);
        images.Testing.Classes.ShouldBe(2);
        Blobs.AsNumbers(sounds.Training).Pixels.ShouldBe([0.5f, -1]);
        Blobs.AsNumbers(sounds.Testing.Take([0])).Pixels.ShouldBe([1.5f, -2]);
    }

    [Fact]
    public void Files_that_hold_something_else_are_refused_with_what_is_missing()
    {
        (string, string, string, byte[]) Labels(string part) => ("y_" + part, "|u1", "(1,)", [0]);
        (string, string, string, byte[]) Examples(string part) => ("x_" + part, "|u1", "(1, 2)", [1, 2]);

        Refused([1, 2, 3]).ShouldBe("it is damaged or not a NumPy archive (.npz)");
        Refused(Archive(Examples("train"), Labels("train"))).ShouldBe(
            "it has the arrays x_train.npy, y_train.npy and must have x_train, y_train, x_test, y_test");
        Refused(Archive(("x_train", "<U4", "(1, 2)", [1, 2]), Labels("train"), Examples("test"), Labels("test")))
            .ShouldStartWith("x_train is not a row-major numeric array");
        Refused(Archive(("x_train", "|u1", "(1, 3)", [1, 2]), Labels("train"), Examples("test"), Labels("test")))
            .ShouldBe("x_train announces the shape (1, 3) and holds 2 bytes");
        Refused(Archive(("x_train", "|u1", "(2, 1)", [1, 2]), Labels("train"), Examples("test"), Labels("test")))
            .ShouldBe(
                "x_train is of the shape (2, 1) and y_train of (1); the first must hold an example for each label");
        Refused(Archive(Examples("train"), Labels("train"), Examples("test"), ("y_test", "|u1", "(1,)", [3])))
            .ShouldBe("y_test has the class 3, and y_train has none above 0");
        Refused(Archive(Examples("train"), ("y_train", "|i1", "(1,)", [255]), Examples("test"), Labels("test")))
            .ShouldBe("y_train has the label -1; labels are classes from 0 to 255");
    }

    /// <summary>An archive as <c>numpy.savez_compressed</c> writes it.</summary>
    internal static byte[] Archive(params (string Name, string Kind, string Shape, byte[] Elements)[] arrays)
    {
        var bytes = new MemoryStream();
        using (var archive = new ZipArchive(bytes, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach ((string name, string kind, string shape, byte[] elements) in arrays)
            {
                string header = $"{{'descr': '{kind}', 'fortran_order': False, 'shape': {shape}, }}\n";
                using Stream entry = archive.CreateEntry(name + ".npy").Open();
                entry.Write([0x93, .. Encoding.ASCII.GetBytes("NUMPY"), 1, 0, (byte)header.Length, 0]);
                entry.Write(Encoding.ASCII.GetBytes(header));
                entry.Write(elements);
            }
        }

        return bytes.ToArray();
    }

    private static byte[] Longs(params long[] numbers) => [.. numbers.SelectMany(BitConverter.GetBytes)];

    private static string Refused(byte[] file) =>
        Should.Throw<InvalidDataException>(() => NumpyArchive.Read(file)).Message;
}
