using System.CommandLine;
using System.Globalization;
using TaskSwarm.App.Fleets;
using TaskSwarm.App.Output;
using TaskSwarm.App.Scenarios;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Fleets;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.App.Comparisons;

/// <summary>Loads every column of a comparison once, to report all errors before any run starts.</summary>
/// <param name="terminal">Gets the notes on the inputs.</param>
/// <param name="catalog">The kinds and their importers.</param>
/// <param name="options">The options of the command.</param>
/// <param name="parsed">The command line.</param>
/// <param name="seeds">The seeds; null for that of the scenario.</param>
internal sealed class ComparisonPlanner(
    Terminal terminal, ScenarioCatalog catalog, ComparisonOptions options, ParseResult parsed,
    IReadOnlyList<ulong>? seeds)
{
    /// <summary>The settings of a range fail for the same reason.</summary>
    public const int MaxReasons = 10;

    private readonly DaySampler? _days = options.Days.SamplerOf(parsed, seeds);
    private readonly List<string> _notes = [];
    private readonly List<InputTableAssumption> _assumptions = [];
    private readonly List<ComparisonColumn> _columns = [];

    /// <summary>The columns without the settings that their days add.</summary>
    private readonly List<ComparisonColumn> _asked = [];

    /// <summary>Nothing is kept of the other simulations: there may be a thousand.</summary>
    private ScenarioResult? _first;

    /// <summary>Whether a run of the plan asks a program outside.</summary>
    public bool AsksOutside { get; private set; }

    /// <summary>The language models that the runs of the plan ask.</summary>
    public List<ChatEndpoint> ChatEndpoints { get; } = [];

    /// <summary>The scenario of the first column.</summary>
    public Simulation? Simulation => _first?.Simulation;

    /// <summary>The plan that runs each input with each of some changes.</summary>
    /// <exception cref="UsageException">A column cannot run.</exception>
    public ComparisonPlan Plan(
        IReadOnlyList<ComparedInput> inputs, string columnWord, IReadOnlyList<ComparisonColumn> changes)
    {
        List<TrialScenario> scenarios = [];
        try
        {
            foreach ((int number, ComparedInput input) in inputs.Index())
            {
                scenarios.Add(Add(input, columnWord, [.. changes.Select(change => ColumnOf(input, number, change))]));
            }
        }
        finally
        {
            IEnumerable<string> needless = _assumptions.Where(IsConfirmed).Select(one => one.ToWarning());
            terminal.Error.WriteLines(_notes.Except(needless).SelectMany(note => note.Split(Environment.NewLine)));
        }

        Simulation simulation = _first!.Simulation!;
        bool mustShare = _days is { ShiftsToShare: not null } or { DepotToShare: not null };
        DaySampler? days = mustShare ? SampleAgain(scenarios) : _days;
        var plan = new ComparisonPlan(
            inputs[0].File, simulation.Name, simulation.Kind, columnWord, _columns, seeds ?? [simulation.Seed],
            options.Metrics(parsed))
        {
            Text = scenarios[0].Text,
            Companions = scenarios[0].Companions,
            OtherScenarios = scenarios[1..],
            Hash = _first.Hash,
            Goals = simulation.MetricGoals,
            Vocabulary = simulation.Vocabulary,
            Sample = days?.Sample(_assumptions),
            Note = _days is null ? DaySampler.NoteWithoutDays(simulation) : null,
        };
        return DatedPlan.Split(plan, simulation.Map);
    }

    /// <summary>A problem of one column, and what it has in common with those of others: a wrong path is wrong with
    /// every value.</summary>
    private static (string Text, object Cause) Reason(string columnWord, ComparisonColumn column, Problem problem)
    {
        string? change = column.Overrides.Set.FirstOrDefault(s => problem.Place.File == $"--set {s}");
        string text = $"{columnWord} {column.Name}: {problem}";
        return change is null
            ? (text, text)
            : (problem.ToString(), (change.Split('=')[0], problem with { Place = default }));
    }

    private ComparisonColumn ColumnOf(ComparedInput input, int number, ComparisonColumn change) => change with
    {
        Name = $"{input.Name} {change.Name}".Trim() is [_, ..] name
            ? name
            : Path.GetFileName(input.Vehicles ?? ShippedScenarios.AsTyped(input.File)),
        Overrides = change.Overrides with { Set = [.. options.Inputs.Set(parsed), .. change.Overrides.Set] },
        NamedPaths = input.Name.Length == 0 ? change.NamedPaths : [],
        Scenario = number,
        TableWords = options.Inputs.Words(parsed, input),
    };

    private ScenarioOverrides OverridesOf(ComparisonColumn column) => column.Overrides with
    {
        Seed = seeds?[0].ToString(CultureInfo.InvariantCulture) ?? column.Overrides.Seed,
        TakesFirstDate = _days is not null,
    };

    /// <summary>Adds the columns of one input, and returns its scenario with the files that any of them needs.
    /// </summary>
    private TrialScenario Add(ComparedInput input, string columnWord, ComparisonColumn[] columns)
    {
        (TrialScenario scenario, ImportResult? import) =
            options.Inputs.Read(parsed, catalog, input, OverridesOf(columns[0]), _notes, _assumptions, IsConfirmed);
        var companions = scenario.Companions.ToDictionary();
        ScenarioResult Load(ComparisonColumn column) => catalog.Loader.LoadText(
            input.File, scenario.Text, OverridesOf(column) with { Rows = import?.Rows }, companions);

        // If the first column lacks a data set that can be downloaded, offer this once for all columns.
        ScenarioResult first = MissingData.Load(terminal, () => Load(columns[0]));
        _first ??= first;
        RequireSameKind(input, first);
        _assumptions.AddRange(first.Simulation?.Assumptions ?? []);
        List<Problem[]> problems = [];
        foreach (ComparisonColumn column in columns)
        {
            ScenarioResult loaded = problems is [] ? first : Load(column);
            problems.Add([.. loaded.Problems.Select(problem => import?.AtItsRow(problem) ?? problem)]);
            _notes.AddRange([.. loaded.Notes.Except(_notes)]);
            AsksOutside |= loaded.Simulation?.AsksOutside == true;
            ChatEndpoints.AddRange(loaded.Simulation?.ChatEndpoints ?? []);
            foreach ((string name, string content) in loaded.Companions.Where(one => !CompanionFiles.IsPlan(one.Key)))
            {
                companions.TryAdd(name, content);
            }

            _asked.Add(column);
            _columns.Add(_days is null || loaded.Simulation is null ? column : _days.Add(column, loaded, Load));
        }

        // Report problems common to all columns only once: they belong to the scenario.
        Problem[] common = [.. problems[0].Where(p => problems.All(other => other.Contains(p)))];
        string[] reasons =
        [
            .. Readable.Problems(common, first.ProblemCount - first.Problems.Count),
            .. columns.SelectMany((c, i) => problems[i].Except(common).Select(p => Reason(columnWord, c, p)))
                .DistinctBy(r => r.Cause).Take(MaxReasons).Select(r => r.Text),
        ];
        return reasons.Length > 0 || first.Simulation is null
            ? throw new UsageException(reasons)
            : new TrialScenario(input.File, first.WithTables ?? scenario.Text, companions);
    }

    /// <summary>Loads the columns again, once the shifts and depots of all are known.</summary>
    private DaySampler SampleAgain(List<TrialScenario> scenarios)
    {
        FleetShifts? shifts = _days!.ShiftsToShare;
        ScenarioResult Load(ComparisonColumn column)
        {
            ScenarioResult loaded =
                scenarios[column.Scenario].Load(catalog.Loader, OverridesOf(column) with { Shifts = shifts });
            return loaded.Simulation is null ? throw new UsageException(loaded.Problems) : loaded;
        }

        DaySampler days = options.Days.SamplerOf(parsed, seeds)!;
        days.SharedDepot = _days.DepotToShare;
        _columns.Clear();
        _columns.AddRange(_asked.Select(column => days.Add(column, Load(column), Load)));
        return days;
    }

    private void RequireSameKind(ComparedInput input, ScenarioResult loaded)
    {
        if (loaded.Simulation is { Kind: var kind } && _first!.Simulation is { Kind: var usual } && kind != usual)
        {
            throw new UsageException($"{input.Name} is of kind {kind}; expected {usual}, as in the first scenario");
        }
    }

    private bool IsConfirmed(InputTableAssumption assumption) => _days is not null && DaySampler.Confirms(assumption);
}
