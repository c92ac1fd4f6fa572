using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Protocols;

/// <summary>How long a <see cref="PeerWatch"/> lets a peer be silent.</summary>
/// <remarks>
/// With an <see cref="Accrual"/> it is an accrual failure detector (Hayashibara, Défago, Yared and Katayama, SRDS
/// 2004): it estimates the loss rate from the gaps between heartbeats, and extends the timeout by a grace period until
/// message loss is an unlikely cause of the silence. The gaps are modelled as geometric, not normal, since they are
/// multiples of the heartbeat interval.
/// </remarks>
/// <param name="Timeout">The longest silence without losses.</param>
/// <param name="Accrual">The heartbeat, and how many may be missed without a grace; null for a fixed timeout.</param>
internal sealed record SilencePolicy(SimDuration Timeout, (SimDuration Heartbeat, int Missed)? Accrual = null)
{
    /// <summary>The accepted chance that a peer is suspected by losses alone; the threshold phi is 4.</summary>
    private const double FalseSuspicionChance = 1e-4;

    /// <summary>Limits the time to notice a failure, in heartbeats. Reached at a loss of 50 %.</summary>
    private const int MaxBeats = 32;

    public SimDuration GraceAt(double loss)
    {
        if (loss == 0 || Accrual is not var (heartbeat, missed))
        {
            return SimDuration.Zero;
        }

        // A heartbeat counts only if its acknowledgement arrives too.
        double failure = 1 - ((1 - loss) * (1 - loss));
        int beats = 1;
        for (double chance = failure; chance > FalseSuspicionChance && beats < MaxBeats; chance *= failure)
        {
            beats++;
        }

        return heartbeat * Math.Max(0, beats - missed);
    }
}

/// <summary>Exponentially decaying counts of the messages that were expected and of those that were lost.</summary>
internal readonly record struct LossRate(double Due, double Lost)
{
    /// <summary>The estimated probability that a message is lost; biased low while there are few samples.</summary>
    public double Chance => Lost / (Due + 2);

    /// <summary>
    /// Adds new counts, and decays the old counts so that about <paramref name="memory"/> messages are covered.
    /// </summary>
    public LossRate With(int due, int lost, double memory)
    {
        double kept = Math.Max(0, 1 - (due / memory));
        return new LossRate((Due * kept) + due, (Lost * kept) + lost);
    }
}
