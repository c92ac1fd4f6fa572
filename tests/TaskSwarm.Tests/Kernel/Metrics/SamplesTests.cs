using Shouldly;
using TaskSwarm.Kernel.Metrics;
using Xunit;

namespace TaskSwarm.Tests.Kernel.Metrics;

public sealed class SamplesTests
{
    [Fact]
    public void A_sequence_of_samples_becomes_their_distribution()
    {
        Distribution distribution = new[] { 9.0, 1, 2 }.ToDistribution();

        (distribution.Count, distribution.Mean, distribution.Percentile(0.5)).ShouldBe((3, 4.0, 2.0));
    }
}
