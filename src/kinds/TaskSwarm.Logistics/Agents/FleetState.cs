using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Agents;

/// <summary>The dispatcher's knowledge of its vehicles and loads, from their messages and its contract net.</summary>
internal sealed class FleetState(FleetPlan plan, ContractNetInitiator contractNet) : IRestorable
{
    /// <summary>A vehicle on tour sends its status with each heartbeat. A working vehicle that misses this many reports
    /// is assumed to be back in its depot, with its final report lost.</summary>
    private const int MaxMissedReports = 20;

    private readonly (Vec3 Position, bool OnTour, SimTime At)[] _vehicles =
        [.. plan.Fleet.Select(v => (v.Depot, false, SimTime.Zero))];
    private readonly SortedDictionary<int, (int Vehicle, int Attempt)> _carriers = [];

    /// <summary>By request, the place at which a vehicle failed to find the load; null if the task has no pickup
    /// location.</summary>
    private readonly SortedDictionary<int, Vec3?> _searched = [];

    /// <summary>The vehicles that the directory has proposed for a call and that have not been heard from since. With a
    /// directory only holders of awards are monitored, so this is the only sign that another vehicle has failed.
    /// </summary>
    private readonly SortedSet<int> _silent = [];

    /// <summary>By request, the lowest bid that the directory expects from the vehicles that it has not proposed.
    /// </summary>
    private readonly SortedDictionary<int, double> _nextBids = [];
    [Transient]
    private Holdings? _holdings;
    [Transient]
    private NearbyVehicleFinder? _nearby;

    /// <summary>The last round number used by any session. Vehicles answer only calls of later rounds.</summary>
    public RoundStep LastRound { get; set; }

    /// <summary>The vehicles that the directory has proposed, or that have won an award, since the last session.
    /// </summary>
    public SortedSet<AgentId> Called { get; } = [];

    /// <summary>The number of vehicle failures that the dispatcher has detected.</summary>
    public int Failures { get; set; }

    /// <summary>Whether a vehicle has given up a request after a delay.</summary>
    public bool HasMissedWindow { get; set; }

    /// <summary>Whether further delays are likely. A single breakdown says nothing about the rest of the day.</summary>
    public bool IsDisrupted => Failures > 1 || HasMissedWindow;

    public bool HasOpenRequests => contractNet.OpenCount > 0;

    /// <summary>The dispatcher's own vehicles that are not considered failed.</summary>
    public IEnumerable<int> Available => Enumerable.Range(0, _vehicles.Length).Where(plan.Commands).Where(IsAvailable);

    /// <summary>The open requests whose loads any vehicle could fetch, with their holders;
    /// <see cref="Allotment.Nobody"/> for none.</summary>
    public IEnumerable<(TransportRequest Request, int Holder)> Assignable => contractNet.OpenTasks
        .Where(t => CarrierOf(t.Id.Number) is null && !IsMissing(t.Id.Number))
        .Select(t => (plan.RequestOf(t), FleetAgentIds.IndexOf(contractNet.HolderOf(t.Id))));

    /// <summary>The missing loads that have no holder, but a new place to look for them; see
    /// <see cref="LastReportedPlaceOf"/>.</summary>
    public TaskId[] Traced => _searched.Count == 0 ? [] :
    [
        .. _searched.Keys.Where(id => LastReportedPlaceOf(id) is not null).Select(id => new TaskId(id))
            .Where(task => contractNet.HolderOf(task) == AgentId.None),
    ];

    public Holdings Holdings => _holdings ??= IndexHoldings();

    /// <summary>The <see cref="Assignable"/> requests that are unassigned or held by one of the given vehicles.
    /// </summary>
    public IEnumerable<(TransportRequest Request, int Holder)> AssignableAmong(IEnumerable<int> holders) =>
        from holder in holders.Append(Allotment.Nobody)
        from id in Holdings.Of(holder).ToArray()
        where CarrierOf(id) is null && !IsMissing(id)
        select (plan.RequestOf(contractNet.Find(new TaskId(id))!), holder);

