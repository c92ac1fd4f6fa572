using System.Text.Json;
using System.Text.RegularExpressions;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Monitors;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm;

/// <summary>The result of a run of a <see cref="Swarm"/>.</summary>
public sealed class SwarmResult
{
    private const int MaxListed = 10;
    private const int MaxNamed = 3;

    private readonly Agent[] _agents;
    private readonly Lazy<Dictionary<Agent, AgentId>> _numbers;
    private ILookup<string, TaskRecord>? _tasksByName;

    internal SwarmResult(RunResult run, Agent[] agents)
    {
        Run = run;
        _agents = agents;
        _numbers = new(() => agents.Index().DistinctBy(static a => a.Item, ReferenceEqualityComparer.Instance)
            .ToDictionary<(int Index, Agent Item), Agent, AgentId>(
                static a => a.Item, static a => new AgentId(a.Index), ReferenceEqualityComparer.Instance));
    }

    /// <summary>The kernel's complete result.</summary>
    public RunResult Run { get; }

    /// <summary>A hash of the run, as 32 hexadecimal digits. Two runs have the same digest exactly if they are
    /// identical.</summary>
    public string Digest => Run.Digest;

    /// <summary>Simulated time reached.</summary>
    public SimTime SimulatedTime => Run.SimulatedTime;

    /// <summary>Number of messages, timers and starts that agents have handled.</summary>
    public long EventCount => Run.Events;

    /// <summary>Number of messages sent.</summary>
    public long MessageCount => Run.Messages;

    /// <summary>The announced tasks by number, with their holders, times and final states.</summary>
    public IEnumerable<TaskRecord> Tasks => Run.Ledger.Tasks;

    /// <summary>Metrics by name, such as <c>tasks.response.seconds.p95</c> or <c>network.lost</c>.</summary>
    public IReadOnlyDictionary<string, double> Metrics => Run.Metrics.Values;

    /// <summary>All events emitted by agents and by the kernel, ordered by time and agent.</summary>
    public IReadOnlyList<EventRecord> Log => Run.Reader<EventCollector>()!.Records;

    /// <summary>The events of one type, in order of time and agent.</summary>
    public IEnumerable<T> Events<T>()
        where T : DomainEvent
        => Log.Select(static r => r.Event).OfType<T>();

    /// <summary>The events of one type with their times and the agents that emitted them, in that order.</summary>
    public IEnumerable<(SimTime Time, AgentId Agent, T Event)> LogOf<T>()
        where T : DomainEvent
        => Log.Where(static r => r.Event is T).Select(static r => (r.Time, r.Agent, (T)r.Event));

    /// <summary>The agents of a class in their final state, in the order of their numbers, including spawned and
    /// stopped agents.</summary>
    public IReadOnlyList<T> Agents<T>()
        where T : Agent
        => [.. _agents.OfType<T>()];

    /// <summary>One agent in its final state.</summary>
    /// <exception cref="ArgumentException">The run has no such agent, or it is of another class.</exception>
    public T AgentOf<T>(AgentId agent)
        where T : Agent
        => _agents.ElementAtOrDefault(agent.Index) switch
        {
            T found => found,
            Agent other => throw new ArgumentException(
                $"{NameOf(agent)} is a {other.GetType().Name}, not a {typeof(T).Name}.", nameof(agent)),
            null => throw new ArgumentException($"The run has no agent {agent}.", nameof(agent)),
        };

    /// <summary>The id of an agent from <see cref="Agents"/>, for use with <see cref="NameOf"/>.</summary>
    /// <exception cref="ArgumentException">It is not an agent of this result.</exception>
    public AgentId IdOf(Agent agent) => _numbers.Value.TryGetValue(agent, out AgentId id)
        ? id
        : throw new ArgumentException($"This {agent.GetType().Name} is not an agent of this result.", nameof(agent));

    /// <summary>The result of the task with this name. A subtask has a name such as <c>job/2</c>.</summary>
    /// <exception cref="ArgumentException">No task has this name.</exception>
    /// <exception cref="InvalidOperationException">The task is not done, or has no result of this type.</exception>
    public T ResultOf<T>(string task)
    {
        _tasksByName ??= Tasks.ToLookup(static record => record.Name, StringComparer.Ordinal);
        TaskRecord found = _tasksByName[task].MaxBy(static record => (record.Result is not null, record.AnnouncedAt))
            ?? throw new ArgumentException(
                $"There is no task {task}; the first are: "
                + $"{string.Join(", ", Tasks.Take(MaxNamed).Select(static t => t.Name).DefaultIfEmpty("none"))}.");
        if (found.State != TaskState.Done)
        {
            throw new TaskNotDoneException(found);
        }

        Payload result = found.Result
            ?? throw new InvalidOperationException($"{task} is done without a result: give one to Work or Complete.");
        try
        {
            return result.As<T>();
        }
        catch (JsonException error)
        {
            throw new InvalidOperationException(
                $"The result of {task} is no {CSharpTypeNames.Of(typeof(T))}: {result}", error);
        }
    }

    /// <summary>The values of a <see cref="Swarm.Sample"/>, in order of time.</summary>
    /// <exception cref="ArgumentException">There is no sample of this name.</exception>
    public IReadOnlyList<(SimTime Time, double Value)> Samples(string name) =>
        AllSamples.FirstOrDefault(s => s.Spec.Name == name)?.Points ?? throw new ArgumentException(
            $"There is no sample {name}; swarm.Sample was given: "
            + $"{string.Join(", ", AllSamples.Select(static s => s.Spec.Name).DefaultIfEmpty("none"))}.");

    /// <summary>The samples as a table (RFC 4180): a row for each instant, with the column <c>seconds</c> and one for
    /// each sample, empty where it has no value.</summary>
    public string ToCsv() => ResultCsvFormatter.OfSamples(this, [.. AllSamples]);

