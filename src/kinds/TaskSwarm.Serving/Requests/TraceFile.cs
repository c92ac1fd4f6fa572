using System.Globalization;
using System.Text.Json;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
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
    private const int MaxTokens = 1_000_000_000;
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

    /// <summary>The first sign that the requests which were read wait for each other; null if there is none.</summary>
    public Problem? Dependency => _dependencies.Found;

    /// <summary>Whether JSON lines that were read count Unix seconds: they begin in the years 2001 to 2096, which as
    /// milliseconds would be the twelfth day or later.</summary>
    public bool HasUnixSeconds => _firstTimestamp is >= 1e9 and < 4e9;

    /// <summary>Reads the requests in the order of the file, until there are too many errors.</summary>
    public IEnumerable<TracedRequest> Requests()
    {
        _dependencies = new TraceDependencies();
        return Lines().FirstOrDefault().Text.AsSpan().Trim() switch
        {
            ['{', .., '}'] => OfLines(),
            ['{', ..] => OfDocument(),
            ['['] or ['[', '{' or ' ', ..] when !isHuge => OfList(),
            _ => OfTable(),
        };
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

    /// <summary>An object of many lines is no trace that can be read, but may be one of spans.</summary>
    private IEnumerable<TracedRequest> OfDocument()
    {
        using TextReader reader = text();
        if (!isHuge && new JsonInstance(section.File).OpenObject(reader.ReadToEnd()) is { } root)
        {
            _dependencies.Check(root);
        }

        return OfLines();
    }

    private IEnumerable<TracedRequest> OfLines() =>
        Lines().TakeWhile(_ => problems.Count < InstanceLimits.MaxErrors).Select(OfLine);

    private TracedRequest OfLine((int Number, string Text) line)
    {
        var json = new JsonInstance(section.File) { FirstLine = line.Number };
        TracedRequest request = json.OpenObject(line.Text) is { } root ? OfObject(root, line.Number) : default;
        problems.AddRange(json.Problems);
        return request;
    }

    /// <summary>The objects of one list, numbered as if each had a line.</summary>
    private List<TracedRequest> OfList()
    {
        using TextReader reader = text();
        var json = new JsonInstance(section.File);
        List<TracedRequest> requests =
            [.. json.OpenList(reader.ReadToEnd(), RequestReader.MaxRequests).Select((row, i) => OfObject(row, i + 1))];
        problems.AddRange(json.Problems);
        return requests;
    }

    private TracedRequest OfObject(JsonPart item, int line)
    {
        _dependencies.Check(item);
        SimTime arrival = InstantOf(item["timestamp"].Number(0, 1e19));
        int prompt = (int)item["input_length"].Number(0, MaxTokens);
        int output = (int)item["output_length"].Number(0, MaxTokens);
        string? model = item[Model] is { Exists: true } named ? Shared(named.Value.ToString()) : null;
        return new TracedRequest(line, arrival.Micros, prompt, output, BlocksOf(item, prompt), model);
    }

    /// <summary>Mooncake counts milliseconds from its start; other recorders write Unix time in any unit.</summary>
    private SimTime InstantOf(double timestamp)
    {
        _firstTimestamp ??= timestamp;
        return HasUnixSeconds || timestamp >= 1e12
            ? ClockCell.Counted(timestamp)!.Value
            : SimTime.FromSeconds(timestamp / 1000);
    }

    private long[]? BlocksOf(JsonPart item, int prompt)
    {
        if (item["hash_ids"] is not { Exists: true } ids)
        {
            return null;
        }

        int blocks = (prompt + section.Block - 1) / section.Block;
        long[] numbers = [.. ids.Items.Select(id => IdOf(id.Value)).OfType<long>()];
        if (ids.IsList && ids.Value.GetArrayLength() == blocks && numbers.Length == blocks)
        {
            return numbers;
        }

        ids.Refuse(Invariant($"{blocks} whole numbers, one for each {section.Block} tokens of the prompt (see block)"));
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
    int Line, long Micros, int Prompt, int Output, long[]? Blocks = null, string? Model = null);
