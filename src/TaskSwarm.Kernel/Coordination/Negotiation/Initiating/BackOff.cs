using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>When, and for how long, a task that no agent takes is announced again.</summary>
internal sealed class BackOff(
    ContractNetOptions options, IInitiatorHost host, TaskBook tasks, PeerWatch peers, RefusedTasks? refused)
{
    /// <summary>The pauses between the calls for a kept task double after so many calls, so their number grows with the
    /// logarithm of the time that it waits.</summary>
    private const int CallsPerDoubling = 4;

    private const int MaxDoublings = 30;

    public bool IsKept(OpenTask open) => open.Tries > options.MaxReannouncements && options.KeepsPossibleTasks;

    /// <summary>Whether only those may still win a task that have not failed it.</summary>
    public bool IsPastFailures(OpenTask open) => open.FailedBy.Count > options.MaxReannouncements;

    /// <summary>A crash says nothing of the task. A host that plans its agents' work judges failures itself: a team,
    /// for one, may need the agent that has failed to gather it.</summary>
    public void NoteFailure(OpenTask open, AgentId by, Reason reason)
    {
        if (refused is not null && reason.Code is not (ReasonCode.HolderCrashed or ReasonCode.HolderBrokeDown))
        {
            open.FailedBy.Add(by);
            open.LastFailure = reason;
        }

        if (reason.IsOfPart)
        {
            (open.GivenUpBy ??= []).Add(by);
        }
    }

    /// <summary>Whether every agent that could be called has had its last attempt.</summary>
    public bool IsGivenUpByAll(AgentContext context, OpenTask open) =>
        (IsPastFailures(open) ? open.FailedBy : open.GivenUpBy) is { } excluded
        && host.ParticipantsFor(context, open.Task).All(excluded.Contains);

    /// <summary>Whether a task is to be given up. Only the answers to a call tell that nobody will take it: an agent
    /// that is back has not been asked, and the answer of one that is heard otherwise may have been lost or late.
    /// </summary>
    public bool IsHopeless(AgentContext context, OpenTask open, bool isRefused) =>
        open.Tries > options.MaxReannouncements && (!options.KeepsPossibleTasks
            || (((isRefused && !open.Awaited.Any(IsHeard)) || context.Now > open.Task.WindowEnd)
                && refused?.MayStillBeDone(context, open) != true && !host.MayStillBeDone(context, open.Task)));

    /// <summary>Sets the timer for the next announcement.</summary>
    public Outcome PutOff(AgentContext context, OpenTask open, Reason reason)
    {
        tasks.Move(open, InitiatorPhase.PutOff);
        open.RetryReason = reason;
        RetryAfter(context, open, PauseOf(context, open));
        if (options.KeepsPossibleTasks && refused?.WaitsForBusy(open) == true)
        {
            RetryAtOnce(context, refused.Add(open));
        }

        return new Outcome.PutOff(open.Task, reason);
    }

    /// <summary>Offers a task again that waits for busy agents, since one of them has finished a task.</summary>
    public void OnDone(AgentContext context, TaskId task) => RetryAtOnce(context, refused?.OnDone(task, context.Now));

    /// <summary>The same after a task of another initiator.</summary>
    public IEnumerable<Outcome> OnAvailable(AgentContext context)
    {
        RetryAtOnce(context, refused?.OnDone(task: null, context.Now));
        return [];
    }

    /// <inheritdoc cref="ContractNetInitiator.HurryKeptTasks"/>
    public void Hurry(AgentContext context, Func<TaskSpec, bool>? mayBeDone) =>
        RetrySoon(context, open => IsKept(open) && mayBeDone?.Invoke(open.Task) != false);

    /// <summary>Shortens the pauses when an agent is back, unless that could use up a task's announcements.</summary>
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

    /// <summary>Exponential back-off, which keeps repeated calls from congesting a narrow link. A kept task is closed
    /// as soon as its window has passed.</summary>
    private SimDuration PauseOf(AgentContext context, OpenTask open)
    {
        SimDuration pause = options.RetryAfter * (1L << Math.Min(open.Tries - 1, options.MaxBackoffDoublings));
        if (!IsKept(open))
        {
            return pause;
        }

        if (refused is not null)
        {
            // Most of its calls follow the ends of other tasks, so their number says nothing of its wait.
            pause = new SimDuration(Math.Max(pause.Micros, (context.Now - open.AnnouncedAt).Micros / CallsPerDoubling));
        }
        else
        {
            // Where nobody could be called, repeating costs no messages.
            int doublings = open.Called.Count == 0 ? 0 : open.CallsWhileKept++ / CallsPerDoubling;
            pause *= 1L << Math.Min(doublings, MaxDoublings);
        }

        long left = open.Task.WindowEnd.Micros - context.Now.Micros;
        return left > 0 && left < pause.Micros ? new SimDuration(left + 1) : pause;
    }
}
