using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>Measures on the true tracks for how long each formation had a drone in every slot at the end of its course.
/// </summary>
/// <remarks>
/// This can exceed the leg's <c>hold</c>, which the ground station counts from the drones' reports. The station stops
/// counting while it takes a silent drone's slot for vacant, and resumes only when a new drone is within one tolerance
/// of the slot. The time that a hold took runs from its first instant on station to the end of the leg.
/// </remarks>
internal sealed class TimeOnStation(FlightPlan plan, MissionProgress progress)
{
    /// <summary>The summary does not mention a hold that overran by no more than this, s.</summary>
    private const double ToleratedOverrun = 5;

    private readonly SortedDictionary<int, LegHold> _holds = [];

    /// <summary>When the hold of each leg was flown, interruptions included.</summary>
    private readonly SortedDictionary<int, HoldSpan> _spans = [];

    /// <summary>
    /// The last slot of each drone during a hold. A drone whose computer is down may still hover there.
    /// </summary>
    private readonly Dictionary<int, (int Leg, int Slot)> _slotOf = [];

    /// <summary>A clause on the holds that were not flown in full; null if there are none.</summary>
    public string? Trouble
    {
        get
        {
            if (_holds.Keys.Where(IsShort).ToArray() is not [int leg, .. int[] others])
            {
                return null;
            }

            double held = _holds[leg].Held.Seconds;
            return Invariant($"leg {leg + 1} was held for {held:0} of {HoldOf(leg):0.#} s")
                + (others.Length > 0 ? $", and {MissionVerdict.Some(others.Length, "other hold")} fell short" : "");
        }
    }

    /// <summary>
    /// The greatest true distance from its slot at which a drone that has arrived still counts as in it, m.
    /// </summary>
    public static double SlotReach(FlightPlan plan) =>
        (SlotArrivals.Hysteresis * plan.Control.Tolerance) + (MissionVerdict.GpsDeviations * plan.Gps.Noise);

