using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Peers;

/// <summary>A call that a peer is to make.</summary>
/// <param name="Task">The task.</param>
/// <param name="Called">Whom it calls.</param>
/// <param name="Ceiling">Only lower bids count.</param>
internal sealed record CallTurn(TaskId Task, IReadOnlyList<AgentId> Called, double Ceiling = double.PositiveInfinity);

/// <summary>
/// Decides when a peer calls, and for what. Peers take turns by the rank of their tasks, so that each bid knows the
/// awards before it. When no call has been heard for a while, a peer calls out of turn, and takes up any task for
/// which it can bid itself: its initiator may be lost, or out of reach. Last, it offers idle peers a task of its own.
/// </summary>
internal sealed class CallTurns(PeerWork work)
{
    /// <summary>The tasks that this peer has offered to idle ones, at each price once.</summary>
    private readonly SortedSet<(TaskId Task, AgentId Peer, double Cost)> _offered = [];
    private SimTime _lastCallHeard;
    private int _changesSeen = -1;

    /// <summary>When a turn may come if nothing changes.</summary>
    public SimTime Next { get; private set; } = SimTime.Never;

    private PeerBoard Board => work.Board;

    private SwarmPlan Plan => Board.Plan;

    /// <summary>The longest time from a call until its winner's claim has arrived.</summary>
    private SimDuration Cycle => (Plan.Options.ReplyWithin * Plan.MaxRounds) + (Plan.Arrival * 3);

    public void LookAgain()
    {
        _changesSeen = -1;
        _offered.RemoveWhere(offer => !work.Contacts.IsLive(offer.Peer) || !Board.IsHeld(offer.Task));
    }

    public void OnCallHeard(AgentContext context, AgentId initiator, TaskId task)
    {
        if (initiator != context.Self)
        {
            _lastCallHeard = context.Now;
        }

        if (Board.VacancyOf(task) is Vacancy vacancy)
        {
            vacancy.CalledAt = context.Now;
            vacancy.Reason = null;
        }
    }

    /// <summary>Leaves a task without a winner to whoever can bid for it later.</summary>
    public void OnFruitless(SimTime now, TaskId task)
    {
        if (Board.VacancyOf(task) is Vacancy vacancy)
        {
            vacancy.IsMine = false;
            vacancy.From = now + Plan.PauseAfter(Board.Find(task)!.Setbacks++);
        }
    }

    /// <returns>Null if it is not this peer's turn.</returns>
    public CallTurn? Take(AgentContext context)
    {
        if (_changesSeen == Board.Changes && context.Now < Next)
        {
            return null;
        }

        Next = SimTime.Never;
        CallTurn? turn = (Own(context.Now) ?? TakenUp(context)) is TaskId task
            ? new CallTurn(task, [.. Plan.Settings.Agents.Where(peer => MayCall(peer, task))])
            : Offer(context);
        _changesSeen = turn is null ? Board.Changes : -1;
        return turn;
    }

    /// <summary>A peer cannot know who is in range now, so it calls all that it has heard of lately.</summary>
    private bool MayCall(AgentId peer, TaskId task) => Plan.CanDo(peer, task) && work.Contacts.IsLive(peer);

    private TaskId? Own(SimTime now)
    {
        bool isInTurn = true;
        foreach (Vacancy vacancy in Board.Vacancies)
        {
            // Tasks that appear at once are known to all after one message.
            if (vacancy.IsMine && IsDue(
                now, isInTurn ? SimTime.Max(vacancy.From, vacancy.Since + Plan.Arrival) : OutOfTurn(vacancy)))
            {
                return vacancy.Task;
            }

            isInTurn &= vacancy.IsMine || (vacancy.CalledAt < SimTime.Never && now >= vacancy.CalledAt + Cycle);
        }

        return null;
    }

    /// <summary>Of the first rank with a task for which the peer can bid, the one that costs it least.</summary>
    private TaskId? TakenUp(AgentContext context)
    {
        (TaskId Task, double Cost)? best = null;
        foreach (Vacancy vacancy in Board.Vacancies.Where(vacancy => !vacancy.IsMine))
        {
            if (best is { } found && Plan[found.Task].Rank < Plan[vacancy.Task].Rank)
            {
                break;
            }

            SimTime from = Plan.IsMission
                ? SimTime.Max(vacancy.From, vacancy.Since + Plan.Arrival)
                : OutOfTurn(vacancy);
            if (IsDue(context.Now, from) && work.Bid(context, Board.SpecOf(vacancy.Task)) is { Refusal: null } bid
                && !(best?.Cost <= bid.Cost))
            {
                best = (vacancy.Task, bid.Cost);
            }
        }

        return best?.Task;
    }

    /// <summary>Offers the task that the peer would finish last to idle peers, at no more than its own bid.</summary>
    private CallTurn? Offer(AgentContext context)
    {
        Claim[] waiting = [.. work.Contacts.Own.Claims.Where(c => !c.IsStarted && !Plan[c.Task].Spec.IsTeamwork)];
        if (waiting.Length == 0 || work.Contacts.Own.Claims.Length < 2
            || !IsDue(context.Now, AfterSilence(work.TookAt)))
        {
            return null;
        }

        Claim last = waiting.MaxBy(static claim => claim.End);
        AgentId[] idle =
            [.. work.Contacts.Live.Where(peer => work.Contacts.IsIdle(peer) && MayCall(peer, last.Task))];
        if (idle.Length == 0 || Board.Find(last.Task) is null)
        {
            return null;
        }

        last = work.Reprice(context, last);
        idle = [.. idle.Distinct().Where(peer => !_offered.Contains((last.Task, peer, last.Cost)))];
        foreach (AgentId peer in idle)
        {
            _offered.Add((last.Task, peer, last.Cost));
        }

        return idle.Length > 0 ? new CallTurn(last.Task, idle, last.Cost) : null;
    }

    /// <summary>Calls that never cease hold nobody up for longer than two leases.</summary>
    private SimTime OutOfTurn(Vacancy vacancy) => SimTime.Max(
        vacancy.From, SimTime.Min(AfterSilence(vacancy.Since), Staggered(vacancy.Since + (Plan.Options.Lease * 2))));

    private SimTime AfterSilence(SimTime from) => Staggered(SimTime.Max(from, _lastCallHeard));

    /// <summary>Each peer waits a message longer than the one before it, so that it hears that one's call.</summary>
    private SimTime Staggered(SimTime from) => from + Cycle + (Plan.Arrival * Plan.IndexOf(Board.Self));

    private bool IsDue(SimTime now, SimTime at)
    {
        if (at > now)
        {
            Next = SimTime.Min(Next, at);
        }

        return at <= now;
    }
}
