namespace TaskSwarm.Store.Jobs;

/// <summary>Where a queue keeps its jobs, as opaque bytes. One queue writes, and makes one change at a time.</summary>
/// <remarks>Every method may throw a <see cref="StoreException"/>. After a failed change, the queue must call
/// <see cref="TakeOverAsync"/> again.</remarks>
internal interface IJobStore
{
    /// <summary>Makes this instance the writer, until another instance changes a job.</summary>
    /// <returns>The open jobs, oldest first.</returns>
    Task<List<JobRecord>> TakeOverAsync();

    /// <summary>Adds or changes a job, in one commit.</summary>
    Task SaveAsync(JobUpdate update);

    /// <summary>Deletes a job with its results and input, if it is there.</summary>
    Task DeleteAsync(string job);

    /// <summary>All jobs, oldest first.</summary>
    Task<List<JobRecord>> ListAsync();

    /// <returns>Null if there is no such job.</returns>
    Task<JobRecord?> FindAsync(string job);

    Task<ReadOnlyMemory<byte>> InputAsync(string job);

    /// <summary>A page of a job's results, each with its trial number, in the order in which they were added.</summary>
    Task<List<KeyValuePair<int, byte[]>>> ResultsAsync(string job, int skip, int most);
}

/// <summary>A stored job without its input and results.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Summary">The queue's last serialized summary of the job; null if that is damaged.</param>
/// <param name="InputBytes">The size of its input.</param>
internal sealed record JobRecord(string Id, byte[]? Summary, int InputBytes);

/// <summary>A job's new summary, and its new results by trial number.</summary>
internal sealed record JobUpdate(string Id, bool IsOpen, byte[] Summary, KeyValuePair<int, byte[]>[] Results)
{
    /// <summary>The input of a new job; empty for a known one.</summary>
    public ReadOnlyMemory<byte> Input { get; init; }

    /// <summary>The trials whose results are removed before the new results are added.</summary>
    public int[] Removed { get; init; } = [];
}
