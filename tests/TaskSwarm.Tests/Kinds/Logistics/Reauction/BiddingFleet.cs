using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Reauction;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Tests.Kinds.Logistics.Reauction;

/// <summary>Vehicles that negotiate and never drive. Each request begins with the first that has room for it.</summary>
internal sealed class BiddingFleet
{
    private readonly FleetPlan _plan;
    private readonly VehicleBidder[] _bidders;
    private readonly RandomStream _random;

    public BiddingFleet(VehicleSpec[] fleet, TransportRequest[] requests, int seed)
    {
        _plan = new FleetPlan { Fleet = fleet, Requests = requests, ContractNet = new(), Strategy = "contract-net" };
        _random = SomeLogistics.Stream(seed, "market");
        Routes = [.. fleet.Select(vehicle => new OwnedRoute(vehicle))];
        _bidders =
            [.. Routes.Select((own, van) => new VehicleBidder(_plan, van, own, new VehicleBookings(_plan, own)))];
        foreach (TransportRequest request in requests)
        {
            Array.FindIndex(Routes, own => own.TryTake(request));
        }

        var orders = new LotOrders(_plan);
        orders.Reset(requests);
        Auction = new LotAuction(orders);
    }

    public LotAuction Auction { get; }

    public OwnedRoute[] Routes { get; }

    /// <summary>How often each call and each reply arrives.</summary>
    public int Copies { get; init; } = 1;

    public long Cost => Routes.Sum(own => own.Route.Cost);

    public int[] Open => [.. _plan.Requests.Select(r => r.Id).Except(Routes.SelectMany((_, v) => HeldBy(v)))];

    public int[] HeldBy(int vehicle) =>
    [
        .. Routes[vehicle].Route.Stops.Where(s => s.Kind != StopKind.Reload).Select(s => s.Request.Id)
            .Distinct().Order(),
    ];

    public void Reauction(int rounds)
    {
        Auction.Open(
            Enumerable.Range(0, Routes.Length), Open,
            (vehicle, at) => new OpenLots(at, [.. HeldBy(vehicle)], [], NewRequests: 0, Until: 0, IsDisrupted: false));
        Exchange();
        for (int round = 0; round < rounds; round++)
        {
            Auction.BeginRound(new LotOptions(Lots: 8, Size: 4, Heat: 1 - ((double)round / rounds)), _random);
            Exchange();
        }

        Auction.Close(isWanted: true);
        Exchange();
    }

    private void Exchange()
    {
        while (Auction.Outbox.Count > 0)
        {
            (int Vehicle, RoundCall Call)[] posts = [.. Auction.Outbox];
            Auction.Outbox.Clear();
            foreach ((int vehicle, RoundCall call) in posts.SelectMany(post => Enumerable.Repeat(post, Copies)))
            {
                if (AnswerOf(_bidders[vehicle], call) is { } reply)
                {
                    Auction.Receive(vehicle, reply, _random);
                }
            }
        }
    }

    private RoundReply? AnswerOf(VehicleBidder bidder, RoundCall call) => bidder.IsNew(call)
        ? bidder.Answer(call is AdoptPlan adopt ? bidder.Close(adopt) : call, _random)
        : bidder.AnswerAgain(call);
}
