using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Audits;
using TaskSwarm.Routing;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Agents;

/// <content>Handles requests that get no bids. First the call for bids is widened, then the time window is extended.
/// The request stays open as long as some vehicle could still serve it.</content>
internal partial class FleetDispatcher
{
    /// <summary>How long an extended time window stays open after the earliest possible arrival of any vehicle. The
    /// margin leaves time for the call for bids, and for a vehicle to finish its current stop.</summary>
    private static readonly SimDuration LateMargin = SimDuration.FromSeconds(15 * 60);

    /// <summary>The minimum extension of a refused request's time window at each announcement: about the time of one
    /// stop.</summary>
    private static readonly SimDuration LeastExtension = SimDuration.FromSeconds(5 * 60);

    /// <summary>Each extension also adds the window's length divided by this number, so that a few announcements cover
    /// a whole day.</summary>
    private const int ExtensionDivisor = 4;

    /// <summary>The requests that were last left out for their <c>costIfUnserved</c>; null if none ever was.</summary>
    private SortedSet<int>? _tooDear;

    /// <summary>Whether a request could still be served later, for example by a vehicle now in repair or on tour, or
    /// its load is already aboard a vehicle.</summary>
    public bool MayStillBeDone(AgentContext context, TaskSpec task)
    {
        // Keep the request open for a late delivery as long as some vehicle's shift allows one.
        _requests.LeaveUntaken(task.Id.Number);
        TransportRequest request = Late(_plan.RequestOf(task));
        bool isWanted = _tooDear?.Contains(request.Id) != true || HasOtherWork(context);
        return (isWanted && Enumerable.Range(0, _plan.Fleet.Count).Any(v => BeginOf(context, v, request) is not null))
            || IsCarried(task);
    }

    private void NoteIfTooDear(TaskSpec task, Reason reason)
    {
        _tooDear?.Remove(task.Id.Number);
        if (_plan.Requests[task.Id.Number].CostIfUnserved is not null
            && reason.Code is ReasonCode.NoSufficientBid or ReasonCode.NotPlanned)
        {
            (_tooDear ??= []).Add(task.Id.Number);
        }
    }

    /// <summary>Whether routes may still change, so that an order that was too dear may become worth serving. The day
    /// is over once the last order has come in and the vehicles have done theirs.</summary>
    private bool HasOtherWork(AgentContext context) => context.Now.Micros < _plan.PlanningEndMicros
        || _fleet.Available.Any(_fleet.HoldsAny) || _plan.Requests.Any(one => one.ReleaseMicros > context.Now.Micros);

    /// <summary>Whether each bid is above the cost of leaving the order unserved. Before a re-auction, the first award
    /// ignores that cost: the first order of a tour is dear, and would keep out those that share the tour's cost. A
    /// load that is aboard is always delivered.</summary>
    private bool AreAllTooDear(AgentContext context, TaskSpec task, IReadOnlyList<Bid> bids)
    {
        bool isFirst = context.Now.Micros < _plan.PlanningEndMicros && _plan.Reauction.IsEnabled
            && _plan.Kept.IsNone && ContractNet.AttemptOf(task.Id) == 0;
        return _plan.RequestOf(task).CostIfUnserved is long price && !isFirst && !IsCarried(task)
            && bids.All(bid => bid.Cost * PlanTerms.Unit > price);
    }

    /// <summary>Widens a call that got no bids, one step each time: first additional tours are allowed, then the
    /// vehicles of all districts are called, and then less important requests may be displaced. The first call allows
    /// none of this, because an idle vehicle is just as cheap and such bids take much longer to compute.</summary>
    /// <returns>False if all these steps have been tried.</returns>
    private bool TryWidenCall(AgentContext context, TaskSpec task)
    {
        if (ContractNet.CalledFor(task.Id).Count == 0)
        {
            return TryCallMoreVehicles(context, task);
        }

        bool isFirstRefusal = _requests.Widen(task.Id.Number, CallTerms.AdditionalTours);
        if (isFirstRefusal || TryCallMoreVehicles(context, task))
        {
            return true;
        }

        bool hasLessImportant = _plan.Requests.Any(request => request.Priority < task.Priority);
        return hasLessImportant && _requests.Widen(task.Id.Number, CallTerms.PlacesOfOthers);
    }

