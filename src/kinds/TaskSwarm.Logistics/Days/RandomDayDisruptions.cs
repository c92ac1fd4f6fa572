using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Runs;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Days;

/// <summary>The random delays and incidents of one day of a scenario. Each draw depends only on the day's seed and on
/// its trip, order or vehicle, not on the caller or the order of calls. So all plans face the same day, and agents need
/// no state for it.</summary>
/// <param name="section">How days vary, with this day's seed.</param>
/// <param name="plan">The scenario as planned.</param>
/// <param name="start">The start of the working day, in microseconds since the start of the run.</param>
internal sealed class RandomDayDisruptions(VariationSection section, FleetPlan plan, long start)
{
    /// <summary>The length assumed for a shift that has no end, in microseconds.</summary>
    public const long UsualShift = 10 * 3_600_000_000L;

    private const long DayMicros = 86_400_000_000;

    private const int MaxDrawnCrashes = 10_000;

    /// <summary>The lower bound of a normally distributed factor, which could otherwise be negative.</summary>
    private const double MinFactor = 0.01;

    private readonly HashSet<Vec3> _depots = [.. plan.Fleet.Select(van => van.Depot)];

    /// <summary>Whether <c>van</c>, <c>van-1</c> and <c>van-01</c> get the same random draws, so that they count as the
    /// same vehicle when fleets of different sizes are compared.</summary>
    public bool PairsFleets { get; init; }

    /// <summary>Whether trips or services vary from day to day.</summary>
    public bool HasSpread =>
        section.Travel + section.Service + section.DayJam + section.AreaJam + section.NotAtHome > 0
        || section.TravelFactor > 1 || section.ServiceFactor > 1;

    /// <summary>The slack that plans keep; null unless fleets are compared and trips or services vary. Without slack,
    /// plans would be equally late for every fleet size.</summary>
    public TimeBufferCalculator? Slack => PairsFleets && HasSpread ? field ??= new(plan, section) : null;

    public IEnumerable<Fault.Crash> Breakdowns =>
        from van in plan.Fleet.Index()
        let random = Stream("breakdown", KeyOf(van.Item))
        where random.NextDouble() < section.Breakdowns
        let shift = ShiftOf(van.Item)
        let at = new SimTime((long)random.NextUniform(shift.Ready, shift.Due))
        select new Fault.Crash(FleetAgentIds.Vehicle(van.Index), at, Reason.Breakdown) { RepairAfter = section.Repair };

    public ILookup<DelayCause, string> Mishaps =>
        Breakdowns.Select(crash => (DelayCause.Breakdowns, plan.Fleet[FleetAgentIds.IndexOf(crash.Agent)].Name))
            .Concat(plan.Requests.Where(IsNotAtHome).Select(order => (DelayCause.CustomersNotAtHome, order.Name)))
            .Concat(plan.Requests.Where(r => Delayed(r) != r).Select(order => (DelayCause.LateOrders, order.Name)))
            .ToLookup(mishap => mishap.Item1, mishap => mishap.Name);

    private HashSet<Vec3> Places => field ??=
    [
        .. _depots, .. plan.Fleet.Select(van => van.LastPlace),
        .. plan.Requests.SelectMany(r => new[] { (r.Pickup ?? r.Delivery).Place, r.Delivery.Place }),
    ];

    /// <summary>Returns the plan with this day attached, and with the late orders' release times moved.</summary>
    public FleetPlan Apply()
    {
        TransportRequest[] requests = [.. plan.Requests.Select(Delayed)];
        return plan with { Day = this, Requests = requests, Kept = plan.Kept.For(requests) };
    }

    /// <summary>In a fleet comparison, expands a vehicle's random failure rate to fixed crashes until
    /// <paramref name="end"/>; returns any other fault unchanged. The kernel would seed the crashes by the vehicle's
    /// name, which differs between fleets.</summary>
    public IEnumerable<Fault> Paired(Fault fault, SimTime end)
    {
        if (!PairsFleets || fault is not Fault.RandomCrashes rate
            || plan.Fleet.ElementAtOrDefault(FleetAgentIds.IndexOf(rate.Agent)) is not { } van
            || end.Micros / rate.MeanTimeBetweenFailures.Micros > MaxDrawnCrashes)
        {
            return [fault];
        }

        RandomStream random = Stream("failures", KeyOf(van));
        SimDuration Draw(SimDuration mean) => new(1 + (long)random.NextExponential(mean.Micros));
        List<Fault> crashes = [];
        SimTime at = SimTime.Zero + Draw(rate.MeanTimeBetweenFailures);
        while (at < end)
        {
            SimDuration repair = Draw(rate.MeanTimeToRepair);
            crashes.Add(new Fault.Crash(rate.Agent, at, Reason.Breakdown) { RepairAfter = repair });
            at += repair + Draw(rate.MeanTimeBetweenFailures);
        }

        return crashes;
    }

    public Briefing Briefing() => new(
    [
        Invariant($"Day {section.Day}: trips take {DayFactor(0):0%} of their planned time on average"),
        .. Mishaps.Select(struck => struck.Key switch
        {
            DelayCause.Breakdowns => "  breaking down: ",
            DelayCause.LateOrders => "  released late: ",
            _ => "  not at home: ",
        } + Listing.Some(struck)),
    ]);

