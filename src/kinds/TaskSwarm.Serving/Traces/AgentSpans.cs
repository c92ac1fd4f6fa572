using System.Globalization;
using System.Text.Json;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Serving.Requests;
using static System.FormattableString;

namespace TaskSwarm.Serving.Traces;

/// <summary>
/// Reads spans of OpenTelemetry with its conventions for generative AI, as OTLP JSON or as a flat list. Each trace is a
/// session. Spans state no dependencies, so a span waits for its siblings that had ended when it began. Whatever is no
/// call, and has no calls or tools inside, takes its recorded time as a tool does.
/// </summary>
internal sealed class AgentSpans
{
    private const string ToolOperation = "execute_tool";

    /// <summary>A rule of thumb for English text.</summary>
    private const int CharactersPerToken = 4;

    /// <summary>Spans that are nested deeper count as siblings, which bounds the recursion.</summary>
    private const int MaxDepth = 200;

    private static readonly string[] CallOperations = ["chat", "text_completion", "generate_content"];

    /// <summary>These only group other spans, also if those do not name them as their parents.</summary>
    private static readonly string[] AgentOperations = ["invoke_agent", "invoke_workflow"];

    private readonly List<Span> _spans = [];
    private readonly HashSet<(string Trace, string Response, long Start)> _responses = [];
    private int _repeated;
    private int _estimated;
    private int _uncounted;
    private int _overlapping;
    private int _foreign;

