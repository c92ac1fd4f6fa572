using System.Net;
using System.Text.RegularExpressions;
using TaskSwarm.App.Runs;
using TaskSwarm.App.Scenarios;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Scenarios.Import.Mappings;
using TaskSwarm.Web;
using TaskSwarm.Web.Start;

namespace TaskSwarm.App.Viewing;

/// <summary>Reads the files that were dropped on the start page as <c>run</c> does, but lets them name no other file,
/// no address and no program.</summary>
internal sealed partial class DroppedFiles(ScenarioCatalog catalog, DirectoryInfo folder)
{
    private const string MappingName = "mapping.yaml";

    /// <summary>As the main file: all of them, such as the logs of several models.</summary>
    private const string All = ".";

    /// <summary>More files than these are taken as a folder.</summary>
    private const int MaxTried = 3;

    private readonly string[] _names = [.. folder.EnumerateFiles().Select(f => f.Name).Order(StringComparer.Ordinal)];

    private string? Streets => Array.Find(_names, name => OfMap().IsMatch(name));

    private string? Mapping => Array.Find(_names, name => name.EndsWithIgnoringCase(MappingName));

    /// <exception cref="RequestException">The choice names a file that is not there.</exception>
    public DropReading Read(DropChoice choice)
    {
        choice = choice.Main is null ? Guess(choice) : choice;
        IReadOnlyList<MappingCorrection> corrections = choice.Corrections ?? [];
        Attempt attempt = Load(choice, Mapping is null ? "" : InstanceFile.ReadText(PathOf(Mapping), out _) ?? "");
        TablePreview[] tables = [.. attempt.Mappers.Select(TablePreview.Of)];
        foreach (MappingCorrection correction in corrections)
        {
            attempt = Load(choice, correction.ApplyTo(attempt.Mappers));
            tables =
            [
                .. attempt.Mappers.Select(TablePreview.Of)
                    .Select(table => table.After(Array.Find(tables, old => old.Name == table.Name), corrections)),
            ];
        }

        string command = CommandOf(choice, corrections is [] ? Mapping : MappingName);
        DropProblem[] problems = [.. attempt.Problems.Select(Shown)];
        return new DropReading(
            choice, IsScenario(choice.Main!), tables, problems, [.. NotesOn(attempt, choice).Select(WithoutFolder)],
            tables is [] ? "" : MappingFile.Introduction + SectionsOf(attempt), command)
        {
            IsTeam = choice.Vehicles is null && HasOutcomes(choice.Main!),
            Run = problems is [] ? new ChosenRun(BaseOf(choice), attempt.Loaded!, command) : null,
        };
    }

    private static string SectionsOf(Attempt attempt) => attempt.Problems is []
        ? string.Concat(attempt.Mappers.Select(mapper => mapper.ToText()))
        : MappingDraft.Instructions + string.Concat(attempt.Mappers.Select(MappingDraft.Of));

    private string PathOf(string name) => _names.Append(All).Contains(name)
        ? Path.GetFullPath(name, folder.FullName)
        : throw new RequestException((int)HttpStatusCode.BadRequest, $"No dropped file is called \"{name}\".");

    /// <summary>The file from whose folder the scenario names others.</summary>
    private string BaseOf(DropChoice choice) =>
        Path.Combine(folder.FullName, choice.Main == All ? "all" : choice.Main!);

    private bool IsScenario(string name) => name != All && new InputFile(catalog, PathOf(name)).Formats() is [];

    private bool HasOutcomes(string name) =>
        new InputFile(catalog, PathOf(name)).Formats() is [{ Name: OutcomeOptions.Section }, ..];

    /// <summary>A scenario names the other files. Otherwise they are tried in each role, and the reading wins that
    /// understands most columns.</summary>
    private DropChoice Guess(DropChoice choice)
    {
        string[] inputs = [.. _names.Where(name => name != Streets && name != Mapping)];
        if (inputs is [])
        {
            throw new RequestException((int)HttpStatusCode.BadRequest, "Drop a scenario or tables with it.");
        }

        string? scenario = Array.Find(inputs, name => IsScenario(name) && ScenarioLoader.IsScenario(PathOf(name)));
        if (scenario is not null || inputs.Length == 1)
        {
            return choice with { Main = scenario ?? inputs[0] };
        }

        string[] few = inputs.Length <= MaxTried ? Array.FindAll(inputs, name => !IsScenario(name)) : [];
        IEnumerable<DropChoice> pairs =
            from other in inputs
            from main in few.Except([other])
            orderby !OfVehicles().IsMatch(other), new FileInfo(PathOf(other)).Length
            from pair in (DropChoice[])[choice with { Vehicles = other }, choice with { Prices = other }]
            where pair.Prices is null || HasOutcomes(main)
            select pair with { Main = main };
        return pairs.Append(choice with { Main = All }).MaxBy(MeritOf)!;
    }

