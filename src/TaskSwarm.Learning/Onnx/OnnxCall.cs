using System.Globalization;
using Microsoft.ML.OnnxRuntime;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace TaskSwarm.Learning.Onnx;

/// <summary>The inputs and outputs of an ONNX file in order, such as <c>pixels: float[batch, 1, 28, 28]</c>.</summary>
internal sealed record OnnxSignature(IReadOnlyList<string> Inputs, IReadOnlyList<string> Outputs)
{
    /// <summary>Reads the inputs and outputs of any model, also of one that cannot be a member.</summary>
    /// <param name="bytes">The whole file.</param>
    /// <exception cref="InvalidDataException">ONNX Runtime cannot open it.</exception>
    public static OnnxSignature Read(byte[] bytes)
    {
        using InferenceSession session = OnnxSession.Open(bytes);
        return new OnnxSignature(
            OnnxTensorInfo.Describe(session.InputNames, session.InputMetadata),
            OnnxTensorInfo.Describe(session.OutputNames, session.OutputMetadata));
    }
}

/// <summary>Calls a graph with examples and all else that it takes.</summary>
internal sealed class OnnxCall : IDisposable
{
    private const int MaxRows = 100;
    private const int ProbeRows = 2;

    // Activations take many times the memory of the input.
    private const int MaxNumbers = 1 << 20;
    private const double Tolerance = 1e-3;

    private readonly InferenceSession _session;
    private readonly OnnxInput _input;
    private readonly IReadOnlyList<OnnxSideInput> _others;
    private readonly string _result;
    private readonly int _window;
    private readonly int _overlap;
    private int _onlyBatch;

    /// <summary>Finds out how to call a graph; it is disposed with this.</summary>
    /// <exception cref="InvalidDataException">It lacks a value, or the examples do not fit.</exception>
    public OnnxCall(InferenceSession session, OnnxSettings settings, IReadOnlyList<int>? example)
    {
        _session = session;
        _result = ResultOf(session, settings.Result);
        string main = session.InputNames.FirstOrDefault(
            name => settings.Inputs.All(given => given.Key != OnnxSideInput.NameInScenario(name)))
            ?? throw new InvalidDataException("it has no input for the examples beside those with a value");
        _input = OnnxInput.Of(OnnxTensorInfo.Of(main, session.InputMetadata[main]), example, settings);
        _others = OnnxSideInput.AllOf(session, _input.Tensor, _result, settings);
        _overlap = settings.Overlap;
        _window = settings.Window ?? 0;
        Numbers = _window == 0 ? _input.Adapter.From.Numbers : example?.Aggregate(1, (a, b) => a * b) ?? _window;
        Windows = _window == 0 ? 1 : Numbers / _window;
        if (Windows == 0 || _overlap > Numbers)
        {
            throw new InvalidDataException(
                $"its window has {_window} numbers and an overlap of {_overlap}, but an example only {Numbers}");
        }
    }

    /// <summary>Numbers of an example.</summary>
    public int Numbers { get; }

    /// <summary>Calls of the graph for an example.</summary>
    public int Windows { get; }

    public int RowsAtOnce => Math.Max(_onlyBatch, _input.Batch) is > 0 and var batch
        ? batch
        : Math.Clamp(MaxNumbers / _input.Numbers, 1, MaxRows);

    public void Dispose() => _session.Dispose();

    /// <summary>Runs the graph on a batch of examples, window by window.</summary>
    /// <returns>The dimensions and numbers of its output, averaged over the windows.</returns>
    /// <exception cref="OnnxRuntimeException">The model fails.</exception>
    public (long[] Sizes, float[] Numbers) Run(ReadOnlySpan<float> examples, int rows)
    {
        int batch = Math.Max(rows, _input.Batch);
        float[] part = new float[batch * _input.Numbers];
        Dictionary<string, float[]> state = [];
        long[] sizes = [];
        float[] sum = [];
        for (int window = 0; window < Windows; window++)
        {
            for (int row = 0; row < rows; row++)
            {
                Fill(examples.Slice(row * Numbers, Numbers), window, part.AsSpan(row * _input.Numbers, _input.Numbers));
            }

            (sizes, float[] numbers) = Run(_session, part, batch, state);
            sum = window == 0 ? numbers : [.. sum.Zip(numbers, (a, b) => a + b)];
        }

        return (sizes, Windows == 1 ? sum : [.. sum.Select(number => number / Windows)]);
    }

