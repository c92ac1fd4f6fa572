using System.Numerics.Tensors;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Learning.Data;

namespace TaskSwarm.Learning.Models;

/// <summary>Trains perceptrons by stochastic gradient descent with <see cref="SgdSettings"/>.</summary>
internal static class SgdTrainer
{
    /// <summary>Trains a model.</summary>
    /// <param name="shape">The layers.</param>
    /// <param name="parameters">The initial parameters; not changed.</param>
    /// <param name="images">All images.</param>
    /// <param name="members">Indices of the training images; at least one.</param>
    /// <param name="settings">The hyperparameters.</param>
    /// <param name="random">Shuffles the members before each pass.</param>
    /// <returns>The parameters after the last pass, and the mean cross-entropy of its batches, nats.</returns>
    public static TrainedModel Train(
        PerceptronShape shape, ReadOnlySpan<float> parameters, LabelledImages images, ReadOnlySpan<int> members,
        SgdSettings settings, RandomStream random)
    {
        ArgumentOutOfRangeException.ThrowIfZero(members.Length, nameof(members));
        int batch = settings.Batch == 0 ? members.Length : Math.Min(settings.Batch, members.Length);
        var model = new Perceptron(shape, batch);
        float[] trained = parameters.ToArray();
        float[]? velocity = settings.Momentum > 0 ? new float[trained.Length] : null;
        int[] order = members.ToArray();
        float[] pixels = new float[batch * images.Inputs];
        byte[] labels = new byte[batch];
        double loss = 0;
        for (int epoch = 0; epoch < settings.Epochs; epoch++)
        {
            random.Shuffle(order.AsSpan());
            loss = 0;
            for (int at = 0; at < order.Length; at += batch)
            {
                ReactionCancellation.ThrowIfRequested();
                int count = Math.Min(batch, order.Length - at);
                images.CopyTo(order.AsSpan(at, count), pixels, labels);
                loss += count * Step(
                    model, parameters, trained, velocity, pixels, labels.AsSpan(0, count), settings);
            }
        }

        return new TrainedModel(trained, loss / order.Length);
    }

    private static double Step(
        Perceptron model, ReadOnlySpan<float> begin, float[] trained, float[]? velocity, float[] pixels,
        ReadOnlySpan<byte> labels, SgdSettings settings)
    {
        float rate = (float)settings.Rate;
        float pull = (float)(settings.Rate * settings.Proximal);
        double loss;
        if (velocity is null)
        {
            // The gradient is computed at the old parameters; the factor 1 - pull applies to the parameters only.
            loss = model.Descend(trained, pixels, labels, 1 - pull, -rate, trained);
        }
        else
        {
            loss = model.Descend(trained, pixels, labels, (float)settings.Momentum, 1, velocity);
            TensorPrimitives.Multiply(trained, 1 - pull, trained);
            TensorPrimitives.MultiplyAdd(velocity, -rate, trained, trained);
        }

        if (pull > 0)
        {
            TensorPrimitives.MultiplyAdd(begin, pull, trained, trained);
        }

        return loss;
    }
}

/// <summary>Hyperparameters of mini-batch stochastic gradient descent.</summary>
/// <param name="Rate">Learning rate, above zero.</param>
/// <param name="Batch">Batch size; 0 for all images in one batch.</param>
/// <param name="Epochs">Number of epochs, above zero.</param>
/// <param name="Momentum">Momentum, from 0 to below 1; the velocity starts at zero in each training (Sutskever et al.
/// 2013, classical form).</param>
/// <param name="Proximal">Weight of the proximal term, mu of FedProx (Li et al. 2020): a pull towards the initial
/// parameters; 0 or more.</param>
internal sealed record SgdSettings(
    double Rate, int Batch = 10, int Epochs = 1, double Momentum = 0, double Proximal = 0);

/// <summary>The result of a training.</summary>
/// <param name="Parameters">The trained parameters.</param>
/// <param name="Loss">Mean cross-entropy over the last epoch, each batch measured before its step; nats.</param>
internal sealed record TrainedModel(float[] Parameters, double Loss);
