using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>How much of a leg's course each slot is known to have flown, in seconds of the course.</summary>
internal sealed class CourseProgress
{
    /// <summary>A slot has fallen behind if it lags the frame by more than this, s.</summary>
    public const double Behind = 1.5;

    /// <summary>
    /// Unless every slot must fly the whole course, the frame goes back at most this far behind the most advanced slot,
    /// s. This covers the time needed to detect a silent drone.
    /// </summary>
    private const double MaxReturn = 6;

    private readonly Dictionary<int, double> _flown = [];

    private double Furthest => _flown.Values.Append(0).Max();

    public double this[int slot]
    {
        get => _flown.GetValueOrDefault(slot);
        set => _flown[slot] = value;
    }

    public void Clear() => _flown.Clear();

    /// <summary>Sets the progress of all slots to the point at which the frame resumes.</summary>
    public void Resume(int slots, double flown)
    {
        for (int slot = 0; slot < slots; slot++)
        {
            _flown[slot] = flown;
        }
    }

    /// <summary>Whether even the most advanced slot lags the frame by more than <paramref name="time"/>.</summary>
    public bool IsDeserted(double frame, SimDuration time) => frame - Furthest > time.Seconds;

    /// <summary>
    /// The second of the course at which the frame must wait for the given slots; null if they can catch up without
    /// skipping anything.
    /// </summary>
    /// <param name="slots">The slots to wait for.</param>
    /// <param name="course">The course.</param>
    /// <param name="frame">The frame's progress, in seconds of the course.</param>
    /// <param name="needsAll">Whether they have to fly all of the course, and not only to pass its waypoints.</param>
    public double? HaltFor(IEnumerable<int> slots, Course course, double frame, bool needsAll)
    {
        double last = slots.Select(slot => this[slot]).Append(frame).Min();
        if (last >= (course.EndsAtRest ? Math.Min(frame, course.Seconds) : frame) - Behind)
        {
            return null;
        }

        if (needsAll)
        {
            return Math.Max(0, last - Behind);
        }

        double from = Math.Max(last, Furthest - MaxReturn);
        return course.Lines.SkipLast(course.EndsAtRest ? 1 : 0).Select(static line => (double?)line.Ends)
            .FirstOrDefault(waypoint => from < waypoint && waypoint <= frame);
    }
}
