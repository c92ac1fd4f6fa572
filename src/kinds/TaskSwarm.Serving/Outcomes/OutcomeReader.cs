using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>
/// Makes the table that a scenario runs on: every model has an outcome on every task, each score is 1 or 0, and each
/// outcome has a time. Either all outcomes have a price, or none has.
/// </summary>
internal sealed class OutcomeReader(ScenarioReading scenario, OutcomesSection section)
{
    private const double UsualRightFrom = 0.5;

    /// <summary>The time of an answer that has none recorded, s.</summary>
    private const float UsualSeconds = 1;

    private const int MaxNamed = 3;

    /// <summary>The answers that have no price, and those that have no time, and so were given their model's mean.
    /// </summary>
    private readonly HashSet<(int Model, int Task)> _unpriced = [];
    private readonly HashSet<(int Model, int Task)> _untimed = [];

    private string File => section.Table.Value[0];

    /// <summary>The table; null if problems were reported.</summary>
    public OutcomeTable? Read()
    {
        try
        {
            OutcomeTable table = Complete(Load());
            Judge(table);
            SetPrices(table);
            SetTimes(table);
            return table;
        }
        catch (InputException e)
        {
            foreach (Problem problem in e.Problems)
            {
                scenario.Problem(problem);
            }
        }
        catch (InvalidDataException e)
        {
            scenario.Problem(section.Table.Problem(e.Message, "files that can be read"));
        }

        return null;
    }

    /// <summary>Fills the gaps of the tasks that are learnt from anew, from these tasks alone if they record anything.
    /// The mean over all tasks would tell agents of those on which they are tested.</summary>
    public void RefillGaps(OutcomeTable table, int[] learnt)
    {
        for (int model = 0; model < table.Models.Length; model++)
        {
            Span<RecordedOutcome> outcomes = table.OutcomesOf(model);
            RecordedOutcome[] recorded = [.. learnt.Select(task => Recorded(table, model, task))];
            double usd = MeanOf(recorded, static outcome => outcome.Usd);
            float seconds = (float)MeanOf(recorded, static outcome => outcome.Seconds);
            foreach (int task in learnt)
            {
                if (_unpriced.Contains((model, task)) && !double.IsNaN(usd))
                {
                    outcomes[task] = outcomes[task] with { Usd = usd };
                }

                if (_untimed.Contains((model, task)) && !float.IsNaN(seconds))
                {
                    outcomes[task] = outcomes[task] with { Seconds = seconds };
                }
            }
        }
    }

    private static string Some(IReadOnlyList<string> names) => string.Join(", ", names.Take(MaxNamed))
        + (names.Count > MaxNamed ? Invariant($" and {names.Count - MaxNamed} more") : "");

    /// <summary>The mean of the values that are known; NaN if none is.</summary>
    private static double MeanOf(ReadOnlySpan<RecordedOutcome> outcomes, Func<RecordedOutcome, double> value)
    {
        double sum = 0;
        int count = 0;
        foreach (RecordedOutcome outcome in outcomes)
        {
            if (!double.IsNaN(value(outcome)))
            {
                sum += value(outcome);
                count++;
            }
        }

        return sum / count;
    }

    /// <summary>A stored table comes first, as the files may have changed since.</summary>
    private OutcomeTable Load()
    {
        string name = $"{string.Join(", ", section.Table.Value)} (outcomes {section.Columns.Text})";
        OutcomeTable? read = null;
        byte[] packed = scenario.ReadBytes(name, _ =>
        {
            var notes = new List<string>();
            string[] paths = [.. section.Table.Value.Select(scenario.Resolve).Select(Tidy)];
            read = new OutcomeFiles(section.Columns, notes, scenario.Mappings).Read(paths);
            foreach (string note in notes)
            {
                scenario.Note(note);
            }

            return read.Pack();
        });
        return read ?? OutcomeTable.Unpack(packed);
    }

    private static string Tidy(string path) => path.StartsWith("./", StringComparison.Ordinal) ? path[2..] : path;

    private static string RemedyForGaps(int wholeTasks) => wholeTasks == 0
        ? "no task has all models; --set outcomes.missing=wrong counts what is missing as wrong"
        : $"--set outcomes.missing=skip keeps the {Counted.Of(wholeTasks, "task")} that all models have, and "
            + "--set outcomes.missing=wrong counts the others as wrong";