    /// <summary>What was inferred, for the user.</summary>
    public IEnumerable<string> Notes => new (int Count, string Text)[]
    {
        (_spans.Count, "spans have no dependencies or prefixes: each waits for those that had ended when it began, all "
            + "but calls take their recorded time, and no prompt is cached"),
        (_overlapping, Invariant($"spans that began near the end of a call, and wait for that end: {_overlapping}")),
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
    public static TraceEntry Survey(JsonPart span) =>
        new(IsAgent(span) ? null : TimeOf(span, "start"), IsCall(span), [TraceOf(span)]);

    public void Add(JsonPart item)
    {
        long start = TimeOf(item, "start");
        var span = new Span(
            TraceOf(item), item["spanId"].Or(item["span_id"]).Word(),
            item["parentSpanId"].Or(item["parent_span_id"]).Value.ToString(), start,
            Math.Max(start, TimeOf(item, "end")));
        if (Attribute(item, "response.id").Text is { } response && IsCall(item)
            && !_responses.Add((span.Trace, response, start)))
        {
            _repeated++;
            return;
        }

        if (IsCall(item))
        {
            span.Name = "chat";
            span.Call = CallOf(item);
            span.IsOther = span.Call is null;
        }
        else if (!IsAgent(item))
        {
            string? own = item["name"].Text?.Replace($"{ToolOperation} ", "", StringComparison.Ordinal);
            span.Name = Attribute(item, "tool.name").Text ?? own ?? "tool";
            string? operation = Attribute(item, "operation.name").Text;
            span.IsOther = operation != ToolOperation;
            span.IsForeign = operation is null;
        }

        _spans.Add(span);
    }

    /// <summary>The steps of each session, each after those that it waits for.</summary>
    public IEnumerable<List<LinkedStep>> Sessions() => _spans.GroupBy(span => span.Trace).Select(SessionOf);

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
    private static JsonPart Attribute(JsonPart span, string name)
    {
        string key = "gen_ai." + name;
        JsonPart attributes = span["attributes"];
        return attributes.Items.Where(attribute => HasKey(attribute.Value, key))
            .SelectMany(attribute => attribute["value"].Members, (_, typed) => typed.Value)
            .FirstOrDefault(attributes[key]);
    }

    private static bool HasKey(JsonElement attribute, string key) =>
        JsonInstance.Find(attribute, "key") is { ValueKind: JsonValueKind.String } name && name.ValueEquals(key);

    private List<LinkedStep> SessionOf(IEnumerable<Span> trace)
    {
        Span[] spans = [.. trace.OrderBy(span => span.Start).ThenByDescending(span => span.End)];
        var byId = spans.DistinctBy(span => span.Id).ToDictionary(span => span.Id, StringComparer.Ordinal);
        var root = new Span("", "", "", spans[0].Start, long.MaxValue);
        foreach (Span span in spans)
        {
            Nest(span, byId, root, MaxDepth);
        }

        var steps = new List<LinkedStep>();
        Place(root, [], steps);
        return steps;
    }

    /// <summary>Puts a span into the nearest of its ancestors that was under way when it began. Some recorders name the
    /// span before as the parent.</summary>
    private static void Nest(Span span, Dictionary<string, Span> byId, Span root, int depthLeft)
    {
        if (span.IsNested)
        {
            return;
        }

        span.IsNested = true;
        Span outer = root;
        if (depthLeft > 0 && byId.TryGetValue(span.Parent, out Span? parent))
        {
            Nest(parent, byId, root, depthLeft - 1);
            outer = parent.Outer is null ? root : parent;
        }

        while (outer != root && (span.Start < outer.Start || span.Start >= outer.End || outer.Depth >= MaxDepth))
        {
            outer = outer.Outer!;
        }

        span.Outer = outer;
        span.Depth = outer.Depth + 1;
        outer.Inner.Add(span);
    }

    /// <summary>Adds the steps of a span, which begin after some others. A span with calls in it only groups them.
    /// </summary>
    /// <returns>Its last steps with their recorded ends; none if it has no step.</returns>
    private List<(LinkedStep Step, long End)> Place(
        Span span, List<(LinkedStep Step, long End)> after, List<LinkedStep> steps)
    {
        bool isGroup = span.Call is null
            ? span.HasCallsInside() || (span.IsOther && span.HasToolsInside())
            : span.WrapsCall();
        if (span.Name is not { } name || isGroup)
        {
            return PlaceSiblings(WithoutPartsOfCalls(span.Inner), after, steps);
        }

        var step = new LinkedStep(Invariant($"{steps.Count + 1}-{name.Replace(' ', '-')}"))
        {
            Call = span.Call,
            Takes = span.Call is null ? span.End - span.Start : null,
            NotBefore = after.Count == 0 ? span.Start : null,
        };
        long gap = Math.Max(0, span.Start - after.Select(before => before.End).DefaultIfEmpty().Max());
        step.Links.AddRange(after.Select(before => new StepLink(before.Step, gap)));
        steps.Add(step);
        _foreign += span.IsForeign ? 1 : 0;

        // Some recorders end the span of a call only after the tools and agents that it has asked for.
        List<Span> tools = span.Inner.FindAll(inner => inner.IsOrHasTool() || inner.IsOrHasCall());
        if (span.Call is null || tools.Count == 0)
        {
            return [(step, span.End)];
        }

        List<(LinkedStep Step, long End)> last = PlaceSiblings(tools, [(step, tools.Min(tool => tool.Start))], steps);
        return [.. last.Select(tool => tool with { End = Math.Max(tool.End, span.End) })];
    }

    /// <summary>As <see cref="Place"/>, for the spans inside one.</summary>
    private List<(LinkedStep Step, long End)> PlaceSiblings(
        IEnumerable<Span> siblings, List<(LinkedStep Step, long End)> after, List<LinkedStep> steps)
    {
        // The siblings so far, without those that one which has ended has waited for.
        var latest = new List<(Span Span, List<(LinkedStep Step, long End)> Last)>();
        foreach (Span inner in siblings.OrderBy(inner => inner.Start).ThenBy(inner => inner.End))
        {
            // A gap is replayed as it was recorded, so it must not hold the time of a call. A span therefore also
            // follows a call whose end is nearer to its start than anything that had happened before.
            long since = latest.Min(one => (long?)inner.Start - one.Span.LastEventBy(inner.Start)) ?? 0;
            bool Follows(Span other) =>
                other.End <= inner.Start || (other.End - inner.Start < since && other.IsOrHasCall());

            long begun = latest.Where(one => Follows(one.Span)).Max(one => (long?)one.Span.Start) ?? -1;
            latest.RemoveAll(one => one.Span.End <= begun && one.Span.Start < begun);
            List<(LinkedStep Step, long End)> ended =
                [.. latest.Where(one => Follows(one.Span)).SelectMany(one => one.Last)];
            if (Place(inner, ended.Count > 0 ? ended : after, steps) is [_, ..] last)
            {
                _overlapping += ended.Exists(one => one.End > inner.Start) ? 1 : 0;
                latest.Add((inner, last));
            }
        }

        return [.. latest.SelectMany(one => one.Last)];
    }

    /// <summary>Siblings without the foreign spans that lie mostly within a call, such as its HTTP request.</summary>
    private static IEnumerable<Span> WithoutPartsOfCalls(List<Span> siblings)
    {
        Span? call = null;
        foreach (Span span in siblings.OrderBy(span => span.Call is null ? span.Middle : span.Start))
        {
            if (span.Call is not null && (call is null || span.End > call.End))
            {
                call = span;
            }

            bool isPart = span.IsForeign && call is not null && !span.HasCallsInside() && !span.HasToolsInside()
                && 2 * (Math.Min(span.End, call.End) - Math.Max(span.Start, call.Start)) >= span.End - span.Start;
            if (!isPart)
            {
                yield return span;
            }
        }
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

    /// <summary>A span, with its times in microseconds.</summary>
    private sealed class Span(string trace, string id, string parent, long start, long end)
    {
        public string Trace => trace;

        public string Id => id;

        public string Parent => parent;

        public long Start => start;

        public long End => end;

        public long Middle => start + ((end - start) / 2);

        /// <summary>Null for the span of an agent.</summary>
        public string? Name { get; set; }

        /// <summary>Whether it is no counted call, tool or agent, but for example a query of a database.</summary>
        public bool IsOther { get; set; }

        /// <summary>Whether it names no operation of generative AI.</summary>
        public bool IsForeign { get; set; }

        public TracedCall? Call { get; set; }

        public bool IsNested { get; set; }

        public int Depth { get; set; }

        public Span? Outer { get; set; }

        public List<Span> Inner { get; } = [];

        public bool HasCallsInside() => Inner.Exists(inner => inner.IsOrHasCall());

        public bool HasToolsInside() => Inner.Exists(inner => inner.IsOrHasTool());

        /// <summary>Whether a call lies inside it that no tool or agent has made, and that it thus only repeats.
        /// </summary>
        public bool WrapsCall() =>
            Inner.Exists(inner => inner.Call is not null || (inner.IsOther && inner.WrapsCall()));

        public bool IsOrHasCall() => Call is not null || HasCallsInside();

        public bool IsOrHasTool() => (Name is not null && !IsOther) || HasToolsInside();

        /// <summary>Its end, or its start if it is still under way at an instant.</summary>
        public long LastEventBy(long instant) => end <= instant ? end : start;
    }
}
