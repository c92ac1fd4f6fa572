using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Days;

/// <summary>
/// Makes another day of the orders of one. Their number is Poisson distributed, and they are drawn whole, without
/// replacement: a bootstrap would put more than a third of them at doors that are visited anyway. So only a day that is
/// busier than the given one repeats any.
/// </summary>
internal static class ResampledOrders
{
    public static IReadOnlyList<RequestDeclaration> Of(LogisticsSections sections)
    {
        IReadOnlyList<RequestDeclaration> given = sections.AllRequests!;
        var random = new RandomStream((ulong)sections.SampleDay, "orders", "resample");
        int count = Math.Max(1, Poisson(given.Count, random));

        // Files that list the same orders differently have the same days.
        RequestDeclaration[] drawn = random.Shuffled(given.OrderBy(order => order.Name.Value, StringComparer.Ordinal));
        List<RequestDeclaration> day = [.. drawn.Take(count)];
        for (int next = drawn.Length; next < count; next++)
        {
            (int round, int index) = Math.DivRem(next, drawn.Length);
            RequestDeclaration order = sections.HasRoads ? drawn[index] : AtNewDoor(drawn[index], given, random);
            day.Add(order with { Name = order.Name with { Value = Invariant($"{order.Name.Value}/extra-{round}") } });
        }

        // A cancellation must find its order.
        HashSet<string> cancelled = [.. sections.Cancelled.Select(name => name.Value)];
        return [.. day, .. drawn.Skip(count).Where(order => cancelled.Contains(order.Name.Value))];
    }

    private static int Poisson(int mean, RandomStream random)
    {
        int count = 0;
        for (double time = random.NextExponential(1); time < mean; time += random.NextExponential(1))
        {
            count++;
        }

        return count;
    }

    private static SiteDeclaration DoorOf(RequestDeclaration order) => (order.Delivery ?? order.Pickup)!;

    /// <summary>Moves an order in any direction, as far as its nearest neighbour is.</summary>
    private static RequestDeclaration AtNewDoor(
        RequestDeclaration order, IReadOnlyList<RequestDeclaration> all, RandomStream random)
    {
        SiteDeclaration door = DoorOf(order);
        double metres = all.Select(other => DoorOf(other).At.DistanceTo(door.At))
            .Where(distance => distance > 0).DefaultIfEmpty().Min();
        var direction = new Vec3(random.NextNormal(), random.NextNormal(), 0);
        door = door with { At = door.At + (direction * (metres / direction.Length)), Address = null, Id = null };
        return order.Delivery is null ? order with { Pickup = door } : order with { Delivery = door };
    }
}
