using TaskSwarm.Kernel.Random;
using static System.FormattableString;
using static TaskSwarm.Regret.Written;

namespace TaskSwarm.Regret;

/// <summary>
/// The depots, vehicles and orders of a random day, from robots with a shift of half an hour to vans with one of ten
/// hours. The area is as large as the load demands. Half of the fleets have equal vehicles, whose equal bids show how
/// ties are broken.
/// </summary>
internal sealed class FleetDay
{
    /// <summary>The search for routes takes seconds beyond these sizes, and regret needs thousands of runs.</summary>
    private const int MaxVehicles = 40;
    private const int MaxOrders = 160;

    private const double Detour = 1.3;

    /// <summary>The cost of the way to one order.</summary>
    private const double CostPerOrder = 5;

    /// <summary>The share of the shift in which orders come in.</summary>
    private const double ReleasedWithin = 0.625;

    /// <summary>An order is worth more than any way to it, since storms must end with all orders done.</summary>
    private static readonly string[] Terms =
        [", goods: food", ", goods: solvent", ", costIfUnserved: 100000", ", costPerLateMinute: 1", ""];

    private readonly Workload _sort;
    private readonly RandomStream _random;
    private readonly bool _hasLimits;
    private readonly double _serviceSeconds;
    private readonly double _reachMetres;

    public FleetDay(Workload sort, RandomStream random, ScenarioLimits limits)
    {
        _sort = sort;
        _random = random;
        _hasLimits = !limits.IsAlwaysFeasible;
        int maxOrders = Math.Min(MaxOrders, limits.MaxTasks);
        int vehicles = random.LogBetween(2, Math.Min(Math.Min(MaxVehicles, limits.MaxAgents), maxOrders / 3));
        int orders = random.LogBetween(3 * vehicles, Math.Min(25 * vehicles, maxOrders));
        ShiftSeconds = 60 * Math.Round(random.LogUniform(1800, Math.Clamp(limits.MaxSeconds, 1800, 36_000)) / 60);
        double load = sort.IsOverload ? random.NextUniform(0.9, 1.4) : random.NextUniform(0.2, 0.6);

        double orderSeconds = load * ShiftSeconds * vehicles / orders;
        int stops = sort.HasFeature ? 2 : 1;
        double speed = random.Pick(5, 15, 30, 60) / 3.6;
        _serviceSeconds = Math.Ceiling(orderSeconds * random.NextUniform(0.1, 0.4) / stops);
        double wayMetres = speed * (orderSeconds - (stops * _serviceSeconds));
        _reachMetres = wayMetres / Detour / stops;

        int[] counts = DrawCounts(vehicles, groups: random.OneIn(2) ? 1 : Math.Min(vehicles, random.Between(2, 3)));
        int depots = random.Between(1, counts.Length);
        bool hasSkill = counts.Length > 1 && random.OneIn(2);
        double scarceShare = hasSkill ? random.NextUniform(0.3, 0.9) * counts[0] / vehicles : 0;
        IEnumerable<string> groups = counts.Select((count, g) => Invariant($"name: van{g}, count: {count}")
            + Invariant($", depot: hub{g % depots}{(hasSkill && g == 0 ? ", skills: [cooling]" : "")}")
            + DrawVehicle(g == 0 ? 1 : random.LogUniform(0.5, 2), speed, costPerKm: 1000 * CostPerOrder / wayMetres));
        Text = $"depots: {{ {string.Join(", ", Enumerable.Range(0, depots).Select(DrawDepot))} }}\n"
            + $"vehicles:\n{Lines(groups)}requests:\n{Lines(DrawOrders(orders, scarceShare))}";

        // The table of quality compares plans, which do not foresee queues. So only storms have them.
        if (!_hasLimits && random.OneIn(3))
        {
            Text += DrawQueuesAndRides(depots, slowestSpeed: speed / 2);
        }

        Text += HasTerms(orders) ? "apart: [[food, solvent]]\n" : "";
        string number = "1".PadLeft(Invariant($"{counts[0]}").Length, '0');
        FirstVehicle = counts[0] == 1 ? "van0" : $"van0-{number}";
        Traits = Invariant($"{vehicles} vehicles of {counts.Length} types, {depots} depots, {orders} orders, ")
            + Invariant($"{ShiftSeconds / 3600:0.0} h, {sort.Describe("pickups")}{(hasSkill ? ", scarce skill" : "")}");
    }

