using System.Collections.Immutable;
using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// One peer's knowledge of the other peers, spread by gossip: with each heartbeat it passes on the latest status of
/// every peer. A peer counts as failed when no newer status of it has arrived, by any route, for a lease (van Renesse,
/// Minsky and Hayden, Middleware 1998). The lease grows when heartbeats get lost; see <see cref="SilencePolicy"/>.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class PeerContacts(PeerBoard board)
{
    /// <summary>The most receivers of a heartbeat.</summary>
    private const int FanOut = 8;

    /// <summary>
    /// The number of heartbeats that a status needs to spread through the largest swarm at <see cref="FanOut"/>.
    /// </summary>
    private const int HeartbeatsToSpread = 3;

    /// <summary>
    /// A separate random stream for choosing receivers. These draws depend on who is in range, so they must not shift
    /// the worker's random numbers.
    /// </summary>
    private const string HearersStream = "hearers";

    private readonly Contact[] _contacts = [.. board.Plan.Settings.Agents.Select(
        static agent => new Contact { Status = new PeerStatus(agent, SimTime.Zero, SimTime.Zero) })];

    private readonly PeerWatch _watch = new(PolicyOf(board.Plan));
    private int _sentRevision;

    /// <summary>The status that this peer sends to the others.</summary>
    public PeerStatus Own
    {
        get => this[board.Self].Status;
        private set => this[board.Self].Status = value;
    }

    /// <summary>The other peers that count as up.</summary>
    internal IEnumerable<AgentId> Live => Plan.Settings.Agents.Where(peer => peer != board.Self && IsLive(peer));

    /// <summary>
    /// Whether this is the live peer with the lowest id. Only that peer records events that all peers notice.
    /// </summary>
    internal bool IsFirst => Plan.Settings.Agents.First(IsLive) == board.Self;

    /// <summary>When this peer last heard of a peer that had been suspected or had restarted; zero if never.</summary>
    internal SimTime LastReturn { get; private set; }

    internal Gossip All => new([.. _contacts.Select(static contact => contact.Status)]);

    private SwarmPlan Plan => board.Plan;

    private Contact this[AgentId peer] => _contacts[Plan.IndexOf(peer)];

    /// <summary>Whether a peer is not suspected of having failed.</summary>
    public bool IsLive(AgentId peer) => !_watch.IsSuspected(peer);

    internal PeerStatus StatusOf(AgentId peer) => this[peer].Status;

    /// <summary>Whether a peer has said that it will not do a task.</summary>
    public bool HasRefused(AgentId peer, TaskId task) => this[peer].Status.Refused.Contains(task);

    /// <summary>
    /// The receivers of a broadcast. A real radio reaches them without knowing who they are, so a peer must not base
    /// decisions on this list.
    /// </summary>
    internal AgentId[] InReach(AgentContext context) =>
    [
        .. Plan.Settings.Agents.Where(peer => peer != board.Self
            && Plan.Settings.Links?.Contains((board.Self, peer)) != false && context.IsInRange(peer)),
    ];

    /// <summary>
    /// Records this peer's position, which is also that of its loads. Other peers get it with the next status.
    /// </summary>
    public void MoveTo(SimTime now, Vec3 place) => Own = Own with { Fix = (place, now) };

    /// <summary>
    /// Reopens a task whose producer is silent, then reapplies the claims and completions of live peers for that task.
    /// </summary>
    internal void Reopen(SimTime now, TaskId task)
    {
        board.Reopen(now, task);
        foreach (PeerStatus status in Plan.Settings.Agents.Where(IsLive).Select(StatusOf))
        {
            foreach (Claim claim in status.Claims.Where(claim => claim.Task == task))
            {
                board.Add(now, status.Agent, claim);
            }

            foreach (Completion done in status.Done.Where(done => done.Task == task))
            {
                board.Close(now, done);
            }
        }
    }

    /// <summary>
    /// Replaces this peer's status and increments its revision. Other peers are told at the end of the reaction.
    /// </summary>
    public void Revise(PeerStatus own) => Own = own with { Revision = Own.Revision + 1 };

    /// <summary>Tells the others of this peer's status, if that has changed since it was last sent.</summary>
    public void SendChanges(AgentContext context)
    {
        if (_sentRevision < Own.Revision)
        {
            _sentRevision = Own.Revision;
            context.Broadcast(InReach(context), new Gossip([Own]));
        }
    }

    /// <summary>
    /// Starts watching the other peers. The time for which this peer was down does not count as their silence.
    /// </summary>
    internal void OnStart(SimTime now)
    {
        Own = Own with { UpSince = now };
        foreach (AgentId peer in Live.Where(peer => !_watch.IsWatched(peer)))
        {
            _watch.Watch(peer, now);
        }

        _watch.ExcuseAll(now);
    }

    internal void Beat(AgentContext context, PeerWork work)
    {
        Own = Own with { Beat = context.Now };
        AgentId[] hearers = InReach(context);
        for (int i = 0; hearers.Length > FanOut && i < FanOut; i++)
        {
            int drawn = i + context.Stream(HearersStream).NextInt(hearers.Length - i);
            (hearers[i], hearers[drawn]) = (hearers[drawn], hearers[i]);
        }

        context.Broadcast(hearers[..Math.Min(FanOut, hearers.Length)], All);
        foreach (AgentId peer in Plan.Settings.Agents.Where(p => p != board.Self && _watch.IsSilent(p, context.Now)))
        {
            _watch.Suspect(peer);
            Lapse(context, this[peer], work);
        }
    }

    internal void Hear(AgentContext context, AgentId sender, Gossip gossip)
    {
        bool wasLive = IsLive(sender);
        SimTime upSince = this[sender].Status.UpSince;
        foreach (PeerStatus status in gossip.Statuses)
        {
            Contact contact = this[status.Agent];
            if (status.Beat > contact.Status.Beat || status.Revision > contact.Status.Revision)
            {
                Renew(context.Now, contact, status);
            }
        }

        if (wasLive != IsLive(sender) || upSince < this[sender].Status.UpSince)
        {
            // The sender has just returned. Update it now, so that it does not act on stale knowledge until the next
            // heartbeat.
            context.Send(sender, All);
        }
    }

    private void Renew(SimTime now, Contact contact, PeerStatus status)
    {
        PeerStatus former = contact.Status;
        if (status.Beat > former.Beat)
        {
            _watch.CountHeartbeat(status.Agent, status.Beat, status.UpSince, isRegular: true);
        }

        if (!IsLive(status.Agent) || status.UpSince > former.UpSince)
        {
            LastReturn = now;
        }

        bool hadLapsed = contact.HasLapsed;
        contact.Status = status;
        _watch.Hear(status.Agent, now);
        contact.HasLapsed = false;
        if (status.Revision <= former.Revision && !hadLapsed)
        {
            return;
        }

        // Reapply all completions of a lapsed peer: its tasks may have been reopened while it was silent.
        foreach (Completion completion in status.Done.Skip(hadLapsed ? 0 : former.Done.Length))
        {
            board.Close(now, completion);
        }

        foreach (LoadSighting sighting in status.Sightings.Skip(former.Sightings.Length))
        {
            board.Track(now, sighting);
        }

        foreach (Claim claim in status.Claims)
        {
            board.Add(now, status.Agent, claim);
        }

        foreach (TaskId task in TasksOf(former.Claims).Except(TasksOf(status.Claims)))
        {
            board.Remove(now, status.Agent, task);
        }

        foreach (TaskId task in status.Learnt.Skip(former.Learnt.Length))
        {
            board.Learn(now, task);
        }
    }

    /// <summary>
    /// Drops the claims of a silent peer. With a limited radio range the peer may only be out of range, so it keeps its
    /// claims for as long as <see cref="PeerWork.Awaits"/> is true.
    /// </summary>
    private void Lapse(AgentContext context, Contact contact, PeerWork work)
    {
        PeerStatus last = contact.Status;
        bool mayBeAway = Plan.Settings.HasRange && context.World.HasBody(board.Self);
        if (contact.HasLapsed || (mayBeAway && work.Awaits(context.Now, last)))
        {
            return;
        }

        contact.HasLapsed = true;
        bool hadTasks = false;
        foreach (Claim claim in last.Claims)
        {
            if (Plan.AreLoads && claim.IsStarted && last.Fix is { } fix)
            {
                board.Track(context.Now, new LoadSighting(claim.Task, last.Agent, fix.Place, fix.At));
            }

            if (board.Remove(context.Now, last.Agent, claim.Task) is Vacancy vacancy)
            {
                hadTasks = true;
                vacancy.Reason = ReasonCode.HolderUnheard;
            }
        }

        if (IsFirst && (hadTasks || !mayBeAway))
        {
            context.Emit(new FailureDetected(last.Agent));
        }
    }

    private static SilencePolicy PolicyOf(SwarmPlan plan)
    {
        int spreading = plan.Settings.Agents.Count > FanOut + 1 ? HeartbeatsToSpread : 0;
        return plan.Options.Silence with { Timeout = plan.Options.Lease + (plan.Options.Heartbeat * spreading) };
    }

    private static IEnumerable<TaskId> TasksOf(ImmutableArray<Claim> claims) => claims.Select(static c => c.Task);

    private sealed class Contact
    {
        public required PeerStatus Status { get; set; }

        /// <summary>Whether the peer's claims have been dropped because it is silent.</summary>
        public bool HasLapsed { get; set; }
    }
}
