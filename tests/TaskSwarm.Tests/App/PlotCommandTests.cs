using System.Text.RegularExpressions;
using System.Xml.Linq;
using Shouldly;
using SkiaSharp;
using TaskSwarm.App;
using TaskSwarm.Tests.Kinds.Logistics;
using TaskSwarm.Tests.Kinds.Serving.Sessions;
using Xunit;

namespace TaskSwarm.Tests.App;

[Trait("Category", "Long")]
public sealed class PlotCommandTests : DispatcherTest
{
    private const string Jobs = """
        taskswarm: 1
        kind: workflow
        name: jobs
        duration: 1h
        units: [{ name: node, count: 2 }]
        tasks: [{ name: sort, work: 40 }, { name: join, work: 25 }, { name: count, work: 15 }]
        """;

    private const string Day = """
        depots: { hub: [0, 0] }
        vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-18:00 }]
        requests: [{ name: a, delivery: { at: [10000, 0] } }, { name: b, delivery: { at: [0, 5000] } }]
        """;

    [Theory]
    [InlineData("workflow/three-tasks", "events")]
    [InlineData("workflow/three-tasks", "summary")]
    [InlineData("formation-flight/v-formation", "events")]
    [MoreData("assignment/two-halls", "events")]
    [MoreData("logistics/city-couriers", "events")]
    [MoreData("manufacturing/factory-day", "events")]
    [MoreData("serving/burst-and-failure", "events")]
    [MoreData("traffic/crossing", "events")]
    [MoreData("content-delivery/edge-caches", "events")]
    [MoreData("model-collaboration/gossip-ring", "events")]
    [MoreData("foraging/two-players", "events")]
    public void A_stored_run_gives_the_picture_that_was_drawn_when_it_ran(string scenario, string keep)
    {
        string file = WorkingCopy.PathOf($"scenarios/{scenario}.yaml");
        Do("run", file, "--host", "sequential", "--keep", keep, "--plot", PathOf("run.png"));

        Do("plot", "last", "--out", PathOf("stored.png"));

        File.ReadAllBytes(PathOf("stored.png")).SequenceEqual(File.ReadAllBytes(PathOf("run.png"))).ShouldBeTrue();
    }

    [Fact]
    public void A_run_and_its_fork_stand_side_by_side_on_equal_axes_with_one_legend()
    {
        Do("run", Save("jobs.yaml", Jobs), "--host", "sequential", "--format", "json");
        string parent = Regex.Match(_out.ToString(), "\"run\": *\"(\\w+)\"").Groups[1].Value;
        Do("fork", "last", "--at", "12s", "--set", "faults=[{ at: 20s, crash: node-1, repair: 30s }]");

        Do("plot", parent, "last", "--out", PathOf("both.svg"));

        string[] texts = TextsOf("both.svg");
        texts.Where(text => text.Length > 0 && text.All(char.IsDigit)).CountBy(text => text)
            .ShouldAllBe(tick => tick.Value == 2);
        texts.Count(text => text == "node-1").ShouldBe(2);
        texts.Count(text => text == "lost").ShouldBe(1);
        texts.Count(text => text.Contains("from 12 s: faults=", StringComparison.Ordinal)).ShouldBe(1);
    }

    [Fact]
    public void A_run_of_the_first_release_is_drawn_with_its_work()
    {
        File.WriteAllBytes(PathOf("runs.db"), File.ReadAllBytes(WorkingCopy.PathOf("tests/Released/edeebfbd/runs.db")));

        Do("plot", "g26d9t", "--out", PathOf("town.svg"));

        TextsOf("town.svg").ShouldContain("van-1");
        TextsOf("town.svg").ShouldContain("driving");
    }

    [Fact]
    public void Panels_and_size_are_as_chosen()
    {
        Run(Day);

        Do("plot", "last", "--panels", "gantt", "--out", PathOf("day.svg"));
        Do("plot", "last", "--panels", "Routes", "--size", "640x480", "--out", PathOf("day.png"));

        TextsOf("day.svg").ShouldContain("Vehicles");
        TextsOf("day.svg").ShouldNotContain("Routes");
        using var picture = SKBitmap.Decode(PathOf("day.png"));
        (picture.Width, picture.Height).ShouldBe((640, 480));
    }

    [Fact]
    public void A_session_is_drawn_with_a_row_for_each_step()
    {
        string steps = "{ name: think, prompt: 10, output: 100 }, { name: search, after: think, takes: 3s }";
        Do("run", Save("steps.yaml", SessionRuns.Text(steps)), "--host", "sequential");

        Do("plot", "last", "--session", "agent-1", "--out", PathOf("session.svg"));

        _out.ToString().ShouldMatch(@"explain \w+ agent-1\s");
        TextsOf("session.svg").ShouldContain("think");
        TextsOf("session.svg").ShouldContain("search");
        TextsOf("session.svg").ShouldContain("critical path");
        TextsOf("session.svg").ShouldContain(text => text.EndsWith("computing 1 s, tools 3 s"));
    }

    [Theory]
    [InlineData("has no session a; expected a stream with steps", "--session", "a")]
    [InlineData("unknown panel \"speed\"; expected one of routes, vehicles", "--panels", "map,speed")]
    [InlineData("--size: too small for these panels; expected at least", "--size", "200x100")]
    [InlineData("such as 800 or 800x600", "--size", "big")]
    [InlineData("a table has the curves of one run", "last")]
    public void What_cannot_be_drawn_is_refused_with_what_can(string message, params string[] words)
    {
        string file = PathOf(words.Length == 1 ? "day.csv" : "day.png");
        Run(Day);

        Try(["plot", "last", .. words, "--out", file]).ShouldBe(ExitCode.Usage);

        Said.ShouldContain(message);
        File.Exists(file).ShouldBeFalse();
    }

    private string[] TextsOf(string svg) =>
    [
        .. XDocument.Load(PathOf(svg)).Descendants().Where(element => element.Name.LocalName == "text")
            .Select(text => text.Value.Trim()),
    ];
}
