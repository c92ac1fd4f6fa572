using System.ComponentModel;

namespace TaskSwarm.Learning.Onnx;

/// <summary>What an ONNX file does not say about its model: how examples are presented to it and what its output
/// means.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record OnnxSettings
{
    /// <summary>The meaning of the output; null: probabilities if the last operator is Softmax or Sigmoid, or if
    /// trial outputs are not negative and add up to 1; else logits.</summary>
    public OnnxOutput? Output { get; init; }

    /// <summary>Name of the output to use; null: the first that is a tensor of floating-point numbers.</summary>
    public string? Result { get; init; }

    /// <summary>Floating-point operations per example, above zero; null: counted from the model.</summary>
    public double? Operations { get; init; }

    /// <summary>Values of inputs other than the examples, such as a sample rate.</summary>
    public IReadOnlyList<KeyValuePair<string, double>> Inputs { get; init; } = [];

    /// <summary>Height and width to which images are scaled; null: those of the model, or else of the image.</summary>
    public (int Height, int Width)? Size { get; init; }

    /// <summary>The value of a white pixel: 1, or 255 for some models.</summary>
    public double White { get; init; } = 1;

    /// <summary>Subtracted from each pixel: one number, or one for each colour; empty: 0.</summary>
    public IReadOnlyList<double> Mean { get; init; } = [];

    /// <summary>Each pixel is divided by it after the subtraction: one number, or one for each colour; empty: 1.
    /// </summary>
    public IReadOnlyList<double> Deviation { get; init; } = [];

    /// <summary>The model reads an example in windows of so many numbers; null: at once. Its outputs are averaged over
    /// the windows, and its state passes from one to the next.</summary>
    public int? Window { get; init; }

    /// <summary>Numbers before each window that the model receives again.</summary>
    public int Overlap { get; init; }
}

/// <summary>The meaning of a model's output.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum OnnxOutput
{
    /// <summary>Scores that softmax converts to probabilities; log-probabilities are allowed too.</summary>
    Logits,

    /// <summary>Probabilities.</summary>
    Probabilities,

    /// <summary>Any numbers that describe an example; its class is learnt from them.</summary>
    Features,
}
