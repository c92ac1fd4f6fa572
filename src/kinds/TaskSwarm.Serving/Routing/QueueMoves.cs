using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Agents;
using TaskSwarm.Serving.Fleet;
using TaskSwarm.Serving.Requests;

namespace TaskSwarm.Serving.Routing;

/// <summary>
/// Moves requests from the end of an instance's queue to instances that would begin them much sooner and at no higher
/// cost. The holder is asked first, and keeps a request that it has begun, so no work is lost.
/// </summary>
/// <remarks>The contract net checks a queue whenever it is reported. Other strategies keep their choices, unless an
/// instance that they could not choose has just loaded its model: learned bids make some queues on purpose.
/// <para>A move must not overrule your own bids. So nothing moves with <c>allocation.outside</c>. With a bid rule in
/// C#, nothing moves once the rule has changed a bid, or if there are distant instances. Nothing moves after a lie.
/// </para>
/// </remarks>
internal sealed class QueueMoves(
    ServingPlan plan, FleetView fleet, ContractNetInitiator contractNet, ExpectedOutputs outputs)
{
    /// <summary>The most that the wait may be after a move, as a share of the wait before. Estimates are rough, and
    /// requests would otherwise go back and forth.</summary>
    private const double MaxWaitShare = 0.9;

    /// <summary>For how many reports queues are checked after an instance has loaded its model.</summary>
    private const int ReportsAfterLoading = 4;

    /// <summary>For each instance, the requests that it may not have begun, in the order of their awards.</summary>
    private readonly SortedDictionary<int, List<int>> _queues = [];

    /// <summary>For each instance, when it last answered a request to return something.</summary>
    private readonly SortedDictionary<int, SimTime> _answeredAt = [];

    /// <summary>For each request in a queue, its instance.</summary>
    private readonly SortedDictionary<int, int> _holders = [];
    private SimTime _checksUntil;
    private bool _wasDeclined;

    /// <summary>Whether a user's rule or a lie is known to change bids, so that a move could overrule it.</summary>
    private bool AreBidsChanged => _wasDeclined || contractNet.HasHeardChangedBid;

    public void NoteDeclined() => _wasDeclined = true;

    public void NoteAward(int request, int instance)
    {
        Forget(request);
        _holders[request] = instance;
        _queues.TryAdd(instance, []);
        _queues[instance].Add(request);
    }

    /// <summary>Takes note of a holder that has returned a request, or has begun it.</summary>
    public void NoteAnswer(SimTime now, int request, AgentId holder)
    {
        if (_holders.GetValueOrDefault(request, -1) == holder.Index)
        {
            _answeredAt[holder.Index] = now;
            fleet.EndCall(plan.Requests[request]);
            Forget(request);
        }
    }

    /// <summary>The planned award of a returned request, or a new announcement if that is no longer possible.
    /// </summary>
    public Decision OnReturned(SimTime now, Decision.Award planned, bool wasHeld)
    {
        NoteAnswer(now, planned.Task.Number, contractNet.HolderOf(planned.Task));
        AgentId target = planned.Winner.Bidder;
        if (!wasHeld || AreBidsChanged || !fleet.IsReady(target.Index) || contractNet.IsFailed(target))
        {
            return new Decision.Reannounce(planned.Task, ReasonCode.Replanned);
        }

        // With bids, the router counts every award; other strategies count their own.
        if (!plan.IsByBids)
        {
            fleet.NoteAward(now, target, plan.Requests[planned.Task.Number]);
        }

        return planned;
    }

    public void Forget(int request)
    {
        if (_holders.Remove(request, out int instance))
        {
            _queues[instance].Remove(request);
        }
    }

    public void NoteLoaded(SimTime now) =>
        _checksUntil = now + (plan.Routing.Reports * ReportsAfterLoading) + (plan.TalkTime * 4);

    /// <summary>Asks an instance that has reported a queue for the requests that are better off elsewhere.</summary>
    public void Check(AgentContext context, int source, LoadReport report)
    {
        bool isDue = plan.PredictsBids || (!plan.HasOutsideRules && context.Now < _checksUntil);
        if (!isDue || AreBidsChanged || report.Load.Waiting == 0 || !_queues.TryGetValue(source, out List<int>? queue)
            || report.SentAt < _answeredAt.GetValueOrDefault(source)
            || queue.Exists(request => contractNet.IsAskedBack(new TaskId(request))))
        {
            return;
        }

        // The other routers are taken to have as many requests in the queue, and to move as many.
        int routers = plan.Routing.Routers;
        EngineLoad ahead = fleet.LoadOf(source, context.Now);
        Dictionary<int, EngineLoad> targets = [];
        HashSet<(int Stream, int Entry, int Model, int Sorts)> staying = [];
        for (int place = queue.Count - 1; place >= 0 && ahead.Waiting > 0; place--)
        {
            Request request = plan.Requests[queue[place]];
            ahead = ahead.Without(request.Prompt, routers);
            List<ReadyInstances> sorts = fleet.SortsFor(request, outputs.Of(request));
            int model = request.Models.FirstOrDefault(-1);
            (int, int, int, int) likeIt = (request.Stream, request.Entry, model, sorts.Count);
            if (staying.Contains(likeIt))
            {
                continue;
            }

            if (BetterFor(context.Now, request, source, ahead, sorts, targets) is not Bid better)
            {
                // Those like it that are further ahead would gain even less.
                staying.Add(likeIt);
                continue;
            }

            var task = new TaskId(request.Number);
            targets[better.Bidder.Index] = targets[better.Bidder.Index].With(request.Prompt, routers);
            fleet.NoteCall(context.Now, better.Bidder.Index, request);
            contractNet.AskBack(context, task, ReasonCode.Replanned, new Decision.Award(task, better));
        }
    }

    /// <summary>The cheapest instance that is worth a move, with its expected bid; null if there is none.</summary>
    private Bid? BetterFor(
        SimTime now, Request request, int source, EngineLoad ahead, List<ReadyInstances> sorts,
        Dictionary<int, EngineLoad> targets)
    {
        double output = outputs.Of(request);
        (double cost, LatencyEstimate stay) = fleet.Estimate(source, ahead, request, output);

        // The estimate includes one trip to the holder; a move takes two more.
        double maxWait = (MaxWaitShare * stay.FirstToken) - (3 * fleet.DelayTo(source, request));
        Bid? best = null;
        foreach (int target in sorts.Select(sort => sort.LeastLoaded))
        {
            if (target == source || fleet.IsOverdue(target, now))
            {
                continue;
            }

            if (!targets.TryGetValue(target, out EngineLoad load))
            {
                load = targets[target] = fleet.LoadOf(target, now);
            }

            (double moved, LatencyEstimate there) = fleet.Estimate(target, load, request, output);
            if (there.FirstToken < maxWait && moved <= cost)
            {
                best = new Bid(new AgentId(target), moved);
                cost = moved;
            }
        }

        return best;
    }
}
