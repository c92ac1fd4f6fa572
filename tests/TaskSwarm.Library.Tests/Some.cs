namespace TaskSwarm.Library.Tests;

internal sealed record Ping(int Number) : IMessage;

internal sealed record Heard(string From, int Number) : DomainEvent;

/// <summary>Runs a test's callbacks; has no state.</summary>
internal sealed class Scripted : Agent
{
    public Action<AgentContext> Start { get; init; } = static _ => { };

    /// <summary>By default, records the received pings.</summary>
    public Action<AgentContext, AgentId, IMessage> Message { get; init; } = static (context, sender, message) =>
        context.Emit(new Heard(context.NameOf(sender), ((Ping)message).Number));

    public override void OnStart(AgentContext context) => Start(context);

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message) =>
        Message(context, sender, message);
}

/// <summary>Announces a task every ten seconds.</summary>
internal sealed class Foreman(IReadOnlyList<AgentId> workers, int tasks, ContractNetOptions? options = null)
    : Initiator(workers, options)
{
    public override void OnStart(AgentContext context)
    {
        for (int i = 0; i < tasks; i++)
        {
            Announce(context, new TaskSpec(new TaskId(i), $"task-{i}")
            {
                Release = SimTime.Zero + (10 * i).Seconds(),
                Duration = 25.Seconds(),
            });
        }
    }

    protected override void OnClosed(AgentContext context, TaskSpec task, TaskState final)
    {
        if (OpenTasks == 0)
        {
            context.FinishRun("all done");
        }
    }
}

/// <summary>Bids its own cost plus its backlog.</summary>
internal sealed class Worker(double cost) : Participant
{
    protected override BidDecision Bid(AgentContext context, TaskSpec task) =>
        BidDecision.Propose(cost + Backlog(context).Seconds);

    protected override void OnCompleted(AgentContext context, TaskSpec task) =>
        context.Emit(new Heard(task.Name, task.Id.Number));
}
