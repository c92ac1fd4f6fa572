using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>How much of a leg's course each slot is known to have flown, in seconds of the course.</summary>
internal sealed class CourseProgress
{
    /// <summary>A slot has fallen behind if it has not been on course for so long, s.</summary>
    private const double Behind = 1.5;

    /// <summary>Unless each slot has ground to see, the frame goes back by at most this from where some drone has got,
    /// s. It covers the time in which a silence is noticed.</summary>
    private const double MaxReturn = 6;

    private readonly Dictionary<int, double> _flown = [];

    private double Furthest => _flown.Values.Append(0).Max();

    public double this[int slot]
    {
        get => _flown.GetValueOrDefault(slot);
        set => _flown[slot] = value;
    }

    public void Clear() => _flown.Clear();

    /// <summary>Takes all slots to be where the frame sets off again.</summary>
    public void Resume(int slots, double flown)
    {
        for (int slot = 0; slot < slots; slot++)
        {
            _flown[slot] = flown;
        }
    }

    /// <summary>Whether no drone has been on the course for some time.</summary>
    public bool IsDeserted(double frame, SimDuration time) => frame - Furthest > time.Seconds;

    /// <summary>Where the frame has to wait for some slots; null if they can catch up without missing anything.
    /// </summary>
    /// <param name="slots">The slots.</param>
    /// <param name="course">The course.</param>
    /// <param name="frame">How far the frame has got.</param>
    /// <param name="needsAll">Whether they have to fly all of the course, and not only to pass its waypoints.</param>
    public double? HaltFor(IEnumerable<int> slots, Course course, double frame, bool needsAll)
    {
        double last = slots.Select(slot => this[slot]).Append(frame).Min();
        if (last >= Math.Min(frame, course.Seconds) - Behind)
        {
            return null;
        }

        if (needsAll)
        {
            return Math.Max(0, last - Behind);
        }

        double from = Math.Max(last, Furthest - MaxReturn);
        return course.Lines.SkipLast(1).Select(static line => (double?)(line.Begins + line.Profile.Seconds))
            .FirstOrDefault(waypoint => from < waypoint && waypoint <= frame);
    }
}
