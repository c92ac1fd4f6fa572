using TaskSwarm.FormationFlight.Agents;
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

    /// <summary>The target's first place in the leg, and its latest; null until it is seen.</summary>
    private (Vec3 Place, SimTime At)? _first, _latest;

    /// <summary>The direction in which the target has moved last; null if it has not moved far yet.</summary>
    public Vec3? Course { get; private set; }

    /// <summary>Begins a leg, which <paramref name="goesOn"/> from one that has followed the same target.</summary>
    public void Begin(Escort escort, bool goesOn)
    {
        _first = goesOn ? _latest : null;
        if (!goesOn)
        {
            _latest = null;
            _movedAt = SimTime.Never;
            _trail.Clear();
            _trail.Add(escort.Target is int target ? plan.Targets[target].Start : Vec3.Zero);
            Course = null;
        }
    }

    public void Note(int target, Vec3 place, SimTime at)
    {
        _first ??= (place, at);
        _latest = (place, at);
        double move = Math.Max(plan.Control.Tolerance, Deviations * (plan.Targets[target].Noise + plan.Gps.Noise));
        if (place.DistanceTo(_trail[^1]) <= move)
        {
            return;
        }

        _moveTook = at - (_movedAt < SimTime.Never ? _movedAt : _first.Value.At);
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

        return now - SimTime.Max(departure, _first?.At ?? departure) >= escort.For
            || (escort.Until is Vec3 until && HasPassed(until));
    }

    /// <summary>Whether the target is at a place or beyond, as seen from where it was when the leg began.</summary>
    private bool HasPassed(Vec3 place) => (_first, _latest) is (var (from, _), var (at, _))
        && (at - place).Dot(VectorMath.Horizontal(place - from).Normalized()) >= -plan.Control.Tolerance;
}
