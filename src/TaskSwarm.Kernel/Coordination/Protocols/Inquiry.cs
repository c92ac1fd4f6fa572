using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Protocols;

/// <summary>
/// Asks several agents and waits until all have answered or failed, or until a deadline; owned by an agent. One inquiry
/// at a time: the next one ends it. Each ends once: <see cref="TryEnd"/> or <see cref="OnTimer"/> returns true.
/// </summary>
/// <param name="name">A constant name; distinguishes several inquiries of one agent.</param>
public class Inquiry(string name = "")
{
    private readonly SortedSet<AgentId> _awaited = [];

    /// <summary>The number of the latest inquiry, from 1. Questions and answers carry it.</summary>
    public int Number { get; private set; }

    /// <summary>Whether answers are accepted.</summary>
    public bool IsOpen { get; private set; }

    /// <summary>The agents that have neither answered nor failed, in ascending order; also after the end.</summary>
    public IReadOnlyCollection<AgentId> Awaited => _awaited;

    /// <summary>The timer of the deadline. It has no effect after the end, so it need not be cancelled.</summary>
    public TimerId Deadline { get; private set; }

    /// <summary>
    /// Begins the next inquiry, with a deadline after <paramref name="within"/>. <see cref="Number"/> is incremented
    /// before <paramref name="question"/> is called for each agent.
    /// </summary>
    public void Ask(
        AgentContext context, IEnumerable<AgentId> asked, Func<AgentId, IMessage> question, SimDuration within)
    {
        Abort();
        Number++;
        IsOpen = true;
        foreach (AgentId agent in asked)
        {
            _awaited.Add(agent);
            context.Send(agent, question(agent));
        }

        EndWithin(context, within);
    }

    /// <summary>Brings the deadline forward, for instance after the first answer, if all should arrive
    /// together.</summary>
    public void EndWithin(AgentContext context, SimDuration within) =>
        Deadline = context.Schedule(within, new DeadlineTimer(name, Number));

    /// <summary>Repeats the question to the agents that have not answered, since messages may be lost.</summary>
    public void Repeat(AgentContext context, Func<AgentId, IMessage> question)
    {
        foreach (AgentId agent in _awaited)
        {
            context.Send(agent, question(agent));
        }
    }

    /// <summary>Sets the timer at which <see cref="RepeatIfDue"/> repeats the open inquiry.</summary>
    public void KeepAsking(AgentContext context, ResendPolicy policy) =>
        new ResendTimer(new DeadlineTimer(name, Number), policy).Set(context);

    /// <summary>Repeats the question, if the timer is that of <see cref="KeepAsking"/> for the open inquiry.</summary>
    public void RepeatIfDue(AgentContext context, IMessage tag, Func<AgentId, IMessage> question)
    {
        if (IsOpen && tag is ResendTimer timer && timer.Subject.Equals(new DeadlineTimer(name, Number)))
        {
            Repeat(context, question);
            timer.Set(context);
        }
    }

    /// <summary>Whether an answer to the inquiry is still awaited from an agent.</summary>
    public bool Awaits(AgentId agent, int number) => IsOpen && number == Number && _awaited.Contains(agent);

    /// <summary>No longer waits for an agent: it has answered, or failed.</summary>
    /// <returns>Whether an answer was awaited from it.</returns>
    public bool Release(AgentId agent) => IsOpen && _awaited.Remove(agent);

    /// <summary>Ends the inquiry if no answer is awaited any longer.</summary>
    /// <returns>Whether it has ended now.</returns>
    public bool TryEnd() => _awaited.Count == 0 && End();

    /// <summary>Ends the inquiry at its deadline.</summary>
    /// <returns>Whether it has ended now; <see cref="Awaited"/> then lists the agents that did not answer.</returns>
    public bool OnTimer(IMessage tag) => tag is DeadlineTimer due && due.Name == name && due.Number == Number && End();

    /// <summary>Ends the inquiry without a result, for instance after a restart of the owner, which loses the
    /// deadline's timer.</summary>
    public virtual void Abort()
    {
        IsOpen = false;
        _awaited.Clear();
    }

    private bool End()
    {
        bool wasOpen = IsOpen;
        IsOpen = false;
        return wasOpen;
    }

    private sealed record DeadlineTimer(string Name, int Number) : IMessage;
}

/// <summary>An inquiry that keeps the answers.</summary>
/// <typeparam name="T">The part of an answer to keep.</typeparam>
/// <param name="name">A constant name; distinguishes several inquiries of one agent.</param>
public sealed class Inquiry<T>(string name = "") : Inquiry(name)
{
    private readonly SortedDictionary<AgentId, T> _answers = [];

    /// <summary>The answers, by agent in ascending order, until the next inquiry.</summary>
    public IReadOnlyDictionary<AgentId, T> Answers => _answers;

    /// <summary>Accepts an awaited answer, which states the number of its inquiry.</summary>
    /// <returns>False for an answer that is late or a duplicate.</returns>
    public bool Take(AgentId from, int number, T answer) =>
        number == Number && Release(from) && _answers.TryAdd(from, answer);

    /// <inheritdoc/>
    public override void Abort()
    {
        base.Abort();
        _answers.Clear();
    }
}
