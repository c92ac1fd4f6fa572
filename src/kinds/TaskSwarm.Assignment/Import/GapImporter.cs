using System.Globalization;
using System.Text;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Assignments.Import;

/// <summary>
/// Converts a generalised assignment problem in OR-Library format to a scenario of kind assignment: numbers of agents
/// and tasks; the cost matrix, one row per agent; the resource matrix likewise; capacities. OR-Library's own files hold
/// several problems and begin with their number. Line breaks may stand between any two numbers; # begins a comment.
/// </summary>
/// <param name="instance">The name or number of the problem to convert; null for the only one.</param>
internal sealed class GapImporter(string? instance = null) : IScenarioImporter
{
    private const int MaxPairs = 1_000_000;
    private const int MaxProblems = 10_000;

    public string Name => "gap";

    public string Description => "generalised assignment (OR-Library, Beasley 1990)";

    public IScenarioImporter ForInstance(string instance) => new GapImporter(instance);

    public ImportResult Import(string text, string file)
    {
        var lines = InstanceText.SplitAll(file, text);
        InstanceToken[] words = [.. lines.Rows.SelectMany(r => r)];
        if (words.Length < 2)
        {
            lines.AddForFile("instance", "fewer than two numbers", "agents, tasks, costs, needs and capacities");
            return new ImportResult(null, lines.Errors);
        }

        List<GapProblem> problems = ProblemsOf(lines, words);
        if (lines.Errors.Count > 0)
        {
            return new ImportResult(null, lines.Errors);
        }

        // No file says whether its numbers are costs or profits. OR-Library's description does, for each of its files.
        bool isMax = problems.Count == 5 && problems.TrueForAll(p => p.HasSizeOfGap1To12);
        ListedInstance[] listed =
        [
            .. problems.Select((p, i) => new ListedInstance(
                isMax ? Invariant($"c{p.Agents}{p.Tasks}-{i + 1}") : null,
                Invariant($"{p.Agents} agents, {p.Tasks} tasks"))),
        ];
        if (InstanceChoice.Of(file, listed, instance, out ImportResult? refusal) is not { } choice)
        {
            return refusal!;
        }

        GapProblem problem = problems[choice.Index];
        double[] numbers = NumbersOf(lines, words, problem);
        return lines.Errors.Count > 0
            ? new ImportResult(null, lines.Errors)
            : new ImportResult(Write(numbers, problem, choice, isMax), [])
            {
                Notes = problems.Count > 1 || problem.HasSizeOfGap1To12 ? [$"{file}: {SenseNote(isMax)}"] : [],
            };
    }

    private static string SenseNote(bool isMax) => isMax
        ? "taken for one of OR-Library's gap1 to gap12, whose profits are maximised; run with --set sense=min for costs"
        : "the costs are minimised; for profits, as in OR-Library's gap1 to gap12, run with --set sense=max";

    /// <summary>The problems of a file. If neither layout fits, the errors are those of the layout that its first line
    /// suggests.</summary>
    private static List<GapProblem> ProblemsOf(InstanceText lines, InstanceToken[] words)
    {
        bool Fits(bool isCounted)
        {
            var trial = InstanceText.Split(lines.File, "");
            Walk(trial, words, isCounted);
            return trial.Errors.Count == 0;
        }

        return Walk(lines, words, !Fits(isCounted: false) && (lines.Rows[0].Length == 1 || Fits(isCounted: true)));
    }

    private static List<GapProblem> Walk(InstanceText lines, InstanceToken[] words, bool isCounted)
    {
        var problems = new List<GapProblem>();
        int count = isCounted ? lines.Whole(words[0], "number of problems", 1, MaxProblems) ?? 0 : 1;
        for (int at = isCounted ? 1 : 0; problems.Count < count; at += (int)problems[^1].Length)
        {
            int left = words.Length - at;
            if (left < 2)
            {
                lines.AddForEnd(
                    "problems", Invariant($"{problems.Count}"),
                    Invariant($"{count}, as the first number says; is the file truncated?"));
                break;
            }

            if (lines.Whole(words[at], "agents", 1, 10_000) is not { } agents
                || lines.Whole(words[at + 1], "tasks", 1, 100_000) is not { } tasks)
            {
                break;
            }

            var problem = new GapProblem(at, agents, tasks);
            string field = isCounted ? Invariant($"problem {problems.Count + 1}") : "instance";
            string size = Invariant($"{agents} agents and {tasks} tasks");
            if (left < problem.Length || (left > problem.Length && problems.Count == count - 1))
            {
                string doubt = left < problem.Length ? "; is the file truncated?" : "";
                lines.Add(
                    words[at], field, Invariant($"{left} numbers"), Invariant($"{problem.Length} for {size}{doubt}"));
                break;
            }

            if (problem.Pairs > MaxPairs)
            {
                lines.Add(words[at], field, size, Invariant($"at most {MaxPairs} pairs"));
                break;
            }

            problems.Add(problem);
        }

        return problems;
    }

    /// <summary>The costs, needs and capacities of a problem, in the order of the file.</summary>
    private static double[] NumbersOf(InstanceText lines, InstanceToken[] words, GapProblem problem)
    {
        double[] numbers = new double[problem.Length - 2];
        for (int i = 0; i < numbers.Length && !lines.IsHopeless; i++)
        {
            string field = "capacity";
            if (i < problem.Pairs)
            {
                field = "cost";
            }
            else if (i < 2 * problem.Pairs)
            {
                field = "need";
            }

            numbers[i] = lines.Number(words[problem.Start + 2 + i], field, 0, InstanceLimits.MaxNumber) ?? 0;
        }

        return numbers;
    }

    private string Write(double[] numbers, GapProblem problem, InstanceChoice choice, bool isMax)
    {
        (_, int agents, int tasks) = problem;
        StringBuilder text = choice.Begin(
            this, "assignment", $"{tasks} tasks for {agents} agents with budgets", tasks + 600,
            "sense: max reads the costs as profits, as the sets gap1 to gap12 were published.");
        text.Append(Invariant($$"""
            allocation: { strategy: contract-net, heartbeat: 10s }
            planning: 2min
            sense: {{(isMax ? "max" : "min")}}

            agents:

            """).ReplaceLineEndings("\n"));
        for (int a = 0; a < agents; a++)
        {
            string budget = ImportText.Number(numbers[(2 * agents * tasks) + a]);
            text.Append(CultureInfo.InvariantCulture, $"  - {{ name: agent-{a + 1}, budget: {budget} }}\n");
        }

        string Column(int first) => ImportText.List(
            Enumerable.Range(0, agents).Select(a => ImportText.Number(numbers[first + (a * tasks)])));
        text.Append("tasks:\n").AppendJoin("", Enumerable.Range(0, tasks).Select(t => Invariant(
            $"  - {{ name: task-{t + 1}, cost: {Column(t)},\n      need: {Column((agents * tasks) + t)} }}\n")));
        return text.ToString();
    }

    /// <summary>A problem, which begins at word number <c>Start</c> of its file.</summary>
    private readonly record struct GapProblem(int Start, int Agents, int Tasks)
    {
        public long Pairs => (long)Agents * Tasks;

        /// <summary>The number of its words.</summary>
        public long Length => 2 + (2 * Pairs) + Agents;

        /// <summary>Each of these files has five problems of one size; gapa to gapd have six larger ones.</summary>
        public bool HasSizeOfGap1To12 =>
            Agents is 5 or 8 or 10 && Tasks % Agents == 0 && Tasks / Agents is >= 3 and <= 6;
    }
}
