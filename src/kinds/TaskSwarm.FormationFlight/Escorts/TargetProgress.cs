using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Escorts;

/// <summary>Reads from the places of a target where it goes, and when a leg that follows it is over. It judges by
/// distances, since the velocities of sightings are noisy.</summary>
internal sealed class TargetProgress(FlightPlan plan)
{
    /// <summary>Sightings of a target at rest differ by less than this many standard deviations.</summary>
    private const double Deviations = 6;

    /// <summary>The course is measured over this many of the latest moves.</summary>
    private const int MovesInCourse = 3;

    /// <summary>A target stands only if no move has shown for this many times as long as its last one took. A slow
    /// target needs long to move further than the noise.</summary>
    public const int Patience = 3;

    /// <summary>Where the latest moves began and ended, the last one last.</summary>
    private readonly List<Vec3> _trail = [];
    private SimTime _movedAt = SimTime.Never;
    private SimDuration _moveTook;

    /// <summary>When the target was first seen in the leg, and its latest place; null until it is seen.</summary>
    private SimTime? _firstSeen;
    private (Vec3 Place, SimTime At)? _latest;

    /// <summary>The place of <c>until</c>, and how near the target's way comes to it, m.</summary>
    private (Vec3 Place, double Nearest)? _until;

    /// <summary>A target that begins at that place passes it only when it comes back.</summary>
    private bool _wasAway;
    private bool _hasPassed;

    /// <summary>The direction in which the target has moved last; null if it has not moved far yet.</summary>
    public Vec3? Course { get; private set; }

    /// <summary>Begins a leg, which <paramref name="goesOn"/> from one that has followed the same target.</summary>
    public void Begin(Escort escort, bool goesOn)
    {
        _firstSeen = goesOn ? _latest?.At : null;
        if (!goesOn)
        {
            _latest = null;
            _movedAt = SimTime.Never;
            _trail.Clear();
            _trail.Add(escort.Target is int target ? plan.Targets[target].Start : Vec3.Zero);
            Course = null;
        }

        _until = null;
        _hasPassed = false;
        if (escort is { Until: Vec3 until, Target: int index })
        {
            _until = (until, NearestApproach(plan.Targets[index].Path, until));
            _wasAway = Distance(until, _trail[^1], _trail[^1]) > _until.Value.Nearest + (2 * MoveOf(index));
        }
    }

    public void Note(int target, Vec3 place, SimTime at)
    {
        double move = MoveOf(target);
        NotePassing(_latest?.Place ?? _trail[^1], place, move);
        _firstSeen ??= at;
        _latest = (place, at);
        if (place.DistanceTo(_trail[^1]) <= move)
        {
            return;
        }

        _moveTook = at - (_movedAt < SimTime.Never ? _movedAt : _firstSeen.Value);
        _movedAt = at;
        _trail.Add(place);
        if (_trail.Count > MovesInCourse)
        {
            Vec3 way = VectorMath.Horizontal(place - _trail[0]);
            Course = way.Length > (MovesInCourse - 1) * move ? way.Normalized() : Course;
            _trail.RemoveAt(0);
        }
    }

    /// <summary>Whether a leg is over whose formation was ready at <paramref name="departure"/>.</summary>
    public bool IsOver(Escort escort, SimTime departure, SimTime now)
    {
        if (now < departure || (escort.Target is not null && _latest is null))
        {
            return false;
        }

        if (escort is { For: null, Until: null })
        {
            return _movedAt < SimTime.Never && _latest?.At - SimTime.Max(_movedAt, departure) >= escort.Stop
                && _latest?.At - _movedAt >= _moveTook * Patience;
        }

        return now - SimTime.Max(departure, _firstSeen ?? departure) >= escort.For || _hasPassed;
    }

    /// <summary>The level distance of a place from a line, m.</summary>
    private static double Distance(Vec3 place, Vec3 from, Vec3 to) =>
        VectorMath.NearestOnSegment(VectorMath.Horizontal(from - place), VectorMath.Horizontal(to - place)).Length;

    /// <summary>How near a target's way comes to a place, m. That is part of what <c>until</c> means, so that a way
    /// which winds does not pass the place from afar.</summary>
    private static double NearestApproach(TimedPath way, Vec3 place) => way.Points.Prepend(way.Points[0])
        .Zip(way.Points, (from, to) => Distance(place, from.Position, to.Position)).Min();

    /// <summary>The distance that shows a move of a target, m.</summary>
    private double MoveOf(int target) =>
        Math.Max(plan.Control.Tolerance, Deviations * (plan.Targets[target].Noise + plan.Gps.Noise));

    /// <summary>Notes whether the target has come near to the place of <c>until</c>, and comes no nearer. Between two
    /// sightings far apart, it may have left the straight line.</summary>
    private void NotePassing(Vec3 from, Vec3 to, double move)
    {
        if (_until is not var (place, nearest))
        {
            return;
        }

        Vec3 way = VectorMath.Horizontal(to - from);
        double near = nearest + move + (way.Length / 2);
        _hasPassed |= _wasAway && Distance(place, from, to) <= near
            && (place - to).Dot(way.Normalized()) <= plan.Control.Tolerance;
        _wasAway |= Distance(place, to, to) > near + move;
    }
}
