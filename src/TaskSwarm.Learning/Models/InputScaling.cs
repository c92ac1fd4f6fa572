using TaskSwarm.Learning.Data;

namespace TaskSwarm.Learning.Models;

/// <summary>Standardises examples for a training, and then makes the model take the numbers as they were.</summary>
internal sealed class InputScaling
{
    /// <summary>The most standard deviations of an input. Only a test row can exceed it, and would overflow models.
    /// </summary>
    public const double MaxDeviations = 1e9;

    private readonly double[] _means;
    private readonly double[] _deviations;

    /// <summary>Takes the mean and deviation of each input. One that is only ever 0 or 1 is left as it is.</summary>
    public InputScaling(LabelledImages training)
    {
        int inputs = training.Inputs;
        float[] numbers = new float[training.Count * inputs];
        byte[] labels = new byte[training.Count];
        training.CopyTo([.. Enumerable.Range(0, training.Count)], numbers, labels);
        _means = new double[inputs];
        _deviations = new double[inputs];
        for (int input = 0; input < inputs; input++)
        {
            double[] values = [.. Enumerable.Range(0, labels.Length).Select(row => numbers[(row * inputs) + input])];
            bool isFlag = Array.TrueForAll(values, static value => value is 0 or 1);
            double mean = isFlag ? 0 : values.Average();
            double deviation = Math.Sqrt(values.Average(value => (value - mean) * (value - mean)));
            _means[input] = mean;
            _deviations[input] = isFlag || deviation == 0 ? 1 : deviation;
        }

        Scaled = new LabelledImages(Scale(numbers), labels, training.Sizes);
    }

    /// <summary>The standardised examples.</summary>
    public LabelledImages Scaled { get; }

    /// <summary>Standardises other examples, such as some of those, in the same way.</summary>
    public LabelledImages Scale(LabelledImages examples) =>
        new(examples.Map((numbers, _) => Scale(numbers), examples.Inputs), examples.Labels.ToArray(), examples.Sizes);

    /// <summary>A model that standardises examples before it gives them to one that was trained so.</summary>
    public IClassifier Before(IClassifier model) => new ScalingClassifier(this, model);

    /// <summary>Moves the scaling into the first layer of a model that was trained on <see cref="Scaled"/>.</summary>
    public TrainedPerceptron ForUnscaled(TrainedPerceptron model)
    {
        float[] parameters = [.. model.Parameters];
        int units = model.Shape.Sizes[1];
        for (int unit = 0; unit < units; unit++)
        {
            double shift = 0;
            for (int input = 0; input < _means.Length; input++)
            {
                ref float weight = ref parameters[(input * units) + unit];
                weight = (float)(weight / _deviations[input]);
                shift += weight * _means[input];
            }

            parameters[(_means.Length * units) + unit] -= (float)shift;
        }

        return new TrainedPerceptron(model.Shape, parameters);
    }

    private float[] Scale(ReadOnlySpan<float> numbers)
    {
        float[] scaled = new float[numbers.Length];
        for (int i = 0; i < numbers.Length; i++)
        {
            double standard = (numbers[i] - _means[i % _means.Length]) / _deviations[i % _means.Length];
            scaled[i] = (float)Math.Clamp(standard, -MaxDeviations, MaxDeviations);
        }

        return scaled;
    }

    private sealed class ScalingClassifier(InputScaling scaling, IClassifier model) : IClassifier
    {
        public int Inputs => model.Inputs;

        public int Classes => model.Classes;

        public double OperationsPerImage => model.OperationsPerImage;

        public float[] Predict(ReadOnlySpan<float> pixels, int rows) => model.Predict(scaling.Scale(pixels), rows);
    }
}
