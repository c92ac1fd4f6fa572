using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>Measures on the true tracks how well drones kept their slots once their formation had set off.</summary>
/// <remarks>
/// A drone lags while it is much farther from its slot than its closest approach so far. So a drone that is flying to a
/// new slot does not lag, unless it falls back.
/// </remarks>
internal sealed class SlotLags(FlightPlan plan)
{
    /// <summary>
    /// A drone lags if it has fallen back by this many times <c>control.tolerance</c>, plus its GPS error.
    /// </summary>
    private const double LagTolerances = 10;

    /// <summary>The summary does not mention a shorter lag in one leg, s.</summary>
    public const double NamedSeconds = 10;

    private readonly Dictionary<int, Pursuit> _pursuits = [];

    /// <summary>The lag of each drone in each leg, in the order of their beginnings.</summary>
    private readonly List<Lag> _lags = [];

    /// <summary>The legs whose formations have set off and are not yet released.</summary>
    private readonly SortedSet<int> _legs = [];
    private long _samples;
    private double _sum;
    private double _largest;

    /// <summary>How far a drone may fall back before it lags, m.</summary>
    public static double LagFrom(FlightPlan plan) =>
        (LagTolerances * plan.Control.Tolerance) + (MissionVerdict.GpsDeviations * plan.Gps.Noise);

