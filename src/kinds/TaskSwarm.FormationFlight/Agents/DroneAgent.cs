using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.FormationFlight.LostLinks;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Agents;

/// <summary>
/// A drone: flies in fixed control ticks, bids for tasks that it can fly home from, holds one task at a time, leads the
/// formation when elected, and goes home when its battery runs low or the ground station falls silent.
/// </summary>
/// <remarks>While it is down after a crash, its <see cref="FlightController"/> flies. It keeps the slot from its
/// checkpoint until the ground station reports another holder.</remarks>
internal sealed class DroneAgent : Agent, IParticipantHost, IMovesWhileDown
{
    private const double LaunchShare = 0.5;
    private const double GroundedLaunchShare = 0.02;
    private const string ContactLost = "radio contact lost";
    private static readonly SimDuration BatteryCheck = SimDuration.FromMillis(1000);

    private readonly FlightPlan _plan;
    private readonly int _number;
    private readonly DroneBody _body;
    private readonly FlightController _controller;
    private readonly DronePilot _pilot;
    private readonly ContractNetParticipant _contracts;
    private readonly BatteryKeeper _battery;
    private readonly StationLink _link;

    /// <summary>The first tick that the body has not flown.</summary>
    private SimTime _nextTick;
    private Withdrawal _withdrawal;
    private bool _isEmergency;
    private SimTime _nextBatteryCheck;

    /// <summary>Where it has chosen to land, while it has to leave a one-way flight.</summary>
    private Vec3? _chosenLanding;

    public DroneAgent(FlightPlan plan, ContractNetOptions options, int number)
    {
        _plan = plan.For(number);
        _number = number;
        _body = new DroneBody(_plan);
        _controller = new FlightController(_plan);
        _pilot = new DronePilot(_plan, number);
        _battery = new BatteryKeeper(_plan, number);
        _link = new StationLink(_plan);
        _contracts = new ContractNetParticipant(options, this);
    }

    public ContractNetParticipant Participant => _contracts;

    /// <summary>Where it takes itself to be.</summary>
    public Vec3 Position => _body.Estimate.Position;

    public bool IsAirborne => _body.IsAirborne;

    public bool IsLost => _controller.IsLost;

    public bool HasWithdrawn => _withdrawal != Withdrawal.None;

    /// <inheritdoc cref="Lookout.Found"/>
    public ImmutableArray<int> Found => _pilot.Lookout.Found;

    private bool HasGround => _plan.Ground != AgentId.None;

    private Withdrawal Shortage => EnergyBudget.MakesHeadway(_plan) ? Withdrawal.Battery : Withdrawal.Wind;

    private bool UsesPads => _plan.HasPads && !EnergyBudget.IsTooWindy(_plan);

    private Vec3 Pad => _plan.Pads[_number];

    /// <summary>Where it lands instead of at home, past the point of no return.</summary>
    private Vec3? Diversion => _chosenLanding == Pad ? null : _chosenLanding;

    /// <summary>Where it has to land whatever the mission says; null if it follows the mission.</summary>
    private LandingPlace? ForcedLanding
    {
        get
        {
            if (_isEmergency || (_plan.IsFlock && _withdrawal != Withdrawal.None))
            {
                return LandingPlace.Here;
            }

            if (_link.IsLost && _plan.Control.WithoutStation == WithoutStation.Land)
            {
                return LandingPlace.Here;
            }

            return _withdrawal != Withdrawal.None || _link.IsLost ? LandingPlace.Home : null;
        }
    }

