using System.CommandLine;
using TaskSwarm.App.Output;
using TaskSwarm.App.Runs;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.App.Scenarios;

/// <summary>The commands that read and write scenario files, without running a simulation.</summary>
internal static class ScenarioCommands
{
    private const string NoTable = "--column, --sheet and --depot require a table of orders";

    /// <summary><c>validate</c>: reports the errors in scenario files.</summary>
    public static Command Validate(Terminal terminal, ScenarioCatalog catalog)
    {
        Argument<string[]> files = Options.Several("FILE", "Scenario files, or a table of orders with --vehicles");
        var tables = new TableOptions();
        var store = new StoreOption(terminal, catalog);
        var fleet = new FleetOptions(store);
        Option<string[]> set = Options.Set("Override a scenario value before checking (repeatable)");
        return new DocumentedCommand(
            "validate", "Check scenario files without running them",
            "validate my.yaml")
        {
            files, set, tables.Vehicles, tables.Choices, tables.Streets, fleet.All, store,
        }.Does(parsed =>
        {
            int code = ExitCode.Done;
            var overrides = new ScenarioOverrides { Set = [.. tables.Set(parsed), .. parsed.GetValue(set) ?? []] };
            FleetChanges changes = fleet.Read(parsed);
            foreach (string file in parsed.GetRequiredValue(files))
            {
                TableChoices? choices = tables.Read(parsed);
                string? vehicles = parsed.GetValue(tables.Vehicles);
                bool isOrders = vehicles is not null || choices is not null;
                ImportResult read = (isOrders ? null : OutcomeOptions.Import(catalog, file, overrides.Set))
                    ?? Read(catalog, file, vehicles, choices);
                terminal.Error.WriteLines(read.Notes);
                ScenarioResult loaded = read.ScenarioAt(file) is { } text
                    ? MissingData.Load(terminal, () => changes.Load(catalog.Loader, file, text, overrides, choices))
                    : new(null, read.Problems, read.Problems.Count, "", "");
                if (loaded.Simulation is Simulation simulation)
                {
                    terminal.Error.WriteLines(loaded.Notes.Select(read.AtItsRow));
                    terminal.Out.WriteLine(
                        $"{ShippedScenarios.AsTyped(file)}: valid ({simulation.Kind}, "
                        + $"{Readable.Of(simulation.Agents.Count, "agent")}, "
                        + $"{Readable.Time(simulation.End.Seconds)})");
                    terminal.Out.WriteLines(simulation.Briefing?.Invoke() ?? []);
                }
                else
                {
                    terminal.Error.WriteLines(Problems(loaded, read));
                    code = ExitCode.Usage;
                }
            }

            return code;
        });
    }

    /// <summary><c>new</c>: writes a small complete scenario as a template.</summary>
    public static Command New(Terminal terminal, ScenarioCatalog catalog)
    {
        string[] kinds = [.. catalog.Kinds.Select(k => k.Name)];
        Argument<string> kind = Options.ChoiceArgument("KIND", "Kind of scenario: " + string.Join(", ", kinds), kinds);
        Argument<string> file = Options.FileArgument("Scenario file to write");
        Option<bool> force = Options.Force();
        return new DocumentedCommand(
            "new", "Create a scenario file from a template", "new formation-flight my-flight.yaml")
        {
            kind, file, force,
        }.Does(parsed => OutputFile.Create(
            terminal, parsed.GetRequiredValue(file),
            catalog.Kinds.Single(k => k.Name == parsed.GetRequiredValue(kind)).Template.TrimEnd() + "\n",
            parsed.GetValue(force)));
    }