    /// <summary>The vehicles to call next for a task. Each counts as silent until a message from it arrives.</summary>
    public List<int> Recommend(AgentContext context, TaskSpec task, int count, Predicate<AgentId> isWanted)
    {
        (List<int> named, _nextBids[task.Id.Number]) = (_nearby ??= new NearbyVehicleFinder(plan, this)).For(
            plan.RequestOf(task), context.Now.Micros, count,
            vehicle => Answers(vehicle) && isWanted(FleetAgentIds.Vehicle(vehicle)));
        _silent.UnionWith(named);
        Called.UnionWith(named.Select(FleetAgentIds.Vehicle));
        return named;
    }

    /// <summary>Whether a vehicle that has not been called for a task might bid less than all bids so far.</summary>
    public bool MayBeUndercut(TaskId task, IReadOnlyList<Bid> bids) =>
        _nextBids.TryGetValue(task.Number, out double next) && next < bids.Min(bid => bid.Cost);

    public void Hear(AgentId sender) => _silent.Remove(FleetAgentIds.IndexOf(sender));

    /// <summary>Restarts the timeout for a vehicle's status reports: while out of reach, the vehicle could not report
    /// that it is still on tour.</summary>
    public void ResetReportTimeout(SimTime now, int vehicle) => _vehicles[vehicle].At = now;

    /// <summary>Whether a vehicle is available, not retired, and has answered its last call.</summary>
    public bool Answers(int vehicle) =>
        IsAvailable(vehicle) && !_silent.Contains(vehicle) && !plan.Retired.Contains(vehicle);

    /// <summary>Updates the index of holdings from the contract net. Must be called whenever a task is opened, closed
    /// or reassigned.</summary>
    public void Track(TaskId task) => _holdings?.Set(
        task.Number, IsOpen(task.Number) ? FleetAgentIds.IndexOf(contractNet.HolderOf(task)) : null);

    public bool IsAvailable(int vehicle) => !contractNet.IsFailed(FleetAgentIds.Vehicle(vehicle));

    /// <summary>Whether any working vehicle has left its depot.</summary>
    public bool IsAnyOnTour(AgentContext context) => Available.Any(vehicle => IsOnTour(vehicle)
        && (context.Now - _vehicles[vehicle].At <= plan.ContractNet.Heartbeat * Math.Max(
            MaxMissedReports, 2 * plan.ContractNet.MissedHeartbeats) || CannotBeBack(context, vehicle)));

    public bool IsOnTour(int vehicle) => _vehicles[vehicle].OnTour;

    /// <summary>Whether a vehicle is on tour, stands outside its depot, or has a role in a kept plan. Its bids then
    /// differ from those of identical vehicles in the depot.</summary>
    public bool IsAway(int vehicle) => IsOnTour(vehicle)
        || plan.Kept.RouteOf(vehicle).Length > 0 || plan.Terms.PinnedVehicles.Contains(plan.Fleet[vehicle].Name)
        || (plan.Fleet[vehicle] is { End: not null, Depot: var depot } && _vehicles[vehicle].Position != depot);

    public bool IsOpen(int request) => contractNet.Find(new TaskId(request)) is not null;

    public bool HoldsAny(int vehicle) => !Holdings.Of(vehicle).IsEmpty;

    public bool IsHeldBy(int request, int vehicle) =>
        IsOpen(request) && contractNet.HolderOf(new TaskId(request)) == FleetAgentIds.Vehicle(vehicle);

    /// <summary>When the bids and awards of the last call have certainly arrived.</summary>
    public SimTime CallsEndAt => contractNet.LastCallAt is SimTime last
        ? SimTime.Max(plan.TradesFrom, last + (plan.ContractNet.ReplyWithin * plan.MaxRounds) + new SimDuration(1))
        : SimTime.Zero + (plan.Kept.IsNone ? default : plan.ContractNet.ReplyWithin);

    /// <summary>Whether bids or awards of a call may still be in transit.</summary>
    public bool IsCalling(AgentContext context) => context.Now < CallsEndAt;

    /// <inheritdoc cref="ContractNetInitiator.FactorOf"/>
    public double FactorOf(int vehicle) => contractNet.FactorOf(FleetAgentIds.Vehicle(vehicle));

    public Vec3 PositionOf(int vehicle) => _vehicles[vehicle].Position;

    public bool IsAboard(AgentId vehicle, int request) =>
        _carriers.TryGetValue(request, out (int Vehicle, int Attempt) carrier)
            && carrier.Vehicle == FleetAgentIds.IndexOf(vehicle);

