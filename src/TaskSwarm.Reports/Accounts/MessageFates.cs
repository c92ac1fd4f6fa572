using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Accounts;

/// <summary>What became of a message that was sent and not received.</summary>
internal enum MessageFate
{
    OnItsWay,
    SenderSilent,
    LinkCut,
    ReceiverDown,

    /// <summary>Lost by chance, by fading, or for being out of range.</summary>
    Lost,
}

/// <summary>
/// Tells why a message was not received. A run records only that it was sent, so this follows the queue of each
/// sender's link to know when the message was due.
/// </summary>
/// <remarks>Messages that are not recorded, such as heartbeats, make a queue longer than it is here. So an overdue
/// message in a queue counts as lost only if something could have lost it.</remarks>
internal sealed class MessageFates(Simulation simulation, Outages outages)
{
    private readonly NetworkModel _network = simulation.Network;
    private readonly Fault.Silence[] _silences = [.. simulation.Faults.OfType<Fault.Silence>()];

    /// <summary>By sender; a shared channel has one queue, under <see cref="AgentId.None"/>.</summary>
    private readonly Dictionary<AgentId, LinkQueue> _queues = [];
    private (SimTime At, AgentId Sender, IMessage? Message) _last;

    /// <summary>A time within which nearly all messages arrive: that of the slowest link with a megabyte in its queue.
    /// It sizes how far readers look ahead, and decides no message's fate.</summary>
    public static SimDuration UsualDelayOn(NetworkModel network)
    {
        const long QueuedBytes = 1_000_000;
        IEnumerable<int> groups = Enumerable.Range(0, network.Groups);
        return groups.SelectMany(_ => groups, network.Link)
            .Max(link => link.LongestDelay + link.AirtimeOf(QueuedBytes));
    }

    /// <summary>Reads the next message that was sent.</summary>
    public void OnSent(SimTime at, AgentId from, AgentId to, IMessage message)
    {
        LinkSpec link = LinkOf(from, to);
        if (link.BitsPerSecond <= 0 || from == to || IsOfWorld(from) || IsOfWorld(to))
        {
            return;
        }

        // All who hear a broadcast on a shared channel hear one transmission.
        bool isCopy = link.IsShared && (_last.At, _last.Sender) == (at, from) && message.Equals(_last.Message);
        _last = (at, from, message);
        if (!isCopy)
        {
            _queues.GetOrAdd(link.IsShared ? AgentId.None : from, _ => new LinkQueue(_network.Lookahead))
                .Add(at, link.AirtimeOf(message.SizeBytes) * link.Hops);
        }
    }

    /// <summary>The latest time at which a message would have arrived, as far as the recorded ones tell.</summary>
    public SimTime DueOf(AgentId from, AgentId to, SimTime sentAt)
    {
        LinkSpec link = LinkOf(from, to);
        LinkQueue? queue = link.BitsPerSecond > 0
            ? _queues.GetValueOrDefault(link.IsShared ? AgentId.None : from)
            : null;
        return (queue?.LatestDeparture(sentAt) ?? sentAt) + link.LongestDelay;
    }

    /// <summary>The fate of a message that has not been received by an instant.</summary>
    public MessageFate Of(AgentId from, AgentId to, SimTime sentAt, SimTime now)
    {
        if (IsSilent(from, sentAt))
        {
            return MessageFate.SenderSilent;
        }

        if (_network.Cuts.Any(cut => cut.Stops(from, to, sentAt)))
        {
            return MessageFate.LinkCut;
        }

        if (OutageOfReceiver(from, to, sentAt, now) is not null)
        {
            return MessageFate.ReceiverDown;
        }

        return DueOf(from, to, sentAt) >= now || OnlyDelays(from, to) ? MessageFate.OnItsWay : MessageFate.Lost;
    }

    /// <summary>The outage in which a message that has not been received by an instant can have arrived; null for
    /// none.</summary>
    public Outage? OutageOfReceiver(AgentId from, AgentId to, SimTime sentAt, SimTime now)
    {
        SimTime due = DueOf(from, to, sentAt);
        if (due >= now)
        {
            return outages.Within(to, now, now);
        }

        return outages.Within(to, sentAt, OnlyDelays(from, to) ? now : due);
    }

    public bool IsSilent(AgentId agent, SimTime at) =>
        Array.Exists(_silences, silence => silence.Agent == agent && silence.At <= at && at < silence.Until);

    /// <summary>Whether a link has a queue, and loses nothing. Under cuts and silences any link may, since a role that
    /// was taken over uses the links of its holder.</summary>
    private bool OnlyDelays(AgentId from, AgentId to) => _network.Cuts.Count + _silences.Length == 0
        && LinkOf(from, to) is { BitsPerSecond: > 0, Loss: <= 0, Range: <= 0, Fading: null };

    private bool IsOfWorld(AgentId agent) => BlueprintOf(agent)?.IsEnvironment == true;

    private LinkSpec LinkOf(AgentId from, AgentId to) => _network.Groups == 1
        ? _network.Link(0, 0)
        : _network.Link(BlueprintOf(from)?.NetworkGroup ?? 0, BlueprintOf(to)?.NetworkGroup ?? 0);

    private AgentBlueprint? BlueprintOf(AgentId agent) => simulation.Agents.ElementAtOrDefault(agent.Index);

    /// <summary>The queue of a link. To save memory, it keeps only the waits that exceed a resolution.</summary>
    private sealed class LinkQueue(SimDuration resolution)
    {
        private readonly List<SimTime> _sent = [];
        private readonly List<SimTime> _departures = [];
        private SimTime _busyUntil;

        public void Add(SimTime at, SimDuration airtime)
        {
            _busyUntil = SimTime.Max(_busyUntil, at) + airtime;
            if (_sent is [.., var last] && last == at)
            {
                _departures[^1] = _busyUntil;
            }
            else if (_busyUntil > at + resolution)
            {
                _sent.Add(at);
                _departures.Add(_busyUntil);
            }
        }

        /// <summary>When all that was sent up to an instant has left the link, at the latest.</summary>
        public SimTime LatestDeparture(SimTime sentAt)
        {
            int found = _sent.BinarySearch(sentAt);
            int last = found >= 0 ? found : ~found - 1;
            return SimTime.Max(sentAt + resolution, last < 0 ? SimTime.Zero : _departures[last]);
        }
    }
}
