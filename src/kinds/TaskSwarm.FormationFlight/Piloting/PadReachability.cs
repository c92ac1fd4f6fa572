using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>Computes which places a drone can reach from the battery pads, and through which pads. Energies are in
/// joules, and include the reserve.</summary>
internal sealed record PadReachability(FlightPlan Plan, int Drone)
{
    /// <summary>The least flight time that a drone must have at a task, s: to settle, to work, and to fly back the
    /// distance covered while working.</summary>
    public const double ShortestStint = 30;

    /// <summary>The largest share of the battery that a drone keeps in order to reach the second-nearest pad too.
    /// </summary>
    private const double SecondPadShare = 0.05;

    /// <summary>The share of a fresh battery that plans count on, since a drone does not stand exactly on its spot.
    /// </summary>
    private const double FreshShare = 0.98;

    private IEnumerable<int> Pads => Enumerable.Range(0, Plan.BatteryPads.Count);

    public Vec3 Spot(int pad) => Plan.BatteryPads[pad].Spots[Drone];

    public double ForPad(Vec3 position, int pad) => EnergyBudget.ForHome(Plan, position, Spot(pad));

    public int Nearest(Vec3 position) => Pads.MinBy(pad => ForPad(position, pad));

    /// <summary>The energy below which a drone leaves its work to fly to a pad.</summary>
    public double ForReturn(Vec3 position) => WithChoice(Plan, Pads.Select(pad => ForPad(position, pad)));

    /// <summary>The energy that a drone keeps, given the energy needed to reach each pad: enough for the nearest, and
    /// for the second-nearest if that costs little more.</summary>
    public static double WithChoice(FlightPlan plan, IEnumerable<double> ways)
    {
        double[] least = [.. ways.Order().Take(2)];
        return Math.Min(least[^1], least[0] + (SecondPadShare * plan.Model.Battery));
    }

    /// <summary>The energy to fly to a place, work there for at least <see cref="ShortestStint"/>, and return to a pad.
    /// </summary>
    public double ForStint(Vec3 from, Vec3 place, double staySeconds = 0) => ForReturn(place) + (EnergyBudget.Margin
        * (EnergyBudget.ForWay(Plan, from, place, Plan.CruiseSpeed)
            + EnergyBudget.ForHover(Plan, Math.Max(ShortestStint, staySeconds))));

    /// <summary>Whether the drone can reach a place and stay for the given time, directly from its start or with stops
    /// on pads.</summary>
    public bool Reaches(Vec3 place, double staySeconds) =>
        ForStint(Plan.Pads[Drone], place, staySeconds) <= Plan.Model.Battery
        || Towards(Plan.Pads[Drone], Plan.Model.Battery, from => ForStint(from, place, staySeconds)) is not [];

    /// <summary>The pads in reach from which the fewest further stops lead to a goal; empty if no chain of pads leads
    /// there.</summary>
    /// <param name="position">Where the drone is.</param>
    /// <param name="joules">The energy left in its battery.</param>
    /// <param name="need">The energy needed for the goal, as a function of the starting place.</param>
    public int[] Towards(Vec3 position, double joules, Func<Vec3, double> need)
    {
        double full = FreshShare * Plan.Model.Battery;
        List<int> left = [.. Pads];
        List<int> stage = left.FindAll(pad => need(Spot(pad)) <= full);
        while (stage.Count > 0)
        {
            if (stage.Where(pad => ForPad(position, pad) <= joules).ToArray() is [_, ..] inReach)
            {
                return inReach;
            }

            left.RemoveAll(stage.Contains);
            stage = left.FindAll(pad => stage.Exists(next => ForPad(Spot(pad), next) <= full));
        }

        return [];
    }
}
