using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Requests;
using TaskSwarm.Serving.Sessions;
using static System.FormattableString;

namespace TaskSwarm.Serving.Runs;

/// <summary>Follows the sessions of a run in which some have several steps. An independent request beside them counts
/// as a session of one call. A session ends when its router has the last result.</summary>
internal sealed class SessionLog(ServingPlan plan)
{
    private readonly SortedDictionary<int, (SimTime At, bool IsRight)> _done = [];
    private readonly SortedDictionary<int, Reason> _failed = [];

    /// <summary>The open conversations that have had a wrong answer.</summary>
    private readonly SortedSet<int> _wrong = [];
    private long _calls;

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case TaskAnnounced:
                _calls++;
                break;
            case TaskCompleted answer when plan.Requests[answer.Task.Number] is { Role: null } turn:
                CountTurn(turn, plan.IsRight(plan.Instances[answer.By.Index].Model, turn), record.Time);
                break;
            case SessionDone done:
                _done.TryAdd(done.Session, (record.Time, done.IsRight));
                break;
            case SessionFailed failed:
                _failed.TryAdd(failed.Session, failed.Reason);
                break;
        }
    }

    /// <summary>Clauses for the headline of the summary about the jobs that arrive before an instant and are not done.
    /// All their calls may be done, so the count of requests does not show them.</summary>
    public IEnumerable<string> TroublesBefore(SimTime end)
    {
        int[] jobs = [.. plan.SessionsBefore(end).Where(first => first.Role is not null).Select(first => first.Number)];
        return jobs.Where(job => !_done.ContainsKey(job))
            .CountBy(job => _failed.TryGetValue(job, out Reason reason) ? $"failed ({reason.Text})" : "did not end")
            .OrderByDescending(same => same.Value)
            .Select(same => Invariant($"{same.Value} of {Counted.Of(jobs.Length, "session")} {same.Key}"));
    }

    /// <summary>Sets the metrics, given the cost of the run in US dollars.</summary>
    public void Report(MetricSet metrics, double cost)
    {
        Request[] all = plan.Graphs.Count == 0 ? [] : [.. plan.SessionsBefore(metrics.At)];
        if (all.Length == 0)
        {
            return;
        }

        metrics.Set(ServingMetrics.SessionsTotal, all.Length);
        metrics.Set(ServingMetrics.SessionsCostPerThousandUsd, 1000 * cost / all.Length);
        metrics.Set(ServingMetrics.SessionsCallsMean, (double)_calls / all.Length);
        metrics.Set(ServingMetrics.SessionsRightShare, (double)_done.Values.Count(end => end.IsRight) / all.Length);
        Report(metrics, all, ServingMetrics.SessionsDoneShare, ServingMetrics.SessionsLatencySeconds);
        foreach (IGrouping<string, Request> stream in all.GroupBy(first => plan.StreamOf(first).Name))
        {
            Report(
                metrics, [.. stream], ServingMetrics.StreamSessionsDoneShare.Of(stream.Key),
                ServingMetrics.StreamSessionsLatencySeconds.Of(stream.Key));
        }
    }

    private void Report(MetricSet metrics, Request[] sessions, MetricDefinition share, MetricDefinition latency)
    {
        Request[] done = Array.FindAll(sessions, first => _done.ContainsKey(first.Number));
        metrics.Set(share, (double)done.Length / sessions.Length);
        done.Select(first => (_done[first.Number].At - first.Arrival).Seconds)
            .ToDistribution().Report(metrics, latency);
    }

    private void CountTurn(Request turn, bool isRight, SimTime now)
    {
        if (!isRight)
        {
            _wrong.Add(turn.Session);
        }

        if (turn.Place == plan.GraphOf(turn.Session).Steps.Length - 1)
        {
            _done.TryAdd(turn.Session, (now, !_wrong.Remove(turn.Session)));
        }
    }
}
