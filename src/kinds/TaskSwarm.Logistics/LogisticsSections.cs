using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Days;
using TaskSwarm.Logistics.Futures;
using TaskSwarm.Logistics.Plans;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Logistics.Travel;
using TaskSwarm.Scenarios.Format;
using Amounts = System.Collections.Generic.IReadOnlyList<System.Collections.Generic.KeyValuePair<string, double>>;

namespace TaskSwarm.Logistics;

internal sealed record LogisticsSections(
    [Duration("planning time before the day starts; all times of the day count from its end", Default = "10min")]
    SimDuration Planning,
    [Field("Li-Lim or Solomon file with vehicles and orders, plain or compressed (.gz)")] string? Instance,
    [Field(
        "cost of using a vehicle of the instance, in its units of length", Min = 0, Max = 1_000_000, Default = 1000)]
    double InstanceFixedCost,
    [Field(
        "names and locations of depots", MinItems = 1, MaxItems = 10_000, Min = "-20000km", Max = "20000km",
        Dimensions = 2)]
    IReadOnlyList<KeyValuePair<string, Vec3>>? Depots,
    [Field("groups of identical vehicles", MinItems = 1, MaxItems = 10_000)]
    IReadOnlyList<VehicleGroup>? Vehicles,
    [Field("transport orders", MinItems = 1)] IReadOnlyList<RequestDeclaration>? Requests,
    [Field("where and when vehicles are slower", MaxItems = 1000, Default = "[]")]
    IReadOnlyList<JamDeclaration> Traffic,
    [Field("re-auction of loads that have not been picked up yet", Default = "{}")] ReauctionSection Reauction,
    [Field("the best known plan, for comparison")] BestKnown? BestKnown,
    [Field("travel times on roads, by profile and hour (default: straight lines)")] TravelSection? Travel,
    [Field("like travel.matrix, but straight lines are used while the file is missing")]
    Located<string>? Matrix,
    [Field(
        "names and locations of chargers, for vehicles with a chargeTime", MaxItems = 1000, Min = "-20000km",
        Max = "20000km", Dimensions = 2)]
    IReadOnlyList<KeyValuePair<string, Vec3>>? Chargers,
    [Field("number of consecutive days on which vehicles work their shift", Min = 1, Max = 366, Default = 1)] int Days,
    [Field("false: an order that cannot be served in its window stays unserved", Default = true)] bool LateService,
    [Field("picture or GeoJSON shown below the map of a run; does not affect results")]
    BackgroundSection? Background,
    [Field(
        "evens out working hours: the cost of a vehicle that works one hour more than the fleet's mean; two hours "
        + "more cost four times as much",
        Min = 0, Max = 1_000_000, Default = 0)]
    double Balance,
    [Field("names of orders that are no longer wanted", MaxItems = 100_000, Default = "[]")]
    IReadOnlyList<Located<string>> Cancelled,
    [Field("names of vehicles that take no further work", MaxItems = 100_000, Default = "[]")]
    IReadOnlyList<Located<string>> Retired,
    [Field("routes to start from, which change as little as possible")] FromPlanSection? FromPlan,
    [Field("number of dispatchers, each with the vehicles of a depot or sector", Min = 1, Max = 1000, Default = 1)]
    int Districts,
    [Field(
        "how days differ from the plan, for robustness, --on-time and --days", Default = "{}",
        FixedAtStart = "the day is drawn at the start")]
    VariationSection Variation,
    [Duration("time to move loads out of a broken-down vehicle, however many", Max = "1d", Default = "5min")]
    SimDuration Handover,
    [Field(
        "orders of earlier days, from which the dispatcher predicts further orders to decide if a vehicle should wait",
        FixedAtStart = "the dispatcher has its history from the start")]
    IReadOnlyList<PastOrder>? History,
    [Field(
        "further orders, which come in at random during the day",
        FixedAtStart = "the orders are drawn at the start")]
    OrderArrivalsSection? Arrivals,
    [Field(
        "true: the windows of orders and the shifts of vehicles begin as stated, but never end", Default = false,
        FixedAtStart = "routes are planned with their windows")]
    bool IgnoreDeadlines,
    [Field(
        "if the orders lie on several dates, the date to run, such as 2026-03-02 (default: all); a time, as in "
        + "2026-03-02T08:00, says at what time of day each working day begins",
        FixedAtStart = "the orders are chosen at the start")]
    string? Date,
    [Field(
        "seed for drawing the day's orders, which --days sets. It replaces arrivals.day; without arrivals or a "
        + "date, the listed orders are resampled. 0: nothing is drawn", Min = 0, Max = int.MaxValue, Default = 0,
        FixedAtStart = "the day is drawn at the start")]
    int SampleDay,
    [Field(
        "depots, chargers and customers' sites that serve only so many vehicles at once, or take time to load them",
        MaxItems = 1000, FixedAtStart = "vehicles know the places from the start")]
    IReadOnlyList<KeyValuePair<string, Located<PlaceCapacityDeclaration>>>? Places,
    [Duration("maxRide of the orders that state none", Above = "0s", Max = "3650d")] SimDuration? MaxRide,
    [Field(
        "false: the setup of a stop begins only when its window is open, as in VROOM", Default = true,
        FixedAtStart = "routes are planned with their windows")]
    bool EarlySetup,
    [Field(
        "true: the orders with the highest sum of priorities are served, as in VROOM; false: an order goes before "
        + "any number of less important ones", Default = false, FixedAtStart = "orders are chosen by it")]
    bool SumPriorities,
    [Name("depot of the loads whose orders name none (default: the first depot where vehicles start)")]
    Located<string>? DefaultDepot,
    [Name(
        "lists of goods that must not be aboard a vehicle at the same time, such as [[food, solvent]]", MaxItems = 64,
        FixedAtStart = "loads are stowed by it")]
    IReadOnlyList<IReadOnlyList<Located<string>>>? Apart)
    : ICheckedSection
{
    /// <summary>The orders that are listed, and then those that <see cref="Arrivals"/> draws.</summary>
    public IReadOnlyList<RequestDeclaration>? AllRequests { get; } = Arrivals is null
        ? Requests
        : [.. Requests ?? [], .. Arrivals.On(SampleDay > 0 ? SampleDay : Arrivals.Day)];

    /// <summary>The orders of the run.</summary>
    public IReadOnlyList<RequestDeclaration>? Requests =>
        field ??= IsResampled ? ResampledOrders.Of(this) : AllRequests;

    public bool IsResampled => SampleDay > 0 && (AllRequests, Arrivals, Date) is (not null, null, null);

    /// <summary>Whether travel times come from a matrix or a street map, which may not cover arbitrary locations.
    /// </summary>
    public bool HasRoads => (Matrix ?? Travel?.Usual.Matrix ?? Travel?.Streets) is not null
        || Travel?.Profiles?.Any(profile => profile.Value.Matrix is not null) == true;

    /// <summary>What the vehicles cost on all days of the run, used or not.</summary>
    public double DailyCosts => Days * (Vehicles ?? []).Sum(group => group.Count * group.CostPerDay);

    /// <summary>The time of day up to which <c>fromPlan</c> reports what has already happened; null if the day has not
    /// begun.</summary>
    public SimDuration? Now => FromPlan?.Now is { } now ? InNightShift(now) ?? now : null;

    /// <summary><see cref="Now"/> as microseconds since the start of the run.</summary>
    public long? NowMicros => Planning.Micros + Now?.Micros;

    /// <summary>The earlier orders from which the dispatcher predicts today's further orders; null if there are none.
    /// </summary>
    public PastOrders? Past { get; } =
        PastOrders.Of(History ?? (Arrivals is { Expected: true } ? Arrivals.Past() : null));

    /// <summary>Moves a time of day to the next morning (+24 h) if the time is before the start of every shift, and
    /// then falls within a night shift. Otherwise returns null.</summary>
    public SimDuration? InNightShift(SimDuration time)
    {
        SimDuration next = time + SimDuration.FromSeconds(TimeSpan.SecondsPerDay);
        return Vehicles is { } fleet && fleet.All(group => time < group.Shift?.From)
            && fleet.Any(group => next <= group.Shift!.To) ? next : null;
    }

    /// <summary>The depot for the loads of orders that name none: <see cref="DefaultDepot"/>, or else the first listed
    /// depot at which a vehicle starts.</summary>
    public Vec3 DepotOfLoads(IEnumerable<Vec3> starts) => DefaultDepot is { } named
        ? Depots!.First(depot => depot.Key == named.Value).Value
        : Depots!.Select(depot => depot.Value).FirstOrDefault(starts.ToHashSet().Contains, Depots![0].Value);

    public void Check(SectionProblems problems)
    {
        if (Vehicles?.All(group => group.Count == 0) == true)
        {
            problems.Add(nameof(Vehicles), "a count of 0 in every group", "at least one vehicle");
        }

        if (DefaultDepot is { Value: var usual } && Depots?.Any(depot => depot.Key == usual) != true)
        {
            problems.Add(
                nameof(DefaultDepot), $"\"{usual}\", which is no depot", "the name of a depot",
                Suggestion.DidYouMean(usual, Depots?.Select(depot => depot.Key) ?? []));
        }

        if (Matrix is not null && Travel?.Usual.Matrix is not null)
        {
            problems.Add(nameof(Matrix), "a second matrix beside travel.matrix", "only one of the two");
        }

        if (Travel?.Streets is not null && (Matrix ?? Travel.Usual.Matrix) is not null)
        {
            problems.Add(
                nameof(Travel),
                "a matrix beside streets",
                "only one of the two",
                "an entry of travel.profiles can have a matrix");
        }

        if (Instance is not null && (Travel, Matrix, Chargers, Days) is not (null, null, null, 1))
        {
            problems.Add(
                nameof(Instance),
                "an instance beside travel, matrix, chargers or days",
                "depots, vehicles and requests instead of instance",
                "taskswarm import writes them");
        }

        if (Instance is not null && (History, Arrivals) is not (null, null))
        {
            problems.Add(
                nameof(Instance),
                "an instance beside history or arrivals",
                "depots, vehicles and requests instead of instance");
        }

        if (Instance is not null && (Places, MaxRide, Apart) is not (null, null, null))
        {
            problems.Add(
                nameof(Instance),
                "an instance beside places, maxRide or apart",
                "depots, vehicles and requests instead of instance",
                "taskswarm import writes them");
        }

        foreach ((string name, object? section) in new (string, object?)[]
            { (nameof(Depots), Depots), (nameof(Vehicles), Vehicles), (nameof(Requests), Requests) })
        {
            if (Instance is not null && section is not null)
            {
                problems.Add(name, "a section beside instance", "either instance, or depots, vehicles and requests");
            }

            if (Instance is null && section is null)
            {
                problems.Add(name, "no " + name.ToLowerInvariant(), "depots, vehicles and requests, or an instance");
            }
        }
    }
}

