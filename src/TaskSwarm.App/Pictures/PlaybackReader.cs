using System.Runtime.InteropServices;
using System.Text.Json;
using SkiaSharp;
using TaskSwarm.Hosting.Playback;

namespace TaskSwarm.App.Pictures;

/// <summary>Reads from a playback where everything is at a time, as the page does.</summary>
internal sealed class PlaybackReader
{
    private readonly byte[] _file;
    private readonly uint[] _pathFirst, _pathTime, _statusFirst, _statusTime, _changeFirst, _changeTime;
    private readonly ushort[] _pathX, _pathY, _pathZ, _statusHeld;
    private readonly uint[] _lightFirst, _lightTime, _absentFirst, _absentTime;
    private readonly int[] _lightRgb, _absent;
    private readonly byte[] _statusValue, _changeKind;

    public PlaybackReader(byte[] file)
    {
        _file = file;
        Header = JsonSerializer.Deserialize<PlaybackHeader>(
            PlaybackFile.HeaderOf(file).Span, JsonSerializerOptions.Web)!;
        (_pathFirst, _pathTime) = (Column<uint>("path.first"), Column<uint>("path.time"));
        (_pathX, _pathY, _pathZ) = (Column<ushort>("path.x"), Column<ushort>("path.y"), Column<ushort>("path.z"));
        (_statusFirst, _statusTime) = (Column<uint>("status.first"), Column<uint>("status.time"));
        (_statusValue, _statusHeld) = (Column<byte>("status.value"), Column<ushort>("status.held"));
        (_changeFirst, _changeTime) = (Column<uint>("change.first"), Column<uint>("change.time"));
        _changeKind = Column<byte>("change.kind");
        (_lightFirst, _lightTime) = (Column<uint>("light.first"), Column<uint>("light.time"));
        _lightRgb = Column<int>("light.rgb");
        (_absentFirst, _absentTime) = (Column<uint>("absent.first"), Column<uint>("absent.time"));
        _absent = Column<int>("absent.value");
    }

    public PlaybackHeader Header { get; }

    public bool HasLights => _lightFirst.Length > 0;

    /// <summary>A column; empty if the run has none.</summary>
    public T[] Column<T>(string name)
        where T : unmanaged
        => Header.Columns.TryGetValue(name, out PlaybackColumn? column)
            ? MemoryMarshal.Cast<byte, T>(_file.AsSpan(column.Offset))[..column.Length].ToArray()
            : [];

    /// <summary>An agent's position, linear between the rows around a tick; null if it has none.</summary>
    public SKPoint3? PositionAt(int agent, double tick)
    {
        (int from, int to) = ((int)_pathFirst[agent], (int)_pathFirst[agent + 1]);
        if (from == to)
        {
            return null;
        }

        int row = Math.Max(from, LastUpTo(_pathTime, from, to, tick));
        int next = Math.Min(row + 1, to - 1);
        double span = (double)_pathTime[next] - _pathTime[row];
        double part = span > 0 ? Math.Clamp((tick - _pathTime[row]) / span, 0, 1) : 0;
        return Place(
            Between(_pathX, row, next, part), Between(_pathY, row, next, part), Between(_pathZ, row, next, part));
    }

    /// <summary>The points at which an agent's path bends between two ticks, with the ends, oldest first. Two points at
    /// the same tick are a jump.</summary>
    public IEnumerable<(double Tick, SKPoint3 At)> PathOf(int agent, double from, double to)
    {
        (int first, int end) = ((int)_pathFirst[agent], (int)_pathFirst[agent + 1]);
        if (end - first < 2)
        {
            yield break;
        }

        yield return (from, PositionAt(agent, from)!.Value);
        for (int row = LastUpTo(_pathTime, first, end, from) + 1; row < end && _pathTime[row] < to; row++)
        {
            yield return (_pathTime[row], Place(_pathX[row], _pathY[row], _pathZ.Length == 0 ? 0 : _pathZ[row]));
        }

        yield return (to, PositionAt(agent, to)!.Value);
    }

    /// <summary>An agent's status (0 idle, 1 busy, 2 down, 3 gone) and the number of tasks that it holds.</summary>
    public (int Status, int Held) StatusAt(int agent, double tick)
    {
        int row = LastUpTo(_statusTime, (int)_statusFirst[agent], (int)_statusFirst[agent + 1], tick);
        return row < _statusFirst[agent] ? (0, 0) : (_statusValue[row], _statusHeld[row]);
    }

    /// <summary>Whether an agent is not yet or no longer there, as a vehicle before and after its trip.</summary>
    public bool IsAbsent(int agent, double tick) =>
        _absent.Length > 0
        && LastUpTo(_absentTime, (int)_absentFirst[agent], (int)_absentFirst[agent + 1], tick) is var row
        && row >= _absentFirst[agent] && _absent[row] == 1;

    /// <summary>The colour of an agent's light; null while it is dark.</summary>
    public SKColor? LightAt(int agent, double tick) =>
        HasLights && LastUpTo(_lightTime, (int)_lightFirst[agent], (int)_lightFirst[agent + 1], tick) is var row
        && row >= _lightFirst[agent] && _lightRgb[row] != 0
            ? new SKColor(0xFF000000 | (uint)_lightRgb[row])
            : null;

    /// <summary>A task's last change up to a tick; null before the first.</summary>
    public string? ChangeOf(int task, double tick)
    {
        int row = LastUpTo(_changeTime, (int)_changeFirst[task], (int)_changeFirst[task + 1], tick);
        return row < _changeFirst[task] ? null : Header.ChangeKinds[_changeKind[row]];
    }

    /// <summary>The world coordinates of stored ones.</summary>
    public SKPoint3 Place(double x, double y, double z) => new(Along(x, 0), Along(y, 1), Along(z, 2));

    /// <summary>The last index whose value is at most a limit; the one before the first if there is none.</summary>
    public static int LastUpTo(uint[] values, int from, int to, double most)
    {
        (int low, int high) = (from, to);
        while (low < high)
        {
            int middle = (low + high) / 2;
            (low, high) = values[middle] <= most ? (middle + 1, high) : (low, middle);
        }

        return low - 1;
    }

    private float Along(double stored, int axis)
    {
        PlaybackBox box = Header.Box;
        return (float)(box.Min[axis] + (stored / ushort.MaxValue * (box.Max[axis] - box.Min[axis])));
    }

    private static double Between(ushort[] values, int row, int next, double part) =>
        values.Length == 0 ? 0 : values[row] + (part * (values[next] - values[row]));
}
