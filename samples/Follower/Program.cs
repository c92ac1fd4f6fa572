// Follows a run with Akka.Persistence.Query, from its first event until it ends. Only the serializer is TaskSwarm's.
// Runs without epochs, and those that ended before format 4 of the store, do not mark their end.
using System.Text.Json;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence.Query;
using Akka.Persistence.Sql;
using Akka.Persistence.Sql.Query;
using Akka.Streams.Dsl;
using TaskSwarm.Store;

if (args is not [string store, string run] || !(File.Exists(store) || store.Contains(';', StringComparison.Ordinal)))
{
    Console.Error.WriteLine("usage: Follower (SQLITE-FILE | 'Host=HOST;Database=DATABASE;Username=USER') RUN-ID");
    return 2;
}

bool isFile = File.Exists(store);
string database = $$"""
    provider-name = "{{(isFile ? "SQLite.MS" : "PostgreSQL")}}"
    connection-string = {{JsonSerializer.Serialize(isFile ? $"Data Source=\"{store}\"" : store)}}
    default.journal { table-name = taskswarm_journal, use-writer-uuid-column = false }
    auto-initialize = off
    tag-read-mode = Csv
    # An epoch has about a megabyte.
    max-buffer-size = 8
    # At any other level, SQLite's driver takes the write lock.
    read-isolation-level = read-uncommitted
    """;
Config config = $$"""
    akka.loglevel = WARNING
    akka.actor.serializers.taskswarm = "TaskSwarm.RunSerializer, TaskSwarm.App"
    akka.actor.serialization-settings.taskswarm.store = {{JsonSerializer.Serialize(store)}}
    akka.persistence.query.journal.sql {
    {{database}}
    }
    akka.persistence.journal.plugin = "akka.persistence.journal.sql"
    akka.persistence.journal.sql {
    {{database}}
    }
    """;

using var system = ActorSystem.Create("follower", config.WithFallback(SqlPersistence.DefaultConfiguration));
Console.Error.WriteLine($"Waiting for events of run {run}; Ctrl-C stops.");
await system.ReadJournalFor<SqlReadJournal>(SqlReadJournal.Identifier)
    .EventsByPersistenceId(run, 1, long.MaxValue)
    .TakeWhile(envelope => envelope.Event is not (RunState.Completed or RunState.Failed), inclusive: true)
    .RunForeach(Print, system);
return 0;

static void Print(EventEnvelope envelope)
{
    if (envelope.Event is not EventRecord[] epoch)
    {
        Console.Error.WriteLine(envelope.Event);
        return;
    }

    foreach (EventRecord record in epoch)
    {
        Console.WriteLine($"{record.Time}  agent {record.Agent.Index}  {record.Event}");
    }
}