[Section("an order")]
internal sealed record RequestDeclaration(
    [Name("name of the order")] Located<string> Name,
    [Field(
        "size of the load in each dimension (default: none)", Min = 0, Max = 1_000_000_000, MinItems = 1,
        MaxItems = LoadVector.MaxDimensions)]
    Located<Amounts>? Load,
    [Field("pickup stop; omit it if the load is in a depot")] SiteDeclaration? Pickup,
    [Field("delivery stop; omit it if the load goes to a depot")] SiteDeclaration? Delivery,
    [Instant("time of day at which it becomes known (default: before the day)")] SimDuration? Release,
    [Name(
        "without a pickup: the load's depot, or the word any (default: defaultDepot); "
        + "without a delivery: the destination depot (default: that of its vehicle)")]
    Located<string>? Depot,
    [Name("skills that its vehicle must all have", OrSingle = true, MaxItems = 100)]
    IReadOnlyList<Located<string>>? Requires,
    [Field("priority; less important orders give way if not all fit", Default = "normal")]
    RequestPriority Priority,
    [Field(
        "load that is taken aboard at the delivery, until the tour ends", Min = 0, Max = 1_000_000_000, MinItems = 1,
        MaxItems = LoadVector.MaxDimensions)]
    Located<Amounts>? TakeBack,
    [Field("texts for route sheets, such as \"phone: 555 0100\"", OrSingle = true, MaxItems = 1000)]
    IReadOnlyList<string>? Notes,
    [Duration(
        "longest time from the end of its pickup, or from leaving the depot, to the start of its delivery",
        Above = "0s", Max = "3650d")]
    SimDuration? MaxRide,
    [Field(
        "lets its stops begin after their last windows, at this cost a minute (default: no lateness)",
        Min = 0.000_001, Max = 100_000)]
    double? CostPerLateMinute = null,
    [Field(
        "lets it stay unserved at this cost (default: it is served if it can be)", Min = 0, Max = 1_000_000)]
    double? CostIfUnserved = null,
    [Name("what its load is, for apart")] Located<string>? Goods = null) : ICheckedSection
{
    /// <summary>Whether nothing is moved: a vehicle only visits the place.</summary>
    public bool IsVisit => Load is null && (Pickup is null || Delivery is null) && Depot is null;

    public double CostOfLateness(long micros) => micros / 60e6 * (CostPerLateMinute ?? 0);

    public void Check(SectionProblems problems)
    {
        if (Pickup is null && Delivery is null)
        {
            problems.Add(nameof(Delivery), "neither a pickup nor a delivery", "a delivery, a pickup or both");
        }

        if (TakeBack is not null && (Delivery is null || Load is null))
        {
            problems.Add(nameof(TakeBack), "no load that is delivered", "a pickup and a load, if nothing is brought");
        }

        if (MaxRide is not null && (Delivery is null || IsVisit))
        {
            problems.Add(
                nameof(MaxRide), "a maxRide, but nothing that is delivered", "a delivery, and a load or a pickup");
        }

        if (Goods is not null && Load is null && (Pickup is null || Delivery is null))
        {
            problems.Add(nameof(Goods), "goods, but nothing that is carried", "a load, or a pickup and a delivery");
        }

        if (Pickup is not null && Delivery is not null && Depot is { } depot)
        {
            problems.Add(
                nameof(Depot), $"\"{depot.Value}\" beside a pickup", "either a depot or a pickup for the load");
        }
    }
}

