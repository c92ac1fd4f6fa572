using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.ModelCollaboration.Serving;

/// <summary>
/// Divides a large ensemble among its front ends. The panel of a front end has consecutive members of each group, in
/// proportion to its rate of requests. It watches only these, and calls a few of each group in turn.
/// </summary>
/// <param name="groups">The size of each group, in the order of the members; the panels together have them all.</param>
/// <param name="rates">Requests a second at each front end; above 0.</param>
/// <param name="called">Members that are first called for a prediction; rounded up to as many of each group.</param>
[Immutable]
internal sealed class MemberPanels(IReadOnlyList<int> groups, IReadOnlyList<double> rates, int called)
{
    /// <summary>Panels that a member belongs to at least, so that a front end can use what its neighbour leaves.
    /// </summary>
    private const int Overlap = 2;

    private readonly (int First, int Count)[] _groups =
        [.. groups.Select((count, group) => (groups.Take(group).Sum(), count))];
    private readonly double[] _shares = SharesOf(rates, rates.Sum());
    private readonly int _calledOfGroup = (called + groups.Count - 1) / groups.Count;

    /// <summary>The sizes of all panels together.</summary>
    public long Seats =>
        _groups.Sum(group => Enumerable.Range(0, _shares.Length - 1).Sum(front => (long)SizeOf(front, group.Count)));

    public IEnumerable<AgentId> Of(int front) =>
        _groups.SelectMany(group => InOrder(front, group, turn: 0).Take(SizeOf(front, group.Count)));

    /// <summary>The members to call; those outside the panel only if it has too few that may be called.</summary>
    /// <param name="front">The front end.</param>
    /// <param name="turn">The number of its request, from 0.</param>
    /// <param name="before">How many were called for the same prediction before; twice as many follow.</param>
    /// <param name="mayCall">Whether a member may be called.</param>
    public IEnumerable<AgentId> ToCall(int front, long turn, int before, Func<AgentId, bool> mayCall)
    {
        int ofGroup = Math.Max(_calledOfGroup, ((2 * before) + _groups.Length - 1) / _groups.Length);
        return _groups.SelectMany(group => InOrder(front, group, turn).Where(mayCall).Take(ofGroup));
    }

    private static double[] SharesOf(IEnumerable<double> rates, double sum)
    {
        List<double> shares = [0];
        foreach (double rate in rates)
        {
            shares.Add(shares[^1] + (rate / sum));
        }

        return [.. shares];
    }

    private int SizeOf(int front, int members) => Math.Min(members, Math.Max(
        _calledOfGroup, (int)Math.Ceiling(Overlap * (_shares[front + 1] - _shares[front]) * members)));

    /// <summary>All members of a group: first the panel's, from those whose turn it is.</summary>
    private IEnumerable<AgentId> InOrder(int front, (int First, int Count) group, long turn)
    {
        int size = SizeOf(front, group.Count);
        int begin = (int)Math.Round(_shares[front] * group.Count);
        for (int i = 0; i < group.Count; i++)
        {
            int place = i < size ? (int)(((turn * _calledOfGroup) + i) % size) : i;
            yield return new AgentId(group.First + ((begin + place) % group.Count));
        }
    }
}
