using System.Xml.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Shouldly;

namespace TaskSwarm.System.Tests;

/// <summary>Compiles and runs a user's program of one file, without the seconds that a project takes.</summary>
internal static class UserProgram
{
    private static readonly string[] UsualUsings =
    [
        "System", "System.Collections.Generic", "System.IO", "System.Linq", "System.Net.Http", "System.Threading",
        "System.Threading.Tasks",
    ];

    private static readonly CSharpParseOptions Language = new CSharpParseOptions(LanguageVersion.Latest)
        .WithFeatures([new("FileBasedProgram", "true")]);

    private static readonly Lazy<MetadataReference[]> References = new(() =>
    [
        .. ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator)
            .Where(file => Path.GetFileName(file) is not "Warehouse.dll" and not "TaskSwarm.System.Tests.dll")
            .Select(file => MetadataReference.CreateFromFile(file)),
    ]);

    /// <summary>Compiles a program as its project would with a reference to today's package. Warnings, as for what is
    /// obsolete, are no errors there.</summary>
    /// <returns>The path of its assembly.</returns>
    public static string Compile(string name, string text)
    {
        // TaskSwarm.App depends on TaskSwarm and thus has the usings of both.
        string[] packages = text.Contains("TaskSwarmApp", StringComparison.Ordinal)
            ? ["TaskSwarm", "TaskSwarm.App"]
            : ["TaskSwarm"];
        string usings = string.Concat(
            UsualUsings.Concat(packages.SelectMany(UsingsOf)).Select(name => $"global using {name};\n"));
        string program = Path.Combine(AppContext.BaseDirectory, name + ".dll");
        var compilation = CSharpCompilation.Create(
            name,
            [CSharpSyntaxTree.ParseText(usings, Language), CSharpSyntaxTree.ParseText(text, Language, name)],
            References.Value,
            new CSharpCompilationOptions(
                OutputKind.ConsoleApplication, nullableContextOptions: NullableContextOptions.Enable,
                optimizationLevel: OptimizationLevel.Release));
        compilation.Emit(program).Diagnostics.Where(d => d.Severity == DiagnosticSeverity.Error).ShouldBeEmpty();
        return program;
    }

    /// <summary>Runs a compiled program in a folder, to its end.</summary>
    public static TaskSwarmProcess.Ended Run(string program, string folder, params string[] args)
    {
        using var process = TaskSwarmProcess.StartProgram(
            "exec", folder, ["--depsfile", Own("deps"), "--runtimeconfig", Own("runtimeconfig"), program, .. args]);
        return process.End();
    }

    /// <summary>The same path of a compiled program, which <c>dotnet</c> can then run without options.</summary>
    public static string Standalone(string program)
    {
        foreach (string part in new[] { "deps", "runtimeconfig" })
        {
            File.Copy(Own(part), Path.ChangeExtension(program, $".{part}.json"), overwrite: true);
        }

        return program;
    }

    private static IEnumerable<string> UsingsOf(string package) => XDocument
        .Load(Path.Combine(Repository.Root, "src", package, "buildTransitive", package + ".props"))
        .Descendants("Using").Select(item => item.Attribute("Include")!.Value);

    /// <summary>The settings with which the host finds the assemblies of these tests, today's packages among them.
    /// </summary>
    private static string Own(string settings) =>
        Path.Combine(AppContext.BaseDirectory, $"TaskSwarm.System.Tests.{settings}.json");
}
