using TaskSwarm.App.Output;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Scenarios.Import.Mappings;

namespace TaskSwarm.App.Scenarios;

/// <summary>A file that a command is to take for a scenario, in whatever format it is.</summary>
/// <param name="catalog">The kinds and their importers.</param>
/// <param name="file">The file.</param>
internal sealed class InputFile(ScenarioCatalog catalog, string file)
{
    private const string NoTable = "--column, --sheet and --depot require a table of orders";

    /// <summary>A second file, such as the table of vehicles.</summary>
    public string? Other { get; init; }

    /// <summary>What the user has said of tables; null if nothing.</summary>
    public TableChoices? Choices { get; init; }

    public MappingRequest Mapping { get; init; } = new();

    public ScenarioOverrides Overrides { get; init; } = ScenarioOverrides.None;

    /// <summary>How many assumptions it warns of. A summary tells of the others.</summary>
    public int MostWarnings { get; init; } = int.MaxValue;

    /// <summary>The importers that could read it, the likeliest first; none for a scenario. Each is asked, so that
    /// every command takes a file for the same.</summary>
    public IScenarioImporter[] Formats()
    {
        // A scenario can be JSON too, and a table can have any ending.
        string ending = Path.GetExtension(PackedFile.InnerName(file)).ToLowerInvariant();
        IEnumerable<IScenarioImporter> ofOrders = catalog.Importers.Where(importer => importer.ReadsTables).Take(1);
        if (Other is not null)
        {
            return ending is ".yaml" or ".yml" ? [] : [.. ofOrders];
        }

        if (ending is ".yaml" or ".yml" && ScenarioLoader.IsScenario(file))
        {
            return [];
        }

        bool isTable = Directory.Exists(file) || (TableImport.IsTable(file) && ending != ".json");
        bool areOutcomesMeant = isTable && Choices is null && (Mapping.Mappings.Declares(OutcomeOptions.Section)
            || Overrides.Set.Any(set => set.StartsWith(OutcomeOptions.Section + ".", StringComparison.Ordinal)));
        string? byContent = ending is ".yaml" or ".yml" ? null : FileFormat.OfFile(file)?.Importer;

        // Any two columns of zeros and ones could be models, so every other reading comes first. Only a workbook can
        // hold both orders and vehicles.
        Likelihood Of(IScenarioImporter importer) => importer.Name switch
        {
            OutcomeOptions.Section when areOutcomesMeant => Likelihood.Said,
            OutcomeOptions.Section when Choices is null && importer.Recognises(file)
                && !(TableFile.IsWorkbook(file)
                    && ofOrders.Any(orders => orders.ImportFile(file).Scenario is not null)) =>
                Likelihood.Fits,
            OutcomeOptions.Section => Directory.Exists(file) ? Likelihood.Left : Likelihood.None,
            _ when importer.Recognises(file) => Likelihood.Recognised,
            _ when importer.Name == byContent && !ScenarioLoader.IsScenario(file) => Likelihood.Resembles,
            _ => importer.ReadsTables && isTable && !Directory.Exists(file) ? Likelihood.Left : Likelihood.None,
        };
        return
        [
            .. from importer in catalog.Importers
               let likelihood = Of(importer)
               where likelihood != Likelihood.None
               orderby likelihood
               select importer,
        ];
    }

    /// <summary>Its text, or the scenario that an importer makes of it.</summary>
    public ImportResult Read()
    {
        if (Formats() is [var importer, ..])
        {
            return Read(importer);
        }

        if (Other is not null)
        {
            throw new UsageException($"--vehicles requires a table of orders; {file} defines its own vehicles");
        }

        var notes = new List<string>();
        return Choices is not { NeedsTable: true }
            ? new(catalog.Loader.TextOf(file, notes, out IReadOnlyList<Problem> errors), errors) { Notes = notes }
            : throw new UsageException($"{NoTable}; in a scenario, write columns and sheet beside table, and depots");
    }

