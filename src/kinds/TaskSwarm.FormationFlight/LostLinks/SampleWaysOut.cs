using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>Plans ways out from the lowest and the highest slot at sample places along the mission.</summary>
internal static class SampleWaysOut
{
    private const int MaxLegs = 20, PlacesOnLeg = 8;

    public static WayOut[] Of(LostLinkPlan procedure)
    {
        FlightPlan plan = procedure.Flight;
        return procedure.Peers is not null ? [] :
        [
            .. plan.Legs.Where(leg => leg.Number % (1 + (plan.Legs.Count / MaxLegs)) == 0).SelectMany(PlacesOn)
                .Select(place => place with { Z = Math.Min(place.Z, plan.Airspace.Ceiling) }).Distinct()
                .Where(plan.Airspace.IsFree).Select(place => WayOut.From(procedure, plan.Drones[0], place)),
        ];
    }

    private static IEnumerable<Vec3> PlacesOn(MissionLeg leg)
    {
        IEnumerable<int> steps = Enumerable.Range(0, PlacesOnLeg + 1);
        if (leg is VisitLeg { Points: var points })
        {
            return steps.Select(step => points[(points.Count - 1) * step / PlacesOnLeg].At);
        }

        if (leg is SearchLeg { Strips: [_, ..] strips })
        {
            return steps.Select(step => strips[(strips.Count - 1) * step / PlacesOnLeg])
                .SelectMany(strip => new[] { strip.From, strip.To });
        }

        if (leg is not FormationLeg flown)
        {
            return [];
        }

        IReadOnlyList<Vec3> offsets = flown.Shape.With(flown.Slots).Offsets;
        Vec3[] outer = [offsets.MinBy(offset => offset.Z), offsets.MaxBy(offset => offset.Z)];
        return steps.SelectMany(step => outer.Select(flown.Course.At(flown.Course.Seconds * step / PlacesOnLeg).Place));
    }
}
