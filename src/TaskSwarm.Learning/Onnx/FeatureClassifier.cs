using TaskSwarm.Learning.Data;
using TaskSwarm.Learning.Models;

namespace TaskSwarm.Learning.Onnx;

/// <summary>
/// A perceptron that classifies examples by what a pretrained model gives for them (transfer learning; Donahue et al.
/// 2014, DeCAF). The pretrained model does not change.
/// </summary>
/// <param name="backbone">The pretrained model.</param>
/// <param name="head">The perceptron, with an input for each output of the backbone.</param>
public sealed class FeatureClassifier(OnnxModel backbone, TrainedPerceptron head) : IClassifier
{
    private const int RowsAtOnce = 100;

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
    public static LabelledImages FeaturesOf(OnnxModel backbone, LabelledImages images)
    {
        float[] features = new float[images.Count * backbone.Outputs];
        float[] pixels = new float[Math.Min(RowsAtOnce, images.Count) * images.Inputs];
        byte[] labels = new byte[images.Count];
        for (int at = 0; at < images.Count; at += RowsAtOnce)
        {
            int rows = Math.Min(RowsAtOnce, images.Count - at);
            images.CopyTo([.. Enumerable.Range(at, rows)], pixels, labels.AsSpan(at));
            backbone.Features(pixels.AsSpan(0, rows * images.Inputs), rows)
                .CopyTo(features.AsSpan(at * backbone.Outputs));
        }

        return new LabelledImages(features, labels);
    }
}
