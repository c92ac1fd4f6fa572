using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Comparisons;
using TaskSwarm.App.Output;
using TaskSwarm.App.Runs;
using TaskSwarm.App.Scenarios;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Experiments.Robustness;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.App.Robustness;

/// <summary><c>robustness</c>: drives plans through the same varying days.</summary>
internal sealed class RobustnessCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private const int UsualDays = 1000;
    private const int UsualRenegotiated = 50;
    private const int MaxDays = 100_000;

    private readonly Argument<string[]> _plans = Options.Several(
        "RUN|PLAN", "A stored run, a scenario to plan, or a route sheet or VROOM solution for the first of these");

    private readonly Option<string?> _scenario = Options.Text(
        "--scenario", "FILE|RUN", "The orders and vehicles of plans in files");

    private readonly Option<int?> _days =
        Options.WholeNumber("--days", MaxDays, $"Days to drive (default: {UsualDays})");
    private readonly Option<int?> _seed = Options.WholeNumber("--seed", 10_000, "Chooses other days (default: 1)");

    private readonly Option<int?> _renegotiate = Options.Of<int?>(
        "--renegotiate", "N", $"Days to drive with renegotiation too (default: {UsualRenegotiated})",
        text => int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int n) ? n : null,
        "a whole number; 0 for none");

    private readonly Option<int?> _day =
        Options.WholeNumber("--day", int.MaxValue, "Make a stored run of this day only");
    private readonly Option<string[]> _set = Options.Set("Override a value, such as variation.travel=25% (repeatable)");
    private readonly Option<string?> _format = Options.Format("a report");
    private readonly Option<bool> _all = Options.Flag("--all", "List all stops");

    private readonly Option<string[]> _out = Options.Repeated(
        "--out", "FILE", "Write the best plan with its risks: .html with a map, .xlsx, .csv or .geojson (repeatable)");

    private readonly OnTimeOptions _fit = new(terminal);
    private readonly TableOptions _tables = new();
    private readonly ComparisonOptions _nodes = new();
    private readonly StoreOption _store = new(terminal, catalog);

    public Command Build() => new DocumentedCommand(
        "robustness", "Drive plans through many days, and say how often each stop is on time",
        "robustness last --out risk.html", "robustness last solution.json --fit stops.csv",
        "robustness routes.xlsx --scenario day.yaml --set variation.breakdowns=1%")
    {
        _plans, _scenario, _days, _seed, _renegotiate, _day, _set, _fit.Fit, _tables.Choices[..2], _format, _all, _out,
        _store, _nodes.OfNodes,
    }.Does(Test);

    private int Test(ParseResult parsed)
    {
        string[] files = parsed.GetValue(_out) ?? [];
        bool isJson = parsed.GetValue(_format) == "json";
        var session = new RobustnessSession(terminal, catalog.Loader, files, isJson);
        ClusterRunSettings? nodes = _nodes.Nodes(parsed);
        bool detaches = JobClient.Detaches(parsed, _nodes.Detach, nodes);
        (string[] Words, TestedPlan Plan)[] plans = [.. Read(parsed)];
        if (parsed.GetValue(_day) is { } day)
        {
            if (plans.Length > 1 || files.Length > 0 || detaches)
            {
                throw new UsageException("--day: expected one plan, and no --out or --detach");
            }

            return Open(parsed, plans[0].Plan.Scenario.With($"variation.day={day}"));
        }

        var days = new DayRange(1 + (MaxDays * (parsed.GetValue(_seed) - 1 ?? 0)), parsed.GetValue(_days) ?? UsualDays);
        TestedPlan[] tested = [.. plans.Select(static plan => plan.Plan)];
        var trials = DayTrials.Of(tested, days, parsed.GetValue(_renegotiate) ?? UsualRenegotiated);
        string[] store = [.. ShellCommand.StoreWithoutPassword(parsed.GetValue(_store))];
        var order = new RobustnessOrder(
            [.. plans.Select(p => p.Words.Concat(store).ToArray())], parsed.GetValue(_all));
        if (nodes is null)
        {
            trials.MakeHere(
                terminal, catalog.Loader, parsed.GetValue(_nodes.Workers), parsed.GetValue(_nodes.TrialTimeout));
            return session.Show(order, tested, trials);
        }

        JobChange job = _nodes.JobOf(parsed, trials.Plan, catalog.Loader);
        job = job with { Job = job.Job! with { Robustness = order } };
        using var client = new JobClient(terminal, nodes);
        return detaches
            ? client.Detach(job, isJson)
            : session.Show(order, tested, trials.Make(terminal, (made, stop) => client.Collect(job, made, stop)));
    }

    private int Open(ParseResult parsed, PortableScenario day)
    {
        string? store = parsed.GetValue(_store);
        bool isJson = parsed.GetValue(_format) == "json";
        var output = new RunOutput(terminal, isJson, parsed.GetValue(_all), store);
        terminal.Out.WriteLines(isJson ? [] : [.. day.Simulation.Briefing!().Lines, ""]);
        return _store.Use(
            store, create: true, use: archive => output.Show(output.Repeat(archive, day.File, day.Loaded), archive));
    }

    /// <summary>Each plan, and the arguments that give it alone the same days.</summary>
    private IEnumerable<(string[] Words, TestedPlan Plan)> Read(ParseResult parsed)
    {
        TableChoices choices = _tables.Read(parsed) ?? new();
        bool hasFit = parsed.GetValue(_fit.Fit) is not null;
        List<(string Key, string Value)> columns =
            choices.Columns.FindAll(choice => !hasFit || PlanColumns.IsAddressed(choice.Key));
        choices.Columns.RemoveAll(columns.Contains);
        string[] settings = [.. _fit.Fitted(parsed, choices), .. parsed.GetValue(_set) ?? []];
        PlanSource[] sources = [.. Options.Words(parsed, _plans).Select(word => Find(parsed, word))];
        PlanSource? usual = parsed.GetValue(_scenario) is { } named
            ? Find(parsed, named, isScenario: true)
            : Array.Find(sources, source => source.Scenario is not null);
        if (usual is null)
        {
            throw new UsageException(
                $"{sources[0].Name}: a plan needs its orders and vehicles; "
                    + "name a scenario or a run of them with --scenario (for a table of orders, run it first)");
        }

        PlanSource leader = sources.Prepend(usual!).FirstOrDefault(source => source.Variation is not null, usual!);
        foreach (PlanSource source in sources)
        {
            PlanSource day = source.Scenario is null ? usual! : source;
            bool borrows = day.Variation != leader.Variation;
            string[] own = [.. borrows ? [$"variation={leader.Variation}"] : Array.Empty<string>(), .. settings];
            PortableScenario scenario = day.Scenario!.With(own);
            string file = source.Scenario is null ? Path.GetFullPath(source.Name) : $"routes of {source.Name}.csv";

            // What was driven after a breakdown or on a drawn day is nobody's plan.
            bool isDisturbed = day.Scenario.Simulation is { Faults.Count: > 0 } or { Briefing: not null };
            byte[]? sheet;
            if (source.Sheet is null)
            {
                sheet = source.Scenario?.With(own).Plan();
            }
            else if (isDisturbed)
            {
                sheet = day.Scenario.Plan();
            }
            else
            {
                sheet = source.Sheet;
            }

            var plan = new TestedPlan(scenario, file, sheet, sheet is null ? columns.Select(PlanColumns.SetOf) : []);

            // A run has shown the notes on its scenario, with rows that its stored form lacks.
            terminal.Error.WriteLines(day.Sheet is null ? day.Scenario.Loaded.Notes : []);
            terminal.Error.WriteLines(RemarksOn(file, plan.Scenario, scenario));
            if (plan.Driver.Stops is [])
            {
                throw new UsageException($"{source.Name} serves no order, so nothing can be late");
            }

            if (borrows)
            {
                terminal.Error.WriteLine($"{source.Name}: its days vary as those of {leader.Name}");
            }

            if (isDisturbed || scenario.Simulation.Faults.Count > 0)
            {
                terminal.Error.WriteLine($"{source.Name}: {(sheet is null ? "" : "planned and ")}driven without the "
                    + "scenario's faults and variation.day; variation.breakdowns draws faults");
            }

            yield return ([source.Name, .. day == source ? [] : new[] { "--scenario", day.Name },
                .. columns.SelectMany(column => new[] { "--column", $"{column.Key}={column.Value}" }),
                .. ShellCommand.Changes(new() { Set = own })], plan);
        }
    }

    /// <summary>The assumptions about the file of a plan, and the notes on it but that it was taken over whole.
    /// </summary>
    private static IEnumerable<string> RemarksOn(string file, PortableScenario following, PortableScenario without)
    {
        IEnumerable<string> assumptions = following.Simulation.Assumptions
            .Where(assumption => assumption.File == Path.GetFileName(file))
            .Select(assumption => assumption.ToWarning());
        IEnumerable<string> notes = following.Loaded.Notes.Except(following.Loaded.NotesOn(NoteTopic.Confirmation))
            .Except(without.Loaded.Notes);
        return assumptions.Union(notes);
    }

    private PlanSource Find(ParseResult parsed, string word, bool isScenario = false)
    {
        string file = File.Exists(word) ? word
            : ShippedScenarios.Files().FirstOrDefault(f => ShippedScenarios.AsTyped(f) == word, word);
        if (File.Exists(file) || !word.All(char.IsAsciiLetterOrDigit))
        {
            ScenarioResult Load() => catalog.Loader.LoadText(
                file, ScenarioCommands.ReadText(terminal, catalog, file), new());
            isScenario |= Path.GetExtension(file).ToLowerInvariant() is ".yaml" or ".yml";
            return new(word, isScenario ? PortableScenario.Of(catalog.Loader, file, Load()) : null);
        }

        (PersistedRun run, byte[] sheet) = FleetOptions.SheetOf(_store, parsed, "robustness", word);
        file = run.Description.File;
        ScenarioSegment last = run.Description.Scenarios[^1];
        ScenarioResult loaded = catalog.Loader.LoadText(file, last.Document, new(), last.StoredFiles());
        return new(run.Record.Id, PortableScenario.Of(catalog.Loader, file, loaded), sheet);
    }

    /// <summary>A run has a scenario and a sheet, a plan's file neither.</summary>
    private sealed record PlanSource(string Name, PortableScenario? Scenario = null, byte[]? Sheet = null)
    {
        public string? Variation { get; } =
            JsonNode.Parse(Scenario?.Loaded.Resolved ?? "{}")!["variation"]?.ToJsonString();
    }
}
