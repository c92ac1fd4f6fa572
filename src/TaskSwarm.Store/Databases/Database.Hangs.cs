namespace TaskSwarm.Store.Databases;

/// <content>Tells the user when the database neither answers nor fails: once, however many requests wait.</content>
internal abstract partial class Database
{
    private static readonly TimeSpan Silence = TimeSpan.FromSeconds(5);

    private int _overdue;
    private bool _isReported;

    public void Report(FormattableString trouble) =>
        Options.OnTrouble?.Invoke($"The store {Address} {FormattableString.Invariant(trouble)}.");

    /// <summary>Runs a request that takes far less than <see cref="Silence"/> if all is well.</summary>
    /// <param name="during">What the request is part of, such as "while runs were listed".</param>
    /// <param name="request">The request; it may block its thread, as SQLite does.</param>
    public async Task<T> WatchAsync<T>(string during, Func<Task<T>> request)
    {
        (long since, int late) = (Options.Clock.GetTimestamp(), 0);
        using var silence = new CancellationTokenSource(Silence, Options.Clock);
        T answer;
        try
        {
            // Its disposal waits for a running callback.
            using CancellationTokenRegistration alarm = silence.Token.Register(() =>
            {
                late = 1;
                Interlocked.Increment(ref _overdue);
                if (!Interlocked.Exchange(ref _isReported, true))
                {
                    Report($"has not answered for {Silence.TotalSeconds} s ({during})");
                }
            });
            answer = await request();
        }
        finally
        {
            Interlocked.Add(ref _overdue, -late);
        }

        // After a request that failed, its caller reports how it went on.
        if (Volatile.Read(ref _overdue) == 0 && Interlocked.Exchange(ref _isReported, false) && late > 0)
        {
            Report($"answers again after {Options.Clock.GetElapsedTime(since).TotalSeconds:0.0} s");
        }

        return answer;
    }
}
