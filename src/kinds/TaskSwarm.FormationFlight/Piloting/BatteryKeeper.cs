using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>Decides when a drone needs a battery pad, bids for a place on one, and has the battery charged or swapped
/// there. Without an answer the drone lands on the pad that suits it best, so its safety never depends on the radio.
/// </summary>
internal sealed class BatteryKeeper(FlightPlan plan, int number)
{
    /// <summary>A battery with more than this share of its charge is not worth charging or swapping.</summary>
    private const double NearlyFull = 0.9;

    /// <summary>Once a drone is on its way, this share of the estimated energy still counts as enough.</summary>
    private const double Enough = 0.95;
    private const double AwardSeconds = 1.5, IdleSeconds = 6;

    private readonly PadReachability _range = new(plan, number);
    private int? _pad;
    private PadBid? _bid;
    private PadAward? _award;
    private SimTime _landed = SimTime.Never;

    /// <summary>When the drone last held a task, bid for a task, or flew in reserve.</summary>
    private SimTime _busy;

    /// <summary>A task that the drone has refused for lack of energy, and could do with a fresh battery.</summary>
    private TaskSpec? _wanted;
    private bool _isAwayForTask;
    private (Vec3 At, double Joules)? _return;
    private double _secondsLeft;

    /// <summary>The spot on a battery pad that the drone flies to or stands on; null while it follows the mission.
    /// </summary>
    public Vec3? Spot => _pad is int pad ? _range.Spot(pad) : null;

    /// <summary>Whether the drone has bid for a pad, and takes no work until its battery is renewed.</summary>
    public bool IsAway => _bid is not null;

    /// <summary>Whether the drone cannot get home, even with fresh batteries from the pads in its reach.</summary>
    public bool IsCutOff { get; private set; }

    public PadReport Report(StatusReport status) =>
        new(status, Math.Round(_secondsLeft), _bid, _landed < SimTime.Never ? _pad : null);

    /// <summary>While the drone is away for a battery, its pad and the end of the service; else null. The end is
    /// <see cref="SimTime.Never"/> until the station has awarded a place.</summary>
    public (int Pad, SimTime Until)? Stop => IsAway && _pad is int pad ? (pad, _award?.Until ?? SimTime.Never) : null;

    /// <summary>The refusal of a task that the battery does not allow now; null if the drone can begin the task.
    /// </summary>
    public BidDecision? Refusal(SimTime now, DroneBody body, TaskSpec task)
    {
        Vec3 position = body.Estimate.Position;
        double joules = body.State.EnergyJoules;

        // On a used battery, flying to a task is worthwhile only if the drone can work there for as long as the flight
        // takes. For a task on a route, the route's planner has weighed that already.
        MissionLeg leg = plan.LegOf(task.Id);
        bool isRouted = leg is VisitLeg || (leg is SearchLeg { HasRoutes: true } search && search.IsStrip(task.Id));
        double worthwhile = isRouted || IsFull(body) ? 0 : task.Locations.Min(position.DistanceTo) / plan.CruiseSpeed;
        if (!IsAway && joules >= NeedFor(task)(position) + EnergyBudget.ForHover(plan, worthwhile))
        {
            _busy = now;
            _wanted = null;
            return null;
        }

        bool isBeyond = !IsAway && PadsFor(body, NeedFor(task)) is [];
        if (!IsAway && !isBeyond)
        {
            _wanted = task;
        }

        return BidDecision.Refuse(
            isBeyond ? new FlightReason.BeyondPads() : new FlightReason.NeedsBattery(),
            new UnmetConstraint(Obstacle.Range, new FlightReason.CannotReachPad()));
    }

    public void Resume()
    {
        _pad = null;
        _bid = null;
        _award = null;
        _wanted = null;
        _landed = SimTime.Never;
    }

    /// <summary>Forgets the wanted task. A drone that was flying to a pad only for that task turns back, if it has
    /// energy to spare.</summary>
    public void DropTask()
    {
        _wanted = null;
        if (_isAwayForTask && IsAway && _landed == SimTime.Never && _secondsLeft > 0)
        {
            Resume();
        }
    }

    /// <summary>Bids for a pad from which the drone could come back here with a fresh battery, or failing that for any
    /// pad.</summary>
    public void Leave(SimTime now, DroneBody body) => _ = IsAway
        || TryBid(now, body, from => _range.ForStint(from, body.Estimate.Position))
        || TryBid(now, body, static _ => 0);

    public void Hear(StripAdvice advice, SimTime now, DroneBody body)
    {
        if (advice.StopsFirst && !IsAway && !IsFull(body))
        {
            TryBid(now, body, from => _range.ForStint(from, advice.Start));
        }
    }

    /// <summary>Takes the station's award of a pad. If it comes too late to fly there, the drone keeps its pad; the
    /// station learns from its reports where it lands.</summary>
    public void Hear(PadAward? award, DroneBody body)
    {
        if (award is not null && award.Bid == _bid?.Made && award != _award)
        {
            bool turns = _landed == SimTime.Never
                && body.State.EnergyJoules >= Enough * _range.ForPad(body.Estimate.Position, award.Pad);
            _award = award;
            if (turns)
            {
                _pad = award.Pad;
            }
        }
    }

