using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>What the pre-flight report says of the corners of a mission.</summary>
internal static class CornerReport
{
    /// <summary>A smaller distance from the lines is not worth a mention, m.</summary>
    private const double LeastCut = 0.005;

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
}
