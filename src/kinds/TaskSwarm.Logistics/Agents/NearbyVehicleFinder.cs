using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using TaskSwarm.Routing;

namespace TaskSwarm.Logistics.Agents;

/// <summary>The fleet's directory: proposes the vehicles for which a request is probably a cheap detour. A bid is the
/// cost of an insertion, so it proposes vehicles with stops near the request's stops, however busy they are (granular
/// neighbourhoods; Toth and Vigo 2003). It adds a few idle vehicles from the nearest depots.</summary>
internal sealed class NearbyVehicleFinder
{
    /// <summary>About one in this many proposed vehicles is an idle one, without requests.</summary>
    private const int IdleEvery = 4;

    /// <summary>The search breadth per vehicle to propose: this many stops near the pickup and near the delivery, and
    /// this many groups of identical vehicles, are examined.</summary>
    private const int Breadth = 6;

    /// <summary>A vehicle's bid is estimated from this share of the distance between the request and the vehicle's
    /// nearest stops. It is below 1 because the request may lie on the way between two stops.</summary>
    private const double DetourShare = 0.5;

    private readonly FleetPlan _plan;
    private readonly FleetState _fleet;
    private readonly int[][] _twins;
    private readonly PointTree _depots;

    public NearbyVehicleFinder(FleetPlan plan, FleetState fleet)
    {
        _plan = plan;
        _fleet = fleet;
        int[] firstTwins = IdenticalVehicles.FirstOf(plan.Fleet);
        _twins = [.. Enumerable.Range(0, firstTwins.Length).GroupBy(v => firstTwins[v]).Select(g => g.ToArray())];
        _depots = new PointTree(_twins.Select(group => plan.Fleet[group[0]].Depot));
    }

    /// <summary>Finds up to <paramref name="count"/> wanted vehicles whose skills, capacity, range and shift suit a
    /// request.</summary>
    /// <returns>The vehicles, and the lowest bid expected from a vehicle left out; infinite if no other vehicle is
    /// near.</returns>
    public (List<int> Vehicles, double NextBid) For(
        TransportRequest request, long now, int count, Predicate<int> isWanted)
    {
        ServiceSite first = request.Pickup ?? request.Delivery;
        bool Suits(int vehicle) => _plan.Fleet[vehicle] is var spec && spec.IsSkilledFor(request)
            && request.Load.FitsIn(spec.Capacity) && spec.Shift.Ready <= first.Deadline
            && spec.Shift.Due >= Math.Max(now, request.Delivery.Window.Ready) && IsInRange(spec, request);

        int looked = (int)Math.Min(int.MaxValue, (long)Breadth * count);
        IEnumerable<int> passing = _fleet.Holdings.HoldersAround(request.Delivery.Place).Take(looked)
            .Concat(request.Pickup is null ? [] : _fleet.Holdings.HoldersAround(first.Place).Take(looked));
        (double Bid, int Vehicle)[] ranked =
        [
            .. passing.Distinct().Where(vehicle => Suits(vehicle) && isWanted(vehicle))
                .Select(vehicle => (ExpectedBid(vehicle, request), vehicle)).Order(),
        ];
        var idle = _depots.Nearest(first.Place).Select(depot => _twins[depot.Point]).Where(group => Suits(group[0]))
            .Take(looked).SelectMany(group => IdleOf(group, first.Place, isWanted))
            .Take(Math.Max(count / IdleEvery, count - ranked.Length)).ToList();
        int named = count - idle.Count;
        return (
            [.. idle, .. ranked.Take(named).Select(candidate => candidate.Vehicle)],
            named < ranked.Length ? ranked[named].Bid : double.PositiveInfinity);
    }

    private static bool IsInRange(VehicleSpec vehicle, TransportRequest request) => vehicle.ChargeMicros > 0
        || VehicleSpec.StraightWay(vehicle.Depot, request.Delivery.Place)
            + (vehicle.End is null ? VehicleSpec.StraightWay(request.Delivery.Place, vehicle.Depot) : 0)
            <= vehicle.RangeMillimetres;

    /// <summary>Picks up to two idle vehicles from a group of identical ones: the first in the depot, since the others
    /// there would bid the same, and the nearest one that is away from the depot.</summary>
    private IEnumerable<int> IdleOf(int[] group, Vec3 place, Predicate<int> isWanted) => group
        .Where(vehicle => !_fleet.HoldsAny(vehicle) && isWanted(vehicle))
        .GroupBy(_fleet.IsAway)
        .Select(alike => alike.MinBy(vehicle => _fleet.PositionOf(vehicle).DistanceTo(place)));

    private double ExpectedBid(int vehicle, TransportRequest request)
    {
        VehicleSpec spec = _plan.Fleet[vehicle];
        double metres = DistanceTo(vehicle, request.Delivery.Place)
            + (request.Pickup is { } pickup ? DistanceTo(vehicle, pickup.Place) : 0);
        return DetourShare * metres * spec.DetourPermille * spec.CostPerMillimetre / PlanTerms.Unit;
    }

    /// <summary>The distance in metres from a place to the nearest of a vehicle's position, remaining stops and route
    /// end.</summary>
    private double DistanceTo(int vehicle, Vec3 place)
    {
        double squared = Math.Min(
            (place - _fleet.PositionOf(vehicle)).LengthSquared, (place - _plan.Fleet[vehicle].LastPlace).LengthSquared);
        foreach (int id in _fleet.Holdings.Of(vehicle))
        {
            TransportRequest held = _plan.Requests[id];
            squared = Math.Min(squared, (place - held.Delivery.Place).LengthSquared);
            if (held.Pickup is { } pickup && (place - pickup.Place).LengthSquared < squared
                && _fleet.CarrierOf(id) is null)
            {
                squared = (place - pickup.Place).LengthSquared;
            }
        }

        return Math.Sqrt(squared);
    }
}
