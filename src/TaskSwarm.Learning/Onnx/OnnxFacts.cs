using System.ComponentModel;

namespace TaskSwarm.Learning.Onnx;

/// <summary>Metadata of an ONNX file, read without running the model.</summary>
/// <param name="Producer">The program that wrote it; empty if unknown.</param>
/// <param name="OperatorVersion">Version of the operator set ("opset"); 0 if unknown.</param>
/// <param name="Parameters">Number of weights.</param>
/// <param name="LastOperator">The operator that makes its first output, such as <c>Softmax</c>, ignoring mere changes
/// of format; empty if unknown.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record OnnxFacts(string Producer, long OperatorVersion, long Parameters, string LastOperator)
{
    /// <summary>Reads the metadata of a file.</summary>
    /// <exception cref="InvalidDataException">It is no ONNX file, or has external weights or random
    /// operators.</exception>
    public static OnnxFacts Read(ReadOnlySpan<byte> bytes) => Read(bytes, new OnnxContents());

    /// <summary>The same, and adds the file's graphs to empty contents.</summary>
    internal static OnnxFacts Read(ReadOnlySpan<byte> bytes, OnnxContents contents)
    {
        var model = new ProtoValue(bytes.ToArray());
        string[] results = [];
        foreach (ProtoValue graph in model.Repeated(7))
        {
            results = contents.AddGraph(graph, depth: 0);
        }

        foreach (ProtoValue node in model.Repeated(25).SelectMany(function => function.Repeated(7)))
        {
            contents.AddNode(node, depth: 1, isNamed: false);
        }

        long operators = model.Repeated(8).Where(opset => opset[1].Text is "" or "ai.onnx")
            .Max(opset => opset[2].Integer) ?? 0;
        string producer = $"{model[2].Text} {model[3].Text}".Trim();
        return results.Length > 0
            ? new OnnxFacts(producer, operators, contents.Parameters, contents.OperatorOf(results[0]))
            : throw new InvalidDataException("it is not an ONNX file: it has no graph with outputs");
    }
}

/// <summary>The contents of a graph and its subgraphs.</summary>
internal sealed class OnnxContents
{
    private const long IsWholeNumber = 7;
    private const long IsText = 8;
    private const long IsTruth = 9;

    // Limit on nested control flow: no classifier needs more, and deeper nesting could overflow the stack.
    private const int Deepest = 20;

    // The output of an operator that keeps probabilities what they are is followed to its input, that of If into a
    // branch.
    private static readonly string[] Passing =
    [
        "Identity", "Cast", "Reshape", "Squeeze", "Unsqueeze", "Flatten", "Transpose", "Gather", "ReduceMean", "If",
    ];

    private readonly Dictionary<string, (string Operator, string? Input)> _makers = new(StringComparer.Ordinal);

    /// <summary>Number of weights.</summary>
    public long Parameters { get; private set; }

    /// <summary>Whether some operator may use a weight several times for one example.</summary>
    public bool MayReuseWeights { get; private set; }

    /// <summary>The operator that makes a value, ignoring those that only change its format.</summary>
    public string OperatorOf(string? value)
    {
        for (int steps = 0; value is not null && steps <= Deepest; steps++)
        {
            (string maker, value) = _makers.GetValueOrDefault(value, ("", null));
            if (!Passing.Contains(maker))
            {
                return maker;
            }
        }

        return "";
    }

    /// <summary>Reads a <c>GraphProto</c>, and returns the names of its outputs.</summary>
    public string[] AddGraph(ProtoValue graph, int depth)
    {
        if (depth > Deepest)
        {
            throw new InvalidDataException($"its graphs are nested more than {Deepest} deep");
        }

        foreach (ProtoValue node in graph.Repeated(1))
        {
            AddNode(node, depth);
        }

        Parameters += graph.Repeated(5).Sum(CountWeights);
        return [.. graph.Repeated(12).Select(output => output[1].Text)];
    }

    /// <param name="node">A <c>NodeProto</c>.</param>
    /// <param name="depth">Depth of its graph.</param>
    /// <param name="isNamed">Whether its names are those of the graph; a function has its own.</param>
    public void AddNode(ProtoValue node, int depth, bool isNamed = true)
    {
        string[] inputs = [.. node.Repeated(1).Select(input => input.Text)];
        string[] outputs = [.. node.Repeated(2).Select(output => output.Text)];
        string name = node[4].Text;
        string[] branch = [];
        foreach (ProtoValue value in node.Repeated(5).SelectMany(attribute => attribute.Fields))
        {
            if (value.Field is 5 or 10)
            {
                Parameters += CountWeights(value);
            }
            else if (value.Field is 6 or 11)
            {
                branch = AddGraph(value, depth + 1);
            }
        }

        RefuseRandom(name, inputs);
        MayReuseWeights |= OnnxMultiplications.MayReuseWeights(name);
        for (int i = 0; isNamed && i < outputs.Length; i++)
        {
            _makers[outputs[i]] = (name, name == "If" ? branch.ElementAtOrDefault(i) : inputs.FirstOrDefault());
        }
    }

    private static long CountWeights(ProtoValue tensor)
    {
        if (ExternalWeights.AreElsewhere(tensor))
        {
            throw new InvalidDataException(
                "it keeps weights in a second file and must hold them itself (with PyTorch: "
                + "torch.onnx.export(..., external_data=False))");
        }

        // 64-bit integers are sizes and positions, not trained weights.
        return tensor[2].Integer is IsWholeNumber or IsText or IsTruth ? 0 : Product(tensor.Integers(1));
    }

    private static long Product(IEnumerable<long> sizes)
    {
        const long max = 1L << 40;
        long product = 1;
        foreach (long size in sizes)
        {
            product = size >= 0 && (Int128)product * size <= max
                ? product * size
                : throw new InvalidDataException($"its weights have an invalid dimension, {size}");
        }

        return product;
    }

    private static void RefuseRandom(string name, string[] inputs)
    {
        bool draws = name is "Bernoulli" or "Multinomial" or "RandomNormal" or "RandomNormalLike" or "RandomUniform"
            or "RandomUniformLike" || (name == "Dropout" && inputs.Length > 2 && inputs[2].Length > 0);
        if (draws)
        {
            throw new InvalidDataException(
                $"its operator {name} draws random numbers, and a model must answer the same each time (exported for "
                + "evaluation, not for training)");
        }
    }
}
