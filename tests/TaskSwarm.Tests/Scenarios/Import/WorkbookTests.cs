using System.Buffers.Binary;
using System.Security;
using Shouldly;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Tests.Kinds.FormationFlight.Files;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.Import;

public sealed class WorkbookTests
{
    private readonly List<string> _notes = [];

    [Theory]
    [InlineData("00000", "123", "00123")]
    [InlineData("\"A-\"000", "7", "A-007")]
    [InlineData("0.00", "48.10874", "48.10874")]
    [InlineData("#,##0", "1200", "1200")]
    [InlineData("General", "1.234", "1.2340")]
    [InlineData("0.0\\ \"t\"", "1.5", "1.5 t")]
    [InlineData("0,\\ \"t\"", "1500", "1500")]
    [InlineData("0 \"crates\"", "3", "3")]
    [InlineData("h:mm AM/PM", "0.3333333333333333", "08:00:00")]
    [InlineData("hh:mm", "1", "24:00:00")]
    [InlineData("[h]:mm", "1.25", "30:00:00")]
    [InlineData("[$-407]dd/mm/yy;@", "46083.5", "2026-03-02 12:00:00")]
    public void The_format_of_a_number_says_what_it_is(string format, string value, string read) =>
        Read(Book([$"<row><c s='1'><v>{value}</v></c></row>"], format)).ShouldBe([read]);

    [Fact]
    public void Dates_may_count_from_1904() =>
        Read(Book(["<row><c s='1'><v>44621</v></c></row>"], "d-mmm", "<workbookPr date1904='1'/>"))
            .ShouldBe(["2026-03-02"]);

    [Fact]
    public void Cells_far_away_bring_no_empty_ones() => Read(Book(
        [Rows("id") + "<row r='9'><c r='XFD9'><v>7</v></c></row><row r='1048576'><c r='J1048576' s='1'/></row>"]))
        .ShouldBe(["id|", "|7"]);

    [Fact]
    public void The_first_visible_sheet_that_fits_is_read_and_others_that_fit_are_named()
    {
        Read(Book([Rows("id", "old"), Rows("remark"), Rows("id", "a"), Rows("id", "b")], hidden: 0))
            .ShouldBe(["id", "a"]);

        _notes[^1].ShouldEndWith(
            "only the sheet 'S2' is read; --sheet 'S3' reads that one; --sheet 'S0' reads that one");
    }

    [Fact]
    public void A_sheet_is_chosen_by_name_or_number()
    {
        byte[] book = Book([Rows("id"), Rows("other")]);

        Read(book, "s1").ShouldBe(["other"]);
        Read(book, "2").ShouldBe(["other"]);
        SomeFile.Refusal(() => Read(book, "May")).ShouldEndWith("no sheet 'May'; expected one of 'S0', 'S1'");
    }

    [Theory]
    [InlineData("id|Window|/|from|to/a|8|9", "A1:A2 B1:C1", "id|Window from|Window to/a|8|9")]
    [InlineData("Monday/id|from|to/a|8|9", "A1:C1", "Monday||/id|from|to/a|8|9")]
    [InlineData("id|depot|kg/a|hub|/b||/c|port|5", "B2:B3", "id|depot|kg/a|hub|/b|hub|/c|port|5")]
    public void Merged_cells_belong_to_all_that_they_cover(string rows, string merged, string read) =>
        Read(Book([Rows(rows.Split('/')) + string.Concat(merged.Split(' ').Select(m => $"<mergeCell ref='{m}'/>"))]))
            .ShouldBe(read.Split('/'));

    [Fact]
    public void Hidden_rows_and_formulas_without_values_are_named()
    {
        Read(Book(["<row hidden='1'><c><f>1+1</f><v>2</v></c></row><row><c><f>A1</f><v/></c></row>"]))
            .ShouldBe(["2", "=formula without a value"]);

        _notes.Select(note => note.Split(';')[0])
            .ShouldBe(["b.xlsx: warning: row 1: hidden rows are read too",
                "b.xlsx: warning: row 2: formulas have no values"]);
    }

