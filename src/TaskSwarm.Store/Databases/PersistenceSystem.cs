using System.Collections.Concurrent;
using System.Data.Common;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Sql;
using Akka.Persistence.Sql.Config;
using Akka.Persistence.Sql.Journal.Types;
using Akka.Persistence.Sql.Snapshot;
using LinqToDB;
using LinqToDB.Interceptors;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Databases;

/// <summary>Akka.Persistence.Sql on a store's database, in an actor system that outlives those of runs.</summary>
/// <remarks>Starting and stopping an actor system takes longer than a short run, so a closed store returns its system
/// to a pool.</remarks>
internal sealed class PersistenceSystem : IEntityServiceInterceptor
{
    private static readonly ConcurrentDictionary<(string Provider, string? Schema), ConcurrentStack<PersistenceSystem>>
        Idle = [];

    private volatile Database? _database;
    private int _unanswered;

    private PersistenceSystem(string provider, string? schema)
    {
        Config plugin = Plugin(provider, schema);
        Config config = Settings()
            .WithFallback(At(SqlPersistence.JournalConfigPath, plugin))
            .WithFallback(At(SqlPersistence.SnapshotStoreConfigPath, plugin));
        DataOptions options = new DataOptions().UseProvider(provider).UseInterceptor(this)
            .UseInterceptor(new LimitsInterceptor(this))
            .UseDataProvider(LinqToDB.Data.DataConnection.GetDataProvider(provider, "")!)
            .UseConnectionFactory(_ => Database.Connect())
            .UseAfterConnectionOpened(_ => { }, (opened, stop) => Database.SetUpAsync(opened, stop));
        Actors = ActorSystem.Create("taskswarm-store", BootstrapSetup.Create()
            .WithConfig(config.WithFallback(SqlPersistence.DefaultConfiguration)).And(new DataOptionsSetup(options)));
        Journal = Persistence.Instance.Apply(Actors).JournalFor(SqlPersistence.JournalConfigPath);
    }

    public ActorSystem Actors { get; }

    public IActorRef Journal { get; }

    public IActorRef Snapshots =>
        Persistence.Instance.Apply(Actors).SnapshotStoreFor(SqlPersistence.SnapshotStoreConfigPath);

    private Database Database => _database ?? throw new StoreException("The store is closed.");

    public static PersistenceSystem Rent(Database database)
    {
        PersistenceSystem system = IdleFor(database).TryPop(out PersistenceSystem? idle)
            ? idle
            : new PersistenceSystem(database.ProviderName, database.SchemaName);
        system._database = database;
        return system;
    }

    public void Return()
    {
        ConcurrentStack<PersistenceSystem> idle = IdleFor(Database);
        _database = null;

        // A request that failed or was given up may still be queued, and must not reach another database.
        if (Volatile.Read(ref _unanswered) > 0)
        {
            _ = Actors.Terminate();
            return;
        }

        idle.Push(this);
    }

    /// <summary>Sends a request to the plugin; throws if <paramref name="user"/> has already returned this system.
    /// </summary>
    public async Task<T> UseAsync<T>(Database user, Func<PersistenceSystem, Task<T>> request)
    {
        Interlocked.Increment(ref _unanswered);
        T answer = _database == user ? await request(this) : throw new StoreException($"{user.Address} is closed.");
        Interlocked.Decrement(ref _unanswered);
        return answer;
    }

    /// <summary>Replays the events with these sequence numbers, as for a persistent actor that recovers.</summary>
    /// <remarks>The read journal would begin with queries of its own, which can outlive the store.</remarks>
    public Task<List<IPersistentRepresentation>> EventsAsync(string run, long from, long to)
    {
        var replayed = new TaskCompletionSource<List<IPersistentRepresentation>>(
            TaskCreationOptions.RunContinuationsAsynchronously);
        Journal.Tell(new ReplayMessages(from, to, long.MaxValue, run, Actors.ActorOf(Props.Create<Replay>(replayed))));
        return replayed.Task;
    }

    /// <summary>Verifies a loaded row's serializer id, and that an event has no tags. For a snapshot it also verifies
    /// the constant <c>Database.Created</c>, and replaces it by 0, since it is too large for a date.</summary>
    public object EntityCreated(EntityCreatedEventData eventData, object entity)
    {
        // Akka's own serializer would create any type that a row names, so a store could run code.
        if (entity is JournalRow { Identifier: not StoreSerializer.Id } or JournalRow { Tags.Length: > 0 }
            or LongSnapshotRow { SerializerId: not StoreSerializer.Id })
        {
            throw new InvalidDataException(Columns.Differ);
        }

        if (entity is LongSnapshotRow row)
        {
            row.Created = row.Created == Database.Created ? 0 : throw new InvalidDataException(Columns.Differ);
        }

        return entity;
    }

    private static ConcurrentStack<PersistenceSystem> IdleFor(Database database) =>
        Idle.GetOrAdd((database.ProviderName, database.SchemaName), _ => []);

    private static Config Settings() => ConfigurationFactory.FromResource<PersistenceSystem>("persistence.conf");

    private static Config At(string path, Config config) =>
        Enumerable.Reverse(path.Split('.')).Aggregate(config, (inner, key) => inner.Root.AtKey(key));

    private static Config Plugin(string provider, string? schema) =>
        Settings().GetConfig("plugin").WithFallback($"""
            provider-name = "{provider}"
            connection-string = "set by code"
            default.schema-name = {(schema is null ? "null" : Quote(schema))}
            """);

    private static string Quote(string text) =>
        $"\"{string.Concat(text.Select(c => c is '"' or '\\' ? $"\\{c}" : $"{c}"))}\"";

    /// <summary>A temporary actor that collects the events of one replay.</summary>
    private sealed class Replay(TaskCompletionSource<List<IPersistentRepresentation>> outcome) : UntypedActor
    {
        private readonly List<IPersistentRepresentation> _events = [];

        protected override void OnReceive(object message)
        {
            switch (message)
            {
                case ReplayedMessage replayed:
                    _events.Add(replayed.Persistent);
                    return;
                case RecoverySuccess:
                    outcome.SetResult(_events);
                    break;
                case ReplayMessagesFailure failure:
                    outcome.SetException(failure.Cause);
                    break;
            }

            Context.Stop(Self);
        }

        protected override void PostStop()
        {
            if (!outcome.Task.IsCompleted)
            {
                outcome.SetException(new IOException("the journal stopped"));
            }
        }
    }

    /// <summary>Prepends the <see cref="ConnectionTimeouts"/> commands to the plugin's statements, all of which run in
    /// transactions.</summary>
    private sealed class LimitsInterceptor(PersistenceSystem system) : CommandInterceptor
    {
        public override DbCommand CommandInitialized(CommandEventData eventData, DbCommand command)
        {
            if (system._database?.Limits is ConnectionTimeouts limits)
            {
                command.CommandText = limits.Commands + command.CommandText;
            }

            return command;
        }
    }
}
