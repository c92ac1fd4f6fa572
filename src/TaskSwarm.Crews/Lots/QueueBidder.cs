using System.Collections.Immutable;
using TaskSwarm.Crews.Agents;
using TaskSwarm.Crews.Protocols;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Crews.Lots;

/// <summary>A worker's side of a <see cref="QueueMarket"/>. It bids on a draft of its queue, without the tasks that it
/// will begin before the session ends. Its real queue changes only by the awards that follow.</summary>
internal sealed class QueueBidder : IStrategyPart
{
    /// <summary>A larger amount would leave no digits for the others in the price of a queue.</summary>
    private const double MaxMarkup = 1e9;

    private readonly WorkerAgent _worker;
    private readonly QueueTerms _terms;
    private readonly LotBidder _lots;
    private SimTime _began = new(-1);
    private RoundStep _lastAt;
    private RoundReply? _lastAnswer;
    private bool _isOpen;

    public QueueBidder(WorkerAgent worker)
    {
        _worker = worker;
        var terms = new QueueTerms(worker.Member.Tasks);
        _terms = terms;
        _lots = new LotBidder(() => new QueueDraft(terms));
    }

    private QueueDraft Draft => (QueueDraft)_lots.Plan;

    /// <summary>Leaves the session, since the tasks of its draft are lost.</summary>
    public void OnRestart() => (_isOpen, _lastAnswer) = (false, null);

    /// <summary>A repeat of the last call gets the same answer again; older calls are ignored.</summary>
    public void Answer(AgentContext context, AgentId dispatcher, RoundCall call)
    {
        if (call is OpenQueue open && (open.Began, open.At).CompareTo((_began, _lastAt)) > 0)
        {
            (_began, _lastAt) = (open.Began, call.At);
            _lastAnswer = Open(context, open);
        }
        else if (call is not OpenQueue && _isOpen && call.At.CompareTo(_lastAt) > 0)
        {
            _lastAt = call.At;
            _lastAnswer = Answer(call, context.Stream(StreamPurposes.Market));
        }

        if (call.At == _lastAt && _lastAnswer is { } answer)
        {
            context.Send(dispatcher, answer);
        }
    }

    private RoundReply? Answer(RoundCall call, RandomStream random)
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
                _isOpen = false;
                _terms.End();
                return new RoundSettled(call.At);
            default:
                return _lots.Answer(call, random);
        }
    }

    private PlanPriced Open(AgentContext context, OpenQueue call)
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
        _terms.Begin(state, MarkupsOf(context, queue, call), context.BidFactor * call.Discount);

        // An award may still be under way.
        Draft.Reset(waiting.Skip(fixedCount));
        _isOpen = Draft.IsFeasible && _lots.Plan.TryAddAll([.. call.Held.Where(at => !_worker.Holds(call.Tasks[at]))]);
        return _isOpen ? Priced(call.At) : new PlanPriced(call.At, Price: 0, Tasks: default);
    }

    private QueuePriced Priced(RoundStep at)
    {
        _lots.Open(factor: 1);
        return new QueuePriced(at, _lots.Price, [.. Draft.Tasks.Order()], Draft.Stated);
    }

    private ImmutableArray<double> MarkupsOf(AgentContext context, QueueForecast queue, OpenQueue call)
    {
        double MarkupOf(int task, int at) => OwnBids.Of(_worker, context, queue, task, parts: 1) switch
        {
            null => 0,
            (double builtIn, double own) when double.IsFinite(own) || call.Held.Contains(at) =>
                Math.Clamp(own - builtIn, -MaxMarkup, MaxMarkup),
            _ => double.PositiveInfinity,
        };

        return OwnBids.AreMade(context) ? [.. call.Tasks.Select(MarkupOf)] : [];
    }
}
