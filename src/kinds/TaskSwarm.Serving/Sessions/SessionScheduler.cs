using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Requests;
using TaskSwarm.Serving.Routing;

namespace TaskSwarm.Serving.Sessions;

/// <summary>
/// Takes the sessions of a router through their graphs: begins each step when those before it have ended, counts
/// answers and votes, runs tools, and ends the session. It only decides; the router carries out its
/// <see cref="SessionAction"/>s after each reaction, and sets a timer for <see cref="NextTime"/>.
/// </summary>
internal sealed class SessionScheduler(
    ServingPlan plan, FleetView fleet, ContractNetInitiator contractNet, ExpectedOutputs outputs)
{
    // What the agenda has in place of a step. A step that ends at the deadline is in time.
    private const int Arrival = -1;
    private const int Expiry = int.MaxValue;

    private readonly SortedSet<(long At, int Session, int Step)> _agenda = [];
    private readonly SortedDictionary<int, OpenSession> _open = [];
    private readonly SortedSet<(int Session, int Step)> _votes = [];
    private readonly ToolQueues _tools = new();
    private readonly SessionBudgets _budgets = new(plan, fleet, outputs);
    private readonly SessionTargets _targets = new(plan, outputs);

    [Transient]
    private readonly Queue<SessionAction> _actions = [];

    /// <summary>The requests that the present change of a session sends, unless it ends the session.</summary>
    [Transient]
    private readonly List<Request> _ready = [];

    /// <summary>When the next session arrives, or a delay, a tool or a deadline ends; null if none will.</summary>
    public SimTime? NextTime => _agenda.Count == 0 ? null : new SimTime(_agenda.Min.At);

    /// <summary>Whether the timer for <see cref="NextTime"/> has to be set again.</summary>
    public bool NeedsTimer { get; set; }

    public bool HasActions => _actions.Count > 0;

    /// <summary>Whether anything will happen without a further answer.</summary>
    public bool HasPlans => _agenda.Count > 0 || HasActions;

    public SessionAction TakeAction() => _actions.Dequeue();

    /// <summary>Waits for the arrival of the session that begins with a request.</summary>
    public void Expect(Request first) => Plan(first.Arrival, first.Number, Arrival);

    /// <summary>Handles all that is due. After an outage of the router, calls are timed from when they were due.
    /// </summary>
    public void OnTime(SimTime now)
    {
        while (NextTime is SimTime at && at <= now)
        {
            (_, int number, int step) = _agenda.Min;
            _agenda.Remove(_agenda.Min);
            NeedsTimer = true;
            OpenSession session = step == Arrival ? Open(number, at) : _open[number];
            if (step == Expiry || now > session.Deadline)
            {
                Fail(now, session, new SessionReason.PastDeadline());
            }
            else if (step == Arrival)
            {
                Release(now, session, [.. Enumerable.Range(0, session.Awaited.Count).Where(session.IsFree)]);
            }
            else
            {
                OnDue(now, session, step);
            }

            Send(session, at);
        }
    }

    public void OnAwarded(Request request, int model)
    {
        if (plan.SessionBudgetOf(request) is not null && _open.TryGetValue(request.Session, out OpenSession? session))
        {
            session.Account.Expect(request.Number, _budgets.PriceOf(request, model));
        }
    }

    public void OnBill(CallBilled bill) =>
        _open.GetValueOrDefault(plan.Requests[bill.Request].Session)?.Account.Bill(bill.Request, bill.Price);

    /// <summary>Handles the answer of a model to a request.</summary>
    public void OnAnswer(SimTime now, Request request, int model)
    {
        if (Close(request) is not { } session)
        {
            return;
        }

        if (session.Account.AwaitsBill(request.Number))
        {
            session.Account.Expect(
                request.Number, plan.Models[model].Price.OfThousand(request.Prompt, cached: 0, request.Output));
        }

        _targets.NoteAnswer(session, request);
        session.Steps[request.Step].Answers.Add((plan.IsRight(model, request), plan.QualityOf(model, request)));
        Review(now, session, request.Step);
    }

    /// <summary>Handles a request that has failed or expired.</summary>
    public void OnGivenUp(SimTime now, Request request)
    {
        if (Close(request) is { } session)
        {
            Review(now, session, request.Step);
        }
    }

    /// <summary>Replaces the voters whose models are down now, or ends their votes without them.</summary>
    public void OnFleetChanged(SimTime now)
    {
        foreach ((int session, int step) in _votes.ToArray())
        {
            if (_votes.Contains((session, step)))
            {
                Review(now, _open[session], step);
            }
        }
    }

    private OpenSession Open(int number, SimTime arrival)
    {
        SessionGraph graph = plan.GraphOf(number);
        SimDuration? limit = graph.Name is null ? null : plan.StreamOf(plan.Requests[number]).Deadline;
        var session = new OpenSession
        {
            Number = number,
            Deadline = (arrival + limit) ?? SimTime.Never,
            Awaited = [.. graph.Steps.Select(step => step.After.Length)],
        };
        _open[number] = session;
        if (limit is not null)
        {
            Plan(session.Deadline, number, Expiry);
        }

        return session;
    }

    /// <summary>Notes that a request has ended. Returns its session, if that was waiting for it.</summary>
    private OpenSession? Close(Request request) => _open.TryGetValue(request.Session, out OpenSession? session)
        && session.Steps.TryGetValue(request.Step, out OpenStep? step) && step.Pending.Remove(request.Number)
            ? session
            : null;

    /// <summary>Goes on with steps that wait for no other any more.</summary>
    private void Release(SimTime now, OpenSession session, List<int> steps)
    {
        foreach (int step in steps.TakeWhile(_ => _open.ContainsKey(session.Number)))
        {
            session.Steps[step] = new OpenStep();
            if (StepOf(session, step).Delay.Micros > 0 || StepOf(session, step).Work is StepWork.Pause)
            {
                Wait(session, step, now + StepOf(session, step).Delay);
            }
            else
            {
                Begin(now, session, step);
            }
        }
    }

    private void OnDue(SimTime now, OpenSession session, int step)
    {
        OpenStep open = session.Steps[step];
        open.DueAt = null;
        if (open.BeganAt is SimTime began && StepOf(session, step).Work is StepWork.Tool tool)
        {
            var used = new ToolUsed(session.Number, step, tool.Name, open.AskedAt, began);
            _actions.Enqueue(new SessionAction.Emit(used));
            End(now, session, step, isRight: true);
        }
        else
        {
            Begin(now, session, step);
        }
    }

    private void Begin(SimTime now, OpenSession session, int step)
    {
        switch (StepOf(session, step).Work)
        {
            case StepWork.Calls calls:
                BeginCalls(now, session, step, calls);
                break;
            case StepWork.Pause:
                End(now, session, step, isRight: true);
                break;
            case StepWork.Tool tool:
                session.Steps[step].AskedAt = now;
                if (tool.Capacity is not int most
                    || _tools.TryTake(ToolOf(session, step), most, (session.Number, step)))
                {
                    StartTool(now, session, step);
                }
                else
                {
                    _actions.Enqueue(new SessionAction.Emit(new ToolQueued(session.Number, step, tool.Name)));
                }

                break;
        }
    }

    private void StartTool(SimTime now, OpenSession session, int step)
    {
        var tool = (StepWork.Tool)StepOf(session, step).Work;
        OpenStep open = session.Steps[step];
        open.BeganAt = now;
        _actions.Enqueue(new SessionAction.Emit(new ToolBegun(session.Number, step, tool.Name, open.AskedAt)));
        Wait(session, step, now + tool.Takes);
    }

    private void BeginCalls(SimTime now, OpenSession session, int step, StepWork.Calls calls)
    {
        OpenStep open = session.Steps[step];
        int[] all = [.. Enumerable.Range(session.Number + calls.First, calls.Count)];
        int[] wanted = calls.IsVote && Array.FindAll(all, IsReachable) is [_, ..] voters ? voters : all;
        int most = calls.IsVote ? calls.Needed : calls.Count;
        List<Request> sent = _budgets.Affordable(session, wanted.Select(number => plan.Requests[number]), most);
        if (sent.Count < Math.Min(most, wanted.Length) && now < session.Account.BillsDueAt)
        {
            // Cancelled calls cost less than was set aside for them.
            Wait(session, step, session.Account.BillsDueAt);
        }
        else if (sent.Count < (calls.IsVote ? 1 : calls.Needed))
        {
            Fail(now, session, new SessionReason.OverBudget());
        }
        else
        {
            if (calls.IsVote)
            {
                open.Unsent.AddRange(all);
                _votes.Add((session.Number, step));
            }

            Ask(session, open, sent);
        }
    }

    private void Ask(OpenSession session, OpenStep step, List<Request> requests)
    {
        foreach (Request request in requests)
        {
            step.Unsent.Remove(request.Number);
            step.Pending.Add(request.Number);
            _budgets.Reserve(session, request);
            _ready.Add(request);
        }
    }

    /// <summary>Ends a step of calls if its answers suffice, and the session if they never will.</summary>
    private void Review(SimTime now, OpenSession session, int step)
    {
        OpenStep open = session.Steps[step];
        var calls = (StepWork.Calls)StepOf(session, step).Work;
        if (now >= session.Deadline)
        {
            Fail(now, session, new SessionReason.PastDeadline());
        }
        else if (calls.IsVote ? HasVoted(session, open, calls.Needed) : open.Answers.Count == calls.Needed)
        {
            End(now, session, step, calls.IsVote ? open.IsMajorityRight : open.Answers.TrueForAll(a => a.IsRight));
        }
        else if (open.Answers.Count + open.Pending.Count < (calls.IsVote ? 1 : calls.Needed))
        {
            Fail(now, session, new SessionReason.CallFailed());
        }

        Send(session, now);
    }

    /// <summary>Whether a vote is over. If it is not, other models are asked in place of those that are down.</summary>
    private bool HasVoted(OpenSession session, OpenStep vote, int votes)
    {
        if (2 * vote.Lead > votes || vote.Answers.Count == votes)
        {
            return true;
        }

        IEnumerable<Request> spare = vote.Unsent.Where(IsReachable).Select(number => plan.Requests[number]);
        int missing = votes - vote.Answers.Count - vote.Pending.Count(IsReachable);
        Ask(session, vote, _budgets.Affordable(session, spare, missing));
        return vote.Answers.Count > 0 && !vote.Pending.Exists(IsReachable);
    }

    private bool IsReachable(int number)
    {
        Request request = plan.Requests[number];
        double output = outputs.Of(request);
        return plan.Members.Any(one => fleet.MayAnswer(one.Index, request, output) && !contractNet.IsFailed(one));
    }

    private void End(SimTime now, OpenSession session, int step, bool isRight)
    {
        SessionGraph graph = plan.GraphOf(session.Number);
        Leave(now, session, step);
        int passed = step;
        if (graph.Steps[step].Check is { } check)
        {
            bool isWrong = session.Wrong.Exists(i => i >= check.Start && i < step && graph.Steps[i].Entry == check.Of);
            if (isWrong ? check.PassesWrong : check.PassesRight)
            {
                passed = check.Last;
            }
            else if (step == check.Last)
            {
                Fail(now, session, new SessionReason.NonePassed());
                return;
            }
            else
            {
                session.Wrong.RemoveAll(i => i >= check.Start && i < step);
            }
        }
        else if (!isRight)
        {
            session.Wrong.Add(step);
        }

        List<int> free = session.FreedBy(graph.SuccessorsOf(passed));
        if (free.Count > 0 || session.Steps.Count > 0)
        {
            Release(now, session, free);
        }
        else
        {
            _targets.NoteDone(session);
            Finish(now, session, name => new SessionDone(session.Number, name, session.Wrong.Count == 0));
        }
    }

    private void Fail(SimTime now, OpenSession session, SessionReason reason) =>
        Finish(now, session, name => new SessionFailed(session.Number, name, reason));

    private void Finish(SimTime now, OpenSession session, Func<string, DomainEvent> ending)
    {
        _open.Remove(session.Number);
        NeedsTimer |= _agenda.Remove((session.Deadline.Micros, session.Number, Expiry));
        foreach (int step in session.Steps.Keys.ToArray())
        {
            Leave(now, session, step);
        }

        if (plan.GraphOf(session.Number).Name is { } name)
        {
            _actions.Enqueue(new SessionAction.Emit(ending(name)));
        }
    }

    /// <summary>Gives up all that a step still has: its timer, its tool and its calls.</summary>
    private void Leave(SimTime now, OpenSession session, int step)
    {
        OpenStep open = session.Steps[step];
        session.Steps.Remove(step);
        _votes.Remove((session.Number, step));
        NeedsTimer |= open.DueAt is SimTime due && _agenda.Remove((due.Micros, session.Number, step));
        if (open.BeganAt is not null && StepOf(session, step).Work is StepWork.Tool { Capacity: not null }
            && _tools.Release(ToolOf(session, step), _open.ContainsKey) is (int next, int itsStep))
        {
            StartTool(now, _open[next], itsStep);
        }

        // At the deadline they expire by themselves.
        foreach (int request in now < session.Deadline ? open.Pending : [])
        {
            _actions.Enqueue(new SessionAction.Cancel(request));
            if (contractNet.HolderOf(new TaskId(request)) == AgentId.None)
            {
                session.Account.Bill(request, 0);
            }
            else
            {
                session.Account.BillsDueAt = now + (plan.TalkTime * 2) + new SimDuration(1);
            }
        }
    }

    /// <summary>Ends a change of a session by sending the requests that it has made ready.</summary>
    private void Send(OpenSession session, SimTime release)
    {
        if (_open.ContainsKey(session.Number))
        {
            _budgets.Share(session, _ready);
            int priority = _targets.PriorityOf(session, _ready, release);
            foreach (Request request in _ready)
            {
                SimTime own = (release + plan.StreamOf(request).Deadline) ?? SimTime.Never;
                _actions.Enqueue(new SessionAction.Send(
                    request.Number, release, request.Role is null ? own : session.Deadline, priority));
            }
        }

        _ready.Clear();
    }

    private void Wait(OpenSession session, int step, SimTime until)
    {
        session.Steps[step].DueAt = until;
        Plan(until, session.Number, step);
    }

    private void Plan(SimTime at, int session, int step)
    {
        _agenda.Add((at.Micros, session, step));
        NeedsTimer = true;
    }

    private SessionStep StepOf(OpenSession session, int step) => plan.GraphOf(session.Number).Steps[step];

    private (int Stream, int Entry) ToolOf(OpenSession session, int step) =>
        (plan.Requests[session.Number].Stream, StepOf(session, step).Entry);
}

/// <summary>What a router has to do for a session.</summary>
internal closed record SessionAction
{
    /// <summary>Announces a request as a task.</summary>
    public sealed record Send(int Request, SimTime Release, SimTime Deadline, int Priority) : SessionAction;

    /// <summary>Cancels a request that is no longer needed.</summary>
    public sealed record Cancel(int Request) : SessionAction;

    public sealed record Emit(DomainEvent Event) : SessionAction;
}
