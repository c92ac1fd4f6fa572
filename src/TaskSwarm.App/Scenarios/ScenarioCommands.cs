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
            files, set, tables.Vehicles, tables.Choices, tables.Mapping.All, tables.Streets, fleet.All, store,
        }.Does(parsed =>
        {
            int code = ExitCode.Done;
            var overrides = new ScenarioOverrides { Set = [.. tables.Set(parsed), .. parsed.GetValue(set) ?? []] };
            FleetChanges changes = fleet.Read(parsed);
            foreach (string file in parsed.GetRequiredValue(files))
            {
                var input = new InputFile(catalog, file)
                {
                    Other = parsed.GetValue(tables.Vehicles),
                    Choices = tables.Read(parsed),
                    Mapping = tables.Mapping.Read(parsed, listsColumns: true),
                    Overrides = overrides,
                };
                ScenarioResult loaded = input.Load(terminal, input.Read(), changes);
                if (loaded.Simulation is Simulation simulation)
                {
                    terminal.Out.WriteLine(
                        $"{ShippedScenarios.AsTyped(file)}: valid ({simulation.Kind}, "
                        + $"{Readable.Of(simulation.Agents.Count, "agent")}, "
                        + $"{Readable.Time(simulation.End.Seconds)})");
                    terminal.Out.WriteLines(simulation.Briefing?.Invoke().Lines ?? []);
                }
                else
                {
                    terminal.Error.WriteLines(Problems(loaded));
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
            format, file, output, instance, force, others.Values, tables.Choices, tables.Mapping.All, tables.Streets,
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

            var input = new InputFile(catalog, parsed.GetRequiredValue(file))
            {
                Other = importer.Other is { } second ? parsed.GetValue(others[second.Option]) : null,
                Choices = tables.Read(parsed),
                Mapping = tables.Mapping.Read(parsed),
            };
            ImportResult made = input.Read(importer);

            // Load the generated scenario before writing it, to verify that it can run.
            ScenarioResult loaded = input.Load(terminal, made, new FleetChanges([]), scenario);
            return loaded.Simulation is null
                ? throw new UsageException(Problems(loaded))
                : OutputFile.Create(terminal, scenario, made.ScenarioAt(scenario)!, parsed.GetValue(force));
        });
    }

    /// <summary>The same command line, with the format of a file that is to be imported without one:
    /// <c>import orders.csv</c>.</summary>
    public static IReadOnlyList<string> WithFormat(IReadOnlyList<string> args, ScenarioCatalog catalog)
    {
        if (args is not (["import", _] or ["import", _, ['-', ..], ..]))
        {
            return args;
        }

        string file = args[1];
        string? vehicles = args.FirstOrDefault(word => word.StartsWith("--vehicles", StringComparison.Ordinal));

        // What is no scenario and of no other format gets the messages of a table.
        IScenarioImporter? importer = new InputFile(catalog, file) { Other = vehicles }.Formats().FirstOrDefault()
            ?? catalog.Importers.FirstOrDefault(
                i => i.ReadsTables
                    && (vehicles is not null || TableImport.IsTable(file) || FileFormat.OfFile(file) is not null));
        return importer is null ? args : [args[0], importer.Name, .. args.Skip(1)];
    }

    /// <summary>The text of a scenario, or the scenario made of a file that an importer knows.</summary>
    public static string ReadText(Terminal terminal, ScenarioCatalog catalog, string file)
    {
        ImportResult read = new InputFile(catalog, file).Read();
        terminal.Error.WriteLines(read.Notes);
        return read.ScenarioAt(file) ?? throw new UsageException(read.Problems);
    }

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
        [.. Readable.Problems(result.Problems, result.ProblemCount - result.Problems.Count), .. result.Advice];
}
