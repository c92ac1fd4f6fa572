namespace TaskSwarm.Cluster.Members;

/// <summary>The nodes that can carry regions now: the cluster's members that run this version.</summary>
internal sealed class AvailableNodes
{
    private readonly Lock _lock = new();
    private readonly SortedDictionary<string, IReadOnlySet<string>> _nodes = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _departing = new(StringComparer.Ordinal);

    /// <summary>Raised after each change, on any thread.</summary>
    public event Action? Changed;

    /// <summary>The addresses of the nodes with a role, or with null of all, in order.</summary>
    public IReadOnlyList<string> With(string? role)
    {
        lock (_lock)
        {
            return
            [
                .. _nodes.Where(n => !_departing.Contains(n.Key) && (role is null || n.Value.Contains(role)))
                    .Select(static n => n.Key),
            ];
        }
    }

    /// <summary>Whether a node is a member, even if it is leaving.</summary>
    public bool IsMember(string node)
    {
        lock (_lock)
        {
            return _nodes.ContainsKey(node);
        }
    }

    public void Add(string node, IReadOnlySet<string> roles) => Change(() => _nodes.TryAdd(node, roles));

    public void Remove(string node) => Change(() => _nodes.Remove(node) | _departing.Remove(node));

    public void Depart(string node) => Change(() => _departing.Add(node));

    private void Change(Func<bool> change)
    {
        lock (_lock)
        {
            if (!change())
            {
                return;
            }
        }

        Changed?.Invoke();
    }
}
