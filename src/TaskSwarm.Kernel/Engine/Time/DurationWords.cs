using System.ComponentModel;
using static System.FormattableString;

namespace TaskSwarm.Kernel.Time;

/// <summary>Formats durations for messages to users.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class DurationWords
{
    /// <summary>Formats a duration that is not negative: <c>20 ms</c>, <c>4.25 s</c>, <c>25 min</c>, <c>3 h 24 min</c>.
    /// Minutes are rounded up, so that a duration suggested to the user is never too short.</summary>
    public static string InWords(this SimDuration duration)
    {
        long minutes = (long)Math.Ceiling(duration.Seconds / 60);
        if (duration.Seconds is > 0 and < 1)
        {
            return Invariant($"{1000 * duration.Seconds:0.###} ms");
        }

        if (duration.Seconds < 120)
        {
            return Invariant($"{duration.Seconds:0.###} s");
        }

        if (minutes < 120)
        {
            return Invariant($"{minutes} min");
        }

        return Invariant($"{minutes / 60} h") + (minutes % 60 == 0 ? "" : Invariant($" {minutes % 60:00} min"));
    }
}
