using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <summary>A worker's inputs and outputs, which go directly from producer to consumer.</summary>
internal sealed class Supplies(WorkerPlanView member, WorkQueue queue)
{
    private readonly Dictionary<int, (SimTime End, int Attempt)> _made = [];
    private readonly Downloads _downloads = new(member);

    /// <summary>For each input whose transfer has broken off, when to ask for the rest.</summary>
    private readonly SortedDictionary<int, SimTime> _resumeAt = [];

    /// <summary>For each output that is not made yet, the requests of the agents that want it.</summary>
    private readonly SortedDictionary<int, SortedDictionary<int, FetchByTurn>> _subscribers = [];

    /// <summary>
    /// The time slot that each output has on the shared link, so that a repeated request reserves no second slot.
    /// </summary>
    private readonly SortedDictionary<(int Task, int Consumer), LinkTurn> _sent = [];

    /// <summary>
    /// How many interruptions each consumer has reported. Each interruption gets one new time slot on the link.
    /// </summary>
    private readonly SortedDictionary<(int Task, int Consumer), int> _breaks = [];
    private readonly Link _sending = new();

    /// <summary>When and under which award this worker finished a task; null if it has not.</summary>
    public (SimTime End, int Attempt)? Made(int task) =>
        _made.TryGetValue(task, out (SimTime End, int Attempt) made) ? made : null;

    /// <summary>Who sent an input, and when; null if it has not been sent.</summary>
    public (int From, SimTime Since)? Received(int task) => _downloads.Find(task);

    /// <summary>When all inputs have arrived; <see cref="SimTime.Never"/> while one has not been sent.</summary>
    public SimTime ReadyAt(Job job)
    {
        SimTime ready = SimTime.Zero;
        for (int i = 0; i < job.Terms.Inputs.Count && ready < SimTime.Never; i++)
        {
            ready = SimTime.Max(ready, ArrivalOf(job.Terms.Inputs[i]) ?? SimTime.Never);
        }

        return ready;
    }

    /// <summary>
    /// When all inputs are expected to have arrived. An unsent input is assumed to leave when the dispatcher expects it
    /// to be produced, but not before now.
    /// </summary>
    public SimTime ExpectedAt(CrewTerms terms, SimTime now) =>
        terms.Inputs.Count == 0 ? SimTime.Zero : ExpectedAt(terms, _ => now);

    /// <summary>
    /// When a task can begin if its award arrives at <paramref name="arrival"/> and its inputs are requested only then.
    /// </summary>
    public SimTime ReadyAfterAward(CrewTerms terms, SimTime arrival) => terms.Inputs.Count == 0
        ? arrival
        : SimTime.Max(arrival, ExpectedAt(terms, from => Link.FetchedFrom(member.Plan, from, member.Index, arrival)));

    public void Subscribe(AgentContext context, Job job)
    {
        foreach (InputSource input in job.Terms.Inputs)
        {
            _downloads.Watch(input.Task, input.Bytes);
            if (Lacks(input.Task))
            {
                Subscribe(context, input.Task, input.Agent);
            }
        }
    }

    /// <summary>
    /// Withdraws the requests for a removed job's inputs so that they do not occupy shared links, unless another job
    /// needs them.
    /// </summary>
    public void Unsubscribe(AgentContext context, Job job)
    {
        foreach (InputSource input in job.Terms.Inputs.Where(i => NeedsTurn(i) && AwaitedInput(i.Task) is null))
        {
            context.Send(AgentOf(input.Agent), new FetchWithdrawn(input.Task));
        }
    }

    public void OnWithdrawn(AgentId consumer, int task) => _subscribers.GetValueOrDefault(task)?.Remove(consumer.Index);

    /// <inheritdoc cref="Downloads.OnRestart"/>
    public void OnRestart(AgentContext context, SimTime crashedAt) =>
        _downloads.OnRestart(context, crashedAt, queue.Jobs.SelectMany(job => job.Terms.Inputs));

    /// <summary>
    /// Requests the rest of each interrupted input transfer, and repeats the request until the transfer resumes.
    /// </summary>
    public void ResumeBrokenTransfers(AgentContext context)
    {
        foreach (int task in _downloads.EndBroken(context, context.Now))
        {
            _resumeAt[task] = context.Now;
        }

        if (_resumeAt.Count == 0)
        {
            return;
        }

        foreach ((int task, SimTime at) in _resumeAt.ToArray())
        {
            if (!Lacks(task) || AwaitedInput(task) is not InputSource input)
            {
                _resumeAt.Remove(task);
            }
            else if (at <= context.Now)
            {
                _resumeAt[task] = context.Now + member.Plan.ContractNet.RetryAfter;
                Subscribe(context, task, input.Agent);
            }
        }
    }

