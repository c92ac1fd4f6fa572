using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Dispatch;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using Envelope = Akka.Actor.Envelope;

namespace TaskSwarm.Actors;

/// <summary>
/// The Akka actor of one agent, from the start of its life to its end. It receives each window's turn as one message
/// and throws the agent's crash, so that Akka's supervision restarts or stops it.
/// </summary>
internal sealed class AgentActor : ActorBase
{
    private readonly AgentRef _self;
    private readonly AgentCell _agent;

    /// <summary>Called by Akka, also for each restart.</summary>
    public AgentActor()
    {
        _self = (AgentRef)Self;
        _agent = _self.Agent;
        var cell = (AgentActorCell)_self.Cell;
        cell.Seat(this);
        _self.Tree.Seat(_agent.Id, cell, this);
    }

    public void Receive(AgentTurn turn)
    {
        if (turn.Give(_agent) is AgentCrash crash)
        {
            throw new AgentCrashException(_agent, crash);
        }

        if (_agent.Status == AgentStatus.Stopped)
        {
            _self.Stop();
        }
    }

    /// <summary>Takes a message from outside the run, between two windows.</summary>
    protected override bool Receive(object message) =>
        message is IMessage sent && _self.Tree.Deliver(_self, sent, Sender);

    /// <summary>No cleanup: the agent's state is in its cell, and the kernel decides what survives.</summary>
    protected override void PreRestart(Exception reason, object message)
    {
    }

    protected override void PostStop() => _self.Tree.Seat(_agent.Id, null, null);
}

/// <summary>
/// The Akka cell of an agent's actor. It passes turns straight to the actor, skipping Akka's look-up of behaviours and
/// of log and timer settings, which takes as long as a short turn.
/// </summary>
internal sealed class AgentActorCell(
    ActorSystemImpl system, IInternalActorRef self, Props props, MessageDispatcher dispatcher, IInternalActorRef parent)
    : ActorCell(system, self, props, dispatcher, parent)
{
    private AgentActor? _seated;

    /// <summary>Sets the current incarnation of the actor.</summary>
    public void Seat(AgentActor actor) => _seated = actor;

    protected override void ReceiveMessage(object message)
    {
        if (message is AgentTurn turn)
        {
            _seated!.Receive(turn);
        }
        else
        {
            base.ReceiveMessage(message);
        }
    }
}

internal sealed class AgentRef(ActorTree tree, AgentCell agent, LocalActorRef supervisor, ActorPath path)
    : LocalActorRef(tree.System, AgentProps, tree.Dispatcher, tree.Mailboxes, supervisor, path)
{
    private static readonly Props AgentProps = ActorProps.Of(static () => new AgentActor());

    public ActorTree Tree => tree;

    public AgentCell Agent => agent;

    protected override ActorCell NewActorCell(
        ActorSystemImpl system, IInternalActorRef self, Props props, MessageDispatcher dispatcher,
        IInternalActorRef supervisor) => new AgentActorCell(system, self, props, dispatcher, supervisor);
}

/// <summary>
/// Region to agent: take your turn of the window. Each region has one such message, which it hands to one actor after
/// another.
/// </summary>
internal sealed class AgentTurn : INotInfluenceReceiveTimeout
{
    private readonly RegionCore _region;
    private readonly bool _goesOn;
    private readonly Envelope _envelope;
    private AgentCrash? _crash;
    private Exception? _error;

    /// <summary>With <paramref name="goesOn"/>, the message resumes turns that a crash has interrupted.</summary>
    public AgentTurn(RegionCore region, bool goesOn, IActorRef sender) =>
        (_region, _goesOn, _envelope) = (region, goesOn, new Envelope(this, sender));

    /// <summary>Hands the turn to an actor, on the calling thread.</summary>
    /// <returns>The agent's crash, which has been reported to the actor's supervisor; null when all events are
    /// handled.</returns>
    public AgentCrash? Pass(ActorCell actor)
    {
        actor.Invoke(_envelope);
        return _crash is null && _error is null ? null : Outcome();
    }

    /// <summary>Called by the actor.</summary>
    public AgentCrash? Give(AgentCell agent)
    {
        try
        {
            return (_goesOn ? agent.Resume(_region) : agent.TakeTurn(_region)) is AgentCrash crash
                ? _crash = crash
                : null;
        }
        catch (Exception error)
        {
            _error = error;
            throw;
        }
    }

    /// <summary>Akka catches what an actor throws. An error of the runtime itself has to end the run.</summary>
    private AgentCrash? Outcome()
    {
        AgentCrash? crash = _crash;
        Exception? error = _error;
        _crash = null;
        _error = null;
        return error is null ? crash : throw error;
    }
}

/// <summary>
/// Thrown by an agent's actor after a simulated crash, so that the failure passes through Akka's supervision. The
/// kernel has already decided the directive; supervisors apply it.
/// </summary>
internal sealed class AgentCrashException(AgentCell cell, AgentCrash crash)
    : Exception($"Agent {cell.Name} crashed: {crash.Cause}.")
{
    /// <summary>The squad's index in the simulation's list.</summary>
    public int Squad => cell.Squad;

    public SupervisionDirective Directive => crash.Directive;
}
