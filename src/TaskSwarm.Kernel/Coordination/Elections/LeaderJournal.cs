using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Elections;

/// <summary>
/// The journal of a leader whose successors are elected. It has its own location on the network, and survives a crash
/// of the leader. It leases the role to one machine at a time, and a remote holder must write to the journal before
/// each reaction (write-ahead). So the simulation keeps one state for both: the journal has everything that the role
/// knows, and new work reaches the role only through the journal.
/// </summary>
internal readonly struct LeaderJournal(RegionCore region, AgentCell role)
{
    /// <summary>The size of an entry of the journal, or of the request for it.</summary>
    private const int EntryBytes = 96;

    /// <summary>The number of attempts to reach the journal after which the wait between attempts doubles.</summary>
    private const int TriesPerDoubling = 16;

    private Election Election => (Election)role.Protocol!;

    private JournalState State => (JournalState)(role.Tenure.State ??= new JournalState());

    private bool IsAwayFromJournal => role.Holder != Election.Journal;

    public AgentCrash? Handle(in Envelope envelope)
    {
        if (role.Status == AgentStatus.Up && LeaveLostHolder(envelope.Time) is AgentCrash lost)
        {
            // Dropping it is safe: the sender repeats its claim or probe.
            region.CountDropped(envelope);
            return lost;
        }

        if (envelope.Payload is JournalClaim claim)
        {
            return Judge(envelope, claim);
        }

        if (role.Status != AgentStatus.Up)
        {
            region.CountDropped(envelope);
            TellOfVacancy(envelope);
            return null;
        }

        if (IsAwayFromJournal)
        {
            WriteAhead(envelope);
            return null;
        }

        return AnswerVoter(envelope);
    }

    /// <summary>
    /// Answers a <see cref="VacancyQuery"/> with <see cref="RoleVacant"/>, but only after the elected winner has had
    /// time to claim the role.
    /// </summary>
    private void TellOfVacancy(in Envelope query)
    {
        SimTime lastHeld = IsAwayFromJournal ? State.WrittenUntil : role.DownSince;
        if (query.Payload is VacancyQuery && Election.IsJournalUp(region)
            && query.Time > lastHeld + Election.Lease + Election.Duration)
        {
            region.Begin(role, query.Time).SendControl([query.Sender], new RoleVacant(role.Id, role.Tenure.Term));
            region.Commit(role);
        }
    }

    /// <summary>Answers a message of an election that has reached the holder of the role.</summary>
    private AgentCrash? AnswerVoter(Envelope envelope)
    {
        switch (envelope.Payload)
        {
            case JournalClaim claim:
                Outbid(envelope.Time, envelope.Sender, claim.Term);
                return null;
            case RelayedResult relayed:
                region.Begin(role, envelope.Time).SendControl([envelope.Sender], relayed with { IsReceipt = true });
                region.Commit(role);
                return role.React(
                    region, envelope with { Sender = relayed.Worker, Payload = relayed.Result }, isRecorded: false);
            default:
                AnnouncePresence(envelope.Time, [envelope.Sender]);
                return null;
        }
    }

    /// <summary>Takes the role down if the machine that holds it is down.</summary>
    public AgentCrash? LeaveLostHolder(SimTime now)
    {
        Succession succession = region.Run.Succession;
        if (role.Holder == role.Id || succession.IsUp(role.Holder))
        {
            role.Tenure.IsHolderSilent = role.Holder != role.Id && succession.IsSilent(role.Holder, now, now);
            return null;
        }

        var since = SimTime.Min(region.World.DownSince(role.Holder), now);
        return StepDown(now, new CrashCause.HolderDown(region.Run.Agents.NameOf(role.Holder)), since);
    }

    public AgentCrash? StepDown(SimTime now, Reason cause, SimTime missedSince)
    {
        role.Tenure.MissedSince = missedSince;
        region.Begin(role, now).Emit(new RoleVacated());
        region.Commit(role);
        return role.GoDown(region, now, cause, SupervisionDirective.Restart, SimTime.Never);
    }

    /// <summary>Defers an event until the journal has confirmed writing it. Events keep their order.</summary>
    public void WriteAhead(in Envelope envelope)
    {
        SimTime now = envelope.Time;
        if (envelope.TimerOf == 0)
        {
            region.Begin(role, now);
            region.RecordMessage(role, isSent: false, envelope.Sender, envelope.Payload);
        }

        if (State.IsStalled)
        {
            region.CountDropped(envelope);
        }
        else if (Ask(role.Holder, EntryBytes, now) is SimDuration wait)
        {
            State.WrittenUntil = SimTime.Max(State.WrittenUntil, now + wait);
            var written = new EntryWritten(role.Incarnation, envelope.Keep());
            Plan(State.WrittenUntil, written);
        }
        else
        {
            State.IsStalled = true;
            region.CountDropped(envelope);
            Plan(now + Election.Lease, new JournalLost(role.Incarnation, now));
        }
    }

    public void KeepStatus(in Envelope status)
    {
        if ((role.Status != AgentStatus.Up || IsAwayFromJournal) && Election.IsJournalUp(region)
            && HasReached(status))
        {
            State.Unread[status.Sender] = status.Keep();
        }
    }

    public AgentCrash? HandleWritten(SimTime now, Envelope written)
    {
        if (LeaveLostHolder(now) is AgentCrash lost)
        {
            return lost;
        }

        if (written.Payload is ElectionMessage)
        {
            return AnswerVoter(written with { Time = now });
        }

        if (written.Payload is IStatusMessage
            && State.Unread.GetValueOrDefault(written.Sender).Sequence <= written.Sequence)
        {
            State.Unread.Remove(written.Sender);
        }

        // The agent may have cancelled a timer that was waiting here.
        return written.TimerOf != 0 && role.IsObsolete(written)
            ? null
            : role.React(region, written with { Time = now }, isRecorded: true);
    }

    /// <summary>
    /// Handles a claim. The journal forwards it to the current holder, which then starts a higher term than the
    /// claimant's. If the holder's lease ends without an answer, the journal sends a copy of its state to the claimant.
    /// </summary>
    private AgentCrash? Judge(Envelope envelope, JournalClaim claim)
    {
        SimTime now = envelope.Time;
        AgentId claimant = envelope.Sender;
        if (!Election.IsJournalUp(region) || now < State.CopiedUntil)
        {
            return null;
        }

        bool isUp = role.Status == AgentStatus.Up;
        if (isUp && !IsAwayFromJournal)
        {
            return AnswerVoter(envelope);
        }

        // The journal cannot tell a holder that is down from one that is cut off, and waits as long for either.
        SimTime sentAt =
            IsAwayFromJournal ? SimTime.Max(now + Election.RoundTrip, State.WrittenUntil + Election.Lease) : now;
        if (isUp && !State.IsStalled && now + Ask(role.Holder, EntryBytes, now) is SimTime answered
            && answered <= sentAt)
        {
            State.WrittenUntil = SimTime.Max(State.WrittenUntil, answered);
            Plan(State.WrittenUntil, new EntryWritten(role.Incarnation, envelope));
            return null;
        }

        AgentCrash? deposed = isUp
            ? StepDown(now, new CrashCause.CutOffFromJournal(), SimTime.Min(now, State.WrittenUntil))
            : null;
        if (Ask(claimant, AgentState.SizeOf(role.Agent), sentAt) is SimDuration copying)
        {
            int term = claim.Term > role.Tenure.Term ? claim.Term : Election.TermAfter(role.Tenure.Term, claimant);
            State.CopiedUntil = sentAt + copying;
            Plan(State.CopiedUntil, new JournalCopied(role.Incarnation, claimant, term));
        }

        return deposed;
    }

    private void Outbid(SimTime now, AgentId claimant, int claimed)
    {
        if (claimed <= role.Tenure.Term)
        {
            AnnouncePresence(now, [claimant]);
            return;
        }

        role.Tenure.Term = Election.TermAfter(claimed, role.Holder);
        region.Begin(role, now).Emit(new TermRaised(role.Tenure.Term));
        region.Commit(role);
        AnnouncePresence(now, Election.Voters);
    }

    /// <summary>Starts the role on the machine at which the journal's copy has arrived.</summary>
    public AgentCrash? Install(SimTime now, JournalCopied install)
    {
        if (role.Status != AgentStatus.Down || role.Protocol is null || !region.Run.Succession.IsUp(install.Holder))
        {
            return null;
        }

        role.Tenure.Term = install.Term;
        State.WrittenUntil = now;
        role.HandRoleTo(region, now, install.Holder);
        AgentCrash? crash = role.Revive(region, now);
        if (crash is null)
        {
            AnnouncePresence(now, Election.Voters);
        }

        return crash;
    }

    private void AnnouncePresence(SimTime now, IReadOnlyList<AgentId> voters)
    {
        var present = new LeaderPresent(role.Id, role.Tenure.Term, IsAtRest: role.LastTimerAt < now, role.Holder);
        region.Begin(role, now).SendControl(voters, present);
        region.Commit(role);
    }

    /// <summary>
    /// How long it takes a machine to exchange an entry or a copy with the journal. It repeats its request until
    /// the answer arrives, as TCP would; null if none does within a lease.
    /// </summary>
    private SimDuration? Ask(AgentId machine, int bytes, SimTime from)
    {
        if (machine == Election.Journal)
        {
            return region.Run.Simulation.Network.Lookahead;
        }

        bool isUp = Election.IsJournalUp(region);
        SimDuration waited = SimDuration.Zero;
        for (int tries = 0; waited < Election.Lease; tries++)
        {
            SimTime at = from + waited;
            if (region.Cross(role, machine, Election.Journal, ElectionMessage.HeaderBytes, at) is { } there && isUp
                && region.Cross(role, Election.Journal, machine, bytes, at + there) is { } back)
            {
                return waited + there + back;
            }

            waited += Election.RoundTrip * (1L << (tries / TriesPerDoubling));
        }

        return null;
    }

    /// <summary>Whether a message that arrives for the role has reached the journal too.</summary>
    private bool HasReached(in Envelope message)
    {
        SimTime sentAt = message.Time - region.Run.Simulation.Network.Lookahead;
        return !IsAwayFromJournal || message.Sender == Election.Journal
            || region.Cross(role, message.Sender, Election.Journal, ElectionMessage.HeaderBytes, sentAt) is not null;
    }

    private void Plan(SimTime at, FailoverProtocolCommand step) => region.Route(role.ToItself(at, step));
}
