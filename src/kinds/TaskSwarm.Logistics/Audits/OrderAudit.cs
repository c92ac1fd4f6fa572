using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Days;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Logistics.Runs;
using static System.FormattableString;
using static TaskSwarm.Logistics.Audits.FleetAudit;

namespace TaskSwarm.Logistics.Audits;

/// <summary>Checks each stop against its order: time window, service time, capacity, skills, and pickup before
/// delivery.</summary>
/// <param name="plan">The scenario.</param>
/// <param name="units">The names of the scenario's load dimensions.</param>
internal sealed class OrderAudit(FleetPlan plan, LoadUnits units) : RunAudit
{
    private const string Windows = "windows";
    private const string Service = "service";
    private const string Capacities = "capacities";
    private const string Skills = "skills";
    private const string Precedence = "precedence";

    private readonly SortedDictionary<int, Hold> _holds = [];

    /// <summary>For each request that was picked up, the vehicle that carries its load.</summary>
    private readonly Dictionary<int, int> _carriers = [];
    private readonly HashSet<int> _fetched = [];
    private readonly HashSet<int> _served = [];

    /// <summary>The largest overload of each tour, keyed by vehicle and departure time.</summary>
    private readonly SortedDictionary<(int Van, long Left), LoadVector> _overloads = [];

    /// <summary>Services that were shorter than specified. An entry is removed if a breakdown cut the service short.
    /// </summary>
    private readonly List<(int Van, SimTime Ended, AuditFinding Finding)> _shortServices = [];
    private SimTime _changed = new(plan.Kept.Now);
    private int _late;

    public override IReadOnlyList<string> Rules => [Windows, Service, Capacities, Skills, Precedence];

    public override void OnScenarioChanged(SimTime at) => _changed = at;

    public override void OnEvent(in EventRecord record)
    {
        int van = FleetAgentIds.IndexOf(record.Agent);
        switch (record.Event)
        {
            case TourBegan:
                HoldOf(van).Left = record.Time;
                HoldOf(van).Most = LoadVector.Zero;
                break;
            case TourEnded:
                foreach (int request in HoldOf(van).Loads.ToList())
                {
                    Unload(request, van);
                }

                HoldOf(van).Picked = LoadVector.Zero;
                HoldOf(van).Door = null;
                break;
            case AgentCrashed when (uint)van < plan.Fleet.Count:
                HoldOf(van).BrokeDown = record.Time;
                _shortServices.RemoveAll(service => service.Van == van && service.Ended == HoldOf(van).BrokeDown);
                break;
            case BreakdownRecalled recalled:
                foreach (int request in recalled.Stranded)
                {
                    Unload(request, van);
                }

                break;
            case TaskStarted started when plan.Requests[started.Task.Number].Pickup is null:
                // Mark a load from the depot as picked up: the order gains a pickup stop if a fork adds a vehicle
                // elsewhere.
                _fetched.Add(started.Task.Number);
                break;
            case LoadMissed missed:
                Unload(missed.Request, van);
                break;
            case StopServed stop:
                Serve(van, stop, record.Time);
                break;
        }
    }

    public override IEnumerable<AuditFinding> Conclude(RunResult result) =>
    [
        .. _shortServices.Select(service => service.Finding),
        .. _overloads.Select(tour => new AuditFinding(
            Capacities, plan.Fleet[tour.Key.Van].Name, $"carries {units.Of(tour.Value)} too much on a tour",
            new SimTime(tour.Key.Left))),
        .. result.Ledger.Tasks.Where(task => task.State == TaskState.Done && !_served.Contains(task.Id.Number))
            .Select(task => new AuditFinding(
                AuditFinding.Tasks, task.Name, "counts as done, but was not served at its place", task.EndedAt)),
        .. plan.Requests.Where(order => result.Ledger.Find(new TaskId(order.Id)) is null)
            .Where(order => !plan.Cancelled.Contains(order.Id))
            .Select(order => new AuditFinding(AuditFinding.Tasks, order.Name, "is missing from the run")),
        .. Total(result, FleetMetrics.RequestsServed, _served.Count, 0),
        .. Total(result, FleetMetrics.StopsLate, _late, 0),
    ];

    private Hold HoldOf(int van) => _holds.GetValueOrDefault(van) ?? (_holds[van] = new Hold());

