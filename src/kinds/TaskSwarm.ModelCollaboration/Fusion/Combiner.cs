using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Learning.Data;
using TaskSwarm.Learning.Fusion;
using TaskSwarm.Learning.Models;

namespace TaskSwarm.ModelCollaboration.Fusion;

/// <summary>
/// Requests predictions from members, fuses them by a rule fitted on held-out images, evaluates the result, lets
/// members continue training, and tries the next rule when the held-out accuracy stagnates.
/// </summary>
internal sealed class Combiner(ModelPlan plan, FusionSection options, SimDuration deadline) : Agent
{
    private readonly SortedDictionary<int, Predictions> _predictions = [];
    private readonly ScatterGather _members = new(plan.Members, options.Round.Heartbeat, plan.TalkTime);
    private readonly EarlyStopping _stopping = new(options.Round.Target, options.Rounds);
    private int _round;
    private int _form;

    /// <summary>Members ignore a round whose number they know, so no number may be used twice.</summary>
    public override bool KeepsJournal => true;

    public override void OnStart(AgentContext context)
    {
        _members.Begin(context);
        BeginRound(context);
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        // Timers are lost; models still in training for the open round will arrive late.
        if (_members.IsOpen || _round == 0 || !_stopping.Finishes(context, _round))
        {
            OnStart(context);
        }
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        _members.Hear(context, sender.Index, message);
        if (message is Predictions predictions)
        {
            Take(context, sender.Index, predictions);
        }

        if (_members.TryEnd(context))
        {
            OnGathered(context);
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (_members.OnTimer(context, tag))
        {
            OnGathered(context);
        }
        else if (tag is EvaluationTimer evaluated && evaluated.Round == _round && !_stopping.Finishes(context, _round))
        {
            Advance(context);
        }
    }

    private void OnGathered(AgentContext context)
    {
        double operations = _predictions.Count == 0 ? 0 : Fuse(context);
        _predictions.Clear();
        ModelPlan.ScheduleEvaluation(context, _round, operations, options.CombinerSpeed);
    }

    private void Take(AgentContext context, int member, Predictions predictions)
    {
        bool isLate = !_members.IsOpen || predictions.Round != _round;
        if (isLate || !AreProbabilities(predictions))
        {
            context.Emit(new UpdateRefused(predictions.Round, plan.Members[member], isLate));
        }
        else
        {
            _predictions[member] = predictions;
        }

        if (!isLate)
        {
            _members.Answered(context.Now, member);
        }
    }

    private bool AreProbabilities(Predictions predictions) =>
        predictions.HeldOut.Length == plan.HeldOut!.Count * plan.Shape.Classes
        && predictions.Testing.Length == plan.Testing.Count * plan.Shape.Classes
        && Perceptron.AreFinite(predictions.HeldOut.AsSpan())
        && Perceptron.AreFinite(predictions.Testing.AsSpan());

    private void BeginRound(AgentContext context)
    {
        _round++;
        _predictions.Clear();
        int[] present = _members.Present;
        context.Emit(new RoundBegan(_round, present.Length, options.Training.Rate));
        var request = new PredictionRequest(_round);
        _members.Ask(context, present, _ => request, deadline, isDefault: options.Round.Deadline is null);
    }

    /// <summary>Fuses the received predictions, and returns the number of floating-point operations.</summary>
    private double Fuse(AgentContext context)
    {
        int classes = plan.Shape.Classes;
        FusionForm form = options.Forms[_form];
        float[][] testing = [.. _predictions.Values.Select(p => ImmutableCollectionsMarshal.AsArray(p.Testing)!)];
        float[][] heldOut = [.. _predictions.Values.Select(p => ImmutableCollectionsMarshal.AsArray(p.HeldOut)!)];
        var fused = FusedPrediction.Make(form, heldOut, plan.HeldOut!, testing, classes);
        _stopping.Validate(context, _round, fused.HeldOutAccuracy);
        double best = 0;
        foreach ((int at, int member) in _predictions.Keys.Index())
        {
            double accuracy = Evaluation.Of(testing[at], plan.Testing.Labels, classes).Accuracy;
            best = Math.Max(best, accuracy);
            context.Emit(new OpinionJudged(
                _round, plan.Members[member], accuracy, fused.Weights.Count == 0 ? -1 : fused.Weights[at]));
        }

        var evaluation = Evaluation.Of(fused.Outputs, plan.Testing.Labels, classes);
        context.Emit(new OpinionsFused(
            _round, (int)form, testing.Length, evaluation.Accuracy, evaluation.Loss, best, fused.KktResidual,
            ModelFingerprint.Of(fused.Outputs)));
        return fused.Operations;
    }

    private void Advance(AgentContext context)
    {
        if (_stopping.Stalled(_round) >= options.Patience)
        {
            if (_form + 1 == options.Forms.Count)
            {
                context.FinishRun(new CollaborationEnding.EnsembleStalled());
                return;
            }

            _form++;
            _stopping.Restart(_round);
            context.Emit(new FusionRuleChanged(_round, (int)options.Forms[_form]));
        }

        BeginRound(context);
    }
}

/// <summary>The fusion of several members' predictions by a rule fitted on held-out images.</summary>
/// <param name="Outputs">The probability of each class for each test image.</param>
/// <param name="Weights">Weight of each member, in their order; empty for rules without weights.</param>
/// <param name="KktResidual">Residual of the KKT optimality conditions; 0 if nothing is fitted.</param>
/// <param name="Operations">Approximate number of floating-point operations.</param>
internal sealed record FusedPrediction(
    float[] Outputs, IReadOnlyList<double> Weights, double KktResidual, double Operations)
{
    private const int StackingSteps = 500;

    /// <summary>The share of the held-out images that the rule classifies correctly.</summary>
    public double HeldOutAccuracy { get; private init; }

    /// <summary>Fits a rule on the held-out images, and fuses the members' predictions for the test images.</summary>
    public static FusedPrediction Make(
        FusionForm form, IReadOnlyList<float[]> heldOut, LabelledImages images, IReadOnlyList<float[]> testing,
        int classes)
    {
        IFusionRule rule = form switch
        {
            FusionForm.LeastSquares => LeastSquaresFusion.Fit(heldOut, images.Labels, classes),
            FusionForm.Stacking => Stacking.Fit(heldOut, images.Labels, classes, StackingSteps),
            FusionForm.ProductOfExperts => new ProductOfExperts(),
            _ => new SoftVote(),
        };
        double said = (double)testing.Count * testing[0].Length;
        double fitted = (double)heldOut.Count * heldOut[0].Length;
        float[] outputs = rule.Fuse(testing, classes);
        FusedPrediction fused = rule switch
        {
            LeastSquaresFusion { Solution: var fit } => new FusedPrediction(
                outputs, fit.Weights, fit.KktResidual, (2 * said) + (2 * fitted * heldOut.Count)),
            Stacking => new FusedPrediction(
                outputs, [], 0, (2 * classes * said) + (4 * classes * fitted * StackingSteps)),
            _ => new FusedPrediction(
                outputs, [.. Enumerable.Repeat(1.0 / testing.Count, testing.Count)], 0, 2 * said),
        };
        return fused with
        {
            HeldOutAccuracy = Evaluation.Of(rule.Fuse(heldOut, classes), images.Labels, classes).Accuracy,
        };
    }
}
