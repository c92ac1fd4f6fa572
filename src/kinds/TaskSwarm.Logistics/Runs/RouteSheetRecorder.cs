using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Travel;

namespace TaskSwarm.Logistics.Runs;

/// <summary>Records the stops of each vehicle, for route sheets.</summary>
internal sealed class RouteSheetRecorder(FleetPlan plan, LogisticsSections sections, TimeOfDayConverter days)
    : IRouteReader
{
    private const int Nobody = -1;

    private readonly VehicleStopRecorder[] _diaries = [.. plan.Fleet.Select(v => new VehicleStopRecorder(v))];
    private readonly int[] _carriers = [.. Enumerable.Repeat(Nobody, plan.Requests.Count)];

    /// <summary>By vehicle, the requests whose loads are aboard, in the order of their loading.</summary>
    private readonly List<int>[] _loads = [.. plan.Fleet.Select(_ => new List<int>())];
    private readonly Dictionary<int, int> _formerCarriers = [];
    private readonly SheetNoteCellBuilder _notes = new();
    private readonly int[] _charges = new int[plan.Fleet.Count];
    private readonly RideLog _rides = new();
    private double _costOfLateness;
    private readonly (VehicleGroup? Group, long? Id)[] _declared =
    [
        .. from vehicles in sections.Vehicles ?? []
           from number in Enumerable.Range(0, vehicles.Count)
           from shift in Enumerable.Range(0, vehicles.ShiftsOn(days))
           select (vehicles, vehicles.Id + number),
    ];

    /// <summary>The scenario's <c>fromPlan.now</c>: the time of day up to which the given plan reports what has
    /// happened. Null if not set.</summary>
    public SimDuration? PlannedFrom => sections.Now;

    public DrivenRoutes Routes
    {
        get
        {
            string[] names = sections.Instance is null ? [.. FleetSectionsReader.Dimensions(sections)] : ["1"];
            RouteOrder[] orders = plan.Requests.Select(r => OrderOf(r, names.Length)).ToArray();
            IEnumerable<DrivenTour> tours =
                from v in Enumerable.Range(0, _diaries.Length)
                let declared = _declared.ElementAtOrDefault(v)
                from tour in _diaries[v].Tours(declared.Id ?? v, stop => ToStop(v, stop, orders, names.Length))
                select tour with { HasSeveralShifts = declared.Group?.ShiftsOn(days) > 1 };
            return new DrivenRoutes([.. tours], orders, names, new SimTime(days.Start))
            {
                CostOfLateness = _costOfLateness,
                BreakdownsOffTour =
                [
                    .. _diaries.SelectMany((diary, v) => diary.BreakdownsOffTour.Select(
                        stop => (plan.Fleet[v].Name, ToStop(v, stop, orders, names.Length)))),
                ],
                Delays =
                [
                    .. from vehicle in plan.Fleet.Index()
                       from delay in plan.Kept.PastOf(vehicle.Index)?.Delays ?? []
                       select new RouteDelay(vehicle.Item.Name, InstantOf(delay.From), InstantOf(delay.Until)),
                ],
            };
        }
    }

    public void OnEvent(in EventRecord record)
    {
        int vehicle = FleetAgentIds.IndexOf(record.Agent);
        if ((uint)vehicle >= (uint)_diaries.Length)
        {
            return;
        }

        _rides.OnEvent(record, plan);
        if (record.Event is StopServed { LateMicros: > 0 } late)
        {
            _costOfLateness += sections.Requests?[late.Request].CostOfLateness(late.LateMicros) ?? 0;
        }

        VehicleStopRecorder diary = _diaries[vehicle];
        switch (record.Event)
        {
            case TourBegan:
                diary.Begin(record.Time);
                break;
            case TaskStarted started when plan.Requests[started.Task.Number] is { IsReturn: false } asked
                && (asked.Pickup is null || LiesInDepot(asked.Id))
                && _carriers[asked.Id] == Nobody && !_formerCarriers.ContainsKey(asked.Id):
                Load(started.Task.Number, vehicle);
                diary.NoteLoadAtStart();
                break;
            case TaskStarted started when _carriers[started.Task.Number] != vehicle:
                Strand(started.Task.Number);
                break;
            case LegDriven leg:
                diary.Drive(leg, record.Time);
                break;
            case StopServed { Kind: StopKind.Pickup } stop
                when diary.IsLoading && LiesInDepot(stop.Request) && !_formerCarriers.ContainsKey(stop.Request):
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
                StopServed served = stop with { LateMicros = _rides.LatenessOf(stop) };
                diary.Serve(served, record.Time, kind, isTakenOver ? plan.Fleet[former].Name : null);
                break;
            case QueueJoined queue:
                diary.Queue(queue);
                break;
            case StopFailed failed:
                diary.Fail(failed, record.Time);
                break;
            case BreakBegan rest:
                diary.Pause(RouteStopKind.Break, record.Time, rest.Until, new StopLabel(rest.Number, null));
                break;
            case VehicleCharged charge:
                string? charger = sections.Chargers?.FirstOrDefault(c => c.Value == charge.At).Key;
                var label = new StopLabel(FreeBreakIds(vehicle).ElementAt(_charges[vehicle]++), charger);
                diary.Pause(RouteStopKind.Charge, charge.Began, record.Time, label);
                break;
            case TourEnded:
                foreach (int request in _loads[vehicle].ToArray())
                {
                    Unload(request);
                }

                diary.End(record.Time);
                break;
            case AgentCrashed crash:
                diary.BreakDown(record.Time, crash.UpAt, [.. _loads[vehicle]]);
                break;
            case BreakdownRecalled recalled:
                diary.BreakDown(record.Time, recalled.UpAt, [.. _loads[vehicle]]);
                foreach (int request in recalled.Stranded)
                {
                    Strand(request);
                }

                break;
        }
    }

    /// <summary>Puts a request's load aboard a vehicle, and removes it from any broken-down vehicle that carried it.
    /// </summary>
    private void Load(int request, int vehicle)
    {
        if (_carriers[request] != vehicle)
        {
            Strand(request);
            _carriers[request] = vehicle;
            _loads[vehicle].Add(request);
            _diaries[vehicle].Change(plan.Requests[request].Load);
        }
    }

    private void Strand(int request)
    {
        if (_carriers[request] != Nobody)
        {
            _formerCarriers[request] = _carriers[request];
            _diaries[_carriers[request]].Strand(request);
            Unload(request);
        }
    }

    private void Unload(int request)
    {
        if (_carriers[request] != Nobody)
        {
            _diaries[_carriers[request]].Change(-plan.Requests[request].Load);
            _loads[_carriers[request]].Remove(request);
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

    private RouteStop ToStop(int vehicle, RecordedStop stop, RouteOrder[] orders, int count)
    {
        var way = new RouteStop(stop.Kind, stop.Place, stop.Arrived, stop.Began, stop.Served)
        {
            Left = stop.Left,
            Aboard = Amounts(stop.Aboard, count),
            Metres = stop.Millimetres / 1e3,
            Driving = stop.Driving,
            Way = StreetPathFinder.Of(plan.Fleet[vehicle].Roads) is null ? [] : [.. stop.Legs.SelectMany(
                leg => StreetPathFinder.PathOf(plan.Fleet[vehicle], leg.From, leg.To, leg.Millimetres)).SkipLast(1)],
            Label = stop.Kind switch
            {
                RouteStopKind.Break => BreakLabel(vehicle, (int)stop.Label.Id!),
                RouteStopKind.Start => StartLabel(_declared.ElementAtOrDefault(vehicle).Group),
                _ => stop.Label,
            },
            Queued = stop.Queued,
            TakenFrom = stop.TakenFrom,
            Stranded = [.. stop.Stranded.Select(request => orders[request])],
        };
        if (stop.Request == Nobody)
        {
            return way;
        }

        if (stop.Failure is { } reason)
        {
            RouteOrder tried = orders[stop.Request];
            StopLabel door = stop.Place == tried.Pickup ? tried.PickupLabel : tried.DeliveryLabel;
            return way with { Failure = (tried, reason), Label = door };
        }

        // A pickup at a broken-down vehicle is not at the order's site, so it has no time window.
        TransportRequest asked = plan.Requests[stop.Request];
        ServiceSite? site = stop.Kind == RouteStopKind.Pickup && !asked.IsReturn ? asked.Pickup : asked.Delivery;
        if (site?.Place != stop.Place)
        {
            site = null;
        }

        long setup = Math.Clamp(
            (stop.Served - stop.Began).Micros - (site?.ServiceMicros ?? 0), 0, site?.SetupMicros ?? 0);
        long early = Math.Min(setup, site?.EarlySetupMicros ?? 0);
        TimeWindow window = site?.Windows?.LastOrDefault(w => w.Ready <= stop.Began.Micros + early, site.Window)
            ?? site?.Window ?? TimeWindow.Always;
        RouteOrder order = orders[stop.Request];
        StopLabel label = site == asked.Delivery ? order.DeliveryLabel : order.PickupLabel;
        return way with
        {
            Order = order,
            Label = site is null ? default : label,
            Setup = new SimDuration(setup),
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

    /// <summary>The ids that no break of a vehicle has. VROOM's format lists charging among the breaks.</summary>
    private IEnumerable<long> FreeBreakIds(int vehicle) =>
        Enumerable.InfiniteSequence(1L, 1L).Except(_declared[vehicle].Group?.BreakIds() ?? []);

    private static SimTime? InstantOf(long? micros) => micros is { } at ? new SimTime(at) : null;

    private static double[] Amounts(LoadVector load, int count) =>
        [.. Enumerable.Range(0, count).Select(d => load[d] / (double)LoadVector.Scale)];
}
