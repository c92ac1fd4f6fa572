using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Kernel.Routing;

/// <content>Working time, and stops with several time windows.</content>
public sealed partial class Route
{
    /// <summary>Tolerance for travel times that are rounded up, microseconds.</summary>
    private const long RoundingMicros = 1000;

    [Transient]
    private DutySchedule? _schedule;
    [Transient]
    private bool _hasWindows;
    [Transient]
    private long _leaveTime;
    [Transient]
    private long _worked;
    [Transient]
    private long _waited;
    [Transient]
    private long _duty;
    [Transient]
    private int _served;
    [Transient]
    private (int Break, long At)? _nextBreak;

    /// <summary>When the vehicle leaves its start: at once, or, if its working time counts, as late as it can without
    /// being back later.</summary>
    public long LeaveTime => IsDetailed ? _leaveTime : Start.Time;

    /// <summary>The break that the driver has before he drives on: its number and begin; null if there is
    /// none.</summary>
    public (int Break, long At)? NextBreak => Vehicle.Duty?.Breaks is null ? null : _nextBreak;

    /// <summary>Whether times are computed stop by stop.</summary>
    private bool IsDetailed => _hasWindows || Vehicle.Duty is not null || Vehicle.Roads is not null;

    private bool IsOverDuty => Vehicle.Duty is { } rules && _duty > rules.MaxDutyMicros;

    private static bool HasWindows(TransportRequest request) =>
        request.Delivery.Windows is not null || request.Pickup?.Windows is not null;

    /// <summary>Whether the vehicle may serve the stops of one more request in its shift.</summary>
    private bool HasStopsLeftFor(TransportRequest request) => Vehicle.Duty is not { } rules
        || _served + (request.Pickup is { } pickup && pickup.Place != Vehicle.Depot ? 2 : 1) <= rules.MaxStops;

    /// <summary>Replaces the times of the schedule by exact ones, and adds the cost of working time.</summary>
    private void Detail()
    {
        DutySchedule schedule = _schedule ??= new DutySchedule();
        schedule.Clear();
        long busy = _legs[Count + 1].Time;
        for (int k = 0; k < Count; k++)
        {
            Stop stop = _stops[k];
            bool isReload = stop.Kind == StopKind.Reload;
            schedule.Add(stop.Site, _legs[k + 1].Time, isReload);
            busy += _legs[k + 1].Time + (isReload ? 0 : stop.ServiceMicros);
        }

        schedule.Add(_end, _legs[Count + 1].Time, isReload: false);
        IsFeasible &= schedule.Compute(Vehicle, Start);
        IsFeasible &= TakeDuty(schedule, busy);
        Cost += Vehicle.Duty?.CostOf(_worked) ?? 0;
        for (int k = 0; k < Count; k++)
        {
            _legs[k + 1].Leave = schedule.BeginOf(k) + _legs[k + 1].Service;
            _legs[k + 1].Latest = schedule.LatestOf(k);
        }
    }

    /// <summary>Takes the working time from a computed schedule, and lets it find its latest times.</summary>
    /// <param name="schedule">The schedule.</param>
    /// <param name="busy">The time spent driving and serving, microseconds.</param>
    /// <returns>Whether the vehicle may have so many stops.</returns>
    private bool TakeDuty(DutySchedule schedule, long busy)
    {
        (_leaveTime, _worked, _duty) = (schedule.LeaveTime, schedule.Worked, schedule.Duty);
        _nextBreak = schedule.NextBreak;
        _waited = Math.Max(0, _worked - busy);
        schedule.FindLatest(Vehicle.Shift.Due);
        _served = Start.Duty?.Stops ?? 0;
        foreach (Stop stop in _stops)
        {
            bool isLoading = stop.Kind == StopKind.Pickup && stop.Place == Vehicle.Depot;
            _served += isLoading || stop.Kind == StopKind.Reload ? 0 : 1;
        }

        return _served <= (Vehicle.Duty?.MaxStops ?? int.MaxValue);
    }

    /// <summary>Notes an insertion if it is feasible and costs less than the best so far. The checks before have only
    /// excluded positions that cannot be.</summary>
    private void TryInDetail(ref InsertionSearch search, int pickup, int delivery, long extra)
    {
        DutyRules? rules = Vehicle.Duty;
        long direct = CostOf(extra);
        long busy = Vehicle.TravelMicros(Math.Max(0, extra)) + search.Service - RoundingMicros;
        if (rules is not null && direct + rules.CostOf(Math.Max(0, busy - _waited)) >= search.Cost)
        {
            return;
        }

        DutySchedule schedule = ScheduleWith(search, pickup, delivery);
        if (!schedule.Compute(Vehicle, Start, isTrial: true))
        {
            return;
        }

        long cost = direct + (rules is null ? 0 : rules.CostOf(schedule.Worked) - rules.CostOf(_worked));
        if (cost < search.Cost)
        {
            search.Cost = cost;
            (search.PickupBefore, search.DeliveryBefore) = (pickup, delivery);

            // Longer ways cost more, whatever the working time.
            long most = cost - CostOf(0);
            search.Extra = (most / Vehicle.CostPerMillimetre) + 1 + RoundingSlack;
        }
    }

    private DutySchedule ScheduleWith(in InsertionSearch search, int pickup, int delivery)
    {
        DutySchedule schedule = _schedule ??= new DutySchedule();
        schedule.Clear();
        (ServiceSite at, bool isNew) = (_origin, false);
        for (int k = 0; k <= Count; k++)
        {
            if (k == pickup && search.Pickup is { } fetched)
            {
                schedule.Add(fetched, Vehicle.TravelMicros(Way(at, fetched)), isReload: false);
                (at, isNew) = (fetched, true);
            }

            if (k == delivery)
            {
                ServiceSite brought = search.Request.Delivery;
                schedule.Add(brought, Vehicle.TravelMicros(Way(at, brought)), isReload: false);
                (at, isNew) = (brought, true);
            }

            ServiceSite next = k < Count ? _stops[k].Site : _end;
            long travel = isNew ? Vehicle.TravelMicros(Way(at, next)) : _legs[k + 1].Time;
            schedule.Add(next, travel, isReload: k < Count && _stops[k].Kind == StopKind.Reload);
            (at, isNew) = (next, false);
        }

        return schedule;
    }
}
