using System.ComponentModel;
using System.Numerics.Tensors;
using System.Security.Cryptography;
using Microsoft.ML.OnnxRuntime;
using TaskSwarm.Learning.Models;

namespace TaskSwarm.Learning.Onnx;

/// <summary>
/// A model from an ONNX file of any origin, run by ONNX Runtime sequentially on the caller's thread: a classifier, or
/// with <see cref="OnnxOutput.Features"/> a description of examples from which a classifier learns.
/// </summary>
/// <remarks>
/// Thread-safe. The same call gives the same bits on processors of one kind, also with several models of one file. The
/// last bits of an example's probabilities may depend on the other examples of the batch.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class OnnxModel : IClassifier, IDisposable
{
    // The length of an image of a digit: a learning rate that suits images then suits features.
    private const double FeatureLength = 10;

    private readonly OnnxCall _call;

    private OnnxModel(OnnxCall call, OnnxFacts facts, OnnxSettings settings, byte[] bytes, bool mayReuseWeights)
    {
        _call = call;
        Facts = facts;
        Sha256 = Convert.ToHexStringLower(SHA256.HashData(bytes));
        Output = settings.Output
            ?? (facts.LastOperator is "Softmax" or "Sigmoid" ? OnnxOutput.Probabilities : OnnxOutput.Logits);
        Inputs = call.Numbers;
        Outputs = call.Probe(Output);
        double counted = settings.Operations is null && mayReuseWeights ? OnnxMultiplications.Count(bytes, call) : 0;
        OperationsPerImage = settings.Operations ?? Math.Max(1, 2 * Math.Max(facts.Parameters, counted) * call.Windows);
        Classes = Output != OnnxOutput.Features && Outputs == 1 ? 2 : Outputs;
        if (settings.Output is null && Output == OnnxOutput.Logits && Outputs > 1 && call.GivesProbabilities(Outputs))
        {
            Output = OnnxOutput.Probabilities;
        }
    }

    /// <summary>Metadata of the file.</summary>
    public OnnxFacts Facts { get; }

    /// <summary>The meaning of the graph's output; softmax is applied to logits.</summary>
    public OnnxOutput Output { get; }

    /// <summary>SHA-256 of the file, in hexadecimal; identifies the model.</summary>
    public string Sha256 { get; }

    /// <inheritdoc/>
    public int Inputs { get; }

    /// <summary>Numbers that the graph gives for an example.</summary>
    public int Outputs { get; }

    /// <summary>Number of classes. A graph that gives one number, the probability or the logit of class 1, has two.
    /// </summary>
    public int Classes { get; }

    /// <summary>Floating-point operations per image: as declared, or two for each multiplication in convolutions,
    /// matrix products and recurrent layers, and at least two for each weight of the file.</summary>
    public double OperationsPerImage { get; }

    /// <summary>Opens a model, and tests it with one prediction.</summary>
    /// <param name="bytes">The whole file, including its weights.</param>
    /// <param name="settings">What the file does not say; null: nothing.</param>
    /// <param name="example">The dimensions of an example; null: those of the model's input.</param>
    /// <exception cref="InvalidDataException">It cannot be used so. The message is the end of a sentence, with found
    /// and expected values.</exception>
    public static OnnxModel Load(byte[] bytes, OnnxSettings? settings = null, IReadOnlyList<int>? example = null)
    {
        settings ??= new OnnxSettings();
        var contents = new OnnxContents();
        var facts = OnnxFacts.Read(bytes, contents);
        InferenceSession session = OnnxSession.Open(bytes);
        try
        {
            return new OnnxModel(
                new OnnxCall(session, settings, example), facts, settings, bytes, contents.MayReuseWeights);
        }
        catch (InvalidDataException)
        {
            session.Dispose();
            throw;
        }
    }

    /// <inheritdoc/>
    /// <exception cref="InvalidOperationException">The model fails on these images.</exception>
    public float[] Predict(ReadOnlySpan<float> pixels, int rows)
    {
        float[] numbers = Describe(pixels, rows);
        if (Outputs == 1)
        {
            // Softmax of 0 and x is the logistic function of x.
            numbers = [.. numbers.SelectMany(number => (float[])
                [Output == OnnxOutput.Probabilities ? 1 - number : 0, number])];
        }

        for (int row = 0; row < (Output == OnnxOutput.Logits ? rows : 0); row++)
        {
            Perceptron.Softmax(numbers.AsSpan(row * Classes, Classes));
        }

        // A forest's votes can add up to slightly more than 1, which leaves less than 0 for the other class.
        TensorPrimitives.Max(numbers, 0f, numbers);
        return numbers;
    }

    /// <summary>The output of the graph for each example, as it is.</summary>
    /// <param name="pixels">Example by example, <see cref="Inputs"/> numbers each.</param>
    /// <param name="rows">Number of examples; 0 or more.</param>
    /// <returns>Example by example, <see cref="Outputs"/> numbers each; the caller owns the array.</returns>
    /// <exception cref="InvalidOperationException">The model fails on these examples.</exception>
    public float[] Describe(ReadOnlySpan<float> pixels, int rows)
    {
        PixelCount.Require(this, pixels, rows);
        float[] all = new float[rows * Outputs];
        int max = _call.RowsAtOnce;
        for (int at = 0; at < rows; at += max)
        {
            int count = Math.Min(max, rows - at);
            float[] some = Run(pixels.Slice(at * Inputs, count * Inputs), count);
            some.AsSpan(0, count * Outputs).CopyTo(all.AsSpan(at * Outputs));
        }

        return all;
    }

    /// <summary>The output for each example as the input of a perceptron.</summary>
    /// <remarks>Each example's numbers are centred and scaled to one length, as layer normalisation does
    /// (Ba, Kiros and Hinton 2016), since models give numbers of any magnitude.</remarks>
    public float[] Features(ReadOnlySpan<float> pixels, int rows)
    {
        float[] numbers = Describe(pixels, rows);
        for (int row = 0; row < rows; row++)
        {
            Span<float> one = numbers.AsSpan(row * Outputs, Outputs);
            double mean = 0;
            double squares = 0;
            foreach (float number in one)
            {
                mean += (double)number / Outputs;
            }

            foreach (float number in one)
            {
                squares += (number - mean) * (number - mean);
            }

            foreach (ref float number in one)
            {
                number = squares > 0 ? (float)((number - mean) * FeatureLength / Math.Sqrt(squares)) : 0;
            }
        }

        return numbers;
    }

    /// <summary>Releases the model's memory; it cannot be used afterwards.</summary>
    public void Dispose() => _call.Dispose();

    private float[] Run(ReadOnlySpan<float> pixels, int rows)
    {
        try
        {
            (_, float[] numbers) = _call.Run(pixels, rows);
            return numbers.Length >= rows * Outputs && numbers.Length % Outputs == 0
                ? numbers
                : throw new InvalidOperationException(
                    $"The ONNX model [{Sha256[..12]}] gave {numbers.Length} numbers for {rows} images and must give "
                    + $"{Outputs} for each.");
        }
        catch (OnnxRuntimeException error)
        {
            throw new InvalidOperationException(
                $"The ONNX model [{Sha256[..12]}] failed on {rows} images: {OnnxSession.FirstLine(error)}.", error);
        }
    }
}
