using System.Globalization;
using System.Text.RegularExpressions;
using System.Xml;
using ExcelNumberFormat;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>What the number format of a workbook's cell says of its value: that it is a date, a time, a code with
/// leading zeros, or in a unit. Digits that the format rounds away are kept.</summary>
internal sealed partial class CellFormat(string code, bool isFrom1904)
{
    private const int SecondsOfDay = 86_400;

    /// <summary>A day in the year 9839, shortly before calendars end.</summary>
    private const int LastDay = 2_900_000;

    private readonly NumberFormat _format = new(code);
    private readonly bool _isPadded = Padded().IsMatch(code);
    private readonly string _unit =
        WithUnit().Match(code).Groups[1].Value.Replace("\\", "", StringComparison.Ordinal) is var word
        && Quantity.Of(TableColumn.Fold(word)) is not null ? $" {word}" : "";

    /// <summary>The formats of cells among the elements of a workbook's styles.</summary>
    public static IEnumerable<CellFormat> AllIn(IEnumerable<XmlReader> styles, bool isFrom1904)
    {
        Dictionary<int, CellFormat> formats = [];
        string list = "";
        foreach (XmlReader xml in styles)
        {
            if (xml.Depth == 1)
            {
                list = xml.LocalName;
            }

            if (xml.Depth == 2 && list is "numFmts" or "cellXfs")
            {
                int id = XmlConvert.ToInt32(xml["numFmtId"] ?? "0");
                formats[id] = formats.GetValueOrDefault(id) ?? new(xml["formatCode"] ?? BuiltIn(id), isFrom1904);
                if (list == "cellXfs")
                {
                    yield return formats[id];
                }
            }
        }
    }

    private static string TextOf(DateTime date) =>
        date.ToString(date.TimeOfDay.Ticks == 0 ? "yyyy-MM-dd" : "yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);

    public string TextOf(double number)
    {
        if ((_format.IsDateTimeFormat || _format.IsTimeSpanFormat) && number is >= 0 and < LastDay)
        {
            // A time of the day is a part of the calendar's first day, and 24:00 is its second.
            long seconds = (long)Math.Round(number * SecondsOfDay);
            return _format.IsTimeSpanFormat || number < 366
                ? Invariant($"{seconds / 3600:00}:{seconds / 60 % 60:00}:{seconds % 60:00}")
                : TextOf((isFrom1904 ? new DateTime(1904, 1, 1) : new DateTime(1899, 12, 30)).AddSeconds(seconds));
        }

        return _isPadded && double.IsInteger(number) ? _format.Format(number, CultureInfo.InvariantCulture)
            : TableFile.CellOf(ImportText.Number(number)) + _unit;
    }

    /// <summary>A format of the same meaning as one that files have only the number of (ECMA-376, 18.8.30).</summary>
    private static string BuiltIn(int id) => id switch
    {
        46 => "[h]:mm:ss",
        (>= 14 and <= 22) or (>= 27 and <= 36) or 45 or 47 or (>= 50 and <= 58) => "yyyy-mm-dd hh:mm",
        _ => "General",
    };

    /// <summary><c>00000</c>, <c>"A-"000</c>, <c>000\-0000</c>.</summary>
    [GeneratedRegex("""\A("[^"]*"|\\.)*00(\\?-?0)*(;|\z)""")]
    private static partial Regex Padded();

    /// <summary><c>0.0 "kg"</c>, <c>0\ \t</c>; not <c>0, "t"</c>, which shows thousands.</summary>
    [GeneratedRegex("""\A(?:General|[#0,.]*[#0])[\\ "]+(\p{L}[\p{L}\\/³3]*)[" .]*(;|\z)""")]
    private static partial Regex WithUnit();
}
