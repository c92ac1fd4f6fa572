using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Escorts;
using TaskSwarm.FormationFlight.LostLinks;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.FormationFlight.Agents;

/// <summary>
/// A drone: flies in fixed control ticks, bids for tasks that it can fly home from, holds one task at a time or a route
/// of points, leads the formation when elected, and goes home when its battery runs low or the ground station falls
/// silent.
/// </summary>
/// <remarks>While it is down after a crash, its <see cref="FlightController"/> flies. It keeps the slot from its
/// checkpoint until the ground station reports another holder.</remarks>
internal sealed class DroneAgent : Agent, IParticipantHost, IMovesWhileDown
{
    private const double LaunchShare = 0.5;
    private const double GroundedLaunchShare = 0.02;

    private readonly FlightPlan _plan;
    private readonly int _number;
    private readonly DroneBody _body;
    private readonly FlightController _controller;
    private readonly DronePilot _pilot;
    private readonly ContractNetParticipant _contracts;
    private readonly Failsafes _failsafes;
    private readonly DroneBidder _bidder;

    /// <summary>The time of the next control tick that the body has yet to fly.</summary>
    private SimTime _nextTick;

    public DroneAgent(FlightPlan plan, ContractNetOptions options, int number)
    {
        _plan = plan.For(number);
        _number = number;
        _body = new DroneBody(_plan);
        _controller = new FlightController(_plan);
        _pilot = new DronePilot(_plan, number);
        _failsafes = new Failsafes(_plan, number, this, _body, _pilot);
        _contracts = new ContractNetParticipant(options, this);
        Route = new DroneRoute(_plan, number, _body, _pilot, _failsafes, _contracts);
        _bidder = new DroneBidder(_plan, number, Route);
    }

    public DroneRoute Route { get; }

    public ContractNetParticipant Participant => _contracts;

    /// <summary>The drone's estimate of its own position.</summary>
    public Vec3 Position => _body.Estimate.Position;

    public bool IsAirborne => _body.IsAirborne;

    public bool IsLost => _controller.IsLost;

    public bool HasWithdrawn => _failsafes.HasWithdrawn;

    public bool HasTask => _contracts.Held.Count > 0;

    /// <summary>
    /// Whether the drone is flying a task. A drone that holds visit points but is waiting, or changing its battery, is
    /// not at work.
    /// </summary>
    public bool IsAtWork => Route.Points.Count > 0 ? _pilot.Visit.Goal is not null : HasTask;

    /// <inheritdoc cref="Lookout.Found"/>
    public ImmutableArray<int> Found => _pilot.Lookout.Found;

    private StationLink Link => _failsafes.Link;

    private BatteryKeeper Battery => _failsafes.Battery;

    private Vec3 Pad => _plan.Pads[_number];

    /// <inheritdoc cref="DronePilot.WaitAt"/>
    public void WaitAt(Vec3 place) => _pilot.WaitAt(place);

    public override void OnStart(AgentContext context)
    {
        Link.ConfirmedAt = context.Now;
        _body.Place(context, _plan.Show is null ? new Body(Pad, Launch(context)) : ShowStart(context));
        StartFlying(context);
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        _pilot.Restart(context);
        Link.Restart(context.Now, missesDrone: _body.Missing.MissesAny(context.Now));
        _contracts.OnRestart(context);
        _bidder.OnRestart();
        StartFlying(context);
        _failsafes.Restart(context);
    }

    public override void OnSpeedChanged(AgentContext context) => Route.Review(context);

    public void OnDown(AgentContext context, Aftermath? loss)
    {
        _controller.TakeOver(context, _body, loss);
        if (context.Now == _nextTick)
        {
            OnTimerWhileDown(context, new FlightTick());
        }
        else
        {
            context.Schedule(Ticks.After(context.Now, _plan.Tick) - context.Now, new FlightTick());
        }
    }

