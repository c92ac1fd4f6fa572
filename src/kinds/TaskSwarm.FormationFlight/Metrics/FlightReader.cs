using System.Runtime.InteropServices;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Coverage;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Peers;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>
/// Reads a flight from its committed events: groups samples into instants of the whole swarm, for metrics and plots.
/// </summary>
/// <remarks>It is an audit without rules, so that it can correct the station's reason for ending the run.</remarks>
internal sealed class FlightReader(FlightPlan plan, IReadOnlyList<Fault> faults)
    : RunAudit, IRegionReader, IPlotSource, ITroubleSource, IAdviceSource
{
    /// <summary>
    /// An unpinned consensus formation is reported if it ends more than this many tolerances off its target.
    /// </summary>
    private const double FarAdrift = 3;

    private readonly List<(AgentId Agent, DroneSampled Sample)> _open = [];
    private readonly List<FlightInstant> _instants = [];
    private readonly Dictionary<int, ThinnedPath> _tracks = [];
    private readonly Dictionary<int, ThinnedPath> _heights = [];
    private readonly Dictionary<int, DroneSampled> _last = [];
    private readonly Dictionary<int, double> _metresOf = [];
    private readonly List<Moment> _moments = [];
    private readonly List<Mark> _failures = [];
    private readonly List<(AgentId Drone, SimTime At)> _losses = [];
    private readonly List<(SimTime Until, double Metres)> _formerTolerances = [];

    /// <summary>The drones whose computers are down. They are in the air, but no part of the flock.</summary>
    private readonly SortedSet<AgentId> _down = [];
    private readonly MissionVerdict _verdict = new(plan, faults, new MissionProgress(plan));
    private readonly CoverageReader _coverage = new(plan);
    private readonly LeastClearance _clearance = new(plan);
    private readonly LowestBattery _battery = new(plan);

    /// <summary>The clusters that simulation regions have found for instants that are not yet processed.</summary>
    [Transient]
    private readonly List<RegionClusters> _regions = [];
    [Transient]
    private double? _delayMargin;
    private SimTime _openAt;
    private int _collisions;
    private int _obstacleHits;
    private int _retired;
    private int _leaders;
    private double _metres;
    private double _highest;
    private double _fastest;
    private Vec3[] _lastTargets = [];
    private DroneSampled[] _lastFlying = [];

    public override IReadOnlyList<string> Rules => [];

    /// <summary>The last samples of drones in the air, by ascending drone number.</summary>
    public IReadOnlyList<DroneSampled> LastFlying => _lastFlying;

    /// <summary>
    /// The sampled instants in order of time. While groups fly separate legs, each has its own entry for an instant.
    /// </summary>
    public IReadOnlyList<FlightInstant> Instants => _instants;

    /// <summary>The tracks of drones, m, by ascending drone number; thinned out in long runs.</summary>
    public IEnumerable<(int Drone, IReadOnlyList<Vec3> Points)> Tracks =>
        ByDrone(_tracks).Select(static track => (track.Key, track.Value.Points));

    /// <summary>The heights of the drones of <see cref="Tracks"/>: seconds as X, metres as Z.</summary>
    public IEnumerable<IReadOnlyList<Vec3>> Heights => ByDrone(_heights).Select(static path => path.Value.Points);

    public IReadOnlyList<string> Troubles => [.. _verdict.Troubles, .. StillAirborne, .. Drift, .. _coverage.Troubles];

    /// <summary>The areas that should have been covered, but were not.</summary>
    public IEnumerable<SceneArea> Gaps => _coverage.Gaps;

    public bool HasFailed => _verdict.HasFailed;

    public IReadOnlyList<string> Advice => [.. FlightAdvice.Of(plan, this)];

    public FlightPlan Plan => plan;

    /// <inheritdoc cref="LeastClearance.FromObstacles"/>
    public double ObstacleClearance => _clearance.FromObstacles;

    /// <inheritdoc cref="ConsensusDelayMargin.MarginOf"/>
    public double DelayMargin => _delayMargin ??= ConsensusDelayMargin.MarginOf(plan);

    /// <summary>The drones that are lost for good, and where they last were, m.</summary>
    public IEnumerable<(int Drone, Vec3 At)> Lost => PlacesOf(_verdict.Lost);

    /// <summary>
    /// The drones that have left the mission for good without being lost, and their last positions, m.
    /// </summary>
    public IEnumerable<(int Drone, Vec3 At)> Left => PlacesOf(_verdict.Left);

    /// <summary>The drones that have not restarted when the run ends, and where they last were, m.</summary>
    public IEnumerable<(int Drone, Vec3 At)> Down => PlacesOf(_down.Except(_verdict.Lost));

    /// <inheritdoc cref="MissionVerdict.MinorDelays"/>
    public IEnumerable<string> MinorDelays => _verdict.MinorDelays.Concat(Visits.Delays);

    public VisitLog Visits { get; } = new(plan);

    /// <summary>The legs that are over, and never had all drones within the tolerance at once.</summary>
    public IEnumerable<int> LegsNeverFormed => Progress.Beginnings
        .Where(leg => Progress.IsOver(leg.Leg) && SecondsToForm(leg) is null).Select(leg => leg.Leg)
        .Where(leg => plan.LegAt(leg) is not FormationLeg { FliesThrough: true, Change: not null });

    public MissionProgress Progress => _verdict.Progress;

    private ClusterSearch Clusters => new(plan.Flock.ClusterRange, plan.Control.Collision, IsDense: !plan.IsFlock);

    /// <summary>
    /// A clause for the summary if the run ended with drones still flying home: the station waits only for drones that
    /// it hears.
    /// </summary>
    private IEnumerable<string> StillAirborne => _verdict.Returning.Count(IsAirborne) is > 0 and int count
        ? [$"{MissionVerdict.Some(count, "drone")} still in the air, so distance and energy lack the rest of the way"]
        : [];

    /// <summary>A clause if a formation without a pin has ended far from its place.</summary>
    private IEnumerable<string> Drift =>
        plan is { IsUnpinned: true, HasPlaceToBe: true } && _instants.LastOrDefault(i => i.Holders > 0) is var last
        && last.Error > FarAdrift * plan.Control.Tolerance
            ? [Invariant($"without control.pin, the formation ended {last.Error:0} m from its place")]
            : [];

    /// <summary>
    /// Rejects a fork that changes the part already flown, and judges that part by the parent run's plan.
    /// </summary>
    public void TakeOver(FlightPlan old, ForkPoint fork)
    {
        SimTime DepartureIn(MissionLeg leg) => fork.Parent.Cells[^1].Agent switch
        {
            GroundAgent station => station.DepartureIn(leg),
            MissionWorld world => world.Departure,
            _ => SimTime.Never,
        };
        new MissionFlownBeforeFork(Progress, [.. _verdict.Found], DepartureIn, fork.Now).RequireSame(old, plan);
        _verdict.SettleSeparation(old);
        if (old.Control.Tolerance != plan.Control.Tolerance)
        {
            _formerTolerances.Add((fork.Now, old.Control.Tolerance));
        }
    }

    public IEnumerable<RegionSum> SumUp(IReadOnlyList<EventRecord> events) => AirbornePairFinder.In(plan, events)
        .Select(instant => new RegionClusters(instant.At, instant.Swarm.Drones, Clusters.In(instant.Swarm)));

    public void OnSum(RegionSum sum) => _regions.Add((RegionClusters)sum);

    public override Reason TrueEnding(Reason stated)
    {
        if (_verdict.WaitsInVain && stated.Data is CommonEnding.OutOfTime)
        {
            return new MissionEnding.StationLost();
        }

        return stated.Data is MissionEnding.Flown && _verdict.FallsShort ? new MissionEnding.Over() : stated;
    }

    public override void OnEvent(in EventRecord record)
    {
        if (_open.Count > 0 && record.Time != _openAt)
        {
            CloseInstant();
        }

        _verdict.OnEvent(record);
        _coverage.OnEvent(record);
        _clearance.OnEvent(record);
        Visits.OnEvent(record);
        switch (record.Event)
        {
            case DroneSampled sample:
                _openAt = record.Time;
                _open.Add((record.Agent, sample));
                Follow(record.Agent.Index, sample);
                break;
            case AgentCrashed when record.Agent.Index < plan.Drones.Count:
                Lose(record);
                break;
            case AgentRestarted:
                _down.Remove(record.Agent);
                break;
            case LegBegan began:
                _moments.Add(new Moment(record.Time.Seconds, began.Formation));
                break;
            case LeadershipTaken taken:
                _leaders++;
                _moments.Add(new Moment(record.Time.Seconds, taken.Term == 1 ? "first leader" : "new leader"));
                break;
            case DronesCollided:
                _collisions++;
                break;
            case ObstacleHit:
                _obstacleHits++;
                break;
            case BatteryRenewed when _last.TryGetValue(record.Agent.Index, out DroneSampled? last):
                _battery.OnRenewed(record.Agent.Index, last);
                break;
            case DroneRetired:
                _retired++;
                LoseSlot(record);
                break;
            case DroneWithdrew or DroneFell when !_down.Contains(record.Agent):
                LoseSlot(record);
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        if (_open.Count > 0)
        {
            CloseInstant();
        }

        FlightMetrics.Report(plan, this, metrics);
        _verdict.Report(metrics);
        _coverage.Report(metrics);
        _clearance.Report(metrics);
        metrics.Set(DroneMetrics.BatteryLowestShare, _battery.Share);
        metrics.Set(DroneMetrics.HeightHighestM, _highest);
        metrics.Set(DroneMetrics.SpeedHighestMetresPerSecond, Math.Round(_fastest, 3));
        metrics.Set(DroneMetrics.Collisions, _collisions);
        metrics.Set(DroneMetrics.CollisionsObstacles, _obstacleHits);
        metrics.Set(DroneMetrics.DronesRetired, _retired);
        metrics.Set(DroneMetrics.FormationLeaders, _leaders);
        metrics.Set(CommonMetrics.DistanceKm, _metres / 1000);
        metrics.Set(CommonMetrics.DistanceMaxKm, _metresOf.Values.DefaultIfEmpty().Max() / 1000);
        metrics.Set(DroneMetrics.EnergyKj, ByDrone(_last).Sum(last => last.Value.Energy) / 1000);
    }

    /// <summary>Seconds from each leg's start until its formation was first complete; other legs are left
    /// out.</summary>
    public IEnumerable<double> TimesToForm() => Progress.Beginnings.Select(SecondsToForm).OfType<double>();

    /// <summary>Seconds from each loss of a drone until the formation was complete again.</summary>
    public IEnumerable<double> TimesToReform() => _losses
        .Select(loss => SecondsToForm(loss.At, leg => plan.LegAt(leg)?.IsFlownBy(loss.Drone) == true)).OfType<double>();

    /// <summary>Number of slots whose drones were lost in flight.</summary>
    public int Losses => _losses.Count;

    public RunPlot Plot(IReadOnlyList<string> agentNames) =>
        FlightPlot.Draw(plan, this, _moments, _failures, _lastTargets, agentNames);

    /// <summary>
    /// Whether the formation was complete at an instant: every slot held, every drone within the tolerance.
    /// </summary>
    public bool IsFormed(in FlightInstant instant) =>
        instant.Slots > 0 && instant.Holders >= instant.Slots && instant.WorstError <= ToleranceAt(instant.At);

    private static IEnumerable<KeyValuePair<int, T>> ByDrone<T>(Dictionary<int, T> values) =>
        values.OrderBy(static value => value.Key);

    private IEnumerable<(int Drone, Vec3 At)> PlacesOf(IEnumerable<AgentId> drones) => drones
        .Where(drone => _last.ContainsKey(drone.Index)).Select(drone => (drone.Index, _last[drone.Index].Position));

    private bool IsAirborne(AgentId drone) =>
        _last.TryGetValue(drone.Index, out DroneSampled? last) && plan.Airspace.HeightAboveRest(last.Position) > 0;

    private double ToleranceAt(SimTime at) =>
        _formerTolerances.Where(t => at < t.Until).Select(t => t.Metres).FirstOrDefault(plan.Control.Tolerance);

    private double? SecondsToForm((int Leg, SimTime At) began) => SecondsToForm(began.At, leg => leg == began.Leg);

    private double? SecondsToForm(SimTime after, Predicate<int> isOfLeg)
    {
        for (int i = Sorted.LastUpTo(_instants, after.Micros, static i => i.At.Micros); i < _instants.Count; i++)
        {
            FlightInstant instant = _instants[i];
            if (instant.At > after && IsFormed(instant) && isOfLeg(instant.Leg))
            {
                return (instant.At - after).Seconds;
            }
        }

        return null;
    }

    private void Lose(in EventRecord record)
    {
        _down.Add(record.Agent);
        if (_last.TryGetValue(record.Agent.Index, out DroneSampled? last))
        {
            LoseSlot(record);
            _moments.Add(new Moment(record.Time.Seconds, "crash"));
            _failures.Add(new Mark("crash", last.Position, MarkKind.Failure));
        }
    }

    /// <summary>Counts a loss only if the drone held a slot.</summary>
    private void LoseSlot(in EventRecord record)
    {
        if (_last.TryGetValue(record.Agent.Index, out DroneSampled? sample) && sample.Slot >= 0
            && Progress.IsCurrent(sample.Leg))
        {
            _losses.Add((record.Agent, record.Time));
        }
    }

    private void Follow(int drone, DroneSampled sample)
    {
        if (_last.TryGetValue(drone, out DroneSampled? before))
        {
            double metres = (sample.Position - before.Position).Length;
            _metres += metres;
            CollectionsMarshal.GetValueRefOrAddDefault(_metresOf, drone, out _) += metres;
        }
        else
        {
            _tracks.Add(drone, new ThinnedPath(ThinnedPath.PointsFor(plan.Drones.Count)));
            _heights.Add(drone, new ThinnedPath(ThinnedPath.PointsFor(plan.Drones.Count)));
        }

        _tracks[drone].Add(sample.Position);
        _heights.GetValueOrDefault(drone)?.Add(new Vec3(_openAt.Seconds, 0, sample.Position.Z));
        _last[drone] = sample;
        _battery.OnSample(drone, sample);
        _highest = Math.Max(_highest, sample.Position.Z);
        _fastest = Math.Max(_fastest, VectorMath.Horizontal(sample.Velocity).Length);
    }

    private void CloseInstant()
    {
        List<(AgentId Agent, DroneSampled Sample)> flying = [];
        foreach ((AgentId drone, DroneSampled sample) in _open)
        {
            double height = plan.Airspace.Terrain.HeightOf(sample.Position);
            _clearance.OnSample(drone.Index, sample, height, isDown: _down.Contains(drone));
            if (height > 0 && !_down.Contains(drone))
            {
                flying.Add((drone, sample));
            }
        }

        FlockSnapshot snapshot = MeasureFlock(flying);
        double near = _open.Select(o => o.Sample.Closest).Where(c => c >= 0).DefaultIfEmpty(double.NaN).Min();
        List<Vec3> allTargets = [];
        foreach (int leg in Progress.Current.DefaultIfEmpty(-1))
        {
            int slots = Progress.SlotsOf(leg);
            DroneSampled[] holders = Holders(leg, slots);
            Vec3[] positions = [.. holders.Select(s => s.Position)];
            Vec3[] targets = [.. holders.Select(s => s.Target)];
            allTargets.AddRange(targets);
            _instants.Add(new FlightInstant(
                _openAt, leg, holders.Length, slots - Progress.GapsOf(leg).Count(),
                FormationError.Rms(positions, targets), FormationError.ShapeRms(positions, targets), snapshot, near,
                holders.Select(s => s.Position.DistanceTo(s.Target)).DefaultIfEmpty().Max()));
            _verdict.Holds.OnInstant(_openAt, leg, _open);
            _verdict.Attendance.OnInstant(leg, _open);
        }

        _lastTargets = allTargets.Count > 0 ? [.. allTargets] : _lastTargets;
        _open.Clear();
        _regions.RemoveAll(region => region.At <= _openAt);
    }

    /// <summary>The samples of the drones that hold a leg's slots, by slot.</summary>
    private DroneSampled[] Holders(int leg, int slots)
    {
        static double ErrorOf(DroneSampled sample) => sample.Position.DistanceTo(sample.Target);

        var holders = new DroneSampled?[slots];
        foreach ((_, DroneSampled sample) in _open)
        {
            if (sample.Slot < 0 || sample.Slot >= slots || sample.Leg != leg)
            {
                continue;
            }

            // If a drone that the station gave up still flies in the slot, count its successor, which is farther away.
            if (holders[sample.Slot] is not DroneSampled other || ErrorOf(sample) > ErrorOf(other))
            {
                holders[sample.Slot] = sample;
            }
        }

        return [.. holders.OfType<DroneSampled>()];
    }

    private FlockSnapshot MeasureFlock(List<(AgentId Agent, DroneSampled Sample)> flying)
    {
        if (flying.Count == 0)
        {
            return default;
        }

        _lastFlying = [.. flying.Select(o => o.Sample)];
        var swarm =
            new AirbornePairFinder([.. flying.Select(o => o.Agent.Index)], [.. _lastFlying.Select(s => s.Position)]);
        SwarmClusters clusters = Clusters.In(swarm, _regions.Where(region => region.At == _openAt));
        return FlockOrderParameters.Measure(
            swarm.Places, [.. _lastFlying.Select(s => s.Velocity)], plan.Flock, plan.Arena, clusters);
    }
}

/// <summary>State of the swarm and of one formation at one sampling instant.</summary>
/// <param name="At">The instant.</param>
/// <param name="Leg">Number of the leg; -1 before the first.</param>
/// <param name="Holders">Number of drones flying with a slot of the leg.</param>
/// <param name="Slots">Number of slots in the leg's formation, without those that it leaves empty.</param>
/// <param name="Error">Root mean squared distance of the holders from their slots, m.</param>
/// <param name="ShapeError">The RMS error after the best-fitting translation of the formation, m.</param>
/// <param name="Flock">The order parameters.</param>
/// <param name="Separation">Smallest distance sensed since the last instant, m; NaN if none was.</param>
/// <param name="WorstError">Largest distance of a holder from its slot, m.</param>
internal readonly record struct FlightInstant(
    SimTime At,
    int Leg,
    int Holders,
    int Slots,
    double Error,
    double ShapeError,
    FlockSnapshot Flock,
    double Separation,
    double WorstError);

/// <summary>
/// A drone's track in a bounded, even number of points: when it is full, every second point is dropped and the
/// sampling interval doubles. The end points are always kept.
/// </summary>
internal sealed class ThinnedPath(int most = ThinnedPath.MaxPoints)
{
    /// <summary>More than the resolution of a plot.</summary>
    public const int MaxPoints = 4096;

    private int _most = most;
    private readonly List<Vec3> _points = [];
    private long _samples;
    private long _stride = 1;
    private Vec3 _last;

    /// <summary>The points in order, m; none before the first sample.</summary>
    public IReadOnlyList<Vec3> Points =>
        _samples > 0 && (_samples - 1) % _stride != 0 ? [.. _points, _last] : _points;

    /// <summary>
    /// The maximum points per track, so that <paramref name="tracks"/> tracks have about 250,000 in all.
    /// </summary>
    public static int PointsFor(int tracks) => 2 * Math.Clamp(125_000 / tracks, 16, MaxPoints / 2);

    public void Add(Vec3 at)
    {
        if (_points.Count >= _most)
        {
            int kept = 0;
            for (int i = 0; i < _points.Count; i += 2)
            {
                _points[kept++] = _points[i];
            }

            _points.RemoveRange(kept, _points.Count - kept);
            _stride *= 2;
        }

        if (_samples % _stride == 0)
        {
            _points.Add(at);
        }

        _last = at;
        _samples++;
    }
}
