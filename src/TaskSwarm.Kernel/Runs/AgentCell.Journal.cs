using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <content>
/// The journal of a leader whose successors are elected. It is a place on the network, and outlives a crash of the
/// leader. It lends the role to one machine at a time, and a machine elsewhere must reach it before each reaction. So
/// one state serves for both: the journal has all that the role knows, and new work reaches the role only through it.
/// </content>
public sealed partial class AgentCell
{
    /// <summary>The size of an entry of the journal, or of the request for it.</summary>
    private const int EntryBytes = 96;

    private const string CutOff = "cut off from its journal";

    /// <summary>Null unless the agent is a leader whose successors are elected.</summary>
    [Transient]
    internal Election? Election { get; set; }

    private bool IsAwayFromJournal => Election is not null && Holder != Election.Journal;

    private AgentCrash? HandleAsRole(RegionCore region, in Envelope envelope)
    {
        if (Election is null || Status == AgentStatus.Stopped)
        {
            region.CountDropped(envelope);
            return null;
        }

        if (Status == AgentStatus.Up && LeaveLostHolder(region, envelope.Time) is AgentCrash lost)
        {
            // The claim or probe is repeated.
            region.CountDropped(envelope);
            return lost;
        }

        if (envelope.Payload is JournalClaim claim)
        {
            return Judge(region, envelope.Time, envelope.Sender, claim);
        }

        if (Status != AgentStatus.Up)
        {
            region.CountDropped(envelope);
        }
        else if (IsAwayFromJournal)
        {
            WriteAhead(region, envelope);
        }
        else
        {
            ShowPresence(region, envelope.Time, [envelope.Sender]);
        }

        return null;
    }

    /// <summary>The role stops with the machine that it runs on.</summary>
    private AgentCrash? LeaveLostHolder(RegionCore region, SimTime now)
    {
        Succession succession = region.Run.Succession;
        if (Holder == Id || succession.IsUp(Holder))
        {
            _rare?.Tenure?.IsHolderSilent = Holder != Id && succession.IsSilent(Holder, now, now);
            return null;
        }

        var since = SimTime.Min(region.World.DownSince(Holder), now);
        return StepDown(region, now, $"its holder {region.Run.NameOf(Holder)} is down", since);
    }

    private AgentCrash? StepDown(RegionCore region, SimTime now, string cause, SimTime missedSince)
    {
        Tenure.MissedSince = missedSince;
        region.Begin(this, now).Emit(new RoleVacated());
        region.Commit(this);
        return GoDown(region, now, cause, SupervisionDirective.Restart, SimTime.Never);
    }

    /// <summary>Puts off an event until the journal has answered. Events keep their order.</summary>
    private void WriteAhead(RegionCore region, in Envelope envelope)
    {
        SimTime now = envelope.Time;
        Tenure tenure = Tenure;
        if (envelope.TimerOf == 0)
        {
            region.Begin(this, now);
            region.RecordMessage(this, isSent: false, envelope.Sender, envelope.Payload);
        }

        if (tenure.IsStalled)
        {
            region.CountDropped(envelope);
        }
        else if (region.AskJournal(this, Holder, EntryBytes, now) is SimDuration wait)
        {
            // The box of a structure is reused after this window.
            var payload = (IMessage)RuntimeHelpers.GetObjectValue(envelope.Payload);
            tenure.WrittenUntil = SimTime.Max(tenure.WrittenUntil, now + wait);
            var written = new KernelCommand.Written(Incarnation, envelope with { Payload = payload });
            region.Route(ToItself(tenure.WrittenUntil, written));
        }
        else
        {
            tenure.IsStalled = true;
            region.CountDropped(envelope);
            region.Route(ToItself(now + Election!.Lease, new KernelCommand.LoseJournal(Incarnation, now)));
        }
    }

    private AgentCrash? HandleWritten(RegionCore region, SimTime now, Envelope written)
    {
        if (LeaveLostHolder(region, now) is AgentCrash lost)
        {
            return lost;
        }

        if (written.Payload is LeaderProbe)
        {
            ShowPresence(region, now, [written.Sender]);
            return null;
        }

        // The agent may have cancelled a timer that was waiting here.
        return written.TimerOf != 0 && IsObsolete(written)
            ? null
            : React(region, written with { Time = now }, isRecorded: true);
    }

    /// <summary>The journal stays with a holder that it reaches, which then begins a later term than the claimant's.
    /// Otherwise it sends itself to the claimant.</summary>
    private AgentCrash? Judge(RegionCore region, SimTime now, AgentId claimant, JournalClaim claim)
    {
        Election election = Election!;
        Tenure tenure = Tenure;
        bool isJournalUp = election.Journal == Id || region.Run.Succession.IsUp(election.Journal);
        if (!isJournalUp || now < tenure.CopiedUntil)
        {
            return null;
        }

        bool isUp = Status == AgentStatus.Up;
        if (isUp && (!IsAwayFromJournal || region.AskJournal(this, Holder, EntryBytes, now) is not null))
        {
            Outbid(region, now, claimant, claim.Term);
            return null;
        }

        // Of a holder elsewhere the journal knows only that its lease has ended.
        SimTime sentAt = IsAwayFromJournal ? SimTime.Max(now, tenure.WrittenUntil + election.Lease) : now;
        AgentCrash? deposed = isUp ? StepDown(region, now, CutOff, SimTime.Min(now, tenure.WrittenUntil)) : null;
        var state = new StateWriter();
        AgentState.Write(state, Agent);
        if (region.AskJournal(this, claimant, (int)state.Content.Length, sentAt) is SimDuration copying)
        {
            int term = claim.Term > tenure.Term ? claim.Term : election.TermAfter(tenure.Term, claimant);
            tenure.CopiedUntil = sentAt + copying;
            region.Route(ToItself(tenure.CopiedUntil, new KernelCommand.Install(Incarnation, claimant, term)));
        }

        return deposed;
    }

    private void Outbid(RegionCore region, SimTime now, AgentId claimant, int claimed)
    {
        if (claimed <= Tenure.Term)
        {
            ShowPresence(region, now, [claimant]);
            return;
        }

        Tenure.Term = Election!.TermAfter(claimed, Holder);
        region.Begin(this, now).Emit(new TermRaised(Tenure.Term));
        region.Commit(this);
        ShowPresence(region, now, Election.Voters);
    }

    /// <summary>Starts the role on the machine at which the journal's copy has arrived.</summary>
    private AgentCrash? Install(RegionCore region, SimTime now, KernelCommand.Install install)
    {
        if (Election is null || !region.Run.Succession.IsUp(install.Holder))
        {
            return null;
        }

        Tenure.Term = install.Term;
        Tenure.WrittenUntil = now;
        HandRoleTo(region, now, install.Holder);
        AgentCrash? crash = Revive(region, now);
        if (crash is null)
        {
            ShowPresence(region, now, Election.Voters);
        }

        return crash;
    }

    private void ShowPresence(RegionCore region, SimTime now, IReadOnlyList<AgentId> voters)
    {
        var present = new LeaderPresent(Id, _rare?.Tenure?.Term ?? 1, IsAtRest: Rare.LastTimerAt < now);
        region.Begin(this, now).SendAside(voters, present);
        region.Commit(this);
    }
}