/// <summary>An order's priority: low, normal, high or express (levels -1 to 2), or a number from 0 to 100.</summary>
internal sealed record RequestPriority(int Level) : IShaped<RequestPriority>
{
    public static Shape<RequestPriority> Shaped { get; } = Shape.WordOrNumber(
            Shape.Choice<long>(("low", -1), ("normal", 0), ("high", 1), ("express", 2)), Shape.WholeNumber(0, 100))
        .Select(level => new RequestPriority((int)level));
}

[Section("a place of an order")]
internal sealed record SiteDeclaration(
    [Field("location: east and north", Min = "-20000km", Max = "20000km", Dimensions = 2)] Vec3 At,
    [Instant("time window for the start of service, as times of day")] DayWindow? Window,
    [Duration("service time", Max = "3650d", Default = "0s")] SimDuration Service,
    [Field("number of the stop in the plan that is written with --plan", Min = 0, Max = 10_000_000)] int? Node,
    [Instant("several time windows, instead of window; service may start in any", MinItems = 1, MaxItems = 100)]
    IReadOnlyList<DayWindow>? Windows,
    [Duration("time to park and get in, once for consecutive stops at one place", Max = "1d", Default = "0s")]
    SimDuration Setup,
    [Field("whether its windows repeat every day", Default = false)] bool Daily,
    [Field("customer and address, for route sheets; on streets, the stop prefers the street that it names")]
    string? Address,
    [Field("id in plans for VROOM", Min = 0)] long? Id) : ICheckedSection
{
    public void Check(SectionProblems problems)
    {
        Window?.Check(problems, nameof(Window));
        if (Window is not null && Windows is not null)
        {
            problems.Add(nameof(Windows), "several windows beside window", "either window or windows");
        }

        for (int w = 0; w < (Windows?.Count ?? 0); w++)
        {
            Windows![w].Check(problems, nameof(Windows));
            if (w > 0 && Windows[w].From <= Windows[w - 1].To)
            {
                problems.Add(
                    nameof(Windows), $"[{Windows[w].From}, {Windows[w].To}] after one that ends at {Windows[w - 1].To}",
                    "windows in order that do not overlap");
            }
        }
    }

    /// <summary>Converts the site to simulated time, with a default for its node number in plans.</summary>
    public ServiceSite ToSite(TimeOfDayConverter days, int node)
    {
        TimeWindow[] windows = [.. Enumerable.Range(0, Daily ? days.Count : 1).SelectMany(
            day => (Windows ?? (Window is null ? [] : [Window])).Select(w => days.On(day, w))).OrderBy(w => w.Ready)];
        TimeWindow whole = windows.Length == 0 ? TimeWindow.Always : new TimeWindow(windows[0].Ready, windows[^1].Due);
        return new ServiceSite(At, whole, Service.Micros, Node ?? node)
        {
            Windows = windows.Length > 1 ? windows : null,
            SetupMicros = Setup.Micros,
        };
    }
}

