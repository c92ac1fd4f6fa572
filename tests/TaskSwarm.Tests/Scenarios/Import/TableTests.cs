using System.IO.Compression;
using System.Text;
using MiniExcelLibs;
using Shouldly;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.Import;

/// <summary>Tables in place of a scenario's lists.</summary>
public sealed class TableTests : IDisposable
{
    private const string Scenario = """
        taskswarm: 1
        kind: logistics
        name: tables
        duration: 30h
        depots: { town: { lat: 48.15, lon: 11.55 } }
        vehicles: [{ name: van, depot: town, speed: 30km/h, capacity: { kg: 900, parcels: 50 } }]
        requests: { table: TABLE }
        """;

    private const string Order = "{\"name\":\"SO-7/1\",\"load\":{\"kg\":12.5,\"parcels\":2},\"delivery\":{\"at\":"
        + "[\"1156.505m\",\"-952.809m\"],\"window\":\"08:30-12:00\",\"service\":\"5min\"}}";

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-tables-").FullName;

    public static TheoryData<string, string> Forms => new()
    {
        { "plain.csv", "order_id,lat,lon,weight_kg,parcels,opening_hours,service_min\n"
            + "SO-7/1,48.14143,11.56554,12.5,2,08:30-12:00,5\n" },
        { "excel.csv", "sep=;\r\nOrders of Monday\r\n\r\nAuftrag;Breitengrad;Längengrad;Gewicht (kg);Pakete;"
            + "Öffnungszeiten;Standzeit (min)\r\nSO-7/1;48,14143;11,56554;12,5;2;08:30-12:00;5\r\n;;;;;;\r\n" },
        { "tabs.tsv", "Order No\tLatitude\tLongitude\tWeight\tParcels\tTime window\tService time\n"
            + "SO-7/1\t48.14143\t11.56554\t12.5 kg\t2\t08:30-12:00\t5\n" },
        { "list.json", "[{\"id\":\"SO-7/1\",\"lat\":48.14143,\"lng\":11.56554,\"kg\":12.5,\"parcels\":2,"
            + "\"window\":\"08:30-12:00\",\"service\":5}]" },
        { "lines.jsonl", "{\"id\":\"SO-7/1\",\"lat\":48.14143,\"lng\":11.56554,\"kg\":12.5,\"parcels\":2,"
            + "\"window\":\"08:30-12:00\",\"service\":5}\n" },
        { "map.geojson", "{\"type\":\"FeatureCollection\",\"features\":[{\"type\":\"Feature\",\"geometry\":{\"type\":"
            + "\"Point\",\"coordinates\":[11.56554,48.14143]},\"properties\":{\"id\":\"SO-7/1\",\"kg\":12.5,"
            + "\"parcels\":2,\"window\":\"08:30-12:00\",\"service\":5}}]}" },
    };

    [Theory]
    [MemberData(nameof(Forms))]
    public void A_table_reads_the_same_in_every_form(string name, string text)
    {
        File.WriteAllText(Path.Combine(_folder, name), text);

        RequestsOf(Load(name)).ShouldBe(Order);
    }

    [Fact]
    public void A_zipped_table_in_an_old_encoding_is_read_with_a_note()
    {
        string path = Path.Combine(_folder, "orders.zip");
        using (ZipArchive zip = ZipFile.Open(path, ZipArchiveMode.Create))
        {
            using Stream entry = zip.CreateEntry("Montag.csv").Open();
            entry.Write(Encoding.Latin1.GetBytes("Auftrag;Breitengrad;Längengrad;kg;Pakete;window;service\n"
                + "SO-7/1;48,14143;11,56554;12,5;2;08:30-12:00;5\n"));
        }

        ScenarioResult loaded = Load("orders.zip");

        TableImport.IsTable(path).ShouldBeTrue();
        RequestsOf(loaded).ShouldBe(Order);
        loaded.Notes.ShouldContain(
            "orders.zip: not UTF-8, so read as Windows-1252; if \"Längengrad\" in line 1 is wrong, save it as UTF-8, "
            + "or write a line such as \"encoding: windows-1250\" in a --mapping");
    }

