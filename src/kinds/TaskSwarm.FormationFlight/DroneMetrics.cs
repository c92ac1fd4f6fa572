using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.Kernel.Metrics;
using static TaskSwarm.Kernel.Metrics.MetricDirection;

namespace TaskSwarm.FormationFlight;

/// <summary>The metrics of the kind <c>formation-flight</c>, and how its runs are described.</summary>
internal static class DroneMetrics
{
    /// <summary>
    /// The summary omits a shorter time on station, which is probably only the pauses between legs, s.
    /// </summary>
    private const double LongHold = 30;

    /// <summary>The summary shows the shape error only if the position error exceeds it by more than this, m.</summary>
    private const double Displaced = 0.5;

    public static readonly MetricDefinition BatteryCharges = new("battery.charges", "battery charges")
    {
        Direction = Lower,
        GainsByUndoneTasks = true,
        Matters = static (value, _) => value != 0,
    };

    public static readonly MetricDefinition BatteryLowestShare =
        new("battery.lowest.share", "lowest battery", MetricDefinition.Share)
        {
            Direction = Higher,
            GainsByUndoneTasks = true,
        };

    public static readonly MetricDefinition BatterySwaps = new("battery.swaps", "battery swaps")
    {
        Direction = Lower,
        GainsByUndoneTasks = true,
        Matters = static (value, _) => value != 0,
    };

    public static readonly MetricDefinition ClearanceGroundSmallestM =
        new("clearance.ground.smallest.m", "ground clearance", "m") { Direction = Higher };

    public static readonly MetricDefinition ClearanceObstaclesSmallestM =
        new("clearance.obstacles.smallest.m", "obstacle clearance", "m") { Direction = Higher };

    public static readonly MetricDefinition Collisions = new("collisions", "collisions") { Direction = Lower };

    public static readonly MetricDefinition CollisionsObstacles =
        new("collisions.obstacles", "obstacles hit") { Direction = Lower };

    public static readonly MetricDefinition ConsensusDelayIndependent =
        new("consensus.delay.independent", "stable at any delay (0 or 1)");

    public static readonly MetricDefinition ConsensusDelayMarginSeconds =
        new("consensus.delay.margin.seconds", "longest tolerable delay", "s");

    public static readonly MetricDefinition ConsensusLambda2 = new("consensus.lambda2", "algebraic connectivity");

    public static readonly MetricDefinition ConsensusRateDifference =
        new("consensus.rate.difference", "convergence against theory", MetricDefinition.Share)
        {
            ShareRange = (double.NegativeInfinity, double.PositiveInfinity),
        };

    public static readonly MetricDefinition ConsensusRateDiscretePerSecond =
        new("consensus.rate.discrete.per.second", "convergence rate in steps", "1/s");

    public static readonly MetricDefinition ConsensusRateMeasuredPerSecond =
        new("consensus.rate.measured.per.second", "convergence rate", "1/s");

    public static readonly MetricDefinition ConsensusRateTheoryPerSecond =
        new("consensus.rate.theory.per.second", "convergence rate in theory", "1/s");

    public static readonly MetricDefinition DronesFallen = new("drones.fallen", "drones fallen") { Direction = Lower };
    public static readonly MetricDefinition DronesLanded = new("drones.landed", "drones landed");
    public static readonly MetricDefinition DronesRetired = new("drones.retired", "drones retired");

    public static readonly MetricDefinition EnergyKj =
        new("energy.kj", "energy of all drones", "kJ") { Direction = Lower, GainsByUndoneTasks = true };

    public static readonly MetricDefinition FenceBreaches = new("fence.breaches", "geofence breaches");

    public static readonly MetricDefinition FormationCoverage =
        new("formation.coverage", "field seen", MetricDefinition.Share) { Direction = Higher };

    public static readonly MetricDefinition FormationErrorLargestM =
        new("formation.error.largest.m", "max error in flight", "m") { Direction = Lower };

