using System.Collections.Immutable;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>
/// Reads a table of outcomes. A long one has a row for each model and task. A wide one has a row for each task, and
/// one or more columns for each model.
/// </summary>
internal sealed class OutcomeSheet
{
    /// <summary>The rows by which the columns of a wide table are told apart.</summary>
    private const int Sample = 200;

    /// <summary>A column of answers has the expected one at least so often.</summary>
    private const double LeastAgreement = 0.05;

    private readonly string _file;
    private readonly TextTable _table;
    private readonly ColumnChoices _choices;
    private readonly string[] _titles;
    private readonly TableRow[] _sample;
    private readonly int? _model;

    /// <summary>Further columns of a model's name, such as its effort of reasoning.</summary>
    private readonly int[] _variants;

    private readonly int? _prompt;
    private readonly int? _expected;

    /// <summary>The columns of each model's outcome; in a long table one entry without a name.</summary>
    private readonly SortedDictionary<string, OutcomeCells> _cells = new(StringComparer.Ordinal);

    /// <exception cref="InputException">A column that the user has named is not there.</exception>
    public OutcomeSheet(string file, TextTable table, ColumnChoices choices)
    {
        _file = file;
        _table = table;
        _choices = choices;
        _titles = [.. table.Names.Select(OutcomeTitles.Fold)];
        _sample = [.. table.Rows.Take(Sample)];
        _model = choices.Model is [] ? First(OutcomeTitles.Models) : Named(choices.Model[0]);
        _variants = [.. choices.Model.Skip(1).Select(Named)];
        _prompt = First(OutcomeTitles.Prompts);

        // "answer" is the right one unless nothing else could be the model's.
        bool hasOtherAnswer = _titles.Any(title => title != "answer"
            && OutcomeTitles.MeaningOf(title)?.Part == OutcomePart.Answer);
        bool isAnswerExpected = _model is null || (hasOtherAnswer && choices.Answer is null);
        _expected = First(isAnswerExpected ? [.. OutcomeTitles.Expected, "answer"] : OutcomeTitles.Expected);
        if (_model is null)
        {
            FindModelColumns();
        }
        else
        {
            FindPartsOfRow();
        }

        foreach (OutcomeCells cells in _cells.Values)
        {
            cells.Study(_sample);
        }
    }

    /// <summary>Whether it has outcomes beyond doubt. Tables of orders can have columns of yes and no as well, but
    /// they have places.</summary>
    public bool HasOutcomes => (_model is not null && IsScored(_cells[""]))
        || ((_model == 0 || _cells.Count > 1)
            && First(["lat", "latitude", "x", "address", "location", "place"]) is null);

    /// <summary>Adds its outcomes to those of earlier files.</summary>
    /// <exception cref="InputException">It lacks a column.</exception>
    public void ReadInto(OutcomeRows rows, int[] keys, ICollection<string> notes)
    {
        HashSet<int?> taken =
            [_model, _prompt, _expected, .. _variants, .. _cells.Values.SelectMany(cells => cells.Columns)];
        int[] others = [.. Enumerable.Range(0, _titles.Length).Where(c => !taken.Contains(c) && !IsAboutAnswers(c))];
        foreach ((int number, TableRow row) in _table.Rows.Index())
        {
            string key = keys is []
                ? Invariant($"task-{number + 1}")
                : string.Join('/', keys.Select(c => row.Cells[c]));
            if (IsSummary(row, key))
            {
                notes.Add($"{_table.PlaceOf(row.Line)}: left out this row, which is no outcome of a model on a task");
                continue;
            }

            int task = rows.Task(key);
            Describe(rows, task, row, others);
            string? expected = _expected is int column ? row.Cells[column] : null;
            foreach ((string name, OutcomeCells cells) in _cells)
            {
                rows.Add(_model is int model ? ModelIn(row, model) : name, task, cells.Read(row, expected));
            }
        }
    }

