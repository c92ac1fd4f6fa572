using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Passes;

/// <summary>The transfers on shared links that are under way when a session begins.</summary>
/// <param name="Until">By agent, until when they keep its link busy.</param>
/// <param name="Arrivals">When they bring the inputs of the session's tasks.</param>
internal sealed record BusyLinks(
    (SimTime Sending, SimTime Receiving)[] Until, (int Output, int Agent, SimTime At)[] Arrivals)
{
    public static BusyLinks Of(CrewState crew, PassTask[] tasks)
    {
        TransferForecast sent = crew.Transfers;
        int[] agents = [.. Enumerable.Range(0, crew.Agents)];
        IEnumerable<(int, int, SimTime)> arrivals =
            from output in tasks.SelectMany(static task => task.Downloads).Select(static input => input.Task).Distinct()
            from agent in agents
            let arrival = sent.ArrivalOf(output, agent)
            where arrival is not null
            select (output, agent, arrival.Value);
        return new([.. agents.Select(agent => (sent.SendsUntil(agent), sent.ReceivesUntil(agent)))], [.. arrivals]);
    }
}

/// <summary>The transfers that the awards of a pass put on shared links, behind those that are under way. An agent gets
/// one copy of an output, however many of its tasks need it.</summary>
internal sealed class PassLinks(PassTasks tasks)
{
    private readonly Dictionary<int, Link> _sending = [];
    private readonly Dictionary<int, Link> _receiving = [];
    private readonly Dictionary<(int Output, int Agent), SimTime> _arrivals =
        tasks.Links!.Arrivals.ToDictionary(static copy => (copy.Output, copy.Agent), static copy => copy.At);

    private CrewPlan Plan => tasks.Table.Plan;

    private (SimTime Sending, SimTime Receiving)[] Busy => tasks.Links!.Until;

    /// <summary>When an output would reach an agent.</summary>
    /// <param name="copy">The transfer.</param>
    /// <param name="received">Until when the agent receives the earlier inputs of the same task; is advanced.</param>
    public SimTime ArrivalOf(in OutputCopy copy, ref SimTime received)
    {
        if (_arrivals.TryGetValue((copy.Output, copy.To), out SimTime arrival))
        {
            return arrival;
        }

        (SimDuration sends, SimDuration receives) = LengthsOf(copy);
        SimTime sent = EndOn(_sending, copy.From, SimTime.Max(copy.Ready, Busy[copy.From].Sending), sends);
        var from = SimTime.Max(SimTime.Max(copy.Ready, received), Busy[copy.To].Receiving);
        received = EndOn(_receiving, copy.To, from, receives);
        return SimTime.Max(received, sent - sends + TimeOf(copy));
    }

    public void Reserve(in OutputCopy copy)
    {
        if (_arrivals.ContainsKey((copy.Output, copy.To)))
        {
            return;
        }

        (SimDuration sends, SimDuration receives) = LengthsOf(copy);
        SimTime sent = _sending.GetOrAdd(copy.From, static _ => new Link())
            .Reserve(SimTime.Zero, SimTime.Max(copy.Ready, Busy[copy.From].Sending), sends);
        SimTime received = _receiving.GetOrAdd(copy.To, static _ => new Link())
            .Reserve(SimTime.Zero, SimTime.Max(copy.Ready, Busy[copy.To].Receiving), receives);
        _arrivals[(copy.Output, copy.To)] = SimTime.Max(received, sent - sends + TimeOf(copy));
    }

    private static SimTime EndOn(Dictionary<int, Link> links, int agent, SimTime from, SimDuration length) =>
        links.TryGetValue(agent, out Link? link) ? link.EndIfReserved(from, length) : from + length;

    private (SimDuration Sends, SimDuration Receives) LengthsOf(in OutputCopy copy) =>
        (Link.TimeFor(Plan, copy.From, copy.Bytes), Link.TimeFor(Plan, copy.To, copy.Bytes));

    private SimDuration TimeOf(in OutputCopy copy) =>
        new(Plan.Whole.TransferMicros(copy.From, copy.To, copy.Bytes));
}

/// <summary>The output of the task with a number, between two agents; it can leave at <c>Ready</c>.</summary>
internal readonly record struct OutputCopy(int Output, int From, int To, double Bytes, SimTime Ready);
