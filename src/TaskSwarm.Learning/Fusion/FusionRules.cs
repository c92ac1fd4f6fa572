using TaskSwarm.Learning.Models;

namespace TaskSwarm.Learning.Fusion;

/// <summary>Combines the outputs of an ensemble's members.</summary>
internal interface IFusionRule
{
    /// <summary>Fuses the members' outputs for the same images.</summary>
    /// <param name="members">For each member the class probabilities, image by image; in the order of the fit.</param>
    /// <param name="classes">Number of classes, above zero.</param>
    /// <returns>The fused probabilities, image by image; they sum to 1 up to rounding if those of the members
    /// do.</returns>
    /// <exception cref="ArgumentException">There is no member, the outputs differ in length or are incomplete, or they
    /// do not match the fitted rule.</exception>
    float[] Fuse(IReadOnlyList<float[]> members, int classes);
}

/// <summary>The mean of the members' probabilities: a linear opinion pool (Kittler et al. 1998, the sum
/// rule).</summary>
internal sealed class SoftVote : IFusionRule
{
    /// <inheritdoc/>
    public float[] Fuse(IReadOnlyList<float[]> members, int classes)
    {
        MemberOutputs.Check(members, classes);
        double[] sum = MemberOutputs.Sum(members, [.. Enumerable.Repeat(1.0 / members.Count, members.Count)]);
        return [.. sum.Select(x => (float)x)];
    }
}

/// <summary>
/// The normalised geometric mean of the members' probabilities: a logarithmic opinion pool; apart from the exponent,
/// the product of experts of Hinton 2002.
/// </summary>
/// <remarks>Computed in logarithms. Probabilities have a lower limit, so that no member can veto a class.</remarks>
internal sealed class ProductOfExperts : IFusionRule
{
    private const double Floor = 1e-6;

    /// <inheritdoc/>
    public float[] Fuse(IReadOnlyList<float[]> members, int classes)
    {
        int images = MemberOutputs.Check(members, classes);
        double power = 1.0 / members.Count;
        float[] fused = new float[images * classes];
        double[] scores = new double[classes];
        for (int image = 0; image < images; image++)
        {
            Array.Clear(scores);
            foreach (float[] member in members)
            {
                for (int c = 0; c < classes; c++)
                {
                    scores[c] += power * StableMath.Log(Math.Max(member[(image * classes) + c], Floor));
                }
            }

            Normalise(scores, fused.AsSpan(image * classes, classes));
        }

        return fused;
    }

    private static void Normalise(double[] scores, Span<float> to)
    {
        double highest = scores.Max();
        double sum = scores.Sum(score => StableMath.Exp(score - highest));
        for (int c = 0; c < scores.Length; c++)
        {
            to[c] = (float)(StableMath.Exp(scores[c] - highest) / sum);
        }
    }
}

/// <summary>
/// Stacking by softmax regression on the outputs of all members (Wolpert 1992, Stacked Generalization): learns the
/// reliability of each member for each class, and corrects systematic confusions.
/// </summary>
/// <remarks>
/// Full-batch gradient descent on all held-out images, from zero and with a fixed number of steps, so no random numbers
/// are needed. The inputs of an image are probabilities, so with the bias their squares sum to at most members + 1, and
/// the gradient's Lipschitz constant is at most half of that. With its inverse as the learning rate, the cross-entropy
/// never rises.
/// </remarks>
internal sealed class Stacking : IFusionRule
{
    private readonly PerceptronShape _shape;
    private readonly float[] _parameters;

    private Stacking(PerceptronShape shape, float[] parameters, double loss)
    {
        _shape = shape;
        _parameters = parameters;
        Loss = loss;
    }

    /// <summary>Mean cross-entropy on the held-out images before the last step, nats.</summary>
    public double Loss { get; }

