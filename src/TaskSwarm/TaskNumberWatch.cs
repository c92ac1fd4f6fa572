using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm;

/// <summary>Fails a run in which two initiators use the same task number. Workers and results identify a task only by
/// its number, so they would confuse the two tasks.</summary>
internal sealed class TaskNumberWatch : IAgentInspector
{
    private readonly Dictionary<TaskId, (AgentId Initiator, string Name)> _tasks = [];
    private EventRecord? _second;

    public void OnEvent(in EventRecord record)
    {
        if (record.Event is TaskAnnounced task && !_tasks.TryAdd(task.Task, (record.Agent, task.TaskName))
            && _tasks[task.Task].Initiator != record.Agent)
        {
            _second ??= record;
        }
    }

    public RunFailure? Inspect(RunCore run, SimTime next, bool isEnd)
    {
        if (_second is not { Event: TaskAnnounced again } record)
        {
            return null;
        }

        (AgentId initiator, string name) = _tasks[again.Task];
        string message = FormattableString.Invariant($"the number {again.Task.Number} is that of {name}, which ")
            + $"{run.Agents.NameOf(initiator)} has announced; give each task a number that is unique in the run";
        return new RunFailure(
            run.Agents.NameOf(record.Agent), record.Time, again.TaskName, message, run.Simulation.Seed, Details: "");
    }
}
