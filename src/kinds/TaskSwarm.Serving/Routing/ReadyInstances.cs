namespace TaskSwarm.Serving.Routing;

/// <summary>The instances of one sort that a router believes to be ready, by number and by load.</summary>
/// <param name="turnOf">Orders instances with equal loads.</param>
internal sealed class ReadyInstances(Func<int, int> turnOf)
{
    private readonly List<int> _byNumber = [];
    private readonly SortedSet<(int Outstanding, int Turn, int Instance)> _byLoad = [];
    private readonly Dictionary<int, int> _outstanding = [];

    public int Count => _byNumber.Count;

    /// <summary>The instances in ascending order, from 0.</summary>
    public int this[int place] => _byNumber[place];

    /// <summary>The instance with the fewest requests; of several, the first in turn. There must be one.</summary>
    public int LeastLoaded => _byLoad.Min.Instance;

    /// <summary>The next instance by number; after the last one, the first. There must be one.</summary>
    public int After(int instance)
    {
        int place = _byNumber.BinarySearch(instance + 1);
        return _byNumber[(place < 0 ? ~place : place) % Count];
    }

    /// <summary>Adds an instance, or changes the number of requests that it has not served yet.</summary>
    public void Set(int instance, int outstanding)
    {
        if (_outstanding.TryGetValue(instance, out int before))
        {
            _byLoad.Remove((before, turnOf(instance), instance));
        }
        else
        {
            _byNumber.Insert(~_byNumber.BinarySearch(instance), instance);
        }

        _outstanding[instance] = outstanding;
        _byLoad.Add((outstanding, turnOf(instance), instance));
    }

    public void Remove(int instance)
    {
        if (_outstanding.Remove(instance, out int before))
        {
            _byLoad.Remove((before, turnOf(instance), instance));
            _byNumber.RemoveAt(_byNumber.BinarySearch(instance));
        }
    }
}