    /// <summary>Format 2 has a font that is struck through, and so has the shared text.</summary>
    [Theory]
    [InlineData("<c s='2'><v>1</v></c><c><v>2</v></c><c><v>3</v></c>", "rows")]
    [InlineData("<c><v>1</v></c><c s='2'><v>2</v></c><c s='2'><v>3</v></c>", "rows")]
    [InlineData("<c t='s'><v>0</v></c>", "rows")]
    [InlineData("<c t='inlineStr'><is><r><rPr><strike/></rPr><t>a</t></r></is></c>", "rows")]
    [InlineData("<c><v>1</v></c><c><v>2</v></c><c s='2'><v>3</v></c>", "cells")]
    public void What_is_struck_out_is_named(string cells, string what)
    {
        Read(Book([$"<row><c s='1'><v>9</v></c></row><row>{cells}</row>"])).Length.ShouldBe(2);

        _notes.ShouldHaveSingleItem().ShouldStartWith($"b.xlsx: warning: row 2: struck-out {what} are read too");
    }

    [Theory]
    [InlineData("struck", "1 2")]
    [InlineData("hidden", "1 3")]
    [InlineData("hidden struck", "1")]
    public void Hidden_and_struck_out_rows_can_be_skipped(string marks, string read)
    {
        byte[] book = Book(
            ["<row><c><v>1</v></c></row><row hidden='1'><c><v>2</v></c></row><row><c s='2'><v>3</v></c></row>"]);
        Dictionary<string, string> stored = [];
        new TableMappings("", "", skippedMarks: marks.Split(' ')).AddTo(stored);

        Workbook.Read(book, new(TableMappings.In(stored).Begin("orders", "b.xlsx"), [])).Select(row => row.Cells[0])
            .ShouldBe(read.Split(' '));
    }

    [Fact]
    public void A_sheet_of_600_MB_is_refused_by_the_size_in_the_directory()
    {
        byte[] book = Book([Rows("id")]);
        int size = book.AsSpan().LastIndexOf("PK\u0001\u0002"u8) + 24;
        BinaryPrimitives.WriteInt32LittleEndian(book.AsSpan(size), 600 << 20);

        SomeFile.Refusal(() => Read(book)).ShouldContain("a workbook that unpacks to 600 MB");
    }

    private static string Rows(params string[] rows) => string.Concat(rows.Select(row =>
        $"<row>{string.Concat(row.Split('|').Select(cell => $"<c t='inlineStr'><is><t>{cell}</t></is></c>"))}</row>"));

    private static byte[] Book(string[] sheets, string format = "General", string settings = "", int hidden = -1)
    {
        string Each(Func<int, string> text) => string.Concat(Enumerable.Range(0, sheets.Length).Select(text));
        string list = Each(i => $"<sheet name='S{i}' r:id='{i}' state='{(i == hidden ? "hidden" : "visible")}'/>");
        return SomeFile.Zip(
        [
            ("xl/workbook.xml", $"<workbook xmlns:r='urn:r'>{settings}<sheets>{list}</sheets></workbook>"),
            ("xl/_rels/workbook.xml.rels",
                $"<Relationships>{Each(i => $"<Relationship Id='{i}' Target='{i}.xml'/>")}</Relationships>"),
            ("xl/styles.xml",
                $"<styleSheet><numFmts><numFmt numFmtId='164' formatCode='{SecurityElement.Escape(format)}'/></numFmts>"
                + "<fonts><font/><font><strike val='0'/></font><font><strike/></font></fonts>"
                + "<cellXfs><xf/><xf numFmtId='164' fontId='1'/><xf fontId='2'/></cellXfs></styleSheet>"),
            ("xl/sharedStrings.xml", "<sst><si><r><rPr><strike/></rPr><t>a</t></r></si></sst>"),
            .. sheets.Select((sheet, i) => ($"xl/{i}.xml", $"<worksheet>{sheet}</worksheet>")),
        ]);
    }

    private string[] Read(byte[] book, string? sheet = null)
    {
        var mapper = new TableMapper("", "b.xlsx") { SheetOption = "--sheet " };
        RawRow[] rows = Workbook.Read(book, new(mapper, []) { Sheet = sheet, Fit = t => t.Names[0] == "id" ? 1 : 0 });
        mapper.Report(_notes);
        return Array.ConvertAll(rows, row => string.Join('|', row.Cells));
    }
}
