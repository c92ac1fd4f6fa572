using System.Collections.Immutable;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Learning.Data;
using TaskSwarm.Learning.Models;

namespace TaskSwarm.ModelCollaboration.Fusion;

/// <summary>
/// A model with its own shape and images, which continues training on request and predicts the held-out and test
/// images. A pretrained ONNX model only predicts.
/// </summary>
internal sealed class FusionMember(ModelPlan plan, FusionSection options, int number) : Agent
{
    private readonly HeartbeatSender _heartbeats = new(options.Round.Heartbeat);
    private ImmutableArray<float> _model = [];
    private ImmutableArray<float> _heldOut = [];
    private ImmutableArray<float> _testing = [];
    private int _round;

    private MemberGroup Traits => plan.Traits[number];

    public override void OnStart(AgentContext context)
    {
        if (Traits.Pretrained is null)
        {
            _model = ImmutableCollectionsMarshal.AsImmutableArray(
                Perceptron.Draw(plan.ShapeOf(number), context.Stream(Streams.Model)));
        }

        _heartbeats.Begin(context);
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        _heartbeats.ReportRestart(context, plan.Server);
        if (!restored)
        {
            OnStart(context);
            return;
        }

        // Pending predictions are lost with their timer.
        _heldOut = _testing = [];
        _heartbeats.Begin(context);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is PredictionRequest request && request.Round > _round)
        {
            _round = request.Round;
            Answer(context);
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is TrainingTimer training && training.Round == _round && !_testing.IsEmpty)
        {
            context.Send(plan.Server, new Predictions(_round, _heldOut, _testing));
            _heldOut = _testing = [];
        }

        _heartbeats.OnTimer(context, tag, plan.Server);
    }

    private void Answer(AgentContext context)
    {
        (bool dropsOut, double slowness) = Traits.DrawTroubles(context);
        if (dropsOut)
        {
            _heldOut = _testing = [];
            context.Emit(new MemberDroppedOut(_round));
            return;
        }

        if (Traits.Pretrained is null)
        {
            _model = plan.Train(context, _round, plan.Shards[number], options.Training, _model);
        }

        IClassifier model = plan.ClassifierOf(number, ImmutableCollectionsMarshal.AsArray(_model)!);
        _heldOut = Predict(context, model, plan.HeldOut!);
        _testing = Predict(context, model, plan.Testing);
        double operations = plan.OperationsOf(number, options.Training)
            + (model.OperationsPerImage * (plan.HeldOut!.Count + plan.Testing.Count));
        context.Schedule(plan.TimeOf(context, operations * slowness), new TrainingTimer(_round));
    }

    private ImmutableArray<float> Predict(AgentContext context, IClassifier model, LabelledImages images)
    {
        float[] outputs = Evaluation.Outputs(model, images);
        if (Traits.Poison is { Noise: > 0 } poison)
        {
            poison.Blur(context, outputs, model.Classes);
        }

        return ImmutableCollectionsMarshal.AsImmutableArray(outputs);
    }
}

/// <summary>The combiner requests further training and predictions.</summary>
internal sealed record PredictionRequest(int Round) : IMessage
{
    public int SizeBytes => 48;
}

/// <summary>A member's predictions for the held-out and test images: the class probabilities, image by image.</summary>
internal sealed record Predictions(int Round, ImmutableArray<float> HeldOut, ImmutableArray<float> Testing)
    : IDataMessage
{
    string? IDataMessage.Content => "predictions";

    public int SizeBytes => 64 + (sizeof(float) * (HeldOut.Length + Testing.Length));
}
