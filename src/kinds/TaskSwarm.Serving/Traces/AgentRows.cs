using System.Text.Json;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Requests;
using static System.FormattableString;

namespace TaskSwarm.Serving.Traces;

/// <summary>
/// Reads JSON lines whose requests wait for each other: the turns of Mooncake, both agentic versions of NVIDIA Dynamo,
/// and the sessions of LLMServingSim. All requests that are linked, also through others, are one session.
/// </summary>
/// <param name="file">Reads the fields that independent requests have too.</param>
/// <param name="section">The trace.</param>
/// <param name="problems">Receives errors.</param>
internal sealed class AgentRows(TraceFile file, TraceSection section, List<Problem> problems)
{
    /// <summary>The longest delay, a year, in milliseconds.</summary>
    private const double MaxMillis = 365 * 86_400_000.0;

    private readonly List<Row> _rows = [];
    private readonly PromptTree _prompts = new();
    private int _block = section.Block;

    /// <summary>Whether rows list what they wait for. Otherwise those of a session are its turns.</summary>
    private bool _hasLists;

    /// <summary>The turns that state no delay, and wait for the difference of two timestamps instead.</summary>
    public int TurnsByTimestamps { get; private set; }

    public static bool IsHeader(JsonPart item) => item["schema"].Exists && item["block_size"].Exists;

    /// <summary>Looks at a row that may be left out.</summary>
    public TraceEntry Survey(JsonPart item)
    {
        if (IsChain(item))
        {
            return new TraceEntry(ArrivalOf(item), IsCall: true, []);
        }

        bool hasList = HasList(item);
        _hasLists |= hasList;
        JsonPart time = item["not_before_ms"].Or(TimeOf(item));
        IEnumerable<JsonPart> ids = item["dependencies"].Items.Select(one => one["request_id"])
            .Concat(item["wait_for"].Items).Append(item["request_id"]);
        string? KeyOf(string sort, JsonPart name) => WordOf(name) is { } word ? $"{sort} {word}" : null;
        return new TraceEntry(
            time.Exists ? file.InstantOf(time).Micros : null, OutputOf(item).Optional != 0 && !IsHeader(item),
            [
                .. ids.Select(id => KeyOf("request", id)), KeyOf("play", item["play_id"]),
                hasList ? null : KeyOf("session", SessionOf(item)),
            ]);
    }

    public void Add(JsonPart item, int line)
    {
        if (IsHeader(item))
        {
            _block = Math.Max(1, item["block_size"].Whole(1, TraceFile.MaxTokens));
        }
        else if (IsChain(item))
        {
            AddChain(item, line);
        }
        else
        {
            AddRow(item, line);
        }
    }

    /// <summary>The steps of each session, each after those that it waits for; none if problems were reported.
    /// </summary>
    public List<List<LinkedStep>> Sessions()
    {
        var byId = new Dictionary<string, Row>(StringComparer.Ordinal);
        foreach (Row row in _rows.Where(row => row.Id is not null))
        {
            if (!byId.TryAdd(row.Id!, row))
            {
                Refuse(row, "request_id", $"\"{row.Id}\" a second time", "unique ids");
            }
        }

        long earliest = _rows.Min(row => row.Timestamp) ?? 0;
        var latest = new Dictionary<string, Row>(StringComparer.Ordinal);
        foreach (Row row in _rows)
        {
            Link(row, byId, latest);
            row.Step.NotBefore ??= row.Awaited.Count == 0 ? row.Timestamp ?? earliest : null;
        }

        List<Row> sorted = Sort();
        if (problems.Count > 0)
        {
            return [];
        }

        sorted.ForEach(NoteAnswersInPrompt);
        foreach (Row row in sorted)
        {
            row.Step.Call = row.Step.Call! with
            {
                Prefix = PromptTree.SegmentsOf(row.Blocks, row.Shared, row.BlockTokens),
            };
        }

        return [.. sorted.GroupBy(row => row.Root(), row => row.Step, (_, steps) => steps.ToList())];
    }

    private static bool IsChain(JsonPart item) => item["arrival_time_ns"].Exists || item["sub_requests"].Exists;

    private static bool HasList(JsonPart row) => row["wait_for"].Or(row["dependencies"]).Exists;

    private static long ArrivalOf(JsonPart chain) => (long)(chain["arrival_time_ns"].Number(0, 1e19) / 1000);

    private static JsonPart TimeOf(JsonPart row) => row["timestamp"].Or(row["created_time"]);

    private static JsonPart SessionOf(JsonPart row) => row["session_id"].Or(row["conversation_id"]);

    private static JsonPart OutputOf(JsonPart row) => row["output_length"].Or(row["output_tokens"]);

