using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Elections;

/// <summary>What the scenario tells all agents about the election of one leader's successors.</summary>
/// <param name="Leader">The leader, whose address the role keeps.</param>
/// <param name="Voters">The agents that vote and may be elected, the most preferred first.</param>
/// <param name="Journal">The agent at whose place the journal is; the leader for the place where it started.</param>
/// <param name="Heartbeat">The period in which a leader is normally heard.</param>
/// <param name="Lease">How long a leader may be silent.</param>
/// <param name="Pause">How long an answer is awaited.</param>
/// <param name="RoundTrip">The longest time that a message and its answer take, without airtime.</param>
internal sealed record Election(
    AgentId Leader, IReadOnlyList<AgentId> Voters, AgentId Journal, SimDuration Heartbeat, SimDuration Lease,
    SimDuration Pause, SimDuration RoundTrip) : IRoleProtocol
{
    /// <summary>All voters may stand at once, so the messages of an election grow with the square of this.</summary>
    public const int MaxVoters = 64;

    /// <summary>How often a voter asks the leader, the other voters or the journal before it gives up.</summary>
    public const int Tries = 3;

    /// <summary>The tasks that every voter knows without a message.</summary>
    public IReadOnlyList<CommonTask> CommonTasks { get; init; } = [];

    /// <summary>The silence after which a voter asks for the leader. It ends between two heartbeats, so that the order
    /// of a heartbeat and an answer never decides.</summary>
    public SimDuration Patience => Lease - new SimDuration(Heartbeat.Micros / 2);

    /// <summary>The time after a lease in which a successor is normally heard: one heartbeat of a holder, and three
    /// series of tries.</summary>
    public SimDuration Duration => (Heartbeat * 2) + (Pause * (3 * Tries));

    IReadOnlyList<AgentId> IRoleProtocol.Members => Voters;

    /// <summary>A machine's place in the order of succession. The leader's own machine is no voter, and comes last.
    /// </summary>
    public int RankOf(AgentId machine)
    {
        for (int rank = 0; rank < Voters.Count; rank++)
        {
            if (Voters[rank] == machine)
            {
                return rank;
            }
        }

        return Voters.Count;
    }

    /// <summary>
    /// A machine's first term after another. The machines own the numbers in turn, as the ballots of Paxos are owned
    /// (Lamport 1998), so no two lead in one term although no majority is needed. Term 1 is that of the leader's own.
    /// </summary>
    public int TermAfter(int term, AgentId machine)
    {
        int machines = Voters.Count + 1;
        int own = RankOf(machine) + 2;
        return own > term ? own : own + ((((term - own) / machines) + 1) * machines);
    }

    /// <summary>A journal at its leader's place outlives the leader.</summary>
    public bool IsJournalUp(RegionCore region) => Journal == Leader || region.Run.Succession.IsUp(Journal);

    public Companion CreateCompanion() => new Elector { Leader = Leader };

    public AgentCrash? OnControl(RegionCore region, AgentCell role, in Envelope message) =>
        new LeaderJournal(region, role).Handle(message);

    public void OnStatus(RegionCore region, AgentCell role, in Envelope status) =>
        new LeaderJournal(region, role).KeepStatus(status);

    public AgentCrash? CheckHolder(RegionCore region, AgentCell role, SimTime now) =>
        new LeaderJournal(region, role).LeaveLostHolder(now);

    public bool TryDefer(RegionCore region, AgentCell role, in Envelope envelope)
    {
        if (role.Holder == Journal)
        {
            return false;
        }

        new LeaderJournal(region, role).WriteAhead(envelope);
        return true;
    }

    public (AgentId? From, AgentId To) RouteOf(IControlMessage message, AgentId receiver, WorldView world) =>
        message switch
        {
            RoleVacant => (Journal, receiver),
            JournalClaim or VacancyQuery => (null, Journal),
            _ => (null, receiver == Leader ? world.Table.HolderOf(Leader) : receiver),
        };

    /// <summary>A message goes directly if its sender knows the receiver's machine. The journal hears it too and passes
    /// it on, so whoever reaches the journal is served, wherever the role is.</summary>
    public SimDuration? DelayOf(
        RegionCore region, AgentCell sender, AgentId receiver, in NetworkModel.Crossing direct, SimDuration? delay)
    {
        if (Journal == direct.Sender || Journal == direct.Receiver)
        {
            return delay;
        }

        AgentId? knownHolder = (sender.CompanionFor(receiver) as Elector)?.KnownHolder;
        if (delay is not null && (direct.Receiver == receiver || direct.Receiver == knownHolder))
        {
            return delay;
        }

        return IsJournalUp(region)
            ? region.Cross(sender, direct.Sender, Journal, direct.SizeBytes, region.Now)
                + region.Cross(sender, Journal, direct.Receiver, direct.SizeBytes, region.Now)
            : null;
    }
}

/// <summary>A task that all agents learn of at an instant.</summary>
internal sealed record CommonTask(TaskSpec Task, SimTime KnownFrom);

internal static class ElectionContext
{
    /// <summary>Null unless a leader's successors are elected.</summary>
    public static Election? ElectionOf(this AgentContext context, AgentId leader) =>
        context.RoleOf(leader)?.Protocol as Election;
}
