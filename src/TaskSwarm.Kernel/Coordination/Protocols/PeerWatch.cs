using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Protocols;

/// <summary>
/// A failure detector, owned by an agent: a peer that stays silent for too long is suspected to have failed, and one
/// with a newer start time than before has restarted (incarnations; Das, Gupta and Motivala, DSN 2002).
/// </summary>
/// <remarks>
/// Every message counts as a sign of life; <see cref="HeartbeatSender"/> sends one where there are no others. A failed
/// peer is always suspected; a live one never, if its messages arrive in time (Chandra and Toueg, J. ACM 43(2), 1996).
/// </remarks>
public sealed class PeerWatch
{
    /// <summary>The share of calls that stay unanswered if a tenth of all messages is lost.</summary>
    private const double HeavyLoss = 0.19;

    /// <summary>
    /// The approximate number of recent messages that the loss estimates cover: per peer, and for all peers together.
    /// </summary>
    private const double OwnMemory = 100, CommonMemory = 500;

    private readonly SilencePolicy _policy;
    private readonly SortedDictionary<AgentId, Peer> _peers = [];
    private LossRate _heartbeats;
    private LossRate _answers;
    private bool _hasSlowLinks;

    /// <summary>A detector with a fixed timeout.</summary>
    /// <param name="patience">
    /// The longest silence of a live peer: at least its heartbeat interval plus the longest delay of a message, and
    /// another interval for each message that may be lost in succession.
    /// </param>
    public PeerWatch(SimDuration patience) => _policy = new SilencePolicy(patience);

    internal PeerWatch(SilencePolicy policy) => _policy = policy;

    /// <summary>Whether any peer is watched.</summary>
    public bool IsActive => _peers.Values.Any(static p => p.IsWatched);

    /// <summary>The watched peers that are not suspected, in ascending order.</summary>
    internal IEnumerable<AgentId> Live =>
        _peers.Where(static p => p.Value is { IsWatched: true, IsSuspected: false }).Select(static p => p.Key);

    /// <summary>Whether heartbeats have been lost; only an accrual detector tracks this.</summary>
    internal bool HasSeenLoss => _heartbeats.Lost > 0;

    /// <summary>Whether so many calls go unanswered that a lost message should be repeated without waiting for
    /// heartbeats. Calls reveal that long before heartbeats do.</summary>
    internal bool IsLossHeavy => _answers.Chance > HeavyLoss;

    /// <summary>The extra timeout for a peer whose loss rate is that of all peers together.</summary>
    internal SimDuration CommonGrace => _policy.GraceAt(_heartbeats.Chance);

    private bool GrantsGrace => HasSeenLoss || _hasSlowLinks;

    /// <summary>Whether a peer is watched for silence.</summary>
    public bool IsWatched(AgentId peer) => Find(peer)?.IsWatched == true;

    /// <summary>Whether a peer is suspected to have failed; false again after its next message.</summary>
    public bool IsSuspected(AgentId peer) => Find(peer)?.IsSuspected == true;

    /// <summary>Watches a peer for silence, counted from now. Its restarts before now are not reported.</summary>
    public void Watch(AgentId peer, SimTime now)
    {
        Peer known = Of(peer);
        known.Since = known.IsWatched ? known.Since : now;
        known.Heard = now;
        known.IsWatched = true;
    }

    /// <summary>No longer watches a peer for silence.</summary>
    public void Unwatch(AgentId peer) => Find(peer)?.IsWatched = false;

    /// <summary>Restarts the silence timeout of a peer, if it is watched.</summary>
    public void Excuse(AgentId peer, SimTime now)
    {
        if (IsWatched(peer))
        {
            Watch(peer, now);
        }
    }

    /// <summary>
    /// Restarts the silence timeouts of all watched peers, for instance after a restart of the owner.
    /// </summary>
    public void ExcuseAll(SimTime now)
    {
        foreach (Peer known in _peers.Values.Where(static p => p.IsWatched))
        {
            known.Heard = SimTime.Max(known.Heard, now + CommonGrace + known.LinkGrace);
        }
    }

    /// <summary>Forgets all peers.</summary>
    public void Clear() => _peers.Clear();

