using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>The lost-link procedure, which all drones and the station know before take-off. Its times count from the
/// last contact of two drones. At first each stays behind a <see cref="Boundary"/>. A drone that has also lost the
/// station waits where it would have stopped, and then flies to a landing by its <see cref="WayOut"/>. The other drone
/// stays out of the <see cref="Reservation"/> for that flight, or, if it is lost too, leaves by the same
/// <see cref="WayOutSchedule"/>.</summary>
/// <remarks>On a one-way flight, the drone chooses where to land as if its battery were half full, because the others
/// do not know its charge.
/// <para>The others keep the space of a lost drone clear until its latest possible turn to leave. The wait grows with
/// the square root of the number of drones. It ends sooner only if they or the station hear the lost drone say that it
/// is on the ground.</para>
/// </remarks>
[Immutable]
internal sealed class LostLinkPlan
{
    /// <summary>The time that other drones get to leave a reserved space, s.</summary>
    public const double ClearingSeconds = 5;

    /// <summary>In a larger fleet, the broadcasts of distant drones are simulated only around
    /// <see cref="LinkOutages"/>, since time and memory would grow with the square of the fleet. At other times a drone
    /// learns of those drones from the station.</summary>
    private const int MaxFullRoll = 256;

    private const long RollMicros = 200_000, LargeFleetRollMicros = 500_000;

    /// <summary>The time to fly back to a stopping point, in time constants of braking.</summary>
    private const double ReturnFactor = 3;

    /// <summary>The longest wait for a turn to leave is this time multiplied by the square root of the number of
    /// drones, s.</summary>
    private const double TurnSeconds = 6;

    private const double MaxDoubtSeconds = 6;

    private readonly Lazy<ReturnHeightSelector> _layers;
    private readonly Lazy<WayOut[]> _sampleWays;

    /// <param name="plan">The flight, with the limits of its weakest drone. Its reserves are not yet raised for this
    /// procedure.</param>
    /// <param name="link">The usual link of its network.</param>
    /// <param name="hasStation">False for peers.</param>
    public LostLinkPlan(FlightPlan plan, LinkSpec link, bool hasStation)
    {
        Flight = plan;
        Peers = hasStation ? null : new PeerHeightAssignment(plan);
        Turns = Peers is not null && plan.Visits is not null ? new PeerTurnTakingSchedule(plan, Peers) : null;
        Schedule = new WayOutSchedule(this);
        _layers = new Lazy<ReturnHeightSelector>(() => new ReturnHeightSelector(plan));
        _sampleWays = new Lazy<WayOut[]>(() => SampleWaysOut.Of(this));
        RollPeriod = plan.Tick * Math.Max(1, (HasFullRoll ? RollMicros : LargeFleetRollMicros) / plan.Tick.Micros);
        double gap = Math.Max(link.Burst.Seconds, plan.Tick.Seconds * link.Loss / (1 - link.Loss));
        Doubt = link.Loss > 0 ? RollPeriod + SimDuration.FromSeconds(Math.Min(MaxDoubtSeconds, 2 * gap)) : default;
        StopsAfter = SilenceDetector.SilentAfter(plan) + plan.TalkTime + (RollPeriod * 3) + Doubt;
        ReservedAfter = SimDuration.FromSeconds(Math.Max(
            SilenceDetector.LostAfter(plan).Seconds, StopsAfter.Seconds + (ReturnFactor * plan.BrakingSeconds)));
    }

    public FlightPlan Flight { get; }

    public SeparationParameters Guard => Flight.Guard!;

    /// <summary>The separate heights for peers that lose each other; null if there is a station.</summary>
    public PeerHeightAssignment? Peers { get; }

    /// <summary>Null unless peers fly a mission with a visit.</summary>
    public PeerTurnTakingSchedule? Turns { get; }

    public WayOutSchedule Schedule { get; }

    /// <summary>Built on first use, since the layers need path planning, which most runs never need.</summary>
    public ReturnHeightSelector Layers => _layers.Value;

    /// <summary>The ways by which the reserves are set, and the procedure is checked before the flight.</summary>
    public WayOut[] SampleWays => _sampleWays.Value;

    public bool HasFullRoll => Flight.Drones.Count <= MaxFullRoll;

    /// <summary>How often each pair of drones renews its contact.</summary>
    public SimDuration RollPeriod { get; }

    /// <summary>By how much different drones' times of last contact with the same drone may differ, because of the
    /// network's usual losses.</summary>
    public SimDuration Doubt { get; }

    /// <summary>The time after the last contact at which a drone that has lost the station turns back to its stopping
    /// point.</summary>
    public SimDuration StopsAfter { get; }

    /// <summary>The time after the last contact by which the drone must be at its stopping point. The reservation then
    /// replaces the boundary.</summary>
    public SimDuration ReservedAfter { get; }

    /// <summary>The time after the last contact at which the first lost drone may leave.</summary>
    public SimDuration LeavesAfter => ReservedAfter + SimDuration.FromSeconds(ClearingSeconds);

    /// <summary>How much later than the first lost drone the last may leave, s.</summary>
    public double LongestTurn => TurnSeconds * Math.Sqrt(Flight.Drones.Count);

    /// <summary>For how long an unheard drone still counts as present. On a lossy network, some link of a large fleet
    /// is always in a long outage, so this includes the time for the station to relay.</summary>
    public SimDuration PresenceTimeout(bool isRelayed) =>
        isRelayed || Doubt > SimDuration.Zero ? Doubt + SilenceDetector.SilentAfter(Flight) : SimDuration.Zero;

    /// <summary>The start of the roll call that is under way at an instant.</summary>
    public SimTime RollAt(SimTime now) => new(now.Micros - (now.Micros % RollPeriod.Micros));
}
