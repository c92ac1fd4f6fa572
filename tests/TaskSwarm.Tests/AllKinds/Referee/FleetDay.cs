using System.Globalization;
using System.Text;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Tests.AllKinds.Referee;

/// <summary>A vehicle; lengths in kilometres, times of the day in minutes.</summary>
internal sealed record Van(
    string Name, Spot Depot, int Speed, double Detour, int Capacity, int? Range, int From, int To, int Turnaround);

/// <summary>A place on the map, kilometres.</summary>
internal readonly record struct Spot(int X, int Y);

/// <summary>A stop that an order needs.</summary>
internal sealed record Site(Spot At, int From, int To, int Service);

/// <summary>An order; without a pickup its load lies in the depot.</summary>
internal sealed record Order(string Name, int Load, Site? Pickup, Site Delivery, int? Release);

/// <summary>A breakdown with repair, in minutes of the run.</summary>
internal sealed record Breakdown(string Agent, int At, int Repair);

/// <summary>A random day of a small fleet.</summary>
internal sealed record FleetDay(int Seed, string Strategy) : RandomDay("logistics", Seed, Strategy)
{
    /// <summary>Length of the planning before the day, minutes.</summary>
    public const int Planning = 10;

    private const int Evening = 12 * 60;

    public IReadOnlyList<Van> Vans { get; init; } = [];

    public IReadOnlyList<Order> Orders { get; init; } = [];

    public IReadOnlyList<Breakdown> Breakdowns { get; init; } = [];

    public override IEnumerable<RandomDay> Smaller =>
    [
        .. WithoutOne(Orders, 1).Select(o => this with { Orders = o }),
        .. WithoutOne(Breakdowns, 0).Select(b => this with { Breakdowns = b }),
        .. WithoutOne(Vans, 1).Select(v => this with
        {
            Vans = v,
            Breakdowns = [.. Breakdowns.Where(b => v.Any(left => left.Name == b.Agent))],
        }),
    ];

    public override string Text
    {
        get
        {
            Spot[] depots = [.. Vans.Select(v => v.Depot).Distinct()];
            var text = new StringBuilder();
            text.Append(CultureInfo.InvariantCulture, $$"""
                taskswarm: 1
                kind: logistics
                name: day-{{Seed}}
                seed: {{Seed}}
                duration: 16h
                network: { latency: 50ms }
                allocation: { strategy: {{Strategy}}, effort: 0.05, heartbeat: 1min }
                reauction: { rounds: 50, dayRounds: 10 }
                planning: {{Planning}}min
                depots: { {{string.Join(", ", depots.Select((d, i) => $"depot-{i + 1}: {Km(d)}"))}} }
                vehicles:

                """);
            text.AppendJoin("", Vans.Select(v => Line(v, Array.IndexOf(depots, v.Depot) + 1)));
            text.Append("requests:\n").AppendJoin("", Orders.Select(Line));
            text.Append(Breakdowns.Count == 0 ? "" : "faults:     # times of the run: the day begins after planning\n");
            text.AppendJoin("", Breakdowns.Select(b =>
                $"  - {{ at: {b.At}min, crash: {b.Agent}, repair: {b.Repair}min }}\n"));
            return text.ToString().ReplaceLineEndings("\n");
        }
    }

    /// <summary>The day of a seed.</summary>
    public static FleetDay Random(int seed, string strategy)
    {
        RandomStream random = Chance("fleet", seed);
        Spot[] depots = random.NextInt(3) == 0 ? [Somewhere(random), Somewhere(random)] : [new Spot(0, 0)];
        Van[] vans = [.. Enumerable.Range(1, 1 + random.NextInt(5)).Select(v => SomeVan(v, random, depots))];
        return new FleetDay(seed, strategy)
        {
            Vans = vans,
            Orders = [.. Enumerable.Range(1, 1 + random.NextInt(10)).Select(o => SomeOrder(o, random, depots.Length))],
            Breakdowns =
            [
                .. vans.Where(_ => random.NextInt(3) == 0)
                    .Select(v => new Breakdown(v.Name, random.NextInt(500), 2 + random.NextInt(90))),
            ],
        };
    }

    protected override IEnumerable<Finding> Judge(RunResult result, DayLog log) =>
        new FleetReferee(this, log).Judge(result.Ledger);

    private static Van SomeVan(int number, RandomStream random, Spot[] depots)
    {
        int from = random.NextInt(2) * random.NextInt(180);
        return new Van(
            $"van-{number}", depots[random.NextInt(depots.Length)], 30 + (10 * random.NextInt(4)),
            random.NextInt(2) == 0 ? 1 : 1.3, 10 + (10 * random.NextInt(4)),
            random.NextInt(4) == 0 ? 60 + random.NextInt(60) : null, from, from + 240 + random.NextInt(360),
            random.NextInt(2) * random.NextInt(20));
    }

    /// <summary>In which of several depots a load without a pickup lies would be a matter of definition, so there each
    /// order has a pickup.</summary>
    private static Order SomeOrder(int number, RandomStream random, int depots)
    {
        bool isInDepot = random.NextInt(2) == 0 && depots == 1;
        int earliest = random.NextInt(2) * random.NextInt(480);
        bool isWide = random.NextInt(2) == 0;
        Site pickup = new(Somewhere(random), earliest, isWide ? Evening : earliest + 60, random.NextInt(10));
        Site delivery = new(
            Somewhere(random), earliest, isWide ? Evening : earliest + 60 + random.NextInt(180), random.NextInt(10));
        return new Order(
            $"order-{number}", 1 + random.NextInt(20), isInDepot ? null : pickup, delivery,
            random.NextInt(3) == 0 ? random.NextInt(earliest + 60) : null);
    }

    private static Spot Somewhere(RandomStream random) => new(random.NextInt(31) - 15, random.NextInt(31) - 15);

    private static string Line(Van van, int depot) => string.Create(
        CultureInfo.InvariantCulture,
        $"  - {{ name: {van.Name}, depot: depot-{depot}, speed: {van.Speed}km/h, detour: {van.Detour}, "
        + $"capacity: {{ kg: {van.Capacity} }}, shift: [{van.From}min, {van.To}min]"
        + $"{(van.Range is { } range ? $", range: {range}km" : "")}, turnaround: {van.Turnaround}min }}\n");

    private static string Line(Order order) =>
        $"  - {{ name: {order.Name}, load: {{ kg: {order.Load} }}, "
        + (order.Release is { } release ? $"release: {release}min, " : "")
        + (order.Pickup is { } pickup ? $"pickup: {Stop(pickup)},\n      " : "")
        + $"delivery: {Stop(order.Delivery)} }}\n";

    private static string Stop(Site site) =>
        $"{{ at: {Km(site.At)}, window: [{site.From}min, {site.To}min], service: {site.Service}min }}";

    private static string Km(Spot spot) => $"[{spot.X}km, {spot.Y}km]";
}
