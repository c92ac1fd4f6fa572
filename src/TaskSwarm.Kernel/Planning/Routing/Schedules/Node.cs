using System.Runtime.CompilerServices;

namespace TaskSwarm.Kernel.Routing.Schedules;

/// <summary>A stop as schedules read it: with typed times, and all that they need in one object.</summary>
internal sealed class Node
{
    public readonly Stop Stop;

    /// <summary>The stop's place, with its number in the travel model or in a search's table of trips.</summary>
    public readonly Waypoint At;

    /// <summary>The start of its first window.</summary>
    public readonly Instant Ready;

    /// <summary>The end of its last window.</summary>
    public readonly Instant Due;
    public readonly Duration Service;

    /// <summary>By how much the service changes the load.</summary>
    public readonly LoadVector Change;

    /// <summary>What is loaded for it in the depot, before the tour.</summary>
    public readonly LoadVector FromDepot;

    /// <summary>Whether it is a delivery whose ride is limited.</summary>
    public readonly bool EndsRide;

    private readonly Duration _setup;
    private readonly ServiceSite? _withSetup;

    /// <summary>The end of the first window, and the time from then to the start of the last. Only a time in that gap
    /// needs a look at the list of windows.</summary>
    private readonly Instant _firstDue;
    private readonly Duration _gap;

    /// <param name="stop">The stop.</param>
    /// <param name="at">Its place.</param>
    /// <param name="usable">The part of its window that any feasible route uses; null for all of it.</param>
    public Node(Stop stop, Waypoint at, TimeWindow? usable = null)
    {
        Stop = stop;
        At = at;
        TimeWindow window = usable ?? stop.Window;
        Ready = new Instant(window.Ready);
        Due = new Instant(window.Due);
        Service = new Duration(stop.ServiceMicros);
        Change = stop.Change;
        FromDepot = stop.Kind == StopKind.DropOff ? stop.Request.Load : LoadVector.Zero;
        _setup = new Duration(stop.Site.SetupMicros);
        _withSetup = stop.Site.SetupMicros > 0 ? stop.Site.WithSetupInService() : null;
        EndsRide = stop.Request.MaxRideMicros is not null && stop.Kind is StopKind.Delivery or StopKind.DropOff;
        if (stop.Site.Windows is [var first, .., var last])
        {
            _firstDue = new Instant(first.Due);
            _gap = new Instant(last.Ready) - _firstDue;
        }
    }

    /// <summary>Whether it is the depot between two tours, or the end of the last.</summary>
    public bool EndsTour => Stop.Kind == StopKind.Reload;

    /// <summary>Whether it was made of this very stop; quicker than comparing their values.</summary>
    public bool IsOf(in Stop stop) =>
        ReferenceEquals(Stop.Site, stop.Site) && ReferenceEquals(Stop.Request, stop.Request) && Stop.Kind == stop.Kind;

    /// <summary>Service, and set-up unless the vehicle is at this place already.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Duration StayAfter(Node before) =>
        _setup == Duration.Zero || before.Stop.Place == Stop.Place ? Service : _setup + Service;

    /// <summary>The earliest start of a stay; after <see cref="Due"/> if the arrival is too late. Its set-up can begin
    /// before a window opens.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Instant BeginAt(Instant arrival, Duration stay) => IsInGap(arrival)
        ? BeginInGap(arrival, stay)
        : Instant.Max(arrival, ReadyFor(stay));

    /// <summary>The latest start of a stay up to a bound; before <see cref="ReadyFor"/> if there is none.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Instant LatestBegin(Instant bound, Duration stay) =>
        IsInGap(bound) ? LatestInGap(bound, stay) : Instant.Min(bound, Due);

    /// <summary>From when on a stay can begin.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Instant ReadyFor(Duration stay) => stay.Micros == Service.Micros ? Ready : Ready - _setup;

    /// <summary>The site whose windows bound the start of a stay.</summary>
    public ServiceSite SiteFor(Duration stay) => stay == Service ? Stop.Site : _withSetup ?? Stop.Site;

    /// <summary>These two are rare, and kept out of the loops of searches.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private Instant BeginInGap(Instant arrival, Duration stay) => new(SiteFor(stay).BeginAt(arrival.Micros));

    [MethodImpl(MethodImplOptions.NoInlining)]
    private Instant LatestInGap(Instant bound, Duration stay) => new(SiteFor(stay).LatestBegin(bound.Micros));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool IsInGap(Instant time) => (ulong)(time - _firstDue).Micros < (ulong)_gap.Micros;
}
