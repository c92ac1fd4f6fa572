using Shouldly;
using TaskSwarm.Reports.Export;
using Xunit;

namespace TaskSwarm.Tests.Reports.Export;

public sealed class CsvLineTests
{
    [Fact]
    public void A_line_quotes_where_necessary_and_keeps_all_digits() =>
        CsvWriter.Line("a,b", "say \"hi\"", "", null, 0.1 + 0.2, 7)
            .ShouldBe("\"a,b\",\"say \"\"hi\"\"\",,,0.30000000000000004,7\r\n");
}