    /// <summary>The sets of columns that may identify a task, the likeliest first.</summary>
    /// <exception cref="InputException">A long table has none, or no outcomes.</exception>
    public int[][] Keys()
    {
        if (_model is not null && !IsScored(_cells[""]))
        {
            throw Lacks(
                "whether an answer is right",
                "a column such as correct or score; a table without one has a column for each model", "right");
        }

        if (_choices.Task.Count > 0)
        {
            return [[.. _choices.Task.Select(Named)]];
        }

        int[] ids = [.. All(OutcomeTitles.Tasks)];
        if (ids.Length == 0)
        {
            return _model is null ? [[]] : throw Lacks("the task", "a column such as task or id", "task");
        }

        int[] groups = [.. All(OutcomeTitles.Groups)];
        return [[ids[0]], [.. groups, ids[0]], [.. groups, .. Enumerable.Reverse(ids)], .. ids[1..].Select(Single)];
    }

    /// <summary>How the columns were understood, as a sentence.</summary>
    public string Understood()
    {
        if (_model is null)
        {
            return UnderstoodOfModels();
        }

        (OutcomePart Part, string Word)[] parts =
        [
            (OutcomePart.Score, "right"), (OutcomePart.Price, "price"), (OutcomePart.InputPrice, "input price"),
            (OutcomePart.OutputPrice, "output price"), (OutcomePart.Time, "time"), (OutcomePart.Answer, "answer"),
            (OutcomePart.InputTokens, "input"), (OutcomePart.OutputTokens, "output"), (OutcomePart.Tokens, "tokens"),
        ];
        IEnumerable<string> read =
            from part in parts
            let column = _cells[""].ColumnOf(part.Part)
            where column is not null
            let title = _table.Names[column.Value]
            let isBareTime = part.Part == OutcomePart.Time && OutcomeTitles.UnitOf(title) is null
            select $"{part.Word} from {title}{(isBareTime ? " (in seconds)" : "")}";
        return string.Join("; ", Doubts().Prepend(string.Join(", ", read)));
    }

    /// <summary>Names of models mostly have digits, so beside those, another title may be a flag of the tasks.
    /// </summary>
    private string UnderstoodOfModels()
    {
        string[] models = [.. _cells.Keys.Where(model => _choices.Models is [] || _choices.Models.Contains(model))];
        string[] odd = [.. models.Where(model => !model.Any(char.IsAsciiDigit))];
        string[] sums = [.. _table.Names.Where((_, column) => IsSummary(column))];
        string text = models is [] ? "read as tasks, without outcomes" : $"the models are {string.Join(", ", models)}";
        text += sums is [] ? "" : $"; left out {string.Join(", ", sums)}, as a summary of them";
        return _choices.Models is [] && odd.Length > 0 && odd.Length < models.Length
            ? $"{text}; warning: if {string.Join(" or ", odd)} is none, list the models in outcomes.columns.models"
            : text;
    }

    /// <summary>What a long table could also mean.</summary>
    private IEnumerable<string> Doubts()
    {
        OutcomeCells cells = _cells[""];
        (OutcomePart Part, string Field, string? Chosen)[] choices =
            [(OutcomePart.Score, "right", _choices.Right), (OutcomePart.Price, "price", _choices.Price)];
        foreach ((OutcomePart part, string field, string? chosen) in choices)
        {
            IEnumerable<string> rivals = _table.Names.Where(
                (title, column) => column != cells.ColumnOf(part) && OutcomeTitles.MeaningOf(title)?.Part == part);
            if (chosen is null && rivals.Any())
            {
                yield return $"outcomes.columns.{field} can choose {string.Join(" or ", rivals)} instead";
            }
        }

        if (cells.ColumnOf(OutcomePart.ReasoningTokens) is int reasoning)
        {
            yield return $"{_table.Names[reasoning]} {(cells.AddsReasoning ? "add to" : "are part of")} the output";
        }

        if (cells.ColumnOf(OutcomePart.CachedTokens) is int cached && cells.ColumnOf(OutcomePart.Price) is null)
        {
            yield return $"{_table.Names[cached]} get no discount";
        }

        if ((cells.ColumnOf(OutcomePart.CacheReads) ?? cells.ColumnOf(OutcomePart.CacheWrites)) is not null)
        {
            yield return "tokens of the cache add to the input, at 0.1 of its price if read and 1.25 if written";
        }

        if (cells.ColumnOf(OutcomePart.Price) is int price && _titles[price].Split('_').Any(w => w is "eur" or "gbp"))
        {
            yield return $"warning: {_table.Names[price]} is not converted, so USD stands for its currency";
        }
    }

