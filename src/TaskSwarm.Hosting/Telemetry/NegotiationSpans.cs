using System.Diagnostics;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Hosting.Telemetry;

/// <summary>
/// Records negotiations as spans, from a task's announcement or reannouncement to its award or to the end of the
/// search. Based on committed events.
/// </summary>
/// <remarks>Spans use wall-clock times, namely the commit times of their first and last event, because a tracing
/// backend would date simulated times to 1970. The simulated times are span attributes.</remarks>
internal sealed class NegotiationSpans
{
    // Needed because another thread may call End when a node is stopped in the middle of a run.
    private readonly Lock _lock = new();
    private readonly Dictionary<int, Negotiation> _open = [];
    private RunCore? _run;
    private ActivityContext _parent;

    /// <summary>Records the negotiations that ended in a window.</summary>
    internal void Read(RunCore run, IReadOnlyList<EventRecord> events, ActivityContext parent)
    {
        DateTimeOffset now = DateTimeOffset.UtcNow;
        lock (_lock)
        {
            _run = run;
            _parent = parent;
            for (int i = 0; i < events.Count; i++)
            {
                Read(events[i], now);
            }
        }
    }

    /// <summary>Records the negotiations that are still open.</summary>
    public void End()
    {
        lock (_lock)
        {
            foreach ((int task, Negotiation negotiation) in _open.OrderBy(o => o.Key))
            {
                Record(new TaskId(task), negotiation, "open", null, _run!.Now, DateTimeOffset.UtcNow);
            }

            _open.Clear();
        }
    }

    private void Read(in EventRecord record, DateTimeOffset now)
    {
        switch (record.Event)
        {
            case TaskAnnounced announced:
                _open[announced.Task.Number] = new Negotiation(record, now, announced.TaskName);
                break;
            case TaskReannounced again:
                Close(record, again.Task, "unanswered", again.Reason.Text, now);
                _open[again.Task.Number] = new Negotiation(record, now, Reason: again.Reason.Text);
                break;
            case RoundDecided round when _open.TryGetValue(round.Task.Number, out Negotiation? negotiation):
                negotiation.Rounds++;
                negotiation.Called += round.Called;
                negotiation.Bids += round.Proposals;
                negotiation.Refusals += round.Refusals;
                break;
            case TaskAwarded awarded:
                Close(record, awarded.Task, "awarded", null, now);
                break;
            case TaskFailed failed:
                Close(record, failed.Task, "failed", failed.Reason.Text, now);
                break;
            case TaskExpired expired:
                Close(record, expired.Task, "expired", "deadline passed", now);
                break;
            case TaskCancelled cancelled:
                Close(record, cancelled.Task, "cancelled", cancelled.Reason.Text, now);
                break;
        }
    }

    /// <summary>Ends a task's negotiation, and records its span. An award without an open negotiation gets a span too:
    /// the task was passed on, or its announcement was not observed here.</summary>
    private void Close(in EventRecord record, TaskId task, string outcome, string? reason, DateTimeOffset now)
    {
        if (_open.Remove(task.Number, out Negotiation? negotiation) || record.Event is TaskAwarded)
        {
            Record(task, negotiation ?? new Negotiation(record, now), outcome, reason, record.Time, now, record.Event);
        }
    }

    private void Record(
        TaskId task, Negotiation negotiation, string outcome, string? reason, SimTime end, DateTimeOffset now,
        DomainEvent? closing = null)
    {
        using Activity? span = TelemetrySources.Source.StartActivity(
            "negotiation", ActivityKind.Internal, _parent, startTime: negotiation.Begun);
        if (span is not { IsAllDataRequested: true })
        {
            return;
        }

        span.SetTag("taskswarm.task", task.Number);
        span.SetTag("taskswarm.task.name", negotiation.TaskName);
        span.SetTag("taskswarm.negotiation.initiator", _run!.Cells[negotiation.Call.Agent.Index].Name);
        span.SetTag("taskswarm.negotiation.start", negotiation.Call.Time.Seconds);
        span.SetTag("taskswarm.negotiation.end", end.Seconds);
        span.SetTag("taskswarm.negotiation.rounds", negotiation.Rounds);
        span.SetTag("taskswarm.negotiation.called", negotiation.Called);
        span.SetTag("taskswarm.negotiation.bids", negotiation.Bids);
        span.SetTag("taskswarm.negotiation.refusals", negotiation.Refusals);
        span.SetTag("taskswarm.negotiation.announced_because", negotiation.Reason);
        span.SetTag("taskswarm.negotiation.outcome", outcome);
        span.SetTag("taskswarm.negotiation.reason", reason);
        if (closing is TaskAwarded award)
        {
            span.SetTag("taskswarm.negotiation.participant", _run.Cells[award.Winner.Index].Name);
            span.SetTag("taskswarm.negotiation.attempt", award.Attempt);
            span.SetTag("taskswarm.negotiation.cost", award.Cost);
        }

        if (closing is TaskFailed or TaskExpired)
        {
            span.SetStatus(ActivityStatusCode.Error, reason);
        }

        span.SetEndTime(now.UtcDateTime);
    }

    private sealed record Negotiation(
        EventRecord Call, DateTimeOffset Begun, string? TaskName = null, string? Reason = null)
    {
        public int Rounds { get; set; }

        public int Called { get; set; }

        public int Bids { get; set; }

        public int Refusals { get; set; }
    }
}
