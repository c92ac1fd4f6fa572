using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.Format;

public sealed class WindowsPathLaws : IDisposable
{
    private static readonly string[] Names = ["data", "Büro Süd", "Łódź", "R&D", "2026.03", "."];

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-paths-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_file_is_found_by_every_spelling_that_Windows_takes()
    {
        var random = new RandomStream(1, "paths", "spelling");
        for (int number = 0; number < 200; number++)
        {
            string path = $"Orders-{number}.csv";
            for (int depth = random.NextInt(4); depth > 0; depth--)
            {
                path = $"{Names[random.NextInt(Names.Length)]}/{path}";
            }

            Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(_folder, path))!);
            File.WriteAllText(Path.Combine(_folder, path), path);
            string[] spellings = [path.ToLowerInvariant(), path.ToUpperInvariant().Replace('/', '\\')];
            string typed = "";
            for (int i = 0; i < path.Length; i++)
            {
                typed += spellings[random.NextInt(2)][i];
            }

            File.ReadAllText(WindowsPath.Find(_folder, typed)).ShouldBe(path);
            File.ReadAllText(PathArguments.WithSlashes([$@"{_folder}\{typed}"])[0]).ShouldBe(path);
        }
    }

    /// <summary>Each second value is what YAML makes of <c>"data\NAME"</c>.</summary>
    [Theory]
    [InlineData("times.csv", "data\times.csv")]
    [InlineData("routes.csv", "data\routes.csv")]
    [InlineData("addresses.csv", "data\addresses.csv")]
    [InlineData("03.csv", "data\u00003.csv")]
    [InlineData("Plan.csv", "data\u2029lan.csv")]
    public void A_file_is_found_although_double_quotes_have_made_an_escape_of_its_backslash(string name, string read)
    {
        string file = Path.Combine(Directory.CreateDirectory(Path.Combine(_folder, "data")).FullName, name);
        File.WriteAllText(file, "");

        WindowsPath.Find(_folder, read).ShouldBe(file);
    }

    [Fact]
    public void A_name_that_two_files_could_have_stays_as_it_is_written()
    {
        File.WriteAllText(Path.Combine(_folder, "vans.csv"), "");
        File.WriteAllText(Path.Combine(_folder, "Vans.csv"), "");

        WindowsPath.Find(_folder, "VANS.csv").ShouldBe(Path.Combine(_folder, "VANS.csv"));
    }
}
