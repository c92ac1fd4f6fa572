using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Serving.Requests;

/// <summary>Finds signs that the requests of a trace wait for each other. Replayed at their recorded times, they would
/// start before the answers that they need. So they are read as sessions, or else refused.</summary>
internal sealed class TraceDependencies
{
    private const string Expected = "independent requests, or a trace of agents in one of the formats that are read";
    private const int MaxKeys = 1000;
    private const string Waits = "a request that waits for another";
    private const string Pause = "a pause after an earlier answer";
    private const string Remedy = "write JSON lines with request_id and wait_for, or with session_id for turns; "
        + "to replay only the load, give each request a row with its timestamp, and delete such fields";

    /// <summary>The fields that link requests in no format that is read, such as that of Alibaba's Bailian.</summary>
    private static readonly string[] Unread = ["depends_on", "parent_id", "parent_request_id", "parent_chat_id"];

    /// <summary>The fields that link requests, each with what it shows.</summary>
    private static readonly Dictionary<string, string> Links = new (string[] Keys, string Meaning)[]
    {
        ([.. Unread, "wait_for", "dependencies", "parentSpanId", "parent_span_id"], Waits),
        (["delay", "delay_ms", "tool_wait_ms"], Pause),
    }.SelectMany(link => link.Keys, (link, key) => (key, link.Meaning)).ToDictionary();

    /// <summary>The fields that only the formats of OpenTelemetry, Dynamo and LLMServingSim have.</summary>
    private static readonly string[] OfAgents =
    [
        "resourceSpans", "resource_spans", "spans", "spanId", "span_id", "not_before_ms", "sub_requests",
        "arrival_time_ns",
    ];

    /// <summary>The fields whose equal values make requests the turns of one conversation.</summary>
    private static readonly string[] Sessions = ["session_id", "conversation_id"];

    /// <summary>The fields whose misspelling would make requests independent.</summary>
    private static readonly string[] Needed = ["wait_for", "dependencies", "session_id", "sub_requests"];

    private readonly HashSet<(string Key, string Id)> _sessions = [];
    private readonly HashSet<string> _keys = [.. Needed];

    /// <summary>The first field that is not read and may be meant as a link, with its line and that link.</summary>
    public (int Line, string Key, string Meant)? Misspelt { get; private set; }

    /// <summary>The first dependency that cannot be replayed; null if there is none so far.</summary>
    public Problem? Found { get; private set; }

    /// <summary>Whether there has been one that can be.</summary>
    public bool HasSessions { get; private set; }

    /// <summary>The fields that can link the rows of a table.</summary>
    public static IEnumerable<string> Columns(bool withSessions) => Links.Keys.Concat(withSessions ? Sessions : []);

    /// <summary>Looks at a request, or at a whole document.</summary>
    public void Check(JsonPart item)
    {
        if (Found is not null || !item.IsObject)
        {
            return;
        }

        foreach ((string key, JsonPart value) in item.Members)
        {
            if (Misspelt is null && _keys.Count < MaxKeys && _keys.Add(key)
                && Suggestion.Closest(key, Needed) is { } meant)
            {
                Misspelt = (value.Place.Line, key, meant);
            }

            HasSessions |= OfAgents.Contains(key) && !item["timestamp"].Exists;

            // A request that lists what it waits for, if only nothing, is no turn of its session.
            bool isTurn = Sessions.Contains(key) && !item["wait_for"].Or(item["dependencies"]).IsList;
            if ((isTurn || Links.ContainsKey(key)) && value.Exists && (!value.IsList || value[0].Exists)
                && SignIn(key, value.IsList ? key : value.Value.ToString()) is { } sign)
            {
                HasSessions = true;
                Found ??= Unread.Contains(key) ? new Problem(value.Place, key, sign, Expected, Remedy) : null;
            }
        }
    }

    /// <summary>Looks at the cells of a row that are in one of <see cref="Columns"/>.</summary>
    public void Check(TableRow row)
    {
        for (int column = 0; column < row.Cells.Count && Found is null; column++)
        {
            string key = row.Table.Names[column];
            if ((Links.ContainsKey(key) || Sessions.Contains(key)) && SignIn(key, row.Cells[column]) is { } sign)
            {
                Found = new Problem(row.Table.PlaceOf(row.Line), key, sign, Expected, Remedy);
            }
        }
    }

    /// <summary>What a value shows; null if nothing. Recorders write 0 for no pause, and -1 for no parent.</summary>
    private string? SignIn(string key, string value)
    {
        if (value is "" or "[]" or "-1" or "null")
        {
            return null;
        }

        if (Links.TryGetValue(key, out string? meaning))
        {
            return meaning == Pause && ColumnReader.NumberOf(value) == 0 ? null : meaning;
        }

        return _sessions.Add((key, value)) ? null : "a further turn of a session, which waits for the answer before it";
    }
}
