#:package TaskSwarm@0.3.0
var swarm = new Swarm(seed: 42, latency: 20.Milliseconds());
IReadOnlyList<AgentId> couriers = swarm.Add("courier", 20, _ => new Courier());
swarm.AddTasks(Enumerable.Range(1, 500).Select(i => new TaskSpec(new TaskId(i), $"parcel-{i}")
    { Release = SimTime.FromSeconds(5 * i), Duration = 90.Seconds() }), couriers);
Console.WriteLine((await swarm.RunAsync(until: 1.Hours())).Summary);

class Courier : Participant
{
    protected override BidDecision Bid(AgentContext context, TaskSpec parcel) =>
        BidDecision.Propose((Backlog(context) + parcel.Duration).Seconds);
}
