using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Audits;

/// <summary>Checks that goods which <c>apart</c> lists together were never aboard one vehicle at once. It goes by the
/// scenario's names, and judges each load at its last stop.</summary>
internal sealed class GoodsAudit(FleetPlan plan, LogisticsSections sections) : RunAudit
{
    private const string Apart = "apart";

    [Transient]
    private readonly LogisticsSections _sections = sections;

    /// <summary>By vehicle, the loads of its tour so far, each with the stops between which it was aboard. Stops are
    /// numbered through the run, and 0 is the tour's departure.</summary>
    private readonly SortedDictionary<int, List<Load>> _tours = [];

    /// <summary>By request, the vehicle that has picked it up, and at which stop.</summary>
    private readonly SortedDictionary<int, (int Van, int Stop)> _fetched = [];
    private int _stops;

    public override IReadOnlyList<string> Rules => [Apart];

    public override void OnEvent(in EventRecord record)
    {
        int van = FleetAgentIds.IndexOf(record.Agent);
        if (record.Event is TourBegan)
        {
            _tours[van] = [];
        }

        if (record.Event is LoadStranded stranded)
        {
            foreach (List<Load> tour in _tours.Values)
            {
                tour.RemoveAll(load => load.Request == stranded.Request);
            }
        }

        if (record.Event is not StopServed stop || plan.Requests[stop.Request].Goods == 0)
        {
            return;
        }

        _stops++;
        if (stop.Kind == StopKind.Pickup)
        {
            _fetched[stop.Request] = (van, _stops);
            return;
        }

        int from = _fetched.Remove(stop.Request, out (int Van, int Stop) pickup) && pickup.Van == van ? pickup.Stop : 0;
        bool isCollected = stop.Kind == StopKind.Collection;
        bool stays = isCollected || plan.Requests[stop.Request].TakenBack != LoadVector.Zero;
        Add(van, new Load(stop.Request, isCollected ? _stops : from, stays ? int.MaxValue : _stops), stop.Began);
    }

    private void Add(int van, Load load, SimTime at)
    {
        List<Load> tour = _tours[van];
        if (tour.Find(other => other.Until > load.From && AreApart(other.Request, load.Request)) is { } met)
        {
            string names = $"{plan.Requests[met.Request].Name} and {plan.Requests[load.Request].Name}";
            Find(Apart, plan.Fleet[van].Name, $"carries {names} together, which must be kept apart", at);
        }

        tour.Add(load);
    }

    private bool AreApart(int one, int other)
    {
        StringComparer names = StringComparer.OrdinalIgnoreCase;
        string?[] goods = [_sections.Requests![one].Goods?.Value, _sections.Requests[other].Goods?.Value];
        return !names.Equals(goods[0], goods[1])
            && _sections.Apart!.Any(list => !goods.Except(list.Select(name => name.Value), names).Any());
    }

    private sealed record Load(int Request, int From, int Until);
}
