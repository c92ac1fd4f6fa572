using System.ComponentModel;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Learning.Models;

/// <summary>
/// The layers of a multilayer perceptron: the number of inputs, of units in each hidden layer, and of classes. Without
/// hidden layers it is softmax regression.
/// </summary>
/// <remarks>
/// The parameters of a model are one array: for each layer first the weights, one row per input, then the biases, one
/// per unit. So models of one shape can be added, averaged and compared element by element.
/// </remarks>
[Immutable]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class PerceptronShape
{
    /// <summary>Maximum number of parameters of a model: 200 MB.</summary>
    public const int MaxParameters = 50_000_000;

    private readonly int[] _sizes;
    private readonly int[] _starts;

    /// <summary>Creates a shape.</summary>
    /// <param name="sizes">Inputs, hidden units layer by layer, classes; at least two entries, all above zero.</param>
    /// <exception cref="ArgumentException">There are fewer than two sizes, or one is not above zero.</exception>
    public PerceptronShape(params ReadOnlySpan<int> sizes)
    {
        if (sizes.Length < 2 || sizes.ContainsAnyExceptInRange(1, int.MaxValue))
        {
            throw new ArgumentException("A perceptron has inputs and classes, at least one of each.", nameof(sizes));
        }

        _sizes = sizes.ToArray();
        _starts = new int[Layers + 1];
        for (int layer = 0; layer < Layers; layer++)
        {
            _starts[layer + 1] = checked(_starts[layer] + ((_sizes[layer] + 1) * _sizes[layer + 1]));
            ForwardOperations += 2L * _sizes[layer] * _sizes[layer + 1];
        }
    }

    /// <summary>Number of parameters of a model with the given layers, without overflow.</summary>
    /// <param name="sizes">Inputs, hidden units layer by layer, classes.</param>
    public static double CountParameters(IReadOnlyList<int> sizes) =>
        sizes.Zip(sizes.Skip(1)).Sum(layer => (layer.First + 1.0) * layer.Second);

    /// <summary>Inputs, hidden units layer by layer, classes.</summary>
    public IReadOnlyList<int> Sizes => _sizes;

    /// <summary>Number of layers of weights.</summary>
    public int Layers => _sizes.Length - 1;

    /// <summary>Number of inputs.</summary>
    public int Inputs => _sizes[0];

    /// <summary>Number of classes, or of any other outputs.</summary>
    public int Classes => _sizes[^1];

    /// <summary>Number of parameters.</summary>
    public int ParameterCount => _starts[Layers];

    /// <summary>The largest number of units of any layer but the first.</summary>
    internal int WidestLayer => _sizes.AsSpan(1).ToArray().Max();

    /// <summary>Floating-point operations of a forward pass for one image: two per weight.</summary>
    public long ForwardOperations { get; }

    /// <summary>Floating-point operations of a training step for one image: the forward pass, the gradient of every
    /// weight, and the backward pass through all layers but the first.</summary>
    public long TrainingOperations => (3 * ForwardOperations) - (2L * _sizes[0] * _sizes[1]);

    /// <summary>Such as <c>784-200-200-10</c>.</summary>
    public override string ToString() => string.Join('-', _sizes);

    internal Range Weights(int layer) => _starts[layer]..Biases(layer).Start;

    internal Range Biases(int layer) => (_starts[layer + 1] - _sizes[layer + 1]).._starts[layer + 1];
}

/// <summary>A 64-bit hash of a model's parameters; different models collide with a probability of 2^-64.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ModelFingerprint
{
    /// <summary>The fingerprint of parameters, in their order.</summary>
    public static long Of(ReadOnlySpan<float> parameters)
    {
        ulong hash = StableHash.Combine(StableHash.Seed, (ulong)parameters.Length);
        int i = 0;
        for (; i + 2 <= parameters.Length; i += 2)
        {
            hash = StableHash.Combine(hash, BitsOf(parameters[i]) | ((ulong)BitsOf(parameters[i + 1]) << 32));
        }

        return (long)(i < parameters.Length ? StableHash.Combine(hash, BitsOf(parameters[i])) : hash);
    }

    /// <summary>The same for every NaN, since x64 computes negative ones and Arm positive ones.</summary>
    internal static uint BitsOf(float value) => BitConverter.SingleToUInt32Bits(float.IsNaN(value) ? float.NaN : value);
}