    /// <summary>
    /// Continues the transfer of a task's output at another rate. The whole transfer takes <paramref name="before"/>
    /// microseconds at the old rate and <paramref name="after"/> at the new rate.
    /// </summary>
    public void Retime(int task, SimTime now, long before, long after) => _downloads.Retime(task, now, before, after);

    /// <summary>
    /// Tells the producers the new planned starts of reordered tasks. Only on shared links, where producers send
    /// outputs in the order of need.
    /// </summary>
    public void OnReordered(AgentContext context, IEnumerable<int> tasks)
    {
        if (!member.Plan.SharesLinks)
        {
            return;
        }

        foreach (Job job in tasks.Select(task => queue.Find(task)).OfType<Job>())
        {
            Subscribe(context, job);
        }
    }

    /// <summary>When to ask again for a job's missing inputs: once the first is overdue. A lossy network may lose an
    /// input that was made long before its planned time, so there it is after a heartbeat at the latest.</summary>
    public SimTime NextRequestFor(AgentContext context, Job job)
    {
        var overdue = SimTime.Min(job.Order.Start, job.Terms.Inputs.Where(i => Lacks(i.Task)).Min(DueOf));
        return context.IsNetworkLossy ? SimTime.Min(overdue, context.Now + member.Plan.ContractNet.Heartbeat) : overdue;
    }

    /// <summary>Repeats the requests for a job's inputs that are overdue or may be lost; false if there are none.
    /// </summary>
    public bool AskAgain(AgentContext context, Job job)
    {
        InputSource[] overdue =
            [.. job.Terms.Inputs.Where(i => Lacks(i.Task) && (context.IsNetworkLossy || context.Now >= DueOf(i)))];
        foreach (InputSource input in overdue)
        {
            Subscribe(context, input.Task, input.Agent);
            context.Send(DispatcherId, new WhereIs(input.Task));
            if (context.Now - SimTime.Max(job.WaitingSince, input.Expected) > member.InputTimeout)
            {
                // The producer may be running but unreachable; the store may have the output too.
                Subscribe(context, input.Task, InputSource.Store);
            }
        }

        return overdue.Length > 0;
    }

    public void Redirect(AgentContext context, SourceIs source)
    {
        InputSource Redirected(InputSource input) =>
            input.Task == source.Task ? input with { Agent = source.Agent, Expected = source.Expected } : input;
        Job[] consumers = [.. queue.Jobs.Where(j => j.Awaits(source.Task))];
        foreach (Job job in consumers)
        {
            job.Terms = job.Terms with { Inputs = [.. job.Terms.Inputs.Select(Redirected)] };
        }

        if (consumers.Length > 0 && Lacks(source.Task))
        {
            Subscribe(context, source.Task, source.Agent);
        }
    }

    /// <inheritdoc cref="Downloads.Begin"/>
    public void Receive(AgentContext context, int from, Output output, SimTime? ready = null)
    {
        if (Lacks(output.Task))
        {
            _downloads.Begin(context, from, output, BytesOf(output.Task), ready ?? output.Since);
        }
    }

    /// <summary>
    /// Sends the rest of an interrupted output. On a shared link it may reuse the rest of its earlier time slot.
    /// </summary>
    public void Serve(AgentContext context, AgentId consumer, FetchRest rest)
    {
        (int, int) copy = (rest.Task, consumer.Index);
        if (rest.Breaks > _breaks.GetValueOrDefault(copy))
        {
            _breaks[copy] = rest.Breaks;
            if (_sent.Remove(copy, out LinkTurn turn))
            {
                _sending.Release(turn);
            }
        }

        Serve(context, consumer, new FetchByTurn(rest.Task, member.Plan.SharesLinks ? rest.Bytes : 0, context.Now));
    }

    /// <summary>Sends an output to a consumer, now or when it is made.</summary>
    public void Serve(AgentContext context, AgentId consumer, int task) =>
        Serve(context, consumer, new FetchByTurn(task, Bytes: 0, NeededAt: SimTime.Zero));

    /// <inheritdoc cref="Serve(AgentContext, AgentId, int)"/>
    public void Serve(AgentContext context, AgentId consumer, FetchByTurn fetch)
    {
        if (Made(fetch.Task) is { } made)
        {
            Send(context, consumer, fetch, SimTime.Max(made.End, context.Now));
            return;
        }

        _subscribers.GetOrAdd(fetch.Task, static _ => [])[consumer.Index] = fetch;
    }