    /// <summary>Whether it is a team or a folder that runs, how many columns are proven, and whether it runs. Tables
    /// of a fleet may also run in the wrong roles, or ask a question in the right ones.</summary>
    private (bool, int, bool) MeritOf(DropChoice choice)
    {
        Attempt attempt = Load(choice, "");
        int proven = attempt.Mappers.SelectMany(mapper => mapper.Used.Columns)
            .Count(column => !column.IsIgnored && column.Field.Basis == Basis.Proven);
        return (attempt.Problems is [] && choice.Vehicles is null, proven, attempt.Problems is []);
    }

    private Attempt Load(DropChoice choice, string mapping)
    {
        try
        {
            return Load(choice, new TableMappings(Mapping ?? MappingName, mapping));
        }
        catch (InputException e)
        {
            return new Attempt(null, e.Problems, [], []);
        }
        catch (UsageException e)
        {
            Problem misuse = new(new(choice.Main!, 0, 0), "", "a role that it cannot have", "another", e.Message);
            return new Attempt(null, [misuse], [], []);
        }
    }

    private Attempt Load(DropChoice choice, TableMappings mappings)
    {
        string? streets = Streets is null ? null : PathOf(Streets);
        ImportResult read = new InputFile(catalog, PathOf(choice.Main!))
        {
            Other = choice.Vehicles is null ? null : PathOf(choice.Vehicles),
            Choices = (streets ?? choice.Depot) is null
                ? null
                : new TableChoices { Streets = streets, Depots = choice.Depot is null ? [] : [("", choice.Depot)] },
            Mapping = new MappingRequest { Mappings = mappings },
        }.Read();
        if (read.ScenarioAt(BaseOf(choice)) is not { } text)
        {
            return new Attempt(null, read.Problems, [.. mappings.Mappers], read.Notes);
        }

        Dictionary<string, string> files = new() { [CompanionFiles.DropMark] = "" };
        mappings.AddTo(files);
        static string[] FileAt(string path, string? name) => name is null ? [] : [$"{path}={TableImport.ToYaml(name)}"];
        string[] budget = choice.Budget is null ? [] : [$"outcomes.budget={choice.Budget.TrimStart('$')}"];
        var overrides = new ScenarioOverrides
        {
            Rows = read.Rows,
            Set = [.. FileAt("travel.streets", Streets), .. FileAt("outcomes.prices", choice.Prices), .. budget],
        };
        ScenarioResult loaded = catalog.Loader.LoadText(BaseOf(choice), text, overrides, files);
        Problem outside = new(
            new SourcePlace(choice.Main!, 0, 0), "", "an address or a program to ask", "none in a dropped file",
            "use the command run");
        return new Attempt(
            loaded, loaded.Simulation?.AsksOutside == true ? [outside] : [.. loaded.Problems.Select(read.AtItsRow)],
            [.. (loaded.Mappings?.Mappers ?? []).UnionBy(mappings.Mappers, mapper => mapper.Name)],
            [.. read.Notes, .. loaded.Notes]);
    }

    /// <summary>All that the terminal would say, but for the lists of columns, which the page has as menus.</summary>
    private IEnumerable<string> NotesOn(Attempt attempt, DropChoice choice)
    {
        IEnumerable<string?> used =
        [
            choice.Main, choice.Vehicles, Streets, Mapping, .. attempt.Mappers.Select(mapper => mapper.File),
            .. attempt.Loaded?.Resolves.Select(Path.GetFileName) ?? [],
        ];
        IEnumerable<string?> unused = choice.Main == All || attempt.Problems is not [] ? [] : _names.Except(used);
        return unused.Select(name => $"{name}: warning: this file is not used")
            .Concat(attempt.Notes.SelectMany(note => note.Split('\n')).Where(line => !line.StartsWith(' ')))
            .Concat(attempt.Loaded?.Simulation?.Briefing?.Invoke().Lines ?? []).Distinct();
    }

    private DropProblem Shown(Problem problem) => new(
        WithoutFolder(problem.Place.File), problem.Place.Line, WithoutFolder(problem.ToString()),
        WithoutFolder(problem.Message()));

    private string WithoutFolder(string text) =>
        text.Replace(folder.FullName + Path.DirectorySeparatorChar, "", StringComparison.Ordinal);

    private string CommandOf(DropChoice choice, string? mapping)
    {
        static string[] Option(string name, string? value) => value is null ? [] : [name, value];
        return ShellCommand.Of(
        [
            "run", choice.Main!, .. Option("--vehicles", choice.Vehicles), .. Option("--streets", Streets),
            .. Option("--depot", choice.Depot), .. Option("--prices", choice.Prices),
            .. Option("--budget", choice.Budget), .. Option("--mapping", mapping),
        ]);
    }

    [GeneratedRegex(
        @"v[eé]hic|(?<![a-z])vans?(?![a-z])|fleet|truck|lorr|driver|fahrzeug",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex OfVehicles();

    [GeneratedRegex(@"\.(pbf|osm)(\.gz|\.bz2)?\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex OfMap();

    private sealed record Attempt(
        ScenarioResult? Loaded, IReadOnlyList<Problem> Problems, TableMapper[] Mappers, IReadOnlyList<string> Notes);
}
