using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Travel;

namespace TaskSwarm.Logistics.Runs;

/// <summary>Records the stops of each vehicle, for route sheets.</summary>
internal sealed class RouteReader(FleetPlan plan, LogisticsSections sections, WorkingDays days) : IRouteReader
{
    private const int Nobody = -1;

    private readonly VehicleDiary[] _diaries = [.. plan.Fleet.Select(v => new VehicleDiary(v))];
    private readonly int[] _carriers = [.. Enumerable.Repeat(Nobody, plan.Requests.Count)];
    private readonly Dictionary<int, int> _formerCarriers = [];
    private readonly SheetNotes _notes = new();
    private readonly (VehicleGroup? Group, long? Id)[] _declared =
    [
        .. from vehicles in sections.Vehicles ?? []
           from number in Enumerable.Range(0, vehicles.Count)
           from shift in Enumerable.Range(0, vehicles.ShiftsOn(days))
           select (vehicles, vehicles.Id + number),
    ];

    public DrivenRoutes Routes
    {
        get
        {
            string[] names = sections.Instance is null ? [.. DeclaredFleet.Dimensions(sections)] : ["1"];
            RouteOrder[] orders = plan.Requests.Select(r => OrderOf(r, names.Length)).ToArray();
            IEnumerable<DrivenTour> tours = _diaries.SelectMany((diary, v) => diary.Tours(
                _declared.ElementAtOrDefault(v).Id ?? v, stop => ToStop(v, stop, orders, names.Length)));
            return new DrivenRoutes([.. tours], orders, names, new SimTime(days.Start));
        }
    }

    public void OnEvent(in EventRecord record)
    {
        int vehicle = FleetDirectory.IndexOf(record.Agent);
        if ((uint)vehicle >= (uint)_diaries.Length)
        {
            return;
        }

        VehicleDiary diary = _diaries[vehicle];
        switch (record.Event)
        {
            case TourBegan:
                diary.Begin(record.Time);
                break;
            case TaskStarted started when plan.Requests[started.Task.Number] is { IsReturn: false } asked
                && (asked.Pickup is null || LiesInDepot(asked.Id)):
                Load(started.Task.Number, vehicle);
                diary.NoteLoadAtStart();
                break;
            case LegDriven leg:
                diary.Drive(leg, record.Time);
                break;
            case StopServed { Kind: StopKind.Pickup } stop when diary.IsLoading && LiesInDepot(stop.Request):
                break;
            case StopServed stop:
                bool isPickup = stop.Kind == StopKind.Pickup || plan.Requests[stop.Request].IsReturn;
                if (isPickup)
                {
                    Load(stop.Request, vehicle);
                }
                else
                {
                    Unload(stop.Request);
                    diary.Change(plan.Requests[stop.Request].TakenBack);
                }

                RouteStopKind kind = RouteStopKind.Delivery;
                if (isPickup)
                {
                    kind = RouteStopKind.Pickup;
                }
                else if (stop.Kind == StopKind.Collection)
                {
                    kind = RouteStopKind.Visit;
                }

                bool isTakenOver = _formerCarriers.Remove(stop.Request, out int former) && isPickup;
                diary.Serve(stop, record.Time, kind, isTakenOver ? plan.Fleet[former].Name : null);
                break;
            case BreakBegan rest:
                diary.Pause(RouteStopKind.Break, record.Time, rest.Until, new StopLabel(rest.Number, null));
                break;
            case VehicleCharged charge:
                string? charger = sections.Chargers?.FirstOrDefault(c => c.Value == charge.At).Key;
                diary.Pause(RouteStopKind.Charge, charge.Began, record.Time, new StopLabel(null, charger));
                break;
            case TourEnded:
                for (int request = 0; request < _carriers.Length; request++)
                {
                    if (_carriers[request] == vehicle)
                    {
                        Unload(request);
                    }
                }

                diary.End(record.Time);
                break;
            case AgentCrashed:
                diary.BrokeDown = record.Time;
                break;
        }
    }

