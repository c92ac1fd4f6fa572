using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Surveys;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>Flies a task of a search: to the start of a strip and along it, or to a found target, where the drone stays
/// for the task's duration. If the drone has left a gap in a strip, it gives the strip back, so that the gap is
/// announced again.</summary>
internal sealed class Searcher(FlightPlan plan) : IModePilot, IMovingTarget
{
    /// <summary>The drone returns a task after this long without progress, s.</summary>
    public const double MaxStallSeconds = 40;

    /// <summary>Replaces <see cref="MaxStallSeconds"/> at a slot, a point or a found target while a drone whose
    /// computer is down is near. That drone may hover there until its battery is empty.</summary>
    public const double MaxBlockedSeconds = 120;

    /// <summary>How often a drone returns the same strip for a gap. Where no drone can hold the line, the gap stays.
    /// </summary>
    private const int MaxReturns = 2;

    private readonly Progress _progress = new(plan.Scale);

    private readonly StripLog _log = new();

    /// <summary>The strips that the drone has returned for a gap, with one entry for each return.</summary>
    private readonly List<TaskId> _returned = [];
    private TaskId? _task;
    private Vec3 _from;
    private Vec3 _to;
    private SimDuration _stay;
    private SpeedProfile _profile;

    /// <summary>Where the way over the ground bends: how far along the strip, and how far above it, m.</summary>
    private (double Along, double Rise)[] _bends = [];
    private SimTime _began;

    /// <summary>The index of the strip that the drone has taken last; -1 before the first.</summary>
    private int _lastStrip = -1;

    public bool IsBusy => _task is not null;

    /// <summary>How the task has ended; null while it goes on.</summary>
    public TaskOutcome? Outcome { get; private set; }

    /// <inheritdoc cref="StripLog.Rest"/>
    public StripRest? Rest => _log.Rest;

    /// <summary>A height that replaces that of every task, m, for a peer that has lost contact; else null.</summary>
    public double? OwnHeight { get; set; }

    /// <summary>The station's latest advice on the next strip; only in missions with battery pads.</summary>
    public StripAdvice? Advice { get; set; }

    bool IMovingTarget.MayBeContested => true;

    private Vec3 Lift => VectorMath.Up * (OwnHeight - _from.Z ?? 0);

    private SearchLeg Leg => (SearchLeg)plan.LegOf(_task!.Value);

    private bool IsOnStrip => Leg.IsStrip(_task!.Value);

    /// <summary>A task's two ends, the one nearer to a position first.</summary>
    public static (Vec3 Start, Vec3 End) EndsOf(TaskSpec task, Vec3 position)
    {
        Vec3 first = task.Locations[0];
        Vec3 last = task.Locations[^1];
        return position.DistanceTo(first) <= position.DistanceTo(last) ? (first, last) : (last, first);
    }

    public static SpeedProfile ProfileOf(FlightPlan plan, SearchSection search, Strip strip) => SpeedProfile.Of(
        strip.Length, EnergyBudget.SpeedAlong(plan, strip.Direction, search.Speed), 0.4 * plan.Model.Braking);

    /// <summary>In a search that follows the ground, the drone chooses its own way to a strip.</summary>
    Vec3? IMovingTarget.PlannedAt(double seconds) =>
        plan.HeightOverGround > 0 && _began == SimTime.Never ? null : At(seconds).Position;

    public Body At(double seconds)
    {
        (double distance, double speed) = _profile.At(seconds - _began.Seconds);
        Vec3 direction = (_to - _from).Normalized();
        (double rise, double slope) = RiseAt(distance);
        return new Body(
            _from + Lift + (direction * distance) + (VectorMath.Up * rise),
            (direction + (VectorMath.Up * slope)) * speed);
    }

    public void Take(TaskSpec task, Vec3 position)
    {
        _task = task.Id;
        _stay = task.Duration;
        _began = SimTime.Never;
        Outcome = null;
        Vec3 entry = IsOnRoute(task) ? task.Locations[0] : position;
        Vec3 start = Advice?.Task == task.Id ? Advice.Start : entry;
        (_from, _to) = EndsOf(task, start);
        Advice = null;
        _lastStrip = IsOnStrip ? Leg.IndexOf(task.Id) : _lastStrip;
        _profile = ProfileOf(plan, Leg.Search, new Strip(_from, _to));
        _bends = [];
        if (IsOnStrip && Leg.Heights.FollowsGround && _from != _to)
        {
            FollowGround();
        }

        _progress.Reset();
    }

    /// <summary>Whether the drone is still so far from the start of its strip that it need not be at the search height
    /// yet.</summary>
    public bool IsFarFromStrip(DroneBody body)
    {
        const double ApproachSeconds = 3;
        return IsBusy && IsOnStrip && _began == SimTime.Never
            && VectorMath.Horizontal(_from - body.Estimate.Position).Length > ApproachSeconds * plan.CruiseSpeed;
    }

    public void Drop() => _task = null;

    public Vec3? GoalAt(double seconds, DroneBody body) => At(seconds).Position;

