using MiniExcelLibs;
using MiniExcelLibs.Attributes;
using MiniExcelLibs.OpenXml;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Hosting.Export.Routes;

/// <summary>Writes route sheets as Excel workbooks.</summary>
internal static class RouteWorkbook
{
    private const string TextFormat = "@";
    private const string TimeFormat = "yyyy-mm-dd hh:mm";
    private const double TimeWidth = 17;

    /// <summary>Writes the table to the only sheet. Dates are cells with a date, and all texts are cells of the format
    /// text, which stay texts when they are edited.</summary>
    public static void Write(RouteSheet sheet, Stream stream)
    {
        ExportTable<RouteRow> table = RouteTable.Of(sheet.Routes.Dimensions, sheet.Map);
        var configuration = new OpenXmlConfiguration
        {
            TableStyles = TableStyles.None,
            DynamicColumns = [.. table.Columns.Select(c => Format(c, sheet.Clock.HasDates))],
        };
        object CellOf(SimTime time) => sheet.Clock.DateOf(time) as object ?? sheet.Clock.TextOf(time);
        MiniExcel.SaveAs(
            stream, RouteTable.RowsOf(sheet).Select(row => table.CellsOf(row, CellOf)),
            sheetName: table.Name, configuration: configuration);
    }

    private static DynamicExcelColumn Format(ExportColumn column, bool hasDates)
    {
        var format = new DynamicExcelColumn(column.Name);
        if (column.Type == typeof(SimTime) && hasDates)
        {
            (format.Format, format.Width) = (TimeFormat, TimeWidth);
        }
        else if (column.Type == typeof(SimTime) || column.Type == typeof(string))
        {
            format.Format = TextFormat;
        }

        return format;
    }
}