    /// <summary>Moves a load aboard, also out of the broken vehicle that had it.</summary>
    private void Load(int request, int vehicle)
    {
        if (_carriers[request] != vehicle)
        {
            if (_carriers[request] != Nobody)
            {
                _formerCarriers[request] = _carriers[request];
            }

            Unload(request);
            _carriers[request] = vehicle;
            _diaries[vehicle].Change(plan.Requests[request].Load);
        }
    }

    private void Unload(int request)
    {
        if (_carriers[request] != Nobody)
        {
            _diaries[_carriers[request]].Change(-plan.Requests[request].Load);
            _carriers[request] = Nobody;
        }
    }

    private bool LiesInDepot(int request) => sections.Requests?[request] is { Pickup: null };

    private RouteOrder OrderOf(TransportRequest request, int count)
    {
        RequestDeclaration? written = sections.Requests?[request.Id];
        SiteDeclaration? last = request.IsCollected ? written?.Pickup ?? written?.Delivery : written?.Delivery;
        KeyValuePair<string, string>[]? notes = _notes.Of(written?.Notes);
        return new RouteOrder(
            new TaskId(request.Id), request.Name, LiesInDepot(request.Id) ? null : request.Pickup?.Place,
            request.Delivery.Place, Amounts(request.Load, count))
        {
            PickupLabel = new StopLabel(written?.Pickup?.Id, written?.Pickup?.Address) { Notes = notes },
            DeliveryLabel = new StopLabel(last?.Id, last?.Address) { Notes = notes },
        };
    }

    private RouteStop ToStop(int vehicle, DiaryStop stop, RouteOrder[] orders, int count)
    {
        var way = new RouteStop(stop.Kind, stop.Place, stop.Arrived, stop.Began, stop.Served)
        {
            Left = stop.Left,
            Aboard = Amounts(stop.Aboard, count),
            Metres = stop.Millimetres / 1e3,
            Driving = stop.Driving,
            Way = StreetTravel.Of(plan.Fleet[vehicle].Roads) is null ? [] : [.. stop.Legs.SelectMany(
                leg => StreetTravel.PathOf(plan.Fleet[vehicle], leg.From, leg.To, leg.Millimetres)).SkipLast(1)],
            Label = stop.Kind switch
            {
                RouteStopKind.Break => BreakLabel(vehicle, (int)stop.Label.Id!),
                RouteStopKind.Start => StartLabel(_declared.ElementAtOrDefault(vehicle).Group),
                _ => stop.Label,
            },
            TakenFrom = stop.TakenFrom,
        };
        if (stop.Request == Nobody)
        {
            return way;
        }

        // A load that is fetched from a broken vehicle has no window there.
        TransportRequest asked = plan.Requests[stop.Request];
        ServiceSite? site = stop.Kind == RouteStopKind.Pickup && !asked.IsReturn ? asked.Pickup : asked.Delivery;
        if (site?.Place != stop.Place)
        {
            site = null;
        }

        TimeWindow window = site?.Windows?.LastOrDefault(w => w.Ready <= stop.Began.Micros, site.Window)
            ?? site?.Window ?? TimeWindow.Always;
        RouteOrder order = orders[stop.Request];
        StopLabel label = site == asked.Delivery ? order.DeliveryLabel : order.PickupLabel;
        return way with
        {
            Order = order,
            Label = site is null ? default : label,
            Setup = new SimDuration(Math.Clamp(
                (stop.Served - stop.Began).Micros - (site?.ServiceMicros ?? 0), 0, site?.SetupMicros ?? 0)),
            Opens = window.Ready > 0 ? new SimTime(window.Ready) : null,
            Closes = window.Due < TimeWindow.Latest ? new SimTime(window.Due) : null,
            Late = stop.Late,
        };
    }

    private StopLabel StartLabel(VehicleGroup? group) =>
        new(null, group?.Description) { Notes = _notes.Of(group?.Notes) };

    private StopLabel BreakLabel(int vehicle, int number)
    {
        BreakDeclaration? rest = _declared[vehicle].Group!.BreaksInOrder()?.ElementAtOrDefault(number);
        return new StopLabel(rest?.Id ?? number + 1, rest?.Description);
    }