    /// <summary>Fits the rule.</summary>
    /// <param name="members">The members' outputs for held-out images.</param>
    /// <param name="labels">The true class of each image.</param>
    /// <param name="classes">Number of classes, at least 1.</param>
    /// <param name="steps">Steps of gradient descent, above zero.</param>
    /// <exception cref="ArgumentException">The sizes of members, labels and classes do not match.</exception>
    public static Stacking Fit(
        IReadOnlyList<float[]> members, ReadOnlySpan<byte> labels, int classes, int steps = 500)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(steps);
        int images = MemberOutputs.Check(members, labels, classes);
        var shape = new PerceptronShape(members.Count * classes, classes);
        var model = new Perceptron(shape, images);
        float[] parameters = new float[shape.ParameterCount];
        float[] inputs = SideBySide(members, images, classes);
        float rate = 2f / (members.Count + 1);
        double loss = 0;
        for (int step = 0; step < steps; step++)
        {
            loss = model.Descend(parameters, inputs, labels, 1, -rate, parameters);
        }

        return new Stacking(shape, parameters, loss);
    }

    /// <inheritdoc/>
    public float[] Fuse(IReadOnlyList<float[]> members, int classes)
    {
        int images = MemberOutputs.Check(members, classes);
        MemberOutputs.CheckCount(_shape.Inputs / _shape.Classes, members.Count);
        if (classes != _shape.Classes)
        {
            throw new ArgumentException(
                $"The rule is one for {_shape.Classes} classes, not {classes}.", nameof(classes));
        }

        return new Perceptron(_shape, images)
            .Predict(_parameters, SideBySide(members, images, classes), images).ToArray();
    }

    /// <summary>The outputs of all members side by side, image by image.</summary>
    private static float[] SideBySide(IReadOnlyList<float[]> members, int images, int classes)
    {
        float[] inputs = new float[images * members.Count * classes];
        for (int image = 0; image < images; image++)
        {
            for (int member = 0; member < members.Count; member++)
            {
                members[member].AsSpan(image * classes, classes)
                    .CopyTo(inputs.AsSpan(((image * members.Count) + member) * classes));
            }
        }

        return inputs;
    }
}

/// <summary>Checks of members' outputs, and their sum.</summary>
internal static class MemberOutputs
{
    /// <summary>The number of images, checked to be the same in the outputs of all members.</summary>
    public static int Check(IReadOnlyList<float[]> members, int classes)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(classes);
        ArgumentOutOfRangeException.ThrowIfZero(members.Count, nameof(members));
        int length = members[0].Length;
        if (length == 0 || length % classes != 0)
        {
            throw new ArgumentException(
                $"{length} probabilities are not {classes} for each of some images.", nameof(members));
        }

        for (int member = 1; member < members.Count; member++)
        {
            if (members[member].Length != length)
            {
                throw new ArgumentException(
                    $"Member {member} says {members[member].Length} probabilities and member 0 {length}.",
                    nameof(members));
            }
        }

        return length / classes;
    }

    /// <summary>Checks that each held-out image has a label, and returns their number.</summary>
    public static int Check(IReadOnlyList<float[]> members, ReadOnlySpan<byte> labels, int classes)
    {
        int images = Check(members, classes);
        if (labels.Length != images || labels.ContainsAnyExceptInRange((byte)0, (byte)Math.Min(255, classes - 1)))
        {
            throw new ArgumentException(
                $"{labels.Length} labels are not one of {classes} classes for each of {images} images.",
                nameof(labels));
        }

        return images;
    }

    /// <summary>Checks that the number of members is that for which a rule was fitted.</summary>
    public static void CheckCount(int expected, int members)
    {
        if (expected != members)
        {
            throw new ArgumentException($"The rule is one for {expected} members, not {members}.", nameof(members));
        }
    }

    /// <summary>Weighted sum of the members in their order, in double precision.</summary>
    public static double[] Sum(IReadOnlyList<float[]> members, IReadOnlyList<double> weights)
    {
        double[] sum = new double[members[0].Length];
        for (int member = 0; member < members.Count; member++)
        {
            double weight = weights[member];
            float[] says = members[member];
            for (int i = 0; i < sum.Length; i++)
            {
                sum[i] += weight * says[i];
            }
        }

        return sum;
    }
}
