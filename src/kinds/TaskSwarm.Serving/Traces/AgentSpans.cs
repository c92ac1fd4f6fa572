using System.Globalization;
using System.Text.Json;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Serving.Requests;
using static System.FormattableString;

namespace TaskSwarm.Serving.Traces;

/// <summary>
/// Reads spans of OpenTelemetry with its conventions for generative AI, as OTLP JSON or as a flat list. Each trace is a
/// session, whose steps <see cref="SpanTree"/> and <see cref="SpanDependencies"/> infer.
/// </summary>
internal sealed class AgentSpans
{
    private const string ToolOperation = "execute_tool";

    /// <summary>A rule of thumb for English text.</summary>
    private const int CharactersPerToken = 4;

    private static readonly string[] CallOperations = ["chat", "text_completion", "generate_content"];

    /// <summary>These only group other spans, also if those do not name them as their parents.</summary>
    private static readonly string[] AgentOperations = ["invoke_agent", "invoke_workflow"];

    private readonly List<RecordedSpan> _spans = [];

    /// <summary>The index of the first span of each call.</summary>
    private readonly Dictionary<(string Trace, string Response, long Start), int> _responses = [];
    private int _repeated;
    private int _estimated;
    private int _uncounted;
    private int _foreign;

    /// <summary>What was inferred, for the user.</summary>
    public IEnumerable<string> Notes => new (int Count, string Text)[]
    {
        (_spans.Count, "spans have no dependencies or prefixes: each waits for those that had just ended, all but "
            + "calls take their recorded time, and no prompt is cached"),
        (_foreign, Invariant($"spans that are not of GenAI, and take their recorded time as tools: {_foreign}")),
        (_repeated, Invariant($"calls that are logged twice, and count once: {_repeated}")),
        (_estimated, Invariant($"calls whose tokens are estimated from their texts: {_estimated}")),
        (_uncounted, Invariant($"calls without tokens or texts, which only take their recorded time: {_uncounted}")),
    }.Where(note => note.Count > 0).Select(note => note.Text);

    /// <summary>The spans of a document; null for any other item.</summary>
    public static IEnumerable<JsonPart>? In(JsonPart item)
    {
        JsonPart resources = item["resourceSpans"].Or(item["resource_spans"]);
        return resources.IsList || item["spans"].IsList
            ? resources.Items.SelectMany(resource => resource["scopeSpans"].Or(resource["scope_spans"]).Items)
                .Append(item).SelectMany(list => list["spans"].Items)
            : null;
    }

    public static bool IsSpan(JsonPart item) =>
        item["spanId"].Or(item["span_id"]).Exists && !item["input_length"].Exists;

    /// <summary>Looks at a span that may be left out.</summary>
    public static TraceEntry Survey(JsonPart span) => new(TimeOf(span, "start"), IsCall(span), [TraceOf(span)]);

    public void Add(JsonPart item)
    {
        long start = TimeOf(item, "start");
        var span = new RecordedSpan(
            TraceOf(item), item["spanId"].Or(item["span_id"]).Word(),
            item["parentSpanId"].Or(item["parent_span_id"]).Value.ToString(), start,
            Math.Max(start, TimeOf(item, "end")));
        if (IsCall(item))
        {
            AddCall(span with { Name = "chat", Kind = SpanKind.Other }, item);
            return;
        }

        if (!IsAgent(item))
        {
            string? own = item["name"].Text?.Replace($"{ToolOperation} ", "", StringComparison.Ordinal);
            string? operation = Attribute(item, "operation.name").Text;
            span = span with
            {
                Name = Attribute(item, "tool.name").Text ?? own ?? "tool",
                Kind = operation == ToolOperation ? SpanKind.Tool : SpanKind.Other,
                IsForeign = operation is null,
                IsPost = MethodOf(item) == "POST",
            };
        }

        _spans.Add(span);
    }

    /// <summary>The steps of each session, each after those that it waits for.</summary>
    public IEnumerable<List<LinkedStep>> Sessions()
    {
        foreach (IGrouping<string, RecordedSpan> trace in _spans.GroupBy(span => span.Trace))
        {
            List<SpanNode> nodes = SpanTree.Of([.. trace]);
            _foreign += nodes.Count(node => node.IsStep && node.Span.IsForeign);
            yield return SpanDependencies.StepsOf(nodes);
        }
    }

