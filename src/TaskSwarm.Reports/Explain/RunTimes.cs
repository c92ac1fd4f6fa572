using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;

namespace TaskSwarm.Reports.Explain;

/// <summary>How the agents of a run spent their time, and when tasks were done. The account reads each event
/// first.</summary>
internal sealed class RunTimes(RunMetadata facts, RunAccount account)
{
    private readonly Dictionary<AgentId, List<TimeSpent>> _times = [];
    private readonly HashSet<(AgentId, TaskId)> _instant = [];

    /// <summary>From when on the events of an agent say when it works.</summary>
    private readonly Dictionary<AgentId, SimTime> _stated = [];

    public RunAccount Account => account;

    public Outages Outages => account.Outages;

    /// <summary>Whether agents work only at stops, and so not for all the time that a task is under way.</summary>
    public bool HasStops => facts.Simulation.Facts is IRoutingFacts;

    /// <summary>Work on tasks from their start to their end, where the events of the agent do not say when it
    /// works.</summary>
    private ILookup<AgentId, TimeSpent> Work => field ??= Begun
        .SelectMany(own => own, (own, time) => (Agent: own.Key, Time: time))
        .Where(w => !HasStops && w.Time.Until < _stated.GetValueOrDefault(w.Agent, SimTime.Never))
        .ToLookup(w => w.Agent, w => w.Time);

    /// <summary>The tasks of each agent from their start to their end.</summary>
    private ILookup<AgentId, TimeSpent> Begun => field ??= account.Lives.Values
        .SelectMany(task => task.Work(Outages).Select(w => (w.Agent, w.From, w.Until, task.Id)))
        .ToLookup(w => w.Agent, w => new TimeSpent(TimeUse.Work, w.From, w.Until, w.Id));

    /// <summary>Tasks by name. Under that of a split task are its parts: NAME/1, NAME/2 ...</summary>
    private ILookup<string, TaskLife> Named => field ??= account.Lives.Values.Where(t => t.Name is not null)
        .SelectMany(t => new[] { t.Name!, t.Name![..Math.Max(0, t.Name!.LastIndexOf('/'))] }, (t, name) => (name, t))
        .ToLookup(d => d.name, d => d.t);

    /// <summary>Reads the next event; the other members need all events.</summary>
    public void OnEvent(in EventRecord record)
    {
        TimeSpent[] told = [.. facts.Simulation.Facts?.TimesOf(record) ?? []];
        foreach (TimeSpent time in told)
        {
            Add(record, record.Agent, time);
        }

        if (told.Length == 0 && record.Event is IExplainedEvent explained && explained.Work() is WorkInterval work)
        {
            TimeUse use = work.Type == ActivityType.Driving ? TimeUse.Travel : TimeUse.Work;
            foreach (AgentId agent in work.Agents ?? [record.Agent])
            {
                Add(record, agent, new TimeSpent(use, work.From, work.Until ?? record.Time, work.Task));
            }
        }
    }

    /// <summary>What an agent did between two instants, besides waiting.</summary>
    public IEnumerable<TimeSpent> TimesOf(AgentId agent, SimTime from, SimTime until) =>
        _times.GetValueOrDefault(agent, []).Concat(Work[agent]).Where(t => t.From < until && t.Until > from)
            .SelectMany(WithoutPauses)
            .Concat(Outages.Find(agent).Select(o => new TimeSpent(TimeUse.Repair, o.From, o.Until)))
            .Concat(facts.Simulation.Facts?.Absences(agent, from, until) ?? [])
            .Where(t => t.From < until && t.Until > from);

    public IEnumerable<TimeSpent> WithoutPauses(TimeSpent time) => facts.Simulation.Facts is IUnreportedShiftPauses work
        ? work.WithoutPauses(time with { Until = SimTime.Min(time.Until, facts.SimulatedTime) })
        : [time];

    /// <summary>How long an agent worked, was on its way or was down; times that overlap count once.</summary>
    public SimDuration BusyOrDown(AgentId agent) => BusyOrDown(agent, []);

    /// <summary>When a vehicle's shift begins, before which a breakdown costs no time; zero for other agents.</summary>
    public SimTime ShiftStartOf(AgentId agent) =>
        new((facts.Simulation.Facts as IRoutingFacts)?.VehicleOf(agent)?.Shift.Ready ?? 0);

