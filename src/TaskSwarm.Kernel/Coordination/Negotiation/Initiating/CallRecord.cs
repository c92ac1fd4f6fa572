using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>The part of a task's latest call that outlasts it, because the award or the back-off depends on it.
/// </summary>
internal sealed class CallRecord
{
    /// <summary>The agents that received the call; with a directory, only its last group.</summary>
    public List<AgentId> Called { get; } = [];

    /// <summary>The part terms sent with the call; null unless the task is a subcontracted part.</summary>
    public PartTerms? Part { get; set; }

    /// <summary>The last ceiling that the award rule has set since the task was announced.</summary>
    public double Ceiling { get; set; } = double.PositiveInfinity;

    /// <summary>The end time that each bid states, if any, by bidder; filled only when a directory is used.</summary>
    public SortedDictionary<int, SimTime> Ends { get; } = [];

    /// <summary>Reasons of refusals with their counts, in order of arrival.</summary>
    public List<(Reason Why, int Count)> Refusals { get; } = [];

    /// <summary>How many agents have not answered in time.</summary>
    public int Silent { get; set; }

    /// <summary>The agents whose answers were missing when a call last ended; null for none.</summary>
    public SortedSet<AgentId>? Unanswered { get; set; }

    /// <summary>How many consecutive rounds have ended with missing answers and no bid.</summary>
    public int RoundsInVain { get; set; }

    /// <summary>Null before the first call, and if <see cref="ConcurrentCalls"/> is not used.</summary>
    public CallState? Concurrent { get; set; }

    public void CountRefusal(Reason why)
    {
        for (int i = 0; i < Refusals.Count; i++)
        {
            if (Refusals[i].Why == why)
            {
                Refusals[i] = (why, Refusals[i].Count + 1);
                return;
            }
        }

        Refusals.Add((why, 1));
    }

    /// <summary>Resets the counts of refusals and missing answers.</summary>
    public void ForgetAnswers()
    {
        Refusals.Clear();
        Silent = 0;
    }
}
