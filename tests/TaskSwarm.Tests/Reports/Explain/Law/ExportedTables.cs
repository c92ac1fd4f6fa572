using System.Text.Json.Nodes;

namespace TaskSwarm.Tests.Reports.Explain.Law;

/// <summary>A row of the exported events or messages. Times are seconds since the start of the run.</summary>
internal sealed class ExportedLine(JsonNode row)
{
    public double Time { get; } = (double)row["time_s"]!;

    public string Agent { get; } = (string)row["agent"]!;

    public string Name { get; } = (string)(row["event"] ?? row["message"])!;

    public string? Task { get; } = (string?)row["task_name"];

    public string? Peer { get; } = (string?)row["peer"];

    public bool IsSent { get; } = (string?)row["direction"] == "sent";

    /// <summary>Whether it is a cut, or another fault that emits no event.</summary>
    public bool IsFault { get; } = (long?)row["ordinal"] == -1;

    public JsonNode Data => field ??= JsonNode.Parse((string)row["data"]!)!;

    public string? Text(string name) => (string?)Data[name];

    /// <summary>The export writes null for a time that never comes.</summary>
    public double Seconds(string name) => (double?)Data[name] ?? double.PositiveInfinity;
}

/// <summary>What the files of <c>export --format jsonl</c> say of a run. It uses no code of the program.</summary>
internal sealed class ExportedTables
{
    public ExportedTables(string folder, double end)
    {
        IEnumerable<JsonNode> Read(string table) =>
            File.ReadLines(Path.Combine(folder, table + ".jsonl")).Select(line => JsonNode.Parse(line)!);

        End = end;
        Agents = [.. Read("agents").Select(row => (string)row["agent"]!)];
        Tasks = Read("tasks").ToDictionary(row => (string)row["task_name"]!);
        Parts = Tasks.Keys.Where(name => name.Contains('/', StringComparison.Ordinal))
            .ToLookup(name => name[..name.LastIndexOf('/')]);
        ExportedLine[] events = [.. Read("events").Select(row => new ExportedLine(row))];
        OfAgent = events.ToLookup(e => e.Agent);
        OfTask = events.ToLookup(e => e.Task);
        MessageRows = Read("messages").Select(row => new ExportedLine(row)).ToLookup(m => (m.Agent, m.Task));
    }

    public double End { get; }

    public string[] Agents { get; }

    public Dictionary<string, JsonNode> Tasks { get; }

    /// <summary>A task that was split has no row; its parts are NAME/1, NAME/2 and so on.</summary>
    public ILookup<string, string> Parts { get; }

    public ILookup<string, ExportedLine> OfAgent { get; }

    public ILookup<string?, ExportedLine> OfTask { get; }

    private ILookup<(string, string?), ExportedLine> MessageRows { get; }

    /// <summary>Those of auctions name no task, and so count for each.</summary>
    public IEnumerable<ExportedLine> Messages(string agent, string task) =>
        MessageRows[(agent, task)].Concat(MessageRows[(agent, null)]);

    public IEnumerable<ExportedLine> Events(string task, string name) => OfTask[task].Where(e => e.Name == name);

    public IEnumerable<ExportedLine> Awards(string task, string agent) =>
        Events(task, "TaskAwarded").Where(e => e.Text("winner") == agent);

    public double Seconds(string task, string column) => (double?)Tasks[task][column] ?? double.PositiveInfinity;

    public double EndOf(string task) => Math.Min(End, PartsOf(task).Max(part => Seconds(part, "ended_s")));

    public bool IsDone(string task) => PartsOf(task).All(part => (string?)Tasks[part]["state"] == "done");

    /// <summary>Whether an agent did a task; for one that is not done, whether it was given the task last.</summary>
    public bool IsHolder(string task, string agent)
    {
        if (IsDone(task))
        {
            return (string?)Tasks[task]["agent"] == agent;
        }

        double? last = Events(task, "TaskAwarded").LastOrDefault(e => e.Time <= EndOf(task))?.Time;
        return Awards(task, agent).Any(e => e.Time == last);
    }

    /// <summary>Whether an agent takes part in the work that an event of a crew reports. Teams count their members
    /// from the first agent after the dispatcher.</summary>
    public bool IsInTeam(ExportedLine work, string agent) =>
        work.Data["team"]!.AsArray().Any(i => Agents[(int)i! + 1] == agent);

    /// <summary>An agent's crashes and its departure, each with the next restart; infinity if none came.</summary>
    public IEnumerable<(ExportedLine Start, double Until)> Outages(string agent) =>
        from start in OfAgent[agent]
        where start.Name is "AgentCrashed" or "AgentStopped"
        let restart = OfAgent[agent].SkipWhile(e => e != start).FirstOrDefault(e => e.Name == "AgentRestarted")
        select (start, restart?.Time ?? double.PositiveInfinity);

    public bool WasDown(string agent, double from, double until) =>
        Outages(agent).Any(outage => outage.Start.Time <= until && outage.Until >= from);

    /// <summary>Whether an agent was at a task, or at one of its stops, at some time between two instants.</summary>
    public bool WasAt(string agent, string task, double from, double until)
    {
        bool hasStops = Events(task, "StopServed").Any(e => e.Agent == agent);
        bool Overlaps(double begin, double end) => begin <= until && end >= from;
        return OfTask[task].Any(e => e.Name switch
        {
            "WorkCommitted" => IsInTeam(e, agent) && Overlaps(e.Seconds("start_s"), e.Seconds("end_s")),
            "WorkStopped" => IsInTeam(e, agent) && Overlaps(e.Seconds("start_s"), e.Time),
            _ when e.Agent != agent => false,
            "StopServed" => Overlaps(e.Seconds("arrived_s"), e.Time),
            "TravelBegan" => Overlaps(e.Time, e.Seconds("until_s")),
            "TaskStarted" => !hasStops && Overlaps(e.Time, OfTask[task].Max(last => Math.Max(last.Time, EndOf(task)))),
            _ => false,
        });
    }

    private IEnumerable<string> PartsOf(string task) => Tasks.ContainsKey(task) ? [task] : Parts[task];
}
