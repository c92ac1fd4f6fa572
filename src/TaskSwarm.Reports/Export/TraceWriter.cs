using System.Globalization;
using System.Text.Json;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Export;

/// <summary>A row of a trace: a thread of a process in the format's terms.</summary>
internal readonly record struct TraceTrack(int Process, int Thread);

/// <summary>Writes a trace in the JSON of the Trace Event Format, which ui.perfetto.dev and chrome://tracing open. Its
/// unit of time is the microsecond, as in the simulation. What lies outside an interval is left out or cut off. The
/// interval includes its end, and the output stays open.</summary>
internal sealed class TraceWriter(Stream output, SimTime from, SimTime to) : IDisposable
{
    private const int BufferSize = 1 << 16;

    private readonly Utf8JsonWriter _json = new(output, PlainJson.Streamed);
    private long _flows;

    public void Begin(string run)
    {
        _json.WriteStartObject();
        _json.WriteString("displayTimeUnit", "ms");
        _json.WriteStartArray("traceEvents");
        Name(TraceTracks.WholeRun, run, TraceTracks.WholeRun.Process);
    }

    /// <summary>Names a track, or a process by its main thread, and says where among the others it is shown.</summary>
    public void Name(TraceTrack track, string name, int order)
    {
        string what = track.Thread == track.Process ? "process" : "thread";
        Write("M", track, $"{what}_name", default, ("args", JsonSerializer.Serialize(new { name })));
        Write("M", track, $"{what}_sort_index", default, ("args", $"{{\"sort_index\":{order}}}"));
    }

    /// <summary>Slices of one track must be nested or disjoint: viewers drop others. Those with the same name have the
    /// same colour. The arguments are a JSON object.</summary>
    public void WriteSlice(TraceTrack track, string name, SimTime start, SimTime end, string arguments)
    {
        if (end >= from && start <= to)
        {
            var shown = SimTime.Max(start, from);
            string micros = (SimTime.Min(end, to) - shown).Micros.ToString(CultureInfo.InvariantCulture);
            Write("X", track, name, shown, ("dur", micros), ("args", arguments));
        }
    }

    public void WriteInstant(TraceTrack track, string name, SimTime at, string arguments)
    {
        if (at >= from && at <= to)
        {
            Write("i", track, name, at, ("s", "\"t\""), ("args", arguments));
        }
    }

    /// <summary>Writes the value of a counter of the whole run from a time on.</summary>
    public void WriteCounter(string name, SimTime at, int value)
    {
        if (at <= to)
        {
            Write("C", TraceTracks.WholeRun, name, SimTime.Max(at, from), ("args", $"{{\"value\":{value}}}"));
        }
    }

    /// <summary>Writes an arrow between two slices that are written already.</summary>
    public void WriteArrow(string name, TraceTrack sender, SimTime sent, TraceTrack receiver, SimTime received)
    {
        if (sent >= from && received <= to)
        {
            (string, string) category = ("cat", "\"message\"");
            (string, string) id = ("id", $"{++_flows}");
            Write("s", sender, name, sent, category, id);
            // "bp" binds the arrow to the slice around its end; without it, to the next one.
            Write("f", receiver, name, received, category, id, ("bp", "\"e\""));
        }
    }

    public void Complete()
    {
        _json.WriteEndArray();
        _json.WriteEndObject();
        _json.Flush();
    }

    public void Dispose() => _json.Dispose();

    private void Write(
        string phase, TraceTrack track, string name, SimTime at, params ReadOnlySpan<(string Key, string Json)> fields)
    {
        _json.WriteStartObject();
        _json.WriteString("ph", phase);
        _json.WriteNumber("pid", track.Process);
        _json.WriteNumber("tid", track.Thread);
        _json.WriteNumber("ts", at.Micros);
        _json.WriteString("name", name);
        foreach ((string key, string json) in fields)
        {
            _json.WritePropertyName(key);
            _json.WriteRawValue(json, skipInputValidation: true);
        }

        _json.WriteEndObject();
        if (_json.BytesPending > BufferSize)
        {
            _json.Flush();
        }
    }
}

/// <summary>What a track shows of an agent.</summary>
internal enum TrackContent
{
    /// <summary>Work, outages, and events that take no time.</summary>
    Work,

    /// <summary>The tasks that it has begun.</summary>
    Tasks,

    /// <summary>Its negotiations.</summary>
    Messages,
}

/// <summary>The tracks of a trace: agents as threads of their squads. Slices that overlap get tracks of their own.
/// <see cref="AgentId.None"/> has the faults and losses of the whole run.</summary>
internal sealed class TraceTracks(ExportedRun run, TraceWriter writer)
{
    /// <summary>The main thread of the process of the run as a whole.</summary>
    public static readonly TraceTrack WholeRun = new(1, 1);

    // Threads and processes share no numbers: a thread with its process's number counts as its main thread.
    private const int FirstThread = 1 << 24;
    private const int MaxInOrder = 100;

    private readonly Dictionary<string, int> _processes = [];
    private readonly Dictionary<(int Agent, TrackContent Content), List<Lane>> _tracks = [];

    private int _threads = FirstThread;

    /// <summary>The first of an agent's tracks with a content.</summary>
    public TraceTrack First(AgentId agent, TrackContent content) => AllOf(agent, content)[0].Track;

    /// <summary>The track for a slice: of those that are free, the one used last, so that rows do not change more than
    /// needed. Slices best come in the order of their ends.</summary>
    public TraceTrack For(AgentId agent, TrackContent content, SimTime start, SimTime end)
    {
        List<Lane> lanes = AllOf(agent, content);
        if (lanes.Where(lane => lane.FreeFrom <= start).MaxBy(lane => lane.FreeFrom) is not { } best)
        {
            lanes.Add(best = new Lane(Add(agent, content, lanes.Count)));
        }

        best.FreeFrom = end;
        return best.Track;
    }

    private List<Lane> AllOf(AgentId agent, TrackContent content) =>
        _tracks.GetOrAdd((agent.Index, content), _ => [new Lane(Add(agent, content, 0))]);

    private TraceTrack Add(AgentId agent, TrackContent content, int number)
    {
        bool isOfRun = agent == AgentId.None;
        string name = isOfRun ? "faults and losses" : run.NameOf(agent);
        string what = content == TrackContent.Work ? "" : " " + content.Word();
        var track = new TraceTrack(isOfRun ? WholeRun.Process : ProcessOf(agent), ++_threads);
        int order = (3 * (isOfRun ? 0 : agent.Index + 1)) + (int)content;
        writer.Name(
            track, name + what + (number > 0 ? $" ({number + 1})" : ""),
            (order * MaxInOrder) + Math.Min(number, MaxInOrder - 1));
        return track;
    }

    private int ProcessOf(AgentId agent) => _processes.GetOrAdd(run.SquadOf(agent) ?? "spawned agents", squad =>
    {
        int process = WholeRun.Process + 1 + _processes.Count;
        writer.Name(new TraceTrack(process, process), squad, process);
        return process;
    });

    private sealed record Lane(TraceTrack Track)
    {
        public SimTime FreeFrom { get; set; }
    }
}
