using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>Finds the drones that end a <c>land: home</c> away from their starts.</summary>
internal sealed class HomeLandings(FlightPlan plan)
{
    /// <summary>A drone that lands within this distance of its start, plus its GPS error, is at home, m.</summary>
    private const double PadRadius = 1;

    private readonly Dictionary<int, DroneLanded> _last = [];

    /// <summary>For each drone that landed away from home, its horizontal distance from its start, m.</summary>
    private readonly SortedDictionary<int, double> _away = [];

    /// <summary>
    /// A clause for the summary that names the farthest drone; null if all landed at home. Emergency landings are
    /// reported separately.
    /// </summary>
    public string? Trouble
    {
        get
        {
            if (_away.Count == 0)
            {
                return null;
            }

            (int drone, double metres) = _away.MaxBy(static landing => landing.Value);
            string name = FlightPlan.NameOf(drone, plan.Drones.Count);
            return _away.Count == 1
                ? Invariant($"{name} landed {metres:0.#} m from its start")
                : Invariant($"{_away.Count} drones landed away from their starts, {name} by {metres:0.#} m");
        }
    }

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case DroneLanded landed:
                _last[record.Agent.Index] = landed;
                break;
            case TaskCompleted done when plan.LegOf(done.Task) is LandingLeg { Place: LandingPlace.Home } leg:
                Check(leg.IndexOf(done.Task));
                break;
        }
    }

    /// <summary>How far from its spot a drone may land, m.</summary>
    public static double Reach(FlightPlan plan) => PadRadius + (MissionVerdict.GpsDeviations * plan.Gps.Noise);

    private void Check(int drone)
    {
        if (_last.TryGetValue(drone, out DroneLanded? landed) && !landed.IsEmergency && landed.FromHome > Reach(plan))
        {
            _away[drone] = Math.Max(landed.FromHome, _away.GetValueOrDefault(drone));
        }
    }
}
