using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Protocols;

/// <summary>Counts the changes since the last re-auction. They decide when the next is held, and its effort, which
/// keeps a run's time proportional to its number of tasks.</summary>
internal sealed class ReauctionInterval(CrewState crew)
{
    /// <summary>
    /// A failure or a change of speed counts as this many awards, which is also the cap on the count.
    /// </summary>
    private const int MaxAwards = 4;

    /// <summary>A crew with fewer agents than this holds a re-auction after every award.</summary>
    private const int ManyAgents = 24;

    /// <summary>A larger crew waits between re-auctions for at most one award per this many agents.</summary>
    private const int AgentsPerAward = 6;

    private int _awards;
    private int _speedChanges;

    /// <summary>The awards since the last re-auction, in intervals; from 1.</summary>
    public int Awards => Math.Max(1, _awards / Length);

    /// <summary>
    /// The number of awards between re-auctions. It grows with the crew, because a re-auction asks all agents while an
    /// award changes one queue. It also grows as queues get shorter, because there is less to gain.
    /// </summary>
    private int Length
    {
        get
        {
            long byQueues = (long)crew.Agents * crew.Agents / ManyAgents / Math.Max(1, crew.In(TaskPhase.Held).Count);
            return crew.Agents < ManyAgents ? 1 : (int)Math.Clamp(byQueues, 1, crew.Agents / AgentsPerAward);
        }
    }

    /// <summary>Open tasks do not wait for the interval: they have found no bidder, and may fit after a move.</summary>
    public bool IsDue(SimTime now) =>
        Length == 1 || _awards >= Length || now < crew.Plan.Opening || crew.In(TaskPhase.Open).Count > 0;

    public void Note(AllocationChange changes)
    {
        if ((changes & (AllocationChange.Lost | AllocationChange.Back)) != 0 || _speedChanges != crew.SpeedChanges)
        {
            _speedChanges = crew.SpeedChanges;
            _awards += MaxAwards * Length;
        }
        else if ((changes & AllocationChange.Outdated) != 0)
        {
            _awards += Length;
        }
        else if ((changes & AllocationChange.Awarded) != 0)
        {
            _awards++;
        }

        _awards = Math.Min(MaxAwards * Length, _awards);
    }

    public void Reset() => _awards = 0;
}
