using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Escorts;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>Judges a flight from its events: what went wrong, and whether the mission has failed.</summary>
internal sealed class MissionVerdict(FlightPlan plan, IReadOnlyList<Fault> faults, MissionProgress progress)
{
    /// <summary>
    /// Drones may come as close as this share of the separation without a warning, since gusts are not known in
    /// advance.
    /// </summary>
    public const double Allowance = 0.95;

    /// <summary>
    /// A position error of up to this many standard deviations of the GPS noise is attributed to the GPS.
    /// </summary>
    public const double GpsDeviations = 5;

    /// <summary>How many drones fell, by cause.</summary>
    private readonly List<Reason> _falls = [];
    private readonly List<SlotMissed> _missed = [];
    private readonly List<DroneLanded> _landings = [];
    private readonly SortedSet<AgentId> _landed = [];
    private readonly List<BatteryRenewed> _renewals = [];

    /// <summary>When each target was first found, s.</summary>
    private readonly SortedDictionary<int, double> _found = [];

    /// <summary>The drones that have lost contact with the station, and have begun no task since.</summary>
    private readonly SortedSet<AgentId> _unlinked = [];

    /// <summary>The drones that have ever left their work because they had lost contact.</summary>
    private readonly SortedSet<AgentId> _interrupted = [];

    /// <summary>The drones that are lost, or have left the mission for good.</summary>
    private readonly SortedSet<AgentId> _gone = [];

    /// <summary>The drones that are lost, and not yet on the ground.</summary>
    private readonly SortedSet<AgentId> _adrift = [];
    private readonly SortedSet<AgentId> _lost = [];

    /// <summary>The drones that have left the mission, and have neither landed nor been lost since.</summary>
    private readonly SortedSet<AgentId> _returning = [];
    private readonly Fallbacks _fallbacks = new(plan);
    private readonly HomeLandings _homeLandings = new(plan);
    private readonly Whereabouts _whereabouts = new(plan);
    private readonly Setbacks _setbacks = new(plan, faults);
    private readonly SlotLags _lags = new(plan);
    private readonly TargetLog _targets = new(plan);
    private readonly DroppedSlots _dropped = new(plan, progress);

    /// <summary>The reason of each drone that has withdrawn from the mission.</summary>
    private readonly SortedDictionary<AgentId, Reason> _withdrawals = [];
    private readonly List<GroupGivenUp> _groupsGivenUp = [];
    private MissionGivenUp? _givenUp;

    /// <summary>
    /// False if this state was restored from an older version that lacked it, and so has seen no events.
    /// </summary>
    private bool _hasRead;
    private bool _hasLostDrone;
    private bool _isStationLost;

    /// <summary>Whether any drone that is now out of contact lost its link before the final landing.</summary>
    private bool _isUnlinkedEarly;
    private int _collisions;
    private int _breaches;
    private int _pathsLeft;
    private int _failedTasks;
    private double _halted;
    private double _closest = double.PositiveInfinity;

    /// <summary>The clause on a near miss that happened before a fork changed the separation; else null.</summary>
    private string? _formerNearMiss;

    public TimeOnStation Holds { get; } = new(plan, progress);

    public Attendance Attendance { get; } = new(plan);

    public MissionProgress Progress => progress;

    public IEnumerable<int> Found => _found.Keys;

    /// <summary>The drones that are lost for good.</summary>
    public IEnumerable<AgentId> Lost => _lost;

    /// <summary>The drones that left a mission that was given up, and have not landed since.</summary>
    public IEnumerable<AgentId> Returning => _givenUp is null ? [] : _returning;

    /// <summary>Whether something went wrong that the station, which has ended every leg, does not know or count.
    /// </summary>
    public bool FallsShort => _falls.Count > 0 || Holds.Trouble is not null || _targets.HasGivenUp;

    public bool HasFailed => _falls.Exists(cause => cause.Data is not FlightReason.PowerLost)
        || _failedTasks + _breaches + _pathsLeft > 0 || _givenUp is not null || _groupsGivenUp.Count > 0
        || HasNoDroneLeft || WaitsInVain || _targets.HasGivenUp || _landings.Exists(landing => landing.IsEmergency);

    public IReadOnlyList<string> Troubles => _hasRead
        ? [.. Accidents(), .. Omissions(), .. Interruptions(), .. DelaysThatAre(troubles: true), .. plan.Findings]
        : [];

    /// <summary>Clauses for the summary on minor delays in a flight that otherwise went well.</summary>
    public IEnumerable<string> MinorDelays => DelaysThatAre(troubles: false);

