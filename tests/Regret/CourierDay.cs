using TaskSwarm.Kernel.Random;
using static System.FormattableString;
using static TaskSwarm.Regret.Written;

namespace TaskSwarm.Regret;

/// <summary>A random day of trucks, vans and bikes in two depots, with seven orders for each vehicle. Half of the
/// orders come in between 08:00 and 14:00, and two vehicles break down, one of them for good.</summary>
/// <param name="Seed">The day's number.</param>
internal sealed record CourierDay(int Seed)
{
    private const int OrdersOfVehicle = 7;
    private const int Morning = 8 * 60;

    private static readonly string[] Groups =
    [
        "name: truck, depot: west, speed: 35km/h, capacity: { kg: 800 }, costPerKm: 0.9, fixedCost: 20",
        "name: van, depot: east, speed: 40km/h, capacity: { kg: 300 }, costPerKm: 0.6, fixedCost: 12",
        "name: bike, depot: east, speed: 18km/h, capacity: { kg: 50 }, costPerKm: 0.15, fixedCost: 3",
    ];

    public string Text()
    {
        var random = new RandomStream((ulong)Seed, "courier-day", "day");
        int radius = random.Between(6000, 10_000);
        string Place() => Invariant($"[{random.Between(-radius, radius)}m, {random.Between(-radius, radius)}m]");
        int[] counts = [.. Groups.Select(_ => random.Between(2, 3))];
        string Order(int number)
        {
            bool arrives = number % 2 == 1;
            int opens = Morning + random.NextInt(arrives ? 360 : 240);
            string window = Invariant($"window: [{opens}min, {opens + random.Between(150, 300)}min]");
            string origin = random.OneIn(3)
                ? $"depot: {(random.OneIn(2) ? "west" : "east")}"
                : $"pickup: {{ at: {Place()}, {window}, service: 4min }}";
            return Invariant($"name: o{number}, load: {{ kg: {random.LogBetween(1, 200)} }}, {origin}, ")
                + (arrives ? Invariant($"release: {opens}min, ") : "")
                + $"delivery: {{ at: {Place()}, {window}, service: 4min }}";
        }

        string Breakdown(string vehicle, string end) =>
            Invariant($"at: {Morning + random.Between(60, 360)}min, crash: {vehicle}, {end}");
        IEnumerable<string> vehicles =
            Groups.Zip(counts, (group, count) => Invariant($"{group}, count: {count}, shift: 08:00-20:00"));
        IEnumerable<int> orders = Enumerable.Range(0, OrdersOfVehicle * counts.Sum());
        string[] faults =
        [
            Breakdown(random.OneIn(2) ? "van-1" : "bike-1", "permanent: true"),
            Breakdown("van-2", Invariant($"repair: {random.Between(10, 90)}min")),
        ];
        return Invariant($"taskswarm: 1\nkind: logistics\nname: day\nseed: {Seed}\nduration: 22h\n")
            + $"depots: {{ west: {Place()}, east: {Place()} }}\nvehicles:\n{Lines(vehicles)}"
            + $"requests:\n{Lines(orders.Select(Order))}faults:\n{Lines(faults)}";
    }
}
