using System.Runtime.InteropServices;
using System.Text.Json;
using SkiaSharp;
using TaskSwarm.Reports.Playback;

namespace TaskSwarm.Reports.Pictures.Frames;

/// <summary>Reads from a playback where everything is at a time, as the page does.</summary>
internal sealed class PlaybackReader
{
    private readonly byte[] _file;
    private readonly Rows _path, _status, _change, _light, _absence;
    private readonly ushort[] _pathX, _pathY, _pathZ, _statusHeld;
    private readonly int[] _lightRgb, _absent;
    private readonly byte[] _statusValue, _changeKind;

    public PlaybackReader(byte[] file)
    {
        _file = file;
        Header = JsonSerializer.Deserialize<PlaybackHeader>(
            PlaybackFile.HeaderOf(file).Span, JsonSerializerOptions.Web)!;
        Rows RowsOf(string name) => new(Column<uint>($"{name}.first"), Column<uint>($"{name}.time"));
        _path = RowsOf("path");
        _status = RowsOf("status");
        _change = RowsOf("change");
        _light = RowsOf("light");
        _absence = RowsOf("absent");
        _pathX = Column<ushort>("path.x");
        _pathY = Column<ushort>("path.y");
        _pathZ = Column<ushort>("path.z");
        _statusValue = Column<byte>("status.value");
        _statusHeld = Column<ushort>("status.held");
        _changeKind = Column<byte>("change.kind");
        _lightRgb = Column<int>("light.rgb");
        _absent = Column<int>("absent.value");
    }

    public PlaybackHeader Header { get; }

    public bool HasLights => _lightRgb.Length > 0;

    /// <summary>A column; empty if the run has none.</summary>
    public T[] Column<T>(string name)
        where T : unmanaged
        => Header.Columns.TryGetValue(name, out PlaybackColumn? column)
            ? MemoryMarshal.Cast<byte, T>(_file.AsSpan(column.Offset))[..column.Length].ToArray()
            : [];

    /// <summary>An agent's position, linear between the rows around a tick; null if it has none.</summary>
    public SKPoint3? PositionAt(int agent, double tick)
    {
        (int from, int to) = _path.Of(agent);
        if (from == to)
        {
            return null;
        }

        int row = _path.At(agent, tick) ?? from;
        int next = Math.Min(row + 1, to - 1);
        double span = (double)_path.Time[next] - _path.Time[row];
        double part = span > 0 ? Math.Clamp((tick - _path.Time[row]) / span, 0, 1) : 0;
        return Between(row, next, part);
    }

    /// <summary>The points at which an agent's path bends between two ticks, with the ends, oldest first. Two points at
    /// the same tick are a jump.</summary>
    public IEnumerable<(double Tick, SKPoint3 At)> PathOf(int agent, double from, double to)
    {
        (int first, int end) = _path.Of(agent);
        int next = LastUpTo(_path.Time, first, end, from) + 1;
        return end - first < 2 ? [] : Enumerable.Range(next, end - next).TakeWhile(row => _path.Time[row] < to)
            .Select(row => ((double)_path.Time[row], Between(row, row, 0)))
            .Prepend((from, PositionAt(agent, from)!.Value)).Append((to, PositionAt(agent, to)!.Value));
    }

    /// <summary>An agent's status and the number of tasks that it holds.</summary>
    public (PlaybackStatus Status, int Held) StatusAt(int agent, double tick) =>
        _status.At(agent, tick) is int row ? ((PlaybackStatus)_statusValue[row], _statusHeld[row]) : default;

    /// <summary>Whether an agent is not yet or no longer there, as a vehicle before and after its trip.</summary>
    public bool IsAbsent(int agent, double tick) => _absence.At(agent, tick) is int row && _absent[row] == 1;

    /// <summary>The colour of an agent's light; null while it is dark.</summary>
    public SKColor? LightAt(int agent, double tick) =>
        _light.At(agent, tick) is int row && _lightRgb[row] != 0
            ? new SKColor(0xFF000000 | (uint)_lightRgb[row])
            : null;

    /// <summary>A task's last change up to a tick; null before the first.</summary>
    public string? ChangeOf(int task, double tick) =>
        _change.At(task, tick) is int row ? Header.ChangeKinds[_changeKind[row]] : null;

    /// <summary>The columns <c>NAME.from</c> and <c>NAME.to</c>.</summary>
    public (int From, int To)[] Pairs(string name) => [.. Column<int>($"{name}.from").Zip(Column<int>($"{name}.to"))];

    /// <summary>Three columns as places in the world.</summary>
    public SKPoint3[] Places(string x, string y, string z) =>
        [.. Column<ushort>(x).Zip(Column<ushort>(y), Column<ushort>(z)).Select(p => Place(p.First, p.Second, p.Third))];

    /// <summary>The last index whose value is at most a limit; the one before the first if there is none.</summary>
    public static int LastUpTo(uint[] values, int from, int to, double max)
    {
        int low = from;
        int high = to;
        while (low < high)
        {
            int middle = (low + high) / 2;
            (low, high) = values[middle] <= max ? (middle + 1, high) : (low, middle);
        }

        return low - 1;
    }

    private SKPoint3 Place(double x, double y, double z) => new(Along(x, 0), Along(y, 1), Along(z, 2));

    private float Along(double stored, int axis) =>
        (float)(Header.Box.Min[axis] + (stored / ushort.MaxValue * (Header.Box.Max[axis] - Header.Box.Min[axis])));

    private SKPoint3 Between(int row, int next, double part)
    {
        double Of(ushort[] values) => values.Length == 0 ? 0 : values[row] + (part * (values[next] - values[row]));
        return Place(Of(_pathX), Of(_pathY), Of(_pathZ));
    }

    /// <summary>Rows in order of their owners and, for each owner, of time.</summary>
    private sealed record Rows(uint[] First, uint[] Time)
    {
        public (int From, int To) Of(int owner) => ((int)First[owner], (int)First[owner + 1]);

        /// <summary>An owner's last row up to a tick; null if there is none.</summary>
        public int? At(int owner, double tick)
        {
            (int from, int to) = First.Length == 0 ? (0, 0) : Of(owner);
            return LastUpTo(Time, from, to, tick) is int row && row >= from ? row : null;
        }
    }
}
