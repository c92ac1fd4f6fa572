using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Runs;

/// <summary>Work that was started but not completed: its worker failed, or it was withdrawn.</summary>
[FormerName("TaskSwarm.Workflow.Runs.LostWork")]
internal sealed class LostWork
{
    /// <summary>The activity of such work in a Gantt chart.</summary>
    public const string Activity = "lost";

    private readonly SortedDictionary<(TaskId Task, int Attempt), (int Unit, SimTime Start)> _running = [];
    private readonly List<(TaskId Task, int Unit, SimTime Start, SimTime End)> _crashed = [];
    private readonly List<(TaskId Task, int Unit, SimTime Start, SimTime End)> _stopped = [];

    public IEnumerable<(TaskId Task, int Unit, SimTime Start, SimTime End)> All => _crashed.Concat(_stopped);

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case WorkBegan began:
                _running[(began.Task, began.Attempt)] = (began.Team[0], record.Time);
                break;
            case WorkCommitted committed:
                _running.Remove((committed.Task, committed.Attempt));
                break;
            case WorkStopped stop when _running.Remove((stop.Task, stop.Attempt), out (int Unit, SimTime Start) work):
                _stopped.Add((stop.Task, work.Unit, work.Start, record.Time));
                break;
            case AgentCrashed:
                int lost = CrewAgents.PlaceOf(record.Agent);
                foreach (((TaskId Task, int) key, (int Unit, SimTime Start) begun) in
                    _running.Where(r => r.Value.Unit == lost).ToArray())
                {
                    _running.Remove(key);
                    _crashed.Add((key.Task, lost, begun.Start, record.Time));
                }

                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        metrics.Set("lost.in.crashes", _crashed.Count);
        metrics.Set("lost.in.crashes.seconds", _crashed.Sum(w => (w.End - w.Start).Micros) / 1e6);
        metrics.Set("lost.taken.back", _stopped.Count);
        metrics.Set("lost.taken.back.seconds", _stopped.Sum(w => (w.End - w.Start).Micros) / 1e6);
    }
}
