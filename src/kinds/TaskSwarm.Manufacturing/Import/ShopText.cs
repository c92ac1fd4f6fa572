using System.Globalization;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Manufacturing.Import;

/// <summary>
/// Reads job shops from text. Each begins with a line "jobs machines", after any lines of description; # begins a
/// comment. Then follow:
/// <list type="bullet">
/// <item>in the standard format (OR-Library), a line for each job with pairs "machine time";</item>
/// <item>in Taillard's (1993), a matrix of times and one of machines, with a row for each job;</item>
/// <item>in Brandimarte's (1993) for flexible shops, a line for each job: the number of operations, and for each the
/// number of machines that can do it and as many pairs "machine time".</item>
/// </list>
/// In a file of several, each begins with "instance NAME" (OR-Library) or "Nb of jobs, ..." (Taillard).
/// </summary>
internal sealed class ShopText(InstanceText text, int jobs, int machines)
{
    /// <summary>Converts the instance with a name or number, or the only one, unless it has errors.</summary>
    public static ImportResult Convert(
        string content, string file, bool isFlexible, string? wanted, Func<ShopInstance, ImportResult> convert)
    {
        var text = InstanceText.SplitAll(file, content);
        List<Block> blocks = BlocksOf(text);
        if (InstanceChoice.Of(file, [.. blocks.Select(b => b.Listed)], wanted, out ImportResult? refusal)
            is not { } choice)
        {
            return refusal!;
        }

        List<InstanceToken[]> rows = blocks[choice.Index].Rows;
        if (rows is not [[_, _, ..] head, ..])
        {
            text.AddForFile("instance", "no first line of two numbers", "the numbers of jobs and machines");
            return new ImportResult(null, text.Errors);
        }

        int? jobs = text.Whole(head[0], "number of jobs", 1, ShopInstance.MaxOperations);
        int? machines = text.Whole(head[1], "number of machines", 1, ShopInstance.MaxMachines);
        List<ShopOperation>[] read = text.Errors.Count > 0
            ? []
            : new ShopText(text, jobs!.Value, machines!.Value).Jobs(head[0], rows[1..], isFlexible);
        return text.Errors.Count > 0
            ? new ImportResult(null, text.Errors)
            : convert(new ShopInstance(choice, machines!.Value, read));
    }

    private static List<Block> BlocksOf(InstanceText text)
    {
        List<Block> blocks = [new(null)];

        // OR-Library draws rules of plus signs between its instances.
        foreach (InstanceToken[] row in text.Rows.Where(r => !r[0].Text.StartsWith("++", StringComparison.Ordinal)))
        {
            if (row.Length == 2 && Is(row[0], "instance"))
            {
                // What precedes the first name is a preface, even where its lines begin with numbers.
                if (blocks is [{ Name: null, HasSize: false }])
                {
                    blocks.Clear();
                }

                blocks.Add(new Block(row[1].Text));
            }
            else if (row.Length > 2 && Is(row[1], "of") && Is(row[2], "jobs") && blocks[^1].HasSize)
            {
                blocks.Add(new Block(null));
            }
            else if (blocks[^1].Rows.Count > 0 || InstanceText.IsNumber(row[0]))
            {
                blocks[^1].Rows.Add(row);
            }
        }

        return blocks;
    }

    private static bool Is(InstanceToken word, string name) =>
        word.Text.TrimEnd(':', ',').Equals(name, StringComparison.OrdinalIgnoreCase);

    private List<ShopOperation>[] Jobs(InstanceToken head, List<InstanceToken[]> rows, bool isFlexible)
    {
        if (rows is [[var first, ..], ..] && Is(first, "processing"))
        {
            text.Add(
                first, "instance", "'processing times', as in Taillard's flow shops and open shops",
                "a job shop, with the lines Times and Machines");
            return [];
        }

        if (rows is [[var title, ..], ..] && Is(title, "Times"))
        {
            List<InstanceToken[]> times = [.. rows.Skip(1).TakeWhile(row => !Is(row[0], "Machines"))];
            return OfMatrices(title, times, rows.Skip(times.Count + 2));
        }

        if (!isFlexible && rows.Count == 2 * jobs && rows[jobs..].TrueForAll(NamesEachMachine))
        {
            return OfMatrices(head, rows[..jobs], rows[jobs..]);
        }

        if (rows.Count != jobs)
        {
            text.Add(
                head, "jobs", Invariant($"{rows.Count} lines"),
                Invariant($"{jobs}, one for each job{(rows.Count < jobs ? "; is the file truncated?" : "")}"));
            return [];
        }

        return [.. rows.TakeWhile(_ => !text.IsHopeless).Select(row => isFlexible ? FlexibleJob(row) : Job(row))];
    }