    private static long? Micros(JsonPart millis) => millis.Exists ? (long)(1000 * millis.Number(0, MaxMillis)) : null;

    private static string? WordOf(JsonPart part) => part.Exists && part.Word() is { Length: > 0 } word ? word : null;

    private void AddRow(JsonPart item, int line)
    {
        int prompt = (int)item["input_length"].Or(item["input_tokens"]).Number(0, TraceFile.MaxTokens);
        int output = (int)OutputOf(item).Number(0, TraceFile.MaxTokens);
        long[] blocks = TraceFile.BlocksOf(item, prompt, _block) ?? [];
        string? id = WordOf(item["request_id"]);
        var step = new LinkedStep(id ?? Invariant($"line-{line}"))
        {
            Call = new TracedCall(line, prompt, output, file.ModelOf(item), []),
            NotBefore = item["not_before_ms"].Exists ? file.InstantOf(item["not_before_ms"]).Micros : null,
        };
        JsonPart time = TimeOf(item);
        long? delay = Micros(item["delay"].Or(item["delay_ms"]));
        long? tools = Micros(item["tool_wait_ms"]);
        var row = new Row(step, line)
        {
            Id = id,
            BlockTokens = _block,
            Blocks = _prompts.Add(blocks, _block),
            Shared = prompt,
            Session = WordOf(SessionOf(item)),
            Play = WordOf(item["play_id"]),
            Timestamp = time.Exists ? file.InstantOf(time).Micros : null,
            Pause = delay is null && tools is null ? null : (delay ?? 0) + (tools ?? 0),
        };
        _hasLists |= HasList(item);
        row.Named.AddRange(item["wait_for"].OptionalList(int.MaxValue)
            .Select(awaited => ("wait_for", awaited.Word(), row.Pause ?? 0, false)));
        row.Named.AddRange(item["dependencies"].OptionalList(int.MaxValue).Select(one => (
            "dependencies", one["request_id"].Word(), Micros(one["delay_ms"]) ?? 0,
            one["trigger"].Text == "dispatch")));
        _rows.Add(row);
    }

    /// <summary>In LLMServingSim, the time of a tool comes after its call.</summary>
    private void AddChain(JsonPart item, int line)
    {
        long arrival = ArrivalOf(item);
        JsonPart[] calls = item["sub_requests"].Exists ? item["sub_requests"].List(int.MaxValue) : [item];
        long tool = 0;
        foreach ((int i, JsonPart call) in calls.Index())
        {
            int prompt = call["input_toks"].Whole(0, TraceFile.MaxTokens);
            int output = call["output_toks"].Whole(0, TraceFile.MaxTokens);
            var step = new LinkedStep(Invariant($"call-{i + 1}")) { Call = new(line, prompt, output, null, []) };
            JsonPart tokens = call["input_tok_ids"];
            int listed = tokens.IsList ? Math.Min(prompt, tokens.Value.GetArrayLength()) : 0;
            var row = new Row(step, line)
            {
                Timestamp = arrival,
                BlockTokens = KvCache.BlockTokens,
                Blocks = _prompts.Add(BlocksOf(tokens, listed), KvCache.BlockTokens),
                Shared = listed,
            };
            if (i > 0)
            {
                row.WaitFor(_rows[^1], tool);
            }

            _rows.Add(row);
            tool = call["tool_duration_ns"].Exists ? (long)(call["tool_duration_ns"].Number(0, 1e17) / 1000) : 0;
        }
    }

    /// <summary>The ids of the blocks of a prompt whose tokens are listed.</summary>
    private static long[] BlocksOf(JsonPart tokens, int count)
    {
        long[] ids = new long[KvCache.BlocksFor(count)];
        ulong hash = StableHash.Seed;
        foreach ((int i, JsonPart token) in tokens.Items.Take(count).Index())
        {
            // The general reading takes several times as long, and most of such a file is tokens.
            int id = token.Value is { ValueKind: JsonValueKind.Number } number && number.TryGetInt32(out int plain)
                ? plain
                : token.Whole(0, int.MaxValue);
            hash = StableHash.Combine(hash, (ulong)id);
            ids[i / KvCache.BlockTokens] = (long)hash;
        }

        return ids;
    }

