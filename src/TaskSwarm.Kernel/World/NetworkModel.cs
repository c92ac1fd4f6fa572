namespace TaskSwarm.Kernel.World;

/// <summary>
/// The virtual network: latency, jitter, loss, bandwidth and range between agent groups, and temporary cuts. Immutable;
/// mutable data (random stream and busy time of the outgoing link) belongs to the sender.
/// </summary>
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
        Lookahead = _links.Min(l => l.Latency);
        LinkSpec first = _links[0];
        bool plain = groups == 1 && _cuts.Length == 0
            && first is { Loss: <= 0, Jitter.Micros: <= 0, BitsPerSecond: <= 0, Range: <= 0 };
        FixedDelay = plain ? first.Latency : null;
    }

    /// <summary>The smallest latency of any link, and so the maximum length of a window.</summary>
    public SimDuration Lookahead { get; }

    /// <summary>The delay of every message, if it is constant and no message can be lost; else null.</summary>
    internal SimDuration? FixedDelay { get; }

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
    public SimTime? Transmit(in Crossing crossing, RandomStream random, ref SimTime busyUntil, WorldView world)
    {
        ArgumentNullException.ThrowIfNull(random);
        ArgumentNullException.ThrowIfNull(world);
        if (crossing.SenderGroup == Environment || crossing.ReceiverGroup == Environment)
        {
            return crossing.At + Lookahead;
        }

        LinkSpec link = _links.Length == 1 ? _links[0] : Link(crossing.SenderGroup, crossing.ReceiverGroup);

        // Every random number is drawn whatever the outcome: a cut then shifts no later draw, and paired runs stay
        // paired.
        bool lost = link.Loss > 0 && random.NextDouble() < link.Loss;
        long jitter = link.Jitter.Micros > 0 ? (long)(random.NextDouble() * (link.Jitter.Micros + 1)) : 0;
        SimTime departure = crossing.At;
        if (link.BitsPerSecond > 0)
        {
            long micros = (long)Math.Ceiling(crossing.SizeBytes * 8.0 * 1e6 / link.BitsPerSecond);
            busyUntil = SimTime.Max(busyUntil, crossing.At) + new SimDuration(micros);
            departure = busyUntil;
        }

        if (lost || (link.Range > 0 && !InRange(crossing, link.Range, world)) || IsCut(crossing))
        {
            return null;
        }

        return departure + link.Latency + new SimDuration(jitter);
    }

    /// <summary>Whether the range of its link lets a message between two agents pass.</summary>
    internal bool IsInRange(in Crossing crossing, WorldView world) =>
        Link(crossing.SenderGroup, crossing.ReceiverGroup).Range is var range
        && (range <= 0 || InRange(crossing, range, world));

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

    /// <summary>A message to be transmitted. Its size is that on the wire, its time that of sending.</summary>
    public readonly record struct Crossing(
        AgentId Sender, int SenderGroup, AgentId Receiver, int ReceiverGroup, int SizeBytes, SimTime At);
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
}

/// <summary>A temporary network partition: no message passes between two sets of agents, in either direction.</summary>
/// <param name="From">First instant of the cut.</param>
/// <param name="Until">First instant after it.</param>
/// <param name="SideA">One side.</param>
/// <param name="SideB">The other side; null: all agents outside <paramref name="SideA"/>.</param>
public sealed record LinkCut(
    SimTime From, SimTime Until, IReadOnlySet<AgentId> SideA, IReadOnlySet<AgentId>? SideB = null)
{
    /// <summary>Whether the cut blocks a message sent at an instant.</summary>
    public bool Stops(AgentId sender, AgentId receiver, SimTime at) => From <= at && at < Until
        && ((SideA.Contains(sender) && OnSideB(receiver)) || (OnSideB(sender) && SideA.Contains(receiver)));

    private bool OnSideB(AgentId agent) => SideB is null ? !SideA.Contains(agent) : SideB.Contains(agent);
}
