using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using TaskSwarm.Experiments.Robustness;
using TaskSwarm.Experiments.Storms;
using TaskSwarm.Experiments.Stress;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Store;

namespace TaskSwarm.Experiments.Comparison;

/// <summary>
/// The finished runs of a comparison: one JSON object a line, below a first line that describes the comparison. Runs
/// are appended as they end, so that a comparison that was interrupted or killed continues where it stopped.
/// </summary>
internal sealed class ResultsFile : IDisposable
{
    // A killed process loses nothing that was written; a power failure loses at most the runs of this time.
    private static readonly TimeSpan SyncInterval = TimeSpan.FromSeconds(1);

    internal static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
    };

    private readonly ComparisonPlan _plan;
    private readonly string _version;
    private readonly string _data;
    private readonly FileStream _file;
    private readonly Action<string> _failed;
    private readonly Lock _lock = new();
    private readonly Stopwatch _sinceSync = Stopwatch.StartNew();
    private string _headVersion;
    private bool _isBroken;

    private ResultsFile(ComparisonPlan plan, string version, string data, FileStream file, Action<string> failed)
    {
        _plan = plan;
        _data = data.Length == 0 ? "" : $", data {data}";
        _version = version + _data;
        _headVersion = _version;
        _file = file;
        _failed = failed;
    }

    /// <summary>If the runs are those of a shipped scenario that has changed since, the version that had it; else
    /// null. No run may then be added, since it would be of another scenario.</summary>
    public string? FormerRelease { get; private set; }

    /// <summary>The runs that the file held when it was opened, by the numbers of their trials.</summary>
    public Dictionary<int, ResultsLine> Runs { get; } = [];

    /// <summary>How many of <see cref="Runs"/> other versions have made.</summary>
    public int RunsOfOtherVersions { get; private set; }

    /// <summary>How many trials the file has only from this version with other code or data, as before an edit of a
    /// user's program. They stay in the file, but are not among <see cref="Runs"/>.</summary>
    public int OutdatedRuns { get; private set; }

    /// <summary>Number of lines that are damaged; their runs have to be made again.</summary>
    public int DamagedLines { get; private set; }

    /// <summary>Opens a file, or creates it.</summary>
    /// <param name="path">The file.</param>
    /// <param name="plan">The comparison.</param>
    /// <param name="version">The version and the build of the program. Runs of other versions are kept: an update must
    /// not cost anyone the runs that were made before.</param>
    /// <param name="data">A hash of what a user's program gives its agents; empty for a shipped kind.</param>
    /// <param name="isShipped">Whether the scenario comes with the program, so that an update can change it.</param>
    /// <param name="failed">Called once, on any thread, if a run cannot be written; with the reason.</param>
    /// <param name="objection">Why the file cannot be used; empty if it can. It is then unchanged.</param>
    public static ResultsFile? Open(
        string path, ComparisonPlan plan, string version, string data, bool isShipped, Action<string> failed,
        out string objection)
    {
        FileStream? file = null;
        try
        {
            // Without a buffer each run is one write, which another process sees whole.
            file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, bufferSize: 0);
            var results = new ResultsFile(plan, version, data, file, failed);
            objection = results.Read(ResultsHeader.Of(plan, results._version), isShipped);
            if (objection.Length == 0)
            {
                return results;
            }

            objection += "; use another file or delete this one";
        }
        catch (IOException) when (file is null && File.Exists(path))
        {
            objection = "is in use by another process";
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            objection = $"cannot be opened ({Readable.FileError(e)})";
        }

        file?.Dispose();
        return null;
    }

    /// <summary>Appends a run. Runs that were interrupted, or that the machine failed, are left out: they have no
    /// result, and are made again. Thread-safe.</summary>
    public void Add(ResultsLine run)
    {
        if (run.Digest is null || run.Outcome == RunState.Interrupted)
        {
            return;
        }

        string maker = run.Origin is null ? _version : run.Origin.Build + _data;
        run = run with { Version = maker == _headVersion ? null : maker, Origin = null };
        byte[] line = LineOf(run with { Check = run.Checksum() });
        lock (_lock)
        {
            if (_isBroken)
            {
                return;
            }

            try
            {
                _file.Write(line);
                if (_sinceSync.Elapsed > SyncInterval)
                {
                    _file.Flush(flushToDisk: true);
                    _sinceSync.Restart();
                }
            }
            catch (IOException e)
            {
                // More lines after half a line would be lost with it.
                _isBroken = true;
                _failed(Readable.FileError(e));
            }
        }
    }

    public void Dispose()
    {
        try
        {
            _file.Flush(flushToDisk: true);
        }
        catch (IOException e)
        {
            if (!_isBroken)
            {
                _failed(Readable.FileError(e));
            }
        }
        finally
        {
            _file.Dispose();
        }
    }

    private static byte[] LineOf<T>(T value) => [.. JsonSerializer.SerializeToUtf8Bytes(value, Json), (byte)'\n'];

    /// <summary>Reads the file and leaves it ready to append.</summary>
    /// <returns>Why the file cannot be used; empty if it can.</returns>
    private string Read(ResultsHeader expected, bool isShipped)
    {
        byte[] head = LineOf(expected);
        long whole = EndOfLastLine();
        if (whole == 0)
        {
            // Empty, or killed while the first line was written.
            byte[] begun = new byte[Math.Min(_file.Length, head.Length)];
            _file.Position = 0;
            _file.ReadExactly(begun);
            if (_file.Length >= head.Length || !head.AsSpan().StartsWith(begun))
            {
                return "is not a results file";
            }

            _file.SetLength(0);
            _file.Write(head);
            _file.Flush(flushToDisk: true);
            return "";
        }

        string first = Lines().First();
        if (Parse<ResultsFormat>(first) is { Format: > ResultsFormat.Newest, Version: string newer } format)
        {
            return $"contains results in format {format.Format} of version {newer}; this is {_version}, which reads "
                + $"format {ResultsFormat.Newest}";
        }

        if (Parse<ResultsHeader>(first) is not { Columns: not null, Hash: not null, Version: string version } found)
        {
            return "is not a results file";
        }

        if (expected.DifferenceFrom(found, _plan.ColumnWord) is string difference)
        {
            return difference;
        }

        _headVersion = version;
        if (found.Hash != expected.Hash)
        {
            if (!isShipped || version == _version)
            {
                bool isOneFile =
                    _plan is { OtherScenarios: [], Companions.Count: 0, Columns: [{ TableWords: null }, ..] };
                return isOneFile
                    ? $"contains results of {found.Scenario} before it was changed"
                    : "contains results from before one of the input files was changed";
            }

            FormerRelease = ResultsLine.ReleaseOf(version);
            ReadRuns();
            return "";
        }

        // Behind the last line feed is what a killed process had begun to write.
        _file.SetLength(whole);
        ReadRuns();
        _file.Position = whole;
        return "";
    }

    private void ReadRuns()
    {
        var columns = _plan.Columns.Select((c, i) => (c.Name, i)).ToDictionary();
        var seeds = _plan.Seeds.Select((s, i) => (s, i)).ToDictionary();
        HashSet<int> outdated = [];
        foreach (string line in Lines().Skip(1))
        {
            if (Parse<ResultsLine>(line) is not { IsWhole: true } result
                || !columns.TryGetValue(result.Setting, out int column)
                || !seeds.TryGetValue(result.Seed, out int seed))
            {
                DamagedLines++;
                continue;
            }

            string version = result.Version ?? _headVersion;
            int trial = _plan.NumberOf(column, seed);
            bool isOfThisVersion = ResultsLine.ReleaseOf(version) == ResultsLine.ReleaseOf(_version);
            if (isOfThisVersion && version != _version && FormerRelease is null)
            {
                outdated.Add(trial);
            }
            else if (Runs.TryAdd(trial, result with { Version = version }) && !isOfThisVersion)
            {
                RunsOfOtherVersions++;
            }
        }

        OutdatedRuns = outdated.Count(trial => !Runs.ContainsKey(trial));
    }

    private IEnumerable<string> Lines()
    {
        _file.Position = 0;
        using var reader = new StreamReader(_file, Encoding.UTF8, false, 1 << 16, leaveOpen: true);
        while (reader.ReadLine() is string line)
        {
            yield return line;
        }
    }

    private static T? Parse<T>(string line) where T : class
    {
        try
        {
            return JsonSerializer.Deserialize<T>(line, Json);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Length of the file up to its last line feed; 0 without one.</summary>
    private long EndOfLastLine()
    {
        byte[] chunk = new byte[1 << 16];
        for (long end = _file.Length; end > 0;)
        {
            int length = (int)Math.Min(chunk.Length, end);
            end -= length;
            _file.Position = end;
            _file.ReadExactly(chunk, 0, length);
            int at = chunk.AsSpan(0, length).LastIndexOf((byte)'\n');
            if (at >= 0)
            {
                return end + at + 1;
            }
        }

        return 0;
    }
}

/// <summary>What every format of a <see cref="ResultsFile"/> has in its first line, whatever else changes.</summary>
/// <param name="Format">The number of the format; the first one may lack it.</param>
/// <param name="Version">The version of the program that began the file.</param>
internal sealed record ResultsFormat(int Format, string? Version)
{
    /// <summary>The newest format that this program reads, and the one that it writes.</summary>
    public const int Newest = 1;
}

/// <summary>The first line of a <see cref="ResultsFile"/>: all that determines the results.</summary>
/// <param name="Scenario">The scenario's name.</param>
/// <param name="Hash">A hash of the scenario with the first column's changes and seed, and of the files that it
/// names.</param>
/// <param name="Version">The version of the program that made all runs whose lines name no other.</param>
/// <param name="Seeds">The seeds, as on the command line.</param>
/// <param name="Columns">What is compared, with all changes to the scenario.</param>
internal sealed record ResultsHeader(
    string Scenario, string Hash, string Version, string Seeds, IReadOnlyList<string> Columns)
{
    public int Format { get; init; } = ResultsFormat.Newest;

    public static ResultsHeader Of(ComparisonPlan plan, string version) => new(
        plan.Scenario, plan.InputsHash ?? HashOf(plan), version, Ranges(plan.Seeds),
        [.. plan.Columns.Select(column => Describe(plan, column))]);

    public static string HashOf(ComparisonPlan plan)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Encoding.UTF8.GetBytes(plan.Hash));

        // The plan's hash covers only its first scenario, and only the first of its dates.
        foreach (TrialScenario scenario in plan.Sample is { Dates.Count: > 0 } ? plan.Scenarios : plan.OtherScenarios)
        {
            hash.AppendData(Encoding.UTF8.GetBytes(scenario.Text));
        }

        foreach ((string file, string text) in
            plan.Scenarios.SelectMany(scenario => scenario.Companions.OrderBy(c => c.Key, StringComparer.Ordinal)))
        {
            hash.AppendData(Encoding.UTF8.GetBytes(string.Create(
                CultureInfo.InvariantCulture, $"\n{file.Length} {file}\n{text.Length} {text}")));
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    /// <summary>How the comparison of a file differs from this one, apart from the scenario's content, for the user;
    /// null if it does not.</summary>
    public string? DifferenceFrom(ResultsHeader found, string columnWord)
    {
        if (found.Scenario != Scenario)
        {
            return $"contains results of the scenario {found.Scenario}, not of {Scenario}";
        }

        if (found.Seeds != Seeds)
        {
            return $"contains results of the seeds {found.Seeds}, not of {Seeds}";
        }

        for (int column = 0; column < Math.Min(Columns.Count, found.Columns.Count); column++)
        {
            if (Columns[column] != found.Columns[column])
            {
                return $"contains results of other runs: {columnWord} {column + 1} is {found.Columns[column]}, "
                    + $"not {Columns[column]}";
            }
        }

        return found.Columns.Count == Columns.Count
            ? null
            : $"contains results of other runs: {columnWord} count is {found.Columns.Count}, not {Columns.Count}";
    }

    private static string Describe(ComparisonPlan plan, ComparisonColumn column) => string.Join(' ', (string[])
    [
        .. plan.OtherScenarios.Count > 0 ? (string[])[$"({column.Name})"] : [],
        .. column.Overrides.Set,
        .. column.Overrides.Strategy is string strategy ? (string[])[$"strategy={strategy}"] : [],
        .. column.Overrides.Duration is string duration ? (string[])[$"duration={duration}"] : [],
        .. plan.Sample is null ? [] : plan.Metrics.Select(metric => $"--metric {metric}").Prepend("--days"),
    ]);

    /// <summary>Numbers as a list of ranges, such as <c>1..10,20</c>.</summary>
    private static string Ranges(IReadOnlyList<ulong> numbers)
    {
        var ranges = new List<string>();
        for (int first = 0, next; first < numbers.Count; first = next)
        {
            for (next = first + 1; next < numbers.Count && numbers[next] == numbers[next - 1] + 1; next++)
            {
            }

            ranges.Add(next == first + 1
                ? numbers[first].ToString(CultureInfo.InvariantCulture)
                : string.Create(CultureInfo.InvariantCulture, $"{numbers[first]}..{numbers[next - 1]}"));
        }

        return string.Join(',', ranges);
    }
}

/// <summary>The summary of a trial, as a <see cref="ResultsFile"/> and the jobs of a cluster keep it.</summary>
internal sealed record ResultsLine(
    string Setting, ulong Seed, [property: JsonConverter(typeof(EnumWordConverter<RunState>))] RunState Outcome,
    string Reason, string? Digest, SortedDictionary<string, double> Metrics, IReadOnlyList<ResultsAward>? Awards)
{
    /// <summary>The version of the program that made the run; null if it is that of the first line.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Version { get; init; }

    /// <summary>Where a cluster has made the run; null for one of this process, and in a file.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TrialOrigin? Origin { get; init; }

    /// <summary>A checksum of the other fields.</summary>
    public string Check { get; init; } = "";

    /// <summary>Whether nothing has changed since the run ended.</summary>
    [JsonIgnore]
    public bool IsWhole => Check == Checksum();

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public StressFacts? Facts { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DayOutcome[]? Days { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public StormGroup[]? Storms { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public StormPrice? Price { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CostlyStorm? Costliest { get; init; }

    /// <inheritdoc cref="ComparedRun.HasMissedPurpose"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasMissedPurpose { get; init; }

    /// <inheritdoc cref="ComparedRun.Findings"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Findings { get; init; }

    /// <summary>Null for none, so that the lines of older versions keep their checksums.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Warnings { get; init; }

    internal bool IsComplete => Outcome == RunState.Completed;

    /// <summary>A version without the build that follows it in a results file.</summary>
    public static string ReleaseOf(string version) => version.Split(',')[0];

    public string Checksum() => StableHash.Of((this with { Check = "" }).ToJson())
        .ToString("x16", CultureInfo.InvariantCulture);

    public string ToJson() => JsonSerializer.Serialize(this, ResultsFile.Json);

    public static ResultsLine Read(string json) => JsonSerializer.Deserialize<ResultsLine>(json, ResultsFile.Json)!;

    public ComparedRun ToRun(int column, int seed, ComparisonPlan plan) => new(column, seed)
    {
        Outcome = Outcome,
        Reason = Reason,
        HasMissedPurpose = HasMissedPurpose,
        Findings = Findings,
        Warnings = Warnings ?? [],
        Digest = Digest,
        Version = (Version ?? Origin?.Build) is string maker ? ReleaseOf(maker) : null,
        Metrics = new SortedDictionary<string, double>(Metrics, StringComparer.Ordinal),
        Goals = plan.Goals,
        Awards = Awards?.Select(a => a.ToAward()).ToArray(),
    };
}

/// <summary>The last attempt at a trial.</summary>
/// <param name="Node">Its node: <c>HOST:PORT</c>.</param>
/// <param name="Build">The version and build of the node's program.</param>
/// <param name="Seconds">The real time that it took.</param>
/// <param name="Attempts">The number of attempts, with this one.</param>
internal sealed record TrialOrigin(string Node, string Build, double Seconds, int Attempts);

/// <summary>A <see cref="FirstAward"/> with its times in microseconds.</summary>
internal sealed record ResultsAward(
    string Task, long At, string Agent, double Cost, long Start, long End, long Due,
    [property: JsonConverter(typeof(EnumWordConverter<TaskState>))] TaskState State,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? DoneBy = null)
{
    public static ResultsAward Of(FirstAward award) => new(
        award.Task, award.At.Micros, award.Agent, award.Cost, award.Start.Micros, award.End.Micros, award.Due.Micros,
        award.State, award.DoneBy);

    public FirstAward ToAward() => new(
        Task, new SimTime(At), Agent, Cost, new SimTime(Start), new SimTime(End), new SimTime(Due), State)
    {
        DoneBy = DoneBy,
    };
}
