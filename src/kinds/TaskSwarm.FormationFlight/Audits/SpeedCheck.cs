using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Audits;

/// <summary>Checks each drone's sampled velocities against the limits of its type, until the drone falls.</summary>
internal sealed class SpeedCheck(FlightPlan plan)
{
    public const string Rule = "speeds";

    /// <summary>The share by which a drone may exceed a limit, since its thrust is computed from an estimate of the
    /// wind.</summary>
    private const double Allowance = 0.02;

    /// <summary>Tolerance for the rounding of samples, m/s.</summary>
    private const double Rounding = 0.01;

    /// <summary>The drones that have been within their limits at least once; only these are checked. A drone that
    /// starts in motion, or whose limits a fork has lowered, needs time to brake.</summary>
    private readonly HashSet<int> _settled = [];
    private readonly HashSet<int> _fallen = [];

    /// <summary>The worst excess of each drone over each of its limits.</summary>
    private readonly SortedDictionary<(int Drone, Motion Motion), Excess> _worst = [];

    private enum Motion
    {
        Level,
        Climb,
        Descent,
    }

    /// <summary>Ideal drones have no limits.</summary>
    public bool Applies => !plan.Ideal;

    public IEnumerable<AuditFinding> Findings => _worst.Select(worst => new AuditFinding(
        Rule, FlightPlan.NameOf(worst.Key.Drone, plan.Drones.Count), TextOf(worst.Key.Motion, worst.Value),
        worst.Value.At));

    public void OnEvent(in EventRecord record)
    {
        if (record.Event is DroneFell)
        {
            _fallen.Add(record.Agent.Index);
        }
        else if (record.Event is DroneSampled sample && Applies)
        {
            Check(record.Agent.Index, record.Time, sample.Velocity);
        }
    }

    public void OnScenarioChanged() => _settled.Clear();

    private static string TextOf(Motion motion, Excess excess) => motion switch
    {
        Motion.Level => Invariant($"flies at {excess.Speed:0.##} m/s, but its maxSpeed is {excess.Limit:0.##} m/s"),
        Motion.Climb => Invariant($"climbs at {excess.Speed:0.##} m/s, but its maxClimb is {excess.Limit:0.##} m/s"),
        _ => Invariant($"descends at {excess.Speed:0.##} m/s, but its maxDescent is {excess.Limit:0.##} m/s"),
    };

    /// <summary>Whether a speed exceeds its limit by more than the wind explains. A drone may drift with the mean wind,
    /// and a gust may add to that. All values are in m/s.</summary>
    private static bool Exceeds(double speed, double limit, double wind, double gust) =>
        speed > (Math.Max(limit, wind) * (1 + Allowance)) + gust + Rounding;

    private void Check(int drone, SimTime now, Vec3 velocity)
    {
        DroneModel model = plan.TypeOf(drone).Model;
        Vec3 wind = plan.Wind.Mean;
        double gust = plan.Wind.Gust;
        double level = VectorMath.Horizontal(velocity).Length;
        bool isFast = Exceeds(level, model.MaxSpeed, VectorMath.Horizontal(wind).Length, Math.Sqrt(2) * gust);
        bool climbs = Exceeds(velocity.Z, model.MaxClimb, wind.Z, gust / 2);
        bool descends = Exceeds(-velocity.Z, model.MaxDescent, -wind.Z, gust / 2);
        if (!isFast && !climbs && !descends)
        {
            _settled.Add(drone);
            return;
        }

        if (!_settled.Contains(drone) || _fallen.Contains(drone))
        {
            return;
        }

        if (isFast)
        {
            Note((drone, Motion.Level), new Excess(level, model.MaxSpeed, now));
        }

        if (climbs)
        {
            Note((drone, Motion.Climb), new Excess(velocity.Z, model.MaxClimb, now));
        }

        if (descends)
        {
            Note((drone, Motion.Descent), new Excess(-velocity.Z, model.MaxDescent, now));
        }
    }

    private void Note((int Drone, Motion Motion) key, Excess excess)
    {
        if (excess.Speed > _worst.GetValueOrDefault(key).Speed)
        {
            _worst[key] = excess;
        }
    }

    /// <summary>A speed and the limit that held at the time, m/s.</summary>
    private readonly record struct Excess(double Speed, double Limit, SimTime At);
}
