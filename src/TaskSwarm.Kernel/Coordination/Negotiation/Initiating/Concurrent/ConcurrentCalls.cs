using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Decides calls that run at the same time, and never awards on a stale bid. If the expected winner of a task
/// has won another task since its bid, the task stays with the initiator, and a further round asks for a new bid, while
/// other tasks go to other bidders. This is late binding, as in Sparrow (Ousterhout, Wendell, Zaharia and Stoica, SOSP
/// 2013).</summary>
/// <remarks>A bidder is distant if its link has more latency than the nearest bidder's. A call waits for a distant
/// bidder only if that bidder is expected to win, or if the wait is negligible compared with the task's duration. Nor
/// does a call wait for a bidder that has left its last calls unanswered. Such bidders are still called, and a bid that
/// arrives after the decision counts in <c>negotiation.late</c>.</remarks>
internal sealed class ConcurrentCalls(
    IBidForecast? model, TaskBook tasks, Rounds rounds, CallWindow window, AwardAccounts? accounts)
{
    /// <summary>Waiting for a bid is negligible if it takes at most this fraction of the task's duration.</summary>
    public const double Negligible = 0.005;

    /// <summary>After this many rounds of renewed bids, other bidders' stale bids are ignored once the expected
    /// winner's bid is fresh, since bids may keep changing.</summary>
    private const int MaxRenewals = 3;

    /// <summary>Decides the calls that are ready, and starts calls for queued tasks as far as the limit on concurrent
    /// calls allows.</summary>
    public IEnumerable<Outcome> Advance(AgentContext context)
    {
        while (window.HasChanged)
        {
            var earlier = new UndecidedCallSummary(ordersRenewals: ForecastFor(context).RenewsRivals);
            foreach (OpenTask open in window.Pending())
            {
                if (IsReady(context, open, earlier) && Decide(context, open, earlier) is Outcome decided)
                {
                    yield return decided;
                }

                if (open.IsCalling)
                {
                    earlier.Add(open);
                }
            }

            while (window.TakeDeferred() is OpenTask next)
            {
                if (rounds.Call(context, next) is Outcome called)
                {
                    yield return called;
                }
            }
        }
    }

    /// <summary>Handles a <see cref="SettledTag"/> timer, by having the pending calls checked again.</summary>
    public IEnumerable<Outcome> Resume()
    {
        window.NoteChange();
        return [];
    }

    private bool IsReady(AgentContext context, OpenTask open, UndecidedCallSummary earlier)
    {
        CallState call = open.LastCall.Concurrent!;
        if (!open.IsCalling || call.NotBefore > context.Now || earlier.AreDueBefore(call)
            || accounts is { HoldsBackAwards: true })
        {
            return false;
        }

        return call.IsClosed
            ? IsNextFor(context, call.Favourite, earlier) || call.ReviewAt <= context.Now
            : open.Call.Awaited.Count == call.Slow.Count && call.WaitsFor == AgentId.None;
    }

    private bool IsNextFor(AgentContext context, AgentId agent, UndecidedCallSummary earlier)
    {
        IReadOnlyList<TaskSpec> ahead = earlier.WaitingFor(agent);
        return ahead.Count == 0 || ForecastFor(context).Outlasts(context, agent, ahead);
    }

    /// <summary>The bid forecast to use. The host's model predicts only built-in bids, so the learned history replaces
    /// it once a rule has changed a bid. With an external bid function the history is always used, since stored answers
    /// can be replayed only if the calls are the same.</summary>
    private IBidForecast ForecastFor(AgentContext context)
    {
        bool areBuiltIn = context.BidRule is null ? !context.HasOutsideBids : !rounds.HasHeardChangedBid;
        return model is not null && areBuiltIn ? model : window.History;
    }

    private Outcome? Decide(AgentContext context, OpenTask open, UndecidedCallSummary earlier, bool isRescored = false)
    {
        CallState call = open.LastCall.Concurrent!;
        AgentId favourite = call.Favourite;
        call.Favourite = AgentId.None;
        Bid[] valid = rounds.ValidBids(open);
        var ranking = new BidRanking(context, open, valid, earlier, window.Bidders, ForecastFor(context));
        if (!call.IsClosed && !TryCloseEarly(context, open, ranking, earlier))
        {
            return null;
        }

        Bid[] competing = ranking.Bids;
        if (call.Renewals >= MaxRenewals && open.Call.Bids.ContainsKey(favourite.Index) && !ranking.IsStale(favourite))
        {
            competing = Array.FindAll(competing, bid => !ranking.IsStale(bid.Bidder));
        }
        else if (open.Task.IsTeamwork && ranking.Stale.ToArray() is [AgentId first, ..] members)
        {
            // Any bidder may be needed for the team, so renew all stale bids.
            return Renew(context, open, first, members, earlier);
        }

        tasks.EndRound(open);
        AwardDecision decision = rounds.Choose(context, open, competing);
        if (decision.Winner is Bid winner && ranking.IsStale(winner.Bidder))
        {
            tasks.Move(open, InitiatorPhase.Calling);
            return Renew(context, open, winner.Bidder, RivalsOf(context, winner.Bidder, ranking), earlier);
        }

        if (!isRescored && rounds.Rescore(context, open, decision))
        {
            tasks.Move(open, InitiatorPhase.Calling);
            return Decide(context, open, earlier, isRescored: true);
        }

        window.End(open, context.Now);
        return rounds.CarryOut(context, open, WithOriginalCost(decision, open, competing), hasBids: valid.Length > 0);
    }

    /// <summary>Replaces the winner's adjusted cost with the cost that it has bid, unless the award rule has set a
    /// different price.</summary>
    private static AwardDecision WithOriginalCost(AwardDecision decision, OpenTask open, Bid[] competing) =>
        decision.Winner is Bid winner && competing.Contains(winner)
            ? AwardDecision.Award(winner with { Cost = open.Call.Bids[winner.Bidder.Index] }, decision.Team!)
            : decision;

    /// <summary>The agents to ask for new bids: the expected winner and, if the forecast is rough, the other stale
    /// bidders that are no further away.</summary>
    private AgentId[] RivalsOf(AgentContext context, AgentId favourite, BidRanking ranking)
    {
        SimDuration roundTrip = context.DelaysTo(favourite).RoundTrip;
        return ForecastFor(context).RenewsRivals
            ? [.. ranking.Stale.Where(agent => context.DelaysTo(agent).RoundTrip <= roundTrip)]
            : [favourite];
    }

    /// <summary>Asks for new bids, but only when no earlier task waits for the expected winner, and the call cannot
    /// overtake that agent's last award.</summary>
    private Outcome? Renew(
        AgentContext context, OpenTask open, AgentId favourite, AgentId[] asked, UndecidedCallSummary earlier)
    {
        CallState call = open.LastCall.Concurrent!;
        call.Favourite = favourite;
        if (!IsNextFor(context, favourite, earlier))
        {
            call.ReviewAt = ForecastFor(context).ReviewAt(context.Now, call.RoundTrip);
            return null;
        }

        if (window.Bidders.SettledAt(favourite) > context.Now)
        {
            call.NotBefore = window.Bidders.SettledAt(favourite);
            context.Schedule(call.NotBefore - context.Now, new SettledTag());
            return null;
        }

        call.Renewals++;
        call.Renewing.AddRange(asked);
        return rounds.Ask(context, open, asked, double.PositiveInfinity);
    }

    /// <summary>Closes a round in which only slow agents have not answered, unless one of them is worth waiting for.
    /// Returns whether the round was closed.</summary>
    private bool TryCloseEarly(AgentContext context, OpenTask open, BidRanking ranking, UndecidedCallSummary earlier)
    {
        if (ranking.Bids.Length == 0)
        {
            return false;
        }

        CallState call = open.LastCall.Concurrent!;
        IBidForecast forecast = ForecastFor(context);
        AwaitedBid[] awaited =
        [
            .. call.Slow.Where(agent => !open.Call.Overdue.Contains(agent))
                .Select(agent => new AwaitedBid(agent, WaitFor(context, open, agent), ranking.Lowest)),
        ];

        // Under any rule but the lowest cost, every missing bid might win, so all bids are awaited.
        bool needsAll = !rounds.IsLowestCost(context, open) || open.Setbacks.FailedBy.Contains(ranking.Bids[0].Bidder)
            || rounds.HasSecondPrice || forecast.CanWaitFreely(open.Task, ranking.Bids);
        double negligibleWait = Negligible * forecast.SecondsOf(open.Task, ranking.Lowest);
        bool MayHavePart(AgentId agent) => open.SeeksKeeper && !window.Bidders.IsSilent(agent);
        call.WaitsFor = awaited.Where(bid => needsAll || bid.Wait.Seconds <= negligibleWait || MayHavePart(bid.Bidder))
            .OrderByDescending(static bid => bid.Wait).Select(static bid => bid.Bidder).FirstOrDefault(AgentId.None);
        if (call.WaitsFor != AgentId.None)
        {
            return false;
        }

        double lowest = ranking.Lowest;
        foreach (AwaitedBid bid in awaited.Where(bid => context.Now + bid.Wait < open.Call.ReplyBy))
        {
            window.History.Await(bid.Bidder, open, context.Now);
            double cost = forecast.Predict(context, open.Task, bid, earlier.WaitingFor(bid.Bidder))
                + forecast.PremiumOf(context, open.Task, bid.Bidder);
            if (cost < lowest)
            {
                lowest = cost;
                call.WaitsFor = call.Favourite = bid.Bidder;
            }
        }

        if (call.WaitsFor == AgentId.None)
        {
            rounds.CloseRound(context, open, isEarly: true);
        }

        return call.IsClosed;
    }

    /// <summary>The time until an agent's answer is expected, or until the deadline if the answer will not be in time.
    /// </summary>
    private SimDuration WaitFor(AgentContext context, OpenTask open, AgentId agent)
    {
        SimTime arrival = open.LastCall.Concurrent!.Stamp.At + context.DelaysTo(agent).RoundTrip;
        SimTime until = window.Bidders.IsSilent(agent) ? open.Call.ReplyBy : SimTime.Min(arrival, open.Call.ReplyBy);
        return SimTime.Max(until, context.Now) - context.Now;
    }

    /// <summary>The timer that fires when a further call can no longer overtake an award.</summary>
    internal sealed record SettledTag : IUnrecordedMessage;
}
