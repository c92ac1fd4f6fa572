using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Messages;

/// <summary>Another agent, with the second of its last sign of life; null if there was none.</summary>
internal sealed record ContactBelief(int Agent, double? Heard, bool IsSuspected);

/// <summary>Who is believed to hold a task or to have done it, beside the agents that truly hold it and have done it.
/// </summary>
internal sealed record TaskBelief(string Task, int Holder, bool IsDone, int[] Holders, int[] DoneBy)
{
    public bool IsWrong => !IsDone && (DoneBy is not [] || !Holders.SequenceEqual([Holder]));
}

/// <summary>A message on its way: as its <see cref="SequenceLine"/>, but with a brief text, and with the names of the
/// tasks that it is about.</summary>
internal sealed record FlyingMessage(
    double At, int From, int To, string Text, string Kind, double? Received, string[] Tasks)
{
    public static FlyingMessage Of(TracedMessage message, MessageTrace trace)
    {
        var line = SequenceLine.Of(message, trace);
        return new(
            line.At, line.From, line.To, new MessageWords(trace, null).BriefOf(message.Content), line.Kind,
            line.Received, message.Content is IHeartbeatMessage ? [] : [.. message.Tasks.Select(trace.NameOf)]);
    }
}

/// <summary>The network at an instant, and what one agent believes then.</summary>
/// <param name="Since">The second from which messages count.</param>
/// <param name="Flying">Some of the messages that are on their way.</param>
/// <param name="Leaders">For each agent, the leader that it follows; -1 for none.</param>
/// <param name="Contacts">Those of the one agent.</param>
/// <param name="Tasks">Those of the one agent; the wrong and the open ones first.</param>
internal sealed record SwarmInstant(
    double Since, FlyingMessage[] Flying, int[] Leaders, ContactBelief[] Contacts, TaskBelief[] Tasks)
{
    private const int MaxListed = 200;

    public static SwarmInstant Of(MessageTrace trace, SimTime at, string? agent)
    {
        AgentKnowledge[] all = KnowledgeAt(trace, at);
        AgentKnowledge own = all.Where((_, number) => trace.Facts.AgentNames[number] == agent).FirstOrDefault()
            ?? new AgentKnowledge(AgentId.None);
        SimDuration shortest = trace.Facts.Simulation.Network.Lookahead;
        IEnumerable<FlyingMessage> flying = trace.Messages.TakeWhile(message => message.Sent <= at)
            .Where(message => at < (message.Received == SimTime.Never ? message.Sent + shortest : message.Received))
            .Select(message => FlyingMessage.Of(message, trace));
        IEnumerable<ContactBelief> contacts = own.Suspects.Union(own.Heard.Keys).Select(other => new ContactBelief(
            other.Index, own.Heard.TryGetValue(other, out SimTime heard) ? heard.Seconds : null,
            own.Suspects.Contains(other)));
        return new SwarmInstant(
            trace.From.Seconds, [.. flying.Take(MaxListed)], [.. all.Select(one => Math.Max(-1, one.Leader.Index))],
            [.. contacts.Take(MaxListed)], [.. TasksOf(own, all, trace, at).Take(MaxListed)]);
    }

    /// <summary>An agent that is up knows best what it holds itself.</summary>
    private static IEnumerable<TaskBelief> TasksOf(
        AgentKnowledge own, AgentKnowledge[] all, MessageTrace trace, SimTime at)
    {
        ILookup<(int Task, bool IsDone), int> truth = (
            from agent in all.Index()
            from task in agent.Item.Tasks
            let holder = task.Value.Holder
            where task.Value.IsDone || (holder.Index == agent.Index && trace.Outages.Within(holder, at, at) is null)
            select task).Distinct().ToLookup(task => (task.Key, task.Value.IsDone), task => task.Value.Holder.Index);
        return
            from task in own.Tasks
            let doneBy = truth[(task.Key, true)].ToArray()
            let belief = new TaskBelief(
                trace.NameOf(new TaskId(task.Key)), task.Value.Holder.Index, task.Value.IsDone,
                [.. truth[(task.Key, false)].Except(doneBy)], doneBy)
            orderby !belief.IsWrong, belief.IsDone
            select belief;
    }

    private static AgentKnowledge[] KnowledgeAt(MessageTrace trace, SimTime at)
    {
        AgentKnowledge[] all = [.. trace.Facts.AgentNames.Select((_, number) => new AgentKnowledge(new(number)))];
        bool Leads(AgentId agent) => trace.Facts.Simulation.Agents.ElementAtOrDefault(agent.Index)?.IsLeader == true;
        void Receive(TracedMessage one) => all[one.To.Index].OnReceived(one, Leads(one.From) && !Leads(one.To));
        TracedMessage[] sent = [.. trace.Messages.TakeWhile(message => message.Sent <= at)];

        // Within an instant an agent hears first, then decides, and then sends.
        (SimTime At, Action Learn)[] steps =
        [
            .. sent.Select(m => (m.Received, (Action)(() => Receive(m)))),
            .. trace.Events.Select(e => (e.Time, (Action)(() => all[e.Agent.Index].OnEvent(e.Event)))),
            .. sent.Select(m => (m.Sent, (Action)(() => all[m.From.Index].OnSent(m)))),
        ];
        foreach ((_, Action learn) in steps.Where(step => step.At <= at).OrderBy(step => step.At))
        {
            learn();
        }

        return all;
    }
}
