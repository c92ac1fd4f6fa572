using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.World;

/// <summary>
/// The virtual network: latency, jitter, loss, bandwidth, range and fading between agent groups, and temporary cuts.
/// Immutable; mutable data (random stream and busy time of the outgoing link) belongs to the sender.
/// </summary>
/// <remarks>
/// No two agents share any state here, so they can send in parallel. Whether a link is in a burst of losses is a
/// function of the seed, the link and the time. The agents that relay a message are chosen when it is sent, from their
/// positions at the start of the window.
/// </remarks>
public sealed class NetworkModel
{
    /// <summary>The group of agents that are part of the environment.</summary>
    private const int Environment = -1;

    private readonly LinkSpec[] _links;
    private readonly int _groups;
    private readonly LinkCut[] _cuts;

    /// <summary>A network with the same link between all agents.</summary>
    public NetworkModel(LinkSpec link, IReadOnlyList<LinkCut>? cuts = null)
        : this(1, [link], cuts)
    {
    }

    /// <summary>A network with a matrix of links.</summary>
    /// <param name="groups">Number of agent groups.</param>
    /// <param name="links">Row by row, sender's group first: <paramref name="groups"/> squared entries.</param>
    /// <param name="cuts">Cuts, in any order.</param>
    /// <exception cref="ArgumentException">The matrix has the wrong size, or a latency is not positive.</exception>
    public NetworkModel(int groups, IReadOnlyList<LinkSpec> links, IReadOnlyList<LinkCut>? cuts = null)
    {
        ArgumentNullException.ThrowIfNull(links);
        if (groups < 1 || links.Count != groups * groups)
        {
            throw new ArgumentException($"{groups} groups need {groups * groups} links, but there are {links.Count}.");
        }

        if (links.Any(l => l.Latency.Micros <= 0))
        {
            throw new ArgumentException(
                "Every link needs a latency above zero: it is the lookahead that lets agents react in parallel.");
        }

        _groups = groups;
        _links = [.. links];
        _cuts = [.. cuts ?? []];
        LinkSpec first = _links[0];

        // With a shared channel, a message takes two steps, to the channel and from it, and each step must end in a
        // later window.
        SimDuration latency = _links.Min(l => l.Latency);
        Lookahead = first.IsShared ? new SimDuration(Math.Max(1, latency.Micros / 2)) : latency;
        bool plain = groups == 1 && _cuts.Length == 0
            && first is { Loss: <= 0, Jitter.Micros: <= 0, BitsPerSecond: <= 0, Range: <= 0, Fading: null };
        FixedDelay = plain ? first.Latency : null;
        LongestDelay = _links.Max(static link => link.LongestDelay);
        IsLossy = _links.Any(static link => link.IsLossy);
        HasBandwidth = _links.Any(static link => link.BitsPerSecond > 0);
        Fades = _links.Any(static link => link.Fading is not null);
    }

    /// <summary>The maximum length of a window: the smallest latency of any link, or half of it if all agents share one
    /// channel.</summary>
    public SimDuration Lookahead { get; }

    /// <summary>The delay of every message, if it is constant and no message can be lost; else null.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public SimDuration? FixedDelay { get; }

    /// <summary>The greatest <see cref="LinkSpec.LongestDelay"/> of any link.</summary>
    internal SimDuration LongestDelay { get; }

    /// <summary>Whether any link loses messages by chance. Agents may know that, but not which links do.</summary>
    internal bool IsLossy { get; }

    /// <summary>Whether any link has a limited bandwidth.</summary>
    internal bool HasBandwidth { get; }

    /// <summary>
    /// Whether any link loses messages depending on the distance. That affects only agents with a position.
    /// </summary>
    internal bool Fades { get; }

    /// <summary>The number of agent groups.</summary>
    public int Groups => _groups;

    /// <summary>Intervals in which some agents are cut off from others.</summary>
    public IReadOnlyList<LinkCut> Cuts => _cuts;

    /// <summary>The link from one group to another.</summary>
    public LinkSpec Link(int fromGroup, int toGroup) => _links[(fromGroup * _groups) + toGroup];

    internal static int GroupOf(AgentBlueprint agent) => agent.IsEnvironment ? Environment : agent.NetworkGroup;

