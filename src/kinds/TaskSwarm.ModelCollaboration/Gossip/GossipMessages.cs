using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.ModelCollaboration.Gossip;

/// <summary>A member asks a neighbour to average their models.</summary>
/// <param name="Exchange">Start time of the exchange, which identifies it: it increases even after a crash that loses a
/// counter.</param>
/// <param name="Incarnation">Time of the sender's last start.</param>
/// <param name="Parameters">The sender's model, fixed until the answer arrives.</param>
internal sealed record ExchangeAsked(SimTime Exchange, SimTime Incarnation, ImmutableArray<float> Parameters)
    : IDataMessage
{
    string? IDataMessage.Content => "model";

    public int SizeBytes => 72 + (sizeof(float) * Parameters.Length);
}

/// <summary>The neighbour's answer, with the time of its last start and the mean to which it has moved; empty if it was
/// busy and did not move.</summary>
internal sealed record ExchangeAnswered(SimTime Exchange, SimTime Incarnation, ImmutableArray<float> Mean)
    : IDataMessage
{
    string? IDataMessage.Content => Mean.IsEmpty ? null : "model";

    public int SizeBytes => 72 + (sizeof(float) * Mean.Length);
}

internal sealed record ExchangeTimer : IMessage;

/// <summary>Projections of a member's model (<see cref="PeerPlan.Project"/>) that did not result from an exchange:
/// after training, a restart, or an abandoned exchange.</summary>
internal sealed record ModelStands(double First, double Second, double Third, double Fourth, long Fingerprint)
    : DomainEvent;

/// <summary>Projections of a member's model after averaging with a neighbour.</summary>
/// <remarks>The asking member moves last. An exchange is identified by its start time.</remarks>
internal sealed record ModelAveraged(
    SimTime Exchange, AgentId With, bool HasAsked, double First, double Second, double Third, double Fourth,
    long Fingerprint) : DomainEvent;

/// <summary>A neighbour was busy: neither member moved.</summary>
internal sealed record ExchangeRefused(SimTime Exchange, AgentId With) : DomainEvent;

/// <summary>A neighbour did not answer after all retries. Whether it has moved is unknown.</summary>
internal sealed record ExchangeAbandoned(SimTime Exchange, AgentId With) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new("gives an exchange up: no answer", IsFault: true, With);
}
