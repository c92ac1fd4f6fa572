using System.IO.Compression;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.App.Scenarios;
using TaskSwarm.Scenarios.Data;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>Data of other people are found by their checksum, in a folder or on a server of the test.</summary>
public sealed class DataSetTests : CommandLineTest
{
    private const string Shop = "2 2\n0 3 1 4\n";

    // printf '2 2\n0 3 1 4\n' | sha256sum
    private const string Checksum = "73e8933f5699c02c54f5c8c07ef966df284b88876f8c80f1c8109d23a9f033ac";

    private readonly List<string> _told = [];

    public static TheoryData<string> Names => [.. PublicDataSets.All.Select(set => set.Name).Except(XInstances)];

    /// <summary>The data sets that only a benchmark uses.</summary>
    private static IEnumerable<string> XInstances =>
        PublicDataSets.All.Select(set => set.Name).Where(name => name.StartsWith("X-", StringComparison.Ordinal));

    [Theory]
    [InlineData(Shop, true)]
    [InlineData("2 2\r0 3 1 4\r", true)]
    [InlineData("\uFEFF# a comment\r\n 2\t2 \r\n\r\n0  3 1 4", true)]
    [InlineData("2 2\n0 3 1 5\n", false)]
    [InlineData("2 2 0 3 1 4\n", false)]
    public void Copies_may_differ_in_blanks_and_comments_only(string copy, bool counts) =>
        (Set().Extract(Encoding.UTF8.GetBytes(copy)) is not null).ShouldBe(counts);

    [Theory]
    [InlineData("npm error", "network ")]
    [InlineData("npm ERR!", "FetchError: ")]
    public void The_cause_of_a_failed_download_is_found_among_the_errors_of_npm(string prefix, string kind) =>
        DataSetDownload.CauseIn(
        [
            $"{prefix} code ECONNREFUSED", $"{prefix} syscall connect", $"{prefix} errno ECONNREFUSED",
            $"{prefix} {kind}request failed, reason: connect ECONNREFUSED", $"{prefix} A complete log is in a file.",
        ]).ShouldBe("request failed, reason: connect ECONNREFUSED");

    [Fact]
    public async Task The_first_source_with_the_right_content_is_installed()
    {
        await using WebApplication server = await ServeAsync();
        string at = server.Urls.Single();
        PublicData set = Set($"{at}/gone", $"{at}/changed", $"{at}/all.zip", $"{at}/never");

        DataSetDownload.Install(set, null, _told.Add, isOffline: false);

        File.ReadAllText(set.InstalledPath).ShouldBe(Shop);
        _told.Count.ShouldBe(5);
        _told[1].ShouldContain("404");
        _told[3].ShouldBe("  the file there has another checksum");
    }

    [Fact]
    public async Task Without_such_a_source_nothing_is_installed_and_the_way_out_is_named()
    {
        await using WebApplication server = await ServeAsync();
        PublicData set = Set($"{server.Urls.Single()}/changed");

        Should.Throw<InvalidDataException>(() => DataSetDownload.Install(set, null, _told.Add, isOffline: false))
            .Message.ShouldContain("--from DIR");

        File.Exists(set.InstalledPath).ShouldBeFalse();
    }

    [Fact]
    public async Task Offline_no_source_is_asked_although_it_has_the_file()
    {
        await using WebApplication server = await ServeAsync();
        PublicData set = Set($"{server.Urls.Single()}/all.zip");

        Should.Throw<InvalidDataException>(() => DataSetDownload.Install(set, null, _told.Add, isOffline: true))
            .Message.ShouldContain($"data get {set.Name} --from DIR");

        _told.ShouldBeEmpty();
        File.Exists(set.InstalledPath).ShouldBeFalse();
    }

    [Fact]
    public void Tests_run_offline() => Terminal.IsOffline.ShouldBeTrue("tests.runsettings sets TASKSWARM_OFFLINE");

