using System.ComponentModel;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>Progress of a run. Updated by the run between windows; may be read from any thread.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class RunProgress
{
    private long _now;
    private long _events;
    private long _windows;
    private long _failures;
    private long _tasksDone;
    private long _tasks;

    /// <summary>Simulated time up to which everything is committed.</summary>
    public SimTime Now => new(Volatile.Read(ref _now));

    /// <summary>Events handled so far.</summary>
    public long Events => Volatile.Read(ref _events);

    /// <summary>Windows so far.</summary>
    public long Windows => Volatile.Read(ref _windows);

    /// <summary>Crashes so far.</summary>
    public long Failures => Volatile.Read(ref _failures);

    /// <summary>Tasks done so far.</summary>
    public long TasksDone => Volatile.Read(ref _tasksDone);

    /// <summary>Tasks known so far.</summary>
    public long Tasks => Volatile.Read(ref _tasks);

    /// <summary>
    /// The progress that an agent reports of a long computation, such as planning routes; null if there is none.
    /// </summary>
    internal object? Computation { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    /// <summary>Sets the properties of the same names, for a run that is executed elsewhere.</summary>
    public void Show(SimTime now, long events, long windows, long tasks, long tasksDone, long failures)
    {
        Advance(now, events, windows);
        SetTasks(tasks, tasksDone);
        Volatile.Write(ref _failures, failures);
    }

    internal void Advance(SimTime now, long events, long windows)
    {
        Volatile.Write(ref _now, now.Micros);
        Volatile.Write(ref _events, events);
        Volatile.Write(ref _windows, windows);
    }

    internal void CountFailure() => Volatile.Write(ref _failures, _failures + 1);

    internal void SetTasks(long total, long done)
    {
        Volatile.Write(ref _tasks, total);
        Volatile.Write(ref _tasksDone, done);
    }
}