    public static readonly MetricDefinition FormationErrorMeanM =
        new("formation.error.mean.m", "mean error in flight", "m") { Direction = Lower };

    public static readonly MetricDefinition FormationFallbacks =
        new("formation.fallbacks", "fallbacks of the formation") { Direction = Lower };

    public static readonly MetricDefinition FormationHaltedSeconds =
        new("formation.halted.seconds", "time halted", "s") { Direction = Lower };

    public static readonly MetricDefinition FormationTargetLostSeconds =
        new("formation.target.lost.seconds", "time without the target", "s")
        {
            Direction = Lower,
            Matters = static (value, _) => value != 0,
        };

    public static readonly MetricDefinition FormationLeaders = new("formation.leaders", "leaders");
    public static readonly MetricDefinition FormationLosses = new("formation.losses", "drones lost from formation");

    public static readonly MetricDefinition FormationLossesRecovered =
        new("formation.losses.recovered", "gaps closed") { Direction = Higher };

    public static readonly MetricDefinition FormationOutOfSlotSeconds =
        new("formation.out.of.slot.seconds", "time out of slot", "s")
        {
            Direction = Lower,
            Matters = static (value, _) => value > 0,
        };

    public static readonly MetricDefinition FormationRmseFinalM =
        new("formation.rmse.final.m", "final position error", "m") { Direction = Lower };

    public static readonly MetricDefinition FormationRmseFormedM =
        new("formation.rmse.formed.m", "error once formed", "m")
        {
            Direction = Lower,
            Statistics = Distribution.Statistics,
        };

    public static readonly MetricDefinition FormationRmseM =
        new("formation.rmse.m", "position error", "m") { Direction = Lower, Statistics = Distribution.Statistics };

    public static readonly MetricDefinition FormationShapeRmseFinalM =
        new("formation.shape.rmse.final.m", "final shape error", "m")
        {
            Direction = Lower,
            Matters = static (value, metrics) => metrics.Find(FormationRmseFinalM) > value + Displaced,
        };

    public static readonly MetricDefinition FormationShapeRmseM =
        new("formation.shape.rmse.m", "shape error", "m") { Direction = Lower, Statistics = Distribution.Statistics };

    public static readonly MetricDefinition FormationSlotsDropped =
        new("formation.slots.dropped", "slots dropped") { Direction = Lower };

    public static readonly MetricDefinition FormationSlotsDroppedDone =
        new("formation.slots.dropped.done", "dropped slots among the done tasks");

    public static readonly MetricDefinition FormationSlotsMissed =
        new("formation.slots.missed", "positions not reached") { Direction = Lower };

    public static readonly MetricDefinition FormationTimeOnStationSeconds =
        new("formation.time.on.station.seconds", "time on station", "s")
        {
            Matters = static (value, _) => value >= LongHold,
        };

    public static readonly MetricDefinition FormationTimeToFormSeconds =
        new("formation.time.to.form.seconds", "time to form up", "s") { Statistics = Distribution.Statistics };

    public static readonly MetricDefinition FormationTimeToReformSeconds =
        new("formation.time.to.reform.seconds", "time to close a gap", "s") { Statistics = Distribution.Statistics };

    public static readonly MetricDefinition HeightHighestM = new("height.highest.m", "max altitude", "m");

    public static readonly MetricDefinition LandingFromHomeLargestM =
        new("landing.from.home.largest.m", "farthest landing from home", "m");

    public static readonly MetricDefinition OrderClusterSmallest =
        new("order.cluster.smallest", "drones in the smallest group");

    public static readonly MetricDefinition OrderClustersMean = new("order.clusters.mean", "mean number of groups");

    public static readonly MetricDefinition OrderConnectivityFinal =
        new("order.connectivity.final", "final connectivity");

    public static readonly MetricDefinition OrderCorrelationMean =
        new("order.correlation.mean", "mean velocity correlation");

    public static readonly MetricDefinition OrderDisconnectedMean =
        new("order.disconnected.mean", "mean number of lone drones");