    public ImportResult Read(IScenarioImporter importer)
    {
        TableChoices choices = Choices ?? new TableChoices();
        choices.Mappings = Mapping.Mappings;
        ImportResult read = importer switch
        {
            ITableImporter tables => tables.ImportFile(file, Other, choices),
            _ when choices.NeedsTable => throw new UsageException(NoTable),
            _ => importer.With(Mapping.Mappings).ImportFile(file, Other),
        };
        if (read.Scenario is null && importer.ReadsTables && FileFormat.OfFile(file) == FileFormat.Trace)
        {
            // What it lacks as a table of orders would only mislead.
            throw new UsageException([FileFormat.Trace.InsteadOf("a scenario", file)]);
        }

        return read.Scenario is null && Other is null && !importer.Recognises(file)
            && FileFormat.OfFile(file) is { Importer: { } right } format && right != importer.Name
            ? read with { Problems = [format.InsteadOf(importer.Description, file), .. read.Problems] }
            : read;
    }

    /// <summary>Loads what was read, says how it was understood, and saves the mapping.</summary>
    /// <param name="terminal">Gets the notes.</param>
    /// <param name="read">What <see cref="Read()"/> has given.</param>
    /// <param name="changes">The options for a fleet.</param>
    /// <param name="path">Where the scenario is to be saved; null if it is not.</param>
    /// <returns>The scenario, with its problems at the rows of the tables.</returns>
    /// <exception cref="UsageException">It has assumptions, and the user wants none.</exception>
    public ScenarioResult Load(Terminal terminal, ImportResult read, FleetChanges changes, string? path = null)
    {
        ScenarioOverrides overrides = Overrides with { Rows = read.Rows };
        ScenarioResult loaded = read.ScenarioAt(path ?? file) is { } text
            ? MissingData.Load(
                terminal, () => changes.Load(catalog.Loader, path ?? file, text, overrides, Choices, Mapping.Mappings))
            : new(null, read.Problems, read.Problems.Count, "", "");
        IReadOnlyList<InputTableAssumption> assumptions = loaded.Simulation?.Assumptions ?? [];
        string[] objections = Mapping.Objections(assumptions);
        int said = objections is [] ? MostWarnings : 0;
        HashSet<string> warnings = [.. assumptions.Select(assumption => assumption.ToWarning())];
        IEnumerable<string> notes = path is null || read.Choices is not null ? loaded.Notes : [];
        terminal.Error.WriteLines(read.Notes.Concat(notes).Where(note => !warnings.Contains(note)));
        terminal.Error.WriteLines(assumptions.Take(said).Select(assumption => assumption.ToWarning()));
        if (loaded.Simulation is null)
        {
            // Only its row shows that a problem of the scenario comes from a table.
            if (read.Scenario is not null)
            {
                loaded = loaded with { Problems = [.. loaded.Problems.Select(read.AtItsRow)] };
            }

            TableMapper[] tables =
                new RefusedTables(Mapping.Mappings, loaded).Gather(changes, Overrides, Other is null);
            return loaded with { Advice = Mapping.SaveDraft(tables) };
        }

        Mapping.Save(terminal, loaded.Mappings!);
        bool needsMapping = Mapping.File is null && assumptions is not [];
        if (objections is not [])
        {
            string[] shown = needsMapping && loaded.Mappings!.Text is not "" and var sections
                ? MappingRequest.Printed(MappingFile.Introduction + sections)
                : [];
            throw new UsageException([.. objections, .. shown]);
        }

        IEnumerable<TableMapper> all = Mapping.Mappings.Mappers.Concat(loaded.Mappings!.Mappers);
        if (needsMapping && all.Any(table => table.Reading?.Resolved.Language.IsForeignTable == true))
        {
            terminal.Error.WriteLine("most titles are unknown; add --mapping FILE to get a mapping to fill in");
        }

        return loaded;
    }

    private enum Likelihood
    {
        Said,
        Recognised,
        Fits,
        Resembles,

        /// <summary>Nothing speaks for it, but its messages tell best what such a file lacks.</summary>
        Left,
        None,
    }
}
