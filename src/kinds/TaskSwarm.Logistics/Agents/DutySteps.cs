using TaskSwarm.Kernel.Routing;

namespace TaskSwarm.Logistics.Agents;

/// <summary>What a driver does. These alone advance a <see cref="DutyLog"/>, so a day that is driven and one that is
/// recalled from a sheet count alike. Times are microseconds.</summary>
internal static class DutySteps
{
    /// <summary>Begins a tour; null if the driver has no rules.</summary>
    public static DutyLog? Leave(this VehicleSpec van, DutyLog? log, long at) => van.Duty is { } rules
        ? (log ?? new DutyLog(at, at, 0)) with { Left = at, Rested = rules.RestedBy(log, at), AtDoor = 0 }
        : log;

    /// <summary>Drives for a time. A negative one takes back what is left of a leg that is given up.</summary>
    /// <remarks>It does not move between two orders at one place, which are one stop.</remarks>
    public static DutyLog Drive(this DutyLog log, long micros, bool moves = true) =>
        log with { Driving = log.Driving + micros, AtDoor = moves ? 0 : log.AtDoor };

    public static DutyLog Serve(this DutyLog log, VehicleSpec van, Stop stop) => log switch
    {
        _ when !van.Counts(stop) => log with { AtDoor = 0 },
        { AtDoor: > 0 } when van.Duty is { CountsTasks: false } => log with { AtDoor = log.AtDoor + 1 },
        _ => log with { Stops = log.Stops + 1, AtDoor = 1 },
    };

    /// <summary>Takes back the last <see cref="Serve"/>.</summary>
    public static DutyLog Skip(this DutyLog log, VehicleSpec van, Stop stop) => van.Counts(stop)
        ? log with { Stops = log.Stops - (log.AtDoor > 1 ? 0 : 1), AtDoor = Math.Max(0, log.AtDoor - 1) }
        : log;

    /// <summary>Has a break with a window, by its index in <see cref="DutyRules.Breaks"/>.</summary>
    public static DutyLog Rest(this DutyLog log, int number) => log with { Rested = log.Rested | (1UL << number) };

    /// <summary>Whether a driver has had a break, by its index in <see cref="DutyRules.Breaks"/>.</summary>
    public static bool HasRested(this DutyLog? log, int number) => ((log?.Rested >> number) & 1) == 1;

    /// <summary>Ends a tour.</summary>
    public static DutyLog Return(this DutyLog log, long at) => log with { Back = at, AtDoor = 0 };

    /// <summary>Has worked so much since the last break by a <see cref="BreakRule"/>.</summary>
    public static DutyLog Work(this DutyLog log, WorkClock clock) => log with { Clock = clock };
}
