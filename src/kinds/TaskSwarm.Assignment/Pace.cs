using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Assignments;

/// <summary>How long the ways of an agent take, while faults change its speed.</summary>
/// <param name="speed">Its own speed, metres per second.</param>
/// <param name="faults">Its faults; the factors of those that overlap are multiplied.</param>
internal sealed class Pace(double speed, Fault.SlowDown[] faults)
{
    private readonly SimTime[] _changes =
        [.. faults.SelectMany(f => new[] { f.At, f.Until }).Where(at => at < SimTime.Never).Distinct().Order()];

    /// <summary>The latest departure that is in time for an arrival.</summary>
    public SimTime DepartureFor(SimTime arrival, double metres)
    {
        SimTime time = arrival;
        foreach (SimTime change in _changes.Where(change => change < arrival).Reverse())
        {
            double current = SpeedAt(change);
            double covered = (time - change).Seconds * current;
            if (covered >= metres)
            {
                return time - SimDuration.FromSeconds(metres / current);
            }

            metres -= covered;
            time = change;
        }

        return time - SimDuration.FromSeconds(metres / speed);
    }

    public SimTime ArrivalAfter(SimTime departure, double metres)
    {
        SimTime time = departure;
        foreach (SimTime change in _changes.Where(change => change > departure))
        {
            double covered = (change - time).Seconds * SpeedAt(time);
            if (covered >= metres)
            {
                break;
            }

            metres -= covered;
            time = change;
        }

        return time + SimDuration.FromSeconds(metres / SpeedAt(time));
    }

    private double SpeedAt(SimTime time) =>
        faults.Where(f => f.At <= time && time < f.Until).Aggregate(speed, (product, f) => product * f.Factor);
}
