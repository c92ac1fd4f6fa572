using System.Collections.Concurrent;
using System.Reflection;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Hosting.Stories;

/// <summary>Turns any event into a sentence, with the wording that the event's assembly declares
/// (<see cref="EventWordingAttribute"/>).</summary>
internal sealed class EventSentenceBuilder(SentenceValueFormatter writer)
{
    private static readonly ConcurrentDictionary<Type, EventWordingAttribute?> Wordings = new();

    /// <summary>The last detected failure. It is remembered because the events that then withdraw the failed agent's
    /// tasks do not name that agent.</summary>
    private (SimTime At, AgentId By, AgentId Failed) _detected = (SimTime.Never, AgentId.None, AgentId.None);

    /// <summary>Creates sentences for the web viewer, with times in seconds such as <c>12.5s</c>.</summary>
    public EventSentenceBuilder(RunMetadata facts)
        : this(PageWriterOf(facts))
    {
    }

    /// <summary>The failure detections that were false alarms; null if that is unknown.</summary>
    public IReadOnlySet<(SimTime At, AgentId Suspect)>? FalseAlarms { get; init; }

    private string BidUnit => field ??= writer.Simulation.Vocabulary.BidUnit(writer.Simulation);

    /// <summary>The sentence, without a full stop, for the next event in an excerpt of a run. For a whole run, use
    /// <see cref="RunNarrator"/>, which has more context.</summary>
    public string Of(in EventRecord record)
    {
        EventWordingContext known = CircumstancesOf(record);
        if (record.Event is FailureDetected detected)
        {
            _detected = (record.Time, record.Agent, detected.Failed);
            known = known with { IsFalseAlarm = FalseAlarms?.Contains((record.Time, detected.Failed)) == true };
        }
        else if (ReasonOf(record.Event)?.Code is ReasonCode.HolderUnheard or ReasonCode.HolderRestarted
            && (_detected.At, _detected.By) == (record.Time, record.Agent))
        {
            known = known with { Holder = _detected.Failed };
        }

        return NarratedEvent.TextOf(PartsOf(record, known));
    }

    /// <summary>The predicate of the sentence for a leader election event, without the agent's name; null for other
    /// events.</summary>
    public static string? OfElection(DomainEvent domainEvent, RunMetadata facts) =>
        domainEvent is LeaderElected or InterimBegan or TermRaised
            ? NarratedEvent.TextOf(PageWriterOf(facts).PartsOf(WordingOf(domainEvent)!.Tell(domainEvent)!))
            : null;

    public static EventImportance ImportanceOf(DomainEvent domainEvent, in EventWordingContext known) =>
        KernelWordingAttribute.ImportanceOf(domainEvent, known) ?? WordingOf(domainEvent)?.ImportanceOf(domainEvent)
            ?? EventWordingAttribute.DefaultImportanceOf(domainEvent);

    /// <summary>The context of an event as far as it follows from the scenario alone. Also records the name of a newly
    /// announced task.</summary>
    public EventWordingContext CircumstancesOf(in EventRecord record)
    {
        if (record.Event is TaskAnnounced announced)
        {
            writer.Learn(announced.Task, announced.TaskName);
        }

        return record.Event switch
        {
            TaskAwarded e => new() { IsOwnTask = e.Winner == record.Agent && IsOwn(e.Task, e.Winner) },
            TaskStarted e => new() { IsOwnTask = IsOwn(e.Task, record.Agent) },
            TaskCompleted e => new() { IsOwnTask = IsOwn(e.Task, e.By) },
            TaskReannounced e => new() { IsDueToHolder = e.Reason.IsOfHolder },
            AgentCrashed { Directive: SupervisionDirective.Escalate } => new() { Squad = SquadOf(record.Agent) },
            _ => default,
        };
    }

    public List<SentencePart> PartsOf(in EventRecord record, in EventWordingContext known)
    {
        if (KernelWordingAttribute.SentenceOf(record, known with { BidUnit = BidUnit }) is not { } sentence)
        {
            return writer.PartsOf($"{record.Agent} {PredicateOf(record.Agent, record.Event)}");
        }

        string? holder = known.Holder is AgentId agent ? writer.NameOf(agent) : null;
        return writer.PartsOf(sentence, reason => reason.Phrase(holder));
    }

    private static SentenceValueFormatter PageWriterOf(RunMetadata facts) => new(facts) { KeepsSeconds = true };

    private static EventWordingAttribute? WordingOf(DomainEvent e) =>
        Wordings.GetOrAdd(e.GetType(), static type => type.Assembly.GetCustomAttribute<EventWordingAttribute>());

    private static Reason? ReasonOf(DomainEvent e) =>
        (e as TaskReannounced)?.Reason ?? (e as TaskFailed)?.Reason ?? (e as TaskCancelled)?.Reason;

    private bool IsOwn(TaskId task, AgentId agent) => writer.NameOf(task) == writer.NameOf(agent);

    private SquadSpec? SquadOf(AgentId agent)
    {
        string? name = writer.Simulation.Agents.ElementAtOrDefault(agent.Index)?.Squad;
        return writer.Simulation.Squads.FirstOrDefault(squad => squad.Name == name);
    }

    private FormattableString PredicateOf(AgentId agent, DomainEvent e)
    {
        if (WordingOf(e)?.Tell(e) is FormattableString declared)
        {
            return declared;
        }

        if ((e as IExplainedEvent)?.Explain() is EventExplanation told)
        {
            return About(agent, told.Words, told.Task);
        }

        return (e as INotableEvent)?.Note switch
        {
            { Other: AgentId other } note => $"{About(agent, note.Words, note.Task)} ({other})",
            { } note => About(agent, note.Words, note.Task),
            null => Report(e),
        };
    }

    /// <summary>Adds the task's name to an explanation or note that does not name it.</summary>
    private FormattableString About(AgentId agent, FormattableString words, TaskId? about) =>
        about is not TaskId task || IsOwn(task, agent) || Names(words, task) ? words : $"{words} ({task})";

    private static bool Names(FormattableString words, TaskId task) =>
        words.GetArguments().Any(value => value is FormattableString clause ? Names(clause, task) : task.Equals(value));

    /// <summary>The generic wording for an event without a declared one, from its name and fields:
    /// <c>reports “door opened”: floor 3</c>.</summary>
    private static FormattableString Report(DomainEvent e)
    {
        FormattableString text = $"reports “{new SentencePart(Readable.Words(FormerRecord.NameOf(e)))}”";
        var separator = new SentencePart(": ");
        foreach (RecordProperty property in RecordProperty.Of(e))
        {
            if (property.Value(e) is object value)
            {
                text = $"{text}{separator}{Field(property.Words, value)}";
                separator = new SentencePart(", ");
            }
        }

        return text;
    }

    private static FormattableString Field(string words, object value)
    {
        bool isQuestion = value is bool && words.StartsWith("is ", StringComparison.Ordinal);
        var name = new SentencePart(isQuestion ? words[3..] : words);
        return value switch
        {
            true => $"{name}",
            false => $"not {name}",
            string text => $"{name} {new SentencePart(text, text)}",
            SimTime when words.Split(' ')[^1] is not ("at" or "until" or "since" or "from") => $"{name} at {value}",
            _ => (FormattableString)$"{name} {value}",
        };
    }
}
