using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Escorts;

/// <summary>The ground station's part in a leg that follows or orbits: it passes the drones' latest sighting on, turns
/// the formation, and decides when the leg is over. It senses nothing itself.</summary>
internal sealed class EscortControl(FlightPlan plan)
{
    /// <summary>How long a formation waits for a target that it has lost, s.</summary>
    public const double WaitSeconds = 60;

    /// <summary>The limit for the outermost slot when an orbit or a turn begins and ends, m/s^2.</summary>
    public const double TurnAcceleration = 1;

    /// <summary>The limit for the outermost slot when the formation turns to a new course, m/s.</summary>
    private const double TurnSpeed = 3;

    /// <summary>The rate of that turn for each radian that is left, 1/s.</summary>
    private const double TurnGain = 0.5;

    private readonly TargetProgress _progress = new(plan);
    private int _leg;
    private Sighting? _latest;
    private FrameHeading _heading;

    /// <summary>For how long drones have reported without a sighting, s. Silence says nothing of the target.</summary>
    private double _unseen;
    private bool _hasReports;
    private bool _isSeen;

    private FormationLeg Leg => (FormationLeg)plan.Legs[_leg];

    private Escort Escort => Leg.Escort!;

    private bool IsGivenUp => _unseen >= WaitSeconds;

    public void Begin(FormationLeg leg, SimTime now)
    {
        _leg = leg.Number;
        _progress.Begin(Escort, goesOn: leg.Change is not null);
        if (leg.Change is null)
        {
            _latest = null;
            _unseen = 0;
            _isSeen = false;
            _heading = new FrameHeading(now, AngleOf(leg.Course.End.Heading), Rate: 0, NextRate: 0);
        }
    }

    /// <summary>Takes the report of a drone of the leg, and its sighting if it has one.</summary>
    public void Hear(Sighting? sighting)
    {
        _hasReports = true;
        if (sighting is Sighting seen && seen.Target == Escort.Target && !(_latest?.At >= seen.At) && !IsGivenUp)
        {
            _latest = seen;
            _unseen = 0;
            _progress.Note(seen.Target, seen.Body.Position, seen.At);
        }
    }

    /// <summary>To be called every <see cref="FrameHeading.RampSeconds"/>.</summary>
    public void Proceed(AgentContext context, SimTime departure)
    {
        Turn(context.Now, isUnderWay: context.Now >= departure && !IsEnding(departure, context.Now));
        if (_latest is not Sighting latest || IsGivenUp)
        {
            return;
        }

        _unseen += _hasReports ? FrameHeading.RampSeconds : 0;
        _hasReports = false;
        string name = plan.Targets[latest.Target].Name;
        bool isSeen = _unseen <= Sighting.LostSeconds;
        if (isSeen != _isSeen)
        {
            _isSeen = isSeen;
            context.Emit(_isSeen ? new TargetSighted(_leg, name) : new TargetLost(_leg, name));
        }

        if (IsGivenUp)
        {
            context.Emit(new TargetGivenUp(_leg, name));
        }
    }

    /// <summary>An orbit brakes to rest first, which makes up for the angle that it lost in gaining speed.</summary>
    public bool IsOver(SimTime departure, SimTime now) => IsEnding(departure, now)
        && (Escort.OrbitRate == 0 || Leg.FliesThrough || _heading is { Rate: 0, NextRate: 0 });

    public IMessage AddTo(IMessage state) => new WithSighting(state, _latest, _heading);

    public Reference FrameAt(SimTime now) => new(
        _latest?.ReckonedAt(now).Position + Escort.Lift ?? Leg.Course.End.Origin, Vec3.Zero,
        FrameHeading.DirectionOf(_heading.At(now.Seconds).Angle), 0);

    private static double AngleOf(Vec3 direction) => StableMath.Atan2(direction.Y, direction.X);

    private bool IsEnding(SimTime departure, SimTime now) => IsGivenUp || _progress.IsOver(Escort, departure, now);

    private void Turn(SimTime now, bool isUnderWay)
    {
        (double angle, double rate) = _heading.At(now.Seconds);
        double reach = Math.Max(plan.Scale, Leg.Shape.With(Leg.Slots).Reach);
        double orbit = isUnderWay ? Escort.OrbitRate : 0;
        double wanted = Escort.OrbitRate > 0 ? orbit : RateToCourse(angle, reach);
        double step = TurnAcceleration * FrameHeading.RampSeconds / reach;
        _heading = new FrameHeading(now, angle, rate, Math.Clamp(wanted, rate - step, rate + step));
    }

    /// <summary>The rate at which to turn to the target's course, rad/s. An error that hardly moves a slot is left.
    /// </summary>
    private double RateToCourse(double angle, double reach)
    {
        double error = (Leg.Route.Heading ?? _progress.Course) is Vec3 goal
            ? Math.IEEERemainder(AngleOf(goal) - angle, 2 * Math.PI)
            : 0;
        return Math.Abs(error) * reach < plan.Control.Tolerance / 2
            ? 0
            : Math.Clamp(TurnGain * error, -TurnSpeed / reach, TurnSpeed / reach);
    }
}