    /// <summary>Simulates the transmission of one message.</summary>
    /// <param name="crossing">Sender, receiver, size and time.</param>
    /// <param name="random">The sender's network stream.</param>
    /// <param name="busyUntil">Until when the sender's outgoing link is busy; updated by this message.</param>
    /// <param name="world">The published world, for range.</param>
    /// <returns>Arrival time, or null if the message is lost.</returns>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public SimTime? Transmit(in Crossing crossing, RandomStream random, ref SimTime busyUntil, WorldView world)
    {
        ArgumentNullException.ThrowIfNull(random);
        ArgumentNullException.ThrowIfNull(world);
        if (IsOfEnvironment(crossing))
        {
            return crossing.At + Lookahead;
        }

        LinkSpec link = LinkOf(crossing);
        SimTime departure = crossing.At;
        if (link.BitsPerSecond > 0)
        {
            busyUntil = SimTime.Max(busyUntil, crossing.At) + link.AirtimeOf(crossing.SizeBytes);
            departure = busyUntil;
        }

        return departure + Propagate(crossing, random, world);
    }

    /// <summary>Whether a message is from or to an environment agent, and so bypasses the network.</summary>
    internal static bool IsOfEnvironment(in Crossing crossing) =>
        crossing.SenderGroup == Environment || crossing.ReceiverGroup == Environment;

    internal LinkSpec LinkOf(in Crossing crossing) =>
        _links.Length == 1 ? _links[0] : Link(crossing.SenderGroup, crossing.ReceiverGroup);

    /// <inheritdoc cref="AgentContext.DelaysTo"/>
    internal (SimDuration RoundTrip, SimDuration Reordering) DelaysBetween(int group, int other)
    {
        (LinkSpec there, LinkSpec back) = LinksBetween(group, other);
        return (there.Latency + back.Latency, there.LongestDelay - there.Latency);
    }

    /// <summary>The links from a group to another and back.</summary>
    internal (LinkSpec There, LinkSpec Back) LinksBetween(int group, int other)
    {
        if (group == Environment || other == Environment)
        {
            var direct = new LinkSpec(Lookahead);
            return (direct, direct);
        }

        return _groups == 1 ? (_links[0], _links[0]) : (Link(group, other), Link(other, group));
    }

    /// <summary>The delay of a message over one link, from the end of its airtime; null if it is lost.</summary>
    internal SimDuration? Propagate(in Crossing crossing, RandomStream random, WorldView world)
    {
        LinkSpec link = LinkOf(crossing);

        // Every random number is drawn whatever the outcome: a cut then shifts no later draw, and paired runs stay
        // paired.
        bool isLost = link.Burst.Micros > 0
            ? BurstLosses.IsBad(link, crossing.Seed, crossing.Sender, crossing.Receiver, crossing.At)
            : link.Loss > 0 && random.NextDouble() < link.Loss;
        long jitter = link.Jitter.Micros > 0 ? (long)(random.NextDouble() * (link.Jitter.Micros + 1)) : 0;
        bool hasFaded = link.Fading is { } fading && MetresOf(crossing, world) is double metres
            && random.NextDouble() < fading.OutageAt(metres);
        if (isLost || hasFaded || (link.Range > 0 && !InRange(crossing, link.Range, world)) || IsCut(crossing))
        {
            return null;
        }

        return link.Latency + new SimDuration(jitter);
    }

    /// <summary>Whether two agents are close enough for a message to pass, assuming ideally placed relays.</summary>
    internal bool IsInRange(in Crossing crossing, WorldView world)
    {
        LinkSpec link = Link(crossing.SenderGroup, crossing.ReceiverGroup);
        return link.Range <= 0 || InRange(crossing, link.Range * link.Hops, world);
    }

    /// <summary>The distance between sender and receiver; null if one has no place.</summary>
    private static double? MetresOf(in Crossing crossing, WorldView world) =>
        world.HasBody(crossing.Sender) && world.HasBody(crossing.Receiver)
            ? world.Displacement(world.BodyOf(crossing.Sender).Position, world.BodyOf(crossing.Receiver).Position)
                .Length
            : null;

