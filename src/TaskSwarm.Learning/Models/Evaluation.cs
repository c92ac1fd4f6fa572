using TaskSwarm.Learning.Data;

namespace TaskSwarm.Learning.Models;

/// <summary>Accuracy and loss of a model on images.</summary>
/// <param name="Right">Number of correctly classified images; among equally probable classes the lowest counts.</param>
/// <param name="Count">Number of images.</param>
/// <param name="Loss">Mean cross-entropy, nats.</param>
internal sealed record Evaluation(int Right, int Count, double Loss)
{
    /// <summary>Share of correctly classified images, 0 to 1.</summary>
    public double Accuracy => (double)Right / Count;

    /// <summary>Evaluates a perceptron on all images.</summary>
    public static Evaluation Of(PerceptronShape shape, ReadOnlySpan<float> parameters, LabelledImages images) =>
        Of(new TrainedPerceptron(shape, parameters.ToArray()), images);

    /// <summary>Evaluates any model on all images; those of a class unknown to it count as wrong.</summary>
    /// <exception cref="ArgumentException">The size of the images is not that of the model's input.</exception>
    public static Evaluation Of(IClassifier classifier, LabelledImages images) =>
        Of(Outputs(classifier, images), images.Labels, classifier.Classes);

    /// <summary>Evaluates predictions; images of a class without predictions count as wrong.</summary>
    /// <param name="outputs">The probability of each class, image by image.</param>
    /// <param name="labels">The true class of each image.</param>
    /// <param name="classes">Number of classes with predictions.</param>
    /// <exception cref="ArgumentException">There is no image, or the number of outputs does not match.</exception>
    public static Evaluation Of(ReadOnlySpan<float> outputs, ReadOnlySpan<byte> labels, int classes)
    {
        if (labels.IsEmpty || outputs.Length != labels.Length * classes)
        {
            throw new ArgumentException(
                $"{outputs.Length} probabilities are not {classes} for each of {labels.Length} images.",
                nameof(outputs));
        }

        int right = 0;
        double loss = 0;
        for (int image = 0; image < labels.Length; image++)
        {
            ReadOnlySpan<float> one = outputs.Slice(image * classes, classes);
            right += IndexOfHighest(one) == labels[image] ? 1 : 0;
            loss -= StableMath.Log(Math.Max(labels[image] < classes ? one[labels[image]] : 0, 1e-30f));
        }

        return new Evaluation(right, labels.Length, loss / labels.Length);
    }

    /// <summary>The model's outputs for all images: the probability of each class, image by image.</summary>
    /// <exception cref="ArgumentException">The size of the images is not that of the model's input.</exception>
    public static float[] Outputs(IClassifier classifier, LabelledImages images) =>
        images.Map(classifier.Predict, classifier.Classes);

    /// <summary>The index of the highest number; ties go to the first.</summary>
    public static int IndexOfHighest(ReadOnlySpan<float> values)
    {
        int best = 0;
        for (int i = 1; i < values.Length; i++)
        {
            if (values[i] > values[best])
            {
                best = i;
            }
        }

        return best;
    }
}
