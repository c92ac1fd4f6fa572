using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>Records which part of its latest strip a drone has seen, by its own position estimate. A gap arises where
/// wind or other drones keep it too far aside or too low.</summary>
/// <remarks>A drone does notice when wind or another drone pushes it off its strip. The ground station then announces
/// the unseen part again; peers fly the whole strip again. The unseen part of a lost drone's strip is flown again too.
/// Where no drone can hold the line, the gap stays.</remarks>
internal sealed class StripLog
{
    /// <summary>A gap is flown again with this margin before and after it, m.</summary>
    private const double Margin = 2;

    private TaskId? _task;
    private Vec3 _from;
    private Vec3 _to;

    /// <summary>How far along the strip the drone has got, m.</summary>
    private double _flown;

    /// <summary>The first and last distance along the strip that the drone has missed, m.</summary>
    private double _gapFrom;
    private double _gapTo;

    public bool HasGap => _gapFrom <= _gapTo;

    /// <summary>The shortest part of the strip that contains everything still unseen; null before the first strip.
    /// </summary>
    public StripRest? Rest
    {
        get
        {
            if (_task is not TaskId task)
            {
                return null;
            }

            double length = _from.DistanceTo(_to);
            double first = Math.Max(0, Math.Min(_gapFrom - Margin, _flown));
            double last = _flown >= length && HasGap ? Math.Min(length, _gapTo + Margin) : length;
            Vec3 along = (_to - _from).Normalized();
            return new StripRest(task, _from + (along * first), _from + (along * last));
        }
    }

    /// <summary>How far aside a drone may be before its swath no longer meets that of the next strip, m.</summary>
    public static double SlackOf(SearchLeg leg, double tolerance) =>
        Math.Max(tolerance, (leg.Search.Swath - leg.Spacing) / 2);

    public void Begin(TaskId task, Vec3 from, Vec3 to)
    {
        _task = task;
        _from = from;
        _to = to;
        _flown = 0;
        _gapFrom = double.PositiveInfinity;
        _gapTo = double.NegativeInfinity;
    }

    /// <summary>Records the drone's estimated position, less the rise of its way above the straight strip.</summary>
    public void Note(SearchLeg leg, Vec3 position, double tolerance)
    {
        Vec3 along = (_to - _from).Normalized();
        double flown = Math.Clamp(along.Dot(position - _from), 0, _from.DistanceTo(_to));
        double aside = Math.Abs(VectorMath.RightOf(along).Dot(position - _from));

        // Only flying below the strip counts: a gap that high ground causes would stay in a second pass.
        double below = _from.Z + (along.Z * flown) - position.Z;
        double narrower = (leg.Search.Swath - leg.SwathAt(leg.Search.Height - below)) / 2;
        _flown = Math.Max(_flown, flown);
        if (aside + narrower > SlackOf(leg, tolerance))
        {
            _gapFrom = Math.Min(_gapFrom, flown);
            _gapTo = Math.Max(_gapTo, flown);
        }
    }

    public void End() => _flown = _from.DistanceTo(_to);
}
