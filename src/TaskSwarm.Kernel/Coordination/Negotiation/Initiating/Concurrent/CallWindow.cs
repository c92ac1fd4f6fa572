using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Limits the number of concurrent calls, and queues the tasks that wait for a call. A bidder wins about one
/// task per round trip, so with many more calls than bidders, most bids would only become stale.</summary>
internal sealed class CallWindow(TaskBook tasks)
{
    /// <summary>Concurrent calls allowed per bidder: a call takes one round trip, or two if its bids have to be
    /// renewed.</summary>
    private const int CallsPerBidder = 2;

    /// <summary>The lowest limit on concurrent calls. It lets the slow agents of a small swarm get work while several
    /// tasks wait for a fast agent.</summary>
    private const int MinCalls = 16;

    /// <summary>The size of a bid plus its rejection, in bytes.</summary>
    private const int ReplyBytes = 2 * 96;

    private readonly List<OpenTask> _calls = [];

    /// <summary>The tasks that wait for a call, with their announcement numbers: the most urgent first, then the
    /// oldest.</summary>
    private readonly SortedDictionary<(Urgency, long Number), (TaskId Task, int Announcement)> _deferred = [];
    private long _deferrals;

    /// <summary>Data of the last call: the number of agents called, the round trip to the nearest of them, and how long
    /// the call's messages occupy the link.</summary>
    private (int Called, SimDuration RoundTrip, SimDuration Airtime) _last;

    private SimDuration _lastCallTime;
    private bool _hasNews;
    private int _seenCalls;

    public Bidders Bidders => History.Bidders;

    public BidHistory History { get; } = new();

    /// <summary>Whether a call may have become ready for its decision, or has ended, since <see cref="Pending"/> was
    /// last called.</summary>
    public bool HasChanged => _hasNews || _seenCalls != tasks.CallCount;

    /// <summary>Whether the link has capacity for a further call. More calls than the link carries in one round trip
    /// would make all bids late.</summary>
    public bool HasRoomOnLink => _last.Airtime * tasks.CallCount <= _last.RoundTrip;

    /// <summary>Whether a further call is allowed, given that the agents can work on <paramref name="capacity"/> tasks
    /// at once.</summary>
    public bool HasRoom(int capacity) =>
        tasks.CallCount < Math.Max(MinCalls, (long)CallsPerBidder * capacity) && HasRoomOnLink;

    /// <summary>The estimated duration of a call: the duration of the last call, or the age of the oldest pending call
    /// if that is longer.</summary>
    public SimDuration CallTimeAt(SimTime now)
    {
        SimDuration age = now - (_calls.Find(static open => open.IsCalling)?.LastCall.Concurrent!.Since ?? now);
        return age > _lastCallTime ? age : _lastCallTime;
    }

    /// <summary>Queues a task for a later call if the limit on concurrent calls is reached, or other tasks are queued
    /// already.</summary>
    /// <returns>Whether the task was queued.</returns>
    public bool Defers(OpenTask open)
    {
        if (_deferred.Count == 0 && HasRoomForBidders())
        {
            return false;
        }

        _deferred.Add((Urgency.Of(open.Task), _deferrals++), (open.Task.Id, open.Announcement));
        _hasNews |= HasRoomForBidders();
        return true;
    }

    /// <summary>Dequeues the next task that waits for a call; null if there is none, or the limit on concurrent calls
    /// is reached.</summary>
    public OpenTask? TakeDeferred()
    {
        while (_deferred.Count > 0 && HasRoomForBidders())
        {
            ((Urgency, long) key, (TaskId task, int announcement)) = _deferred.First();
            _deferred.Remove(key);
            if (tasks.Find(task) is { Phase: InitiatorPhase.Waiting } open && open.Announcement == announcement)
            {
                return open;
            }
        }

        return null;
    }

    /// <summary>The pending calls, the oldest first.</summary>
    public OpenTask[] Pending()
    {
        _calls.RemoveAll(static open => !open.IsCalling);
        _hasNews = false;
        _seenCalls = tasks.CallCount;
        return [.. _calls];
    }

    public void NoteChange() => _hasNews = true;

    /// <summary>Records a finished task's duration for the bid forecast. The first finished task also ends the waits
    /// allowed by <see cref="BidHistory.CanWaitFreely"/>.</summary>
    public void NoteDone(AgentContext context, OpenTask done, AgentId by, SimTime end)
    {
        bool isFirst = !History.IsAnyDone;
        History.LearnTime(context, done, by, end);
        if (!isFirst)
        {
            return;
        }

        _hasNews = true;
        foreach (OpenTask open in _calls)
        {
            open.LastCall.Concurrent!.WaitsFor = AgentId.None;
        }
    }

