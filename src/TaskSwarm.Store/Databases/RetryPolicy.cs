namespace TaskSwarm.Store.Databases;

/// <summary>Decides whether and when a failed write is repeated: exponential backoff within a time limit.</summary>
internal static class RetryPolicy
{
    private const double FirstPauseMillis = 50;
    private const double LongestPauseMillis = 2000;

    /// <summary>The pause before the next attempt; null to give up. The last attempt is made at the timeout.
    /// <paramref name="failures"/> counts consecutive failures from 1, and <paramref name="elapsed"/> is the time since
    /// the first of them.</summary>
    public static TimeSpan? PauseAfter(DatabaseErrorKind error, int failures, TimeSpan elapsed, TimeSpan timeout)
    {
        if (error is DatabaseErrorKind.Permanent or DatabaseErrorKind.Corrupt || elapsed >= timeout)
        {
            return null;
        }

        double backoff = Math.Min(Math.ScaleB(FirstPauseMillis, failures - 1), LongestPauseMillis);
        return TimeSpan.FromMilliseconds(Math.Min(backoff, (timeout - elapsed).TotalMilliseconds));
    }

    /// <summary>Runs a writer's short request, with retries.</summary>
    /// <exception cref="StoreException">The request was given up.</exception>
    public static Task<T> RetryAsync<T>(
        this Database database, string during, Func<Session, Task<T>> request, CancellationToken stop) =>
        database.AttemptAsync(during, _ => database.RequestAsync(during, request, stop), stop);

    /// <summary>Runs a write with retries, and reports failures and the recovery to the user.
    /// <paramref name="attempt"/> is told whether it is a retry.</summary>
    /// <exception cref="StoreException">The write was given up.</exception>
    public static async Task<T> AttemptAsync<T>(
        this Database database, string during, Func<bool, Task<T>> attempt, CancellationToken stop)
    {
        TimeProvider clock = database.Options.Clock;
        TimeSpan timeout = database.Options.RetryTimeout;
        long since = 0;
        string? reported = null;
        for (int failures = 0; ; failures++)
        {
            int retrying = Math.Min(failures, 1);
            database.CountRetrying(retrying);
            try
            {
                T answer = await attempt(failures > 0);
                if (failures > 0)
                {
                    database.Report($"has recovered after {clock.GetElapsedTime(since).TotalSeconds:0.0} s ({during})");
                }

                return answer;
            }
            catch (Exception e) when (DatabaseError.IsFailure(e))
            {
                database.ForgetFailedHosts();
                if (failures == 0)
                {
                    since = clock.GetTimestamp();
                }

                (DatabaseErrorKind kind, string words) = database.Explain(e);
                TimeSpan pause = PauseAfter(kind, failures + 1, clock.GetElapsedTime(since), timeout)
                    ?? throw database.Translate(e, during);
                if (words != reported)
                {
                    reported = words;
                    database.Report($"failed ({during}): {words}. Retrying for up to {timeout.TotalSeconds:0.#} s");
                }

                await Task.Delay(pause, clock, stop);
            }
            finally
            {
                database.CountRetrying(-retrying);
            }
        }
    }
}
