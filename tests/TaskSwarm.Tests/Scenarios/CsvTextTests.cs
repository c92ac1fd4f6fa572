using Shouldly;
using TaskSwarm.Scenarios.Import;
using Xunit;

namespace TaskSwarm.Tests.Scenarios;

public sealed class CsvTextTests
{
    [Fact]
    public void An_inch_mark_is_text_also_in_a_row_with_a_quoted_line_break()
    {
        RawRow[] rows = [.. CsvText.Rows("A;\"Miller\nback door\";12\" pipe\r\nB;Bo;x\r\n", ";")];

        rows.Select(row => row.Line).ShouldBe([1, 3]);
        rows[0].Cells.ShouldBe(["A", "Miller\nback door", "12\" pipe"]);
    }

    [Theory]
    [InlineData("A,Ann\nB,\"Bo\nC,Cy\n")]
    [InlineData("A,Ann\nB,\"Bo\nC,\"Cy\"\n")]
    public void A_quotation_mark_that_is_not_closed_ends_the_table_at_its_line(string text)
    {
        RawRow last = CsvText.Rows(text, ",").Last();

        last.Line.ShouldBe(2);
        last.Cells.ShouldBe(["\""]);
    }

    [Fact]
    public void A_separator_beyond_ascii_splits_cells_and_is_text_within_quotation_marks() =>
        CsvText.Rows("A\u00A7\"see \u00A7 3\"", "\u00A7").Single().Cells.ShouldBe(["A", "see \u00A7 3"]);
}