    /// <summary>The events of one type as a table (RFC 4180), with the columns <c>seconds</c>, <c>agent</c> and one for
    /// each property. Agents appear by name, times and durations in seconds.</summary>
    public string ToCsv<T>()
        where T : DomainEvent
        => ResultCsvFormatter.OfEvents<T>(this);

    private IEnumerable<SampleSeries> AllSamples => LacksSamples
        ? throw new InvalidOperationException("A run on several nodes takes no samples; measure the agents or events.")
        : Run.Readers.OfType<SampleSeries>();

    internal bool LacksSamples { get; init; }

    /// <summary>An agent's name.</summary>
    public string NameOf(AgentId agent) => Run.AgentNames[agent.Index];

    /// <summary>A summary of the run in a few lines; of the events, it lists only those of the user's own
    /// types.</summary>
    public string Summary
    {
        get
        {
            var lines = new List<string>();
            void Add(string name, FormattableString value) =>
                lines.Add(name.PadRight(10) + FormattableString.Invariant(value));
            if (AgentError.FirstSurvivedBy(Run) is { } error)
            {
                Add("error", $"{error.Message} (first error, in {NameOf(error.Agent)} at {error.Time})");
            }

            foreach (AuditFinding finding in Run.Audit?.Findings.Take(MaxListed) ?? [])
            {
                Add("audit", $"{finding.Subject} {finding.Text}");
            }

            Add("time", $"{SimulatedTime} simulated: {Run.EndReason}");
            Add("agents", $"{Run.Agents:N0}");
            Add("work", $"{EventCount:N0} events, {MessageCount:N0} messages");
            if (Run.Ledger.Count > 0)
            {
                double response = Metrics.GetValueOrDefault(CommonMetrics.TasksResponseSeconds.Mean);
                string each =
                    Run.Ledger.Done > 0 ? FormattableString.Invariant($", {response:0.#}s each on average") : "";
                Add("tasks", $"{Run.Ledger.Done:N0} of {Run.Ledger.Count:N0} done{each}");
            }

            if (Run.Ledger.CountOf(TaskState.Cancelled) is > 0 and int cancelled)
            {
                Add("cancelled", $"{cancelled:N0}");
            }

            foreach ((UndoneReason why, IReadOnlyList<TaskRecord> undone) in UndoneTasks.Of(Run).Take(MaxListed))
            {
                string names = Listing.Some(undone.Select(static t => t.Name), MaxNamed);
                Add("not done", $"{undone.Count:N0} {why.Text} ({names})");
            }

            foreach (string advice in Run.Readers.OfType<AllocationWaits>().SelectMany(static waits => waits.Advice))
            {
                Add("waiting", $"{advice}");
            }

            if (Metrics[CommonMetrics.FailuresTotal] > 0)
            {
                Add("crashes", $"{Metrics[CommonMetrics.FailuresTotal]:N0}");
            }

            foreach (IGrouping<string, EventRecord> events in Log
                .Where(static r => r.Event.GetType().Assembly != typeof(DomainEvent).Assembly)
                .GroupBy(static r => r.Event.Name).OrderBy(static g => g.Key, StringComparer.Ordinal))
            {
                Add("emitted", $"{events.Count():N0} {events.Key}");
            }

            foreach ((string measure, _) in Run.Simulation.Measures.Where(one => Metrics.ContainsKey(one.Name)))
            {
                Add("measured", $"{measure} {Metrics[measure]:G9}");
            }

            foreach (Violation violation in Run.Violations.Take(MaxListed))
            {
                Add("violation", $"{violation.ToText(Run.AgentNames)}");
            }

            Add("digest", $"{Digest}, seed {Run.Simulation.Seed}");
            return string.Join(Environment.NewLine, lines);
        }
    }
}

/// <summary>A run ended because an agent failed: its code threw an exception, or its failure was escalated above the
/// top squad.</summary>
/// <param name="failure">The agent, the time, and the event being handled.</param>
public sealed partial class SwarmFailedException(RunFailure failure) : Exception(
    $"{failure.Agent} failed at {failure.Time} while it handled {failure.Event}{PlaceOf(failure)}: " +
    $"{failure.Message.TrimEnd('.')}. Seed {failure.Seed} repeats it.")
{
    /// <summary>The agent, the time, and the event being handled.</summary>
    public RunFailure Failure { get; } = failure;

    /// <summary>The message, and where in the agent's code the exception came from.</summary>
    public override string ToString() => $"{GetType()}: {Message}{Environment.NewLine}{Failure.Details}";

    /// <summary>The innermost line of the program's own code, if the stack trace has one.</summary>
    private static string PlaceOf(RunFailure failure) => OwnFrame().Match(failure.Details) is { Success: true } frame
        ? $", in {Path.GetFileName(frame.Groups["file"].Value)} line {frame.Groups["line"].Value}"
        : "";

    [GeneratedRegex(
        @"^ +at (?!System\.|TaskSwarm\.(Kernel|Processes)\.|TaskSwarm\.(ContextShortcuts|Measure|Sample|Swarm)\w*\.)"
        + @".* in (?<file>.+):line (?<line>\d+)",
        RegexOptions.Multiline)]
    private static partial Regex OwnFrame();
}

internal sealed class TaskNotDoneException(TaskRecord task) : InvalidOperationException(
    $"{task.Name} has no result, since it is not done: {task.Reason ?? "the run has ended first"}.");

/// <summary>Keeps every committed event in memory.</summary>
internal sealed class EventCollector : IRunReader
{
    private readonly List<EventRecord> _records = [];

    public IReadOnlyList<EventRecord> Records => _records;

    public void OnEvent(in EventRecord record) => _records.Add(record);
}
