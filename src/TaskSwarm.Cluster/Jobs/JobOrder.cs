using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Robustness;
using TaskSwarm.Hosting.Runs;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>A job's specification with all its input: either a plan of trials, or one run that is divided among nodes.
/// </summary>
/// <param name="Plan">The trials.</param>
/// <param name="Run">The run, without the store's address, which may have a password.</param>
/// <param name="Version">The <see cref="TrialVersion.Of"/> of the trials.</param>
/// <param name="Workers">Maximum number of concurrent trials; null for no limit.</param>
internal sealed record JobOrder(ComparisonPlan? Plan, RunOrder? Run, string Version = "", int? Workers = null)
{
    /// <summary>The parameters of a <c>robustness</c> job; null for other jobs, and for jobs stored by older versions.
    /// </summary>
    public RobustnessOrder? Robustness { get; init; }
}

/// <summary>A job's entry in the list of jobs. A job that executes a single run has that run's id, and no trials.
/// </summary>
internal sealed record JobRow(
    string Job, string Command, string Scenario, string State = "queued", int Trials = 0, int Ended = 0, int Failed = 0,
    string Detail = "")
{
    /// <summary>Who submitted the job, and when; null for jobs stored by older versions.</summary>
    public Submission? Submission { get; init; }

    /// <summary>The real time after which a trial is stopped; null for no limit.</summary>
    public double? TrialSeconds { get; init; }

    /// <summary>How often the job was opened again to repeat trials.</summary>
    public int Retries { get; init; }

    /// <summary>The remaining time, estimated from the trials so far; null if unknown. Not stored.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? SecondsLeft { get; init; }

    /// <summary>When the job ended, in ISO 8601; null if it is open or damaged.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? EndTime { get; init; }

    internal bool IsOpen => State is "queued" or "running";

    public JobRow EndedAt(DateTimeOffset time) =>
        this with { EndTime = time.ToString("O", CultureInfo.InvariantCulture) };

    /// <summary>Whether the job has ended before a time or, if it has no end, may have been submitted before it.
    /// </summary>
    public bool IsOlderThan(DateTimeOffset time) => (EndTime ?? Submission?.Time) is not string last
        || DateTimeOffset.Parse(last, CultureInfo.InvariantCulture) < time;

    public bool HasEndedBefore(DateTimeOffset time) =>
        EndTime is not null && DateTimeOffset.Parse(EndTime, CultureInfo.InvariantCulture) < time;
}

/// <summary>An update of a job: its new row, and new results by trial number. A job's first change also has its
/// <see cref="JobOrder"/>. The store keeps the first change as JSON (format 4 kept all changes), so the property names
/// of this record and of its nested types are part of the store's format.</summary>
internal sealed record JobChange(JobRow Row, KeyValuePair<int, ResultsLine>[] Results, JobOrder? Job = null)
{
    private static readonly JsonSerializerOptions Reading =
        new(ResultsFile.Json) { Converters = { new LongStringConverter() } };

    public RunStart? Start { get; init; }

    /// <summary>The trials whose results are removed, so that they run again; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int[]? Repeats { get; init; }

    public static JobChange Read(ReadOnlyMemory<byte> json) =>
        JsonSerializer.Deserialize<JobChange>(json.Span, Reading)!;

    /// <summary>Deserializes a change without its <see cref="JobOrder"/>, which may be large.</summary>
    public static JobChange ReadWithoutOrder(ReadOnlyMemory<byte> json)
    {
        Head head = JsonSerializer.Deserialize<Head>(json.Span, ResultsFile.Json)!;
        return new JobChange(head.Row, head.Results) { Start = head.Start, Repeats = head.Repeats };
    }

    /// <summary>Deserializes stored results.</summary>
    public static KeyValuePair<int, ResultsLine>[] ResultsOf(IEnumerable<KeyValuePair<int, byte[]>> stored) =>
    [
        .. stored.Select(static result => KeyValuePair.Create(
            result.Key, JsonSerializer.Deserialize<ResultsLine>(result.Value, ResultsFile.Json)!)),
    ];

    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this, ResultsFile.Json);

    private sealed record Head(JobRow Row, KeyValuePair<int, ResultsLine>[] Results, RunStart? Start, int[]? Repeats);
}

/// <summary>Records that a new coordinator starts a run or a large job. It is stored before the start, to detect a job
/// that keeps killing its coordinator.</summary>
/// <param name="Life">The unique id (Akka's UID) of the coordinator's node.</param>
/// <param name="Events">How many events of the run were stored, or how many trials had ended.</param>
/// <param name="Lost">How many earlier coordinators started from the same point and were lost.</param>
internal sealed record RunStart(long Life, long Events, int Lost);
