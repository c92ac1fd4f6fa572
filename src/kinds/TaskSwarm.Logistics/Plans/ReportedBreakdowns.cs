using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Logistics.Plans;

/// <summary>Collects the breakdowns that a user reports when replanning: by sheet rows, by crash faults up to that
/// time, or by dropping a vehicle. Times are microseconds.</summary>
internal static class ReportedBreakdowns
{
    /// <summary>One vehicle's breakdowns, in chronological order and without overlaps. Only the last can last beyond
    /// now.</summary>
    /// <param name="rows">The vehicle's rows without an order.</param>
    /// <param name="crashes">The vehicle's crash faults.</param>
    /// <param name="now">The time of the new plan.</param>
    /// <param name="file">The source location for warnings about a crash, which has no row.</param>
    public static PlanRow[] Of(PlanRow[] rows, IEnumerable<Fault.Crash> crashes, long now, SourcePlace file)
    {
        List<PlanRow> all = [.. rows.Where(row => row.What == PlanRow.Breakdown && row.Arrival <= now)];
        foreach (Fault.Crash crash in crashes.Where(crash => IsReported(crash, now)))
        {
            long at = crash.At.Micros;
            long? until = crash.Permanent ? null : at + (crash.RepairAfter?.Micros ?? 0);
            int same = all.FindIndex(row => row.Arrival - PlannedTimes.Minute <= at && !(row.Departure < at));
            if (same < 0)
            {
                all.Add(new(file, "", PlanRow.NoTour, "", PlanRow.Breakdown) { Arrival = at, Departure = until });
            }
            else if (crash.Permanent)
            {
                all[same] = all[same] with { Departure = null };
            }
        }

        all = [.. all.OrderBy(row => row.Arrival)];
        int lasting = all.FindIndex(row => !(row.Departure <= now));
        return lasting < 0 ? [.. all] : [.. all[..(lasting + 1)]];
    }

    /// <summary>The faults that remain to be simulated, cut to begin at the time of replanning, since the plan covers
    /// the time before. Each vehicle that is down gets a crash at that time.</summary>
    public static Fault[] FaultsAfter(DaySoFar past, IEnumerable<Fault> faults)
    {
        var now = new SimTime(past.Now);
        Fault.Crash Down(AgentId agent, SimTime until) => new(agent, now, new FleetReason.BreakdownReported())
        {
            Permanent = until == SimTime.Never,
            RepairAfter = until == SimTime.Never ? null : until - now,
        };

        // A vehicle's current leg is simulated from its departure, so a slowdown may apply from before now.
        SimTime KnownUntil(AgentId agent) => new(Math.Min(
            past.Now, past.Vehicles.ElementAtOrDefault(FleetAgentIds.IndexOf(agent))?.Start.Time ?? past.Now));
        Fault? Rest(Fault fault) => fault switch
        {
            Fault.Crash crash when IsReported(crash, past.Now) && crash.Agent != FleetAgentIds.Dispatcher => null,
            Fault.Crash { Permanent: true } crash when crash.At < now => crash with { At = now },
            Fault.Crash crash when crash.At < now =>
                crash.At + (crash.RepairAfter ?? default) is var up && up > now ? Down(crash.Agent, up) : null,
            Fault.SlowDown slow when KnownUntil(slow.Agent) is var from && slow.At < from =>
                slow.Until > from ? slow with { At = from } : null,
            Fault.Silence silence when silence.At < now => silence.Until > now ? silence with { At = now } : null,
            _ => fault,
        };
        return
        [
            .. faults.Select(Rest).OfType<Fault>(),
            .. past.Vehicles.Index().Where(own => past.IsDown(own.Index))
                .Select(own => Down(FleetAgentIds.Vehicle(own.Index), own.Item.DownUntil!.Value)),
        ];
    }

    /// <summary>Whether a crash counts as a reported breakdown: it is before now, or exactly now and either permanent
    /// or with a repair time. Any other crash is simulated and handled by the supervisor.</summary>
    private static bool IsReported(Fault.Crash crash, long now) =>
        crash.At.Micros < now || (crash.At.Micros == now && (crash.Permanent || crash.RepairAfter is not null));
}
