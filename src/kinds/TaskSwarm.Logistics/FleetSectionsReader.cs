using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Futures;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Logistics.Travel;
using TaskSwarm.Routing;
using TaskSwarm.Scenarios.Format;
using Amounts = System.Collections.Generic.IReadOnlyList<System.Collections.Generic.KeyValuePair<string, double>>;

namespace TaskSwarm.Logistics;

/// <summary>Reads the sections <c>depots</c>, <c>vehicles</c> and <c>requests</c>.</summary>
internal sealed class FleetSectionsReader(ScenarioReading<LogisticsSections> scenario)
{
    /// <summary>The depot name in an order which means that every depot has the goods.</summary>
    private const string AnyDepot = "any";

    /// <summary>The capacity of a vehicle without a limit: sums of loads stay below it.</summary>
    private const long UnlimitedCapacity = long.MaxValue / 8;

    /// <summary>The names that mark a load dimension as a mass, each with the kilograms per unit.</summary>
    private static readonly SortedDictionary<string, double> KilogramsIn = new(StringComparer.OrdinalIgnoreCase)
    {
        ["kg"] = 1,
        ["weight"] = 1,
        ["g"] = 0.001,
        ["lb"] = 0.453_592_37,
    };

    private readonly TimeOfDayConverter _days = new(scenario);
    private readonly SkillTable _skills = new(scenario.Sections.Requests!, scenario.Sections.Past?.Orders ?? []);
    private readonly GoodsTable _goods = new(scenario.Sections);
    private readonly List<string> _dimensions = Dimensions(scenario.Sections);
    private readonly Dictionary<string, Vec3> _depots = scenario.Sections.Depots!.ToDictionary(StringComparer.Ordinal);
    private readonly SharedPlaces _places = SharedPlacesReader.Read(scenario);
    private bool _isGood = true;

    private LogisticsSections Sections => scenario.Sections;

    private PedestrianZoneWindows Zones => field ??= new(scenario, _days);

    /// <summary>The names of the load dimensions: those in the vehicles' capacities, plus those in the orders' loads if
    /// some vehicle has unlimited capacity.</summary>
    public static List<string> Dimensions(LogisticsSections sections)
    {
        IEnumerable<KeyValuePair<string, double>> capacities =
            sections.Vehicles!.SelectMany(g => g.Capacity?.Value ?? []);
        IEnumerable<KeyValuePair<string, double>> loads = sections.Vehicles!.Any(g => g.Capacity is null)
            ? sections.Requests!.SelectMany(r => (r.Load?.Value ?? []).Concat(r.TakeBack?.Value ?? []))
            : [];
        return [.. capacities.Concat(loads).Select(c => c.Key).Distinct(StringComparer.Ordinal)];
    }

    /// <summary>The vehicles and requests; null if problems were reported.</summary>
    public LogisticsInput? Read()
    {
        bool isReadable = Require(
                _dimensions.Count <= LoadVector.MaxDimensions, nameof(Sections.Vehicles),
                $"{_dimensions.Count} dimensions of capacity", $"at most {LoadVector.MaxDimensions}")
            && _skills.Check(scenario)
            && _goods.Check(scenario)
            && Require(
                _days.FitIntoRun, nameof(Sections.Days), $"{_days.Count} days in a shorter run",
                $"a duration of {_days.Count}d");
        if (!isReadable)
        {
            return null;
        }

        List<VehicleSpec> fleet = ReadFleet();
        Vec3[] starts = [.. fleet.Select(v => v.Depot).Distinct()];
        Vec3[] ends = [.. fleet.Select(v => v.LastPlace).Distinct()];
        List<TransportRequest> requests = ReadRequests(Sections.Requests!, starts, ends);
        List<TransportRequest> past =
            ReadRequests((Sections.Past?.Orders ?? []).Select(ConvertPastOrder), starts, ends);
        return _isGood
            ? new LogisticsInput(fleet, requests) { Skills = _skills.Names, Past = past, Places = _places }
            : null;
    }

