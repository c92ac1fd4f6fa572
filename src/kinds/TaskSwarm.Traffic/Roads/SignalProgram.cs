using System.Collections.Immutable;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Traffic.Roads;

/// <summary>The fixed program of a signal that has its own: steps that it shows in turn, and nothing between them.
/// </summary>
/// <param name="steps">The steps; together they take time. Those that are not clearing are the crossing's phases.
/// </param>
[Immutable]
internal sealed class SignalProgram(IReadOnlyList<ProgramStep> steps)
{
    private readonly long _cycleMicros = steps.Sum(step => step.For.Micros);

    /// <summary>For each movement whether it has green in all steps, and so keeps it while a controller changes the
    /// phase.</summary>
    public ImmutableArray<bool> IsAlwaysGreen { get; } =
        [.. steps[0].IsGreen.Select((_, movement) => steps.All(step => step.IsGreen[movement]))];

    /// <summary>The step at the start of a second, and the last phase that has begun in its cycle; 0 if none has.
    /// </summary>
    public (ProgramStep Step, int Phase) At(int second)
    {
        long left = SimDuration.FromSeconds(second).Micros % _cycleMicros;
        for (int i = 0, phases = 0; ; i++)
        {
            phases += steps[i].IsClearing ? 0 : 1;
            left -= steps[i].For.Micros;
            if (left < 0)
            {
                return (steps[i], Math.Max(0, phases - 1));
            }
        }
    }
}

/// <summary>A step of a signal's program.</summary>
/// <param name="For">How long it is shown.</param>
/// <param name="IsGreen">For each movement of the crossing.</param>
/// <param name="IsClearing">Whether it only clears the crossing, so that no controller chooses it.</param>
internal sealed record ProgramStep(SimDuration For, ImmutableArray<bool> IsGreen, bool IsClearing);