    public static readonly MetricDefinition OrderFinal = new("order.final", "final order (0 to 1)");
    public static readonly MetricDefinition OrderPhiColl = new("order.phi.coll", "collision risk");

    public static readonly MetricDefinition OrderPhiCorr =
        new("order.phi.corr", "settled alignment", MetricDefinition.Share) { ShareRange = (-1, 1) };

    public static readonly MetricDefinition OrderPhiCorrFinal =
        new("order.phi.corr.final", "alignment", MetricDefinition.Share) { ShareRange = (-1, 1) };

    public static readonly MetricDefinition OrderPhiVel =
        new("order.phi.vel", "share of the preferred speed", MetricDefinition.Share)
        {
            ShareRange = (0, double.PositiveInfinity),
        };

    public static readonly MetricDefinition OrderPhiWallM = new("order.phi.wall.m", "distance beyond the walls", "m");
    public static readonly MetricDefinition OrderUnionFinal = new("order.union.final", "final cohesion (0 to 1)");

    public static readonly MetricDefinition PadsWaitingSeconds =
        new("pads.waiting.seconds", "wait for pads", "s") { Direction = Lower };

    public static readonly MetricDefinition SearchCoverage =
        new("search.coverage", "area searched", MetricDefinition.Share) { Direction = Higher };

    public static readonly MetricDefinition SearchLastFoundSeconds =
        new("search.last.found.seconds", "time to the last target", "s");

    public static readonly MetricDefinition SearchTargetsFound =
        new("search.targets.found", "targets found") { Direction = Higher };

    public static readonly MetricDefinition SeparationSmallestM =
        new("separation.smallest.m", "least separation", "m") { Direction = Higher };

    public static readonly MetricDefinition SpeedHighestMetresPerSecond =
        new("speed.highest.metres.per.second", "max speed", "m/s");

    public static KindVocabulary Vocabulary => field ??= new()
    {
        Metrics =
        [
            .. MetricDefinition.AllIn(typeof(DroneMetrics)), CommonMetrics.DistanceKm, CommonMetrics.DistanceMaxKm,
        ],
        Summary =
        [
            SearchTargetsFound, SearchCoverage, FormationCoverage, FormationTimeOnStationSeconds, FormationErrorMeanM,
            FormationErrorLargestM, FormationOutOfSlotSeconds, FormationTargetLostSeconds, FormationRmseFinalM,
            FormationShapeRmseFinalM, OrderPhiCorrFinal, ConsensusRateMeasuredPerSecond, ConsensusRateTheoryPerSecond,
            ConsensusDelayMarginSeconds, CommonMetrics.DistanceKm, BatteryCharges, BatterySwaps, Collisions, EnergyKj,
            BatteryLowestShare, SeparationSmallestM, ClearanceObstaclesSmallestM, ClearanceGroundSmallestM,
            HeightHighestM, SpeedHighestMetresPerSecond,
        ],
        Rules = new FlightSummaryRules(),
        Compared =
        [
            SearchTargetsFound, SearchCoverage, FormationCoverage, BatteryCharges, BatterySwaps, PadsWaitingSeconds,
            FormationHaltedSeconds, CommonMetrics.DistanceKm, FormationRmseFinalM, FormationRmseM.Mean,
            FormationTimeToFormSeconds.Mean with { Direction = Lower },
            FormationTimeToReformSeconds.Mean with { Direction = Lower }, Collisions, EnergyKj,
        ],
        Secondary =
        [
            DronesFallen, FormationSlotsMissed, FormationFallbacks, FormationRmseFormedM, FormationRmseM,
            FormationLossesRecovered, CollisionsObstacles, SeparationSmallestM, HeightHighestM,
            SpeedHighestMetresPerSecond, CommonMetrics.DistanceMaxKm, FormationTimeOnStationSeconds,
            FormationShapeRmseM, BatteryLowestShare, ClearanceObstaclesSmallestM, ClearanceGroundSmallestM,
        ],
    };
}