    private OutcomeTable Complete(OutcomeTable table)
    {
        int[] missing = [.. Enumerable.Range(0, table.Outcomes.Length).Where(i => table.Outcomes[i].IsMissing)];
        if (missing.Length == 0)
        {
            return table;
        }

        int tasks = table.Tasks.Length;
        int[] whole = [.. Enumerable.Range(0, tasks).Except(missing.Select(pair => pair % tasks))];
        string pairs = Invariant($"{missing.Length} of {table.Outcomes.Length} pairs of a model and a task");
        IEnumerable<string>? alike =
            table.Models.GroupBy(name => name, StringComparer.OrdinalIgnoreCase).FirstOrDefault(g => g.Count() > 1);
        string? twins = alike is null ? null : $"{string.Join(" and ", alike)} count as different models";
        if (twins is not null)
        {
            scenario.Note($"{File}: warning: {twins}");
        }

        if (section.Missing == MissingPairs.Refuse)
        {
            string[] named =
                [.. missing.Select(pair => $"{table.Models[pair / tasks]} on {table.Tasks[pair % tasks]}")];
            throw new InputException(
                File, $"no outcome for {pairs} ({Some(named)})", "every model on every task",
                twins is null ? RemedyForGaps(whole.Length) : $"{twins}; write the name in one way");
        }

        if (section.Missing == MissingPairs.Skip)
        {
            scenario.Note($"{File}: left out {Counted.Of(tasks - whole.Length, "task")} that not all models have");
            return table.With(whole);
        }

        scenario.Note($"{File}: {pairs} have no outcome, and count as wrong");
        return table;
    }

    /// <summary>An outcome with its gaps.</summary>
    private RecordedOutcome Recorded(OutcomeTable table, int model, int task)
    {
        RecordedOutcome outcome = table.OutcomesOf(model)[task];
        return outcome with
        {
            Usd = _unpriced.Contains((model, task)) ? double.NaN : outcome.Usd,
            Seconds = _untimed.Contains((model, task)) ? float.NaN : outcome.Seconds,
        };
    }

    private void Judge(OutcomeTable table)
    {
        double[] scores = [.. table.Outcomes.Where(o => !o.IsMissing).Select(o => o.Score).Distinct().Order()];
        if (section.RightFrom is null && scores.Any(score => score is < 0 or > 1))
        {
            throw new InputException(
                File, Invariant($"scores from {scores[0]} to {scores[^1]}"), "scores from 0 to 1",
                "say from which score an answer is right: --set outcomes.rightFrom=SCORE");
        }

        TableMapper mapper = scenario.Mappings.Begin("scores", File);
        double rightFrom = section.RightFrom ?? UsualRightFrom;
        if (section.RightFrom is null && scores.Any(score => score is > 0 and < 1))
        {
            mapper.Assume(
                "", Invariant($"a score of {rightFrom} or more counts as right"),
                "--set outcomes.rightFrom=SCORE changes that");
        }

        foreach (ref RecordedOutcome outcome in table.Outcomes.AsSpan())
        {
            outcome = outcome with { Score = outcome.Score >= rightFrom ? 1 : 0 };
        }

        if (table.Outcomes.Select(outcome => outcome.Score).Distinct().ToArray() is [double only])
        {
            scenario.Note($"{File}: warning: every answer counts as {(only == 1 ? "right" : "wrong")}; "
                + "outcomes.columns.right and outcomes.rightFrom say how that is decided");
        }
    }

    private void SetPrices(OutcomeTable table)
    {
        PriceList? list = ReadPrices();
        var unpriced = new List<string>();
        var free = new List<string>();
        for (int model = 0; model < table.Models.Length; model++)
        {
            if (list?.Find(table.Models[model]) is var (listed, price))
            {
                Apply(listed, price, table.Models[model], table.OutcomesOf(model));
            }

            double mean = FillPrices(table, model);
            if (double.IsNaN(mean))
            {
                unpriced.Add(table.Models[model]);
            }
            else if (mean == 0 && list?.Find(table.Models[model]) is null)
            {
                free.Add(table.Models[model]);
            }
        }

        if (free.Count > 0)
        {
            scenario.Note($"{File}: warning: all answers of {Some(free)} are recorded as free");
        }

        if (unpriced.Count > 0)
        {
            DoWithoutPrices(table, unpriced, list);
        }
    }

    private PriceList? ReadPrices()
    {
        if (section.Prices?.Value is not string file)
        {
            return null;
        }

        byte[] content = scenario.ReadBytes(
            file, path => InstanceFile.ReadContent(path, out Problem? error) ?? throw new InputException(
                [error! with { Expected = "a table of prices" }]));
        return new PriceList(file, content, scenario.Mappings.Begin("prices", file));
    }

