using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Policies;
using static TaskSwarm.Kernel.Metrics.MetricDirection;

namespace TaskSwarm.Traffic;

/// <summary>The metrics of the kind <c>traffic</c>, and how its runs are described.</summary>
internal static class TrafficMetrics
{
    public static readonly MetricDefinition Co2Kg = new("traffic.co2.kg", "CO₂ emitted", "kg") { Direction = Lower };

    public static readonly MetricDefinition DelaySeconds =
        new("traffic.delay.seconds", "delay", "s") { Direction = Lower, Statistics = Distribution.Statistics };

    public static readonly MetricDefinition DistanceKm = new("traffic.distance.km", "distance driven", "km");

    public static readonly MetricDefinition FairnessDirections =
        new("traffic.fairness.directions", "fairness to directions (0 to 1)") { Direction = Higher };

    public static readonly MetricDefinition QueueVehiclesMean =
        new("traffic.queue.vehicles.mean", "vehicles queuing on average") { Direction = Lower };

    public static readonly MetricDefinition SpillbackLaneMinutes =
        new("traffic.spillback.lane.minutes", "time that lanes were full", "min") { Direction = Lower };

    public static readonly MetricDefinition StopsMean =
        new("traffic.stops.mean", "stops per trip") { Direction = Lower };

    public static readonly MetricDefinition ThroughputPerHour =
        new("traffic.throughput.per.hour", "trips per hour") { Direction = Higher };

    public static readonly MetricDefinition TravelSeconds =
        new("traffic.travel.seconds", "travel time", "s") { Direction = Lower, Statistics = Distribution.Statistics };

    public static readonly MetricDefinition VehiclesArrived =
        new("traffic.vehicles.arrived", "vehicles arrived") { Direction = Higher };

    public static readonly MetricDefinition VehiclesUnderway = new("traffic.vehicles.underway", "vehicles under way");

    public static readonly MetricDefinition TravelSecondsOfType =
        new("traffic.travel.seconds.mean.*", "mean travel time", "s")
        {
            Direction = Lower,
            Matters = static (_, metrics) => HasSeveralTypes(metrics),
        };

    public static KindVocabulary Vocabulary => field ??= new()
    {
        TaskNoun = "trip",
        Metrics = [.. MetricDefinition.AllIn(typeof(TrafficMetrics)), .. LearningMetrics.Vocabulary.Metrics],
        Summary =
        [
            TravelSeconds.Mean, TravelSecondsOfType, DelaySeconds.Mean, StopsMean, QueueVehiclesMean,
            LearningMetrics.ReturnMean,
        ],
        Compared =
        [
            TravelSeconds.Mean, TravelSeconds.P95, DelaySeconds.Mean, StopsMean, QueueVehiclesMean, VehiclesArrived,
            Co2Kg, FairnessDirections, .. LearningMetrics.Vocabulary.Compared,
        ],

        // The common metrics among these only repeat the kind's own, so comparisons leave them out.
        Secondary =
        [
            .. LearningMetrics.Vocabulary.Secondary, TravelSeconds, DelaySeconds, SpillbackLaneMinutes,
            ThroughputPerHour, CommonMetrics.TasksResponseSeconds with { GainsByUndoneTasks = false },
            CommonMetrics.TasksMakespanSeconds with { GainsByUndoneTasks = false },
            CommonMetrics.TasksTardinessTotalSeconds with { GainsByUndoneTasks = false },
            CommonMetrics.TasksSatisfaction,
        ],
    };

    /// <summary>Times by type show what an ambulance or a bus gains; with one type they would repeat the mean.
    /// </summary>
    private static bool HasSeveralTypes(MetricSet metrics) =>
        metrics.Values.Keys.Count(key => TravelSecondsOfType.For(key) is not null) > 1;
}
