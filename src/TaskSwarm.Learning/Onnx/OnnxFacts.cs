namespace TaskSwarm.Learning.Onnx;

/// <summary>Metadata of an ONNX file, read without running the model.</summary>
/// <param name="Producer">The program that wrote it; empty if unknown.</param>
/// <param name="OperatorVersion">Version of the operator set ("opset"); 0 if unknown.</param>
/// <param name="Parameters">Number of weights.</param>
/// <param name="LastOperator">The operator that makes its first output, such as <c>Softmax</c>, ignoring mere changes
/// of format; empty if unknown.</param>
public sealed record OnnxFacts(string Producer, long OperatorVersion, long Parameters, string LastOperator)
{
    /// <summary>Reads the metadata of a file.</summary>
    /// <exception cref="InvalidDataException">It is no ONNX file, or has external weights or random
    /// operators.</exception>
    public static OnnxFacts Read(ReadOnlySpan<byte> bytes)
    {
        var graph = new OnnxContents();
        long operators = 0;
        foreach (ProtoReader part in new ProtoReader(bytes))
        {
            switch (part.Field)
            {
                case 7:
                    graph.Results = graph.AddGraph(part.Bytes, depth: 0);
                    break;
                case 8 when ProtoReader.Find(part.Bytes, 1).Text is "" or "ai.onnx":
                    operators = Math.Max(operators, ProtoReader.Find(part.Bytes, 2).Number);
                    break;
                case 25:
                    graph.AddFunction(part.Bytes);
                    break;
            }
        }

        string producer = $"{ProtoReader.Find(bytes, 2).Text} {ProtoReader.Find(bytes, 3).Text}".Trim();
        return graph.Results.Count > 0
            ? new OnnxFacts(producer, operators, graph.Parameters, graph.LastOperator)
            : throw new InvalidDataException("it is not of ONNX: it holds no graph with outputs");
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

    /// <summary>Names of the model's outputs.</summary>
    public IReadOnlyList<string> Results { get; set; } = [];

    /// <summary>The operator that makes the first output, ignoring those that only change its format.</summary>
    public string LastOperator
    {
        get
        {
            string? at = Results[0];
            for (int steps = 0; at is not null && steps <= Deepest; steps++)
            {
                if (!_makers.TryGetValue(at, out (string Operator, string? Input) maker))
                {
                    return "";
                }

                if (!Passing.Contains(maker.Operator))
                {
                    return maker.Operator;
                }

                at = maker.Input;
            }

            return "";
        }
    }

    /// <summary>Reads a <c>GraphProto</c>.</summary>
    /// <returns>The names of its outputs.</returns>
    public IReadOnlyList<string> AddGraph(ReadOnlySpan<byte> bytes, int depth)
    {
        var results = new List<string>();
        if (depth > Deepest)
        {
            throw new InvalidDataException($"its graphs lie in each other more than {Deepest} deep");
        }

        foreach (ProtoReader graph in new ProtoReader(bytes))
        {
            switch (graph.Field)
            {
                case 1:
                    AddNode(graph.Bytes, depth);
                    break;
                case 5:
                    AddWeights(graph.Bytes);
                    break;
                case 12:
                    results.Add(ProtoReader.Find(graph.Bytes, 1).Text);
                    break;
            }
        }

        return results;
    }

    /// <summary>Reads a <c>FunctionProto</c>.</summary>
    public void AddFunction(ReadOnlySpan<byte> bytes)
    {
        foreach (ProtoReader function in new ProtoReader(bytes))
        {
            if (function.Field == 7)
            {
                AddNode(function.Bytes, depth: 1, isNamed: false);
            }
        }
    }

    /// <param name="bytes">A <c>NodeProto</c>.</param>
    /// <param name="depth">Depth of its graph.</param>
    /// <param name="isNamed">Whether its names are those of the graph; a function has its own.</param>
    private void AddNode(ReadOnlySpan<byte> bytes, int depth, bool isNamed = true)
    {
        IReadOnlyList<string> branch = [];
        var inputs = new List<string>();
        var outputs = new List<string>();
        string name = "";
        foreach (ProtoReader node in new ProtoReader(bytes))
        {
            switch (node.Field)
            {
                case 1:
                    inputs.Add(node.Text);
                    break;
                case 2:
                    outputs.Add(node.Text);
                    break;
                case 4:
                    name = node.Text;
                    break;
                case 5:
                    branch = AddAttribute(node.Bytes, depth) ?? branch;
                    break;
            }
        }

        RefuseDice(name, inputs);
        IReadOnlyList<string> from = name == "If" ? branch : [.. inputs.Take(1)];
        for (int i = 0; isNamed && i < outputs.Count; i++)
        {
            _makers[outputs[i]] = (name, from.ElementAtOrDefault(name == "If" ? i : 0));
        }
    }

    /// <returns>The names of a graph's outputs, if the attribute is a graph.</returns>
    private IReadOnlyList<string>? AddAttribute(ReadOnlySpan<byte> bytes, int depth)
    {
        IReadOnlyList<string>? results = null;
        foreach (ProtoReader attribute in new ProtoReader(bytes))
        {
            switch (attribute.Field)
            {
                case 5 or 10:
                    AddWeights(attribute.Bytes);
                    break;
                case 6 or 11:
                    results = AddGraph(attribute.Bytes, depth + 1);
                    break;
            }
        }

        return results;
    }

    private void AddWeights(ReadOnlySpan<byte> bytes)
    {
        if (ExternalWeights.AreElsewhere(bytes))
        {
            throw new InvalidDataException(
                "it keeps weights in a second file and must hold them itself (with PyTorch: "
                + "torch.onnx.export(..., external_data=False))");
        }

        // 64-bit integers are sizes and positions, not trained weights.
        Parameters += ProtoReader.Find(bytes, 2).Number is IsWholeNumber or IsText or IsTruth
            ? 0
            : Product(ProtoReader.Numbers(bytes, 1));
    }

    private static long Product(List<long> sizes)
    {
        const long most = 1L << 40;
        long product = 1;
        foreach (long size in sizes)
        {
            product = size >= 0 && (Int128)product * size <= most
                ? product * size
                : throw new InvalidDataException($"its weights are of a size that cannot be, {size}");
        }

        return product;
    }

    private static void RefuseDice(string name, List<string> inputs)
    {
        bool rolls = name is "Bernoulli" or "Multinomial" or "RandomNormal" or "RandomNormalLike" or "RandomUniform"
            or "RandomUniformLike" || (name == "Dropout" && inputs.Count > 2 && inputs[2].Length > 0);
        if (rolls)
        {
            throw new InvalidDataException(
                $"its operator {name} draws random numbers, and a model must answer the same each time (exported for "
                + "evaluation, not for training)");
        }
    }
}
