using TaskSwarm.Kernel.Routing;

namespace TaskSwarm.Logistics.Runs;

/// <summary>The breaks that a driver who must take all of them still takes after the last tour. No event records them.
/// </summary>
internal static class LastBreaks
{
    /// <summary>The breaks in their order, with times in microseconds.</summary>
    /// <param name="rules">The driver's rules.</param>
    /// <param name="rested">The breaks that the driver has had, one bit each.</param>
    /// <param name="back">The end of the tour.</param>
    public static IEnumerable<(int Number, long Begin, long End)> Of(DutyRules rules, ulong rested, long back)
    {
        foreach ((int number, (TimeWindow window, long length)) in (rules.Breaks ?? []).Index())
        {
            if (rules.TakesAllBreaks && (rested >> number & 1) == 0 && back <= window.Due)
            {
                long begin = Math.Max(back, window.Ready);
                back = begin + length;
                yield return (number, begin, back);
            }
        }
    }
}
