using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Tests.App;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Works as a dispatcher does: saves files, runs them, and reads the route sheet.</summary>
public abstract class DispatcherTest : CommandLineTest
{
    private protected const string Head = """
        taskswarm: 1
        kind: logistics
        name: day
        duration: 3d
        allocation: { heartbeat: 30min, effort: 0.01 }
        reauction: { rounds: 30, dayRounds: 5 }

        """;

    private protected const string Trades = "reauction.rounds=null";
    private protected const string Central = "allocation.strategy=large-neighbourhood-search";

    private protected string Said => _error.ToString();

    private protected string PathOf(string name) => Path.Combine(_folder, name);

    private protected string Save(string name, string text)
    {
        File.WriteAllText(PathOf(name), text);
        return PathOf(name);
    }

    private protected int Try(params string[] args) => Call(
        Shipped.Catalog,
        args[0] is "import" or "validate" ? args : [.. args, "--store", "sqlite:" + PathOf("runs.db")]);

    private protected void Do(params string[] args) => Try(args).ShouldBe(ExitCode.Done, Said + _out);

    private protected void Run(string sections, params string[] options) =>
        Do(["run", Save("day.yaml", Head + sections), "--host", "sequential", .. options]);

    private protected string Export(string name)
    {
        File.Delete(PathOf(name));
        Do("export", "last", "--format", "routes", "--out", PathOf(name));
        return File.ReadAllText(PathOf(name));
    }

    private protected Dictionary<string, string>[] Sheet()
    {
        string[][] rows = [.. Export("routes.csv").Trim().Split('\n').Select(line => TextTable.CellsOf(line, ','))];
        return [.. rows.Skip(1).Select(row => rows[0].Zip(row).ToDictionary())];
    }

    /// <summary>Some columns of each row of the sheet, without empty cells.</summary>
    private protected string[] Sheet(string columns) =>
        [.. Sheet().Select(row => string.Join(' ', columns.Split(' ').Select(c => row[c]).Where(c => c != "")))];
}
