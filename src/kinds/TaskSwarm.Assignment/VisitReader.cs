using TaskSwarm.Crews;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Assignments;

/// <summary>The work of agents as tours, for route sheets. No event records their ways, so a sheet has the direct way
/// to each task, and the latest departure that is in time for it.</summary>
internal sealed class VisitReader(CrewLog log, IReadOnlyList<TaskDeclaration> declared) : IRouteReader
{
    private readonly AllocationProblem _whole = log.Plan.Whole;

    private RouteOrder[] Orders => field ??= [.. _whole.Tasks.Zip(declared, (task, d) =>
        new RouteOrder(task.Id, task.Name, null, task.Place ?? default, []) { DeliveryLabel = new(null, d.Address) })];

    /// <summary>The faults of the run; no event says when they change a speed.</summary>
    public IReadOnlyList<Fault> Faults { get; init; } = [];

    public DrivenRoutes Routes =>
        new([.. CrewLog.ByAgent(log.Done).OrderBy(own => own.Key).Select(TourOf)], Orders, [], log.Plan.Opening);

    public void OnEvent(in EventRecord record) => log.OnEvent(record);

    private DrivenTour TourOf(IGrouping<int, CrewExecution> own)
    {
        AllocationAgent agent = _whole.Agents[own.Key];
        List<RouteStop> stops = [At(RouteStopKind.Start, agent.Place, log.Plan.Opening)];
        var pace = new Pace(
            agent.Speed, [.. Faults.OfType<Fault.SlowDown>().Where(f => CrewAgents.PlaceOf(f.Agent) == own.Key)]);
        double WayTo(Vec3 place) => stops[^1].Place.DistanceTo(place);
        void Add(RouteStop next)
        {
            var left = SimTime.Max(stops[^1].Served, pace.DepartureFor(next.Arrived, WayTo(next.Place)));
            RouteStop last = stops.Count == 1 ? At(RouteStopKind.Start, agent.Place, left) : stops[^1];
            stops[^1] = last with { Left = left };
            stops.Add(next with { Metres = last.Place.DistanceTo(next.Place), Driving = next.Arrived - left });
        }

        foreach (CrewExecution work in own.OrderBy(work => work.Start))
        {
            AllocationTask task = _whole.Tasks[work.Task];
            var closes = SimTime.Min(task.LatestStart, SimTime.Min(task.Due, task.Deadline));
            if (declared[work.Task].ArriveBy is { } by)
            {
                closes = SimTime.Min(closes, log.Plan.Opening + by);
            }

            Add(new RouteStop(RouteStopKind.Visit, task.Place ?? stops[^1].Place, work.Start, work.Start, work.End)
            {
                Order = Orders[work.Task],
                Label = Orders[work.Task].DeliveryLabel,
                Left = work.End,
                Opens = task.Release > log.Plan.Opening ? task.Release : null,
                Closes = closes < SimTime.Never ? closes : null,
                Late = work.End - SimTime.Min(work.End, task.Due),
            });
        }

        if (agent.Home is { } home)
        {
            Add(At(RouteStopKind.End, home, pace.ArrivalAfter(stops[^1].Served, WayTo(home))));
        }

        return new DrivenTour(agent.Name, own.Key, 1, own.Sum(w => log.Plan.WrittenCost![own.Key, w.Task]), stops);
    }

    private static RouteStop At(RouteStopKind kind, Vec3 place, SimTime time) => new(kind, place, time, time, time);
}
