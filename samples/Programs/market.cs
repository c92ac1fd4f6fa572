#:package TaskSwarm.App@0.4.0
// A continuous double auction with traders who quote at random, but never at a loss. Values and costs are spread
// from 50 to 150, so supply meets demand at 100; after ten minutes buyers value the good 40 more, and they meet at 120.
var swarm = new Swarm(seed: 1, latency: 5.Milliseconds());
AgentId exchange = swarm.Add("exchange", () => new Exchange());
swarm.Add("buyer", 51, i => new Trader(exchange, buys: true, limit: 50 + (2 * i)));
swarm.Add("seller", 51, i => new Trader(exchange, buys: false, limit: 50 + (2 * i)));
swarm.Sample<Exchange>("price", 5.Seconds(), all => all[0].Price, chart: "mean of recent prices");
swarm.Sample<Exchange>("trades", 5.Seconds(), all => all[0].Trades, chart: "trades so far");
return await TaskSwarmApp.RunAsync(args, swarm, until: 20.Minutes());

record Order(bool Buys, double Price) : IMessage;
record Traded(AgentId Buyer, AgentId Seller, double Price) : DomainEvent;

class Trader(AgentId exchange, bool buys, double limit) : Agent
{
    public override void OnStart(AgentContext context) => context.Schedule(context.Random.NextUniform(1, 20).Seconds());

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        double margin = context.Random.NextUniform(0, 20);
        double value = limit + (context.Now.Seconds > 600 ? 40 : 0);
        context.Send(exchange, new Order(buys, buys ? value - margin : limit + margin));
        OnStart(context);
    }
}

class Exchange : Agent
{
    private readonly List<(AgentId Trader, Order Order)> _book = [];
    public double Price = double.NaN;
    public int Trades;

    // An order replaces its trader's last one, and trades at the best price in the book or waits there.
    public override void OnMessage(AgentContext context, AgentId trader, IMessage message)
    {
        var order = (Order)message;
        int sign = order.Buys ? 1 : -1;
        _book.RemoveAll(waiting => waiting.Trader == trader);
        if (_book.Where(w => w.Order.Buys != order.Buys && sign * (order.Price - w.Order.Price) >= 0)
            .OrderBy(w => sign * w.Order.Price).ToList() is [var best, ..])
        {
            _book.Remove(best);
            Price = Trades++ == 0 ? best.Order.Price : (0.9 * Price) + (0.1 * best.Order.Price);
            (AgentId buyer, AgentId seller) = order.Buys ? (trader, best.Trader) : (best.Trader, trader);
            context.Emit(new Traded(buyer, seller, best.Order.Price));
        }
        else
        {
            _book.Add((trader, order));
        }
    }
}
