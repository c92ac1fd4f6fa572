using TaskSwarm.Kernel.Negotiation;
using static TaskSwarm.FormationFlight.FlightReason;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>What follows from the reason for which a drone refuses a point, or gives it back.</summary>
internal static class PointRefusalReasons
{
    /// <summary>Whether a drone that gives this reason will never take the point.</summary>
    public static bool IsFinal(FlightReason reason) =>
        reason is TooFar or TooLong or TooLate or NoWay or NoSkill or OutOfRange or BeyondPads || IsFailure(reason);

    /// <summary>Whether the reason means that the drone tried to get there and failed.</summary>
    public static bool IsFailure(FlightReason reason) => reason is LostLink or Unreachable;

    /// <summary>A refusal with the constraint that explanations name.</summary>
    public static BidDecision Refuse(FlightReason reason, string? skill = null) =>
        BidDecision.Refuse(reason, reason switch
        {
            NoSkill => new UnmetConstraint(Obstacle.Skill, new LacksSkill(skill)),
            TooLate => new UnmetConstraint(Obstacle.Time, new ArrivesLate()),
            NoRoom => new UnmetConstraint(Obstacle.Room, new RouteFull()),
            _ => new UnmetConstraint(Obstacle.Range, new CannotVisit(reason)),
        });
}