    public void Begin(OpenTask open, SimTime now)
    {
        open.LastCall.Concurrent = new CallState(now);
        _calls.Remove(open);
        _calls.Add(open);
    }

    public void End(OpenTask open, SimTime now)
    {
        open.LastCall.Concurrent!.DecidedAt = now;
        _lastCallTime = now - open.LastCall.Concurrent.Since;
    }

    /// <summary>Records the start of a round, and which of its agents are slow: distant or silent.</summary>
    /// <param name="context">The initiator's context.</param>
    /// <param name="open">The task.</param>
    /// <param name="callBytes">The size of the call message, in bytes.</param>
    public void BeginRound(AgentContext context, OpenTask open, int callBytes)
    {
        CallState call = open.LastCall.Concurrent!;
        call.Stamp = new CallStamp(open.Round, context.Now, Bidders.Awards);
        call.IsClosed = false;
        call.WaitsFor = AgentId.None;
        call.Slow.Clear();
        if (call.Renewing.Count > 0)
        {
            return;
        }

        call.Favourite = AgentId.None;
        call.RoundTrip = open.LastCall.Called.Min(agent => context.DelaysTo(agent).RoundTrip);
        call.Slow.UnionWith(open.Call.Awaited.Where(
            agent => Bidders.IsSilent(agent) || context.DelaysTo(agent).RoundTrip > call.RoundTrip));
        SimDuration airtime =
            context.TimeToSend(open.LastCall.Called, callBytes + ReplyBytes) - context.TimeToSend([], 0);
        _last = (open.LastCall.Called.Count, call.RoundTrip, airtime);
    }

    /// <summary>Records that a bidder has sent a proposal, even a late one.</summary>
    public void Hear(AgentId bidder, Propose proposal)
    {
        Bidders.NoteAnswer(bidder);
        History.Hear(bidder, proposal);
    }

    /// <summary>Records that a bidder has sent a refusal, even a late one.</summary>
    public void HearRefusal(AgentId bidder) => Bidders.NoteAnswer(bidder);

    /// <summary>Records a bid of the current round, and updates the bid forecast from it.</summary>
    public void Record(OpenTask open, AgentId bidder, SimTime? end)
    {
        CallState call = open.LastCall.Concurrent!;
        var bid = new ReceivedBid(bidder, open.Call.Bids[bidder.Index], end, call.Stamp);
        if (call.Bids.TryGetValue(bidder.Index, out ReceivedBid earlier))
        {
            History.Compare(earlier, bid);
        }

        History.Learn(bid, Bidders.SizeOf(open.Task));
        call.Bids[bidder.Index] = bid;
    }

    /// <summary>Records an answer in the current round, and flags the call for a decision if only slow agents are still
    /// missing.</summary>
    public void NoteAnswer(OpenTask open, AgentId bidder)
    {
        CallState call = open.LastCall.Concurrent!;
        call.Slow.Remove(bidder);
        if (call.WaitsFor == bidder)
        {
            call.WaitsFor = AgentId.None;
        }

        _hasNews |= open.Call.Awaited.Count == call.Slow.Count && call.WaitsFor == AgentId.None;
    }

    /// <summary>Lets a round end without the answers that are overdue.</summary>
    public void NoteOverdue(OpenTask open)
    {
        CallState call = open.LastCall.Concurrent!;
        call.Slow.UnionWith(open.Call.Overdue);
        if (open.Call.Overdue.Contains(call.WaitsFor))
        {
            call.WaitsFor = AgentId.None;
        }

        _hasNews = true;
    }

    /// <summary>Records the end of a round. If an agent was asked to renew its bid and has not done so, its old bid is
    /// rejected.</summary>
    public void CloseRound(AgentContext context, OpenTask open)
    {
        CallState call = open.LastCall.Concurrent!;
        call.IsClosed = true;
        call.WaitsFor = AgentId.None;
        _hasNews = true;
        foreach (AgentId silent in open.Call.Awaited)
        {
            Bidders.NoteSilence(silent);
            call.Unavailable.Add(silent);
        }

        foreach (AgentId bidder in call.Renewing.Where(agent => call.Bids[agent.Index].Call != call.Stamp))
        {
            open.RejectBid(context, bidder, call.Bids[bidder.Index].Call.Round);
        }

        call.Renewing.Clear();
    }

    /// <summary>For each agent, how many pending calls expect it to win, or have it as the directory's first choice.
    /// </summary>
    public Dictionary<AgentId, int> Reservations() => new(
        _calls.Where(static open => open.IsCalling).CountBy(
            static open => open.LastCall.Concurrent!.Favourite == AgentId.None
                ? open.LastCall.Called[0]
                : open.LastCall.Concurrent.Favourite));

    private bool HasRoomForBidders() => HasRoom(Math.Max(_last.Called, Bidders.Count));
}
