using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Plans;

namespace TaskSwarm.Logistics.Futures;

/// <summary>What a vehicle expects of the orders to come, from the calls that it has heard today. Orders that come in
/// together count as one arrival. All times are microseconds.</summary>
/// <remarks>The constants of waiting were chosen on the days 1 to 40 of the benchmark <c>hindsight</c>.</remarks>
internal sealed class ArrivalsSoFar(FleetPlan plan, VehicleSpec van)
{
    /// <summary>After so many usual gaps without an order, no further one is expected.</summary>
    private const int GapsAwaited = 6;

    /// <summary>The share of the usual time from a release to its deadline that a waiting route keeps as slack.
    /// </summary>
    private const double ReserveShare = 0.2;

    /// <summary>A fleet does not wait if the direct ways and the services take more of its time than this.</summary>
    private const double MaxUtilisation = 0.75;

    /// <summary>Orders overload a fleet if, at their pace, the direct ways and the services take more of its time than
    /// this. The ways between the orders take the rest.</summary>
    private const double OverloadFrom = 0.9;

    /// <summary>So many random arrivals give their pace to within about a third.</summary>
    private const int ArrivalsForPace = 10;

    private const long LeastReserve = 10 * PlannedTimes.Minute;
    private const long LongestLead = 240 * PlannedTimes.Minute;
    private const long LongestWait = 90 * PlannedTimes.Minute;

    private int _arrivals;
    private int _pickups;
    private long _first;
    private long _last;
    private long _leads;
    private long _work;

    /// <summary>The orders of the last arrival; an order may be called for several times.</summary>
    private readonly SortedSet<int> _latest = [];

    private int _orders;

    /// <summary>Until when further orders are worth waiting for; 0 if they are not, or their pace is unknown.</summary>
    public long ExpectedUntil =>
        _arrivals < LeastArrivals || Utilisation > MaxUtilisation || IsOverload
            ? 0
            : _last + Math.Min(GapsAwaited * Gap, LongestWait);

    /// <summary>The slack that a waiting route keeps, for delays and for the orders that are to join it.</summary>
    public long Reserve => Math.Max(LeastReserve, (long)(ReserveShare * _leads / _orders));

    /// <summary>Whether most orders begin outside the depot, so that a vehicle is as useful on the road.</summary>
    public bool AreMostlyInTown => 2 * _pickups > _orders;

    /// <summary>Where no deadline bounds the wait, one gap is too little to go by.</summary>
    private int LeastArrivals => _leads < _orders * LongestLead ? 2 : 3;

    /// <summary>Whether pickups in town have come in faster than the fleet can serve them. For loads from the depot,
    /// haste would only add tours.</summary>
    private bool IsOverload => _arrivals >= ArrivalsForPace && AreMostlyInTown
        && _work > OverloadFrom * _arrivals * Gap * plan.Fleet.Count;

    private long Gap => (_last - _first) / (_arrivals - 1);

    private double Utilisation => (double)_work / Math.Max(_arrivals * Gap, _leads / _orders) / plan.Fleet.Count;

    /// <summary>Whether the fleet is in an overload, and orders still come in.</summary>
    public bool IsOverloadAt(long now) => IsOverload && now <= _last + (GapsAwaited * Gap);

    public void Hear(TransportRequest request)
    {
        long release = request.ReleaseMicros;
        if (release <= plan.PlanningEndMicros || release < _last || _latest.Contains(request.Id))
        {
            return;
        }

        if (release > _last)
        {
            _first = _arrivals == 0 ? release : _first;
            _last = release;
            _arrivals++;
            _latest.Clear();
        }

        _latest.Add(request.Id);
        _orders++;
        _pickups += FleetPlan.OriginOf(request, van) == van.Depot ? 0 : 1;
        _leads += Math.Clamp(request.Delivery.Window.Due - release, 0, LongestLead);
        _work += van.StraightTrip(request.Pickup?.Place ?? van.Depot, request.Delivery.Place).Micros
            + (request.Pickup?.ServiceMicros ?? 0) + request.Delivery.ServiceMicros;
    }
}
