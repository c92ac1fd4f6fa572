using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>What the pre-flight report says of GPS outages. A drone avoids by positions that are then wrong.</summary>
internal static class GpsOutageReport
{
    /// <summary>Null if no drone drifts far enough to touch anything before the run ends.</summary>
    public static string? Warning(FlightPlan plan, SimTime end)
    {
        AgentId[] drones = [.. plan.GpsErrors.Drifts.Select(drift => drift.Outage.Agent).Distinct()];
        double metres =
            drones.Select(drone => plan.GpsErrors.LargestDrift(drone.Index, SimTime.Zero, end)).DefaultIfEmpty().Max();

        // Two drones may drift towards each other.
        double fromDrones = (plan.Control.Separation - plan.Control.Collision) / Math.Min(2, drones.Length);
        bool isBlind = plan.Sensing != Sensing.Exact && plan.Types.Any(type => type.SensorRange <= 0);
        bool isFenced = plan.Airspace.Fence?.Polygons.Any() == true;
        string?[] risks =
        [
            isBlind && plan.Drones.Count > 1 && metres >= fromDrones ? "hit other drones" : null,
            plan.Obstacles.Count > 0 && metres >= plan.Airspace.Clearance ? "hit obstacles" : null,
            plan.Airspace.Terrain.IsStated && metres >= plan.Scale ? "hit a slope" : null,
            isFenced && metres >= plan.Airspace.FenceMargin ? "cross the fence" : null,
        ];
        return drones.Length > 0 && string.Join(" or ", risks.OfType<string>()) is { Length: > 0 } risk
            ? Invariant($"without GPS, {MissionVerdict.NameOrCount(plan, drones)} will drift by up to {metres:0.#} m, ")
                + $"and may {risk}"
            : null;
    }
}
