using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using TaskSwarm.Kernel.Random;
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
/// <param name="problems">Receives errors.</param>
internal sealed class TraceFile(TraceSection section, Func<TextReader> text, List<Problem> problems)
{
    public const int MaxTokens = 1_000_000_000;

    private const string Model = "model";

    /// <summary>The start of a file that tells its format.</summary>
    private const int HeadChars = 1 << 16;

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

    /// <inheritdoc cref="TraceDependencies.Misspelt"/>
    public (int Line, string Key, string Meant)? Misspelt => _dependencies.Misspelt;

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

    /// <summary>Reads the file as a trace of agents, and tells what was inferred.</summary>
    /// <param name="choose">Chooses the entries that are read, which takes a reading of its own; null for all.</param>
    /// <param name="note">Receives a clause.</param>
    public List<TracedRequest> Sessions(Func<SessionIndex, HashSet<int>>? choose, Action<string> note)
    {
        var spans = new AgentSpans();
        var rows = new AgentRows(this, section, problems);
        foreach ((JsonPart item, int line, bool isSpan) in choose is null ? Entries() : Chosen(rows, choose))
        {
            if (isSpan)
            {
                spans.Add(item);
            }
            else
            {
                _dependencies.Check(item);
                rows.Add(item, line);
            }
        }

        List<List<LinkedStep>> all = [.. spans.Sessions(), .. rows.Sessions()];
        if (all.Sum(steps => steps.Count(step => step.Call is { Output: 0 })) is > 0 and int failed)
        {
            note(Invariant($"skipped failed requests, which have no output tokens: {failed}"));
        }

        if (rows.TurnsByTimestamps is > 0 and int turns)
        {
            note("turns without a delay, which wait for the answer before them and then for the whole difference of "
                + Invariant($"their timestamps: {turns}"));
        }

        foreach (string inferred in spans.Notes)
        {
            note(inferred);
        }

        return
        [
            .. all.Where(steps => steps.Exists(step => step.Call is { Output: > 0 }))
                .Select((steps, i) => LinkedStep.SessionOf(i + 1, steps)),
        ];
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
    private IEnumerable<(JsonPart Item, int Line)>? Objects()
    {
        using TextReader reader = text();
        char[] chars = new char[HeadChars];
        string head = new(chars, 0, reader.ReadBlock(chars));
        string first = LinesOf(() => new StringReader(head)).FirstOrDefault().Text ?? "";
        bool isCut = head.Length == HeadChars && head.EndsWith(first, StringComparison.Ordinal);
        return first.AsSpan().Trim() switch
        {
            ['{', .., '}'] when !isCut => Parse(LinesOf(text).Select(line => (line.Number, line.Number, line.Text))),
            ['{', ..] or ['['] or ['[', '{' or ' ', ..] => Parse(Items()),
            _ => null,
        };
    }

    /// <summary>The rows and the spans of a trace of agents.</summary>
    private IEnumerable<(JsonPart Item, int Line, bool IsSpan)> Entries() => Objects()!.SelectMany(
        one => AgentSpans.In(one.Item)?.Select(span => (span, one.Line, true))
            ?? [(one.Item, one.Line, AgentSpans.IsSpan(one.Item))]);

    private IEnumerable<(JsonPart Item, int Line, bool IsSpan)> Chosen(
        AgentRows rows, Func<SessionIndex, HashSet<int>> choose)
    {
        var index = new SessionIndex();
        foreach ((JsonPart item, _, bool isSpan) in Entries())
        {
            index.Add(isSpan ? AgentSpans.Survey(item) : rows.Survey(item));
        }

        HashSet<int> chosen = problems.Count == 0 ? choose(index) : [];
        return Entries().Take(chosen.DefaultIfEmpty(-1).Max() + 1)
            .Where((entry, i) => chosen.Contains(i) || AgentRows.IsHeader(entry.Item));
    }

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
    private static IEnumerable<(int Number, string Text)> LinesOf(Func<TextReader> open) =>
        TextBytes.Lines(open).Where(line => line.Text.AsSpan().TrimStart() is not ['/', '/', ..]);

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

    /// <summary>The items of JSON that is not divided into short lines. No two have one number, and those of a list
    /// are numbered as if each had a line.</summary>
    private IEnumerable<(int Number, int Line, string Text)> Items()
    {
        using TextReader reader = text();
        var items = new JsonItems(reader, RequestReader.SmallBytes);
        for (int number = 0; NextOf(items) is (int line, string item);)
        {
            number = Math.Max(number + 1, items.IsInList ? 0 : line);
            yield return (number, line, item);
        }
    }

    private (int Line, string Text)? NextOf(JsonItems items)
    {
        try
        {
            return items.Next();
        }
        catch (JsonException e)
        {
            SourcePlace place = new(section.File, 1 + (int)(e.LineNumber ?? 0), 1 + (int)(e.BytePositionInLine ?? 0));
            problems.Add(new Problem(place, "file", JsonInstance.CauseOf(e), "complete JSON, or an object a line"));
            return null;
        }
    }

    private IEnumerable<(JsonPart Item, int Line)> Parse(IEnumerable<(int Number, int Line, string Text)> items)
    {
        foreach ((int number, int line, string item) in items.TakeWhile(_ => problems.Count < InstanceLimits.MaxErrors))
        {
            var json = new JsonInstance(section.File) { FirstLine = line };
            try
            {
                if (json.OpenObject(item) is { } root)
                {
                    yield return (root, number);
                }
            }
            finally
            {
                problems.AddRange(json.Problems);
            }
        }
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
            // A partial block holds less than a longer one with its id, so it cannot stand in for it in a cache.
            if (prompt % block is > 0 and int tokens)
            {
                numbers[^1] = (long)StableHash.Combine(StableHash.Mix((ulong)numbers[^1]), (ulong)tokens);
            }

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
