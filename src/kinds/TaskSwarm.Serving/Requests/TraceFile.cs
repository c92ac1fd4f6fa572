using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Traces;
using static System.FormattableString;

namespace TaskSwarm.Serving.Requests;

/// <summary>
/// The formats of traces: CSV files as of Azure (Patel et al., Splitwise, ISCA 2024) and BurstGPT (Wang et al., 2024),
/// and JSON lines as of Mooncake (Qin et al., FAST 2025), whose prompts share blocks of tokens.
/// </summary>
/// <param name="section">The trace.</param>
/// <param name="text">Opens its text.</param>
/// <param name="isHuge">Whether that is too long to be parsed at once, as a JSON list would have to be.</param>
/// <param name="problems">Receives errors.</param>
internal sealed class TraceFile(TraceSection section, Func<TextReader> text, bool isHuge, List<Problem> problems)
{
    public const int MaxTokens = 1_000_000_000;

    private const string Model = "model";

    private static readonly string[] BurstGpt = ["Timestamp", "Request tokens", "Response tokens"];

    private static readonly string[][] Headers =
    [
        ["TIMESTAMP", "ContextTokens", "GeneratedTokens"], BurstGpt,
        ["timestamp", "prompt_tokens", "completion_tokens"], ["timestamp", "input_tokens", "output_tokens"],
    ];

    private static readonly string Expected =
        $"the columns {string.Join(" or ", Headers.Select(h => string.Join(',', h)))}, or a JSON object a line";

    /// <summary>The names of models, which millions of requests share.</summary>
    private readonly Dictionary<string, string> _models = new(StringComparer.Ordinal);

    private double? _firstTimestamp;
    private TraceDependencies _dependencies = new();

    /// <summary>The first dependency that was read and cannot be replayed; null if there is none.</summary>
    public Problem? Dependency => _dependencies.Found;

    /// <summary>Whether what was read has to be read again by <see cref="Sessions"/>.</summary>
    public bool HasSessions => _dependencies.HasSessions;

    /// <summary>Whether JSON lines that were read count Unix seconds: they begin in the years 2001 to 2096, which as
    /// milliseconds would be the twelfth day or later.</summary>
    public bool HasUnixSeconds => _firstTimestamp is >= 1e9 and < 4e9;

    /// <summary>Reads the requests in the order of the file, until there are too many errors.</summary>
    public IEnumerable<TracedRequest> Requests()
    {
        _dependencies = new TraceDependencies();
        return Objects()?.Select(one => OfObject(one.Item, one.Line)) ?? OfTable();
    }

    /// <summary>Reads the whole file as a trace of agents, and tells what was inferred.</summary>
    public List<TracedRequest> Sessions(Action<string> note)
    {
        var spans = new AgentSpans();
        var rows = new AgentRows(this, section, problems);
        foreach ((JsonPart item, int line) in Objects()!)
        {
            if (!spans.TryAdd(item))
            {
                _dependencies.Check(item);
                rows.Add(item, line);
            }
        }

        List<List<LinkedStep>> all = [.. spans.Sessions(), .. rows.Sessions()];
        List<List<LinkedStep>> sessions = all.FindAll(steps => steps.Exists(step => step.Call is { Output: > 0 }));
        if (problems.Count == 0)
        {
            int calls = sessions.Sum(steps => steps.Count(step => step.Call is { Output: > 0 }));
            int tools = sessions.Sum(steps => steps.Count(step => step.Takes is not null));
            note($"{Counted.Of(sessions.Count, "session")} with {Counted.Of(calls, "call")}"
                + (tools > 0 ? $" and {Counted.Of(tools, "tool")}" : ""));
            if (all.Sum(steps => steps.Count(step => step.Call is { Output: 0 })) is > 0 and int failed)
            {
                note(Invariant($"skipped failed requests, which have no output tokens: {failed}"));
            }

            foreach (string inferred in spans.Notes)
            {
                note(inferred);
            }
        }

        return [.. sessions.Select((steps, i) => LinkedStep.SessionOf(i + 1, steps))];
    }

    /// <summary>The name of the model that a request asks for; null for any.</summary>
    public string? ModelOf(JsonPart item) =>
        item[Model] is { Exists: true } named ? Shared(named.Value.ToString()) : null;

    /// <summary>Mooncake counts milliseconds from its start; other recorders write Unix time in any unit.</summary>
    public SimTime InstantOf(JsonPart time)
    {
        double timestamp = time.Number(0, 1e19);
        _firstTimestamp ??= timestamp;
        return HasUnixSeconds || timestamp >= 1e12
            ? ClockCell.Counted(timestamp)!.Value
            : SimTime.FromSeconds(timestamp / 1000);
    }

    /// <summary>The blocks of a prompt as segments of so many tokens; the last may be partial.</summary>
    public static ImmutableArray<PrefixSegment> PrefixOf(long[] blocks, int prompt, int block) =>
        [.. blocks.Select((id, i) => new PrefixSegment(id, Math.Min(block, prompt - (i * block))))];

    /// <summary>The objects of a JSON file with their lines; null for a table.</summary>
    private IEnumerable<(JsonPart Item, int Line)>? Objects() => Lines().FirstOrDefault().Text.AsSpan().Trim() switch
    {
        ['{', .., '}'] => OfLines(Lines()),
        ['{', ..] => OfDocument(),
        ['['] or ['[', '{' or ' ', ..] when !isHuge => OfList(),
        _ => null,
    };

