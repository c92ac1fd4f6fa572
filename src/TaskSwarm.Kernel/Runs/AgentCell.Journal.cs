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
            return Judge(region, envelope, claim);
        }

        if (Status != AgentStatus.Up)
        {
            region.CountDropped(envelope);
            TellOfVacancy(region, envelope);
            return null;
        }

        if (IsAwayFromJournal)
        {
            WriteAhead(region, envelope);
            return null;
        }

        return AnswerVoter(region, envelope);
    }

    /// <summary>The elected winner has had its time to claim the role by then.</summary>
    private void TellOfVacancy(RegionCore region, in Envelope query)
    {
        SimTime lastHeld = IsAwayFromJournal ? Tenure.WrittenUntil : Rare.CrashedAt;
        if (query.Payload is VacancyQuery && region.IsJournalUp(Election!)
            && query.Time > lastHeld + Election!.Lease + Election.Duration)
        {
            region.Begin(this, query.Time).SendAside([query.Sender], new RoleVacant(Id, Tenure.Term));
            region.Commit(this);
        }
    }

    /// <summary>Answers a message of an election that has reached the holder of the role.</summary>
    private AgentCrash? AnswerVoter(RegionCore region, Envelope envelope)
    {
        switch (envelope.Payload)
        {
            case JournalClaim claim:
                Outbid(region, envelope.Time, envelope.Sender, claim.Term);
                return null;
            case RelayedResult relayed:
                region.Begin(this, envelope.Time).SendAside([envelope.Sender], relayed with { IsReceipt = true });
                region.Commit(this);
                return React(
                    region, envelope with { Sender = relayed.Worker, Payload = relayed.Result }, isRecorded: false);
            default:
                ShowPresence(region, envelope.Time, [envelope.Sender]);
                return null;
        }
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
            tenure.WrittenUntil = SimTime.Max(tenure.WrittenUntil, now + wait);
            var written = new KernelCommand.Written(Incarnation, envelope.Keep());
            region.Route(ToItself(tenure.WrittenUntil, written));
        }
        else
        {
            tenure.IsStalled = true;
            region.CountDropped(envelope);
            region.Route(ToItself(now + Election!.Lease, new KernelCommand.LoseJournal(Incarnation, now)));
        }
    }

    private void KeepStatus(RegionCore region, in Envelope status)
    {
        if ((Status != AgentStatus.Up || IsAwayFromJournal) && region.IsJournalUp(Election!)
            && region.Reaches(this, status.Sender, Election!.Journal, status.Time))
        {
            Tenure.Unread[status.Sender] = status.Keep();
        }
    }

    /// <summary>Gives a new holder the reports that the journal has kept, before any later ones.</summary>
    private void ReadKeptStatuses(RegionCore region, SimTime now)
    {
        foreach ((_, Envelope status) in _rare?.Tenure?.Unread ?? [])
        {
            region.Route(ToItself(now + new SimDuration(1), new KernelCommand.Written(Incarnation, status)));
        }
    }

    private AgentCrash? HandleWritten(RegionCore region, SimTime now, Envelope written)
    {
        if (LeaveLostHolder(region, now) is AgentCrash lost)
        {
            return lost;
        }

        if (written.Payload is ElectionMessage)
        {
            return AnswerVoter(region, written with { Time = now });
        }

        if (written.Payload is IStatusMessage
            && Tenure.Unread.GetValueOrDefault(written.Sender).Sequence <= written.Sequence)
        {
            Tenure.Unread.Remove(written.Sender);
        }

        // The agent may have cancelled a timer that was waiting here.
        return written.TimerOf != 0 && IsObsolete(written)
            ? null
            : React(region, written with { Time = now }, isRecorded: true);
    }

    /// <summary>The journal passes a claim on to the holder, which then begins a later term than the claimant's. If
    /// the holder's lease ends without an answer, the journal sends itself to the claimant.</summary>
    private AgentCrash? Judge(RegionCore region, Envelope envelope, JournalClaim claim)
    {
        SimTime now = envelope.Time;
        AgentId claimant = envelope.Sender;
        Election election = Election!;
        Tenure tenure = Tenure;
        if (!region.IsJournalUp(election) || now < tenure.CopiedUntil)
        {
            return null;
        }

        bool isUp = Status == AgentStatus.Up;
        if (isUp && !IsAwayFromJournal)
        {
            return AnswerVoter(region, envelope);
        }

        // The journal cannot tell a holder that is down from one that is cut off, and waits as long for either.
        SimTime sentAt =
            IsAwayFromJournal ? SimTime.Max(now + election.RoundTrip, tenure.WrittenUntil + election.Lease) : now;
        if (isUp && !tenure.IsStalled && now + region.AskJournal(this, Holder, EntryBytes, now) is SimTime answered
            && answered <= sentAt)
        {
            tenure.WrittenUntil = SimTime.Max(tenure.WrittenUntil, answered);
            region.Route(ToItself(tenure.WrittenUntil, new KernelCommand.Written(Incarnation, envelope)));
            return null;
        }

        AgentCrash? deposed = isUp ? StepDown(region, now, CutOff, SimTime.Min(now, tenure.WrittenUntil)) : null;
        if (region.AskJournal(this, claimant, AgentState.SizeOf(Agent), sentAt) is SimDuration copying)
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
        var present = new LeaderPresent(Id, _rare?.Tenure?.Term ?? 1, IsAtRest: Rare.LastTimerAt < now, Holder);
        region.Begin(this, now).SendAside(voters, present);
        region.Commit(this);
    }
}
