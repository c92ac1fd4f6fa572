using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>The points of a leg as the tasks of a market.</summary>
internal sealed class LotPoints(FlightPlan plan) : ILotTasks
{
    public int LegNumber { get; set; }

    private VisitLeg Leg => (VisitLeg)plan.Legs[LegNumber];

    public int RankOf(int task) => Leg.Points[task].Priority;

    public ReadOnlySpan<int> Around(int task, RandomStream random) => Leg.Map.Around(task);

    /// <summary>
    /// Points of a similar size. All points take about equal room in a route, so these are a random point's neighbours.
    /// </summary>
    public ReadOnlySpan<int> Alike(int task, RandomStream random) => Leg.Map.Around(random.NextInt(Leg.Points.Count));

    /// <summary>Orders points at random, or by distance from the station, farthest or nearest first.</summary>
    public void Sort(Span<int> tasks, RandomStream random)
    {
        random.Shuffle(tasks);
        if (random.NextInt(2) == 0)
        {
            return;
        }

        int sign = random.NextInt(3) == 0 ? 1 : -1;
        IReadOnlyList<VisitPoint> points = Leg.Points;
        tasks.ToArray().OrderBy(task => sign * points[task].At.DistanceTo(plan.Station)).ToArray().CopyTo(tasks);
    }
}
