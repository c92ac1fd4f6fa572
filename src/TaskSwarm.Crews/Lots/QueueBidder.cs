using System.Collections.Immutable;
using TaskSwarm.Crews.Agents;
using TaskSwarm.Crews.Protocols;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Crews.Lots;

/// <summary>A worker's side of a <see cref="QueueMarket"/>. It bids on a draft of its queue, without the tasks that it
/// will begin before the session ends. Its real queue changes only by the awards that follow.</summary>
internal sealed class QueueBidder
{
    private readonly WorkerAgent _worker;
    private readonly QueueTerms _terms;
    private readonly LotBidder _lots;

    public QueueBidder(WorkerAgent worker)
    {
        _worker = worker;
        var terms = new QueueTerms(worker.Member.Tasks);
        _terms = terms;
        _lots = new LotBidder(() => new QueueDraft(terms));
    }

    private QueueDraft Draft => (QueueDraft)_lots.Plan;

    /// <summary>Null for a call of another market.</summary>
    public RoundReply? Answer(RoundCall call, RandomStream random)
    {
        switch (call)
        {
            case SetLevels levels:
                (_terms.Finish, _terms.Load) = (levels.Finish, levels.Load);
                return Priced(call.At);
            case AdoptPlan adopt:
                var best = (QueueDraft)_lots.Close(adopt.Epoch);
                return new TimesOffered(call.At, best.Stated, [.. best.Times().OrderBy(static offer => offer.Task)]);
            case SettleRound:
                _terms.End();
                return new RoundSettled(call.At);
            default:
                return _lots.Answer(call, random);
        }
    }

    /// <summary>The answer is a <see cref="QueuePriced"/> if the worker takes part.</summary>
    public PlanPriced Open(AgentContext context, OpenQueue call)
    {
        QueueForecast queue = _worker.ForecastQueue(context);
        int[] waiting = [.. queue.Waiting.Select(queued => call.Tasks.BinarySearch(queued.Task))];
        int fixedCount = waiting.Length;
        while (fixedCount > 0 && call.Held.Contains(waiting[fixedCount - 1])
            && queue.StartOf(fixedCount - 1) >= call.HandedOver)
        {
            fixedCount--;
        }

        AgentScheduleForecast begun = queue.First(fixedCount).Whole;
        SimTime ReadyAt(int at) => call.Held.Contains(at) ? context.Now : call.HandedOver;
        var state = new BidderState(
            _worker.Member.Index, begun.ToAgent(), begun.Leg.Goal, SimTime.Max(call.Began, _worker.Member.Plan.Opening),
            [.. call.Tasks.Select((task, at) => (task, 1, ReadyAt(at), begun.SpeedFor(task)))]);
        ImmutableArray<double> markups = OwnBids.MarkupsOf(
            _worker, context, queue, call.Tasks.Select(static task => (task, 1)),
            task => call.Held.Contains(call.Tasks.BinarySearch(task)));
        _terms.Begin(state, markups, context.BidFactor * call.Discount);

        // Awards and new positions may still be under way, so the draft is the queue as it will be with them.
        Draft.Reset(call.Held.Where(at => !_worker.Holds(call.Tasks[at]) || waiting.AsSpan(fixedCount).Contains(at)));
        return Draft.IsFeasible ? Priced(call.At) : new PlanPriced(call.At, Price: 0, Tasks: default);
    }

    private QueuePriced Priced(RoundStep at)
    {
        _lots.Open(factor: 1);
        return new QueuePriced(at, _lots.Price, [.. Draft.Tasks.Order()], Draft.Stated);
    }
}