    /// <summary><c>import</c>: converts a public benchmark instance to a scenario.</summary>
    public static Command Import(Terminal terminal, ScenarioCatalog catalog)
    {
        Argument<string> format = Options.ChoiceArgument(
            "FORMAT", "Input format, optional for tables and flight files: "
            + string.Join("; ", catalog.Importers.Select(i => $"{i.Name}, {i.Description}")),
            [.. catalog.Importers.Select(i => i.Name)]);
        Argument<string> file = Options.FileArgument("Input file, plain or compressed");
        Option<string> output = Options.Required("--out", "SCENARIO.yaml", "Scenario file to write");
        Option<string?> instance = Options.Text(
            "--instance", "NUMBER|NAME", "Instance to import if the file has several, from 1 (default: list them)");
        Option<bool> force = Options.Force();
        var tables = new TableOptions();
        SortedDictionary<string, Option<string?>> others = new(StringComparer.Ordinal);
        foreach (SecondFile other in catalog.Importers.Select(i => i.Other).OfType<SecondFile>())
        {
            others.TryAdd(other.Option, Options.Text(other.Option, other.Value, other.Description.TrimEnd('.')));
        }

        return new DocumentedCommand(
            "import", "Convert tables, flight files or benchmark instances to a scenario",
            "import orders.csv --vehicles vehicles.csv --out day.yaml", "import li-lim lc101.txt --out lc101.yaml",
            "import solomon c101.txt.gz --out c101.yaml", "import survey.plan --out survey.yaml",
            "import jobshop jobshop1.txt --instance ft10 --out ft10.yaml",
            "import cityflow roadnet.json --flow flow.json --out city.yaml")
        {
            format, file, output, instance, force, others.Values, tables.Choices, tables.Streets,
        }.Does(parsed =>
        {
            string scenario = parsed.GetRequiredValue(output);
            IScenarioImporter importer = catalog.Importers.Single(i => i.Name == parsed.GetRequiredValue(format));
            if (parsed.GetValue(instance) is { } chosen)
            {
                importer = importer.ForInstance(chosen) ?? throw new UsageException(
                    $"a {importer.Name} file contains only one instance; omit --instance");
            }

            if (importer is not ITableImporter && tables.Set(parsed) is not [])
            {
                throw new UsageException("--streets requires a table of orders here; give it to run instead");
            }

            string? other = importer.Other is { } second ? parsed.GetValue(others[second.Option]) : null;
            ImportResult made = Require(
                terminal, Read(importer, parsed.GetRequiredValue(file), other, tables.Read(parsed)), scenario);

            // Load the generated scenario before writing it, to verify that it can run.
            ScenarioResult loaded = catalog.Loader.LoadText(scenario, made.Scenario!, ScenarioOverrides.None);
            terminal.Error.WriteLines(loaded.Notes.Where(_ => importer.ReadsTables).Select(made.AtItsRow));
            return loaded.Simulation is null
                ? throw new UsageException(Problems(loaded, made))
                : OutputFile.Create(terminal, scenario, made.Scenario!, parsed.GetValue(force));
        });
    }

    /// <summary>The same command line, with the format of a file that is to be imported without one:
    /// <c>import orders.csv</c>.</summary>
    public static IReadOnlyList<string> WithFormat(IReadOnlyList<string> args, ScenarioCatalog catalog) =>
        args is ["import", var file, ..] && (args.Count == 2 || args[2].StartsWith('-'))
        && args.Any(IsVehicles) is var hasOther && FileFormat.OfFile(file) is var format
        && (ImporterOf(catalog, file, isTable: hasOther, hasOther)
            ?? catalog.Importers.FirstOrDefault(i => i.Name == format?.Importer)
            ?? ImporterOf(catalog, file, TableImport.IsTable(file) || format is not null, hasOther)) is { } importer
            ? [args[0], importer.Name, .. args.Skip(1)]
            : args;

    private static bool IsVehicles(string argument) => argument.StartsWith("--vehicles", StringComparison.Ordinal);

    /// <summary>The importer that recognises a file, or else that of tables if it is one. Outcomes come last; see
    /// <see cref="OutcomeOptions.Import"/>.</summary>
    private static IScenarioImporter? ImporterOf(ScenarioCatalog catalog, string file, bool isTable, bool hasOther) =>
        catalog.Importers.FirstOrDefault(i => !hasOther && i.Name != OutcomeOptions.Section && i.Recognises(file))
        ?? catalog.Importers.FirstOrDefault(i => isTable && i.ReadsTables);

    /// <summary>The text of a scenario, or the scenario made of a table or of a file that an importer knows. Reports
    /// what was assumed. The other table is, for example, one of vehicles.</summary>
    public static ImportResult ReadText(
        Terminal terminal, ScenarioCatalog catalog, string file, string? other, TableChoices? choices) =>
        Require(terminal, Read(catalog, file, other, choices), file);

    private static ImportResult Read(ScenarioCatalog catalog, string file, string? other, TableChoices? choices)
    {
        // A scenario can be JSON too, and a table can have any ending.
        bool isTable = Path.GetExtension(PackedFile.InnerName(file)).ToLowerInvariant() switch
        {
            ".yaml" or ".yml" => false,
            ".json" => other is not null,
            _ => other is not null || TableImport.IsTable(file),
        };
        if (ImporterOf(catalog, file, isTable, other is not null) is { } importer)
        {
            return Read(importer, file, other, choices);
        }

        if (other is not null)
        {
            throw new UsageException($"--vehicles requires a table of orders; {file} defines its own vehicles");
        }

        var notes = new List<string>();
        return choices is not { NeedsTable: true }
            ? new(catalog.Loader.TextOf(file, notes, out IReadOnlyList<Problem> errors), errors) { Notes = notes }
            : throw new UsageException($"{NoTable}; in a scenario, write columns and sheet beside table, and depots");
    }