    private TracedRequest OfRow(TableRow row)
    {
        _dependencies.Check(row);
        string? model = row.Table.Names[^1] == Model ? Shared(row.Cells[^1]) : null;
        return new TracedRequest(
            row.Line, row.Instant(0).Micros, row.Whole(1, MaxTokens), row.Whole(2, MaxTokens), Model: model);
    }

    private string? Shared(string model)
    {
        _models.TryAdd(model, model);
        return model.Length > 0 ? _models[model] : null;
    }

    /// <summary>The lines that are neither blank nor comments, with their numbers.</summary>
    private IEnumerable<(int Number, string Text)> Lines() =>
        TextBytes.Lines(text).Where(line => line.Text.AsSpan().TrimStart() is not ['/', '/', ..]);

    private IEnumerable<TracedRequest> OfTable()
    {
        if (TextTable.Open(section.File, text, problems, Expected, Headers) is not { } table)
        {
            return [];
        }

        // BurstGPT records when people asked, and is meant to be replayed at those times.
        IEnumerable<string> links = TraceDependencies.Columns(withSessions: !table.Names.SequenceEqual(BurstGpt));
        return table.Including(links.Append(Model)).Rows.Select(OfRow);
    }

    /// <summary>An object of many lines may be one of spans. Anything else is taken for lines, of which the first is
    /// damaged.</summary>
    private IEnumerable<(JsonPart Item, int Line)> OfDocument()
    {
        using TextReader reader = text();
        string whole = isHuge ? "" : reader.ReadToEnd();
        return OfLines(new JsonInstance(section.File).OpenObject(whole) is null ? Lines() : [(1, whole)]);
    }

    private IEnumerable<(JsonPart Item, int Line)> OfLines(IEnumerable<(int Number, string Text)> lines)
    {
        foreach ((int number, string line) in lines.TakeWhile(_ => problems.Count < InstanceLimits.MaxErrors))
        {
            var json = new JsonInstance(section.File) { FirstLine = number };
            if (json.OpenObject(line) is { } root)
            {
                yield return (root, number);
            }

            problems.AddRange(json.Problems);
        }
    }

    /// <summary>The objects of one list, numbered as if each had a line.</summary>
    private IEnumerable<(JsonPart Item, int Line)> OfList()
    {
        using TextReader reader = text();
        var json = new JsonInstance(section.File);
        foreach ((int i, JsonPart item) in json.OpenList(reader.ReadToEnd(), RequestReader.MaxRequests).Index())
        {
            yield return (item, i + 1);
        }

        problems.AddRange(json.Problems);
    }

    private TracedRequest OfObject(JsonPart item, int line)
    {
        _dependencies.Check(item);
        SimTime arrival = InstantOf(item["timestamp"]);
        int prompt = (int)item["input_length"].Number(0, MaxTokens);
        int output = (int)item["output_length"].Number(0, MaxTokens);
        long[]? blocks = BlocksOf(item, prompt, section.Block);
        return new TracedRequest(line, arrival.Micros, prompt, output, blocks, ModelOf(item));
    }

    /// <summary>The ids of the blocks of a prompt, each of so many tokens; null if there are none.</summary>
    public static long[]? BlocksOf(JsonPart item, int prompt, int block)
    {
        if (item["hash_ids"] is not { Exists: true } ids)
        {
            return null;
        }

        int blocks = (prompt + block - 1) / block;
        long[] numbers = [.. ids.Items.Select(id => IdOf(id.Value)).OfType<long>()];
        if (ids.IsList && ids.Value.GetArrayLength() == blocks && numbers.Length == blocks)
        {
            return numbers;
        }

        ids.Refuse(Invariant($"{blocks} whole numbers, one for each {block} tokens of the prompt (see block)"));
        return null;
    }

    /// <summary>A whole number of 64 bits, with or without a sign, also as <c>7.0</c> or in quotes.</summary>
    private static long? IdOf(JsonElement id)
    {
        if (id.ValueKind == JsonValueKind.Number && id.TryGetInt64(out long number))
        {
            return number;
        }

        return Int128.TryParse(id.ToString(), NumberStyles.Float, CultureInfo.InvariantCulture, out Int128 wide)
            && wide >= long.MinValue && wide <= ulong.MaxValue ? unchecked((long)wide) : null;
    }
}

/// <summary>A request as a trace has it.</summary>
/// <param name="Line">Its line in the file.</param>
/// <param name="Micros">When it arrives, microseconds.</param>
/// <param name="Prompt">Tokens of its prompt.</param>
/// <param name="Output">Tokens of its output; 0 if it failed.</param>
/// <param name="Blocks">The ids of the blocks of its prompt; null if the trace has none.</param>
/// <param name="Model">The name of the model that it asks for; null for any.</param>
internal readonly record struct TracedRequest(
    int Line, long Micros, int Prompt, int Output, long[]? Blocks = null, string? Model = null)
{
    /// <summary>The steps of a session, for which it stands as a whole; null for a request. Its line is then its place
    /// among the sessions, and its lengths mean nothing.</summary>
    public TracedStep[]? Steps { get; init; }
}
