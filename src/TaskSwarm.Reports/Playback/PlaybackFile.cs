using System.Buffers;
using System.IO.Compression;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Playback;

/// <summary>
/// The binary file from which the page plays a run: a JSON header and typed columns. <c>playback.ts</c> reads it, and
/// describes its contents.
/// </summary>
internal sealed class PlaybackFile
{
    private const uint Version = 1;
    private const int Start = 12;
    private const int Alignment = 8;

    private readonly OrderedDictionary<string, PlaybackColumn> _columns = [];
    private readonly ArrayBufferWriter<byte> _data = new();

    /// <summary>Adds a column of whole numbers or floats.</summary>
    public void Add<T>(string name, IEnumerable<T> values)
        where T : unmanaged
    {
        T[] column = values as T[] ?? [.. values];
        _columns.Add(name, new PlaybackColumn(TypeOf<T>(), _data.WrittenCount, column.Length));
        ReadOnlySpan<byte> bytes = MemoryMarshal.AsBytes<T>(column);
        bytes.CopyTo(_data.GetSpan(Aligned(bytes.Length)));
        _data.Advance(Aligned(bytes.Length));
    }

    /// <summary>Adds the column <c>NAME.first</c>: where each group begins among the rows, which it returns.</summary>
    public List<T> AddGroups<T>(string name, IEnumerable<IEnumerable<T>> groups)
    {
        List<uint> first = [0];
        List<T> rows = [];
        foreach (IEnumerable<T> group in groups)
        {
            rows.AddRange(group);
            first.Add((uint)rows.Count);
        }

        Add($"{name}.first", first);
        return rows;
    }

    public byte[] ToBytes(PlaybackHeader header)
    {
        // The offsets are part of the header, on whose length they depend.
        int at = 0;
        byte[] json = Serialize(header, at);
        while (at < Aligned(Start + json.Length))
        {
            at = Aligned(Start + json.Length);
            json = Serialize(header, at);
        }

        return
        [
            .. "TSPB"u8, .. BitConverter.GetBytes(Version), .. BitConverter.GetBytes(json.Length), .. json,
            .. new byte[at - Start - json.Length], .. _data.WrittenSpan,
        ];
    }

    /// <summary>The header of a file, as JSON in UTF-8.</summary>
    public static ReadOnlyMemory<byte> HeaderOf(byte[] file) => file.AsMemory(Start, BitConverter.ToInt32(file, 8));

    /// <summary>A file as text within a page: gzip, then base64.</summary>
    public static string Pack(byte[] file)
    {
        using var packed = new MemoryStream();
        using (var zip = new GZipStream(packed, CompressionLevel.SmallestSize, leaveOpen: true))
        {
            zip.Write(file);
        }

        return Convert.ToBase64String(packed.GetBuffer(), 0, (int)packed.Length);
    }

    private byte[] Serialize(PlaybackHeader header, int offset)
    {
        var columns = _columns.ToDictionary(c => c.Key, c => c.Value with { Offset = offset + c.Value.Offset });
        return JsonSerializer.SerializeToUtf8Bytes(header with { Columns = columns }, JsonSerializerOptions.Web);
    }

    private static int Aligned(int length) => (length + Alignment - 1) / Alignment * Alignment;

    private static string TypeOf<T>()
    {
        if (typeof(T) == typeof(byte))
        {
            return "u8";
        }

        if (typeof(T) == typeof(ushort))
        {
            return "u16";
        }

        if (typeof(T) == typeof(uint))
        {
            return "u32";
        }

        if (typeof(T) == typeof(int))
        {
            return "i32";
        }

        if (typeof(T) == typeof(float))
        {
            return "f32";
        }

        throw new NotSupportedException($"A playback has no columns of {typeof(T).Name}.");
    }
}

/// <summary>The header of a playback; its fields are those of <c>Header</c> in <c>playback.ts</c>.</summary>
internal sealed record PlaybackHeader(
    PlaybackRun Run, double Tick, double Begin, double End, double Planned,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<ClockPeriod>? Clock,
    string Space, PlaybackBox Box, IReadOnlyList<PlaybackMark> Marks, IReadOnlyList<PlaybackArea> Areas,
    PlaybackScenery? Scenery,
    int AgentCount, IReadOnlyList<string> Agents, IReadOnlyList<string> Squads, IReadOnlyList<string> Tasks,
    IReadOnlyList<string> ChangeKinds, IReadOnlyList<string> BarKinds, IReadOnlyList<string> MomentKinds,
    IReadOnlyList<string> MessageKinds, IReadOnlyList<string> Texts, long MessageTotal,
    IReadOnlyList<PlaybackMetric> Metrics, IReadOnlyList<PlaybackFigure> Figures, PlaybackDensity? Density,
    Dictionary<string, PlaybackColumn> Columns)
{
    /// <summary>Null if the agents are too many to be shown singly.</summary>
    public PlaybackMechanics? Mechanics { get; init; }

    /// <summary>The role of each of <see cref="MessageKinds"/> in the contract net; null for none.</summary>
    public IReadOnlyList<string?> MessageRoles { get; init; } = [];

    public IReadOnlyList<PlaybackFailure> Failures { get; init; } = [];

    /// <summary>Empty unless the run has ended on a cluster.</summary>
    public IReadOnlyList<PlaybackPlacement> Placements { get; init; } = [];
}

