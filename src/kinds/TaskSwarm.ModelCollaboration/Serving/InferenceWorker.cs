using System.Collections.Immutable;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Learning.Fusion;
using TaskSwarm.Learning.Models;

namespace TaskSwarm.ModelCollaboration.Serving;

/// <summary>The predicting side of a member: bids, queues requests, runs its model and returns the
/// prediction.</summary>
/// <remarks>A member estimates its error from its confusion matrix. For another member's case, it adds one standard
/// error, because the best of many estimates tends to be too good. The wait in its queue counts twice, because a case
/// also delays those behind it. The caller corrects the bids for awards that were made since its call, so that not all
/// cases go to one member.</remarks>
internal sealed class InferenceWorker : IParticipantHost
{
    private readonly EnsemblePlan _plan;
    private readonly int _self;
    private readonly List<int> _queue = [];
    private readonly ConfirmedSender<int> _predictions = new();
    private ImmutableArray<float> _model = [];
    private ConfusionTable? _table;
    private SimTime _freeAt;
    private int _current = -1;

    // The member keeps the current award without answering, until the front end's timeout or another award.
    private bool _hasDroppedOut;

    public InferenceWorker(EnsemblePlan plan, int self)
    {
        _plan = plan;
        _self = self;
        Net = new ContractNetParticipant(plan.Net, this);
    }

    public ContractNetParticipant Net { get; }

    public bool HasLearnt => _table is not null;

    private MemberGroup Traits => _plan.Traits[_self];

    public void Learn(ImmutableArray<float> model, ConfusionTable table)
    {
        _model = model;
        _table = table;
    }

    /// <summary>Restores the timers after a restart of the agent.</summary>
    public void Resume(AgentContext context)
    {
        Net.OnRestart(context);
        if (_current >= 0)
        {
            Infer(context);
        }
        else
        {
            BeginNext(context);
        }

        _predictions.OnRestart(context);
    }

    /// <summary>Handles a timer if it belongs to the member's awards, or repeats a prediction.</summary>
    public void OnTimer(AgentContext context, IMessage tag)
    {
        Net.OnTimer(context, tag);
        _predictions.OnTimer(context, tag);
    }

    public BidDecision Evaluate(AgentContext context, CallForProposals call)
    {
        if (_table is null)
        {
            return BidDecision.Refuse(new InferenceReason.Learning());
        }

        if (_queue.Count >= _plan.Options.Queue)
        {
            return BidDecision.Refuse(
                new InferenceReason.QueueFull(),
                new UnmetConstraint(Obstacle.Room, new InferenceReason.HasFullQueue()));
        }

        if (call.Terms is not ClassPosterior posterior)
        {
            return BidDecision.Refuse(new InferenceReason.NoCase());
        }

        bool isOwn = call.Conversation.Initiator == context.Self;
        SimDuration service = ServiceTime(context, 1);
        var start = SimTime.Max(_freeAt, context.Now);
        // The image and the answer take as long as the call did.
        SimDuration way = context.Now - SimTime.Min(context.Now, call.ReplyBy - _plan.Net.ReplyWithin);
        SimTime end = start + service + (isOwn ? SimDuration.Zero : (way * 2) + _plan.TransferTime);
        if (end > call.Task.Deadline)
        {
            return BidDecision.Refuse(
                new InferenceReason.TooLate(), new UnmetConstraint(Obstacle.Time, new InferenceReason.AnswersAt(end)));
        }

        BidWeights weights = _plan.Options.Weights;
        double energy = (Traits.Power * service.Seconds) + (isOwn ? 0 : _plan.SendingEnergy);
        double wrong = 1 - _table.ExpectedAccuracy(posterior.Probabilities.AsSpan());

        // The best of many estimates flatters its model, so a case leaves its member only for more than their error.
        wrong += isOwn ? 0 : Math.Sqrt(Math.Max(0, wrong * (1 - wrong)) / _plan.HeldOut!.Count);
        double cost = (_plan.CostOfWaiting * (start - context.Now).Seconds) + (weights.Latency * (end - start).Seconds)
            + (weights.Energy * energy) + (weights.Price * Traits.Price) + (weights.Accuracy * wrong);
        return BidDecision.Propose(cost, new BidTerms { Start = start, End = end, Backlog = start - context.Now });
    }

