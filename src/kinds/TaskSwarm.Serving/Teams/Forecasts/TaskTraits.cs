using TaskSwarm.Kernel.Codec;
using TaskSwarm.Serving.Outcomes;

namespace TaskSwarm.Serving.Teams.Forecasts;

/// <summary>The conditions of one kind on one column, by their numbers in <see cref="TaskTraits.Conditions"/>.
/// </summary>
internal readonly record struct Trait(ConditionKind Kind, int First, int Count)
{
    public bool Has(int condition) => condition >= First && condition < First + Count;
}

/// <summary>
/// What is known of tasks beforehand, as conditions that each meets or not: one for each value of a column such as the
/// subject, one for each eighth of a number or of a text's length, and one for each common word.
/// </summary>
[Immutable]
internal sealed class TaskTraits
{
    private const int MaxColumns = 20;
    private const int Ranges = 8;

    /// <summary>The most values or words of a column. Fitting takes time in the cube of that.</summary>
    private const int MaxConditions = 300;

    /// <summary>Numbers with so few values are labels, such as levels.</summary>
    private const int FewValues = 10;

    /// <summary>The most different values of a column of labels, as a share of the tasks that are learnt from.
    /// </summary>
    private const double MaxShareOfLabels = 0.75;

    private const int LeastTasksOfWord = 3;

    private readonly List<TaskCondition> _conditions = [];
    private readonly List<Trait> _traits = [];
    private readonly List<TaskColumn> _columns = [];
    private readonly int[][] _met;

    /// <param name="table">The tasks.</param>
    /// <param name="chosen">The titles of the columns to take; null for all that tell something.</param>
    /// <param name="learnt">The tasks that alone decide which conditions there are.</param>
    public TaskTraits(OutcomeTable table, IReadOnlyList<string>? chosen, int[] learnt)
    {
        List<TaskCondition[]> traits = [];
        Known = [.. table.Descriptions.Where(column => MayDescribe(column, table, chosen, learnt))];
        foreach (TaskColumn column in Known)
        {
            // Another text might be a model's answer, or a solution.
            bool mayBeText = chosen is not null || column.Title == table.PromptTitle;
            TaskCondition[][] own = [.. TraitsOf(column, mayBeText, learnt).Where(trait => trait.Length > 0)];
            bool isEcho =
                own is [[{ Kind: ConditionKind.Is }, ..]] && _columns.Exists(known => AreAlike(known, column, learnt));
            if (own is not [] && !isEcho && _columns.Count < MaxColumns)
            {
                _columns.Add(column);
                traits.AddRange(own);
            }
        }

        // Effects are fitted in this order. A coarse trait, a length or a word often only echoes a finer trait.
        foreach (TaskCondition[] trait in traits.OrderBy(trait => (trait[0].Kind, -trait.Length)))
        {
            _traits.Add(new Trait(trait[0].Kind, _conditions.Count, trait.Length));
            _conditions.AddRange(trait);
        }

        _met = [.. Enumerable.Range(0, table.Tasks.Length).Select(FindMet)];
    }

    /// <summary>The columns that are known before a task is done.</summary>
    public IReadOnlyList<TaskColumn> Known { get; }

    /// <summary>Those of them that have conditions.</summary>
    public IEnumerable<string> Titles => _columns.Select(column => column.Title);

    public IReadOnlyList<TaskCondition> Conditions => _conditions;

    public IReadOnlyList<Trait> All => _traits;

    /// <summary>The numbers of the conditions that a task meets, ascending.</summary>
    public int[] MetBy(int row) => _met[row];

    public Dictionary<string, string> DescriptionOf(int row) =>
        _columns.ToDictionary(column => column.Title, column => column.Values[row], StringComparer.Ordinal);

    /// <summary>A column that names models says which one is best, which only hindsight knows.</summary>
    private static bool MayDescribe(
        TaskColumn column, OutcomeTable table, IReadOnlyList<string>? chosen, int[] learnt) =>
        chosen?.Contains(column.Title) ?? !ValuesOf(column, learnt).Intersect(table.Models).Any();

    private static string[] ValuesOf(TaskColumn column, int[] rows) => [.. rows.Select(row => column.Values[row])];

    private static TaskCondition[][] TraitsOf(TaskColumn column, bool mayBeText, int[] learnt)
    {
        string title = column.Title;
        string[] values = ValuesOf(column, learnt);
        string[] distinct = [.. ByFrequency(values.Select(value => value.Trim()), least: 1)];
        FieldValue[] known = [.. values.Select(value => new FieldValue(value))];
        if (distinct.Length > FewValues && distinct.All(text => text == "" || new FieldValue(text).Number is not null))
        {
            // Whole numbers that are all different, and about as close together as the table's rows, are ids.
            bool areIds = distinct.Length == values.Length && distinct.All(value => value.All(char.IsAsciiDigit))
                && known.Max(value => value.Number) - known.Min(value => value.Number) < column.Values.Length;
            return areIds ? [] : [RangesOf(title, ConditionKind.AtLeast, known.Select(value => value.Number))];
        }

        // A column called question may also just hold ids.
        bool isText = mayBeText && distinct.Length > FewValues && known.Any(
            value => value.Words.Length > 2 && value.Text.Any(letter => letter == ' ' || !char.IsAscii(letter)));
        if (isText)
        {
            IEnumerable<string> words = ByFrequency(known.SelectMany(value => value.Vocabulary), LeastTasksOfWord)
                .SkipWhile(word => known.All(value => value.Vocabulary.Contains(word)));
            return
            [
                RangesOf(title, ConditionKind.WordsAtLeast, known.Select(value => (double?)value.Words.Length)),
                [.. words.Take(MaxConditions).Select(word => new TaskCondition(title, ConditionKind.HasWord, word))],
            ];
        }

        return distinct.Length < 2 || distinct.Length > MaxShareOfLabels * values.Length
            ? []
            : [[.. distinct.Take(MaxConditions).Select(value => new TaskCondition(title, ConditionKind.Is, value))]];
    }

    private static IEnumerable<string> ByFrequency(IEnumerable<string> texts, int least) =>
        texts.CountBy(text => text).Where(same => same.Value >= least).OrderByDescending(same => same.Value)
            .ThenBy(same => same.Key, StringComparer.Ordinal).Select(same => same.Key);

    private static TaskCondition[] RangesOf(string title, ConditionKind kind, IEnumerable<double?> numbers)
    {
        double[] sorted = [.. numbers.OfType<double>().Order()];
        return sorted is []
            ? []
            : [.. Enumerable.Range(0, Ranges).Select(range => sorted[range * sorted.Length / Ranges]).Distinct().Skip(1)
                .Select(border => new TaskCondition(title, kind, Number: border))];
    }

    /// <summary>Whether two columns divide the tasks in the same way, so that the second says nothing new.</summary>
    private static bool AreAlike(TaskColumn one, TaskColumn other, int[] rows) =>
        rows.DistinctBy(row => (one.Values[row], other.Values[row])).Count() is int pairs
        && pairs == ValuesOf(one, rows).Distinct().Count() && pairs == ValuesOf(other, rows).Distinct().Count();

    private int[] FindMet(int row)
    {
        var values = _columns.ToDictionary(column => column.Title, column => new FieldValue(column.Values[row]));
        bool Holds(int condition) => _conditions[condition].HoldsFor(values[_conditions[condition].Field]);
        return [.. Enumerable.Range(0, _conditions.Count).Where(Holds)];
    }
}