    /// <summary>How long an agent was out of its shifts, and neither busy nor down.</summary>
    public SimDuration OffDuty(AgentId agent)
    {
        TimeSpent[] closed =
            [.. TimesOf(agent, SimTime.Zero, facts.SimulatedTime).Where(t => t.Use == TimeUse.Shift)];

        // A vehicle's absences leave out the planning, which also lies before its shift.
        var beforeShift = new TimeSpent(TimeUse.Shift, SimTime.Zero, ShiftStartOf(agent));
        return BusyOrDown(agent, [.. closed, beforeShift]) - BusyOrDown(agent);
    }

    private SimDuration BusyOrDown(AgentId agent, TimeSpent[] besides)
    {
        long micros = 0;
        SimTime until = SimTime.Zero;
        TimeSpent[] busy =
        [
            .. TimesOf(agent, SimTime.Zero, facts.SimulatedTime)
                .Where(t => t.Use is TimeUse.Work or TimeUse.Travel or TimeUse.Traffic),
        ];
        foreach (TimeSpent time in busy.Concat(BrokenOff(agent, busy)).Concat(besides.Where(t => t.Until > t.From))
            .Concat(Outages.Find(agent).Select(o => new TimeSpent(TimeUse.Repair, o.From, o.Until)))
            .OrderBy(t => t.From))
        {
            var end = SimTime.Min(time.Until, facts.SimulatedTime);
            micros += Math.Max(0, (end - SimTime.Max(time.From, until)).Micros);
            until = SimTime.Max(until, end);
        }

        return new SimDuration(micros);
    }

    /// <summary>When a task was done, or the last of its parts; null if it was not.</summary>
    public SimTime? DoneAt(TaskId task)
    {
        TaskLife[] parts = LifeOf(task) is { End: TaskCompleted } whole ? [whole] : [.. Named[NameOf(task)]];
        return parts.All(part => part.End is TaskCompleted) ? parts.Max(part => (SimTime?)part.EndedAt) : null;
    }

    /// <summary>The tasks that an agent had under way between two instants, the earliest first.</summary>
    public IEnumerable<TaskId> UnderWay(AgentId agent, SimTime from, SimTime until) => Begun[agent]
        .Where(t => t.From < until && t.Until > from).OrderBy(t => t.From).Select(t => t.Task!.Value).Distinct();

    public TaskLife? LifeOf(TaskId task) => account.Find(task);

    public SimTime DueOf(TaskId task) => account.Find(task)?.Due ?? SimTime.Never;

    public string NameOf(TaskId task) => account.Find(task)?.Name ?? facts.NameOf(task);

    public Mention Mention(params IEnumerable<TaskId> tasks) =>
        new(IsOfAgents: false, [.. tasks.Distinct().Select(NameOf)]);

    /// <summary>Whether an agent has reported work that took no time, such as a stop without service.</summary>
    public bool TookNoTime(AgentId agent, TaskId task) => _instant.Contains((agent, task));

    /// <summary>Work that an agent began and did not finish. Most kinds report only work that succeeds.</summary>
    private IEnumerable<TimeSpent> BrokenOff(AgentId agent, TimeSpent[] reported) => Begun[agent]
        .Where(begun => account.Find(begun.Task!.Value)!.Awards.Exists(a => a.Winner == agent && a.HasFailed))
        .Where(begun => !reported.Any(time => time.From < begun.Until && time.Until > begun.From))
        .SelectMany(WithoutPauses);

    private void Add(in EventRecord record, AgentId agent, in TimeSpent time)
    {
        if (time.Use is TimeUse.Work or TimeUse.Travel)
        {
            // A drive that a crash has cut short is reported after the repair.
            _stated.TryAdd(agent, time.Use == TimeUse.Travel ? SimTime.Min(record.Time, time.Until) : record.Time);
        }

        if (time.Until > time.From)
        {
            _times.GetOrAdd(agent, static _ => []).Add(time);
        }
        else if (time is { Use: TimeUse.Work, Task: TaskId task })
        {
            _instant.Add((agent, task));
        }
    }
}
