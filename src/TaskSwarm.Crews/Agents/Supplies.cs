using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <summary>A worker's inputs and outputs, which go directly from producer to consumer.</summary>
internal sealed class Supplies(CrewMember member, WorkQueue queue)
{
    private readonly SortedDictionary<int, (SimTime End, int Attempt)> _made = [];
    private readonly SortedDictionary<int, (int From, SimTime Since)> _received = [];
    private readonly SortedDictionary<int, SortedSet<int>> _subscribers = [];

    /// <summary>When and under which award this worker finished a task; null if it has not.</summary>
    public (SimTime End, int Attempt)? Made(int task) =>
        _made.TryGetValue(task, out (SimTime End, int Attempt) made) ? made : null;

    /// <summary>Who sent an input, and when; null if it has not been sent.</summary>
    public (int From, SimTime Since)? Received(int task) =>
        _received.TryGetValue(task, out (int From, SimTime Since) sent) ? sent : null;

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

    /// <summary>When all inputs are expected, by the dispatcher's forecast for those that have not been sent.</summary>
    public SimTime ExpectedAt(CrewTerms terms)
    {
        SimTime ready = SimTime.Zero;
        foreach (InputSource input in terms.Inputs)
        {
            ready = SimTime.Max(ready, ArrivalOf(input) ?? input.Expected + Transfer(input.Agent, input.Bytes));
        }

        return ready;
    }

    public void Subscribe(AgentContext context, Job job)
    {
        foreach (InputSource input in job.Terms.Inputs.Where(i => Lacks(i.Task)))
        {
            Subscribe(context, input.Task, input.Agent);
        }
    }

    /// <summary>Repeats the requests for a job's overdue inputs.</summary>
    /// <returns>Whether there are any.</returns>
    public bool AskAgain(AgentContext context, Job job)
    {
        bool IsDue(InputSource input) => input.Agent == InputSource.Unknown || context.Now >= input.Expected;
        InputSource[] overdue = [.. job.Terms.Inputs.Where(i => Lacks(i.Task) && IsDue(i))];
        foreach (InputSource input in overdue)
        {
            Subscribe(context, input.Task, input.Agent);
            context.Send(DispatcherId, new WhereIs(input.Task));
            if (context.Now - SimTime.Max(job.WaitingSince, input.Expected) > member.Patience)
            {
                // The producer may be running but unreachable; the store has the output too.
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

    public void Receive(AgentContext context, int from, Output output)
    {
        if (!Lacks(output.Task))
        {
            return;
        }

        _received[output.Task] = (from, output.Since);
        double bytes = queue.Jobs.SelectMany(j => j.Terms.Inputs).Where(i => i.Task == output.Task)
            .Select(i => i.Bytes).DefaultIfEmpty(0).Max();
        if (bytes > 0)
        {
            context.Emit(new InputMoved(output.Task, from, bytes, output.Since, Transfer(from, bytes).Micros));
        }
    }

    /// <summary>Sends an output to a consumer, now or when it is made.</summary>
    public void Serve(AgentContext context, AgentId consumer, int task)
    {
        if (Made(task) is { } made)
        {
            context.Send(consumer, new Output(task, SimTime.Max(made.End, context.Now)));
            return;
        }

        _subscribers.TryAdd(task, []);
        _subscribers[task].Add(consumer.Index);
    }

    public void Deliver(AgentContext context, int task, int attempt, SimTime end)
    {
        _made[task] = (end, attempt);
        if (_subscribers.Remove(task, out SortedSet<int>? subscribers))
        {
            foreach (int consumer in subscribers)
            {
                context.Send(new AgentId(consumer), new Output(task, end));
            }
        }
    }

    private bool Lacks(int task) => !_made.ContainsKey(task) && !_received.ContainsKey(task);

    private SimTime? ArrivalOf(InputSource input) => Made(input.Task)?.End
        ?? (Received(input.Task) is { } sent ? sent.Since + Transfer(sent.From, input.Bytes) : null);

    private SimDuration Transfer(int from, double bytes) =>
        new(from == InputSource.Unknown ? 0 : member.Plan.Whole.TransferMicros(from, member.Index, bytes));

    private void Subscribe(AgentContext context, int task, int source)
    {
        if (source != InputSource.Unknown && source != member.Index)
        {
            context.Send(source == InputSource.Store ? DispatcherId : AgentOf(source), new Fetch(task));
        }
    }
}