    public double ShiftSeconds { get; }

    /// <summary>The sections of the scenario.</summary>
    public string Text { get; }

    public string Traits { get; }

    public string FirstVehicle { get; }

    /// <summary>Whether orders have <see cref="Terms"/>, which the table of quality does not compare.</summary>
    private bool HasTerms(int orders) => !_hasLimits && orders % 3 == 0;

    private int[] DrawCounts(int vehicles, int groups)
    {
        int[] counts = [.. Enumerable.Repeat(1, groups)];
        for (int vehicle = groups; vehicle < vehicles; vehicle++)
        {
            counts[_random.NextInt(groups)]++;
        }

        return counts;
    }

    /// <summary>The slowest vehicle keeps the limit on the longest direct way, so every order can be served.</summary>
    private string DrawQueuesAndRides(int depots, double slowestSpeed)
    {
        IEnumerable<string> places = Enumerable.Range(0, depots).Select(number =>
            Invariant($"hub{number}: {{ capacity: {_random.Between(1, 2)}, ")
            + Invariant($"loading: {_random.Between(1, 3) * _serviceSeconds}s, unloading: {_serviceSeconds}s }}"));
        double longestWay = 3 * _reachMetres * Detour / slowestSpeed;
        return $"places: {{ {string.Join(", ", places)} }}\n"
            + Invariant($"maxRide: {Math.Ceiling(longestWay * _random.NextUniform(1, 2))}s\n");
    }

    private string DrawDepot(int number) => Invariant($"hub{number}: {DrawPlace(_reachMetres / 2)}");

    /// <summary>A faster vehicle costs more.</summary>
    private string DrawVehicle(double factor, double speed, double costPerKm) =>
        Invariant($", speed: {3.6 * speed * factor:0.#}km/h, detour: {Detour}, turnaround: {2 * _serviceSeconds}s")
        + Invariant($", capacity: {{ kg: {_random.LogBetween(100, 1000)} }}, fixedCost: {_random.Pick(0, 10, 30)}")
        + Invariant($", costPerKm: {Digits(costPerKm * factor)}")
        + (_random.OneIn(4) ? Invariant($", costPerHour: {Digits(20 * 3600 / ShiftSeconds)}") : "")
        + (_hasLimits ? Invariant($", shift: [0s, {ShiftSeconds}s]") : "");

    private List<string> DrawOrders(int count, double scarceShare)
    {
        double[] bursts = [0, .. Enumerable.Range(0, _random.Between(1, 5)).Select(_ => DrawRelease())];
        bool isDueSoon = _sort.Arrivals != Arrivals.AtTheStart && _random.OneIn(2);
        double within = ShiftSeconds * _random.NextUniform(0.1, 0.35);
        List<string> orders = [];
        for (int number = 1; number <= count; number++)
        {
            double release = _sort.Arrivals switch
            {
                Arrivals.AtTheStart => 0,
                Arrivals.Steady => DrawRelease(),
                _ => _random.Pick(bursts),
            };
            double opens = isDueSoon ? 0 : _random.NextUniform(release + (ShiftSeconds / 16), 0.7 * ShiftSeconds);
            double closes = Math.Max(opens, release) + within;
            string window = _sort.HasDueTimes && _hasLimits ? Invariant($", window: [{opens:0}s, {closes:0}s]") : "";
            orders.Add(Invariant($"name: o{number}, load: {{ kg: {_random.LogBetween(5, 80)} }}")
                + (HasTerms(count) ? Terms[number % Terms.Length] : "")
                + (release > 0 ? Invariant($", release: {release}s") : "")
                + (_random.NextDouble() < scarceShare ? ", requires: [cooling]" : "")
                + (_sort.HasFeature && !_random.OneIn(5) ? $", pickup: {{ {DrawStop()} }}" : "")
                + $", delivery: {{ {DrawStop()}{window} }}");
        }

        return orders;
    }

    private double DrawRelease() => Math.Ceiling(ReleasedWithin * ShiftSeconds * _random.NextDouble());

    private string DrawStop() => Invariant($"at: {DrawPlace(_reachMetres)}, service: {_serviceSeconds}s");

    /// <summary>A place up to so many metres east and north of the centre, or west and south.</summary>
    private string DrawPlace(double metres) => Invariant(
        $"[{(int)_random.NextUniform(-metres, metres)}m, {(int)_random.NextUniform(-metres, metres)}m]");
}
