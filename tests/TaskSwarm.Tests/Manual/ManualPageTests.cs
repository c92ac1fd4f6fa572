using Shouldly;
using Xunit;

namespace TaskSwarm.Tests.Manual;

public sealed class ManualPageTests
{
    private const string Page = "Before\n<!-- generated: a -->\n\nold\n\n<!-- end -->\nAfter\n";

    [Fact]
    public void Rewriting_a_part_keeps_the_prose_around_it() =>
        ManualPage.With(Page, "a", "new").ShouldBe(Page.Replace("old", "new", StringComparison.Ordinal));

    [Fact]
    public void A_stale_page_fails_with_its_line_and_the_command_that_rewrites_it()
    {
        string message = Assert.Throws<ShouldAssertException>(
            () => ManualPage.ShouldBeCurrent("a.md", Page, ManualPage.With(Page, "a", "new"))).Message;

        message.ShouldStartWith("docs/a.md:4 is stale");
        message.ShouldEndWith(ManualPage.UpdateCommand);
    }

    [Theory]
    [InlineData(Page)]
    [InlineData("<!-- generated: b -->\n" + Page)]
    public void A_part_without_both_of_its_markers_fails(string page) =>
        Assert.Throws<ShouldAssertException>(() => ManualPage.With(page, "b", "new"));
}
