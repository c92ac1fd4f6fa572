using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>Assigns each peer a separate height. Peers have no station to return to, so peers that lose contact climb
/// to these heights, and continue their search there.</summary>
[Immutable]
internal sealed class PeerHeightAssignment(FlightPlan plan)
{
    /// <summary>The share of a battery that the climb to the highest height and the descent from it may take.</summary>
    private const double BatteryShare = 1.0 / 3;

    /// <summary>This many heights are assigned however small the battery is.</summary>
    private const int LeastHeights = 12;

    /// <summary>The time to brake and to gather speed, s.</summary>
    private const double Slack = 4;

    /// <summary>The largest radius reserved around a pad, as a share of the pad spacing: a drone must be able to pass
    /// between other pads to reach its own.</summary>
    private const double PadShare = 0.4;

    private readonly Lazy<double> _top = new(() => new FlightPhaseHeights(plan).Highest);
    private readonly Lazy<int> _affordable = new(() => AffordableIn(plan));
    private readonly Lazy<double> _padSpacing =
        new(() => ProximityPairs.SmallestDistance([.. plan.Pads.Select(VectorMath.Horizontal)]));

    /// <summary>The number of separate heights.</summary>
    public int Count =>
        (int)Math.Clamp(Room / plan.Guard!.Separation, 0, Math.Min(plan.Drones.Count, _affordable.Value));

    private double Room => plan.Airspace.Ceiling - _top.Value;

    /// <summary>The height assigned to a drone, m.</summary>
    public double Of(AgentId drone) => Count == 0
        ? plan.Airspace.Ceiling
        : _top.Value + (Math.Min(plan.Guard!.Downwash, Room / Count) * (1 + (drone.Index % Count)));

    /// <summary>The time from the last contact with a drone at a position until it must be at its height, s.</summary>
    public double SecondsToClimb(AgentId drone, Vec3 position) => SilenceDetector.LostAfter(plan).Seconds + Slack
        + (Math.Max(0, Of(drone) - position.Z) / Math.Min(Lander.ClimbSpeed, plan.Model.MaxClimb));

    /// <summary>The space above a peer's pad, reserved without a time limit, since no schedule says when a peer lands.
    /// </summary>
    public ReservedBlock AbovePadOf(AgentId drone)
    {
        Vec3 pad = plan.Pads[drone.Index];
        double radius = Math.Min(plan.Guard!.FromParked, PadShare * _padSpacing.Value);
        return ReservedBlock.Below(pad with { Z = Of(drone) + plan.Guard.Downwash }, radius);
    }

    private static int AffordableIn(FlightPlan plan)
    {
        double secondsPerMetre =
            (1 / Math.Min(Lander.ClimbSpeed, plan.Model.MaxClimb)) + (1 / plan.Model.LandingSpeed);
        double joulesPerHeight = EnergyBudget.ForHover(plan, secondsPerMetre * plan.Guard!.Downwash);
        return Math.Max(LeastHeights, (int)(BatteryShare * plan.Model.Battery / joulesPerHeight));
    }
}
