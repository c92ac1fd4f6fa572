using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;

namespace TaskSwarm.Crews.Agents;

/// <summary>A <see cref="QueueChanged"/> that its worker confirms with <see cref="QueueNoticeHeard"/>.</summary>
internal sealed record QueueNotice(int Number, QueueChanged Change) : IUnrecordedMessage
{
    public int SizeBytes => Change.SizeBytes + sizeof(int);
}

internal sealed record QueueNoticeHeard(int Number) : IUnrecordedMessage;

/// <summary>Tells workers their new queue positions. On a lossy network it repeats that until they confirm it: a worker
/// that has missed one notice would mix two plans, and travel to and fro.</summary>
internal sealed class QueueNotices(CrewState crew)
{
    /// <summary>At 40 % message loss, all of them are lost in one case of 10,000.</summary>
    private const int MaxNotices = 10;

    /// <summary>The number of the last notice to each worker that has not confirmed it.</summary>
    private readonly SortedDictionary<int, int> _unconfirmed = [];
    private int _number;

    public void Send(AgentContext context, int worker, IEnumerable<int> reordered)
    {
        if (context.IsNetworkLossy)
        {
            SendWholeQueue(context, worker, count: 1);
        }
        else
        {
            context.Send(CrewAgents.AgentOf(worker), ChangeOf(reordered));
        }
    }

    /// <summary>Has the members of a new team confirm their queues. One that has missed its <see cref="Join"/> would
    /// set out only when the leader has arrived and asks for it.</summary>
    public void OnTeamFormed(AgentContext context, int task)
    {
        foreach (int member in context.IsNetworkLossy ? crew[task].Team.Skip(1) : [])
        {
            SendWholeQueue(context, member, count: 1);
        }
    }

    public void OnHeard(int worker, QueueNoticeHeard heard)
    {
        if (_unconfirmed.GetValueOrDefault(worker) == heard.Number)
        {
            _unconfirmed.Remove(worker);
        }
    }

    public void OnTimer(AgentContext context, RepeatTag tag, WorkerUpdates updates)
    {
        if (_unconfirmed.GetValueOrDefault(tag.Worker) == tag.Number && tag.Count < MaxNotices)
        {
            updates.RepeatJoins(context, tag.Worker);
            SendWholeQueue(context, tag.Worker, tag.Count + 1);
        }
    }

    /// <summary>Each notice has the whole queue, so that it replaces all before it.</summary>
    private void SendWholeQueue(AgentContext context, int worker, int count)
    {
        _unconfirmed[worker] = ++_number;
        IEnumerable<int> held = crew.CurrentOf(worker).Where(task => crew[task].Phase == TaskPhase.Held);
        context.Send(CrewAgents.AgentOf(worker), new QueueNotice(_number, ChangeOf(held)));
        context.Schedule(crew.Plan.ContractNet.ReplyWithin, new RepeatTag(worker, _number, count));
    }

    private QueueChanged ChangeOf(IEnumerable<int> tasks) => new([.. tasks.Select(task => (task, crew[task].Order))]);

    internal sealed record RepeatTag(int Worker, int Number, int Count) : IUnrecordedMessage;
}
