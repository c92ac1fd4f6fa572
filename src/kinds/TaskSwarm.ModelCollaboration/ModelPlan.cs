using System.Collections.Immutable;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Learning.Data;
using TaskSwarm.Learning.Fusion;
using TaskSwarm.Learning.Models;
using TaskSwarm.Learning.Onnx;
using TaskSwarm.Scenarios.Graphs;

namespace TaskSwarm.ModelCollaboration;

/// <summary>The static configuration shared by all agents of a collaboration, and the training of members.
/// Immutable.</summary>
/// <param name="Seed">The scenario's seed.</param>
/// <param name="End">The end of the run.</param>
/// <param name="TalkTime">Maximum delivery time of a small message.</param>
/// <param name="Members">The members; they have the lowest agent numbers.</param>
/// <param name="Traits">The group of each member: its device and behaviour.</param>
/// <param name="Shape">The default layers of a model.</param>
/// <param name="Training">The images of all members.</param>
/// <param name="Testing">The images for evaluation.</param>
/// <param name="HeldOut">Training images that no member trains on, for fitting and validation; null for none.</param>
/// <param name="Shards">The image indices of each member.</param>
[Immutable]
internal record ModelPlan(
    ulong Seed, SimTime End, SimDuration TalkTime, IReadOnlyList<AgentId> Members, IReadOnlyList<MemberGroup> Traits,
    PerceptronShape Shape, LabelledImages Training, LabelledImages Testing, LabelledImages? HeldOut,
    IReadOnlyList<int[]> Shards)
{
    /// <summary>Standardises the rows of a table for the members without an ONNX model, if others need them as they
    /// are; else null.</summary>
    public InputScaling? Scaling { get; init; }

    /// <summary>The agent after the last member: the server, if the protocol has one.</summary>
    public AgentId Server => new(Members.Count);

    /// <summary>
    /// Duration of a number of operations at a speed in operations per second; at least a microsecond.
    /// </summary>
    public static SimDuration TimeOf(double operations, double speed) =>
        new(Math.Max(1, (long)Math.Ceiling(operations / speed * 1e6)));

    /// <summary>Duration of a number of operations on the current member at its present speed.</summary>
    public SimDuration TimeOf(AgentContext context, double operations) =>
        TimeOf(operations, Traits[context.Self.Index].Speed * context.SpeedFactor);

    public PerceptronShape ShapeOf(int member) => Traits[member] switch
    {
        { Backbone: { } backbone } traits =>
            new PerceptronShape([backbone.Outputs, .. traits.Hidden ?? [], Shape.Classes]),
        { Hidden: { } hidden } => new PerceptronShape([Shape.Inputs, .. hidden, Shape.Classes]),
        _ => Shape,
    };

    /// <summary>A member's model: a pretrained one, or one with the parameters that it has learnt.</summary>
    public IClassifier ClassifierOf(int member, float[] parameters) => Traits[member] switch
    {
        { Pretrained: { } pretrained } => pretrained,
        { Backbone: { } backbone } =>
            new FeatureClassifier(backbone, new TrainedPerceptron(ShapeOf(member), parameters)),
        _ when Scaling is not null => Scaling.Before(new TrainedPerceptron(ShapeOf(member), parameters)),
        _ => new TrainedPerceptron(ShapeOf(member), parameters),
    };

    /// <summary>Trains the perceptron of a member on some images, or on their features.</summary>
    public TrainedModel Train(
        int member, ReadOnlySpan<float> begin, LabelledImages images, int[] members, SgdSettings settings,
        RandomStream random)
    {
        LabelledImages? inputs = Traits[member].Backbone is { } backbone
            ? FeatureClassifier.FeaturesOf(backbone, images.Take(members))
            : Scaling?.Scale(images.Take(members));
        int[] rows = inputs is null ? members : [.. Enumerable.Range(0, members.Length)];
        return SgdTrainer.Train(ShapeOf(member), begin, inputs ?? images, rows, settings, random);
    }

    /// <summary>Floating-point operations of one inference by a member.</summary>
    public double OperationsPerImage(int member) =>
        Traits[member].Pretrained?.OperationsPerImage
        ?? ShapeOf(member).ForwardOperations + (Traits[member].Backbone?.OperationsPerImage ?? 0);

    /// <summary>Floating-point operations of a member's training; 0 for a pretrained model.</summary>
    public double OperationsOf(int member, SgdSettings settings) => Traits[member].Pretrained is not null
        ? 0
        : ((double)ShapeOf(member).TrainingOperations * Shards[member].Length * settings.Epochs)
            + ((Traits[member].Backbone?.OperationsPerImage ?? 0) * Shards[member].Length);

    /// <summary>Trains the current member's model for a round. A poisoning member distorts the model that it
    /// reports.</summary>
    public ImmutableArray<float> Train(
        AgentContext context, int round, int[] images, SgdSettings settings, ImmutableArray<float> begin,
        bool isHandedIn = false)
    {
        int member = context.Self.Index;
        TrainedModel model = Train(
            member, begin.AsSpan(), ImagesOf(member), images, settings, context.Stream(Streams.Training));
        if (isHandedIn)
        {
            Traits[member].Poison?.Distort(context, begin, model.Parameters);
        }

        context.Emit(new ModelTrained(
            round, images.Length, FiniteLoss(model.Loss), ModelFingerprint.Of(model.Parameters)));
        return ImmutableCollectionsMarshal.AsImmutableArray(model.Parameters);
    }

    /// <summary>Evaluates a round's aggregated model; the simulated time depends on the number of updates and the
    /// server's speed, in operations per second. The test accuracy is only reported.</summary>
    public void EvaluateRound(
        AgentContext context, int round, int updates, ImmutableArray<float> model, double speed, EarlyStopping stopping)
    {
        if (HeldOut is not null)
        {
            stopping.Validate(context, round, Evaluation.Of(Shape, model.AsSpan(), HeldOut).Accuracy);
        }

        var evaluation = Evaluation.Of(Shape, model.AsSpan(), Testing);
        context.Emit(new RoundJudged(
            round, updates, evaluation.Accuracy, FiniteLoss(evaluation.Loss), ModelFingerprint.Of(model.AsSpan())));
        double images = Testing.Count + (HeldOut?.Count ?? 0);
        double operations = (Shape.ForwardOperations * images) + (2.0 * updates * Shape.ParameterCount);
        ScheduleEvaluation(context, round, operations, speed);
    }

    /// <summary>Lets a server's work on a round take its time, at a speed in operations per second.</summary>
    public static void ScheduleEvaluation(AgentContext context, int round, double operations, double speed) =>
        context.Schedule(TimeOf(operations, speed * context.SpeedFactor), new EvaluationTimer(round));

    public ImmutableArray<float> DrawModel(AgentContext context)
    {
        float[] drawn = Perceptron.Draw(Shape, context.Stream(Streams.Model));
        context.Emit(new ModelDrawn(ModelFingerprint.Of(drawn)));
        return ImmutableCollectionsMarshal.AsImmutableArray(drawn);
    }

    /// <summary>The training images of a member, with shifted labels in a label-flipping attack.</summary>
    protected virtual LabelledImages ImagesOf(int member) => Traits[member].Poison is { LabelShift: > 0 } poison
        ? Training.WithShiftedLabels(poison.LabelShift, Shape.Classes)
        : Training;

    /// <summary>The loss for events: -1 if it is not finite.</summary>
    protected static double FiniteLoss(double loss) => double.IsFinite(loss) ? loss : -1;
}

