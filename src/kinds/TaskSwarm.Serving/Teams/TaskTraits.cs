using System.Collections.Immutable;
using System.Globalization;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Serving.Outcomes;
using static System.FormattableString;

namespace TaskSwarm.Serving.Teams;

/// <summary>
/// The groups that tasks fall into by their descriptions: one for each value of a column such as the subject, and one
/// for each quarter of a number such as the length. Group 0 has all tasks.
/// </summary>
[Immutable]
internal sealed class TaskTraits
{
    private const int MaxTraits = 20;
    private const int Quarters = 4;

    /// <summary>Numbers with so few values are labels, such as levels.</summary>
    private const int FewValues = 10;

    private readonly List<int[]> _groups = [];
    private readonly List<string> _titles = [];

    /// <param name="table">The tasks.</param>
    /// <param name="chosen">The titles of the columns to take; null for all that tell something.</param>
    public TaskTraits(OutcomeTable table, IReadOnlyList<string>? chosen)
    {
        Add(new int[table.Tasks.Length]);
        IEnumerable<(TaskColumn Column, int[]? Groups)> traits = table.Columns
            .Where(column => MayDescribe(column, table, chosen)).Select(column => (column, GroupsOf(column)));

        // Effects are fitted in this order. A coarse trait, such as a length, often only echoes a finer one.
        foreach ((TaskColumn column, int[]? groups) in traits.OrderByDescending(trait => trait.Groups?.Max()))
        {
            if (groups is not null && _titles.Count < MaxTraits && !_groups.Exists(known => AreAlike(known, groups)))
            {
                Add(groups);
                _titles.Add(column.Title == OutcomeTable.Prompt ? "the length of their text" : column.Title);
            }
        }
    }

    /// <summary>The columns that are used.</summary>
    public IReadOnlyList<string> Titles => _titles;

    /// <summary>The number of groups of all traits together.</summary>
    public int Groups { get; private set; }

    /// <summary>The number of groups that each task is in.</summary>
    public int Count => _groups.Count;

    public int GroupOf(int trait, int row) => _groups[trait][row];

    /// <summary>A column that names models says which one is best, which only hindsight knows.</summary>
    private static bool MayDescribe(TaskColumn column, OutcomeTable table, IReadOnlyList<string>? chosen) =>
        chosen?.Contains(column.Title)
        ?? (column.Title != OutcomeTable.Expected && !column.Values.Intersect(table.Models).Any());

    /// <summary>Texts are grouped by their length. A column called question may also just hold ids.</summary>
    private static int[]? GroupsOf(TaskColumn column)
    {
        if (column.Title != OutcomeTable.Prompt)
        {
            return GroupsOf(column.Values);
        }

        bool hasTexts = column.Values.Any(text => text.Contains(' ', StringComparison.Ordinal));
        return hasTexts ? GroupsOf([.. column.Values.Select(text => Invariant($"{text.Length}"))]) : null;
    }

    /// <summary>Each value's group, from 0; null if all are alike, or too few are.</summary>
    private static int[]? GroupsOf(string[] values)
    {
        string[] distinct = [.. values.Distinct().Order(StringComparer.Ordinal)];
        if (distinct.Length > FewValues && distinct.All(value => value.Length == 0 || NumberIn(value) is not null))
        {
            // Whole numbers that are all different are ids.
            bool areIds = distinct.Length == values.Length && distinct.All(value => value.All(char.IsAsciiDigit));
            return areIds ? null : QuartersOf([.. values.Select(NumberIn)]);
        }

        return distinct.Length < 2 || distinct.Length > values.Length / 2
            ? null
            : [.. values.Select(value => Array.BinarySearch(distinct, value, StringComparer.Ordinal))];
    }

    /// <summary>Tasks without a number form a fifth group.</summary>
    private static int[] QuartersOf(double?[] numbers)
    {
        double[] sorted = [.. numbers.OfType<double>().Order()];
        double[] borders = [.. Enumerable.Range(1, Quarters - 1).Select(q => sorted[q * sorted.Length / Quarters])];
        return [.. numbers.Select(number => number is null ? Quarters : borders.Count(border => number >= border))];
    }

    private static double? NumberIn(string value) =>
        double.TryParse(value.Replace(',', '.'), NumberStyles.Float, CultureInfo.InvariantCulture, out double number)
            ? number
            : null;

    /// <summary>Whether two traits divide the tasks in the same way, so that the second says nothing new.</summary>
    private static bool AreAlike(int[] one, int[] other) => one.Zip(other).Distinct().Count() is int pairs
        && pairs == one.Distinct().Count() && pairs == other.Distinct().Count();

    private void Add(int[] groups)
    {
        int first = Groups;
        _groups.Add([.. groups.Select(group => first + group)]);
        Groups += groups.Max() + 1;
    }
}
