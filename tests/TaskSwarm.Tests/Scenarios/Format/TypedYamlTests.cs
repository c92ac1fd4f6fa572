using System.Text;
using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.Format;

/// <summary>Scenarios as people type, paste and save them.</summary>
public sealed class TypedYamlTests
{
    private const string Head = "taskswarm: 1\nkind: patrol\nname: by-night\nduration: 60s\nguards: {count: 4}\n";

    private static readonly ScenarioLoader Loader = Shipped.With([new PatrolKind()]).Loader;

    [Theory]
    [InlineData("faults:\n#  - { at: 3s, crash: guard-1 }\n")]
    [InlineData("network:\n  # latency: 1s\n")]
    [InlineData("network:\n  links:\n")]
    [InlineData("squads:\nsupervision:\nallocation:\npoints:\nodds:\nroute:\n")]
    public void A_section_whose_lines_are_commented_out_is_empty(string text)
    {
        ScenarioResult loaded = Load(text);

        loaded.Problems.ShouldBeEmpty();
        loaded.Simulation!.Faults.ShouldBeEquivalentTo(Load("").Simulation!.Faults);
        Loader.LoadText("stored", loaded.Document, ScenarioOverrides.None).Hash.ShouldBe(loaded.Hash);
    }

    [Fact]
    public void A_field_can_be_set_in_an_empty_section_and_under_a_name_with_an_umlaut() =>
        Load("odds:\n", "odds.süd=5%").Resolved.ShouldContain("\"odds\":{\"s\\u00FCd\":\"5%\"}");

    [Theory]
    [InlineData("seed:\n", "f:6:6: seed: found nothing; expected a whole number")]
    [InlineData("seed:1\nturn: 0\n", "f:6:5: found \"seed:1\"; expected a space after the colon; write seed: 1")]
    [InlineData("seed:1 # any\n\n# note\nturn: 0\n", "f:6:5: found \"seed:1\"; expected a space after the colon")]
    [InlineData("network:\n  latency:20ms\n", "write latency: 20ms")]
    [InlineData("network: { latency:20ms }\n", "expected a space after the colon; write latency: 20ms")]
    [InlineData("description: Town: two vans # mine\n", "f:6:18: found a colon in a text without quotes; "
        + "expected the text in quotes, or one field a line; write description: \"Town: two vans\"")]
    [InlineData("squads:\n  - { name: a,\n\t\tagents: guard-1 }\n", "f:8:1: found a tab at the start of the line")]
    [InlineData("network: { loss: 0,5% }\n", "network: found \"0,5%\"; expected a point before decimals; write 0.5%")]
    [InlineData("turn: 22,5deg\n", "write decimals with a point: 22.5deg")]
    [InlineData("points: [[1,5km, 0, 0]]\n", "1,5km is read as two items; write 1.5km for one, or 1, 5km for two")]
    [InlineData("```\n", "f:6:1: found the fence of a code block; expected only YAML; delete the lines with ```")]
    [InlineData("description: \"my\\data\"\n", "put a path in single quotes")]
    public void A_slip_is_named_with_what_to_type(string text, string message) =>
        Load(text).Problems.ShouldHaveSingleItem().ToString().ShouldContain(message);

    [Theory]
    [InlineData("[0,5km, 2km]", "f:6:10: 0,5km is read as two items; write 0.5km for one, or 0, 5km for two")]
    [InlineData("[1,5, 2]", "f:6:10: 1,5 is read as two items; write 1.5 for one, or 1, 5 for two")]
    [InlineData("[0,0,10]", null)]
    [InlineData("[0, 5km, 2km]", null)]
    public void A_comma_that_may_stand_before_decimals_gets_a_note(string point, string? note)
    {
        ScenarioResult loaded = Load($"points: [{point}]\n");

        loaded.Problems.ShouldBeEmpty();
        loaded.Notes.SingleOrDefault().ShouldBe(note);
    }

    [Fact]
    public void No_break_spaces_count_as_spaces_unless_the_file_is_good_with_them()
    {
        const string text = "network:\n  latency: 20 ms\n";

        Load(text.Replace(' ', '\u00A0')).Hash.ShouldBe(Load(text).Hash);
        DescriptionOf(Load("description: 5\u00A0km\n")).ShouldBe("5\u00A0km");
    }

    [Theory]
    [InlineData("utf-16", 0)]
    [InlineData("latin1", 1)]
    public void A_scenario_may_be_saved_in_another_encoding(string name, int notes)
    {
        string path = Path.GetTempFileName();
        File.WriteAllText(path, Head + "description: Süd\nnetwork: { latency: 500µs }\n", Encoding.GetEncoding(name));

        ScenarioResult loaded = Loader.LoadFile(path, ScenarioOverrides.None);
        File.Delete(path);

        (DescriptionOf(loaded), loaded.Notes.Count).ShouldBe(("Süd", notes));
        loaded.Simulation!.Network.Lookahead.ShouldBe(new SimDuration(500));
    }

    private static string? DescriptionOf(ScenarioResult loaded) =>
        (string?)JsonNode.Parse(loaded.Resolved)!["description"];

    private static ScenarioResult Load(string text, params string[] set) =>
        Loader.LoadText("f", Head + text, new ScenarioOverrides { Set = set });
}