    private void Serve(int index, StopServed stop, SimTime ended)
    {
        VehicleSpec van = plan.Fleet[index];
        Hold hold = HoldOf(index);
        TransportRequest order = plan.Requests[stop.Request];
        bool isPickup = stop.Kind == StopKind.Pickup;

        // A load taken over from a broken-down vehicle has no service time, even if that vehicle stands at the order's
        // site.
        bool isTakenOver = stop.Kind is StopKind.Pickup or StopKind.Collection
            && _carriers.TryGetValue(order.Id, out int carrier) && HoldOf(carrier).BrokeDown > HoldOf(carrier).Left;
        if ((isPickup ? order.Pickup : order.Delivery) is { } site && site.Place.DistanceTo(stop.At) < 1e-3)
        {
            (isPickup ? _fetched : _served).Add(order.Id);
            if (plan.Day is not null)
            {
                site = RandomDayDisruptions.InShift(site, van);
            }

            CheckTimes(index, order, site, stop, isTakenOver || hold.BrokeDown >= stop.Began ? SimTime.Never : ended);
        }

        if (!isPickup && order.Pickup is not null && !_fetched.Contains(order.Id))
        {
            Find(Precedence, order.Name, "is delivered without its pickup", stop.Began);
        }

        if (stop.Kind == StopKind.DropOff && hold.Left.Micros < order.ReleaseMicros)
        {
            Find(Precedence, order.Name, $"leaves the depot with {van.Name} before its release", hold.Left);
        }

        if ((order.Requires & ~van.Skills) != 0)
        {
            string skills = SkillTable.Missing(van, order, plan.Skills);
            Find(Skills, order.Name, $"is served by {van.Name}, which lacks {skills}", stop.Began);
        }

        Vec3? before = hold.Door;
        hold.Door = isPickup && stop.At == van.Depot ? null : stop.At;
        bool counts = van.Duty is { CountsTasks: true }
            ? hold.Door is not null || order.Pickup is not null
            : hold.Door is not null && hold.Door != before;
        if (counts && hold.Stops++ == van.Duty?.MaxStops)
        {
            Find(Capacities, van.Name, Invariant($"makes more than its {van.Duty.MaxStops} stops"), stop.Began);
        }

        Carry(index, order, stop);
    }

    private void CheckTimes(int van, TransportRequest order, ServiceSite site, StopServed stop, SimTime ended)
    {
        long began = stop.Began.Micros;
        long late = Math.Max(0, began - site.Window.Due);
        long opens = site.Windows?.FirstOrDefault(window => began <= window.Due).Ready ?? site.Window.Ready;
        _late += late > 0 ? 1 : 0;
        if (stop.Began < _changed)
        {
            return;
        }

        // A stop begins with its setup time (parking), which may start before the window opens.
        if (began + site.EarlySetupMicros < opens)
        {
            Find(Windows, order.Name, $"is served {Span(opens - began)} before its window", stop.Began);
        }
        else if (late > stop.LateMicros)
        {
            Find(Windows, order.Name, $"is served {Span(late)} after its window, which is not reported", stop.Began);
        }

        long service = plan.Day?.ServiceOf(order, stop.Kind == StopKind.Pickup) ?? site.ServiceMicros;
        if (ended.Micros - began is var took && took < service - Slack)
        {
            string text = $"is served in {Span(took)} instead of {Span(service)}";
            _shortServices.Add((van, ended, new AuditFinding(Service, order.Name, text, stop.Began)));
        }
    }

    private void Carry(int index, TransportRequest order, StopServed stop)
    {
        VehicleSpec van = plan.Fleet[index];
        Hold hold = HoldOf(index);
        LoadVector before = hold.Most;
        if (stop.Kind == StopKind.DropOff)
        {
            // A load from the depot was aboard since the tour began. Skip it if the tour began before a fork, since the
            // capacity may have been different then.
            hold.Most += hold.Left < _changed ? LoadVector.Zero : order.Load;
        }
        else if (stop.Kind == StopKind.Delivery)
        {
            Unload(order.Id, index);
        }
        else
        {
            Unload(order.Id, _carriers.GetValueOrDefault(order.Id, index));
            hold.Loads.Add(order.Id);
            _carriers[order.Id] = index;
            hold.Picked += order.Load;
        }

        if (stop.Kind is StopKind.Pickup or StopKind.Collection || order.TakenBack != LoadVector.Zero)
        {
            LoadVector now = hold.Picked += stop.Kind == StopKind.Pickup ? LoadVector.Zero : order.TakenBack;
            hold.Most = LoadVector.Of(
                [.. Enumerable.Range(0, LoadVector.MaxDimensions).Select(d => Math.Max(now[d], hold.Most[d]))]);
        }

        if (before != hold.Most && !hold.Most.FitsIn(van.Capacity))
        {
            _overloads[(index, hold.Left.Micros)] = hold.Most - van.Capacity;
        }
    }

    private void Unload(int request, int van)
    {
        if (HoldOf(van).Loads.Remove(request))
        {
            HoldOf(van).Picked -= plan.Requests[request].Load;
            _carriers.Remove(request);
        }
    }

    /// <summary>What a vehicle carries on its tour.</summary>
    private sealed class Hold
    {
        /// <summary>The requests that the vehicle has picked up and still carries.</summary>
        public List<int> Loads { get; } = [];

        /// <summary>The total of <see cref="Loads"/>, plus the goods taken back at deliveries.</summary>
        public LoadVector Picked { get; set; }

        /// <summary>The highest known load of the current tour, in each dimension.</summary>
        public LoadVector Most { get; set; }

        public Vec3? Door { get; set; }

        public SimTime Left { get; set; }

        public SimTime? BrokeDown { get; set; }

        /// <summary>The number of stops in all of the vehicle's tours.</summary>
        public int Stops { get; set; }
    }
}

/// <summary>The names of a scenario's load dimensions; empty for a benchmark instance.</summary>
internal sealed record LoadUnits(IReadOnlyList<string> Names)
{
    /// <summary>Formats the positive amounts of a load, such as <c>40 kg and 2 boxes</c>.</summary>
    public string Of(LoadVector load) => string.Join(" and ", Enumerable.Range(0, LoadVector.MaxDimensions)
        .Where(d => load[d] > 0)
        .Select(d => Invariant(
            $"{load[d] / (double)LoadVector.Scale:0.###} {Names.ElementAtOrDefault(d) ?? "units"}")));
}
