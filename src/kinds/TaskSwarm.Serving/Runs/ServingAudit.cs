using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Audits;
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
using TaskSwarm.Serving.Sessions;
using static System.FormattableString;

namespace TaskSwarm.Serving.Runs;

/// <summary>Follows each request from its arrival to its answer, and adds up service level and cost anew. Limits and
/// prices are those of the sections; the plan only gives the requests and names.</summary>
internal sealed class ServingAudit(ServingSections written, ServingPlan plan) : RunAudit
{
    private const string Context = "context";
    private const string Levels = "service levels";

    private readonly IReadOnlyList<(InstanceSection Group, ModelSection Model)> _instances =
    [
        .. written.Instances.SelectMany(group =>
            Enumerable.Repeat((group, written.Models.First(model => model.Name == group.Model.Value)), group.Count)),
    ];

    /// <summary>The requests that are open. They keep their deadlines in a fork.</summary>
    private readonly SortedDictionary<int, (SimTime Arrival, SimTime Deadline)> _open = [];

    /// <summary>Answers on their way to a router.</summary>
    private readonly SortedDictionary<(int Request, int Instance), RequestAnswered> _answers = [];

    /// <summary>Since when instances load or have their model, and how long they did before.</summary>
    private readonly SortedDictionary<int, SimTime> _rentedSince = [];
    private readonly SortedDictionary<int, double> _rentedSeconds = [];
    private readonly SortedSet<int> _ready = [];

    /// <summary>The jobs that are done or have failed.</summary>
    private readonly SortedSet<int> _ended = [];
    private readonly RequestsInEngines _requests = new(plan);
    private readonly LostAgents _lost = new();

    private SimTime _last;
    private SimTime _changed;

    /// <summary>The later turns and the calls of jobs that were sent, and not cancelled.</summary>
    private int _conditional;
    private int _done;
    private int _late;
    private double _dollars;
    private double _workedSeconds;

    public override IReadOnlyList<string> Rules => [Context, Levels];

    public override void OnScenarioChanged(SimTime at) => _changed = at;

    /// <summary>Checks and settles the past for a fork, once it has the state of its parent's reader.</summary>
    public void TakeOver(ServingAudit before, ForkPoint fork)
    {
        _requests.Keep(fork);
        foreach ((int i, (InstanceSection old, _)) in before._instances.Index())
        {
            _dollars += RentedSeconds(i, fork.Now) / 3600 * (old.PricePerHour - _instances[i].Group.PricePerHour);
        }
    }

    public override void OnEvent(in EventRecord record)
    {
        _last = record.Time;
        _lost.OnEvent(record);
        int agent = record.Agent.Index;
        switch (record.Event)
        {
            case TaskAnnounced announced:
                Arrive(plan.Requests[announced.Task.Number], announced.Release);
                break;
            case RequestAnswered answer:
                Answer(_requests.Of(answer.Task, agent), agent, answer);
                break;
            case RequestDropped dropped:
                Bill(_instances[agent].Model.Price, dropped.Input, dropped.Cached, dropped.Output);
                break;
            case TaskCompleted done:
                Complete(_requests.Of(done.Task, done.By.Index), done.By.Index);
                break;
            case TaskFailed or TaskExpired or TaskCancelled:
                _conditional -= record.Event is TaskCancelled ? 1 : 0;
                _open.Remove(((TaskEvent)record.Event).Task.Number);
                break;
            case SessionDone session:
                End(session.Session, session.SessionName);
                break;
            case SessionFailed session:
                End(session.Session, session.SessionName);
                break;
            case EngineWorked work:
                _workedSeconds += (work.Until - work.From).Seconds;
                break;
            case ModelLoaded loaded:
                _rentedSince.TryAdd(agent, _last);
                _ = loaded.IsReady ? _ready.Add(agent) : _ready.Remove(agent);
                break;
            case ModelUnloaded or AgentCrashed:
                _rentedSeconds[agent] = RentedSeconds(agent, _last);
                _rentedSince.Remove(agent);
                _ready.Remove(agent);
                break;
        }
    }

    public override IEnumerable<AuditFinding> Conclude(RunResult result)
    {
        List<AuditFinding> lost = [];
        int arrived = _conditional;
        foreach (Request request in plan.ArrivingBefore(result.Metrics.At))
        {
            arrived++;
            if (result.Ledger.Find(new TaskId(request.Number)) is null)
            {
                lost.Add(new(AuditFinding.Tasks, plan.NameOf(request), "is missing from the result", request.Arrival));
            }
        }

        if (result.Ending.Data is ServingEnding.RequestsClosed)
        {
            lost.AddRange(
                from first in plan.SessionsBefore(result.Metrics.At)
                where first.Role is not null && !_ended.Contains(first.Number)
                select new AuditFinding(
                    AuditFinding.Tasks, plan.GraphOf(first.Number).Name!, "has never ended", first.Arrival));
        }

        double seconds = 0;
        double dollars = _dollars;
        for (int i = 0; i < _instances.Count; i++)
        {
            seconds += RentedSeconds(i, _last);
            dollars += RentedSeconds(i, _last) / 3600 * _instances[i].Group.PricePerHour;
        }

        IEnumerable<AuditFinding> Sum(string metric, double right) => Total(result, metric, right, 1e-6 * right);
        return
        [
            .. lost, .. Total(result, "tasks.done", _done, 0), .. Total(result, CommonMetrics.RequestsLate, _late, 0),
            .. Sum(ServingMetrics.RequestsWithinLevelShare, (double)(_done - _late) / arrived),
            .. Sum(ServingMetrics.CostUsd, dollars),
            .. Sum(ServingMetrics.InstancesHours, seconds / 3600),
            .. Sum(ServingMetrics.InstancesUtilisation, _workedSeconds / seconds),
        ];
    }

