using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Elections;

/// <summary>The state of a <see cref="LeaderJournal"/>, in addition to the leader's own state.</summary>
internal sealed class JournalState : FailoverProtocolState
{
    /// <summary>When the journal last answered a remote holder of the role, which renews that holder's lease.</summary>
    public SimTime WrittenUntil { get; set; }

    /// <summary>Whether the holder is waiting for an answer from the journal that will never come.</summary>
    public bool IsStalled { get; set; }

    /// <summary>
    /// For each sender, the latest status message that has reached the journal but not yet a holder of the role.
    /// </summary>
    public SortedDictionary<AgentId, Envelope> Unread { get; } = [];

    /// <summary>When the journal's most recently sent copy arrives at the claimant.</summary>
    public SimTime CopiedUntil { get; set; }

    public override void OnDown() => IsStalled = false;

    /// <summary>
    /// Delivers the status messages that the journal has kept to a new holder, before any later messages.
    /// </summary>
    public override void OnRevived(RegionCore region, AgentCell role, SimTime now)
    {
        foreach (Envelope status in Unread.Values)
        {
            region.Route(role.ToItself(now + new SimDuration(1), new EntryWritten(role.Incarnation, status)));
        }
    }
}

/// <summary>
/// The journal has confirmed a write, so a leader that is remote from the journal may now react to the event.
/// </summary>
internal sealed record EntryWritten(int Incarnation, Envelope Event) : FailoverProtocolCommand(Incarnation)
{
    public override AgentCrash? Execute(RegionCore region, AgentCell role, SimTime now) =>
        new LeaderJournal(region, role).HandleWritten(now, Event);
}

/// <summary>A leader that is remote from its journal has failed to reach it for a whole lease.</summary>
internal sealed record JournalLost(int Incarnation, SimTime Since) : FailoverProtocolCommand(Incarnation)
{
    public override AgentCrash? Execute(RegionCore region, AgentCell role, SimTime now) =>
        new LeaderJournal(region, role).StepDown(now, new CrashCause.CutOffFromJournal(), Since);
}

/// <summary>The copy of a leader's journal has arrived at an elected machine.</summary>
internal sealed record JournalCopied(int Incarnation, AgentId Holder, int Term) : FailoverProtocolCommand(Incarnation)
{
    public override AgentCrash? Execute(RegionCore region, AgentCell role, SimTime now) =>
        new LeaderJournal(region, role).Install(now, this);
}
