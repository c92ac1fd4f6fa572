using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Runs;

/// <summary>
/// Groups windows into epochs. An epoch is closed when it is large enough for a commit, or when a crash would lose too
/// much real time. The boundaries have no effect on the run.
/// </summary>
internal sealed class EpochPacker(StorageSettings settings, RunKeep keep, long lastNumber)
{
    private readonly WindowCodec _codec = new();
    private readonly ConcurrentBag<StateWriter> _free = [];
    private StateWriter _windows = new();
    private readonly StateWriter _one = new();
    private TimeSpan _timeout = settings.FirstEpochTime;
    private long _number = lastNumber;
    private long _opened = Stopwatch.GetTimestamp();
    private long _first;
    private long _last;
    private long _events;
    private ulong _chain;
    private SimTime _end;

    /// <summary>Whether the current epoch has no windows.</summary>
    public bool IsEmpty => _first == 0;

    /// <returns>Whether the epoch should be closed now.</returns>
    public bool Add(in WindowCommit commit, Kernel.World.WorldView? world)
    {
        if (IsEmpty)
        {
            _first = commit.Window.Number;
            _opened = Stopwatch.GetTimestamp();
        }

        _last = commit.Window.Number;
        _end = commit.Window.End;
        _chain = commit.Chain;
        _events += commit.Events.Count;
        if (keep == RunKeep.Events)
        {
            _one.Clear();
            _codec.Write(_one, commit, world);
            _windows.Write(_one.Written.Span);
        }

        return _windows.Length >= settings.EpochBytes || Stopwatch.GetElapsedTime(_opened) >= _timeout;
    }

    public EpochBlock Close()
    {
        StateWriter windows = _windows;
        var block = new EpochBlock(
            ++_number, _first, _last, _end.Micros, _events, TextOf(_chain), windows.Written)
        {
            OnPacked = () => _free.Add(windows),
        };
        _windows = _free.TryTake(out StateWriter? free) ? free : new StateWriter();
        _windows.Clear();
        _first = 0;
        _events = 0;
        _timeout = settings.EpochTime;
        return block;
    }

    public static string TextOf(ulong chain) => chain.ToString("x16", CultureInfo.InvariantCulture);
}
