using Shouldly;
using TaskSwarm.Reports.Pictures.Frames;
using TaskSwarm.Reports.Playback;
using TaskSwarm.Tests.Hosting;
using TaskSwarm.Tests.Kinds.FormationFlight;
using Xunit;

namespace TaskSwarm.Tests.Reports.Playback;

public sealed class LightAndPolygonTests
{
    private static readonly Lazy<LiveHistory> Flight = new(() => LiveHistory.Of(SomeFlight.Of("""
        taskswarm: 1
        kind: formation-flight
        name: lit
        duration: 60s
        drones: { count: 1 }
        formations: { one: { shape: line } }
        mission: { at: [0, 0, 5], legs: [{ formation: one, light: red }, { formation: one, light: blue }] }
        fence: { area: [[-20, -20], [30, -20], [0, 40]], ceiling: 25m }
        """)));

    [Fact]
    [Trait("Category", "Long")]
    public void A_playback_has_the_colours_of_each_light_in_order() =>
        PlaybackReader.Of(Flight.Value).Column<int>("light.rgb").Where(rgb => rgb != 0).ShouldBe([0xFF0000, 0x0000FF]);

    [Fact]
    public void A_fence_of_three_corners_has_nine_edges_up_to_its_ceiling()
    {
        PlaybackArea fence = PlaybackReader.Of(Flight.Value).Header.Areas.ShouldHaveSingleItem();

        AreaOutlines.Of(fence, isVolume: true).Select(edge => edge.From.Z + edge.To.Z).Order()
            .ShouldBe([0, 0, 0, 25, 25, 25, 50, 50, 50]);
    }
}
