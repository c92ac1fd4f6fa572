using System.Globalization;
using System.Runtime.CompilerServices;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Hosting.Stories;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Explain;

/// <summary>
/// An interpolated string that keeps its instants and reasons as values until it is written: the terminal and route
/// sheets show clock times, the page plain words. A string does not convert to it, since that would have lost them.
/// </summary>
[InterpolatedStringHandler]
internal sealed record Sentence(int LiteralLength, int FormattedCount)
{
    private readonly List<object?> _parts = new(LiteralLength == 0 ? FormattedCount : (2 * FormattedCount) + 1);

    public void AppendLiteral(string text) => _parts.Add(text);

    public void AppendFormatted(object? value) => _parts.Add(value);

    public void AppendFormatted(double value, string format) =>
        _parts.Add(value.ToString(format, CultureInfo.InvariantCulture));

    /// <summary>Unless they are written otherwise, instants are seconds of the run, such as <c>12.5s</c>.</summary>
    public string ToText(Func<SimTime, string>? timeOf = null, bool isPlain = false) => string.Concat(_parts.Select(
        part => part switch
        {
            Sentence clause => clause.ToText(timeOf, isPlain),
            SimTime time when timeOf is not null && SimTimeFormatter.HasLabel(time) => timeOf(time),
            Reason reason => Write(reason.Clause(holder: null), timeOf),
            Quote quote => Write(quote.Words, timeOf),
            Term term => isPlain ? term.Plain : term.Technical,
            _ => Convert.ToString(part, CultureInfo.InvariantCulture),
        }));

    /// <summary>For the page: in plain words, and with instants that it can link.</summary>
    public string ToPageText() => ToText(PageInstant.TextOf, isPlain: true);

    /// <summary>For the terminal: in plain words, and with rounded times.</summary>
    public string ToRoundedText(SimTimeFormatter clock) => string.Concat(_parts.Select(
        part => part switch
        {
            Sentence clause => clause.ToRoundedText(clock),
            Term term => term.Plain,
            _ => Wording.TextOf((part as Quote)?.Words ?? $"{part}", value => Round(value, clock)),
        }));

    /// <summary>The values of a type, such as the instants, also those in its clauses.</summary>
    public IEnumerable<T> Values<T>() => _parts.SelectMany(part => part switch
    {
        Sentence clause => clause.Values<T>(),
        T value => [value],
        _ => [],
    });

    public override string ToString() => ToText();

    public bool Equals(Sentence? other) => other is not null && _parts.SequenceEqual(other._parts);

    public bool EqualsButForInstants(Sentence other) =>
        _parts.Count == other._parts.Count && _parts.Zip(other._parts).All(pair => pair switch
        {
            (SimTime, SimTime) => true,
            (Sentence mine, Sentence theirs) => mine.EqualsButForInstants(theirs),
            _ => Equals(pair.First, pair.Second),
        });

    public override int GetHashCode() => _parts.Count;

    private static string Write(FormattableString words, Func<SimTime, string>? timeOf) => Wording.TextOf(
        words, value => value is SimTime time && SimTimeFormatter.HasLabel(time) ? timeOf?.Invoke(time) : null);

    private static string? Round(object value, SimTimeFormatter clock) => value switch
    {
        SimTime time when SimTimeFormatter.HasLabel(time) => clock.LabelOf(time),
        SimDuration span => Readable.RoundedTime(span.Seconds),
        _ => null,
    };
}

/// <summary>A part of a sentence that a reason or an event has worded. Quotes that read alike are equal.</summary>
internal sealed record Quote(FormattableString Words)
{
    /// <summary>Words in which agents have their names.</summary>
    public static Quote Of(RunMetadata facts, FormattableString words) => new(FormattableStringFactory.Create(
        words.Format, [.. words.GetArguments().Select(part => part is AgentId agent ? facts.NameOf(agent) : part)]));

    public bool Equals(Quote? other) => ToString() == other?.ToString();

    public override int GetHashCode() => ToString().GetHashCode(StringComparison.Ordinal);

    public override string ToString() => Wording.TextOf(Words);
}

/// <summary>Words of the protocol, which route sheets export, and those that the page has instead.</summary>
internal sealed record Term(string Technical, string Plain)
{
    public static readonly Term Announced = new("announced", "offered");
    public static readonly Term Award = new("award", "assignment");
    public static readonly Term Awarded = new("awarded", "assigned");
    public static readonly Term Heartbeats = new("heartbeats", "messages");
    public static readonly Term ItsHolder = new("its holder ", "");
    public static readonly Term TakenForLost = new("was taken for lost", "seemed to have failed");
}
