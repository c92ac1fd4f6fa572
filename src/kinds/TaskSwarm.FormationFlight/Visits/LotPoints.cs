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

    /// <summary>All points take about as much room, so these are the neighbours of any.</summary>
    public ReadOnlySpan<int> Alike(int task, RandomStream random) => Leg.Map.Around(random.NextInt(Leg.Points.Count));

    /// <summary>At random, or the farthest or the nearest first.</summary>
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
