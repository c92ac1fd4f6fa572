using Shouldly;
using TaskSwarm.Tests.Kinds.Logistics;
using Xunit;

namespace TaskSwarm.Tests.Web;

public sealed class ReportCommandTests : DispatcherTest
{
    [Theory]
    [InlineData("run.png")]
    [InlineData("run.MP4")]
    public void A_page_is_not_written_under_the_name_of_another_format(string name)
    {
        Try("report", "last", "--out", PathOf(name)).ShouldBe(2);

        Said.ShouldContain("a report is HTML");
    }
}
