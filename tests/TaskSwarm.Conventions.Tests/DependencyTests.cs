using System.Reflection;
using System.Xml.Linq;
using Shouldly;
using Xunit;

namespace TaskSwarm.Conventions.Tests;

public sealed class DependencyTests
{
    /// <summary>Project files by project name.</summary>
    private static readonly Dictionary<string, string> ProjectFiles =
        Directory.GetFiles(Source.At("src"), "*.csproj", SearchOption.AllDirectories)
            .ToDictionary(f => Path.GetFileNameWithoutExtension(f));

    /// <summary>Allowed project references. Siblings above the kernel never reference each other, nor do scenario
    /// kinds.</summary>
    [Theory]
    [InlineData("TaskSwarm.Kernel", "")]
    [InlineData("TaskSwarm.Routing", "TaskSwarm.Kernel")]
    [InlineData("TaskSwarm.Futures", "TaskSwarm.Routing")]
    [InlineData("TaskSwarm.Streets", "TaskSwarm.Scenarios")]
    [InlineData("TaskSwarm.Allocation", "TaskSwarm.Kernel TaskSwarm.Routing")]
    [InlineData("TaskSwarm.Learning", "TaskSwarm.Kernel")]
    [InlineData("TaskSwarm.Scenarios", "TaskSwarm.Kernel")]
    [InlineData("TaskSwarm.Crews", "TaskSwarm.Kernel TaskSwarm.Routing TaskSwarm.Scenarios")]
    [InlineData("TaskSwarm.Policies", "TaskSwarm.Learning TaskSwarm.Scenarios")]
    [InlineData("TaskSwarm.FormationFlight", "TaskSwarm.Routing TaskSwarm.Scenarios")]
    [InlineData("TaskSwarm.Logistics", "TaskSwarm.Futures TaskSwarm.Routing TaskSwarm.Scenarios TaskSwarm.Streets")]
    [InlineData("TaskSwarm.Assignment", "TaskSwarm.Crews")]
    [InlineData("TaskSwarm.Workflow", "TaskSwarm.Crews")]
    [InlineData("TaskSwarm.Manufacturing", "TaskSwarm.Crews")]
    [InlineData("TaskSwarm.Serving", "TaskSwarm.Policies")]
    [InlineData("TaskSwarm.ModelCollaboration", "TaskSwarm.Learning TaskSwarm.Scenarios")]
    [InlineData("TaskSwarm.ContentDelivery", "TaskSwarm.Scenarios")]
    [InlineData("TaskSwarm.Foraging", "TaskSwarm.Policies")]
    [InlineData("TaskSwarm.Traffic", "TaskSwarm.Policies")]
    [InlineData("TaskSwarm.Actors", "TaskSwarm.Kernel")]
    [InlineData("TaskSwarm", "TaskSwarm.Actors TaskSwarm.Kernel")]
    [InlineData("TaskSwarm.Hosting", "TaskSwarm.Actors TaskSwarm.Kernel TaskSwarm.Scenarios TaskSwarm.Store")]
    [InlineData("TaskSwarm.Store", "")]
    [InlineData("TaskSwarm.Experiments", "TaskSwarm.Hosting")]
    [InlineData("TaskSwarm.Reports", "TaskSwarm.Hosting")]
    [InlineData("TaskSwarm.Cluster", "TaskSwarm.Experiments")]
    [InlineData("TaskSwarm.Web", "TaskSwarm.Reports")]
    [InlineData(
        "TaskSwarm.App",
        "TaskSwarm TaskSwarm.Allocation TaskSwarm.Assignment TaskSwarm.Cluster TaskSwarm.ContentDelivery "
        + "TaskSwarm.Experiments TaskSwarm.Foraging TaskSwarm.FormationFlight TaskSwarm.Hosting TaskSwarm.Logistics "
        + "TaskSwarm.Manufacturing TaskSwarm.ModelCollaboration TaskSwarm.Reports TaskSwarm.Serving TaskSwarm.Traffic "
        + "TaskSwarm.Web TaskSwarm.Workflow")]
    [InlineData("TaskSwarm.Cli", "TaskSwarm.App")]
    public void Projects_reference_only_what_lies_below_them(string project, string allowed) =>
        References(project, "ProjectReference").Select(r => Path.GetFileNameWithoutExtension(r))
            .Order(StringComparer.Ordinal).ShouldBe(allowed.Split(' ', StringSplitOptions.RemoveEmptyEntries));

    [Theory]
    [InlineData("TaskSwarm.Kernel")]
    [InlineData("TaskSwarm.Scenarios")]
    public void Shipped_kinds_see_no_more_of_it_than_other_kinds_do(string project) =>
        References(project, "InternalsVisibleTo").Intersect(Source.Kinds.Select(kind => kind.GetName().Name))
            .ShouldBeEmpty();

    /// <summary>Akka.Persistence.Sql has a repository and versions of its own.</summary>
    [Fact]
    public void The_packages_that_Akka_releases_together_have_one_version() =>
        Directory.GetFiles(AppContext.BaseDirectory, "Akka*.dll").Select(AssemblyName.GetAssemblyName)
            .Where(name => name.Name != "Akka.Persistence.Sql")
            .GroupBy(name => name.Version, (version, names) => $"{version}: {names.First().Name}")
            .ShouldHaveSingleItem();

    [Fact]
    public void The_kernel_uses_no_packages_but_analyzers() =>
        References("TaskSwarm.Kernel", "PackageReference").ShouldBe(["Microsoft.CodeAnalysis.BannedApiAnalyzers"]);

