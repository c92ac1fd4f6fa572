using System.IO.Compression;
using System.Xml.Linq;
using MiniExcelLibs;
using MiniExcelLibs.Attributes;
using MiniExcelLibs.OpenXml;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Export.Routes;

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
        ExportTable<RouteRow> table = RouteTable.Of(sheet);
        var configuration = new OpenXmlConfiguration
        {
            // TableStyles.None writes an empty fill, which openpyxl refuses.
            TableStyles = TableStyles.Default,
            DynamicColumns = [.. table.Columns.Select(c => Format(c, sheet.Clock.HasDates))],
        };
        object CellOf(SimTime time) => sheet.Clock.DateOf(time) as object ?? sheet.Clock.TextOf(time);
        using var workbook = new MemoryStream();
        MiniExcel.SaveAs(
            workbook, RouteTable.RowsOf(sheet).Select(row => table.CellsOf(row, CellOf)),
            sheetName: table.Name, configuration: configuration);
        AddNormalStyle(workbook);
        workbook.WriteTo(stream);
    }

    /// <summary>MiniExcel leaves it out, and pandas warns of that whenever it reads the file.</summary>
    private static void AddNormalStyle(Stream workbook)
    {
        using var zip = new ZipArchive(workbook, ZipArchiveMode.Update, leaveOpen: true);
        using Stream part = zip.GetEntry("xl/styles.xml")!.Open();
        var styles = XElement.Load(part);
        styles.Element(styles.Name.Namespace + "cellXfs")!.AddAfterSelf(XElement.Parse(
            $"<cellStyles xmlns='{styles.Name.Namespace}'><cellStyle name='Normal' xfId='0'/></cellStyles>"));
        part.SetLength(0);
        styles.Save(part);
    }

    private static DynamicExcelColumn Format(ExportColumn column, bool hasDates)
    {
        var format = new DynamicExcelColumn(column.Name);
        if (column.Type == typeof(SimTime) && hasDates)
        {
            format.Format = TimeFormat;
            format.Width = TimeWidth;
        }
        else if (column.Type == typeof(SimTime) || column.Type == typeof(string))
        {
            format.Format = TextFormat;
        }

        return format;
    }
}
