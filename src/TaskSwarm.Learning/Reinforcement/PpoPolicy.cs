using System.ComponentModel;
using System.Numerics.Tensors;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Learning.Models;

namespace TaskSwarm.Learning.Reinforcement;

/// <summary>The policy network of proximal policy optimisation (Schulman et al. 2017) with generalised advantage
/// estimation (Schulman et al. 2016). It is trained with a <see cref="PpoCritic"/>, which may run elsewhere.</summary>
/// <remarks>All sums run in a fixed order: the same trajectories in the same order give the same bits.</remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class PpoPolicy
{
    private readonly PpoSettings _settings;
    private readonly TrainedNetwork _network;

    /// <summary>Creates a policy that learns.</summary>
    /// <param name="settings">The hyperparameters.</param>
    /// <param name="shape">The layers: observation, hidden units, actions.</param>
    /// <param name="first">The initial parameters; see <see cref="Draw"/>. Not changed.</param>
    public PpoPolicy(PpoSettings settings, PerceptronShape shape, ReadOnlySpan<float> first)
    {
        _settings = settings;
        _network = new TrainedNetwork(shape, first.ToArray(), settings.Batch);
    }

    /// <summary>The parameters.</summary>
    public ReadOnlySpan<float> Parameters => _network.Parameters;

    /// <summary>Draws initial parameters. The last layer is scaled down, so that all actions are about equally probable
    /// at first (Andrychowicz et al. 2021).</summary>
    public static float[] Draw(PerceptronShape shape, RandomStream random)
    {
        const float share = 0.01f;
        float[] parameters = Perceptron.Draw(shape, random);
        Span<float> last = parameters.AsSpan(shape.Weights(shape.Layers - 1));
        TensorPrimitives.Multiply(last, share, last);
        return parameters;
    }

    /// <summary>Makes actions with advantages more probable.</summary>
    /// <param name="batch">Decisions with their advantages.</param>
    /// <param name="progress">How much of the training is over, 0 to 1.</param>
    /// <param name="random">Shuffles the decisions.</param>
    /// <returns>Mean entropy of the policy in the last pass, nats.</returns>
    public double Improve(PpoBatch batch, double progress, RandomStream random)
    {
        AdvantageEstimation.Standardise(batch.Advantages, batch.Decisions);
        float entropyWeight = (float)_settings.EntropyAt(progress);
        int[] order = [.. batch.Decisions];
        double entropy = 0;
        for (int epoch = 0; epoch < _settings.Epochs; epoch++)
        {
            random.Shuffle(order.AsSpan());
            entropy = 0;
            for (int at = 0; at < order.Length; at += _settings.Batch)
            {
                ReadOnlySpan<int> members = order.AsSpan(at, Math.Min(_settings.Batch, order.Length - at));
                entropy += Descend(batch, members, entropyWeight, _settings.RateAt(progress));
            }
        }

        return entropy / order.Length;
    }

    /// <summary>One step against the gradient of the clipped objective and the entropy bonus.</summary>
    /// <returns>The sum of entropies, nats.</returns>
    private double Descend(PpoBatch batch, ReadOnlySpan<int> members, float entropyWeight, double rate)
    {
        ReadOnlySpan<float> inputs = batch.Gather(members);
        Span<float> outputs = _network.Compute(inputs, members.Length);
        int actions = outputs.Length / members.Length;
        Span<float> logs = stackalloc float[actions];
        float share = 1f / members.Length;
        double entropies = 0;
        for (int row = 0; row < members.Length; row++)
        {
            TrajectoryStep step = batch.Steps[members[row]];
            Span<float> one = outputs.Slice(row * actions, actions);
            float entropy = ActionChoice.Softmax(one, logs, step.Allowed);
            entropies += entropy;
            float weight = share * ObjectiveSlope(
                logs[step.Action] - step.LogProbability, batch.Advantages[members[row]]);
            float bonus = share * entropyWeight;
            for (int action = 0; action < actions; action++)
            {
                one[action] *= weight + (bonus * (logs[action] + entropy));
            }

            one[step.Action] -= weight;
        }

        _network.Descend(inputs, outputs, rate, _settings.GradientNorm);
        return entropies;
    }

    /// <summary>The slope of the clipped objective in the log-probability of the action.</summary>
    private float ObjectiveSlope(float logRatio, float advantage)
    {
        float ratio = (float)StableMath.Exp(logRatio);
        bool isClipped = advantage > 0 ? ratio > 1 + _settings.Clip : ratio < 1 - _settings.Clip;
        return isClipped ? 0 : ratio * advantage;
    }
}

