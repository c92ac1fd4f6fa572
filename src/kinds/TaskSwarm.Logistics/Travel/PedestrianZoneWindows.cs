using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Streets;

namespace TaskSwarm.Logistics.Travel;

/// <summary>Decides which stops in pedestrian zones are served while the zone is open to vehicles. The time windows of
/// those stops are narrowed to the opening hours, and vehicles drive to the door. Drivers walk to the other stops.
/// </summary>
internal sealed class PedestrianZoneWindows(ScenarioReading<LogisticsSections> scenario, TimeOfDayConverter days)
{
    /// <summary>A narrowed window must overlap a shift by at least half an hour (or as long as before), to leave the
    /// planner some choice.</summary>
    private const long LeastMicros = 1_800_000_000;

    private const long MinuteMicros = 60_000_000;

    private readonly Dictionary<SiteDeclaration, TimeWindow[]> _windows = new(ReferenceEqualityComparer.Instance);

    /// <summary>The weekday of the run's first day. A scenario without a date is taken to start on a Wednesday, a
    /// working day.</summary>
    private DayOfWeek FirstDay => scenario.Calendar?.At(new SimTime(days.Start)).DayOfWeek ?? DayOfWeek.Wednesday;

    /// <summary>Narrows the windows of all stops at one place to the zone's opening hours. Returns false, and changes
    /// nothing, if any stop would have too little time.</summary>
    public bool TryEnter(IEnumerable<(RequestDeclaration Request, SiteDeclaration Site)> stops, DeliveryHours hours)
    {
        (SiteDeclaration Site, TimeWindow[] Windows)[] narrowed =
            [.. stops.Select(stop => (stop.Site, WindowsWithin(hours, stop.Request, stop.Site)))];
        if (Array.Exists(narrowed, stop => stop.Windows is []))
        {
            return false;
        }

        foreach ((SiteDeclaration site, TimeWindow[] windows) in narrowed)
        {
            _windows[site] = windows;
        }

        return true;
    }

    /// <summary>The service site of a declared stop, with its time windows narrowed if it is served within a pedestrian
    /// zone.</summary>
    public ServiceSite? SiteOf(SiteDeclaration? declared, int node)
    {
        ServiceSite? site = declared is null ? null : AsDeclared(declared, node);
        if (site is null || !_windows.TryGetValue(declared!, out TimeWindow[]? windows))
        {
            return site;
        }

        return site with
        {
            Window = new TimeWindow(windows[0].Ready, windows[^1].Due),
            Windows = windows.Length > 1 ? windows : null,
        };
    }

    private static TimeWindow[] Overlaps(IEnumerable<TimeWindow> some, IEnumerable<TimeWindow> others) =>
    [
        .. from one in some
           from other in others
           let both = new TimeWindow(Math.Max(one.Ready, other.Ready), Math.Min(one.Due, other.Due))
           where both.Ready <= both.Due
           orderby both.Ready
           select both,
    ];

    private ServiceSite AsDeclared(SiteDeclaration declared, int node) =>
        declared.ToSite(days, node) with { IsSetupInWindow = !scenario.Sections.EarlySetup };

    /// <summary>The windows in which service may begin so that it ends before the zone closes; empty if they leave too
    /// little time.</summary>
    private TimeWindow[] WindowsWithin(DeliveryHours hours, RequestDeclaration request, SiteDeclaration declared)
    {
        ServiceSite site = AsDeclared(declared, 0);
        TimeWindow[] own = [.. site.Windows ?? [site.Window]];
        IEnumerable<TimeWindow> open =
            from day in Enumerable.Range(0, days.Count)
            from period in hours.On((DayOfWeek)(((int)FirstDay + day) % 7))
            let whole = days.On(day, new DayWindow(new(period.From * MinuteMicros), new(period.To * MinuteMicros)))
            select new TimeWindow(
                whole.Ready + site.EarlySetupMicros, whole.Due - site.ServiceMicros - site.SetupMicros);
        TimeWindow[] narrowed = Overlaps(own, open);
        TimeWindow[] shifts = Overlaps(Shifts(), [TimeWindow.Always with { Ready = KnownFrom(request) }]);
        long? Longest(TimeWindow[] windows) => Overlaps(windows, shifts).Max(w => (long?)(w.Due - w.Ready));
        return Longest(narrowed) >= Math.Min(LeastMicros, Longest(own) ?? 0) ? narrowed : [];
    }

    private long KnownFrom(RequestDeclaration request) =>
        days.Start + Math.Max(request.Release?.Micros ?? 0, scenario.Sections.Now?.Micros ?? 0);

    private IEnumerable<TimeWindow> Shifts() =>
        from shift in scenario.Sections.Vehicles!.Select(vehicles => vehicles.Shift).Distinct()
        from day in Enumerable.Range(0, shift is null ? 1 : days.Count)
        select shift is null ? TimeWindow.Always : days.On(day, shift);
}
