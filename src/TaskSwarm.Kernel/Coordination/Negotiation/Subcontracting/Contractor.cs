using System.Collections;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>A part that is done.</summary>
/// <param name="Input">Its input.</param>
/// <param name="Result">Its result.</param>
/// <param name="By">The agent that has done it.</param>
public sealed record PartResult<TInput, TResult>(TInput Input, TResult Result, AgentId By);

/// <summary>A participant that splits its jobs and manages the parts (Smith, IEEE ToC C-29, 1980). The first three
/// types are those of its jobs, the others those of the parts. It keeps a journal.</summary>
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
/// <param name="options">Timeouts and limits, the same as those of the agents above and below it.</param>
public abstract class Contractor<TInput, TBid, TResult, TPartInput, TPartBid, TPartResult>(
    ContractNetOptions? options = null) : Participant<TInput, TBid, TResult>(options)
{
    /// <summary>Announces parts of a job, beside any that it has already. They are cancelled if the job ends first. A
    /// part for which the winning bid had <see cref="Quotes"/> goes to that supplier, without a call.</summary>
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

    /// <summary>For use in <c>Bid</c>: the best bid of some suppliers for each part. If they have yet to be asked, the
    /// result is null, and what <c>Bid</c> returns is ignored. It is called again when all have answered, or in time
    /// for the call's deadline. If the bid loses, the suppliers' bids are rejected.</summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="parts">The inputs of the parts. Each is quoted as if it were the only one.</param>
    /// <param name="suppliers">The agents to call.</param>
    /// <returns>Null also if some part has got no acceptable bid.</returns>
    protected IReadOnlyList<TPartBid>? Quotes(
        AgentContext context, IEnumerable<TPartInput> parts, IReadOnlyList<AgentId> suppliers) =>
        Parts.Quotes.Find(context, parts.Select(TermsOf), [.. suppliers])
            ?.ConvertAll(static quote => quote.As<TPartBid>());

    /// <summary>Has a part done again, by another worker if one bids. The new result takes its place. After
    /// <see cref="ContractNetOptions.MaxReannouncements"/> repeats, the part has failed.</summary>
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

    /// <summary>The cost of a bid for a part: the lowest wins, and an infinite one never. It is asked when the bid
    /// arrives and again before it wins, so it should change nothing. By default, a number is its own cost.</summary>
    protected virtual double Score(TPartInput part, TPartBid bid) => TypedBids.CostOf(bid, this);

    /// <summary>The cost of a bid for a part, for a score that depends on the bidder or the time; by default the other
    /// <see cref="Score(TPartInput, TPartBid)"/>.</summary>
    protected virtual double Score(AgentContext context, TPartInput part, TPartBid bid, AgentId bidder) =>
        Score(part, bid);

    /// <summary>Called each time that a part is done. If this ends the job, or gives it to <c>Work</c>, the other parts
    /// are cancelled, and <see cref="OnPartsDone"/> is not called.</summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="job">The job.</param>
    /// <param name="parts">All that are done so far, in the order of their results; the last is new. Copy the list to
    /// keep it.</param>
    protected virtual void OnPartDone(
        AgentContext context, Job<TInput> job, IReadOnlyList<PartResult<TPartInput, TPartResult>> parts)
    {
    }

    /// <summary>Called when no part of a job is open any more. Complete the job, work on it, or announce further parts.
    /// </summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="job">The job.</param>
    /// <param name="parts">All its parts that are done so far, in the order of their announcements.</param>
    protected abstract void OnPartsDone(
        AgentContext context, Job<TInput> job, IReadOnlyList<PartResult<TPartInput, TPartResult>> parts);

    /// <summary>Called when a part has failed for good; by default the job then fails here. An override may announce
    /// another part, or do without this one.</summary>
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
        new(TaskTypes<TPartInput, TPartBid, TPartResult>.Names, Payload.Of(part));

    /// <summary>Reads results only on demand, or a large split would take quadratic time.</summary>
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
/// <param name="options">Timeouts and limits, the same as those of the agents above and below it.</param>
public abstract class Contractor<TInput, TBid, TResult>(ContractNetOptions? options = null)
    : Contractor<TInput, TBid, TResult, TInput, TBid, TResult>(options);
