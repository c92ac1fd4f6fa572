using System.ComponentModel;
using TaskSwarm.Scenarios.Data;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Scenarios.Format;

/// <summary>The files that a scenario names. Each is read once, and is then stored and sent to other nodes with the
/// scenario.</summary>
/// <param name="scenario">The scenario's own file.</param>
/// <param name="known">Contents by the paths that the scenario uses; files that are read are added.</param>
/// <param name="notes">Receives a sentence for each file whose encoding is a guess.</param>
internal sealed class CompanionFiles(string scenario, IDictionary<string, string> known, ICollection<string> notes)
{
    /// <summary>A scenario with this among its files was dropped on a page, and names only the files beside it. A run
    /// stores the mark, so it holds for forks too.</summary>
    public const string DropMark = "(dropped)";

    /// <summary>A scenario with this among its files was read from a store, so <see cref="Shares"/> apply. The mark
    /// goes wherever its files go, as to the trials of <c>robustness</c>.</summary>
    public const string StoreMark = "(stored)";

    private const string PlanMark = "(plan) ";

    private readonly HashSet<string> _resolved = new(StringComparer.Ordinal);

    /// <summary>Decides whether a file that is not known may be opened; null if every file may.</summary>
    public Func<string, bool>? Admits { get; init; }

    /// <summary>Whether the scenario is that of a run under way, whose plans hold.</summary>
    public bool KeepsPlans { get; init; }

    /// <summary>The folder of the store that holds the scenario; null if there is none.</summary>
    public string? StoreFolder { get; init; }

    /// <summary>The servers that the scenario may name; null for all.</summary>
    public NetworkShares? Shares { get; init; }

    /// <summary>The paths that were looked up on this machine.</summary>
    public IReadOnlySet<string> Resolved => _resolved;

    /// <summary>How its tables are read.</summary>
    public TableMappings Mappings => MappingsSoFar ??= TableMappings.In(known.AsReadOnly());

    /// <summary>The same; null if they were never asked for, or are damaged.</summary>
    public TableMappings? MappingsSoFar { get; private set; }

    /// <summary>The problem of a path that is not admitted. It is the same whether or not the file exists.</summary>
    public static Problem Refusal(string path) => new(
        new SourcePlace(ScalarNode.Shorten(path), 0, 0), "file", "a file that the run does not hold",
        "one that it has: the page reads no others", "use the command fork for that");

    /// <summary>Whether a name is that of a plan, which belongs to one run, and not that of a file.</summary>
    public static bool IsPlan(string name) => name.StartsWith(PlanMark, StringComparison.Ordinal);

    /// <inheritdoc cref="ScenarioReading.PlanOnce"/>
    public string? PlanOnce(string subject, Func<string> plan)
    {
        string name = PlanMark + ResolvedScenario.Hash(subject);
        if (KeepsPlans && (known.TryGetValue(name, out string? kept) || !known.Keys.Any(IsPlan)))
        {
            return kept;
        }

        return known[name] = plan();
    }

    /// <inheritdoc cref="ScenarioReading.ReadText"/>
    public string? ReadText(string path, out Problem? error, int most)
    {
        error = null;
        if (known.TryGetValue(path, out string? stored))
        {
            return stored;
        }

        // Kinds ask for stored parts of files by names that are no paths, so this is no reason to end the loading.
        if (ObjectionTo(path) is { } objection)
        {
            error = objection;
        }
        else if (IsEmptyOrPipe(path))
        {
            error = new(new(path, 0, 0), "file", "an empty file, a pipe or a device", "a regular file");
        }
        else
        {
            error = null;
        }

        string? text;
        if (error is not null)
        {
            text = null;
        }
        else if (DataSetAt(path) is { } content)
        {
            text = TextBytes.Decode(content);
        }
        else
        {
            text = InstanceFile.ReadText(Resolve(path), notes, out error, most);
        }

        if (text is not null)
        {
            known.Add(path, text);
        }

        return text;
    }

    /// <inheritdoc cref="ScenarioReading.ReadBytes"/>
    public byte[] ReadBytes(string path, Func<string, byte[]> read)
    {
        if (!known.TryGetValue(path, out string? stored))
        {
            byte[] bytes = IsEmptyOrPipe(path)
                ? throw new InvalidDataException("it is empty, a pipe or a device")
                : DataSetAt(path) ?? read(Resolve(path));
            known.Add(path, Convert.ToBase64String(bytes));
            return bytes;
        }

        try
        {
            return Convert.FromBase64String(stored);
        }
        catch (FormatException error)
        {
            throw new InvalidDataException("what is stored of it is damaged", error);
        }
    }