    public void Deliver(AgentContext context, int task, int attempt, SimTime end)
    {
        _made[task] = (end, attempt);
        if (_subscribers.Remove(task, out SortedDictionary<int, FetchByTurn>? subscribers))
        {
            foreach ((int consumer, FetchByTurn wanted) in subscribers.OrderBy(subscriber => subscriber.Value.NeededAt))
            {
                Send(context, new AgentId(consumer), wanted, end);
            }
        }
    }

    private SimTime ExpectedAt(CrewTerms terms, Func<int, SimTime> earliestFrom) => Link.ArrivalOf(
        member.Plan, member.Index, terms.Inputs.Select(input => ArrivalOf(input) is SimTime here
            ? (member.Index, 0, here)
            : (input.Agent, _downloads.MissingOf(input.Task, input.Bytes),
                DepartureOf(input, terms, earliestFrom(input.Agent)))));

    /// <summary>
    /// When an input is expected to leave its sender. An award states that time, but a call for proposals goes to all
    /// bidders and states only the next free slot on the sender's link. So a bidder corrects the time for its own link,
    /// and for outputs that it produces itself or has already requested.
    /// </summary>
    private SimTime DepartureOf(InputSource input, CrewTerms terms, SimTime earliest)
    {
        var stated = SimTime.Max(input.Expected, earliest);
        if (!member.Plan.SharesLinks || input.Bytes <= 0 || terms.Team.Contains(member.Index))
        {
            return stated;
        }

        if (queue.Find(input.Task) is Job maker)
        {
            return SimTime.Max(earliest, SimTime.Min(stated, maker.Order.End));
        }

        if (AwaitedInput(input.Task) is InputSource ordered)
        {
            return SimTime.Max(earliest, ordered.Expected);
        }

        IEnumerable<(SimTime, double)> others =
            AwaitedInputs().Where(NeedsTurn).DistinctBy(i => i.Task).Select(i => (i.Expected, i.Bytes));
        return SimTime.Max(stated, Link.FreeAfter(member.Plan, member.Index, _downloads.FreeFrom, others, stated));
    }

    private bool NeedsTurn(InputSource input) => member.Plan.SharesLinks && input is { Bytes: > 0, Agent: >= 0 }
        && input.Agent != member.Index && Lacks(input.Task);

    private IEnumerable<InputSource> AwaitedInputs() =>
        queue.Jobs.Where(static job => !job.Running).SelectMany(static job => job.Terms.Inputs);

    private InputSource? AwaitedInput(int task) =>
        AwaitedInputs().Where(input => input.Task == task).Select(input => (InputSource?)input).FirstOrDefault();

    private void Send(AgentContext context, AgentId consumer, FetchByTurn wanted, SimTime ready)
    {
        if (wanted.Bytes == 0)
        {
            context.Send(consumer, new Output(wanted.Task, ready));
            return;
        }

        if (!_sent.TryGetValue((wanted.Task, consumer.Index), out LinkTurn turn))
        {
            SimDuration length = Link.TimeFor(member.Plan, member.Index, wanted.Bytes);
            _sent[(wanted.Task, consumer.Index)] = turn = _sending.TakeTurn(context.Now, ready, length);
        }

        context.Send(consumer, new OutputByTurn(wanted.Task, ready, SimTime.Max(turn.From, ready)));
    }

    /// <summary>The most bytes of an output that any queued job needs.</summary>
    private double BytesOf(int task) => queue.Jobs.SelectMany(j => j.Terms.Inputs).Where(i => i.Task == task)
        .Select(i => i.Bytes).DefaultIfEmpty(0).Max();

    private static SimTime DueOf(InputSource input) =>
        input.Agent == InputSource.Unknown ? SimTime.Zero : input.Expected;

    private bool Lacks(int task) => !_made.ContainsKey(task) && Received(task) is null;

    private SimTime? ArrivalOf(InputSource input) =>
        Made(input.Task)?.End ?? _downloads.ArrivalOf(input.Task, input.Bytes);

    private void Subscribe(AgentContext context, int task, int source)
    {
        if (source == InputSource.Unknown || source == member.Index)
        {
            return;
        }

        AgentId sender = source == InputSource.Store ? DispatcherId : AgentOf(source);
        if (_downloads.BreaksOf(task) is > 0 and int breaks && BytesOf(task) > 0)
        {
            context.Send(sender, new FetchRest(task, _downloads.MissingOf(task, BytesOf(task)), breaks));
        }
        else if (member.Plan.SharesLinks && source != InputSource.Store)
        {
            SimTime neededAt = queue.Jobs.FirstOrDefault(job => job.Awaits(task))?.Order.Start ?? SimTime.Zero;
            context.Send(sender, new FetchByTurn(task, BytesOf(task), neededAt));
        }
        else
        {
            context.Send(sender, new Fetch(task));
        }
    }
}
