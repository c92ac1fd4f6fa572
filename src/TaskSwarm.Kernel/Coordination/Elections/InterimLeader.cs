using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Elections;

/// <summary>
/// Leads one side of a partition that cannot reach the journal. It knows only what the voters report and the
/// <see cref="Election.CommonTasks"/>. It records results, and auctions, one at a time, the tasks whose holder it has
/// not heard from for a lease.
/// </summary>
/// <remarks>It awards in the name of the role and acknowledges nothing. So holders keep repeating their reports, and
/// the holder of the journal learns of all work when it is heard again, without a hand-over.
/// <para>It does not form teams, split tasks, plan routes, send vehicles for the loads of a broken one, or award a task
/// that needs another task's output. A robot that has driven out of range takes no tasks from it, and returns to its
/// dispatcher instead. The leader that has the journal does not know what this side does, so it may give up a task
/// whose input it wrongly believes to be undone.</para>
/// </remarks>
internal sealed class InterimLeader(SimDuration lease)
{
    private readonly SortedDictionary<int, KnownTask> _open = [];
    private readonly SortedSet<int> _done = [];

    /// <summary>A follower counts as failed at the very end of its lease.</summary>
    private readonly PeerWatch _followers = new(lease - new SimDuration(1));
    private readonly SortedSet<AgentId> _awaited = [];

    /// <summary>The task of the pending call.</summary>
    private int? _called;
    private int _calls;
    private Bid? _best;

    public AgentId Leader { get; init; }

    public int Term { get; init; }

    /// <summary>
    /// Whether a conversation belongs to an interim leader's award, which no FIPA call for proposals precedes.
    /// </summary>
    public static bool HasAwarded(ConversationId conversation) => conversation.Announcement < 0;

    public void Beat(AgentContext context)
    {
        Election election = context.ElectionOf(Leader)!;
        context.SendControl(election.Voters, new InterimBeat(Leader, Term));
        foreach ((TaskSpec task, SimTime knownFrom) in election.CommonTasks)
        {
            // An agent may already hold the task, so it is auctioned only after a lease without such a report.
            if (knownFrom <= context.Now && !_done.Contains(task.Id.Number) && !_open.ContainsKey(task.Id.Number))
            {
                _open[task.Id.Number] = new KnownTask(task, Terms: null, Attempt: 0, AgentId.None, context.Now);
                context.Emit(new TaskAnnounced(task.Id, task.Name, task.Release, task.Due));
            }
        }

        foreach (AgentId follower in _followers.FindSilent(context.Now))
        {
            context.Emit(new FailureDetected(follower));
        }

        if (_called is null)
        {
            CallNext(context);
        }
    }

    public void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is HolderReport report)
        {
            Hear(context, sender, report);
        }
        else if (message is InterimBid bid && bid.Task.Number == _called && _awaited.Remove(sender))
        {
            Hear(context, sender, bid);
        }
    }

    public void OnDeadline(AgentContext context, InterimDeadline deadline)
    {
        if (_called is not null && deadline.Term == Term && deadline.Call == _calls)
        {
            Decide(context);
        }
    }

    private void Hear(AgentContext context, AgentId holder, HolderReport report)
    {
        _followers.Forget(holder);
        if (report.Follows)
        {
            _followers.Watch(holder, context.Now);
        }

        foreach (InformDone result in report.Results)
        {
            TaskId task = result.Conversation.Task;
            _open.Remove(task.Number);
            if (_done.Add(task.Number))
            {
                context.Emit(new TaskCompleted(task, result.Attempt, holder, result.CompletedAt));
            }
        }

        foreach (HeldTask held in report.Held.Where(held => !_done.Contains(held.Task.Id.Number)))
        {
            // A task held for another leader is never re-auctioned here, even if its holder falls silent.
            SimTime heardAt = report.Follows ? context.Now : SimTime.Never;
            _open[held.Task.Id.Number] = new KnownTask(held.Task, held.Terms, held.Attempt, holder, heardAt);
        }
    }

    private void Hear(AgentContext context, AgentId bidder, InterimBid bid)
    {
        if (bid.Cost is double cost && (_best is not Bid best || cost < best.Cost))
        {
            _best = new Bid(bidder, cost);
        }

        if (_awaited.Count == 0)
        {
            Decide(context);
        }
    }

    private void CallNext(AgentContext context)
    {
        Election election = context.ElectionOf(Leader)!;
        SimTime silentSince = context.Now - election.Lease;
        AgentId[] followers = [.. _followers.Live];
        KnownTask? next = _open.Values
            .Where(known => known.HeardAt <= silentSince && context.Now < known.Task.Deadline)
            .MinBy(static known => (known.HeardAt.Micros, -known.Task.Priority));
        if (next is null || followers.Length == 0)
        {
            return;
        }

        _called = next.Task.Id.Number;
        _best = null;
        _awaited.Clear();
        _awaited.UnionWith(followers);
        var call = new InterimCall(Leader, next.Task, next.Terms);
        SimDuration wait = election.Pause + (context.TimeToSend(followers, call.SizeBytes) * 2);
        context.SendControl(followers, call);
        context.ScheduleControl(wait, new InterimDeadline(Leader, Term, ++_calls));
    }

    /// <summary>
    /// Awards the called task to the best bidder. A task that gets no bid, or whose award is lost, is called for again
    /// a lease later.
    /// </summary>
    private void Decide(AgentContext context)
    {
        int number = _called!.Value;
        _called = null;
        SimTime silentSince = context.Now - context.ElectionOf(Leader)!.Lease;
        if (_open.TryGetValue(number, out KnownTask? known) && known.HeardAt <= silentSince)
        {
            KnownTask decided = _best is Bid winner ? Award(context, known, winner) : known;
            _open[number] = decided with { HeardAt = context.Now };
        }

        CallNext(context);
    }

    private KnownTask Award(AgentContext context, KnownTask known, Bid winner)
    {
        int attempt = known.Attempt + 1;
        var conversation = new ConversationId(Leader, known.Task.Id, Announcement: -Term);
        var award = new AcceptProposal(conversation, Awards.Direct, known.Task, attempt) { Terms = known.Terms };
        if (known.Holder != AgentId.None && known.Holder != winner.Bidder)
        {
            context.Emit(new TaskTransferred(known.Task.Id, known.Holder, ReasonCode.HolderUnheard));
        }

        context.Emit(new TaskAwarded(known.Task.Id, attempt, winner.Bidder, winner.Cost));
        context.SendControl([winner.Bidder], new InterimAward(Leader, award));
        return known with { Attempt = attempt, Holder = winner.Bidder };
    }

    /// <summary>
    /// An unfinished task with its latest award. <c>HeardAt</c> is when it was last reported held, announced or
    /// auctioned.
    /// </summary>
    private sealed record KnownTask(TaskSpec Task, IMessage? Terms, int Attempt, AgentId Holder, SimTime HeardAt);
}
