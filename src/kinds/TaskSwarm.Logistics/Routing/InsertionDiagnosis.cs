using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Logistics.Routing;

/// <summary>Explains why a request does not fit into a vehicle's route, by relaxing one constraint after another. That
/// takes several times as long as the insertion search, so it is used only for refused requests.</summary>
internal static class InsertionDiagnosis
{
    private static readonly LoadVector UnlimitedLoad = LoadVector.Of(
        [long.MaxValue / 4, long.MaxValue / 4, long.MaxValue / 4, long.MaxValue / 4]);

    private static readonly UnmetConstraint OnTour = new(Obstacle.Room, new FleetReason.OnTour());

    private static readonly UnmetConstraint NoRoad = new(Obstacle.Range, new FleetReason.NoRoundTrip());

    /// <summary>Refuses a request that does not fit into a route, with the reason.</summary>
    public static BidDecision Refuse(Route route, TransportRequest request, IReadOnlyList<string> skills)
    {
        UnmetConstraint? unmet = Of(route, request, skills);
        FleetReason reason = unmet?.Obstacle switch
        {
            Obstacle.Skill => new FleetReason.Unskilled(),
            Obstacle.Room when unmet != OnTour => new FleetReason.Full(),
            _ => unmet == NoRoad ? new FleetReason.NoRoad() : new FleetReason.NoTimeOrRange(),
        };
        return BidDecision.Refuse(reason, unmet);
    }

    /// <summary>Whether roads lead from a vehicle's depot to a request's pickup and delivery, and on to the end of the
    /// vehicle's route.</summary>
    public static bool HasRoads(VehicleSpec vehicle, TransportRequest request)
    {
        Vec3 from = request.Pickup?.Place ?? vehicle.Depot;
        Vec3 to = request.Delivery.Place;
        return vehicle.TripAt(vehicle.Depot, from, 0).Exists && vehicle.TripAt(from, to, 0).Exists
            && (vehicle.IsOpenEnded || vehicle.TripAt(to, vehicle.LastPlace, 0).Exists);
    }

