using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;

namespace TaskSwarm.Routing;

/// <summary>The moves of the search: strings of neighbouring stops are removed, and their requests inserted again
/// (slack induction by string removals; Christiaens and Vanden Berghe, Transportation Science 54(2), 2020).</summary>
internal sealed class RuinAndRecreate(RoutingModel model, Draft draft, RandomStream random)
{
    private const double MeanRemoved = 10;
    private const double LongestString = 10;

    /// <summary>Of the requests that were absent before a step, it tries so many.</summary>
    private const int MaxRetried = 8;

    private readonly List<int> _string = [];
    private readonly List<long> _queue = [];

    /// <summary>Positions tried in a route. Estimates do not know the order of a kept plan, nor risks.</summary>
    private int Trials
    {
        get
        {
            if (model.Terms.Kept.Count > 0)
            {
                return 16;
            }

            return model.Terms.Risk is null ? 3 : 5;
        }
    }

    /// <summary>Removes a string from each of some routes around a request.</summary>
    public void Ruin(int request)
    {
        double longest = Math.Clamp((double)model.Requests.Length / Math.Max(1, draft.Bidders.Count), 3, LongestString);
        int strings = (int)random.NextUniform(1, 4 * MeanRemoved / (1 + longest));
        foreach (int node in model.Around((2 * request) + (model.IsOutside(2 * request) ? random.NextInt(2) : 1)))
        {
            int vehicle = draft.Holders[node >> 1];
            if (vehicle == Draft.Nobody || (draft.IsChanged(vehicle) && !IsLong(draft.Routes[vehicle])))
            {
                continue;
            }

            ReadOnlySpan<int> nodes = draft.Routes[vehicle].Nodes;
            int length = 1 + random.NextInt((int)Math.Min(nodes.Length, longest));
            int kept = length > 1 && random.NextInt(2) == 0 ? random.NextInt(nodes.Length - length + 1) : 0;
            int at = nodes.IndexOf(node);
            int head = random.NextInt(length);
            int first = Math.Max(0, at - length - kept + 1);
            first += random.NextInt(Math.Min(at, nodes.Length - length - kept) - first + 1);
            _string.Clear();
            _string.AddRange(nodes.Slice(first, head));
            _string.AddRange(nodes.Slice(first + head + kept, length - head));
            draft.Remove(vehicle, CollectionsMarshal.AsSpan(_string));
            if (--strings == 0)
            {
                return;
            }
        }
    }

    /// <summary>Inserts absent requests, in one of several orders.</summary>
    /// <param name="old">How many were absent before the step.</param>
    /// <param name="limit">If finite, all must fit for no more than this cost of the plan.</param>
    /// <param name="opens">Whether tours may be begun.</param>
    /// <returns>False if the limit was missed; the step must be undone then.</returns>
    public bool Recreate(int old, double limit, bool opens = true)
    {
        bool isBound = double.IsFinite(limit);
        bool byPriority = model.HasPriorities && !isBound;
        int skipped = isBound ? old : Math.Max(0, old - MaxRetried);
        int order = random.NextInt(14);
        Span<int> absent = CollectionsMarshal.AsSpan(draft.Absent);
        random.Shuffle(absent[..(isBound ? 0 : old)]);
        _queue.Clear();
        foreach (int request in absent[skipped..])
        {
            // Priority, key and number in one integer. Positive floats sort as their bits do.
            long rank = byPriority ? -Math.Clamp(model.Requests[request].Priority, -127, 127) : 0;
            _queue.Add((rank << 55) + ((long)BitConverter.SingleToInt32Bits(KeyOf(request, order)) << 24) + request);
        }

        _queue.Sort();
        draft.Absent.RemoveRange(skipped, _queue.Count);
        foreach (long entry in _queue)
        {
            int request = (int)(entry & 0xFFFFFF);
            if (!draft.TryInsert(request, limit, opens, Trials))
            {
                draft.Absent.Add(request);
                if (isBound)
                {
                    return false;
                }
            }
        }

        return true;
    }

    public bool MayEmpty(int vehicle) => vehicle != Draft.Nobody && model.Fleet[vehicle].Start.InDepot
        && !draft.Routes[vehicle].Nodes.ContainsAnyInRange(2 * model.Requests.Length, int.MaxValue);

    public int[] Empty(int vehicle)
    {
        int[] nodes = [.. draft.Routes[vehicle].Nodes];
        draft.Remove(vehicle, nodes);
        return nodes;
    }

    /// <summary>Swaps a vehicle's route with that of a vehicle of another kind. Insertions alone never begin a route
    /// for a large vehicle, nor pass one to a small vehicle.</summary>
    public void SwapVehicle(int vehicle, bool withIdle)
    {
        int[] takers = !MayEmpty(vehicle) ? [] : [.. draft.Bidders.Where(
            v => model.Fleet[v].Twin != model.Fleet[vehicle].Twin && (!withIdle || draft.Routes[v].IsIdle))];
        if (takers.Length > 0 && takers[random.NextInt(takers.Length)] is var other && MayEmpty(other))
        {
            int[] own = Empty(vehicle);
            int[] others = Empty(other);
            draft.HandOver(own, other, random.NextInt(2) == 0);
            draft.HandOver(others, vehicle, random.NextInt(2) == 0);
        }
    }

    /// <summary>Whether a route may lose several strings: it is long, reloads, or fetches loads from depots.</summary>
    private bool IsLong(SearchRoute route) =>
        route.Count > 4 * LongestString || route.Halts[0].Last < route.Count || !model.IsOutside(route.Nodes[0]);

    private float KeyOf(int request, int order)
    {
        Node node = model.Nodes[(2 * request) + 1];
        SearchVehicle any = model.Fleet[0];
        long way = any.Trips.Ways[(any.Depot.Place * any.Trips.Size) + node.Place];
        LoadVector load = node.Stop.Request.Load;
        return order switch
        {
            < 4 => 1f / (1 + load.A + load.B + load.C + load.D),
            < 6 => 1f / (1 + way),
            6 => way,
            7 or 8 => (float)((node.Due - node.Ready) * (1 + (0.1 * random.NextDouble()))),
            9 => (float)(node.Due * (1 + (0.1 * random.NextDouble()))),
            _ => (float)random.NextDouble(),
        };
    }
}