    /// <summary>Tools record a price of 0 for a model that they do not know, so the list replaces those too.</summary>
    private void Apply(string listed, ListedPrice price, string model, Span<RecordedOutcome> outcomes)
    {
        bool hasOwn = MeanOf(outcomes, static outcome => outcome.Usd) > 0;
        bool isByTotal = false;
        foreach (ref RecordedOutcome outcome in outcomes)
        {
            if (!hasOwn || double.IsNaN(outcome.Usd))
            {
                isByTotal |= !double.IsNaN(outcome.InputTokens * price.PerInput) && float.IsNaN(outcome.OutputTokens);
                outcome = outcome with { Usd = price.Of(outcome) };
            }
        }

        if (hasOwn)
        {
            scenario.Note($"{File}: {model} keeps its recorded prices, not those of {section.Prices?.Value}");
        }
        else if (listed != model)
        {
            scenario.Note($"{File}: {model} has the price of {listed}");
        }

        if (isByTotal && price.PerInput != price.PerOutput)
        {
            scenario.Note($"{File}: warning: {model} has only totals of tokens, "
                + "which cost the mean of its input and output price");
        }
    }

    /// <summary>Gives answers without a price the model's mean.</summary>
    /// <returns>That mean; NaN if no answer has a price.</returns>
    private double FillPrices(OutcomeTable table, int model)
    {
        Span<RecordedOutcome> outcomes = table.OutcomesOf(model);
        double mean = MeanOf(outcomes, static outcome => outcome.Usd);
        int filled = 0;
        for (int task = 0; task < outcomes.Length; task++)
        {
            if (double.IsNaN(outcomes[task].Usd))
            {
                outcomes[task] = outcomes[task] with { Usd = mean };
                _unpriced.Add((model, task));
                filled++;
            }
        }

        if (filled > 0 && !double.IsNaN(mean))
        {
            string name = table.Models[model];
            scenario.Note(
                Invariant($"{File}: {filled} answers of {name} have no price, and cost its mean of {mean:G3} USD"));
        }

        return mean;
    }

    private void DoWithoutPrices(OutcomeTable table, List<string> unpriced, PriceList? list)
    {
        string remedy = list switch
        {
            null => "give --prices FILE, a table with model and price, or with model, input and output in US dollars "
                + "for a million tokens; or name a column of US dollars in outcomes.columns.price",
            _ when list.Find(unpriced[0]) is not null =>
                $"its outcomes have no tokens, so {section.Prices?.Value} needs a column price, for an answer",
            _ when list.OffersOf(unpriced[0]) is [_, ..] offers =>
                $"name it with its provider, as {section.Prices?.Value} does: {Some(offers)}",
            _ => $"{section.Prices?.Value} has only {Some([.. list.Models])}",
        };
        if (section.Budget is not null || list is not null)
        {
            throw new InputException(File, $"no price for {Some(unpriced)}", "a price for each model", remedy);
        }

        if (unpriced.Count < table.Models.Length)
        {
            scenario.Note($"{File}: warning: no prices are used, since {Some(unpriced)} have none; {remedy}");
        }

        foreach (ref RecordedOutcome outcome in table.Outcomes.AsSpan())
        {
            outcome = outcome with { Usd = double.NaN };
        }
    }

    private void SetTimes(OutcomeTable table)
    {
        var untimed = new List<string>();
        for (int model = 0; model < table.Models.Length; model++)
        {
            float mean = (float)MeanOf(table.OutcomesOf(model), static outcome => outcome.Seconds);
            if (float.IsNaN(mean))
            {
                untimed.Add(table.Models[model]);
                mean = UsualSeconds;
            }

            Span<RecordedOutcome> outcomes = table.OutcomesOf(model);
            for (int task = 0; task < outcomes.Length; task++)
            {
                if (float.IsNaN(outcomes[task].Seconds))
                {
                    outcomes[task] = outcomes[task] with { Seconds = mean };
                    _untimed.Add((model, task));
                }
            }
        }

        bool matters = section.Deadline is not null || section.WaitPrice > 0 || untimed.Count < table.Models.Length;
        if (untimed.Count > 0 && matters)
        {
            scenario.Note($"{File}: warning: no times are recorded for {Some(untimed)}, so 1 s is taken");
        }
    }
}
