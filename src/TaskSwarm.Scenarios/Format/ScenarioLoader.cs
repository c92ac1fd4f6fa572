using System.ComponentModel;
using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Data;
using TaskSwarm.Scenarios.Fleets;
using TaskSwarm.Scenarios.Format.Sections;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Scenarios.Format;

/// <summary>Loads scenario files as simulations. Starts nothing, and throws no exception for an invalid file.</summary>
/// <param name="kinds">The supported kinds of scenarios.</param>
/// <param name="strategies">The available strategies.</param>
public sealed partial class ScenarioLoader(IReadOnlyList<IScenarioKind> kinds, StrategyCatalog strategies)
{
    /// <inheritdoc cref="CompanionFiles.StoreFolder"/>
    private string? StoreFolder { get; init; }

    /// <summary>A loader for the runs of a store in a folder; null for a store on a server.</summary>
    internal ScenarioLoader ForStoreIn(string? folder) => new(kinds, strategies) { StoreFolder = folder };

    /// <summary>Whether a kind is supported.</summary>
    public bool Knows(string kind) => kinds.Any(k => k.Name == kind);

    /// <summary>A hash over all event and message types of a kind's runs, with their fields; of the kernel's types only
    /// if the kind is unknown.</summary>
    public string LayoutOf(string kind) => RecordTypes.LayoutOf(AssemblyOf(kind));

    /// <summary>The assembly that defines a kind; the kernel's if the kind is unknown.</summary>
    public Assembly AssemblyOf(string kind) =>
        kinds.FirstOrDefault(k => k.Name == kind)?.DefiningAssembly ?? typeof(RecordTypes).Assembly;

    /// <summary>Loads a file.</summary>
    /// <param name="path">The file; other files that it names are relative to it.</param>
    /// <param name="overrides">The overrides from the command line.</param>
    public ScenarioResult LoadFile(string path, ScenarioOverrides overrides)
    {
        var notes = new List<string>();
        return TextOf(path, notes, out IReadOnlyList<Problem>? problems) is { } text
            && LoadText(path, text, overrides) is var loaded
            ? loaded with { Notes = [.. notes, .. loaded.Notes] }
            : new ScenarioResult(null, problems, problems.Count, "", ResolvedScenario.Hash(""));
    }

    /// <summary>The template that a name stands for (<see cref="IScenarioKind.TemplateFileName"/>), or else
    /// <see cref="ReadFile"/>.</summary>
    /// <param name="path">The name, file or pipe.</param>
    /// <param name="problems">Why it cannot be read; empty if it can.</param>
    /// <returns>The text, or null.</returns>
    public string? TextOf(string path, out IReadOnlyList<Problem> problems) => TextOf(path, null, out problems);

    /// <summary>The template that a name stands for, or else the text of a file.</summary>
    /// <param name="path">The name, file or pipe.</param>
    /// <param name="notes">Receives a sentence if the encoding is a guess; null to drop it.</param>
    /// <param name="problems">Why it cannot be read; empty if it can.</param>
    /// <returns>The text, or null.</returns>
    public string? TextOf(string path, ICollection<string>? notes, out IReadOnlyList<Problem> problems)
    {
        problems = [];
        return kinds.FirstOrDefault(k => k.TemplateFileName == path)?.Template ?? Read(path, notes, out problems);
    }

    /// <summary>Reads the text of a file, to load it several times: a pipe can be read only once.</summary>
    /// <param name="path">The file, or a pipe.</param>
    /// <param name="problems">Why it cannot be read; empty if it can.</param>
    /// <returns>The text, or null.</returns>
    public static string? ReadFile(string path, out IReadOnlyList<Problem> problems) => Read(path, null, out problems);

    /// <summary>Whether a regular file has the key with which scenarios begin.</summary>
    internal static bool IsScenario(string path) => KeyOfScenario().IsMatch(
        TextBytes.Decode(PackedFile.HeadOrNothing(path, ScenarioLimits.FileBytes)));

    private static string? Read(string path, ICollection<string>? notes, out IReadOnlyList<Problem> problems)
    {
        string? text =
            InstanceFile.ReadText(path, "a scenario file", notes, ScenarioLimits.FileBytes, out Problem? error);
        problems = error is null ? [] : [error with { Path = "" }];
        return text;
    }

