using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using static TaskSwarm.Kernel.Metrics.MetricDirection;

namespace TaskSwarm.Logistics;

/// <summary>The metrics of the kind <c>logistics</c>, and how its runs are described.</summary>
internal static class FleetMetrics
{
    public static readonly MetricDefinition BreakdownsLoadsKept =
        new("breakdowns.loads.kept", "loads kept after a breakdown");

    public static readonly MetricDefinition BreakdownsLoadsStranded =
        new("breakdowns.loads.stranded", "loads stranded");

    public static readonly MetricDefinition CostDaily =
        new("cost.daily", "daily costs of vehicles") { Direction = Lower };

    public static readonly MetricDefinition CostLateness =
        new("cost.lateness", "cost of lateness") { Direction = Lower, GainsByUndoneTasks = true };

    public static readonly MetricDefinition CostUnserved =
        new("cost.unserved", "cost of unserved orders") { Direction = Lower };

    public static readonly MetricDefinition CostWages =
        new("cost.wages", "wages") { Direction = Lower, GainsByUndoneTasks = true };

    public static readonly MetricDefinition GapDistancePercent =
        new("gap.distance.percent", "distance above the best known", "%") { Direction = Lower };

    public static readonly MetricDefinition GapVehicles = new("gap.vehicles", "vehicles above the best known")
    {
        Direction = Lower,
        Matters = static (value, _) => value != 0,
    };

    public static readonly MetricDefinition LoadUtilisation =
        new("load.utilisation", "capacity used", MetricDefinition.Share)
        {
            Direction = Higher,
            ShareRange = (0, double.PositiveInfinity),
        };

    public static readonly MetricDefinition PlaceQueueMax =
        new("place.*.queue.max", "longest queue") { Direction = Lower };

    public static readonly MetricDefinition PlaceUtilisation =
        new("place.*.utilisation", "docks or plugs in use", MetricDefinition.Share)
        {
            ShareRange = (0, double.PositiveInfinity),
        };

    public static readonly MetricDefinition PlaceVisits = new("place.*.visits", "visits");

    public static readonly MetricDefinition PlaceWaitMaxSeconds =
        new("place.*.wait.max.seconds", "longest wait", "s") { Direction = Lower };

    public static readonly MetricDefinition PlaceWaitMeanSeconds =
        new("place.*.wait.mean.seconds", "mean wait", "s") { Direction = Lower };

    public static readonly MetricDefinition PlanMoved = new("plan.moved", "orders moved to another vehicle");

    public static readonly MetricDefinition PlanningCentral = new("planning.central", "planned centrally (1: yes)");
    public static readonly MetricDefinition PlanningDisclosed = new("planning.disclosed", "routes disclosed (1: yes)");
    public static readonly MetricDefinition PlanningEffort = new("planning.effort", "insertions tried");
    public static readonly MetricDefinition PlanningSessions = new("planning.sessions", "planning sessions");

    public static readonly MetricDefinition QueuesWaitSeconds =
        new("queues.wait.seconds", "time in queues", "s") { Direction = Lower, GainsByUndoneTasks = true };

    public static readonly MetricDefinition ReauctionImprovements =
        new("reauction.improvements", "gains by re-auctions");

    public static readonly MetricDefinition ReauctionRounds = new("reauction.rounds", "re-auction rounds");

    public static readonly MetricDefinition ReauctionRoundsMissed =
        new("reauction.rounds.missed", "re-auction rounds missed");

    public static readonly MetricDefinition ReauctionSwaps = new("reauction.swaps", "orders swapped");

    public static readonly MetricDefinition RequestsOnTime =
        new("requests.on.time", "orders on time") { Direction = Higher };

    public static readonly MetricDefinition RequestsPassedOn = new("requests.passed.on", "orders passed on");

    public static readonly MetricDefinition RequestsServed =
        new("requests.served", "orders served") { Direction = Higher };

    public static readonly MetricDefinition RequestsTotal = new("requests.total", "orders");

