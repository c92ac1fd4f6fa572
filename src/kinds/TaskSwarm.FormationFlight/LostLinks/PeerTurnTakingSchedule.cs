using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>Makes peers that have lost contact take turns by the clock, since points and slots cannot be flown at
/// another height. Of any two such peers, one waits at home, and the other sets out when the first must have landed.
/// </summary>
/// <remarks>A peer that hears nobody cannot tell whether the others hear each other, so it may have to wait for a turn
/// of each. Turns are therefore no longer than one point needs.</remarks>
[Immutable]
internal sealed class PeerTurnTakingSchedule(FlightPlan plan, PeerHeightAssignment heights)
{
    /// <summary>The time to brake, to get past others and to touch down, s; and a factor for detours.</summary>
    private const double Slack = 20, Detours = 1.3;

    private readonly Lazy<double> _secondsHome = new(() => SecondsHome(plan, heights));

    private readonly double _longestStay = plan.Legs.OfType<VisitLeg>().SelectMany(static leg => leg.Points)
        .Select(static point => point.Stay.Seconds).DefaultIfEmpty().Max();

    /// <summary>The length of a turn, s: for the last peer to fly home, and for the next to reach any point and stay.
    /// </summary>
    public double Seconds => (2 * _secondsHome.Value) + _longestStay;

    /// <summary>Whether a drone has to stay at home for another drone, which it last heard at
    /// <paramref name="heardAt"/>.</summary>
    public bool Yields(AgentId self, AgentId other, SimTime heardAt, SimTime now)
    {
        double home = _secondsHome.Value;
        bool Outranks(double seconds) => RankOf(self, seconds) < RankOf(other, seconds);
        bool hasLanded = (now - heardAt - SilenceDetector.LostAfter(plan)).Seconds > home;
        return !(hasLanded && Outranks(now.Seconds) && Outranks(now.Seconds - home));
    }

    private static double SecondsHome(FlightPlan plan, PeerHeightAssignment heights)
    {
        Vec3[] places = [.. PreflightCheck.Places(plan).DefaultIfEmpty(plan.Station)];
        double metres = places.Max(plan.Station.DistanceTo) + plan.Pads.Max(plan.Station.DistanceTo);
        double speed =
            EnergyBudget.SpeedAlong(plan, -VectorMath.DirectionOr(plan.Wind.Mean, new Vec3(1, 0, 0)), plan.CruiseSpeed);
        double height = plan.Drones.Max(heights.Of) - plan.Airspace.Terrain.Floor;
        double climb = Math.Min(Lander.ClimbSpeed, plan.Model.MaxClimb);
        return Slack + (Detours * metres / speed) + (height / climb) + (height / plan.Model.LandingSpeed);
    }

    /// <summary>A drone's rank at a time, s; the lowest rank flies. With each turn, the first drone moves to the end of
    /// the order.</summary>
    private int RankOf(AgentId drone, double seconds)
    {
        int drones = plan.Drones.Count;
        int turn = (int)(seconds / Seconds % drones);
        return (drone.Index - turn + drones) % drones;
    }
}
