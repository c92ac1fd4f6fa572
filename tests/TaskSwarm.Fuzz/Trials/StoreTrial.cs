using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using TaskSwarm.Scenarios;
using TaskSwarm.Store.Tests;

namespace TaskSwarm.Fuzz.Trials;

/// <summary>A damaged store: flipped bytes, truncation, rows changed by another program. Damage must be reported, never
/// accepted as a genuine run.</summary>
internal sealed class StoreTrial : ITrial
{
    private static readonly string[] Tables = ["runs", "blobs", "journal", "snapshots", "schema"];

    private readonly Lazy<(byte[] Bytes, (string Id, string Digest)[] Runs)> _good = new(Fill);

    public string Name => "stores";

    public int Share => 12;

    // The runs are short, and those that are stored first must complete.
    public bool IsInterrupted => false;

    public string? Make(Random random, string folder)
    {
        string file = Path.Combine(folder, "runs.db");
        File.WriteAllBytes(file, _good.Value.Bytes);
        string damage = random.Next(3) == 0 ? ChangeRow(random, file) : Damage(random, file);
        (string run, string digest) = random.Pick(_good.Value.Runs);
        var verified = Answer.Of("replay", run, "--verify", "--format", "json", "--store", file);
        if (verified.Objection(mayFail: true) is string wrong)
        {
            return $"{wrong}\n  {damage}";
        }

        if (verified.Digest is string genuine && genuine != digest)
        {
            return verified.Because($"found digest {genuine} genuine instead of {digest} after {damage}");
        }

        string[] command = random.Next(8) switch
        {
            0 => ["runs", "list"],
            1 => ["runs", "show", run],
            2 => ["replay", run, "--summary"],
            3 => ["resume", run],
            4 => ["fork", run, "--at", "2s"],
            5 => ["explain", run],
            6 => ["runs", "delete", run],
            _ => ["runs", "export", run, "--out", Path.Combine(folder, "tables")],
        };
        return Answer.Of([.. command, "--store", file]).Objection(mayFail: true) is string next
            ? $"{next}\n  {damage}"
            : null;
    }

    private static string Damage(Random random, string file)
    {
        byte[] bytes = File.ReadAllBytes(file);
        if (random.Next(3) == 0)
        {
            int left = random.Next(bytes.Length);
            File.WriteAllBytes(file, bytes[..left]);
            return FormattableString.Invariant($"all but {left} bytes were cut off");
        }

        int flips = 1 << random.Next(10);
        for (int i = 0; i < flips; i++)
        {
            bytes[random.Next(bytes.Length)] ^= (byte)(1 << random.Next(8));
        }

        File.WriteAllBytes(file, bytes);
        return FormattableString.Invariant($"{flips} bits were flipped");
    }

    private static string ChangeRow(Random random, string file)
    {
        using var connection = new SqliteConnection($"Data Source={file};Pooling=False;Foreign Keys=False");
        connection.Open();
        Flip.DropTriggers(connection);
        string table = "taskswarm_" + random.Pick(Tables);
        string[] columns = Read(connection, $"SELECT name FROM pragma_table_info('{table}')").Cast<string>().ToArray();
        string column = random.Pick(columns);
        object[] values = Read(connection, $"SELECT {column} FROM {table} ORDER BY 1");
        if (values.Length == 0)
        {
            return $"{table} was empty";
        }

        using SqliteCommand change = connection.CreateCommand();
        change.CommandText = $"UPDATE OR REPLACE {table} SET {column} = @new WHERE {column} IS @old";
        object old = random.Pick(values);
        change.Parameters.AddWithValue("@old", old);
        change.Parameters.AddWithValue("@new", random.Next(5) switch
        {
            0 => DBNull.Value,
            1 => "other",
            2 => long.MaxValue,
            _ => Flip.Change(old is byte[] bytes ? bytes.ToArray() : old, random.Next(100_000)),
        });
        try
        {
            change.ExecuteNonQuery();
        }
        catch (SqliteException e)
        {
            return $"{column} of {table} could not be changed ({e.Message})";
        }

        return $"{column} of {table} was changed";
    }

    private static object[] Read(SqliteConnection connection, string sql)
    {
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = sql;
        using SqliteDataReader reader = command.ExecuteReader();
        var values = new List<object>();
        while (reader.Read())
        {
            values.Add(reader.GetValue(0));
        }

        return [.. values];
    }

    /// <summary>A store with a short run of every kind.</summary>
    private static (byte[] Bytes, (string Id, string Digest)[] Runs) Fill()
    {
        using var folder = new TempFolder();
        var runs = new List<(string, string)>();
        foreach (IScenarioKind kind in Shipped.Kinds)
        {
            string scenario = Path.Combine(folder.Root, "scenario.yaml");
            File.WriteAllText(scenario, kind.Template);
            var made = Answer.Of("run", scenario, "--store", folder.File, "--format", "json");
            string digest = made.Digest ?? throw new InvalidOperationException(made.Because("could not be stored"));
            runs.Add((JsonNode.Parse(made.Output)!["run"]!.GetValue<string>(), digest));
        }

        SqliteConnection.ClearAllPools();
        return (File.ReadAllBytes(folder.File), [.. runs]);
    }
}
