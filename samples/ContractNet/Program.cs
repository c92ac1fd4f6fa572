// Machines bid their completion time on orders. The fastest machine fails for good; the others take over its orders.
var swarm = new Swarm(seed: 42, latency: 20.Milliseconds());
IReadOnlyList<AgentId> machines = swarm.Add("machine", 5, i => new Machine(speed: 1 + i));
swarm.Add("planner", () => new Planner(machines));
swarm.Faults.Add(new Fault.Crash(machines[4], SimTime.FromSeconds(600), "spindle broken") { Permanent = true });

SwarmResult result = await swarm.RunAsync(until: 8.Hours());

Console.WriteLine(result.Summary);
foreach (var machine in result.Tasks.CountBy(order => result.NameOf(order.Holder)).OrderBy(m => m.Key))
{
    Console.WriteLine($"{machine.Key} has done {machine.Value} orders");
}

internal sealed class Planner(IReadOnlyList<AgentId> machines) : Initiator(machines)
{
    public override void OnStart(AgentContext context)
    {
        for (int i = 0; i < 100; i++)
        {
            Announce(context, new TaskSpec(new TaskId(i), $"order-{i:00}")
            {
                Release = SimTime.FromSeconds(20 * i),
                Work = 100 + context.Random.NextInt(400),
            });
        }
    }

    protected override void OnClosed(AgentContext context, TaskSpec task, TaskState final)
    {
        if (OpenTasks == 0)
        {
            context.FinishRun("all orders are done");
        }
    }
}

internal sealed class Machine(double speed) : Participant
{
    protected override BidDecision Bid(AgentContext context, TaskSpec task) =>
        BidDecision.Propose((Backlog(context) + TimeFor(task)).Seconds);

    protected override void OnAwarded(AgentContext context, TaskSpec task) => Work(context, task, TimeFor(task));

    private SimDuration TimeFor(TaskSpec task) => (task.Work / speed).Seconds();
}