/// <summary>The static configuration of decentralised protocols: members start from a common model and communicate with
/// neighbours.</summary>
internal record PeerPlan : ModelPlan
{
    private const int Directions = 4;

    public PeerPlan(ModelPlan common, InteractionGraph graph, SgdSettings settings)
        : base(common)
    {
        Graph = graph;
        Settings = settings;
        Training = WithFlippedLabels(common);
        Initial = ImmutableCollectionsMarshal.AsImmutableArray(
            Perceptron.Draw(Shape, new RandomStream(Seed, "collaboration", "model")));
        var signs = new RandomStream(Seed, "collaboration", "directions");
        Projections = [.. Enumerable.Range(0, Directions).Select(_ => SignsOf(Shape.ParameterCount, signs))];
    }

    public InteractionGraph Graph { get; }

    public SgdSettings Settings { get; }

    /// <summary>The common initial model. Averaging needs one: the hidden units of independently initialised models do
    /// not correspond.</summary>
    public ImmutableArray<float> Initial { get; }

    /// <summary>Random sign vectors over the parameters. Linear dynamics of the parameters hold for their projections
    /// too, so events need not contain whole models.</summary>
    public IReadOnlyList<ImmutableArray<float>> Projections { get; }

    public double[] Project(ImmutableArray<float> model) =>
        [.. Projections.Select(direction => NormalEquations.Dot(direction.AsSpan(), model.AsSpan()))];

    /// <summary>Trains from the common initial model.</summary>
    public ImmutableArray<float> Train(AgentContext context, int[] images) =>
        Train(context, 1, images, Settings, Initial);

    /// <summary>Duration of the current member's training on a number of images; draws whether it straggles.</summary>
    public SimDuration TrainingTime(AgentContext context, int images) => TimeOf(
        context,
        (double)Shape.TrainingOperations * images * Settings.Epochs
            * Traits[context.Self.Index].DrawSlowness(context));

    /// <summary>Evaluates the current member's model on the test images.</summary>
    public void Evaluate(AgentContext context, ImmutableArray<float> model, bool isFinal)
    {
        var evaluation = Evaluation.Of(Shape, model.AsSpan(), Testing);
        context.Emit(new ModelJudged(isFinal, evaluation.Accuracy, FiniteLoss(evaluation.Loss)));
    }

    protected override LabelledImages ImagesOf(int member) => Training;

    /// <summary>Flips the labels of poisoned shards in one common set: every image belongs to a single shard.</summary>
    private static LabelledImages WithFlippedLabels(ModelPlan common)
    {
        if (common.Traits.All(t => t.Poison is not { LabelShift: > 0 }))
        {
            return common.Training;
        }

        byte[] labels = common.Training.Labels.ToArray();
        for (int member = 0; member < common.Shards.Count; member++)
        {
            int shift = common.Traits[member].Poison?.LabelShift ?? 0;
            foreach (int image in common.Shards[member])
            {
                labels[image] = (byte)((labels[image] + shift) % common.Shape.Classes);
            }
        }

        return common.Training.WithLabels(labels);
    }

    private static ImmutableArray<float> SignsOf(int count, RandomStream random)
    {
        float[] signs = new float[count];
        ulong bits = 0;
        for (int i = 0; i < count; i++)
        {
            bits = i % 64 == 0 ? random.NextUInt64() : bits >> 1;
            signs[i] = (bits & 1) == 0 ? -1 : 1;
        }

        return ImmutableCollectionsMarshal.AsImmutableArray(signs);
    }
}
