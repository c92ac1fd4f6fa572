using System.ComponentModel;
using Akka.Actor;

namespace TaskSwarm.Actors;

/// <summary>The actors of a run's agents, for actors outside the run.</summary>
/// <remarks>A message told to an agent's actor must be an <see cref="Kernel.Events.IMessage"/>. It reaches the agent at
/// the next window, from <see cref="Kernel.Agents.AgentId.Outside"/>, as an event of the run; what the agent sends back
/// goes to the actor that wrote to it last.</remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class RunActors
{
    private readonly Lock _lock = new();

    /// <summary>Calls of <see cref="ActorOf"/> before the run has its actors.</summary>
    private readonly List<(string Agent, TaskCompletionSource<IActorRef> Answer)> _waiting = [];
    private ActorTree? _tree;
    private bool _hasEnded;

    /// <summary>Whether actors outside the run may still send messages to its agents. If so, a paced run keeps waiting
    /// when it has no pending events.</summary>
    public bool AreAwaited { get; set; }

    /// <summary>The actor of an agent, once the run has created its agents.</summary>
    /// <param name="agent">The agent's name.</param>
    /// <exception cref="ArgumentException">The run has no agent of this name, or it has stopped.</exception>
    /// <exception cref="OperationCanceledException">The run has ended without creating actors.</exception>
    public Task<IActorRef> ActorOf(string agent)
    {
        AreAwaited = true;
        var answer = new TaskCompletionSource<IActorRef>(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_lock)
        {
            _waiting.Add((agent, answer));
            AnswerWaiting();
        }

        return answer.Task;
    }

    /// <summary>Cancels pending calls of <see cref="ActorOf"/>: the run is over, or was never started.</summary>
    public void End()
    {
        lock (_lock)
        {
            _hasEnded = true;
            AnswerWaiting();
        }
    }

    /// <summary>
    /// Sets the run's actors, and completes pending calls of <see cref="ActorOf"/>. That happens on the run's thread,
    /// before the first window: a short run could be over, and its actors stopped, before another thread looked them
    /// up.
    /// </summary>
    internal void Set(ActorTree tree)
    {
        lock (_lock)
        {
            _tree ??= tree;
            AnswerWaiting();
        }
    }

    private void AnswerWaiting()
    {
        if (_tree is null && !_hasEnded)
        {
            return;
        }

        foreach ((string agent, TaskCompletionSource<IActorRef> answer) in _waiting)
        {
            if (_tree is null)
            {
                answer.SetCanceled();
            }
            else if (_tree.Find(agent) is { } actor)
            {
                answer.SetResult(actor);
            }
            else
            {
                answer.SetException(
                    new ArgumentException($"The run has no agent called {agent}, or it has stopped.", nameof(agent)));
            }
        }

        _waiting.Clear();
    }
}
