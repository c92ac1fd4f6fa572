using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Requests;

namespace TaskSwarm.Serving.Routing;

/// <summary>
/// Chooses the few instances of a large fleet that are called for a request: those whose bids should be lowest by their
/// reports, and the one that may have its prompt in the cache.
/// </summary>
/// <remarks>Costs are estimated for a random sample of each sort. That takes the same time in any fleet, and requests
/// that arrive together do not all go where the last report was best (Mitzenmacher, How useful is old information?,
/// IEEE TPDS 11(1), 2000).</remarks>
internal sealed class Shortlist(ServingPlan plan, FleetView fleet)
{
    /// <summary>Instances of each sort that are drawn for each one that is called.</summary>
    private const int Draws = 2;

    // Who last computed each segment of a prompt. A generation ends when it has filled all caches of the fleet.
    private SortedDictionary<long, int> _holders = [];
    private SortedDictionary<long, int> _formerHolders = [];
    private long _tokens;

    /// <summary>The instances to call, in ascending order; none if no instance is known to be able and ready.
    /// <paramref name="count"/> of them are chosen by their load, for the expected tokens of
    /// <paramref name="output"/>.</summary>
    public SortedSet<int> For(AgentContext context, Request request, double output, int count)
    {
        RandomStream random = context.Stream(StreamPurposes.Allocation);
        var costs = new List<(double Cost, int Instance)>();
        foreach (ReadyInstances sort in fleet.SortsFor(request, output))
        {
            bool takesAll = sort.Count <= (long)count * Draws;
            for (int i = 0; i < (takesAll ? sort.Count : count * Draws); i++)
            {
                int instance;
                if (takesAll)
                {
                    instance = sort[i];
                }
                else if (i == 0)
                {
                    instance = sort.LeastLoaded;
                }
                else
                {
                    instance = sort[random.NextInt(sort.Count)];
                }

                costs.Add((fleet.CostOf(context.Now, instance, request, output), instance));
            }
        }

        // Equal ones stay as they were drawn, or those with high numbers would hardly be called.
        costs = [.. costs.OrderBy(static candidate => candidate.Cost)];
        SortedSet<int> chosen = [.. costs.Select(static candidate => candidate.Instance).Distinct().Take(count)];

        if (chosen.Count > 0)
        {
            fleet.NoteCall(context.Now, costs[0].Instance, request);
        }

        if (chosen.Count > 0 && HolderOf(request) is int holder)
        {
            chosen.Add(holder);
        }

        return chosen;
    }

    /// <summary>Takes note of an award: the instance will have the prompt in its cache.</summary>
    public void NoteAward(int instance, Request request)
    {
        foreach (PrefixSegment segment in request.Prefix)
        {
            _tokens += _holders.ContainsKey(segment.Id) ? 0 : segment.Tokens;
            _holders[segment.Id] = instance;
        }

        if (_tokens > plan.CacheTokens)
        {
            _formerHolders = _holders;
            _holders = [];
            _tokens = 0;
        }
    }

    /// <summary>The instance that last computed the longest known prefix of a prompt.</summary>
    private int? HolderOf(Request request)
    {
        for (int i = request.Prefix.Length - 1; i >= 0; i--)
        {
            long id = request.Prefix[i].Id;
            if (_holders.TryGetValue(id, out int holder) || _formerHolders.TryGetValue(id, out holder))
            {
                return holder;
            }
        }

        return null;
    }
}
