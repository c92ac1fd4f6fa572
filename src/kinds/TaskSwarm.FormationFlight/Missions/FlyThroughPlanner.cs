using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>Joins the legs between which a formation does not stop: those with <c>flyThrough</c>, and those that follow
/// one target. Joined legs share one course, which leaves room for all their shapes.</summary>
internal sealed class FlyThroughPlanner(ScenarioReading scenario, FlightPlan plan, IReadOnlyList<Vec3> ground)
{
    /// <summary>Changes legs that are linked by <see cref="MissionLeg.Next"/>.</summary>
    public MissionLeg[] Join(MissionLeg[] legs)
    {
        for (int number = 0; number < legs.Length; number++)
        {
            if (legs[number] is not FormationLeg { Change: null } first)
            {
                continue;
            }

            List<FormationLeg> chain = [first];
            while (SuccessorOf(chain[^1], legs) is { } next)
            {
                chain[^1] = chain[^1] with
                {
                    FliesThrough = true,
                    Route = chain[^1].Route with { Hold = SimDuration.Zero },
                };
                chain.Add(next with { Change = ShapeChange.Between(plan, chain[^1], next), Rivals = [] });
            }

            foreach (FormationLeg leg in chain.Count > 1 && first.Escort is null ? OnOneCourse(chain) : chain)
            {
                legs[leg.Number] = leg;
            }
        }

        return legs;
    }

    private FormationLeg? SuccessorOf(FormationLeg leg, MissionLeg[] legs)
    {
        var next = legs.ElementAtOrDefault(leg.Next) as FormationLeg;
        if (leg.Escort?.Target is int target && next?.Escort?.Target == target && next.Group == leg.Group)
        {
            return next;
        }

        string? objection = leg.Route.FlyThrough ? ObjectionTo(leg, next) : null;
        if (objection is not null)
        {
            scenario.Note(Invariant($"warning: flyThrough has no effect on leg {leg.Number + 1}, since {objection}"));
        }

        return leg.Route.FlyThrough && objection is null ? next : null;
    }

    private string? ObjectionTo(FormationLeg leg, FormationLeg? next) => next switch
    {
        _ when scenario.HasPeers => "peers agree on each departure at rest",
        _ when leg.Escort is not null => "the next leg does not follow the same target",
        _ when leg.Course.Pieces.Count == 0 => "it has no way to fly",
        null => "its drones fly no formation next",
        _ when next.Group != leg.Group => "another group flies the next leg",
        { Course.Pieces.Count: 0 } => "the next leg has no waypoint to fly on to",
        { Route.At: not null } => "the next leg forms up at a place of its own",
        _ when next.Route.Departure > SimDuration.Zero => "the next leg waits for its departure",
        _ when next.Route.Heading != leg.Route.Heading => "the next leg has another heading",
        _ => null,
    };

    private IEnumerable<FormationLeg> OnOneCourse(List<FormationLeg> chain)
    {
        FormationLeg first = chain[0];
        FlightPlan flight = plan.For(first.Group);
        var all = new Formation("all", [.. chain.SelectMany(leg => leg.Shape.With(leg.Slots).Offsets).Distinct()]);
        Course whole = new CoursePlanner(flight, first.Route, first.Slots, ground)
            .RigidCourse(all, first.Course.At(0) with { Track = null }, [.. chain.SelectMany(leg => leg.Steps)]);
        return chain.Zip(
            whole.Split([.. chain.Select(leg => leg.Course.Pieces[^1].Piece.Segment.End)]),
            (leg, part) => leg with { Course = part, Detoured = part, Joules = EnergyBudget.ForCourse(flight, part) });
    }
}
