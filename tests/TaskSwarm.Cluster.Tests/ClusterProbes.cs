using Akka.TestKit;
using TaskSwarm.Cluster.Messages;

namespace TaskSwarm.Cluster.Tests;

/// <summary>Lets test probes speak as members of a cluster do, in fragments.</summary>
internal static class ClusterProbes
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    public static void Say(this TestProbe from, Akka.Actor.IActorRef to, ClusterMessage message) =>
        MessageFragment.Send(to, message, from.Ref);

    /// <summary>The next message of a type; others are passed over.</summary>
    public static T Hear<T>(this TestProbe probe)
        where T : ClusterMessage
    {
        var fragments = new FragmentAssembler();
        T? heard = null;
        probe.FishForMessage(
            message =>
            {
                heard = message is MessageFragment fragment ? fragments.Add(fragment) as T : null;
                return heard is not null;
            },
            Patience);
        return heard!;
    }
}
