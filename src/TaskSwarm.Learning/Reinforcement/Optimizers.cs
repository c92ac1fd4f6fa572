using System.Numerics.Tensors;
using TaskSwarm.Learning.Fusion;

namespace TaskSwarm.Learning.Reinforcement;

/// <summary>Adam: gradient descent with momentum, each parameter scaled by its recent gradients (Kingma and Ba 2015).
/// <paramref name="epsilon"/> is added to the scale, so that tiny gradients do not make large steps.</summary>
internal sealed class Adam(int count, float epsilon = 1e-5f)
{
    private const float MeanDecay = 0.9f;
    private const float SquareDecay = 0.999f;

    private readonly float[] _mean = new float[count];
    private readonly float[] _square = new float[count];
    private int _steps;

    public void Step(Span<float> parameters, ReadOnlySpan<float> gradient, double rate)
    {
        _steps++;
        float scale = (float)(rate / (1 - StableMath.Pow(MeanDecay, _steps)));
        float correction = (float)(1 / (1 - StableMath.Pow(SquareDecay, _steps)));
        for (int i = 0; i < parameters.Length; i++)
        {
            float slope = gradient[i];
            _mean[i] = (MeanDecay * _mean[i]) + ((1 - MeanDecay) * slope);
            _square[i] = (SquareDecay * _square[i]) + ((1 - SquareDecay) * slope * slope);
            parameters[i] -= scale * _mean[i] / (MathF.Sqrt(_square[i] * correction) + epsilon);
        }
    }
}

/// <summary>RMSprop: gradient descent, each parameter scaled by its recent gradients (Tieleman and Hinton 2012). Each
/// step keeps <paramref name="decay"/> of the old mean square, 0 to below 1.</summary>
internal sealed class RmsProp(int count, double decay)
{
    private const float Epsilon = 1e-8f;

    private readonly float[] _square = new float[count];

    public void Step(Span<float> parameters, ReadOnlySpan<float> gradient, double rate)
    {
        float keep = (float)decay;
        float scale = (float)rate;
        for (int i = 0; i < parameters.Length; i++)
        {
            float slope = gradient[i];
            _square[i] = (keep * _square[i]) + ((1 - keep) * slope * slope);
            parameters[i] -= scale * slope / (MathF.Sqrt(_square[i]) + Epsilon);
        }
    }
}

/// <summary>Limits the length of a gradient (Pascanu, Mikolov and Bengio 2013).</summary>
internal static class GradientNorm
{
    /// <summary>Scales a gradient that is longer than the limit down to it.</summary>
    public static void Limit(Span<float> gradient, double max)
    {
        double length = Math.Sqrt(NormalEquations.Dot<float>(gradient, gradient));
        if (length > max)
        {
            TensorPrimitives.Multiply(gradient, (float)(max / length), gradient);
        }
    }
}