    /// <summary>Notes the landing on the pad, and the end of the service.</summary>
    public void Wait(AgentContext context, DroneBody body, Lander lander)
    {
        bool stands = IsAway && lander.StandsOn(Spot, body);
        if (stands && _landed == SimTime.Never && _pad is int pad)
        {
            // Only now is it known how much there is to charge.
            double seconds = plan.BatteryPads[pad].SecondsFor(1 - (body.State.EnergyJoules / plan.Model.Battery));
            PadOffer offer = _bid!.OfferFor(pad);
            _bid = _bid with { Offers = _bid.Offers.Replace(offer, offer with { Service = seconds }) };
        }

        _landed = stands ? SimTime.Min(_landed, context.Now) : SimTime.Never;
        if (_landed < SimTime.Never && _award is { } award && award.Pad == _pad && context.Now >= award.Until)
        {
            double waited = Math.Max(0, (context.Now - _landed).Seconds - _bid!.OfferFor(award.Pad).Service);
            context.Emit(new BatteryRenewed(
                award.Pad, plan.BatteryPads[award.Pad].Section.Swap is not null, Math.Round(waited, 1)));
            body.Recharge();
            _bid = null;
            _award = null;
            _landed = SimTime.Never;
        }
    }

    /// <summary>Watches the battery during the mission's work. A drone that gets no task waits on a pad, not in the
    /// air. If <paramref name="leg"/> is null, the drone is waiting for other groups, and uses the time to renew its
    /// battery.</summary>
    public void Work(SimTime now, DroneBody body, bool isBusy, MissionLeg? leg)
    {
        Vec3 position = body.Estimate.Position;

        // Paths are costly to plan, so the estimate is kept while the drone stays near. Even at the lowest ground
        // speed, so few metres cannot use up the seconds that are left.
        if (_return is not { } known || known.At.DistanceTo(position) > _secondsLeft / 4)
        {
            _return = known = (position, _range.ForReturn(position));
        }

        _secondsLeft = (body.State.EnergyJoules - known.Joules) / EnergyBudget.ForHover(plan, 1);
        if (isBusy && !IsAway)
        {
            _busy = now;
            _pad = null;
        }

        double idle = (now - _busy - (plan.TalkTime * 2)).Seconds;
        bool flies = body.IsAirborne && _pad is null;
        bool mayRenew = leg is null ? !IsAway : flies && leg is FormationLeg;
        if (_wanted is { } task && idle > AwardSeconds)
        {
            _isAwayForTask = TryBid(now, body, NeedFor(task));
        }
        else if ((flies && _secondsLeft < 0) || (mayRenew && idle > IdleSeconds && !IsFull(body)))
        {
            Leave(now, body);
        }
        else if (flies && idle > IdleSeconds)
        {
            int atHome = _range.Nearest(plan.Pads[number]);
            bool goesHome = leg is not FormationLeg
                && plan.LegsOf(number).LastOrDefault(own => own is SearchLeg or VisitLeg)?.EndsAtHome(plan) == true
                && body.State.EnergyJoules >= _range.ForPad(position, atHome);
            _pad = goesHome ? atHome : _range.Nearest(position);
        }
    }

    /// <summary>Watches the battery on the way to a landing, and stops on pads if home is too far. Unless this is the
    /// drone's last landing, it must be able to reach a pad afterwards.</summary>
    public void Land(SimTime now, DroneBody body, Lander lander, LandingPlace place, bool isLast)
    {
        Vec3 position = body.Estimate.Position;
        Vec3 home = plan.Pads[number];
        double onward = isLast ? 0 : _range.ForReturn(home) - (plan.Model.Battery * plan.Model.Reserve);
        double Need(Vec3 from) => EnergyBudget.ForHome(plan, from, home) + onward;
        bool getsThere = place == LandingPlace.Here ? !(IsAway && body.IsAirborne)
            : lander.IsNear(home, body) || body.State.EnergyJoules >= (_pad is null ? Enough : 1) * Need(position);
        _busy = now;
        if (getsThere && (isLast || !IsAway))
        {
            Resume();
        }
        else if (!IsAway && !TryBid(now, body, Need))
        {
            _pad = _range.Nearest(position);
            IsCutOff = true;
        }
    }

    private bool IsFull(DroneBody body) => body.State.EnergyJoules > NearlyFull * plan.Model.Battery;

    private Func<Vec3, double> NeedFor(TaskSpec task) =>
        from => _range.ForStint(from, Searcher.EndsOf(task, from).Start, task.Duration.Seconds);

    /// <summary>The pads in reach that lead to a goal. If the drone is in the air or on a pad, the nearest pad always
    /// counts as in reach.</summary>
    private int[] PadsFor(DroneBody body, Func<Vec3, double> need)
    {
        Vec3 position = body.Estimate.Position;
        double least = _range.ForPad(position, _range.Nearest(position));
        bool isSure = body.IsAirborne || Enough * least <= EnergyBudget.ForHome(plan, position, position);
        return _range.Towards(position, Math.Max(body.State.EnergyJoules / Enough, isSure ? least : 0), need);
    }

    private bool TryBid(SimTime now, DroneBody body, Func<Vec3, double> need)
    {
        double full = plan.Model.Battery;
        double watts = EnergyBudget.ForHover(plan, 1);
        PadOffer[] offers =
        [
            .. from pad in PadsFor(body, need)
               let way = _range.ForPad(body.Estimate.Position, pad) - (full * plan.Model.Reserve)
               let used = Math.Min(1, 1 - ((body.State.EnergyJoules - way) / full))
               select new PadOffer(
                   pad, way / watts, plan.BatteryPads[pad].SecondsFor(used), need(_range.Spot(pad)) / watts),
        ];
        _wanted = null;
        _isAwayForTask = false;
        if (offers.Length > 0)
        {
            _bid = new PadBid(now, [.. offers]);
            _pad = offers.MinBy(offer => offer.CostAfter(0)).Pad;
        }

        return offers.Length > 0;
    }
}