    /// <summary>Loads a text.</summary>
    /// <param name="file">The file name for problems, and the base of relative paths.</param>
    /// <param name="text">The text.</param>
    /// <param name="overrides">The overrides from the command line.</param>
    public ScenarioResult LoadText(string file, string text, ScenarioOverrides overrides) =>
        LoadText(file, text, overrides, new Dictionary<string, string>());

    /// <summary>Loads a text together with the texts of the files that it names.</summary>
    /// <param name="file">The file name for problems, and the base of relative paths of other files.</param>
    /// <param name="text">The text.</param>
    /// <param name="overrides">The overrides.</param>
    /// <param name="companions">Texts of files that the scenario names, as <see cref="ScenarioResult.Companions"/>.
    /// </param>
    public ScenarioResult LoadText(
        string file, string text, ScenarioOverrides overrides, IReadOnlyDictionary<string, string> companions)
    {
        ArgumentNullException.ThrowIfNull(companions);
        var source = new SourceText(file, text);
        ScenarioResult loaded = Load(source, overrides, companions);
        if (loaded.ProblemCount > 0 && !KeyOfScenario().IsMatch(text) && FileFormat.Of(text) is { } other)
        {
            return loaded with { Problems = [other.InsteadOf("a scenario", file)], ProblemCount = 1 };
        }

        // Text copied from a page has no-break spaces for spaces. In a file that is good with them, they are meant.
        return loaded.ProblemCount > 0 && source.WithPlainSpaces() is { } plain
            ? Load(plain, overrides, companions)
            : loaded;
    }

    /// <summary>Older versions read most durations such as <c>8:30</c> as clock times. A scenario that is valid only
    /// in that way still loads, with a warning, if it is a stored run's, or a fork's and may have been meant so.
    /// </summary>
    private ScenarioResult Load(
        SourceText source, ScenarioOverrides overrides, IReadOnlyDictionary<string, string> companions)
    {
        var problems = new Problems { Rows = overrides.Rows };
        ScenarioResult loaded = Load(source, overrides, companions, problems);
        ClockDurations durations = problems.Durations;
        bool isRefused = loaded is { Simulation: null, ForReading: null, Problems.Count: > 0 };
        bool mayBeFormer = overrides.IsStored && (!overrides.IsFork || durations.CouldBeClockTimes);
        if (!isRefused || !durations.DependOnDeclarations || !mayBeFormer)
        {
            return loaded;
        }

        ScenarioResult former = Load(
            source, overrides with { IgnoresTimeDeclarations = true }, companions,
            new Problems { Rows = overrides.Rows });
        return former is { Simulation: null, ForReading: null }
            ? loaded
            : former with { Notes = [durations.WarningOf(loaded.Problems[0]), .. former.Notes] };
    }

    private ScenarioResult Load(
        SourceText source, ScenarioOverrides overrides, IReadOnlyDictionary<string, string> companions,
        Problems problems)
    {
        var files = new SortedDictionary<string, string>(companions.ToDictionary(), StringComparer.Ordinal);
        var added = new List<string>();

        // A kind of a user's own may read a file by itself, which is then not among the companions.
        var usual = new Lazy<IReadOnlySet<string>>(() => Load(source, overrides.Trusted, companions).Resolves);
        var named = new CompanionFiles(source.File, files, added)
        {
            Admits = overrides.NamesNoNewFiles ? path => usual.Value.Contains(path) : null,
            StoreFolder = StoreFolder,
            Shares = files.ContainsKey(CompanionFiles.StoreMark) ? SharesOf(overrides) : null,
            KeepsPlans = overrides.IsStored
                || (overrides.ForkedAt > SimTime.Zero && files.Keys.Any(CompanionFiles.IsPlan)),
        };
        try
        {
            ScenarioResult loaded = ReadWhole(source, overrides, problems, named, added, out string? inlined)
                is { } root
                ? Load(root, overrides, problems, named, added, out _)
                : Failed(problems, "");
            named.Mappings.AddTo(files);
            return loaded with
            {
                Companions = loaded.Simulation is null ? loaded.Companions : files,
                Resolves = named.Resolved,
                WithTables = inlined,
                Mappings = named.Mappings,
                HasClockDurations = problems.Durations.DependOnDeclarations,
            };
        }
        catch (InputException e)
        {
            return Failed(problems, "") with
            {
                Problems = e.Problems,
                ProblemCount = e.Problems.Count,
                Mappings = named.MappingsSoFar,
            };
        }
        catch (OutOfMemoryException) when (named.Mappings.LastPath is { } table)
        {
            // How much a table needs beyond its text shows only in reading it.
            problems.Add(InstanceFile.TooLargeForMemory(table));
            return Failed(problems, "");
        }
        catch (FileRefusedException e)
        {
            problems.Add(e.Problem);
            return Failed(problems, "");
        }
    }

