using System.Collections.Immutable;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Store;

namespace TaskSwarm.Web;

/// <summary>Reads a run's events around any instant. Remembers where its epochs end, so that a long run is read from
/// its start only once.</summary>
internal sealed class EventPages(RunStore store, PersistedRun read)
{
    private readonly string _run = read.Record.Id;

    /// <summary>End of each epoch that was read, in microseconds.</summary>
    private ImmutableList<long> _ends = [];

    /// <summary>The first events after a time; more than <paramref name="count"/> only if they are simultaneous.
    /// </summary>
    public async Task<List<EventRecord>> AfterAsync(SimTime after, int count, CancellationToken cancellation)
    {
        var found = new List<EventRecord>();
        await foreach (EpochBlock epoch in store.ReadEpochsAsync(_run, EpochAt(after), cancellation))
        {
            Remember(epoch);
            foreach (EventRecord record in EventsOf(epoch, after, SimTime.Never))
            {
                if (found.Count >= count && (count == 0 || record.Time > found[^1].Time))
                {
                    return found;
                }

                found.Add(record);
            }
        }

        return found;
    }

    /// <summary>The last events before a time; more than <paramref name="count"/> only if they are simultaneous.
    /// </summary>
    public async Task<List<EventRecord>> BeforeAsync(SimTime before, int count, CancellationToken cancellation)
    {
        var found = new List<EventRecord>();
        long number = EpochAt(before);
        await foreach (EpochBlock epoch in store.ReadEpochsAsync(_run, number, cancellation))
        {
            Remember(epoch);
            number = epoch.Number;
            if (epoch.UntilMicros >= before.Micros)
            {
                break;
            }
        }

        for (; number > 0 && found.Count <= count; number--)
        {
            EpochBlock? epoch = await store.ReadEpochsAsync(_run, number, cancellation)
                .FirstOrDefaultAsync(cancellation);
            found.InsertRange(0, epoch is null ? [] : EventsOf(epoch, new SimTime(-1), before));
        }

        int first = Math.Max(0, found.Count - count);
        while (first > 0 && first < found.Count && found[first - 1].Time == found[first].Time)
        {
            first--;
        }

        return found[first..];
    }

    private IEnumerable<EventRecord> EventsOf(EpochBlock epoch, SimTime after, SimTime before) =>
        WindowCodec.Split(epoch)
            .Where(bytes => WindowCodec.ReadBounds(bytes) is var window
                && window.End >= after && window.Start <= before)
            .SelectMany(bytes => read.Read(bytes, withMessages: false).Events)
            .Where(e => e.Time > after && e.Time < before);

    /// <summary>The number of the epoch that contains a time, or the first one that was not read yet.</summary>
    private long EpochAt(SimTime time) =>
        (_ends.BinarySearch(time.Micros) is var index && index < 0 ? ~index : index) + 1;

    private void Remember(EpochBlock epoch) => ImmutableInterlocked.Update(
        ref _ends, ends => epoch.Number == ends.Count + 1 ? ends.Add(epoch.UntilMicros) : ends);
}
