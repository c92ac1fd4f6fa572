namespace TaskSwarm.Learning.Reinforcement;

/// <summary>Generalised advantage estimation (Schulman et al. 2016).</summary>
internal static class AdvantageEstimation
{
    /// <summary>Estimates how much better each action was than the policy's mean.</summary>
    /// <param name="steps">A trajectory.</param>
    /// <param name="values">The estimated value of each observation.</param>
    /// <param name="discount">How much a reward counts one decision later.</param>
    /// <param name="traceDecay">Lambda.</param>
    /// <param name="advantages">Receives the advantage of each step; 0 for those without an action.</param>
    /// <param name="returns">Receives the targets of the value network.</param>
    public static void Estimate(
        ReadOnlySpan<TrajectoryStep> steps, ReadOnlySpan<float> values, double discount, double traceDecay,
        Span<float> advantages, Span<float> returns)
    {
        double advantage = 0;
        double next = 0;
        for (int i = steps.Length - 1; i >= 0; i--)
        {
            if (steps[i].Action == TrajectoryStep.NoAction)
            {
                advantage = 0;
            }
            else
            {
                double kept = steps[i].IsLast ? 0 : discount;
                advantage = steps[i].Reward + (kept * next) - values[i] + (kept * traceDecay * advantage);
            }

            next = values[i];
            advantages[i] = (float)advantage;
            returns[i] = (float)(advantage + values[i]);
        }
    }

    /// <summary>Shifts and scales some numbers to mean 0 and standard deviation 1.</summary>
    internal static void Standardise(Span<float> numbers, List<int> members)
    {
        double sum = 0;
        double squares = 0;
        foreach (int member in members)
        {
            double number = numbers[member];
            sum += number;
            squares += number * number;
        }

        double mean = sum / members.Count;
        double deviation = Math.Sqrt(Math.Max(0, (squares / members.Count) - (mean * mean)));
        foreach (int member in members)
        {
            numbers[member] = (float)((numbers[member] - mean) / (deviation + 1e-8));
        }
    }
}
