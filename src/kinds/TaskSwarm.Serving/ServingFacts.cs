using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Agents;
using TaskSwarm.Serving.Requests;
using TaskSwarm.Serving.Sessions;

namespace TaskSwarm.Serving;

/// <summary>The requests by name, for explanations.</summary>
internal sealed class ServingFacts(ServingPlan plan, SimTime end) : IScenarioFacts, IServiceLevels, IMissLog, IJobs
{
    public ServingPlan Plan => plan;

    public IReadOnlyList<AgentId> Workers => plan.Members;

    public IEnumerable<(int Job, string Name)> Jobs =>
        plan.Graphs.Where(graph => graph.Value.Name is not null).Select(graph => (graph.Key, graph.Value.Name!));

    public TaskId? Find(string taskName) =>
        plan.Requests.FirstOrDefault(r => plan.NameOf(r) == taskName) is { } request
            ? new TaskId(request.Number)
            : null;

    public string? NameOf(TaskId task) =>
        (uint)task.Number < (uint)plan.Requests.Count ? plan.NameOf(plan.Requests[task.Number]) : null;

    public UnmetConstraint? WhyUnable(AgentId agent, TaskId task) => null;

    public int? JobOf(TaskId task) =>
        plan.Requests.ElementAtOrDefault(task.Number) is { Role: not null } call ? call.Session : null;

    public JobGraph GraphOf(int job) => plan.GraphOf(job).Describe(plan.Requests[job]);

    public JobFact? FactIn(in EventRecord record) => record.Event switch
    {
        SessionDone e => new JobFact.Done(e.Session, record.Time, e.IsRight),
        SessionFailed e => new JobFact.Failed(e.Session, record.Time, e.Reason),
        ToolQueued e => new JobFact.Tool(e.Session, e.Step, record.Time, SimTime.Never, SimTime.Never),
        ToolBegun e => new JobFact.Tool(e.Session, e.Step, e.Asked, record.Time, SimTime.Never),
        ToolUsed e => new JobFact.Tool(e.Session, e.Step, e.Asked, e.Began, record.Time),
        _ => null,
    };

    public IMissLog NewMissLog() => this;

    public IEnumerable<TaskSpec> Unannounced(Predicate<TaskId> isAnnounced) => plan.ArrivingBefore(end)
        .Where(request => !isAnnounced(new TaskId(request.Number)))
        .Select(request => new TaskSpec(new TaskId(request.Number), plan.NameOf(request))
        {
            Release = request.Arrival,
            Due = request.Arrival + plan.StreamOf(request).LevelFor(request.Output),
        });

    /// <summary>A request is due after the sum of its two limits, but has to keep each of them.</summary>
    public MissedLevel? MissedBy(DomainEvent told, SimTime release)
    {
        if (told is not RequestAnswered { IsAccepted: true } answer
            || plan.Requests.ElementAtOrDefault(answer.Task.Number) is not { } request)
        {
            return null;
        }

        StreamSection level = plan.StreamOf(request);
        int further = Math.Max(1, request.Output - 1);
        SimDuration wait = answer.FirstToken - release;
        SimDuration rest = answer.End - answer.FirstToken;
        long waited = Math.Max(0, (wait - level.FirstToken).Micros);
        long slowed = Math.Max(0, (rest - (level.PerToken * further)).Micros);
        if (waited + slowed == 0)
        {
            return null;
        }

        var each = new SimDuration((rest.Micros + further - 1) / further);
        string first = $"its first token came after {wait.InWords()} (limit {level.FirstToken.InWords()})";
        string others = $"it took {each.InWords()} per token (limit {level.PerToken.InWords()})";
        string what = (waited, slowed) switch
        {
            (_, 0) => first,
            (0, _) => others,
            _ => $"{others}, and {first}",
        };
        return new MissedLevel(new SimDuration(waited + slowed), what, waited > 0 ? answer.FirstToken : null);
    }
}
