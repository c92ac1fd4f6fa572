using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <content>Failover: how the role of a leader moves to another machine, and how the supervisor chooses that machine if
/// there is no election protocol; see <see cref="Role"/>.</content>
public sealed partial class AgentCell
{
    /// <summary>Whether the agent is a leader that can fail over in this run.</summary>
    [Transient]
    internal bool MayBeSucceeded { get; set; }

    /// <summary>The protocol that elects this leader's successors; null for all other agents.</summary>
    [Transient]
    internal ILeaderFailoverProtocol? Protocol { get; init; }

    /// <summary>The agent on whose machine this one runs: itself, unless its role has been taken over.</summary>
    internal AgentId Holder => _rare?.Tenure?.Holder ?? Id;

    /// <summary>Where the agent's role is now; null if it has never been taken over.</summary>
    internal LeaderFailoverHost? MovedRole =>
        _rare?.Tenure?.FirstSequence is long first ? new LeaderFailoverHost(Id, Holder, first) : null;

    internal Tenure Tenure => Rare.Tenure ??= new Tenure { Holder = Id };

    /// <summary>
    /// Crashes the agent's own machine. A leader fails over if it would be down for longer than its role's timeout.
    /// </summary>
    private AgentCrash? CrashMachine(
        RegionCore region, SimTime now, Reason cause, SupervisionDirective directive, SimTime upAt)
    {
        if (Protocol is not null)
        {
            // The cell stays in the run, since the protocol keeps its state there.
            if (Status == AgentStatus.Up)
            {
                Tenure.MissedSince = now;
            }

            return GoDown(region, now, cause, SupervisionDirective.Restart, upAt);
        }

        if (!MayBeSucceeded || region.Run.Succession.RoleOf(Id) is not Role role || upAt <= now + role.Timeout
            || !region.Run.Succession.HasCandidates(Id))
        {
            return Halt(region, now, cause, directive, upAt);
        }

        Tenure.OwnUpAt = upAt;
        return Vacate(region, now, cause, now, now + role.Timeout);
    }

    /// <summary>
    /// Crashes an agent for a reason other than a bug, so that it can first handle <see cref="IStopsAtCrash.OnCrash"/>.
    /// </summary>
    private AgentCrash? Halt(RegionCore region, SimTime now, Reason cause, SupervisionDirective directive, SimTime upAt)
    {
        bool isLost = directive == SupervisionDirective.Stop;
        AgentCrash? bug = Status == AgentStatus.Up && Agent is IStopsAtCrash moving
            ? Guarded(region, now, "Crash", (_, context) => moving.OnCrash(context, isLost))
            : null;
        return bug ?? GoDown(region, now, cause, directive, upAt);
    }

    /// <summary>Notes a crash of the leader's own machine while its role is elsewhere or vacant.</summary>
    /// <returns>False if the role is on the leader's own machine, so that the crash must be handled as usual.</returns>
    private bool NoteCrashOfFormerHolder(SimTime upAt)
    {
        if (_rare?.Tenure is not Tenure tenure || (tenure.Holder == Id && !tenure.IsVacant))
        {
            return false;
        }

        tenure.OwnUpAt = SimTime.Max(tenure.OwnUpAt, upAt);
        return true;
    }

    /// <summary>Ends the term of a holder that is down, or cut off from most agents. Checking before each reaction of
    /// the leader is soon enough, since a leader does nothing between its reactions.</summary>
    private AgentCrash? CheckHolder(RegionCore region, SimTime now)
    {
        if (Protocol is not null)
        {
            return Protocol.CheckHolder(region, this, now);
        }

        Succession succession = region.Run.Succession;
        SimDuration timeout = succession.RoleOf(Id)!.Timeout;
        SimTime soon = now + region.Run.Simulation.Network.Lookahead;
        if (Holder != Id && !succession.IsUp(Holder))
        {
            var since = SimTime.Min(region.World.DownSince(Holder), now);
            Reason cause = new CrashCause.HolderDown(region.Run.Agents.NameOf(Holder));
            return Vacate(region, now, cause, since, SimTime.Max(soon, since + timeout));
        }

        _rare?.Tenure?.IsHolderSilent = Holder != Id && succession.IsSilent(Holder, now, now);
        if (succession.DisconnectedSince(Holder, now - timeout, now) is not SimTime hindered || now < Tenure.NextCount)
        {
            return null;
        }

        Tenure.NextCount = now + timeout;
        return succession.IsInMinority(Id, Holder, now - timeout, now)
            && succession.WithMajority(Id, now >= Tenure.OwnUpAt, now) is not null
                ? Vacate(region, now, new CrashCause.InMinority(), hindered, soon)
                : null;
    }

    private AgentCrash? Vacate(RegionCore region, SimTime now, Reason cause, SimTime missedSince, SimTime until)
    {
        Tenure.IsVacant = true;
        Tenure.MissedSince = missedSince;
        return GoDown(region, now, cause, SupervisionDirective.Restart, until);
    }

    /// <summary>Gives a vacant role to its next holder.</summary>
    /// <returns>False if no machine is up. The attempt is then repeated after the role's timeout, or the leader stops
    /// if no machine can come back.</returns>
    private bool TryFillRole(RegionCore region, SimTime now)
    {
        if (_rare?.Tenure is not { IsVacant: true } tenure)
        {
            return true;
        }

        Succession succession = region.Run.Succession;
        if (succession.Choose(Id, now >= tenure.OwnUpAt, now) is AgentId next)
        {
            tenure.Term++;
            HandRoleTo(region, now, next);
            return true;
        }

        if (succession.RoleOf(Id) is Role role && (tenure.OwnUpAt < SimTime.Never || succession.HasCandidates(Id)))
        {
            region.Route(ToItself(now + role.Timeout, new KernelCommand.Revive(Incarnation)));
        }
        else
        {
            Leave(region, now, new CrashCause.NoSuccessor());
        }

        return false;
    }

    internal void HandRoleTo(RegionCore region, SimTime now, AgentId holder)
    {
        Tenure tenure = Tenure;
        tenure.Holder = holder;
        tenure.FirstSequence = Sequence;
        tenure.IsVacant = false;
        tenure.IsHolderSilent = false;
        region.PublishHolder(this);
        Record(region, now, new RoleTakenOver(holder, tenure.Term, tenure.MissedSince));
    }
}

/// <summary>The failover state of a leader: which machine holds its role, and in which term.</summary>
internal sealed class Tenure
{
    /// <summary>The present holder; the last one while the role is vacant.</summary>
    public AgentId Holder { get; set; }

    /// <summary>
    /// The sequence number of the leader's first message since its last failover; null before any failover.
    /// </summary>
    public long? FirstSequence { get; set; }

    public int Term { get; set; } = 1;

    public bool IsVacant { get; set; }

    public SimTime MissedSince { get; set; }

    public bool IsHolderSilent { get; set; }

    /// <summary>When the leader's own machine is up again.</summary>
    public SimTime OwnUpAt { get; set; }

    /// <summary>When the reachable agents may next be counted during a network cut. Counts are spaced out, since each
    /// takes time linear in the number of agents.</summary>
    public SimTime NextCount { get; set; }

    public FailoverProtocolState? State { get; set; }
}
