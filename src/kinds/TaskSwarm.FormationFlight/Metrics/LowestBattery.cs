using TaskSwarm.FormationFlight.Agents;

namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>Finds the lowest battery charge that any drone had, in the air or on the ground.</summary>
internal sealed class LowestBattery(FlightPlan plan)
{
    /// <summary>The energy that each drone had used when its battery was last renewed, J.</summary>
    private readonly Dictionary<int, double> _usedBefore = [];

    /// <summary>From 0 to 1.</summary>
    public double Share { get; private set; } = 1;

    public void OnRenewed(int drone, DroneSampled last) => _usedBefore[drone] = last.Energy;

    public void OnSample(int drone, DroneSampled sample)
    {
        double used = sample.Energy - _usedBefore.GetValueOrDefault(drone);
        Share = Math.Clamp(1 - (used / plan.TypeOf(drone).Model.Battery), 0, Share);
    }
}