    private List<VehicleSpec> ReadFleet()
    {
        long total = Sections.Vehicles!.Sum(g => (long)g.Count * g.ShiftsOn(_days));
        if (!Require(
            total < ScenarioLimits.Agents, nameof(Sections.Vehicles), $"{total} vehicles",
            $"fewer than {ScenarioLimits.Agents}"))
        {
            return [];
        }

        var travel = new TravelModelBuilder(scenario, _days, Zones);
        List<(Located<string> Name, VehicleSpec[] Vehicles)> groups =
            [.. Sections.Vehicles!.Select(group => (group.Name, VehiclesOf(group, travel)))];
        _isGood &= scenario.RequireUniqueNames(
            groups.Select(g => (g.Name, g.Vehicles.Select(v => v.Name))), FleetAgentIds.DispatcherName);
        return [.. groups.SelectMany(g => g.Vehicles)];
    }

    private VehicleSpec[] VehiclesOf(VehicleGroup group, TravelModelBuilder travel)
    {
        Located<TourEndpoint>? wanted = group.IsOpenEnded ? null : group.End;
        Vec3? end = wanted is null ? null : PlaceOf(wanted.Value);

        // An open start is a dummy location 1 mm above the vehicle's end, so that it coincides with no real location.
        Vec3? start = group.HasOpenStart ? end + new Vec3(0, 0, 1e-3) : PlaceOf(group.Depot);
        if (start is not { } depot || (wanted is not null && end is null))
        {
            return [];
        }

        LoadVector capacity = group.Capacity is { } limits
            ? LoadOf(limits)
            : new LoadVector(UnlimitedCapacity, UnlimitedCapacity, UnlimitedCapacity, UnlimitedCapacity);
        ITravelModel? roads = travel.For(group);
        ulong skills = _skills.Of(group.Skills);
        DroneMass? mass = MassOf(group);
        IEnumerable<VehicleSpec> vehicles = group.Make(depot, capacity, _days, end);
        long loading = _places.LoadingAt(depot);
        return
        [
            .. vehicles.Select(vehicle => vehicle with
            {
                Roads = roads,
                Skills = skills,
                Mass = mass,
                LoadingMicros = loading,
                TurnaroundMicros = vehicle.TurnaroundMicros + loading,
            }),
        ];
    }

    private DroneMass? MassOf(VehicleGroup group)
    {
        if (group.Mass is not double kilograms)
        {
            return null;
        }

        int dimension = _dimensions.FindIndex(KilogramsIn.ContainsKey);
        if (dimension < 0)
        {
            Report(group.Name.Problem(
                $"\"{group.Name.Value}\" with a mass, but no load dimension is a mass",
                $"a dimension of capacity and loads that is called {string.Join(", ", KilogramsIn.Keys)}",
                "or leave out mass"));
            return null;
        }

        return new DroneMass(dimension, kilograms / KilogramsIn[_dimensions[dimension]] * LoadVector.Scale);
    }

    /// <summary>Converts an order of an earlier day to a request, dropping any load dimension, skill or depot that
    /// today's scenario does not have.</summary>
    private RequestDeclaration ConvertPastOrder(PastOrder order, int number) => (order with
    {
        Load = order.Load is { } load
            ? load with { Value = [.. load.Value.Where(amount => _dimensions.Contains(amount.Key))] }
            : null,
        Depot = order.Depot is { Value: var depot } && (depot == AnyDepot || _depots.ContainsKey(depot))
            ? order.Depot
            : null,
        Requires = order.Requires?.Where(skill => _skills.Names.Contains(skill.Value)).ToArray(),
    }).AsRequest(new Located<string>(FormattableString.Invariant($"{number}"), default!, ""));

    /// <summary>Converts declared orders to requests, given the locations where vehicles start and end.</summary>
    private List<TransportRequest> ReadRequests(IEnumerable<RequestDeclaration> all, Vec3[] starts, Vec3[] ends)
    {
        List<TransportRequest> requests = [];
        var names = new HashSet<string>(StringComparer.Ordinal);
        Vec3 first = Sections.DepotOfLoads(starts);
        foreach (RequestDeclaration declared in all)
        {
            if (!names.Add(declared.Name.Value))
            {
                Report(declared.Name.Problem($"\"{declared.Name.Value}\" a second time", "a name of its own"));
            }

            LoadVector load = declared.Load is { } amounts ? LoadOf(amounts) : LoadVector.Zero;
            bool isAny = declared.Depot?.Value == AnyDepot && !_depots.ContainsKey(AnyDepot);
            Vec3 depot = !isAny && declared.Depot is { } named ? PlaceOf(named) ?? first : first;
            requests.Add(RequestOf(declared, requests.Count, load, depot, isAny ? [] : starts, isAny ? [] : ends));
        }

        return requests;
    }

