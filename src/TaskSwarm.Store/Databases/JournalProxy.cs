using Akka.Actor;

namespace TaskSwarm.Store.Databases;

/// <summary>A journal plugin that forwards to a store's journal, in another actor system of this process. Its first
/// message is that journal.</summary>
/// <remarks>A plugin that is added to a running system takes only a connection string, so its transactions would lack
/// the <see cref="SilenceLimits"/>.</remarks>
internal sealed class JournalProxy : UntypedActor
{
    protected override void OnReceive(object message)
    {
        var journal = (IActorRef)message;
        Become(request => journal.Forward(request));
    }
}
