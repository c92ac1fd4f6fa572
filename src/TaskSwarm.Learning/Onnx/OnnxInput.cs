using Microsoft.ML.OnnxRuntime;

namespace TaskSwarm.Learning.Onnx;

/// <summary>The input of a model that receives the examples.</summary>
/// <param name="Tensor">Its name, type and dimensions in the graph; the first dimension is the batch.</param>
/// <param name="Sizes">The dimensions of one example, or of one window of it.</param>
/// <param name="Adapter">Converts an example.</param>
internal sealed record OnnxInput(OnnxTensorInfo Tensor, IReadOnlyList<int> Sizes, ImageAdapter Adapter)
{
    private const int MaxNumbers = 1 << 24;

    /// <summary>The fixed batch size; 0 for any.</summary>
    public int Batch => Math.Max(0, Tensor.Sizes[0]);

    /// <summary>Numbers of one example, or of one window of it.</summary>
    public int Numbers { get; } = Sizes.Aggregate(1, (product, size) => checked(product * size));

    /// <summary>Determines how examples enter a model.</summary>
    /// <param name="tensor">The input.</param>
    /// <param name="example">The dimensions of an example: a list of numbers, or height, width and colours; null: those
    /// of the model.</param>
    /// <param name="settings">What the file does not say.</param>
    /// <exception cref="InvalidDataException">The examples do not fit.</exception>
    public static OnnxInput Of(OnnxTensorInfo tensor, IReadOnlyList<int>? example, OnnxSettings settings)
    {
        int[] sizes = tensor.Sizes is [_, .. { Length: > 0 } rest] ? rest : throw new InvalidDataException(
            $"its input is {tensor} and must have a first dimension for the batch, and others for an example");
        if (sizes.Aggregate(1L, (product, size) => Math.Min(MaxNumbers + 1L, product * Math.Max(1, size)))
            > MaxNumbers)
        {
            throw new InvalidDataException($"its input is {tensor}, of more than {MaxNumbers} numbers an example");
        }

        bool? coloursFirst = settings.Window is null && example?.Count != 1 ? ColoursOf(sizes) : null;
        if (coloursFirst is null && settings.Size is not null)
        {
            throw new InvalidDataException($"its input is {tensor}, and only images with colours have a size");
        }

        OnnxInput input;
        if (settings.Window is { } window)
        {
            input = OfWindows(tensor, sizes, window + settings.Overlap, settings);
        }
        else if (coloursFirst is { } first)
        {
            input = OfImages(tensor, sizes, first, example, settings);
        }
        else
        {
            input = OfNumbers(tensor, sizes, example, settings);
        }

        return input.Numbers <= MaxNumbers ? input : throw new InvalidDataException(
            $"its input is {tensor}, and an example would have {input.Numbers} numbers, of at most {MaxNumbers}");
    }

    /// <summary>Whether the colours of images come before height and width, as in PyTorch, or after them, as in
    /// TensorFlow; null: the input is no image with colours.</summary>
    private static bool? ColoursOf(int[] sizes) => sizes switch
    {
        [1 or 3, _, _] => true,
        [_, _, 1 or 3] => false,
        [< 0, _, _] => true,
        _ => null,
    };

    private static OnnxInput OfImages(
        OnnxTensorInfo tensor, int[] sizes, bool coloursFirst, IReadOnlyList<int>? example, OnnxSettings settings)
    {
        (int height, int width, int colours) = coloursFirst
            ? (sizes[1], sizes[2], sizes[0])
            : (sizes[0], sizes[1], sizes[2]);
        ImageSize from = example switch
        {
            null when settings.Size is { } size => new ImageSize(size.Height, size.Width, Math.Max(1, colours)),
            null => new ImageSize(height, width, Math.Max(1, colours)),
            [var h, var w] => new ImageSize(h, w, 1),
            [var h, var w, (1 or 3) and var c] => new ImageSize(h, w, c),
            _ => throw new InvalidDataException(
                $"its input is {tensor}, images of one or three colours, and the examples are of "
                + $"[{string.Join(", ", example)}]: height, width and colours are expected"),
        };
        var to = new ImageSize(
            height > 0 ? height : settings.Size?.Height ?? from.Height,
            width > 0 ? width : settings.Size?.Width ?? from.Width, colours > 0 ? colours : from.Colours);
        if (from.Height <= 0 || from.Width <= 0)
        {
            throw new InvalidDataException(
                $"its input is {tensor}, images of any size: give one, such as size: [64, 64]");
        }

        if (settings.Size is { } wanted && wanted != (to.Height, to.Width))
        {
            throw new InvalidDataException(
                $"its input is {tensor}, of a fixed size, and size asks for [{wanted.Height}, {wanted.Width}]");
        }

        return new OnnxInput(
            tensor, coloursFirst ? [to.Colours, to.Height, to.Width] : [to.Height, to.Width, to.Colours],
            new ImageAdapter(from, to, coloursFirst, settings));
    }