    /// <summary>Converts one declared order to a request. By default, the stops of request 0 have the node numbers 1
    /// and 2 in plans, those of request 1 have 3 and 4, and so on. <paramref name="depot"/> is the depot that the order
    /// names, or else the default depot.</summary>
    private TransportRequest RequestOf(
        RequestDeclaration declared, int id, LoadVector load, Vec3 depot, Vec3[] starts, Vec3[] ends)
    {
        int first = (2 * id) + 1;
        int second = (2 * id) + 2;
        ServiceSite? pickup = Zones.SiteOf(declared.Pickup, first);
        ServiceSite? delivery = Zones.SiteOf(declared.Delivery, second);

        // A return is unloaded as its tour ends, unless it goes to another depot, or that takes time.
        bool endsAllTours = starts.Concat(ends).All(place => place == depot);
        long unloading = _places.DepotAt(depot)?.UnloadingMicros ?? 0;
        bool isOneStop = declared.IsVisit || (delivery is null
            && (endsAllTours ? starts is [] || unloading == 0 : declared.Depot is null));
        var inDepot = new ServiceSite(depot, TimeWindow.Always, 0, second) { SetupMicros = unloading };
        ulong goods = _goods.BitOf(declared.Goods?.Value);
        var request = new TransportRequest(
            id,
            declared.Name.Value,
            load,
            isOneStop ? null : pickup ?? PickupIn(depot, starts, first),
            isOneStop ? (pickup ?? delivery)! : delivery ?? inDepot,
            declared.Release is { } release ? _days.Start + release.Micros : 0)
        {
            IsCollected = isOneStop,
            Priority = declared.Priority.Level,
            TakenBack = declared.TakeBack is { } back ? LoadOf(back) : LoadVector.Zero,
            Requires = _skills.Of(declared.Requires),
            MaxRideMicros = isOneStop || delivery is null ? null : (declared.MaxRide ?? Sections.MaxRide)?.Micros,
            CostIfUnserved = (long?)(declared.CostIfUnserved * PlanTerms.Unit),
            Goods = goods,
            ApartFrom = _goods.ApartFrom(goods),
        };
        return FleetObjective.WithLatePrice(request, (declared.CostPerLateMinute ?? 0) * PlanTerms.Unit / 60);
    }

    /// <summary>The pickup stop for a load that lies in a depot. Null if all vehicles start in that depot, since they
    /// load before they leave. Otherwise the load needs an ordinary pickup, so that vehicles from other depots can
    /// fetch it.</summary>
    private ServiceSite? PickupIn(Vec3 depot, Vec3[] starts, int node) => Array.TrueForAll(starts, at => at == depot)
        ? null
        : new ServiceSite(depot, TimeWindow.Always, 0, node) { SetupMicros = _places.LoadingAt(depot) };

    private Vec3? PlaceOf(Located<TourEndpoint> place) =>
        place.Value.Depot is { } name ? PlaceOf(new Located<string>(name, place.Place, place.Path)) : place.Value.At;

    /// <summary>The location of a named depot. For an unknown name, reports a problem and returns null.</summary>
    private Vec3? PlaceOf(Located<string> name)
    {
        if (_depots.TryGetValue(name.Value, out Vec3 place))
        {
            return place;
        }

        Report(name.Problem(
            $"\"{name.Value}\", which is no depot", "the name of a depot",
            Suggestion.DidYouMean(name.Value, Sections.Depots!.Select(d => d.Key))));
        return null;
    }

    private LoadVector LoadOf(Located<Amounts> amounts)
    {
        Span<long> load = stackalloc long[LoadVector.MaxDimensions];
        foreach ((string name, double amount) in amounts.Value)
        {
            int dimension = _dimensions.IndexOf(name);
            if (dimension < 0)
            {
                Report(amounts.Problem(
                    $"\"{name}\", which no vehicle can carry",
                    "a dimension of the vehicles' capacity",
                    Suggestion.DidYouMean(name, _dimensions) ?? "dimensions are " + string.Join(", ", _dimensions)));
                continue;
            }

            load[dimension] = (long)Math.Round(amount * LoadVector.Scale);
        }

        return LoadVector.Of(load);
    }

    private bool Require(bool isMet, string section, string found, string expected)
    {
        if (!isMet)
        {
            scenario.Problem(section, found, expected);
        }

        _isGood &= isMet;
        return isMet;
    }

    private void Report(Problem problem)
    {
        scenario.Problem(problem);
        _isGood = false;
    }
}
