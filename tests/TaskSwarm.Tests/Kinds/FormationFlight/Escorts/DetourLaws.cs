using Shouldly;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Escorts;

[Trait("Category", "Long")]
public sealed class DetourLaws
{
    private const double Clearance = 3;

    private static readonly Vec3 From = new(0, 0, 20), To = new(400, 0, 20);

    [Fact]
    public void A_formation_keeps_out_of_a_courtyard_that_is_on_its_map()
    {
        var flown = FlownMission.Of("""
            drones: { count: 3 }
            fence: { ceiling: 30m }
            obstacles:
              - { name: back, box: [80, -30, 0], to: [84, 30, 60] }
              - { name: left, box: [40, 26, 0], to: [84, 30, 60] }
              - { name: right, box: [40, -30, 0], to: [84, -26, 60] }
            formations: { vee: { shape: vee } }
            mission: { at: [0, 0, 20], legs: [{ formation: vee, waypoints: [[150, 0, 20]] }] }
            """);

        flown.Samples.Select(s => s.Event.Position)
            .ShouldNotContain(at => at.X > 40 && at.X < 80 && Math.Abs(at.Y) < 26);
        flown.Metric("formation.error.largest.m").ShouldBeLessThan(3);
    }

    [Fact]
    public void The_way_among_towers_leaves_room_and_is_at_most_a_tenth_longer_than_the_shortest() =>
        LawCases.ForSeeds(100, seed =>
        {
            var random = new RandomStream((ulong)seed, "towers", "test");
            double aside = random.NextUniform(0, 15);
            Tower[] towers = [.. Enumerable.Range(0, 3 + random.NextInt(8)).Select(_ => Tower.Draw(random))];
            var airspace = new Airspace([.. towers.Select(tower => tower.Solid)], Clearance, new(null, [], 30), 1);
            Vec3[] line = [.. Enumerable.Range(-15, 31).Select(slot => new Vec3(0, aside * slot / 15, 0))];

            List<Vec3> way =
                new DetourPlanner(airspace, new Formation("line", line), null).Find(From, To)?.Corners ?? [To];

            way.Prepend(From).Zip(way)
                .ShouldAllBe(step => IsClear(towers, aside + Clearance - 0.1, step.First, step.Second));
            PathPlanner.Length(From, way).ShouldBeLessThanOrEqualTo(1.1 * Shortest(towers, aside + Clearance));
        });

    private static bool IsClear(Tower[] towers, double room, Vec3 from, Vec3 to)
    {
        int steps = 1 + (int)from.DistanceTo(to);
        return Enumerable.Range(0, steps + 1).Select(step => from + ((to - from) * step / steps))
            .All(at => Array.TrueForAll(towers, tower => tower.DistanceFrom(at) >= room));
    }

    /// <summary>Dijkstra's algorithm on points every 10 degrees round each corner.</summary>
    private static double Shortest(Tower[] towers, double room)
    {
        var open = towers.SelectMany(tower => tower.Around(1.005 * room)).Append(To).Distinct()
            .Where(at => IsClear(towers, room, at, at)).ToDictionary(at => at, _ => double.PositiveInfinity);
        (Vec3 here, double metres) = (From, 0);
        while (here != To)
        {
            foreach ((Vec3 next, double known) in open.ToArray())
            {
                double through = metres + here.DistanceTo(next);
                open[next] = through < known && IsClear(towers, room, here, next) ? through : known;
            }

            (here, metres) = open.MinBy(node => node.Value + node.Key.DistanceTo(To));
            open.Remove(here);
        }

        return metres;
    }

    /// <summary>A box, or a cylinder if it has a radius.</summary>
    private sealed record Tower(Vec3 Centre, Vec3 Half, double Radius)
    {
        public SolidObstacle Solid => Radius > 0
            ? new CylinderObstacle(Centre, Radius, 99) { Name = "tower" }
            : new BoxObstacle(Centre - Half, (Centre + Half) with { Z = 99 }) { Name = "tower" };

        public static Tower Draw(RandomStream random)
        {
            var centre = new Vec3(random.NextUniform(60, 340), random.NextUniform(-70, 70), 0);
            return random.NextInt(2) == 0
                ? new Tower(centre, Vec3.Zero, random.NextUniform(1, 25))
                : new Tower(centre, new Vec3(random.NextUniform(1, 30), random.NextUniform(1, 40), 0), 0);
        }

        public double DistanceFrom(Vec3 at) => double.Hypot(
            Math.Max(0, Math.Abs(at.X - Centre.X) - Half.X), Math.Max(0, Math.Abs(at.Y - Centre.Y) - Half.Y)) - Radius;

        public IEnumerable<Vec3> Around(double room) =>
            from step in Enumerable.Range(0, 36)
            let way = new Vec3(Math.Cos((step + 0.5) * Math.PI / 18), Math.Sin((step + 0.5) * Math.PI / 18), 0)
            select Centre + new Vec3(Math.Sign(way.X) * Half.X, Math.Sign(way.Y) * Half.Y, From.Z)
                + (way * ((1.005 * Radius) + room));
    }
}
