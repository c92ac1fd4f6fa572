using Mono.Cecil;
using Shouldly;
using Xunit;

namespace TaskSwarm.Conventions.Tests;

/// <summary>Labels, sentences and the keys of metrics are shown or looked up whole, but not taken apart.</summary>
/// <remarks>This finds a property that is searched directly, as in <c>panel.YLabel.EndsWith("(%)")</c>, and not a text
/// that has passed through a variable.</remarks>
public sealed class ParsingTests
{
    private static readonly string[] Words =
    [
        "Caption", "Expected", "Hint", "Key", "Kind", "Label", "Objective", "Reason", "Sentence", "Text", "Title",
        "XLabel", "YLabel",
    ];

    private static readonly string[] Searches =
        ["Contains", "EndsWith", "IndexOf", "LastIndexOf", "Split", "StartsWith"];

    /// <summary>These properties hold what a user has written, as do those of the namespaces <c>Import</c>.</summary>
    private static readonly string[] Input = ["Column.Key", "Phrase.Key", "ScalarNode.Text"];

    /// <summary>The types that may search a property, and why.</summary>
    private static readonly string[] Allowed =
    [
        "MetricDefinition searches MetricDefinition.Key", // for its star
        "Problem searches Problem.Hint", // to put a guess at a misspelt name first
        "CrewMetrics searches Simulation.Objective", // which stored runs keep only as text
    ];

    [Fact]
    public void No_code_searches_a_label_a_sentence_or_a_key() => Source.Packaged
        .SelectMany(assembly => ModuleDefinition.ReadModule(assembly.Location).GetTypes()).SelectMany(SearchesIn)
        .Except(Allowed).ShouldBeEmpty("Give the fact a property of its own.");

    [Fact]
    public void A_search_of_a_label_is_found() =>
        SearchesIn(ModuleDefinition.ReadModule(GetType().Assembly.Location).GetTypes()
            .Single(type => type.Name == nameof(Axis))).ShouldBe(["ParsingTests searches Axis.Label"]);

    private static IEnumerable<string> SearchesIn(TypeDefinition type) =>
        from method in type.Methods
        let calls = (method.Body?.Instructions ?? []).Select(step => step.Operand).OfType<MethodReference>().ToArray()
        from pair in calls.Zip(calls.Skip(1))
        where pair.Second.DeclaringType.Name == nameof(String) && Searches.Contains(pair.Second.Name)
        let owner = pair.First.DeclaringType.FullName.Split('.')
        where owner[0] == nameof(TaskSwarm) && !owner.Contains("Import")
        from word in Words
        let property = $"{pair.First.DeclaringType.Name}.{word}"
        where pair.First.Name == "get_" + word && !Input.Contains(property)
        select $"{(type.DeclaringType ?? type).Name} searches {property}";

    private sealed record Axis(string Label)
    {
        public bool IsPercent => Label.EndsWith("(%)", StringComparison.Ordinal);
    }
}