    public Setpoint? Steer(AgentContext context, DroneBody body, Navigator navigator)
    {
        double flown = _profile.At(context.Now.Seconds - _began.Seconds).Distance;
        Vec3 position = body.Estimate.Position - Lift - (VectorMath.Up * RiseAt(flown).Rise);
        bool hasBegun = _began < SimTime.Never;
        double left = position.DistanceTo(hasBegun ? _to : _from);
        bool isDue = !hasBegun || (context.Now - _began).Seconds >= _profile.Seconds + _stay.Seconds;

        // A nearby drone whose computer is down may restart and leave, so allow more time.
        bool isBlocked = body.Around.Drones.Exists(static other => other.IsDown);
        bool waits = !isDue || navigator.IsInTraffic(body) || (isBlocked && IsOnStrip);
        if (isDue && left <= ArrivalRadius(hasBegun))
        {
            Arrive(context.Now, hasBegun);
        }
        else if (_progress.StalledFor(context.Now, waits ? null : Math.Max(left, navigator.WayLeft(position)))
            > (isBlocked ? MaxBlockedSeconds : MaxStallSeconds))
        {
            Outcome = new TaskOutcome(new FlightReason.Unreachable());
        }
        else if (hasBegun && IsOnStrip)
        {
            _log.Note(Leg, position, plan.Control.Tolerance);
        }

        // A lost peer climbs first: it must reach its own height in time, however far its goal is.
        return OwnHeight - body.Estimate.Position.Z > plan.Control.Separation && body.Missing.Space.HasBoundaries
            ? new Setpoint(VectorMath.Up * Lander.ClimbSpeed)
            : navigator.Follow(context, body, this, plan.CruiseSpeed);
    }

    /// <summary>Raises the strip over the ground, and slows it down for its steepest part.</summary>
    private void FollowGround()
    {
        IReadOnlyList<Strip> lines = Leg.Heights.LinesOf(new Strip(_from, _to));
        _from = lines[0].From;
        _to = lines[^1].To;
        var strip = new Strip(_from, _to);
        double level = VectorMath.Horizontal(_to - _from).Length;
        double ShareOf(Vec3 from, Vec3 to) => VectorMath.Horizontal(to - from).Length / level;
        (double, double) BendAt(Vec3 corner) => (
            ShareOf(_from, corner) * strip.Length, corner.Z - _from.Z - (ShareOf(_from, corner) * (_to.Z - _from.Z)));
        _bends = [(0, 0), .. lines.Select(line => BendAt(line.To))];
        double speed = lines.Min(line => EnergyBudget.SpeedAlong(plan, line.Direction, Leg.Search.Speed)
            * ShareOf(line.From, line.To) * strip.Length / line.Length);
        _profile = SpeedProfile.Of(strip.Length, speed, _profile.Acceleration);
    }

    /// <summary>How far the way lies above the straight strip after some metres, m, and the slope of that.</summary>
    private (double Rise, double Slope) RiseAt(double metres)
    {
        if (_bends is [])
        {
            return default;
        }

        int before = Math.Min(_bends.Length - 2, Sorted.LastUpTo(_bends, metres, static bend => bend.Along));
        (double along, double rise) = _bends[before];
        double slope = (_bends[before + 1].Rise - rise) / (_bends[before + 1].Along - along);
        return (rise + (slope * (metres - along)), slope);
    }

    /// <summary>Whether a strip is flown in its planned direction, and not from its nearer end.</summary>
    private bool IsOnRoute(TaskSpec task)
    {
        int strip = Leg.IndexOf(task.Id);
        return IsOnStrip && Leg.HasRoutes && _lastStrip == (Leg.Survey.Continues(strip) ? strip - 1 : -1);
    }

    /// <summary>The distance from an end of the task within which the drone has arrived, m. It is tighter at the start
    /// of a strip, which must not begin with a gap.</summary>
    private double ArrivalRadius(bool hasBegun)
    {
        double tolerance = plan.Control.Tolerance;
        double usual = Math.Max(tolerance, 2 * plan.Gps.Noise);
        if (hasBegun || !IsOnStrip)
        {
            return usual;
        }

        double narrowing = Leg.Search.Swath / 2 / Leg.Search.Height;
        double exact = StripLog.SlackOf(Leg, tolerance) / StableMath.Hypot(1, narrowing);
        return Math.Min(usual, Math.Max(exact, plan.Gps.Noise / 2));
    }

    private void Arrive(SimTime now, bool hasBegun)
    {
        TaskId task = _task!.Value;
        _progress.Reset();
        if (!hasBegun)
        {
            _began = now;
            if (IsOnStrip)
            {
                _log.Begin(task, _from, _to);
            }
        }
        else if (IsOnStrip && _log.HasGap && _returned.Count(earlier => earlier == task) < MaxReturns)
        {
            _log.End();
            _returned.Add(task);
            Outcome = new TaskOutcome(new FlightReason.LeftGap());
        }
        else
        {
            Outcome = new TaskOutcome(null);
        }
    }
}