/// <summary>The value network of proximal policy optimisation.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class PpoCritic
{
    private readonly PpoSettings _settings;
    private readonly TrainedNetwork _network;

    /// <summary>Creates a value network.</summary>
    /// <param name="settings">The hyperparameters.</param>
    /// <param name="policy">The layers of the policy; the value network has one output instead of the actions.</param>
    /// <param name="random">Draws the initial parameters.</param>
    public PpoCritic(PpoSettings settings, PerceptronShape policy, RandomStream random)
    {
        var shape = new PerceptronShape([.. policy.Sizes.SkipLast(1), 1]);
        _settings = settings;
        _network = new TrainedNetwork(shape, Perceptron.Draw(shape, random), settings.Batch);
    }

    /// <summary>Estimates the value of all observations, and from them the advantages and returns.</summary>
    /// <returns>Mean squared difference between values and returns.</returns>
    public double Judge(PpoBatch batch)
    {
        for (int at = 0; at < batch.Rows; at += _settings.Batch)
        {
            int rows = Math.Min(_settings.Batch, batch.Rows - at);
            _network.Compute(batch.Observations.AsSpan(at * batch.Inputs, rows * batch.Inputs), rows)
                .CopyTo(batch.Values.AsSpan(at));
        }

        foreach ((int from, int to) in batch.Parts)
        {
            AdvantageEstimation.Estimate(
                batch.Steps.AsSpan(from, to - from), batch.Values.AsSpan(from), _settings.Discount,
                _settings.TraceDecay, batch.Advantages.AsSpan(from), batch.Returns.AsSpan(from));
        }

        return batch.Decisions.Sum(i => (double)batch.Advantages[i] * batch.Advantages[i]) / batch.Decisions.Count;
    }

    /// <summary>Moves the values towards the returns of <see cref="Judge"/>.</summary>
    /// <param name="batch">The judged decisions.</param>
    /// <param name="progress">How much of the training is over, 0 to 1.</param>
    /// <param name="random">Shuffles the decisions.</param>
    public void Improve(PpoBatch batch, double progress, RandomStream random)
    {
        int[] order = [.. batch.Decisions];
        for (int epoch = 0; epoch < _settings.Epochs; epoch++)
        {
            random.Shuffle(order.AsSpan());
            for (int at = 0; at < order.Length; at += _settings.Batch)
            {
                ReadOnlySpan<int> members = order.AsSpan(at, Math.Min(_settings.Batch, order.Length - at));
                ReadOnlySpan<float> inputs = batch.Gather(members);
                Span<float> values = _network.Compute(inputs, members.Length);
                for (int row = 0; row < members.Length; row++)
                {
                    values[row] = (values[row] - batch.Returns[members[row]]) / members.Length;
                }

                _network.Descend(inputs, values, _settings.RateAt(progress), _settings.GradientNorm);
            }
        }
    }
}

/// <summary>A network with its optimiser.</summary>
internal sealed class TrainedNetwork(PerceptronShape shape, float[] first, int rows)
{
    private readonly float[] _parameters = first;
    private readonly Adam _optimizer = new(shape.ParameterCount);

    [Transient]
    private readonly Perceptron _model = new(shape, rows);

    [Transient]
    private readonly float[] _gradient = new float[shape.ParameterCount];

    public ReadOnlySpan<float> Parameters => _parameters;

    /// <summary>The outputs, which the caller may change.</summary>
    public Span<float> Compute(ReadOnlySpan<float> inputs, int count) => _model.Compute(_parameters, inputs, count);

    /// <summary>One step against a gradient, given that of the outputs.</summary>
    public void Descend(
        ReadOnlySpan<float> inputs, ReadOnlySpan<float> outputGradient, double rate, double gradientNorm)
    {
        _model.Backpropagate(_parameters, inputs, outputGradient, _gradient);
        GradientNorm.Limit(_gradient, gradientNorm);
        _optimizer.Step(_parameters, _gradient, rate);
    }
}

