#:package TaskSwarm.App@0.4.0
// Predators and prey on a torus of 100 m by 100 m. Sheep breed where there is room; wolves breed when they are fed.
var swarm = new Swarm(seed: 1, latency: 1.Hours()) { World = new WorldSpec { WrapX = 100, WrapY = 100 } };
swarm.Add("sheep", 300, _ => new Sheep(), position: i => new Vec3(i * 61.8 % 100, i / 3.0, 0));
swarm.Add("wolf", 40, _ => new Wolf(), position: i => new Vec3(i * 38.2 % 100, i * 2.5, 0));
swarm.Sample<Sheep>("sheep", 1.Days(), sheep => sheep.Count, chart: "animals");
swarm.Sample<Wolf>("wolves", 1.Days(), wolves => wolves.Count, chart: "animals");
return await TaskSwarmApp.RunAsync(args, swarm, until: 300.Days());

record Bite : IMessage;
record Meat : IMessage;

abstract class Animal : Agent
{
    public override void OnStart(AgentContext context) => context.Schedule(1.Days());

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        Vec3 at = context.World.BodyOf(context.Self).Position;
        Body next = Body.At(new Vec3(Step(context, at.X), Step(context, at.Y), 0));
        context.Publish(next);
        context.Schedule(1.Days());
        if (Live(context) is Func<Agent> young) { context.Spawn(new AgentBlueprint("young", young) { Body = next }); }
    }

    // Returns how to make a young one, if it has one today.
    protected abstract Func<Agent>? Live(AgentContext context);

    private static double Step(AgentContext context, double x) => (x + 100 + context.Random.NextUniform(-8, 8)) % 100;
}

class Sheep : Animal
{
    protected override Func<Agent>? Live(AgentContext context) =>
        context.Random.NextDouble() < 0.15 - (0.01 * context.Neighbours<Sheep>(6).Count) ? () => new Sheep() : null;

    // Of several wolves that bite at once, only the first is fed.
    public override void OnMessage(AgentContext context, AgentId wolf, IMessage message)
    {
        if (message is Bite) { context.Send(wolf, new Meat()); context.Stop("eaten"); }
    }
}

class Wolf : Animal
{
    private int _meals;

    protected override Func<Agent>? Live(AgentContext context)
    {
        if (context.Random.NextDouble() < 0.1) { context.Stop("died"); }
        else if (context.Neighbours<Sheep>(2) is [var nearest, ..]) { context.Send(nearest.Id, new Bite()); }
        (bool isFed, _meals) = (_meals >= 2, _meals % 2);
        return isFed ? () => new Wolf() : null;
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message) =>
        _meals += message is Meat ? 1 : 0;
}
