namespace TaskSwarm.Logistics.Runs;

/// <summary>How vehicles spend their time, for explanations of delays.</summary>
internal static class VehicleTimes
{
    /// <summary>What an event says of the time of a vehicle.</summary>
    public static IEnumerable<TimeSpent> Of(VehicleSpec vehicle, SimTime at, DomainEvent e)
    {
        switch (e)
        {
            case LegDriven leg:
                long planned = vehicle.Roads is null
                    ? vehicle.TravelMicros(leg.Millimetres)
                    : vehicle.TripAt(leg.From, leg.To, leg.Departed.Micros).Micros;
                SimTime free = SimTime.Min(at, leg.Departed + new SimDuration(planned));
                return [new(TimeUse.Travel, leg.Departed, free), new(TimeUse.Traffic, free, at)];
            case StopServed stop:
                var request = new TaskId(stop.Request);
                return
                [
                    new(TimeUse.Window, stop.Arrived, stop.Began, request), new(TimeUse.Work, stop.Began, at, request),
                ];
            case BreakBegan rest:
                return [new(TimeUse.Break, at, rest.Until)];
            case VehicleCharged charge:
                return [new(TimeUse.Charging, charge.Began, at)];
            default:
                return [];
        }
    }

    /// <summary>When a vehicle is out of its shift. No shift begins before the planning ends.</summary>
    public static IEnumerable<TimeSpent> Absences(
        VehicleSpec vehicle, SimTime planned, SimTime from, SimTime until) =>
    [
        new(TimeUse.Shift, SimTime.Max(from, planned), SimTime.Min(until, new SimTime(vehicle.Shift.Ready))),
        new(TimeUse.Shift, SimTime.Max(from, new SimTime(vehicle.Shift.Due)), until),
    ];
}
