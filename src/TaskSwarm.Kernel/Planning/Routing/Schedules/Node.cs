using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Routing.Queues;

namespace TaskSwarm.Kernel.Routing.Schedules;

/// <summary>A stop prepared for schedule computations: typed times and all derived values in one object.</summary>
internal sealed class Node
{
    public readonly Stop Stop;

    /// <summary>The stop's place, with its number in the travel model or in a search's table of trips.</summary>
    public readonly Waypoint At;

    /// <summary>The start of the stop's first time window.</summary>
    public readonly Instant Ready;

    /// <summary>The stop's <see cref="ServiceSite.Deadline"/>.</summary>
    public readonly Instant Due;
    public readonly Duration Service;

    /// <summary>The change of the vehicle's load at this stop.</summary>
    public readonly LoadVector Change;

    /// <summary>The load that is put aboard in the depot for this stop, before the tour.</summary>
    public readonly LoadVector FromDepot;

    /// <summary>Whether the stop is the delivery of a request with a ride time limit.</summary>
    public readonly bool EndsRide;

    /// <summary>Whether the stop may be late at a price.</summary>
    public readonly bool HasLatePrice;

    /// <summary>Whether the stop's load must be kept apart from some others.</summary>
    public readonly bool HasGoods;

    private readonly Duration _setup;
    private readonly Duration _earlySetup;
    private readonly ServiceSite? _withSetup;

    /// <summary>The end of the first time window. <see cref="_gap"/> is the time from then to the start of the last
    /// window; only times in that gap need a search of the list of windows.</summary>
    private readonly Instant _firstDue;
    private readonly Duration _gap;
    private bool _knowsQueue;
    private SharedPlace? _queue;

    /// <param name="stop">The stop.</param>
    /// <param name="at">The stop's place in the travel model.</param>
    /// <param name="usable">The part of the stop's time window that a feasible route can use; null for the whole
    /// window.</param>
    public Node(Stop stop, Waypoint at, TimeWindow? usable = null)
    {
        Stop = stop;
        At = at;
        TimeWindow window = usable ?? stop.Window with { Due = stop.Site.Deadline };
        Ready = new Instant(window.Ready);
        Due = new Instant(window.Due);
        Service = new Duration(stop.ServiceMicros);
        Change = stop.Change;
        FromDepot = stop.Kind == StopKind.DropOff ? stop.Request.Load : LoadVector.Zero;
        _setup = new Duration(stop.Site.SetupMicros);
        _earlySetup = new Duration(stop.Site.EarlySetupMicros);
        _withSetup = stop.Site.SetupMicros > 0 ? stop.Site.WithSetupInService() : null;
        EndsRide = stop.Request.MaxRideMicros is not null && stop.Kind is StopKind.Delivery or StopKind.DropOff;
        HasLatePrice = stop.Site.CostPerLateSecond > 0;
        HasGoods = stop.Request.Goods != 0;
        if (stop.Site.Windows is [var first, .., var last])
        {
            _firstDue = new Instant(first.Due);
            _gap = new Instant(last.Ready) - _firstDue;
        }
    }

    /// <summary>Whether the node is a depot visit between two tours, or the end of the last tour.</summary>
    public bool EndsTour => Stop.Kind == StopKind.Reload;

    /// <summary>Whether the node was created from this stop; compares references, which is faster than comparing
    /// values.</summary>
    public bool IsOf(in Stop stop) =>
        ReferenceEquals(Stop.Site, stop.Site) && ReferenceEquals(Stop.Request, stop.Request) && Stop.Kind == stop.Kind;

    /// <summary>The time spent at this stop: the service time, plus the set-up time unless the previous stop is at the
    /// same place.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Duration StayAfter(Node before) =>
        _setup == Duration.Zero || before.Stop.Place == Stop.Place ? Service : _setup + Service;

    /// <summary>See <see cref="SharedPlaces.QueueFor"/>; it is looked up once.</summary>
    public SharedPlace? QueueIn(SharedPlaces places)
    {
        _queue = _knowsQueue ? _queue : places.QueueFor(Stop);
        _knowsQueue = true;
        return _queue;
    }

    /// <summary>The cost of beginning the stay after the time window.</summary>
    public double CostOfLateness(Instant begin) =>
        HasLatePrice ? Stop.Site.CostPerLateSecond * (Math.Max(0, begin.Micros - Stop.Window.Due) / 1e6) : 0;

    /// <summary>The earliest start of a stay; after <see cref="Due"/> if the arrival is too late.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Instant BeginAt(Instant arrival, Duration stay) => IsInGap(arrival)
        ? BeginInGap(arrival, stay)
        : Instant.Max(arrival, ReadyFor(stay));

    /// <summary>The latest start of a stay up to a bound; before <see cref="ReadyFor"/> if there is none.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Instant LatestBegin(Instant bound, Duration stay) =>
        IsInGap(bound) ? LatestInGap(bound, stay) : Instant.Min(bound, Due);

    /// <summary>The earliest time at which a stay can begin: <see cref="Ready"/>, minus the set-up time if the stay
    /// includes a set-up that may be early.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Instant ReadyFor(Duration stay) => stay.Micros == Service.Micros ? Ready : Ready - _earlySetup;

    /// <summary>The site whose time windows apply to a stay: with windows widened by the set-up time if the stay
    /// includes set-up.</summary>
    public ServiceSite SiteFor(Duration stay) => stay == Service ? Stop.Site : _withSetup ?? Stop.Site;

    /// <summary>Not inlined, like <see cref="LatestInGap"/>: times between windows are rare, and the code would bloat
    /// the search loops.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private Instant BeginInGap(Instant arrival, Duration stay) => new(SiteFor(stay).BeginAt(arrival.Micros));

    [MethodImpl(MethodImplOptions.NoInlining)]
    private Instant LatestInGap(Instant bound, Duration stay) => new(SiteFor(stay).LatestBegin(bound.Micros));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool IsInGap(Instant time) => (ulong)(time - _firstDue).Micros < (ulong)_gap.Micros;
}
