using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Traffic.Driving;
using TaskSwarm.Traffic.Roads;
using TaskSwarm.Traffic.Runs;
using TaskSwarm.Traffic.Signals;

namespace TaskSwarm.Traffic.Agents;

/// <summary>The driver of a vehicle: departs, chooses the route and bids for green.</summary>
internal sealed class DriverAgent(TrafficPlan plan, int number) : Agent
{
    private readonly PlannedTrip _trip = plan.Trips[number];
    private readonly RoutePlanner? _routePlanner = plan.Information is null ? null : new RoutePlanner(plan);
    private ImmutableArray<int> _route = plan.Trips[number].Route;
    private int _leg = -1;
    private bool _hasSetOut;
    private double _paid;

    // The trip as the driver knows it; a fork changes it only until the departure.
    private int _start = plan.Trips[number].Start;
    private ImmutableArray<int> _given = plan.Trips[number].Route;

    // While under way, the seconds for each empty road: at today's speeds, and at those that held when it was passed.
    private double[] _free = [];
    private double[] _unhindered = [];

    /// <summary>The vehicle's only task.</summary>
    private TaskId Trip => new(number);

    /// <summary>A vehicle that is on the road stays there when its computer fails.</summary>
    public override bool KeepsJournal => true;

    public override bool IsOutdated => _free.Length > 0
        ? !_free.SequenceEqual(FreeSeconds())
        : (!_hasSetOut || plan.IsTraining) && (_start != _trip.Start || !_given.SequenceEqual(_trip.Route));

    public override void OnScenarioChanged(AgentContext context)
    {
        if (_free.Length > 0)
        {
            FollowSpeeds(context.Now.Seconds - _start);
            return;
        }

        bool isMoved = _start != _trip.Start;
        _start = _trip.Start;
        _given = _trip.Route;
        _route = _trip.Route;
        if (isMoved && !plan.IsTraining)
        {
            OnStart(context);
        }
    }

    public override void OnStart(AgentContext context)
    {
        if (!_hasSetOut)
        {
            SetOutAt(context, SimTime.FromSeconds(_trip.Start));
        }
    }

    /// <summary>Departs. In a training this comes again in each episode, at another time, and at times without this
    /// vehicle, so that signals learn more than one hour.</summary>
    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (!plan.IsTraining && context.Now < SimTime.FromSeconds(_trip.Start))
        {
            // A fork has put the departure off.
            return;
        }

        if (_routePlanner is { HasAsked: false })
        {
            // If there is no answer, it departs on the given route.
            _routePlanner.Ask(context);
            SetOutAt(context, context.Now + RoutePlanner.ReplyTimeout);
        }
        else if (plan.IsTraining)
        {
            int episode = (int)(context.Now.Seconds / plan.EpisodeSeconds);
            if (context.Random.NextDouble() < TrafficPlan.ShareOfVehicles(episode))
            {
                SetOut(context);
            }

            int start = Math.Clamp(_trip.Start + context.Random.NextInt(121) - 60, 0, plan.EpisodeSeconds - 1);
            SetOutAt(context, SimTime.FromSeconds(((episode + 1) * plan.EpisodeSeconds) + start));
        }
        else if (!_hasSetOut)
        {
            SetOut(context);
        }
    }

    public override void OnSpeedChanged(AgentContext context) => ReportChange(context);

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case DriveEnded ended:
                context.Emit(new RoadDriven(Trip, plan.Network.Roads[ended.Road].Name, ended.IsHalt, ended.Drive));
                break;
            case RoadEntered entered:
                if (_leg < 0)
                {
                    context.Emit(new TaskStarted(Trip, 1));
                }

                _leg = entered.Leg;
                _routePlanner?.Ask(context);
                Bid(context, entered);
                break;
            case TimesTold told:
                ChooseWay(context, told);
                break;
            case GreenCharged charged:
                _paid += charged.Amount;
                context.Emit(new GreenPaid(charged.Amount));
                break;
            case TripEnded ended:
                SimDuration travel = (ended.Second - _trip.Start).Seconds();
                var free = SimDuration.FromSeconds((_free.Length > 0 ? _unhindered : FreeSeconds()).Sum());
                _free = [];
                _unhindered = [];
                context.Emit(new VehicleArrived(travel, travel - free, ended.Log));
                context.Emit(new TaskCompleted(Trip, 1, context.Self, context.Now));
                break;
        }
    }

    private double[] FreeSeconds() => [.. plan.FreeSeconds(_trip with { Route = _given })];

    /// <summary>The delay is measured against a vehicle on empty roads, whose speed changes at the fork too.</summary>
    private void FollowSpeeds(double driven)
    {
        double[] free = FreeSeconds();
        for (int road = 0; road < free.Length; road++)
        {
            driven -= _unhindered[road];
            _unhindered[road] += Math.Clamp(-driven, 0, _unhindered[road]) * ((free[road] / _free[road]) - 1);
        }

        _free = free;
    }

    /// <summary>Takes another route if that is quicker, and departs if it has not yet.</summary>
    private void ChooseWay(AgentContext context, TimesTold told)
    {
        if (_routePlanner!.Choose(context, told, _route, _leg) is { } better)
        {
            _route = better;
            ReportChange(context);
        }

        if (!_hasSetOut)
        {
            SetOut(context);
        }
    }

    private void ReportChange(AgentContext context)
    {
        if (_leg >= 0)
        {
            context.Send(RoadsOf(_route[_leg]), new DriverChange(number, _route, context.SpeedFactor));
        }
    }

    private void Bid(AgentContext context, in RoadEntered entered)
    {
        if (plan.Control != SignalMethod.Auction || entered.Exit < 0)
        {
            return;
        }

        Road road = plan.Network.Roads[_route[entered.Leg]];
        VehicleType type = plan.Types[_trip.Type];
        double arrival = context.Now.Seconds + (road.Length / Math.Min(road.Limit, type.Speed));
        double own = _paid < type.Budget || type.Budget is null ? type.Priority : Math.Min(1, type.Priority);
        context.Send(plan.Agents.SignalOf(road.To.Number), new GreenBid(
            number, entered.Lane, entered.Exit, (int)arrival,
            context.HasOutsideBids ? OutsideRules.ReconsiderAmount(context, $"green at {road.To.Name}", own) : own,
            Pays: type.Budget is not null, _route[entered.Leg + 1],
            entered.Leg + 2 < _route.Length ? _route[entered.Leg + 2] : -1));
    }

    private void SetOutAt(AgentContext context, SimTime at)
    {
        if (at > context.Now)
        {
            context.Schedule(at - context.Now, RoadsAgent.StepTag.Instance);
        }
        else
        {
            OnTimer(context, RoadsAgent.StepTag.Instance);
        }
    }

    private void SetOut(AgentContext context)
    {
        _hasSetOut = true;
        context.Send(RoadsOf(_route[0]), new Departure(number, _route, context.SpeedFactor));
        if (plan.IsTraining)
        {
            return;
        }

        _free = FreeSeconds();
        _unhindered = FreeSeconds();
        context.Emit(new TaskAnnounced(Trip, _trip.Name, context.Now, SimTime.Never));
        context.Emit(new TaskAwarded(Trip, 1, context.Self, 0));
    }

    /// <summary>The agent that moves the vehicles on a road.</summary>
    private AgentId RoadsOf(int road) => plan.Agents.RoadsOf(plan.Network.Roads[road].SectionCrossing.Number);
}