    /// <summary>Names the lost instances that open requests wait for: a router knows only that they are silent.
    /// </summary>
    public override IEnumerable<TaskCause> Causes(RunResult result)
    {
        foreach (int number in _open.Keys.TakeWhile(_ => !_lost.IsEmpty))
        {
            Request request = plan.Requests[number];
            bool IsAble(InstancePlan its) =>
                its.CanServe(request) && plan.IsGoodEnough(its.Model, request, request.Output);
            AgentId[] able = [.. plan.Members.Where(i => IsAble(plan.Instances[i.Index]))];
            if (_lost.CauseFor(able, result) is string cause)
            {
                yield return new TaskCause(new TaskId(number), cause);
            }
        }
    }

    private double RentedSeconds(int instance, SimTime until) => _rentedSeconds.GetValueOrDefault(instance)
        + (_rentedSince.TryGetValue(instance, out SimTime since) ? (until - since).Seconds : 0);

    private void Find(string rule, Request request, string text) => Find(rule, plan.NameOf(request), text, _last);

    private void End(int session, string name)
    {
        if (!_ended.Add(session))
        {
            Find(AuditFinding.Tasks, name, "ends a second time", _last);
        }
    }

    private void Arrive(Request request, SimTime arrival)
    {
        // A job keeps the deadline with which it arrived, also in a fork.
        SimTime from = request.Role is null ? arrival : request.Arrival;
        bool isOfFormerJob = request.Role is not null && from < _changed;
        SimDuration? limit = isOfFormerJob ? null : written.Requests[request.Stream].Deadline;
        _open[request.Number] = (arrival, (from + limit) ?? SimTime.Never);
        if (!request.IsUnconditional)
        {
            _conditional++;
        }
        else if (arrival != request.Arrival)
        {
            Find(Levels, request, arrival > request.Arrival
                ? $"is timed from {(arrival - request.Arrival).InWords()} after its arrival"
                : $"is timed from {(request.Arrival - arrival).InWords()} before its arrival");
        }
    }

    private void Answer(Request request, int instance, RequestAnswered answer)
    {
        (InstanceSection group, ModelSection model) = _instances[instance];
        string name = plan.Instances[instance].Name;
        int max = Math.Min(model.Context, group.CacheTokens ?? int.MaxValue);
        if (request.Prompt + request.Output > max && request.Arrival >= _changed)
        {
            Find(Context, request, Invariant($"has {request.Prompt + request.Output} tokens, but {name} holds {max}"));
        }

        if (!_ready.Contains(instance))
        {
            Find(AuditFinding.Tasks, request, $"is answered by {name}, which has no model loaded");
        }

        Bill(model.Price, request.Prompt, answer.Cached, request.Output);
        if (answer.IsAccepted && _open.ContainsKey(request.Number))
        {
            _answers[(request.Number, instance)] = answer;
        }
    }

    private void Bill(PriceSection price, int input, int cached, int output) => _dollars +=
        1e-6 * (((input - cached) * price.Input) + (cached * (price.Cached ?? price.Input)) + (output * price.Output));

    private void Complete(Request request, int instance)
    {
        _done++;
        if (!_open.Remove(request.Number, out (SimTime Arrival, SimTime Deadline) open))
        {
            Find(AuditFinding.Tasks, request, "counts as done, but was not waiting for an answer");
        }
        else if (!_answers.Remove((request.Number, instance), out RequestAnswered? answer))
        {
            Find(AuditFinding.Tasks, request, "counts as done without an accepted answer");
        }
        else
        {
            Time(request, open.Arrival, open.Deadline, answer);
        }
    }

    private void Time(Request request, SimTime arrival, SimTime deadline, RequestAnswered answer)
    {
        StreamSection stream = written.Requests[request.Stream];
        _late += answer.FirstToken - arrival > stream.FirstToken
            || answer.End - answer.FirstToken > stream.PerToken * Math.Max(1, request.Output - 1) ? 1 : 0;
        if (answer.FirstToken < arrival || answer.End < answer.FirstToken)
        {
            Find(Levels, request, "has its first token before its arrival or after its last token");
        }
        else if (answer.End > deadline)
        {
            Find(Levels, request, $"counts as done {(answer.End - deadline).InWords()} after its deadline");
        }
    }
}
