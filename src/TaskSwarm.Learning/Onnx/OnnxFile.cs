using System.Buffers.Binary;
using System.ComponentModel;
using System.Numerics.Tensors;
using TaskSwarm.Learning.Data;
using TaskSwarm.Learning.Models;

namespace TaskSwarm.Learning.Onnx;

/// <summary>Files of the Open Neural Network Exchange (ONNX), https://onnx.ai: export and file access.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class OnnxFile
{
    /// <summary>Maximum file size in bytes: the file is sent to every node, and stored with every run.</summary>
    public const int MaxBytes = 64 * 1024 * 1024;

    /// <summary>Exports a classifier with the operators Gemm, Relu and Softmax, for any batch size.</summary>
    /// <returns>The bytes of the file, identical for identical parameters.</returns>
    public static byte[] Of(TrainedPerceptron model) => Of(model, "pixels", "probabilities", isSoftmax: true);

    /// <summary>Exports the policy of an agent: from an observation to the probability of each action, or to its value.
    /// </summary>
    /// <param name="model">The policy, or the network of values.</param>
    /// <param name="isOfValues">Whether its outputs are values, as in Q-learning: they are exported without softmax.
    /// </param>
    public static byte[] OfPolicy(TrainedPerceptron model, bool isOfValues) =>
        Of(model, "observation", isOfValues ? "values" : "probabilities", isSoftmax: !isOfValues);

    /// <summary>Reads a perceptron that this class has exported, which is much faster than ONNX Runtime for single
    /// examples, and can learn further.</summary>
    /// <returns>The model; null if the file is of another origin.</returns>
    /// <exception cref="InvalidDataException">The file is damaged.</exception>
    public static TrainedPerceptron? ReadPerceptron(byte[] file)
    {
        var sizes = new List<int>();
        var parameters = new List<float>();
        foreach (ProtoValue tensor in new ProtoValue(file)[7].Repeated(5))
        {
            AddWeights(tensor, sizes, parameters);
        }

        if (sizes.Count < 2 || sizes.Exists(size => size is < 1 or > PerceptronShape.MaxParameters)
            || PerceptronShape.CountParameters(sizes) != parameters.Count)
        {
            return null;
        }

        // Any other graph, even with the same weights, gives other bytes.
        var read = new TrainedPerceptron(new PerceptronShape([.. sizes]), [.. parameters]);
        return file.AsSpan().SequenceEqual(Of(read)) || file.AsSpan().SequenceEqual(OfPolicy(read, isOfValues: false))
            || file.AsSpan().SequenceEqual(OfPolicy(read, isOfValues: true))
            ? read
            : null;
    }

    /// <summary>Reads a file, and with it the weights that it keeps in others.</summary>
    /// <exception cref="InvalidDataException">One is missing, unreadable or too large.</exception>
    public static byte[] Read(string path)
    {
        byte[] bytes = ExternalWeights.Include(
            BoundedFile.Read(path, MaxBytes),
            file => BoundedFile.Read(Path.Combine(Path.GetDirectoryName(path) ?? "", file), MaxBytes));
        return bytes.Length <= MaxBytes ? bytes : throw BoundedFile.TooLarge(bytes.Length, MaxBytes);
    }

    private static byte[] Of(TrainedPerceptron model, string input, string output, bool isSoftmax)
    {
        PerceptronShape shape = model.Shape;
        float[] parameters = model.Parameters.ToArray();
        var nodes = new List<OnnxNode>();
        var weights = new List<OnnxTensor>();
        string from = input;
        for (int layer = 0; layer < shape.Layers; layer++)
        {
            int inputs = shape.Sizes[layer];
            int units = shape.Sizes[layer + 1];
            bool isLast = layer == shape.Layers - 1;
            string w = $"weights{layer}";
            string b = $"biases{layer}";
            string to = isLast && !isSoftmax ? output : $"sums{layer}";
            weights.Add(new OnnxTensor(w, [inputs, units], parameters.AsMemory()[shape.Weights(layer)]));
            weights.Add(new OnnxTensor(b, [units], parameters.AsMemory()[shape.Biases(layer)]));
            nodes.Add(new OnnxNode("Gemm", [from, w, b], to));
            if (!isLast || isSoftmax)
            {
                from = isLast ? output : $"units{layer}";
                nodes.Add(isLast
                    ? new OnnxNode("Softmax", [to], from, ("axis", 1))
                    : new OnnxNode("Relu", [to], from));
            }
        }

        return new OnnxGraph
        {
            Inputs = [new OnnxValue(input, [0, shape.Inputs])],
            Outputs = [new OnnxValue(output, [0, shape.Classes])],
            Nodes = nodes,
            Weights = weights,
        }.ToFile();
    }

    /// <summary>Adds the size of a layer, from a matrix of weights, and all numbers of a tensor.</summary>
    private static void AddWeights(ProtoValue tensor, List<int> sizes, List<float> parameters)
    {
        if (tensor.Integers(1).ToList() is { Count: 2 } dimensions)
        {
            sizes.AddRange(dimensions.Skip(sizes.Count == 0 ? 0 : 1).Select(size => (int)Math.Min(size, int.MaxValue)));
        }

        ReadOnlySpan<byte> values = tensor[9].Bytes;
        for (; values.Length >= sizeof(float); values = values[sizeof(float)..])
        {
            parameters.Add(BinaryPrimitives.ReadSingleLittleEndian(values));
        }
    }
}

