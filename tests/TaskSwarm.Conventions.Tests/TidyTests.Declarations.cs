using System.Text.RegularExpressions;
using Shouldly;
using Xunit;

namespace TaskSwarm.Conventions.Tests;

/// <content>Declarations that are dead, scattered, or named like others.</content>
public sealed partial class TidyTests
{
    /// <summary>What tests cannot learn in another way: the plans that they audit runs against, the descriptions that
    /// they compare with the manual, a port that the system has chosen, the end of a commit, and what was read or
    /// fitted.</summary>
    private static readonly string[] ForTests =
    [
        "FleetFacts.get_Plan", "ServingFacts.get_Plan", "TrafficFacts.get_Plan", "TableSchema.get_Description",
        "HealthEndpoint.get_Address", "RunWriter.FlushAsync", "ConfusionTable.get_Rates", "Stacking.get_Loss",
        "LabelledImages.get_Pixels",
    ];

    /// <summary>C# wants these beside the opposite operators, which are used.</summary>
    private static readonly string[] Opposites =
        ["Duration.op_LessThan", "Duration.op_LessThanOrEqual", "Distance.op_GreaterThanOrEqual"];

    /// <summary>Events and messages keep their names, which digests and stored runs contain.</summary>
    private static readonly string[] StoredTwins = ["RequestAnswered", "StepTimer"];

    [Fact]
    [Trait("Category", "Long")]
    public void Every_declaration_outside_the_public_API_is_used() =>
        DeadCode.Find().Except([.. ForTests, .. Opposites]).ShouldBeEmpty();

    [Fact]
    public void A_class_in_more_than_two_files_says_why() => (
        from file in Source.Files("src")
        let text = string.Join('\n', file.Lines)
        from part in PartialType().Matches(text)
        group part by (Path.GetDirectoryName(file.Name), part.Groups["name"].Value) into parts
        where parts.Count() > 2 && !parts.Any(p => p.Groups["docs"].Value.Contains(" files", StringComparison.Ordinal))
        select $"{parts.Key.Value} has {parts.Count()} files: make parts, or give the reason in its summary")
        .ShouldBeEmpty();

    [Fact]
    public void No_two_types_have_one_name() => Source.Packaged.SelectMany(assembly => assembly.GetTypes())
        .Where(type => !type.IsNested && type.Namespace?.StartsWith("TaskSwarm", StringComparison.Ordinal) == true)
        .GroupBy(type => type.Name).Where(twins => twins.Count() > 1 && !StoredTwins.Contains(twins.Key))
        .Select(twins => string.Join(" and ", twins.Select(type => type.FullName)))
        .ShouldBeEmpty();

    [GeneratedRegex(@"(?m)(?<docs>(^///.*\n)*)^\w[\w ]* partial (class|record|struct) (?<name>\w+)")]
    private static partial Regex PartialType();
}