    private static ImportResult Read(IScenarioImporter importer, string file, string? other, TableChoices? choices)
    {
        ImportResult read = choices is null || (importer is not ITableImporter && !choices.NeedsTable)
            ? importer.ImportFile(file, other)
            : (importer as ITableImporter ?? throw new UsageException(NoTable)).ImportFile(file, other, choices);
        return read.Scenario is null && other is null && !importer.Recognises(file)
            && FileFormat.OfFile(file) is { Importer: { } right } format && right != importer.Name
                ? read with { Problems = [format.InsteadOf(importer.Description, file), .. read.Problems] }
                : read;
    }

    private static ImportResult Require(Terminal terminal, ImportResult imported, string scenario)
    {
        terminal.Error.WriteLines(imported.Notes);
        return imported.ScenarioAt(scenario) is { } text
            ? imported with { Scenario = text }
            : throw new UsageException(imported.Problems);
    }

    /// <summary>The problems of a scenario that was imported, at the rows of its tables.</summary>
    public static string[] Problems(ScenarioResult loaded, ImportResult made) =>
        [.. Problems(loaded with { Problems = [.. loaded.Problems.Select(made.AtItsRow)] })];

    /// <summary><c>kinds</c>: lists the kinds of scenarios, their strategies and shipped scenarios.</summary>
    public static Command Kinds(Terminal terminal, ScenarioCatalog catalog) => new DocumentedCommand(
        "kinds", "List scenario kinds, their strategies and shipped scenarios", "kinds").Does(_ =>
    {
        foreach (IScenarioKind kind in catalog.Kinds)
        {
            terminal.Out.WriteLine($"{kind.Name}: {kind.Description}");
            IEnumerable<string> strategies = kind.StrategiesFrom(catalog.Strategies).Select(s => s.Name);
            terminal.Out.WriteLine($"  strategies: {string.Join(", ", strategies)}");
            string[] names = ShippedScenarios.NamesOf(kind.Name);
            if (names is not [])
            {
                terminal.Out.WriteLine($"  scenarios: {string.Join(", ", names)}");
            }
        }

        return ExitCode.Done;
    });

    /// <summary><c>schema</c>: prints the JSON Schema for completion and validation in editors.</summary>
    public static Command Schema(Terminal terminal, ScenarioCatalog catalog)
    {
        Option<string?> output = Options.Text("--out", "FILE", "Write to a file (default: standard output)");
        return new DocumentedCommand(
            "schema", "Print the JSON Schema of scenario files", "schema --out taskswarm.schema.json")
        {
            output,
        }.Does(parsed =>
        {
            if (parsed.GetValue(output) is string file)
            {
                return OutputFile.Create(terminal, file, catalog.Schema() + "\n", mayReplace: true);
            }

            terminal.Out.WriteLine(catalog.Schema());
            return ExitCode.Done;
        });
    }

    public static void AddOfKinds(Command root, Terminal terminal, ScenarioCatalog catalog)
    {
        foreach (IFileCommand own in catalog.Commands)
        {
            string[] words = own.Name.Split(' ');
            Command group = root;
            foreach (string word in words[..^1])
            {
                if (group.Subcommands.FirstOrDefault(c => c.Name == word) is not { } known)
                {
                    group.Add(known = new Command(word, $"Manage {word} files"));
                }

                group = known;
            }

            Argument<string> file = Options.FileArgument(own.FileDescription.TrimEnd('.'));
            string description = own.Description.TrimEnd('.');
            group.Add(new DocumentedCommand(words[^1], description, $"{own.Name} FILE") { file }.Does(parsed =>
            {
                string path = parsed.GetRequiredValue(file);
                var notes = new List<string>();
                string text = InstanceFile.ReadText(path, notes, out Problem? error)
                    ?? throw new UsageException(error!.ToString());
                terminal.Error.WriteLines(notes);
                FileAnswer answer = own.Run(text, path);
                terminal.Out.WriteLine(answer.Text ?? throw new UsageException(answer.Problems));
                return ExitCode.Done;
            }));
        }
    }

    public static IReadOnlyList<string> Problems(ScenarioResult result) =>
        Readable.Problems(result.Problems, result.ProblemCount - result.Problems.Count);
}
