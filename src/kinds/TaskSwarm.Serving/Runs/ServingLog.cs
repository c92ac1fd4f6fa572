using System.Collections.Immutable;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Agents;
using TaskSwarm.Serving.Fleet;
using TaskSwarm.Serving.Requests;

namespace TaskSwarm.Serving.Runs;

/// <summary>
/// Computes latencies, service level, quality, cost, energy and utilisation of a run, and its plot. An answer counts
/// for its request once the router has received it; every token costs, also of a request that is dropped.
/// </summary>
internal sealed class ServingLog(ServingPlan plan, string title, SimTime end)
    : IRunReader, IPlotSource, IActivitySource, IAdviceSource, ITroubleSource
{
    private readonly List<AnsweredRequest> _answered = [];
    private readonly SortedDictionary<int, SimTime> _open = [];

    /// <summary>When requests were given up. They stay among the open ones, since a late answer may still count.
    /// </summary>
    private readonly SortedDictionary<int, SimTime> _givenUp = [];
    private readonly SortedDictionary<(int Request, int Instance), RequestAnswered> _answers = [];
    private readonly List<InstanceRecord> _instances = [.. plan.Instances.Select(_ => new InstanceRecord())];
    private readonly List<Moment> _failures = [];
    private readonly List<InstanceSpan> _spans = [];

    /// <summary>When each instance began the requests that it still has.</summary>
    private readonly SortedDictionary<(int Instance, int Request), SimTime> _starts = [];

    /// <summary>The work on dropped requests, for pictures: a crash keeps an engine from stating all of it.</summary>
    private readonly List<InstanceSpan> _dropped = [];
    private readonly RequestsInEngines _requests = new(plan);
    private readonly SessionLog _sessions = new(plan);

    /// <summary>The calls that their sessions no longer needed. They are neither on time nor late.</summary>
    private readonly SortedSet<int> _cancelled = [];

    /// <summary>What work drew more before a fork than after it. Work is reported late, so it is settled last.
    /// </summary>
    private readonly List<(int Instance, SimTime Until, double Watts)> _formerPower = [];

    /// <summary>What the idle power before forks adds to the energy at the present one.</summary>
    private double _formerJoules;

    private SimTime _last;
    private double _cost;
    private long _conditional;
    private long _prompts;
    private long _cached;
    private long _preemptions;
    private long _doubtful;

    public IReadOnlyList<string> Advice => [.. new ServingAdvice(plan, _answered).Paragraphs()];

    public IReadOnlyList<string> Troubles => [.. _sessions.TroublesBefore(end), .. ConversationsBefore(end).Troubles];

    private ServingPlan Plan => plan;

    /// <summary>Checks and settles the past for a fork, once it has the state of its parent's reader. The report takes
    /// all hours at the last price and power, so the difference is booked here.</summary>
    public void TakeOver(ServingLog before, ForkPoint fork)
    {
        _requests.Keep(fork);
        foreach ((int i, InstancePlan old) in before.Plan.Instances.Index())
        {
            InstancePlan now = plan.Instances[i];
            double seconds = _instances[i].OnUntil(fork.Now).Seconds;
            _cost += (old.PricePerHour - now.PricePerHour) * seconds / 3600;
            _formerJoules += (old.IdlePower - now.IdlePower) * seconds;
            if (old.Power - old.IdlePower - (now.Power - now.IdlePower) is not 0 and var watts)
            {
                _formerPower.Add((i, fork.Now, watts));
            }
        }
    }

    public void OnEvent(in EventRecord record)
    {
        _last = record.Time;
        if (plan.Graphs.Count > 0)
        {
            _sessions.OnEvent(record);
        }

        int agent = record.Agent.Index;
        switch (record.Event)
        {
            case TaskAnnounced announced:
                _conditional += plan.Requests[announced.Task.Number].IsUnconditional ? 0 : 1;
                _open[announced.Task.Number] = announced.Release;
                break;
            case TaskStarted started:
                _starts[(agent, started.Task.Number)] = record.Time;
                break;
            case RequestAnswered answer:
                _starts.Remove((agent, answer.Task.Number));
                Count(agent, answer);
                break;
            case RequestDropped dropped:
                Bill(agent, dropped.Input, dropped.Cached, dropped.Output);
                if (_starts.Remove((agent, dropped.Task.Number), out SimTime start))
                {
                    _dropped.Add(new InstanceSpan(agent, start, record.Time, IsLoading: false));
                }

                break;
            case TaskCompleted done:
                Complete(done);
                break;
            case TaskCancelled cancelled:
                _cancelled.Add(cancelled.Task.Number);
                _givenUp.TryAdd(cancelled.Task.Number, record.Time);
                break;
            case TaskFailed or TaskExpired:
                _givenUp.TryAdd(((TaskEvent)record.Event).Task.Number, record.Time);
                break;
            case EngineWorked work:
                _instances[agent].Worked += work.Until - work.From;
                _spans.Add(new InstanceSpan(agent, work.From, work.Until, IsLoading: false));
                break;
            case ModelLoaded loaded:
                _instances[agent].OnSince ??= record.Time;
                if (!loaded.IsReady)
                {
                    SimTime ready = record.Time + plan.Instances[agent].Loading;
                    _spans.Add(new InstanceSpan(agent, record.Time, ready, IsLoading: true));
                }

                break;
            case ModelUnloaded:
                _instances[agent].TurnOff(record.Time);
                break;
            case AgentCrashed when agent < _instances.Count:
                _instances[agent].TurnOff(record.Time);
                CutShort(agent, record.Time);
                _failures.Add(new Moment(record.Time.Seconds, plan.Instances[agent].Name + " crashes"));
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        ReportLatency(metrics);
        long arrived = plan.ArrivingBefore(metrics.At).Count() + _conditional - _cancelled.Count;
        metrics.Set(ServingMetrics.RequestsWithinLevelShare, (double)_answered.Count(a => a.IsWithinLevel) / arrived);
        metrics.Set(CommonMetrics.RequestsLate, _answered.Count(a => !a.IsWithinLevel));
        int good = _answered.Count(a => a.IsWithinLevel);
        metrics.Set(ServingMetrics.RequestsGoodputPerSecond, good == 0 ? 0 : good / _last.Seconds);
        metrics.Set(ServingMetrics.RequestsRightShare, (double)_answered.Count(a => a.IsRight) / _answered.Count);
        metrics.Set(ServingMetrics.RequestsPreemptions, _preemptions);
        metrics.Set(ServingMetrics.RequestsDoubtful, _doubtful);
        metrics.Set(ServingMetrics.PromptsCachedShare, (double)_cached / _prompts);
        double cost = _cost + _instances.Zip(plan.Instances, (record, instance) =>
            instance.PricePerHour * record.OnUntil(_last).Seconds / 3600).Sum();
        metrics.Set(ServingMetrics.CostUsd, cost);
        metrics.Set(ServingMetrics.CostPerThousandUsd, 1000 * cost / _answered.Count);
        for (int model = 0; model < plan.Models.Count; model++)
        {
            metrics.Set(
                ServingMetrics.RequestsShareOfModel.Of(plan.Models[model].Name),
                (double)_answered.Count(a => a.Model == model) / _answered.Count);
        }

        ConversationsBefore(metrics.At).Report(metrics);
        _sessions.Report(metrics, cost);
        ReportStreams(metrics);
        ReportInstances(metrics);
    }

    public RunPlot Plot(IReadOnlyList<string> agentNames) =>
        ServingPicture.Of(title, plan, _answered, [.. Stays()], [.. _spans, .. _dropped], _failures, _last);

    public IEnumerable<GanttBar> Activities() => ServingPicture.Bars(plan, [.. _spans, .. _dropped], _last);

    private ConversationCount ConversationsBefore(SimTime time) =>
        ConversationCount.Of(plan, time, _answered.Select(static answer => answer.Request), _open.Keys);

    /// <summary>From when until when each request was in the system, also if it got no answer.</summary>
    private IEnumerable<(SimTime From, SimTime Until)> Stays() =>
    [
        .. _answered.Select(static request => (request.Arrival, request.End)),
        .. _open.Select(request => (request.Value, _givenUp.GetValueOrDefault(request.Key, SimTime.Never))),
    ];

    /// <summary>Ends the loading of a model that a crash interrupts.</summary>
    private void CutShort(int instance, SimTime now)
    {
        int last = _spans.FindLastIndex(s => s.Instance == instance && s.IsLoading);
        if (last >= 0)
        {
            _spans[last] = _spans[last] with { Until = SimTime.Min(now, _spans[last].Until) };
        }
    }

    private void Count(int instance, RequestAnswered answer)
    {
        Request request = _requests.Of(answer.Task, instance);
        _prompts += request.Prompt;
        _cached += answer.Cached;
        _preemptions += answer.Preemptions;
        _doubtful += answer.IsAccepted ? 0 : 1;
        Bill(instance, request.Prompt, answer.Cached, request.Output);
        if (answer.IsAccepted)
        {
            _answers[(request.Number, instance)] = answer;
        }
    }

    private void Bill(int instance, int input, int cached, int output) =>
        _cost += plan.PriceOf(plan.Instances[instance]).OfThousand(input, cached, output) / 1000;

    private void Complete(TaskCompleted done)
    {
        Request request = _requests.Of(done.Task, done.By.Index);
        StreamSection stream = plan.StreamOf(request);
        int model = plan.Instances[done.By.Index].Model;
        _answers.Remove((request.Number, done.By.Index), out RequestAnswered? answer);
        _open.Remove(request.Number, out SimTime arrival);
        _answered.Add(new AnsweredRequest(
            arrival, answer!.FirstToken, answer.End, request.Output, model, plan.IsRight(model, request),
            stream.IsWithinLevel(arrival, answer.FirstToken, answer.End, request.Output), request.Number));
    }

    private void ReportLatency(MetricSet metrics)
    {
        Report(ServingMetrics.TtftSeconds, _answered.Select(a => (a.FirstToken - a.Arrival).Seconds));
        Report(ServingMetrics.TpotSeconds, _answered.Where(a => a.Output > 1).Select(a => a.PerToken));
        Report(ServingMetrics.LatencySeconds, _answered.Select(a => (a.End - a.Arrival).Seconds));

        void Report(MetricDefinition metric, IEnumerable<double> samples)
        {
            var distribution = samples.ToDistribution();
            distribution.Report(metrics, metric);
            metrics.Set(metric.P99, distribution.Percentile(0.99));
        }
    }

    private void ReportStreams(MetricSet metrics)
    {
        string StreamOf(int request) => plan.StreamOf(plan.Requests[request]).Name;
        IEnumerable<int> unanswered = plan.ArrivingBefore(metrics.At).Select(request => request.Number)
            .Concat(_open.Keys).Except(_answered.Select(a => a.Request)).Except(_cancelled);
        ServingMetrics.ByStream.Report(metrics,
        [
            .. _answered.Select(a => (StreamOf(a.Request), (a.End - a.Arrival).Seconds, a.IsWithinLevel)),
            .. unanswered.Select(request => (StreamOf(request), (double?)null, false)),
        ]);
        foreach (IGrouping<string, double> stream in
            _answered.GroupBy(a => StreamOf(a.Request), a => (a.FirstToken - a.Arrival).Seconds))
        {
            stream.ToDistribution().Report(metrics, ServingMetrics.StreamTtftSeconds.Of(stream.Key));
        }
    }

    private void ReportInstances(MetricSet metrics)
    {
        double worked = 0;
        double on = 0;
        double joules = _formerJoules;
        for (int i = 0; i < _instances.Count; i++)
        {
            InstancePlan instance = plan.Instances[i];
            double its = _instances[i].OnUntil(_last).Seconds;
            double busy = _instances[i].Worked.Seconds;
            worked += busy;
            on += its;
            joules += (busy * instance.Power) + (Math.Max(0, its - busy) * instance.IdlePower);
        }

        joules += _formerPower.Join(
            _spans.Where(span => !span.IsLoading), power => power.Instance, span => span.Instance,
            (power, span) => power.Watts * Math.Max(0, (SimTime.Min(span.Until, power.Until) - span.From).Seconds))
            .Sum();
        metrics.Set(ServingMetrics.InstancesHours, on / 3600);
        metrics.Set(ServingMetrics.InstancesUtilisation, worked / on);
        metrics.Set(ServingMetrics.EnergyKwh, joules / 3.6e6);
    }
}

internal readonly record struct AnsweredRequest(
    SimTime Arrival, SimTime FirstToken, SimTime End, int Output, int Model, bool IsRight, bool IsWithinLevel,
    int Request)
{
    /// <summary>Mean seconds per output token after the first.</summary>
    public double PerToken => (End - FirstToken).Seconds / Math.Max(1, Output - 1);
}

/// <summary>A time in which an instance ran steps, or loaded its model.</summary>
internal readonly record struct InstanceSpan(int Instance, SimTime From, SimTime Until, bool IsLoading);

/// <summary>How long an instance had a model, and worked.</summary>
internal sealed class InstanceRecord
{
    public SimTime? OnSince { get; set; }

    public SimDuration On { get; set; }

    public SimDuration Worked { get; set; }

    public void TurnOff(SimTime now)
    {
        On = OnUntil(now);
        OnSince = null;
    }

    public SimDuration OnUntil(SimTime now) => OnSince is SimTime since ? On + (now - since) : On;
}
