using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;
using TaskSwarm.Regret;
using Xunit;
using Xunit.Abstractions;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Visits;

[Trait("Category", "Long")]
public sealed class VisitLaws(ITestOutputHelper output)
{
    /// <summary>Each central route is flown by its drone alone, so no other is ever in its way.</summary>
    [Fact]
    [Trait("Category", "Exhaustive")]
    public void The_last_visit_ends_within_a_tenth_of_that_of_a_central_plan_in_nineteen_of_twenty_flights()
    {
        List<double> ratios = [];
        foreach (int seed in LawSeeds.From(1, TestExtent.Of(3, 50)))
        {
            var visit = new RandomVisit(seed);
            double central = visit.Pads.Zip(new CentralVisit(visit).Routes()).Where(drone => drone.Second.Count > 0)
                .Max(drone => SecondsFor([drone.First], drone.Second));
            ratios.Add(SecondsFor(visit.Pads, visit.Points) / central);
            output.WriteLine(Invariant(
                $"{seed}: {visit.Pads.Count} drones, {visit.Points.Count} points, {central:0} s, {ratios[^1]:0.00}"));
        }

        ratios.Count(ratio => ratio > 1.1).ShouldBeLessThanOrEqualTo(ratios.Count / 20);
    }

    private static double SecondsFor(IReadOnlyList<Vec3> pads, IReadOnlyList<VisitedPoint> points)
    {
        RunResult run = SequentialHost.Run(SomeFlight.Of(FlownMission.Text(RandomVisit.Sections(pads, points))));
        run.Ledger.Done.ShouldBe(points.Count);
        return run.Ledger.Tasks.Max(task => task.EndedAt.Seconds);
    }
}
