namespace TaskSwarm.Cluster.Members;

/// <summary>Decides whether a store for which this node waits is lost only to this node.</summary>
/// <remarks>A probe counts only if it began after another node had reached the store. Otherwise a database that comes
/// back for all would depose a node whose last attempt was still timing out.</remarks>
internal sealed class StoreOutage(string store, Func<string, Task<bool>> probe)
{
    public static readonly TimeSpan TickTime = TimeSpan.FromSeconds(1);

    /// <summary>For how many ticks the answer of another node counts.</summary>
    private const int AnswerTicks = 3;

    /// <summary>For how many ticks in a row others must reach the store while this node does not.</summary>
    private const int LocalTicks = 5;

    private Task<bool>? _probe;
    private int _answerTicksLeft;
    private int _localTicks;

    public string Store => store;

    /// <summary>Whether another node should take over.</summary>
    public bool IsLocal { get; private set; }

    public void NoteReachedByPeer() => _answerTicksLeft = AnswerTicks;

    public void Tick()
    {
        if (_answerTicksLeft == 0 || _probe is { IsCompletedSuccessfully: true, Result: true })
        {
            _probe = null;
            _localTicks = 0;
            return;
        }

        _answerTicksLeft--;
        _localTicks++;
        if (_probe is { IsCompleted: false })
        {
            return;
        }

        IsLocal = _localTicks >= LocalTicks;
        _probe = IsLocal ? null : probe(store);
    }
}
