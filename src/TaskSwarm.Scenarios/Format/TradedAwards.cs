using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Format;

/// <summary>Tells the author of a strategy how much of a result is due to the trades that followed it.</summary>
internal sealed class TradedAwards(string strategy) : IRunReader, IAdviceSource
{
    /// <summary>For each task, the winner of its last call and its last holder.</summary>
    private readonly SortedDictionary<int, (AgentId Winner, AgentId Holder)> _awards = [];

    public IReadOnlyList<string> Advice => _awards.Count == 0 ? [] :
    [
        Invariant($"Awards of {strategy} that were traded away: {Traded:N0} of {_awards.Count:N0}. Trades ")
            + "also reorder an agent's work. To see the strategy alone, add --set allocation.rule=plain.",
    ];

    private int Traded => _awards.Values.Count(static award => award.Winner != award.Holder);

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case TaskAwarded award:
                bool isMoved = _awards.TryGetValue(award.Task.Number, out (AgentId Winner, AgentId) before);
                _awards[award.Task.Number] = (isMoved ? before.Winner : award.Winner, award.Winner);
                break;
            case TaskReannounced { Reason.Code: not ReasonCode.Replanned } again:
                _awards.Remove(again.Task.Number);
                break;
        }
    }
}
