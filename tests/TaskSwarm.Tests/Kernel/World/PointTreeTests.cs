using Shouldly;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Kernel.World;

public sealed class PointTreeTests
{
    /// <summary>Whole coordinates below the sizes, so that many points coincide or are equally far.</summary>
    [Theory]
    [InlineData(1, 1, 1)]
    [InlineData(1, 40, 1)]
    [InlineData(9, 9, 1)]
    [InlineData(5, 1000, 30)]
    public void Searches_find_what_a_comparison_of_all_points_finds(int width, int depth, int height)
    {
        var random = new RandomStream(1, "test", "points");
        Vec3 Any() => new(random.NextInt(width), random.NextInt(depth), random.NextInt(height));
        List<int> found = [];
        for (int count = 0; count < 70; count++)
        {
            Vec3[] points = [.. Enumerable.Range(0, count).Select(_ => Any())];
            bool[] isShown = [.. points.Select(_ => true)];
            var tree = new PointTree(points);
            for (int change = 0; change < count; change++)
            {
                int point = random.NextInt(count);
                tree.SetShown(point, isShown[point] = random.NextInt(2) == 0);
            }

            (Vec3 place, int radius) = (Any(), random.NextInt(depth));
            (int Point, double Distance)[] all =
                [.. points.Select((at, i) => (i, at.DistanceTo(place))).Where(p => isShown[p.i])];
            tree.Within(place, radius, found);

            tree.Nearest(place).ShouldBe(all.OrderBy(p => p.Distance));
            found.ShouldBe(all.Where(p => p.Distance <= radius).Select(p => p.Point));
        }
    }
}