    private static bool InRange(in Crossing crossing, double range, WorldView world)
    {
        if (!world.HasBody(crossing.Sender) || !world.HasBody(crossing.Receiver))
        {
            return true;
        }

        Vec3 between = world.Displacement(
            world.BodyOf(crossing.Sender).Position, world.BodyOf(crossing.Receiver).Position);
        return between.LengthSquared <= range * range;
    }

    private bool IsCut(in Crossing crossing)
    {
        foreach (LinkCut cut in _cuts)
        {
            if (cut.Stops(crossing.Sender, crossing.Receiver, crossing.At))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>A message to be transmitted.</summary>
    /// <param name="Sender">The sender.</param>
    /// <param name="SenderGroup">The sender's group.</param>
    /// <param name="Receiver">The receiver.</param>
    /// <param name="ReceiverGroup">The receiver's group.</param>
    /// <param name="SizeBytes">Bytes on the wire.</param>
    /// <param name="At">Send time.</param>
    public readonly record struct Crossing(
        AgentId Sender, int SenderGroup, AgentId Receiver, int ReceiverGroup, int SizeBytes, SimTime At)
    {
        /// <summary>The run's seed, on which the bursts of a link depend.</summary>
        internal ulong Seed { get; init; }
    }
}

/// <summary>The properties of a link from one group of agents to another.</summary>
/// <param name="Latency">Minimum one-way delay; positive, since it bounds the lookahead.</param>
public sealed record LinkSpec(SimDuration Latency)
{
    /// <summary>Maximum additional delay, uniformly distributed from 0.</summary>
    public SimDuration Jitter { get; init; }

    /// <summary>Probability that a message is lost, 0 to 1.</summary>
    public double Loss { get; init; }

    /// <summary>Bits per second of the sender's outgoing link, shared by all it sends; 0 is unlimited.</summary>
    public long BitsPerSecond { get; init; }

    /// <summary>Maximum distance in metres at the start of the window; 0 is unlimited.</summary>
    public double Range { get; init; }

    /// <summary>The mean length of a burst of losses; zero: each message is lost independently.</summary>
    public SimDuration Burst { get; internal init; }

    /// <summary>Null if the loss does not depend on the distance.</summary>
    internal Fading? Fading { get; init; }

    /// <summary>The maximum number of hops of a message, at least 1; the same for all links of a network.</summary>
    internal int Hops { get; init; } = 1;

    /// <summary>Whether all agents share the bandwidth of one <see cref="SharedChannel"/>; the same for all links of a
    /// network.</summary>
    public bool IsShared { get; internal init; }

    /// <summary>The delay of a message with maximum jitter and hops, without its airtime.</summary>
    internal SimDuration LongestDelay => (Latency + Jitter) * Hops;

    /// <summary>Whether the link loses messages by chance. A loss of 1 does not count: it is a cut, and agents must not
    /// know of cuts.</summary>
    internal bool IsLossy => Loss is > 0 and < 1;

    /// <summary>How long a message of some bytes occupies the link.</summary>
    internal SimDuration AirtimeOf(long bytes) =>
        new(BitsPerSecond > 0 ? (long)Math.Ceiling(bytes * 8.0 * 1e6 / BitsPerSecond) : 0);
}

/// <summary>A temporary network partition: no message passes between two sets of agents, in either direction.</summary>
/// <param name="From">First instant of the cut.</param>
/// <param name="Until">First instant after it.</param>
/// <param name="SideA">One side.</param>
/// <param name="SideB">The other side; null: all agents outside <paramref name="SideA"/>.</param>
public sealed record LinkCut(
    SimTime From, SimTime Until, IReadOnlySet<AgentId> SideA, IReadOnlySet<AgentId>? SideB = null)
{
    /// <summary>Whether messages to <see cref="SideA"/> still pass.</summary>
    internal bool IsOneWay { get; init; }

    /// <summary>Whether the cut blocks a message sent at an instant.</summary>
    public bool Stops(AgentId sender, AgentId receiver, SimTime at)
    {
        if (at < From || at >= Until)
        {
            return false;
        }

        return (SideA.Contains(sender) && OnSideB(receiver))
            || (!IsOneWay && OnSideB(sender) && SideA.Contains(receiver));
    }

    private bool OnSideB(AgentId agent) => SideB is null ? !SideA.Contains(agent) : SideB.Contains(agent);
}
