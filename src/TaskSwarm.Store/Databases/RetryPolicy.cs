namespace TaskSwarm.Store.Databases;

/// <summary>Decides whether and when a failed write is repeated: exponential backoff within a time limit.</summary>
internal static class RetryPolicy
{
    private const double FirstPauseMillis = 50;
    private const double LongestPauseMillis = 2000;

    /// <summary>The pause before the next attempt; null to give up. The last attempt is made at the limit.</summary>
    /// <param name="error">The kind of the latest failure.</param>
    /// <param name="failures">Number of consecutive failures, from 1.</param>
    /// <param name="elapsed">Time since the first of them.</param>
    /// <param name="timeout">The time limit.</param>
    public static TimeSpan? PauseAfter(DatabaseErrorKind error, int failures, TimeSpan elapsed, TimeSpan timeout)
    {
        if (error is DatabaseErrorKind.Permanent or DatabaseErrorKind.Corrupt || elapsed >= timeout)
        {
            return null;
        }

        double backoff = Math.Min(Math.ScaleB(FirstPauseMillis, failures - 1), LongestPauseMillis);
        return TimeSpan.FromMilliseconds(Math.Min(backoff, (timeout - elapsed).TotalMilliseconds));
    }
}

/// <summary>Applies the <see cref="RetryPolicy"/> to the attempts at one write, and keeps the user informed.</summary>
/// <param name="database">The database.</param>
/// <param name="during">What the write is part of, such as "while a run was created".</param>
internal sealed class Retries(Database database, string during)
{
    private int _failures;
    private long _since;
    private string? _reported;

    public bool HasFailed => _failures > 0;

    private StoreOptions Options => database.Options;

    private TimeSpan Elapsed => Options.Clock.GetElapsedTime(_since);

    /// <summary>Waits until the next attempt is due.</summary>
    /// <exception cref="StoreException">There is no next attempt.</exception>
    public Task PauseAsync(Exception failure, CancellationToken cancellation)
    {
        if (++_failures == 1)
        {
            _since = Options.Clock.GetTimestamp();
        }

        DatabaseError error = database.Explain(failure);
        TimeSpan pause = RetryPolicy.PauseAfter(error.Kind, _failures, Elapsed, Options.RetryTimeout)
            ?? throw database.Translate(failure, during);
        if (error.Words != _reported)
        {
            _reported = error.Words;
            Options.OnTrouble?.Invoke(string.Create(CultureInfo.InvariantCulture,
                $"The store {database.Address} failed ({during}): {error.Words}. "
                + $"Retrying for up to {Options.RetryTimeout.TotalSeconds:0.#} s."));
        }

        return Task.Delay(pause, Options.Clock, cancellation);
    }

    public void Succeed()
    {
        if (HasFailed)
        {
            Options.OnTrouble?.Invoke(string.Create(CultureInfo.InvariantCulture,
                $"The store {database.Address} has recovered after {Elapsed.TotalSeconds:0.0} s ({during})."));
        }
    }
}
