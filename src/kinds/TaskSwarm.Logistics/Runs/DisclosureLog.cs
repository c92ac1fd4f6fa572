using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Reauction;

namespace TaskSwarm.Logistics.Runs;

/// <summary>Determines how much the vehicles of a run disclosed: only their bids, their routes within trade groups, or
/// all routes to one planner. A trade group that covers the whole fleet counts as one central planner.</summary>
/// <remarks>No event records the groups of a trade before the day. So the number of groups is inferred from the number
/// of rounds, and from which vehicles held requests before and after the trade.</remarks>
internal sealed class DisclosureLog
{
    /// <summary>For each request, the agent to which it is awarded.</summary>
    private readonly SortedDictionary<int, int> _holders = [];

    /// <summary>For each dispatcher, the time of its last task event, which is taken as the start of its next session.
    /// </summary>
    private readonly SortedDictionary<int, SimTime> _lastDecisions = [];

    /// <summary>The number of rounds of the trade session that has just ended, or 0. The session's awards follow at the
    /// same simulated time.</summary>
    private int _closingRounds;
    private SimTime _closedAt;

    /// <summary>Whether the last <see cref="SessionEnded"/> event reported a session of bids only. Older versions lack
    /// this event.</summary>
    private bool _isByBids;
    private bool _hasAwards;
    private bool _hasTraded;
    private bool _isCentral;

    public void OnEvent(in EventRecord record, FleetPlan plan)
    {
        if (_closingRounds > 0 && record.Time > _closedAt)
        {
            _isCentral |= IsOneGroup(_closingRounds, plan);
            _closingRounds = 0;
        }

        switch (record.Event)
        {
            case RoutesPlanned:
                _isCentral = true;
                break;
            case RoutesDisclosed disclosed:
                _hasTraded = true;
                _isCentral |= disclosed.IsCentral;
                break;
            case SessionEnded session:
                _isByBids = session.IsByBids;
                break;
            case ReauctionEnded ended:
                EndSession(record, ended.Rounds, plan);
                break;
            case TaskAwarded awarded:
                _hasAwards = true;
                _holders[awarded.Task.Number] = awarded.Winner.Index;
                _lastDecisions[record.Agent.Index] = record.Time;
                break;
            case TaskEvent step and not TaskStarted:
                _holders.Remove(step.Task.Number);
                _lastDecisions[record.Agent.Index] = record.Time;
                break;
        }
    }

    public void Report(MetricSet metrics, FleetPlan plan)
    {
        bool isCentral = _isCentral || plan.HasSearchedPlan || (_closingRounds > 0 && IsOneGroup(_closingRounds, plan));
        bool isDisclosed = isCentral || _hasTraded;

        // Report "bids only" only if there were awards, no given plan was driven unchanged, and planning is over:
        // before that, a trade may still be in progress.
        bool isByBids = _hasAwards && !plan.Kept.IsAsIs && metrics.At.Micros >= plan.PlanningEndMicros;
        if (isDisclosed || isByBids)
        {
            metrics.Set(FleetMetrics.PlanningDisclosed, isDisclosed ? 1 : 0);
            metrics.Set(FleetMetrics.PlanningCentral, isCentral ? 1 : 0);
        }
    }

    private void EndSession(in EventRecord record, int rounds, FleetPlan plan)
    {
        bool isBeforeDay = _lastDecisions.Remove(record.Agent.Index, out SimTime began)
            && began.Micros < plan.PlanningEndMicros;
        if (!isBeforeDay || rounds == 0)
        {
            return;
        }

        int longest = _holders.Values.CountBy(holder => holder).Select(route => route.Value).DefaultIfEmpty().Max();

        // Skip sessions of bids only. Older runs do not record this; they used bids if the scenario set
        // reauction.rounds.
        if (_isByBids || plan.Reauction is { IsCentral: false, Rounds: not null } || !TradeAgenda.MayTrade(longest))
        {
            return;
        }

        _hasTraded = true;
        _isCentral |= IsOneGroup(rounds: 1, plan);
        _closingRounds = rounds;
        _closedAt = record.Time;
    }

    private bool IsOneGroup(int rounds, FleetPlan plan)
    {
        if (plan.Districts is { Count: > 1 })
        {
            return false;
        }

        int busy = _holders.Values.Distinct().Count();
        return TradeGroupPartitioner.CountFor(busy, _holders.Count, TradeAgenda.LargestGroup(rounds, _holders.Count))
            == 1;
    }
}
