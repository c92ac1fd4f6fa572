using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Runs;

/// <summary>Counts transfers with their bytes and time. An event announces a whole transfer at its start, so the unsent
/// rest is subtracted after an interruption, a crash of the receiver, or the end of the run.</summary>
internal sealed class TransferLog
{
    private readonly SortedDictionary<(int Receiver, int Item), Passage> _latest = [];

    /// <summary>Earlier transfers that were replaced in <see cref="_latest"/> by a transfer of the same item to the
    /// same receiver; null if there are none.</summary>
    private List<(int Receiver, Passage Passage)>? _earlier;
    private long _count;
    private long _breaks;
    private double _bytes;
    private long _micros;

    public void OnMoved(int receiver, InputMoved moved, bool isData)
    {
        if (moved.IsBreak())
        {
            Stop((receiver, moved.Item), moved.Since);
            return;
        }

        _count++;
        _bytes += moved.Bytes;
        _micros += moved.Micros;
        if (isData && moved.Micros > 0)
        {
            if (_latest.TryGetValue((receiver, moved.Item), out Passage earlier))
            {
                (_earlier ??= []).Add((receiver, earlier));
            }

            _latest[(receiver, moved.Item)] = new Passage(moved.Since, moved.Micros, moved.Bytes, IsBroken: false);
        }
    }

    public void OnCrashed(int receiver, SimTime at)
    {
        foreach ((int, int) transfer in _latest.Keys.Where(key => key.Receiver == receiver).ToArray())
        {
            Stop(transfer, at);
        }
    }

    /// <summary>A Gantt bar for each data transfer, in the row of the receiving agent.</summary>
    public IEnumerable<GanttBar> Bars() =>
        from transfer in _latest.Select(one => (one.Key.Receiver, Passage: one.Value)).Concat(_earlier ?? [])
        let since = transfer.Passage.Since
        where transfer.Passage.Micros > 0
        select new GanttBar(
            transfer.Receiver, since.Seconds, (since + new SimDuration(transfer.Passage.Micros)).Seconds,
            ActivityType.Transfer);

    public void Report(MetricSet metrics, bool isData)
    {
        (long Micros, double Bytes)[] unsent = [.. _latest.Values.Select(passage => passage.After(metrics.At))];
        metrics.Set(CrewMetrics.Transfers, _count);
        metrics.Set(CrewMetrics.TransfersBytes, isData ? _bytes - unsent.Sum(rest => rest.Bytes) : double.NaN);
        metrics.Set(CrewMetrics.TransfersSeconds, (_micros - unsent.Sum(rest => rest.Micros)) / 1e6);
        if (isData && _count > 0)
        {
            metrics.Set(CrewMetrics.TransfersInterrupted, _breaks);
        }
    }

    private void Stop((int Receiver, int Item) transfer, SimTime at)
    {
        if (!_latest.TryGetValue(transfer, out Passage passage) || passage.After(at) is not { Micros: > 0 } rest)
        {
            return;
        }

        _breaks += passage.IsBroken ? 0 : 1;
        _bytes -= rest.Bytes;
        _micros -= rest.Micros;
        _latest[transfer] =
            new Passage(passage.Since, passage.Micros - rest.Micros, passage.Bytes - rest.Bytes, IsBroken: true);
    }

    private readonly record struct Passage(SimTime Since, long Micros, double Bytes, bool IsBroken)
    {
        public (long Micros, double Bytes) After(SimTime at)
        {
            long left = Micros - Math.Clamp((at - Since).Micros, 0, Micros);
            return (left, left > 0 ? Bytes * left / Micros : 0);
        }
    }
}
