using System.Collections.Immutable;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Sql.Config;
using Akka.Persistence.Sql.Journal;
using Akka.Serialization;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Writing;

/// <summary>The actor system of a store's writers, with its journal and snapshot store.</summary>
/// <remarks>
/// Separate from the run's actor system: it must outlive that system to seal the run, and its journal is bound to one
/// database. It logs nothing; errors reach the user through <see cref="StoreOptions.OnTrouble"/> and exceptions.
/// </remarks>
internal sealed class PersistenceSystem(Database database)
{
    private readonly Lazy<Task<ActorSystem>> _system = new(() => Task.Run(() => Create(database)));

    /// <summary>The actor system; the first call starts it.</summary>
    public Task<ActorSystem> StartAsync() => _system.Value;

    public async Task StopAsync()
    {
        if (_system.IsValueCreated)
        {
            await (await _system.Value).Terminate();
        }
    }

    private static ActorSystem Create(Database database)
    {
        // The circuit breaker must never open: the commit loop decides when to retry.
        Config config = ConfigurationFactory.ParseString(string.Create(CultureInfo.InvariantCulture, $$"""
            akka {
              loggers = []
              loglevel = OFF
              stdout-loglevel = OFF
              log-dead-letters = off
              coordinated-shutdown.run-by-clr-shutdown-hook = off
              actor {
                guardian-supervisor-strategy = "Akka.Actor.StoppingSupervisorStrategy"
                serializers.taskswarm-store = "{{Name(typeof(StoreSerializer))}}"
                serialization-bindings {
                  "{{Name(typeof(StoredRecord))}}" = taskswarm-store
                }
              }
              persistence {
                journal.plugin = "akka.persistence.journal.sql"
                journal.auto-start-journals = ["akka.persistence.journal.sql"]
                journal.sql {
                  class = "{{Name(typeof(StoreJournal))}}"
                  plugin-dispatcher = "akka.actor.default-dispatcher"
                  provider-name = "{{database.ProviderName}}"
                  connection-string = "set by code"
                  auto-initialize = off
                  tag-write-mode = Csv
                  parallelism = 2
                  table-mapping = default
                  default {
                    journal { table-name = taskswarm_journal, use-writer-uuid-column = false }
                  }
                  circuit-breaker { max-failures = 1000000, call-timeout = 120s, reset-timeout = 100ms }
                }
                snapshot-store.plugin = "akka.persistence.snapshot-store.sql"
                snapshot-store.sql {
                  class = "Akka.Persistence.Sql.Snapshot.SqlSnapshotStore, Akka.Persistence.Sql"
                  plugin-dispatcher = "akka.actor.default-dispatcher"
                  provider-name = "{{database.ProviderName}}"
                  connection-string = "set by code"
                  auto-initialize = off
                  table-mapping = default
                  default { snapshot { table-name = taskswarm_snapshots } }
                  circuit-breaker { max-failures = 1000000, call-timeout = 120s, reset-timeout = 100ms }
                }
              }
            }
            """));
        var system = ActorSystem.Create("taskswarm-store", ActorSystemSetup.Create(
            BootstrapSetup.Create().WithConfig(config),
            new DataOptionsSetup(database.DataOptions),
            new DatabaseSetup(database)));

        // Starts the journal, so that the first epoch need not wait for it.
        Persistence.Instance.Apply(system);
        return system;
    }

    private static string Name(Type type) => $"{type.FullName}, {type.Assembly.GetName().Name}";
}

/// <summary>Passes the database to the journal, which Akka creates from configuration.</summary>
internal sealed class DatabaseSetup(Database database) : Setup
{
    public Database Database => database;
}

/// <summary>
/// Akka.Persistence.Sql's journal with plain SQL for reading the highest sequence number and inserting rows: building
/// the plugin's own queries takes longer at startup than a small run. The rows have exactly the plugin's format, and
/// the plugin can read them.
/// </summary>
internal sealed class StoreJournal(Config journalConfig) : SqlWriteJournal(journalConfig)
{
    private readonly Database _database = Context.System.Settings.Setup.Get<DatabaseSetup>().Value.Database;

    public override async Task<long> ReadHighestSequenceNrAsync(
        string persistenceId, long fromSequenceNr, CancellationToken cancellationToken) =>
        (await _database.RequestAsync(
            Database.WhileWriting(persistenceId), s => JournalTable.ExtentAsync(s, persistenceId), cancellationToken))
        .Highest;

    /// <summary>One statement, and so one commit, per event: each epoch is persisted alone.</summary>
    protected override async Task<IImmutableList<Exception>> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken)
    {
        foreach (IPersistentRepresentation item in
            messages.SelectMany(write => (IImmutableList<IPersistentRepresentation>)write.Payload))
        {
            await _database.RequestAsync(
                Database.WhileWriting(item.PersistenceId),
                s => JournalTable.AddAsync(s, item.PersistenceId, item.SequenceNr, (EpochRecord)item.Payload),
                cancellationToken);
        }

        // Akka interprets null as: no event was rejected.
        return null!;
    }
}

/// <summary>Passes records through as bytes; the manifest identifies their format.</summary>
internal sealed class StoreSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
{
    public const int Id = 174_001;

    public override int Identifier => Id;

    public override string Manifest(object o) => ((StoredRecord)o).Format.Manifest;

    public override byte[] ToBinary(object obj) => ((StoredRecord)obj).Bytes;

    public override object FromBinary(byte[] bytes, string manifest) =>
        manifest == EpochRecord.EpochFormat.Manifest ? new EpochRecord(bytes)
        : manifest == SnapshotRecord.SnapshotFormat.Manifest ? new SnapshotRecord(bytes)
        : throw new ArgumentException($"Unknown manifest '{manifest}'.");
}
