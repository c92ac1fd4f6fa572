#:package TaskSwarm.App@0.4.0
// Five sellers offer one item after another to 25 buyers, in sealed-bid second-price auctions (Vickrey).
// Prices fall as the buyers run out of money.
var swarm = new Swarm(seed: 1, latency: 10.Milliseconds());
IReadOnlyList<AgentId> buyers = swarm.Add("buyer", 25, i => new Buyer(budget: 200 + (10 * i)));
swarm.Add("seller", 5, _ => new Seller(buyers));
swarm.Sample<Seller>("price", 10.Seconds(), sellers => sellers.Average(s => s.LastPrice), chart: "mean price");
swarm.Sample<Seller>("revenue", 10.Seconds(), sellers => sellers.Sum(s => s.Revenue), chart: "money");
swarm.Sample<Buyer>("budgets", 10.Seconds(), all => all.Sum(b => b.Left), chart: "money");
return await TaskSwarmApp.RunAsync(args, swarm, until: 10.Minutes());

record Offer : IMessage;
record Bid(double Price) : IMessage;
record Won(double Price) : IMessage;
record Sold(AgentId To, double Price) : DomainEvent;

class Seller(IReadOnlyList<AgentId> buyers) : Agent
{
    private readonly List<(AgentId Buyer, double Price)> _bids = [];
    public double LastPrice = double.NaN, Revenue;

    public override void OnStart(AgentContext context) => context.Schedule(context.Random.NextUniform(4, 14).Seconds());

    public override void OnMessage(AgentContext context, AgentId buyer, IMessage bid) =>
        _bids.Add((buyer, ((Bid)bid).Price));

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is not NamedTimer("close"))
        {
            context.Broadcast(buyers, new Offer());
            context.Schedule(1.Seconds(), "close");
            return;
        }

        if (_bids.OrderByDescending(bid => bid.Price).ToList() is [var best, var second, ..])
        {
            Revenue += LastPrice = second.Price;
            context.Send(best.Buyer, new Won(second.Price));
            context.Emit(new Sold(best.Buyer, second.Price));
        }

        _bids.Clear();
        OnStart(context);
    }
}

class Buyer(double budget) : Agent
{
    public double Left = budget;

    // A tenth of what is left, so that winning all five auctions at once does not overdraw the budget.
    public override void OnMessage(AgentContext context, AgentId seller, IMessage message)
    {
        if (message is Won won) { Left -= won.Price; }
        else { context.Send(seller, new Bid(context.Random.NextDouble() * Left / 10)); }
    }
}