    public void OnTimerWhileDown(AgentContext context, IMessage tag)
    {
        _nextTick = context.Now + _plan.Tick;
        if (_controller.Fly(context, _body) || MustBroadcastDown(context))
        {
            context.Schedule(_plan.Tick, tag);
        }
        else if (IsLost || _body.FallCause is not null)
        {
            FlightReason rest = _plan.Airspace.RoofUnder(_body.State.Position) is (var roof, _)
                ? new FlightReason.OnRoof(roof.Name)
                : new FlightReason.OnGround();
            context.Stop(_body.FallCause is FlightReason cause ? new FlightReason.Fell(cause) : rest);
        }
    }

    public void TakeBodyOf(IMovesWhileDown failed)
    {
        var before = (DroneAgent)failed;
        _body.TakeOver(before._body);
        Link.TakeOver(before.Link);
        _pilot.Exit.TakeOver(before._pilot.Exit);
        _nextTick = before._nextTick;
        _failsafes.IsEmergency |= before._failsafes.IsEmergency || before._controller.HasEndedFlight;
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is WithSighting news)
        {
            OnMessage(context, sender, news.Content);
            _pilot.Formation.Hear(news);
            return;
        }

        if (message is UnheardState unheard)
        {
            Link.Doubt(unheard.HeardAt);
            message = unheard.State;
        }
        else if (message is MissionState or PadState or HeartbeatHeard)
        {
            Link.ConfirmedAt = context.Now;
        }

