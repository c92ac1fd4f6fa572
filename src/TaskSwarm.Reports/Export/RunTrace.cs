using System.Text.Json;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Accounts;
using TaskSwarm.Reports.Explain;

namespace TaskSwarm.Reports.Export;

/// <summary>
/// Writes a run as a trace: work, tasks and outages as slices on the tracks of their agents, messages as arrows, all
/// other events as instants, open tasks as a counter. Reads the run once; memory holds only what is not over yet.
/// </summary>
internal sealed class RunTrace(IRunHistory history)
{
    /// <summary>Writes the trace of an interval, which includes its end. The output stays open.</summary>
    /// <exception cref="RunArchiveException">The run was stored without its events.</exception>
    /// <exception cref="Store.StoreException">The stored data cannot be read.</exception>
    public void Write(Stream output, SimTime from, SimTime to, CancellationToken cancellation = default)
    {
        var end = SimTime.Min(to, history.Facts.SimulatedTime);
        RunMetadata facts = history.Facts with { SimulatedTime = end };
        var run = new ExportedRun(facts, ledger: null);
        using var writer = new TraceWriter(output, from, end);
        var tracks = new TraceTracks(run, writer);
        var account = new RunAccount(facts.Simulation);
        var work = new TracedWork(account, run, tracks, writer);
        var messages = new TracedMessages(facts, run, account.Fates, tracks, writer);
        writer.Begin($"{facts.Simulation.Name} ({facts.Name})");
        work.AddFaults(facts.Simulation);

        // What is open at the start of the interval follows from the events before it.
        foreach (WindowRecord window in history.Windows(SimTime.Zero, end))
        {
            cancellation.ThrowIfCancellationRequested();
            foreach (EventRecord record in window.Events)
            {
                work.OnEvent(record);
            }

            messages.OnWindow(window);
        }

        work.Complete(end);
        messages.Complete();
        writer.Complete();
    }
}

/// <summary>Writes the events of a run: as slices if they take time, else as instants. Makes the account forget the
/// tasks that have ended.</summary>
internal sealed class TracedWork(RunAccount account, ExportedRun run, TraceTracks tracks, TraceWriter writer)
{
    private readonly List<Attempt> _begun = [];
    private SimTime _countedAt;
    private (int Open, int Begun, int Down) _counted;

    /// <summary>Writes the faults of the scenario that are no events: slow agents, silence, cut links.</summary>
    public void AddFaults(Simulation simulation)
    {
        foreach (Fault fault in simulation.Faults)
        {
            (string What, SimTime At, SimTime Until)? shown = fault switch
            {
                Fault.SlowDown f => ($"{run.NameOf(f.Agent)} slowed down", f.At, f.Until),
                Fault.Silence f => ($"{run.NameOf(f.Agent)} silent", f.At, f.Until),
                Fault.Lie f => ($"{run.NameOf(f.Agent)} lies", f.At, f.Until),
                Fault.GpsOutage f => ($"{run.NameOf(f.Agent)} without GPS", f.At, f.Until),
                _ => null,
            };
            if (shown is var (what, at, until))
            {
                WriteSlice(AgentId.None, what, at, until, run.JsonOf(fault));
            }
        }

        foreach (LinkCut cut in simulation.Network.Cuts)
        {
            WriteSlice(
                AgentId.None, "links cut", cut.From, cut.Until,
                JsonSerializer.Serialize(new { agents = cut.SideA.Count, from = cut.SideB?.Count }));
        }
    }

    public void OnEvent(in EventRecord stored)
    {
        Count(stored.Time);
        if (account.OnEvent(stored) is not EventRecord record)
        {
            return;
        }

        AgentId agent = record.Agent;
        TaskLife? task = record.Event is TaskEvent step ? account.Find(step.Task) : null;
        switch (record.Event)
        {
            case TaskAnnounced announced:
                run.Add(announced);
                WriteInstant(record);
                break;
            case TaskStarted when task?.AsPart is not null && _begun.Exists(a => (a.Task, a.Agent) == (task.Id, agent)):
            case TaskCancelled when task is { AsPart: not null, End: null }:
                // The work goes on for another contractor.
                break;
            case TaskStarted started when task is not null:
                _begun.Add(new Attempt(task.Id, started.Attempt, agent, record.Time));
                break;
            case TaskCompleted completed when task is not null:
                OnCompleted(task, completed);
                break;
            case TaskFailed or TaskExpired or TaskCancelled or TaskReannounced when task is not null:
                string how = task.IsDropped ? "dropped" : Words(record.Event);
                End(a => a.Task == task.Id, record.Time, how);
                Mark(record, $"{run.NameOf(task.Id)} {how}");
                break;
            case AgentCrashed or AgentStopped:
                End(a => a.Agent == agent, record.Time, "interrupted by a crash");
                Mark(record, $"{run.NameOf(agent)} {(record.Event is AgentCrashed ? "crashed" : "stopped")}");
                break;
            case AgentRestarted when account.Outages.Find(agent) is [.., Outage outage]:
                WriteOutage(agent, outage, record.Time);
                break;
            case IExplainedEvent explained and not TaskEvent when explained.Work() is WorkInterval interval:
                OnWork(record, interval);
                break;
            case not AgentRestarted:
                WriteInstant(record);
                break;
        }

        if (task?.End is not null)
        {
            account.Forget(task.Id);
            foreach (TaskLife part in account.PartsBelow(task).ToArray())
            {
                End(a => a.Task == part.Id, record.Time, "cancelled");
                account.Forget(part.Id);
            }
        }
    }

