using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>What a drone can reach from the pads, and through which of them. Energies are in joules, with the reserve.
/// </summary>
internal sealed record PadRange(FlightPlan Plan, int Drone)
{
    /// <summary>The reason for which a drone refuses what no fresh battery would let it do.</summary>
    public const string Beyond = "beyond the range of every pad";

    /// <summary>The least time that a drone must have at a task: to settle, to work, and to fly that way back, s.
    /// </summary>
    public const double ShortestStint = 30;

    /// <summary>Share of the battery that a drone keeps at most to have the choice of a second pad.</summary>
    private const double ForChoice = 0.05;

    /// <summary>Share of a fresh battery that is counted on, since a drone does not stand exactly on its spot.
    /// </summary>
    private const double Fresh = 0.98;

    private IEnumerable<int> Pads => Enumerable.Range(0, Plan.BatteryPads.Count);

    public Vec3 Spot(int pad) => Plan.BatteryPads[pad].Spots[Drone];

    public double ForPad(Vec3 position, int pad) => EnergyBudget.ForHome(Plan, position, Spot(pad));

    public int Nearest(Vec3 position) => Pads.MinBy(pad => ForPad(position, pad));

    /// <summary>With less than this, a drone leaves its work.</summary>
    public double ForReturn(Vec3 position) => WithChoice(Plan, Pads.Select(pad => ForPad(position, pad)));

    /// <summary>What a drone keeps, given what the way to each pad takes.</summary>
    public static double WithChoice(FlightPlan plan, IEnumerable<double> ways)
    {
        double[] least = [.. ways.Order().Take(2)];
        return Math.Min(least[^1], least[0] + (ForChoice * plan.Model.Battery));
    }

    /// <summary>To fly to a place, get something done there, and return to a pad.</summary>
    public double ForStint(Vec3 from, Vec3 place, double staySeconds = 0) => ForReturn(place) + (EnergyBudget.Margin
        * (EnergyBudget.ForWay(Plan, from, place, Plan.CruiseSpeed)
            + EnergyBudget.ForHover(Plan, Math.Max(ShortestStint, staySeconds))));

    /// <summary>Whether it can work at a place for some seconds, from its start or by way of pads.</summary>
    public bool Reaches(Vec3 place, double staySeconds) =>
        ForStint(Plan.Pads[Drone], place, staySeconds) <= Plan.Model.Battery
        || Towards(Plan.Pads[Drone], Plan.Model.Battery, from => ForStint(from, place, staySeconds)) is not [];

    /// <summary>The pads in reach from which the fewest further stops lead to a goal; none if no chain does.</summary>
    /// <param name="position">Where the drone is.</param>
    /// <param name="joules">What it has.</param>
    /// <param name="need">What the goal takes from a place.</param>
    public int[] Towards(Vec3 position, double joules, Func<Vec3, double> need)
    {
        double full = Fresh * Plan.Model.Battery;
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
