using System.IO.Compression;
using System.Text;
using System.Xml;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Reads Excel workbooks (ECMA-376) as a stream of the cells that have values. Readers that fill in the cells
/// between need gigabytes for one that is far away.</summary>
internal sealed class Workbook(string path, ZipArchive zip)
{
    /// <summary>Bytes of a part, unpacked: 200,000 orders with twenty columns.</summary>
    private const int MaxBytes = 256 << 20;

    /// <summary>Characters of all texts.</summary>
    private const int MaxText = 64 << 20;

    private readonly StringBuilder _text = new();
    private readonly char[] _chunk = new char[4096];
    private long _textRead;

    public string File => path;

    /// <summary>The texts that cells refer to by number.</summary>
    public List<string> Texts { get; } = [];

    /// <summary>The number formats that cells refer to by number.</summary>
    public List<CellFormat> Formats { get; } = [];

    /// <summary>The numbers of the shared texts that are struck through by their own formatting.</summary>
    public HashSet<int> StruckTexts { get; } = [];

    /// <summary>The numbers of the formats whose font is struck through.</summary>
    public HashSet<int> StruckFormats { get; } = [];

    /// <summary>The rows of the sheet that is wanted, or else of the one whose first rows fit best.</summary>
    /// <exception cref="InputException">The file is damaged or too large, or lacks the sheet.</exception>
    public static RawRow[] Read(byte[] bytes, TableSource source)
    {
        string path = source.Mapper.Path;
        try
        {
            using var zip = new ZipArchive(new MemoryStream(bytes));
            return new Workbook(path, zip).Read(source);
        }
        catch (Exception e) when (
            e is IOException or InvalidDataException or NotSupportedException or XmlException or FormatException
            or OverflowException or ArgumentException)
        {
            throw new InputException(
                path, "no Excel workbook", "a workbook that Excel or LibreOffice has saved as .xlsx");
        }
    }

    /// <summary>The reader of a part at each of its elements; none if there is no such part.</summary>
    public IEnumerable<XmlReader> Elements(string? part)
    {
        if (EntryOf(part) is not { } entry)
        {
            yield break;
        }

        using Stream content = entry.Open();
        using var xml = XmlReader.Create(content);
        while (xml.Read())
        {
            if (xml.NodeType == XmlNodeType.Element)
            {
                yield return xml;
            }
        }
    }

    /// <summary>The value in a cell or a shared text, without phonetic aids; null for a formula without one.</summary>
    /// <param name="xml">The reader, at the cell or text.</param>
    /// <param name="isStruck">Whether the text's own formatting strikes through all of it.</param>
    public string? ValueIn(XmlReader xml, out bool isStruck)
    {
        int struck = 0;
        bool isRunStruck = false;
        int depth = xml.Depth;
        bool isValue = false;
        bool isPhonetic = false;
        bool isFormula = false;
        _text.Clear();
        for (bool isOpen = !xml.IsEmptyElement; isOpen && xml.Read() && xml.Depth > depth;)
        {
            if (!xml.HasValue)
            {
                isPhonetic |= xml.LocalName == "rPh";
                isFormula |= xml.LocalName == "f";
                isRunStruck = IsStrike(xml) || (isRunStruck && xml.LocalName != "r");
                isValue = xml is { NodeType: XmlNodeType.Element, IsEmptyElement: false, LocalName: "v" or "t" };
                continue;
            }

            while (isValue && !isPhonetic && xml.ReadValueChunk(_chunk, 0, _chunk.Length) is > 0 and var length)
            {
                _text.Append(_chunk, 0, length);
                struck += isRunStruck ? length : 0;
                if ((_textRead += length) > MaxText)
                {
                    throw new InputException(path, "more text", Invariant($"at most {MaxText} characters"));
                }
            }
        }

        isStruck = struck > 0 && struck == _text.Length;
        return isFormula && _text.Length == 0 ? null : XmlConvert.DecodeName(_text.ToString()).Trim();
    }

    private static bool IsStrike(XmlReader xml) =>
        xml is { NodeType: XmlNodeType.Element, LocalName: "strike" } && xml["val"] is not ("0" or "false");

    private static IEnumerable<int> StruckFormatsIn(IEnumerable<XmlReader> styles)
    {
        HashSet<int> fonts = [];
        string list = "";
        int number = -1;
        foreach (XmlReader xml in styles)
        {
            (list, number) = xml.Depth == 1 ? (xml.LocalName, -1) : (list, number);
            number += xml.Depth == 2 ? 1 : 0;
            if (list == "fonts" && IsStrike(xml))
            {
                fonts.Add(number);
            }
            else if (list == "cellXfs" && xml.Depth == 2 && fonts.Contains(XmlConvert.ToInt32(xml["fontId"] ?? "0")))
            {
                yield return number;
            }
        }
    }

