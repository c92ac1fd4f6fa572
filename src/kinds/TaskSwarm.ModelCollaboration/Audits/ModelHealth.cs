using TaskSwarm.Kernel.Events;
using TaskSwarm.Learning.Models;

namespace TaskSwarm.ModelCollaboration.Audits;

/// <summary>Reads from the losses of a training whether its weights diverge, or it learns nothing.</summary>
internal sealed class ModelHealth(ModelPlan plan, double rate)
{
    /// <summary>A training diverges if its loss is so many times that of a model that knows nothing.</summary>
    private const double Excess = 3;

    /// <summary>A loss above this share of that of a model that knows nothing shows no learning.</summary>
    private const double Untaught = 0.9;

    /// <summary>With a higher rate, such a loss only means that the training is young.</summary>
    private const double TinyRate = 0.001;

    private long _trainings;
    private long _diverged;
    private long _untaught;

    /// <summary>Whether a model had numbers that are not finite.</summary>
    public bool HasOverflowed { get; private set; }

    public void OnEvent(in EventRecord record)
    {
        if (record.Event is ModelTrained trained)
        {
            _trainings++;
            _untaught += trained.Loss > Untaught * StableMath.Log(plan.Shape.Classes) ? 1 : 0;
            _diverged += trained.Loss > Excess * StableMath.Log(plan.Shape.Classes) ? 1 : 0;
        }

        HasOverflowed |= record.Event is ModelTrained { Loss: < 0 } or RoundJudged { Loss: < 0 }
            or ModelJudged { Loss: < 0 } or UpdateRefused { IsLate: false };
    }

    /// <summary>What is wrong and its likely cure; null if nothing is. Accuracy is null without a result.</summary>
    public string? Judge(double? accuracy)
    {
        string? guessing = accuracy is double reached ? TrainingAdvice.AsGuessing(reached, plan.Testing) : null;

        // Units that were thrown far out never fire again, so later losses may look harmless.
        bool hasDiverged = HasOverflowed || _diverged > (guessing is null ? _trainings / 2 : 0);
        return (hasDiverged, guessing) switch
        {
            // Random weights may be right more often than a guess.
            (false, null) when accuracy is not null && rate <= TinyRate && _untaught > 0 && _untaught == _trainings =>
                $"Next to nothing was learnt, as the loss is still that of an untrained model: {Cure(hasDiverged)}.",
            (false, null) => null,
            (false, _) => $"An accuracy of {guessing}: {Cure(hasDiverged)}.",
            (true, null) => $"Weights diverged: {Cure(hasDiverged)}.",
            _ => $"Weights diverged, and an accuracy of {guessing}: {Cure(hasDiverged)}.",
        };
    }

    private string Cure(bool hasDiverged)
    {
        if (plan.Traits.Any(traits => traits.Poison is not null))
        {
            return "poison is the likely cause; try aggregation: median in federated averaging, or trim in consensus";
        }

        if (plan.Traits.All(traits => traits.Pretrained is not null))
        {
            return "check that onnx.white, mean and deviation scale the inputs as in the models' training";
        }

        return TrainingAdvice.Cure(plan.Scaling?.Scaled ?? plan.Training, rate, hasDiverged, "collaboration.");
    }
}
