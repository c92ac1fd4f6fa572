using System.Text.Json;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Forks;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Travel;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Runs;

/// <summary>
/// Reads the legs and services of a run. Produces the kind's metrics, the plan in the format of the public checkers
/// (one route per tour), and the plot with routes on the map and a Gantt chart of the vehicles.
/// </summary>
internal sealed class LogisticsReader(FleetPlan plan, string name, BestKnown? best)
    : IRunReader, IPlanSource, IPlotSource, IActivitySource, IAdviceSource, IRouteSource
{
    /// <summary>The average number of call-and-reply exchanges in one round of re-auction.</summary>
    private const int StepsOfRound = 12;

    /// <summary>If more vehicles than this are used, per-vehicle metrics are omitted, since the web page keeps every
    /// metric for many points in time.</summary>
    private const int MaxVehicles = 500;

    /// <summary>One log per vehicle. The specs omit <c>Roads</c>, because snapshots do not store roads and a restored
    /// log must equal the original.</summary>
    private readonly VehicleLog[] _logs = [.. plan.Fleet.Select(v => new VehicleLog(v with { Roads = null }))];
    private readonly List<(double Seconds, int Vehicle)> _failures = [];
    private readonly Distribution _lateness = new();
    private readonly HashSet<int> _delivered = [];
    private readonly HashSet<int> _servedLate = [];

    /// <summary>The cost of each priced order that a dispatcher has given up; null if there is none.</summary>
    private SortedDictionary<int, double>? _givenUp;
    private readonly DisclosureLog _disclosure = new();
    private readonly RideLog _rides = new();
    private long _doneLate;
    private long _onTime;

    /// <summary>How many of the stops counted in <see cref="_onTime"/> ended a ride that exceeded its limit.</summary>
    private long _lateByRide;
    private long _served;
    private long _unordered;
    private long _deliveredAgain;
    private long _rounds;
    private long _improvements;
    private long _swaps;
    private long _missedRounds;
    private long _plannedRounds;
    private long _calls;
    private long _lastCallMicros;
    private long _transfers;
    private long _plannings;
    private long _planningEffort;
    private long _strandedLoads;
    private long _broughtOn;
    private long _lateMicros;
    private double _loadKilometres;
    private double _costOfLateness;

    [Transient]
    public required Func<RouteSheetRecorder> NewRoutes { get; init; }

    /// <summary>The requests as declared in the scenario; empty for a benchmark instance.</summary>
    [Transient]
    public IReadOnlyList<RequestDeclaration> Declared { get; init; } = [];

    /// <inheritdoc cref="LogisticsSections.DailyCosts"/>
    [Transient]
    public double DailyCosts { get; init; }

    /// <summary>Whether the run is a sample day of a fleet comparison.</summary>
    [Transient]
    public bool IsSampleDay { get; init; }

    /// <summary>For a fork, the earlier plans, oldest first.</summary>
    [Transient]
    public IReadOnlyList<(SimTime Until, FleetPlan Plan)> Past { get; set; } = [];

    public IReadOnlyList<string> Advice => _missedRounds == 0 ? [] :
    [
        Invariant($"The day began after {_plannedRounds - _missedRounds:N0} of {_plannedRounds:N0} ")
        + "rounds of re-auction, so the routes may be longer than necessary. The longer the network's latency, the "
        + Invariant($"longer a round takes; \"planning: {Math.Ceiling(PlanningForAllRounds() / 60e6)}min\" ")
        + "would be enough for all.",
    ];

    public VehicleLog LogOf(int vehicle) => _logs[vehicle];

    public void OnEvent(in EventRecord record)
    {
        _disclosure.OnEvent(record, plan);
        _rides.OnEvent(record, plan);
        int vehicle = FleetAgentIds.IndexOf(record.Agent);
        switch (record.Event)
        {
            case LegDriven leg:
                _logs[vehicle].Add(leg, record.Time);
                _loadKilometres += leg.LoadPermille / 1000.0 * leg.Millimetres / 1e6;
                break;
            case StopServed stop:
                _logs[vehicle].Add(stop, record.Time);
                Count(stop);
                break;
            case TaskCompleted done when _servedLate.Contains(done.Task.Number)
                || done.CompletedAt > FleetPlan.TaskOf(plan.Requests[done.Task.Number], plan.Day).Due:
                _doneLate++;
                break;
            case TaskFailed failed when Declared.ElementAtOrDefault(failed.Task.Number)?.CostIfUnserved is double cost:
                (_givenUp ??= [])[failed.Task.Number] = cost;
                break;
            case BreakBegan rest:
                _logs[vehicle].Spend(record.Time, rest.Until, ActivityType.Break);
                _logs[vehicle].NoteBreak(rest.Number);
                break;
            case VehicleCharged charge:
                _logs[vehicle].Spend(charge.Began, record.Time, ActivityType.Charging);
                break;
            case PlaceLeft visit:
                _logs[vehicle].Add(visit);
                break;
            case TourBegan:
                _logs[vehicle].BeginTour(record.Time);
                break;
            case TourEnded:
                _logs[vehicle].EndTour(record.Time);
                break;
            case LoadStranded:
                _strandedLoads++;
                break;
            case BrokeDownOnTour breakdown:
                _broughtOn += breakdown.Aboard;
                break;
            case AgentCrashed when plan.Kept.Past?.IsDown(vehicle) == true && record.Time.Micros == plan.Kept.Now:
                break;
            case AgentCrashed or BreakdownRecalled when (uint)vehicle < _logs.Length:
                _failures.Add((record.Time.Seconds, vehicle));
                _logs[vehicle].BreakDown(record.Time);
                break;
            case ReauctionEnded ended:
                _rounds += ended.Rounds;
                _improvements += ended.Improvements;
                _swaps += ended.Swaps;
                break;
            case ReauctionCutShort cut:
                _missedRounds = cut.Planned - cut.Rounds;
                _plannedRounds = cut.Planned;
                break;
            case RoutesPlanned planned:
                _plannings++;
                _planningEffort += planned.Effort;
                break;
            case TaskAwarded awarded when awarded.Attempt > 1:
                _transfers++;
                break;
            case TaskAwarded when record.Time.Micros < plan.PlanningEndMicros:
                _calls++;
                _lastCallMicros = record.Time.Micros;
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        double kilometres = _logs.Sum(l => l.Millimetres) / 1e6;
        int used = _logs.Count(l => l.Tours.Count > 0);
        metrics.Set(CommonMetrics.DistanceKm, kilometres);
        metrics.Set(CommonMetrics.DistanceMaxKm, _logs.Select(l => l.Millimetres).DefaultIfEmpty().Max() / 1e6);
        metrics.Set(FleetMetrics.VehiclesUsed, used);
        metrics.Set(FleetMetrics.VehiclesTours, _logs.Sum(l => l.Tours.Count));
        metrics.Set(FleetMetrics.VehiclesBackSeconds, used > 0 ? _logs.Max(log => log.DoneAt.Seconds) : double.NaN);
        metrics.Set(FleetMetrics.RequestsTotal, plan.Requests.Count - plan.Cancelled.Count);
        metrics.Set(CommonMetrics.RequestsLate, _doneLate);
        metrics.Set(FleetMetrics.RequestsServed, _delivered.Count);
        if (IsSampleDay)
        {
            metrics.Set(FleetMetrics.RequestsOnTime, _delivered.Count(order => !_servedLate.Contains(order)));
        }

        // Count repeated deliveries from the stops, since the dispatcher misses those not reported before the run ends.
        if (_deliveredAgain > 0)
        {
            metrics.Set(CommonMetrics.TasksRedundant, _deliveredAgain);
        }

        metrics.Set(FleetMetrics.StopsServed, _served);
        long punctual = _onTime - _lateByRide - _unordered;
        metrics.Set(FleetMetrics.StopsOnTimeShare, (double)punctual / (_served - _unordered));
        metrics.Set(FleetMetrics.StopsLate, _served - _onTime);
        metrics.Set(FleetMetrics.StopsTardinessSeconds, _lateMicros / 1e6);
        metrics.Set(FleetMetrics.VehiclesStandingHours, _logs.Sum(l => l.StoodMicros) / 3.6e9);
        _lateness.Report(metrics, FleetMetrics.StopsLatenessSeconds);
        metrics.Set(FleetMetrics.LoadUtilisation, kilometres > 0 ? _loadKilometres / kilometres : double.NaN);
        var prices = new ForkedCostCalculator(plan, Past);
        double ofVehicles = (_logs.Select(prices.CostOf).Sum() / 1e9) + DailyCosts;
        double ofUnserved = _givenUp?.Where(order => !_delivered.Contains(order.Key)).Sum(order => order.Value) ?? 0;
        metrics.Set(CommonMetrics.CostTotal, ofVehicles + _costOfLateness + ofUnserved);
        if (Declared.Any(order => order.CostPerLateMinute is not null))
        {
            metrics.Set(FleetMetrics.CostLateness, _costOfLateness);
        }

        if (Declared.Any(order => order.CostIfUnserved is not null))
        {
            metrics.Set(FleetMetrics.CostUnserved, ofUnserved);
        }

        if (DailyCosts > 0)
        {
            metrics.Set(FleetMetrics.CostDaily, DailyCosts);
        }

        if (prices.HasWages)
        {
            metrics.Set(FleetMetrics.VehiclesWorkingHours, _logs.Sum(l => l.WorkedMicros) / 3.6e9);
            metrics.Set(FleetMetrics.CostWages, _logs.Select(prices.WagesOf).Sum() / 1e9);
        }

        metrics.Set(FleetMetrics.ReauctionRounds, _rounds);
        metrics.Set(FleetMetrics.ReauctionImprovements, _improvements);
        metrics.Set(FleetMetrics.ReauctionSwaps, _swaps);
        if (_missedRounds > 0)
        {
            metrics.Set(FleetMetrics.ReauctionRoundsMissed, _missedRounds);
        }

        if (_plannings > 0)
        {
            metrics.Set(FleetMetrics.PlanningSessions, _plannings);
            metrics.Set(FleetMetrics.PlanningEffort, _planningEffort);
        }

        _rides.Report(metrics, plan);
        _disclosure.Report(metrics, plan);
        metrics.Set(FleetMetrics.RequestsPassedOn, _transfers);
        metrics.Set(FleetMetrics.BreakdownsLoadsStranded, _strandedLoads);
        metrics.Set(FleetMetrics.BreakdownsLoadsKept, _broughtOn);
        foreach ((int v, VehicleLog log) in _logs.Index().Where(l => used <= MaxVehicles && l.Item.Tours.Count > 0))
        {
            log.Report(metrics, prices.CostOf(log, v));
        }

        if (best is not null)
        {
            metrics.Set(FleetMetrics.GapVehicles, used - best.Vehicles);
            metrics.Set(FleetMetrics.GapDistancePercent, 100 * ((kilometres / best.Distance) - 1));
        }
    }

    public string PlanJson()
    {
        IEnumerable<string> routes = _logs.SelectMany(l => l.Tours).Where(t => t.Nodes.Count > 0)
            .Select(tour => $"\n  [{string.Join(", ", tour.Nodes)}]");
        string vehicles = JsonSerializer.Serialize(
            _logs.SelectMany((log, v) => log.Tours.Where(t => t.Nodes.Count > 0).Select(_ => plan.Fleet[v].Name)));
        return $"{{\"instance\": \"{name}\", \"routes\": [{string.Join(',', routes)}\n], \"vehicles\": {vehicles}}}\n";
    }

    public IRouteReader NewRouteReader() => Past.Count == 0 ? NewRoutes() : new RepricedRouteReader(
        NewRoutes(), new LogisticsReader(plan, name, best) { NewRoutes = NewRoutes }, plan,
        new ForkedCostCalculator(plan, Past));

    public RunPlot Plot(IReadOnlyList<string> agentNames) =>
        new LogisticsPlotBuilder(plan.Fleet, plan.Requests, _logs, _failures).Draw(name);

    public IEnumerable<GanttBar> Activities() => _logs.SelectMany((log, vehicle) => log.Bars().Select(
        s => new GanttBar(FleetAgentIds.Vehicle(vehicle).Index, s.From, s.To, s.What)));

    /// <summary>Estimates the planning time, in microseconds, that all re-auction rounds would need, from how long
    /// calls for bids and rounds took in this run.</summary>
    private double PlanningForAllRounds()
    {
        long held = _plannedRounds - _missedRounds;
        double call = (double)_lastCallMicros / Math.Max(1, _calls);
        int known = plan.Requests.Count(r => r.ReleaseMicros < plan.PlanningEndMicros);
        double round = held > 0 ? (plan.PlanningEndMicros - _lastCallMicros) / (double)held : StepsOfRound * call;
        long answers = 20 * plan.ContractNet.ReplyWithin.Micros;
        return (known * call) + (_plannedRounds * round) + answers;
    }

    private void Count(StopServed stop)
    {
        // Loading or unloading in a depot does not count as a served stop; routes only list it if depots differ.
        bool isInDepot = stop.Node > 0 && (stop.Kind, Declared.ElementAtOrDefault(stop.Request))
            is (StopKind.Pickup, { Pickup: null }) or (StopKind.Delivery, { Delivery: null });
        _served += isInDepot ? 0 : 1;

        // A pickup that no order specifies (at a broken-down vehicle or the depot) cannot be late, so it is left out of
        // the on-time share.
        _unordered += stop.Node < 0 && stop.LateMicros == 0 ? 1 : 0;

        // Fetching a return from a broken-down vehicle is a second collection, at another location: it is no repeated
        // delivery.
        bool isFetched = stop.Kind == StopKind.Pickup
            || (stop.Kind == StopKind.Collection && stop.At != plan.Requests[stop.Request].Delivery.Place);
        _deliveredAgain += isFetched || _delivered.Add(stop.Request) ? 0 : 1;
        _onTime += stop.LateMicros == 0 && !isInDepot ? 1 : 0;
        _lateMicros += stop.LateMicros;
        _costOfLateness += Declared.ElementAtOrDefault(stop.Request)?.CostOfLateness(stop.LateMicros) ?? 0;
        if (_rides.LatenessOf(stop) > 0)
        {
            _lateByRide += stop is { LateMicros: 0, Node: >= 0 } && !isInDepot ? 1 : 0;
            _servedLate.Add(stop.Request);
        }

        if (stop.LateMicros > 0)
        {
            _lateness.Add(stop.LateMicros / 1e6);
        }
    }
}

internal sealed class Tour
{
    public SimTime Began { get; init; }

    /// <summary>The nodes served, in order.</summary>
    public List<int> Nodes { get; } = [];

    /// <summary>The tour's start, followed by the end point of each leg.</summary>
    public List<Vec3> Way { get; } = [];
}

internal sealed class VehicleLog(VehicleSpec vehicle)
{
    /// <summary>The length of each span of driving, millimetres; null in runs of older versions.</summary>
    private List<long>? _legs;

    /// <summary>The vehicle's queueing, loading and charging at shared places, kept apart from its time on tour; null
    /// if there was none.</summary>
    private List<(double From, double To, ActivityType What)>? _atPlaces;
    private SimTime _busyUntil;
    private SimTime _brokeDown;

    /// <summary>The breaks with a window that the driver has had, one bit each.</summary>
    private ulong _rested;

    /// <summary>The end of the <see cref="LastBreaks"/>, if the tour that ended last is followed by no other.</summary>
    private SimTime _restsUntil;
    private long _drivingMicros;
    private Vec3? _door;
    private int _atSameDoor;

    public List<Tour> Tours { get; } = [];

    /// <summary>The vehicle's activities on tour, with start and end in seconds, for the Gantt chart.</summary>
    public List<(double From, double To, ActivityType What)> Spans { get; } = [];

    public List<(Vec3 At, StopKind Kind, int Request)> Stops { get; } = [];

    public long Millimetres { get; private set; }

    /// <summary>Time on tour, microseconds.</summary>
    public long WorkedMicros { get; private set; }

    public SimTime BusyUntil => _busyUntil;

    /// <summary>The end of the last activity on tour, or of the breaks after it.</summary>
    public SimTime DoneAt => SimTime.Max(_busyUntil, _restsUntil);

    /// <summary>The number of stops. Consecutive orders at one address count as one stop; loading in the vehicle's own
    /// depot does not count.</summary>
    public int Served => Stops.Count(s => (s.At, s.Kind) != (vehicle.Depot, StopKind.Pickup)) - _atSameDoor;

    public VehicleUse Use => new(Tours.Count, Millimetres, WorkedMicros, _drivingMicros);

    /// <summary>Highest utilisation of the capacity, thousandths.</summary>
    public int FullestPermille { get; private set; }

    /// <summary>Idle time on tour, microseconds.</summary>
    public long StoodMicros { get; private set; }

    /// <summary>Reports the vehicle's own metrics. Its hours are those from leaving the depot to the return.</summary>
    public void Report(MetricSet metrics, double cost)
    {
        metrics.Set(FleetMetrics.VehicleStops.Of(vehicle.Name), Served);
        metrics.Set(FleetMetrics.VehicleDistanceKm.Of(vehicle.Name), Millimetres / 1e6);
        metrics.Set(FleetMetrics.VehicleHours.Of(vehicle.Name), Spans.Sum(s => s.To - s.From) / 3600);
        metrics.Set(FleetMetrics.VehicleLoadShare.Of(vehicle.Name), FullestPermille / 1e3);
        metrics.Set(FleetMetrics.VehicleCost.Of(vehicle.Name), cost / 1e9);
    }

    /// <summary>The vehicle's tours, distance and times up to <paramref name="at"/>. A leg in progress then counts
    /// proportionally.</summary>
    public VehicleUse UseUntil(SimTime at)
    {
        double Before((double From, double To, ActivityType) span) =>
            Math.Max(0, Math.Min(span.To, at.Seconds) - span.From);
        (double From, double To, ActivityType)[] legs = [.. Spans.Where(s => s.What == ActivityType.Driving)];
        double way = legs.Zip(_legs ?? [], (leg, mm) => mm * Before(leg) / Math.Max(1e-6, leg.To - leg.From)).Sum();
        return new(
            Tours.Count(t => t.Began < at), (long)Math.Round(way), (long)Math.Round(Spans.Sum(Before) * 1e6),
            (long)Math.Round(legs.Sum(Before) * 1e6));
    }

    /// <summary>The path of each tour, along the streets if the vehicle has any.</summary>
    public Vec3[][] PathsOf(VehicleSpec withRoads)
    {
        int leg = 0;
        List<Vec3[]> paths = [];
        foreach (IReadOnlyList<Vec3> way in Tours.Select(tour => tour.Way))
        {
            List<Vec3> path = [way[0]];
            for (int to = 1; to < way.Count; to++)
            {
                long millimetres = _legs?.ElementAtOrDefault(leg) ?? 0;
                path.AddRange(StreetPathFinder.PathOf(withRoads, way[to - 1], way[to], millimetres));
                leg++;
            }

            paths.Add([.. path]);
        }

        return [.. paths];
    }

    /// <summary>The Gantt bars: the <see cref="Spans"/> plus the visits to shared places, in time order. Queueing time
    /// is cut out of the "standing" bars.</summary>
    public IEnumerable<(double From, double To, ActivityType What)> Bars() =>
        _atPlaces is null ? Spans : Spans.SelectMany(WithoutQueues).Concat(_atPlaces).OrderBy(span => span.From);

    public void Add(PlaceLeft visit)
    {
        if (visit.Began > visit.Joined)
        {
            (_atPlaces ??= []).Add((visit.Joined.Seconds, visit.Began.Seconds, ActivityType.Queueing));
        }

        if (visit.For != StayFor.Stops && visit.Until > visit.Began)
        {
            (_atPlaces ??= []).Add((visit.Began.Seconds, visit.Until.Seconds, visit.Activity));
        }
    }

    public void BreakDown(SimTime at) => _brokeDown = at;

    public void NoteBreak(int number) => _rested |= number == BreakBegan.ByRule ? 0 : 1UL << number;

    public void EndTour(SimTime at)
    {
        if (vehicle.Duty is { } rules)
        {
            _restsUntil = new SimTime(LastBreaks.Of(rules, _rested, at.Micros).LastOrDefault().End);
        }
    }

    public void BeginTour(SimTime at)
    {
        var inDepot = new DutyLog(0, 0, 0) { Back = _busyUntil.Micros, Rested = _rested };
        _rested = vehicle.Duty?.RestedBy(inDepot, at.Micros) ?? 0;
        _restsUntil = default;
        Tours.Add(new Tour { Began = at, Way = { vehicle.Depot } });
        _busyUntil = at;
        _door = null;
    }

    public void Add(LegDriven leg, SimTime ended)
    {
        Millimetres += leg.Millimetres;
        (_legs ??= []).Add(leg.Millimetres);
        FullestPermille = Math.Max(FullestPermille, leg.LoadPermille);

        // Older runs recorded the leg of a breakdown after the repair.
        _drivingMicros += ((_brokeDown > leg.Departed ? _brokeDown : ended) - leg.Departed).Micros;
        Tours[^1].Way.Add(leg.To);
        Spend(leg.Departed, ended, ActivityType.Driving);
    }

    public void Add(StopServed stop, SimTime ended)
    {
        // A visit to the depot, node 0, is listed once, and only between two trips.
        if (stop.Node > 0 || (stop.Node == 0 && Tours[^1].Nodes is [.., not 0]))
        {
            Tours[^1].Nodes.Add(stop.Node);
        }

        Stops.Add((stop.At, stop.Kind, stop.Request));
        Vec3? before = _door;
        _door = (stop.At, stop.Kind) == (vehicle.Depot, StopKind.Pickup) ? null : stop.At;
        _atSameDoor += _door is not null && _door == before && vehicle.Duty is not { CountsTasks: true } ? 1 : 0;
        Spend(stop.Began, ended, stop.LateMicros > 0 ? ActivityType.LateService : ActivityType.Service);
    }

    /// <summary>Records an activity on tour. Any gap since the previous activity is recorded as standing time.
    /// </summary>
    public void Spend(SimTime from, SimTime until, ActivityType what)
    {
        if (from == until && until < _busyUntil)
        {
            // After a fork during a break, the vehicle drives an empty leg to its own position; the leg adds no working
            // time.
            Spans.Add((from.Seconds, until.Seconds, what));
            return;
        }

        if (from > _busyUntil)
        {
            StoodMicros += (from - _busyUntil).Micros;
            Spans.Add((_busyUntil.Seconds, from.Seconds, ActivityType.Standing));
        }

        WorkedMicros += (until - _busyUntil).Micros;
        _busyUntil = until;
        Spans.Add((from.Seconds, until.Seconds, what));
    }

    private IEnumerable<(double From, double To, ActivityType What)> WithoutQueues(
        (double From, double To, ActivityType What) span)
    {
        bool isStanding = span.What == ActivityType.Standing;
        foreach ((double from, double to, _) in _atPlaces!.Where(wait => isStanding && wait.From < span.To))
        {
            if (from > span.From)
            {
                yield return span with { To = from };
            }

            span.From = Math.Max(span.From, to);
        }

        if (!isStanding || span.From < span.To)
        {
            yield return span;
        }
    }
}

/// <summary>The plot of a run: routes on the map, and a Gantt chart of the vehicles.</summary>
internal sealed class LogisticsPlotBuilder(
    IReadOnlyList<VehicleSpec> fleet, IReadOnlyList<TransportRequest> requests, VehicleLog[] logs,
    List<(double Seconds, int Vehicle)> failures)
{
    /// <summary>Stops are labelled on the map only up to this many requests; more labels would hide the routes.
    /// </summary>
    private const int MostNamed = 12;

    private readonly int[] _used = [.. logs.Index().Where(log => log.Item.Tours.Count > 0).Select(log => log.Index)];

    public RunPlot Draw(string name) =>
        new(name, [Map() with { Ground = LogisticsScene.OnStreets(fleet, new()) }, Gantt()]);

    /// <summary>Whether a stop is drawn as a pickup. A collection without a load is only a visit, and is not.</summary>
    private bool IsPickup(StopKind kind, int request) =>
        kind == StopKind.Pickup || (kind == StopKind.Collection && requests[request].IsReturn);

    private string NameOf(int request) => requests.Count <= MostNamed ? requests[request].Name : "";

    private MapPanel Map() => new(
        "Routes",
        [.. _used.SelectMany(v => logs[v].PathsOf(fleet[v]).Select(path => new Track(fleet[v].Name, path, v)))],
        [
            .. LogisticsScene.DepotsOf(fleet),
            .. from v in _used
               from stop in logs[v].Stops
               let kind = IsPickup(stop.Kind, stop.Request) ? MarkKind.Pickup : MarkKind.Delivery
               select new Mark(NameOf(stop.Request), stop.At, kind) { Colour = v },
            .. failures.Select(f => new Mark(Breakdown(f.Vehicle), PlaceAt(f.Seconds, f.Vehicle), MarkKind.Failure)
            {
                Colour = f.Vehicle,
            }),
        ]);

    private GanttPanel Gantt() => new(
        "Vehicles",
        [.. _used.Select(v => fleet[v].Name)],
        [.. _used.SelectMany(BarsOf)],
        [.. failures.Select(f => new Moment(f.Seconds, Breakdown(f.Vehicle)))]);

    private IEnumerable<GanttBar> BarsOf(int vehicle, int row) =>
        logs[vehicle].Bars().Select(span => new GanttBar(row, span.From, span.To, span.What));

    private string Breakdown(int vehicle) => fleet[vehicle].Name + " broke down";

    /// <summary>Position of a vehicle at its breakdown: the end of the last leg that began before.</summary>
    private Vec3 PlaceAt(double seconds, int vehicle)
    {
        int legs = logs[vehicle].Spans.Count(s => s.What == ActivityType.Driving && s.From <= seconds);
        return logs[vehicle].Tours.SelectMany(t => t.Way.Skip(1)).Take(legs).LastOrDefault(fleet[vehicle].Depot);
    }
}