    [Theory]
    [InlineData("Google.OrTools", "TaskSwarm.Allocation")]
    [InlineData("System.Numerics.Tensors", "TaskSwarm.Learning")]
    [InlineData("Microsoft.ML.OnnxRuntime", "TaskSwarm.Learning")]
    [InlineData("Akka", "TaskSwarm.Actors TaskSwarm.Cluster TaskSwarm.Hosting TaskSwarm.Store")]
    [InlineData("Akka.Cluster", "TaskSwarm.Cluster")]
    [InlineData("Akka.Persistence", "TaskSwarm.Cluster TaskSwarm.Store")]
    [InlineData("Microsoft.Data.Sqlite", "TaskSwarm.Store")]
    [InlineData("Npgsql", "TaskSwarm.Store")]
    [InlineData("K4os.Compression.LZ4", "TaskSwarm.Store")]
    [InlineData("Parquet.Net", "TaskSwarm.Reports")]
    [InlineData("ScottPlot", "TaskSwarm.Reports")]
    [InlineData("OpenTelemetry", "TaskSwarm.Hosting TaskSwarm.Web")]
    [InlineData("MathNet.Numerics", "TaskSwarm.Experiments TaskSwarm.Scenarios")]
    [InlineData("Microsoft.Extensions.AI", "TaskSwarm.Hosting")]
    [InlineData("SharpCompress", "TaskSwarm.Serving")]
    [InlineData("YamlDotNet", "TaskSwarm.Scenarios")]
    [InlineData("CsvHelper", "TaskSwarm.Scenarios")]
    [InlineData("UtfUnknown", "TaskSwarm.Scenarios")]
    // The package TaskSwarm.App contains TaskSwarm.Web, so it must name the framework.
    [InlineData("Microsoft.AspNetCore", "TaskSwarm.App TaskSwarm.Web")]
    public void A_package_is_seen_only_where_it_belongs(string package, string allowed)
    {
        string[] homes = allowed.Split(' ');
        foreach (string project in Projects().Where(p => !homes.Contains(p)))
        {
            References(project, "PackageReference").Concat(References(project, "FrameworkReference"))
                .Where(r => r == package || r.StartsWith(package + ".", StringComparison.Ordinal))
                .ShouldBeEmpty($"{project} must not see {package}");
        }
    }

    [Fact]
    public void Compiled_code_keeps_to_the_same_directions()
    {
        string[] aboveScenarios = ["TaskSwarm.Allocation", "TaskSwarm.Actors", "Akka", "Google.OrTools"];
        (Assembly Assembly, string[] Forbidden)[] rules =
        [
            (Source.Kernel, ["TaskSwarm", "Akka", "YamlDotNet", "Google.OrTools", "Serilog", "MessagePack"]),
            (Source.Routing, ["TaskSwarm.Scenarios", "YamlDotNet", .. aboveScenarios]),
            (Source.Allocation, ["TaskSwarm.Scenarios", "TaskSwarm.Actors", "Akka", "YamlDotNet"]),
            (Source.Scenarios, ["TaskSwarm.Crews", "TaskSwarm.Learning", .. aboveScenarios]),
            (Source.Crews, ["TaskSwarm.Learning", .. aboveScenarios]),
            (Source.Policies, ["TaskSwarm.Crews", .. aboveScenarios]),
            .. Source.Kinds.Select(k => (k, (string[])
                [.. aboveScenarios, .. Source.Kinds.Except([k]).Select(other => other.GetName().Name!)])),
            (Source.Learning, ["TaskSwarm.Allocation", "TaskSwarm.Scenarios", "TaskSwarm.Actors", "Akka"]),
            (Source.Actors, ["TaskSwarm.Allocation", "TaskSwarm.Scenarios", "YamlDotNet", "Google.OrTools"]),
            (Source.Store, ["TaskSwarm", "YamlDotNet", "Google.OrTools", "Serilog", "MessagePack", "Newtonsoft.Json"]),
        ];
        foreach ((Assembly assembly, string[] forbidden) in rules)
        {
            assembly.GetReferencedAssemblies().Select(r => r.Name!)
                .Where(r => forbidden.Any(f => r == f || r.StartsWith(f + ".", StringComparison.Ordinal)))
                .ShouldBeEmpty($"referenced by {assembly.GetName().Name}");
        }
    }

    [Fact]
    public void Every_project_of_the_design_is_there_and_no_other() => Projects().ShouldBe(
    [
        "TaskSwarm", "TaskSwarm.Actors", "TaskSwarm.Allocation", "TaskSwarm.App", "TaskSwarm.Assignment",
        "TaskSwarm.Cli", "TaskSwarm.Cluster", "TaskSwarm.ContentDelivery", "TaskSwarm.Crews", "TaskSwarm.Experiments",
        "TaskSwarm.Foraging", "TaskSwarm.FormationFlight", "TaskSwarm.Futures",
        "TaskSwarm.Hosting", "TaskSwarm.Kernel", "TaskSwarm.Learning", "TaskSwarm.Logistics", "TaskSwarm.Manufacturing",
        "TaskSwarm.ModelCollaboration", "TaskSwarm.Policies", "TaskSwarm.Reports", "TaskSwarm.Routing",
        "TaskSwarm.Scenarios", "TaskSwarm.Serving", "TaskSwarm.Store", "TaskSwarm.Streets", "TaskSwarm.Traffic",
        "TaskSwarm.Web", "TaskSwarm.Workflow",
    ]);

    private static IEnumerable<string> Projects() => ProjectFiles.Keys.Order(StringComparer.Ordinal);

    private static IEnumerable<string> References(string project, string kind) =>
        XDocument.Load(ProjectFiles[project])
            .Descendants(kind)
            .Select(e => e.Attribute("Include")!.Value)
            .Order(StringComparer.Ordinal);
}
