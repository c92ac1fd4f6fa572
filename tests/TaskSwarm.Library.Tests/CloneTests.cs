using System.Reflection.PortableExecutable;
using Shouldly;
using TaskSwarm.Tests;
using Xunit;

namespace TaskSwarm.Library.Tests;

/// <summary>Uses a clone in which nothing has been built, without packages.</summary>
[Trait("Category", "Long")]
public sealed class CloneTests : IDisposable
{
    private static readonly string[] Projects = ["TaskSwarm", "TaskSwarm.Actors", "TaskSwarm.Kernel", "TaskSwarm.Cli"];

    private readonly Stranger _stranger = new();

    public CloneTests()
    {
        Copy("");
        Copy("eng");
        Copy("src/TaskSwarm.App/buildTransitive");
        foreach (string project in Projects)
        {
            Copy("src/" + project);
        }
    }

    public void Dispose() => _stranger.Dispose();

    [SkippableFact]
    public async Task The_program_of_the_front_page_runs_in_a_clone_beside_it_and_as_a_project()
    {
        await _stranger.WriteNuGetConfigAsync();
        await File.WriteAllTextAsync(_stranger.PathOf("couriers.cs"), Stranger.ProgramOf("README.md"));
        // Every build has analysed our projects already, which takes most of their time.
        await File.WriteAllTextAsync(_stranger.PathOf("TaskSwarm/src/Directory.Build.props"), """
            <Project>
              <Import Project="../Directory.Build.props" />
              <PropertyGroup><RunAnalyzers>false</RunAnalyzers></PropertyGroup>
            </Project>
            """);

        string output = await _stranger.TypeAsync(
        [
            "cp couriers.cs TaskSwarm", "cd TaskSwarm", .. Stranger.CommandsUnder("Without packages"), "cd ..",
            .. TestExtent.Of([], Stranger.CommandsUnder("Beside a clone or submodule")),
        ]);

        (output.Split("500 of 500 done").Length - 1).ShouldBe(TestExtent.Of(1, 3), output);
        output.ShouldNotContain("warning");
    }

    [SkippableFact]
    public async Task Only_the_first_run_goes_without_native_code()
    {
        const string Ask = "dotnet build -c Release TaskSwarm/src/TaskSwarm.Cli -getProperty:ReadyToRun";

        // Pack and publish would build before they answer, so only the properties that they set are given.
        string output = await _stranger.TypeAsync(
            Ask, $"{Ask} -p:_IsPacking=true", $"{Ask} -p:_IsPublishing=true",
            "mkdir -p TaskSwarm/src/TaskSwarm.Cli/obj/ReadyToRun", Ask);

        output.ShouldBe("false\ntrue\ntrue\ntrue\n");
    }

    [SkippableTheory]
    [MoreData(true)]
    [InlineData(false)]
    public async Task A_new_machine_builds_with_native_code_if_its_package_source_has_the_compiler(bool has)
    {
        await _stranger.WriteNuGetConfigAsync(withInstalled: false);
        Directory.CreateDirectory(_stranger.PathOf("empty"));
        await WriteProjectAsync("Part", "public class Part;", "");
        await WriteProjectAsync("Whole", "System.Console.WriteLine(new Part());", """
            <PropertyGroup><OutputType>Exe</OutputType><UseAppHost>false</UseAppHost></PropertyGroup>
            <ItemGroup><ProjectReference Include="../Part/Part.csproj" /></ItemGroup>
            <Import Project="../TaskSwarm/eng/ReadyToRun/ReadyToRun.targets" />
            """);

        string output = await _stranger.TypeAsync(
            "dotnet build -c Release Whole" + (has ? "" : " --source \"$PWD/empty\""),
            "dotnet Whole/bin/Release/net11.0/Whole.dll");

        output.ShouldEndWith("\nPart\n");
        output.Contains("has no native code", StringComparison.Ordinal).ShouldBe(!has, output);
        using var part = new PEReader(File.OpenRead(_stranger.PathOf("Whole/bin/Release/net11.0/Part.dll")));
        (part.PEHeaders.CorHeader!.ManagedNativeHeaderDirectory.Size > 0).ShouldBe(has);
    }

    private async Task WriteProjectAsync(string name, string code, string settings)
    {
        Directory.CreateDirectory(_stranger.PathOf(name));
        await File.WriteAllTextAsync(_stranger.PathOf($"{name}/{name}.cs"), code);
        await File.WriteAllTextAsync(_stranger.PathOf($"{name}/{name}.csproj"), $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
              {settings}
            </Project>
            """);
    }

    /// <summary>Copies the files of a folder and, except for the root, its folders without what was built.</summary>
    private void Copy(string folder)
    {
        string copy = Directory.CreateDirectory(_stranger.PathOf("TaskSwarm/" + folder)).FullName;
        var original = new DirectoryInfo(WorkingCopy.PathOf(folder));
        foreach (FileInfo file in original.GetFiles().Where(file => file.Name != ".git"))
        {
            file.CopyTo(Path.Combine(copy, file.Name));
        }

        DirectoryInfo[] folders = folder.Length == 0 ? [] : original.GetDirectories();
        foreach (DirectoryInfo inner in folders.Where(inner => inner.Name is not ("bin" or "obj")))
        {
            Copy($"{folder}/{inner.Name}");
        }
    }
}