    private RawRow[] Read(TableSource source)
    {
        static string Names(IEnumerable<Sheet> all) => string.Join(", ", all.Select(s => InstanceText.Quoted(s.Name)));
        List<Sheet> sheets = Open();
        if (source.Sheet is { } wanted)
        {
            Sheet named = sheets.Find(s => s.Name.Trim().Equals(wanted.Trim(), StringComparison.OrdinalIgnoreCase))
                ?? sheets.ElementAtOrDefault(int.TryParse(wanted, out int number) ? number - 1 : -1)
                ?? throw new InputException(path, $"no sheet {InstanceText.Quoted(wanted)}", $"one of {Names(sheets)}");
            source.Record("sheet", named.Name, []);
            return Read(named, source.Mapper);
        }

        if (sheets is [var only])
        {
            return Read(only, source.Mapper);
        }

        (Sheet Sheet, int Fit)[] ranked =
        [
            .. from sheet in sheets
               let head = new Worksheet(this).Head(sheet.Part)
               let fit = source.FitOf(head)
               orderby fit <= 0, sheet.IsHidden, fit descending, fit == 0 ? source.RankByCells(head) : 0 descending
               select (sheet, fit),
        ];
        (Sheet best, int max) = ranked is [var first, ..] ? first : throw new InvalidDataException();
        source.Record(
            best.IsHidden ? "hidden sheet" : "sheet", best.Name,
            [.. ranked.Skip(1).Where(s => s.Fit >= Math.Min(max, 1)).Select(s => s.Sheet.Name)]);
        return Read(best, source.Mapper);
    }

    /// <summary>First counts the rows that end in a value, which is much quicker than parsing them.</summary>
    private RawRow[] Read(Sheet sheet, TableMapper mapper)
    {
        using Stream content = EntryOf(sheet.Part)?.Open() ?? Stream.Null;
        byte[] chunk = new byte[1 << 20];
        for (int rows = 0; content.Read(chunk) is > 0 and var length;)
        {
            ReadOnlySpan<byte> xml = chunk.AsSpan(0, length);
            rows += xml.Count("</v></c></row>"u8) - xml.Count("<v></v></c></row>"u8) + xml.Count("</is></c></row>"u8);
            TableFile.CheckSize(path, rows);
        }

        return new Worksheet(this).Read(sheet.Part, mapper);
    }

    /// <summary>No more is unpacked than an entry declares.</summary>
    private ZipArchiveEntry? EntryOf(string? part)
    {
        ZipArchiveEntry? entry = zip.Entries.FirstOrDefault(
            e => e.FullName.Replace('\\', '/').Equals(part, StringComparison.OrdinalIgnoreCase));
        return entry is null or { Length: >= 0 and <= MaxBytes } ? entry : throw new InputException(
            path, Invariant($"a workbook that unpacks to {entry.Length >> 20} MB"),
            Invariant($"at most {MaxBytes >> 20} MB"), "save the sheet as CSV");
    }

    /// <summary>Reads what the sheets share, and lists them.</summary>
    private List<Sheet> Open()
    {
        string main = LinksOf("").Find(link => link.Type == "officeDocument").Part ?? "xl/workbook.xml";
        List<(string? Id, string? Type, string? Part)> links = LinksOf(main);
        string PartOf(string type) => links.Find(link => link.Type == type).Part ?? $"xl/{type}.xml";
        List<Sheet> sheets = [];
        bool isFrom1904 = false;
        foreach (XmlReader xml in Elements(main))
        {
            isFrom1904 |= xml["date1904"] is "1" or "true";
            if (xml.LocalName == "sheet")
            {
                string? id = xml["id", "http://schemas.openxmlformats.org/officeDocument/2006/relationships"]
                    ?? xml["r:id"];
                sheets.Add(new Sheet(
                    xml["name"] ?? "", links.Find(l => l.Id == id).Part, xml["state"] is not (null or "visible")));
            }
        }

        foreach (XmlReader xml in Elements(PartOf("sharedStrings")).Where(xml => xml.LocalName == "si"))
        {
            Texts.Add(ValueIn(xml, out bool isStruck) ?? "");
            if (isStruck)
            {
                StruckTexts.Add(Texts.Count - 1);
            }

            TableFile.CheckSize(path, 0, Texts.Count);
        }

        Formats.AddRange(CellFormat.AllIn(Elements(PartOf("styles")), isFrom1904));
        StruckFormats.UnionWith(StruckFormatsIn(Elements(PartOf("styles"))));
        return sheets;
    }

    private List<(string? Id, string? Type, string? Part)> LinksOf(string part)
    {
        string folder = part[..(part.LastIndexOf('/') + 1)];
        return [.. Elements($"{folder}_rels/{part[folder.Length..]}.rels").Select(xml => (
            xml["Id"], Path.GetFileName(xml["Type"]),
            xml["Target"] is ['/', .. var absolute] ? absolute : folder + xml["Target"]))];
    }

    private sealed record Sheet(string Name, string? Part, bool IsHidden);
}