    private static int[] Single(int column) => [column];

    private string ModelIn(TableRow row, int model) => _variants is []
        ? row.Cells[model]
        : string.Join(' ', _variants.Prepend(model).Select(column => row.Cells[column])).TrimEnd();

    private bool IsScored(OutcomeCells cells) => cells.ColumnOf(OutcomePart.Score) is not null
        || (cells.ColumnOf(OutcomePart.Answer) is not null && _expected is not null);

    /// <summary>Such a column could be the same for all models, and still tell what only a trial shows.</summary>
    private bool IsAboutAnswers(int column) => IsSummary(column)
        || (OutcomeTitles.MeaningOf(_table.Names[column]) is { } meaning
            && (_model is not null || meaning.Part is OutcomePart.Score or OutcomePart.Answer));

    /// <summary>A column such as <c>oracle</c> or <c>n_correct</c> beside those of the models.</summary>
    private bool IsSummary(int column)
    {
        string title = _table.Names[column];
        string name = OutcomeTitles.Split(title)?.Model ?? title;
        return _model is null && !_choices.Models.Contains(name)
            && OutcomeTitles.Summaries.Contains(OutcomeTitles.Fold(name));
    }

    /// <summary>Spreadsheets often end with a row of sums or means.</summary>
    private bool IsSummary(TableRow row, string key)
    {
        static bool IsSum(string cell) => cell.ToUpperInvariant()
            is "" or "ALL" or "TOTAL" or "SUM" or "MEAN" or "AVERAGE" or "AVG" or "ACCURACY" or "OVERALL";
        return IsSum(key) || (_model is int model && IsSum(row.Cells[model]));
    }

    private void Describe(OutcomeRows rows, int task, TableRow row, int[] others)
    {
        foreach (int column in others)
        {
            rows.Describe(task, _table.Names[column], row.Cells[column]);
        }

        if (_prompt is int prompt)
        {
            rows.Describe(task, OutcomeTable.Prompt, row.Cells[prompt]);
        }

        if (_expected is int expected)
        {
            rows.Describe(task, OutcomeTable.Expected, row.Cells[expected]);
        }
    }

    private void FindPartsOfRow()
    {
        var cells = new OutcomeCells();
        foreach ((int column, string title) in _table.Names.Index())
        {
            if (column != _model && column != _expected && OutcomeTitles.MeaningOf(title) is TitleMeaning meaning)
            {
                // A column such as success that is always true says only that the call has worked.
                bool isIdle = meaning.Part == OutcomePart.Score
                    && _sample.Count(row => OutcomeCells.ScoreIn(_table, row.Cells[column]) == 1) == _sample.Length;
                cells.Offer(column, isIdle ? meaning with { Rank = int.MaxValue } : meaning);
            }
        }

        (OutcomePart Part, string? Title)[] chosen =
        [
            (OutcomePart.Score, _choices.Right), (OutcomePart.Price, _choices.Price),
            (OutcomePart.Time, _choices.Time), (OutcomePart.Answer, _choices.Answer),
        ];
        foreach ((OutcomePart part, string? title) in chosen.Where(choice => choice.Title is not null))
        {
            cells.Drop(part);
            if (title != ColumnChoices.None)
            {
                double? unit = part == OutcomePart.Time ? OutcomeTitles.UnitOf(title!) : null;
                double scale = unit ?? OutcomeTitles.MeaningOf(title!)?.Scale ?? 1;
                cells.Offer(Named(title!), new TitleMeaning(part, 0, scale));
            }
        }

        _cells[""] = cells;
    }

