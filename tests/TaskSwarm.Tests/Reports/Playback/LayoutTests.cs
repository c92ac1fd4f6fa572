using FsCheck;
using FsCheck.Fluent;
using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Playback;
using Xunit;

namespace TaskSwarm.Tests.Reports.Playback;

public sealed class LayoutTests
{
    [Property(MaxTest = 40)]
    public Property Precedences_lead_to_the_right_and_no_tasks_share_a_place() => Prop.ForAll(
        Gen.Choose(0, 60).Two().Where(e => e.Item1 != e.Item2).NonEmptyListOf().ToArbitrary(), edges =>
        {
            TaskPrecedence[] precedences =
            [
                .. edges.Select(e => new TaskPrecedence(
                    new TaskId(Math.Min(e.Item1, e.Item2)), new TaskId(Math.Max(e.Item1, e.Item2)))),
            ];
            var places = TaskLayers.Place(precedences).ToDictionary(p => p.Task, p => p.At);
            precedences.ShouldAllBe(p => places[p.Before].X < places[p.After].X);
            places.Values.Distinct().Count().ShouldBe(places.Count);
        });

    [Fact]
    public void Jobs_without_common_tasks_are_straight_rows()
    {
        TaskPrecedence[] jobs =
        [
            .. Enumerable.Range(0, 40).Where(i => i % 4 < 3).Select(i => new TaskPrecedence(new(i), new(i + 1))),
        ];
        TaskLayers.Place(jobs).GroupBy(p => p.Task.Number / 4)
            .ShouldAllBe(job => job.Max(p => p.At.Y) - job.Min(p => p.At.Y) < 1e-9);
    }

    [Fact]
    public void The_hub_of_a_star_is_in_the_middle_and_a_ring_is_a_circle()
    {
        int[] agents = [.. Enumerable.Range(0, 9)];
        Dictionary<int, Vec3> star = Linked(agents[1..].Select(a => new AgentLink(new AgentId(0), new AgentId(a))));
        star[0].ShouldBe(Vec3.Zero);
        agents[1..].ShouldAllBe(a => Math.Abs(star[a].Length - 1) < 1e-9);

        int[] order = [0, 5, 3, 8, 1, 7, 2, 6, 4];
        Dictionary<int, Vec3> ring = Linked(
            order.Select((a, i) => new AgentLink(new AgentId(a), new AgentId(order[(i + 1) % 9]))));
        double side = 2 * Math.Sin(Math.PI / 9);
        Enumerable.Range(0, 9).ShouldAllBe(
            i => Math.Abs(ring[order[i]].DistanceTo(ring[order[(i + 1) % 9]]) - side) < 1e-9);
    }

    [Fact]
    public void A_tree_has_its_root_in_the_middle_and_a_ring_for_each_level()
    {
        // 0 is the server of 1 and 2, which serve 3 to 5 and 6 to 8.
        Dictionary<int, Vec3> tree = Linked(Enumerable.Range(1, 8).Select(
            a => new AgentLink(new AgentId(a), new AgentId(a < 3 ? 0 : a / 3))));

        tree.Count.ShouldBe(9);
        tree[0].Length.ShouldBe(0);
        tree.Where(p => p.Key is 1 or 2).ShouldAllBe(p => Math.Abs(p.Value.Length - 0.5) < 1e-9);
        tree.Where(p => p.Key > 2).ShouldAllBe(p => Math.Abs(p.Value.Length - 1) < 1e-9);
        (tree[4] / 2).DistanceTo(tree[1]).ShouldBeLessThan(1e-9);
    }

    [Fact]
    public void Agents_linked_to_a_hub_and_in_a_ring_stand_around_the_hub()
    {
        Dictionary<int, Vec3> wheel = Linked(Enumerable.Range(1, 8).SelectMany(a => new[]
        {
            new AgentLink(new AgentId(a), new AgentId(0)), new AgentLink(new AgentId(a), new AgentId((a % 8) + 1)),
        }));

        wheel[0].Length.ShouldBe(0);
        wheel.Values.Distinct().Count().ShouldBe(9);
    }

    [Fact]
    public void Agents_without_a_place_stand_below_everything_else()
    {
        var taken = new Extent(new Vec3(-10, 5, 0), new Vec3(90, 50, 0));
        Dictionary<int, Vec3> places = new SceneLayout([.. Enumerable.Range(0, 70)], new Scene(), taken).Places;
        places.Values.ShouldAllBe(at => at.Y < 5 && at.X > -10 && at.X < 90);
        places.Values.Distinct().Count().ShouldBe(70);
    }

    [Property(MaxTest = 20)]
    public Property Each_group_has_an_area_of_its_own() => Prop.ForAll(
        Gen.Choose(1, 30).NonEmptyListOf().ToArbitrary(), sizes =>
        {
            int next = 0;
            AgentGroup[] groups =
            [
                .. sizes.Select(size => new AgentGroup(
                    "machines", [.. Enumerable.Range(next, size).Select(_ => new AgentId(next++))])),
            ];
            var layout = new SceneLayout(
                [.. Enumerable.Range(0, next + 1)], new Scene { Groups = groups }, Extent.Empty);
            layout.Places.Count.ShouldBe(next + 1);
            for (int i = 0; i < groups.Length; i++)
            {
                var members = groups[i].Agents.Select(a => a.Index).ToHashSet();
                layout.Places.All(p => members.Contains(p.Key) == Covers(layout.Areas[i], p.Value)).ShouldBeTrue();
            }
        });

    private static bool Covers(SceneArea area, Vec3 at) =>
        at.X > area.Low.X && at.X < area.High.X && at.Y > area.Low.Y && at.Y < area.High.Y;

    private static Dictionary<int, Vec3> Linked(IEnumerable<AgentLink> links) =>
        new SceneLayout([.. Enumerable.Range(0, 9)], new Scene { Links = [.. links] }, Extent.Empty).Places;
}
