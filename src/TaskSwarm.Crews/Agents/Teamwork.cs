using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// A worker's side of coalition tasks. The leader holds the award. Each member promises a time from which it is
/// available, and stays reserved until it withdraws; the leader fixes the common start; the task is done when all parts
/// are committed. The queue position is the same on all members, so coalitions cannot deadlock. Lost messages are
/// requested again. A worker that does a task alone leads a team of one.
/// </summary>
internal sealed class Teamwork(
    WorkerPlanView member, WorkQueue queue, Supplies supplies, Alarms alarms, ContractNetParticipant participant)
{
    /// <summary>How long a leader waits for a silent member.</summary>
    private SimDuration Timeout => member.InputTimeout + (member.Plan.ContractNet.RetryAfter * 2);

    public void OnJoin(AgentContext context, Join join)
    {
        AgentId leader = AgentOf(join.Terms.Team[0]);
        if (RepeatsPart(context, leader, join.Task, join.Attempt))
        {
            return;
        }

        Job? known = queue.Find(join.Task);
        if (known is not null && known.Attempt >= join.Attempt)
        {
            if (known.Attempt == join.Attempt)
            {
                queue.Revise(known, known.Terms with { Order = join.Terms.Order });
            }

            SendPromise(context, leader, known);
            return;
        }

        if (known is not null)
        {
            // A new award supersedes the earlier coalition.
            Abort(context, known, ReasonCode.TeamMemberLost);
        }

        if (queue.HasRoomFor(join.Task, join.Terms))
        {
            supplies.Subscribe(context, queue.Add(join.Task, join.Attempt, join.Terms));
        }
        else
        {
            context.Send(leader, new Disband(join.Task, join.Attempt));
        }
    }

    /// <summary>
    /// The earliest time at which a member may promise availability. A team that has fixed its start keeps its task, so
    /// members wait for the re-auction, which takes at most nine tenths of the planning time. The remaining time is for
    /// agreeing on the start.
    /// </summary>
    public SimTime PromisesFrom
    {
        get
        {
            CrewPlan plan = member.Plan;
            long notice = Math.Max(plan.Opening.Micros / 20, 4 * plan.Arrival.Micros);
            return plan is { ImprovesQueues: true, HasPeers: false }
                ? new SimTime(Math.Max(0, plan.Opening.Micros - notice))
                : SimTime.Zero;
        }
    }

    /// <summary>Promises to be available from a given time.</summary>
    /// <returns>Whether all members have promised, so that the start is fixed or missed.</returns>
    public bool Promise(AgentContext context, Job job, SimTime ready)
    {
        alarms.Await(context, job);
        SetPromise(context, job, ready);
        if (!member.Leads(job))
        {
            return false;
        }

        job.Present[member.Index] = (ready, member.MicrosOf(job, context.SpeedFactor));
        if (job.Present.Count != job.Terms.Team.Count)
        {
            return false;
        }

        FixStart(context, job);
        return true;
    }

    public void Withdraw(AgentContext context, Job job)
    {
        if (job.Promise < SimTime.Never)
        {
            job.Present.Remove(member.Index);
            SetPromise(context, job, SimTime.Never);
        }
    }

    public void OnPresent(AgentContext context, int sender, Present present)
    {
        if (LedJob(context, sender, present.Task, present.Attempt) is not Job job)
        {
            return;
        }

        job.Heard[sender] = context.Now;
        if (job.HasStart)
        {
            context.Send(AgentOf(sender), StartOf(job));
        }
        else if (present.At == SimTime.Never)
        {
            job.Present.Remove(sender);
        }
        else
        {
            job.Present[sender] = (present.At, present.Micros);
        }
    }

    public void OnStartTogether(AgentContext context, AgentId leader, StartTogether start)
    {
        Job? job = queue.Find(start.Task, start.Attempt);
        if (RepeatsPart(context, leader, start.Task, start.Attempt) || job is { HasStart: true })
        {
            return;
        }

        if (job is not null && job.Promise <= start.Start && start.End >= context.Now)
        {
            job.Start = start.Start;
            job.End = start.End;
            job.Promise = SimTime.Never;
            return;
        }

        // There is no valid promise for this start: the attempt cannot succeed.
        queue.Remove(job);
        context.Send(leader, new Disband(start.Task, start.Attempt));
    }

    /// <summary>Commits a member's part. The leader decides whether the task is done.</summary>
    public void CommitPart(AgentContext context, Job job)
    {
        job.Committed = true;
        queue.Parts[(job.Task, job.Attempt)] = (job.Leader, member.NeedOf(job));
        context.Send(AgentOf(job.Leader), new PartDone(job.Task, job.Attempt));
        alarms.ArmRetry(context);
    }

    /// <returns>The job, if this was the last part that its commit was waiting for; otherwise null.</returns>
    public Job? OnPartDone(AgentContext context, int sender, PartDone part)
    {
        Job? job = LedJob(context, sender, part.Task, part.Attempt);
        job?.Parts.Add(sender);
        return job is { Running: true, HasAllParts: true } && job.End - context.Now <= member.Plan.Latency ? job : null;
    }

    public void OnDisband(AgentContext context, int sender, Disband disband)
    {
        if (queue.Parts.TryGetValue((disband.Task, disband.Attempt), out (int Leader, double Need) part))
        {
            // Only the leader can void a finished part: its report may arrive after the dispatcher ended the award.
            if (part.Leader == sender)
            {
                queue.Parts.Remove((disband.Task, disband.Attempt));
            }
        }
        else if (queue.Find(disband.Task, disband.Attempt) is Job job)
        {
            Abort(context, job, ReasonCode.TeamMemberLost);
        }
    }

    public void OnQuery(AgentContext context, TeamQuery query)
    {
        bool takesPart = queue.Find(query.Task, query.Attempt) is { HasStart: true }
            || queue.Parts.ContainsKey((query.Task, query.Attempt)) || supplies.Made(query.Task) is not null;
        if (!takesPart || !SeesUp(context, query.Team))
        {
            context.Send(DispatcherId, new TeamBroken(query.Task, query.Attempt));
        }
    }

    /// <summary>Gives up a job that the worker cannot do, and informs the leader.</summary>
    public void GiveUp(AgentContext context, Job job, Reason reason)
    {
        if (!member.Leads(job))
        {
            context.Send(AgentOf(job.Leader), new Disband(job.Task, job.Attempt));
        }

        Abort(context, job, reason);
    }

    /// <summary>Ends a job that this worker leads, for all members.</summary>
    public void Dissolve(AgentContext context, Job job, Reason reason)
    {
        queue.Remove(job);
        if (job.Running)
        {
            context.Emit(new WorkStopped(job.Id, job.Attempt, job.Start, reason, job.Terms.Team));
        }

        Tell(context, job, new Disband(job.Task, job.Attempt));
    }

    public void Tell(AgentContext context, Job job, IMessage message) =>
        context.Broadcast(OthersOf(job), message);

    /// <summary>
    /// A member repeats its promise. A leader asks the members that have not promised, or aborts after a timeout.
    /// </summary>
    public void AskAgain(AgentContext context, Job job)
    {
        if (!member.Leads(job))
        {
            SendPromise(context, AgentOf(job.Leader), job);
            return;
        }

        var asked = SimTime.Max(job.WaitingSince, job.Order.Start);
        foreach (int other in job.Terms.Team.Where(m => m != member.Index && !job.Present.ContainsKey(m)))
        {
            if (SimTime.Max(asked, job.Heard.GetValueOrDefault(other)) < context.Now - Timeout)
            {
                Abort(context, job, new CrewReason.TeamNotTogether());
                return;
            }

            context.Send(AgentOf(other), new Join(job.Task, job.Attempt, job.Terms));
        }
    }

    /// <summary>
    /// Asks for missing part reports after the common end, and aborts after a timeout. If no member has crashed, the
    /// timeout is extended by the task's duration, which is what a restart would cost.
    /// </summary>
    public void AwaitParts(AgentContext context, Job job)
    {
        SimDuration limit = SeesUp(context, job.Terms.Team) ? Timeout + (job.End - job.Start) : Timeout;
        if (context.Now - job.End > limit)
        {
            Abort(context, job, new CrewReason.PartMissing());
            return;
        }

        Tell(context, job, StartOf(job));
        alarms.ArmRetry(context);
    }

    /// <summary>Repeats unacknowledged reports, also to the dispatcher, since the leader may have failed.</summary>
    public void RepeatParts(AgentContext context)
    {
        foreach (((int task, int attempt), (int leader, _)) in queue.Parts)
        {
            var again = new PartDone(task, attempt);
            context.Send(AgentOf(leader), again);
            context.Send(DispatcherId, again);
            alarms.ArmRetry(context);
        }
    }

    /// <summary>
    /// Whether no member has crashed or left. Members work side by side, so they can see this without messages.
    /// </summary>
    private static bool SeesUp(AgentContext context, IReadOnlyList<int> team) => team.Select(AgentOf)
        .All(other => context.World.DownSince(other) == SimTime.Never && !context.World.HasLeft(other));

    private static StartTogether StartOf(Job job) => new(job.Task, job.Attempt, job.Start, job.End);

    private void SetPromise(AgentContext context, Job job, SimTime at)
    {
        bool isNews = job.Promise != at && !member.Leads(job);
        job.Promise = at;
        if (isNews)
        {
            SendPromise(context, AgentOf(job.Leader), job);
        }
    }

    private void SendPromise(AgentContext context, AgentId leader, Job job) => context.Send(
        leader, new Present(job.Task, job.Attempt, job.Promise, member.MicrosOf(job, context.SpeedFactor)));

    /// <summary>Fixes the common start: when the last member is available and all have been notified.</summary>
    private void FixStart(AgentContext context, Job job)
    {
        double micros = job.Present.Values.Max(p => p.Micros) * member.StragglerFactor(job);
        var duration = new SimDuration((long)Math.Ceiling(micros));
        SimTime heard = context.Now + TimeToTell(context, job);
        var start = SimTime.Max(heard, job.Present.Values.Max(p => p.At));
        if (start > member.Tasks[job.Task].LatestStart)
        {
            Abort(context, job, ReasonCode.StartMissed);
            return;
        }

        job.Start = start;
        job.End = start + duration;
        job.Promise = SimTime.Never;
        job.WaitingSince = SimTime.Never;
        Tell(context, job, StartOf(job));
    }

    private AgentId[] OthersOf(Job job) => [.. job.Terms.Team.Where(m => m != member.Index).Select(AgentOf)];

    /// <summary>The time until all members have heard of a start that is sent now.</summary>
    private SimDuration TimeToTell(AgentContext context, Job job)
    {
        AgentId[] others = OthersOf(job);
        SimDuration oneWay = others.Max(
            other => context.LinkBetween(context.Self, other).Latency + context.DelaysTo(other).Reordering);
        return oneWay + context.TimeToSend(others, ((IMessage)StartOf(job)).SizeBytes);
    }

    /// <summary>Answers a leader that has missed the report of this worker's part.</summary>
    private bool RepeatsPart(AgentContext context, AgentId leader, int task, int attempt)
    {
        bool isDone = queue.Parts.ContainsKey((task, attempt));
        if (isDone)
        {
            context.Send(leader, new PartDone(task, attempt));
        }

        return isDone;
    }

    /// <summary>
    /// The job that a member's message refers to, if this worker leads it; otherwise null. If the task is done, tells
    /// the member so. If not, the award may still be in transit, or the dispatcher will answer the member.
    /// </summary>
    private Job? LedJob(AgentContext context, int sender, int task, int attempt)
    {
        if (queue.Find(task, attempt) is Job job && member.Leads(job))
        {
            return job;
        }

        if (supplies.Made(task) is { } made && made.Attempt == attempt)
        {
            context.Send(AgentOf(sender), new TeamDone(task, attempt, made.End));
        }

        return null;
    }

    /// <summary>Drops a job. A leader drops it for all members and returns the award.</summary>
    private void Abort(AgentContext context, Job job, Reason reason)
    {
        if (!member.Leads(job))
        {
            queue.Remove(job);
            return;
        }

        Dissolve(context, job, reason);
        if (participant.Find(job.Id)?.Attempt == job.Attempt)
        {
            participant.Fail(context, job.Id, reason);
        }
    }
}
