using System.Collections;
using System.Globalization;
using System.Text.RegularExpressions;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Hosting.Stories;

/// <summary>A piece of a sentence: its text, and the value that the text represents (null for fixed words).</summary>
internal readonly record struct SentencePart(string Text, object? Value = null);

/// <summary>Formats the values in a sentence for display, with names, units and the scenario's clock.</summary>
internal sealed partial class SentenceValueFormatter(
    Simulation simulation, Func<AgentId, string> agentName, Func<TaskId, string?> taskName)
{
    private readonly SimTimeFormatter _clock = SimTimeFormatter.Of(simulation);
    private readonly Dictionary<TaskId, string> _announced = [];

    public SentenceValueFormatter(RunMetadata facts)
        : this(facts.Simulation, facts.NameOf, facts.AnnouncedName)
    {
    }

    public Simulation Simulation => simulation;

    /// <summary>Whether times are written as seconds such as <c>12.5s</c>, which the web viewer formats and links
    /// itself.</summary>
    public bool KeepsSeconds { get; init; }

    /// <summary>Whether instants are those of <see cref="PageInstant"/>.</summary>
    public bool MarksInstants { get; init; }

    /// <summary>Records the name of a task, since not every scenario lists its tasks in advance.</summary>
    public void Learn(TaskId task, string name) => _announced[task] = name;

    public string NameOf(AgentId agent) => agentName(agent);

    public string NameOf(TaskId task) =>
        _announced.GetValueOrDefault(task) ?? taskName(task) ?? simulation.Facts?.NameOf(task) ?? task.ToString();

    public string TextOf(SimTime time) => this switch
    {
        _ when time == SimTime.Never => time.ToString(),
        { MarksInstants: true } => PageInstant.TextOf(time),
        { KeepsSeconds: true } => time.ToString(),
        _ => _clock.LabelOf(time),
    };

    /// <summary>The parts of a sentence, whose arguments may be clauses with arguments of their own.</summary>
    /// <param name="sentence">The sentence.</param>
    /// <param name="why">Formats a reason; null if reasons refer to the sentence's subject.</param>
    public List<SentencePart> PartsOf(FormattableString sentence, Func<Reason, FormattableString>? why = null)
    {
        List<SentencePart> parts = [];
        foreach (Match token in Token().Matches(sentence.Format))
        {
            if (!token.Groups[1].Success)
            {
                parts.Add(new SentencePart(token.Value is "{{" or "}}" ? token.Value[..1] : token.Value));
                continue;
            }

            object? value = sentence.GetArgument(int.Parse(token.Groups[1].ValueSpan, CultureInfo.InvariantCulture));
            parts.AddRange(value switch
            {
                FormattableString clause => PartsOf(clause, why),
                Reason reason when why is not null => [new SentencePart(TextOf(why(reason)), reason)],
                TaskSpec task => [new SentencePart(task.Name, task.Id)],
                SentencePart written => [written],
                IFormattable number when token.Groups[2].Success =>
                    [new SentencePart(number.ToString(token.Groups[2].Value, CultureInfo.InvariantCulture), number)],
                _ => [new SentencePart(Word(value), value)],
            });
        }

        return parts;
    }

    private string Word(object? value) => value switch
    {
        null => "none",
        string text => text,
        Reason reason => TextOf(reason.Clause("it")),
        AgentId agent => NameOf(agent),
        TaskId task => NameOf(task),
        TaskSpec task => task.Name,
        Payload payload => payload.Shortened(),
        SquadSpec squad => squad.Name,
        SimTime time => TextOf(time),
        SimDuration span when !KeepsSeconds => Readable.RoundedTime(span.Seconds),
        IMessage message => Readable.Words(FormerRecord.NameOf(message)),
        Enum member => Readable.Words(member.ToString()),
        int or long => Readable.Count(Convert.ToInt64(value, CultureInfo.InvariantCulture)),
        float or double => Readable.Digits(Convert.ToDouble(value, CultureInfo.InvariantCulture)),
        IEnumerable items => Readable.List([.. items.Cast<object?>().Select(Word)]),
        _ => Convert.ToString(value, CultureInfo.InvariantCulture) ?? "",
    };

    private string TextOf(FormattableString reason) =>
        Wording.TextOf(reason, value => value is SimTime or SimDuration ? Word(value) : null);

    /// <summary>In a composite format: an escaped brace, an argument with its index and format, or fixed words.
    /// </summary>
    [GeneratedRegex(@"\{\{|\}\}|\{([0-9]+)(?::([^}]*))?[^}]*\}|[^{}]+")]
    private static partial Regex Token();
}