    /// <summary>The user has chosen the working folder, and the values of <c>--set</c>.</summary>
    private static NetworkShares SharesOf(ScenarioOverrides overrides)
    {
        IEnumerable<string> typed = overrides.NamesNoNewFiles ? [] : overrides.Set;
        return new NetworkShares(
            [Environment.CurrentDirectory, .. typed.Select(static set => set.Split('=', 2)[^1].Trim('\'', ' '))],
            OperatingSystem.IsWindows());
    }

    /// <summary>The scenario with the lists of its tables and data sets; null if it cannot be read. If it has any,
    /// <paramref name="inlined"/> is its JSON.</summary>
    private SourceNode? ReadWhole(
        SourceText source, ScenarioOverrides overrides, Problems problems, CompanionFiles named, List<string> notes,
        out string? inlined)
    {
        inlined = null;

        // An override may replace a list that is too long.
        SourceNode? root = YamlReader.Read(source, problems, overrides.Set.Count == 0 ? MaxItems : null);
        if (root is not MapNode raw)
        {
            return root;
        }

        IScenarioKind? kind = KindOf(raw);
        int before = problems.Count;
        raw = (MapNode)OverrideApplier.Apply(raw, new ScenarioOverrides { Set = overrides.Tables }, problems);
        Lazy<JsonNode?> schema = new(() => kind is null ? null : IScenarioFields.Of(kind, strategies).Schema());
        MapNode listed = TableSections.Read(
            raw, kind?.Tables ?? [], schema, named, StreetsOf(raw, overrides), problems, notes);

        // A table with errors has no rows, which would be reported as a second error.
        MapNode? whole = problems.Count > before ? null : DataSetLists.Read(listed, kind?.Importers ?? [], problems);
        inlined = whole is null || whole == raw ? null : ResolvedScenario.ToOrderedJson(whole);
        return whole;
    }

    /// <summary>The map of a scenario, or the one that an override gives it; null if there is none.</summary>
    private static string? StreetsOf(MapNode root, ScenarioOverrides overrides)
    {
        IEnumerable<string> trusted = overrides.NamesNoNewFiles ? [] : overrides.Set;
        var travel = new ScenarioOverrides
        {
            Set = [.. trusted.Where(set => set.StartsWith("travel", StringComparison.Ordinal))],
        };
        var changed = (MapNode)OverrideApplier.Apply(root, travel, new Problems());
        return ((changed.Find("travel")?.Value as MapNode)?.Find("streets")?.Value as ScalarNode)?.Text;
    }

