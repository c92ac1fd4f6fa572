using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Kernel.Routing;

/// <summary>What a payload costs a drone. By momentum theory, the power of rotors grows with the mass to the power of
/// 1.5, and at the same speed so does the energy for each kilometre.</summary>
/// <param name="Dimension">The dimension of loads that is their mass.</param>
/// <param name="Empty">The drone's own mass, in the unit and scale of that dimension; above 0.</param>
[OfNewScenarios]
public sealed record DroneMass(int Dimension, double Empty)
{
    /// <summary>The share by which a way takes more range with a load than without.</summary>
    public double ExtraFor(in LoadVector load)
    {
        double ratio = 1 + (Math.Max(0, load[Dimension]) / Empty);
        return (ratio * Math.Sqrt(ratio)) - 1;
    }
}
