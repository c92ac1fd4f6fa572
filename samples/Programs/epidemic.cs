#:package TaskSwarm.App@0.4.0
// An SIR epidemic among 2,000 people. The sick meet somebody every two days on average, and recover after six:
// each infects three others while nobody is immune.
var swarm = new Swarm(seed: 1, latency: 1.Hours());
swarm.Add("person", 2000, i => new Person(swarm.Group("person"), isFirstCase: i < 5));
foreach (Health health in Enum.GetValues<Health>())
{
    swarm.Sample<Person>(
        $"{health}".ToLowerInvariant(), 12.Hours(), people => people.Count(p => p.Health == health), chart: "people");
}

return await TaskSwarmApp.RunAsync(args, swarm, until: 60.Days());

enum Health { Susceptible, Sick, Recovered }
record Contact : IMessage;
record Infected(AgentId By) : DomainEvent;

class Person(IReadOnlyList<AgentId> everybody, bool isFirstCase) : Agent
{
    public Health Health;

    public override void OnStart(AgentContext context)
    {
        if (isFirstCase) { OnMessage(context, context.Self, new Contact()); }
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage contact)
    {
        if (Health == Health.Susceptible)
        {
            Health = Health.Sick;
            context.Emit(new Infected(sender));
            context.Schedule(Around(context, days: 6), "recover");
            context.Schedule(Around(context, days: 2), "meet");
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is NamedTimer("recover"))
        {
            Health = Health.Recovered;
        }
        else if (Health == Health.Sick)
        {
            context.Send(everybody[context.Random.NextInt(everybody.Count)], new Contact());
            context.Schedule(Around(context, days: 2), "meet");
        }
    }

    private static SimDuration Around(AgentContext context, double days) => context.Random.NextExponential(days).Days();
}
