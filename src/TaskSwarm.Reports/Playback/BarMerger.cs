using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Playback;

/// <summary>Merges bars that are too short to be told apart.</summary>
internal static class BarMerger
{
    private const int FirstPixels = 16_000;

    /// <summary>At most a number of bars: adjacent ones of an agent that are shorter than a pixel become one, where a
    /// pixel is as large as necessary. The longest are kept if that is not enough. The bars come by agent and start,
    /// for a chart that shows <paramref name="length"/>.</summary>
    public static WorkBar[] Merge(WorkBar[] bars, SimTime length, int limit)
    {
        var pixel = new SimDuration(Math.Max(1, length.Micros / FirstPixels));
        for (; bars.Length > limit && pixel.Micros <= length.Micros; pixel *= 2)
        {
            bars = Merge(bars, pixel);
        }

        return bars.Length <= limit ? bars :
        [
            .. bars.OrderByDescending(b => (b.To - b.From).Micros).Take(limit)
                .OrderBy(b => b.Agent).ThenBy(b => b.From),
        ];
    }

    private static WorkBar[] Merge(WorkBar[] bars, SimDuration pixel)
    {
        var merged = new List<WorkBar>(bars.Length);
        foreach (WorkBar bar in bars)
        {
            if (merged is [.., var last] && last.Agent == bar.Agent && last.Kind == bar.Kind
                && last.To - last.From < pixel && bar.To - bar.From < pixel && bar.From - last.To < pixel)
            {
                merged[^1] = last with
                {
                    To = SimTime.Max(last.To, bar.To),
                    Task = last.Task == bar.Task ? bar.Task : -1,
                };
            }
            else
            {
                merged.Add(bar);
            }
        }

        return [.. merged];
    }
}
