using System.Collections.Immutable;
using System.Globalization;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Sql.Config;
using Akka.Persistence.Sql.Journal;
using Akka.Serialization;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Writing;

/// <summary>The actor system of a store's writers, with its journal and snapshot store.</summary>
/// <remarks>
/// Separate from the run's actor system: it must outlive that system to seal the run, and its journal is bound to one
/// database. It logs nothing; errors reach the user through <see cref="StoreOptions.OnTrouble"/> and exceptions.
/// </remarks>
internal sealed class PersistenceSystem : IAsyncDisposable
{
    private static readonly TimeSpan StopLimit = TimeSpan.FromSeconds(10);

    private readonly ActorSystem _system;
    private int _writers;

    public PersistenceSystem(Database database)
    {
        // The circuit breaker must never open: the supervisor decides when to retry.
        Config config = ConfigurationFactory.ParseString(string.Create(CultureInfo.InvariantCulture, $$"""
            akka {
              loggers = []
              loglevel = OFF
              stdout-loglevel = OFF
              log-dead-letters = off
              coordinated-shutdown.run-by-clr-shutdown-hook = off
              actor {
                serializers.taskswarm-store = "{{Name(typeof(StoreSerializer))}}"
                serialization-bindings {
                  "{{Name(typeof(StoredRecord))}}" = taskswarm-store
                }
              }
              persistence {
                journal.plugin = "akka.persistence.journal.sql"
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
        _system = ActorSystem.Create("taskswarm-store", ActorSystemSetup.Create(
            BootstrapSetup.Create().WithConfig(config),
            new DataOptionsSetup(database.DataOptions),
            new DatabaseSetup(database)));
    }

    /// <summary>Completes when the actor system has terminated.</summary>
    public Task Ended => _system.WhenTerminated;

    public IActorRef Start(Props supervisor) => _system.ActorOf(
        supervisor, string.Create(CultureInfo.InvariantCulture, $"run-{Interlocked.Increment(ref _writers)}"));

    /// <summary>Stops a supervisor after the messages already in its mailbox.</summary>
    public static void Stop(IActorRef supervisor) => supervisor.Tell(PoisonPill.Instance);

    public async ValueTask DisposeAsync() => await Task.WhenAny(_system.Terminate(), Task.Delay(StopLimit));

    private static string Name(Type type) => $"{type.FullName}, {type.Assembly.GetName().Name}";
}

/// <summary>Passes the database to the journal, which Akka creates from configuration.</summary>
internal sealed class DatabaseSetup(Database database) : Setup
{
    public static Database Of(ActorSystem system) => system.Settings.Setup.Get<DatabaseSetup>().Value.Database;

    private Database Database => database;
}

/// <summary>
/// Akka.Persistence.Sql's journal with plain SQL for reading the highest sequence number and inserting rows: building
/// the plugin's own queries takes longer at startup than a small run. The rows have exactly the plugin's format, and
/// the plugin can read them.
/// </summary>
internal sealed class StoreJournal : SqlWriteJournal
{
    private readonly Database _database;

    public StoreJournal(Config journalConfig)
        : base(journalConfig) => _database = DatabaseSetup.Of(Context.System);

    public override async Task<long> ReadHighestSequenceNrAsync(
        string persistenceId, long fromSequenceNr, CancellationToken cancellationToken) =>
        await _database.WriteAsync(persistenceId, connection => connection.Command(
            "SELECT max(sequence_number) FROM taskswarm_journal WHERE persistence_id = @run", ("run", persistenceId))
            .NumberAsync(cancellationToken), cancellationToken) ?? 0;

    /// <summary>One statement, and so one commit, per event: each epoch is persisted alone.</summary>
    protected override async Task<IImmutableList<Exception>> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken)
    {
        foreach (AtomicWrite write in messages)
        {
            foreach (IPersistentRepresentation item in (IImmutableList<IPersistentRepresentation>)write.Payload)
            {
                await _database.WriteAsync(item.PersistenceId, connection => JournalTable.AddAsync(
                    connection, item.PersistenceId, item.SequenceNr, (EpochRecord)item.Payload, cancellationToken),
                    cancellationToken);
            }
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

    public override byte[] ToBinary(object obj) => ((StoredRecord)obj).Bytes.ToArray();

    public override object FromBinary(byte[] bytes, string manifest) =>
        manifest == EpochRecord.EpochFormat.Manifest ? new EpochRecord(bytes)
        : manifest == SnapshotRecord.SnapshotFormat.Manifest ? new SnapshotRecord(bytes)
        : throw new ArgumentException($"The store does not know '{manifest}'.");
}