    private static double[] Amounts(LoadVector load, int count) =>
        [.. Enumerable.Range(0, count).Select(d => load[d] / (double)LoadVector.Scale)];
}

/// <summary>A stop as recorded, without its data from the scenario. The id of a break is its index.</summary>
internal sealed record DiaryStop(
    RouteStopKind Kind, int Request, Vec3 Place, SimTime Arrived, SimTime Began, SimTime Served, SimDuration Late)
{
    public SimTime? Left { get; init; }

    public StopLabel Label { get; init; }

    public string? TakenFrom { get; init; }

    public LoadVector Aboard { get; init; }

    public long Millimetres { get; init; }

    public SimDuration Driving { get; init; }

    public LegDriven[] Legs { get; init; } = [];
}

/// <summary>The stops of one vehicle.</summary>
internal sealed class VehicleDiary(VehicleSpec vehicle)
{
    private readonly List<List<DiaryStop>> _tours = [];
    private LegDriven[] _legs = [];
    private LoadVector _aboard;
    private long _millimetres;
    private SimDuration _driving;
    private Vec3 _position;
    private SimTime _reached;

    /// <summary>Whether its tour has begun, and it is still at its start.</summary>
    public bool IsLoading => _tours is [.., [_]] && _position == vehicle.Depot;

    public SimTime BrokeDown { get; set; } = SimTime.Never;

    /// <summary>Whether it broke down at a stop that it had reached but not served, and has not driven since.
    /// </summary>
    private bool IsLostAtStop => _millimetres > 0 && BrokeDown >= _reached && BrokeDown < SimTime.Never;

    public IEnumerable<DrivenTour> Tours(long number, Func<DiaryStop, RouteStop> toStop)
    {
        List<DiaryStop>[] tours = [.. _tours.Select(
            stops => stops == _tours[^1] && IsLostAtStop ? [.. stops, WithWay(EndAt(BrokeDown))] : stops.ToList())];
        double[] costs = [.. tours.Select(CostOf)];
        if (vehicle.Duty is { } rules && tours.Length > 0)
        {
            AddBreaks(rules, tours);
        }

        return tours.Select(
            (stops, i) => new DrivenTour(vehicle.Name, number, i + 1, costs[i], [.. stops.Select(toStop)]));
    }

    /// <summary>Adds the breaks before, between and after the tours, which are no events. Unless all are due, a sheet
    /// needs one before the first tour only if it ends as the vehicle leaves.</summary>
    private void AddBreaks(DutyRules rules, List<DiaryStop>[] tours)
    {
        ulong rested = _tours.SelectMany(t => t).Where(s => s is { Kind: RouteStopKind.Break, Label.Id: >= 0 })
            .Aggregate(0UL, (bits, s) => bits | (1UL << (int)s.Label.Id!));
        IEnumerable<(int, DriverBreak)> Among(ulong bits) =>
            (rules.Breaks ?? []).Index().Where(b => (bits >> b.Index & 1) == 1);
        long back = 0;
        foreach (List<DiaryStop> tour in tours)
        {
            void Prepend(int number, long begin, long length)
            {
                tour.Insert(1, Break(tour[0], number, begin, length) with { Left = tour[0].Left });
                tour[0] = During(tour[0], new(begin), new(begin));
            }

            long left = tour[0].Began.Micros;
            ulong had = rules.RestedBy(new DutyLog(0, 0, 0) { Back = back, Rested = rested }, left) & ~rested;
            foreach ((int b, (TimeWindow window, long length)) in Among(had).Reverse())
            {
                long begin = tour[0].Began.Micros - length;
                if (rules.TakesAllBreaks || back > 0 || begin <= window.Due)
                {
                    Prepend(b, Math.Min(begin, window.Due), length);
                }
            }

            if (back > 0 && had == 0 && left - back - vehicle.TurnaroundMicros >= rules.BreakAfter?.Takes)
            {
                Prepend(BreakBegan.ByRule, back, rules.BreakAfter.Takes);
            }

            rested |= had;
            back = tour[^1].Served.Micros;
        }

        List<DiaryStop> last = tours[^1];
        foreach ((int b, (TimeWindow window, long length)) in Among(rules.TakesAllBreaks ? ~rested : 0))
        {
            if (last[^1] is { Kind: RouteStopKind.End } end && end.Arrived.Micros <= window.Due)
            {
                DiaryStop rest = Break(end, b, Math.Max(end.Arrived.Micros, window.Ready), length);
                last[^1] = rest with { Arrived = end.Arrived, Aboard = last[^2].Aboard };
                last.Add(EndAt(rest.Served));
            }
        }
    }

