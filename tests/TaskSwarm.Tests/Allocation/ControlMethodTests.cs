using Shouldly;
using TaskSwarm.Kernel.Allocation;
using Xunit;

namespace TaskSwarm.Tests.Allocation;

public sealed class ControlMethodTests
{
    private static readonly StrategyCatalog Catalog = new([new ControlMethod("wander", "any way").Strategy]);

    [Fact]
    public void A_control_method_is_listed_like_a_strategy() =>
        Catalog.All.Select(strategy => (strategy.Name, strategy.Description)).ShouldBe([("wander", "any way")]);

    [Fact]
    public void A_control_method_has_no_allocator() =>
        Should.Throw<NotSupportedException>(() => Catalog.CreateAllocator("wander", new StrategyOptions()))
            .Message.ShouldBe("'wander' is a control method and has no allocator.");
}