    private ScenarioResult Load(
        SourceNode root, ScenarioOverrides overrides, Problems problems, CompanionFiles named, List<string> added,
        out BuiltScenario? built)
    {
        built = null;
        SourceNode before = root;
        root = new OverruledSearch(before, OverrideApplier.Apply(root, overrides, problems)).Drop(strategies);
        if (overrides.NamesNoNewFiles)
        {
            TableSections.Refuse(root, problems);
        }

        if (root is MapNode changed && KindOf(changed)?.FileFields is [_, ..] fields)
        {
            if (new FileFields(changed, named, problems, added).Read(fields) is not { } filled)
            {
                return Failed(problems, "");
            }

            root = filled;
        }

        OrderCalendar? dates = null;
        if (root is MapNode fleet && KindOf(fleet) is { } kind && FleetSections.AreDeclaredBy(kind))
        {
            fleet = OrderDates.Select(fleet, overrides, problems, added, out dates);
            root = AbsentVehicles.LeaveOut(fleet, added);
        }

        RunCalendar? calendar = null;
        MapProjection? projection = null;
        SimTime? midnight = null;
        List<InputTableAssumption> ofClocks = [];
        if (root is MapNode written)
        {
            Shape? shape = overrides.IgnoresTimeDeclarations ? null : ShapeOf(written);
            MapNode timed = problems.Durations.Read(written, shape);
            root = ClockTimes.Read(timed, () => PlanningOf(written), problems, out calendar, out midnight, ofClocks);
            root = EarthPlaces.ToMetres((MapNode)root, problems, out projection);
        }

        root = OverrideApplier.DropFaultsAfterEnd(root, out IReadOnlyList<string>? notes);
        if (overrides.ForkedAt is { } fork)
        {
            PastFaults.Check(before, root, fork, problems);
        }
        string resolved = ResolvedScenario.ToJson(root);
        if (root is not MapNode map)
        {
            problems.Add(root.Place, "", root.Describe(), "a map that starts with taskswarm: 1");
            return Failed(problems, resolved);
        }
        var setting = new ScenarioSetting(calendar, projection, added, [])
        {
            IsAccepted = overrides.IsStored || overrides.IsFork,
        };
        built = Build(map, problems, named, setting);
        if (built is not null && problems.Count == 0 && overrides.ForkedAt is { } at && at > SimTime.Zero)
        {
            CheckFork(before, built, at, named, problems, overrides.IgnoresTimeDeclarations);
        }

        named.Mappings.Report(added);
        added.AddRange(ofClocks.Select(assumption => assumption.ToWarning()));
        Simulation? simulation = built is null ? null : built.Simulation with
        {
            Calendar = calendar,
            Map = projection,
            Midnight = midnight,
            Assumptions = [.. named.Mappings.Assumptions, .. ofClocks],
        };
        Simulation? readable = problems.Count == 0 ? simulation : null;
        foreach (Problem problem in setting.Lacks)
        {
            problems.Add(problem);
        }

        return simulation is not null && problems.Count == 0
            ? new ScenarioResult(simulation, [], 0, resolved, ResolvedScenario.Hash(resolved))
            {
                OrderCalendar = dates,
                Document = ResolvedScenario.ToOrderedJson(root),
                Notes = [.. problems.Doubts, .. added.Distinct(), .. notes],
                Topics = setting.Topics,
            }
            : Failed(problems, resolved) with { ForReading = readable };
    }

    private void CheckFork(
        SourceNode unchanged, BuiltScenario after, SimTime at, CompanionFiles named, Problems problems,
        bool ignoresTimeDeclarations)
    {
        var none = new ScenarioOverrides { IgnoresTimeDeclarations = ignoresTimeDeclarations };
        ScenarioResult parent = Load(unchanged, none, new Problems(), named, [], out BuiltScenario? before);
        if (before is null || parent.ProblemCount > 0)
        {
            return;
        }

        IEnumerable<ForkLimit> broken = FixedFields.ChangedBetween(before.Sections, after.Sections, "");
        if (after.Simulation.Forks is { } policy && before.Simulation.Forks?.GetType() == policy.GetType())
        {
            broken = broken.Concat(policy.LimitsBrokenSince(before.Simulation.Forks, at));
        }

        foreach ((string path, string reason) in broken)
        {
            problems.Add(
                new SourcePlace("fork", 0, 0), path, $"a change at {at}", $"none, because {reason}",
                "run the scenario again with --set");
        }
    }

    private BuiltScenario? Build(MapNode map, Problems problems, CompanionFiles companions, ScenarioSetting setting)
    {
        // A file of another format version may be valid there, so no other problems are reported.
        if (map.Find(FormatVersion.Key) is not null && !Has<FormatVersion>(map, problems))
        {
            return null;
        }
        if (FindKind(map, problems) is not { } kind)
        {
            // The common sections can be checked without the kind.
            _ = Has<FormatVersion>(map, problems) & Has<CommonSections>(map, problems);
            return null;
        }
        StrategyCatalog known = kind.CatalogFrom(strategies);
        SectionFields fields = IScenarioFields.Of(kind, known);
        if (!fields.TryRead(map, NodePath.Root, problems, ScenarioSchema.IsExtension, out object? read))
        {
            return null;
        }
        problems.Places.Check(setting);
        var found = new SectionProblems(fields, map, NodePath.Root, problems);
        var source = new ScenarioContext(
            kind, known, found, problems, companions, setting, new UnusedFields(map, setting.Notes, problems.Rows));
        ScenarioReading reading = ((IScenarioFields)read).ReadFrom(source);
        return kind.Build(reading) is { } simulation ? new(read, Describe(simulation, kind)) : null;
    }