    /// <summary>Forgets a peer.</summary>
    public void Forget(AgentId peer) => _peers.Remove(peer);

    /// <summary>Records a message from a peer, watched or not, and its last start if the message states it.</summary>
    public PeerNews Hear(AgentId peer, SimTime now, SimTime? upSince = null)
    {
        Peer known = Of(peer);
        SimTime trusted = Trust(peer, now);
        if (upSince < known.UpSince)
        {
            return PeerNews.Outdated;
        }

        bool isNews = upSince > SimTime.Max(known.UpSince, known.Since) && !known.IsFailureKnown;
        known.Heard = trusted;
        known.UpSince = upSince ?? known.UpSince;
        known.IsSuspected = false;
        known.IsFailureKnown &= upSince is null;
        return isNews ? PeerNews.Restarted : PeerNews.None;
    }

    /// <summary>Suspects a peer for another reason than its silence.</summary>
    /// <returns>False if it was suspected already.</returns>
    public bool Suspect(AgentId peer)
    {
        Peer known = Of(peer);
        bool wasSuspected = known.IsSuspected;
        known.IsSuspected = true;
        known.IsFailureKnown = true;
        return !wasSuspected;
    }

    /// <summary>Suspects the watched peers that have been silent for too long.</summary>
    /// <returns>The newly suspected peers, in ascending order.</returns>
    public IReadOnlyList<AgentId> FindSilent(SimTime now)
    {
        AgentId[] silent = [.. _peers.Where(p => p.Value.IsWatched && IsSilent(p.Value, now)).Select(p => p.Key)];
        return Array.FindAll(silent, Suspect);
    }

    /// <summary>Whether a peer, watched or not, has been silent for too long.</summary>
    internal bool IsSilent(AgentId peer, SimTime now) => Find(peer) is not Peer known || IsSilent(known, now);

    /// <summary>
    /// Updates the loss estimate from the gap before a heartbeat. <paramref name="isRegular"/> says whether the next
    /// heartbeat will follow after the usual interval.
    /// </summary>
    internal void CountHeartbeat(AgentId peer, SimTime sentAt, SimTime upSince, bool isRegular)
    {
        Peer known = Of(peer);
        if (sentAt < known.SentAt)
        {
            return;
        }

        // A longer gap was an outage, which says nothing about the next heartbeats.
        SimDuration gap = sentAt - known.SentAt;
        if (_policy.Accrual is var (heartbeat, missed) && known.IsRegular && upSince <= known.SentAt
            && gap <= (heartbeat * missed) + GraceOf(peer))
        {
            int lost = gap >= heartbeat * 2 ? 1 : 0;
            known.Heartbeats = known.Heartbeats.With(1, lost, OwnMemory);
            _heartbeats = _heartbeats.With(1, lost, CommonMemory);
        }

        known.SentAt = sentAt;
        known.IsRegular = isRegular;
    }

    internal void CountAnswers(int called, int silent) => _answers = _answers.With(called, silent, CommonMemory);

    /// <summary>When the latest heartbeat that has arrived was sent.</summary>
    internal SimTime LastSentBy(AgentId peer) => Find(peer)?.SentAt ?? SimTime.Zero;

    /// <summary>
    /// Extends the timeout of a peer whose round trip takes a heartbeat interval or longer, unless the timeout is
    /// fixed.
    /// </summary>
    internal void AllowForLink(AgentContext context, AgentId peer)
    {
        if (_policy.Accrual is not var (heartbeat, _) || heartbeat.Micros == 0 || context.LongestDelay * 2 < heartbeat)
        {
            return;
        }

        // An award, the heartbeat that lists it and the answer take one and a half round trips.
        SimDuration roundTrip = context.LongestRoundTripTo(peer);
        Peer known = Of(peer);
        if (roundTrip >= heartbeat && known.LinkGrace < roundTrip * 2)
        {
            known.Heard += (roundTrip * 2) - known.LinkGrace;
            known.LinkGrace = roundTrip * 2;
            _hasSlowLinks = true;
        }
    }

