using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>
/// Relaying by flooding, for a message that does not reach its receiver directly. Each working agent that hears it
/// repeats it once, until it has crossed <see cref="LinkSpec.Hops"/> links. Each link loses it independently.
/// </summary>
/// <remarks>Relaying is the work of the radios, so no agent reacts. One instance serves one region.</remarks>
internal sealed class RelayFlooding(RunCore run, WorldView world)
{
    private readonly HashSet<AgentId> _heard = [];
    private readonly List<Neighbour> _near = [];

    /// <summary>Finds the path with the fewest hops, and among those the fastest; null if there is none.</summary>
    /// <param name="direct">The message, as its sender has sent it.</param>
    /// <param name="draw">A random number of the sender, which seeds the loss and jitter of each hop.</param>
    /// <returns>The delay from the end of the sender's airtime, and the number of relays.</returns>
    public (SimDuration Delay, int Relays)? Find(in NetworkModel.Crossing direct, ulong draw)
    {
        int hops = run.Simulation.Network.LinkOf(direct).Hops;
        List<(AgentId Agent, SimDuration Delay)> senders = [(direct.Sender, SimDuration.Zero)];
        _heard.Clear();
        _heard.UnionWith([direct.Sender, direct.Receiver]);
        for (int relays = 1; relays < hops && senders.Count > 0; relays++)
        {
            senders = Spread(direct, draw, senders);
            SimDuration? fastest = null;
            foreach ((AgentId relay, SimDuration delay) in senders)
            {
                if (delay + Cross(direct, draw, relay, direct.Receiver) is SimDuration whole && !(fastest <= whole))
                {
                    fastest = whole;
                }
            }

            if (fastest is SimDuration found)
            {
                return (found, relays);
            }
        }

        return null;
    }

    /// <summary>The agents that hear a message for the first time from some senders, and when.</summary>
    private List<(AgentId, SimDuration)> Spread(
        in NetworkModel.Crossing direct, ulong draw, List<(AgentId Agent, SimDuration Delay)> senders)
    {
        List<(AgentId, SimDuration)> hearers = [];
        foreach ((AgentId sender, SimDuration delay) in senders)
        {
            foreach (AgentId hearer in Around(sender))
            {
                if (!_heard.Contains(hearer) && CanRelay(hearer, direct.At)
                    && Cross(direct, draw, sender, hearer) is SimDuration hop)
                {
                    _heard.Add(hearer);
                    hearers.Add((hearer, delay + hop));
                }
            }
        }

        return hearers;
    }

    /// <summary>The agents that may hear a sender, in ascending order. An agent without a position is in range of all
    /// agents, but cannot relay for a sender that has a position.</summary>
    private IEnumerable<AgentId> Around(AgentId sender)
    {
        NetworkModel network = run.Simulation.Network;
        double range = network.Link(0, 0).Range;
        bool hasPlace = world.HasBody(sender);
        if (network.Groups == 1 && range > 0 && hasPlace)
        {
            world.Neighbours(world.BodyOf(sender).Position, range, sender, _near);
            return _near.Select(static near => near.Id);
        }

        return Enumerable.Range(0, run.Agents.Count).Select(static number => new AgentId(number))
            .Where(agent => !hasPlace || world.HasBody(agent));
    }

    private bool CanRelay(AgentId agent, SimTime now) =>
        run.Agents.NetworkGroupOf(agent) >= 0 && run.Succession.IsUp(agent)
        && !run.Succession.IsSilent(agent, now, now);

    private SimDuration? Cross(in NetworkModel.Crossing direct, ulong draw, AgentId from, AgentId to)
    {
        NetworkModel.Crossing hop = direct with
        {
            Sender = from,
            SenderGroup = run.Agents.NetworkGroupOf(from),
            Receiver = to,
            ReceiverGroup = run.Agents.NetworkGroupOf(to),
        };
        var random = new RandomStream(draw, StableHash.Combine((ulong)from.Index, (ulong)to.Index));
        return run.Simulation.Network.Propagate(hop, random, world);
    }
}
