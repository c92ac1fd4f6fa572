using TaskSwarm.Crews.Protocols;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Agents;

/// <summary>Asks holders to return the tasks that a plan has moved. On a lossy network it repeats that soon, at
/// growing intervals: at the next heartbeat, the holder may have begun the task.</summary>
internal sealed class HandOvers(CrewState crew, ContractNetInitiator contractNet)
{
    /// <summary>At 30 % message loss, all of them or their answers are lost in one case of a million.</summary>
    private const int MaxRequests = 20;

    /// <summary>Messages in a row: a request and its answer, twice if the holder does not know the award yet.</summary>
    private const int MessagesToAnswer = 5;

    /// <summary>By task, the award that is to follow its return, and the number of the last request.</summary>
    private readonly SortedDictionary<int, (PlannedAward Award, int Number)> _awaited = [];
    private int _number;

    public void Begin(AgentContext context, PlannedAward award) => Request(context, award, count: 1);

    public void OnTimer(AgentContext context, RepeatTag tag)
    {
        (PlannedAward award, int number) = _awaited.GetValueOrDefault(tag.Task);
        if (number != tag.Number)
        {
            return;
        }

        _awaited.Remove(tag.Task);
        if (contractNet.IsAskedBack(award.Task) && tag.Count < MaxRequests)
        {
            Request(context, award, tag.Count + 1);
        }
    }

    private void Request(AgentContext context, PlannedAward award, int count)
    {
        int task = award.Task.Number;
        contractNet.AskBack(context, award.Task, ReasonCode.Replanned, award);
        if (context.IsNetworkLossy && crew[task].Team is [int holder, ..])
        {
            _awaited[task] = (award, ++_number);
            SimDuration wait = crew.Tasks.Links.ArrivalAround(holder) * (MessagesToAnswer * count);
            context.Schedule(wait, new RepeatTag(task, _number, count));
        }
    }

    internal sealed record RepeatTag(int Task, int Number, int Count) : IUnrecordedMessage;
}
