using System.Text;
using System.Text.Json;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Store.Jobs;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>A job's stored state, without its input and results. It is stored as JSON, so the property names of this
/// record and of its nested types are part of the store's format.</summary>
/// <param name="Row">The job as it is listed.</param>
/// <param name="Start">The job's last start by a node; null if the job has ended or has no recorded start.</param>
/// <param name="Notes">Messages about node failures during the job; stored when the job ends.</param>
internal sealed record JobSummary(JobRow Row, RunStart? Start, IReadOnlyList<string> Notes)
{
    public static JobSummary Of(JobRecord record) => record.Summary is null
        ? new(new JobRow(record.Id, "?", "?", "failed", Detail: "The job is damaged in the store."), null, [])
        : JsonSerializer.Deserialize<JobSummary>(record.Summary, ResultsFile.Json)!;

    /// <summary>Creates the store update for this summary and the results of a change.</summary>
    /// <param name="change">The change.</param>
    /// <param name="input">For a new job, its first change as JSON, which includes the <see cref="JobOrder"/>; else
    /// empty.</param>
    public JobUpdate UpdateOf(JobChange change, ReadOnlyMemory<byte> input) => new(
        Row.Job, Row.IsOpen, JsonSerializer.SerializeToUtf8Bytes(this, ResultsFile.Json),
        [.. change.Results.Select(static r => KeyValuePair.Create(r.Key, Encoding.UTF8.GetBytes(r.Value.ToJson())))])
    {
        Input = input,
        Removed = change.Repeats ?? [],
    };
}
