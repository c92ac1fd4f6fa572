using System.Collections.Immutable;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// An accrual failure detector (Hayashibara, Défago, Yared and Katayama, SRDS 2004): it learns from the gaps between
/// heartbeats how many get lost, and trusts a silent agent until the network is an unlikely cause. The gaps are taken
/// to be geometric, not normal, since they are multiples of the heartbeat.
/// </summary>
/// <remarks>Its result is a grace, by which leases begin later. The holder is told that beginning, so its lease still
/// ends before the initiator's. Without losses the grace is zero.</remarks>
internal sealed class Accrual(ContractNetOptions options)
{
    /// <summary>The accepted chance that a lease ends by losses alone; the threshold phi is 4.</summary>
    private const double Mistake = 1e-4;

    /// <summary>Limits the time to notice a failure, in heartbeats. Reached at a loss of 50 %.</summary>
    private const int MaxBeats = 32;

    /// <summary>The share of calls that stay unanswered if a tenth of all messages is lost.</summary>
    private const double HeavyLoss = 0.19;

    /// <summary>About how many gaps are remembered of each agent, and of all together.</summary>
    private const double OwnMemory = 100, CommonMemory = 500;

    private readonly Dictionary<int, Peer> _peers = [];
    private Gaps _common;

    /// <summary>The answers to calls, of which the missing ones count as long gaps.</summary>
    private Gaps _answers;

    /// <summary>Whether heartbeats have been lost.</summary>
    public bool HasSeenLoss => _common.Long > 0;

    /// <summary>Whether so many calls go unanswered that a lost message should be repeated without waiting for
    /// heartbeats. Calls reveal that long before heartbeats do.</summary>
    public bool IsLossHeavy => _answers.Loss > HeavyLoss;

    /// <summary>The grace of an agent whose own gaps are like those of all.</summary>
    public SimDuration CommonGrace => GraceAt(_common.Loss);

    /// <summary>With a directory, idle agents beat rarely.</summary>
    public void Hear(AgentId agent, ParticipantHeartbeat heartbeat) =>
        Hear(agent, heartbeat.SentAt, heartbeat.UpSince, options.Directory is null || heartbeat.Held.Count > 0);

    public void Hear(AgentId agent, SimTime sentAt, SimTime upSince, bool isBeating)
    {
        ref Peer peer = ref CollectionsMarshal.GetValueRefOrAddDefault(_peers, agent.Index, out _);
        if (sentAt < peer.SentAt)
        {
            return;
        }

        // A longer gap was an outage, which says nothing about the next heartbeats.
        SimDuration gap = sentAt - peer.SentAt;
        if (options.IsAccrual && peer.IsBeating && upSince <= peer.SentAt
            && gap <= options.Lease + GraceAt(LossOf(peer)))
        {
            bool isLong = gap >= options.Heartbeat * 2;
            peer.Own = peer.Own.With(isLong, OwnMemory);
            _common = _common.With(isLong, CommonMemory);
        }

        peer.SentAt = sentAt;
        peer.IsBeating = isBeating;
    }

    /// <summary>Counts the answers to a call. Programs keep the timing that they were written for.</summary>
    public void NoteRound(int called, int silent)
    {
        if (options.OutlastsInitiator)
        {
            double kept = Math.Max(0, 1 - (called / CommonMemory));
            _answers = new Gaps((_answers.All * kept) + called, (_answers.Long * kept) + silent);
        }
    }

    /// <summary>When the latest heartbeat that has arrived was sent.</summary>
    public SimTime LastSentBy(AgentId agent) => _peers.GetValueOrDefault(agent.Index).SentAt;

    public SimDuration GraceOf(AgentId agent) =>
        HasSeenLoss ? GraceAt(LossOf(_peers.GetValueOrDefault(agent.Index))) : SimDuration.Zero;

    /// <summary>The instant from which the silence of an agent counts, if it is heard or gets an award now. It never
    /// moves back, since the agent may rely on an earlier grace.</summary>
    public SimTime Trust(AgentId agent, SimTime now)
    {
        if (!HasSeenLoss)
        {
            return now;
        }

        ref Peer peer = ref CollectionsMarshal.GetValueRefOrAddDefault(_peers, agent.Index, out _);
        return peer.Trusted = SimTime.Max(peer.Trusted, now + GraceAt(LossOf(peer)));
    }

    /// <summary>All agents together reveal a bad network sooner, an agent's own gaps a bad link.</summary>
    private double LossOf(in Peer peer) => Math.Max(peer.Own.Loss, _common.Loss);

    private SimDuration GraceAt(double loss)
    {
        // The holder needs the answer too.
        double failure = 1 - ((1 - loss) * (1 - loss));
        int beats = 1;
        for (double chance = failure; chance > Mistake && beats < MaxBeats; chance *= failure)
        {
            beats++;
        }

        return options.Heartbeat * Math.Max(0, beats - options.MissedHeartbeats);
    }

    private record struct Peer(SimTime SentAt, bool IsBeating, Gaps Own, SimTime Trusted);

    /// <summary>Fading counts of the gaps between heartbeats, and of those in which one was lost.</summary>
    private readonly record struct Gaps(double All, double Long)
    {
        /// <summary>The chance that a heartbeat is lost; cautious while there are few gaps.</summary>
        public double Loss => Long / (All + 2);

        public Gaps With(bool isLong, double memory) =>
            new((All * (1 - (1 / memory))) + 1, (Long * (1 - (1 / memory))) + (isLong ? 1 : 0));
    }
}