    /// <summary>The hold that overran most, with the reason; null if none overran.</summary>
    public FlightDelayNote? Stretch(Setbacks setbacks)
    {
        int[] legs = [.. _spans.Keys.Where(leg => IsStretched(leg) && ReasonFor(leg, setbacks) is not null)];
        if (legs.Length == 0)
        {
            return null;
        }

        int worst = legs.MaxBy(StretchOf);
        string text = Invariant($"the hold of leg {worst + 1} took {HoldOf(worst) + StretchOf(worst):0} s ")
            + Invariant($"instead of {HoldOf(worst):0.#} s ({ReasonFor(worst, setbacks)})")
            + (legs.Length > 1 ? $", and {MissionVerdict.Some(legs.Length - 1, "other hold")} took longer too" : "");

        // With pads, a hold is meant to pause for fresh batteries.
        return new FlightDelayNote(text, !plan.HasPads && StretchOf(worst) >= SlotArrivals.MaxStallSeconds);
    }

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case LegBegan began when plan.LegAt(began.Leg) is FormationLeg { Escort: null } flown:
                _holds.TryAdd(began.Leg, new LegHold(EarliestDepartureOf(flown, record.Time)));
                break;
            case FormationReady ready when _holds.TryGetValue(ready.Leg, out LegHold hold):
                _holds[ready.Leg] = hold with { IsReady = true };
                var leg = (FormationLeg)plan.Legs[ready.Leg];
                SimTime departure = leg.MovesWhileForming ? hold.Began : leg.Route.DepartureFrom(record.Time);
                _spans.TryAdd(ready.Leg, new HoldSpan(departure + SimDuration.FromSeconds(leg.Course.Seconds)));
                break;
            case LegEnded ended when _holds.TryGetValue(ended.Leg, out LegHold hold):
                _holds[ended.Leg] = hold with { IsOver = true };
                _spans[ended.Leg] = _spans.GetValueOrDefault(ended.Leg) with { Until = record.Time };
                break;
        }
    }

    /// <summary>Takes the samples of an instant for a current leg.</summary>
    public void OnInstant(SimTime at, int leg, List<(AgentId Agent, DroneSampled Sample)> samples)
    {
        if (!_holds.TryGetValue(leg, out LegHold hold) || !hold.IsReady || hold.IsOver)
        {
            return;
        }

        // Check the time too, since a course may pass through its end point, or begin there.
        var formation = (FormationLeg)plan.Legs[leg];
        if (!formation.FliesThrough && (at - hold.Began).Seconds >= formation.Course.Seconds
            && IsComplete(formation, samples))
        {
            _holds[leg] = hold with { Held = hold.Held + plan.Control.Sample };
            if (_spans.TryGetValue(leg, out HoldSpan span) && span.From is null && at >= span.Earliest)
            {
                _spans[leg] = span with { From = at };
            }
        }
    }

    public void Report(MetricSet metrics)
    {
        if (plan.Legs.Any(leg => leg is FormationLeg { Escort: null }))
        {
            metrics.Set(DroneMetrics.FormationTimeOnStationSeconds, _holds.Values.Sum(hold => hold.Held.Seconds));
        }
    }

    /// <summary>A leg that takes over in flight has set off before the station begins it.</summary>
    private SimTime EarliestDepartureOf(FormationLeg leg, SimTime began) =>
        leg.Change is not null && plan.Legs.OfType<FormationLeg>().First(other => other.Next == leg.Number
            && other.FliesThrough) is var before
            ? _holds[before.Number].Began + SimDuration.FromSeconds(before.Course.Seconds)
            : leg.Route.DepartureFrom(began);

    private double HoldOf(int leg) => ((FormationLeg)plan.Legs[leg]).Route.Hold.Seconds;

    /// <summary>By how much a hold that is over took longer than planned, s.</summary>
    private double StretchOf(int leg) =>
        _spans[leg] is { From: SimTime from, Until: SimTime until } ? (until - from).Seconds - HoldOf(leg) : 0;

    /// <summary>
    /// Whether a hold overran. Unpinned consensus formations are exempt, since they hold until they converge.
    /// </summary>
    private bool IsStretched(int leg) =>
        !plan.IsUnpinned && HoldOf(leg) > 0 && StretchOf(leg) > ToleratedOverrun && !IsShort(leg);

    /// <summary>
    /// Why a hold overran; null if the formation was complete throughout, and only took time to settle.
    /// </summary>
    private string? ReasonFor(int leg, Setbacks setbacks)
    {
        HoldSpan span = _spans[leg];
        double incomplete = HoldOf(leg) + StretchOf(leg) - _holds[leg].Held.Seconds;
        return setbacks.During(span.From!.Value, span.Until!.Value)
            ?? (incomplete > ToleratedOverrun
                ? Invariant($"drones were out of their slots for {incomplete:0} s")
                : null);
    }

    /// <summary>
    /// Whether a hold was cut short. A flight that ends before the hold is reported as an unfinished leg instead.
    /// </summary>
    private bool IsShort(int leg) => _holds[leg] is var hold && (hold.IsOver || hold.Held > SimDuration.Zero)
        && hold.Held.Seconds < HoldOf(leg) - SlotArrivals.HoldAllowance - plan.Control.Sample.Seconds;

    private bool IsComplete(FormationLeg leg, List<(AgentId Agent, DroneSampled Sample)> samples)
    {
        Reference end = leg.Course.End;
        IReadOnlyList<Vec3> offsets = leg.Shape.With(progress.SlotsOf(leg.Number)).Offsets;
        bool[] isTaken = new bool[offsets.Count];
        foreach (int gap in progress.GapsOf(leg.Number))
        {
            isTaken[gap] = true;
        }

        foreach ((AgentId drone, DroneSampled sample) in samples)
        {
            if (sample.Leg == leg.Number && sample.Slot >= 0)
            {
                _slotOf[drone.Index] = (leg.Number, sample.Slot);
            }

            (int lastLeg, int slot) = _slotOf.GetValueOrDefault(drone.Index, (-1, -1));
            if (lastLeg == leg.Number && slot < offsets.Count)
            {
                isTaken[slot] |= plan.IsUnpinned ? sample.Slot == slot : IsAt(sample, end.Place(offsets[slot]));
            }
        }

        return !isTaken.Contains(false);
    }

    private bool IsAt(DroneSampled sample, Vec3 place)
    {
        if (sample.Position.DistanceTo(place) > SlotReach(plan))
        {
            return false;
        }

        bool stands = sample.Velocity == Vec3.Zero && plan.Airspace.Terrain.HeightOf(sample.Position) <= 0;
        return !stands || plan.Airspace.Terrain.HeightOf(place) < SlotArrivals.Grounded;
    }

    /// <summary>
    /// The time span of a hold. It begins when all drones are first in place, but not before the course could have been
    /// flown.
    /// </summary>
    private readonly record struct HoldSpan(SimTime Earliest, SimTime? From = null, SimTime? Until = null);

    private readonly record struct LegHold(
        SimTime Began, SimDuration Held = default, bool IsReady = false, bool IsOver = false);
}
