using System.Globalization;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Workflow.Import;

/// <summary>
/// Converts a Standard Task Graph (Tobita and Kasahara 2002) to a scenario of kind workflow: the number of tasks n,
/// then nodes "number time k parents" in any order, of which 0 and n + 1 are the empty entry and exit; # begins a
/// comment. A parent may have a higher number than its child. A unit of time becomes a second.
/// </summary>
internal sealed class StgImporter : IScenarioImporter
{
    // Number, time and number of parents; the parents follow.
    private const int LeastColumns = 3;

    // The entry and the exit.
    private const int Dummies = 2;

    public string Name => "stg";

    public string Description => "Standard Task Graph (Tobita and Kasahara 2002)";

    public ImportResult Import(string text, string file)
    {
        var lines = InstanceText.SplitAll(file, text);
        if (lines.Rows.Count == 0)
        {
            lines.AddForFile("instance", "an empty file", "the number of tasks, then a node a line");
            return Failed(lines);
        }

        if (lines.Whole(lines.Rows[0][0], "number of tasks", 1, GraphText.MaxTasks) is not int stated)
        {
            return Failed(lines);
        }

        InstanceToken[][] rows = [.. lines.Rows.Skip(1)];
        int tasks = CountsItsEntry(rows, stated) ? stated - 1 : stated;
        if (rows.Length > stated + Dummies && Array.Find(rows, row => row.Length == 2) is [var parent, _])
        {
            lines.Add(
                parent, "node", "a parent and a cost on a line of their own",
                "a graph without communication costs, with the parents on the line of their child");
        }
        else if (rows.Length < stated || rows.Length > stated + Dummies)
        {
            lines.AddForEnd(
                "nodes", Invariant($"{rows.Length}"),
                Invariant($"{stated + Dummies}: {stated} tasks, an entry and an exit")
                + (rows.Length < stated ? "; is the file truncated?" : ""));
        }

        GraphNode[] graph = lines.Errors.Count > 0 ? [] : ReadNodes(lines, rows, tasks);
        string[] notes = tasks == stated
            ? []
            : [Invariant($"the {stated} of the first line is taken to count the entry; there are {tasks} tasks")];
        return lines.Errors.Count > 0 ? Failed(lines) : GraphText.Convert(this, file, graph, notes);
    }

    /// <summary>Whether the first line counts all nodes, as in some files. Unlike a file that lost its last two lines,
    /// such a graph ends in a single node.</summary>
    private static bool CountsItsEntry(InstanceToken[][] rows, int stated) =>
        rows.Length == stated && stated > 1 && rows.Any(row => row[0].Text == "0")
        && rows.Select(row => row[0].Text).Except(rows.SelectMany(r => r.Skip(LeastColumns)).Select(p => p.Text))
            .Count(number => number != "0") == 1;

    /// <summary>The tasks by their numbers; none if there are errors.</summary>
    private static GraphNode[] ReadNodes(InstanceText lines, InstanceToken[][] rows, int tasks)
    {
        var nodes = new GraphNode?[tasks + Dummies];
        foreach (InstanceToken[] row in rows.TakeWhile(_ => !lines.IsHopeless))
        {
            if (row.Length < LeastColumns)
            {
                lines.Add(row[0], "node", "too few columns", "number, time, number of parents, parents");
                continue;
            }

            int? number = lines.Whole(row[0], "node number", 0, tasks + 1);
            GraphNode node = ReadNode(lines, row, number ?? -1, tasks);
            if (number is int n && nodes[n] is { } first)
            {
                lines.Add(row[0], "node number", Invariant($"{n}, as in line {first.Line}"), "each number once");
            }
            else if (number is not null)
            {
                nodes[number.Value] = node;
            }
        }

        if (lines.Errors.Count == 0 && Array.IndexOf(nodes, null, 1, tasks) is > 0 and int missing)
        {
            lines.AddForEnd(
                "nodes", Invariant($"no node {missing}"), Invariant($"the tasks 1 to {tasks}; is the file truncated?"));
        }

        return lines.Errors.Count > 0 ? [] : [.. nodes[1..^1].OfType<GraphNode>()];
    }

    // Reads a node; a dependency on the empty entry node is dropped.
    private static GraphNode ReadNode(InstanceText lines, InstanceToken[] row, int number, int tasks)
    {
        double time = lines.Number(row[1], "time", 0, InstanceLimits.MaxNumber) ?? 0;
        if (time > 0 && (number == 0 || number > tasks))
        {
            lines.Reject(row[1], "time", "0, as the entry and the exit are empty");
        }

        int? count = lines.Whole(row[2], "number of parents", 0, GraphText.MaxTasks);
        if (count is int stated && stated != row.Length - LeastColumns)
        {
            lines.Reject(
                row[2], "number of parents", Invariant($"{row.Length - LeastColumns}, as many as the line names"));
        }

        IEnumerable<int> parents = row.Skip(LeastColumns).TakeWhile(_ => !lines.IsHopeless)
            .Select(word => lines.Whole(word, "parent", 0, number == 0 ? 0 : tasks) ?? 0);
        return new GraphNode(
            number.ToString(CultureInfo.InvariantCulture), time,
            [.. parents.Where(p => p > 0).Distinct().Select(p => (p - 1, 0.0))])
        {
            Line = row[0].Line,
        };
    }

    private static ImportResult Failed(InstanceText lines) => new(null, lines.Errors);
}
