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
    /// <summary>End of each epoch that was read, in microseconds.</summary>
    private ImmutableList<long> _ends = [];

    /// <summary>The first events after a time; more than <paramref name="count"/> only if they are simultaneous.
    /// </summary>
    public async Task<List<EventRecord>> AfterAsync(SimTime after, int count, CancellationToken cancellation)
    {
        SimTime last = after;
        return await EpochsFrom(EpochAt(after), cancellation).SelectMany(e => EventsOf(e, after, SimTime.Never))
            .TakeWhile((e, i) => e.Time <= (last = i < count ? e.Time : last)).ToListAsync(cancellation);
    }

    /// <summary>The last events before a time; more than <paramref name="count"/> only if they are simultaneous.
    /// </summary>
    public async Task<List<EventRecord>> BeforeAsync(SimTime before, int count, CancellationToken cancellation)
    {
        await EpochsFrom(EpochAt(before), cancellation).AnyAsync(e => e.UntilMicros >= before.Micros, cancellation);
        var found = new List<EventRecord>();
        for (long number = EpochAt(before); number > 0 && found.Count <= count; number--)
        {
            EpochBlock? epoch = await EpochsFrom(number, cancellation).FirstOrDefaultAsync(cancellation);
            found.InsertRange(0, epoch is null ? [] : EventsOf(epoch, new SimTime(-1), before));
        }

        return found.Count <= count ? found : found.FindAll(e => e.Time >= found[^count].Time);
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

    /// <summary>Reads epochs, and remembers where they end.</summary>
    private IAsyncEnumerable<EpochBlock> EpochsFrom(long number, CancellationToken cancellation) =>
        store.ReadEpochsAsync(read.Record.Id, number, cancellation).Select(epoch =>
        {
            ImmutableInterlocked.Update(
                ref _ends, ends => epoch.Number == ends.Count + 1 ? ends.Add(epoch.UntilMicros) : ends);
            return epoch;
        });
}
