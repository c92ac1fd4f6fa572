using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Tests.App;

namespace TaskSwarm.Tests.Kinds.Serving.Teams;

/// <summary>Writes files of outcomes, and runs commands on them.</summary>
public abstract class TeamTest : CommandLineTest
{
    private protected string Store => Path.Combine(_folder, "runs.db");

    /// <summary>The lines of a table for the tasks 1 to a count.</summary>
    private protected static string Table(string titles, int tasks, Func<int, FormattableString> rows) =>
        string.Join('\n', Enumerable.Range(1, tasks).Select(rows).Select(FormattableString.Invariant).Prepend(titles));

    private protected static double Metric(JsonNode report, string name) =>
        (double)report["metrics"]![name].ShouldNotBeNull(name);

    private protected static string[] Set(params string[] values) =>
        [.. values.SelectMany(value => new[] { "--set", value })];

    private protected string Write(string name, string text)
    {
        string file = Path.Combine(_folder, name);
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        File.WriteAllText(file, text);
        return file;
    }

    /// <summary>The report of a run without a store.</summary>
    private protected JsonNode Run(string file, params string[] options)
    {
        JsonNode report = Json(ExitCode.Done, ["run", file, "--store", "none", "--host", "sequential", .. options]);
        ((int)report["audit"]!["count"]!).ShouldBe(0, report["audit"]!.ToJsonString());
        return report;
    }

    /// <summary>The message with which a file is refused.</summary>
    private protected string Refusal(string file, params string[] options)
    {
        Say(ExitCode.Usage, ["run", file, "--store", "none", .. options]);
        return _error.ToString();
    }

    private protected JsonNode Json(int code, params string[] command) =>
        JsonNode.Parse(Say(code, [.. command, "--format", "json"]))!;

    /// <summary>The output of a command that has to exit with a code.</summary>
    private protected string Say(int code, params string[] command)
    {
        _out.GetStringBuilder().Clear();
        _error.GetStringBuilder().Clear();
        Call(Shipped.Catalog, command).ShouldBe(code, $"{_error}{_out}");
        return _out.ToString();
    }
}
