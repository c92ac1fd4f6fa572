using System.IO.Compression;
using System.Text;
using Shouldly;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.Import;

public sealed class PackedFileTests : IDisposable
{
    private const string Text = "name;lat;lon;kg\nMüller;48.14;11.56;12\n";

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-packed-").FullName;

    [Fact]
    public void A_zip_stands_for_its_only_file_whatever_a_Mac_has_added()
    {
        string zip = Zip("day/", "day/orders.csv", "__MACOSX/day/._orders.csv", "day/.DS_Store");

        InstanceFile.ReadText(zip, out _).ShouldBe(Text);
        PackedFile.InnerName(zip).ShouldBe("orders.csv");
        PackedFile.Head(zip, 4).ShouldBe("name"u8.ToArray());
    }

    [Fact]
    public void The_head_of_a_short_file_takes_no_more_memory_for_a_high_limit()
    {
        const int Limit = 8_000_000;
        string file = Path.Combine(_folder, "short.txt");
        File.WriteAllText(file, "kind");

        long before = GC.GetAllocatedBytesForCurrentThread();
        byte[] head = PackedFile.Head(file, Limit);

        (GC.GetAllocatedBytesForCurrentThread() - before).ShouldBeLessThan(Limit / 10);
        head.ShouldBe("kind"u8.ToArray());
        PackedFile.Head(file, 2).ShouldBe("ki"u8.ToArray());
    }

    [Fact]
    public void A_zip_of_several_files_is_refused_with_their_names()
    {
        string zip = Zip("c101.txt", "c102.txt", "c103.txt", "c104.txt");

        InstanceFile.ReadText(zip, out Problem? error).ShouldBeNull();

        error!.ToString().ShouldEndWith("found a zip archive of 4 files (c101.txt, c102.txt, c103.txt and 1 more); "
            + "expected one file in it: unpack the one to read");
    }

    [Fact]
    public void A_zip_that_is_cut_off_or_unpacks_to_too_much_is_refused()
    {
        string zip = Zip("orders.csv");
        InstanceFile.ReadText(zip, out Problem? tooLong, most: 10).ShouldBeNull();
        File.WriteAllBytes(zip, File.ReadAllBytes(zip)[..40]);
        InstanceFile.ReadText(zip, out Problem? cut).ShouldBeNull();

        (tooLong!.Expected, cut!.Found).ShouldBe(("at most 10 bytes of text", "damaged zip data"));
    }

    [Fact]
    public void A_download_that_the_browser_has_unpacked_is_read_despite_its_name()
    {
        string path = Path.Combine(_folder, "orders.csv.gz");
        File.WriteAllText(path, Text);

        InstanceFile.ReadText(path, out _).ShouldBe(Text);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private string Zip(params string[] names)
    {
        string path = Path.Combine(_folder, "download.zip");
        using ZipArchive zip = ZipFile.Open(path, ZipArchiveMode.Create);
        foreach (string name in names)
        {
            using Stream entry = zip.CreateEntry(name).Open();
            entry.Write(name.EndsWith('/') ? [] : Encoding.Latin1.GetBytes(Text));
        }

        return path;
    }
}