[Section("a slow-down of traffic")]
internal sealed record JamDeclaration(
    [Instant("start and end, as times of day")] DayWindow During,
    [Field("factor on speeds", Min = 0.01, Max = 1)] double Factor,
    [Field("affected area (default: everywhere)")] JamArea? Area,
    [Agents("affected vehicles: a name or pattern, or a list of them (default: all)")]
    IReadOnlyList<Located<string>>? Vehicles) : ICheckedSection
{
    public void Check(SectionProblems problems) => During.Check(problems, nameof(During));

    /// <summary>Converts the jam to simulated time.</summary>
    public TrafficJam ToJam(long day, IReadOnlySet<int>? vehicles)
    {
        TimeWindow during = During.On(day);
        return new TrafficJam(during.Ready, during.Due, Factor, Area?.Centre, Area?.Radius ?? 0, vehicles);
    }
}

[Section("an area")]
internal sealed record JamArea(
    [Field("centre of the circle", Min = "-20000km", Max = "20000km", Dimensions = 2)] Vec3 Centre,
    [Field("radius of the circle", Above = "0m", Max = "20000km")] double Radius);

/// <summary>A time window within the day, written as <c>[from, to]</c>.</summary>
internal sealed record DayWindow(SimDuration From, SimDuration To) : IShaped<DayWindow>
{
    public static Shape<DayWindow> Shaped { get; } =
        Shape.List(Shape.Duration(max: "3650d"), 2, 2).Select(ends => new DayWindow(ends[0], ends[1]));