    public Trip Vary(VehicleSpec van, Vec3 from, Vec3 to, Trip trip)
    {
        long date = (van.Shift.Ready - start) / DayMicros;
        (long east, long north) = section.AreaOf(to);
        double factor = DayFactor(date) * Factor(section.AreaJam, Stream("area", date, east, north))
            * Factor(section.Travel, Stream("trip", date, (long)from.X, (long)from.Y, (long)to.X, (long)to.Y));
        return trip.Exists ? trip with { Micros = (long)(trip.Micros * factor) } : trip;
    }

    /// <summary>A lower bound on a leg's travel time on this day. It is 0 for a partial trip, whose random factor
    /// cannot be derived from the leg's end points.</summary>
    public Trip AtLeast(VehicleSpec van, LegDriven leg, Trip planned) =>
        Places.Contains(leg.From) && Places.Contains(leg.To) ? Vary(van, leg.From, leg.To, planned)
        : planned with { Micros = 0 };

    /// <summary>Returns the stop with this day's service time, for a vehicle that arrives from <paramref name="from"/>.
    /// Stops at chargers and broken-down vehicles are unchanged.</summary>
    public Stop Vary(VehicleSpec van, Stop stop, Vec3 from)
    {
        TransportRequest? order = plan.Requests.ElementAtOrDefault(stop.Request.Id);
        bool isPickup = stop.Kind == StopKind.Pickup;
        if ((isPickup ? order?.Pickup : order?.Delivery) is not { } site || site.Place != stop.Place)
        {
            return stop;
        }

        long stay = from == site.Place ? ServiceOf(order!, isPickup) : site.SetupMicros + StayAt(order!, isPickup);
        return stop with { Site = InShift(stop.Site, van) with { ServiceMicros = stay } };
    }

    /// <summary>This day's service time at a stop, plus the delay if the customer is not at home, in microseconds.
    /// </summary>
    public long StayAt(TransportRequest order, bool isPickup) => ServiceOf(order, isPickup)
        + ((isPickup ? order.Pickup : order.Delivery) == CustomerSiteOf(order) && IsNotAtHome(order)
            ? section.NotAtHomeDelay.Micros : 0);

    /// <summary>This day's service time at a stop, in microseconds, without the setup time.</summary>
    public long ServiceOf(TransportRequest order, bool isPickup) =>
        (long)((isPickup ? order.Pickup! : order.Delivery).ServiceMicros * section.ServiceFactor
            * Factor(section.Service, Stream(isPickup ? "load" : "serve", order.Name)));

    /// <summary>Removes a site's windows that open after the vehicle's shift, so that a vehicle which misses today's
    /// window is late instead of waiting for tomorrow's.</summary>
    public static ServiceSite InShift(ServiceSite site, VehicleSpec van) =>
        site.Windows?.Where(window => window.Ready < van.Shift.Due).ToArray() is [.., var last] open
            ? site with { Windows = open, Window = site.Window with { Due = last.Due } }
            : site;

    private static double Lognormal(double variance, double z) =>
        StableMath.Exp((Math.Sqrt(variance) * z) - (variance / 2));

    private string KeyOf(VehicleSpec van) => PairsFleets
        ? string.Join('-', van.Name.Split('-', '/').Select(part => part.TrimStart('0')).Where(part => part != "1"))
        : van.Name;

    /// <summary>The period in which a vehicle can break down: its shift. A shift of a day or more is replaced by
    /// <see cref="UsualShift"/>, from the first window of any order on.</summary>
    private TimeWindow ShiftOf(VehicleSpec van)
    {
        long begin = Math.Max(
            van.Shift.Ready, plan.Requests.Min(order => (long?)(order.Pickup ?? order.Delivery).Window.Ready) ?? 0);
        return van.Shift.Due - van.Shift.Ready < DayMicros ? van.Shift : new(begin, begin + UsualShift);
    }

    /// <summary>The customer's site of an order: the delivery, or the pickup if the load goes to a depot.</summary>
    private ServiceSite CustomerSiteOf(TransportRequest order) =>
        _depots.Contains(order.Delivery.Place) ? order.Pickup ?? order.Delivery : order.Delivery;

    private bool IsNotAtHome(TransportRequest order) => CustomerSiteOf(order).Place is var door
        && Stream("home", (long)door.X, (long)door.Y).NextDouble() < section.NotAtHome;

    /// <summary>Returns the order, with a later release if it is drawn as late. The delay counts from the order's
    /// release or from the start of the first shift that could serve it, whichever is later.</summary>
    private TransportRequest Delayed(TransportRequest order)
    {
        RandomStream random = Stream("release", order.Name);
        long Usual() => Math.Max(order.ReleaseMicros, plan.Fleet.Select(van => van.Shift)
            .Where(shift => shift.Due > order.Delivery.Window.Ready).Min(shift => (long?)shift.Ready) ?? start);
        return random.NextDouble() >= section.LateOrders ? order
            : order with { ReleaseMicros = Usual() + (long)random.NextExponential(section.LateBy.Micros) };
    }

    private double DayFactor(long date) => section.TravelFactor * Factor(section.DayJam, Stream("day", date));

    /// <summary>Draws a factor with mean 1 and standard deviation <paramref name="spread"/>.</summary>
    private double Factor(double spread, RandomStream random) => section.Distribution == FactorDistribution.Normal
        ? Math.Max(MinFactor, 1 + (spread * random.NextNormal()))
        : Lognormal(StableMath.Log(1 + (spread * spread)), random.NextNormal());

    private RandomStream Stream(string purpose, string name) => new((ulong)section.Day, name, purpose);

    private RandomStream Stream(string purpose, params long[] keys) => new(
        (ulong)section.Day,
        keys.Aggregate(StableHash.Of(purpose), (hash, key) => StableHash.Combine(hash, (ulong)key)));
}