/// <summary>The agents of each node of a cluster, from a simulated second on.</summary>
internal sealed record PlaybackPlacement(double From, IReadOnlyList<NodeAgents> Nodes);

/// <summary>A run's identity and state: what its scenario is about, what it did not achieve in a few words, the first
/// findings of the audit in a sentence each, and why tasks are not done. What does not apply is empty.</summary>
internal sealed record PlaybackRun(
    string Id, string Name, string Kind, string Strategy, string Seed, string State, string EndReason, string Reproduce,
    PlaybackFork? Fork, string Description, string Shortfall, IReadOnlyList<string> Findings,
    IReadOnlyList<PlaybackUndone> Undone)
{
    /// <summary>What people call a task of this kind.</summary>
    public string Noun { get; init; } = "task";
}

/// <summary>A number of tasks that are not done for the same reason.</summary>
internal sealed record PlaybackUndone(string Reason, int Count);

internal sealed record PlaybackFork(string Parent, double At, IReadOnlyList<ForkChange> Changes);

/// <summary>Corners of the world: stored coordinates go from 0 at the first to 65,535 at the second.</summary>
internal sealed record PlaybackBox(double[] Min, double[] Max);

internal sealed record PlaybackMark(string Name, string Kind, double[] At, double Radius)
{
    /// <summary>The most points of a <see cref="Path"/>.</summary>
    private const int MaxPoints = 2000;

    /// <summary>Seconds, east, north and up of each point between which it moves; null if it stands.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<double[]>? Path { get; init; }

    public static PlaybackMark Of(Mark mark, double[] at)
    {
        int stride = 1 + (mark.Path.Count / MaxPoints);
        IEnumerable<double[]> points = mark.Path.Where((_, i) => i % stride == 0 || i == mark.Path.Count - 1)
            .Select(point => new[] { point.Seconds, point.At.X, point.At.Y, point.At.Z });
        return new PlaybackMark(mark.Name, mark.Kind.Word(), at, mark.Radius)
        {
            Path = mark.Path.Count > 0 ? [.. points] : null,
        };
    }

    /// <summary>The mark as it is at a time, s.</summary>
    public PlaybackMark MovedTo(double seconds)
    {
        if (Path is null)
        {
            return this;
        }

        Vec3 place = new Mark(Name, new Vec3(At[0], At[1], At[2]), MarkKind.Waypoint)
        {
            Path = [.. Path.Select(point => (point[0], new Vec3(point[1], point[2], point[3])))],
        }.PlaceAt(seconds);
        return this with { At = [place.X, place.Y, place.Z] };
    }
}

/// <summary>An area. Only a polygon has corners, east and north; only one that is not always there has the seconds from
/// and until which it is.</summary>
internal sealed record PlaybackArea(
    string Name, string Form, double[] Low, double[] High, bool IsObstacle, double[][]? Corners = null,
    double[]? During = null, bool IsWalled = false)
{
    /// <summary>Whether the area is there at a time, in seconds.</summary>
    public bool HoldsAt(double seconds) => During is not [var from, var until] || (from <= seconds && seconds < until);
}

/// <summary>A metric with the column of its curve. Its template is its declared key, with a star in place of its part.
/// </summary>
internal sealed record PlaybackMetric(
    string Name, string Label, string Unit, string Column, string Template, string Part)
{
    /// <inheritdoc cref="UndeclaredMetric.GroupOf"/>
    public string Group => UndeclaredMetric.GroupOf(Name);
}

internal sealed record PlaybackDensity(int Width, int Height, int Most);

internal sealed record PlaybackColumn(string Type, int Offset, int Length);

/// <summary>Converts simulated time into the ticks of a playback.</summary>
/// <param name="planned">The time at which the scenario ends at the latest, so that ticks never change during a
/// run.</param>
internal readonly struct PlaybackClock(SimTime planned)
{
    public const uint Never = uint.MaxValue;

    private const double MaxTicks = 4e9;

    /// <summary>Seconds in one tick: a power of two, so that converting ticks to seconds and back is exact.</summary>
    public double Tick { get; } = Math.Pow(2, Math.Ceiling(Math.Log2(Math.Max(planned.Seconds, 1e-6) / MaxTicks)));

    /// <summary>The tick of an instant; instants far beyond the planned end share the last one.</summary>
    public uint Of(SimTime at) =>
        at == SimTime.Never ? Never : (uint)Math.Clamp(Math.Floor(at.Seconds / Tick), 0, Never - 1);

    /// <summary>The first instant of a tick.</summary>
    public SimTime InstantOf(uint tick) => new((long)Math.Ceiling(tick * Tick * 1e6));
}

/// <summary>Numbers words in the order of their first use. Those beyond the maximum become the first.</summary>
internal sealed class WordTable(int max, params string[] first)
{
    private readonly OrderedDictionary<string, bool> _words = new(first.Select(w => KeyValuePair.Create(w, true)));

    public IReadOnlyList<string> Words => _words.Keys;

    public int Of(string word) =>
        _words.Count < max && _words.TryAdd(word, true) ? _words.Count - 1 : Math.Max(0, _words.IndexOf(word));
}