/// <summary>The steps of several trajectories, one after another. Scratch memory, which can be filled again.</summary>
/// <param name="inputs">Numbers of an observation.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class PpoBatch(int inputs)
{
    private readonly List<int> _decisions = [];
    private readonly List<(int From, int To)> _parts = [];
    private float[] _gathered = [];

    /// <summary>The advantage of each step, once it is known; 0 for those without an action.</summary>
    public float[] Advantages { get; private set; } = [];

    internal int Inputs => inputs;

    internal int Rows { get; private set; }

    internal float[] Observations { get; private set; } = [];

    internal TrajectoryStep[] Steps { get; private set; } = [];

    internal float[] Values { get; private set; } = [];

    internal float[] Returns { get; private set; } = [];

    /// <summary>The steps with an action.</summary>
    internal List<int> Decisions => _decisions;

    /// <summary>The range of steps of each trajectory.</summary>
    internal List<(int From, int To)> Parts => _parts;

    /// <summary>Replaces the content.</summary>
    public void Fill(IReadOnlyList<Trajectory> trajectories)
    {
        Rows = trajectories.Sum(t => t.Steps.Length);
        if (Steps.Length < Rows)
        {
            Steps = new TrajectoryStep[Rows];
            Observations = new float[Rows * inputs];
            Values = new float[Rows];
            Advantages = new float[Rows];
            Returns = new float[Rows];
        }

        _parts.Clear();
        _decisions.Clear();
        int at = 0;
        foreach (Trajectory trajectory in trajectories)
        {
            trajectory.Observations.CopyTo(Observations, at * inputs);
            trajectory.Steps.CopyTo(Steps, at);
            _parts.Add((at, at + trajectory.Steps.Length));
            at += trajectory.Steps.Length;
        }

        _decisions.AddRange(Enumerable.Range(0, Rows).Where(i => Steps[i].Action != TrajectoryStep.NoAction));
    }

    /// <summary>The observations of some steps, row by row.</summary>
    internal ReadOnlySpan<float> Gather(ReadOnlySpan<int> members)
    {
        if (_gathered.Length < members.Length * inputs)
        {
            _gathered = new float[members.Length * inputs];
        }

        for (int row = 0; row < members.Length; row++)
        {
            Observations.AsSpan(members[row] * inputs, inputs).CopyTo(_gathered.AsSpan(row * inputs));
        }

        return _gathered.AsSpan(0, members.Length * inputs);
    }
}

/// <summary>Hyperparameters of proximal policy optimisation.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PpoSettings
{
    /// <summary>Learning rate of Adam at the start.</summary>
    public double Rate { get; init; } = 5e-4;

    /// <summary>Share of the learning rate that is left at the end.</summary>
    public double FinalRate { get; init; } = 0.05;

    /// <summary>How much a reward counts one decision later, 0 to 1.</summary>
    public double Discount { get; init; } = 0.99;

    /// <summary>Lambda of generalised advantage estimation: 0 trusts the value network, 1 the rewards.</summary>
    public double TraceDecay { get; init; } = 0.95;

    /// <summary>Range of the probability ratio around 1 beyond which the objective is flat.</summary>
    public float Clip { get; init; } = 0.2f;

    /// <summary>Weight of the entropy at the start, which keeps the policy trying.</summary>
    public double Entropy { get; init; } = 0.03;

    /// <summary>Weight of the entropy from <see cref="EntropyUntil"/> on; it falls linearly.</summary>
    public double FinalEntropy { get; init; } = 0.001;

    /// <summary>The part of the training in which the weight of the entropy falls, above 0 to 1.</summary>
    public double EntropyUntil { get; init; } = 0.6;

    /// <summary>Passes over the trajectories in an update.</summary>
    public int Epochs { get; init; } = 4;

    /// <summary>Decisions in a gradient step.</summary>
    public int Batch { get; init; } = 1024;

    /// <summary>The greatest length of a gradient.</summary>
    public double GradientNorm { get; init; } = 0.5;

    /// <summary>The learning rate at a point of the training, 0 to 1.</summary>
    public double RateAt(double progress) => Rate * (1 - (progress * (1 - FinalRate)));

    /// <summary>The weight of the entropy at a point of the training, 0 to 1.</summary>
    public double EntropyAt(double progress) =>
        Entropy + ((FinalEntropy - Entropy) * Math.Min(1, progress / EntropyUntil));
}
