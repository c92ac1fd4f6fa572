using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Configuration;
using Akka.Serialization;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Store;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Tables;

namespace TaskSwarm;

/// <summary>Lets any Akka program read the journal of a store, in which a run's id is its persistence id.</summary>
/// <remarks>An epoch is read as an array of <see cref="EventRecord"/>. A <see cref="RunState"/> marks that the run is
/// resumed or has ended. A fork has no rows for the epochs that it shares with its ancestors, so the array of its first
/// own epoch begins with their events.</remarks>
public sealed class RunSerializer : SerializerWithStringManifest
{
    private readonly ConcurrentDictionary<string, PersistedRun> _runOfWriter = [];
    private readonly RunArchive _archive;
    private readonly bool _addsInherited;

    /// <summary>Opens the store, which has the layouts of older versions and the pieces of large epochs.</summary>
    /// <param name="system">The actor system.</param>
    /// <param name="settings">Its entry in <c>serialization-settings</c>, with the address as <c>store</c>. A
    /// program that reads a fork's ancestors itself sets <c>inherited-events = off</c>.</param>
    public RunSerializer(ExtendedActorSystem system, Config settings)
        : base(system)
    {
        _addsInherited = settings.GetBoolean("inherited-events", true);
        var address = StoreAddress.Parse(settings.GetString("store", ""));
        RunStore store = Task.Run(() => RunStore.OpenAsync(address, new StoreOptions { CreateIfMissing = false }))
            .GetAwaiter().GetResult();
        system.RegisterOnTermination(() => store.DisposeAsync().AsTask().GetAwaiter().GetResult());
        _archive = new(store, TaskSwarmApp.Create().Catalog.Loader, new RunService(Serilog.Core.Logger.None));
    }

    /// <inheritdoc/>
    public override int Identifier => StoreSerializer.Id;

    /// <inheritdoc/>
    public override string Manifest(object o) => throw new NotSupportedException("Only TaskSwarm writes runs.");

    /// <inheritdoc/>
    public override byte[] ToBinary(object obj) => throw new NotSupportedException("Only TaskSwarm writes runs.");

    /// <inheritdoc/>
    public override object FromBinary(byte[] bytes, string manifest)
    {
        object item = new StoreSerializer(system).FromBinary(bytes, manifest);
        return item is EpochRecord record ? Task.Run(() => EventsAsync(record)).GetAwaiter().GetResult() : item;
    }

    private async Task<EventRecord[]> EventsAsync(EpochRecord record)
    {
        Session session = _archive.Store.Reading("while a run was read", CancellationToken.None);
        PersistedRun run = _runOfWriter[record.Writer] = _runOfWriter.GetValueOrDefault(record.Writer)
            ?? await _archive.FindAsync(await JournalTable.RunOfAsync(session, record));
        RunRow row = await RunTable.RequireAsync(session, run.Record.Id);
        ChecksumChainState before = await EpochChainVerifier.LinkAsync(session, row, record.Epoch - 1);
        EpochBlock epoch = await EpochChainVerifier.OpenAsync(session, row, record, record.Epoch, before);
        bool isFirstOfFork = row.ForkEpoch > 0 && record.Epoch == row.ForkEpoch + 1;
        if (!_addsInherited || !isFirstOfFork)
        {
            return [.. EventsOf(run, epoch)];
        }

        return await _archive.Store.ScanEpochsAsync(run.Record.Id, CancellationToken.None)
            .Take(checked((int)row.ForkEpoch)).Append(epoch).SelectMany(each => EventsOf(run, each)).ToArrayAsync();
    }

    private static IEnumerable<EventRecord> EventsOf(PersistedRun run, EpochBlock epoch) =>
        WindowCodec.Split(epoch).SelectMany(window => run.Read(window, withMessages: false).Events);
}
