using Shouldly;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

public sealed class SlotMatchingTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Matched_drones_that_arrive_together_keep_seven_tenths_of_their_spacing(ulong seed)
    {
        var random = new RandomStream(seed, 0);
        Vec3[] Some()
        {
            Vec3[] lattice = [.. Enumerable.Range(0, 400).Select(i => new Vec3(i % 10, i / 10 % 10, i / 100) * 6)];
            random.Shuffle<Vec3>(lattice);
            return lattice[..150];
        }

        (Vec3[] drones, Vec3[] places) = (Some(), [.. Some().Select(p => new Vec3(p.Z + 40, p.Y, p.X))]);

        int[] droneOf = SlotMatching.Match(drones, places);

        droneOf.Order().ShouldBe(Enumerable.Range(0, 150));
        for (double share = 0; share <= 1; share += 0.05)
        {
            Vec3[] at = [.. places.Select((place, i) => (drones[droneOf[i]] * (1 - share)) + (place * share))];
            at.SelectMany((a, i) => at[..i].Select(a.DistanceTo)).Min().ShouldBeGreaterThan((6 / Math.Sqrt(2)) - 1e-9);
        }
    }
}
