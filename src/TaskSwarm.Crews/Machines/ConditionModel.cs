using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Crews;

/// <summary>
/// An entry of the section <c>condition</c>: agents that degrade with work, and are maintained by their measured
/// condition. The degradation is a stationary gamma process (van Noortwijk, Reliability Engineering and System Safety
/// 94, 2009): 0 as new, 1 when worn out. The breakdown rate rises exponentially with it, as in proportional hazards
/// models of condition-based maintenance (Banjevic et al., INFOR 39, 2001). Maintenance and repairs restore an agent
/// to new.
/// </summary>
[Section("the condition of some machines")]
internal sealed record ConditionModel(
    [Agents("the machines")] IReadOnlyList<Located<string>> On,
    [Duration(
        "mean operating time until a machine is worn out (100% degradation)", Above = "0s", Max = "3650d")]
    SimDuration Life,
    [Duration("mean operating time between failures of a new machine", Above = "0s", Max = "3650d")] SimDuration Mtbf,
    [Duration(
        "mean time to repair, exponentially distributed; each repair takes at least one heartbeat interval",
        Above = "0s", Max = "365d")]
    SimDuration Mttr,
    [Duration("duration of maintenance, which leaves the machine as new", Above = "0s", Max = "365d")]
    SimDuration Takes,
    [Field(
        "measured degradation that triggers maintenance (default: never)", Above = 0,
        Max = "1000%")]
    double? Threshold,
    [Field(
        "failure rate of a worn-out machine relative to a new one", Min = 1, Max = 1_000_000,
        Default = 20)]
    double Risk,
    [Field("standard deviation of the degradation after one life", Min = "1%", Max = "300%", Default = "30%")]
    double Spread,
    [Field("standard deviation of a measurement", Max = "100%", Default = "0%")] double Noise,
    [Duration(
        "operating time between measurements (default: after each operation)", Max = "3650d",
        Default = "0s")]
    SimDuration Every,
    [Duration("downtime per measurement", Max = "365d", Default = "0s")] SimDuration Inspection)
{
    // The breakdown rate grows exponentially with degradation; this cap keeps the drawn times above zero.
    private const double MaxDegradation = 10;

    /// <summary>Draws the degradation that the given amount of work adds.</summary>
    internal double Wear(RandomStream stream, SimDuration work)
    {
        double scale = Spread * Spread;
        return scale * Gamma(stream, work.Micros / (double)Life.Micros / scale);
    }

    /// <summary>Draws the work until the next breakdown at some degradation.</summary>
    internal SimDuration UntilBreakdown(RandomStream stream, double degradation) => SimDuration.FromSeconds(
        stream.NextExponential(Mtbf.Seconds / StableMath.Pow(Risk, Math.Min(degradation, MaxDegradation))));

    /// <summary>A gamma variate of scale 1 (Marsaglia and Tsang, ACM TOMS 26, 2000).</summary>
    private static double Gamma(RandomStream stream, double shape)
    {
        if (shape < 1)
        {
            return shape <= 0 ? 0 : Gamma(stream, shape + 1) * StableMath.Pow(1 - stream.NextDouble(), 1 / shape);
        }

        double d = shape - (1.0 / 3);
        double c = 1 / Math.Sqrt(9 * d);
        while (true)
        {
            double x = stream.NextNormal();
            double v = StableMath.Pow(1 + (c * x), 3);
            if (v > 0
                && StableMath.Log(1 - stream.NextDouble()) < (0.5 * x * x) + d - (d * v) + (d * StableMath.Log(v)))
            {
                return d * v;
            }
        }
    }
}