    [Fact]
    public void A_workbook_reads_like_text()
    {
        MiniExcel.SaveAs(Path.Combine(_folder, "orders.xlsx"), new[]
        {
            new
            {
                Order = "SO-7/1", Lat = 48.14143, Lon = 11.56554, Weight = 12.5, Parcels = 2, Window = "08:30-12:00",
                Service = 5,
            },
        });

        RequestsOf(Load("orders.xlsx")).ShouldBe(Order);
    }

    [Fact]
    public void A_table_saved_by_an_old_spreadsheet_keeps_its_letters()
    {
        string text = "Auftrag;Breitengrad;L\u00E4ngengrad;kg;Pakete;Zeitfenster;Dauer\n"
            + "SO-7/1;48,14143;11,56554;12,5;2;08:30-12:00;5\n";
        File.WriteAllBytes(Path.Combine(_folder, "old.csv"), Encoding.Latin1.GetBytes(text));

        RequestsOf(Load("old.csv")).ShouldBe(Order);
    }

    [Fact]
    public void Columns_can_be_chosen_and_those_without_a_meaning_are_named()
    {
        File.WriteAllText(
            Path.Combine(_folder, "own.csv"),
            "who,lat,lon,weight_kg,parcels,window,service,remark\n"
            + "SO-7/1,48.14143,11.56554,12.5,2,08:30-12:00,5,ring twice\n");

        ScenarioResult loaded = Load("own.csv, columns: { name: who }");

        loaded.Document.ShouldContain(Order[..^1] + ""","notes":["remark: ring twice"]}""");
        loaded.Notes.ShouldContain("own.csv: left out the columns remark; route sheets show them as text");
    }

    [Theory]
    [InlineData("order_id,lat,lon\na,48.15,east\n", "bad.csv:2:1: lon: found 'east'; expected degrees, such as 48.15")]
    [InlineData(
        "order_id,lat,lon,window\na,48.15,11.5,noon\n", "bad.csv:2:1: window: found 'noon'")]
    [InlineData("1,2,3\n4,5,6\n", "found no names of columns")]
    [InlineData("order_id,lat,lon\na,,11.5\n", "bad.csv:2:1: lat: found ''; expected a value in every row")]
    [InlineData("order_id,address\na,Bachgasse 1\n", "bad.csv:1:1: lat: found no such column")]
    [InlineData("", "found no names of columns")]
    public void An_error_names_file_and_row(string table, string message)
    {
        File.WriteAllText(Path.Combine(_folder, "bad.csv"), table);

        Load("bad.csv").Problems.ShouldContain(problem => problem.ToString().Contains(message));
    }

    [Theory]
    [InlineData("45422.9999768519", 1)]
    [InlineData("45422.5", 0)]
    public void Days_of_a_spreadsheet_are_not_taken_for_seconds(string cell, int refusals)
    {
        List<Problem> problems = [];

        TextTable.Open("trace.csv", $"Time stamp\n{cell}", problems, "", ["TIMESTAMP"])!.Rows.Single().Instant(0);

        problems.Count.ShouldBe(refusals);
    }

    [Fact]
    public void A_table_that_no_list_can_hold_is_refused_unread()
    {
        File.WriteAllLines(Path.Combine(_folder, "long.csv"), Enumerable.Repeat("a", 250_000));

        Load("long.csv").Problems.ShouldContain(p => p.Found == "more rows" && p.Expected == "at most 200000");
    }

    [Fact]
    public void A_missing_table_is_named() =>
        Load("none.csv").Problems.ShouldContain(p => p.ToString().Contains("none.csv: file: found no such file"));

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static string RequestsOf(ScenarioResult loaded)
    {
        loaded.Problems.ShouldBeEmpty();
        string document = loaded.Document;
        int begin = document.IndexOf("\"requests\":[", StringComparison.Ordinal) + "\"requests\":[".Length;
        return document[begin..(document.IndexOf("}}]", begin, StringComparison.Ordinal) + 2)];
    }

    private ScenarioResult Load(string table) => Shipped.Loader.LoadText(
        Path.Combine(_folder, "day.yaml"),
        Scenario.Replace("TABLE", table, StringComparison.Ordinal) + "\norigin: { lat: 48.15, lon: 11.55 }",
        ScenarioOverrides.None);
}
