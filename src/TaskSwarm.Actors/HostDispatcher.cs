using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;

namespace TaskSwarm.Actors;

/// <summary>
/// Dispatcher of a run's actors: their mailboxes are processed by the thread that drives the run, between the turns of
/// two windows. So no lock is needed between supervision and turns, and none of them waits for another thread.
/// </summary>
internal sealed class HostDispatcher : MessageDispatcher
{
    private readonly ConcurrentQueue<IRunnable> _due = new();

    public HostDispatcher(ActorSystem system)
        : base(new Settings(system)) => Id = "taskswarm.host-dispatcher";

    /// <summary>Processes all messages of supervision, and those that came from outside the run.</summary>
    public void Process()
    {
        while (_due.TryDequeue(out IRunnable? mailbox))
        {
            mailbox.Run();
        }
    }

    protected override void ExecuteTask(IRunnable run) => _due.Enqueue(run);

    protected override void Shutdown()
    {
    }

    private sealed class Settings(ActorSystem system)
        : MessageDispatcherConfigurator(system.Dispatchers.DefaultDispatcherConfig, system.Dispatchers.Prerequisites)
    {
        public override MessageDispatcher Dispatcher() =>
            throw new NotSupportedException("Only the host creates this dispatcher.");
    }
}

/// <summary>
/// Mailboxes that take no memory for messages until there is one: turns do not pass through them.
/// </summary>
internal sealed class LazyMailbox() : MailboxType(null, null)
{
    public override IMessageQueue Create(IActorRef owner, ActorSystem system) => new Queue();

    private sealed class Queue : IMessageQueue
    {
        private ConcurrentQueue<Envelope>? _messages;

        public bool HasMessages => _messages is { IsEmpty: false };

        public int Count => _messages?.Count ?? 0;

        public void Enqueue(IActorRef receiver, Envelope envelope) =>
            LazyInitializer.EnsureInitialized(ref _messages).Enqueue(envelope);

        public bool TryDequeue(out Envelope envelope)
        {
            envelope = default;
            return _messages?.TryDequeue(out envelope) == true;
        }

        public void CleanUp(IActorRef owner, IMessageQueue deadletters)
        {
            while (TryDequeue(out Envelope left))
            {
                deadletters.Enqueue(owner, left);
            }
        }
    }
}