    /// <inheritdoc cref="ScenarioReading.Resolve"/>
    /// <exception cref="FileRefusedException">The file is not admitted.</exception>
    public string Resolve(string path)
    {
        if (!known.ContainsKey(path) && ObjectionTo(path) is { } objection)
        {
            throw new FileRefusedException(objection);
        }

        _resolved.Add(path);
        return Find(path);
    }

    /// <summary>The path of a file that is read before overrides count, such as a table.</summary>
    /// <exception cref="FileRefusedException">It lies outside a drop.</exception>
    public string Locate(string path) => OutsideOfDrop(path) is { } objection
        ? throw new FileRefusedException(objection)
        : Find(path);

    /// <inheritdoc cref="ScenarioReading.CandidatesFor"/>
    public IEnumerable<string> CandidatesFor(string path) =>
        MovedFile.CandidatesFor(path, StoreFolder, mayVisit: Shares?.IsForeign(path) != true);

    private string Find(string path) => Shares?.IsForeign(path) == true
        ? Shares.Local(path)
        : WindowsPath.Find(ScenarioFile.FolderOf(Shares?.Local(scenario) ?? scenario), path);

    private Problem? ObjectionTo(string path) =>
        OutsideOfDrop(path) ?? (Admits?.Invoke(path) == false ? Refusal(path) : null);

    /// <summary>Judges by the text alone, so that no other path reaches the system.</summary>
    private Problem? OutsideOfDrop(string path)
    {
        string folder = ScenarioFile.FolderOf(scenario);
        string[] prefixes = ["./", folder + Path.DirectorySeparatorChar, ""];
        string name = path[prefixes.First(prefix => path.StartsWith(prefix, StringComparison.Ordinal)).Length..];
        bool isPlain = !name.StartsWith("..", StringComparison.Ordinal) && !name.AsSpan().ContainsAny('/', '\\', ':');
        return isPlain || path == folder || !known.ContainsKey(DropMark) ? null : new Problem(
            new SourcePlace(scenario, 0, 0), "file", $"\"{ScalarNode.Shorten(path)}\"",
            "the name of a file that was dropped with it, without a folder", "drop that too, or use the command run");
    }

    /// <summary>The content of the data set that is named in place of a file; null for a file.</summary>
    /// <exception cref="FileRefusedException">The data set is not installed.</exception>
    private byte[]? DataSetAt(string path) => (PublicDataSets.InPlaceOf(path) ?? OfReleasedScenario(path)) is { } data
        ? data.Open() ?? throw new FileRefusedException(data.Missing(new SourcePlace(scenario, 0, 0), path))
        : null;

    /// <summary>Released scenarios named their data sets by paths without a file. In any other scenario, such a file is
    /// the user's own. A stored <c>--results</c> file can be continued only with the scenario's unchanged text.
    /// </summary>
    /// <exception cref="FileRefusedException">It is missing.</exception>
    private PublicData? OfReleasedScenario(string path)
    {
        if (PublicDataSets.FormerlyAt(path) is not { } data || File.Exists(Resolve(path)))
        {
            return null;
        }

        if (Path.GetFileNameWithoutExtension(scenario) != data.Former?.Scenario
            || (Shares?.IsForeign(path) != true && File.Exists(path)))
        {
            throw new FileRefusedException(new Problem(
                new SourcePlace(scenario, 0, 0), path, "no such file",
                $"a path from the scenario's folder, or {data.Reference} for the public data set"));
        }

        notes.Add($"{path}: there is no such file, and the shipped scenario of this name means {data.Reference}");
        return data;
    }

    // A pipe without a writer blocks for ever, and its data can be read only once, but a comparison reads the files for
    // every run. The operating system reports a length of 0 for pipes and devices.
    private bool IsEmptyOrPipe(string path)
    {
        try
        {
            var named = new FileInfo(Resolve(path));
            FileInfo file = named.ResolveLinkTarget(returnFinalTarget: true) as FileInfo ?? named;
            return file is { Exists: true, Length: 0 };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // The following read reports the reason.
            return false;
        }
    }
}

/// <summary>Ends the loading of a scenario: at a problem after which others would mislead, or at a file that must not
/// be opened or is a missing data set, since a kind would word that problem as that of a wrong file.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class FileRefusedException(Problem problem) : Exception(problem.ToString())
{
    internal Problem Problem => problem;
}
