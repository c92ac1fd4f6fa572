using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>Points and slots cannot be flown at another height, so peers that have lost each other take turns by the
/// clock. Of any two, one waits at home, and the other sets out when that one must have landed.</summary>
[Immutable]
internal sealed class PeerTurns(FlightPlan plan, PeerHeights heights)
{
    /// <summary>A turn lasts so many times as long as the longest way home.</summary>
    private const double WaysInTurn = 6;

    /// <summary>The time to brake, to get past others and to touch down, s; and a factor for detours.</summary>
    private const double Slack = 20, Detours = 1.3;

    private readonly Lazy<double> _secondsHome = new(() => SecondsHome(plan, heights));

    /// <summary>The length of a turn.</summary>
    public double Seconds => WaysInTurn * _secondsHome.Value;

    /// <summary>Whether a drone has to be at home for another, which it has last heard at an instant.</summary>
    public bool Yields(AgentId self, AgentId other, SimTime heardAt, SimTime now)
    {
        double home = _secondsHome.Value;
        bool Outranks(double seconds) => RankOf(self, seconds) < RankOf(other, seconds);
        bool hasLanded = (now - heardAt - SilenceDetector.LostAfter(plan)).Seconds > home;
        return !(hasLanded && Outranks(now.Seconds) && Outranks(now.Seconds - home));
    }

    private static double SecondsHome(FlightPlan plan, PeerHeights heights)
    {
        Vec3[] places = [.. PreflightCheck.Places(plan).DefaultIfEmpty(plan.Station)];
        double metres = places.Max(plan.Station.DistanceTo) + plan.Pads.Max(plan.Station.DistanceTo);
        double speed =
            EnergyBudget.SpeedAlong(plan, -VectorMath.DirectionOr(plan.Wind.Mean, new Vec3(1, 0, 0)), plan.CruiseSpeed);
        double height = plan.Drones.Max(heights.Of) - plan.Airspace.Terrain.Floor;
        double climb = Math.Min(Lander.ClimbSpeed, plan.Model.MaxClimb);
        return Slack + (Detours * metres / speed) + (height / climb) + (height / plan.Model.LandingSpeed);
    }

    /// <summary>The drone of the lowest rank goes first. With each turn, the first becomes the last.</summary>
    private int RankOf(AgentId drone, double seconds)
    {
        int drones = plan.Drones.Count;
        int turn = (int)(seconds / Seconds % drones);
        return (drone.Index - turn + drones) % drones;
    }
}