    public void OnEvent(in EventRecord record, Setbacks setbacks)
    {
        switch (record.Event)
        {
            case DroneSampled { Slot: >= 0 } sample when _legs.Contains(sample.Leg):
                Follow(record.Agent, record.Time, sample, setbacks);
                break;
            case FormationReady ready when !plan.IsUnpinned:
                _legs.Add(ready.Leg);
                break;
            case LegBegan began when plan.LegAt(began.Leg) is ShowLeg:
                _legs.Add(began.Leg);
                break;
            case LegEnded ended:
                _legs.Remove(ended.Leg);
                break;
            case GroupGivenUp givenUp:
                _legs.Remove(givenUp.Leg);
                break;
            case MissionGivenUp:
                _legs.Clear();
                break;
            case TaskStarted when _pursuits.TryGetValue(record.Agent.Index, out Pursuit? pursuit):
                pursuit.Nearest = double.PositiveInfinity;
                break;
            case FormationResumed resumed:
                NoteHalt(record.Time.Seconds - resumed.Waited);
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        if (_samples > 0)
        {
            metrics.Set(DroneMetrics.FormationErrorMeanM, _sum / _samples);
            metrics.Set(DroneMetrics.FormationErrorLargestM, _largest);
            metrics.Set(
                DroneMetrics.FormationOutOfSlotSeconds, _lags.Select(lag => lag.Time.Seconds).DefaultIfEmpty().Max());
        }
    }

    /// <summary>
    /// The worst lag, with its reason; null if there is none. Shows report <see cref="PathLeft"/> instead.
    /// </summary>
    public FlightDelayNote? Worst(Setbacks setbacks)
    {
        Lag[] lags = [.. _lags.Where(lag => lag.Time.Seconds >= NamedSeconds && plan.Show is null)];
        if (lags.Length == 0)
        {
            return null;
        }

        // Prefer a drone with a reason of its own: the followers of a slow leader lag as much as the leader.
        Lag worst = lags.MaxBy(lag => (IsTrouble(lag), OwnReason(lag, setbacks) is not null, lag.Time))!;
        int others = lags.Select(lag => lag.Drone).Distinct().Count() - 1;
        string name = FlightPlan.NameOf(worst.Drone.Index, plan.Drones.Count);
        string text = Invariant($"{name} was up to {worst.Metres:0} m from its slot for {worst.Time.Seconds:0} s ")
            + Invariant($"in leg {worst.Leg + 1} ({ReasonFor(worst, setbacks)}){ResponseTo(worst)}")
            + (others > 0 ? $", and {MissionVerdict.Some(others, "other drone")} lagged too" : "");
        return new FlightDelayNote(text, IsTrouble(worst));
    }

    private static string? OwnReason(Lag lag, Setbacks setbacks) => setbacks.During(lag.From, lag.Until, lag.Drone);

    /// <summary>Whether a lag is serious: it is long even without the time that a detour alone explains.</summary>
    private static bool IsTrouble(Lag lag) => (lag.Time - lag.DetourTime).Seconds >= SlotArrivals.MaxStallSeconds;

    private static string ReasonFor(Lag lag, Setbacks setbacks)
    {
        string? own = OwnReason(lag, setbacks);
        if (lag.DetourTime > SimDuration.Zero)
        {
            return own is null ? $"{lag.Hazard} was in its way" : $"{lag.Hazard} was in its way, and {own}";
        }

        return own ?? setbacks.During(lag.From, lag.Until)
            ?? (lag.HasSlotMoved ? "it could not keep up" : "it could not hold its place");
    }

    private static string ResponseTo(Lag lag) => lag switch
    {
        { IsAwaited: true } => " until the formation halted",
        { HasSlotMoved: true } => " while the formation flew on",
        _ => "",
    };

    private void NoteHalt(double sinceSeconds)
    {
        foreach (Lag lag in _lags.Where(lag => _legs.Contains(lag.Leg) && lag.Until.Seconds >= sinceSeconds))
        {
            lag.IsAwaited = true;
        }
    }

    /// <summary>How far the target of a leg has moved in an interval, m. It may be faster than any drone.</summary>
    private double TargetMove(int leg, SimTime from, SimTime until) =>
        plan.LegAt(leg) is FormationLeg { Escort.Target: int target } && plan.Targets[target].Path is var path
            ? path.PositionAt(from.Seconds).DistanceTo(path.PositionAt(until.Seconds))
            : 0;

    private void Follow(AgentId drone, SimTime now, DroneSampled sample, Setbacks setbacks)
    {
        if (!_pursuits.TryGetValue(drone.Index, out Pursuit? pursuit) || pursuit.Leg != sample.Leg)
        {
            pursuit = new Pursuit { Leg = sample.Leg };
            _pursuits[drone.Index] = pursuit;
        }

        double error = sample.Position.DistanceTo(sample.Target);
        double reach = TimeOnStation.SlotReach(plan);

        // A slot jumps if the shape is redrawn, or if the formation goes back along its course.
        double moved = sample.Target.DistanceTo(pursuit.Target);
        double flown = (plan.TopSpeed * (now - pursuit.At).Seconds) + TargetMove(sample.Leg, pursuit.At, now);
        bool hasJumped = moved > reach + flown && !plan.Ideal;
        pursuit.Nearest = hasJumped ? error : Math.Min(pursuit.Nearest, error);
        pursuit.Target = sample.Target;
        pursuit.At = now;
        bool lags = error > pursuit.Nearest + LagFrom(plan);
        if (lags || pursuit.Nearest <= reach)
        {
            _samples++;
            _sum += error;
            _largest = Math.Max(_largest, error);
        }

        pursuit.Hazard = error <= reach ? null : pursuit.Hazard ?? HazardAhead(sample);
        pursuit.LagsSince = lags ? SimTime.Min(pursuit.LagsSince, now) : SimTime.Never;
        if (lags)
        {
            if (pursuit.Lag is null)
            {
                pursuit.Lag = new Lag { Drone = drone, Leg = sample.Leg, From = now };
                _lags.Add(pursuit.Lag);
            }

            Lag lag = pursuit.Lag;
            lag.Until = now;
            lag.Time += plan.Control.Sample;
            lag.Metres = Math.Max(lag.Metres, error);
            lag.Hazard ??= pursuit.Hazard;
            lag.HasSlotMoved |= moved > 0;
            if (lag.Hazard is not null && setbacks.During(pursuit.LagsSince, now, drone) is null)
            {
                lag.DetourTime += plan.Control.Sample;
            }
        }
    }

    /// <summary>The name of an obstacle or fence between a drone and its slot; null without one.</summary>
    private string? HazardAhead(DroneSampled sample) =>
        plan.Airspace.Blocking(sample.Position, sample.Target).Select(static one => one.Solid.Name).FirstOrDefault();

    /// <summary>How a drone follows its slot in one leg.</summary>
    private sealed class Pursuit
    {
        public int Leg { get; set; }

        /// <summary>Its least distance from the slot that it holds now, m.</summary>
        public double Nearest { get; set; } = double.PositiveInfinity;

        /// <summary>Where the slot was at the last sample, m.</summary>
        public Vec3 Target { get; set; }

        public SimTime At { get; set; }

        /// <summary>The obstacle or fence that has blocked the drone since it was last in its slot.</summary>
        public string? Hazard { get; set; }

        /// <summary>Since when the drone has lagged without a break; never if it does not lag now.</summary>
        public SimTime LagsSince { get; set; } = SimTime.Never;

        public Lag? Lag { get; set; }
    }

    /// <summary>All the time for which one drone has lagged in one leg.</summary>
    private sealed class Lag
    {
        public AgentId Drone { get; set; }

        public int Leg { get; set; }

        public SimTime From { get; set; }

        public SimTime Until { get; set; }

        public SimDuration Time { get; set; }

        /// <summary>The part of <see cref="Time"/> that a detour explains. An incident of the drone's own is blamed
        /// instead from when it happens until the drone has caught up.</summary>
        public SimDuration DetourTime { get; set; }

        /// <summary>Its largest distance from the slot.</summary>
        public double Metres { get; set; }

        /// <summary>The first obstacle or fence that lay between drone and slot.</summary>
        public string? Hazard { get; set; }

        public bool HasSlotMoved { get; set; }

        public bool IsAwaited { get; set; }
    }
}
