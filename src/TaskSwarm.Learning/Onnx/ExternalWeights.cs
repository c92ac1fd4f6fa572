using System.Globalization;
using TaskSwarm.Kernel;

namespace TaskSwarm.Learning.Onnx;

/// <summary>Moves weights that a model keeps in other files into the model itself, because a run and its nodes store
/// one file. PyTorch exports models in this form by default.</summary>
internal static class ExternalWeights
{
    private const int Elsewhere = 1;

    /// <summary>Rewrites a model with all its weights.</summary>
    /// <param name="model">A <c>ModelProto</c>.</param>
    /// <param name="read">Reads a file by its path relative to the model.</param>
    /// <returns>The same bytes if all weights are in the model.</returns>
    /// <exception cref="InvalidDataException">A file is missing, too short, or outside the model's folder.</exception>
    public static byte[] Include(byte[] model, Func<string, byte[]> read)
    {
        if (model.AsSpan().IndexOf("location"u8) < 0)
        {
            return model;
        }

        var files = new Dictionary<string, byte[]>(StringComparer.Ordinal);
        var whole = new ProtoWriter();
        foreach (ProtoValue part in new ProtoValue(model).Fields)
        {
            whole = part.Field == 7 ? whole.Add(7, Graph(part, files, read)) : whole.AddRaw(part.Raw);
        }

        return files.Count == 0 ? model : whole.Written.ToArray();
    }

    /// <summary>Whether a <c>TensorProto</c> keeps its numbers in another file.</summary>
    public static bool AreElsewhere(ProtoValue tensor) => tensor[14].Integer == Elsewhere;

    private static ProtoWriter Graph(ProtoValue graph, Dictionary<string, byte[]> files, Func<string, byte[]> read)
    {
        var whole = new ProtoWriter();
        foreach (ProtoValue part in graph.Fields)
        {
            whole = part.Field == 5 && AreElsewhere(part)
                ? whole.Add(5, Tensor(part, files, read))
                : whole.AddRaw(part.Raw);
        }

        return whole;
    }

    private static ProtoWriter Tensor(ProtoValue tensor, Dictionary<string, byte[]> files, Func<string, byte[]> read)
    {
        // The entries of external_data say where the numbers are; all other fields stay.
        var place = tensor.Repeated(13).GroupBy(part => part[1].Text).ToDictionary(g => g.Key, g => g.Last()[2].Text);
        string file = place.GetValueOrDefault("location", "");
        if (file.Length == 0 || Path.IsPathRooted(file) || file.Split('/', '\\').Contains(".."))
        {
            throw new InvalidDataException($"it keeps weights in \"{file}\", which is not in its own folder");
        }

        byte[] bytes = files.GetOrAdd(file, name => ReadWeights(name, read));
        long offset = NumberIn(place, "offset", 0);
        long length = NumberIn(place, "length", bytes.Length - offset);
        if (offset < 0 || length < 0 || offset > bytes.Length - length)
        {
            throw new InvalidDataException(
                $"it keeps weights at {offset} to {offset + length} of {file}, which has {bytes.Length} bytes");
        }

        return tensor.Fields.Where(part => part.Field is not (13 or 14))
            .Aggregate(new ProtoWriter(), (whole, part) => whole.AddRaw(part.Raw))
            .Add(9, bytes.AsSpan((int)offset, (int)length));
    }

    private static byte[] ReadWeights(string file, Func<string, byte[]> read)
    {
        try
        {
            return read(file);
        }
        catch (InvalidDataException error)
        {
            throw new InvalidDataException(
                $"it keeps weights in {file} beside it, but {error.Message} (with PyTorch, "
                + "torch.onnx.export(..., external_data=False) writes one file)", error);
        }
    }

    private static long NumberIn(Dictionary<string, string> place, string key, long otherwise) =>
        long.TryParse(place.GetValueOrDefault(key), NumberStyles.None, CultureInfo.InvariantCulture, out long number)
            ? number
            : otherwise;
}
