using System.IO.Compression;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Tests.Reports.Export;
using Xunit;

namespace TaskSwarm.Tests.App;

public sealed class ExportCommandTests(StoredRun store) : CommandLineTest, IClassFixture<StoredRun>
{
    [Fact]
    [Trait("Category", "Long")]
    public void The_files_are_told_with_their_rows()
    {
        string folder = store.NewFolder();

        Export(folder).ShouldBe(ExitCode.Done);

        _out.ToString().ShouldContain($"{Path.Combine(folder, "agents.parquet")}  11 rows");
        _error.ToString().ShouldMatch(@"^The [\d,]+ messages of re-auctions [^\n]* --all-messages [^\n]*\n$");
        Directory.EnumerateFiles(folder).Count().ShouldBe(7);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Files_that_are_there_need_force()
    {
        string folder = store.NewFolder();
        Export(folder, "--format", "csv");

        Export(folder, "--format", "csv").ShouldBe(ExitCode.Usage);
        _error.ToString().ShouldContain("use --force");
        Export(folder, "--format", "csv", "--force").ShouldBe(ExitCode.Done);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void What_was_left_out_is_a_note_beside_the_result()
    {
        Run("runs", "export", store.Summary.Record.Id, "--out", store.NewFolder(), "--store", store.Store)
            .ShouldBe(ExitCode.Done);

        _error.ToString().ShouldContain("Events, messages and trajectories are not exported");
        _out.ToString().ShouldNotContain("events.parquet");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_trace_is_one_file_compressed_if_its_name_says_so()
    {
        (string plain, string packed) = (store.NewFolder() + ".json", store.NewFolder() + ".json.gz");

        foreach (string file in (string[])[plain, packed])
        {
            Run("export", store.Whole.Record.Id, "--format", "perfetto", "--out", file, "--store", store.Store)
                .ShouldBe(ExitCode.Done);
        }

        using var text = new GZipStream(File.OpenRead(packed), CompressionMode.Decompress);
        new StreamReader(text).ReadToEnd().ShouldBe(File.ReadAllText(plain));
        Run("export", store.Whole.Record.Id, "--format", "perfetto", "--out", plain, "--store", store.Store)
            .ShouldBe(ExitCode.Usage);
        _error.ToString().ShouldContain("use --force");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Routes_are_one_file()
    {
        string file = store.NewFolder() + ".csv";

        Routes(store.Whole.Record.Id, file).ShouldBe(ExitCode.Done, _error.ToString());

        _error.ToString().ShouldContain("written, with the stops of 8 vehicles");
        File.ReadAllText(file).ShouldStartWith("vehicle,tour,stop,");
        Routes(store.Whole.Record.Id, file).ShouldBe(ExitCode.Usage);
        _error.ToString().ShouldContain("use --force");
    }

    [Theory]
    [InlineData(".txt", "ends in .csv, .xlsx, .html, .json, .geojson or .gpx")]
    [InlineData(".gpx", ".gpx needs latitudes and longitudes")]
    [InlineData(".csv", "omit --from and --to", "--from", "1h")]
    public void Routes_that_cannot_be_written_are_refused(string ending, string message, params string[] options)
    {
        string file = store.NewFolder() + ending;

        Routes(store.Whole.Record.Id, file, options).ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldContain(message);
        File.Exists(file).ShouldBeFalse();
    }

    [Fact]
    public void Routes_of_a_run_without_events_are_refused()
    {
        Routes(store.Summary.Record.Id, store.NewFolder() + ".csv").ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldContain("stored without its events");
    }

    [Theory]
    [InlineData("--format", "xlsx", "expected parquet or csv or jsonl")]
    [InlineData("--from", "soon", "--from: found \"soon\"")]
    [InlineData("--to", "-1s", "--to: found \"-1s\"")]
    public void What_an_option_does_not_take_is_refused(string option, string value, string message)
    {
        string folder = store.NewFolder();

        Export(folder, option, value).ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldContain(message);
        Directory.Exists(folder).ShouldBeFalse();
    }

    [Fact]
    public void A_folder_that_cannot_be_made_is_told()
    {
        string file = store.NewFolder();
        File.WriteAllText(file, "in the way");

        Export(Path.Combine(file, "below")).ShouldBe(ExitCode.Failed);

        _error.ToString().ShouldContain("cannot be written");
    }

    private int Export(string folder, params string[] options) =>
        Run(["runs", "export", store.Whole.Record.Id, "--out", folder, "--store", store.Store, .. options]);

    private int Routes(string run, string file, params string[] options) =>
        Run(["export", run, "--format", "routes", "--out", file, "--store", store.Store, .. options]);

    private int Run(params string[] args) => Call(Shipped.Catalog, args);
}
