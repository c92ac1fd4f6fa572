using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>
/// Chooses which drones are asked to bid for a slot. Asking every drone for every slot needs a quadratic number of
/// messages, and greedy awards make paths cross. With <see cref="SlotBidderScope.Matched"/>, the station matches drones
/// to slots by their reported positions, asks each drone only for its own slot (focused addressing; Smith, IEEE ToC
/// C-29, 1980), and makes all drones arrive at the same time.
/// </summary>
internal sealed class SlotAssignment(FlightPlan plan, Fleet fleet)
{
    /// <summary>
    /// Maximum acceleration of a transit, m/s^2. <see cref="BrakingShare"/> also limits it to a share of what the
    /// weakest drone can do, which leaves a margin for tracking the path.
    /// </summary>
    private const double Acceleration = 3;
    private const double BrakingShare = 0.6;
    private const double Slowest = 1.5;

    /// <summary>How many calls go to the matched drone alone, before the nearest free drones are asked.</summary>
    private const int Tries = 3;

    /// <summary>The reserve price of a matched slot, as a multiple of what the station reckons that it costs.</summary>
    private const double ReserveFactor = 2;

    /// <summary>The matched drones whose latest bids were above the reserve price.</summary>
    private readonly SortedSet<AgentId> _overpriced = [];
    private AgentId[] _matched = [];
    private bool _hasSpares;
    private int[] _calls = [];

    /// <summary>How drones fly to their slots; null if each flies at its own pace.</summary>
    public Transit? Transit { get; private set; }

    /// <summary>Matches the free drones, of which there are at least <paramref name="slots"/>, to the slots of a leg
    /// and to the places in reserve. They can set off at <paramref name="from"/>.</summary>
    public void Begin(FormationLeg leg, int slots, Reference frame, SimTime from)
    {
        _matched = [];
        _calls = new int[slots];
        _overpriced.Clear();
        _hasSpares = fleet.FreeFor(leg).Count() > slots;
        Transit = leg.Change is { } change ? new Transit(from, change.Longest) : null;
        if (plan.Call == SlotBidderScope.All)
        {
            return;
        }

        AgentId[] drones = [.. fleet.FreeFor(leg)];
        Vec3[] places =
        [
            .. leg.Shape.With(slots).Offsets
                .Concat(Enumerable.Range(0, drones.Length - slots).Select(rank => leg.ReservePlace(plan, slots, rank)))
                .Select(frame.Place),
        ];
        Vec3[] starts = [.. drones.Select(fleet.PositionOf)];
        FlightPlan[] types = [.. drones.Select(drone => plan.For(drone.Index))];

        // The formation does not wait for spares, so their flight time counts as zero.
        double SecondsOf(int drone, int place) =>
            place < slots ? CruiseSeconds(types[drone], places[place] - starts[drone]) : 0;
        int[] droneOf = SlotMatching.Match(starts, places);
        BottleneckMatching.Shorten(droneOf, starts, places, SecondsOf);
        _matched = [.. droneOf.Take(slots).Select(i => drones[i])];
        Vec3[] ways = [.. _matched.Select((drone, slot) => places[slot] - fleet.PositionOf(drone))];
        double longest = ways.Max(way => way.Length);
        if (longest > plan.Control.Tolerance && !plan.IsUnpinned && leg.Change is null)
        {
            double cruiseSeconds = droneOf.Select(SecondsOf).Max();
            FlightPlan group = plan.For(leg.Group);
            double spare = leg.Route.OnTheWay ? group.CruiseSpeed - leg.Route.Speed.Value : double.PositiveInfinity;
            bool takesOff = !plan.Ideal && !_matched.All(fleet.IsAirborne);
            double braking = group.Model.BrakingIn(ways.Max(way => Math.Abs(way.Z)) / longest);
            Transit = new Transit(takesOff ? from + TakeOff.Time : from, SpeedProfile.Of(
                longest, Math.Min(longest / cruiseSeconds, Math.Max(Slowest, spare)),
                Math.Min(Acceleration, BrakingShare * braking)));
        }
    }

    public IReadOnlyList<AgentId> Candidates(int slot, TaskSpec task)
    {
        IEnumerable<AgentId> free = fleet.FreeFor(plan.LegOf(task.Id));
        if (slot >= _matched.Length)
        {
            return plan.Call == SlotBidderScope.All ? [.. free] : fleet.Nearest(free, task);
        }

        _overpriced.Remove(_matched[slot]);
        return _calls[slot]++ < Tries && fleet.IsFree(_matched[slot]) ? [_matched[slot]] : fleet.Nearest(free, task);
    }

    /// <summary>Turns down the lone bid of a matched drone if it is above the reserve price and there are spares, so
    /// that these may bid too. The price allows for the way that the drone may have flown since its last report.
    /// </summary>
    public void OnBid(int slot, TaskSpec task, Bid bid)
    {
        if (!_hasSpares || slot >= _matched.Length || _matched[slot] != bid.Bidder || _calls[slot] > Tries)
        {
            return;
        }

        Vec3 position = fleet.PositionOf(bid.Bidder);
        Vec3 away = VectorMath.DirectionOr(position - task.Locations[0], VectorMath.Up);
        double unseen = plan.TopSpeed * (plan.Control.Beacon + plan.TalkTime).Seconds;
        int drone = bid.Bidder.Index;
        if (bid.Cost > ReserveFactor * BidCost.Of(plan.For(drone), drone, position + (away * unseen), task))
        {
            _overpriced.Add(bid.Bidder);
            _calls[slot] = Tries;
        }
    }

    public bool IsOverpriced(AgentId drone) => _overpriced.Contains(drone);

    /// <summary>
    /// The time to fly a displacement at the drone's own cruising speed, without acceleration and braking.
    /// </summary>
    private static double CruiseSeconds(FlightPlan own, Vec3 way) =>
        way.Length / EnergyBudget.OwnSpeedAlong(own, way.Normalized(), own.Model.MaxSpeed);
}
