using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Protocols;

/// <summary>
/// Forecasts workers' bids from the queues as the dispatcher knows them, using the workers' own bidding rule.
/// </summary>
internal sealed class BidForecast(CrewState crew)
{
    /// <summary>Tolerance for rounding, and for the tie-break term that favours an early end.</summary>
    private const double Precision = 1e-6;

    /// <summary>Each insertion scans the whole queue, so beyond this many tasks they are inserted in blocks.</summary>
    private const int MaxInsertions = 6;

    private CrewPlan Plan => crew.Plan;

    /// <inheritdoc cref="IBidForecast.Revise"/>
    /// <remarks>
    /// A bid stays valid if the work is delayed by less than the round trip that a new bid would take. So a worker with
    /// free cores can win several tasks at once.
    /// </remarks>
    public ExpectedBid Revise(SimTime now, int task, ReceivedBid bid, IReadOnlyList<TaskSpec> ahead)
    {
        int agent = CrewAgents.PlaceOf(bid.Bidder);
        BidDecision expected = BidOf(now, now, task, agent, ahead);
        if (expected.Refusal is not null)
        {
            return new ExpectedBid(double.PositiveInfinity, Holds: false);
        }

        AllocationObjective weights = Plan.Whole.Objective;
        SimDuration roundTrip = Plan.RoundTripTo(agent);
        double perSecond = weights.Makespan + weights.Response + (weights.Tardiness * crew.Tasks[task].Weight);
        bool isAsEarly = expected.Terms!.End <= bid.End + roundTrip || weights is { IsTimed: false, Imbalance: 0 };
        bool isAsCheap = expected.Cost - bid.Cost
            <= (perSecond * roundTrip.Seconds) + (Precision * Math.Max(1, Math.Abs(bid.Cost)));
        return new ExpectedBid(Math.Max(bid.Cost, expected.Cost), isAsEarly && isAsCheap);
    }

    /// <inheritdoc cref="IBidForecast.Predict"/>
    public double Predict(SimTime now, int task, AwaitedBid bid, IReadOnlyList<TaskSpec> ahead) =>
        BidOf(now, now + bid.Wait, task, CrewAgents.PlaceOf(bid.Bidder), ahead) is { Refusal: null } expected
            ? expected.Cost
            : double.PositiveInfinity;

    /// <inheritdoc cref="IBidForecast.PremiumOf"/>
    public double PremiumOf(SimTime now, int task, int agent)
    {
        AllocationObjective weights = Plan.Whole.Objective;
        double pace = weights.Makespan + weights.Response + QueueForecast.LeastPace;
        double delay = Plan.ImprovesQueues ? crew.Load.DelayBy(agent, task, now) : 0;
        return (pace * crew.Tasks.TieBreaks.SecondsOf(agent, task)) + (weights.Response * delay);
    }

    /// <inheritdoc cref="IBidForecast.Outlasts"/>
    /// <remarks>True if the tasks ahead together take no longer than the round trip to the bidder.</remarks>
    public bool Outlasts(SimDuration roundTrip, IReadOnlyList<TaskSpec> ahead)
    {
        double left = roundTrip.Seconds;
        for (int i = 0; i < ahead.Count && left >= 0; i++)
        {
            left -= crew.MeanSecondsOf(ahead[i].Id.Number);
        }

        return left >= 0;
    }

    private BidDecision BidOf(SimTime now, SimTime awarded, int task, int agent, IReadOnlyList<TaskSpec> ahead)
    {
        if (!crew.HasRoomFor(agent, task))
        {
            return BidDecision.Refuse(new CrewReason.Full());
        }

        QueuedTask Queued(int one) =>
            new(one, crew.PartCountOf(one), crew.InputsAt(one, agent, awarded), IsFixed: false);
        QueueForecast queue = CrewAvailabilityForecast.QueueOf(crew, now, agent);
        int together = 1 + (ahead.Count / MaxInsertions);
        foreach (QueuedTask[] block in ahead.Select(next => Queued(next.Id.Number)).Chunk(together))
        {
            queue = queue.With(block);
        }

        (_, int parts, SimTime ready, _) = Queued(task);
        return queue.Bid(task, parts, ready);
    }
}