        switch (message)
        {
            case MissionState mission:
                _pilot.Hear(mission);
                break;
            case PadState state:
                _pilot.Hear(state.Mission, state.Halt);
                Battery.Hear(state.Award, _body);
                break;
            case StripAdvice advice:
                _pilot.Search.Advice = advice;
                Battery.Hear(advice, context.Now, _body);
                break;
            case LeaderState leader:
                // Ignore the leader's departure time if the formation may halt: the leader may have missed the halt.
                bool mayHalt = _plan.HasPads || _pilot.Formation.Halt != default;
                _pilot.Formation.Hear(
                    sender, mayHalt ? leader with { Departure = SimTime.Never } : leader, context.Now);
                break;
            case RelayedPosition relayed:
                _body.Missing.Hear(context, relayed);
                break;
            case LeavingNotice notice:
                _body.Missing.Hear(context, notice);
                break;
            case SilentDrones silent:
                _body.Missing.Hear(context, silent);
                break;
            case ConsensusState state:
                _pilot.Formation.Hear(state, context.Now);
                break;
            case TeamPresent team:
                _pilot.Visit.Hear(team, context.Now);
                break;
            case SessionCall call:
                _bidder.Answer(context, this, sender, call);
                break;
            case BeliefsShared beliefs:
                _bidder.Hear(beliefs);
                break;
            default:
                _contracts.OnMessage(context, sender, message);
                break;
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is FlightTick)
        {
            // After a restart, the flight controller's last timer also fires; ignore that duplicate tick.
            if (context.Now >= _nextTick)
            {
                _nextTick = context.Now + _plan.Tick;
                context.Schedule(_plan.Tick, tag);
                Fly(context);
            }
        }
        else if (tag is ReportTick)
        {
            context.Schedule(_plan.Control.Beacon, tag);
            Report(context);
        }
        else
        {
            _contracts.OnTimer(context, tag);
        }
    }

    public BidDecision Evaluate(AgentContext context, CallForProposals call)
    {
        if (_plan.LegOf(call.Task.Id) is VisitLeg visit)
        {
            RouteTerms now = Route.TermsNow(context, visit, context.Now);
            return Route.Quote(now, Route.DraftOn(now), visit.IndexOf(call.Task.Id));
        }

        return QuoteOrWithdraw(context, call.Task);
    }

    /// <summary>
    /// Bids for a task, and withdraws from the mission if the drone could not get home from it: the nearest drones are
    /// the ones called, so other tasks are unlikely to be in range. With pads, the drone withdraws only if a formation
    /// is out of range. Not used for visit points, which may lie anywhere.
    /// </summary>
    public BidDecision QuoteOrWithdraw(AgentContext context, TaskSpec task)
    {
        BidDecision bid = Quote(context, task, isLanding: false);
        if (!HasWithdrawn && bid.UnmetConstraint?.Obstacle == Obstacle.Range
            && (!_failsafes.UsesPads
                || (bid.Refusal?.Data is FlightReason.BeyondPads && _plan.LegOf(task.Id) is FormationLeg)))
        {
            _failsafes.Withdraw(context, _failsafes.Shortage);
        }

        return bid;
    }

    public Vec3? BidderPosition(SimTime now) => Position;

    public double? BidderBattery(SimTime now) => _plan.Ideal ? null : _body.State.EnergyJoules / _plan.Model.Battery;

    /// <summary>
    /// The bid or refusal for any task but a visit point, without side effects. A bid for a landing needs no energy
    /// reserve for the way home.
    /// </summary>
    public BidDecision Quote(AgentContext context, TaskSpec task, bool isLanding)
    {
        if (HasTask)
        {
            return BidDecision.Refuse(
                new FlightReason.HasSlot(), new UnmetConstraint(Obstacle.Room, new FlightReason.FliesOtherSlot()));
        }

        if (Link.IsLost || (_failsafes.YieldsToPeer && !isLanding))
        {
            return BidDecision.Refuse(new FlightReason.NotRejoined());
        }

        if (_pilot.IsDropped(task.Id))
        {
            return BidDecision.Refuse(new FlightReason.UnknownSlot());
        }

        if (HasWithdrawn || (!isLanding && !_plan.Ideal && !_failsafes.UsesPads
            && _body.State.EnergyJoules < EnergyBudget.ForTask(_plan, task, Position, Pad, _pilot.Flown(context.Now))))
        {
            return BidDecision.Refuse(
                HasWithdrawn ? _failsafes.Withdrawal.ToReason() : _failsafes.Shortage.ToReason(),
                new UnmetConstraint(Obstacle.Range, new FlightReason.CannotGetHome()));
        }

        return (_failsafes.UsesPads ? Battery.Refusal(context.Now, _body, task) : null) ?? BidDecision.Propose(
            BidCost.Of(_plan, _number, Position, task),
            new BidTerms { Metres = task.Locations.Min(Position.DistanceTo) });
    }

    public bool OnAwarded(AgentContext context, HeldTask held)
    {
        if (_plan.LegOf(held.Task.Id) is VisitLeg visit)
        {
            return _contracts.Held.Count == Route.Points.Count + 1
                && Route.TryTake(context, visit, visit.IndexOf(held.Task.Id));
        }

        if (HasWithdrawn || _contracts.Held.Count > 1 || Battery.IsAway)
        {
            return false;
        }

        if (_plan.LegOf(held.Task.Id) is not LandingLeg)
        {
            Battery.Resume();
        }

        _pilot.Take(held.Task, _body);
        _contracts.Start(context, held.Task.Id);
        return true;
    }

    public bool OnCancelled(AgentContext context, HeldTask held, Reason reason)
    {
        if (_plan.PointOf(held.Task.Id) is not null)
        {
            Route.Remove(context, held.Task.Id);
            return true;
        }

        _pilot.GiveBack();
        if (reason.Data is FlightReason.Relieved)
        {
            Battery.Leave(context.Now, _body);
        }

        return true;
    }

    /// <summary>
    /// Reports the held task, if any, as done. With a <paramref name="failure"/>, reports all held tasks as failed.
    /// </summary>
    public void Finish(AgentContext context, FlightReason? failure)
    {
        if (failure is not null && Route.Points.Count > 0)
        {
            Route.GiveBackAll(context, failure);
            return;
        }

        _pilot.Drop();
        if (_contracts.Held is not [HeldTask held])
        {
            return;
        }

        if (failure is null)
        {
            _contracts.Complete(context, held.Task.Id);
        }
        else
        {
            _pilot.GiveBack();
            _contracts.Fail(context, held.Task.Id, failure);
        }
    }

    public void Report(AgentContext context)
    {
        Body body = _body.Estimate;
        if (_failsafes.Landing is null && Battery.Spot is null)
        {
            _pilot.Formation.Lead(context, body);
        }

        double? error = _pilot.SlotError(context.Now, body.Position);
        var status = new StatusReport(
            body, _body.IsAirborne, _failsafes.Withdrawal, error is null ? -1 : _contracts.Held[0].Task.Id.Number,
            Math.Round(error ?? 0, 3), Found, _pilot.Visit.Rest ?? _pilot.Search.Rest);
        _body.Missing.SendNotice(context);
        IMessage report = _plan.HasPads ? Battery.Report(status) : status;
        report = Link.Complete(context.Now, report, error, _body.Missing);
        context.Send(_plan.Ground, _pilot.Formation.AddSighting(report));
    }

    /// <summary>Ticks fall on whole multiples of the period, so that all drones move synchronously.</summary>
    private void StartFlying(AgentContext context)
    {
        context.Schedule(Ticks.After(context.Now, _plan.Tick) - context.Now, new FlightTick());
        if (_plan.Ground != AgentId.None)
        {
            _contracts.Register(context, _plan.Ground);
            context.Schedule(Ticks.After(context.Now, _plan.Control.Beacon) - context.Now, new ReportTick());
        }
    }

    /// <summary>
    /// A flocking drone starts with a small random velocity, since the flocking law needs an initial direction. A drone
    /// on the ground gets a much smaller one.
    /// </summary>
    private Vec3 Launch(AgentContext context)
    {
        if (!_plan.IsFlock)
        {
            return Vec3.Zero;
        }

        var direction = new Vec3(context.Random.NextUniform(-1, 1), context.Random.NextUniform(-1, 1), 0);
        return direction * (_plan.Flock.Speed * (Pad.Z > 0 ? LaunchShare : GroundedLaunchShare));
    }

    /// <summary>A drone whose show path begins in the air starts with that path's velocity.</summary>
    private Body ShowStart(AgentContext context) =>
        Pad.Z > 0 ? _pilot.Show!.At(Ticks.After(context.Now, _plan.Tick).Seconds) : Body.At(Pad);

    private void Fly(AgentContext context)
    {
        _body.Sense(context);
        _failsafes.Review(context);
        Route.Proceed(context);
        Setpoint? setpoint = _pilot.Steer(context, _body, _failsafes);
        if (!_body.IsAirborne && setpoint?.Velocity.Z > 0 && !_failsafes.AllowsTakeOff(context))
        {
            setpoint = null;
        }

        bool isRecorded = _plan.IsSampledAt(context.Now);
        if (isRecorded)
        {
            _pilot.Sample(context, _body);
        }

        bool wasAirborne = _body.IsAirborne;
        _body.Move(context, setpoint);
        _pilot.Formation.SendToNeighbours(context, _body.Estimate);
        if (!wasAirborne && isRecorded && _body.FallCause is FlightReason cause)
        {
            context.Emit(new AgentCrashed(new FlightReason.Fell(cause), SupervisionDirective.Stop, SimTime.Never));
            context.Stop(new FlightReason.Fell(cause));
            return;
        }

        if (wasAirborne && _body.FallCause is null && _pilot.IsLanding
            && _pilot.Lander.StandsOn(_pilot.Lander.Home, _body))
        {
            _failsafes.OnLanded(context);
        }

        Battery.Wait(context, _body, _pilot.Lander);
        Route.Report(context);
        if (_pilot.Outcome(context, _body) is { } outcome)
        {
            if (outcome.Failure is FlightReason.LeftGap)
            {
                // The station should know where the gap is when the strip is returned.
                Report(context);
            }

            Finish(context, outcome.Failure);
        }
    }

    /// <summary>
    /// Whether a peer that is lost on the ground must keep broadcasting for a while, as it does while it descends.
    /// Otherwise the other peers would expect it to take off, and would wait for their turn.
    /// </summary>
    private bool MustBroadcastDown(AgentContext context) => IsLost && _plan.LostLink is { Turns: not null }
        && context.Now < context.World.DownSince(context.Self) + _plan.Control.LinkTimeout;
}
