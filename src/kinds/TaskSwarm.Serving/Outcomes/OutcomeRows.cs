using System.Collections.Immutable;
using TaskSwarm.Kernel;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>Collects outcomes in any order, from any number of files, and makes a table of them.</summary>
/// <param name="file">The file that a problem of the whole is reported for.</param>
/// <param name="wanted">The models to take; empty for all.</param>
/// <param name="mapper">Receives the assumptions about the whole.</param>
internal sealed class OutcomeRows(string file, IReadOnlyList<string> wanted, TableMapper mapper)
{
    private const int MaxModels = 1000;
    private const int MaxPairs = 10_000_000;

    /// <summary>A longer key is a task's text, which is no name.</summary>
    private const int LongestName = 100;

    private readonly Dictionary<string, Dictionary<int, RecordedOutcome>> _models = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _tasks = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Dictionary<int, string>> _columns = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, HashSet<int>> _varying = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _unwanted = new(StringComparer.Ordinal);

    public TableMapper Mapper => mapper;

    public int Models => _models.Count;

    public int Tasks => _tasks.Count;

    public int Pairs { get; private set; }

    /// <summary>Further outcomes of a model on a task, which are left out.</summary>
    public int Repeats { get; private set; }

    /// <summary>The number of a task, which is added if it is new.</summary>
    public int Task(string key)
    {
        _tasks.TryAdd(key, _tasks.Count);
        return _tasks[key];
    }

    /// <summary>Notes what a column says of a task. One that differs between the models of a task would give away
    /// their outcomes, so it is left out.</summary>
    public void Describe(int task, string title, string value)
    {
        if (!_columns.TryGetValue(title, out Dictionary<int, string>? values))
        {
            _columns[title] = values = [];
        }

        if (!values.TryAdd(task, value) && !values[task].Equals(value, StringComparison.OrdinalIgnoreCase))
        {
            _varying.TryAdd(title, []);
            _varying[title].Add(task);
        }
    }

    public bool Has(string model, int task) => _models.GetValueOrDefault(model)?.ContainsKey(task) == true;

    /// <summary>Notes the text of a task.</summary>
    public void SetPrompt(int task, string title, string text)
    {
        Describe(task, OutcomeTable.Prompt, text);
        Describe(task, OutcomeTable.NameOfPrompt, title);
    }

    /// <exception cref="InputException">There are too many.</exception>
    public void Add(string model, int task, RecordedOutcome outcome)
    {
        if (wanted.Count > 0 && !wanted.Contains(model))
        {
            _unwanted.Add(model);
            return;
        }

        if (!_models.TryGetValue(model, out Dictionary<int, RecordedOutcome>? outcomes))
        {
            _models[model] = outcomes = [];
        }

        if (_models.Count > MaxModels || Pairs >= MaxPairs)
        {
            throw TooLarge();
        }

        if (outcome.IsMissing)
        {
            return;
        }

        if (outcomes.TryAdd(task, outcome))
        {
            Pairs++;
        }
        else
        {
            Repeats++;
        }
    }

    /// <exception cref="InputException">A wanted model is not there, or the table would be too large.</exception>
    public OutcomeTable ToTable()
    {
        if (wanted.FirstOrDefault(model => !_models.ContainsKey(model)) is string absent)
        {
            throw new InputException(
                file, $"no model \"{absent}\"", "those of outcomes.columns.models",
                Suggestion.DidYouMean(absent, _unwanted));
        }

        if ((long)Models * Tasks > MaxPairs)
        {
            throw TooLarge();
        }

        string[] models = [.. _models.Keys.Order(StringComparer.Ordinal)];
        string[] keys = [.. _tasks.Keys.Order(StringComparer.Ordinal)];
        int[] tasks = [.. keys.Select(key => _tasks[key])];
        bool areNames = keys.All(key => key.Length <= LongestName && !key.Any(char.IsControl));
        NoteWhatIsLeftOut();
        return new OutcomeTable(
            models, areNames ? keys : [.. tasks.Select(task => Invariant($"task-{task + 1}"))],
            [
                .. _columns.Where(column => !_varying.ContainsKey(column.Key))
                    .OrderBy(column => column.Key, StringComparer.Ordinal)
                    .Select(column => new TaskColumn(
                        column.Key, [.. tasks.Select(task => column.Value.GetValueOrDefault(task, ""))])),
            ],
            [.. models.SelectMany(_ => tasks, (m, t) => _models[m].GetValueOrDefault(t, RecordedOutcome.Missing))]);
    }

    private void NoteWhatIsLeftOut()
    {
        if (Repeats > 0)
        {
            mapper.Assume(
                "", "of the outcomes that repeat a model and a task, only the first is used",
                Invariant($"if the other {Repeats} are different tasks, name their columns in outcomes.columns.task, ")
                + "and if they are variants of a model, in outcomes.columns.model");
        }

        string[] varying =
            [.. _varying.Keys.Where(title => title is not ['\0', ..])];
        if (varying.Length > 0)
        {
            mapper.Note($"{file}: left out {string.Join(", ", varying)}: not known, and not the same for all models");
        }

        // A few differences are more likely typing errors.
        foreach (string title in varying.Where(title => _varying[title].Count <= 1 + (Tasks / 10)))
        {
            IEnumerable<string> tasks = _tasks.Where(task => _varying[title].Contains(task.Value)).Select(t => t.Key);
            mapper.Assume(
                title, "it is ignored, since it differs between the models of a task",
                $"make it the same for {Listing.Some(tasks.Select(InstanceText.Quoted))}");
        }
    }

    private InputException TooLarge() => new(
        file, Invariant($"{Models} models and {Tasks} tasks"),
        Invariant($"at most {MaxModels} models, and {MaxPairs} pairs of a model and a task"),
        "if these are not its models and tasks, name the columns in outcomes.columns");
}
