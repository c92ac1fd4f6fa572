using Shouldly;
using TaskSwarm.Kernel;
using Xunit;

namespace TaskSwarm.Tests.Kernel;

public sealed class ListingTests
{
    [Theory]
    [InlineData(0, "")]
    [InlineData(3, "1, 2, 3")]
    [InlineData(4, "1, 2, 3 and 1 more")]
    [InlineData(1503, "1, 2, 3 and 1,500 more")]
    public void A_long_list_ends_with_the_number_of_items_that_are_left_out(int count, string text) =>
        Listing.Some(Enumerable.Range(1, count), limit: 3).ShouldBe(text);
}
