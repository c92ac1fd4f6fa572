using System.Reflection;
using Shouldly;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Scenarios;
using Xunit;

namespace TaskSwarm.Conventions.Tests;

public sealed class CatalogTests
{
    [Fact]
    public void Every_kind_of_scenario_is_in_the_catalog() => Shipped.Kinds.Select(k => k.GetType())
        .ShouldBe(Source.Implementations(typeof(IScenarioKind), [.. Source.Kinds]), ignoreOrder: true);

    [Fact]
    public void Every_award_rule_is_in_the_catalog() => Shipped.Strategies.All
        .Where(s => s.Family == StrategyFamily.ContractNet)
        .Select(s => Shipped.Strategies.CreateAwardRule(s.Name, new StrategyOptions()).GetType())
        .ShouldBe(
            Source.Implementations(typeof(IAwardRule), Source.Kernel, Source.Allocation)
                .Where(t => t.IsPublic || t.Assembly == Source.Allocation),
            ignoreOrder: true);

    [Fact]
    public void Every_allocator_is_in_the_catalog() => Shipped.Strategies.All
        .Where(s => s.Family != StrategyFamily.Peers)
        .Select(s => Shipped.Strategies.CreateAllocator(s.Name, new StrategyOptions()).GetType()).Distinct()
        .ShouldBe(Source.Implementations(typeof(IAllocator), Source.Allocation), ignoreOrder: true);

    [Fact]
    public void Every_kind_can_use_its_default_strategy_and_says_why_it_cannot_use_others()
    {
        foreach (IScenarioKind kind in Shipped.Kinds)
        {
            kind.StrategiesFrom(Shipped.Strategies)[0].Name.ShouldBe(kind.DefaultStrategy);
            Shipped.Strategies.All.Select(kind.Objection).OfType<string>()
                .ShouldAllBe(reason => reason.Length > 20 && char.IsLower(reason[0]));
        }
    }

    [Fact]
    public void Names_in_catalogs_are_unique()
    {
        Shipped.Kinds.Select(k => k.Name).ShouldBeUnique();
        Shipped.Strategies.All.Select(s => s.Name).ShouldBeUnique();
    }

    [Fact]
    public void Every_reader_of_instances_can_be_imported()
    {
        string import = string.Concat(Source.Files("src/TaskSwarm.App").Where(f =>
            f.Name.Contains("Import", StringComparison.Ordinal)).SelectMany(f => f.Lines));
        foreach (Type reader in Source.Kinds.SelectMany(k => k.GetTypes()).Where(t =>
            t.Namespace?.EndsWith(".Import", StringComparison.Ordinal) == true
            && t.Name.EndsWith("Reader", StringComparison.Ordinal)
            && t.GetMethod("Read", BindingFlags.Public | BindingFlags.Static) is { ReturnType.Name: not "Void" } read
            && t.Name != "InstanceReader"))
        {
            (import + InstanceReaderText()).ShouldContain(reader.Name, customMessage: $"{reader.Name} is not used");
        }
    }

    [Fact]
    public void Every_kind_has_a_declaration_in_prose_and_a_scenario()
    {
        foreach (IScenarioKind kind in Shipped.Kinds)
        {
            File.Exists(Source.At("scenarios", kind.Name, "DECLARATION.md")).ShouldBeTrue(
                $"scenarios/{kind.Name}/DECLARATION.md describes the kind");
            Directory.EnumerateFiles(Source.At("scenarios", kind.Name), "*.yaml").ShouldNotBeEmpty();
        }
    }

    /// <summary>The digest tests find scenario files by this rule, so none may lie elsewhere.</summary>
    [Fact]
    public void Every_shipped_scenario_lies_in_the_folder_of_its_kind()
    {
        string[] kinds = [.. Shipped.Kinds.Select(k => k.Name)];
        foreach (string file in Directory.EnumerateFiles(Source.At("scenarios"), "*", SearchOption.AllDirectories))
        {
            string name = Path.GetRelativePath(Source.At("scenarios"), file).Replace('\\', '/');
            Path.GetExtension(file).ShouldNotBe(".yml", $"{name}: scenarios end in .yaml");
            if (Path.GetExtension(file) == ".yaml")
            {
                string kind = File.ReadLines(file).Single(l => l.StartsWith("kind:", StringComparison.Ordinal))[5..];
                kind.Split('#')[0].Trim().ShouldBe(name.Split('/')[0], $"{name} lies in the folder of its kind");
                kinds.ShouldContain(name.Split('/')[0]);
            }
        }
    }

    private static string InstanceReaderText() => string.Concat(Source.Files("src/kinds")
        .Where(f => f.Name.EndsWith("/InstanceReader.cs", StringComparison.Ordinal)).SelectMany(f => f.Lines));
}
