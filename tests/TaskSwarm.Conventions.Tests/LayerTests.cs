using System.Text.RegularExpressions;
using Mono.Cecil;
using Shouldly;
using Xunit;

namespace TaskSwarm.Conventions.Tests;

/// <summary>A type of the kernel belongs to the layer of its folder, since namespaces are released.</summary>
public sealed partial class LayerTests
{
    private static readonly string[] Layers = ["Engine", "Planning", "Coordination", "Observation"];

    /// <summary>Members that only carry a higher layer's value, or pass a call on to it.</summary>
    private static readonly string[] ThinForms =
    [
        "RunCore..ctor", "RunCore.Branch", "RunCore.Finish", "RunCore.ResultAt", "SequentialHost.Run",
        "Simulation..ctor", "Simulation.CreateAccount", "Simulation.CreateAudits", "Simulation.CreateReferee",
        "Simulation.Days", "Simulation.Exports", "Simulation.Facts", "Simulation.Forks", "Simulation.KeyFigures",
        "Simulation.MetricGoals", "Simulation.Safeguard", "Simulation.Scene", "Simulation.Unannounced",
        "Simulation.Vocabulary", "Strategy.AwardRule", "StrategyCatalog.CreateAwardRule",
    ];

    private static readonly ILookup<string, int> LayerOf = (
        from file in Source.Files("src/TaskSwarm.Kernel")
        from declaration in Declaration().Matches(string.Join('\n', file.Lines))
        select (Name: declaration.Groups["name"].Value, Layer: Array.IndexOf(Layers, file.Name.Split('/')[2])))
        .Distinct().ToLookup(type => type.Name, type => type.Layer);

    [Fact]
    public void Every_type_of_the_kernel_is_in_one_layer() =>
        LayerOf.Where(layers => layers.ToArray() is not [>= 0]).Select(type => type.Key).ShouldBeEmpty();

    [Fact]
    public void A_layer_uses_only_those_below_it() => (
        from type in ModuleDefinition.ReadModule(Source.Kernel.Location).GetTypes()
        from layer in LayerOf[NameOf(type)]
        from use in UsesOf(type)
        where KernelType().Matches(use.Signature).Any(used => LayerOf[used.Groups["name"].Value].Any(l => l > layer))
        select $"{NameOf(type)}.{WrittenName().Match(use.Member).Groups["name"].Value}")
        .Distinct().ShouldBe(ThinForms, ignoreOrder: true);

    [Fact]
    public void The_shipped_protocols_use_only_what_is_public()
    {
        HashSet<string> protocols =
        [
            .. Source.Files("src/TaskSwarm.Kernel/Coordination/Peers/Protocols")
                .SelectMany(file => Declaration().Matches(string.Join('\n', file.Lines)))
                .Select(declaration => declaration.Groups["name"].Value),
        ];
        using var kernel = ModuleDefinition.ReadModule(Source.Kernel.Location);
        MethodDefinition[] called =
        [
            .. from type in kernel.GetTypes()
               where protocols.Contains(NameOf(type))
               from step in type.Methods.SelectMany(method => method.Body?.Instructions ?? [])
               let method = step.Operand as MethodDefinition
               where method is not null && LayerOf.Contains(NameOf(method.DeclaringType))
                   && !protocols.Contains(NameOf(method.DeclaringType))
               select method,
        ];

        called.ShouldContain(method => method.Name == "Follow");
        called.Where(method => method.IsAssembly || method.DeclaringType.IsNotPublic).Distinct().ShouldBeEmpty();
    }

    private static string NameOf(TypeDefinition type) =>
        type.IsNested ? NameOf(type.DeclaringType) : type.Name.Split('`')[0];

    /// <summary>What the compiler adds, such as a record's equality, uses nothing that its source does not.</summary>
    private static IEnumerable<(string Member, string Signature)> UsesOf(TypeDefinition type) =>
    [
        .. type.Interfaces.Select(i => i.InterfaceType).Append(type.BaseType).Select(parent => ("base", $"{parent}")),
        .. type.Fields.Where(_ => !IsGenerated(type)).Select(field => (field.Name, field.FullName)),
        .. from method in type.Methods
           where !IsGenerated(method) || method.Name[0] == '<'
           from used in (method.Body?.Instructions ?? []).Select(step => step.Operand).OfType<MemberReference>()
               .Append(method)
           select (method.Name, used.FullName),
    ];

    private static bool IsGenerated(ICustomAttributeProvider member) =>
        member.CustomAttributes.Any(attribute => attribute.AttributeType.Name == "CompilerGeneratedAttribute");

    [GeneratedRegex(@"(?m)^(public|internal)[a-z ]* (class|struct|record|interface|enum) (?<name>[A-Z]\w*)")]
    private static partial Regex Declaration();

    [GeneratedRegex(@"TaskSwarm\.Kernel\.(\w+\.)*(?<name>\w+)")]
    private static partial Regex KernelType();

    /// <summary>The member to which an accessor, a lambda or a backing field belongs.</summary>
    [GeneratedRegex(@"^<?([gs]et_)?(?<name>[\w.]+)")]
    private static partial Regex WrittenName();
}