    /// <summary>
    /// The extra timeout for a peer, by the higher of two loss rates: the rate of all peers reveals a bad network
    /// sooner, and the peer's own rate reveals a bad link.
    /// </summary>
    internal SimDuration GraceOf(AgentId peer) => GrantsGrace
        ? _policy.GraceAt(Math.Max(Find(peer)?.Heartbeats.Chance ?? 0, _heartbeats.Chance))
            + (Find(peer)?.LinkGrace ?? SimDuration.Zero)
        : SimDuration.Zero;

    /// <summary>
    /// The instant from which a peer's silence is counted, if it is heard or gets an award now. It never decreases,
    /// since the peer may rely on an extension granted earlier.
    /// </summary>
    internal SimTime Trust(AgentId peer, SimTime now) =>
        GrantsGrace ? Of(peer).Trusted = SimTime.Max(Of(peer).Trusted, now + GraceOf(peer)) : now;

    /// <summary>Since when a peer is watched, and from when its silence counts; null if it is not watched, or
    /// suspected already.</summary>
    internal (SimTime Since, SimTime Heard)? WatchOf(AgentId peer) =>
        Find(peer) is { IsWatched: true, IsSuspected: false } known ? (known.Since, known.Heard) : null;

    private bool IsSilent(Peer known, SimTime now) => known.Heard < now - _policy.Timeout;

    private Peer? Find(AgentId peer) => _peers.GetValueOrDefault(peer);

    private Peer Of(AgentId peer) => Find(peer) ?? (_peers[peer] = new Peer());

    private sealed class Peer
    {
        public bool IsWatched { get; set; }

        /// <summary>The instant from which its silence counts.</summary>
        public SimTime Heard { get; set; }

        /// <summary>Since when it has been watched.</summary>
        public SimTime Since { get; set; }

        /// <summary>The latest start time that the peer has reported.</summary>
        public SimTime UpSince { get; set; }

        public bool IsSuspected { get; set; }

        /// <summary>
        /// Whether the peer has been suspected since it last reported its start time; a restart is then not reported as
        /// news.
        /// </summary>
        public bool IsFailureKnown { get; set; }

        public SimTime SentAt { get; set; }

        public bool IsRegular { get; set; }

        public LossRate Heartbeats { get; set; }

        public SimTime Trusted { get; set; }

        public SimDuration LinkGrace { get; set; }
    }
}

/// <summary>What a message reveals about its sender.</summary>
public enum PeerNews
{
    /// <summary>Only that the sender is up.</summary>
    None,

    /// <summary>The sender has failed and restarted without having been suspected.</summary>
    Restarted,

    /// <summary>
    /// The message was sent before a restart that is already known: a later message has overtaken it.
    /// </summary>
    Outdated,
}

/// <summary>Sends an agent's heartbeats, at a fixed interval.</summary>
public sealed class HeartbeatSender(SimDuration every)
{
    private SimTime _upSince;

    /// <summary>Schedules the next heartbeat, after a start or restart of the agent.</summary>
    public void Begin(AgentContext context) => context.Schedule(every, new HeartbeatTimer());

    /// <summary>Reports a restart of the agent, without waiting for the next heartbeat.</summary>
    public void ReportRestart(AgentContext context, AgentId to)
    {
        _upSince = context.Now;
        Send(context, to);
    }

    /// <summary>Sends a heartbeat now.</summary>
    public void Send(AgentContext context, AgentId to) => context.Send(to, new Heartbeat(_upSince));

    /// <summary>Sends a heartbeat and schedules the next, if the timer is the heartbeat timer.</summary>
    /// <returns>Whether the timer was the heartbeat timer.</returns>
    public bool OnTimer(AgentContext context, IMessage tag, AgentId to)
    {
        if (tag is not HeartbeatTimer)
        {
            return false;
        }

        Send(context, to);
        Begin(context);
        return true;
    }

    private sealed record HeartbeatTimer : IMessage;
}

/// <summary>A sign of life.</summary>
/// <param name="UpSince">The sender's last restart; zero before the first.</param>
public sealed record Heartbeat(SimTime UpSince) : IHeartbeatMessage
{
    /// <inheritdoc/>
    public int SizeBytes => 40;
}
