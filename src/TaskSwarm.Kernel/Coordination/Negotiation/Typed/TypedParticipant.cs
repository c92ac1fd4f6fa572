using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>A typed task that an agent has won.</summary>
/// <param name="Task">The task's number, name, times and so on.</param>
/// <param name="Input">The task's input.</param>
public sealed record Job<TInput>(TaskSpec Task, TInput Input);

/// <summary>A participant for tasks whose input, bid and result have your own types; see
/// <see cref="Initiator{TInput, TBid, TResult}"/>.</summary>
/// <param name="options">Timeouts and limits, the same as those of its initiators; null for the defaults.</param>
public abstract class Participant<TInput, TBid, TResult>(ContractNetOptions? options = null) : Participant(options)
{
    /// <summary>The jobs that this agent holds, in the order of their awards.</summary>
    protected IReadOnlyList<Job<TInput>> Jobs => [.. Held.Select(JobOf)];

    /// <summary>Whether this agent holds a job. Within <c>OnAwarded</c>, the newly awarded job does not count.
    /// </summary>
    protected bool IsBusy => ContractNet.Held.Any(held => held.Task.Id != NewAward);

    internal sealed override string Types => TaskTypeArgumentNames<TInput, TBid, TResult>.Names;

    /// <summary>Returns the bid for a call for proposals, or null to refuse. This may be called several times for one
    /// task, so it should have no side effects.</summary>
    protected abstract TBid? Bid(AgentContext context, TInput input);

    /// <summary>Called when this agent has won a job. Since a restart loses timers, this is called again after a
    /// restart, unless the job has been passed to <c>Work</c> or <c>Subcontract</c>.</summary>
    protected abstract void OnAwarded(AgentContext context, Job<TInput> job);

    /// <summary>Called when a job is withdrawn from this agent. Work on the job has stopped, and completing the job has
    /// no effect.</summary>
    protected virtual void OnCancelled(AgentContext context, Job<TInput> job)
    {
    }

    /// <summary>Queues the work on a job, and reports <paramref name="result"/> when the work is done.
    /// <paramref name="duration"/> is the working time at normal speed.</summary>
    protected void Work(AgentContext context, Job<TInput> job, SimDuration duration, TResult result) =>
        Queue(context, job.Task, duration, new TaskResult(null, Payload.Of(result)));

    /// <summary>Reports the result of a job now.</summary>
    protected void Complete(AgentContext context, Job<TInput> job, TResult result) =>
        ContractNet.CompleteWith(context, job.Task.Id, new TaskResult(null, Payload.Of(result)), context.Now);

    /// <summary>Returns a job that this agent cannot do; its initiator then calls for bids again.</summary>
    protected void Fail(AgentContext context, Job<TInput> job, Reason reason) =>
        ContractNet.Fail(context, job.Task.Id, reason);

    /// <summary>Returns a job because this agent is too busy, and refuses all calls until one of its other jobs has
    /// ended. This counts as a failure only if the agent holds no other job.</summary>
    protected void Decline(AgentContext context, Job<TInput> job) => ContractNet.Decline(context, job.Task.Id);

    /// <summary>Never called: typed participants override the <c>Bid</c> overload that takes an input.</summary>
    protected sealed override BidDecision Bid(AgentContext context, TaskSpec task) => throw new NotSupportedException();

    /// <inheritdoc/>
    protected sealed override void OnAwarded(AgentContext context, TaskSpec task)
    {
        OnAwarded(context, JobOf(task));
        if (IsLeftToAgent(task.Id))
        {
            ContractNet.Start(context, task.Id);
        }
    }

    internal sealed override TaskTerms? TermsFor(object? input) =>
        input is TInput fitting ? new TaskTerms(Types, Payload.Of(fitting)) : null;

    private protected sealed override BidDecision Answer(AgentContext context, CallForProposals call) =>
        Bid(context, ((TaskTerms)call.Terms!).Input!.As<TInput>()) is TBid bid
            ? BidDecision.Propose(0) with { Offer = Payload.Of(bid) }
            : BidDecision.Refuse(new CommonRefusal.NoOffer());

    private protected sealed override void OnWithdrawn(AgentContext context, HeldTask held) =>
        OnCancelled(context, JobOf(held));

    private protected Job<TInput> JobOf(TaskSpec task) => JobOf(ContractNet.Find(task.Id)!);

    private static Job<TInput> JobOf(HeldTask held) => new(held.Task, ((TaskTerms)held.Terms!).Input!.As<TInput>());
}
