using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm;

/// <summary>Explains why a program's tasks waited for their allocation, with remedies in terms of the library's API.
/// </summary>
internal sealed class SwarmWaits(LinkSpec link, int agents)
    : AllocationWaits(IsNarrow(link, agents) ? ForNarrowLink : ForLatency, nameof(ContractNetOptions.ReplyWithin)),
        IMessageReader
{
    private const string ForNarrowLink =
        "Calls for bids fill the link: try more BitsPerSecond, or a Directory, which calls fewer participants.";

    private const string ForLatency =
        "Each task waits for its bids, and a participant wins at most one in a round trip: try a lower latency, or "
        + "fewer and longer tasks.";

    /// <summary>Excludes tasks with predecessors or a time window, since the events do not show when they became ready.
    /// </summary>
    public void OnMessage(in MessageRecord record)
    {
        if (record.Message is AcceptProposal { Task: { After.Count: > 0 } or { WindowStart.Micros: > 0 } } award)
        {
            LeaveOut(award.Task.Id);
        }
    }
}
