using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Regret;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Groups;

[Trait("Category", "Long")]
public sealed class GroupLaws
{
    public static TheoryData<int> Seeds => [.. LawSeeds.From(1, TestExtent.Of(4, 50))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Each_drone_flies_the_legs_of_its_groups_in_order_and_keeps_its_distance(int seed)
    {
        var drawn = new RandomGroups(seed);
        string text = drawn.Scenario();
        bool Flies(int drone, int leg) => drawn.GroupOfLeg[leg] is not { } group || drawn.Groups[group].Contains(drone);

        var flown = FlownMission.Of(SomeFlight.Of(text));

        string story = $"{string.Join("; ", flown.Troubles)}\n{text}";
        flown.Result.EndReason.ShouldBe("the mission is flown", story);
        flown.Result.Audit!.Findings.ShouldBeEmpty(story);
        flown.SmallestDistance().ShouldBeGreaterThan(0.95 * 3, story);
        flown.Samples.Where(sample => sample.Event.Slot >= 0 && !Flies(sample.Drone, sample.Event.Leg))
            .ShouldBeEmpty(story);
        var began = flown.Of<LegBegan>().ToDictionary(leg => leg.Event.Leg, leg => leg.Seconds);
        var ended = flown.Of<LegEnded>().ToDictionary(leg => leg.Event.Leg, leg => leg.Seconds);
        foreach (int drone in Enumerable.Range(0, drawn.Drones))
        {
            int[] legs = [.. Enumerable.Range(0, drawn.GroupOfLeg.Count).Where(leg => Flies(drone, leg))];
            legs.Zip(legs.Skip(1)).ShouldAllBe(pair => ended[pair.First] <= began[pair.Second], story);
        }

        foreach ((int leg, VisitedPoint[] points) in drawn.Points)
        {
            var during = flown.Samples.Where(sample => Flies(sample.Drone, leg))
                .Where(sample => sample.Seconds >= began[leg] && sample.Seconds <= ended[leg])
                .Select(sample => sample.Event.Position).ToList();
            points.ShouldAllBe(point => during.Exists(place => place.DistanceTo(point.At) < 1.5), story);
        }
    }
}
