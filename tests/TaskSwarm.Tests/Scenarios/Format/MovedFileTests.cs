using Shouldly;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.Format;

public sealed class MovedFileTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-tests-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("work/new/data/roads.csv", null)]
    [InlineData("work/old/tables/roads.csv", null)]
    [InlineData("archive/may/data/roads.csv", "archive/may")]
    [InlineData("archive/may/data/roads.csv", "archive/may/results")]
    public void A_file_is_found_in_its_renamed_folder_or_near_the_store(string now, string? store)
    {
        string file = PathOf(now);
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        File.WriteAllText(file, "");

        MovedFile.CandidatesFor(PathOf("work/old/data/roads.csv"), store is null ? null : PathOf(store))
            .ShouldBe([file]);
    }

    [Fact]
    public void A_file_of_a_run_from_Windows_is_found_beside_the_store()
    {
        File.WriteAllText(PathOf("roads.csv"), "");

        MovedFile.CandidatesFor(@"Q:\fleet\roads.csv", _folder).ShouldBe([PathOf("roads.csv")]);
    }

    private string PathOf(string name) => Path.GetFullPath(name, _folder);
}
