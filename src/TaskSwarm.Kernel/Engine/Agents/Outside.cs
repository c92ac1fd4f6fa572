using TaskSwarm.Kernel.Events;

namespace TaskSwarm.Kernel.Agents;

/// <summary>
/// A message came from outside the run. Like the scenario, it is an input: a replay of the run delivers it again.
/// </summary>
/// <param name="Number">The input's number in the run, from 0; for an answer, that of its agent's question.</param>
/// <param name="Message">The message, which the agent handles next.</param>
public sealed record InputReceived(long Number, IMessage Message) : DomainEvent
{
    /// <summary>Whether an event is an input other than an answer. A replay need not deliver answers: the agents ask
    /// their questions again.</summary>
    internal static bool IsUnasked(DomainEvent what) => what is InputReceived { Message: not Answers.Answer };
}

/// <summary>
/// A proxy for a participant outside the run, such as a sensor, a dashboard or a test. What agents send to it goes
/// out as <see cref="Letter"/>; an incoming letter is forwarded, over the run's network, as a message of this agent.
/// </summary>
public sealed class OutsideAgent : Agent
{
    /// <inheritdoc/>
    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        ArgumentNullException.ThrowIfNull(context);
        if (sender != AgentId.Outside)
        {
            context.Send(AgentId.Outside, new Letter(sender, message));
        }
        else if (message is Letter letter)
        {
            context.Send(letter.Agent, letter.Message);
        }
    }
}

/// <summary>A message between an agent and a participant outside the run.</summary>
/// <param name="Agent">The agent: the sender of a letter that goes out, the receiver of one that comes in.</param>
/// <param name="Message">The message.</param>
public sealed record Letter(AgentId Agent, IMessage Message) : IMessage;