    /// <summary>Microseconds, from nanoseconds since 1970 or from a date.</summary>
    private static long TimeOf(JsonPart span, string end)
    {
        JsonPart time = span[$"{end}TimeUnixNano"].Or(span[$"{end}_time_unix_nano"]).Or(span[$"{end}_time"]);
        string text = time.Value.ToString();
        if (long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long nanos))
        {
            return nanos / 1000;
        }

        return DateTimeOffset.TryParse(
            text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out DateTimeOffset date)
            ? (date - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond
            : time.Instead(0L, "nanoseconds since 1970, or a date with time such as 2026-03-02T09:00:00.120Z");
    }

    /// <summary>An attribute of generative AI, from a map or from OTLP's list of keys and typed values.</summary>
    /// <summary>The method of an HTTP request, by the present or the former convention.</summary>
    private static string? MethodOf(JsonPart span) =>
        Attribute(span, "request.method", "http.").Or(Attribute(span, "method", "http.")).Text;

    private static JsonPart Attribute(JsonPart span, string name, string prefix = "gen_ai.")
    {
        string key = prefix + name;
        JsonPart attributes = span["attributes"];
        return attributes.Items.Where(attribute => HasKey(attribute.Value, key))
            .SelectMany(attribute => attribute["value"].Members, (_, typed) => typed.Value)
            .FirstOrDefault(attributes[key]);
    }

    private static bool HasKey(JsonElement attribute, string key) =>
        JsonInstance.Find(attribute, "key") is { ValueKind: JsonValueKind.String } name && name.ValueEquals(key);

    private void AddCall(RecordedSpan span, JsonPart item)
    {
        if (Attribute(item, "response.id").Text is { } response
            && !_responses.TryAdd((span.Trace, response, span.Start), _spans.Count))
        {
            AddRepetition(span, _responses[(span.Trace, response, span.Start)]);
            return;
        }

        _spans.Add(CallOf(item) is { } call ? span with { Kind = SpanKind.Call, Call = call } : span);
    }

    /// <summary>Makes the second span of a call a part of the first, since other spans may name it as their parent.
    /// </summary>
    private void AddRepetition(RecordedSpan second, int index)
    {
        _repeated++;
        RecordedSpan first = _spans[index];
        if (second.Id == first.Id)
        {
            return;
        }

        if (first.Parent == second.Id || (second.End > first.End && second.Parent != first.Id))
        {
            first = first with { Parent = second.Parent };
        }

        _spans[index] = first with { End = Math.Max(first.End, second.End) };
        _spans.Add(second with { Parent = first.Id });
    }

    private static string TraceOf(JsonPart span) => span["traceId"].Or(span["trace_id"]).Value.ToString();

    private static bool IsAgent(JsonPart span) => AgentOperations.Contains(Attribute(span, "operation.name").Text);

    /// <summary>Older recorders name no operation. An agent's span may repeat the sums of its calls.</summary>
    private static bool IsCall(JsonPart span) => Attribute(span, "operation.name").Text is { } operation
        ? CallOperations.Contains(operation)
        : Attribute(span, "usage.output_tokens").Or(Attribute(span, "usage.completion_tokens")).Exists;

    private TracedCall? CallOf(JsonPart span)
    {
        JsonPart input = Attribute(span, "usage.input_tokens").Or(Attribute(span, "usage.prompt_tokens"));
        JsonPart output = Attribute(span, "usage.output_tokens").Or(Attribute(span, "usage.completion_tokens"));
        int? prompt = TokensOf(input, Attribute(span, "input.messages").Or(Attribute(span, "prompt")));
        int? answer = TokensOf(
            output,
            Attribute(span, "output.text").Or(Attribute(span, "output.messages")).Or(Attribute(span, "completion")));
        if (prompt is null || answer is null or 0)
        {
            _uncounted++;
            return null;
        }

        _estimated += input.Exists && output.Exists ? 0 : 1;
        string? model = Attribute(span, "request.model").Or(Attribute(span, "response.model")).Text;
        return new TracedCall(span.Place.Line, prompt.Value, answer.Value, model, []);
    }

    private static int? TokensOf(JsonPart count, JsonPart text)
    {
        if (count.Exists)
        {
            return count.Whole(0, TraceFile.MaxTokens);
        }

        return text.Exists ? (text.Value.ToString().Length + CharactersPerToken - 1) / CharactersPerToken : null;
    }
}
