using System.Collections.Concurrent;

namespace TaskSwarm.Store.Tests;

/// <summary>Collects what a store reports. It is also the store's clock, by which a slow machine is no hang.</summary>
internal sealed class Trouble : TimeProvider
{
    private static readonly TimeSpan Silence = TimeSpan.FromSeconds(5);

    private readonly TaskCompletionSource _first = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _skipped;

    public ConcurrentQueue<string> Words { get; } = new();

    /// <summary>Completes at the first report.</summary>
    public Task First => _first.Task;

    /// <summary>Whether requests that begin now count as hanging at once. Otherwise none ever does.</summary>
    public bool SeesHangs { get; set; }

    /// <summary>After a report with these words an hour passes, so that the writer's next failure is its last.
    /// </summary>
    public string? GivesUpAfter { get; init; }

    public StoreOptions Options() => new()
    {
        Clock = this,
        RetryTimeout = TimeSpan.FromMinutes(30),
        SqliteLockWait = TimeSpan.FromMilliseconds(50),
        OnTrouble = words =>
        {
            if (GivesUpAfter is not null && words.Contains(GivesUpAfter, StringComparison.Ordinal))
            {
                Interlocked.Add(ref _skipped, 3600 * TimestampFrequency);
            }

            Words.Enqueue(words);
            _first.TrySetResult();
        },
    };

    public override long GetTimestamp() => base.GetTimestamp() + Interlocked.Read(ref _skipped);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        TimeSpan untilHang = SeesHangs ? TimeSpan.Zero : Timeout.InfiniteTimeSpan;
        return base.CreateTimer(callback, state, dueTime == Silence ? untilHang : dueTime, period);
    }
}
