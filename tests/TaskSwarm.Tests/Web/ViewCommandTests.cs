using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Tests.App;
using TaskSwarm.Web;
using Xunit;

namespace TaskSwarm.Tests.Web;

/// <summary><c>report</c>, and what <c>run --view</c> refuses.</summary>
public sealed class ViewCommandTests : CommandLineTest
{
    private static readonly string Scenario = WorkingCopy.PathOf("scenarios", "workflow", "three-tasks.yaml");

    [Theory]
    [InlineData("--store", "none")]
    [InlineData("--keep", "snapshots")]
    [InlineData("--keep", "summary")]
    public void A_run_whose_events_are_not_stored_cannot_be_watched(string option, string value)
    {
        Call(Shipped.Catalog, "run", Scenario, "--view", option, value).ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldContain($"expected no {option} {value}");
        _out.ToString().ShouldBeEmpty();
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_report_is_one_file_that_is_replaced_only_by_force()
    {
        string store = Path.Combine(_folder, "runs.db"), file = Path.Combine(_folder, "run.html");
        string[] report = ["report", "last", "--out", file, "--store", store];
        Call(Shipped.Catalog, "run", Scenario, "--store", store).ShouldBe(ExitCode.Done);
        Call(Shipped.Catalog, report).ShouldBe(ExitCode.Done);

        string page = File.ReadAllText(file);
        page.ShouldContain("\"mode\":\"file\"");
        page.ShouldNotContain("src=\"page.js\"");
        new FileInfo(file).Length.ShouldBeLessThan(ReportFile.MaxBytes);
        Call(Shipped.Catalog, report).ShouldBe(ExitCode.Usage);
        Call(Shipped.Catalog, [.. report, "--force"]).ShouldBe(ExitCode.Done);
    }
}
