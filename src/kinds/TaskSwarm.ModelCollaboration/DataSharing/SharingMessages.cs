using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.ModelCollaboration.DataSharing;

/// <summary>A member's version vector, sent to a neighbour to request missing records.</summary>
/// <param name="Incarnation">Time of the sender's last start.</param>
/// <param name="Counts">Number of records of each member, by member number: a version vector, since records of one
/// origin are taken in order. -1: it cannot read them.</param>
internal sealed record CountsTold(SimTime Incarnation, ImmutableArray<int> Counts) : IMessage
{
    public int SizeBytes => 72 + (sizeof(int) * Counts.Length);
}

/// <summary>The neighbour's answer with the missing records, possibly none.</summary>
/// <param name="Incarnation">Time of the sender's last start.</param>
/// <param name="HasMore">Whether more records are missing than fit into one message.</param>
/// <param name="Runs">The records, by origin.</param>
internal sealed record RecordsSent(SimTime Incarnation, bool HasMore, ImmutableArray<RecordRun> Runs) : IDataMessage
{
    string? IDataMessage.Content => Runs.IsEmpty ? null : "records";

    public int SizeBytes => 72 + Runs.Sum(run => run.SizeBytes);
}

/// <summary>Timer of a member: collect records and synchronise with neighbours.</summary>
internal sealed record CollectionTimer : IMessage;

/// <summary>Timer of a member: start training without the missing records.</summary>
internal sealed record LearningTimer : IMessage;

/// <summary>A member has collected records.</summary>
/// <param name="First">Number of the first among its records, from 0.</param>
/// <param name="Count">Number of records.</param>
internal sealed record RecordsCollected(int First, int Count) : DomainEvent;

/// <summary>A member has taken new records from a neighbour.</summary>
/// <param name="From">The neighbour.</param>
/// <param name="Origin">The member that collected them.</param>
/// <param name="First">Number of the first among the origin's records.</param>
/// <param name="Count">Number of records.</param>
/// <param name="Version">Version of their schema.</param>
internal sealed record RecordsTaken(AgentId From, AgentId Origin, int First, int Count, int Version) : DomainEvent;

/// <summary>A member refuses an origin's records, since their schema is newer than its own.</summary>
internal sealed record RecordsRefused(AgentId Origin, int Version) : DomainEvent;

/// <summary>The class distribution of a member's records when training starts.</summary>
/// <param name="Records">Number of records.</param>
/// <param name="Fingerprint">Fingerprint of the counts per class.</param>
internal sealed record RecordsCounted(int Records, long Fingerprint) : DomainEvent
{
    /// <summary>Fingerprint of the counts, in the order of classes.</summary>
    public static long FingerprintOf(IReadOnlyList<int> perClass) => (long)perClass.Aggregate(
        StableHash.Combine(StableHash.Seed, (ulong)perClass.Count),
        (hash, count) => StableHash.Combine(hash, (ulong)count));
}
