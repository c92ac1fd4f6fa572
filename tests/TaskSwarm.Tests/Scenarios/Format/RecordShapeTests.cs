using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Shouldly;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.Format;

public class RecordShapeTests
{
    [Fact]
    public void Fields_left_out_have_their_default_or_no_value() =>
        Read<Drones>("{count: 2}").ShouldBe(new Drones(2, 1.5, null, Paint.MattBlack));

    [Fact]
    public void Written_fields_win() =>
        Read<Drones>("{count: 3, mass: 2kg, range: 5m, colour: red}").ShouldBe(new Drones(3, 2, 5, Paint.Vermilion));

    [Fact]
    public void All_problems_of_a_section_are_reported_at_once() =>
        Refusals<Drones>("mess: 3\nmass: 5\nrange: 0m\ncolour: matt").ShouldBe([
            "f:1:1: count: found nothing; expected a whole number from 1 to 10",
            "f:1:1: mess: found the unknown field \"mess\" (did you mean \"mass\"?); expected only count, mass, "
                + "range, colour",
            "f:2:7: mass: found 5; expected a mass of at least 0kg, such as 250g, 1.5kg or 2t; write the unit",
            "f:3:8: range: found \"0m\"; expected a length above 0m, such as 20m, 1.5km or 250mm; drones have a size",
            "f:4:9: colour: found \"matt\"; expected one of matt-black, red",
        ]);

    [Fact]
    public void Problems_between_fields_refuse_the_section_and_are_placed_at_the_field_or_at_what_lacks_it()
    {
        Refusals<Drones>("count: 7").ShouldBe(["f:1:8: count: found 7; expected a number that is not unlucky"]);
        Refusals<Drones>("{count: 9}").ShouldBe(["f:1:1: range: found nothing; expected a range for so many"]);
    }

    [Fact]
    public void The_schema_holds_the_bounds_the_default_and_the_description()
    {
        JsonObject fields = Shape.Of<Drones>().Schema()["properties"]!.AsObject();

        fields["count"]!.ToJsonString().ShouldBe(
            """{"type":"integer","minimum":1,"maximum":10,"description":"how many: a whole number from 1 to 10"}""");
        fields["mass"]!["default"]!.GetValue<string>().ShouldBe("1.5kg");
        fields["colour"]!["enum"]!.ToJsonString().ShouldBe("""["matt-black","red"]""");
    }

    [Fact]
    public void Lists_and_maps_may_hold_what_fields_hold()
    {
        Fleet fleet = Read<Fleet>("{names: a, legs: [[1s, 2s], [3s]], odds: {x: 50%}, wings: [{count: 1}]}");

        fleet.Names.Select(name => (name.Value, name.Path)).ShouldBe([("a", "names")]);
        fleet.Legs.Select(leg => leg.Count).ShouldBe([2, 1]);
        fleet.Odds.ShouldBe([KeyValuePair.Create("x", 0.5)]);
        fleet.Wings.ShouldHaveSingleItem().Count.ShouldBe(1);
        Refusals<Fleet>("{names: [], legs: [[]], odds: {}, wings: [{}, {}, {}]}").ShouldBe([
            "f:1:9: names: found an empty list; expected a list that is not empty",
            "f:1:20: legs[0]: found an empty list; expected a list that is not empty",
            "f:1:42: wings: found a list of 3 items; expected a list of at most 2 items",
        ]);
    }

    [Fact]
    public void Shared_fields_stand_in_the_section_itself_and_properties_are_fields_too()
    {
        Swarm swarm = Read<Swarm>("{count: 4, seed: 7}");

        (swarm.Drones.Count, swarm.Seed, swarm.Squad).ShouldBe((4, 7, "alpha"));
        Refusals<Swarm>("{count: 7}").ShouldBe(["f:1:9: count: found 7; expected a number that is not unlucky"]);
        Refusals<Swarm>("{counts: 4}").ShouldContain(
            "f:1:2: counts: found the unknown field \"counts\" (did you mean \"count\"?); expected only count, "
                + "mass, range, colour, seed, squad");
    }

    [Fact]
    public void Variants_are_told_apart_by_a_key_that_only_one_has()
    {
        Read<Failure>("{at: 1s, crash: d-1}").ShouldBe(new Crash(new SimDuration(1_000_000), "d-1"));
        Read<Failure>("{at: 1s, cut: true}").ShouldBeOfType<Cut>();
        Refusals<Failure>("crsh: d-1").ShouldBe([
            "f:1:1: found a map with crsh (did you mean \"crash\"?); "
                + "expected a failure: a map with one of crash, cut"]);
        Refusals<Failure>("{at: 0, crash: d, cut: true}").ShouldHaveSingleItem().ShouldContain("unknown field \"cut\"");
    }