    /// <summary>Runs another session of the graph on one window of the examples that <see cref="Probe"/> has tried.
    /// </summary>
    /// <returns>Their number.</returns>
    /// <exception cref="OnnxRuntimeException">The model fails.</exception>
    public int RunBlankWindow(InferenceSession session)
    {
        int rows = Math.Max(_onlyBatch, _input.Batch) is > 0 and var batch ? batch : ProbeRows;
        Run(session, new float[rows * _input.Numbers], rows, []);
        return rows;
    }

    /// <summary>Tests the model with blank examples, so that errors occur before the run.</summary>
    /// <returns>The number of its outputs for an example.</returns>
    /// <exception cref="InvalidDataException">It fails, or its output is not as said.</exception>
    public int Probe(OnnxOutput output)
    {
        // Two examples if possible: with one, rows and columns of the output could not be distinguished. Some graphs
        // announce any batch size and work with one example only.
        int rows = _input.Batch > 0 ? _input.Batch : ProbeRows;
        (long[] sizes, float[] numbers) = Try(rows, _input.Batch == 0) ?? Try(_onlyBatch = rows = 1, false)!.Value;
        bool isRight = sizes.Length > 0 && sizes[0] == rows && numbers.Length > 0
            && (output == OnnxOutput.Features || sizes.Skip(1).Count(size => size > 1) <= 1);
        if (!isRight)
        {
            throw new InvalidDataException(
                $"it gives float[{string.Join(", ", sizes)}] for {rows} images and must give [{rows}, classes]"
                + (sizes.Length > 0 && sizes[0] == rows
                    ? "; with output: features members learn what such numbers mean"
                    : ""));
        }

        if (numbers.Any(number => !float.IsFinite(number)))
        {
            throw new InvalidDataException("it gives numbers that are not finite for a blank image");
        }

        int each = numbers.Length / rows;
        double sum = numbers.Take(each).Sum(number => (double)number);
        return output != OnnxOutput.Probabilities || numbers.Min() > -Tolerance
            && (each == 1 ? numbers.Max() < 1 + Tolerance : Math.Abs(sum - 1) < Tolerance)
            ? each
            : throw new InvalidDataException(string.Create(
                CultureInfo.InvariantCulture,
                $"its output for a blank image sums to {sum:0.####} and not to 1 as probabilities must; as "
                + $"logits any numbers will do"));
    }

    /// <summary>Whether the outputs for a few examples are not negative and add up to 1. Operators do not tell: the
    /// classifiers of scikit-learn end in many, and the same ones give probabilities or scores.</summary>
    public bool GivesProbabilities(int classes)
    {
        // A blank example alone would show only the biases, which may all be 1 / classes.
        bool HoldsFor(int pattern)
        {
            float[] example = [.. Enumerable.Range(1, Numbers).Select(i => i % 7 * pattern % 7 / 6f)];
            float[] numbers = [.. Run(example, 1).Numbers.Take(classes)];
            return Math.Abs(numbers.Sum() - 1) < Tolerance && numbers.Min() > -Tolerance;
        }

        try
        {
            return Enumerable.Range(0, 3).All(HoldsFor);
        }
        catch (OnnxRuntimeException)
        {
            // Made-up examples need not be valid for it.
            return false;
        }
    }