    public override void OnStart(AgentContext context)
    {
        _link.ConfirmedAt = context.Now;
        _body.Place(context, _plan.Show is null ? new Body(Pad, Launch(context)) : ShowStart(context));
        StartFlying(context);
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        _pilot.Restart(context);
        _link.Restart(context.Now, missesDrone: _body.Missing.MissesAny(context.Now));
        _contracts.OnRestart(context);
        StartFlying(context);
        if (_isEmergency)
        {
            Withdraw(context, Shortage);
        }
        else if (_link.IsLost)
        {
            // Its checkpoint may be from before it gave its task up.
            Finish(context, ContactLost);
        }
    }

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
        if (_controller.Fly(context, _body))
        {
            context.Schedule(_plan.Tick, tag);
        }
        else if (IsLost || _body.FallCause is not null)
        {
            context.Stop(_body.FallCause is string cause ? $"fell: {cause}" : "is on the ground");
        }
    }

    public void TakeBodyOf(IMovesWhileDown failed)
    {
        var before = (DroneAgent)failed;
        _body.TakeOver(before._body);
        _link.TakeOver(before._link);
        _pilot.Exit.TakeOver(before._pilot.Exit);
        _nextTick = before._nextTick;
        _isEmergency |= before._isEmergency || before._controller.HasEndedFlight;
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is UnheardState unheard)
        {
            _link.Doubt(unheard.HeardAt);
            message = unheard.State;
        }
        else if (message is MissionState or PadState or HeartbeatHeard)
        {
            _link.ConfirmedAt = context.Now;
        }

        switch (message)
        {
            case MissionState mission:
                _pilot.Hear(mission);
                break;
            case PadState state:
                _pilot.Hear(state.Mission, state.Halt);
                _battery.Hear(state.Award, _body);
                break;
            case StripAdvice advice:
                _pilot.Search.Advice = advice;
                _battery.Hear(advice, context.Now, _body);
                break;
            case LeaderState leader:
                // A leader that has missed a halt must not send the others on.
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
            default:
                _contracts.OnMessage(context, sender, message);
                break;
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is FlightTick)
        {
            // After a restart, the flight controller's last timer comes too.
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

    /// <summary>The station calls the nearest drones, so one that could not get home from that task has no other.
    /// With pads, only a formation that is out of range leaves it nothing to do.</summary>
    public BidDecision Evaluate(AgentContext context, CallForProposals call)
    {
        BidDecision bid = Quote(context, call.Task, isLanding: false);
        if (!HasWithdrawn && bid.UnmetConstraint?.Obstacle == Obstacle.Range
            && (!UsesPads || (bid.Refusal == PadRange.Beyond && _plan.LegOf(call.Task.Id) is FormationLeg)))
        {
            Withdraw(context, Shortage);
        }

        return bid;
    }

    public Vec3? BidderPosition(SimTime now) => Position;

    public double? BidderBattery(SimTime now) => _plan.Ideal ? null : _body.State.EnergyJoules / _plan.Model.Battery;

    /// <summary>Its answer to a call, without consequences. A landing needs no energy for the way home.</summary>
    public BidDecision Quote(AgentContext context, TaskSpec task, bool isLanding)
    {
        if (_contracts.Held.Count > 0)
        {
            return BidDecision.Refuse("has a slot", new UnmetConstraint(Obstacle.Room, "flies with another slot"));
        }

        if (_link.IsLost)
        {
            return BidDecision.Refuse("has not rejoined yet");
        }

        if (_pilot.IsDropped(task.Id))
        {
            return BidDecision.Refuse("has not heard of the slot");
        }

        if (HasWithdrawn || (!isLanding && !_plan.Ideal && !UsesPads
            && _body.State.EnergyJoules < EnergyBudget.ForTask(_plan, task, Position, Pad, _pilot.Flown(context.Now))))
        {
            return BidDecision.Refuse(
                (HasWithdrawn ? _withdrawal : Shortage).Text(),
                new UnmetConstraint(Obstacle.Range, "could not fly it and get home"));
        }

        return (UsesPads ? _battery.Refusal(context.Now, _body, task) : null) ?? BidDecision.Propose(
            BidCost.Of(_plan, _number, Position, task),
            new BidTerms { Metres = task.Locations.Min(Position.DistanceTo) });
    }

    public bool OnAwarded(AgentContext context, HeldTask held)
    {
        if (_withdrawal != Withdrawal.None || _contracts.Held.Count > 1 || _battery.IsAway)
        {
            return false;
        }

        if (_plan.LegOf(held.Task.Id) is not LandingLeg)
        {
            _battery.Resume();
        }

        _pilot.Take(held.Task, _body);
        _contracts.Start(context, held.Task.Id);
        return true;
    }

    public bool OnCancelled(AgentContext context, HeldTask held, Reason reason)
    {
        _pilot.GiveBack();
        if (reason.Detail == ReliefRota.Relieved)
        {
            _battery.Leave(context.Now, _body);
        }

        return true;
    }

    /// <summary>Ticks fall on whole multiples of the period, so that all drones move synchronously.</summary>
    private void StartFlying(AgentContext context)
    {
        context.Schedule(Ticks.After(context.Now, _plan.Tick) - context.Now, new FlightTick());
        if (HasGround)
        {
            _contracts.Register(context, _plan.Ground);
            context.Schedule(Ticks.After(context.Now, _plan.Control.Beacon) - context.Now, new ReportTick());
        }
    }

    /// <summary>A flocking drone starts with a small random velocity: the flocking law needs an initial
    /// direction. On the ground, a trace of it is enough.</summary>
    private Vec3 Launch(AgentContext context)
    {
        if (!_plan.IsFlock)
        {
            return Vec3.Zero;
        }

        var direction = new Vec3(context.Random.NextUniform(-1, 1), context.Random.NextUniform(-1, 1), 0);
        return direction * (_plan.Flock.Speed * (Pad.Z > 0 ? LaunchShare : GroundedLaunchShare));
    }

    /// <summary>A show that begins in the air begins in motion.</summary>
    private Body ShowStart(AgentContext context) =>
        Pad.Z > 0 ? _pilot.Show!.At(Ticks.After(context.Now, _plan.Tick).Seconds) : Body.At(Pad);

    private void Fly(AgentContext context)
    {
        _body.Sense(context);
        CheckFitness(context);
        _link.IsDelayed |= _body.Missing.Review(context, _body, _link, _pilot.IsLanding);
        _link.Rejoin(context.Now, _body.Missing);
        _body.IsOffPlan |= _link.IsDelayed || HasWithdrawn || _battery.IsAway;
        _body.MustLand = _isEmergency;
        ChooseLanding();
        Setpoint? setpoint = _withdrawal == Withdrawal.Fall
            ? null
            : _pilot.Steer(context, _body, ForcedLanding, _battery.Spot ?? Diversion, _link.IsLost);
        bool isRecorded = _plan.IsSampledAt(context.Now);
        if (isRecorded)
        {
            _pilot.Sample(context, _body);
        }

        bool wasAirborne = _body.IsAirborne;
        _body.Move(context, setpoint);
        _pilot.Formation.SendToNeighbours(context, _body.Estimate);
        if (!wasAirborne && isRecorded && _body.FallCause is string cause)
        {
            context.Emit(new AgentCrashed($"fell: {cause}", SupervisionDirective.Stop, SimTime.Never));
            context.Stop($"fell: {cause}");
            return;
        }

        if (wasAirborne && _body.FallCause is null && _pilot.IsLanding
            && _pilot.Lander.StandsOn(_pilot.Lander.Home, _body))
        {
            bool isDiverted = _pilot.Exit.Way is { } way ? way.Pad is null : Diversion is not null;
            Vec3 home = isDiverted ? Pad : _pilot.Lander.Home;
            double fromHome = VectorMath.Horizontal(_body.State.Position - home).Length;
            bool isEmergency = _isEmergency || _pilot.Lander.IsStranded
                || (isDiverted && _plan.Control.WithoutStation != WithoutStation.Land);
            context.Emit(new DroneLanded(Math.Round(fromHome, 1), isEmergency));
            _isEmergency |= _plan.HasPads && _pilot.Lander.IsStranded;
        }

        _battery.Wait(context, _body, _pilot.Lander);
        if (_pilot.Outcome(context, _body) is { } outcome)
        {
            if (outcome.Failure == Searcher.LeftGap)
            {
                // The station should know where the gap is when the strip is returned.
                Report(context);
            }

            Finish(context, outcome.Failure);
        }
    }

    private void ChooseLanding()
    {
        if (ForcedLanding != LandingPlace.Home)
        {
            _chosenLanding = null;
        }
        else if (_pilot.Leg is not LandingLeg { Place: LandingPlace.Here })
        {
            _chosenLanding ??= OneWayFlight.Of(_plan)?.LandingFor(_number, Position, _body.State.EnergyJoules);
        }
    }

    /// <summary>The failsafes: a fall, the battery, the wind and the radio link. A show has only the first.</summary>
    private void CheckFitness(AgentContext context)
    {
        if (_body.FallCause is not null)
        {
            Withdraw(context, Withdrawal.Fall);
        }

        if (!_plan.Model.CanLift && !_plan.Ideal && _plan.Show is null)
        {
            Withdraw(context, Withdrawal.Weight);
        }

        bool isUnderWay = _body.IsAirborne || (_body.Missing.LeavesFrom is not null && _contracts.Held.Count > 0);
        if (_plan.Show is not null || !(isUnderWay || UsesPads) || _withdrawal == Withdrawal.Fall)
        {
            return;
        }

        if (!_plan.Ideal && context.Now >= _nextBatteryCheck)
        {
            _nextBatteryCheck = Ticks.After(context.Now, BatteryCheck);
            CheckBattery(context);
        }

        if (HasGround && isUnderWay && _link.TimesOut(context.Now))
        {
            LoseLink(context);
        }
    }

    private void CheckBattery(AgentContext context)
    {
        Vec3 position = _body.Estimate.Position;
        double joules = _body.State.EnergyJoules;
        bool isTooWindy = EnergyBudget.IsTooWindy(_plan);
        _isEmergency |= isTooWindy || (_body.IsAirborne && !_pilot.IsDescending(_body)
            && joules < EnergyBudget.ForEmergency(_plan, position));
        if (UsesPads)
        {
            KeepBattery(context);
        }
        else if (isTooWindy || (!_pilot.IsLanding && joules < EnergyBudget.ForLanding(_plan, position, Pad)))
        {
            Withdraw(context, Shortage);
        }
    }

    private void KeepBattery(AgentContext context)
    {
        if (ForcedLanding == LandingPlace.Here)
        {
            _battery.Resume();
        }
        else if (((_pilot.Leg as LandingLeg)?.Place ?? ForcedLanding) is LandingPlace place)
        {
            bool isLast = HasWithdrawn || (_pilot.Leg as LandingLeg)?.Number == _plan.Legs.Count - 1;
            _battery.Land(context.Now, _body, _pilot.Lander, place, isLast);
        }
        else
        {
            bool isBusy = _contracts.Held.Count > 0 || _pilot.IsInReserve;
            _battery.Work(context.Now, _body, isBusy, _pilot.Leg is FormationLeg);
        }

        if (_isEmergency || _battery.IsCutOff)
        {
            Withdraw(context, Withdrawal.Battery);
        }
        else if (_battery.IsAway && _contracts.Held.Count > 0)
        {
            // The station should know how far the task has got when it is returned.
            Report(context);
            Finish(context, BatteryKeeper.Leaves);
        }
    }

    /// <summary>Within range the station has failed, and the drone rejoins when it is back. Beyond range the mission
    /// would lead it there again.</summary>
    private void LoseLink(AgentContext context)
    {
        double metres = _body.Estimate.Position.DistanceTo(_plan.Station);
        context.Emit(new LinkLost(Math.Round(metres)));
        if (_pilot.IsLanding)
        {
            return;
        }

        if (_plan.RadioRange > 0 && metres > _plan.RadioRange)
        {
            Withdraw(context, Withdrawal.Radio);
        }

        Finish(context, ContactLost);
    }

    private void Withdraw(AgentContext context, Withdrawal why)
    {
        if (_withdrawal == Withdrawal.None && why != Withdrawal.Fall)
        {
            context.Emit(why == Withdrawal.Battery
                ? new DroneRetired(Math.Round(_body.State.EnergyJoules))
                : new DroneWithdrew(why.Text()));
        }

        if (_withdrawal == Withdrawal.None || why == Withdrawal.Fall)
        {
            _withdrawal = why;
        }

        Finish(context, why.Text());
    }

    /// <summary>Reports the task that it holds, if any, as done, or as failed for a reason.</summary>
    private void Finish(AgentContext context, string? failure)
    {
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

    private void Report(AgentContext context)
    {
        Body body = _body.Estimate;
        if (ForcedLanding is null && _battery.Spot is null)
        {
            _pilot.Formation.Lead(context, body);
        }

        double? error = _pilot.SlotError(context.Now, body.Position);
        var status = new StatusReport(
            body, _body.IsAirborne, _withdrawal, error is null ? -1 : _contracts.Held[0].Task.Id.Number,
            Math.Round(error ?? 0, 3), Found, _pilot.Search.Rest);
        _body.Missing.SendNotice(context);
        IMessage report = _plan.HasPads ? _battery.Report(status) : status;
        context.Send(_plan.Ground, _link.Complete(context.Now, report, error, _body.Missing));
    }
}