    [Fact]
    public void Variants_are_told_apart_by_a_word()
    {
        Read<Form>("{type: circle, radius: 3}").ShouldBe(new Circle(3));
        Read<Form>("{type: line}").ShouldBe(new Line());
        Refusals<Form>("{type: cirle}").ShouldBe(
            ["f:1:8: type: found \"cirle\" (did you mean \"circle\"?); expected one of circle, line"]);
        Refusals<Form>("{radius: 3}").ShouldBe(["f:1:1: type: found nothing; expected one of circle, line"]);
        Refusals<Form>("{type: line, radius: 3}").ShouldHaveSingleItem().ShouldContain("expected no fields");
    }

    [Fact]
    public void What_cannot_be_a_field_is_a_fault_of_the_program_that_names_it()
    {
        Should.Throw<InvalidOperationException>(Shape.Of<WrongDefault>).Message.ShouldContain("the default of mass");
        Should.Throw<InvalidOperationException>(Shape.Of<Unmeasured>).Message.ShouldContain("[parsec]");
        Should.Throw<InvalidOperationException>(Shape.Of<Undescribed>).Message.ShouldContain("Undescribed.Count");
        Should.Throw<InvalidOperationException>(Shape.Of<Untold>).Message.ShouldContain("[Tasks]");
        Should.Throw<InvalidOperationException>(Shape.Of<Endless>).Message.ShouldContain("contains itself");
    }

    [Fact]
    public void A_list_is_counted_before_it_is_read()
    {
        var problems = new Problems();
        Shape.List(Shape.Truth(), 1, 2).TryParse("f", "[1, 2, 3]", problems, out _).ShouldBeFalse();
        problems.InOrder().Select(problem => problem.ToString())
            .ShouldBe(["f:1:1: found a list of 3 items; expected a list of 1 to 2 items"]);
    }

    [Theory]
    [InlineData("netwrok", "network")]
    [InlineData("reply_within", "replyWithin")]
    [InlineData("ntework", "network")]
    [InlineData("zzz", null)]
    public void Misspelt_names_find_the_closest(string name, string? closest) =>
        Suggestion.Closest(name, ["network", "replyWithin", "seed"]).ShouldBe(closest);

    private static T Read<T>(string text)
    {
        var problems = new Problems();
        Shape.Of<T>().TryParse("f", text, problems, out T? value);
        problems.InOrder().ShouldBeEmpty();
        return value!;
    }

    private static string[] Refusals<T>(string text)
    {
        var problems = new Problems();
        Shape.Of<T>().TryParse("f", text, problems, out _).ShouldBeFalse();
        return [.. problems.InOrder().Select(problem => problem.ToString())];
    }

    private enum Paint
    {
        MattBlack,

        [JsonStringEnumMemberName("red")]
        Vermilion,
    }

    [Section("the drones")]
    private sealed record Drones(
        [Field("how many", Min = 1, Max = 10)] int Count,
        [Field("of one", Default = "1.5kg")] double Mass,
        [Field("how far", Above = "0m", Reason = "drones have a size")] double? Range,
        [Field("of the hull", Default = "matt-black")] Paint Colour) : ICheckedSection
    {
        public void Check(SectionProblems problems)
        {
            if (Count == 7)
            {
                problems.Add(nameof(Count), "7", "a number that is not unlucky");
            }

            if (Count == 9 && Range is null)
            {
                problems.Add(nameof(Range), "nothing", "a range for so many");
            }
        }
    }

    private sealed record Fleet(
        [Agents("who")] IReadOnlyList<Located<string>> Names,
        [Field("how long")] IReadOnlyList<IReadOnlyList<SimDuration>> Legs,
        [Field("of what", Unit = "%")] IReadOnlyList<KeyValuePair<string, double>> Odds,
        [Field("in groups", MaxItems = 2)] IReadOnlyList<Drones> Wings);

    private sealed record Swarm([Inline] Drones Drones)
    {
        [Field("of everything", Default = 1)]
        public required int Seed { get; init; }

        [Name("theirs", Default = "alpha")]
        public string Squad { get; init; } = "";
    }

    [Variants("a failure", typeof(Crash), typeof(Cut))]
    private abstract record Failure;

    private sealed record Crash([Field("when")] SimDuration At, [Name("who", Key = "crash")] string Agent)
        : Failure;

    private sealed record Cut([Field("when")] SimDuration At, [Field("which", Key = "cut")] bool IsCut) : Failure;

    [Variants("a form", typeof(Circle), typeof(Line), Key = "type", Description = "what form")]
    private abstract record Form;

    [Section("a circle", Word = "circle")]
    private sealed record Circle([Field("r", Unit = "m")] double Radius) : Form;

    [Section("a line", Word = "line")]
    private sealed record Line : Form;

    private sealed record WrongDefault([Field("y", Min = "0kg", Default = "five")] double Mass);

    private sealed record Unmeasured([Field("y", Unit = "parsec")] double Way);

    private sealed record Undescribed(int Count);

    private sealed record Untold([Field("what")] List<int> Tasks);

    private sealed record Endless([Field("within")] IReadOnlyList<Endless> Inner);
}
