namespace TaskSwarm.Store.Databases;

/// <summary>Tells the user when a database neither answers nor fails: once, however many requests wait for it.
/// Thread-safe.</summary>
internal sealed class HangWatch(StoreAddress address, StoreOptions options)
{
    private static readonly TimeSpan Silence = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();
    private int _overdue;
    private bool _isReported;

    /// <summary>Runs a request that takes far less than <see cref="Silence"/> if all is well.</summary>
    /// <param name="during">What the request is part of, such as "while runs were listed".</param>
    /// <param name="request">The request; it may block its thread, as SQLite does.</param>
    public async Task<T> RunAsync<T>(string during, Func<Task<T>> request)
    {
        var wait = new Wait(during, options.Clock.GetTimestamp());
        using ITimer timer = options.Clock.CreateTimer(_ => Overdue(wait), null, Silence, Timeout.InfiniteTimeSpan);
        bool isAnswered = false;
        try
        {
            T answer = await request();
            isAnswered = true;
            return answer;
        }
        finally
        {
            End(wait, isAnswered);
        }
    }

    private void Overdue(Wait wait)
    {
        lock (_lock)
        {
            if (wait.HasEnded)
            {
                return;
            }

            wait.IsOverdue = true;
            _overdue++;
            if (!_isReported)
            {
                _isReported = true;
                options.OnTrouble?.Invoke(string.Create(CultureInfo.InvariantCulture,
                    $"The store {address} has not answered for {Silence.TotalSeconds:0.#} s ({wait.During})."));
            }
        }
    }

    private void End(Wait wait, bool isAnswered)
    {
        lock (_lock)
        {
            wait.HasEnded = true;
            _overdue -= wait.IsOverdue ? 1 : 0;
            if (!isAnswered || _overdue > 0)
            {
                return;
            }

            // After a request that failed, its caller reports how it went on.
            _isReported = false;
            if (wait.IsOverdue)
            {
                double seconds = options.Clock.GetElapsedTime(wait.Since).TotalSeconds;
                options.OnTrouble?.Invoke(string.Create(
                    CultureInfo.InvariantCulture, $"The store {address} answers again after {seconds:0.0} s."));
            }
        }
    }

    private sealed record Wait(string During, long Since)
    {
        public bool IsOverdue { get; set; }

        public bool HasEnded { get; set; }
    }
}