    /// <summary>Extends a refused request's time window at each announcement, if no vehicle can serve the request in
    /// time even with an additional tour or after a repair.</summary>
    private TaskSpec AfterRefusal(AgentContext context, TaskSpec task)
    {
        bool isFirstRefusal = _requests.Widen(task.Id.Number, CallTerms.AdditionalTours);
        bool isPlanning = context.Now.Micros < _plan.PlanningEndMicros;
        if (isPlanning && AllowLateness(context, task).WindowEnd > task.WindowEnd)
        {
            // Until then it would take the places of requests that can be on time.
            context.Schedule(new SimTime(_plan.PlanningEndMicros) - context.Now, new LateRequestTag(task.Id));
        }

        if (isFirstRefusal || isPlanning || !ServesLate(_plan.RequestOf(task))
            || MayBeServedAfterRepair(context, task))
        {
            return task;
        }

        var from = SimTime.Max(task.WindowEnd, context.Now);
        long wholeMillis = (from - task.WindowStart).Micros / 1000;
        SimTime end = from + LeastExtension + SimDuration.FromMillis(wholeMillis / ExtensionDivisor);
        return end.Micros <= TimeWindow.Latest ? task with { WindowEnd = end } : task;
    }

    /// <summary>At the end of planning, offers a request that cannot be on time for late service. Its next retry may be
    /// minutes away.</summary>
    private void OfferLate(AgentContext context, TaskId task)
    {
        if (ContractNet.Find(task) is not null && ContractNet.HolderOf(task) == AgentId.None
            && !_requests.IsUntaken(task.Number))
        {
            _requests.LeaveUntaken(task.Number);
            ContractNet.Reannounce(context, task, ReasonCode.NoBids);
        }
    }

    /// <summary>If no vehicle can meet a request's time window any more, extends the window so that the next free
    /// vehicle can serve the request late.</summary>
    private TaskSpec AllowLateness(AgentContext context, TaskSpec task)
    {
        TransportRequest request = _plan.RequestOf(task);
        long? Earliest(TransportRequest wanted) =>
            Enumerable.Range(0, _plan.Fleet.Count).Min(v => BeginOf(context, v, wanted));
        if (Earliest(request) is not null || Earliest(Late(request)) is not { } begin)
        {
            return task;
        }

        // Always move the end later: that also extends the pickup's window, which may be the only window missed.
        SimTime end = new SimTime(begin) + LateMargin;
        return task with { WindowEnd = SimTime.Max(end, task.WindowEnd + new SimDuration(1)) };
    }

    /// <summary>Whether a task's load is aboard some vehicle, or missing. A silent vehicle counts too, since it may be
    /// repaired or only be cut off.</summary>
    private bool IsCarried(TaskSpec task) =>
        _fleet.LastCarrierOf(task.Id.Number).Vehicle != Allotment.Nobody || _fleet.IsMissing(task.Id.Number);

    private bool MayBeServedAfterRepair(AgentContext context, TaskSpec task)
    {
        TransportRequest request = _plan.RequestOf(task);
        return Enumerable.Range(0, _plan.Fleet.Count)
            .Any(v => !_fleet.IsAvailable(v) && BeginOf(context, v, request) is not null);
    }

    /// <summary>When a vehicle would begin a request's delivery if it left its depot now with an empty route, in
    /// microseconds; null if it could not serve the request in time.</summary>
    private long? BeginOf(AgentContext context, int vehicle, TransportRequest request)
    {
        VehicleSpec spec = _plan.Fleet[vehicle];
        var route = new Route(spec, Route.StartInDepot(spec, context.Now.Micros), []);
        bool isBarred = _plan.Kept.Bars(spec.Name, request.Id);
        Insertion at = isBarred ? Insertion.None : route.BestInsertion(request);
        if (_plan.Retired.Contains(vehicle) || !at.IsFeasible)
        {
            return null;
        }

        route.Insert(request, at);
        return route.BeginOf(route.Count - 1);
    }

    /// <summary>The request with the deadlines of its time windows removed, if the scenario allows late service;
    /// otherwise the request unchanged.</summary>
    private TransportRequest Late(TransportRequest request) =>
        ServesLate(request) ? UnservedOrderDiagnosis.Later(request, TimeWindow.Latest) : request;

    /// <summary>An order that may stay unserved at a price is not served late for nothing instead.</summary>
    private bool ServesLate(TransportRequest request) => _plan.ServesLate && request.CostIfUnserved is null;

    private sealed record LateRequestTag(TaskId Task) : IMessage;
}
