using System.Numerics;

namespace TaskSwarm.Kernel.Routing.Schedules;

/// <summary>The classes of goods that a vehicle carries on each leg of a route, to keep those apart that must not
/// travel together. Call <see cref="Begin"/>, <see cref="Add"/> for each stop, and <see cref="Finish"/>.</summary>
internal sealed class GoodsAboard
{
    private const int MaxClasses = 64;

    private readonly List<Node> _stops = [];

    /// <summary>By halt, the goods with which the vehicle leaves it; 0 is the route's start.</summary>
    private readonly List<ulong> _leaving = [];

    /// <summary>By class, how many loads are on their way to a delivery.</summary>
    private readonly int[] _loads = new int[MaxClasses];

    public void Begin(in RouteStart start)
    {
        _stops.Clear();
        _leaving.Clear();
        _leaving.Add(start.CollectedGoods);
    }

    public void Add(Node stop)
    {
        _stops.Add(stop);
        _leaving.Add(stop.EndsTour ? 0 : _leaving[^1] | (stop.HasGoods ? stop.Stop.CollectedGoods : 0));
    }

    /// <summary>Adds the loads that are delivered. It goes backwards, since those without a pickup in the route are
    /// aboard from the start of their tour.</summary>
    /// <returns>Whether all goods are kept apart.</returns>
    public bool Finish()
    {
        bool areApart = true;
        ulong carried = 0;
        Array.Clear(_loads);
        for (int k = _stops.Count - 1; k >= 0; k--)
        {
            Node node = _stops[k];
            _leaving[k + 1] |= carried;
            if (node.EndsTour)
            {
                carried = 0;
                Array.Clear(_loads);
            }
            else if (node.HasGoods)
            {
                TransportRequest request = node.Stop.Request;
                ref int loads = ref _loads[BitOperations.TrailingZeroCount(request.Goods)];
                loads += node.Stop.Kind switch
                {
                    StopKind.Pickup => -1,
                    StopKind.Collection => 0,
                    _ => 1,
                };
                carried = loads > 0 ? carried | request.Goods : carried & ~request.Goods;
                areApart &= (request.ApartFrom & (carried | _leaving[k])) == 0;
            }
        }

        _leaving[0] |= carried;
        return areApart;
    }

    /// <summary>Whether a request's goods may be aboard on the legs after the halts from one to another.</summary>
    public bool Admits(TransportRequest request, int first, int last)
    {
        for (int halt = first; halt <= last; halt++)
        {
            if ((_leaving[halt] & request.ApartFrom) != 0)
            {
                return false;
            }
        }

        return true;
    }
}
