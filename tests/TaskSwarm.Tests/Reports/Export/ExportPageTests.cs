using Shouldly;
using TaskSwarm.Reports.Export;
using Xunit;

namespace TaskSwarm.Tests.Reports.Export;

/// <summary>Checks docs/export.md against the code.</summary>
public sealed class ExportPageTests
{
    private static readonly string[] Page = File.ReadAllLines(WorkingCopy.PathOf("docs", "export.md"));

    [Fact]
    public void Every_table_is_on_the_page_with_all_its_columns_and_no_others()
    {
        foreach (TableSchema table in ExportTables.All)
        {
            int at = Array.IndexOf(Page, $"### `{table.Name}`");
            at.ShouldBeGreaterThanOrEqualTo(0, table.Name);
            string[] section = [.. Page.Skip(at + 1).TakeWhile(l => !l.StartsWith('#'))];

            string.Join(' ', section.TakeWhile(l => !l.StartsWith('|'))).ShouldContain(table.Description);
            section.Where(l => l.StartsWith("| `", StringComparison.Ordinal)).ShouldBe(table.Columns.Select(Row));
        }
    }

    private static string Row(ExportColumn column) =>
        $"| `{column.Name}` | {TypeOf(column)} | {column.Unit} | {column.Description} |";

    private static string TypeOf(ExportColumn column) =>
        (column.Type == typeof(string) ? "text" : column.Type.Name.ToLowerInvariant())
        + (column.IsOptional ? ", may be missing" : "");
}
