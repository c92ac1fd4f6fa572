using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Learning.Fusion;
using TaskSwarm.Learning.Models;

namespace TaskSwarm.ModelCollaboration.Serving;

/// <summary>
/// A model that trains, calibrates itself on held-out images, and then answers requests: its own, if it has a front
/// end, and those awarded by other members.
/// </summary>
internal sealed class ServingMember : Agent
{
    private readonly EnsemblePlan _plan;
    private readonly int _number;
    private readonly InferenceFrontEnd _frontEnd;
    private readonly InferenceWorker _worker;

    public ServingMember(EnsemblePlan plan, IAwardRule rule, int number)
    {
        _plan = plan;
        _number = number;
        _frontEnd = new InferenceFrontEnd(plan, rule, number);
        _worker = new InferenceWorker(plan, number);
    }

    public override void OnStart(AgentContext context)
    {
        context.Schedule(_plan.LearningTime(_number), new TrainingTimer());
        foreach (AgentId front in _plan.WatchersOf(_number))
        {
            _worker.Net.Register(context, front);
        }

        _frontEnd.Open(context);
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        if (restored && !_worker.HasLearnt)
        {
            context.Schedule(_plan.LearningTime(_number), new TrainingTimer());
        }

        _worker.Resume(context);
        if (restored)
        {
            _frontEnd.Resume(context);
        }
        else
        {
            OnStart(context);
        }
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case Prediction prediction:
                context.Send(sender, new PredictionReceived(prediction.Task));
                _frontEnd.Take(sender, prediction);
                break;
            case PredictionReceived received:
                _worker.Confirm(context, received.Task);
                break;
            case FrontEndDone:
                _frontEnd.HearDone(context, sender);
                break;
            default:
                if (!_frontEnd.Net.OnMessage(context, sender, message))
                {
                    _worker.Net.OnMessage(context, sender, message);
                }

                break;
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        switch (tag)
        {
            case TrainingTimer:
                Learn(context);
                break;
            case RequestTimer next:
                _frontEnd.Come(context, next.Number);
                break;
            case PatienceTimer overdue:
                _frontEnd.OnOverdue(context, overdue);
                break;
            case InferenceTimer inferred:
                if (_worker.Conclude(context, inferred.Task) is { } own)
                {
                    _frontEnd.Take(context.Self, own);
                    _worker.Net.Complete(context, inferred.Task);
                }

                break;
            case ResendDoneTimer:
                _frontEnd.ReportIfDone(context);
                break;
            default:
                if (!_frontEnd.Net.OnTimer(context, tag))
                {
                    _worker.OnTimer(context, tag);
                }

                break;
        }
    }

    private void Learn(AgentContext context)
    {
        int classes = _plan.Shape.Classes;
        float[] parameters = _plan.Traits[_number].Pretrained is null ? Train(context) : [];
        IClassifier model = _plan.ClassifierOf(_number, parameters);
        float[] outputs = Evaluation.Outputs(model, _plan.HeldOut!);
        _worker.Learn(
            ImmutableCollectionsMarshal.AsImmutableArray(parameters),
            ConfusionTable.Of(outputs, _plan.HeldOut!.Labels, classes));
        float[] said = _worker.Said(context, Evaluation.Outputs(model, _plan.Testing));
        context.Emit(new ServerReady(
            parameters.Length == 0 ? 0 : _plan.Shards[_number].Length,
            Evaluation.Of(outputs, _plan.HeldOut!.Labels, classes).Accuracy,
            Evaluation.Of(said, _plan.Testing.Labels, classes).Accuracy,
            ModelFingerprint.Of(outputs)));
    }

    private float[] Train(AgentContext context) => _plan.Train(
        _number, Perceptron.Draw(_plan.ShapeOf(_number), context.Stream(Streams.Model)), _plan.Training,
        _plan.Shards[_number], _plan.Options.Training, context.Stream(Streams.Training)).Parameters;
}
