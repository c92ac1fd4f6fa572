using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>The retry policy for tasks that no agent takes: when to announce them again, and when to give them up.
/// </summary>
internal sealed class BackOff(
    ContractNetOptions options, IInitiatorHost host, TaskBook tasks, PeerWatch peers, RefusedTasks? refused)
{
    /// <summary>For a task kept open beyond its announcement limit, the pause between calls doubles after this many
    /// calls, so the number of calls grows logarithmically with the waiting time.</summary>
    private const int CallsPerDoubling = 4;

    private const int MaxDoublings = 30;

    public bool IsKept(OpenTask open) => open.Tries > options.MaxReannouncements && options.KeepsPossibleTasks;

    /// <summary>Whether a task has failed more often than the limit allows, so that only agents that have never failed
    /// it may win it.</summary>
    public bool IsOverFailureLimit(OpenTask open) => open.Setbacks.FailedBy.Count > options.MaxReannouncements;

    /// <summary>Records that an agent has failed a task. Crashes and breakdowns do not count, since the task is not
    /// their cause. A host with a planner judges failures itself: a team, for example, may still need the agent that
    /// failed to assemble it.</summary>
    public void NoteFailure(OpenTask open, AgentId by, Reason reason)
    {
        if (refused is not null && reason.Code is not (ReasonCode.HolderCrashed or ReasonCode.HolderBrokeDown))
        {
            open.Setbacks.FailedBy.Add(by);
            open.Setbacks.LastFailure = reason;
        }

        if (reason.Data is TaskReason.PartFailed or TaskReason.Unprofitable)
        {
            (open.Setbacks.GivenUpBy ??= []).Add(by);
        }
    }

    /// <summary>Whether every agent that could be called for a task is excluded from it by earlier failures.</summary>
    public bool IsGivenUpByAll(AgentContext context, OpenTask open) =>
        (IsOverFailureLimit(open) ? open.Setbacks.FailedBy : open.Setbacks.GivenUpBy) is { } excluded
        && host.ParticipantsFor(context, open.Task).All(excluded.Contains);

    /// <summary>Whether to give up a task that has exceeded its announcement limit. A task that is kept open is given
    /// up only after its window, or after a call that no agent accepted and that all live agents answered: a recovered
    /// agent has not been asked yet, and a live agent's missing answer may be lost or late.</summary>
    public bool ShouldGiveUp(AgentContext context, OpenTask open, bool isRefused) =>
        open.Tries > options.MaxReannouncements && (!options.KeepsPossibleTasks
            || (((isRefused && !open.Unanswered.Any(IsHeard)) || context.Now > open.Task.WindowEnd)
                && refused?.MayStillBeDone(context, open) != true && !host.MayStillBeDone(context, open.Task)));

    /// <summary>Postpones a task, and sets the timer for its next announcement.</summary>
    public Outcome PutOff(AgentContext context, OpenTask open, Reason reason)
    {
        open.RejectBids(context);
        tasks.Move(open, InitiatorPhase.PutOff);
        open.RetryReason = reason;
        RetryAfter(context, open, RetryDelayOf(context, open));
        if (options.KeepsPossibleTasks && refused?.WaitsForBusy(open) == true)
        {
            RetryAtOnce(context, refused.Add(open));
        }

        return new Outcome.PutOff(open.Task, reason);
    }

    /// <summary>Called when an agent has finished a task: offers again a task that was refused while agents were busy.
    /// </summary>
    public void OnDone(AgentContext context, TaskId task) => RetryAtOnce(context, refused?.OnDone(task, context.Now));

    /// <summary>Like <see cref="OnDone"/>, for an agent that has finished a task of another initiator.</summary>
    public IEnumerable<Outcome> OnAvailable(AgentContext context)
    {
        RetryAtOnce(context, refused?.OnDone(task: null, context.Now));
        return [];
    }

    /// <inheritdoc cref="ContractNetInitiator.HurryKeptTasks"/>
    public void Hurry(AgentContext context, Func<TaskSpec, bool>? mayBeDone) =>
        RetrySoon(context, open => IsKept(open) && mayBeDone?.Invoke(open.Task) != false);

    /// <summary>Shortens the retry delays of postponed tasks when an agent has recovered, unless earlier retries could
    /// use up a task's announcements.</summary>
    public void OnAgentBack(AgentContext context) =>
        RetrySoon(context, open => options.KeepsPossibleTasks || IsKept(open));

    private void RetrySoon(AgentContext context, Func<OpenTask, bool> applies)
    {
        foreach (OpenTask open in tasks.Open.Where(open => open.RetryReason is not null && applies(open)))
        {
            RetryAfter(context, open, options.RetryAfter);
        }
    }

    private bool IsHeard(AgentId agent) => peers.IsWatched(agent) && !peers.IsSuspected(agent);

    private static void RetryAtOnce(AgentContext context, OpenTask? open)
    {
        if (open is not null)
        {
            RetryAfter(context, open, new SimDuration(1));
        }
    }

    private static void RetryAfter(AgentContext context, OpenTask open, SimDuration pause) => context.Schedule(
        pause, new ContractNetInitiator.RetryTag(open.Task.Id, open.Announcement, open.RetryReason!.Value));

    /// <summary>The delay before a task's next announcement: exponential back-off, so that repeated calls do not
    /// congest a slow link. For a task that is kept open, the delay ends just after the task's window, so that it is
    /// closed promptly.</summary>
    private SimDuration RetryDelayOf(AgentContext context, OpenTask open)
    {
        SimDuration pause = options.RetryAfter * (1L << Math.Min(open.Tries - 1, options.MaxBackoffDoublings));
        if (!IsKept(open))
        {
            return pause;
        }

        if (refused is not null)
        {
            // Most calls for this task are triggered when other tasks end, so base the delay on its age, not on the
            // call count.
            pause = new SimDuration(Math.Max(pause.Micros, (context.Now - open.AnnouncedAt).Micros / CallsPerDoubling));
        }
        else
        {
            // If there was no agent to call, a retry sends no messages, so the delay need not grow.
            int doublings = open.LastCall.Called.Count == 0 ? 0 : open.Setbacks.CallsWhileKept++ / CallsPerDoubling;
            pause *= 1L << Math.Min(doublings, MaxDoublings);
        }

        long left = open.Task.WindowEnd.Micros - context.Now.Micros;
        return left > 0 && left < pause.Micros ? new SimDuration(left + 1) : pause;
    }
}
