using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Plans.Numbering;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Logistics.Travel;

namespace TaskSwarm.Logistics.Agents;

/// <summary>Facts for explanations: which vehicle could serve a request with an otherwise empty route, and how
/// vehicles spend their time.</summary>
internal sealed class FleetFacts(FleetPlan plan) : IScenarioFacts, IRoutingFacts, IOrderLinkage, IServiceLevels
{
    public FleetPlan Plan => plan;

    public ITravelModel? Roads => plan.Fleet[0].Roads;

    public IReadOnlyList<AgentId> Workers { get; } = [.. plan.Fleet.Select((_, v) => FleetAgentIds.Vehicle(v))];

    public TaskId? Find(string taskName) =>
        plan.Requests.FirstOrDefault(r => r.Name == taskName) is { } request ? new TaskId(request.Id) : null;

    public string? NameOf(TaskId task) => RequestOf(task)?.Name;

    public UnmetConstraint? WhyUnable(AgentId agent, TaskId task) =>
        VehicleOf(agent) is { } vehicle && RequestOf(task) is { } request
            ? InsertionDiagnosis.Of(new Route(vehicle), request, plan.Skills)
            : null;

    public IEnumerable<TaskSpec> Unannounced(Predicate<TaskId> isAnnounced) =>
        plan.Requests.Where(r => !isAnnounced(new TaskId(r.Id))).Select(r => FleetPlan.TaskOf(r, plan.Day));

    public IEnumerable<TimeSpent> TimesOf(in EventRecord record) => record.Event switch
    {
        LegDriven leg when VehicleOf(record.Agent) is { } vehicle => TimesOf(vehicle, leg, record.Time),
        StopServed stop =>
        [
            new(TimeUse.Window, stop.Arrived, stop.Began, new TaskId(stop.Request)),
            new(TimeUse.Work, stop.Began, record.Time, new TaskId(stop.Request)),
            .. WaitBefore(stop),
        ],
        StopFailed stop => [new(TimeUse.Work, stop.Arrived, record.Time, new TaskId(stop.Request))],
        PlaceLeft visit => TimesOf(visit),
        VehicleWaited wait =>
            [new(wait.For == WaitFor.ShortRide ? TimeUse.ShortRide : TimeUse.FurtherOrders, wait.Since, record.Time)],
        BreakBegan rest => [new(TimeUse.Break, record.Time, rest.Until)],
        VehicleCharged charge => [new(TimeUse.Charging, charge.Began, record.Time)],
        _ => [],
    };

    /// <summary>The periods before and after a vehicle's shift. Time before the end of planning is not counted.
    /// </summary>
    public IEnumerable<TimeSpent> Absences(AgentId agent, SimTime from, SimTime until) =>
        VehicleOf(agent)?.Shift is not { } shift ? [] :
        [
            new(TimeUse.Shift, SimTime.Max(from, new(plan.PlanningEndMicros)), SimTime.Min(until, new(shift.Ready))),
            new(TimeUse.Shift, SimTime.Max(from, new(shift.Due)), until),
        ];

    public IMissLog NewMissLog() => new RideMisses(plan);

    public SimTime OpeningOf(TaskId task) => RequestOf(task) is { } request
        ? new SimTime((request.Pickup ?? request.Delivery).Window.Ready)
        : SimTime.Zero;

    public IReadOnlyDictionary<string, string> Link(
        (Simulation Simulation, DrivenRoutes Routes) earlier, (Simulation Simulation, DrivenRoutes Routes) later) =>
        RunOrderMatcher.Link(earlier, later);

    /// <summary>Marks a wait for the time window if a stop's service began exactly as the window opened. An early
    /// vehicle waits before it departs, so the arrival time shows no such wait.</summary>
    private TimeSpent[] WaitBefore(StopServed stop)
    {
        TransportRequest order = plan.Requests[stop.Request];
        ServiceSite? site = stop.Kind == StopKind.Pickup ? order.Pickup : order.Delivery;
        long began = stop.Began.Micros;
        return (site?.Windows ?? [site?.Window ?? TimeWindow.Always])
            .Any(window => began == window.Ready || began + site?.SetupMicros == window.Ready)
            ? [new(TimeUse.NextWindow, new SimTime(began - 1), stop.Began, new TaskId(order.Id))]
            : [];
    }

    /// <summary>The time spent queueing, loading or charging during a visit. Service at stops is left out, since stops
    /// have their own events.</summary>
    private static TimeSpent[] TimesOf(PlaceLeft visit)
    {
        var wait = new TimeSpent(TimeUse.Queue, visit.Joined, visit.Began) { Place = visit.Place };
        return visit.For == StayFor.Stops
            ? [wait]
            : [wait, new(visit.For == StayFor.Loading ? TimeUse.Loading : TimeUse.Charging, visit.Began, visit.Until)];
    }

    private static TimeSpent[] TimesOf(VehicleSpec vehicle, LegDriven leg, SimTime arrived)
    {
        long planned = vehicle.Roads is null
            ? vehicle.TravelMicros(leg.Millimetres)
            : vehicle.TripAt(leg.From, leg.To, leg.Departed.Micros).Micros;
        var free = SimTime.Min(arrived, leg.Departed + new SimDuration(planned));
        TimeSpent[] drive = [new(TimeUse.Travel, leg.Departed, free), new(TimeUse.Traffic, free, arrived)];

        // No event records when a wait for a closed street began. So the wait counts from the start of the closure, and
        // work or driving in that period takes precedence.
        StreetWay? way = StreetPathFinder.WayOf(vehicle, leg.From, leg.To, leg.Millimetres);
        long closed = Math.Max(vehicle.Shift.Ready, way?.Passes.Min(pass => (long?)pass.Closure.During.Ready) ?? 0);
        return way?.WaitAt(leg.Departed.Micros - 1_000_000, (arrived - leg.Departed).Micros) > 0
            ? [new(TimeUse.Traffic, new SimTime(closed), leg.Departed), .. drive]
            : drive;
    }

    public TransportRequest? RequestOf(TaskId task) => plan.Requests.ElementAtOrDefault(task.Number);

    public VehicleSpec? VehicleOf(AgentId agent) => plan.Fleet.ElementAtOrDefault(FleetAgentIds.IndexOf(agent));
}
