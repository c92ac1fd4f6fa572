using TaskSwarm.Learning.Data;
using TaskSwarm.Learning.Models;

namespace TaskSwarm.Learning.Onnx;

/// <summary>
/// A perceptron that classifies examples by what a pretrained model gives for them (transfer learning; Donahue et al.
/// 2014, DeCAF). The pretrained model does not change.
/// </summary>
/// <param name="backbone">The pretrained model.</param>
/// <param name="head">The perceptron, with an input for each output of the backbone.</param>
internal sealed class FeatureClassifier(OnnxModel backbone, TrainedPerceptron head) : IClassifier
{
    /// <inheritdoc/>
    public int Inputs => backbone.Inputs;

    /// <inheritdoc/>
    public int Classes => head.Classes;

    /// <inheritdoc/>
    public double OperationsPerImage => backbone.OperationsPerImage + head.OperationsPerImage;

    /// <inheritdoc/>
    public float[] Predict(ReadOnlySpan<float> pixels, int rows) =>
        head.Predict(backbone.Features(pixels, rows), rows);

    /// <summary>The examples as the perceptron receives them, for its training.</summary>
    public static LabelledImages FeaturesOf(OnnxModel backbone, LabelledImages images) =>
        new(images.Map(backbone.Features, backbone.Outputs), images.Labels.ToArray());
}
