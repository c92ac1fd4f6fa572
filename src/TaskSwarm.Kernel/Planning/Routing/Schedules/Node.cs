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

    private readonly Duration _setup;

    /// <summary>The end of the first window, and the time from then to the start of the last. Only a time in that gap
    /// needs a look at the list of windows.</summary>
    private readonly Instant _firstDue;
    private readonly Duration _gap;

    public Node(Stop stop, Waypoint at)
    {
        Stop = stop;
        At = at;
        Ready = new Instant(stop.Window.Ready);
        Due = new Instant(stop.Window.Due);
        Service = new Duration(stop.ServiceMicros);
        Change = stop.Change;
        FromDepot = stop.Kind == StopKind.DropOff ? stop.Request.Load : LoadVector.Zero;
        _setup = new Duration(stop.Site.SetupMicros);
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

    /// <summary>The earliest start of service; after <see cref="Due"/> if the arrival is too late.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Instant BeginAt(Instant arrival) =>
        IsInGap(arrival) ? new Instant(Stop.Site.BeginAt(arrival.Micros)) : Instant.Max(arrival, Ready);

    /// <summary>The latest start of service up to a bound; before <see cref="Ready"/> if there is none.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Instant LatestBegin(Instant bound) =>
        IsInGap(bound) ? new Instant(Stop.Site.LatestBegin(bound.Micros)) : Instant.Min(bound, Due);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool IsInGap(Instant time) => (ulong)(time - _firstDue).Micros < (ulong)_gap.Micros;
}
