using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>Identifies an allocation session by its leg and its start time.</summary>
internal readonly record struct SessionId(int Leg, SimTime Began);

internal sealed record SessionCall(SessionId Session, RoundCall Call) : IUnrecordedMessage, IStrategyPart
{
    public int SizeBytes => Call.SizeBytes;

    // The station is a leader only if the drones would go on without it.
    NegotiationRole IMessage.NegotiationRole => NegotiationRole.Call;
}

internal sealed record SessionReply(SessionId Session, RoundReply Reply) : IUnrecordedMessage, IStrategyPart
{
    public int SizeBytes => Reply.SizeBytes;

    NegotiationRole IMessage.NegotiationRole => NegotiationRole.Reply;
}

/// <summary>Opens a session. Points are indices into those of the leg, in ascending order.</summary>
/// <param name="At">Its first step.</param>
/// <param name="Held">The drone's points that it is to offer, unless it begins them during the session.</param>
/// <param name="Open">The points without a holder.</param>
/// <param name="Until">About when the session takes effect.</param>
internal sealed record OpenPoints(RoundStep At, ImmutableArray<int> Held, ImmutableArray<int> Open, SimTime Until)
    : RoundCall(At)
{
    public override int SizeBytes => HeaderBytes + (NumberBytes * Held.Length) + (TaskBytes * Open.Length);
}

/// <summary>A drone's answer to <see cref="OpenPoints"/>.</summary>
/// <param name="At">The step.</param>
/// <param name="Price">The price of its route.</param>
/// <param name="Tasks">The points that it offers.</param>
/// <param name="Seconds">When it will be done, from the start of the session.</param>
/// <param name="Refused">The open and offered points that it will never take.</param>
/// <param name="Start">Its state; only a central strategy is told that.</param>
internal sealed record PointsPriced(
    RoundStep At, double Price, ImmutableArray<int> Tasks, double Seconds,
    ImmutableArray<(int Point, FlightReason Reason)> Refused, DroneStart? Start) : PlanPriced(At, Price, Tasks)
{
    public override int SizeBytes =>
        base.SizeBytes + (2 * RoundCall.NumberBytes * Refused.Length) + (Start is null ? 0 : RoundCall.TaskBytes);
}

/// <summary>Sets <see cref="RouteTerms.Target"/>; the answer is the new price.</summary>
internal sealed record SetTarget(RoundStep At, double Seconds) : RoundCall(At);

/// <summary>
/// A station's allocation session for points has ended, with the number of points awarded and of messages.
/// </summary>
internal sealed record PointsNegotiated(SimTime Began, int Awarded, long Messages) : DomainEvent;

/// <summary>
/// A drone expects to finish its route <paramref name="Seconds"/> later than it bid, and gives back the points that it
/// has not begun.
/// </summary>
internal sealed record PointsGivenBack(int Points, double Seconds) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new(
        Invariant($"is {Seconds:0} s behind its plan, and gives back {MissionVerdict.Some(Points, "point")}"),
        IsFault: true);
}