    /// <summary>Gives a simulation that was not loaded what its kind declares, if this program has that kind.</summary>
    internal Simulation Describe(Simulation simulation) =>
        kinds.FirstOrDefault(k => k.Name == simulation.Kind) is { } kind
            ? Describe(simulation, kind)
            : simulation with { Vocabulary = WithOtherKinds(KindVocabulary.Default) };

    /// <summary>The vocabulary of a kind; the default if this program does not have the kind.</summary>
    internal KindVocabulary VocabularyOf(string kind) =>
        WithOtherKinds(kinds.FirstOrDefault(k => k.Name == kind)?.Vocabulary ?? KindVocabulary.Default);

    private Simulation Describe(Simulation simulation, IScenarioKind kind) => simulation with
    {
        // A program's measure is not another kind's metric of the same name, which may have a unit.
        Vocabulary = simulation.Measures.Count > 0 ? kind.Vocabulary : WithOtherKinds(kind.Vocabulary),
        Exports = kind.Exports,
        MetricGoals = [.. simulation.Measures.Select(GoalOfMeasure), .. kind.MetricGoals],
        KeyFigures = kind.KeyFigures,
    };

    private static MetricGoal GoalOfMeasure((string Name, bool? HigherIsBetter) measure)
    {
        MetricDirection direction = measure.HigherIsBetter switch
        {
            true => MetricDirection.Higher,
            false => MetricDirection.Lower,
            null => MetricDirection.Unknown,
        };
        return new MetricGoal(measure.Name, direction) { IsSummarised = true };
    }

    private KindVocabulary WithOtherKinds(KindVocabulary own) =>
        own with { OfOtherKinds = kinds.SelectMany(static kind => kind.Vocabulary.Metrics) };

    /// <summary>Builds the shapes that all kinds share ahead of their use; on any thread.</summary>
    internal static void PrepareCommon() => SectionFields.Of(typeof(CommonSections));

    /// <summary>Builds the shapes of a kind ahead of their use; on any thread.</summary>
    internal void Prepare(string kind)
    {
        foreach (IScenarioKind known in kinds.Where(known => known.Name == kind))
        {
            _ = IScenarioFields.Of(known, known.CatalogFrom(strategies));
        }
    }

    /// <summary>The shape of a whole scenario; without a known kind, that of the common sections.</summary>
    private Shape<object> ShapeOf(MapNode map) => KindOf(map) is { } kind
        ? IScenarioFields.Of(kind, kind.CatalogFrom(strategies)).ToShape<object>()
        : SectionFields.Of(typeof(CommonSections)).ToShape<object>();

    /// <summary>How long before the day the run of a kind begins, unless the scenario says so.</summary>
    private SimDuration PlanningOf(MapNode map) =>
        KindOf(map) is { } kind
        && SectionFields.Of(kind.SectionsType).Fields.FirstOrDefault(f => f.Name == ClockTimes.PlanningKey) is { } field
        && field.Default is ScalarNode { Text: var time }
            ? TimeText.Parse(time) ?? SimDuration.Zero
            : SimDuration.Zero;

    private int? MaxItems(string kind, string key) => kinds.Where(k => k.Name == kind)
        .SelectMany(k => SectionFields.Of(k.SectionsType).Fields).FirstOrDefault(field => field.Name == key)
        ?.Schema()["maxItems"]?.GetValue<int>();

    private IScenarioKind? KindOf(MapNode map) =>
        FormerKind.Of(kinds).FirstOrDefault(former => former.Reads(map))
        ?? kinds.FirstOrDefault(kind => kind.Name == (map.Find("kind")?.Value as ScalarNode)?.Text);

    private static bool Has<T>(MapNode map, Problems problems) =>
        SectionFields.Of(typeof(T)).TryRead(map, NodePath.Root, problems, _ => true, out _);

    private IScenarioKind? FindKind(MapNode map, Problems problems) =>
        IScenarioFields.KindAmong(kinds, SectionFields.Of(typeof(KindName)))
            .TryRead(map, NodePath.Root, problems, _ => true, out _) ? KindOf(map) : null;

    [GeneratedRegex("""\b(taskswarm|kind)"?\s*:""")]
    private static partial Regex KeyOfScenario();

