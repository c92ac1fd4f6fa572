using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.ModelCollaboration;

/// <summary>
/// Shows members as busy while they train. A model is computed at once and takes its simulated time afterwards, so a
/// training lasts from its event until the member sends or evaluates a result.
/// </summary>
internal sealed class TrainingScene : ISceneReader
{
    public void OnEvent(in EventRecord record, ISceneChanges changes)
    {
        if (record.Event is ModelTrained or ModelJudged or MemberDroppedOut or AgentCrashed)
        {
            changes.SetActivity(
                record.Agent, record.Time, record.Event is ModelTrained ? AgentActivity.Busy : AgentActivity.None);
        }
    }

    public void OnDataSent(AgentId sender, SimTime at, ISceneChanges changes) =>
        changes.SetActivity(sender, at, AgentActivity.None);
}