    private (long[] Sizes, float[] Numbers)? Try(int rows, bool mayFail)
    {
        try
        {
            return Run(new float[rows * Numbers], rows);
        }
        catch (OnnxRuntimeException) when (mayFail)
        {
            return null;
        }
        catch (OnnxRuntimeException error)
        {
            bool hasAnySize = _input.Adapter.To.Height > 1 && _input.Tensor.Sizes.Skip(1).Any(size => size < 0);
            throw new InvalidDataException(
                $"it fails on {rows} blank images: {OnnxSession.FirstLine(error)}"
                + (hasAnySize ? "; many models take only images whose sides are multiples of 32: size: [64, 64]" : ""),
                error);
        }
    }

    private static string ResultOf(InferenceSession session, string? wanted)
    {
        string[] useful =
        [
            .. session.OutputNames.Where(name => session.OutputMetadata[name] is { IsTensor: true } output
                && output.ElementDataType is TensorElementType.Float or TensorElementType.Double
                    or TensorElementType.Float16),
        ];
        string described = string.Join(", ", OnnxTensorInfo.Describe(session.OutputNames, session.OutputMetadata));
        if (wanted is null && useful.Length > 0)
        {
            return useful[0];
        }

        if (wanted is not null && useful.Contains(wanted))
        {
            return wanted;
        }

        throw new InvalidDataException(
            $"its outputs are {described}, and "
            + (wanted is null ? "one" : wanted) + " must be float[batch, classes] (with skl2onnx: zipmap=False)");
    }

    private void Fill(ReadOnlySpan<float> example, int window, Span<float> to)
    {
        if (_window == 0)
        {
            _input.Adapter.Convert(example, to);
            return;
        }

        // What lies before the beginning is silence.
        int begin = (window * _window) - _overlap;
        int missing = Math.Clamp(-begin, 0, to.Length);
        float[] part = new float[to.Length];
        example[(begin + missing)..(begin + to.Length)].CopyTo(part.AsSpan(missing));
        _input.Adapter.Convert(part, to);
    }

    private (long[] Sizes, float[] Numbers) Run(
        InferenceSession session, float[] examples, int rows, Dictionary<string, float[]> state)
    {
        long[] sizes = [rows, .. _input.Sizes.Select(size => (long)size)];
        var symbols = new Dictionary<string, long>(StringComparer.Ordinal);
        foreach ((string symbol, long size) in _input.Tensor.Symbols.Zip(sizes).Where(named => named.First.Length > 0))
        {
            symbols.TryAdd(symbol, size);
        }

        List<OrtValue> values = [OnnxTensorInfo.Make(_input.Tensor.Type, examples, sizes)];
        try
        {
            foreach (OnnxSideInput other in _others)
            {
                long[] theirs =
                [
                    .. other.Tensor.Sizes.Select(
                        (size, i) => size >= 0 ? size : symbols.GetValueOrDefault(other.Tensor.Symbols[i], rows)),
                ];
                values.Add(OnnxTensorInfo.Make(other.Tensor.Type, ValueOf(other, theirs, examples, state), theirs));
            }

            string[] outputs = [_result, .. _others.Select(other => other.From).OfType<string>()];
            using var options = new RunOptions();
            using IDisposableReadOnlyCollection<OrtValue> results = session.Run(
                options, [_input.Tensor.Name, .. _others.Select(other => other.Tensor.Name)], values, outputs);
            for (int i = 1; i < outputs.Length; i++)
            {
                state[outputs[i]] = OnnxTensorInfo.Read(results[i])!;
            }

            return (results[0].GetTensorTypeAndShape().Shape, OnnxTensorInfo.Read(results[0])!);
        }
        finally
        {
            foreach (OrtValue value in values)
            {
                value.Dispose();
            }
        }
    }

    private static float[] ValueOf(
        OnnxSideInput other, long[] sizes, float[] examples, Dictionary<string, float[]> state)
    {
        if (other.From is { } from && state.TryGetValue(from, out float[]? left))
        {
            return left;
        }

        return other.Value is not { } value
            ? [.. examples.Select(number => number == 0 ? 0f : 1f)]
            : [.. Enumerable.Repeat((float)value, (int)sizes.Aggregate(1L, (product, size) => product * size))];
    }
}