    /// <summary>Reports a window that ends before it begins.</summary>
    public void Check(SectionProblems problems, string member)
    {
        if (To < From)
        {
            problems.Add(member, $"[{From}, {To}]", "an end that is not before the start");
        }
    }

    /// <summary>Converts the window to simulated time.</summary>
    /// <param name="day">Start of the day, microseconds.</param>
    public TimeWindow On(long day) => new(day + From.Micros, day + To.Micros);
}

[Section("re-auction")]
internal sealed record ReauctionSection(
    [Field("false: the plain contract net, without re-auction and swaps", Default = true)] bool Enabled,
    [Field("rounds of re-auction before the day (default: by the number of orders)", Min = 1, Max = 10_000_000)]
    int? Rounds,
    [Field(
        "rounds of re-auction after each change during the day; 0: routes are not improved during the day",
        Min = 0, Max = 100_000, Default = 6)]
    int DayRounds,
    [Field("mean number of orders in a lot of a re-auction", Min = 1, Max = 1000, Default = 10)] int ClusterSize,
    [Field("whether some lots are two orders that change places", Default = true)] bool Swaps);

[Section("the best known plan")]
internal sealed record BestKnown(
    [Field("number of vehicles in the best known plan", Min = 1, Max = 1_000_000)] int Vehicles,
    [Field("length of the best known plan, in kilometres", Above = 0)] double Distance);
