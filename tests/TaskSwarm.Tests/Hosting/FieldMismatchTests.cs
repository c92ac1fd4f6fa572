using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Hosting;

/// <summary>Differences that the texts of two events do not show.</summary>
public sealed class FieldMismatchTests
{
    [Fact]
    public void A_difference_below_a_millimetre_is_named_with_exact_values() =>
        FieldOf(Sample(height: 2.00001, ordinal: 1), Sample(height: 2.00002, ordinal: 1))
            .ShouldBe(new FieldMismatch("Position.Z", "2.00001", "2.00002"));

    [Fact]
    public void Events_with_the_same_content_differ_in_their_ordinal() =>
        FieldOf(Sample(height: 2, ordinal: 1), Sample(height: 2, ordinal: 3))
            .ShouldBe(new FieldMismatch("Ordinal", "1", "3"));

    [Theory]
    [InlineData(new[] { 4, 6 }, "[1]", "5", "6")]
    [InlineData(new[] { 4, 5, 6 }, "Count", "2", "3")]
    public void Lists_differ_in_an_item_or_in_their_length(int[] made, string name, string one, string other) =>
        FieldMismatch.Between((int[])[4, 5], made).ShouldBe(new FieldMismatch(name, one, other));

    private static FieldMismatch? FieldOf(WindowRecord stored, WindowRecord made) =>
        Mismatch.Find(stored, made, _ => "drone", hasSameLayout: true)!.Field;

    private static WindowRecord Sample(double height, long ordinal)
    {
        var sampled = new DroneSampled(new Vec3(0, 0, height), default, default, 0, 0, 0, 0);
        return new WindowRecord(default, 0, [new EventRecord(SimTime.Zero, new AgentId(0), ordinal, sampled)], [], []);
    }
}
