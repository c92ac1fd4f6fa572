namespace TaskSwarm.Serving.Sessions;

/// <summary>Who has the tools of limited capacity, and who waits for them, first come first served. A tool is an entry
/// in the steps of a stream.</summary>
internal sealed class ToolQueues
{
    private readonly SortedDictionary<(int Stream, int Entry), int> _users = [];
    private readonly SortedDictionary<(int Stream, int Entry), Queue<(int Session, int Step)>> _waiting = [];

    /// <summary>Takes a place at a tool, or else joins its queue.</summary>
    public bool TryTake((int Stream, int Entry) tool, int capacity, (int Session, int Step) user)
    {
        int users = _users.GetValueOrDefault(tool);
        if (users < capacity)
        {
            _users[tool] = users + 1;
            return true;
        }

        _waiting.TryAdd(tool, []);
        _waiting[tool].Enqueue(user);
        return false;
    }

    /// <summary>Gives up a place. Returns who has it now: the first in the queue whose session is still open.
    /// </summary>
    public (int Session, int Step)? Release((int Stream, int Entry) tool, Predicate<int> isOpen)
    {
        while (_waiting.GetValueOrDefault(tool) is { Count: > 0 } queue)
        {
            (int Session, int Step) next = queue.Dequeue();
            if (isOpen(next.Session))
            {
                return next;
            }
        }

        _users[tool]--;
        return null;
    }
}