    /// <summary>The drones that have left a mission that the others continued, and that are not lost.</summary>
    public IEnumerable<AgentId> Left =>
        _givenUp is null ? _withdrawals.Keys.Union(Dropouts).Except(_lost).Order() : [];

    /// <summary>Whether the drones have landed because the station is lost for good.</summary>
    public bool WaitsInVain => _isStationLost && Unfinished is not null && _unlinked.Count > 0
        && _unlinked.Except(_gone).All(_whereabouts.HasLanded);

    /// <summary>The drones that a lost link has taken out of the mission, and that have not come back.</summary>
    private AgentId[] Dropouts =>
        _isUnlinkedEarly ? [.. _unlinked.Where(drone => !_whereabouts.EndsInReserve(drone, progress))] : [];

    /// <summary>The drones that the station did not hear, and that never took off. With pads, spares wait on the ground
    /// anyway, and a search may need no further drone.</summary>
    private AgentId[] Absentees => !plan.HasPads && plan.Legs.Any(leg => leg is FormationLeg)
        ? [.. _setbacks.Unheard().Except(_gone).Except(_unlinked).Where(_whereabouts.HasNotMoved)]
        : [];

    private bool HasNoDroneLeft => _hasLostDrone && _gone.Count == plan.Drones.Count && Unfinished is not null;

    /// <summary>The first leg that is neither over nor of a group that was given up; null if there is none.</summary>
    private MissionLeg? Unfinished =>
        progress.Unflown.FirstOrDefault(leg => !_groupsGivenUp.Exists(given => given.Group == leg.Group?.Name));

    public void OnEvent(in EventRecord record)
    {
        _hasRead = true;
        progress.OnEvent(record);
        _fallbacks.OnEvent(record);
        _homeLandings.OnEvent(record);
        _whereabouts.OnEvent(record);
        _setbacks.OnEvent(record);
        _lags.OnEvent(record, _setbacks);
        _dropped.OnEvent(record);
        _targets.OnEvent(record);
        Holds.OnEvent(record);
        Attendance.OnEvent(record);
        if (record.Agent.Index < plan.Drones.Count)
        {
            FollowLosses(record);
        }
        else
        {
            _isStationLost |= IsLoss(record.Event);
        }

        switch (record.Event)
        {
            case DroneSampled sample:
                if (sample.Closest >= 0)
                {
                    _closest = Math.Min(_closest, sample.Closest);
                }
                break;
            case DroneFell fell:
                _falls.Add(fell.Cause);
                break;
            case DroneRetired:
                _withdrawals[record.Agent] = new FlightReason.BatteryLow();
                break;
            case DroneWithdrew withdrew:
                _withdrawals[record.Agent] = withdrew.Reason;
                break;
            case SlotMissed missed:
                _missed.Add(missed);
                break;
            case DroneLanded landed:
                _landings.Add(landed);
                _landed.Add(record.Agent);
                break;
            case BatteryRenewed renewed:
                _renewals.Add(renewed);
                break;
            case TargetFound found:
                _found.TryAdd(found.Target, record.Time.Seconds);
                break;
            case LinkLost:
                OnLinkLost(record.Agent);
                break;
            case TaskStarted:
                _isStationLost = false; // Another agent has taken over its role.
                _unlinked.Remove(record.Agent);
                _isUnlinkedEarly &= _unlinked.Count > 0;
                break;
            case MissionGivenUp givenUp:
                _givenUp = givenUp;
                break;
            case GroupGivenUp givenUp:
                _groupsGivenUp.Add(givenUp);
                break;
            default:
                _halted += (record.Event as FormationResumed)?.Waited ?? 0;
                _collisions += record.Event is DronesCollided ? 1 : 0;
                _breaches += record.Event is FenceBreached ? 1 : 0;
                _pathsLeft += record.Event is PathLeft ? 1 : 0;
                _failedTasks += record.Event is TaskFailed or TaskExpired ? 1 : 0;
                break;
        }
    }

    public void SettleSeparation(FlightPlan before)
    {
        if ((before.Control.Separation, before.Ideal) != (plan.Control.Separation, plan.Ideal))
        {
            _formerNearMiss = NearMiss(before);
            _closest = double.PositiveInfinity;
        }
    }

