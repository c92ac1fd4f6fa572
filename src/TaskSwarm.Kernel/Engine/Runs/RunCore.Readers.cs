using System.Reflection;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;

namespace TaskSwarm.Kernel.Runs;

/// <content>The readers of a run, which get what was committed and cannot change it.</content>
public sealed partial class RunCore
{
    private readonly IRunReader[] _readers;
    private readonly IMessageReader[] _messageReaders;
    private readonly IRegionReader[] _regionReaders;
    private readonly IAgentInspector[] _inspectors;
    private readonly IRunLedger _ledger;
    private bool? _readsWorld;

    /// <summary>The ledger first.</summary>
    internal IRunReader[] Readers => _readers;

    /// <summary>Lets the readers fall behind the windows; null: they read in the commit. Only for a distributed run
    /// that does not <see cref="ReadsWorld"/>.</summary>
    internal IReaderTrail? Trail { get; set; }

    internal bool ReadsMessages => _messageReaders.Length > 0;

    /// <summary>Whether a reader has an <see cref="IRunReader.OnWindow"/> of its own, and so may look at any body after
    /// any window.</summary>
    internal bool ReadsWorld => _readsWorld ??= Array.Exists(_readers, HasOwnOnWindow);

    /// <summary>The readers' sums of one region's events in a window.</summary>
    internal List<ReaderSum> SumUp(IReadOnlyList<EventRecord> events)
    {
        List<ReaderSum> sums = [];
        for (int reader = 0; reader < _regionReaders.Length && events.Count > 0; reader++)
        {
            foreach (RegionSum sum in _regionReaders[reader].SumUp(events))
            {
                sums.Add(new ReaderSum(reader, sum));
            }
        }

        return sums;
    }

    /// <summary>Gives the readers the regions' sums of a window, then its events, and then its messages, all in commit
    /// order.</summary>
    internal void Read(
        ReadOnlySpan<ReaderSum> sums, ReadOnlySpan<EventRecord> events, ReadOnlySpan<MessageRecord> messages)
    {
        foreach ((int reader, RegionSum sum) in sums)
        {
            _regionReaders[reader].OnSum(sum);
        }

        foreach (EventRecord said in events)
        {
            if (_ledger.Reconcile(said) is not EventRecord record)
            {
                continue;
            }

            if (record.Event is AgentCrashed)
            {
                Progress.CountFailure();
            }

            foreach (IRunReader reader in _readers)
            {
                reader.OnEvent(record);
            }
        }

        foreach (MessageRecord record in messages)
        {
            foreach (IMessageReader reader in _messageReaders)
            {
                reader.OnMessage(record);
            }
        }

        Progress.SetTasks(_ledger.Count, _ledger.Done);
    }

    private static bool HasOwnOnWindow(IRunReader reader)
    {
        InterfaceMapping map = reader.GetType().GetInterfaceMap(typeof(IRunReader));
        int method = Array.FindIndex(map.InterfaceMethods, static m => m.Name == nameof(IRunReader.OnWindow));

        // No reader of the kernel looks at the world, so those methods are empty defaults.
        return map.TargetMethods[method].DeclaringType!.Assembly != typeof(IRunReader).Assembly;
    }
}

/// <summary>Calls <see cref="RunCore.Read"/> for one window after another, possibly later and on another thread.
/// </summary>
internal interface IReaderTrail
{
    /// <summary>Takes a window, whose memory the run reuses afterwards.</summary>
    void Add(ReadOnlySpan<ReaderSum> sums, ReadOnlySpan<EventRecord> events, ReadOnlySpan<MessageRecord> messages);

    /// <summary>Blocks until all windows are read, and throws what a reader has thrown.</summary>
    void CatchUp();
}
