using TaskSwarm.Learning.Models;

namespace TaskSwarm.Learning.Fusion;

/// <summary>
/// Confusion matrix of a model: how often it predicts each class for images of each class, measured on held-out images
/// (Xu, Krzyzak and Suen 1992, Methods of Combining Multiple Classifiers, section V).
/// </summary>
internal sealed class ConfusionTable
{
    private readonly float[] _rates;

    private ConfusionTable(float[] rates, int classes)
    {
        _rates = rates;
        Classes = classes;
    }

    /// <summary>Number of classes.</summary>
    public int Classes { get; }

    /// <summary>The prediction rates: rows are true classes, and each row sums to 1 up to rounding.</summary>
    public ReadOnlySpan<float> Rates => _rates;

    /// <summary>Computes the table from predictions.</summary>
    /// <param name="outputs">The probability of each class, image by image; the highest is the prediction.</param>
    /// <param name="labels">The true class of each image.</param>
    /// <param name="classes">Number of classes.</param>
    /// <param name="smoothing">Added to each count, above zero, so that no rate is zero.</param>
    /// <exception cref="ArgumentException">The sizes of outputs, labels and classes do not match.</exception>
    public static ConfusionTable Of(
        float[] outputs, ReadOnlySpan<byte> labels, int classes, double smoothing = 0.1)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(smoothing);
        int images = MemberOutputs.Check([outputs], labels, classes);
        int[] counts = new int[classes * classes];
        for (int image = 0; image < images; image++)
        {
            int said = Evaluation.IndexOfHighest(outputs.AsSpan(image * classes, classes));
            counts[(labels[image] * classes) + said]++;
        }

        float[] rates = new float[counts.Length];
        for (int right = 0; right < classes; right++)
        {
            double sum = smoothing * classes;
            for (int said = 0; said < classes; said++)
            {
                sum += counts[(right * classes) + said];
            }

            for (int said = 0; said < classes; said++)
            {
                rates[(right * classes) + said] = (float)((counts[(right * classes) + said] + smoothing) / sum);
            }
        }

        return new ConfusionTable(rates, classes);
    }

    /// <summary>The likelihood of a model's output under each true class: the mean of the table's columns, weighted by
    /// the predicted probabilities (Jeffrey's rule for an uncertain observation).</summary>
    public float[] LikelihoodOf(ReadOnlySpan<float> output)
    {
        float[] likelihood = new float[Classes];
        for (int right = 0; right < Classes; right++)
        {
            likelihood[right] = (float)NormalEquations.Dot(output, _rates.AsSpan().Slice(right * Classes, Classes));
        }

        return likelihood;
    }

    /// <summary>The expected accuracy of the model on images of which only the class probabilities are known.</summary>
    /// <param name="probabilities">Of each class; they sum to 1.</param>
    public double ExpectedAccuracy(ReadOnlySpan<float> probabilities)
    {
        double sum = 0;
        for (int c = 0; c < Classes; c++)
        {
            sum += (double)probabilities[c] * _rates[(c * Classes) + c];
        }

        return sum;
    }
}