    public void Report(MetricSet metrics)
    {
        Holds.Report(metrics);
        _lags.Report(metrics);
        _dropped.Report(metrics);
        _targets.Report(metrics);
        metrics.Set(DroneMetrics.DronesFallen, _falls.Count);
        if (plan.Legs.Any(leg => leg is FormationLeg))
        {
            metrics.Set(DroneMetrics.FormationSlotsMissed, _missed.Count);
            metrics.Set(DroneMetrics.FormationHaltedSeconds, plan.HasPads || _halted > 0 ? _halted : double.NaN);
        }

        if (plan.Control.Law is LawFamily.LeaderFollower or LawFamily.Consensus)
        {
            metrics.Set(DroneMetrics.FormationFallbacks, _fallbacks.Count);
        }

        foreach (bool isSwap in plan.BatteryPads.Select(pad => pad.Section.Swap is not null).Distinct())
        {
            metrics.Set(
                isSwap ? DroneMetrics.BatterySwaps : DroneMetrics.BatteryCharges,
                _renewals.Count(each => each.IsSwap == isSwap));
            metrics.Set(DroneMetrics.PadsWaitingSeconds, _renewals.Sum(each => each.Waited));
        }

        metrics.Set(DroneMetrics.DronesLanded, _landed.Count);
        metrics.Set(
            DroneMetrics.LandingFromHomeLargestM, _landings.Select(l => l.FromHome).DefaultIfEmpty(double.NaN).Max());
        metrics.Set(DroneMetrics.FenceBreaches, plan.Airspace.Fence is null ? double.NaN : _breaches);
        if (plan.Search is not null)
        {
            metrics.Set(DroneMetrics.SearchTargetsFound, _found.Count);
            metrics.Set(DroneMetrics.SearchLastFoundSeconds, _found.Values.DefaultIfEmpty(double.NaN).Max());
        }
    }

    internal static string Some(int count, string noun) => Invariant($"{count} {noun}{(count == 1 ? "" : "s")}");

    /// <summary>The name of a single drone, or else the number of drones.</summary>
    internal static string NameOrCount(FlightPlan plan, IReadOnlyCollection<AgentId> drones) =>
        drones.Count == 1 ? FlightPlan.NameOf(drones.First().Index, plan.Drones.Count) : Some(drones.Count, "drone");

    private static bool IsLoss(DomainEvent happened) =>
        happened is AgentStopped or AgentCrashed { Directive: SupervisionDirective.Stop };

    private void OnLinkLost(AgentId drone)
    {
        _unlinked.Add(drone);
        MissionLeg? leg = progress.Unflown.FirstOrDefault(unflown => unflown.IsFlownBy(drone));
        _isUnlinkedEarly |= leg is not null && leg.Number != plan.FinalLandingOf(drone.Index)?.Number;
        if (leg is FormationLeg or SearchLeg or VisitLeg)
        {
            _interrupted.Add(drone);
        }
    }

    private void FollowLosses(in EventRecord record)
    {
        bool isLost = IsLoss(record.Event);
        if (isLost)
        {
            _hasLostDrone = true;
            _lost.Add(record.Agent);
        }

        if (isLost || record.Event is DroneFell or DroneRetired or DroneWithdrew)
        {
            _gone.Add(record.Agent);
        }

        if (record.Event is DroneRetired or DroneWithdrew)
        {
            _returning.Add(record.Agent);
        }
        else if (isLost || record.Event is DroneLanded or DroneFell)
        {
            _returning.Remove(record.Agent);
        }

        if (record.Event is AgentStopped)
        {
            _adrift.Remove(record.Agent);
        }
        else if (isLost)
        {
            _adrift.Add(record.Agent);
        }
    }

    private string LostContact(IReadOnlyCollection<AgentId> drones) =>
        $"{NameOrCount(plan, drones)} lost contact with the station{_whereabouts.Of(drones)}";

    /// <summary>
    /// The clauses on either the serious or the minor delays. Delays are serious if one is long, or if the flight left
    /// something undone.
    /// </summary>
    private IEnumerable<string> DelaysThatAre(bool troubles)
    {
        FlightDelayNote[] delays =
            [.. new[] { _lags.Worst(_setbacks), Holds.Stretch(_setbacks), Attendance.Worst }.OfType<FlightDelayNote>()];
        bool areTroubles = Array.Exists(delays, static delay => delay.IsTrouble) || Omissions().Any();
        return areTroubles == troubles ? delays.Select(static delay => delay.Text) : [];
    }

    private string? NearMiss(FlightPlan flight) =>
        !flight.Ideal && flight.Findings.Count == 0 && _closest < Allowance * flight.Control.Separation
            ? Invariant($"drones came within {_closest:0.##} m instead of {flight.Control.Separation:0.##} m")
            : _formerNearMiss;

