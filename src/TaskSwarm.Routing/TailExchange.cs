using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Schedules;

namespace TaskSwarm.Routing;

/// <summary>Two vehicles exchange the rest of their days (2-opt*; Potvin and Rousseau, J. Operational Research Society
/// 46, 1995). Strings are too short to move an afternoon or a whole tour.</summary>
internal sealed class TailExchange(RoutingModel model, Solution solution, RandomStream random)
{
    /// <summary>The exchanges that are built at most. Their estimates know only times, so some fail by the load.
    /// </summary>
    private const int Trials = 3;

    /// <summary>One in so many partners is any route. The others were ruined too, so they are near and have room.
    /// </summary>
    private const int AnyPartnerOneIn = 4;

    /// <summary>Estimates are blurred by this share of the limit, so that the cheapest is not always tried.</summary>
    private const double Blur = 0.3;

    /// <summary>The ruined route is cut where it was ruined, or up to so many cuts before or after.</summary>
    private const int CutsAroundGap = 2;

    private readonly List<int> _ownCuts = [];
    private readonly List<int> _otherCuts = [];
    private readonly PriorityQueue<(int Own, int Other), double> _exchanges = new();

    /// <summary>Crosses a ruined route with another, where that adds less than a cost.</summary>
    public void Try(double limit)
    {
        if (solution.Replaced.Count == 0)
        {
            return;
        }

        SearchRoute one = solution.Routes[solution.Replaced[0].Vehicle.Index];
        SearchRoute other = solution.Routes[DrawPartner()];
        if (one == other || !one.Vehicle.Start.InDepot || !other.Vehicle.Start.InDepot)
        {
            return;
        }

        FindExchanges(one, other, limit, gap: one.Nodes.CommonPrefixLength(solution.Replaced[0].Nodes));
        for (int trial = 0; trial < Trials && _exchanges.TryDequeue(out (int Own, int Other) cut, out _); trial++)
        {
            if (solution.TryExchangeTails(one, cut.Own, other, cut.Other))
            {
                return;
            }
        }
    }

    /// <summary>What it adds to go on with another route's tail; infinite if that would be late.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static double CostOfJoining(SearchRoute head, int i, SearchRoute tail, int j)
    {
        ref Halt from = ref head.Halts[i];
        ref Halt to = ref tail.Halts[j + 1];
        Trip trip = head.Vehicle.TripBetween(from.Place, to.Place);
        return from.Head.Leave + trip.Duration <= to.Latest
            ? head.Vehicle.CostOf(trip) - head.Halts[i + 1].Cost
            : double.PositiveInfinity;
    }

    private int DrawPartner()
    {
        if (solution.Replaced.Count > 1 && random.NextInt(AnyPartnerOneIn) > 0)
        {
            return solution.Replaced[^1].Vehicle.Index;
        }

        return solution.DistinctVehicles[random.NextInt(solution.DistinctVehicles.Count)];
    }

    private void FindExchanges(SearchRoute one, SearchRoute other, double limit, int gap)
    {
        FindCuts(one, other.Vehicle.Spec, _ownCuts);
        FindCuts(other, one.Vehicle.Spec, _otherCuts);
        ReadOnlySpan<int> ownCuts = OwnCutsAround(gap);
        solution.Work += SearchWork.OfGlances((ownCuts.Length + 2) * _otherCuts.Count);
        _exchanges.Clear();
        foreach (int i in ownCuts)
        {
            foreach (int j in _otherCuts)
            {
                // Exchanging everything, or nothing, changes no tour.
                if (i + j == 0 || i + j == one.Count + other.Count)
                {
                    continue;
                }

                // Most pairs are too far apart in time for one of the two vehicles.
                if (one.Halts[i].Head.Leave > other.Halts[j + 1].Latest
                    || other.Halts[j].Head.Leave > one.Halts[i + 1].Latest)
                {
                    continue;
                }

                double cost = CostOfJoining(one, i, other, j) + CostOfJoining(other, j, one, i);
                if (cost < limit)
                {
                    _exchanges.Enqueue((i, j), cost + (Blur * limit * random.NextDouble()));
                }
            }
        }
    }

    private ReadOnlySpan<int> OwnCutsAround(int gap)
    {
        // The cuts descend.
        int nearest = 0;
        while (nearest < _ownCuts.Count && _ownCuts[nearest] > gap)
        {
            nearest++;
        }

        int end = Math.Min(_ownCuts.Count, nearest + CutsAroundGap + 1);
        return CollectionsMarshal.AsSpan(_ownCuts)[Math.Max(0, nearest - CutsAroundGap)..end];
    }

    /// <summary>The halts after which another vehicle may do the rest: no pickup is parted from its delivery.</summary>
    private void FindCuts(SearchRoute route, VehicleSpec taker, List<int> cuts)
    {
        cuts.Clear();
        cuts.Add(route.Count);
        int aboard = 0;
        for (int k = route.Count - 1; k >= 0; k--)
        {
            int node = route.Nodes[k];
            Stop stop = route.Halts[k + 1].Node.Stop;
            if (node != RoutingModel.Reload && !(model.IsMovable(node) && taker.IsSkilledFor(stop.Request)))
            {
                return;
            }

            aboard += stop.Kind switch
            {
                StopKind.Delivery => 1,
                StopKind.Pickup => -1,
                _ => 0,
            };
            if (aboard == 0)
            {
                cuts.Add(k);
            }
        }
    }
}
