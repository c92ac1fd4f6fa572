using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Shouldly;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Fields;

/// <summary>
/// Changes each field of the JSON Schema in the <see cref="Situation">situations</see> of its kind, until a valid value
/// changes the digest of a run, and one changes that of a fork or is refused there. The files in <c>Situations</c> list
/// the exceptions: fields that only <c>describe</c>; that <c>measure</c>, so that a metric must change; that can only
/// <c>refuse</c> a scenario; and those whose effect is <c>unproven</c>, with the reason.
/// </summary>
[Trait("Category", "Long")]
public sealed class EveryFieldTests
{
    private const string Common = "common";
    private const int ReleasedOneIn = 12;

    private static readonly HashSet<string> Released =
    [
        .. Directory.GetFiles(WorkingCopy.PathOf("tests", "Released"), "interface.txt", SearchOption.AllDirectories)
            .SelectMany(File.ReadLines).Select(Bare),
    ];

    // Older forms of a kind come last in the schema.
    private static readonly Dictionary<string, JsonNode> Schemas = SchemaField
        .FormsOf(JsonNode.Parse(Shipped.Catalog.Schema())!)
        .DistinctBy(kind => (string?)kind["title"]).ToDictionary(kind => (string)kind["title"]!);

    private static readonly string[] CommonFields =
        [.. Schemas.Values.Select(SchemaField.NamesIn).Aggregate((some, others) => some.Intersect(others))];

    public static TheoryData<string> Kinds => [Common, .. Shipped.Kinds.Select(kind => kind.Name)];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Every_field_matters_in_a_run_and_in_a_fork(string kind)
    {
        string file = Situation.FileOf(kind);
        JsonNode data = Situation.Read(file);
        Situation[] situations =
            [.. data["situations"]!.AsArray().Select(one => new Situation(file, one!, Schemas[(string)one!["kind"]!]))];
        string[] fields = kind == Common ? CommonFields : [.. SchemaField.NamesIn(Schemas[kind]).Except(CommonFields)];
        var lists = data.AsObject().Where(list => list.Key != "situations")
            .SelectMany(list => NamesOn(list.Value!).Select(name => (name, list.Key))).ToDictionary();

        string[] flaws =
        [
            .. lists.Keys.Except(fields).Select(name => $"{name} is listed, but is no field"),
            .. from name in SampleOf(kind, fields)
               let flaw = FlawOf(name, lists.GetValueOrDefault(name), situations)
               where flaw is not null
               select $"{name} {flaw}",
        ];

        flaws.Concat(situations.SelectMany(situation => situation.Faults)).ShouldBeEmpty($"See {file}");
    }

    /// <summary>All fields that are new since the releases, and usually a part of the others.</summary>
    private static IEnumerable<string> SampleOf(string kind, string[] fields)
    {
        string owner = kind == Common ? "assignment" : kind;
        return fields.Where((name, index) =>
            TestExtent.IsAll || index % ReleasedOneIn == 0 || !Released.Contains(Bare($"field {owner}.{name}")));
    }

    /// <summary>A path without its variants, which the interface and the situations write differently.</summary>
    private static string Bare(string path) => Regex.Replace(path, @"\[.*?\]|\(.*?\)", "");

    private static IEnumerable<string> NamesOn(JsonNode list) =>
        list is JsonObject reasons ? reasons.Select(entry => entry.Key) : list.AsArray().Select(name => (string)name!);

    private static string? FlawOf(string name, string? list, Situation[] situations)
    {
        (Situation In, string Set)[] changes =
            [.. situations.SelectMany(situation => situation.ChangesOf(name).Select(set => (situation, set)))];
        Effect least = list == "measure" ? Effect.Metrics : Effect.Refusal;
        return list switch
        {
            "unproven" => null,
            "describe" => changes.Take(1).Any(c => c.In.OfRun(c.Set) == Effect.Digest) ? "changes a run" : null,
            "refuse" => changes.All(c => c.In.IsValid(c.Set)) ? "is never refused" : null,
            _ when !changes.Any(c => c.In.OfRun(c.Set) >= least) => changes.Any(c => c.In.IsValid(c.Set))
                ? "changes no run: it is ignored, or needs a situation in which it matters"
                : "has no other valid value: write it in a situation, or give one under x-try",
            _ when !changes.Any(c => c.In.OfFork(c.Set) >= least) =>
                "is ignored by forks: let it take effect, or refuse it by FixedAtStart or the kind's ForkPolicy",
            _ => null,
        };
    }
}