    private static ScenarioResult Failed(Problems problems, string resolved) =>
        new(null, problems.InOrder(), problems.Count, resolved, ResolvedScenario.Hash(resolved));
}

/// <summary>The result of loading a scenario: a simulation, or all problems.</summary>
/// <param name="Simulation">The simulation; null if there are problems.</param>
/// <param name="Problems">All problems in file order, up to <see cref="Problems.Limit"/>.</param>
/// <param name="ProblemCount">Number of problems, listed or not.</param>
/// <param name="Resolved">The scenario as JSON with aliases, merges and overrides applied and keys sorted; empty if
/// the text could not be read.</param>
/// <param name="Hash">SHA-256 of <paramref name="Resolved"/> in lower-case hexadecimal; independent of layout,
/// comments, order of keys and use of aliases.</param>
public sealed record ScenarioResult(
    Simulation? Simulation, IReadOnlyList<Problem> Problems, int ProblemCount, string Resolved, string Hash)
{
    /// <summary>The same JSON as <see cref="Resolved"/>, but with keys in file order. It gives the same run.</summary>
    public string Document { get; init; } = "";

    /// <summary>If the only problem is a missing file that a stored run refers to, a simulation with which its events
    /// can be read. It must not be run.</summary>
    public Simulation? ForReading { get; init; }

    /// <summary>Changes that the user may not expect, one sentence each.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The contents of the files that the scenario names, by the paths it uses; binary files are in base64.
    /// With them and <see cref="Document"/>, the scenario can be loaded without any file.</summary>
    public IReadOnlyDictionary<string, string> Companions { get; init; } = new Dictionary<string, string>();

    /// <summary>Those of the <see cref="Notes"/> that have a topic.</summary>
    internal IReadOnlyList<(NoteTopic Topic, string Note)> Topics { private get; init; } = [];

    /// <summary>The paths that the scenario names and that were looked up on this machine.</summary>
    internal IReadOnlySet<string> Resolves { get; init; } = new HashSet<string>();

    /// <summary>The scenario before its overrides, as JSON with the lists of its tables and data sets, which another
    /// machine can load; null if it has no such lists.</summary>
    internal string? WithTables { get; init; }

    /// <summary>Whether it has durations such as <c>0:30</c> that older versions read as clock times.</summary>
    internal bool HasClockDurations { get; init; }

    /// <summary>After <see cref="ScenarioOverrides.TakesFirstDate"/>, its working days if its orders have dates.
    /// </summary>
    internal OrderCalendar? OrderCalendar { get; init; }

    /// <summary>How its tables were read; null if loading ended early.</summary>
    internal TableMappings? Mappings { get; init; }

    /// <summary>Lines to print after the problems, such as a mapping to fill in.</summary>
    internal IReadOnlyList<string> Advice { get; init; } = [];

    internal IEnumerable<string> NotesOn(NoteTopic topic) => Notes.Where(note => Topics.Contains((topic, note)));
}

internal static class ScenarioFile
{
    /// <summary>The base folder for the files that a scenario names. A pipe (<c>/dev/stdin</c>, or the shell's
    /// <c>&lt;(command)</c>) has none; its base is the working directory.</summary>
    public static string FolderOf(string path)
    {
        string? folder = Path.GetDirectoryName(path);
        return folder is null or "" or "/dev" or "/dev/fd" or "/proc/self/fd" ? "." : folder;
    }
}

/// <summary>Input limits, checked before memory is allocated.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ScenarioLimits
{
    /// <summary>Uncompressed bytes of a scenario or instance file: twenty times the largest public instance.</summary>
    public const int FileBytes = 8 * 1024 * 1024;

    /// <summary>Values in one scenario file, including those repeated by aliases and merge keys.</summary>
    public const int Nodes = 1_000_000;

    /// <summary>Uses of aliases (<c>*name</c>) in one file.</summary>
    public const int Aliases = 10_000;

    /// <summary>Nesting depth of lists and maps.</summary>
    public const int Depth = 32;

    /// <summary>Agents of one scenario.</summary>
    public const int Agents = 1_000_000;
}

/// <summary>The record of all fields of a scenario, and what its kind has built from it.</summary>
internal sealed record BuiltScenario(object Sections, Simulation Simulation);
