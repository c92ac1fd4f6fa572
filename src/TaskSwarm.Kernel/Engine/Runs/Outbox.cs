using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>
/// The output of one region's cells in one window, for the commit and for the other regions. Everything that is not
/// transient is part of the region's report to other processes.
/// </summary>
internal sealed class Outbox
{
    [Transient]
    private List<Envelope>?[] _byRegion = [];

    /// <summary>Earliest arrival of a message to another region.</summary>
    [Transient]
    public SimTime Earliest { get; private set; } = SimTime.Never;

    /// <summary>Number of messages to other regions.</summary>
    [Transient]
    public int Count { get; private set; }

    [Transient]
    public MessageBoxPool Boxes { get; } = new();

    [Transient]
    public List<EventRecord> Events { get; } = [];

    [Transient]
    public List<MessageRecord> Messages { get; } = [];

    /// <summary>The aggregates that a remote region's process has computed from the region's events; see
    /// <see cref="IRegionReader"/>.</summary>
    [Transient]
    public List<RegionSummaryOfReader> Sums { get; } = [];

    [Transient]
    public List<SpawnRequest> Spawns { get; } = [];

    [Transient]
    public List<(SimTime At, KernelCommand.ChildFailed Notice)> FailedChildren { get; } = [];

    [Transient]
    public List<(int Agent, Body Body)> Bodies { get; } = [];

    public List<int> Removed { get; } = [];

    /// <summary>Changes of agents' availability: the instant at which an agent went down, or
    /// <see cref="SimTime.Never"/> if it is up again.</summary>
    public List<(int Agent, SimTime Since)> Outages { get; } = [];

    /// <summary>Roles that were taken over.</summary>
    public List<LeaderFailoverHost> Holders { get; } = [];

    public List<CargoPickupOrDrop> LoadMoves { get; } = [];

    public List<EscalatedFailure> Escalations { get; } = [];

    public List<(SimTime At, AgentId Agent, Reason Reason)> Finishes { get; } = [];

    public List<(SimTime At, AgentId Agent, RunFailure Failure, bool IsResumable)> Failures { get; } = [];

    public TrafficCounts Traffic;

    /// <summary>Whether a child was spawned or has failed, a load moved, a failure escalated, or the run is to end.
    /// </summary>
    public bool HasRareOutput =>
        Spawns.Count + FailedChildren.Count + LoadMoves.Count + Escalations.Count + Finishes.Count + Failures.Count > 0;

    /// <summary>
    /// Whether the output changes state that every process of the run keeps, so that all must receive it.
    /// </summary>
    public bool ConcernsAll => HasRareOutput || Removed.Count + Outages.Count + Holders.Count > 0;

    /// <summary>Appends an entry for a message to another region, and returns it for the caller to fill.</summary>
    public ref Envelope Add(int region, SimTime arrival)
    {
        if (region >= _byRegion.Length)
        {
            Array.Resize(ref _byRegion, region + 1);
        }

        List<Envelope> list = _byRegion[region] ??= [];
        CollectionsMarshal.SetCount(list, list.Count + 1);
        Count++;
        Earliest = SimTime.Min(Earliest, arrival);
        return ref CollectionsMarshal.AsSpan(list)[^1];
    }

    /// <summary>Messages in transit to other regions.</summary>
    public IEnumerable<Envelope> OnTheWay => _byRegion.OfType<List<Envelope>>().SelectMany(static list => list);

    public ReadOnlySpan<Envelope> For(int region) =>
        region < _byRegion.Length ? CollectionsMarshal.AsSpan(_byRegion[region]) : default;

    public void Clear()
    {
        foreach (List<Envelope>? list in _byRegion)
        {
            list?.Clear();
        }

        Boxes.Rewind();
        Earliest = SimTime.Never;
        Count = 0;
        Events.Clear();
        Messages.Clear();
        Sums.Clear();
        Bodies.Clear();
        Removed.Clear();
        Outages.Clear();
        Holders.Clear();
        Spawns.Clear();
        FailedChildren.Clear();
        LoadMoves.Clear();
        Escalations.Clear();
        Finishes.Clear();
        Failures.Clear();
        Traffic = default;
    }
}

/// <summary>Messages sent through the virtual network, their bytes, how many were lost in transit, or dropped because
/// the receiver was down, and the microseconds that they waited for a busy link or channel.</summary>
internal record struct TrafficCounts(long Sent, long Bytes, long Lost, long Dropped, long Waited = 0)
{
    public static TrafficCounts operator +(TrafficCounts a, TrafficCounts b) =>
        new(a.Sent + b.Sent, a.Bytes + b.Bytes, a.Lost + b.Lost, a.Dropped + b.Dropped, a.Waited + b.Waited);
}

internal readonly record struct SpawnRequest(
    SimTime At, AgentCell Parent, int Ordinal, AgentBlueprint Blueprint);

/// <summary>An escalated failure, with the squad that has decided about it, and its decision.</summary>
internal readonly record struct EscalatedFailure(
    SimTime At, AgentId Agent, int Squad, string Cause, SupervisionDirective Directive, SimDuration Pause);
