using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>Finds when a formation passed the waypoints of its leg, from the recorded places of its slots. The times of
/// the course do not tell, since a formation may halt on the way.</summary>
internal sealed class WaypointPassages(FormationLeg leg)
{
    /// <summary>Recorded places are rounded by less than this, m.</summary>
    private const double Rounding = 0.01;

    /// <summary>A slot that is this near to the straight line between two waypoints is on its way between them, m.
    /// </summary>
    private const double OnLine = 2;

    private readonly Reference[] _frames = [.. FramesAtWaypoints(leg)];
    private readonly List<double> _times = [];

    /// <summary>When the waypoints were passed so far, in seconds of the run.</summary>
    public IReadOnlyList<double> Times => _times;

    /// <summary>Reads how a slot has moved from one sample to the next.</summary>
    public void Follow(int slot, (double Seconds, Vec3 At) from, (double Seconds, Vec3 At) to)
    {
        Vec3 step = to.At - from.At;
        while (_times.Count < _frames.Length)
        {
            // A slot that turned back at the waypoint is up to two steps away when it is first seen to leave.
            Vec3 waypoint = PlaceOf(_times.Count, slot);
            Vec3 left = waypoint - to.At;
            if (left.Length > Rounding && (left.Dot(step) > 0 || left.Length > 2 * step.Length))
            {
                return;
            }

            _times.Add(from.Seconds + ((to.Seconds - from.Seconds) * ShareOf(from.At, to.At, waypoint)));
        }
    }

    /// <summary>Reads the first sample of a slot's new holder. The formation may have passed waypoints while no drone
    /// had a slot.</summary>
    public void Resume(int slot, double seconds, Vec3 at)
    {
        for (int next = _times.Count; next > 0 && next < _frames.Length; next++)
        {
            Vec3 from = PlaceOf(next - 1, slot);
            Vec3 to = PlaceOf(next, slot);
            if (at.DistanceTo(from + ((to - from) * ShareOf(from, to, at))) <= OnLine)
            {
                _times.AddRange(Enumerable.Repeat(seconds, next - _times.Count));
                return;
            }
        }
    }

    /// <summary>Reads the last sample of a slot's holder. The leg may have ended before the next sample, within
    /// <paramref name="reach"/> metres.</summary>
    public void Finish(int slot, double seconds, Vec3 at, double reach)
    {
        int left = _frames.Length - _times.Count;
        if (Enumerable.Range(_times.Count, left).All(waypoint => PlaceOf(waypoint, slot).DistanceTo(at) <= reach))
        {
            _times.AddRange(Enumerable.Repeat(seconds, left));
        }
    }

    /// <summary>How far along a line the point nearest to a place lies, from 0 to 1.</summary>
    private static double ShareOf(Vec3 from, Vec3 to, Vec3 place) =>
        from == to ? 0 : Math.Clamp((place - from).Dot(to - from) / (to - from).LengthSquared, 0, 1);

    /// <summary>The course has further corners where it takes off or makes a detour.</summary>
    private static IEnumerable<Reference> FramesAtWaypoints(FormationLeg leg)
    {
        Course course = leg.Course;
        (double Seconds, Vec3 At)[] corners =
            [.. course.Lines.Select(line => (line.Begins, line.From)), (course.Seconds, course.End.Origin)];
        int corner = 0;
        foreach (Vec3 waypoint in leg.Route.Waypoints)
        {
            int found = Array.FindIndex(corners, corner, other => other.At.DistanceTo(waypoint) <= Rounding);
            corner = found >= 0
                ? found
                : Enumerable.Range(corner, corners.Length - corner).MinBy(i => corners[i].At.DistanceTo(waypoint));
            yield return course.At(corner == 0 ? 0 : corners[corner].Seconds);
        }
    }

    private Vec3 PlaceOf(int waypoint, int slot) => _frames[waypoint].Place(leg.Shape.With(leg.Slots).Offsets[slot]);
}