    private static DiaryStop During(DiaryStop stop, SimTime from, SimTime until) =>
        stop with { Arrived = from, Began = from, Served = until, Left = until };

    private static DiaryStop Break(DiaryStop at, int number, long begin, long length) =>
        During(at, new(begin), new(begin + length)) with { Kind = RouteStopKind.Break, Label = new(number, null) };

    public void Begin(SimTime at)
    {
        _tours.Add([]);
        Add(new DiaryStop(RouteStopKind.Start, -1, vehicle.Depot, at, at, at, default) { Left = at });
        _position = vehicle.Depot;
    }

    public void Change(LoadVector load) => _aboard += load;

    /// <summary>What lay in the depot is aboard at the start.</summary>
    public void NoteLoadAtStart()
    {
        if (IsLoading)
        {
            _tours[^1][^1] = _tours[^1][^1] with { Aboard = _aboard };
        }
    }

    public void Drive(LegDriven leg, SimTime ended)
    {
        // The leg of a vehicle that breaks down is recorded when it is repaired.
        SimTime until = BrokeDown > leg.Departed ? SimTime.Min(BrokeDown, ended) : ended;
        _millimetres += leg.Millimetres;
        _driving += until - leg.Departed;
        _position = leg.To;
        _reached = ended;
        _legs = [.. _legs, leg];
        _tours[^1][^1] = _tours[^1][^1] with { Left = _tours[^1][^1].Left ?? leg.Departed };
        if (vehicle.HasOpenStart && leg.From == vehicle.Depot)
        {
            _tours[^1][0] = _tours[^1][0] with { Place = leg.To };
        }
    }

    public void Serve(StopServed stop, SimTime ended, RouteStopKind kind, string? takenFrom)
    {
        // A break at the door has the arrival, and lasts until the service.
        bool isAfterBreak = _tours[^1][^1].Kind == RouteStopKind.Break && _driving == default;
        _tours[^1][^1] = isAfterBreak ? _tours[^1][^1] with { Left = stop.Began } : _tours[^1][^1];
        SimTime arrived = isAfterBreak ? stop.Began : stop.Arrived;
        var late = new SimDuration(stop.LateMicros);
        Add(new DiaryStop(kind, stop.Request, stop.At, arrived, stop.Began, ended, late) { TakenFrom = takenFrom });
    }

    /// <summary>Records a break or charging where the vehicle is.</summary>
    public void Pause(RouteStopKind kind, SimTime from, SimTime until, StopLabel label)
    {
        _tours[^1][^1] = _tours[^1][^1] with { Left = _tours[^1][^1].Left ?? from };
        Add(new DiaryStop(kind, -1, _position, from, from, until, default) { Label = label });
    }

    public void End(SimTime at)
    {
        _aboard = LoadVector.Zero;
        Add(EndAt(at));
    }

    private DiaryStop EndAt(SimTime at) => new(RouteStopKind.End, -1, _position, at, at, at, default);

    private DiaryStop WithWay(DiaryStop stop) =>
        stop with { Aboard = _aboard, Millimetres = _millimetres, Driving = _driving, Legs = _legs };

    private double CostOf(List<DiaryStop> stops) => vehicle.CostOf(
        1, stops.Sum(s => s.Millimetres), (stops[^1].Served - stops[0].Arrived).Micros,
        stops.Sum(s => s.Driving.Micros)) / 1e9;

    private void Add(DiaryStop stop)
    {
        _tours[^1].Add(WithWay(stop));
        _millimetres = 0;
        _driving = default;
        _legs = [];
    }
}
