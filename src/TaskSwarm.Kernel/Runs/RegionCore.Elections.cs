using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <content>The ways of an election's messages, and of those between a journal and a machine elsewhere.</content>
public sealed partial class RegionCore
{
    private const string ElectionStream = "election";

    /// <summary>How many tries to reach a journal have the same wait, before it doubles.</summary>
    private const int TriesPerDoubling = 16;

    /// <summary>Broadcasts a message of an election; see <see cref="AgentCell.FirstAside"/>.</summary>
    internal void SendAside(IReadOnlyList<AgentId> receivers, ElectionMessage message)
    {
        bool isCopy = false;
        foreach (AgentId receiver in receivers)
        {
            ref Outgoing outgoing = ref NextOutgoing();
            outgoing.Set(receiver, message, SimTime.Never, _reacting.NextAside());
            outgoing.IsCopy = isCopy;
            isCopy |= receiver != _reacting.Holder;
        }
    }

    internal void ScheduleAside(SimDuration delay, ElectionMessage tag) =>
        NextOutgoing().Set(_reacting.Id, tag, _now + delay, _reacting.NextAside());

    /// <summary>A journal at its leader's place outlives the leader.</summary>
    internal bool IsJournalUp(Election election) =>
        election.Journal == election.Leader || _run.Succession.IsUp(election.Journal);

    /// <summary>
    /// How long it takes a machine to exchange an entry or a copy with a leader's journal. It repeats its request until
    /// the answer arrives, as TCP would; null if none does within a lease.
    /// </summary>
    internal SimDuration? AskJournal(AgentCell leader, AgentId machine, int bytes, SimTime from)
    {
        Election election = leader.Election!;
        if (machine == election.Journal)
        {
            return Network.Lookahead;
        }

        bool isUp = IsJournalUp(election);
        SimDuration waited = SimDuration.Zero;
        for (int tries = 0; waited < election.Lease; tries++)
        {
            SimTime at = from + waited;
            if (Cross(leader, machine, election.Journal, ElectionMessage.HeaderBytes, at) is { } there && isUp
                && Cross(leader, election.Journal, machine, bytes, at + there) is { } back)
            {
                return waited + there + back;
            }

            waited += election.RoundTrip * (1L << (tries / TriesPerDoubling));
        }

        return null;
    }

    /// <summary>Whether a message that arrives for a role at an instant has reached its journal too.</summary>
    internal bool Reaches(AgentCell leader, AgentId sender, AgentId journal, SimTime at) =>
        leader.Holder == journal || sender == journal
        || Cross(leader, sender, journal, ElectionMessage.HeaderBytes, at - Network.Lookahead) is not null;

    /// <summary>The time that one packet takes between two machines; null if it is lost.</summary>
    private SimDuration? Cross(AgentCell leader, AgentId from, AgentId to, int bytes, SimTime at)
    {
        int group = _run.NetworkGroupOf(from);
        var crossing = new NetworkModel.Crossing(from, group, to, _run.NetworkGroupOf(to), bytes, at)
        {
            Seed = Seed,
        };
        LinkSpec link = Network.LinkOf(crossing);
        (SimDuration? delay, int relays) = FindWay(leader.Stream(ElectionStream, Seed), crossing, link);
        bool isLost = delay is null || _run.Succession.IsSilent(from, at, at);
        _outbox.Traffic.Sent++;
        _outbox.Traffic.Bytes += bytes;
        _outbox.Traffic.Lost += isLost ? 1 : 0;
        return isLost ? null : delay + (link.AirtimeOf(bytes) * (relays + 1));
    }

    private void CommitAside(AgentCell cell, in Outgoing message, int size)
    {
        var payload = (ElectionMessage)message.Payload;
        AgentId journal = _run.Simulation.ElectionOf(payload.Leader)!.Journal;
        if (payload is RoleVacant)
        {
            Arrive(cell, message, _now + Cross(cell, journal, message.To, size, _now));
            return;
        }

        AgentId to = message.To;
        if (to == payload.Leader)
        {
            to = payload is JournalClaim or VacancyQuery ? journal : World.Table.HolderOf(to);
        }

        if (to == cell.Holder)
        {
            Arrive(cell, message, _now + Network.Lookahead);
        }
        else
        {
            CommitOverLink(cell, message, CrossingTo(cell, to, size), ElectionStream);
        }
    }

    /// <summary>
    /// The delay of a message from or to a role that is away from its journal; null if it is lost. It goes directly if
    /// its sender knows the receiver's machine. The journal hears it too and passes it on, so whoever reaches the
    /// journal is served, wherever the role is.
    /// </summary>
    private SimDuration? WithJournal(AgentCell cell, AgentId to, in NetworkModel.Crossing direct, SimDuration? delay)
    {
        if ((_run.Simulation.ElectionOf(to) ?? cell.Election) is not { Journal: var journal } election
            || journal == direct.Sender || journal == direct.Receiver)
        {
            return delay;
        }

        if (delay is not null && (direct.Receiver == to || cell.AddressOf(to) == direct.Receiver))
        {
            return delay;
        }

        return IsJournalUp(election)
            ? Cross(cell, direct.Sender, journal, direct.SizeBytes, _now)
                + Cross(cell, journal, direct.Receiver, direct.SizeBytes, _now)
            : null;
    }
}