    /// <summary>Whether a row is one of Taillard's matrix of machines, which copies often have without its title.
    /// </summary>
    private bool NamesEachMachine(InstanceToken[] row)
    {
        int[] numbers =
        [
            .. row.Select(w => int.TryParse(w.Text, CultureInfo.InvariantCulture, out int n) ? n : -1).Order(),
        ];
        return numbers[0] is 0 or 1 && numbers.SequenceEqual(Enumerable.Range(numbers[0], machines));
    }

    private List<ShopOperation>[] OfMatrices(
        InstanceToken at, IEnumerable<InstanceToken[]> timeRows, IEnumerable<InstanceToken[]> machineRows)
    {
        InstanceToken[] times = [.. timeRows.SelectMany(row => row)];
        InstanceToken[] order = [.. machineRows.SelectMany(row => row)];
        if (times.Length != jobs * machines || order.Length != times.Length)
        {
            text.Add(
                at, "instance", Invariant($"{times.Length} times and {order.Length} machines"),
                Invariant($"{jobs * machines} of each for {jobs} jobs on {machines} machines")
                + (order.Length < jobs * machines ? "; is the file truncated?" : ""));
            return [];
        }

        return
        [
            .. order.Zip(times).TakeWhile(_ => !text.IsHopeless)
                .Select(pair => new ShopOperation { Alternative(pair.First, pair.Second) })
                .Chunk(machines).Select(job => job.ToList()),
        ];
    }

    private List<ShopOperation> Job(InstanceToken[] row)
    {
        // Where jobs differ in length, some sets end each with this pair.
        int length = row is [_, _, .., { Text: "-1" }, { Text: "-1" }] ? row.Length - 2 : row.Length;
        var operations = new List<ShopOperation>();
        for (int at = 0; at + 1 < length && !text.IsHopeless; at += 2)
        {
            operations.Add([Alternative(row[at], row[at + 1])]);
        }

        if (length % 2 != 0)
        {
            text.Add(row[^1], "job", "an odd number of entries", "pairs of machine and time");
        }

        return operations;
    }

    private List<ShopOperation> FlexibleJob(InstanceToken[] row)
    {
        var operations = new List<ShopOperation>();
        int count = text.Whole(row[0], "number of operations", 1, ShopInstance.MaxOperations) ?? 0;
        int at = 1;
        for (int o = 0; o < count && at < row.Length && !text.IsHopeless; o++)
        {
            int able = text.Whole(row[at++], "number of machines", 1, machines) ?? 0;
            var operation = new ShopOperation();
            for (int a = 0; a < able && at + 1 < row.Length; a++, at += 2)
            {
                operation.Add(Alternative(row[at], row[at + 1]));
            }

            if (operation.Count == able)
            {
                operations.Add(operation);
            }
        }

        if (text.Errors.Count == 0 && (at != row.Length || operations.Count != count))
        {
            text.Add(
                row[^1], "job", Invariant($"{row.Length} entries"),
                "as many as its operations and their machines need");
        }

        return operations;
    }

    private (int Machine, double Time) Alternative(InstanceToken machine, InstanceToken time) => (
        text.Whole(machine, "machine", 0, machines) ?? 0, text.Number(time, "time", 0, InstanceLimits.MaxNumber) ?? 0);

    /// <summary>The lines of an instance, from its first line of numbers.</summary>
    private sealed record Block(string? Name)
    {
        public List<InstanceToken[]> Rows { get; } = [];

        public bool HasSize => Rows is [[var jobs, var machines, ..], ..]
            && InstanceText.IsNumber(jobs) && InstanceText.IsNumber(machines);

        public ListedInstance Listed =>
            new(Name, HasSize ? $"{Rows[0][0].Text} jobs, {Rows[0][1].Text} machines" : "no size");
    }
}
