using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>
/// Flies to a point and stays there. The stay counts only in ticks in which the drone's estimated position is within
/// the tolerance, so it pauses while the drone is pushed away, is down, or flies in another mode. In a team, the stay
/// begins when the station says that all members are there, and begins anew if the station stops saying so. It ends
/// for all members at once, when each has stayed long enough.
/// </summary>
internal sealed class VisitPilot(FlightPlan plan) : IModePilot, IMovingTarget
{
    private readonly Progress _progress = new(plan.Scale);
    private readonly NearPoints _near = new(plan);
    private TaskId? _last;
    private Vec3 _aim;

    /// <summary>How long the drone has stayed at the point; null before it arrives.</summary>
    private SimDuration? _stayed;

    /// <summary>The station's latest word on the team of the point, and when it came; null for none.</summary>
    private (bool IsDone, SimTime At)? _team;

    /// <summary>The point that it flies to or stays at; null for none.</summary>
    public TaskId? Goal { get; private set; }

    /// <summary>The current point, or else the previous one.</summary>
    public TaskId? LastGoal => _last;

    public bool HasArrived => Goal is not null && _stayed is not null;

    /// <summary>How the visit ended; null while it continues.</summary>
    public TaskOutcome? Outcome { get; private set; }

    /// <summary>What is left of the stay.</summary>
    public SimDuration StayLeft =>
        _stayed > Point.Stay ? SimDuration.Zero : Point.Stay - (_stayed ?? SimDuration.Zero);

    /// <summary>The current point as given in status reports; null without one.</summary>
    public StripRest? Rest => Goal is TaskId goal ? new StripRest(goal, _aim, _aim, HasStayed) : null;

    /// <summary>Whether it is at its place in a team that is not complete.</summary>
    public bool AwaitsTeam { get; private set; }

    bool IMovingTarget.MayBeContested => _stayed is null;

    private bool HasStayed => _stayed >= Point.Stay;

    private VisitPoint Point => plan.PointOf(_last!.Value)!;

    /// <summary>The estimated distance within which a drone counts as at its point, m.</summary>
    public static double ReachIn(FlightPlan plan) => Math.Max(plan.Control.Tolerance, 2 * plan.Gps.Noise);

    /// <summary>How long a report from a team, or the station's answer, counts without a newer one.</summary>
    public static SimDuration TeamTimeout(FlightPlan plan) =>
        SimDuration.FromSeconds(SlotArrivals.HoldAllowance) + plan.Control.Beacon + plan.TalkTime;

    public void Hear(TeamPresent word, SimTime now) => _team = word.Task == Goal ? (word.IsDone, now) : _team;

    public Body At(double seconds) => Body.At(_aim);

    public Vec3? GoalAt(double seconds, DroneBody body) => _aim;

    /// <summary>
    /// Sets the goal. A drone that gets its previous point again, and has not left it, continues its stay.
    /// </summary>
    public void Take(TaskId point, Vec3 position)
    {
        bool goesOn = point == _last && position.DistanceTo(Point.At) <= SlotArrivals.Hysteresis * ReachIn(plan);
        _stayed = goesOn ? _stayed : null;
        _last = point;
        _team = null;
        _aim = Point.At;
        Goal = point;
        Outcome = null;
        _progress.Reset();
        _near.Begin(point);
    }

    /// <returns>
    /// Where the drone must move to clear a neighbouring point for another drone; null if it need not move.
    /// </returns>
    public Vec3? Drop(Vec3 position)
    {
        Vec3? away = Goal is null ? null : _near.WayOutOf(position);
        Goal = null;
        AwaitsTeam = false;
        return away;
    }

    public Setpoint? Steer(AgentContext context, DroneBody body, Navigator navigator)
    {
        Vec3 position = body.Estimate.Position;
        VisitPoint point = Point;
        bool isEarly = context.Now < point.Release;
        Vec3? waiting = _stayed is null ? _near.WaitingPlace(context, body, isEarly) : null;
        _aim = waiting ?? point.At;
        double left = position.DistanceTo(point.At);
        bool stays = waiting is null && !isEarly && left <= ReachIn(plan);
        bool lacksTeam =
            point.Team is not null && _team?.IsDone != true && !(context.Now - _team?.At <= TeamTimeout(plan));
        AwaitsTeam = stays && lacksTeam;
        if (lacksTeam)
        {
            _stayed = null;
            Outcome = context.Now > point.LatestStart ? new TaskOutcome(new FlightReason.TooLate()) : null;
        }
        else if (stays || (HasStayed && _team?.IsDone == true))
        {
            Stay(context.Now, point);
        }

        // Wait longer if a nearby drone is down, since it may restart and leave.
        bool isBlocked = body.Around.Drones.Exists(static other => other.IsDown);
        bool waits = stays || isEarly || waiting is not null || navigator.IsInTraffic(body);
        if (_progress.StalledFor(context.Now, waits ? null : Math.Max(left, navigator.WayLeft(position)))
            > (isBlocked ? Searcher.MaxBlockedSeconds : Searcher.MaxStallSeconds))
        {
            Outcome = new TaskOutcome(new FlightReason.Unreachable());
        }

        return navigator.Follow(context, body, this, plan.CruiseSpeed);
    }

    private void Stay(SimTime now, VisitPoint point)
    {
        if (_stayed is null && now > point.LatestStart)
        {
            Outcome = new TaskOutcome(new FlightReason.TooLate());
            return;
        }

        _stayed = (_stayed + plan.Tick) ?? SimDuration.Zero;
        Outcome = HasStayed && _team?.IsDone != false ? new TaskOutcome(null) : null;
    }
}