    public bool OnAwarded(AgentContext context, HeldTask held)
    {
        if (_table is null)
        {
            return false;
        }

        if (held.Task.Id.Number == _current)
        {
            // It was too slow under an earlier award, and still works on the task.
            _hasDroppedOut = false;
            Net.Start(context, held.Task.Id);
            return true;
        }

        _queue.Add(held.Task.Id.Number);
        _freeAt = SimTime.Max(_freeAt, context.Now) + ServiceTime(context, 1);
        BeginNext(context);
        return true;
    }

    public void OnAwardedAgain(AgentContext context, HeldTask held) =>
        _hasDroppedOut &= held.Task.Id.Number != _current;

    public bool OnCancelled(AgentContext context, HeldTask held, Reason reason)
    {
        int task = held.Task.Id.Number;
        if (_queue.Remove(task))
        {
            _freeAt -= ServiceTime(context, 1);
        }

        _predictions.Confirm(task);
        return true;
    }

    /// <summary>Completes a prediction after its service time.</summary>
    /// <returns>The prediction if the task belongs to the agent's own front end; others are sent.</returns>
    public Prediction? Conclude(AgentContext context, TaskId task)
    {
        if (_current != task.Number)
        {
            return null;
        }

        _current = -1;
        Prediction? own = null;
        if (!_hasDroppedOut && Net.Find(task) is { Terms: InferenceInput input } held)
        {
            Prediction prediction = Predict(context, held, input.Image);
            if (held.Conversation.Initiator == context.Self)
            {
                own = prediction;
            }
            else
            {
                _predictions.Send(
                    context, task.Number, held.Conversation.Initiator, prediction, _plan.Net.ReplyWithin);
            }
        }

        BeginNext(context);
        return own;
    }

    /// <summary>Completes the task of a prediction that the front end has confirmed.</summary>
    public void Confirm(AgentContext context, TaskId task)
    {
        if (_predictions.Confirm(task.Number) && Net.Find(task) is not null)
        {
            Net.Complete(context, task);
        }
    }

    /// <summary>The reported probability of each class, image by image: a poisoning member shifts the classes or adds
    /// noise.</summary>
    public float[] Said(AgentContext context, float[] outputs)
    {
        if (Traits.Poison is not { } poison)
        {
            return outputs;
        }

        int classes = _plan.Shape.Classes;
        float[] blurred = [.. outputs];
        poison.Blur(context, blurred, classes);
        float[] said = new float[blurred.Length];
        for (int i = 0; i < said.Length; i++)
        {
            int c = i % classes;
            said[i - c + ((c + poison.LabelShift) % classes)] = blurred[i];
        }

        return said;
    }

    private SimDuration ServiceTime(AgentContext context, double slowness) =>
        _plan.TimeOf(context, _plan.OperationsPerImage(_self) * slowness);

    private void BeginNext(AgentContext context)
    {
        if (_current < 0 && _queue.Count > 0)
        {
            _current = _queue[0];
            _hasDroppedOut = false;
            _queue.RemoveAt(0);
            Net.Start(context, new TaskId(_current));
            Infer(context);
        }
    }

    private void Infer(AgentContext context)
    {
        (bool dropsOut, double slowness) = Traits.DrawTroubles(context);
        _hasDroppedOut |= dropsOut;
        context.Schedule(ServiceTime(context, slowness), new InferenceTimer(new TaskId(_current)));
    }

    private Prediction Predict(AgentContext context, HeldTask held, int image)
    {
        IClassifier model = _plan.ClassifierOf(_self, ImmutableCollectionsMarshal.AsArray(_model)!);
        float[] output = Said(context, Evaluation.Outputs(model, _plan.Testing.Take([image])));
        double energy = Traits.Power * ServiceTime(context, 1).Seconds;
        context.Emit(new OpinionGiven(held.Task.Id, Evaluation.IndexOfHighest(output), energy));
        return new Prediction(held.Task.Id, held.Attempt, [.. _table!.LikelihoodOf(output)], energy);
    }
}