    /// <summary>Writes what is still going on at the end.</summary>
    public void Complete(SimTime end)
    {
        Count(end);
        End(static _ => true, end, "not ended");
        foreach ((AgentId agent, Outage outage) in account.Outages.All.Where(o => o.Outage.Until == SimTime.Never))
        {
            WriteOutage(agent, outage, end);
        }
    }

    private void OnCompleted(TaskLife task, TaskCompleted completed)
    {
        Attempt? attempt = _begun.Find(
            a => a.Task == task.Id && a.Agent == completed.By
                && (a.Number == completed.Attempt || task.AsPart is not null));
        if (attempt is null)
        {
            // It had begun the task before a crash, or under an earlier award.
            SimTime up = account.Outages.Find(completed.By).Select(o => o.Until).LastOrDefault(t => t < SimTime.Never);
            var since = SimTime.Max(task.LastAward?.At ?? SimTime.Zero, up);
            attempt = new Attempt(
                task.Id, completed.Attempt, completed.By, SimTime.Min(since, completed.CompletedAt));
        }

        End(attempt, completed.CompletedAt, "done", task.Late);
        End(a => a.Task == task.Id, completed.CompletedAt, "done by another agent");
    }

    private void OnWork(in EventRecord record, WorkInterval interval)
    {
        TaskId? about = ExportedRun.TaskOf(record.Event);
        foreach (AgentId agent in interval.Agents ?? [record.Agent])
        {
            // The slice of the task itself shows the work of the agent that holds it.
            if (!_begun.Exists(a => a.Task == about && a.Agent == agent))
            {
                WriteSlice(
                    agent, run.NameOf(about) ?? Words(record.Event), interval.From, interval.Until ?? record.Time,
                    run.JsonOf(record.Event));
            }
        }
    }

    private void WriteOutage(AgentId agent, Outage outage, SimTime end) =>
        WriteSlice(agent, "down", outage.From, end, run.JsonOf(outage.Start));

    private void End(Func<Attempt, bool> which, SimTime at, string result)
    {
        foreach (Attempt a in _begun.Where(which).OrderBy(a => a.Task))
        {
            End(a, at, result, SimDuration.Zero);
        }
    }

    private void End(Attempt attempt, SimTime at, string result, SimDuration late)
    {
        _begun.Remove(attempt);
        at = SimTime.Max(attempt.Since, at);
        TraceTrack track = tracks.For(attempt.Agent, TrackContent.Tasks, attempt.Since, at);
        string name = run.NameOf(attempt.Task)! + (late > SimDuration.Zero ? " (late)" : "");
        writer.WriteSlice(track, name, attempt.Since, at, JsonSerializer.Serialize(new
        {
            task = attempt.Task.Number,
            attempt = attempt.Number,
            result,
            late_s = late.Seconds,
        }));
    }

    private void WriteSlice(AgentId agent, string name, SimTime start, SimTime end, string arguments)
    {
        end = SimTime.Max(start, end);
        writer.WriteSlice(tracks.For(agent, TrackContent.Work, start, end), name, start, end, arguments);
    }

    private void WriteInstant(in EventRecord record) => writer.WriteInstant(
        tracks.First(record.Agent, TrackContent.Work), run.NameOf(ExportedRun.TaskOf(record.Event)) is string task
            ? $"{task} {Words(record.Event)}"
            : Words(record.Event),
        record.Time, run.JsonOf(record.Event));

    private void Mark(in EventRecord record, string what) =>
        writer.WriteInstant(
            tracks.First(AgentId.None, TrackContent.Work), what, record.Time, run.JsonOf(record.Event));

    /// <summary>Writes the counters as they stood before an instant, if they have changed.</summary>
    private void Count(SimTime now)
    {
        (int, int, int) counted = (account.Lives.Count, _begun.Count, account.Outages.Down);
        if (now > _countedAt && counted != _counted)
        {
            _counted = counted;
            writer.WriteCounter("open tasks", _countedAt, _counted.Open);
            writer.WriteCounter("tasks begun", _countedAt, _counted.Begun);
            writer.WriteCounter("agents down", _countedAt, _counted.Down);
        }

        _countedAt = SimTime.Max(_countedAt, now);
    }

    /// <summary>The words for a task's event follow the name of the task.</summary>
    private static string Words(DomainEvent e) => e switch
    {
        TaskAnnounced => "announced",
        TaskAwarded => "awarded",
        TaskStarted => "started",
        TaskReannounced => "reannounced",
        TaskCompleted => "completed",
        TaskFailed => "failed",
        TaskExpired => "expired",
        TaskCancelled => "cancelled",
        _ => Readable.Words(e.Name),
    };

    /// <summary>Work on a task under one award.</summary>
    private sealed record Attempt(TaskId Task, int Number, AgentId Agent, SimTime Since);
}