    /// <summary>A model has columns such as <c>NAME correct</c> and <c>NAME cost</c>, or one called by its name.
    /// </summary>
    private void FindModelColumns()
    {
        var bare = new List<int>();
        foreach ((int column, string title) in _table.Names.Index())
        {
            if (IsAboutTask(column) || IsSummary(column))
            {
                continue;
            }

            if (!_choices.Models.Contains(title) && OutcomeTitles.Split(title) is var (model, meaning))
            {
                CellsOf(model).Offer(column, meaning);
            }
            else
            {
                bare.Add(column);
            }
        }

        bool hasScores = _cells.Values.Any(cells => cells.ColumnOf(OutcomePart.Score) is not null);
        bool hasCompanions = bare.Exists(column => _cells.ContainsKey(_table.Names[column]));
        foreach (int column in bare)
        {
            string title = _table.Names[column];
            bool isNamed = _choices.Models.Contains(title) || _cells.ContainsKey(title);
            if (HasAnswers(column) && (isNamed || !hasScores))
            {
                CellsOf(title).Offer(column, new TitleMeaning(OutcomePart.Answer, int.MaxValue));
            }
            else if (isNamed || (!hasScores && !hasCompanions && HasScores(column)))
            {
                CellsOf(title).Offer(column, new TitleMeaning(OutcomePart.Score, int.MaxValue));
            }
        }

        foreach (string model in _cells.Where(named => !IsScored(named.Value)).Select(named => named.Key).ToArray())
        {
            _cells.Remove(model);
        }
    }

    private OutcomeCells CellsOf(string model)
    {
        _cells.TryAdd(model, new OutcomeCells());
        return _cells[model];
    }

    private bool IsAboutTask(int column) => !_choices.Models.Contains(_table.Names[column])
        && (column == _expected || OutcomeTitles.Tasks.Contains(_titles[column])
            || OutcomeTitles.OfTasks.Contains(_titles[column]) || _titles[column].Split('_') is ["is" or "has", _, ..]
            || OutcomeTitles.MeaningOf(_table.Names[column]) is not null
            || _choices.Task.Concat(_choices.Describe ?? []).Contains(_table.Names[column]));

    /// <summary>Whether nearly all cells are scores from 0 to 1: a typing error must not turn a model into a column
    /// that describes the tasks.</summary>
    private bool HasScores(int column)
    {
        string[] cells = [.. _sample.Select(row => row.Cells[column]).Where(cell => !OutcomeCells.IsEmpty(cell))];
        int scores = cells.Count(cell => OutcomeCells.ScoreIn(_table, cell) is >= 0 and <= 1);
        return scores > 0 && scores >= 0.8 * cells.Length;
    }

    /// <summary>Answers such as C or yes could pass for scores, unless the expected ones are of the same sort.
    /// </summary>
    private bool HasAnswers(int column)
    {
        if (_expected is not int expected || (HasScores(column) && !HasScores(expected)))
        {
            return false;
        }

        return _sample.Count(row => AnswerText.AreSame(row.Cells[column], row.Cells[expected]))
            > LeastAgreement * _sample.Length;
    }

    private IEnumerable<int> All(string[] titles) =>
        titles.Select(title => Array.IndexOf(_titles, title)).Where(column => column >= 0);

    private int? First(string[] titles) => All(titles).Cast<int?>().FirstOrDefault();

    private int Named(string title) => First([OutcomeTitles.Fold(title)]) ?? throw new InputException(
        _file, $"no column \"{title}\"", $"one of {string.Join(", ", _table.Names)}",
        Suggestion.DidYouMean(title, _table.Names));

    private InputException Lacks(string what, string expected, string field) => new(
        _file, $"no column that says {what} among {string.Join(", ", _table.Names)}", expected,
        $"name it with --set outcomes.columns.{field}=TITLE");
}
