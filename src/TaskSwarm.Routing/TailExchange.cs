using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using Halt = TaskSwarm.Routing.SearchRoute.Halt;

namespace TaskSwarm.Routing;

/// <summary>Two vehicles exchange the rest of their days (2-opt*; Potvin and Rousseau, J. Operational Research Society
/// 46, 1995). Strings are too short to move an afternoon or a whole tour.</summary>
internal sealed class TailExchange(RoutingModel model, Draft draft, RandomStream random)
{
    private const int Trials = 3;

    private readonly List<int> _ownCuts = [];
    private readonly List<int> _otherCuts = [];
    private readonly PriorityQueue<(int, int), double> _crossings = new();

    /// <summary>Crosses a ruined route with another, where that adds less than a cost.</summary>
    public void Try(double limit)
    {
        if (draft.Changed.Count == 0)
        {
            return;
        }

        SearchRoute one = draft.Routes[draft.Changed[0].Vehicle.Index];
        SearchRoute other = draft.Routes[draft.Changed.Count > 1 && random.NextInt(4) > 0
            ? draft.Changed[^1].Vehicle.Index : draft.Bidders[random.NextInt(draft.Bidders.Count)]];
        if (one == other || !one.Vehicle.Start.InDepot || !other.Vehicle.Start.InDepot)
        {
            return;
        }

        FindCuts(one, other.Vehicle.Spec, _ownCuts);
        FindCuts(other, one.Vehicle.Spec, _otherCuts);
        draft.Work += _ownCuts.Count * _otherCuts.Count / 8;
        _crossings.Clear();
        foreach (int i in _ownCuts)
        {
            foreach (int j in _otherCuts)
            {
                if (i + j > 0 && i + j < one.Count + other.Count
                    && Link(one, i, other, j) + Link(other, j, one, i) is var cost && cost < limit)
                {
                    _crossings.Enqueue((i, j), cost + (0.3 * limit * random.NextDouble()));
                }
            }
        }

        for (int left = Trials; left > 0 && _crossings.TryDequeue(out (int I, int J) at, out _);)
        {
            left = draft.TryCross(one, at.I, other, at.J) ? 0 : left - 1;
        }
    }

    /// <summary>What it adds to go on with another route; infinite if that would be late.</summary>
    private static double Link(SearchRoute head, int i, SearchRoute tail, int j)
    {
        ref Halt from = ref head.Halts[i];
        ref Halt to = ref tail.Halts[j + 1];
        int arc = (from.Place * head.Vehicle.Trips.Size) + to.Place;
        return from.Leave <= to.Latest && from.Leave + head.Vehicle.Micros(arc) <= to.Latest
            ? head.Vehicle.Cost(arc) - head.Halts[i + 1].Cost
            : double.PositiveInfinity;
    }

    /// <summary>The halts after which another vehicle may do the rest: no pickup is parted from its delivery.</summary>
    private void FindCuts(SearchRoute route, VehicleSpec taker, List<int> cuts)
    {
        cuts.Clear();
        cuts.Add(route.Count);
        for (int k = route.Count - 1, aboard = 0; k >= 0; k--)
        {
            int node = route.Nodes[k];
            Stop stop = route.NodeAt(k + 1).Stop;
            if (node != RoutingModel.Reload && !(model.IsMovable(node) && taker.IsSkilledFor(stop.Request)))
            {
                return;
            }

            aboard += stop.Kind switch { StopKind.Delivery => 1, StopKind.Pickup => -1, _ => 0 };
            if (aboard == 0)
            {
                cuts.Add(k);
            }
        }
    }
}