    public static readonly MetricDefinition RidesLate = new("rides.late", "rides too long") { Direction = Lower };

    public static readonly MetricDefinition RidesSeconds =
        new("rides.seconds", "ride", "s") { Direction = Lower, Statistics = Distribution.Statistics };

    public static readonly MetricDefinition StopsLate = new("stops.late", "late stops") { Direction = Lower };

    public static readonly MetricDefinition StopsLatenessSeconds =
        new("stops.lateness.seconds", "lateness at a stop", "s")
        {
            Direction = Lower,
            Statistics = Distribution.Statistics,
        };

    public static readonly MetricDefinition StopsOnTimeShare =
        new("stops.on.time.share", "stops on time", MetricDefinition.Share) { Direction = Higher };

    public static readonly MetricDefinition StopsServed = new("stops.served", "stops served");

    public static readonly MetricDefinition StopsTardinessSeconds =
        new("stops.tardiness.seconds", "total lateness at stops", "s") { Direction = Lower, GainsByUndoneTasks = true };

    public static readonly MetricDefinition TripsInVain = new("trips.in.vain", "trips in vain") { Direction = Lower };

    public static readonly MetricDefinition VehiclesBackSeconds =
        new("vehicles.back.seconds", "time until all are back", "s");

    public static readonly MetricDefinition VehiclesStandingHours =
        new("vehicles.standing.hours", "standing time", "h") { Direction = Lower };

    public static readonly MetricDefinition VehiclesTours = new("vehicles.tours", "tours") { Direction = Lower };

    public static readonly MetricDefinition VehiclesUsed =
        new("vehicles.used", "vehicles used") { Direction = Lower, GainsByUndoneTasks = true };

    public static readonly MetricDefinition VehiclesWorkingHours = new("vehicles.working.hours", "working time", "h");

    public static readonly MetricDefinition VehicleCost =
        new("vehicle.*.cost", "cost") { IsOfAgent = true };
    public static readonly MetricDefinition VehicleDistanceKm =
        new("vehicle.*.distance.km", "distance", "km") { IsOfAgent = true };
    public static readonly MetricDefinition VehicleHours =
        new("vehicle.*.hours", "time in use", "h") { IsOfAgent = true };

    public static readonly MetricDefinition VehicleLoadShare =
        new("vehicle.*.load.share", "peak load", MetricDefinition.Share)
        {
            IsOfAgent = true,
            ShareRange = (0, double.PositiveInfinity),
        };

    public static readonly MetricDefinition VehicleStops =
        new("vehicle.*.stops", "stops") { IsOfAgent = true };

    public static KindVocabulary Vocabulary => field ??= new()
    {
        TaskNoun = "order",
        Rules = new FleetSummaryRules(),
        IsLeftOut = static (run, task) => (run.Facts as IRoutingFacts)?.RequestOf(task.Id)?.CostIfUnserved is not null
            && task.Why?.Code is ReasonCode.NoSufficientBid or ReasonCode.NotPlanned,
        Metrics =
        [
            .. MetricDefinition.AllIn(typeof(FleetMetrics)), CommonMetrics.DistanceKm, CommonMetrics.DistanceMaxKm,
            CommonMetrics.CostTotal, CommonMetrics.RequestsLate,
        ],
        Summary =
        [
            StopsOnTimeShare, CommonMetrics.CostTotal, CommonMetrics.DistanceKm, VehiclesUsed, GapVehicles,
            GapDistancePercent,
        ],
        Compared = [RequestsServed, VehiclesUsed, CommonMetrics.DistanceKm, QueuesWaitSeconds],
        Secondary =
        [
            StopsOnTimeShare, StopsLate, StopsTardinessSeconds, StopsLatenessSeconds, VehiclesStandingHours,
            VehiclesTours, TripsInVain, CommonMetrics.DistanceMaxKm, CostDaily, RequestsOnTime, RidesSeconds, RidesLate,
            CostLateness, CostUnserved,
        ],
    };
}
