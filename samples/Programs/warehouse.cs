#:package TaskSwarm.App@0.4.0
// Ten robots fetch orders from a conveyor, take them to two pickers, and share two chargers.
using TaskSwarm.Processes;

var swarm = new Swarm(seed: 1, latency: 1.Milliseconds());
Store orders = swarm.AddStore("orders");
Resource pickers = swarm.AddResource("pickers", places: 2);
Resource chargers = swarm.AddResource("chargers", places: 2);
swarm.Add("shop", () => new Shop(orders));
swarm.Add("robot", 10, _ => new Robot(orders, pickers, chargers));
swarm.Sample<Robot>("busy", 2.Minutes(), robots => robots.Count(r => r.HasOrder), chart: "robots");
swarm.Sample<Robot>("battery low", 2.Minutes(), robots => robots.Count(r => r.Battery < 0.2), chart: "robots");
return await TaskSwarmApp.RunAsync(args, swarm, until: 4.Hours());

record Order(SimTime At) : IMessage;
record Shipped(double Seconds) : DomainEvent;

class Shop(Store orders) : ProcessAgent
{
    protected override IEnumerable<Step> Life()
    {
        while (true)
        {
            yield return Wait(Random.NextExponential(20).Seconds());
            yield return Put(orders, new Order(Now));
        }
    }
}

class Robot(Store orders, Resource pickers, Resource chargers) : ProcessAgent
{
    public double Battery = 1;
    public bool HasOrder;

    protected override IEnumerable<Step> Life()
    {
        while (true)
        {
            yield return Take(orders);
            HasOrder = true;
            yield return Wait(Random.NextUniform(40, 100).Seconds());
            yield return Use(pickers, Random.NextExponential(25).Seconds());
            Context.Emit(new Shipped((Now - ((Order)Message!).At).Seconds));
            (HasOrder, Battery) = (false, Battery - Random.NextUniform(0.02, 0.06));
            if (Battery >= 0.2) { continue; }
            yield return Use(chargers, 10.Minutes());
            Battery = 1;
        }
    }
}
