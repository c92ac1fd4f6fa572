using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>
/// Decides whether a round of re-auction is kept, as in simulated annealing: a worse joint plan is tolerated up to a
/// random limit that decreases over the planning session. Also numbers the best joint plans.
/// </summary>
internal sealed class Acceptance(AuctionState state)
{
    /// <summary>Mean tolerance in the first round, as a share of a mean request's cost.</summary>
    private const double StartTolerance = 1.0;

    private const double EndTolerance = 0.01;

    private int _plannedRounds;
    private long _limit;
    private int[] _openBefore = [];
    private (int[] Open, long Cost) _best = ([], 0);

    /// <summary>Number of the best joint plan so far.</summary>
    public int Epoch { get; private set; }

    /// <summary>Begins a session; during the day it has 0 planned rounds.</summary>
    public void BeginSession(int plannedRounds)
    {
        _plannedRounds = plannedRounds;
        _best = ([int.MaxValue], long.MaxValue);
        RememberIfBest();
    }

    public void BeginRound(int roundsDone, RandomStream random)
    {
        _openBefore = state.OpenPriorities;
        _limit = -1;
        if (roundsDone < _plannedRounds)
        {
            double left = 1.0 - ((double)roundsDone / _plannedRounds);
            double share = EndTolerance + ((StartTolerance - EndTolerance) * left * left * left);
            double mean = (double)state.TotalCost / state.Count;
            _limit = (long)random.NextExponential(share * mean) - 1;
        }
    }

    /// <summary>Further awards only add cost, so a round that already exceeds the limit can be ended.</summary>
    public bool IsHopeless(long change, int awardsLeft) =>
        _openBefore.Length == 0 && (state.OpenCount > awardsLeft || change > _limit);

    /// <summary>
    /// Whether the round leaves less important requests unassigned than before, or fewer, or as important ones at a
    /// tolerable cost. During the day a lower cost is no reason to drop a request: the hours in which it could have
    /// been served otherwise may have passed while it had an award.
    /// </summary>
    public bool Keeps(long change, bool hasDropped)
    {
        int order = state.OpenPriorities.AsSpan().SequenceCompareTo(_openBefore);
        return order == 0 ? change <= _limit && !(hasDropped && _plannedRounds == 0) : order < 0;
    }

    public void RememberIfBest()
    {
        int order = state.OpenPriorities.AsSpan().SequenceCompareTo(_best.Open);
        if (order < 0 || (order == 0 && state.TotalCost < _best.Cost))
        {
            _best = (state.OpenPriorities, state.TotalCost);
            Epoch++;
        }
    }
}
