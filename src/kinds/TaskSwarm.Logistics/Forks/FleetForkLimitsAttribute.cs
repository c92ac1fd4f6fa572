using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Forks;
using TaskSwarm.Logistics.Travel;
using TaskSwarm.Scenarios.Format;

[assembly: FleetForkLimits]

namespace TaskSwarm.Logistics.Forks;

/// <summary>Keeps a fork from changing the plan of the start, or moving a place away from the address for which a
/// matrix was measured.</summary>
internal sealed class FleetForkLimitsAttribute : ForkLimitsAttribute
{
    public override void Check(NewFork fork)
    {
        (ScenarioReading<LogisticsSections> before, ScenarioReading<LogisticsSections> after) =
            fork.Readings<ScenarioReading<LogisticsSections>>();
        fork.RefuseIf(
            before.Sections.FromPlan?.Values != after.Sections.FromPlan?.Values, "fromPlan",
            "vehicles get their plan at the start");
        fork.RefuseIf(
            before.Sections.Variation != after.Sections.Variation, "variation", "the day is drawn at the start");
        fork.RefuseIf(
            !PlanOf(fork.Before).Districts?.OfVehicle.SequenceEqual(PlanOf(fork.After).Districts?.OfVehicle ?? [])
                ?? after.Sections.Districts > 1,
            "districts", "vehicles get their districts at the start");
        if (before.Sections.Instance is not null || after.Sections.Instance is not null)
        {
            return;
        }

        (ITravelModel?, ITravelModel?)[] roads =
            [.. PlanOf(fork.Before).Fleet.Zip(PlanOf(fork.After).Fleet, (a, b) => (a.Roads, b.Roads)).Distinct()];
        foreach ((ITravelModel?, ITravelModel?) pair in roads)
        {
            CheckStreets(fork, StreetTravel.Of(pair.Item1), StreetTravel.Of(pair.Item2));
        }

        string? moved = new MatrixPlaces(after).MovedSince(new MatrixPlaces(before))
            .Where(place => roads.Any(pair => pair is (RoadTimes old, RoadTimes now) && now.Misplaces(place.At, old)))
            .Select(place => place.Name).FirstOrDefault();
        fork.RefuseIf(
            moved is not null, after.Sections.Matrix is null ? "travel" : "matrix",
            $"it moves {moved}, whose row in the matrix is that of the old address; "
            + "give a new matrix, or cancel a moved order and add a new one");
    }

    /// <summary>The ways of earlier legs must still be found.</summary>
    private static void CheckStreets(NewFork fork, StreetTravel? before, StreetTravel? after)
    {
        StreetClosure[] old = before?.Closures ?? [];
        StreetClosure[] now = after?.Closures ?? [];
        fork.RefuseIf(
            before?.Table.NetworkKey != after?.Table.NetworkKey, "travel",
            "vehicles keep their streets, profiles and speeds by class; change speedFactor or travel.hours");
        fork.RefuseIf(
            !old.Select(c => c.At).SequenceEqual(now.Take(old.Length).Select(c => c.At)), "travel.closed",
            "it moves or removes a closure; change its time, or add another");
        fork.RefuseIf(
            now.Skip(old.Length).Any(c => c.During.Due <= fork.At.Micros), "travel.closed", "it is over by then");
    }

    private static FleetPlan PlanOf(BuiltScenario scenario) => ((FleetForks)scenario.Simulation.Forks!).Plan;
}
