using System.Collections;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>The input and result of a completed part (subtask) of a job.</summary>
/// <param name="Input">The part's input.</param>
/// <param name="Result">The part's result.</param>
/// <param name="By">The agent that did the part.</param>
public sealed record PartResult<TInput, TResult>(TInput Input, TResult Result, AgentId By);

/// <summary>A participant that splits its jobs into parts and subcontracts them (Smith, IEEE ToC C-29, 1980). The first
/// three type parameters describe its jobs, the last three the parts. It keeps a journal, so its state survives a
/// crash.</summary>
/// <remarks>
/// <para>A contractor may be among its own workers. If it restarts, it goes on with its parts. If it is lost, another
/// wins its job, and splits it again. A part with the same place in the list and the same content goes to the worker
/// that holds or has done it, which does not begin anew. Other parts count as cancelled, and their names may be used
/// again. A worker finishes a part that it has begun for a lost contractor, even if no other asks for it.</para>
/// <para>A worker remembers the results of its last 1,000 parts. After a crash, it has only those in its last
/// checkpoint. A part is done twice if its worker has forgotten the result, or if several calls for it in a row are
/// lost. A job that is awarded again gets the remembered results too, unless this contractor has failed it after it had
/// seen them.</para>
/// <para>Open parts are also cancelled if the job's manager has not answered for 60 heartbeats.</para>
/// </remarks>
/// <param name="options">Timeouts and limits; use the same as for the contractor's managers and workers.</param>
public abstract class Contractor<TInput, TBid, TResult, TPartInput, TPartBid, TPartResult>(
    ContractNetOptions? options = null) : Participant<TInput, TBid, TResult>(options)
{
    /// <summary>Announces parts of a job, in addition to any earlier parts. Open parts are cancelled when the job ends.
    /// If the winning bid for the job used <see cref="Quotes"/> for a part, that part is awarded to the quoting
    /// supplier without a call for proposals.</summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="job">The job.</param>
    /// <param name="parts">The inputs of the parts.</param>
    /// <param name="participants">The agents to call.</param>
    protected void Subcontract(
        AgentContext context, Job<TInput> job, IEnumerable<TPartInput> parts, IReadOnlyList<AgentId> participants)
    {
        TaskSpec spec = job.Task.Part();
        Split(context, job.Task, parts.Select(part => (spec, TermsOf(part))), participants);
    }

    /// <summary>For use in <c>Bid</c>: gets the suppliers' best bid for each part. If the suppliers have not been asked
    /// yet, this returns null, and the return value of <c>Bid</c> is ignored. <c>Bid</c> is then called again when all
    /// suppliers have answered, or just in time for the call's deadline. If the contractor's bid loses, the suppliers'
    /// bids are rejected.</summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="parts">The inputs of the parts. Each is quoted as if it were the only one.</param>
    /// <param name="suppliers">The agents to call.</param>
    /// <returns>The best bid for each part; null if the suppliers have not answered yet, or if a part has no acceptable
    /// bid.</returns>
    protected IReadOnlyList<TPartBid>? Quotes(
        AgentContext context, IEnumerable<TPartInput> parts, IReadOnlyList<AgentId> suppliers) =>
        Parts.Quotes.Find(context, parts.Select(TermsOf), [.. suppliers])
            ?.ConvertAll(static quote => quote.As<TPartBid>());

    /// <summary>Rejects the result of a part, and announces the part again, preferring another worker. The new result
    /// replaces the rejected result. After <see cref="ContractNetOptions.MaxReannouncements"/> repeats, the part fails.
    /// </summary>
    protected void Reject(AgentContext context, Job<TInput> job, PartResult<TPartInput, TPartResult> part)
    {
        ArgumentNullException.ThrowIfNull(context);
        string input = Payload.Of(part.Input).Json;
        string result = Payload.Of(part.Result).Json;
        bool IsMeant(Subtask done) =>
            done.DoneBy == part.By && done.Terms.Input!.Json == input && done.Result.Value!.Json == result;
        if (!Parts.TryReject(context, job.Task.Id, IsMeant) && Parts.IsSplit(job.Task.Id))
        {
            throw new InvalidOperationException(
                $"{job.Task.Name} has no such result to reject: pass a part as you have got it, and only once.");
        }
    }

    /// <summary>Computes the cost of a bid for a part: the lowest cost wins, and an infinite cost never wins. This is
    /// called when the bid arrives and again before the award, so it should have no side effects. By default, a numeric
    /// bid is its own cost.</summary>
    protected virtual double Score(TPartInput part, TPartBid bid) => DefaultBidScorer.CostOf(bid, this);

    /// <summary>The cost of a bid for a part, for a score that depends on the bidder or the time; by default the other
    /// <see cref="Score(TPartInput, TPartBid)"/>.</summary>
    protected virtual double Score(AgentContext context, TPartInput part, TPartBid bid, AgentId bidder) =>
        Score(part, bid);

    /// <summary>Called each time a part is done. If the override ends the job or passes the job to <c>Work</c>, the
    /// remaining parts are cancelled, and <see cref="OnPartsDone"/> is not called.</summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="job">The job.</param>
    /// <param name="parts">All parts done so far, in the order in which their results arrived; the last part is the new
    /// one. Copy the list to keep it.</param>
    protected virtual void OnPartDone(
        AgentContext context, Job<TInput> job, IReadOnlyList<PartResult<TPartInput, TPartResult>> parts)
    {
    }

    /// <summary>Called when no part of a job is open any more. Complete the job, work on it, or announce further parts.
    /// </summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="job">The job.</param>
    /// <param name="parts">All completed parts of the job, in the order of their announcements.</param>
    protected abstract void OnPartsDone(
        AgentContext context, Job<TInput> job, IReadOnlyList<PartResult<TPartInput, TPartResult>> parts);

    /// <summary>Called when a part has failed permanently. By default, this contractor then fails the job. An override
    /// may announce another part, or continue without the failed part. To leave time for that, its parts expire a round
    /// trip before the job's deadline.</summary>
    protected virtual void OnPartFailed(AgentContext context, Job<TInput> job, TPartInput part, Reason reason) =>
        Fail(context, job, reason);

    private protected sealed override double ScorePart(
        AgentContext context, Payload input, Payload offer, AgentId bidder) =>
        Score(context, input.As<TPartInput>(), offer.As<TPartBid>(), bidder);

    private protected sealed override void TellPartDone(AgentContext context, TaskSpec task, List<Subtask> parts) =>
        OnPartDone(context, JobOf(task), new Results(parts, parts.Count));

    private protected sealed override void TellDone(AgentContext context, TaskSpec task, IEnumerable<Subtask> parts) =>
        OnPartsDone(context, JobOf(task), [.. parts.Select(ResultOf)]);

    private protected sealed override void TellFailed(
        AgentContext context, TaskSpec task, Subtask part, Reason reason) =>
        OnPartFailed(context, JobOf(task), part.Terms.Input!.As<TPartInput>(), reason);

    private static PartResult<TPartInput, TPartResult> ResultOf(Subtask part) =>
        new(part.Terms.Input!.As<TPartInput>(), part.Result.Value!.As<TPartResult>(), part.DoneBy);

    private static TaskTerms TermsOf(TPartInput part) =>
        new(TaskTypeArgumentNames<TPartInput, TPartBid, TPartResult>.Names, Payload.Of(part));

    /// <summary>A list that deserializes results only on access; otherwise a job with many parts would take quadratic
    /// time.</summary>
    private sealed class Results(List<Subtask> parts, int count) : IReadOnlyList<PartResult<TPartInput, TPartResult>>
    {
        public int Count => count;

        public PartResult<TPartInput, TPartResult> this[int index] => ResultOf(parts[index]);

        public IEnumerator<PartResult<TPartInput, TPartResult>> GetEnumerator() =>
            parts.Take(count).Select(ResultOf).GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}

/// <summary>A contractor whose parts have the same types as its jobs.</summary>
/// <param name="options">Timeouts and limits; use the same as for the contractor's managers and workers.</param>
public abstract class Contractor<TInput, TBid, TResult>(ContractNetOptions? options = null)
    : Contractor<TInput, TBid, TResult, TInput, TBid, TResult>(options);
