using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>
/// The points that a drone holds, in flying order. It bids for more points, and gives back those that no longer fit. If
/// it falls far behind its bids, it gives back all that it has not begun.
/// </summary>
internal sealed class DroneRoute(
    FlightPlan plan, int number, DroneBody body, DronePilot pilot, Failsafes failsafes,
    ContractNetParticipant contracts)
{
    /// <summary>
    /// A drone counts as delayed if it will finish later than it bid by both this many seconds and this share of the
    /// bid duration.
    /// </summary>
    private const double DelaySeconds = 10, DelayShare = 0.25;

    private static readonly SimDuration ReviewEvery = SimDuration.FromMillis(1000);

    private readonly List<int> _points = [];

    /// <summary>The points that the drone failed to visit, with the reasons.</summary>
    private readonly SortedDictionary<TaskId, FlightReason> _failed = [];

    /// <summary>The position of each point in the route of the last session, whose awards may be on their way.
    /// </summary>
    private readonly Dictionary<int, int> _agreed = [];

    /// <summary>
    /// The points that a session is about to reassign. The drone begins none of them before <c>Until</c>.
    /// </summary>
    private (int[] Points, SimTime Until) _promisedAway = ([], SimTime.Zero);

    /// <summary>The latest terms, kept so that new terms can share their cache of paths.</summary>
    [Transient]
    private RouteTerms? _lastTerms;
    private int _leg;
    private SimTime _nextReview;
    private bool _wasAway;

    /// <summary>When the route last changed, and its forecast end at that time, s.</summary>
    private (double At, double End) _promise;

    public IReadOnlyList<int> Points => _points;

    /// <summary>The point whose stay has begun; null for none.</summary>
    public int? Begun => pilot.Visit is { HasArrived: true, Goal: TaskId goal } ? Leg.IndexOf(goal) : null;

    /// <summary>Why the drone takes no points, for now or for good; null if it takes them.</summary>
    public FlightReason? Absence => failsafes switch
    {
        { HasWithdrawn: true } => failsafes.Withdrawal.ToReason(),
        { Link.IsLost: true } or { YieldsToPeer: true } => new FlightReason.NotRejoined(),
        _ => null,
    };

    private VisitLeg Leg => (VisitLeg)plan.Legs[_leg];

    /// <summary>The terms of a route that begins now, or after the stay that has begun.</summary>
    /// <param name="context">The drone's context.</param>
    /// <param name="leg">The visit.</param>
    /// <param name="origin">See <see cref="RouteTerms.Origin"/>.</param>
    public RouteTerms TermsNow(AgentContext context, VisitLeg leg, SimTime origin)
    {
        var start = new DroneStart(context.Now, body.Estimate.Position, body.IsAirborne, body.State.EnergyJoules)
        {
            Velocity = body.Estimate.Velocity,
            SpeedFactor = context.SpeedFactor,
        };
        var terms = new RouteTerms(plan, number);
        if (failsafes.Battery.Stop is var (pad, until))
        {
            start = terms.Begin(leg.Number, start, origin, _lastTerms).Ways.AfterStop(start, pad, until);
        }
        else if (pilot.Visit.HasArrived)
        {
            SimDuration left = pilot.Visit.StayLeft;
            double joules = start.Joules - EnergyBudget.ForHover(plan, left.Seconds);
            start = start with { At = start.At + left, Joules = joules };
        }

        _lastTerms = terms.Begin(leg.Number, start, origin, _lastTerms);
        _lastTerms.Excluded.UnionWith(Begun is int begun ? [begun] : []);
        _lastTerms.LastTeam = Begun is int joined ? Leg.Points[joined].Team : null;
        _lastTerms.Excluded.UnionWith(
            _failed.Keys.Where(task => plan.LegOf(task).Number == leg.Number).Select(leg.IndexOf));
        return _lastTerms;
    }

    /// <summary>The points that it has not begun, as a draft.</summary>
    public VisitRoute DraftOn(RouteTerms terms) =>
        new VisitRoute(terms).Reset(terms.Leg.Number == _leg ? _points.Skip(Begun is null ? 0 : 1) : []);

    /// <summary>
    /// Why the drone will never visit a point; null if it may. A point that it could not do next it cannot do later
    /// either, since the battery only drains and time only passes. The exception is a fault that slows it, which may
    /// end.
    /// </summary>
    public FlightReason? Objection(RouteTerms now, int index)
    {
        VisitPoint point = now.Leg.Points[index];
        if (point.LackOf(plan.TypeOf(number)) is not null)
        {
            return new FlightReason.NoSkill();
        }

        if (_failed.TryGetValue(now.Leg.TaskOf(index), out FlightReason? failure))
        {
            return failure;
        }

        if (plan.IsBeyondRadio(point.At))
        {
            return new FlightReason.OutOfRange();
        }

        FlightReason? reason = now.Forecast([index]).Failure?.Reason;
        bool mayRecover = now.Start.SpeedFactor < 1 && now.Start.At <= point.LatestStart;
        return reason is FlightReason.TooEarly
            || (mayRecover && reason is FlightReason.TooFar or FlightReason.TooLate)
            ? null
            : reason;
    }

    /// <summary>
    /// The drone's bid or refusal for a point, assuming that it holds the points of <paramref name="draft"/>.
    /// </summary>
    public BidDecision Quote(RouteTerms now, VisitRoute draft, int point)
    {
        if (Absence is FlightReason absence)
        {
            return BidDecision.Refuse(absence);
        }

        BidDecision bid = plan.IsBeyondRadio(now.Leg.Points[point].At)
            ? PointRefusalReasons.Refuse(new FlightReason.OutOfRange())
            : draft.Quote(point);
        return bid.Refusal is not null && Objection(now, point) is FlightReason reason
            ? PointRefusalReasons.Refuse(reason, now.Leg.Points[point].LackOf(plan.TypeOf(number)))
            : bid;
    }

    /// <summary>Takes an award; false if the point no longer fits.</summary>
    public bool TryTake(AgentContext context, VisitLeg leg, int point)
    {
        if (Absence is not null || (leg.Number != _leg && _points.Count > 0))
        {
            return false;
        }

        Enter(leg);
        if (_agreed.ContainsKey(point))
        {
            _points.Add(point);
            FollowAgreed(context);
            return true;
        }

        RouteTerms terms = TermsNow(context, leg, context.Now);
        terms.IsStrict = false;
        VisitRoute draft = DraftOn(terms);
        if (!draft.TryAdd(point, double.PositiveInfinity))
        {
            return false;
        }

        _agreed.Clear();
        _points.RemoveRange(_points.Count - draft.Points.Count + 1, draft.Points.Count - 1);
        _points.AddRange(draft.Points);
        Promise(context);
        return true;
    }

    /// <summary>
    /// Adopts the order that a session agreed on. Points outside that order go last, until they are taken back.
    /// </summary>
    public void Follow(AgentContext context, VisitLeg leg, IEnumerable<int> order)
    {
        if (leg.Number != _leg && _points.Count > 0)
        {
            return;
        }

        Enter(leg);
        _agreed.Clear();
        foreach ((int position, int point) in order.Index())
        {
            _agreed[point] = position;
        }

        FollowAgreed(context);
    }

    /// <summary>
    /// Postpones all points except <paramref name="kept"/> for a while, since a session may reassign them.
    /// </summary>
    public void HoldBackAllBut(IReadOnlyCollection<int> kept, SimTime until)
    {
        int[] others = [.. _points.Except(kept)];
        _promisedAway = (others, until);
        _points.RemoveAll(others.Contains);
        _points.AddRange(others);
        _nextReview = SimTime.Zero;
    }

    /// <summary>Forgets a point whose award has ended.</summary>
    public void Remove(AgentContext context, TaskId task)
    {
        Forget(Leg.IndexOf(task));
        Promise(context);
    }

    /// <summary>Reports all its points as failed.</summary>
    public void GiveBackAll(AgentContext context, FlightReason reason) => GiveBack(context, [.. _points], reason);

    /// <summary>
    /// Notes that the drone has lost the station. If its last point may lie out of radio range, it is not tried again.
    /// </summary>
    /// <returns>Whether the drone's last goal was a point of its current leg.</returns>
    public bool BlamesPointForLostLink()
    {
        if (pilot.Visit.LastGoal is not TaskId goal || plan.LegOf(goal).Number != pilot.Leg?.Number)
        {
            return false;
        }

        if (plan.PointOf(goal)!.At.DistanceTo(plan.Station) > plan.SureRadioRange)
        {
            _failed[goal] = new FlightReason.LostLink();
        }

        return true;
    }

    /// <summary>Called in each tick, before the drone steers.</summary>
    public void Proceed(AgentContext context)
    {
        pilot.NotePoints(context.Now, hasAny: _points.Count > 0);
        if (_points.Count == 0 || context.Now < _nextReview)
        {
            return;
        }

        Review(context);
        _nextReview = Ticks.After(context.Now, ReviewEvery);
        if (_points is [int first, ..] && context.Now < _promisedAway.Until && _promisedAway.Points.Contains(first))
        {
            pilot.LeavePoint(body);
        }
        else if (_points is [int next, ..] && pilot.Visit.Goal != Leg.TaskOf(next))
        {
            SetOut(context, next);
        }
    }

    /// <summary>Called in each tick, after it has moved.</summary>
    public void Report(AgentContext context)
    {
        if (pilot.Visit.Goal is not TaskId goal)
        {
            return;
        }

        if (pilot.Visit.HasArrived && contracts.Find(goal) is { Started: false })
        {
            contracts.Start(context, goal);
        }

        if (pilot.Visit.Outcome is { Failure: FlightReason failure })
        {
            _failed[goal] = failure;
            GiveBack(context, [Leg.IndexOf(goal)], failure);
        }
        else if (pilot.Visit.Outcome is not null)
        {
            Forget(Leg.IndexOf(goal));
            contracts.Complete(context, goal);
        }
    }

    /// <summary>Gives back the points that the drone can no longer do as it bid.</summary>
    public void Review(AgentContext context)
    {
        if (_points.Count == 0)
        {
            return;
        }

        // A fork may have taken a skill away.
        GiveBack(context, [.. _points.Where(LacksSkillFor)], new FlightReason.NoSkill());

        // Accept the delay of an unforeseen battery stop, or of a wait for a team: giving points back would only
        // produce the same bids.
        if ((failsafes.Battery.IsAway && !_wasAway) || pilot.Visit.AwaitsTeam)
        {
            Promise(context);
        }

        _wasAway &= failsafes.Battery.IsAway;
        RouteTerms terms = TermsNow(context, Leg, context.Now);
        terms.IsStrict = false;
        VisitRoute draft = DraftOn(terms);
        for (; draft.Forecast.Failure is (int position, _); draft = DraftOn(terms))
        {
            GiveBack(context, [draft.Points[position]], new FlightReason.NoRoom());
        }

        // Keep a point that is close: another drone would be no sooner, and might meet the same obstruction.
        double delay = draft.Forecast.End - _promise.End;
        bool keepsGoal = Begun is null && draft.Points is [int goal, ..] && pilot.Visit.Goal is not null
            && terms.WayBetween(null, goal).Seconds < DelaySeconds;
        int[] waiting = [.. draft.Points.Skip(keepsGoal ? 1 : 0)];
        if (waiting.Length > 0 && delay > Math.Max(DelaySeconds, DelayShare * (_promise.End - _promise.At)))
        {
            context.Emit(new PointsGivenBack(waiting.Length, Math.Round(delay)));
            GiveBack(context, waiting, new FlightReason.Delayed());
        }
    }

    private bool LacksSkillFor(int point) => Leg.Points[point].LackOf(plan.TypeOf(number)) is not null;

    private void Enter(VisitLeg leg)
    {
        if (leg.Number != _leg)
        {
            _leg = leg.Number;
            _agreed.Clear();
        }
    }

    private void FollowAgreed(AgentContext context)
    {
        int? begun = Begun;
        int[] sorted =
            [.. _points.OrderBy(point => point == begun ? -1 : _agreed.GetValueOrDefault(point, int.MaxValue))];
        _points.Clear();
        _points.AddRange(sorted);
        Promise(context);
    }

    /// <summary>
    /// Records the forecast end after the route has changed. The review comes later, since the route may still hold
    /// points that are about to be taken back.
    /// </summary>
    private void Promise(AgentContext context)
    {
        if (_points.Count == 0)
        {
            failsafes.Battery.DropTask();
        }

        _wasAway = failsafes.Battery.IsAway;
        RouteTerms terms = TermsNow(context, Leg, context.Now);
        terms.IsStrict = false;
        RouteForecast forecast = DraftOn(terms).Forecast;
        _promise = (context.Now.Seconds, forecast.Failure is null ? forecast.End : double.PositiveInfinity);
        _nextReview = SimTime.Zero;
    }

    private void Forget(int point)
    {
        _points.Remove(point);
        _agreed.Remove(point);
        _promisedAway.Points = [.. _promisedAway.Points.Except([point])];
        _nextReview = SimTime.Zero;
        if (pilot.Visit.Goal == Leg.TaskOf(point))
        {
            pilot.LeavePoint(body);
        }
    }

    private void GiveBack(AgentContext context, int[] points, FlightReason reason)
    {
        foreach (int point in points)
        {
            Forget(point);
            contracts.Fail(context, Leg.TaskOf(point), reason);
        }

        if (points.Length > 0)
        {
            Promise(context);
        }
    }

    /// <summary>
    /// Starts the flight to a point. A drone on the ground waits there until it must leave, and with pads it may fetch
    /// a battery first.
    /// </summary>
    private void SetOut(AgentContext context, int point)
    {
        TaskSpec task = Leg.TaskAt(point);
        Reason? refusal = failsafes.UsesPads ? failsafes.Battery.Refusal(context.Now, body, task)?.Refusal : null;
        double early = (task.WindowStart - context.Now - ReviewEvery).Seconds;
        if (refusal?.Data is FlightReason.BeyondPads beyond)
        {
            _failed[task.Id] = beyond;
            GiveBack(context, [point], beyond);
        }
        else if (refusal is not null
            || (!body.IsAirborne && early > TermsNow(context, Leg, context.Now).WayBetween(null, point).Seconds))
        {
            pilot.LeavePoint(body);
        }
        else
        {
            failsafes.Battery.Resume();
            pilot.SetOut(task.Id, body);
        }
    }
}
