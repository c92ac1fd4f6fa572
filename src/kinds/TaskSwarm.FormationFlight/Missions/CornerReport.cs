using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>What the pre-flight report says of the corners of a mission.</summary>
internal static class CornerReport
{
    /// <summary>The report omits corners that are cut by less than this, m.</summary>
    private const double LeastCut = 0.005;

    /// <summary>The most slots of a formation that are checked in its turns, and the most positions in all.</summary>
    private const int MaxSlots = 32, MaxPlaces = 50_000;

    /// <summary>One line; none if the frame neither rounds a corner nor stops within a leg.</summary>
    public static IEnumerable<string> Lines(FlightPlan plan)
    {
        TimedPiece[] pieces = [.. plan.Legs.OfType<FormationLeg>().SelectMany(leg => leg.Course.Pieces)];
        double cut = pieces.Select(timed => timed.Piece.Deviation.Shift.Length).Append(0).Max();
        int stops = pieces.Count(timed => timed.Piece is { SpotTurn: not null, Segment.Start: > 0 });
        List<string> clauses = [];
        if (cut >= LeastCut)
        {
            double fastest = pieces.Where(timed => timed.Piece.Deviation != default).Max(timed => timed.SlotSpeed);
            clauses.Add(Invariant($"rounded within {cut:0.##} m of the course ")
                + Invariant($"(limit {CornerPlanner.MaxCut(plan):0.##} m), at up to {fastest:0.#} m/s"));
        }

        if (stops > 0)
        {
            clauses.Add(Invariant($"{stops} with a stop"));
        }

        return clauses is [] ? [] : [string.Join("; ", clauses)];
    }

    /// <summary>The warning for a leg on which a turn takes a slot into an obstacle or beyond the fence; else null.
    /// </summary>
    public static string? Swing(FlightPlan plan, FormationLeg leg)
    {
        if (!plan.PlansWays || leg.Slots == 1 || leg.Course.End.Track is not null)
        {
            return null;
        }

        IReadOnlyList<Vec3> all = leg.Shape.With(leg.Slots).Offsets;
        int stride = 1 + (all.Count / MaxSlots);
        Vec3[] offsets = [.. all.Where((_, i) => i % stride == 0).Union(SlotPositionSampler.Outermost(leg))];

        // Skip hazards that a detour passes: the report names those in a line of their own.
        HashSet<string> passed =
        [
            .. leg.Detours.Where(way => way.Past is null).SelectMany(way => plan.Airspace.Blocking(way.From, way.To))
                .Select(hazard => hazard.Solid.Name),
        ];
        return leg.Course.Pieces.Where(timed => timed.Piece.Turns)
            .SelectMany(timed => SlotPositionSampler.FramesOn(leg.Course, timed))
            .SelectMany(frame => offsets.Select(frame.Place)).Take(MaxPlaces)
            .Select(place => (place, Hazard: plan.Airspace.Covering(place)))
            .Where(hit => hit.Hazard is not null && !passed.Contains(hit.Hazard.Solid.Name))
            .Select(hit => Invariant($"a turn of leg {leg.Number + 1} swings a slot into {hit.Hazard!.Solid.Name} at ")
                + Invariant($"[{(int)hit.place.X}, {(int)hit.place.Y}]; its drone keeps clear, off its slot"))
            .FirstOrDefault();
    }
}
