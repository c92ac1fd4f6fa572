using TaskSwarm.Learning.Data;
using static System.FormattableString;

namespace TaskSwarm.Learning.Models;

/// <summary>Recognises a training that has failed, and names the likely cure.</summary>
internal static class TrainingAdvice
{
    /// <summary>Suits inputs of about 1.</summary>
    private const double UsualRate = 0.1;

    /// <summary>Standardised inputs are hardly ever larger.</summary>
    private const double LargeInput = 15;

    /// <summary>A clause if an accuracy is at most one standard error above that of the best guess.</summary>
    public static string? AsGuessing(double accuracy, LabelledImages testing)
    {
        double share = (double)testing.Labels.ToArray().CountBy(label => label).Max(c => c.Value) / testing.Count;
        return accuracy < 1 && accuracy <= share + Math.Sqrt(share * (1 - share) / testing.Count)
            ? Invariant($"{100 * accuracy:0.#} % is {(accuracy > share ? "hardly" : "no")} better than always ")
                + Invariant($"guessing the commonest class ({100 * share:0.#} %)")
            : null;
    }

    /// <summary>What to change, as a clause. Users write the prefix before <c>rate</c> and <c>epochs</c>.</summary>
    public static string Cure(LabelledImages images, double rate, bool hasDiverged, string prefix)
    {
        if (LargestInput(images) is > LargeInput and var largest)
        {
            return Invariant($"scale the inputs, which reach {largest:0}, to a mean of 0 and a deviation of 1");
        }

        if (hasDiverged || rate > 3 * UsualRate)
        {
            return Invariant($"try a lower {prefix}rate, such as {Math.Min(UsualRate, rate / 10):G2}");
        }

        if (rate <= UsualRate / 10)
        {
            return Invariant($"try a higher {prefix}rate, such as {UsualRate}");
        }

        return $"try more {prefix}epochs or wider hidden layers, and check the labels";
    }

    private static double LargestInput(LabelledImages images)
    {
        int count = Math.Min(20, images.Count);
        float[] inputs = new float[count * images.Inputs];
        images.CopyTo([.. Enumerable.Range(0, count)], inputs, new byte[count]);
        return inputs.Max(MathF.Abs);
    }
}
