using TaskSwarm.Crews.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Crews.Recovery;

/// <summary>
/// The dispatcher's side of checkpoints and retries. Checkpoints are stored at the same network location as the
/// <see cref="OutputStore"/>.
/// </summary>
internal sealed class CheckpointStore(CrewState crew)
{
    public void Save(AgentContext context, AgentId worker, CheckpointUploaded upload)
    {
        if (crew[upload.Task].Phase < TaskPhase.Done && OutputStore.BothReachStore(context, worker))
        {
            crew.RestorePoints.Merge(new RestorePoint(upload.Task, upload.Share, Failures: 0));
            Answer(context, worker, upload.Task);
        }
    }

    public void Answer(AgentContext context, AgentId worker, int task)
    {
        if (crew.RestorePoints[task].Share == 0 || OutputStore.BothReachStore(context, worker))
        {
            context.Send(worker, crew.RestorePoints[task]);
        }
    }

    /// <summary>Counts a failure, and tells the bidders how much is left of a task that has lost its holder.</summary>
    public void OnInterrupted(AgentContext context, int task, Reason reason)
    {
        if (reason.Data is TaskReason.AttemptFailed)
        {
            crew.RestorePoints.AddFailure(task);
        }

        if (crew.RestorePoints[task].Share == 0)
        {
            return;
        }

        foreach (int able in crew.Tasks.Abilities.AbleFor(crew.Tasks.WholeOf(task)))
        {
            Answer(context, CrewAgents.AgentOf(able), task);
        }
    }
}