    /// <summary>The constraint that keeps a request out of the route; null if the request fits.
    /// <paramref name="skills"/> lists the skill names by bit number.</summary>
    public static UnmetConstraint? Of(Route route, TransportRequest request, IReadOnlyList<string> skills)
    {
        VehicleSpec vehicle = route.Vehicle;
        if (!vehicle.IsSkilledFor(request))
        {
            return new(Obstacle.Skill, new FleetReason.LacksSkills(SkillTable.Missing(vehicle, request, skills)));
        }

        if (!request.Load.FitsIn(vehicle.Capacity) || !request.TakenBack.FitsIn(vehicle.Capacity))
        {
            return new UnmetConstraint(Obstacle.Room, new FleetReason.LoadTooLarge());
        }

        if (route.BestInsertion(request).IsFeasible)
        {
            return null;
        }

        if (!HasRoads(vehicle, request))
        {
            return NoRoad;
        }

        if (PlaceWithoutTurn(route, request) is { } place)
        {
            return new UnmetConstraint(Obstacle.Time, new FleetReason.NoTurn(place.Name));
        }

        if (request.MaxRideMicros is long limit
            && route.BestInsertion(request with { MaxRideMicros = null }).IsFeasible)
        {
            return new UnmetConstraint(Obstacle.Time, new FleetReason.RideTooLong(new SimDuration(limit)));
        }

        if (request.Goods != 0 && route.BestInsertion(request with { Goods = 0, ApartFrom = 0 }).IsFeasible)
        {
            return new UnmetConstraint(Obstacle.Room, new FleetReason.OtherGoodsAboard());
        }

        bool comesBack = !route.Start.InDepot || route.Stops.Any(stop => stop.Kind == StopKind.Reload);
        if (comesBack && Fits(route, vehicle with { TurnaroundMicros = 0 }, request))
        {
            return OnTour;
        }

        VehicleSpec unlimitedRange = vehicle with { RangeMillimetres = VehicleSpec.Unlimited };
        bool hasRange = vehicle.RangeMillimetres < VehicleSpec.Unlimited;
        if (hasRange && Relaxed(route, unlimitedRange) is var far && far.BestInsertion(request).IsFeasible)
        {
            double range = vehicle.RangeMillimetres / 1e6;
            double tour = LongestTour(far.With(request)!) / 1e6;
            return new(Obstacle.Range, new FleetReason.TourTooLong(range, tour, vehicle.Mass is not null));
        }

        if (!HasRoomThroughout(route, request) && Fits(route, vehicle with { Capacity = UnlimitedLoad }, request))
        {
            return new UnmetConstraint(Obstacle.Room, new FleetReason.NoRoomBesideLoads());
        }

        if (vehicle.Duty is { } duty && Fits(route, vehicle with { Duty = null }, request))
        {
            bool FitsWith(DutyRules rules) => Fits(route, vehicle with { Duty = rules }, request);
            if (duty.MaxStops < int.MaxValue
                && !FitsWith(new DutyRules { MaxStops = duty.MaxStops, CountsTasks = duty.CountsTasks }))
            {
                return new UnmetConstraint(Obstacle.Room, new FleetReason.StopLimit(duty.MaxStops));
            }

            if (FitsWith(duty with { MaxDutyMicros = DutyRules.Unlimited }))
            {
                return new UnmetConstraint(Obstacle.Time, new FleetReason.DutyTooLong());
            }

            return FitsWith(duty with { MaxDrivingMicros = null })
                ? new UnmetConstraint(Obstacle.Time, new FleetReason.DriveTooLong())
                : new UnmetConstraint(Obstacle.Time, new FleetReason.NoTimeForBreak());
        }

        return hasRange && Fits(route, unlimitedRange with { Capacity = UnlimitedLoad }, request)
            ? new UnmetConstraint(Obstacle.Range, new FleetReason.NeitherRangeNorRoom())
            : new UnmetConstraint(Obstacle.Time, route.Count == 0
                ? new FleetReason.TooLate()
                : new FleetReason.TooLateBesideStops());
    }

    /// <summary>Length of the longest tour of a route, millimetres.</summary>
    private static long LongestTour(Route route)
    {
        long longest = 0;
        long length = route.Start.Driven;
        for (int k = 0; k <= route.Count; k++)
        {
            length += route.LegTo(k);
            longest = Math.Max(longest, length);
            if (k < route.Count && route.Stops[k].Kind == StopKind.Reload)
            {
                length = 0;
            }
        }

        return longest;
    }

    private static bool HasRoomThroughout(Route route, TransportRequest request)
    {
        LoadVector room = route.Vehicle.Capacity - request.Load - request.TakenBack;
        return route.InitialLoad.FitsIn(room)
            && Enumerable.Range(0, route.Count).All(stop => route.LoadAfter(stop).FitsIn(room));
    }

    /// <summary>If a request would fit were all shared places free, the first whose turn comes too late.</summary>
    private static SharedPlace? PlaceWithoutTurn(Route route, TransportRequest request)
    {
        if (route.Vehicle.Calendar is not { } calendar || route.TimedBy(null).With(request) is not { } free)
        {
            return null;
        }

        return free.TimedBy(calendar).Itinerary().Stays
            .Where(stay => stay.Begin > stay.Latest && stay.Begin > stay.Earliest)
            .Select(stay => calendar.Places.All[stay.Key.Place]).FirstOrDefault();
    }

    /// <summary>Whether a refused request would fit the route with the relaxed specification
    /// <paramref name="vehicle"/>. False if nothing was actually relaxed.</summary>
    private static bool Fits(Route route, VehicleSpec vehicle, TransportRequest request) =>
        vehicle != route.Vehicle && Relaxed(route, vehicle).BestInsertion(request).IsFeasible;

    private static Route Relaxed(Route route, VehicleSpec vehicle) => new(vehicle, route.Start, route.Stops);
}