    /// <summary>The working vehicle that has a load aboard, regardless of the award's holder; null for none.</summary>
    public int? CarrierOf(int request) =>
        _carriers.TryGetValue(request, out (int Vehicle, int Attempt) carrier)
            && plan.Commands(carrier.Vehicle) && IsAvailable(carrier.Vehicle) ? carrier.Vehicle : null;

    /// <summary>The last vehicle known to carry a load, even if broken down or of another district, and the attempt
    /// number of its award.</summary>
    public (int Vehicle, int Attempt) LastCarrierOf(int request) =>
        _carriers.GetValueOrDefault(request, (Allotment.Nobody, 0));

    /// <summary>The only vehicle that may serve a request: the working vehicle that carries the load, or to which the
    /// request is pinned. Null if any vehicle may serve it.</summary>
    public int? OnlyVehicleFor(int request) => CarrierOf(request) ?? (plan.Kept.PinOf(request) is { } name
        ? Available.Where(vehicle => plan.Fleet[vehicle].Name == name).Cast<int?>().FirstOrDefault()
        : null);

    public void Record(SimTime now, int vehicle, Vec3 position, bool onTour, IReadOnlyList<LoadAboard> aboard)
    {
        _vehicles[vehicle] = (position, onTour, now);
        RecordLoads(vehicle, aboard);
    }

    /// <summary>Records which loads a vehicle carries. If two vehicles report the same load, the one with the later
    /// award has it: it fetched the load from the other vehicle, which was broken down or unreachable and could not be
    /// informed.</summary>
    public void RecordLoads(int vehicle, IReadOnlyList<LoadAboard> aboard)
    {
        foreach (LoadAboard load in aboard)
        {
            if (IsOpen(load.Request)
                && (!_carriers.TryGetValue(load.Request, out (int Vehicle, int Attempt) known)
                    || known.Attempt <= load.Attempt))
            {
                _carriers[load.Request] = (vehicle, load.Attempt);
            }
        }
    }

    /// <summary>Whether a load was not found at its pickup, and no working vehicle has reported it aboard. No vehicle
    /// is sent for a missing load.</summary>
    public bool IsMissing(int request) => _searched.ContainsKey(request) && CarrierOf(request) is null;

    /// <summary>Where to look next for a missing load: the last reported position of the silent vehicle that carried
    /// it. Null if there is none, or the load was already sought there.</summary>
    public Vec3? LastReportedPlaceOf(int request)
    {
        int carrier = LastCarrierOf(request).Vehicle;
        if (!IsMissing(request) || carrier == Allotment.Nobody || !plan.Commands(carrier))
        {
            return null;
        }

        return PositionOf(carrier) == _searched[request] ? null : PositionOf(carrier);
    }

    /// <summary>Records that a vehicle did not find a task's load. This overrides any earlier report that the vehicle
    /// had the load aboard.</summary>
    public void RecordMiss(AgentId vehicle, TaskSpec task)
    {
        _searched[task.Id.Number] = task.Locations is [var place, _, ..] ? place : null;
        if (IsAboard(vehicle, task.Id.Number))
        {
            _carriers.Remove(task.Id.Number);
        }
    }

    public void ForgetMiss(int request) => _searched.Remove(request);

    public void Forget(int request)
    {
        ForgetMiss(request);
        _carriers.Remove(request);
        _nextBids.Remove(request);
    }

    void IRestorable.OnRestored() => _holdings = null;

    /// <summary>Whether the last report is too recent for the vehicle to have driven home since. Needed only with a
    /// directory, where a vehicle without awards rarely reports.</summary>
    private bool CannotBeBack(AgentContext context, int vehicle)
    {
        (Vec3 from, _, SimTime at) = _vehicles[vehicle];
        VehicleSpec spec = plan.Fleet[vehicle];
        return plan.ContractNet.Directory is not null
            && (context.Now - at).Micros <= spec.TripAt(from, spec.LastPlace, at.Micros).Micros;
    }

    private Holdings IndexHoldings()
    {
        var index = new Holdings(plan);
        foreach (TaskSpec task in contractNet.OpenTasks)
        {
            index.Set(task.Id.Number, FleetAgentIds.IndexOf(contractNet.HolderOf(task.Id)));
        }

        return index;
    }
}