    private IEnumerable<string> Accidents()
    {
        if (_collisions > 0)
        {
            yield return Some(_collisions, "collision");
        }
        else if (NearMiss(plan) is { } nearMiss)
        {
            yield return nearMiss;
        }

        foreach ((string cause, int count) in
            _falls.CountBy(cause => cause.Text).OrderBy(same => same.Key, StringComparer.Ordinal))
        {
            yield return $"{Some(count, "drone")} fell ({cause})";
        }

        if (_adrift.Any(drone => plan.FinalLandingOf(drone.Index) is not null))
        {
            yield return $"{Some(_adrift.Count, "lost drone")} still in the air";
        }

        if (_breaches > 0)
        {
            yield return $"the fence was crossed {Some(_breaches, "time")}";
        }

        if (_landings.Where(landing => landing.IsEmergency).ToArray() is { Length: > 0 } forced)
        {
            yield return Invariant(
                $"{Some(forced.Length, "emergency landing")}, up to {forced.Max(l => l.FromHome):0} m from home");
        }
    }

    /// <summary>
    /// A clause on links that were lost and restored. It is given only if it may explain why something was left undone.
    /// </summary>
    private IEnumerable<string> Interruptions()
    {
        int count = _interrupted.Except(_unlinked).Count();
        if (count > 0 && Omissions().Any())
        {
            string action = plan.Control.WithoutStation == WithoutStation.Land ? "began to land" : "turned for home";
            yield return $"{Some(count, "drone")} lost contact with the station for a time and {action}";
        }
    }

    private IEnumerable<string> Omissions()
    {
        foreach (GroupGivenUp group in _groupsGivenUp)
        {
            yield return Invariant($"group {group.Group} given up in leg {group.Leg + 1}: {group.Reason}");
        }

        foreach (string target in _targets.Troubles)
        {
            yield return target;
        }

        if (Holds.Trouble is string holds)
        {
            yield return holds;
        }

        if (_givenUp is not null)
        {
            yield return Invariant(
                $"mission given up in leg {_givenUp.Leg + 1} of {plan.Legs.Count}: {_givenUp.Reason}")
                + (!plan.HasPads && _givenUp.Reason.Data is FlightReason.BatteryLow ? $" ({plan.BatteryRemedy})" : "");
        }
        else if (HasNoDroneLeft)
        {
            yield return Invariant($"no drone is left in leg {Unfinished!.Number + 1} of {plan.Legs.Count}");
        }
        else if (Unfinished is { } leg)
        {
            string cause = _unlinked.Count == 0 ? "time ran out" : $"{LostContact(_unlinked)}; mission unfinished";
            yield return Invariant($"{cause} in leg {leg.Number + 1} of {plan.Legs.Count}");
        }
        else if (Dropouts is { Length: > 0 } dropouts)
        {
            yield return $"{LostContact(dropouts)}; the others flew on";
        }

        if (progress.HasEndedAny && Absentees is { Length: > 0 } absent)
        {
            yield return $"{NameOrCount(plan, absent)} had no contact with the station and never took off";
        }

        if (_missed.MaxBy(missed => missed.Metres) is { } worst)
        {
            yield return Invariant(
                $"{FlightPlan.NameOf(worst.Drone.Index, plan.Drones.Count)} ended leg {worst.Leg + 1} ")
                + Invariant($"{worst.Metres:0.#} m from its slot")
                + (_missed.Count > 1 ? $", and {Some(_missed.Count - 1, "other slot")} stayed empty" : "");
        }

        if (_homeLandings.Trouble is string landings)
        {
            yield return landings;
        }

        if (_fallbacks.Trouble is string fallbacks)
        {
            yield return fallbacks;
        }

        if (_pathsLeft > 0)
        {
            yield return $"{Some(_pathsLeft, "drone")} could not follow the show";
        }

        foreach (Reason reason in _withdrawals.Values.Distinct().Where(reason => reason != _givenUp?.Reason)
            .OrderBy(reason => reason.Text, StringComparer.Ordinal))
        {
            bool lacksPads = !plan.HasPads && !plan.IsFlock && reason.Data is FlightReason.BatteryLow;
            AgentId[] drones = [.. _withdrawals.Where(drone => drone.Value == reason).Select(drone => drone.Key)];
            string remedy = lacksPads ? $"; {plan.BatteryRemedy}" : "";
            yield return $"{NameOrCount(plan, drones)} left the mission ({reason}{remedy})";
        }

        if (plan.Search?.Search.Targets.Count is int targets && _found.Count < targets)
        {
            yield return Invariant($"{targets - _found.Count} of {Some(targets, "target")} not found");
        }
    }
}
