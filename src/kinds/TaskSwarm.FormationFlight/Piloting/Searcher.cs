using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>
/// Flies a task of a search: to the nearer end of a strip and along it, looking at what passes within half a swath, or
/// to the place of a find, where it stays for the task's duration.
/// </summary>
internal sealed class Searcher(FlightPlan plan, int number) : ITrack
{
    /// <summary>The reason for which a drone returns a task that it gets no nearer to.</summary>
    public const string Unreachable = "cannot get there";

    private const string Stream = "sensors";
    private const double MaxStallSeconds = 40;

    private readonly Progress _progress = new();

    /// <summary>The targets that it has passed on this strip.</summary>
    private readonly SortedSet<int> _passed = [];
    [Transient]
    private readonly List<int> _inSight = [];
    private TaskId? _task;
    private Vec3 _from;
    private Vec3 _to;
    private SimDuration _stay;
    private SpeedProfile _profile;
    private SimTime _began;

    public bool IsBusy => _task is not null;

    /// <summary>The targets that it has found, by number.</summary>
    public ImmutableArray<int> Found { get; private set; } = [];

    /// <summary>Null while the task goes on.</summary>
    public TaskOutcome? Outcome { get; private set; }

    /// <summary>What is left of the strip that it began last; kept where there are pads.</summary>
    public StripRest? Rest { get; private set; }

    private SearchLeg Leg => (SearchLeg)plan.LegOf(_task!.Value);

    /// <summary>The end of a task that is nearer to a position, and the other one.</summary>
    public static (Vec3 Start, Vec3 End) EndsOf(TaskSpec task, Vec3 position)
    {
        Vec3 first = task.Locations[0];
        Vec3 last = task.Locations[^1];
        return position.DistanceTo(first) <= position.DistanceTo(last) ? (first, last) : (last, first);
    }

    public Body At(double seconds)
    {
        (double distance, double speed) = _profile.At(seconds - _began.Seconds);
        Vec3 direction = (_to - _from).Normalized();
        return new Body(_from + (direction * distance), direction * speed);
    }

    public void Take(TaskSpec task, Vec3 position)
    {
        _task = task.Id;
        _stay = task.Duration;
        _began = SimTime.Never;
        Outcome = null;
        (_from, _to) = EndsOf(task, position);
        double speed = EnergyBudget.SpeedAlong(plan, (_to - _from).Normalized(), Leg.Search.Speed);
        _profile = SpeedProfile.Of(_from.DistanceTo(_to), speed, 0.4 * plan.Model.Braking);
        _passed.Clear();
        _progress.Reset();
    }

    public void Drop() => _task = null;

    public Setpoint Steer(AgentContext context, DroneBody body, Navigator navigator)
    {
        Vec3 position = body.Estimate.Position;
        bool hasBegun = _began < SimTime.Never;
        double left = position.DistanceTo(hasBegun ? _to : _from);
        bool isDue = !hasBegun || (context.Now - _began).Seconds >= _profile.Seconds + _stay.Seconds;
        if (isDue && left <= Math.Max(plan.Control.Tolerance, 2 * plan.Gps.Noise))
        {
            (_began, Outcome) = hasBegun ? (_began, new TaskOutcome(null)) : (context.Now, (TaskOutcome?)null);
            _progress.Reset();
        }
        else if (_progress.StalledFor(
            context.Now, isDue && !navigator.IsInTraffic(body) ? Math.Max(left, navigator.WayLeft(position)) : null)
            > MaxStallSeconds)
        {
            Outcome = new TaskOutcome(Unreachable);
        }

        if (hasBegun && Leg.IsStrip(_task!.Value))
        {
            Look(context, body.State.Position);
            Rest = plan.HasPads
                ? new StripRest(
                    _task.Value, position + VectorMath.NearestOnSegment(_from - position, _to - position), _to)
                : null;
        }

        return navigator.Follow(context, body, this, plan.CruiseSpeed);
    }

    /// <summary>One draw for each target and strip, so that the control period has no influence.</summary>
    private void Look(AgentContext context, Vec3 position)
    {
        SearchLeg leg = Leg;
        leg.Targets.Within(VectorMath.Horizontal(position), leg.Search.Swath / 2, _inSight);
        foreach (int target in _inSight)
        {
            if (_passed.Add(target) && !Found.Contains(target)
                && context.Stream(Stream).NextDouble() < leg.Detection[number])
            {
                Found = Found.Add(target);
                context.Emit(new TargetFound(target));
            }
        }
    }
}
