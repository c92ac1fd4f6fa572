using TaskSwarm.FormationFlight.Agents;

namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>Finds the smallest share of a full battery that any drone had left. A battery is lowest just before it is
/// renewed, or at the end.</summary>
internal sealed class LowestBattery(FlightPlan plan)
{
    /// <summary>The energy that each drone had used when its battery was last renewed, J.</summary>
    private readonly Dictionary<int, double> _usedBefore = [];
    private double _lowestRenewed = 1;

    public void OnRenewed(int drone, DroneSampled last)
    {
        _lowestRenewed = Math.Min(_lowestRenewed, ShareOf(drone, last));
        _usedBefore[drone] = last.Energy;
    }

    /// <summary>The share from 0 to 1, given the last sample of each drone.</summary>
    public double Share(IReadOnlyDictionary<int, DroneSampled> last) =>
        last.Select(drone => ShareOf(drone.Key, drone.Value)).Append(_lowestRenewed).Min();

    private double ShareOf(int drone, DroneSampled sample) => Math.Clamp(
        1 - ((sample.Energy - _usedBefore.GetValueOrDefault(drone)) / plan.TypeOf(drone).Model.Battery), 0, 1);
}