    /// <summary>A prompt that begins with an answered one, and has room for its answer, is taken to repeat that answer.
    /// The earlier call then leaves those blocks in the cache too.</summary>
    private void NoteAnswersInPrompt(Row row)
    {
        foreach ((Row earlier, StepLink link) in row.Awaited.Zip(row.Step.Links))
        {
            TracedCall before = earlier.Step.Call!;
            if (link.IsFromBeginning || earlier.Blocks is not { } its || row.Blocks is not { } own
                || row.Shared < before.Prompt + before.Output)
            {
                continue;
            }

            int asked = before.Prompt / row.BlockTokens;
            int answered = (before.Prompt + before.Output) / row.BlockTokens;
            if (asked > 0 && asked <= its.Depth && answered > asked && answered <= own.Depth
                && _prompts.Cut(its, asked) == _prompts.Cut(own, asked))
            {
                (earlier.Blocks, earlier.Shared) = (_prompts.Cut(own, answered), answered * row.BlockTokens);
            }
        }
    }

    /// <summary>Finds what a row waits for, given the latest row of each play, or of each session with turns.</summary>
    private void Link(Row row, Dictionary<string, Row> byId, Dictionary<string, Row> latest)
    {
        foreach ((string field, string id, long delay, bool isFromBeginning) in row.Named)
        {
            if (byId.TryGetValue(id, out Row? awaited))
            {
                row.WaitFor(awaited, delay, isFromBeginning);
            }
            else
            {
                Refuse(row, field, $"\"{id}\"", "the request_id of a request in this file");
            }
        }

        if ((_hasLists ? row.Play : row.Session) is not { } group)
        {
            return;
        }

        if (_hasLists)
        {
            row.Join(latest.GetValueOrDefault(group, row));
        }
        else if (latest.TryGetValue(group, out Row? turn))
        {
            TurnsByTimestamps += row.Pause is null && row.Timestamp > turn.Timestamp ? 1 : 0;
            row.WaitFor(turn, Math.Max(0, row.Pause ?? (row.Timestamp - turn.Timestamp) ?? 0));
        }

        latest[group] = row;
    }

    /// <summary>Puts each row after those that it waits for, or reports a cycle.</summary>
    private List<Row> Sort()
    {
        ILookup<Row, Row> waiting = _rows.SelectMany(row => row.Awaited, (row, awaited) => (awaited, row))
            .ToLookup(link => link.awaited, link => link.row);
        var left = _rows.ToDictionary(row => row, row => row.Awaited.Count);
        List<Row> sorted = _rows.FindAll(row => row.Awaited.Count == 0);
        for (int i = 0; i < sorted.Count; i++)
        {
            foreach (Row next in waiting[sorted[i]])
            {
                if (--left[next] == 0)
                {
                    sorted.Add(next);
                }
            }
        }

        var seen = new HashSet<Row>();
        Row? stuck = _rows.Find(row => left[row] > 0);
        while (stuck is not null && seen.Add(stuck))
        {
            stuck = stuck.Awaited.Find(row => left[row] > 0);
        }

        if (stuck is not null)
        {
            Refuse(
                stuck, stuck.Named[0].Field, $"a cycle, in which \"{stuck.Id}\" waits for itself",
                "requests that do not wait for each other");
        }

        return sorted;
    }

    private void Refuse(Row row, string field, string found, string expected)
    {
        if (problems.Count < InstanceLimits.MaxErrors)
        {
            problems.Add(new Problem(new SourcePlace(section.File, row.Line, 1), field, found, expected));
        }
    }

    /// <summary>A request of the file. Times are in microseconds.</summary>
    private sealed class Row(LinkedStep step, int line)
    {
        /// <summary>Another row of its session, on the way to the one that stands for them all.</summary>
        private Row? _towardsRoot;

        public LinkedStep Step => step;

        public int Line => line;

        public string? Id { get; init; }

        public int BlockTokens { get; init; }

        /// <summary>The end of what other prompts may share with it, and the tokens up to there.</summary>
        public PromptTree.Node? Blocks { get; set; }

        public int Shared { get; set; }

        public string? Session { get; init; }

        public string? Play { get; init; }

        public long? Timestamp { get; init; }

        /// <summary>The time after the last answer that it waits for.</summary>
        public long? Pause { get; init; }

        /// <summary>What it says that it waits for.</summary>
        public List<(string Field, string Id, long Delay, bool IsFromBeginning)> Named { get; } = [];

        public List<Row> Awaited { get; } = [];

        public void WaitFor(Row other, long delay, bool isFromBeginning = false)
        {
            Awaited.Add(other);
            step.Links.Add(new StepLink(other.Step, delay, isFromBeginning));
            Join(other);
        }

        public void Join(Row other)
        {
            if (Root() != other.Root())
            {
                Root()._towardsRoot = other.Root();
            }
        }

        /// <summary>The same row for all rows of a session (union-find with path splitting).</summary>
        public Row Root()
        {
            Row row = this;
            while (row._towardsRoot is { } next)
            {
                row._towardsRoot = next._towardsRoot ?? next;
                row = next;
            }

            return row;
        }
    }
}
