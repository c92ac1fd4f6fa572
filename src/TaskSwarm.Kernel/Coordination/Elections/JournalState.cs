using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Elections;

/// <summary>The state of a <see cref="LeaderJournal"/>, beside that of its leader.</summary>
internal sealed class JournalState : RoleState
{
    /// <summary>When the journal has last answered its holder elsewhere, which renews the holder's lease.</summary>
    public SimTime WrittenUntil { get; set; }

    /// <summary>Whether the holder waits for an answer of the journal that will not come.</summary>
    public bool IsStalled { get; set; }

    /// <summary>For each sender, the status that has reached the journal, but not yet a holder.</summary>
    public SortedDictionary<AgentId, Envelope> Unread { get; } = [];

    /// <summary>When the copy that the journal has last sent arrives.</summary>
    public SimTime CopiedUntil { get; set; }

    public override void OnDown() => IsStalled = false;

    /// <summary>Gives a new holder the reports that the journal has kept, before any later ones.</summary>
    public override void OnRevived(RegionCore region, AgentCell role, SimTime now)
    {
        foreach (Envelope status in Unread.Values)
        {
            region.Route(role.ToItself(now + new SimDuration(1), new EntryWritten(role.Incarnation, status)));
        }
    }
}

/// <summary>The journal has answered, so a leader elsewhere may react to an event.</summary>
internal sealed record EntryWritten(int Incarnation, Envelope Event) : RoleCommand(Incarnation)
{
    public override AgentCrash? Execute(RegionCore region, AgentCell role, SimTime now) =>
        new LeaderJournal(region, role).HandleWritten(now, Event);
}

/// <summary>A leader elsewhere has tried for a lease to reach its journal.</summary>
internal sealed record JournalLost(int Incarnation, SimTime Since) : RoleCommand(Incarnation)
{
    public override AgentCrash? Execute(RegionCore region, AgentCell role, SimTime now) =>
        new LeaderJournal(region, role).StepDown(now, LeaderJournal.CutOff, Since);
}

/// <summary>The copy of a leader's journal has arrived at an elected machine.</summary>
internal sealed record JournalCopied(int Incarnation, AgentId Holder, int Term) : RoleCommand(Incarnation)
{
    public override AgentCrash? Execute(RegionCore region, AgentCell role, SimTime now) =>
        new LeaderJournal(region, role).Install(now, this);
}
