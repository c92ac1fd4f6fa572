using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Monitors the holders of awards: handles their results and heartbeats, and announces their tasks again when
/// the holders fail.</summary>
internal sealed class Holders(
    ContractNetOptions options, TaskBook tasks, PeerWatch peers, CallGroups? groups, Awards awards, Rounds rounds,
    BackOff backOff, Recalls recalls, Reconciliation reconciliation, Returns? returns, AwardAccounts? accounts,
    BidderRecords records)
{
    private readonly SortedDictionary<int, int> _doneBy = [];

    /// <summary>For each holder, the lease shared by the awards that its last heartbeat listed.</summary>
    private readonly Dictionary<AgentId, SharedLease> _leases = [];

    /// <summary>For each agent, how many consecutive heartbeats have reported that the initiator's answers do not
    /// arrive.</summary>
    private readonly SortedDictionary<AgentId, int> _missedAnswers = [];

    public IEnumerable<Outcome> Hear(AgentContext context, AgentId by, InformDone done, bool isRelayed = false)
    {
        TaskId task = done.Conversation.Task;
        if (accounts is not null && tasks.Find(task) is OpenTask wanted && done.CompletedAt <= wanted.Task.Deadline)
        {
            // A result that cannot be accepted now is not acknowledged, so its sender repeats it with each heartbeat.
            if (!accounts.TryCredit(context, wanted, by))
            {
                yield break;
            }

            yield return new Outcome.AccountsChanged();
        }

        if (options.Heartbeat.Micros > 0 && !isRelayed)
        {
            context.Send(by, new Acknowledge(done.Conversation, done.Round, done.Attempt));
        }

        if (tasks.Find(task) is not OpenTask open)
        {
            // A report repeated after a lost acknowledgement is not redundant work.
            if (_doneBy.TryGetValue(task.Number, out int first) && first != by.Index)
            {
                context.Emit(new WorkWasRedundant(task, by));
            }

            yield return new Outcome.DoneAgain(by, done);
        }
        else if (done.CompletedAt > open.Task.Deadline)
        {
            // The deadline passed while the initiator was down or the report in transit.
            yield return awards.Expire(context, open);
        }
        else
        {
            // The first result counts, even if its sender was considered failed.
            _doneBy[task.Number] = by.Index;
            if (open.Holder != by)
            {
                open.CancelAward(context, new TaskReason.DoneByAnother());
            }

            context.Emit(new TaskCompleted(task, done.Attempt, by, done.CompletedAt));
            if (done is InformResult result)
            {
                context.Emit(new ResultReceived(task, result.Value));
            }

            backOff.OnDone(context, task);
            records.OnDone(context, by);
            yield return new Outcome.Done(open.Task, by, done);
            yield return awards.Close(context, open, TaskState.Done);
        }
    }

    public IEnumerable<Outcome> Hear(AgentContext context, AgentId by, InformFailure failure, NewBid? bid = null)
    {
        context.Send(by, new Acknowledge(failure.Conversation, failure.Round, failure.Attempt));
        if (tasks.FindAward(failure.Conversation, by, failure.Attempt) is not OpenTask open)
        {
            return [];
        }

        if (failure.Reason.Data is TaskReason.StaleBid)
        {
            return Outcome.Of(rounds.OnStaleAward(context, open, bid));
        }

        accounts?.Confirm(open);
        if (failure.Reason.Data is TaskReason.Busy)
        {
            return Outcome.Of(rounds.OfferAgain(context, open, failure.Reason));
        }

        if (open.Price is not null)
        {
            context.Emit(new AwardBroken(open.Task.Id, by));
        }

        if (failure.Reason is { Code: ReasonCode.HolderCrashed or ReasonCode.HolderBrokeDown }
            or { Code: ReasonCode.Other, Data: null })
        {
            records.OnFailed(context, by);
        }

        backOff.NoteFailure(open, by, failure.Reason);
        return Outcome.Of(rounds.AnnounceAgain(context, open, failure.Reason));
    }

    public IEnumerable<Outcome> Hear(AgentContext context, AgentId sender, ParticipantHeartbeat heartbeat)
    {
        _missedAnswers.Remove(sender);
        return HandleHeartbeat(context, sender, heartbeat);
    }

    /// <summary>Handles the heartbeat of an agent that can send but not receive, and so gets no awards or inputs. After
    /// a whole lease of such heartbeats they stop counting, and the agent is considered failed until it receives an
    /// answer again.</summary>
    public IEnumerable<Outcome> Hear(AgentContext context, AgentId sender, UnansweredHeartbeat unanswered)
    {
        // While task inputs occupy the link, the initiator's answers are only delayed, so they do not count as missed.
        int missed = awards.InputsSentAt > context.Now ? 0 : _missedAnswers.GetValueOrDefault(sender) + 1;
        _missedAnswers[sender] = missed;
        if (options.Heartbeat * missed <= options.Lease + peers.GraceOf(sender))
        {
            return HandleHeartbeat(context, sender, unanswered.Heartbeat);
        }

        context.Send(sender, new HeartbeatHeard(unanswered.Heartbeat.SentAt, []));
        return [];
    }

    private IEnumerable<Outcome> HandleHeartbeat(AgentContext context, AgentId sender, ParticipantHeartbeat heartbeat)
    {
        bool wasAbsent = returns?.IsEndOfAbsence(context.Now, sender) == true || peers.IsSuspected(sender);

        // With a directory, idle agents rarely send heartbeats, so gaps between theirs do not indicate message loss.
        peers.CountHeartbeat(sender, heartbeat.SentAt, heartbeat.UpSince, groups is null || heartbeat.Held.Count > 0);
        PeerNews news = peers.Hear(sender, context.Now, heartbeat.UpSince);
        if (news == PeerNews.Outdated)
        {
            return [];
        }

        bool isBack = wasAbsent || news == PeerNews.Restarted;
        groups?.NoteHeartbeat(context.Now, sender, heartbeat, isBack);
        return isBack
            ? HandleRecovery(context, sender, heartbeat, hasRestarted: news == PeerNews.Restarted)
            : Renew(context, sender, heartbeat);
    }

    /// <summary>Detects silent holders and expired leases. Also resends unconfirmed awards and unanswered recalls,
    /// since those messages or their answers may be lost.</summary>
    public IEnumerable<Outcome> CheckLeases(AgentContext context)
    {
        awards.IsWatching = false;
        foreach (Outcome outcome in peers.FindSilent(context.Now).SelectMany(agent => LoseSilent(context, agent))
            .Concat(ExpireLeases(context)))
        {
            yield return outcome;
        }

        foreach (OpenTask open in AwardsToCheck(context))
        {
            recalls.RepeatIfDue(context, open);
            awards.RepeatIfLost(context, open);
        }

        awards.KeepWatching(context);
    }

    public IEnumerable<Outcome> TakeForFailed(AgentContext context, AgentId agent) =>
        peers.Suspect(agent) ? Lose(context, agent, tasks.HeldBy(agent), new TaskReason.HolderReportedDown()) : [];

    /// <summary>The awarded tasks whose leases need checking, ordered by number. Tasks under a valid shared lease are
    /// usually left out.</summary>
    private OpenTask[] AwardsToCheck(AgentContext context)
    {
        SimTime oldest = context.Now - options.Lease;
        int lasting = _leases.Values.Sum(lease => lease.HeardAt >= oldest ? lease.Count : 0);
        return lasting == tasks.AwardedCount ? [] : tasks.FindUnshared(tasks.AwardedCount - lasting);
    }

    private IEnumerable<Outcome> ExpireLeases(AgentContext context)
    {
        SimTime oldest = context.Now - options.Lease;
        foreach (OpenTask open in AwardsToCheck(context))
        {
            if (!open.IsAwarded || open.Award.HeardAt >= oldest || reconciliation.KeepsAward(context, open))
            {
                continue;
            }

            foreach (Outcome outcome in ExpireLease(context, open))
            {
                yield return outcome;
            }
        }
    }

    /// <summary>Handles an expired lease. If the holder is monitored or has been heard recently, only this task is
    /// announced again; otherwise the holder is considered failed. A holder that is already considered failed may have
    /// got the task by a direct award.</summary>
    private IEnumerable<Outcome> ExpireLease(AgentContext context, OpenTask open)
    {
        if (peers.IsSuspected(open.Holder))
        {
            return Outcome.Of(rounds.AnnounceAgain(context, open, ReasonCode.HolderUnheard));
        }

        if (peers.IsWatched(open.Holder) || !peers.IsSilent(open.Holder, context.Now))
        {
            return Outcome.Of(rounds.AnnounceAgain(context, open, ReasonCode.AwardNotConfirmed));
        }

        peers.Suspect(open.Holder);
        return LoseSilent(context, open.Holder);
    }

    /// <summary>Renews the leases of the awards that a heartbeat lists. A listed award that has ended is cancelled,
    /// unless its task is open and the heartbeat reports progress on it; then <see cref="Reconciliation"/> decides.
    /// </summary>
    /// <returns>The outcomes of the reconciliation.</returns>
    private IEnumerable<Outcome> Renew(AgentContext context, AgentId holder, ParticipantHeartbeat heartbeat)
    {
        SimTime trusted = peers.Trust(holder, context.Now);
        foreach ((ConversationId conversation, int attempt) in heartbeat.Reporting)
        {
            tasks.FindAward(conversation, holder, attempt)?.Award.AwaitReport(trusted);
        }

        if (_leases.TryGetValue(holder, out SharedLease? lease) && FindAdded(holder, heartbeat, lease) is { } added)
        {
            lease.HeardAt = trusted;
            foreach (OpenTask open in added)
            {
                Confirm(open, lease);
            }

            Answer(context, holder, heartbeat, heartbeat.Held);
            return [];
        }

        lease = _leases[holder] = new SharedLease { HeardAt = trusted };
        List<LapsedAward>? lapsed = null;
        Dictionary<TaskId, AwardProgress>? told = null;
        var confirmed = new List<(ConversationId Conversation, int Attempt)>(heartbeat.Held.Count);
        foreach ((ConversationId conversation, int attempt) in heartbeat.Held)
        {
            if (tasks.FindAward(conversation, holder, attempt) is OpenTask open)
            {
                Confirm(open, lease);
                confirmed.Add((conversation, attempt));
            }
            else if (tasks.Find(conversation.Task) is not null && (told ??= heartbeat.Lapsed.ToDictionary(p => p.Task))
                .TryGetValue(conversation.Task, out AwardProgress progress))
            {
                (lapsed ??= []).Add(new LapsedAward(holder, conversation, attempt, progress));
            }
            else
            {
                context.Send(holder, new Cancel(conversation, 0, attempt, new TaskReason.HeldByAnother()));
            }
        }

        Answer(context, holder, heartbeat, confirmed);
        return lapsed is null ? [] : reconciliation.Hear(context, lapsed);
    }

    /// <summary>The awards that a heartbeat lists after those of the shared lease; null unless the checksum shows that
    /// the rest of the list is unchanged. This fast path avoids checking every award of a long queue.</summary>
    private OpenTask[]? FindAdded(AgentId holder, ParticipantHeartbeat heartbeat, SharedLease lease)
    {
        if (heartbeat.Held.Count < lease.Count)
        {
            return null;
        }

        OpenTask[] added = heartbeat.Held.Count == lease.Count ? [] : new OpenTask[heartbeat.Held.Count - lease.Count];
        ulong checksum = lease.Checksum;
        for (int k = 0; k < added.Length; k++)
        {
            (ConversationId conversation, int attempt) = heartbeat.Held[lease.Count + k];
            if (tasks.FindAward(conversation, holder, attempt) is not OpenTask open)
            {
                return null;
            }

            added[k] = open;
            checksum += AwardList.HashOf(conversation.Task, attempt);
        }

        return checksum == heartbeat.Checksum ? added : null;
    }

    private void Confirm(OpenTask open, SharedLease lease)
    {
        open.Award.Confirm(lease);
        accounts?.Confirm(open);
    }

    private void Answer(
        AgentContext context, AgentId holder, ParticipantHeartbeat heartbeat,
        IReadOnlyList<(ConversationId, int)> confirmed)
    {
        if (heartbeat.Held.Count > 0 || groups is null)
        {
            context.Send(holder, new HeartbeatHeard(heartbeat.SentAt + peers.GraceOf(holder), confirmed));
        }
    }

    private IEnumerable<Outcome> HandleRecovery(
        AgentContext context, AgentId agent, ParticipantHeartbeat heartbeat, bool hasRestarted)
    {
        records.OnBack(context, agent, heartbeat.UpSince);
        if (hasRestarted)
        {
            // However short the downtime was, awards that the restarted holder no longer lists are lost.
            OpenTask[] forgotten = Array.FindAll(
                tasks.HeldBy(agent),
                o => !heartbeat.Held.Any(h => h.Conversation.Task == o.Task.Id && h.Attempt == o.Attempt));
            foreach (Outcome outcome in Lose(context, agent, forgotten, ReasonCode.HolderRestarted))
            {
                yield return outcome;
            }
        }

        IEnumerable<Outcome> resumed = Renew(context, agent, heartbeat);
        foreach (Outcome outcome in resumed.Prepend(new Outcome.Back(agent)))
        {
            yield return outcome;
        }

        backOff.OnAgentBack(context);
    }

    private IEnumerable<Outcome> LoseSilent(AgentContext context, AgentId failed) =>
        Lose(context, failed, tasks.HeldBy(failed), ReasonCode.HolderUnheard);

    private IEnumerable<Outcome> Lose(AgentContext context, AgentId failed, OpenTask[] lost, Reason reason)
    {
        groups?.NoteFailure(failed);
        if (lost.Length > 0 && reason == ReasonCode.HolderUnheard)
        {
            records.OnSilent(failed);
        }
        else if (lost.Length > 0)
        {
            records.OnFailed(context, failed);
        }

        context.Emit(new FailureDetected(failed));
        yield return new Outcome.Suspected(failed);

        foreach (OpenTask open in lost)
        {
            if (tasks.Find(open.Task.Id) is not null && open.Holder == failed
                && (reason != ReasonCode.HolderUnheard || !reconciliation.KeepsAward(context, open))
                && rounds.AnnounceAgain(context, open, reason) is Outcome outcome)
            {
                yield return outcome;
            }
        }
    }
}
