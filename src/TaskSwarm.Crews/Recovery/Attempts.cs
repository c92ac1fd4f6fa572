using TaskSwarm.Crews.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.Crews.Recovery;

/// <summary>
/// Makes a worker's running jobs write their checkpoints, and fail at random according to their failure model.
/// </summary>
internal sealed class Attempts(WorkerPlanView member, WorkQueue queue, Teamwork teamwork)
{
    public CheckpointTransfers Transfers { get; } = new(member, queue);

    /// <summary>Sets the checkpoints and the failure of a job that starts now.</summary>
    /// <returns>The microseconds of its work, at full speed.</returns>
    public double Begin(AgentContext context, Job job)
    {
        (CheckpointModel? checkpoint, FailureModel? failure) =
            job.IsRemake ? default : member.Tasks.RecoveryOf(job.Task);
        long planned = member.MicrosOf(job);
        double whole = (checkpoint?.ComputingIn(planned) ?? planned) * member.StragglerFactor(job);
        double work = whole * (1 - job.RestoredShare);
        if (job.RestoredShare > 0)
        {
            context.Emit(new CheckpointRestored(job.Id, job.RestoredShare));
        }

        if (checkpoint is not null)
        {
            work = checkpoint.AddTo((long)Math.Round(work));
            job.Checkpoint = new NextCheckpoint(
                job.RestoredShare, work, checkpoint.Every.Micros / whole, (checkpoint.Every + checkpoint.Takes).Micros)
                .Following();
        }

        if (failure is not null)
        {
            // Seeded by the task's name, so that the task fails in the same way under every strategy.
            string attempt = Invariant($"failure {queue.RestorePoints[job.Task].Failures}");
            var stream = new RandomStream(member.Plan.Seed, member.Tasks.NameOf(job.Task), attempt);
            job.FailsAt = stream.NextDouble() < failure.Chance ? work * stream.NextDouble() : null;
        }

        return work;
    }

    /// <summary>Sets the timer for a job's next checkpoint or its failure, if it has either.</summary>
    public static void ScheduleNext(AgentContext context, Job job)
    {
        if ((FailsNext(job) ? job.FailsAt : job.Checkpoint?.WorkLeft) is double left)
        {
            long micros = (long)Math.Ceiling((job.Work - left) / job.Speed) - (context.Now - job.Since).Micros;
            context.Schedule(new SimDuration(Math.Max(1, micros)), new ProgressTag(job.Task, job.Version));
        }
    }

    public void OnProgress(AgentContext context, Job job)
    {
        if (FailsNext(job))
        {
            Fail(context, job);
            return;
        }

        NextCheckpoint written = job.Checkpoint!;
        long takes = member.Tasks.RecoveryOf(job.Task).Checkpoint?.Takes.Micros ?? 0;
        var took = new SimDuration(CrewTaskTable.AtSpeed(takes, job.Speed));
        context.Emit(new CheckpointWritten(job.Id, written.Share, took));
        Transfers.Save(context, job.Task, written.Share);
        job.Checkpoint = written.Following();
        ScheduleNext(context, job);
    }

    /// <summary>
    /// Handles the store's answer. A job that started without it is given back if the store has a later checkpoint.
    /// </summary>
    public void OnAnswer(AgentContext context, RestorePoint point)
    {
        Transfers.OnAnswer(context.Now, point);
        if (queue.Find(point.Task) is { Checkpoint: { } next } job && point.Share > next.Share)
        {
            teamwork.GiveUp(context, job, new CrewReason.LaterCheckpoint());
        }
    }

    private static bool FailsNext(Job job) => job.FailsAt is double left && !(job.Checkpoint?.WorkLeft >= left);

    private void Fail(AgentContext context, Job job)
    {
        queue.RestorePoints.AddFailure(job.Task);
        int failures = queue.RestorePoints[job.Task].Failures;
        if (member.Plan.HasPeers)
        {
            context.Broadcast(
                [.. CrewAgents.WorkersOf(member.Plan).Except([context.Self])],
                new RestorePoint(job.Task, Share: 0, failures));
        }

        bool isFinal = failures > member.Tasks.RecoveryOf(job.Task).Failure?.Retries;
        teamwork.GiveUp(context, job, isFinal ? new TaskReason.NoRetriesLeft() : new TaskReason.AttemptFailed());
    }

    internal sealed record ProgressTag(int Task, int Version) : IUnrecordedMessage;
}

/// <summary>The checkpoint that a running job writes next.</summary>
/// <param name="Share">The share of the task's work that it saves.</param>
/// <param name="WorkLeft">The <see cref="Job.Work"/> that is left when it is written.</param>
/// <param name="ShareStep">The share from one checkpoint to the next.</param>
/// <param name="WorkStep">The microseconds of work between two checkpoints.</param>
internal sealed record NextCheckpoint(double Share, double WorkLeft, double ShareStep, double WorkStep)
{
    /// <summary>The checkpoint after this one; null if the job ends first.</summary>
    public NextCheckpoint? Following() =>
        WorkLeft - WorkStep >= 1 ? this with { Share = Share + ShareStep, WorkLeft = WorkLeft - WorkStep } : null;

    public NextCheckpoint Scaled(double factor) =>
        this with { WorkLeft = WorkLeft * factor, WorkStep = WorkStep * factor };
}