    [Fact]
    public void A_compressed_copy_is_found_deep_in_a_folder()
    {
        string deep = Directory.CreateDirectory(Path.Combine(_folder, "from", "shops")).FullName;
        using (var packed = new GZipStream(File.Create(Path.Combine(deep, "SHOP.TXT.gz")), CompressionMode.Compress))
        {
            packed.Write(Encoding.UTF8.GetBytes(Shop));
        }

        DataSetDownload.Install(Set(), Path.Combine(_folder, "from"), _told.Add, isOffline: true);

        File.ReadAllText(Set().InstalledPath).ShouldBe(Shop);
        _told.ShouldBeEmpty();
    }

    [Fact]
    public void A_file_of_the_right_name_with_other_contents_is_refused()
    {
        File.WriteAllText(Path.Combine(_folder, "ft06.txt"), Shop);

        Call(Shipped.Catalog, "data", "get", "ft06", "--from", _folder).ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldContain("ft06.txt has other contents");
    }

    [Theory]
    [InlineData("manufacturing", "jobs: { dataSet: ft6 }", "one of ft06, mk01")]
    [InlineData("logistics", "requests: { dataSet: ft06 }", "no data set has lists for this kind")]
    public void A_data_set_that_does_not_fit_is_refused(string kind, string line, string message) =>
        Shipped.Loader.LoadText("some.yaml", $"taskswarm: 1\nkind: {kind}\n{line}\n", ScenarioOverrides.None)
            .Problems.ShouldHaveSingleItem().ToString().ShouldContain(message);

    [SkippableTheory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Names))]
    public void Each_data_set_serves_a_shipped_scenario_whose_run_then_needs_no_file(string name)
    {
        Needs.DataSet(name);
        string file = PublicFiles.Scenarios.Select(path => WorkingCopy.PathOf(path)).Single(
            scenario => PublicDataSets.NamedIn(File.ReadAllText(scenario)).Any(set => set.Name == name));

        ScenarioResult loaded = Shipped.Loader.LoadFile(file, ScenarioOverrides.None);

        loaded.Problems.ShouldBeEmpty();
        loaded.Document.ShouldNotContain("dataSet", Case.Sensitive);
        (PublicDataSets.Named(name)!.Former is null || loaded.Companions.ContainsKey("dataset:" + name)).ShouldBeTrue();
    }

    [Theory]
    [InlineData("mine.yaml", "instances/lc101.txt", "or dataset:lc101 for the public data set")]
    [InlineData("lc101.yaml", "changed/instances/lc101.txt", "no such file")]
    public void A_missing_file_is_not_replaced_by_the_data_set_of_its_name(string file, string path, string message) =>
        Shipped.Loader.LoadText(
                Path.Combine(_folder, file),
                $"{{ taskswarm: 1, kind: logistics, name: mine, duration: 1d, instance: {path} }}",
                ScenarioOverrides.None)
            .Problems.ShouldHaveSingleItem().ToString().ShouldContain(message);

    [SkippableFact]
    [Trait("Category", "Long")]
    public void Each_X_instance_is_found_by_its_checksum_and_has_its_name()
    {
        XInstances.ShouldNotBeEmpty();
        foreach (string name in XInstances)
        {
            Encoding.UTF8.GetString(Needs.DataSet(name)).ShouldMatch($@"^NAME\s*:\s*{name}\s");
        }
    }

    private static async Task<WebApplication> ServeAsync()
    {
        using var archive = new MemoryStream();
        using (var zip = new ZipArchive(archive, ZipArchiveMode.Create, leaveOpen: true))
        {
            using Stream entry = zip.CreateEntry("shops/shop.txt").Open();
            entry.Write(Encoding.UTF8.GetBytes(Shop));
        }

        byte[] packed = archive.ToArray();
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        WebApplication server = builder.Build();
        server.Run(context => (context.Request.Path.Value switch
        {
            "/all.zip" => context.Response.Body.WriteAsync(packed).AsTask(),
            "/changed" => context.Response.WriteAsync("2 2\n0 3 1 5\n"),
            _ => Task.FromResult(context.Response.StatusCode = StatusCodes.Status404NotFound),
        }));
        await server.StartAsync();
        return server;
    }

    /// <summary>Its name is a full path, so it is installed in the test's folder.</summary>
    private PublicData Set(params string[] sources) =>
        new(Path.Combine(_folder, "installed"), "a shop", ["shop.txt"], Checksum, sources);
}