/// <summary>A model as operators and weights, for export.</summary>
internal sealed record OnnxGraph
{
    /// <summary>Version of the file format: that of ONNX 1.10 to 1.12.</summary>
    public const int FormatVersion = 8;

    /// <summary>Version of the operator set: the first in which Softmax applies to a single axis.</summary>
    public const int OperatorVersion = 13;

    public required IReadOnlyList<OnnxValue> Inputs { get; init; }

    public required IReadOnlyList<OnnxValue> Outputs { get; init; }

    /// <summary>The operators in topological order.</summary>
    public required IReadOnlyList<OnnxNode> Nodes { get; init; }

    public IReadOnlyList<OnnxTensor> Weights { get; init; } = [];

    /// <summary>Serialises the model as <c>ModelProto</c>.</summary>
    public byte[] ToFile()
    {
        ProtoWriter graph = new ProtoWriter()
            .Add(1, Nodes.Select(node => node.Write()))
            .Add(2, "classifier")
            .Add(5, Weights.Select(weights => weights.Write()))
            .Add(11, Inputs.Select(input => input.Write()))
            .Add(12, Outputs.Select(output => output.Write()));

        // The empty domain is that of the standard. No program version is written: the same model gives the same bytes.
        ProtoWriter operators = new ProtoWriter().Add(1, "").Add(2, OperatorVersion);
        return new ProtoWriter().Add(1, FormatVersion).Add(2, "TaskSwarm").Add(7, graph).Add(8, operators)
            .Written.ToArray();
    }
}

/// <summary>A standard operator, such as <c>Gemm</c>, with the names of its inputs and output.</summary>
internal sealed record OnnxNode(
    string Operator, IReadOnlyList<string> Inputs, string Output, params (string Name, long Value)[] Attributes)
{
    /// <summary>Serialises the node as <c>NodeProto</c>.</summary>
    public ProtoWriter Write()
    {
        const int kindIsInt = 2;
        var node = new ProtoWriter();
        foreach (string input in Inputs)
        {
            node.Add(1, input);
        }

        return node.Add(2, Output).Add(3, Output).Add(4, Operator)
            .Add(5, Attributes.Select(a => new ProtoWriter().Add(1, a.Name).Add(3, a.Value).Add(20, kindIsInt)));
    }
}

/// <summary>Weights of a graph, row by row.</summary>
internal sealed record OnnxTensor(string Name, IReadOnlyList<int> Sizes, ReadOnlyMemory<float> Values)
{
    /// <summary>Serialises the weights as <c>TensorProto</c>, with raw little-endian values on every machine.</summary>
    public ProtoWriter Write()
    {
        var tensor = new ProtoWriter();
        foreach (int size in Sizes)
        {
            tensor.Add(1, size);
        }

        byte[] bytes = new byte[Values.Length * sizeof(float)];
        for (int i = 0; i < Values.Length; i++)
        {
            BinaryPrimitives.WriteSingleLittleEndian(bytes.AsSpan(i * sizeof(float)), Values.Span[i]);
        }

        return tensor.Add(2, OnnxValue.Float).Add(8, Name).Add(9, bytes);
    }
}

/// <summary>An input or output of a graph. A size of 0 means any; <paramref name="Kind"/> is its data type in the
/// standard's enumeration.</summary>
internal sealed record OnnxValue(string Name, IReadOnlyList<int> Sizes, int Kind = OnnxValue.Float)
{
    /// <summary>Single precision in the standard's enumeration of data types.</summary>
    public const int Float = 1;

    /// <summary>Serialises the value as <c>ValueInfoProto</c>.</summary>
    public ProtoWriter Write()
    {
        ProtoWriter sizes = new ProtoWriter().Add(
            1, Sizes.Select(size => size == 0 ? new ProtoWriter().Add(2, "batch") : new ProtoWriter().Add(1, size)));
        ProtoWriter tensor = new ProtoWriter().Add(1, Kind).Add(2, sizes);
        return new ProtoWriter().Add(1, Name).Add(2, new ProtoWriter().Add(1, tensor));
    }
}