    private static OnnxInput OfNumbers(
        OnnxTensorInfo tensor, int[] sizes, IReadOnlyList<int>? example, OnnxSettings settings)
    {
        int known = sizes.Where(size => size > 0).Aggregate(1, (product, size) => product * size);
        int numbers = example?.Aggregate(1, (product, size) => checked(product * size)) ?? known;
        int[] open = [.. Enumerable.Range(0, sizes.Length).Where(i => sizes[i] <= 0)];
        int[] whole = [.. sizes];
        if (open.Length == 1 && example is not null && numbers % known == 0)
        {
            whole[open[0]] = numbers / known;
        }
        else if (open.Length > 1 && example?.Count == sizes.Length)
        {
            whole = [.. example];
        }
        else if (open.Length > 0 || numbers != known)
        {
            throw new InvalidDataException(example is null
                ? $"its input is {tensor}, and its dimensions follow from the examples only: name data that fits"
                : $"its input is {tensor}, and the examples are of [{string.Join(", ", example)}]");
        }

        var line = new ImageSize(1, numbers, 1);
        return new OnnxInput(tensor, whole, new ImageAdapter(line, line, coloursFirst: false, settings));
    }

    private static OnnxInput OfWindows(OnnxTensorInfo tensor, int[] sizes, int length, OnnxSettings settings)
    {
        var line = new ImageSize(1, length, 1);
        return sizes[..^1].All(size => size is 1 or < 0) && (sizes[^1] < 0 || sizes[^1] == length)
            ? new OnnxInput(
                tensor, [.. sizes[..^1].Select(_ => 1), length], new ImageAdapter(line, line, false, settings))
            : throw new InvalidDataException(
                $"its input is {tensor}, which is no window of {length} numbers (window and overlap)");
    }
}

/// <summary>An input of a model that receives the same value in each call, or the state that the last call left.
/// </summary>
/// <param name="Tensor">Its name, type and dimensions in the graph.</param>
/// <param name="Value">All its numbers at the beginning; null: an attention mask, 1 where an example is not 0.</param>
/// <param name="From">The output that becomes its value in the next window; null: it keeps its value.</param>
internal sealed record OnnxSideInput(OnnxTensorInfo Tensor, double? Value, string? From)
{
    /// <summary>Finds the values of all inputs but that of the examples.</summary>
    /// <exception cref="InvalidDataException">One has none.</exception>
    public static IReadOnlyList<OnnxSideInput> AllOf(
        InferenceSession session, OnnxTensorInfo main, string result, OnnxSettings settings)
    {
        var given = settings.Inputs.ToDictionary(input => input.Key, input => input.Value, StringComparer.Ordinal);
        List<OnnxTensorInfo> outputs =
        [
            .. session.OutputNames.Where(name => name != result && session.OutputMetadata[name].IsTensor)
                .Select(name => OnnxTensorInfo.Of(name, session.OutputMetadata[name])),
        ];
        var found = new List<OnnxSideInput>();
        foreach (OnnxTensorInfo input in session.InputNames.Where(name => name != main.Name)
            .Select(name => OnnxTensorInfo.Of(name, session.InputMetadata[name])))
        {
            if (given.Remove(NameInScenario(input.Name), out double value))
            {
                found.Add(new OnnxSideInput(input, value, null));
            }
            else if (ValueByConvention(input, main) is { } known)
            {
                found.Add(known);
            }
            else if (outputs.Find(input.IsStateOf) is { } next)
            {
                outputs.Remove(next);
                found.Add(new OnnxSideInput(input, 0, next.Name));
            }
            else
            {
                throw new InvalidDataException(
                    $"its input {input} has no value beside the examples, which are its input {main}: give it one, "
                    + $"such as inputs: {{ {NameInScenario(input.Name)}: 1 }}");
            }
        }

        return given.Count == 0 ? found : throw new InvalidDataException(
            $"it has no input {given.Keys.First()} beside that of the examples, {main}"
            + (found.Count == 0 ? "" : $", and {string.Join(", ", found.Select(f => NameInScenario(f.Tensor.Name)))}"));
    }

    /// <summary>Names in scenario files have no characters such as the colon of <c>keep_prob:0</c>.</summary>
    public static string NameInScenario(string name) =>
        string.Concat(name.Select(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '_' or '-' ? c : '_'));

    /// <summary>The inputs of transformers as Hugging Face exports them.</summary>
    private static OnnxSideInput? ValueByConvention(OnnxTensorInfo input, OnnxTensorInfo main) => input.Name switch
    {
        "attention_mask" when input.Sizes.Length == main.Sizes.Length => new OnnxSideInput(input, null, null),
        "token_type_ids" => new OnnxSideInput(input, 0, null),
        _ => null,
    };
}
